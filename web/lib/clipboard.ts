/** Copies text, or part of a diagram, through the system clipboard, so that it can be pasted into another page or tab. */
import { type RefObject, useEffect, useEffectEvent } from 'react';

/** Resolves to whether it was copied. A page on plain HTTP has no clipboard, and Safari allows it only during a press. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

export interface ClipboardFormat<Clipping> {
  /** The MIME type under which a clipping is stored as JSON. */
  readonly type: string;
  /** Returns what a text field receives instead. */
  formatText(clipping: Clipping): string;
}

interface ClipboardHandlers<Clipping> {
  /** Returns undefined if nothing is selected. */
  copy(): Clipping | undefined;
  paste(clipping: Clipping): void;
  remove(): void;
}

/** Handles Copy, Cut and Paste while the focus is in `container`. Other clipboard contents are left to other listeners. */
export function useClipboard<Clipping>(
  container: RefObject<HTMLElement | null>,
  format: ClipboardFormat<Clipping>,
  { copy, paste, remove }: ClipboardHandlers<Clipping>,
) {
  const handleEvent = useEffectEvent((event: ClipboardEvent) => {
    const { activeElement } = document;
    const { type, clipboardData } = event;
    if (
      !clipboardData ||
      !container.current?.contains(activeElement) ||
      container.current.querySelector('textarea:focus, dialog[open]')
    )
      return;
    if (type === 'paste') {
      const json = clipboardData.getData(format.type);
      if (!json) return;
      paste(JSON.parse(json));
    } else {
      const clipping = copy();
      if (!clipping) return;
      clipboardData.setData(format.type, JSON.stringify(clipping));
      clipboardData.setData('text/plain', format.formatText(clipping));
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
