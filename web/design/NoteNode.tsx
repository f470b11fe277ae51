import { formatThousands } from '@quorum/util';
import type { Node, NodeProps } from '@xyflow/react';
import { createContext, use, useEffect, useRef } from 'react';
import type { DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { layOutNote } from '../../src/infra/render/drawing/layout.ts';
import { DRAFT_LIMITS } from '../../src/lib/drafts.ts';
import type { WhiteboardNote } from '../../src/lib/drawing.ts';
import { showToast } from '../lib/toasts.ts';
import { wrapText } from './text-wrap.ts';

export type NoteNodeType = Node<{ text: string; isEditing: boolean }, 'note'>;

export interface MeasuredNote extends WhiteboardNote, DiagramRect {
  readonly lines: readonly string[];
}

export const measureNote = (note: WhiteboardNote): MeasuredNote => layOutNote(note, wrapText);

/** Acts on the note that is being edited. The callbacks are not node data, because that would redraw every node. */
export const NoteEditorContext = createContext({ onInput(_text: string) {}, onFinish() {} });

export function NoteNode({ data: { text, isEditing } }: NodeProps<NoteNodeType>) {
  return isEditing ? <NoteEditor text={text} /> : <p className="note nokey">{text}</p>;
}

function NoteEditor({ text }: { readonly text: string }) {
  const { onInput, onFinish } = use(NoteEditorContext);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(DRAFT_LIMITS.noteLength, DRAFT_LIMITS.noteLength);
  }, []);
  return (
    <textarea
      ref={field}
      className="note nodrag nopan"
      aria-label="Note text"
      placeholder="Write a note"
      maxLength={DRAFT_LIMITS.noteLength}
      // React Flow passes new data on after an effect, so a controlled field would lose its cursor position.
      defaultValue={text}
      onChange={({ target }) => onInput(target.value)}
      onPaste={({ clipboardData, currentTarget: { value, selectionStart, selectionEnd } }) => {
        const keptLength = value.length - (selectionEnd - selectionStart);
        if (keptLength + clipboardData.getData('text/plain').length > DRAFT_LIMITS.noteLength)
          showToast(
            `A note can have up to ${formatThousands(DRAFT_LIMITS.noteLength)} characters, so the rest wasn’t pasted.`,
          );
      }}
      onBlur={onFinish}
      onKeyDown={({ key, currentTarget }) => {
        if (key === 'Escape')
          currentTarget.closest<HTMLElement>(text.trim() ? '.react-flow__node' : '.design-canvas')?.focus();
      }}
    />
  );
}
