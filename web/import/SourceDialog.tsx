import './import.css';
import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import {
  BINARY_DRAWING_MESSAGE,
  MAX_BYTES_WITH_PICTURES,
  PICTURES_TOO_LARGE_MESSAGE,
} from '../../src/drawings/formats.ts';
import { listPageNames } from '../../src/drawings/pages.ts';
import { decodeText, UnreadableTextError } from '../../src/lib/decode-text.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';

/**
 * Holds the text and the page that are being imported, and what `read` makes of them.
 *
 * @param received The first source. A file is loaded as text.
 * @param read It must be the same function on every render. What it throws becomes `error`.
 */
export function useImportSource<Source, Result>(
  received: NoInfer<Source> | string | File | undefined,
  read: (source: Source | string, pageIndex: number) => Result,
) {
  const [source, setSource] = useState<Source | string | undefined>(
    received instanceof File ? undefined : received,
  );
  const [pageIndex, setPageIndex] = useState(0);
  const [fileError, setFileError] = useState<unknown>();
  const { result, error = fileError } = useMemo(() => {
    try {
      return { result: source === undefined ? undefined : read(source, pageIndex) };
    } catch (error) {
      return { error };
    }
  }, [source, pageIndex, read]);
  const pageNames = useMemo(() => (typeof source === 'string' ? listPageNames(source) : []), [source]);

  const open = (next: string | undefined, failure?: unknown) => {
    setSource(next);
    setPageIndex(0);
    setFileError(failure);
  };
  const openFile = (file: File | undefined) => {
    if (!file) return;
    if (file.size > MAX_BYTES_WITH_PICTURES) open(undefined, PICTURES_TOO_LARGE_MESSAGE);
    else
      file
        .arrayBuffer()
        .then((bytes) => open(decodeText(new Uint8Array(bytes), file.name)))
        .catch((failure) => {
          const isBinary = failure instanceof UnreadableTextError && failure.isBinary;
          open(undefined, isBinary ? BINARY_DRAWING_MESSAGE : failure);
        });
  };
  const openReceivedFile = useEffectEvent(openFile);
  useEffect(() => {
    if (received instanceof File) openReceivedFile(received);
  }, [received]);
  return { source, result, error, pageNames, pageIndex, setPageIndex, open, openFile };
}

interface SourceDialogProps {
  readonly title: string;
  readonly file: ReturnType<typeof useImportSource>;
  /** Says what importing will do. */
  readonly hint: string;
  /** Whether the user has made choices in the next step, which closing would lose. */
  readonly hasChoices?: boolean;
  onClose(): void;
  /** The next step, which replaces the form. */
  readonly children: ReactNode;
}

/** Asks for a file or a pasted text, and for a page if there are several. */
export function SourceDialog({ title, file, hint, hasChoices, onClose, children }: SourceDialogProps) {
  const { error, pageNames, pageIndex, setPageIndex, open, openFile } = file;
  const [typedText, setTypedText] = useState('');
  return (
    <Dialog
      title={title}
      className="design-import"
      hasUnsavedInput={hasChoices || typedText.trim() !== ''}
      onClose={onClose}
    >
      <div className="stack">
        {pageNames.length > 1 && (
          <label>
            Page
            <select value={pageIndex} onChange={(event) => setPageIndex(Number(event.target.value))}>
              {pageNames.map((name, i) => (
                <option key={i} value={i}>
                  {name || i + 1}
                </option>
              ))}
            </select>
          </label>
        )}
        {error !== undefined && <ErrorMessage error={error} />}
        {children ?? (
          <>
            <label>
              An Excalidraw, draw.io or Mermaid file
              <input type="file" onChange={(event) => openFile(event.target.files?.[0])} />
            </label>
            <label>
              Or paste copied shapes, or a Mermaid diagram
              <textarea
                rows={6}
                value={typedText}
                spellCheck={false}
                onChange={(event) => setTypedText(event.target.value)}
                onPaste={(event) => openFile(event.clipboardData.files[0])}
              />
            </label>
            <div className="toolbar">
              <button
                type="button"
                className="primary"
                disabled={!typedText.trim()}
                onClick={() => open(typedText)}
              >
                Continue
              </button>
              <span className="hint">{hint}</span>
            </div>
          </>
        )}
      </div>
    </Dialog>
  );
}
