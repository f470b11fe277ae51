import type {
  CorrectnessProperty,
  LiveSimulationState,
  PropertyMonitor,
  TraceEvent,
  TraceEventOfKind,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { NetworkAndDiskParams } from './scenario-helpers.ts';
import {
  type ClientCallObserver,
  type ClientCallViolation,
  type CompletedClientCall,
  createClientCallMonitor,
} from './script.ts';

/**
 * A request together with the requests that its node could have known about when serving it. This is the
 * happened-before relation (Lamport 1978), derived from the messages between nodes and not from their
 * contents. It requires scripted clients whose requests are never reordered. It is exact only if disks have
 * no latency. Otherwise it is an upper bound, because a message may wait for a write while its sender learns
 * more, and a crash may lose what a node has received.
 */
export interface RequestWithVectorClock extends TraceEventOfKind<'invoke'> {
  readonly node: string;
  readonly arrivedAtUs: number;
  /** For each node, how many of its requests happened before this one, including this one. */
  readonly clock: VectorClock;
  /** Everyone the node sent a message to at that instant, including the client if the node replied. */
  readonly recipients: Set<string>;
}

type VectorClock = Readonly<Record<string, number>>;

export const happenedBefore = (a: RequestWithVectorClock, b: RequestWithVectorClock): boolean =>
  a !== b && requireDefined(a.clock[a.node], 'the clock of the serving node') <= (b.clock[a.node] ?? 0);

class CausalityTracker {
  /** The requests in order of arrival. */
  readonly served: RequestWithVectorClock[] = [];
  readonly #openInvocations = new Map<string, TraceEventOfKind<'invoke'>>();
  readonly #clocks = new Map<string, VectorClock>();
  readonly #inFlight = new Map<number, { from: string; to: string; clock: VectorClock }>();

  observe(event: TraceEvent): void {
    if (event.kind === 'invoke') this.#openInvocations.set(event.process, event);
    if (event.kind === 'deliver') this.#deliver(event);
    if (event.kind !== 'send') return;
    const { id, from, to, at } = event;
    const last = this.served.at(-1);
    if (last?.node === from && last.arrivedAtUs === at) last.recipients.add(to);
    if (!this.#openInvocations.has(to))
      this.#inFlight.set(id, { from, to, clock: this.#clocks.get(from) ?? {} });
  }

  #deliver({ id, at }: TraceEventOfKind<'deliver'>): void {
    const message = this.#inFlight.get(id);
    if (!message) return;
    const node = message.to;
    const clock = { ...this.#clocks.get(node) };
    this.#clocks.set(node, clock);
    for (const [other, count] of Object.entries(message.clock))
      clock[other] = Math.max(count, clock[other] ?? 0);
    const invocation = this.#openInvocations.get(message.from);
    if (!invocation || this.served.some(({ op }) => op === invocation.op)) return;
    clock[node] = (clock[node] ?? 0) + 1;
    this.served.push({ ...invocation, node, arrivedAtUs: at, clock, recipients: new Set() });
  }
}

/**
 * Creates a monitor that calls `check` when an operation that reached its node ends, passing along all
 * requests served so far.
 */
export function createServedRequestMonitor(
  check: (
    served: RequestWithVectorClock,
    answer: CompletedClientCall['answer'],
    all: readonly RequestWithVectorClock[],
    world: LiveSimulationState,
  ) => ClientCallViolation,
  observer: Pick<ClientCallObserver, 'onFault' | 'wasChecked'> = {},
): PropertyMonitor {
  const tracker = new CausalityTracker();
  const callMonitor = createClientCallMonitor({
    ...observer,
    onComplete({ op, answer }, world) {
      const served = tracker.served.findLast((request) => request.op === op);
      return served && check(served, answer, tracker.served, world);
    },
  });
  return {
    ...callMonitor,
    eventKinds: [
      ...requireDefined(callMonitor.eventKinds, 'the event kinds of the call monitor'),
      'send',
      'deliver',
    ],
    event(event, world) {
      tracker.observe(event);
      return callMonitor.event?.(event, world);
    },
  };
}

/** Returns whether a handler's messages leave at the instant it runs, which makes `recipients` complete. */
export const hasInstantDisk = ({ fsync }: NetworkAndDiskParams): boolean => fsync.mean === 0;

export const answersFromLocalStateProperty: CorrectnessProperty<NetworkAndDiskParams> = {
  kind: 'always',
  description: 'A node responds to every request from its local state, without waiting for other nodes.',
  isChecked: hasInstantDisk,
  monitor: () =>
    createServedRequestMonitor(({ node, process, recipients }) =>
      recipients.has(process)
        ? undefined
        : `${node} did not respond to ${process} immediately: call node.reply before onClient returns`,
    ),
};
