/** Copies components and notes through the system clipboard, so that they can be pasted into another design or tab. */
import { type RefObject, useEffect, useEffectEvent } from 'react';
import type { DiagramPoint } from '../../src/infra/render/architecture/place/index.ts';
import type { WhiteboardNote } from '../../src/lib/drawing.ts';

const CLIPBOARD_TYPE = 'application/x-quorum-whiteboard';

/** Gives a canvas access to the design's text, where pasted components are declared. */
export interface DesignSource {
  /** Returns what follows the colon in a component's declaration, or undefined if the component can't be copied. */
  findDefinition(name: string): string | undefined;
  /** Adds statements to the text. It is absent while the text is read-only. */
  addLines?(lines: readonly string[]): void;
  /** Undoes or redoes an edit of the text. */
  travel(direction: 'undo' | 'redo'): void;
}

/** Arrows follow from the flows, so they are not copied. */
export interface Clipping {
  readonly components: readonly (DiagramPoint & { readonly name: string; readonly definition: string })[];
  readonly notes: readonly WhiteboardNote[];
}

/** Numbers the components whose names are taken, as in `cache2`. */
export function renameComponents(clipping: Clipping, takenNames: readonly string[]): Clipping {
  const taken = new Set(takenNames.map((name) => name.toLowerCase()));
  const components = clipping.components.map((component) => {
    let { name } = component;
    for (let n = 2; taken.has(name.toLowerCase()); n++) name = `${component.name.replace(/\d+$/, '')}${n}`;
    taken.add(name.toLowerCase());
    return { ...component, name };
  });
  return { ...clipping, components };
}

export const formatDeclarations = ({ components }: Clipping): string[] =>
  components.map(({ name, definition }) => `${name}: ${definition}`);

interface ClipboardHandlers {
  /** Returns undefined if nothing is selected. */
  copy(): Clipping | undefined;
  paste(clipping: Clipping): void;
  remove(): void;
}

/** Handles Copy, Cut and Paste while the focus is in `container`. Other clipboard contents are left to other listeners. */
export function useClipboard(
  container: RefObject<HTMLElement | null>,
  { copy, paste, remove }: ClipboardHandlers,
) {
  const handleEvent = useEffectEvent((event: ClipboardEvent) => {
    const { activeElement } = document;
    const { type, clipboardData } = event;
    if (
      !clipboardData ||
      !container.current?.contains(activeElement) ||
      activeElement?.closest('textarea, .design-canvas dialog')
    )
      return;
    if (type === 'paste') {
      const json = clipboardData.getData(CLIPBOARD_TYPE);
      if (!json) return;
      paste(JSON.parse(json));
    } else {
      const clipping = copy();
      if (!clipping) return;
      clipboardData.setData(CLIPBOARD_TYPE, JSON.stringify(clipping));
      clipboardData.setData(
        'text/plain',
        [...formatDeclarations(clipping), ...clipping.notes.map(({ text }) => text)].join('\n'),
      );
      if (type === 'cut') remove();
    }
    event.preventDefault();
    event.stopPropagation();
  });
  useEffect(() => {
    // Outside of a text field, these events go to the selected text or the body instead of the focused element.
    const listeners = new AbortController();
    for (const type of ['copy', 'cut', 'paste'] as const)
      window.addEventListener(type, (event) => handleEvent(event), {
        capture: true,
        signal: listeners.signal,
      });
    return () => listeners.abort();
  }, []);
}
