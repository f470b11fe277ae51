// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

const NONE = -1;

/** These constants say whether a visit reads or writes. A data store decides for itself if it is unspecified. */
export const OPERATION_UNSPECIFIED = -1;
export const OPERATION_READ = 0;
export const OPERATION_WRITE = 1;

/**
 * Holds the requests in progress. A visit is one request's stay at one component, stored as a row across flat
 * arrays. Freeing a row increments its `generation`, which lets holders of the index detect that the visit
 * has ended.
 */
export class ComponentVisitTable {
  /** The number of rows in use. */
  size = 0;
  component = new Int32Array(1024);
  instance = new Int32Array(1024);
  /** When the visit started. For a call, this is when it was sent. */
  startedAtUs = new Float64Array(1024);
  /** The visit that waits for the response, or -1 if nobody is waiting anymore. */
  caller = new Int32Array(1024);
  callerGeneration = new Int32Array(1024);
  /** The index of the call that created this visit. */
  call = new Int32Array(1024);
  /** The number of earlier attempts of that call. */
  priorAttempts = new Int32Array(1024);
  /** The number of completed repetitions of a call that is made several times per request. */
  completedRepetitions = new Int32Array(1024);
  /** Links an attempt and its hedged request to each other. */
  hedgeSibling = new Int32Array(1024);
  /** The index of the next call to make. */
  nextCall = new Int32Array(1024);
  /** The number of calls that the visit is waiting for. */
  pendingCalls = new Int32Array(1024);
  /** The outcome of the first failed call, or `OUTCOME_OK`. */
  firstFailure = new Int32Array(1024);
  /** The requested key or the key that missed the cache, or -1 for none. */
  key = new Int32Array(1024);
  /** One of the `OPERATION_` constants. A call inherits it from its caller. */
  operation = new Int32Array(1024);
  /** The position of the request's priority in `CompiledDesign.priorities`. A call inherits it from its caller. */
  priorityRank = new Int32Array(1024);
  /** The scatter-gather call whose responses the visit is collecting, or -1 for none. */
  scatterGatherCall = new Int32Array(1024);
  /** How many more responses that call needs, and how many more failures it can tolerate. */
  neededResponses = new Int32Array(1024);
  tolerableFailures = new Int32Array(1024);
  /** The cache component that missed or failed, or -1 for none. */
  missedCache = new Int32Array(1024);
  /** The resource id from the component's admission gate (see `gates.ts`). */
  resourceId = new Int32Array(1024);
  /** The caller instance whose guards count this call as in flight, or -1 for none. */
  guardedInstance = new Int32Array(1024);
  /** One of the `VISIT_` constants below. */
  state = new Int32Array(1024);
  /** For a message, the time until which it is hidden from other consumers. */
  hiddenUntilUs = new Float64Array(1024);
  /** The next visit in a wait queue, or the next free row. */
  next = new Int32Array(1024);
  generation = new Int32Array(1024);
  #firstFree = NONE;
  #rowCount = 0;
  readonly #normalPriorityRank: number;

  constructor(normalPriorityRank: number) {
    this.#normalPriorityRank = normalPriorityRank;
  }

  allocate(component: number, nowUs: number): number {
    let visit = this.#firstFree;
    if (visit === NONE) {
      visit = this.#rowCount++;
      if (visit === this.generation.length) this.#grow();
    } else this.#firstFree = this.next[visit]!;
    this.size++;
    this.component[visit] = component;
    this.startedAtUs[visit] = nowUs;
    this.caller[visit] = NONE;
    this.instance[visit] = NONE;
    this.pendingCalls[visit] = 0;
    this.firstFailure[visit] = 0;
    this.key[visit] = NONE;
    this.operation[visit] = OPERATION_UNSPECIFIED;
    this.priorityRank[visit] = this.#normalPriorityRank;
    this.missedCache[visit] = NONE;
    this.hedgeSibling[visit] = NONE;
    this.resourceId[visit] = NONE;
    this.state[visit] = VISIT_FOR_CLIENT_REQUEST;
    return visit;
  }

  release(visit: number): void {
    this.generation[visit]!++;
    this.state[visit] = VISIT_FREE;
    this.next[visit] = this.#firstFree;
    this.#firstFree = visit;
    this.size--;
  }

  /** Ends a visit that still has a pending event. The row is freed when that event fires. */
  markLost(visit: number): void {
    this.generation[visit]!++;
    this.state[visit] = VISIT_ON_FAILED_INSTANCE;
  }

  /** The number of rows ever used, including free ones. */
  get rowCount(): number {
    return this.#rowCount;
  }

  #grow(): void {
    const growInts = (old: Int32Array<ArrayBuffer>): Int32Array<ArrayBuffer> => {
      const next = new Int32Array(old.length * 2);
      next.set(old);
      return next;
    };
    const growFloats = (old: Float64Array<ArrayBuffer>): Float64Array<ArrayBuffer> => {
      const next = new Float64Array(old.length * 2);
      next.set(old);
      return next;
    };
    this.startedAtUs = growFloats(this.startedAtUs);
    this.hiddenUntilUs = growFloats(this.hiddenUntilUs);
    this.component = growInts(this.component);
    this.instance = growInts(this.instance);
    this.caller = growInts(this.caller);
    this.callerGeneration = growInts(this.callerGeneration);
    this.call = growInts(this.call);
    this.priorAttempts = growInts(this.priorAttempts);
    this.completedRepetitions = growInts(this.completedRepetitions);
    this.hedgeSibling = growInts(this.hedgeSibling);
    this.nextCall = growInts(this.nextCall);
    this.pendingCalls = growInts(this.pendingCalls);
    this.firstFailure = growInts(this.firstFailure);
    this.key = growInts(this.key);
    this.operation = growInts(this.operation);
    this.priorityRank = growInts(this.priorityRank);
    this.scatterGatherCall = growInts(this.scatterGatherCall);
    this.neededResponses = growInts(this.neededResponses);
    this.tolerableFailures = growInts(this.tolerableFailures);
    this.missedCache = growInts(this.missedCache);
    this.resourceId = growInts(this.resourceId);
    this.guardedInstance = growInts(this.guardedInstance);
    this.state = growInts(this.state);
    this.next = growInts(this.next);
    this.generation = growInts(this.generation);
  }
}

/**
 * These constants are the states of a visit. Only a visit that is working or in backoff has a pending event.
 */
export const VISIT_FREE = 0;
/** The visit is a client's request, which holds no slot. */
export const VISIT_FOR_CLIENT_REQUEST = 1;
export const VISIT_AWAITING_SLOT = 2;
export const VISIT_WORKING = 3;
/** The visit holds a slot while it waits for its calls. */
export const VISIT_AWAITING_DOWNSTREAM = 4;
/** The visit is a retry that is waiting for its backoff to end. */
export const VISIT_IN_BACKOFF = 5;
/** The visit's instance has failed, so its pending event will be ignored. */
export const VISIT_ON_FAILED_INSTANCE = 6;
/** The visit has ended, and its response is on its way from another Region. */
export const VISIT_IN_TRANSIT = 15;
/** The visit makes an asynchronous call and holds no slot. */
export const VISIT_IN_BACKGROUND = 7;
/** The visit is a message that is being processed or is waiting for redelivery. */
export const VISIT_FOR_QUEUE_MESSAGE = 8;
