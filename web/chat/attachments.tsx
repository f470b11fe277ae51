import { stripMarkdown } from '@quorum/util';
import { FileText, X } from 'lucide-react';
import { type DragEvent, useState } from 'react';
import {
  type FileConstraints,
  readBinaryAttachment,
  readTextAttachment,
} from '../../src/chat/attachments.ts';
import { getErrorText } from '../components/ErrorMessage.tsx';

/**
 * Checks chosen files with the bot's own rules, so that the user learns of a problem before sending. Returns a copy of
 * the one file, because the original may change or disappear before it is sent.
 *
 * @throws Error with a plain-text message for the user.
 */
export async function readAttachment(files: readonly File[], constraints: FileConstraints): Promise<File> {
  let content = new Uint8Array();
  const attachments = files.map((file) => ({
    name: file.name,
    sizeBytes: file.size,
    async read(maxBytes: number) {
      content = new Uint8Array(await file.slice(0, maxBytes + 1).arrayBuffer());
      return content;
    },
  }));
  const name = files[0]?.name ?? '';
  const read = await (constraints.binary ? readBinaryAttachment : readTextAttachment)(
    attachments,
    constraints,
  ).catch((error) => {
    throw new Error(stripMarkdown(getErrorText(error)));
  });
  if (!constraints.largestWithPictures || !read || !('text' in read)) return new File([content], name);
  // The server takes only small files, so the pictures are dropped here. Those in a compressed page can't be.
  const file = new File([read.text], name);
  if (file.size > constraints.largest)
    throw new Error(
      `${name} is too large to upload. If it is a drawing, remove its pasted pictures, and attach it again.`,
    );
  return file;
}

/** Returns the props that let an element accept dropped files. Without them, the browser would navigate to the file. */
export function useFileDrop(onDrop: (files: readonly File[]) => void) {
  const [isOver, setOver] = useState(false);
  const handle = (event: DragEvent) => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    setOver(event.type === 'dragover');
    if (event.type === 'drop') onDrop([...event.dataTransfer.files]);
  };
  return { onDragOver: handle, onDragLeave: handle, onDrop: handle, 'data-dropping': isOver };
}

/** Returns the files chosen in an input and clears it, so that the same file can be chosen again after a fix. */
export function takeChosenFiles(input: HTMLInputElement): File[] {
  const files = [...(input.files ?? [])];
  input.value = '';
  return files;
}

export function AttachedFile({ file, onRemove }: { readonly file: File; onRemove(): void }) {
  return (
    <span className="attached-file">
      <FileText />
      <span dir="auto">{file.name}</span>
      <button type="button" className="ghost" aria-label={`Remove ${file.name}`} onClick={onRemove}>
        <X />
      </button>
    </span>
  );
}
