/** The kernel's representation of a node. */

import type { QueuedSimEvent } from './event-queue.ts';
import type { AnyParamDefinitions, ParamValues } from './params.ts';
import type { DistributionSampler, NodeContext } from './protocol.ts';
import { createRandomStream } from './random.ts';
import type { Actor, AnyProtocol, NetworkConfig, Scenario } from './scenario.ts';

/** The parts of the kernel that a node needs. */
export interface NodeHost {
  readonly now: number;
  /** The number of timers fired when replaying a schedule. It is undefined in a timed run. */
  readonly firedTimers: number | undefined;
  readonly nodesByRole: ReadonlyMap<string, readonly string[]>;
  readonly options: {
    readonly params: ParamValues<AnyParamDefinitions>;
    readonly network: NetworkConfig;
    readonly schedule?: readonly unknown[];
  };
  nextId(): number;
}

/**
 * When replaying a schedule, each timer advances the clock by this much, which is longer than any election
 * timeout.
 */
const SCHEDULE_TIMER_US = 1_000_000;

export class SimulatedNode implements NodeContext<ParamValues<AnyParamDefinitions>> {
  readonly nodeId: string;
  readonly index: number;
  /** The node's role in the scenario. */
  readonly role: string;
  readonly params: ParamValues<AnyParamDefinitions>;
  readonly peers: readonly string[];
  protocol: AnyProtocol;
  state: unknown;
  /** The number of handlers run. */
  steps = 0;
  up = false;
  paused = false;
  epoch = 0;
  disk: unknown;
  /** The newest disk image, whether already written or still being written. */
  latestDiskImage: unknown;
  diskFreeAtUs = 0;
  diskLatency: DistributionSampler | undefined;
  byzantineBehavior: NonNullable<Scenario['byzantineBehaviors']>[string] | undefined;
  readonly timers = new Map<string, QueuedSimEvent<SimulatedNode>>();
  /** The events that arrived while the node was paused, in order. */
  backlog: QueuedSimEvent<SimulatedNode>[] = [];
  readonly random: () => number;
  readonly #kernel: NodeHost;
  #offsetUs = 0;
  #rate = 1;
  #rateChangedAtUs = 0;
  #uptime = 0;

  constructor(
    kernel: NodeHost,
    actor: Actor,
    index: number,
    protocol: AnyProtocol,
    peers: readonly string[],
    seed: number,
  ) {
    this.#kernel = kernel;
    this.nodeId = actor.id;
    this.index = index;
    this.role = actor.role;
    this.protocol = protocol;
    this.peers = peers;
    this.params = kernel.options.params;
    this.random = kernel.options.schedule ? () => 0.5 : createRandomStream(seed, `node:${actor.id}`);
    this.diskLatency = kernel.options.network.disk;
  }

  nodesWithRole(name: string): readonly string[] {
    return this.#kernel.nodesByRole.get(name) ?? [];
  }
  get uptimeUs(): number {
    if (this.#kernel.firedTimers !== undefined) return this.#kernel.firedTimers * SCHEDULE_TIMER_US;
    return Math.round(this.#uptime + (this.#kernel.now - this.#rateChangedAtUs) * this.#rate);
  }
  get clockUs(): number {
    return this.uptimeUs + this.#offsetUs;
  }
  randomInt(low: number, high: number): number {
    return low + Math.floor(this.random() * (high - low + 1));
  }
  sampleUs(distributionMs: DistributionSampler): number {
    return Math.max(0, Math.round(distributionMs.sample(this.random) * 1000));
  }
  nextId(): number {
    return this.#kernel.nextId();
  }

  skewClock(offsetMs: number, driftPpm: number): void {
    this.#uptime += (this.#kernel.now - this.#rateChangedAtUs) * this.#rate;
    this.#rateChangedAtUs = this.#kernel.now;
    this.#rate = 1 + driftPpm / 1e6;
    this.#offsetUs += Math.round(offsetMs * 1000);
  }
  /** Converts a duration on this node's drifting clock to virtual time. */
  toVirtualDurationUs(us: number): number {
    return this.#rate === 1 ? Math.max(0, Math.round(us)) : Math.max(0, Math.round(us / this.#rate));
  }
}
