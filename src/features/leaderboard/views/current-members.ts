/**
 * Keeps former members out of a group's figures. Discord reports departures only with a privileged intent, but it answers a
 * lookup of one member without it. Nothing is deleted, so a member who rejoins has all of their points.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS } from '@quorum/util';
import { noop } from 'es-toolkit/function';
import { LRUCache } from 'lru-cache';
import { listUserIds } from '../../../bot/access.ts';
import { getWorkspaceScope, type WorkspaceIdentity } from '../../../infra/db/index.ts';
import type { LeaderboardViewServices, LeaderboardViewStore } from '../services.ts';

interface MembershipViewServices extends Pick<LeaderboardViewServices, 'messenger' | 'now'> {
  readonly store: Pick<LeaderboardViewStore, 'learners'>;
}

/** The most former members that one leaderboard skips, which bounds the calls to the platform. */
export const MAX_FORMER_MEMBERS = 40;
const MEMBERSHIP_TTL_MS = MINUTE_MS;
const LOOKUP_TIMEOUT_MS = 5000;

interface Lookup {
  readonly at: number;
  /** Resolves when the platform has answered, failed or run out of time. */
  readonly finished: Promise<unknown>;
  /** The platform's latest answer, which may be from an earlier lookup. */
  isMember: boolean;
}

const lookups = new LRUCache<string, Lookup>({ max: 10_000 });

/** A learner counts as a member until the platform has said that all of their accounts there have left. */
async function isCurrentMember(
  learner: number,
  { platform, workspaceId }: WorkspaceIdentity,
  { store, messenger, now }: MembershipViewServices,
  shouldWait: boolean,
): Promise<boolean> {
  const isWorkspaceMember = messenger(platform)?.isWorkspaceMember;
  if (!isWorkspaceMember) return true;
  const accounts = (await listUserIds(learner, { platform, workspaceId }, store)).map((id) => {
    const key = `${getWorkspaceScope({ platform, workspaceId })} ${id}`;
    const previous = lookups.get(key);
    if (previous && now() - previous.at < MEMBERSHIP_TTL_MS) return previous;
    const answered = isWorkspaceMember({ platform, workspaceId, id }).then((isMember) => {
      lookup.isMember = isMember;
    }, noop);
    const finished = Promise.race([answered, sleep(LOOKUP_TIMEOUT_MS, undefined, { ref: false })]);
    const lookup: Lookup = { at: now(), finished, isMember: previous?.isMember ?? true };
    lookups.set(key, lookup);
    return lookup;
  });
  if (shouldWait) await Promise.all(accounts.map(({ finished }) => finished));
  return accounts.length === 0 || accounts.some(({ isMember }) => isMember);
}

/**
 * Returns the first `limit` rows that belong to current members of the workspace, and the rows of the former members
 * who were skipped on the way. Later rows are not looked up.
 *
 * @param requester The member who is waiting for the rows, if anyone is. They get the last known answers, which are refreshed
 *   for the next request, because discord.js sends a server's lookups one at a time. A scheduled post waits instead.
 */
export async function takeCurrentMembers<Row extends { readonly learner: number }>(
  rows: readonly Row[],
  limit: number,
  workspace: WorkspaceIdentity,
  services: MembershipViewServices,
  requester?: number,
): Promise<{ readonly members: readonly Row[]; readonly formerMembers: readonly Row[] }> {
  const unchecked = rows.slice(0, limit + MAX_FORMER_MEMBERS);
  const members: Row[] = [];
  const formerMembers: Row[] = [];
  while (members.length < limit && unchecked.length > 0) {
    const batch = unchecked.splice(0, limit - members.length);
    const answers = await Promise.all(
      batch.map(
        ({ learner }) =>
          learner === requester || isCurrentMember(learner, workspace, services, requester === undefined),
      ),
    );
    for (const [i, row] of batch.entries()) (answers[i] ? members : formerMembers).push(row);
  }
  return { members, formerMembers };
}
