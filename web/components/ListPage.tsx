/** The layout that every list shares, so that titles, tabs and rows stay in place from one page to the next. */
import './list-page.css';
import type { ComponentProps, ReactNode } from 'react';
import { Link } from 'wouter';
import { Page } from './Page.tsx';

/**
 * A page of `ListSection`s, which may follow `.link-tabs` and a `<search>`.
 *
 * @example
 * <ListPage title="Learn">
 *   <ListSection title="Consensus">
 *     <ListRow title="Raft" path="/learn/raft" detail="How a leader is elected" />
 *   </ListSection>
 * </ListPage>
 */
export function ListPage({ className = '', ...props }: ComponentProps<typeof Page>) {
  return <Page {...props} className={`list-page ${className}`} />;
}

interface ListSectionProps {
  readonly title: string;
  readonly children: ReactNode;
}

export function ListSection({ title, children }: ListSectionProps) {
  return (
    <section className="stack">
      <h2>{title}</h2>
      <ul className="card list-rows" aria-label={title}>
        {children}
      </ul>
    </section>
  );
}

interface ListRowProps {
  readonly title: string;
  /** The page that a press anywhere on the row opens. */
  readonly path?: string;
  readonly icon?: ReactNode;
  /** They follow the title. */
  readonly badges?: ReactNode;
  /** It appears below the title, and is cut after two lines. */
  readonly detail?: ReactNode;
  /** It appears below the detail, in full. */
  readonly summary?: string;
  /** The controls or figures at the end of the row. They move below the text if they don't fit beside it. */
  readonly children?: ReactNode;
}

export function ListRow({ title, path, icon, badges, detail, summary, children }: ListRowProps) {
  return (
    <li>
      {icon}
      <div className="row-text">
        <strong>{path ? <Link href={path}>{title}</Link> : title}</strong> {badges}
        {detail && <p className="hint">{detail}</p>}
        {summary && <p>{summary}</p>}
      </div>
      {children && <div className="toolbar">{children}</div>}
    </li>
  );
}
