import { Copy } from 'lucide-react';
import { useId, useRef, useState } from 'react';
import { copyText } from '../lib/clipboard.ts';

export function CopyField({ label, text }: { readonly label: string; readonly text: string }) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [result, setResult] = useState<string>();
  const copy = async () => {
    const isCopied = await copyText(text);
    if (!isCopied) input.current?.select();
    setResult(isCopied ? 'Copied' : 'Press Ctrl+C');
  };
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <div className="toolbar">
        <input id={id} ref={input} readOnly value={text} />
        <button type="button" aria-live="polite" onClick={copy}>
          <Copy /> {result ?? 'Copy'}
        </button>
      </div>
    </>
  );
}
