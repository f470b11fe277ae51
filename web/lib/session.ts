import { createContext, use } from 'react';
import type { WebBootstrapResponse } from '../../adapters/web/wire.ts';

export interface Session extends WebBootstrapResponse {
  readonly me: NonNullable<WebBootstrapResponse['me']>;
  /** Changes the user's display name, and returns it as others will see it. */
  rename(name: string): Promise<string>;
}

/** It is undefined for a visitor who hasn't joined, who can open only simulations and the steps to add the bot. */
export const SessionContext = createContext<Session | undefined>(undefined);

/**
 * Returns the signed-in user's session. Views that a visitor can open read `SessionContext` instead.
 *
 * @throws Error if the visitor hasn't joined.
 */
export function useSession(): Session {
  const session = use(SessionContext);
  if (!session) throw new Error('This view needs a signed-in user.');
  return session;
}
