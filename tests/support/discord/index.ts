import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import { GatewayIntentBits } from 'discord.js';
import type { DiscordJson, FakeDiscordChannel } from './entities.ts';
import { FakeDiscordGateway } from './gateway.ts';
import { type DiscordRestFailure, FakeDiscordRestApi, type RecordedDiscordRequest } from './http.ts';
import { type DiscordRateLimits, REAL_DISCORD_LIMITS, RELAXED_DISCORD_LIMITS } from './limits.ts';
import { buildChannelPayload } from './payloads.ts';
import { createDiscordRoutes } from './routes.ts';
import { FakeDiscordState } from './state.ts';
import { createDiscordTestUser, type DiscordTestUser } from './users.ts';

export interface FakeDiscordServer {
  /**
   * This and the next two fields are the values for `DISCORD_API_URL`, `DISCORD_TOKEN` and
   * `DISCORD_GUILD_ID`.
   */
  readonly apiUrl: string;
  readonly token: string;
  readonly guildId: string;
  readonly channelId: string;
  readonly world: FakeDiscordState;
  readonly gateway: FakeDiscordGateway;
  readonly rest: FakeDiscordRestApi;
  /** Every REST request so far, oldest first. */
  readonly requests: readonly RecordedDiscordRequest[];
  /** Returns the user with the given name, creating it on first use. */
  person(name: string, userOptions?: { readonly manager?: boolean }): DiscordTestUser;
  /** Makes the next matching request fail. */
  fail(failure: DiscordRestFailure): void;
  /** Drops the connection of the given fraction of requests from now on. */
  dropRandomConnections(share: number): void;
  /** Denies the bot these permissions in the main channel. Call it without arguments to restore them. */
  deny(...bits: readonly bigint[]): void;
  /** Expires the tokens of all interactions, as happens after 15 minutes. */
  expireInteractions(): void;
  /** Returns the commands that are registered globally or in the guild. */
  commands(scope: 'global' | 'guild'): readonly DiscordJson[];
  close(): Promise<void>;
}

/**
 * Starts a fake Discord on 127.0.0.1 with REST API v10 and a gateway, one guild, one channel and any number
 * of users. It rejects the requests that Discord rejects.
 */
export async function startFakeDiscord(
  options: {
    readonly port?: number;
    readonly token?: string;
    readonly heartbeatMs?: number;
    /** Whether the message content intent is enabled in the developer portal. */
    readonly messageContent?: boolean;
    /**
     * If given, Discord's real limits apply with these overrides. Otherwise, limits that would slow a test
     * down are disabled.
     */
    readonly limits?: Partial<DiscordRateLimits>;
  } = {},
): Promise<FakeDiscordServer> {
  const token = options.token ?? 'local.discord.token';
  const world = new FakeDiscordState();
  world.messageContent = options.messageContent ?? false;
  const limits = options.limits ? { ...REAL_DISCORD_LIMITS, ...options.limits } : RELAXED_DISCORD_LIMITS;
  const gateway = new FakeDiscordGateway(world, {
    limits,
    token,
    heartbeatMs: options.heartbeatMs ?? 41_250,
  });
  const rest = new FakeDiscordRestApi(createDiscordRoutes(world, gateway), token, limits.perSecond);
  const http = createServer((request, response) => void rest.handle(request, response));
  gateway.attach(http);
  await new Promise<void>((done) => http.listen(options.port ?? 0, '127.0.0.1', done));
  const { port } = http.address() as AddressInfo;
  gateway.url = `ws://127.0.0.1:${port}`;
  world.cdn = `http://127.0.0.1:${port}`;

  const people = new Map<string, DiscordTestUser>();
  return {
    apiUrl: `http://127.0.0.1:${port}/api`,
    token,
    guildId: world.home.id,
    channelId: world.main.id,
    world,
    gateway,
    rest,
    requests: rest.requests,
    person(name, userOptions = {}) {
      const known = people.get(name);
      if (known && !userOptions.manager) return known;
      const person = createDiscordTestUser(world, gateway, name, world.home, userOptions.manager ?? false);
      people.set(name, person);
      return person;
    },
    fail: (failure) => rest.fail(failure),
    dropRandomConnections: (share) => rest.dropRandomConnections(share),
    deny(...bits) {
      const main = world.main as FakeDiscordChannel;
      main.denied = bits.reduce((all, b) => all | b, 0n);
      gateway.dispatch('CHANNEL_UPDATE', buildChannelPayload(world, main), {
        guild: world.home.id,
        intent: GatewayIntentBits.Guilds,
      });
    },
    expireInteractions() {
      for (const i of world.interactions.values()) i.expired = true;
    },
    commands: (scope) => world.commands.get(scope === 'guild' ? world.home.id : 'global') ?? [],
    async close() {
      gateway.close();
      http.closeAllConnections();
      await new Promise((done) => http.close(done));
      if (rest.internalErrors.length > 0)
        throw new Error(`the local Discord broke: ${rest.internalErrors.join('\n')}`);
      const unused = rest.listUnusedFailures();
      if (unused.length > 0) throw new Error(`planned faults never happened: ${inspect(unused)}`);
    },
  };
}
