import type { ReactNode } from 'react';
import { Dialog } from './Dialog.tsx';

interface ConfirmDialogProps {
  readonly title: string;
  readonly confirmLabel: string;
  onConfirm(): void;
  /** Called after either choice. */
  onClose(): void;
  /** Says what the user will lose. */
  readonly children: ReactNode;
}

/** Asks before an action that discards the user's work. */
export function ConfirmDialog({ title, confirmLabel, onConfirm, onClose, children }: ConfirmDialogProps) {
  const confirm = () => {
    onConfirm();
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="stack">
        <p>{children}</p>
        <div className="toolbar">
          <button type="button" className="danger" onClick={confirm}>
            {confirmLabel}
          </button>
          <button type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </div>
    </Dialog>
  );
}
