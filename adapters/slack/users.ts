import { setTimeout as sleep } from 'node:timers/promises';
import { HOUR_MS } from '@quorum/util';
import type { webApi } from '@slack/bolt';
import { LRUCache } from 'lru-cache';
import type { AppLogger } from '../../src/chat/adapter.ts';
import type { ChatEvent, ChatUser } from '../../src/chat/index.ts';
import type { SlackWebClient } from './api.ts';
import { fetchChannel } from './channel-info.ts';

/** How long user and channel information from Slack is cached. */
const CACHE_TTL_MS = HOUR_MS;
/** How long a reply waits for a lookup before falling back to the payload's own data. */
const LOOKUP_TIMEOUT_MS = 2000;
/**
 * The timeout when a reply depends on the result. It exceeds a minute because Slack's rate limits reset every
 * minute.
 */
const PERMISSION_LOOKUP_TIMEOUT_MS = 70_000;
/** The size of each cache, across all workspaces. */
const MAX_CACHE_ENTRIES = 20_000;

/** Lookups are per workspace, because two workspaces can see different data for the same user or channel. */
interface UserLookupContext {
  readonly client: SlackWebClient;
  readonly workspaceId: string;
}

interface SlackUserProfile {
  readonly name?: string;
  readonly isAdmin: boolean;
  readonly locale?: string;
  readonly timezone?: string;
}

const UNKNOWN_PROFILE: SlackUserProfile = { isAdmin: false };

export interface SlackUserDirectory {
  /**
   * Adds the user's name, locale, time zone and permissions, the names of users selected in a form, and App
   * Home's conversation id.
   */
  enrichEvent(event: ChatEvent, context: UserLookupContext): Promise<ChatEvent>;
}

/**
 * Looks up user details that payloads do not include. This happens after the acknowledgment, so that it
 * cannot delay it.
 */
export function createSlackUserDirectory(log: AppLogger, now: () => number): SlackUserDirectory {
  const fetchProfile = async (
    user: string,
    { client, workspaceId }: UserLookupContext,
  ): Promise<SlackUserProfile> => {
    const { user: found } = await client.users.info({ user, include_locale: true });
    const name = getSlackDisplayName(found);
    // In a shared channel, the user may be an admin of the other workspace.
    const isInWorkspace =
      found?.team_id === workspaceId || found?.enterprise_user?.teams?.includes(workspaceId) === true;
    return {
      ...(name && { name }),
      ...(found?.locale && { locale: found.locale }),
      ...(found?.tz && { timezone: found.tz }),
      isAdmin: isInWorkspace && (found?.is_admin === true || found?.is_owner === true),
    };
  };
  // An admin is looked up for every event, so that their rights end as soon as they lose the role.
  const getProfile = memoizeLookup(now, fetchProfile, ({ isAdmin }) => !isAdmin);
  const getChannelCreator = memoizeLookup(
    now,
    async (channel, { client }) => (await fetchChannel(channel, client))?.creator ?? '',
  );
  const getDirectChannel = memoizeLookup(
    now,
    async (user, { client }) => (await client.conversations.open({ users: user })).channel?.id ?? user,
  );

  const withFallback = async <T>(
    lookup: Promise<T>,
    fallback: T,
    of: string,
    timeoutMs = LOOKUP_TIMEOUT_MS,
  ): Promise<T> => {
    const timer = new AbortController();
    try {
      return await Promise.race([lookup, sleep(timeoutMs, fallback, { signal: timer.signal, ref: false })]);
    } catch (error) {
      log.warn({ err: error, of }, 'a Slack lookup failed');
      return fallback;
    } finally {
      timer.abort();
    }
  };

  const resolveUser = async (
    { channelRef, user: person }: ChatEvent,
    context: UserLookupContext,
    timeoutMs: number,
  ) => {
    const [profile, creator] = await Promise.all([
      withFallback(getProfile(person.id, context), UNKNOWN_PROFILE, 'person', timeoutMs),
      channelRef.isDirect
        ? ''
        : withFallback(getChannelCreator(channelRef.channel, context), undefined, 'channel', timeoutMs),
    ]);
    const user: ChatUser = {
      ...person,
      name: profile.name ?? person.name,
      // A user always manages their own direct conversation.
      isManager: profile.isAdmin || channelRef.isDirect === true || creator === person.id,
      ...(!profile.isAdmin && { managesChannelOnly: true as const }),
    };
    return {
      profile,
      user,
      isConfirmed: profile.isAdmin || (profile !== UNKNOWN_PROFILE && creator !== undefined),
    };
  };

  return {
    async enrichEvent(event, context) {
      const { channelRef, user: person } = event;
      const [{ profile, user, isConfirmed }, channel] = await Promise.all([
        resolveUser(event, context, LOOKUP_TIMEOUT_MS),
        /^[UW]/.test(channelRef.channel)
          ? withFallback(getDirectChannel(person.id, context), channelRef.channel, 'direct')
          : channelRef.channel,
      ]);
      const resolvePermissions = () =>
        resolveUser(event, context, PERMISSION_LOOKUP_TIMEOUT_MS).then((late) =>
          late.isConfirmed ? late.user : undefined,
        );
      const lookUpName = async (id: string) => {
        const { name = id } = await withFallback(getProfile(id, context), UNKNOWN_PROFILE, 'person');
        return { id, name };
      };
      const others = event.kind === 'submit' ? event.selectedUsers : undefined;
      return {
        ...event,
        ...(others && { selectedUsers: await Promise.all(others.map(({ id }) => lookUpName(id))) }),
        channelRef: { ...channelRef, channel },
        user,
        ...(!isConfirmed && { resolvePermissions }),
        ...(profile.locale && { locale: profile.locale }),
        ...(profile.timezone && { timezone: profile.timezone }),
      };
    },
  };
}

export const getSlackDisplayName = (user: webApi.UsersInfoResponse['user']): string | undefined =>
  user?.profile?.display_name || user?.profile?.real_name || user?.real_name || user?.name;

/** Caches results for a while and shares concurrent lookups. Failures are not cached. */
function memoizeLookup<T>(
  now: () => number,
  load: (id: string, context: UserLookupContext) => Promise<T>,
  isCacheable: (result: T) => boolean = () => true,
): typeof load {
  const cache = new LRUCache<string, { readonly at: number; readonly answer: Promise<T> }>({
    max: MAX_CACHE_ENTRIES,
  });
  return (id, context) => {
    const key = `${context.workspaceId} ${id}`;
    const cached = cache.get(key);
    if (cached && now() - cached.at < CACHE_TTL_MS) return cached.answer;
    const answer = load(id, context);
    cache.set(key, { at: now(), answer });
    answer.then(
      (result) => isCacheable(result) || cache.delete(key),
      () => cache.delete(key),
    );
    return answer;
  };
}
