import { useViewport } from '@xyflow/react';
import { useLayoutEffect, useRef } from 'react';
import type { DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { getCenter } from '../../src/infra/render/drawing/geometry.ts';
import { DRAFT_LIMITS } from '../../src/lib/drafts.ts';
import { DRAWING_LIMITS } from '../../src/lib/drawing.ts';
import { showToast } from '../lib/toasts.ts';
import { type DrawingItem, getText } from './useDrawingEditor.ts';

const FIELDS = {
  name: { label: 'Box name', maxLength: DRAWING_LIMITS.nameLength },
  label: { label: 'Arrow label', maxLength: DRAWING_LIMITS.labelLength },
  note: { label: 'Note text', maxLength: DRAFT_LIMITS.noteLength },
};

interface TextFieldProps {
  readonly item: DrawingItem;
  readonly rect: DiagramRect;
  onInput(text: string): void;
  onBlur(): void;
  /** Called on Enter, Tab or Escape, which all keep the text. In a note, Enter starts a new line. */
  onDone(): void;
}

/** Lies over the item that it edits. It doesn't shrink with the drawing, so it is readable at any zoom. */
export function TextField({ item, rect, onInput, onBlur, onDone }: TextFieldProps) {
  const kind = 'name' in item ? 'name' : 'label' in item ? 'label' : 'note';
  const { label, maxLength } = FIELDS[kind];
  const { x, y, zoom } = useViewport();
  const center = getCenter(rect);
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(kind === 'note' ? maxLength : 0, maxLength);
  }, [kind, maxLength]);
  return (
    <textarea
      ref={field}
      className={`text-field for-${kind}`}
      style={{
        left: center.x * zoom + x,
        top: center.y * zoom + y,
        ...(kind === 'note' && { width: rect.width * Math.max(1, zoom), minHeight: rect.height * zoom }),
      }}
      rows={1}
      aria-label={label}
      placeholder={label}
      maxLength={maxLength}
      enterKeyHint={kind === 'note' ? 'enter' : 'done'}
      defaultValue={getText(item)}
      onChange={({ target: { value } }) => {
        onInput(value);
        if (value.length >= maxLength)
          showToast(`A ${kind} can have at most ${maxLength.toLocaleString('en-US')} characters.`);
      }}
      // The field stays open while the user looks something up in another window.
      onBlur={({ target }) => document.activeElement !== target && onBlur()}
      onKeyDown={(event) => {
        const { key, nativeEvent } = event;
        if (nativeEvent.isComposing) return;
        if (key !== 'Escape' && key !== 'Tab' && (key !== 'Enter' || kind === 'note')) return;
        event.preventDefault();
        onDone();
      }}
    />
  );
}
