import { Import } from 'lucide-react';
import { type ReactNode, Suspense, useEffect, useRef, useState } from 'react';

export interface ImportOpening {
  /** A text or a file that was pasted or dropped on the page. */
  readonly received?: string | File;
  onClose(): void;
}

interface ImportTriggerProps {
  /** Decides whether a pasted text opens the dialog. It must be the same function on every render. */
  isDrawing(text: string): boolean;
  renderDialog(opening: ImportOpening): ReactNode;
}

/** A button that opens a dialog. So does dropping a file on the page, or pasting a drawing or a file outside a form field. */
export function ImportTrigger({ isDrawing, renderDialog }: ImportTriggerProps) {
  const [opening, setOpening] = useState<Pick<ImportOpening, 'received'>>();
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const receive = (event: Event, received: string | File | undefined) => {
      // A room has both the whiteboard and the judge's workspace, and only the one in front takes the drawing.
      if (!received || button.current?.closest('[inert]')) return;
      // Otherwise, the editor would insert the source into the design, or the browser would navigate to the file.
      event.preventDefault();
      event.stopPropagation();
      setOpening({ received });
    };
    const handlePaste = (event: ClipboardEvent) => {
      if (event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement) return;
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (isDrawing(text)) receive(event, text);
      // Some programs copy a picture of a text along with it.
      else if (!text) receive(event, event.clipboardData?.files[0]);
    };
    const allowDrop = (event: DragEvent) => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
    };
    const handleDrop = (event: DragEvent) => {
      // A conversation on the same page takes files as attachments.
      if (!(event.target instanceof Element && event.target.closest('[data-dropping]')))
        receive(event, event.dataTransfer?.files[0]);
    };
    const listeners = new AbortController();
    const { signal } = listeners;
    if (!opening) document.addEventListener('paste', handlePaste, { capture: true, signal });
    document.addEventListener('dragover', allowDrop, { signal });
    document.addEventListener('drop', handleDrop, { capture: true, signal });
    return () => listeners.abort();
  }, [opening, isDrawing]);
  return (
    <>
      <button
        ref={button}
        type="button"
        className="ghost"
        title="Import an Excalidraw, draw.io or Mermaid drawing"
        onClick={() => setOpening({})}
      >
        <Import />
        <span className="label">Import</span>
      </button>
      {opening && <Suspense>{renderDialog({ ...opening, onClose: () => setOpening(undefined) })}</Suspense>}
    </>
  );
}
