import type { DistributionSampler, NodeContext } from '../protocol.ts';
import type { Actor } from '../scenario.ts';

/**
 * The node context used by the model checker. Each timer advances the clock by one second, and every random
 * number is the midpoint of its range.
 */
export class ModelCheckerNodeContext implements NodeContext {
  readonly nodeId: string;
  readonly peers: readonly string[];
  readonly params: unknown;
  readonly #actors: readonly Actor[];
  #timers = 0;
  #record = 0;
  #issuedIds = 0;

  constructor(actor: Actor, actors: readonly Actor[], params: unknown) {
    this.nodeId = actor.id;
    this.params = params;
    this.#actors = actors;
    this.peers = actors.filter((a) => a.role === actor.role && a.id !== actor.id).map((a) => a.id);
  }

  reset(timers: number, record: number): NodeContext {
    this.#timers = timers;
    this.#record = record;
    this.#issuedIds = 0;
    return this;
  }
  nodesWithRole(name: string): readonly string[] {
    return this.#actors.filter((a) => a.role === name).map((a) => a.id);
  }
  get clockUs(): number {
    return this.#timers * 1_000_000;
  }
  get uptimeUs(): number {
    return this.#timers * 1_000_000;
  }
  random(): number {
    return 0.5;
  }
  randomInt(low: number, high: number): number {
    return Math.floor((low + high) / 2);
  }
  sampleUs(distributionMs: DistributionSampler): number {
    return Math.round(distributionMs.sample(() => 0.5) * 1000);
  }
  /**
   * Returns an id that differs between a node's handler calls but repeats whenever the same state is reached
   * again.
   */
  nextId(): number {
    return this.#record * 8 + this.#issuedIds++ + 1;
  }
}
