import { X } from 'lucide-react';
import { type ReactNode, useId, useLayoutEffect, useRef } from 'react';

interface DialogProps {
  readonly title: string;
  readonly className?: string;
  /** True if a click outside dismisses it, which suits a dialog without input that could be lost. */
  readonly closesOnBackdrop?: boolean;
  /** Called when the user dismisses the dialog. The parent then stops rendering it. */
  onClose(): void;
  readonly children: ReactNode;
}

/** A modal dialog that is open for as long as it is rendered. The browser traps and restores the focus. */
export function Dialog({ title, className, closesOnBackdrop, onClose, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    element?.querySelector<HTMLElement>('input, textarea, select')?.focus();
    return () => element?.close();
  }, []);
  return (
    <dialog
      ref={dialog}
      className={className}
      aria-labelledby={titleId}
      closedby={closesOnBackdrop ? 'any' : undefined}
      onClose={onClose}
    >
      <header>
        <h2 id={titleId}>{title}</h2>
        <button type="button" className="ghost" aria-label="Close" onClick={onClose}>
          <X />
        </button>
      </header>
      {children}
    </dialog>
  );
}
