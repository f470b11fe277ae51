import { type SubmitEvent, useId, useState } from 'react';
import { usePendingAction } from '../lib/pending-action.ts';
import { getErrorText } from './ErrorMessage.tsx';
import { InlineCode } from './InlineCode.tsx';

interface TextFormProps {
  readonly label: string;
  readonly hint?: string;
  readonly defaultValue?: string;
  /** The limit in Unicode code points, which is how the server counts. */
  readonly maxLength: number;
  readonly submitLabel: string;
  /** The default is true, which suits a form that is alone on its page or dialog. */
  readonly shouldFocus?: boolean;
  onChange?(text: string): void;
  /** If it rejects, the form shows the error and keeps the text. */
  onSubmit(text: string): Promise<unknown>;
}

/** A form with one required line of text. */
export function TextForm({
  label,
  hint,
  defaultValue = '',
  maxLength,
  submitLabel,
  shouldFocus = true,
  onChange,
  onSubmit,
}: TextFormProps) {
  const id = useId();
  const [text, setText] = useState(defaultValue);
  const { run, isBusy, error } = usePendingAction(onSubmit);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(text);
  };
  return (
    <form className="stack" onSubmit={submit}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        dir="auto"
        required
        readOnly={isBusy}
        // biome-ignore lint/a11y/noAutofocus: The field is the only thing on its page or dialog.
        autoFocus={shouldFocus}
        aria-describedby={hint && `${id}-hint`}
        value={text}
        onChange={({ target }) => {
          const typed = [...target.value].slice(0, maxLength).join('');
          setText(typed);
          onChange?.(typed);
        }}
      />
      {hint && (
        <p className="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      <p className="error-text" role="alert">
        <InlineCode text={error === undefined ? '' : getErrorText(error)} />
      </p>
      <div className="toolbar">
        <button type="submit" className="primary" aria-busy={isBusy}>
          {submitLabel}
        </button>
      </div>
    </form>
  );
}
