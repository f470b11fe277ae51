import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { IconButton } from '../components/IconButton.tsx';

interface ResetDesignButtonProps {
  /** Says what will replace the design. */
  readonly description: string;
  onReset(): void;
}

/** Asks before it replaces a design with its starter. */
export function ResetDesignButton({ description, onReset }: ResetDesignButtonProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <IconButton icon={RotateCcw} label="Start over" onClick={() => setIsOpen(true)} />
      {isOpen && (
        <ConfirmDialog
          title="Start over?"
          confirmLabel="Replace my design"
          onConfirm={onReset}
          onClose={() => setIsOpen(false)}
        >
          {description}
        </ConfirmDialog>
      )}
    </>
  );
}
