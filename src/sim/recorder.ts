/** What watches a run while it goes: the recorder of its trace and its monitors' findings, and its pace. */

import type { AnyParams, Values } from './params.ts';
import type { Effect } from './protocol.ts';
import type { Monitor, Scenario, World } from './scenario.ts';
import type { TraceEvent } from './trace.ts';
import { ParamError, thousands } from './words.ts';

/** A monitor at work. Once it has found something it is not asked again. */
export interface Watcher {
  readonly monitor: Pick<Monitor, 'changed' | 'event' | 'listens'>;
  finding: { readonly text: string; readonly at: number } | undefined;
}

export interface Recording {
  readonly scenario: Scenario;
  readonly watchers: readonly Watcher[];
  /** trace events kept at most; 0 keeps none. Operations are always kept, up to as many again. */
  readonly traceLimit: number;
}

/** Effects that change nothing in a run: they are told to people and to histories. */
type Told = Extract<Effect, { do: 'become' | 'note' | 'sample' | 'invoke' | 'return' }>;

/** Keeps the trace of a run, and shows its monitors every event and every change of state. */
export class Recorder {
  readonly events: TraceEvent[] = [];
  /** kinds of events that somebody wants: the others need not be made */
  readonly wants: Readonly<Record<Kind, boolean>>;
  /** why the run or its trace was cut short */
  cut: string | undefined;
  readonly #world: World;
  readonly #options: Recording;
  #changers: Watcher[];
  readonly #listeners: Readonly<Record<Kind, readonly Watcher[]>>;
  #operations = 0;

  constructor(world: World, options: Recording) {
    this.#world = world;
    this.#options = options;
    this.#changers = options.watchers.filter((w) => w.monitor.changed);
    const listeners = (kind: Kind) =>
      options.watchers.filter((w) => w.monitor.event && (w.monitor.listens?.includes(kind) ?? true));
    this.#listeners = forKinds(listeners);
    this.wants = forKinds((kind) => options.traceLimit > 0 || this.#listeners[kind].length > 0);
  }

  changed(node: string, before: unknown, after: unknown): void {
    const { quiet } = this.#options.scenario;
    if (quiet !== undefined && before !== undefined && after !== undefined && quiet(before, after)) return;
    const changers = this.#changers;
    for (let i = 0; i < changers.length; i++) {
      const watcher = changers[i]!;
      const text = watcher.monitor.changed!(node, before, after, this.#world);
      if (text === undefined) continue;
      watcher.finding = { text, at: this.#world.now };
      this.#changers = changers.filter((w) => w.finding === undefined);
    }
  }

  emit(event: TraceEvent): void {
    const limit = this.#options.traceLimit;
    if (event.kind === 'invoke' || event.kind === 'return') {
      if (limit > 0 && this.#operations < limit) {
        this.#operations++;
        this.events.push(event);
      }
    } else if (this.events.length - this.#operations < limit) this.events.push(event);
    else if (limit > 0)
      this.cut ??= `the trace was cut after ${thousands(limit)} events, at ${span(this.#world.now)}; the checks saw the whole run`;
    for (const watcher of this.#listeners[event.kind]) {
      if (watcher.finding !== undefined) continue;
      const text = watcher.monitor.event!(event, this.#world);
      if (text !== undefined) watcher.finding = { text, at: this.#world.now };
    }
  }

  tell(node: string, effect: Told): void {
    const at = this.#world.now;
    switch (effect.do) {
      case 'become':
        if (this.wants.state)
          this.emit({
            at,
            kind: 'state',
            node,
            state: effect.state,
            detail: effect.detail,
            ...(effect.fact && { fact: effect.fact }),
          });
        break;
      case 'note':
        if (this.wants.note) this.emit({ at, kind: 'note', node, text: effect.text, ...effect.fact });
        break;
      case 'sample':
        if (this.wants.sample) this.emit({ at, kind: 'sample', series: effect.series, value: effect.value });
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

type Kind = TraceEvent['kind'];

function forKinds<T>(of: (kind: Kind) => T): Record<Kind, T> {
  const kinds: Kind[] = ['send', 'deliver', 'drop', 'state', 'fault', 'invoke', 'return', 'note', 'sample'];
  return Object.fromEntries(kinds.map((kind) => [kind, of(kind)])) as Record<Kind, T>;
}

/** A run that was given up because `RunOptions.enough` said so. */
export class GivenUp extends ParamError {
  /** virtual time reached, and the run's whole length, µs */
  readonly at: number;
  readonly until: number;
  /** what to set for a run that ends within what this one was given, such as `duration=20000`; undefined if nothing would */
  readonly fits: string | undefined;
  constructor(at: number, until: number, fits: string | undefined) {
    super(
      `The run was given up at ${span(at)} of ${span(until)}${fits === undefined ? '' : `; ${fits} fits`}`,
    );
    this.at = at;
    this.until = until;
    this.fits = fits;
  }
}

/** What a node has done: counted by the kernel, looked at here. */
interface Busy {
  readonly self: string;
  /** handlers run */
  steps: number;
}

/** Steps between two looks at whether to go on, and at every node. */
const LOOK = 16;
const AROUND = 256;
/**
 * A node that handles this many events within this time (µs) waits for nothing: its run would never end. The busiest
 * of the presets handles five a millisecond.
 */
const STANDSTILL = { steps: 500, us: 1000 };

/** Watches how a run gets on: whether it is worth going on, and whether virtual time passes at all. */
export class Pace {
  /** steps of the run at which to look again */
  next = LOOK;
  #around = AROUND;
  readonly #nodes: readonly Busy[];
  readonly #marks: { steps: number; at: number }[];
  readonly #about: About;

  constructor(nodes: readonly Busy[], about: About) {
    this.#nodes = nodes;
    this.#marks = nodes.map(() => ({ steps: 0, at: 0 }));
    this.#about = about;
  }

  /** Throws GivenUp, or ParamError where time stands still. */
  look(now: number): void {
    this.next += LOOK;
    const { scenario, params, until, enough } = this.#about;
    if (enough?.()) throw new GivenUp(now, until, fitting(scenario, params, now / until));
    if (this.next < this.#around) return;
    this.#around += AROUND;
    this.#nodes.forEach((node, i) => {
      const mark = this.#marks[i]!;
      const steps = node.steps - mark.steps;
      if (steps < STANDSTILL.steps) return;
      if (now - mark.at < STANDSTILL.us)
        throw new ParamError(standstill(node.self, steps, now - mark.at, this.#about));
      mark.steps = node.steps;
      mark.at = now;
    });
  }
}

interface About {
  readonly scenario: Scenario;
  readonly params: Values<AnyParams>;
  /** µs */
  readonly until: number;
  readonly enough?: (() => boolean) | undefined;
}

function standstill(node: string, steps: number, us: number, { scenario, params }: About): string {
  const instant = Object.entries(scenario.params).filter(
    ([name, param]) =>
      param.type === 'distribution' &&
      params[name].mean < TICK &&
      param.read(param.default, name).mean >= TICK,
  );
  const what = `Time stands still in this run: ${node} handles ${thousands(steps)} events within ${us / 1000} ms`;
  const [first] = instant;
  if (first === undefined) return `${what}. Let requests come more slowly.`;
  const names = instant.map(([name]) => `${name}=${params[name].text.replace('fixed:', '')}`).join(', ');
  return `${what}, since nothing takes it any time (${names}). Let ${instant.length > 1 ? 'one of them' : 'it'} take ${TICK} ms or more; the default is ${first[0]}=${first[1].default}.`;
}

/** ms; what takes less than this is no wait */
const TICK = 0.1;

/**
 * The setting that makes the run short enough to end within this share of its length, with a little room. Which of a
 * scenario's parameters is its length is seen by what halving it does.
 */
export function fitting(scenario: Scenario, params: Values<AnyParams>, share: number): string | undefined {
  const whole = scenario.length(params);
  for (const [name, param] of Object.entries(scenario.params)) {
    const value: unknown = params[name];
    if (typeof value !== 'number' || value <= 0) continue;
    if (scenario.length({ ...params, [name]: value / 2 }) > whole * 0.6) continue;
    const shorter = rounded(value * share * 0.8);
    if (shorter < (param.min ?? 0) || shorter <= 0) return undefined;
    return scenario.check?.({ ...params, [name]: shorter }) === undefined ? `${name}=${shorter}` : undefined;
  }
  return undefined;
}

/** down to two figures, whole from 10 on */
function rounded(value: number): number {
  const unit = 10 ** (Math.floor(Math.log10(value)) - 1);
  return Number((Math.floor(value / unit) * unit).toPrecision(2));
}

/** `412 ms`, `3,600 s` */
export const span = (us: number): string =>
  us < 10_000_000 ? `${thousands(us / 1000)} ms` : `${thousands(us / 1_000_000)} s`;
