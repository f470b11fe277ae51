import { useEffect, useEffectEvent } from 'react';

/**
 * Makes a held Enter act once on the whole page. Otherwise, each repeat would submit again, or press whichever button
 * has the focus by then. It still repeats where it types a line break.
 */
export function ignoreHeldEnter(): void {
  const handleKey = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !event.repeat) return;
    const isInText = event.target instanceof Element && event.target.closest('textarea, [contenteditable]');
    if (isInText && !event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('keydown', handleKey, { capture: true });
}

/** Calls `save` on Ctrl+S or Cmd+S, wherever the focus is. Without `save`, the key is left to the browser. */
export function useSaveShortcut(save: (() => unknown) | undefined): void {
  const handleKey = useEffectEvent((event: KeyboardEvent) => {
    const { key, code, ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
    if (!save || !(ctrlKey || metaKey) || altKey || shiftKey) return;
    // On a layout without Latin letters, a shortcut goes by the key's position.
    if (/^\p{ASCII}/u.test(key) ? key.toLowerCase() !== 's' : code !== 'KeyS') return;
    event.preventDefault();
    if (!repeat) save();
  });
  useEffect(() => {
    const listeners = new AbortController();
    addEventListener('keydown', (event) => handleKey(event), { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, []);
}
