import { type ComponentProps, type ReactNode, useEffect } from 'react';
import { Redirect, type RedirectProps } from 'wouter';
import { ErrorMessage } from './ErrorMessage.tsx';

/** Sets the title of the browser tab. */
export function useDocumentTitle(title: string | undefined): void {
  useEffect(() => {
    document.title = title ? `${title} · Quorum` : 'Quorum';
  }, [title]);
}

interface PageProps {
  readonly title: string;
  readonly description?: ReactNode;
  /** Buttons or links that appear beside the title. */
  readonly actions?: ReactNode;
  readonly className?: string;
  readonly children?: ReactNode;
}

/** A centered page with a heading. Workspaces that fill the window lay themselves out instead. */
export function Page({ title, description, actions, className = '', children }: PageProps) {
  useDocumentTitle(title);
  return (
    <div className={`page ${className}`}>
      <header className="page-header">
        <div>
          <h1>{title}</h1>
          {description && <p>{description}</p>}
        </div>
        {actions && <div className="toolbar">{actions}</div>}
      </header>
      {children}
    </div>
  );
}

/** `index.html` starts with the same element, and has its style. */
export function Loading() {
  return (
    <p className="loading" role="status">
      Loading…
    </p>
  );
}

/** Stands in for a part of a page that has no data yet. */
export function LoadingOrError(props: ComponentProps<typeof ErrorMessage>) {
  return props.error ? <ErrorMessage {...props} /> : <Loading />;
}

/** Stands in for a whole page whose query has no data yet, or has failed. */
export function PendingPage({ query }: { readonly query: { readonly error?: unknown; mutate(): unknown } }) {
  if (!query.error) return <Loading />;
  return (
    <Page title="Can’t open this page">
      <ErrorMessage error={query.error} onRetry={() => query.mutate()} />
    </Page>
  );
}

/** Goes to another address. `Redirect` alone would leave the page blank until the next one has rendered. */
export function RedirectPage(props: RedirectProps) {
  return (
    <>
      <Redirect {...props} />
      <Loading />
    </>
  );
}
