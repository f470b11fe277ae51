import { X } from 'lucide-react';
import { dismissToast, useToasts } from '../lib/toasts.ts';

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
