import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { copyText } from '../lib/clipboard.ts';

interface CopyButtonProps {
  /** Names the text, as in `the prompt`. */
  readonly name: string;
  readonly text: string;
  readonly isPrimary?: boolean;
}

const selectAll = (field: HTMLTextAreaElement | null) => {
  field?.focus();
  field?.select();
};

/** Copies a long text. If the browser refuses, it shows the text, selected, to be copied by hand. */
export function CopyButton({ name, text, isPrimary }: CopyButtonProps) {
  const [isCopied, setIsCopied] = useState<boolean>();
  return (
    <>
      <div className="toolbar">
        <button
          type="button"
          className={isPrimary && isCopied === undefined ? 'primary' : undefined}
          onClick={async () => setIsCopied(await copyText(text))}
        >
          {isCopied ? <Check /> : <Copy />} Copy {name}
        </button>
        <span className="hint" role="status">
          {isCopied && 'Copied.'}
        </span>
      </div>
      {isCopied === false && (
        <label className="stack">
          Your browser didn’t allow that, so copy {name} from here.
          <textarea ref={selectAll} rows={4} readOnly value={text} />
        </label>
      )}
    </>
  );
}
