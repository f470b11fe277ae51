import { type RefObject, useEffect } from 'react';

/**
 * Lets a key press click the control that lists the key in its `aria-keyshortcuts`. Shortcuts apply only while the
 * focus is inside the container (WCAG 2.1.4), and never while the user is typing.
 */
export function useKeyboardShortcuts(container: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const handleKey = (event: KeyboardEvent) => {
      const { target, key } = event;
      if (!(target instanceof HTMLElement) || !container.current?.contains(target)) return;
      if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
      if (target.closest('dialog, textarea, select, input:not([type="checkbox"])')) return;
      // Enter keeps its usual meaning on a control that has one.
      if (key === 'Enter' && target.closest('a, button, summary')) return;
      const control = container.current.querySelector<HTMLElement>(
        `[aria-keyshortcuts~="${CSS.escape(key)}" i]`,
      );
      if (!control) return;
      event.preventDefault();
      control.click();
    };
    document.addEventListener('keydown', handleKey);
    return () => document.removeEventListener('keydown', handleKey);
  }, [container]);
}
