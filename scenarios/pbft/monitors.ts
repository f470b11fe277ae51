import type { LiveSimulationState, PropertyMonitor, TraceEvent, ViolationMessage } from '@quorum/sim';
import { hasEnoughPbftReplicas, type PbftParams } from './params.ts';
import type { PbftStates } from './roles.ts';
import type { PbftReplicaState } from './state.ts';

/** Helpers for properties and metrics that track which replicas are honest and when the faults ended. */

/**
 * Tracks the nodes that a fault has made Byzantine. From then on, no property applies to them. A node that loses its
 * disk counts too, because it can contradict what it said before.
 */
export class ByzantineNodeTracker {
  readonly #ids: Set<string> = new Set();

  onEvent(event: TraceEvent): void {
    if (event.kind === 'fault' && (event.fault === 'byzantine' || (event.fault === 'restart' && event.wipe)))
      for (const id of event.nodes) this.#ids.add(id);
  }
  has(id: string): boolean {
    return this.#ids.has(id);
  }
  /** Returns a note to append to a violation if the cluster cannot tolerate this many Byzantine nodes. */
  formatExcessFaultsSuffix(params: PbftParams): string {
    const count = this.#ids.size;
    return count > params.f || !hasEnoughPbftReplicas(params)
      ? ` (${count} of ${params.replicas} ${count === 1 ? 'is' : 'are'} Byzantine)`
      : '';
  }
}

/**
 * Creates a monitor of honest replicas' state changes. `before` is undefined on a start, and crashes are
 * skipped.
 */
export const createHonestReplicaMonitor = (
  params: PbftParams,
  onChange: (
    node: string,
    before: PbftReplicaState | undefined,
    after: PbftReplicaState,
    world: LiveSimulationState<PbftStates>,
  ) => ViolationMessage,
  onEvent?: (onEvent: TraceEvent, byzantine: ByzantineNodeTracker) => ViolationMessage,
): PropertyMonitor<PbftStates> => {
  const byzantine = new ByzantineNodeTracker();
  return {
    event(event) {
      byzantine.onEvent(event);
      return onEvent?.(event, byzantine);
    },
    changed({ role, node, before, after }, world) {
      if (role !== 'replica' || !after || byzantine.has(node)) return undefined;
      const violation = onChange(node, before, after, world);
      return violation === undefined ? undefined : violation + byzantine.formatExcessFaultsSuffix(params);
    },
  };
};

/** Tracks how long the network and enough replicas have been free of faults. */
export class PbftFaultFreePeriodTracker {
  #lastFaultUs = 0;
  readonly #activeFaults: Set<string> = new Set();
  readonly #paused: Set<string> = new Set();
  readonly byzantine = new ByzantineNodeTracker();

  constructor(params: PbftParams) {
    if (params.loss > 0) this.#activeFaults.add('loss');
  }

  onEvent(event: TraceEvent): void {
    this.byzantine.onEvent(event);
    if (event.kind !== 'fault') return;
    this.#lastFaultUs = event.at;
    const { fault } = event;
    if (fault === 'partition' || fault === 'cut') this.#activeFaults.add('cut');
    if (fault === 'heal') this.#activeFaults.delete('cut');
    if (fault === 'loss' || fault === 'reorder')
      if (event.rate > 0) this.#activeFaults.add(fault);
      else this.#activeFaults.delete(fault);
    if (fault === 'delay' || fault === 'slow-disk') this.#activeFaults.add(fault);
    if (fault === 'pause') for (const id of event.nodes) this.#paused.add(id);
    if (fault === 'resume') for (const id of event.nodes) this.#paused.delete(id);
  }

  /**
   * Returns the time since which the network is stable and at most f replicas are faulty, or `undefined` if
   * not.
   */
  getStableSinceUs(world: LiveSimulationState<PbftStates>, params: PbftParams): number | undefined {
    const failing = world.actors.filter(
      (a) =>
        a.role === 'replica' && (!world.isUp(a.id) || this.#paused.has(a.id) || this.byzantine.has(a.id)),
    ).length;
    return this.#activeFaults.size > 0 || failing > params.f ? undefined : this.#lastFaultUs;
  }
}
