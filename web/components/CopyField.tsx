import { Copy } from 'lucide-react';
import { useId, useRef, useState } from 'react';

export function CopyField({ label, text }: { readonly label: string; readonly text: string }) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [result, setResult] = useState<string>();
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setResult('Copied');
    } catch {
      // Browsers offer no clipboard to a page that is served over plain HTTP.
      input.current?.select();
      setResult('Press Ctrl+C');
    }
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
