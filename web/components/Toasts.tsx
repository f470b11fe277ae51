import { X } from 'lucide-react';
import { create } from 'zustand';

interface Toast {
  readonly id: number;
  readonly text: string;
  onUndo?(): void;
}

const MAX_TOASTS = 3;
const TOAST_DURATION_MS = 10_000;

const useToasts = create<readonly Toast[]>(() => []);
let nextId = 0;

const dismissToast = (id: number) =>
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

export function Toasts() {
  return (
    <div className="toasts" aria-live="polite">
      {useToasts().map(({ id, text, onUndo }) => (
        <div key={id} className="toast">
          <span>{text}</span>
          {onUndo && (
            <button
              type="button"
              onClick={() => {
                dismissToast(id);
                onUndo();
              }}
            >
              Undo
            </button>
          )}
          <button type="button" className="ghost" aria-label="Dismiss" onClick={() => dismissToast(id)}>
            <X />
          </button>
        </div>
      ))}
    </div>
  );
}
