import type { NodeContext } from '@quorum/sim';
import { CompletionTimeHeap, createRandomStream, LatencyHistogram, TimeWeightedAverage } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { BulkheadAuditor } from './auditor.ts';
import { BulkheadCallQueue } from './call-queue.ts';
import {
  type BulkheadDependencyIndex,
  type BulkheadParams,
  CATALOG_DEPENDENCY_INDEX,
  type PerDependency,
  REPORTS_DEPENDENCY_INDEX,
} from './params.ts';

/** The rules that a correct bulkhead follows. Each mutant turns one of them off. */
export interface BulkheadRules {
  /** A call that fails releases its permit. */
  readonly releasesPermitOnError: boolean;
  readonly boundsQueue: boolean;
  readonly isFifo: boolean;
  /** With `pool=isolated`, each dependency really has its own pool. */
  readonly isolatesPools: boolean;
}
export const CORRECT_BULKHEAD_RULES: BulkheadRules = {
  releasesPermitOnError: true,
  boundsQueue: true,
  isFifo: true,
  isolatesPools: true,
};

interface PermitPool {
  readonly permitCount: number;
  readonly queueCapacity: number;
  permitsInUse: number;
  readonly waitingCalls: BulkheadCallQueue;
}

/**
 * A service that calls both dependencies through its permit pools. It is mutable so that large runs stay
 * fast.
 */
export class BulkheadService {
  readonly auditor: BulkheadAuditor;
  /**
   * These counters cover calls after the warm-up: `other…` counts calls to `reports`, the rest calls to
   * `catalog`.
   */
  offered = 0;
  rejected = 0;
  queuedCalls = 0;
  failed = 0;
  otherOffered = 0;
  otherRejected = 0;
  readonly latency = new LatencyHistogram();
  /** The latency of `catalog` calls in the current time slice, including time in the queue. */
  readonly sliceLatency = new LatencyHistogram();
  readonly queueWait = new LatencyHistogram();
  readonly inSystem: TimeWeightedAverage;
  /** These counts cover the current time slice and are indexed by dependency. */
  readonly sliceArrivals: PerDependency<number> = [0, 0];
  readonly sliceRejections: PerDependency<number> = [0, 0];
  readonly sliceCompletions: PerDependency<number> = [0, 0];
  now = 0;
  readonly #params: BulkheadParams;
  readonly #rules: BulkheadRules;
  readonly #warmupEndUs: number;
  readonly #pools: PerDependency<PermitPool>;
  readonly #completions = new CompletionTimeHeap();
  /** These arrays describe the calls in flight and are indexed by the slot stored in the completion heap. */
  #dependency = new Uint8Array(256);
  #willFail = new Uint8Array(256);
  #arrivedAt = new Float64Array(256);
  readonly #freeSlots: number[] = [];
  #slotCount = 0;
  #catalogCallsInSystem = 0;
  #callCount = 0;
  readonly #drawCatalogGapUs: () => number | undefined;
  readonly #drawCatalogServiceUs: () => number;
  readonly #drawReportsGapUs: () => number;
  readonly #drawReportsServiceUs: (now: number) => number;
  readonly #failureRng: () => number;
  #nextCatalogCallAt: number;
  #nextReportsCallAt: number;

  constructor(ctx: NodeContext<BulkheadParams>, rules: BulkheadRules) {
    const { params } = ctx;
    this.#params = params;
    this.#rules = rules;
    this.#warmupEndUs = params.warmup * 1000;
    this.inSystem = new TimeWeightedAverage(this.#warmupEndUs);
    this.auditor = new BulkheadAuditor(params);
    const isShared = params.pool === 'shared' || !rules.isolatesPools;
    const createPool = (permitCount: number, queueCapacity: number): PermitPool => ({
      permitCount,
      queueCapacity,
      permitsInUse: 0,
      waitingCalls: new BulkheadCallQueue(),
    });
    const catalogPool = createPool(
      params.servers + (isShared ? params.otherServers : 0),
      params.queue + (isShared ? params.otherQueue : 0),
    );
    this.#pools = [catalogPool, isShared ? catalogPool : createPool(params.otherServers, params.otherQueue)];
    const seed = ctx.randomInt(0, 2 ** 31 - 1);
    const createStream = (name: string) => createRandomStream(seed, name);
    const [catalogRng, reportsRng, reportsGapRng] = [
      createStream('work'),
      createStream('other work'),
      createStream('other'),
    ];
    const toMicroseconds = (ms: number) => Math.max(0, Math.round(ms * 1000));
    this.#drawCatalogGapUs = params.arrivals.start(createStream('arrivals'));
    this.#drawCatalogServiceUs = () => toMicroseconds(params.service.sample(catalogRng));
    this.#drawReportsGapUs = () =>
      Math.max(1, Math.round((-1e6 / params.otherRate) * Math.log(1 - reportsGapRng())));
    this.#drawReportsServiceUs = (now) =>
      toMicroseconds(
        (now >= params.slowFrom * 1e6 && now < params.slowUntil * 1e6
          ? params.slowService
          : params.otherService
        ).sample(reportsRng),
      );
    this.#failureRng = createStream('luck');
    this.now = ctx.uptimeUs;
    this.#nextCatalogCallAt = this.now + (this.#drawCatalogGapUs() ?? Number.POSITIVE_INFINITY);
    this.#nextReportsCallAt =
      params.otherRate > 0 ? this.now + this.#drawReportsGapUs() : Number.POSITIVE_INFINITY;
  }

  countInFlight(dependency: BulkheadDependencyIndex): number {
    return this.auditor.countInFlight(dependency);
  }
  countQueued(dependency: BulkheadDependencyIndex): number {
    return this.#pools[dependency].waitingCalls.size;
  }

  /**
   * Processes all events up to and including `until` (µs) in time order. On a tie, completions precede
   * arrivals.
   */
  advance(until: number): void {
    this.sliceArrivals.fill(0);
    this.sliceRejections.fill(0);
    this.sliceCompletions.fill(0);
    for (;;) {
      const nextCompletionAt = this.#completions.nextTimeUs;
      const nextArrivalAt = Math.min(this.#nextCatalogCallAt, this.#nextReportsCallAt);
      if (Math.min(nextCompletionAt, nextArrivalAt) > until) break;
      if (nextCompletionAt <= nextArrivalAt) this.#finishCall(nextCompletionAt);
      else if (this.#nextCatalogCallAt <= this.#nextReportsCallAt) {
        this.now = this.#nextCatalogCallAt;
        this.#nextCatalogCallAt += this.#drawCatalogGapUs() ?? Number.POSITIVE_INFINITY;
        this.#onArrival(CATALOG_DEPENDENCY_INDEX, this.#drawCatalogServiceUs());
      } else {
        this.now = this.#nextReportsCallAt;
        this.#nextReportsCallAt += this.#drawReportsGapUs();
        this.#onArrival(REPORTS_DEPENDENCY_INDEX, this.#drawReportsServiceUs(this.now));
      }
    }
    this.now = until;
  }

  #onArrival(dependency: BulkheadDependencyIndex, serviceUs: number): void {
    const { now } = this;
    const id = ++this.#callCount;
    const isMeasured = now >= this.#warmupEndUs;
    const isCatalog = dependency === CATALOG_DEPENDENCY_INDEX;
    this.sliceArrivals[dependency]++;
    if (isMeasured) {
      if (isCatalog) this.offered++;
      else this.otherOffered++;
    }
    const pool = this.#pools[dependency];
    if (pool.permitsInUse < pool.permitCount) {
      if (isCatalog) this.#adjustCallsInSystem(1);
      if (isCatalog && isMeasured) this.queueWait.add(0);
      this.#startCall(pool, now, id, serviceUs, dependency, false);
    } else if (pool.waitingCalls.size < pool.queueCapacity || !this.#rules.boundsQueue) {
      if (isCatalog) this.#adjustCallsInSystem(1);
      if (isCatalog && isMeasured) this.queuedCalls++;
      pool.waitingCalls.push(now, id, serviceUs, dependency);
      this.auditor.onQueued(now, dependency);
    } else {
      this.sliceRejections[dependency]++;
      this.auditor.onRejected(now, dependency);
      if (isMeasured) {
        if (isCatalog) this.rejected++;
        else this.otherRejected++;
      }
    }
  }

  #startCall(
    pool: PermitPool,
    arrivedAt: number,
    id: number,
    serviceUs: number,
    dependency: BulkheadDependencyIndex,
    wasQueued: boolean,
  ): void {
    pool.permitsInUse++;
    this.auditor.onStarted(this.now, id, dependency, wasQueued);
    const slot = this.#freeSlots.pop() ?? this.#slotCount++;
    if (slot >= this.#arrivedAt.length) this.#grow();
    this.#dependency[slot] = dependency;
    this.#arrivedAt[slot] = arrivedAt;
    this.#willFail[slot] = this.#failureRng() < this.#params.errors ? 1 : 0;
    this.#completions.push(this.now + serviceUs, slot);
  }

  #finishCall(at: number): void {
    this.now = at;
    const slot = this.#completions.nextItem;
    this.#completions.pop();
    this.#freeSlots.push(slot);
    const dependency = this.#dependency[slot] as BulkheadDependencyIndex;
    const failed = this.#willFail[slot] === 1;
    const pool = this.#pools[dependency];
    this.sliceCompletions[dependency]++;
    this.auditor.onFinished(dependency);
    if (dependency === CATALOG_DEPENDENCY_INDEX) {
      this.#adjustCallsInSystem(-1);
      const arrivedAt = requireDefined(this.#arrivedAt[slot], 'the arrival time of a call in flight');
      this.sliceLatency.add(at - arrivedAt);
      if (arrivedAt >= this.#warmupEndUs) {
        this.latency.add(at - arrivedAt);
        if (failed) this.failed++;
      }
    }
    if (!failed || this.#rules.releasesPermitOnError) pool.permitsInUse--;
    while (pool.permitsInUse < pool.permitCount && pool.waitingCalls.size > 0) {
      const i = pool.waitingCalls.take(this.#rules.isFifo);
      const arrivedAt = pool.waitingCalls.getArrivalTime(i);
      const nextDependency = pool.waitingCalls.getDependency(i);
      if (nextDependency === CATALOG_DEPENDENCY_INDEX && arrivedAt >= this.#warmupEndUs)
        this.queueWait.add(at - arrivedAt);
      this.#startCall(
        pool,
        arrivedAt,
        pool.waitingCalls.getId(i),
        pool.waitingCalls.getServiceUs(i),
        nextDependency,
        true,
      );
    }
  }

  /** Updates the number of `catalog` calls that are queued or in flight. */
  #adjustCallsInSystem(delta: number): void {
    this.#catalogCallsInSystem += delta;
    this.inSystem.set(this.now, this.#catalogCallsInSystem);
  }

  /** The size of the pool that `catalog` calls draw on. */
  get permits(): number {
    return this.#pools[CATALOG_DEPENDENCY_INDEX].permitCount;
  }
  get queueCapacity(): number {
    return this.#pools[CATALOG_DEPENDENCY_INDEX].queueCapacity;
  }

  /** The number of permits that the pools count as acquired. */
  get permitsInUse(): number {
    const [catalogPool, reportsPool] = this.#pools;
    return catalogPool === reportsPool
      ? catalogPool.permitsInUse
      : catalogPool.permitsInUse + reportsPool.permitsInUse;
  }

  #grow(): void {
    const size = this.#arrivedAt.length * 2;
    const arrivedAt = new Float64Array(size);
    arrivedAt.set(this.#arrivedAt);
    this.#arrivedAt = arrivedAt;
    const dependency = new Uint8Array(size);
    dependency.set(this.#dependency);
    this.#dependency = dependency;
    const fails = new Uint8Array(size);
    fails.set(this.#willFail);
    this.#willFail = fails;
  }
}
