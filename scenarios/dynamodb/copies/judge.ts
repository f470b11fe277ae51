import { historyMonitor } from '../../../src/sim/reading.ts';
import type { Monitor, Property, World } from '../../../src/sim/scenario.ts';
import type { TraceEvent } from '../../../src/sim/trace.ts';
import { Undisturbed } from '../../../src/sim/undisturbed.ts';
import type { AppP } from './params.ts';

/** What the properties about copies share. */

/** Whether a state is of this kind: the actors of a run have different ones. */
export const is =
  <S extends { readonly kind: string }>(kind: S['kind']) =>
  (state: unknown): state is S =>
    typeof state === 'object' && state !== null && 'kind' in state && state.kind === kind;

export const statesOf = <S>(world: World, has: (state: unknown) => state is S): { id: string; state: S }[] =>
  world.actors.flatMap(({ id }) => {
    const state: unknown = world.state(id);
    return has(state) ? [{ id, state }] : [];
  });

/** Beyond so many operations a history is judged once, at the end. */
const DATED = 60;

/** Puts and strong reads, or puts and eventual reads, as operations of one map. */
export function history(reads: 'get' | 'read', consistency: Parameters<typeof historyMonitor>[1]): Monitor {
  const inner = historyMonitor('map', consistency, (f) => f === 'put' || f === 'get', DATED);
  const renamed = (f: string) => (f === reads ? 'get' : f === 'put' ? 'put' : 'other');
  // The models of histories know one kind of read.
  const said = (finding: string | undefined) => finding?.replaceAll(' get ', ` ${reads} `);
  return {
    ...inner,
    event: (event, world) =>
      said(inner.event?.(event.kind === 'invoke' ? { ...event, f: renamed(event.f) } : event, world)),
    end: (world) => said(inner.end?.(world)),
  };
}

export const strongReads: Property<unknown> = {
  kind: 'always',
  what: 'Strong reads are linearizable: writes and strongly consistent reads fit one order in which each takes effect between its call and its return.',
  monitor: () => history('get', 'linearizable'),
};

/** Something that holds at the end, once nothing has been in the way for `needed` ms and no operation has begun. */
export function inTheEnd<P extends AppP>(
  needed: (p: P) => number,
  what: (world: World) => string | undefined,
) {
  return (p: P): Monitor => {
    const calm = new Undisturbed();
    let last = 0;
    return {
      listens: ['fault', 'invoke', 'return'],
      event(event) {
        calm.hear(event);
        if (event.kind === 'invoke') last = event.at;
        return undefined;
      },
      end(world) {
        const since = calm.since(world);
        if (since === undefined || world.now - Math.max(since, last) < needed(p) * 1000) return undefined;
        return what(world);
      },
    };
  };
}

/** Puts that were acknowledged, by number. */
export class Puts {
  readonly acknowledged = new Map<number, { readonly process: string; readonly at: number }>();
  readonly #asked = new Map<number, string>();
  /** the put that this event acknowledges */
  hear(event: TraceEvent): number | undefined {
    if (event.kind === 'invoke' && event.f === 'put') this.#asked.set(event.op, event.process);
    else if (event.kind === 'return' && event.outcome === 'ok') {
      const process = this.#asked.get(event.op);
      if (process === undefined) return undefined;
      this.acknowledged.set(event.op, { process, at: event.at });
      return event.op;
    }
    return undefined;
  }
}
