/** The short messages in the corner of the window. `components/Toasts.tsx` shows them. */

import { create } from 'zustand';

interface Toast {
  readonly id: number;
  readonly text: string;
  onUndo?(): void;
}

const MAX_TOASTS = 3;
const TOAST_DURATION_MS = 10_000;

export const useToasts = create<readonly Toast[]>(() => []);
let nextId = 0;

export const dismissToast = (id: number) =>
  useToasts.setState((toasts) => toasts.filter((toast) => toast.id !== id), true);

/** Shows a short message in the corner of the window, and announces it to screen readers. `onUndo` adds an Undo button. */
export function showToast(text: string, onUndo?: () => void): void {
  const id = nextId++;
  useToasts.setState(
    (toasts) => [...toasts.filter((toast) => toast.text !== text), { id, text, onUndo }].slice(-MAX_TOASTS),
    true,
  );
  setTimeout(() => dismissToast(id), TOAST_DURATION_MS);
}
