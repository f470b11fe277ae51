import type { ReactNode } from 'react';
import { SWRConfig } from 'swr';

const OWN_CACHE = { provider: () => new Map() };

/** Forgets what its children load when they are closed, so that Back can't show a deleted story or its practice rounds. */
export function Uncached({ children }: { readonly children: ReactNode }) {
  return <SWRConfig value={OWN_CACHE}>{children}</SWRConfig>;
}
