import type { OperationOutcome, OperationValue, TraceEventData } from './trace.ts';

/**
 * A protocol is a set of deterministic handlers. Each takes a state and an event and returns `[nextState,
 * ...effects]`, and the kernel performs the effects. Handlers have no clock, randomness, or `await` of their
 * own, so a seed fully determines a run, and the same handlers work in the simulator, the model checker, and
 * the grader.
 *
 * `M` is the union of the scenario's messages and `T` names this protocol's timers. `Handled` names the
 * message types sent to this protocol (all of `M` by default), and the compiler requires a handler for
 * exactly those.
 *
 * States are treated as immutable, because monitors compare them and the model checker stores them. A load
 * protocol, which handles millions of requests and is never model-checked, may mutate and return the same
 * object.
 */
export interface Protocol<
  S,
  M extends ProtocolMessage,
  T extends string = string,
  P = unknown,
  Handled extends M['type'] = M['type'],
> {
  /**
   * Called on first boot, when `disk` is undefined, and on every restart, when `disk` holds the last
   * completed write.
   */
  start(ctx: NodeContext<P>, disk: unknown): HandlerResult<S, M, T>;
  /** Runs before the handler of every message, for example to adopt a higher term. */
  beforeMessage?(
    state: S,
    message: Extract<M, { type: Handled }>,
    from: string,
    ctx: NodeContext<P>,
  ): HandlerResult<S, M, T>;
  onMessage: {
    [K in Handled]: (
      state: S,
      message: Extract<M, { type: K }>,
      from: string,
      ctx: NodeContext<P>,
    ) => HandlerResult<S, M, T>;
  };
  onTimer: { [K in T]: (state: S, ctx: NodeContext<P>, data: unknown) => HandlerResult<S, M, T> };
  /**
   * Lets a user send a request from this client. As soon as the client is idle, `timer` fires early, and its handler
   * receives one of `operations` as its data.
   */
  readonly userRequests?: {
    readonly timer: T;
    readonly operations: readonly string[];
    isIdle(state: S): boolean;
  };
}

export interface ProtocolMessage {
  readonly type: string;
}

/** Timers take µs, while parameters are in ms. */
export const US_PER_MS = 1000;

/**
 * Creates the error for a message sent to a role that has no handler for it, which is a bug in the sender.
 */
export const createUnhandledMessageError = (
  scenario: string,
  from: string,
  to: string,
  { type }: ProtocolMessage,
  { onMessage }: { readonly onMessage: object },
): Error =>
  new Error(
    `${scenario}: ${from} sends ${type} to ${to}, which handles ${Object.keys(onMessage).join(', ') || 'no messages'}; add a handler there or send it elsewhere`,
  );

export type HandlerResult<S, M extends ProtocolMessage, T extends string = string> = readonly [
  S,
  ...ProtocolEffect<M, T>[],
];

/**
 * What a handler may read about its node and the run. Each node has one context, which is valid only during
 * the call.
 */
export interface NodeContext<P = unknown> {
  readonly nodeId: string;
  /** The ids of all other nodes with the same role, in order. */
  readonly peers: readonly string[];
  /** Returns the ids of all nodes with a role, in order. */
  nodesWithRole(name: string): readonly string[];
  readonly params: P;
  /** The node's wall clock in µs. It may be skewed, drift, and jump. */
  readonly clockUs: number;
  /** The node's monotonic clock, in µs since the run began. It may drift but never jumps. */
  readonly uptimeUs: number;
  /** Returns a uniform number in [0, 1) from this node's seeded stream. */
  random(): number;
  /** Returns a uniform integer in [low, high]. */
  randomInt(low: number, high: number): number;
  /** Samples a distribution given in ms and returns a nonnegative whole number of µs. */
  sampleUs(distributionMs: DistributionSampler): number;
  /** Returns a number that is unique within the run, for use as an operation id. */
  nextId(): number;
}

/** A probability distribution, in the unit in which it was written. See random.ts for the syntax. */
export interface DistributionSampler {
  readonly text: string;
  /** The mean, or Infinity if it does not exist. */
  readonly mean: number;
  /** A lower bound on all samples, or 0 if there is none. */
  readonly min: number;
  sample(random: () => number): number;
}

export type ProtocolEffect<M extends ProtocolMessage = ProtocolMessage, T extends string = string> =
  | {
      readonly do: 'send';
      readonly to: string;
      readonly message: M;
      readonly label: string | undefined;
      readonly eventData: TraceEventData | undefined;
    }
  /**
   * Starts or restarts the named timer, of which only one runs at a time. `durationUs` is measured on the node's own
   * clock.
   */
  | { readonly do: 'set-timer'; readonly timer: T; readonly durationUs: number; readonly data: unknown }
  /** Schedules an independent firing of the timer's handler, which cannot be replaced or canceled. */
  | { readonly do: 'schedule-timer'; readonly timer: T; readonly durationUs: number; readonly data: unknown }
  | { readonly do: 'cancel-timer'; readonly timer: T }
  /**
   * Writes to disk. Later effects in the list wait for the write, and a crash before it completes loses both.
   */
  | { readonly do: 'save-to-disk'; readonly disk: unknown; readonly durationUs: number | undefined }
  | {
      readonly do: 'set-state-label';
      readonly state: string;
      readonly detail: string;
      readonly eventData: TraceEventData | undefined;
    }
  | { readonly do: 'note'; readonly text: string; readonly eventData: TraceEventData | undefined }
  | { readonly do: 'sample'; readonly series: string; readonly value: number }
  | {
      readonly do: 'invoke';
      readonly op: number;
      readonly f: string;
      readonly key: string;
      readonly value: OperationValue;
    }
  | {
      readonly do: 'return';
      readonly op: number;
      readonly outcome: OperationOutcome;
      readonly value: OperationValue;
    };

/**
 * Sends a message. `label` is the short text on its arrow in the diagram. If code needs the label's
 * information, pass it as `eventData` too.
 */
export const send = <M extends ProtocolMessage>(
  to: string,
  message: M,
  label?: string,
  eventData?: TraceEventData,
): ProtocolEffect<M, never> => ({ do: 'send', to, message, label, eventData });
export const broadcast = <M extends ProtocolMessage>(
  to: readonly string[],
  message: M,
  label?: string,
  eventData?: TraceEventData,
): ProtocolEffect<M, never>[] => to.map((node) => send(node, message, label, eventData));
/** Starts the named timer, replacing one of that name that is already running. */
export const setTimer = <T extends string>(
  timer: T,
  durationUs: number,
  data?: unknown,
): ProtocolEffect<never, T> => ({
  do: 'set-timer',
  timer,
  durationUs,
  data,
});
/** Schedules an extra firing of a timer. Unlike `setTimer`, it replaces nothing and cannot be canceled. */
export const scheduleUncancelableTimer = <T extends string>(
  timer: T,
  durationUs: number,
  data?: unknown,
): ProtocolEffect<never, T> => ({
  do: 'schedule-timer',
  timer,
  durationUs,
  data,
});
export const cancelTimer = <T extends string>(timer: T): ProtocolEffect<never, T> => ({
  do: 'cancel-timer',
  timer,
});
/**
 * Writes durable state. `durationUs` overrides the disk's latency for this write. Saving the same object
 * again writes nothing and only waits for the earlier write, so a handler can cheaply save before every
 * reply.
 */
export const saveToDisk = (disk: unknown, durationUs?: number): ProtocolEffect<never, never> => ({
  do: 'save-to-disk',
  disk,
  durationUs,
});
/**
 * Labels the node's bar in the diagram, such as `leader` with the detail `term 3`. If code needs the detail,
 * pass it as `eventData` too.
 */
export const setStateLabel = (
  state: string,
  detail = '',
  eventData?: TraceEventData,
): ProtocolEffect<never, never> => ({
  do: 'set-state-label',
  state,
  detail,
  eventData,
});
/**
 * Adds a sentence to the run's narrative, in the third person and without the node's name, such as `stands
 * for term 2`. If code needs its information, pass it as `eventData` too (see `createScenarioEventHelpers` in
 * trace-queries.ts).
 */
export const addTraceNote = (text: string, eventData?: TraceEventData): ProtocolEffect<never, never> => ({
  do: 'note',
  text,
  eventData,
});
export const recordSample = (series: string, value: number): ProtocolEffect<never, never> => ({
  do: 'sample',
  series,
  value,
});
/** Records the start of a client operation. `op` must be a unique id from the node context. */
export const recordInvocation = (
  op: number,
  f: string,
  key: string,
  value: OperationValue = null,
): ProtocolEffect<never, never> => ({
  do: 'invoke',
  op,
  f,
  key,
  value,
});
/**
 * Records the end of a client operation. With the outcome `unknown`, it stays open and may take effect later
 * or never.
 */
export const recordReturn = (
  op: number,
  outcome: OperationOutcome,
  value: OperationValue = null,
): ProtocolEffect<never, never> => ({
  do: 'return',
  op,
  outcome,
  value,
});
