import type { ComponentType } from 'react';

interface IconButtonProps {
  readonly icon: ComponentType;
  readonly label: string;
  readonly shortcut?: string;
  readonly disabled?: boolean;
  /** True if each press of a double click counts, as when stepping or zooming. */
  readonly isRepeatable?: boolean;
  onClick(): void;
}

/** A button that shows only an icon. The label is its accessible name and its tooltip. */
export function IconButton({ icon: Icon, label, shortcut, isRepeatable, ...props }: IconButtonProps) {
  const title = shortcut ? `${label} (${shortcut})` : label;
  return (
    <button
      type="button"
      className="ghost"
      aria-label={label}
      title={title}
      data-repeatable={isRepeatable}
      {...props}
    >
      <Icon />
    </button>
  );
}
