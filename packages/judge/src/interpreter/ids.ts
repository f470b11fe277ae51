/**
 * Makes IDs and codes. Only what a design can rely on is modeled:
 *
 * - A UUID is new. Its order says nothing of when it was made: see `compareForSorting`.
 * - A sequence rises with each call, whether or not the caller commits, and has gaps.
 * - A time-ordered ID rises with the clock of the server that makes it (RFC 9562, section 6.2).
 * - A random code, or the hash of a new input, is new unless the search has given it the value of another. That is a
 *   collision, which needs no failure, so every rule must hold under it.
 */
import { countCodes } from '../notation/ids.ts';
import { SEQUENCE_STEP, type Specification, START_TIME } from '../problem/specification.ts';
import type { WorldAccess } from './access.ts';
import type { WorldLayout } from './layout.ts';
import type { Run } from './run.ts';

/** A collision is tried if the chance of having one in all of a problem's data is above this. */
const NEGLIGIBLE_CHANCE = 1e-6;

/** Among n of N possible codes, about n² / 2N pairs are equal, which is the birthday bound. */
export function canCollide({ fields }: Specification, length: number): boolean {
  const count = Math.max(...Object.values(fields).map(({ distinct }) => distinct));
  return count ** 2 / (2 * countCodes(length)) > NEGLIGIBLE_CHANCE;
}

/** Returns the length of the code that has this key in `layout.codes`. */
export const getCodeLength = (key: string): number => Number.parseInt(key, 10);

/** A time-ordered ID is the seconds since this time, so that the clock doesn't take it for a deadline. */
const ID_EPOCH = START_TIME - 100;

/** IDs from the same moment are this many seconds apart. */
const ID_TICK_SECONDS = 0.0001;

type Draw = NonNullable<Run['unusedDraws']>[number];

const SEQUENCE_PREFIX = 'sequence ';

export const isFromSequence = ([counter]: Draw): boolean => counter.startsWith(SEQUENCE_PREFIX);

/** The IDs of one step. */
export class IdGenerator {
  readonly draws: Draw[] = [];
  /** A hash or a collision must be remembered even if nothing stores it, or the next attempt would get another value. */
  mustRemember = false;
  readonly #world: WorldAccess;
  readonly #layout: WorldLayout;

  constructor(world: WorldAccess, layout: WorldLayout) {
    this.#world = world;
    this.#layout = layout;
  }

  #draw(counter: string): number {
    const count = (this.#world.get(this.#layout.counters, counter) ?? 0) + 1;
    this.#world.set(this.#layout.counters, counter, count);
    this.draws.push([counter, count]);
    return count;
  }

  /** Each client has its own count, so that the order in which two of them draw makes no new states. */
  createOpaqueId(prefix: 'uuid' | 'random', client: string | undefined): string {
    const suffix = client ? `-${client}` : '';
    return `${prefix}${this.#draw(`${prefix}${suffix}`)}${suffix}`;
  }

  /** @param now The time on the server's own clock, in seconds. */
  createTimeOrderedId(now: number): number {
    return Number((now - ID_EPOCH + this.#draw('time-ordered IDs') * ID_TICK_SECONDS).toFixed(4));
  }

  advanceSequence(name: string): number {
    return this.#draw(SEQUENCE_PREFIX + name) * SEQUENCE_STEP;
  }

  /** Returns the code that a random draw or a hash has turned out to be, which is its own name unless it collides. */
  resolveCode(name: string, length: number, isHash: boolean): string {
    const key = `${length} ${name}`;
    const code = this.#world.get(this.#layout.codes, key) ?? name;
    this.#world.set(this.#layout.codes, key, code);
    this.mustRemember ||= isHash || code !== name;
    // A draw that has collided is never taken back, or it would collide again.
    if (!isHash && code !== name) this.draws.pop();
    return code;
  }

  /** Takes draws back, unless another run has drawn since. */
  undo(draws: readonly Draw[]): void {
    const { counters } = this.#layout;
    for (const [counter, count] of draws.toReversed())
      if (this.#world.get(counters, counter) === count)
        this.#world.set(counters, counter, count - 1 || undefined);
  }
}
