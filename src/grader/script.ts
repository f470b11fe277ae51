import type {
  ClientMessage,
  ClientOperationCall,
  LiveSimulationState,
  OperationValue,
  PropertyMonitor,
  TraceEventOfKind,
  ViolationMessage,
} from '@quorum/sim';
import {
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordInvocation,
  recordReturn,
  send,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { getOrThrow } from '@quorum/util';

/**
 * A client written as sequential code, for when the next request depends on the last response. Unlike the
 * simulator's standard client, it never retries. Its state is a running generator, so the state-space
 * explorer cannot use it.
 */
export type ClientScript<R = void> = Generator<
  ProtocolEffect<ClientMessage, 'wake'> | ScriptWaitStep,
  R,
  OperationValue | undefined
>;

interface ScriptWaitStep {
  readonly do: 'wait';
  readonly ms: number;
  /** The serial number of the request whose response ends the wait early. */
  readonly awaitedRequestSerial?: number;
}

export interface ScriptedClientState {
  readonly script: ClientScript;
  awaitedRequestSerial: number | undefined;
  /** The state label that the client last reported. */
  state: string;
}

export function* sleep(ms: number): ClientScript {
  yield { do: 'wait', ms };
}

/**
 * An operation as it appears in the history and the timeline. If `canBeRejected` is set, a response of null or
 * false counts as a failure.
 */
type RecordedOperation = ClientOperationCall & { readonly canBeRejected?: boolean };

/** Sends a request and returns the response, or undefined if none arrives within the timeout. */
export function* callAndWait(
  ctx: NodeContext,
  to: string,
  request: ClientOperationCall,
  timeoutMs: number,
  recorded: RecordedOperation = request,
): ClientScript<OperationValue | undefined> {
  const op = ctx.nextId();
  // Serial numbers are unique but increase only per client. Globally ordered ids would give solutions a
  // perfect clock for versioning writes.
  const clientIndex = ctx.peers.filter((peer) => peer < ctx.nodeId).length;
  const serial = (op + 100 * clientIndex) * (ctx.peers.length + 1) + clientIndex;
  yield recordInvocation(op, recorded.f, recorded.key, recorded.value);
  yield send<ClientMessage>(to, { type: 'Request', serial, attempt: 1, ...request }, request.f);
  const answer = yield { do: 'wait', ms: timeoutMs, awaitedRequestSerial: serial };
  if (recorded.canBeRejected && (answer === null || answer === false))
    yield recordReturn(op, 'fail', { answer });
  else yield recordReturn(op, answer === undefined ? 'unknown' : 'ok', answer);
  return answer;
}

function resume(
  client: ScriptedClientState,
  answer?: OperationValue,
): HandlerResult<ScriptedClientState, ClientMessage, 'wake'> {
  const effects: ProtocolEffect<ClientMessage, 'wake'>[] = [];
  client.awaitedRequestSerial = undefined;
  for (let next = client.script.next(answer); !next.done; next = client.script.next()) {
    const step = next.value;
    if (step.do === 'wait') {
      client.awaitedRequestSerial = step.awaitedRequestSerial;
      return [client, ...effects, setTimer('wake', step.ms * US_PER_MS)];
    }
    if (step.do === 'set-state-label') client.state = step.state;
    effects.push(step);
  }
  return [client, ...effects];
}

/** Creates a client that follows the script, and starts it over after a crash. */
export const createScriptedClient = <P>(
  script: (ctx: NodeContext<P>) => ClientScript,
): Protocol<ScriptedClientState, ClientMessage, 'wake', P, 'Answer' | 'Refusal'> => ({
  start: (ctx) => resume({ script: script(ctx), awaitedRequestSerial: undefined, state: '' }),
  onMessage: {
    Answer: (client, { serial, value }) =>
      client.awaitedRequestSerial === serial ? resume(client, value) : [client],
    Refusal: (client) => [client],
  },
  onTimer: { wake: (client) => resume(client) },
});

/**
 * An operation that has ended. `at` and `endUs` are in microseconds, and `answer` is undefined if no response
 * arrived.
 */
export type CompletedClientCall = TraceEventOfKind<'invoke'> & {
  readonly endUs: number;
  readonly answer: OperationValue | undefined;
};

/**
 * A violation message, optionally with the operations that the timeline highlights in addition to the one
 * that just ended.
 */
export type ClientCallViolation =
  | ViolationMessage
  | readonly [string, ...({ readonly op: number } | undefined)[]];

export interface ClientCallObserver {
  onInvoke?(call: TraceEventOfKind<'invoke'>): void;
  onComplete(call: CompletedClientCall, world: LiveSimulationState): ClientCallViolation;
  onFault?(fault: TraceEventOfKind<'fault'>): void;
  /** Returns whether any operation has put the property to the test. The default is true. */
  readonly wasChecked?: () => boolean;
}

/** Creates a monitor that passes each operation to the observer together with its response. */
export function createClientCallMonitor(observer: ClientCallObserver): PropertyMonitor {
  const open = new Map<number, TraceEventOfKind<'invoke'>>();
  let blamedOps: number[] | undefined;
  return {
    eventKinds: ['invoke', 'return', 'fault'],
    event(event, world) {
      if (event.kind === 'fault') observer.onFault?.(event);
      if (event.kind === 'invoke') {
        open.set(event.op, event);
        observer.onInvoke?.(event);
      }
      if (event.kind !== 'return') return undefined;
      const answer =
        event.outcome === 'ok' ? event.value : (event.value as { answer: OperationValue } | null)?.answer;
      const violation = observer.onComplete(
        { ...getOrThrow(open, event.op), endUs: event.at, answer },
        world,
      );
      if (violation === undefined) return undefined;
      const [text, ...others] = typeof violation === 'string' ? [violation] : violation;
      blamedOps = [...others.flatMap((other) => other?.op ?? []), event.op];
      return text;
    },
    wasChecked: observer.wasChecked,
    getCounterexample: () => blamedOps,
  };
}
