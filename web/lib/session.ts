import { createContext, use } from 'react';
import type { WebBootstrapResponse } from '../../adapters/web/wire.ts';

export interface Session extends WebBootstrapResponse {
  readonly me: NonNullable<WebBootstrapResponse['me']>;
  /** Changes the user's display name, and returns it as others will see it. */
  rename(name: string): Promise<string>;
}

/** It is undefined in the static demo, which has no server and no users, and for a visitor who hasn't joined. */
export const SessionContext = createContext<Session | undefined>(undefined);

/** Stands in for the user's id in the static demo's storage keys. */
export const DEMO_USER_ID = 'demo';

/** Returns false in the static demo, whose views must not offer what needs a server. */
export const useHasServer = (): boolean => use(SessionContext) !== undefined;

/** Returns false for a lone learner, whose views leave out points. */
export const useHasGroup = (): boolean => use(SessionContext)?.hasGroup ?? false;

export const useUserId = (): string => use(SessionContext)?.me.id ?? DEMO_USER_ID;

/** Returns the signed-in user. Views that are also part of the static demo read `SessionContext` instead. */
export function useSession(): Session {
  const session = use(SessionContext);
  if (!session) throw new Error('This view needs a server.');
  return session;
}
