/**
 * Keeps the bot to the Discord servers and Slack workspaces in `ALLOWED_WORKSPACES`, and to their members. Adapters ask
 * before an event reaches the inbox, so nothing is stored about someone who is refused.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import type { Allowlist, AppLogger, Messenger, WorkspaceRef } from '../chat/adapter.ts';
import type { ChatEvent, Platform } from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { wrapMessenger } from '../chat/wrap-messenger.ts';

/** The lookup comes before the acknowledgment, for which both platforms allow three seconds. */
const LOOKUP_TIMEOUT_MS = 1500;
const MEMBER_TTL_MS = 10 * MINUTE_MS;
/** This is short, because someone who is refused may join right away. */
const STRANGER_TTL_MS = MINUTE_MS;

const REFUSALS = {
  workspace: {
    message: 'This Quorum bot is private and isn’t enabled here. Ask the person who runs it for access.',
  },
  stranger: {
    message:
      'This Quorum bot is private to its study group’s members. Ask the person who runs it for access.',
  },
  unknown: {
    message: 'I couldn’t check your membership just now. Please try again in a moment.',
    isTemporary: true,
  },
} as const;

interface AllowlistServices {
  readonly log: AppLogger;
  now(): number;
  messenger(platform: Platform): Messenger | undefined;
  /** Checks whether an event is a `/privacy` request from someone whose data is stored. */
  isOwnDataRequest(event: ChatEvent): Promise<boolean>;
}

/** On Discord, a direct message or a user-installed command belongs to a person rather than to one of the bot's servers. */
const isPersonalPlace = ({ platform, isDirect, isBotAbsent }: WorkspaceRef): boolean =>
  platform === 'discord' && Boolean(isDirect || isBotAbsent);

export function createAllowlist(workspaceIds: readonly string[], services: AllowlistServices): Allowlist {
  const checkMembership = createMembershipCheck(workspaceIds, services);
  const isPlaceAllowed = (place: WorkspaceRef) =>
    !PLATFORM_TRAITS[place.platform].isBotGuest ||
    workspaceIds.includes(place.workspaceId) ||
    isPersonalPlace(place);

  async function findReason(userId: string, place: WorkspaceRef): Promise<keyof typeof REFUSALS | undefined> {
    if (!PLATFORM_TRAITS[place.platform].isBotGuest) return undefined;
    if (!isPlaceAllowed(place)) return 'workspace';
    // Only members can act in a Discord server, whereas Slack Connect brings outsiders into a workspace's channels.
    if (place.platform === 'discord' && workspaceIds.includes(place.workspaceId)) return undefined;
    const isMember = await checkMembership(userId, place);
    if (isMember === undefined) return 'unknown';
    return isMember ? undefined : 'stranger';
  }

  return {
    isPlaceAllowed,
    async isExcluded(userId, place) {
      const reason = await findReason(userId, place);
      return reason !== undefined && reason !== 'unknown';
    },
    async findRefusal(request) {
      const { user, channelRef } = request;
      const reason = await findReason(user.id, channelRef);
      if (!reason) return undefined;
      // A former member can still export and erase what they left behind.
      if ('kind' in request && (await services.isOwnDataRequest(request).catch(() => false)))
        return undefined;
      const workspaceId = reason === 'workspace' ? channelRef.workspaceId : undefined;
      services.log.info({ why: reason, workspaceId }, 'refused a request because of ALLOWED_WORKSPACES');
      return REFUSALS[reason];
    },
  };
}

/** If the platform is slow or fails, the check gives its last answer, or undefined if there is none. */
function createMembershipCheck(workspaceIds: readonly string[], { messenger, now, log }: AllowlistServices) {
  const answers = new LRUCache<string, { isMember: boolean; expiresAt: number }>({ max: 10_000 });
  /** A person's events share one lookup, so they continue in the order in which they arrived. */
  const lookups = new Map<string, Promise<unknown>>();
  return async (id: string, { platform, workspaceId }: WorkspaceRef): Promise<boolean | undefined> => {
    const key = `${platform} ${id}`;
    if (now() >= (answers.get(key)?.expiresAt ?? 0) && !lookups.has(key)) {
      const lookup = messenger(platform)
        ?.isMemberOfAny?.({ workspaceId, id }, workspaceIds)
        .then((isMember) =>
          answers.set(key, { isMember, expiresAt: now() + (isMember ? MEMBER_TTL_MS : STRANGER_TTL_MS) }),
        )
        .catch((error: Error) => log.warn({ reason: error.message }, 'failed to look up a membership'))
        .finally(() => lookups.delete(key));
      if (lookup)
        lookups.set(key, Promise.race([lookup, sleep(LOOKUP_TIMEOUT_MS, undefined, { ref: false })]));
    }
    await lookups.get(key);
    return answers.get(key)?.isMember;
  };
}

/**
 * Makes a workspace that isn't allowed look like one where the bot has lost its permission to post, which every feature
 * handles. Treating it as a removal would let a typo in the setting expire a group's data.
 */
export function restrictMessenger(messenger: Messenger, allowlist: Allowlist | undefined): Messenger {
  if (!allowlist) return messenger;
  const { isPlaceAllowed, isExcluded } = allowlist;
  const { message } = REFUSALS.workspace;
  const refuse = () => Promise.reject(new Error('the workspace is not in ALLOWED_WORKSPACES'));
  return wrapMessenger(messenger, {
    post: (next, place, reply) => (isPlaceAllowed(place) ? next(place, reply) : refuse()),
    edit: (next, posted, reply) => (isPlaceAllowed(posted.channelRef) ? next(posted, reply) : refuse()),
    delete: (next, posted) => (isPlaceAllowed(posted.channelRef) ? next(posted) : refuse()),
    checkCanPost: async (next, place) => (isPlaceAllowed(place) ? next(place) : message),
    sendDirect: async (next, user, ...rest) =>
      (await isExcluded(user.id, { ...user, isDirect: true })) ? undefined : next(user, ...rest),
  });
}
