import type { LiveSimulationState, ResolvedFault, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import { matchEvent } from './event-data.ts';
import { LOCAL_EVENT_LABEL, RECEIVE_EVENT_LABEL, REFUSED_EVENT_LABEL, SEND_EVENT_LABEL } from './process.ts';
import type { ClockTimestamp } from './timestamps.ts';

/** An event in a process, together with its true causal past. */
export interface CausalEvent {
  readonly node: string;
  readonly kind: string;
  /** The position of this event among its node's events, starting at 1. */
  readonly positionOnNode: number;
  readonly atUs: number;
  readonly text: string;
  readonly stamp: ClockTimestamp;
  /**
   * How many events of each node happened before this one. The count for its own node includes the event
   * itself.
   */
  readonly causalPast: ReadonlyMap<string, number>;
}

/**
 * Computes the true happens-before relation (Lamport 1978) from sends and deliveries alone, without trusting
 * any timestamp. It is the transitive closure of process order and send-to-receive edges. An event's past
 * contains a prefix of each process's events, so one count per process describes it fully.
 */
export class HappensBeforeOracle {
  readonly #past = new Map<string, Map<string, number>>();
  readonly #inFlight = new Map<number, { to: string; causalPast: ReadonlyMap<string, number> }>();
  /**
   * Messages that were delivered but whose receive event has not appeared yet, because of a pending disk
   * write.
   */
  readonly #arrived = new Map<string, ReadonlyMap<string, number>[]>();
  readonly history = new Map<string, CausalEvent[]>();
  /** The number of pairs in which one event happened before the other. */
  #orderedPairs = 0;
  #eventCount = 0;

  /** Consumes one trace event and returns the process event that it completes, if any. */
  observe(event: TraceEvent): CausalEvent | undefined {
    switch (event.kind) {
      case 'send':
        if (event.type === 'Event')
          this.#inFlight.set(event.id, { to: event.to, causalPast: new Map(this.#getPast(event.from)) });
        return undefined;
      case 'deliver': {
        const message = this.#inFlight.get(event.id);
        this.#inFlight.delete(event.id);
        if (message)
          this.#arrived.set(message.to, [...(this.#arrived.get(message.to) ?? []), message.causalPast]);
        return undefined;
      }
      case 'drop':
        this.#inFlight.delete(event.id);
        return undefined;
      case 'fault':
        // A receive event that was not persisted before the crash never happened.
        if (event.fault === 'crash') for (const node of event.nodes) this.#arrived.delete(node);
        return undefined;
      case 'state':
        return this.#recordEvent(event);
      default:
        return undefined;
    }
  }

  /** The number of pairs in which neither event happened before the other. */
  get concurrentPairs(): number {
    return (this.#eventCount * (this.#eventCount - 1)) / 2 - this.#orderedPairs;
  }

  #getPast(node: string): Map<string, number> {
    let past = this.#past.get(node);
    if (past === undefined) {
      past = new Map();
      this.#past.set(node, past);
    }
    return past;
  }

  #recordEvent(event: TraceEventOfKind<'state'>): CausalEvent | undefined {
    const { node, state: kind, at } = event;
    if (
      kind !== LOCAL_EVENT_LABEL &&
      kind !== SEND_EVENT_LABEL &&
      kind !== RECEIVE_EVENT_LABEL &&
      kind !== REFUSED_EVENT_LABEL
    )
      return undefined;
    const senderPast =
      kind === RECEIVE_EVENT_LABEL || kind === REFUSED_EVENT_LABEL
        ? this.#arrived.get(node)?.shift()
        : undefined;
    if (kind === REFUSED_EVENT_LABEL) return undefined;
    const { stamp, label: text } = requireDefined(
      matchEvent(event, 'timestamp'),
      'the timestamp of a process event',
    );
    const past = this.#getPast(node);
    for (const [other, count] of senderPast ?? []) past.set(other, Math.max(past.get(other) ?? 0, count));
    const positionOnNode = (past.get(node) ?? 0) + 1;
    past.set(node, positionOnNode);
    const predecessorCount = sum([...past.values()]) - 1;
    this.#orderedPairs += predecessorCount;
    this.#eventCount++;
    const causalEvent = { node, kind, positionOnNode, atUs: at, text, stamp, causalPast: new Map(past) };
    const nodeEvents = this.history.get(node);
    if (nodeEvents) nodeEvents.push(causalEvent);
    else this.history.set(node, [causalEvent]);
    return causalEvent;
  }
}

/**
 * Reconstructs every node's wall clock from the injected clock faults, so that timestamps can be checked
 * against it.
 */
export class WallClockReconstructor {
  readonly #clocks = new Map<string, { uptime: number; since: number; rate: number; offset: number }>();
  readonly #nodes: readonly string[];
  #maxReadingUs = 0;
  #maxSkewUs = 0;

  constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
    for (const node of nodes) this.#clocks.set(node, { uptime: 0, since: 0, rate: 1, offset: 0 });
  }

  observe(at: number, fault: ResolvedFault): void {
    if (fault.fault !== 'clock') return;
    this.sampleClocks(at);
    for (const node of fault.nodes) {
      const clock = this.#clocks.get(node);
      if (!clock) continue;
      clock.uptime += (at - clock.since) * clock.rate;
      clock.since = at;
      clock.rate = 1 + fault.driftPpm / 1e6;
      clock.offset += Math.round(fault.offsetMs * 1000);
    }
    this.sampleClocks(at);
  }

  /** Returns the node's wall-clock reading at simulation time `now`, in µs. */
  read(node: string, now: number): number {
    const clock = this.#clocks.get(node);
    if (!clock) return now;
    return Math.round(clock.uptime + (now - clock.since) * clock.rate) + clock.offset;
  }

  /** Reads all clocks and updates `maxReadingUs` and `maxSkewUs`. */
  sampleClocks(now: number): void {
    const readings = this.#nodes.map((node) => this.read(node, now));
    this.#maxReadingUs = Math.max(this.#maxReadingUs, ...readings);
    this.#maxSkewUs = Math.max(this.#maxSkewUs, Math.max(...readings) - Math.min(...readings));
  }

  get maxReadingUs(): number {
    return this.#maxReadingUs;
  }
  /** The largest difference seen so far between the fastest and the slowest clock. */
  get maxSkewUs(): number {
    return this.#maxSkewUs;
  }
}

/** The kinds of trace event that the happens-before oracle needs. */
export const CAUSALITY_EVENT_KINDS = ['send', 'deliver', 'drop', 'fault', 'state'] as const;

export const listNonClientNodes = (world: Pick<LiveSimulationState, 'actors'>): string[] =>
  world.actors.filter((a) => a.role !== 'client').map((a) => a.id);
