/** Records a run's trace and the violations that its monitors find. */

import { formatThousands, formatUsAsDuration } from '@quorum/util';
import type { ProtocolEffect } from './protocol.ts';
import type { LiveSimulationState, PropertyMonitor, Scenario, StateChange } from './scenario.ts';
import type { TraceEvent } from './trace.ts';

/** A monitor attached to a run. It is not called again after it reports a violation. */
export interface AttachedPropertyMonitor {
  readonly monitor: Pick<PropertyMonitor, 'changed' | 'event' | 'eventKinds'>;
  violation: { readonly text: string; readonly at: number } | undefined;
}

export interface TraceRecorderOptions {
  readonly scenario: Scenario;
  readonly monitors: readonly AttachedPropertyMonitor[];
  /**
   * The maximum number of trace events to store, or 0 for none. Operation events have a separate allowance of
   * the same size.
   */
  readonly traceLimit: number;
}

/** The effects that only feed the trace and the history, without changing the run. */
type TraceEffect = Extract<
  ProtocolEffect,
  { do: 'set-state-label' | 'note' | 'sample' | 'invoke' | 'return' }
>;

/** Stores a run's trace and passes every event and state change to its monitors. */
export class TraceRecorder {
  readonly events: TraceEvent[] = [];
  /** Whether the trace or a monitor needs each kind of event. Other kinds need not be constructed. */
  readonly isNeeded: Readonly<Record<EventKind, boolean>>;
  /** The reason that the run or its trace was cut short. */
  truncationReason: string | undefined;
  readonly #world: LiveSimulationState;
  readonly #options: TraceRecorderOptions;
  #stateWatchers: AttachedPropertyMonitor[];
  readonly #listeners: Readonly<Record<EventKind, readonly AttachedPropertyMonitor[]>>;
  #operationEventCount = 0;

  constructor(world: LiveSimulationState, options: TraceRecorderOptions) {
    this.#world = world;
    this.#options = options;
    this.#stateWatchers = options.monitors.filter((w) => w.monitor.changed);
    const getListeners = (kind: EventKind) =>
      options.monitors.filter((w) => w.monitor.event && (w.monitor.eventKinds?.includes(kind) ?? true));
    this.#listeners = mapEventKinds(getListeners);
    this.isNeeded = mapEventKinds((kind) => options.traceLimit > 0 || this.#listeners[kind].length > 0);
  }

  notifyStateChange(change: StateChange): void {
    const { isIgnorableChange } = this.#options.scenario;
    if (
      isIgnorableChange !== undefined &&
      change.before !== undefined &&
      change.after !== undefined &&
      isIgnorableChange(change)
    )
      return;
    const stateWatchers = this.#stateWatchers;
    for (let i = 0; i < stateWatchers.length; i++) {
      // biome-ignore lint/style/noNonNullAssertion: This runs per state change, and the loop stays within the array.
      const watcher = stateWatchers[i]!;
      // biome-ignore lint/style/noNonNullAssertion: Only monitors that define `changed` are state watchers.
      const text = watcher.monitor.changed!(change, this.#world);
      if (text === undefined) continue;
      watcher.violation = { text, at: this.#world.now };
      this.#stateWatchers = stateWatchers.filter((w) => w.violation === undefined);
    }
  }

  emit(event: TraceEvent): void {
    const limit = this.#options.traceLimit;
    if (event.kind === 'invoke' || event.kind === 'return') {
      if (limit > 0 && this.#operationEventCount < limit) {
        this.#operationEventCount++;
        this.events.push(event);
      }
    } else if (this.events.length - this.#operationEventCount < limit) this.events.push(event);
    else if (limit > 0)
      this.truncationReason ??= `the trace was truncated after ${formatThousands(limit)} events, at ${formatUsAsDuration(this.#world.now)}, but the checks covered the whole run`;
    for (const watcher of this.#listeners[event.kind]) {
      if (watcher.violation !== undefined) continue;
      // biome-ignore lint/style/noNonNullAssertion: Only monitors that define `event` are listeners.
      const text = watcher.monitor.event!(event, this.#world);
      if (text !== undefined) watcher.violation = { text, at: this.#world.now };
    }
  }

  recordEffect(node: string, effect: TraceEffect): void {
    const at = this.#world.now;
    switch (effect.do) {
      case 'set-state-label':
        if (this.isNeeded.state)
          this.emit({
            at,
            kind: 'state',
            node,
            state: effect.state,
            detail: effect.detail,
            ...(effect.eventData && { eventData: effect.eventData }),
          });
        break;
      case 'note':
        if (this.isNeeded.note) this.emit({ at, kind: 'note', node, text: effect.text, ...effect.eventData });
        break;
      case 'sample':
        if (this.isNeeded.sample)
          this.emit({ at, kind: 'sample', series: effect.series, value: effect.value });
        break;
      case 'invoke':
        this.emit({
          at,
          kind: 'invoke',
          op: effect.op,
          process: node,
          f: effect.f,
          key: effect.key,
          value: effect.value,
        });
        break;
      case 'return':
        this.emit({
          at,
          kind: 'return',
          op: effect.op,
          outcome: effect.outcome,
          value: effect.value,
        });
        break;
      default:
        effect satisfies never;
    }
  }
}

type EventKind = TraceEvent['kind'];

function mapEventKinds<T>(getValue: (kind: EventKind) => T): Record<EventKind, T> {
  const kinds: EventKind[] = [
    'send',
    'deliver',
    'drop',
    'state',
    'fault',
    'invoke',
    'return',
    'note',
    'sample',
  ];
  return Object.fromEntries(kinds.map((kind) => [kind, getValue(kind)])) as Record<EventKind, T>;
}
