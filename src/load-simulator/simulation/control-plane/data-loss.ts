// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import { componentKinds } from '../../model/kinds/index.ts';
import type { SimulationClock } from '../engine/event-loop.ts';
import { INSTANCE_UP, type InstanceTable } from '../engine/instances.ts';
import type { MessageStore } from '../engine/message-store.ts';
import type { WriteLedger } from '../engine/write-ledger.ts';
import { type CompiledDesign, listCallIndexes, listInstances } from '../plan.ts';
import type { HealthCheckRouter } from './routing.ts';

/** The circumstances of an instance failure. */
export interface FailureScope {
  /** The instances never come back, and neither do their disks. */
  readonly isPermanent?: boolean;
  /** The whole Region is down, including any standby in another of its zones. */
  readonly isRegional?: boolean;
}

interface DataLossDependencies {
  readonly clock: Pick<SimulationClock, 'now'>;
  readonly instances: Pick<InstanceTable, 'status' | 'isPrimary'>;
  readonly router: Pick<HealthCheckRouter, 'isServing'>;
  readonly store: Pick<MessageStore, 'getOldestAgeUs' | 'countWaitingMessages'>;
  readonly writes: Pick<WriteLedger, 'loseMessages' | 'loseStoredData' | 'loseUnreplicatedWrites'>;
}

/** Decides which stored writes a failure destroys, given the copies that are left, and tells the ledger. */
export class DataLossTracker {
  readonly #plan: CompiledDesign;
  readonly #clock: DataLossDependencies['clock'];
  readonly #instances: DataLossDependencies['instances'];
  readonly #router: DataLossDependencies['router'];
  readonly #store: DataLossDependencies['store'];
  readonly #writes: DataLossDependencies['writes'];

  constructor(plan: CompiledDesign, dependencies: DataLossDependencies) {
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#instances = dependencies.instances;
    this.#router = dependencies.router;
    this.#store = dependencies.store;
    this.#writes = dependencies.writes;
  }

  /** Counts the writes that are lost because no standby within the component takes over from the instances. */
  countLostData(
    component: number,
    failed: readonly number[],
    { isPermanent, isRegional }: FailureScope,
  ): void {
    const plan = this.#plan;
    const writes = this.#writes;
    const { now } = this.#clock;
    const { isManaged, isUnreplicated, messageStorage } = plan.stations[component]!;
    if (componentKinds[plan.design.components[component]!.kind].stores === undefined) return;
    const holdsOwnData = isUnreplicated || failed.some((i) => this.#instances.isPrimary(component, i));
    if (!holdsOwnData && this.#hasLiveInstance(component)) return;
    const hasRemoteCopy = listCallIndexes(plan, component).some((callIndex) => {
      const { isReplication, calleeIndex } = plan.calls[callIndex]!;
      return (
        isReplication &&
        this.#router.isServing(calleeIndex) &&
        !(isRegional && plan.regions[calleeIndex] === plan.regions[component])
      );
    });
    if (hasRemoteCopy) writes.loseUnreplicatedWrites(component, failed, now);
    // A managed service keeps its data through any outage short of losing its Region.
    else if (!isPermanent || (isManaged && !isRegional)) return;
    else if (messageStorage !== undefined && !isUnreplicated) {
      const oldestUs = now - this.#store.getOldestAgeUs(component);
      writes.loseMessages(component, this.#store.countWaitingMessages(component), oldestUs, now);
    } else
      writes.loseStoredData(
        component,
        this.#hasLiveInstance(component) ? failed : listInstances(plan, component),
        now,
      );
  }

  #hasLiveInstance(component: number): boolean {
    return listInstances(this.#plan, component).some((i) => this.#instances.status[i] === INSTANCE_UP);
  }
}
