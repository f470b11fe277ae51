/**
 * Manages this process's share of the Discord gateway shards. The same code runs in single-process and
 * clustered deployments.
 *
 * Read in this order: `offers.ts` (which processes participate), `assignment.ts` (who should hold each
 * shard), this file (acquiring and releasing leases to match), `shard.ts` (one connection) and `identify.ts`
 * (rate-limiting new sessions).
 */
import { AsyncResource } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NamedLease } from '../../../src/chat/cluster.ts';
import { toRedactedErrorLogFields } from '../api.ts';
import { assignShardsToProcesses, type DiscordShardRange, getShardForGuild } from './assignment.ts';
import { createShardIdentifyThrottle, type ShardIdentifyThrottleOptions } from './identify.ts';
import { advertiseShardRange, listAdvertisedShardRanges } from './offers.ts';
import { DiscordShard, type DiscordShardOptions } from './shard.ts';

export interface DiscordGatewayOptions
  extends ShardIdentifyThrottleOptions,
    Pick<DiscordShardOptions, 'token' | 'messageContentIntent' | 'onEvent' | 'gatewayInformation'> {
  /**
   * The shards that this process may hold. The default is all shards, using the cluster's total or else
   * Discord's recommendation.
   */
  readonly range?: DiscordShardRange;
  /** Called when this process joins the cluster. See `AdvertiseShardRangeOptions`. */
  onJoined(): Promise<void>;
  /** Called after this process releases a shard. */
  onShardReleased(): void;
}

const SHARD_LEASE_PREFIX = 'discord shard ';
/** The polling interval for leases, in case a change notification is missed. */
const REBALANCE_INTERVAL_MS = 2_000;
/** How long startup waits for the first shard. A session may be hours away, and posting works without one. */
const FIRST_SHARD_TIMEOUT_MS = 30_000;

export class DiscordGateway {
  readonly #options: DiscordGatewayOptions;
  readonly #shards = new Map<number, DiscordShard>();
  readonly #closing = new AbortController();
  #offer: { range: DiscordShardRange; lease: NamedLease } | undefined;
  #rebalancing = Promise.resolve();
  #isRebalanceQueued = false;
  /** The shards outside every process's range, as last logged. */
  #uncoveredShards = '';

  constructor(options: DiscordGatewayOptions) {
    this.#options = options;
  }

  /**
   * Resolves when a shard has connected, or when none is assigned to this process yet.
   *
   * @throws Error with a one-line message if Discord or the cluster rejects the configuration.
   */
  async open(): Promise<void> {
    const { cluster, gatewayInformation, range: configuredRange, onJoined, intervalMs, log } = this.#options;
    const { shards: recommended, session_start_limit: limit } = gatewayInformation;
    const { signal } = this.#closing;
    const getRange = (total = recommended) => configuredRange ?? { from: 0, to: total - 1, total };
    this.#offer = await advertiseShardRange(cluster, {
      getRange,
      onJoined,
      signal,
      mismatchTimeoutMs: 2 * intervalMs,
    });
    const { total } = this.#offer.range;
    if (recommended > 2 * total)
      log.warn(
        { total, recommended },
        'Discord shards are nearly full; stop all processes and restart with more shards',
      );
    const waitToIdentify = createShardIdentifyThrottle(this.#options, limit.max_concurrency);
    const fatalError = await new Promise<Error | undefined>((onSettled) => {
      // Bind the context so that a connection does not inherit the claim of whichever request triggered the
      // rebalance.
      const rebalance = AsyncResource.bind(() =>
        this.#scheduleRebalance({ ...this.#options, shardCount: total, waitToIdentify, onSettled }),
      );
      const timer = setInterval(rebalance, REBALANCE_INTERVAL_MS).unref();
      signal.addEventListener('abort', () => clearInterval(timer));
      signal.addEventListener('abort', cluster.watch(rebalance));
      void rebalance()
        .then(() => sleep(this.#shards.size > 0 ? FIRST_SHARD_TIMEOUT_MS : 0, undefined, { signal }))
        .then(onSettled, () => {});
    });
    if (fatalError) throw fatalError;
  }

  /** Returns true if all local shards are connected, including on a standby process that holds none. */
  isReady(): boolean {
    return (
      this.#offer?.lease.lostSignal.aborted === false && [...this.#shards.values()].every((s) => s.isReady)
    );
  }

  /** Returns true if this process holds the shard for that server. */
  receivesEventsFor(guild: string): boolean {
    return this.#shards.has(getShardForGuild(guild, this.#offer?.range.total ?? 1));
  }

  /** Releases all shards so that other processes can take over immediately. It never rejects. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#rebalancing;
    await this.#offer?.lease.release();
    await Promise.all([...this.#shards.keys()].map((id) => this.#releaseShard(id)));
  }

  /** Runs one rebalance at a time. Any number of requests during a rebalance cause exactly one more. */
  #scheduleRebalance(options: DiscordShardOptions): Promise<void> {
    if (this.#isRebalanceQueued) return this.#rebalancing;
    this.#isRebalanceQueued = true;
    this.#rebalancing = this.#rebalancing.then(async () => {
      this.#isRebalanceQueued = false;
      if (this.#closing.signal.aborted) return;
      await this.#rebalance(options).catch((error) =>
        options.log.warn(toRedactedErrorLogFields(error), 'failed to rebalance Discord shards'),
      );
    });
    return this.#rebalancing;
  }

  async #rebalance(options: DiscordShardOptions): Promise<void> {
    const { cluster, intervalMs } = this.#options;
    if (!this.#offer) throw new Error('Shards cannot be rebalanced before the gateway has started.');
    const { range, lease } = this.#offer;
    if (lease.lostSignal.aborted)
      this.#offer = await advertiseShardRange(cluster, {
        getRange: () => range,
        mismatchTimeoutMs: 2 * intervalMs,
        signal: this.#closing.signal,
      });
    const holders = [...(await cluster.listLeaseHolders(SHARD_LEASE_PREFIX))].map(
      ([name, holder]) => [Number(name.slice(SHARD_LEASE_PREFIX.length)), holder] as const,
    );
    const assignment = assignShardsToProcesses(
      await listAdvertisedShardRanges(cluster),
      new Map(holders),
      range.total,
    );
    const shardIds = Array.from({ length: range.total }, (_, id) => id);
    const selfId = cluster.getSelf().id;
    await Promise.all(
      shardIds.map((id) =>
        assignment.get(id) === selfId ? this.#acquireShard(id, options) : this.#releaseShard(id),
      ),
    );
    const shards = shardIds.filter((id) => !assignment.has(id)).join();
    if (shards !== '' && shards !== this.#uncoveredShards)
      options.log.warn(
        { shards },
        'no process is configured for these Discord shards, so their servers get no responses',
      );
    this.#uncoveredShards = shards;
  }

  async #acquireShard(id: number, options: DiscordShardOptions): Promise<void> {
    const lease =
      !this.#shards.has(id) && (await this.#options.cluster.tryAcquireLease(`${SHARD_LEASE_PREFIX}${id}`));
    if (!lease || lease.lostSignal.aborted) return;
    const shard = new DiscordShard(id, lease, options);
    this.#shards.set(id, shard);
    lease.lostSignal.addEventListener(
      'abort',
      () => this.#shards.get(id) === shard && this.#releaseShard(id),
      {
        once: true,
      },
    );
  }

  async #releaseShard(id: number): Promise<void> {
    const { cluster, onShardReleased, log } = this.#options;
    const shard = this.#shards.get(id);
    if (!shard) return;
    this.#shards.delete(id);
    onShardReleased();
    await shard.stop(cluster.isMultiProcess);
    log.info({ shard: id }, 'Discord shard released');
  }
}
