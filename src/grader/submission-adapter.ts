import type { AnyProtocol } from '@quorum/sim';
import {
  addTraceNote,
  type ClientMessage,
  cancelTimer,
  createUnhandledMessageError,
  type LatestAttemptByClient,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  type ProtocolMessage,
  recordAttemptIfNew,
  saveToDisk,
  send,
  sendRejection,
  sendResponse,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { logAppliedEntries } from './applied-entries.ts';
import {
  logNodeReport,
  type NodeReportDefinition,
  parseNodeReport,
  type ReportAction,
} from './node-reports.ts';
import {
  describeHandlerCall,
  type SubmissionNodeAction,
  type SubmissionNodeEvent,
  type SubmissionProgram,
  type SubmissionRunOptions,
  SubmittedProgramError,
} from './program.ts';

/**
 * The state of one submission node in the simulator. The adapter is an ordinary protocol whose handlers call
 * the submitted program. Monitors see only the state that it reports with `become` and the actions it takes.
 */
export interface SubmissionNodeState {
  readonly state: string;
  readonly detail: string | number;
  /** When the node entered its current state. */
  readonly sinceUs: number;
  /** The number of primitive values on the node's disk. */
  readonly diskValueCount: number;
  /** The most recent write that the node started. */
  readonly lastDiskWrite: DiskImage;
  /** The unanswered requests by id, each with its client and attempt number. */
  readonly pendingRequests: ReadonlyMap<number, { readonly client: string; readonly attempt: number }>;
  readonly latestAttempts: LatestAttemptByClient;
  /** The data of the latest handler call that reported, without waiting for writes. Reports of writes are left out. */
  readonly latestReports: readonly unknown[];
}

/**
 * The states that checks can read in any exercise whose submission plays the role `server`. A check must still test
 * the role of a state change, because the exercise has other roles too.
 */
export type SubmissionStates = { readonly server: SubmissionNodeState };

/** Reads the term that a node reported with its state, or returns 0 if it reported none. */
export const getTerm = ({ detail }: SubmissionNodeState): number =>
  Number(/\d+/.exec(String(detail))?.[0] ?? 0);

/** Each write is a separate object, so that the simulator can tell it from the next one. */
interface DiskImage {
  readonly image: unknown;
  /** The number of primitive values in the image. */
  readonly valueCount: number;
}

interface PeerMessage extends ProtocolMessage {
  readonly body: unknown;
}

type AdapterResult = readonly [SubmissionNodeState, ...ProtocolEffect<ProtocolMessage>[]];
type Handler = (
  state: SubmissionNodeState,
  message: ProtocolMessage,
  from: string,
  ctx: NodeContext,
) => AdapterResult;

/** The contents of a disk before the first `persist`. */
const EMPTY_DISK: DiskImage = { image: null, valueCount: 0 };
/**
 * Applied entries and reports, the only notes with structured data, count as external. A leader may apply an entry
 * while its own copy is still being written, and that is harmless as long as a crash also undoes the report.
 */
const isExternalEffect = (effect: ProtocolEffect<ProtocolMessage>): boolean =>
  effect.do === 'save-to-disk' ||
  effect.do === 'send' ||
  (effect.do === 'note' && effect.eventData !== undefined);

const isApplyAction = (action: SubmissionNodeAction) => action.do === 'apply';

const INITIAL_STATE: SubmissionNodeState = {
  state: '',
  detail: '',
  sinceUs: 0,
  diskValueCount: 0,
  lastDiskWrite: EMPTY_DISK,
  pendingRequests: new Map(),
  latestAttempts: {},
  latestReports: [],
};

export interface SubmissionAdapterOptions {
  /** The role that the submission plays in the scenario. */
  readonly role: string;
  /** The protocols of the other roles that the submission may send messages to. */
  readonly services?: Readonly<Record<string, AnyProtocol>>;
  /** The options passed to the program when a run begins. */
  runOptions: Pick<SubmissionRunOptions, 'isRecorded'>;
  /** Receives the program's actions in order. Two runs of the same seed must produce the same actions. */
  readonly onActions?: ((node: string, actions: readonly SubmissionNodeAction[]) => void) | undefined;
  /** Receives each event before the program does. */
  readonly onCall?: (node: string, event: SubmissionNodeEvent) => void;
  /** Names the number that accompanies a state. With `term`, the label reads `leader, term 3`. */
  readonly stateDetailLabel?: string | undefined;
  readonly nodeReport?: NodeReportDefinition | undefined;
  /** Selects the messages from services that are dropped. */
  readonly isForClosedConnection?: ((message: ProtocolMessage, startedAtUs: number) => boolean) | undefined;
  /** Whether a request is delivered even after a later one from the same client. */
  readonly deliversOvertakenRequests?: boolean | undefined;
}

export function createSubmissionAdapter(
  program: SubmissionProgram,
  options: SubmissionAdapterOptions,
): AnyProtocol {
  return new SubmissionAdapter(program, options) as AnyProtocol;
}

type SubmissionProtocol = Protocol<SubmissionNodeState, ProtocolMessage>;

class SubmissionAdapter implements SubmissionProtocol {
  // The adapter accepts every message type. Timer handlers are registered when the submission sets the
  // timers.
  readonly onMessage = new Proxy<Record<string, Handler>>({}, { get: () => this.#messageHandler });
  readonly #messageHandler: Handler = (state, message, from, ctx) =>
    this.#handleMessage(state, message, from, ctx);
  readonly onTimer: SubmissionProtocol['onTimer'] = Object.create(null) as SubmissionProtocol['onTimer'];
  readonly #program: SubmissionProgram;
  readonly #options: SubmissionAdapterOptions;
  readonly #startedAtUs = new Map<string, number>();
  /** The context of the first node in the current run, which is used to detect a new run. */
  #firstNodeContext: NodeContext | undefined;

  constructor(program: SubmissionProgram, options: SubmissionAdapterOptions) {
    this.#program = program;
    this.#options = options;
  }

  start(ctx: NodeContext, disk: unknown): AdapterResult {
    const { role, services = {}, runOptions } = this.#options;
    const nodes = ctx.nodesWithRole(role);
    if (ctx.nodeId === nodes[0] && ctx !== this.#firstNodeContext) {
      this.#firstNodeContext = ctx;
      this.#program.beginRun({
        nodes,
        otherNodes: Object.keys(services).flatMap((name) => ctx.nodesWithRole(name)),
        ...runOptions,
      });
    }
    this.#startedAtUs.set(ctx.nodeId, ctx.uptimeUs);
    const saved = disk as DiskImage | undefined;
    const event = saved ? { kind: 'restart' as const, saved: saved.image } : { kind: 'start' as const };
    // Even if the submission never persists anything, an empty disk is saved so that the next start counts as
    // a restart.
    const [state, ...effects] = this.#dispatch(
      saved ? { ...INITIAL_STATE, lastDiskWrite: saved, diskValueCount: saved.valueCount } : INITIAL_STATE,
      ctx,
      event,
    );
    return disk === undefined ? [state, saveToDisk(EMPTY_DISK, 0), ...effects] : [state, ...effects];
  }

  #handleMessage(
    state: SubmissionNodeState,
    message: ProtocolMessage,
    from: string,
    ctx: NodeContext,
  ): AdapterResult {
    if (ctx.peers.includes(from) || from === ctx.nodeId)
      return this.#dispatch(state, ctx, { kind: 'message', from, body: (message as PeerMessage).body });
    if (this.#options.isForClosedConnection?.(message, this.#startedAtUs.get(ctx.nodeId) ?? 0))
      return [state, addTraceNote(`misses the ${message.type}, because the crash closed its connection`)];
    if (message.type !== 'Request')
      return this.#dispatch(state, ctx, { kind: 'message', from, body: message });
    const request = message as Extract<ClientMessage, { type: 'Request' }>;
    const latestAttempts = this.#options.deliversOvertakenRequests
      ? state.latestAttempts
      : recordAttemptIfNew(state.latestAttempts, from, request);
    if (!latestAttempts) return [state];
    const { serial: id, f: op, key, value, attempt } = request;
    const pendingRequests = new Map(state.pendingRequests).set(id, { client: from, attempt });
    return this.#dispatch({ ...state, latestAttempts, pendingRequests }, ctx, {
      kind: 'client',
      request: { id, client: from, op, key, value },
    });
  }

  #dispatch(state: SubmissionNodeState, ctx: NodeContext, untimedEvent: UntimedEvent): AdapterResult {
    // The event is completed in place, because copying objects of five different shapes takes as long as a
    // short handler.
    const event = untimedEvent as UntimedEvent & { now: number; random: number };
    event.now = ctx.uptimeUs;
    event.random = Math.floor(ctx.random() * 2 ** 32);
    this.#options.onCall?.(ctx.nodeId, event);
    const actions = this.#program.handleEvent(ctx.nodeId, event);
    this.#options.onActions?.(ctx.nodeId, actions);
    let next = state;
    const effects: ProtocolEffect<ProtocolMessage>[] = [];
    const { nodeReport } = this.#options;
    let heldReports: (readonly [action: ReportAction, data: unknown])[] | undefined;
    for (const action of actions) {
      if (action.do !== 'report') {
        next = this.#perform(next, action, ctx, effects);
        continue;
      }
      const data = parseNodeReport(nodeReport, action, () => describeHandlerCall(ctx.nodeId, event));
      if (nodeReport?.describesWrite) effects.push(logNodeReport(action, data));
      else heldReports = [...(heldReports ?? []), [action, data]];
    }
    if (heldReports) {
      for (const [action, data] of heldReports) effects.push(logNodeReport(action, data));
      next = { ...next, latestReports: heldReports.map(([, data]) => data) };
    }
    if (actions.some(isApplyAction))
      effects.push(
        logAppliedEntries(
          actions.filter(isApplyAction).flatMap(({ entries }) => entries),
          next.state === 'leader' ? getTerm(next) : undefined,
        ),
      );
    // Outgoing messages wait for all earlier writes, including those of earlier handlers. Timers and state
    // changes do not wait, or an older handler's timer could start after a newer handler has canceled it.
    const step: [SubmissionNodeState, ...ProtocolEffect<ProtocolMessage>[]] = [next];
    for (const effect of effects) if (!isExternalEffect(effect)) step.push(effect);
    if ((effects.find(isExternalEffect)?.do ?? 'save-to-disk') !== 'save-to-disk')
      step.push(saveToDisk(state.lastDiskWrite, 0));
    for (const effect of effects) if (isExternalEffect(effect)) step.push(effect);
    return step;
  }

  #persist(
    state: SubmissionNodeState,
    { image, valueCount }: PersistAction,
    effects: ProtocolEffect<ProtocolMessage>[],
  ): SubmissionNodeState {
    const diskImage: DiskImage = { image, valueCount };
    effects.push(saveToDisk(diskImage));
    return { ...state, diskValueCount: valueCount, lastDiskWrite: diskImage };
  }

  #send({ to, type, body, label }: SendAction, ctx: NodeContext): ProtocolEffect<ProtocolMessage> {
    if (to === ctx.nodeId || ctx.peers.includes(to)) return send<PeerMessage>(to, { type, body }, label);
    const service = Object.entries(this.#options.services ?? {}).find(([role]) =>
      ctx.nodesWithRole(role).includes(to),
    );
    const [name, other] = requireDefined(service, 'the receiving service');
    const message = { ...(body as object), type };
    if (!Object.hasOwn(other.onMessage, type))
      throw new SubmittedProgramError(
        createUnhandledMessageError(name, ctx.nodeId, to, message, other).message,
      );
    return send(to, message, label);
  }

  #perform(
    state: SubmissionNodeState,
    action: Exclude<SubmissionNodeAction, ReportAction>,
    ctx: NodeContext,
    effects: ProtocolEffect<ProtocolMessage>[],
  ): SubmissionNodeState {
    switch (action.do) {
      case 'send':
        effects.push(this.#send(action, ctx));
        return state;
      case 'set': {
        const { timer } = action;
        this.onTimer[timer] ??= (currentState, ctx) =>
          this.#dispatch(currentState, ctx, { kind: 'timer', timer });
        effects.push(setTimer(timer, action.ms * 1000));
        return state;
      }
      case 'cancel':
        effects.push(cancelTimer(action.timer));
        return state;
      case 'persist':
        return this.#persist(state, action, effects);
      case 'reply':
      case 'redirect': {
        const pending = state.pendingRequests.get(action.id);
        // The request was already answered or arrived before a crash. The reply is dropped, as it would be on
        // a closed connection.
        if (!pending) return state;
        const request = { serial: action.id, attempt: pending.attempt };
        effects.push(
          action.do === 'reply'
            ? sendResponse(pending.client, action.id, action.value)
            : sendRejection(pending.client, request, action.to),
        );
        const remaining = new Map(state.pendingRequests);
        remaining.delete(action.id);
        return { ...state, pendingRequests: remaining };
      }
      case 'become': {
        const { detail } = action;
        const { stateDetailLabel } = this.#options;
        effects.push(
          setStateLabel(
            action.state,
            typeof detail === 'number' && stateDetailLabel ? `${stateDetailLabel} ${detail}` : String(detail),
          ),
        );
        return state.state === action.state && state.detail === detail
          ? state
          : { ...state, state: action.state, detail, sinceUs: ctx.uptimeUs };
      }
      // All the entries of a handler call are reported together, after its other actions.
      case 'apply':
        return state;
      case 'note':
        effects.push(addTraceNote(action.text));
        return state;
      default:
        throw new SubmittedProgramError(`unknown action: ${JSON.stringify(action satisfies never)}`);
    }
  }
}

type SendAction = Extract<SubmissionNodeAction, { do: 'send' }>;
type PersistAction = Extract<SubmissionNodeAction, { do: 'persist' }>;
type UntimedEvent = SubmissionNodeEvent extends infer E
  ? E extends SubmissionNodeEvent
    ? Omit<E, 'now' | 'random'>
    : never
  : never;
