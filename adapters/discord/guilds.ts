/**
 * A bounded cache of server information. A resumed session is not sent this information again, and another
 * process may hold the server's shard, so everything can also be fetched on demand.
 */
import {
  type APIChannel,
  type APIGuild,
  type APIGuildMember,
  type APIThreadChannel,
  GatewayDispatchEvents as Event,
  type GatewayDispatchPayload,
  PermissionFlagsBits,
} from 'discord.js';
import { LRUCache } from 'lru-cache';
import type { DiscordApi } from './api.ts';
import { type GuildInfoProvider, getManagerFlagsFromPermissions, THREAD_TYPES } from './decode.ts';

interface CachedGuild {
  readonly ownerId: string;
  /** The roles that grant manager status, with their permission bits. */
  readonly managerRoles: readonly (readonly [string, bigint])[];
  /** The bot's own roles. `botPermissions` combines their permissions with those of @everyone. */
  readonly roleIds: readonly string[];
  readonly botPermissions: bigint;
  /** The roles that stand for the bot, which Discord offers beside it when someone types its name. */
  readonly aliasRoleIds: readonly string[];
}

export interface GuildCache extends GuildInfoProvider {
  /** @throws DiscordAPIError if the bot is not a member of the server. */
  get(id: string): Promise<CachedGuild>;
  onEvent(event: GatewayDispatchPayload): void;
  /** Evicts the servers whose updates this process no longer receives. */
  prune(): void;
}

/** The limit for both caches. It uses `maxSize` because `max` would allocate all of the memory up front. */
const CACHE_OPTIONS = { maxSize: 25_000, sizeCalculation: () => 1 };

export const isThreadChannel = (channel: APIChannel): channel is APIThreadChannel =>
  THREAD_TYPES.includes(channel.type);

/** @param receivesEventsFor Returns true if this process receives the server's events. */
export function createGuildCache(
  api: DiscordApi,
  botUserId: string,
  receivesEventsFor: (guild: string) => boolean,
): GuildCache {
  const guilds = new LRUCache<string, Promise<CachedGuild>>(CACHE_OPTIONS);
  const parents = new LRUCache<string, Promise<string | undefined>>(CACHE_OPTIONS);
  const fetchGuild = async (id: string) =>
    summarizeGuild(await api.getGuild(id), await api.getMember(id, botUserId));
  const get = (id: string) => (receivesEventsFor(id) ? getOrLoad(guilds, id, fetchGuild) : fetchGuild(id));
  const getParentId = async (channel: APIChannel) =>
    (isThreadChannel(channel) && channel.parent_id) || undefined;
  return {
    botUserId,
    get,
    async getParentChannel(channel, type) {
      if (type !== undefined && !THREAD_TYPES.includes(type)) return undefined;
      return getOrLoad(parents, channel, (id) => api.getChannel(id).then(getParentId)).catch(() => undefined);
    },
    getPermissions: (id, userId, roles) =>
      get(id).then(
        ({ ownerId, managerRoles }) =>
          ownerId === userId
            ? PermissionFlagsBits.Administrator
            : combinePermissions(managerRoles, [id, ...roles]),
        () => 0n,
      ),
    listAliasRoles: (id) =>
      get(id).then(
        ({ aliasRoleIds }) => aliasRoleIds,
        () => [],
      ),
    prune() {
      for (const id of [...guilds.keys()]) if (!receivesEventsFor(id)) guilds.delete(id);
    },
    onEvent({ t, d }) {
      if (t === Event.GuildCreate && !d.unavailable) {
        const botMember = d.members.find(({ user }) => user.id === botUserId);
        guilds.set(d.id, botMember && Promise.resolve(summarizeGuild(d, botMember)));
        for (const thread of d.threads) parents.set(thread.id, getParentId(thread));
      } else if (t === Event.ThreadCreate) parents.set(d.id, getParentId(d));
      else if (t === Event.GuildUpdate || t === Event.GuildDelete) guilds.delete(d.id);
      else if (
        t === Event.GuildRoleCreate ||
        t === Event.GuildRoleUpdate ||
        t === Event.GuildRoleDelete ||
        t === Event.GuildMemberUpdate
      )
        guilds.delete(d.guild_id);
    },
  };
}

/** Caches the promise itself, so that messages waiting for the same lookup continue in arrival order. */
function getOrLoad<T>(cache: LRUCache<string, Promise<T>>, id: string, load: (id: string) => Promise<T>) {
  const cached = cache.get(id);
  if (cached) return cached;
  const loading = load(id);
  cache.set(id, loading);
  loading.catch(() => cache.delete(id));
  return loading;
}

const combinePermissions = (roles: CachedGuild['managerRoles'], roleIds: readonly string[]) =>
  roles.reduce((all, [id, bits]) => (roleIds.includes(id) ? all | bits : all), 0n);

export function summarizeGuild(
  { id, owner_id, roles: all }: APIGuild,
  { user, roles: roleIds }: APIGuildMember,
): CachedGuild {
  const bits = all.map((role) => [role.id, BigInt(role.permissions)] as const);
  return {
    ownerId: owner_id,
    managerRoles: bits.filter(([, allows]) => getManagerFlagsFromPermissions(allows).isManager),
    roleIds,
    aliasRoleIds: all
      .filter((role) => roleIds.includes(role.id))
      .filter(
        ({ name, tags }) => tags?.bot_id === user.id || name.toLowerCase() === user.username.toLowerCase(),
      )
      .map((role) => role.id),
    botPermissions: combinePermissions(bits, [id, ...roleIds]),
  };
}
