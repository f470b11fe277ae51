// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { componentKinds } from '../../model/kinds/index.ts';
import { OUTCOME_CACHE_MISS } from '../../model/mechanisms/outcomes.ts';
import {
  type ComponentVisitTable,
  OPERATION_READ,
  OPERATION_UNSPECIFIED,
  OPERATION_WRITE,
  VISIT_IN_BACKGROUND,
} from '../../model/mechanisms/visits.ts';
import { estimateRegionRoundTripMs } from '../../model/regions.ts';
import {
  getReplicationLagMs,
  hasRequiredDataStore,
  isDurableAsyncWrite,
  isOptionalWrite,
  isStoringCall,
} from '../../model/write-paths.ts';
import type { WriteLoss, WriteMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';
import { MessageBacklog } from './backlog.ts';

/** A request or message that has left asynchronous writes behind or skipped an optional one. It counts as lost at most once. */
interface DeferredWrite {
  readonly startedAtUs: number;
  isAcknowledged: boolean;
  /** Where the first of those calls was dropped. */
  loss?: Pick<WriteLoss, 'cause' | 'component'>;
}

/** The precision with which the times of writes that await replication are kept. */
const REPLICATION_RESOLUTION_US = 1000;

/**
 * Follows each acknowledged write until it is stored, and counts those that are lost on the way or afterward.
 * `write-paths.ts` decides which calls are writes. Queues count their own expired and dead-lettered messages.
 */
export class WriteLedger {
  /** For each call, whether it is a durable asynchronous write, and whether its callee stores what it gets. */
  readonly isAsyncWrite: Uint8Array;
  readonly isStoring: Uint8Array;
  /** Whether a request can be acknowledged without its write, which is then asynchronous or optional. */
  readonly hasUnawaitedWrites: boolean;
  /** The asynchronous writes that were started, and those of them that succeeded or were dropped. */
  startedCount = 0;
  endedCount = 0;
  readonly #plan: CompiledDesign;
  readonly #visits: ComponentVisitTable;
  /** For each call, whether it is optional although it is the only way for a write to be stored. */
  readonly #isOnlyWriteOptional: Uint8Array;
  /** The requests and messages that are not acknowledged yet, by visit. */
  readonly #unacknowledged = new Map<
    number,
    { readonly generation: number; readonly write: DeferredWrite }
  >();
  /** The asynchronous writes in progress, by background visit. */
  readonly #inProgress = new Map<number, DeferredWrite>();
  /** The number of writes that each instance holds. */
  readonly #writesPerInstance: Float64Array;
  /** For each component, how far its asynchronous copies are behind, or 0 if it has none. */
  readonly #lagUs: Float64Array;
  /** The times of the writes that asynchronous copies have not received yet, by instance. */
  readonly #unreplicated = new Map<number, MessageBacklog>();
  readonly #losses = new Map<string, WriteLoss & { readonly firstUs: number; readonly lastUs: number }>();
  #storedCount = 0;

  constructor(plan: CompiledDesign, visits: ComponentVisitTable) {
    const { design, calls, stations, regions } = plan;
    this.#plan = plan;
    this.#visits = visits;
    this.isAsyncWrite = Uint8Array.from(calls, ({ call, callerIndex, isEnqueue }) =>
      Number(
        !isEnqueue &&
          stations[callerIndex]!.messageStorage === undefined &&
          isDurableAsyncWrite(design, call),
      ),
    );
    this.isStoring = Uint8Array.from(calls, ({ call }) => Number(isStoringCall(design, call)));
    this.#isOnlyWriteOptional = Uint8Array.from(calls, ({ call }, callIndex) =>
      Number(
        this.isAsyncWrite[callIndex] === 0 &&
          isOptionalWrite(design, call) &&
          !hasRequiredDataStore(design, call.from),
      ),
    );
    this.hasUnawaitedWrites = this.isAsyncWrite.includes(1) || this.#isOnlyWriteOptional.includes(1);
    this.#writesPerInstance = new Float64Array(plan.instanceOffsets[stations.length]!);
    this.#lagUs = Float64Array.from(stations, (station, c) => {
      const replication = calls.find(
        ({ callerIndex, isReplication, call }) => callerIndex === c && isReplication && call.async,
      );
      if (replication === undefined && !station.promotesAsyncReplica) return 0;
      const oneWayMs = replication
        ? estimateRegionRoundTripMs(regions[c], regions[replication.calleeIndex]) / 2
        : 0;
      return (getReplicationLagMs(design, c) + oneWayMs) * 1000;
    });
  }

  /** Ties a background visit to the request or message on whose behalf `sender` started it. */
  startAsyncWrite(sender: number, backgroundVisit: number, nowUs: number): void {
    this.startedCount++;
    this.#inProgress.set(backgroundVisit, this.#findDeferredWrite(sender, nowUs));
  }

  /** Records that `sender` carries on after an optional call failed. A write is then lost once it is acknowledged. */
  skipOptionalCall(sender: number, callIndex: number, nowUs: number): void {
    if (this.#isOnlyWriteOptional[callIndex] === 0) return;
    const { calleeIndex, defaultOperation } = this.#plan.calls[callIndex]!;
    const operation = this.#visits.operation[sender]!;
    if ((operation === OPERATION_UNSPECIFIED ? defaultOperation : operation) === OPERATION_WRITE)
      this.#drop(this.#findDeferredWrite(sender, nowUs), 'optional-call-failed', calleeIndex);
  }

  #findDeferredWrite(sender: number, nowUs: number): DeferredWrite {
    const { caller, callerGeneration, generation } = this.#visits;
    let root = sender;
    while (caller[root]! >= 0 && generation[caller[root]!] === callerGeneration[root]) root = caller[root]!;
    const known = this.#unacknowledged.get(root);
    if (known !== undefined && known.generation === generation[root]) return known.write;
    const inherited = this.#inProgress.get(root);
    if (inherited !== undefined) return inherited;
    // If nobody waits for the root anymore, it is never settled, and the write stays unacknowledged.
    const write = { startedAtUs: nowUs, isAcknowledged: false };
    this.#unacknowledged.set(root, { generation: generation[root]!, write });
    return write;
  }

  /** Records the outcome of a client's request, a message or a background visit. */
  settle(visit: number, outcome: number): void {
    const hasSucceeded = outcome <= OUTCOME_CACHE_MISS;
    const asyncWrite = this.#inProgress.get(visit);
    if (asyncWrite !== undefined) {
      this.#inProgress.delete(visit);
      this.endedCount++;
      if (!hasSucceeded)
        this.#drop(asyncWrite, 'async-call-failed', this.#plan.calls[this.#visits.call[visit]!]!.calleeIndex);
      return;
    }
    const request = this.#unacknowledged.get(visit);
    if (request === undefined) return;
    this.#unacknowledged.delete(visit);
    if (!hasSucceeded || request.generation !== this.#visits.generation[visit]) return;
    request.write.isAcknowledged = true;
    this.#countIfLost(request.write);
  }

  #drop(write: DeferredWrite, cause: WriteLoss['cause'], component: number): void {
    if (write.loss !== undefined) return;
    write.loss = { cause, component: this.#getName(component) };
    this.#countIfLost(write);
  }

  #countIfLost({ isAcknowledged, loss, startedAtUs }: DeferredWrite): void {
    if (isAcknowledged && loss !== undefined) this.#addLoss(loss, 1, startedAtUs, startedAtUs);
  }

  /** Records that a visit to a component that stores data has succeeded. An unspecified operation may write. */
  recordStored(visit: number, nowUs: number): void {
    const visits = this.#visits;
    const instance = visits.instance[visit]!;
    if (visits.operation[visit] === OPERATION_READ || instance < 0) return;
    this.#storedCount++;
    this.#writesPerInstance[instance]!++;
    const lagUs = this.#lagUs[visits.component[visit]!]!;
    if (lagUs === 0) return;
    let times = this.#unreplicated.get(instance);
    if (times === undefined) {
      times = new MessageBacklog(REPLICATION_RESOLUTION_US);
      this.#unreplicated.set(instance, times);
    }
    while (times.oldest < nowUs - lagUs) times.removeOldest();
    times.add(nowUs, 0);
  }

  /** Counts the asynchronous writes that failed instances had not seen confirmed. */
  loseBackgroundWork(component: number, instances: readonly number[]): void {
    const failed = new Set(instances);
    for (const [visit, write] of this.#inProgress)
      if (failed.has(this.#visits.instance[visit]!)) this.#drop(write, 'sender-failed', component);
  }

  /** Counts everything that the instances hold as lost. */
  loseStoredData(component: number, instances: readonly number[], nowUs: number): void {
    const cause = this.#isVolatile(component) ? 'only-in-cache' : 'only-copy';
    for (const i of instances) {
      this.#addLoss(
        { cause, component: this.#getName(component) },
        this.#writesPerInstance[i]!,
        -Infinity,
        nowUs,
      );
      this.#writesPerInstance[i] = 0;
    }
  }

  /** Counts the messages that a queue had not delivered when it was destroyed. */
  loseMessages(component: number, count: number, oldestUs: number, nowUs: number): void {
    this.#addLoss({ cause: 'only-copy', component: this.#getName(component) }, count, oldestUs, nowUs);
  }

  /** Counts the writes that an asynchronous copy lacks when it takes over from the instances. */
  loseUnreplicatedWrites(component: number, instances: readonly number[], nowUs: number): void {
    const cutoffUs = nowUs - this.#lagUs[component]!;
    for (const i of instances) {
      const times = this.#unreplicated.get(i);
      if (times === undefined) continue;
      while (times.oldest < cutoffUs) times.removeOldest();
      this.#addLoss(
        { cause: 'not-replicated', component: this.#getName(component) },
        times.size,
        cutoffUs,
        nowUs,
      );
      this.#writesPerInstance[i]! -= times.size;
      this.#unreplicated.delete(i);
    }
  }

  #addLoss(place: Pick<WriteLoss, 'cause' | 'component'>, count: number, fromUs: number, toUs: number): void {
    if (count <= 0) return;
    const key = `${place.cause} ${place.component}`;
    const earlier = this.#losses.get(key);
    const firstUs = Math.min(fromUs, earlier?.firstUs ?? fromUs);
    const lastUs = Math.max(toUs, earlier?.lastUs ?? toUs);
    const spanMs = Number.isFinite(firstUs) ? (lastUs - firstUs) / 1000 : undefined;
    this.#losses.set(key, { ...place, count: count + (earlier?.count ?? 0), spanMs, firstUs, lastUs });
  }

  #getName(component: number): string {
    return this.#plan.design.components[component]!.name;
  }

  #isVolatile(component: number): boolean {
    return componentKinds[this.#plan.design.components[component]!.kind].stores === undefined;
  }

  /** Counts the asynchronous writes whose background visit is still running, for the invariant check. */
  countRunningAsyncWrites(): number {
    return [...this.#inProgress.keys()].filter((visit) => this.#visits.state[visit] === VISIT_IN_BACKGROUND)
      .length;
  }

  getMetrics(): WriteMetrics {
    const { stations, instanceOffsets } = this.#plan;
    const holdsWrites = (c: number) =>
      this.#writesPerInstance.subarray(instanceOffsets[c], instanceOffsets[c + 1]).some((count) => count > 0);
    return {
      trackedCount: Math.max(this.#storedCount, this.startedCount),
      losses: [...this.#losses.values()]
        .map(({ cause, component, count, spanMs }) => ({ cause, component, count, spanMs }))
        .sort((a, b) => b.count - a.count),
      cachesWithOnlyCopy: [...stations.keys()]
        .filter((c) => this.#isVolatile(c) && holdsWrites(c))
        .map((c) => this.#getName(c)),
    };
  }
}
