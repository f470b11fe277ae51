import type { ComponentType } from 'react';

interface IconButtonProps {
  readonly icon: ComponentType;
  readonly label: string;
  readonly shortcut?: string;
  readonly disabled?: boolean;
  onClick(): void;
}

/** A button that shows only an icon. The label is its accessible name and its tooltip. */
export function IconButton({ icon: Icon, label, shortcut, ...props }: IconButtonProps) {
  const title = shortcut ? `${label} (${shortcut})` : label;
  return (
    <button type="button" className="ghost" aria-label={label} title={title} {...props}>
      <Icon />
    </button>
  );
}
