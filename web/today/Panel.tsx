import type { ReactNode } from 'react';

interface PanelProps {
  readonly title: string;
  /** A link or control that appears beside the title. */
  readonly action?: ReactNode;
  readonly children: ReactNode;
}

export function Panel({ title, action, children }: PanelProps) {
  return (
    <section className="card stack" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {action}
      </header>
      {children}
    </section>
  );
}
