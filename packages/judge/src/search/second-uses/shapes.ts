/**
 * Says when two states, or two requests, are alike. A shape leaves out what a design can't depend on: the exact times,
 * the made-up values, and which client is which.
 */
import { difference, uniq } from 'es-toolkit';
import type { CacheEntry } from '../../interpreter/layout.ts';
import type { Machine } from '../../interpreter/machine.ts';
import type { Move, State } from '../../interpreter/move.ts';
import { getContents, type Part } from '../../interpreter/world.ts';
import { CLIENT_SUFFIX } from '../../problem/history.ts';
import { type Client, type Fields, START_TIME, type Value } from '../../problem/specification.ts';

/** A count beyond this is like any other that is. */
const MAX_COUNT = 2;

/** What a request and its background work did. */
export interface Effect {
  readonly shape: string;
  /** The tables and calls that it used, once for each statement. */
  readonly targets: readonly string[];
  readonly hasWritten: boolean;
}

/** Describes the values in a state, either as they are or as one client sees them: as its own or as another's. */
class Shaper {
  readonly #machine: Machine;
  readonly #now: number;
  readonly #viewer: Client | undefined;

  constructor(machine: Machine, { world }: State, viewer?: Client) {
    this.#machine = machine;
    this.#now = machine.layout.getTime(world);
    this.#viewer = viewer;
  }

  #describeValue(value: Value | undefined): string {
    const viewer = this.#viewer;
    if (Array.isArray(value)) return value.map((item) => this.#describeValue(item)).join();
    if (typeof value === 'number' && value > START_TIME / 2)
      return `past ${this.#machine.program.timeOffsets.filter((offset) => value + offset <= this.#now).length}`;
    if (!viewer) return String(value);
    if (typeof value === 'number') return String(Math.max(-1, Math.min(MAX_COUNT, Math.ceil(value))));
    return String(value)
      .replace(CLIENT_SUFFIX, (_, owner) => (owner === viewer ? ' own' : ' other'))
      .replace(/\d+/g, '');
  }

  describeRow(row: Fields = {}): string {
    let shape = '';
    for (const column in row) shape += `${column}=${this.#describeValue(row[column])} `;
    return shape;
  }

  /** Lists what a state has apart from its tables: cached rows, work that waits, and the time buckets that have ended. */
  listPending({ world, runs }: State): string[] {
    const { layout, program } = this.#machine;
    const describeEntry = ({ cache, key, isOutdated }: CacheEntry) =>
      `${cache} ${this.describeRow(key)} ${isOutdated}`;
    return [
      ...getContents(world, layout.cached).entries.flatMap(({ value }) =>
        value ? describeEntry(value) : [],
      ),
      ...runs.map(({ value }) => `${value.flow} ${value.next} ${this.describeRow(value.names)}`),
      `${program.bucketEnds.filter((time) => time <= this.#now).length}`,
    ].sort();
  }
}

const listRows = ({ world }: State, table: Part<Fields>) =>
  getContents(world, table).entries.map(({ value }) => value);

export function getStateShape(machine: Machine, state: State, viewer?: Client): string {
  const shaper = new Shaper(machine, state, viewer);
  const tables = [...machine.layout.tables.values()].map((table) =>
    listRows(state, table)
      .map((row) => shaper.describeRow(row))
      .sort(),
  );
  return `${tables.join('|')} ${shaper.listPending(state)}`;
}

/** Returns the statements that these moves ran, with what those read, and the rows that they replaced and left. */
export function getEffect(machine: Machine, before: State, moves: readonly Move[], viewer: Client): Effect {
  const after = moves.at(-1)?.state ?? before;
  const shaper = new Shaper(machine, after, viewer);
  const statements = moves.flatMap(({ events }) => events.filter((event) => event.kind === 'statement'));
  const path = statements.map(
    ({ statement, isFound, values }) =>
      `${statement.line} ${isFound} ${statement.verb === 'select' ? shaper.describeRow(values) : ''}`,
  );
  const changes = [...machine.layout.tables].flatMap(([name, table]) => {
    const [old, current] = [listRows(before, table), listRows(after, table)];
    return [
      ...difference(old, current).map((row) => `${name} had ${shaper.describeRow(row)}`),
      ...difference(current, old).map((row) => `${name} has ${shaper.describeRow(row)}`),
    ];
  });
  return {
    shape: `${uniq(path)} ${uniq(changes).sort()} ${uniq(shaper.listPending(before))}`,
    targets: statements.flatMap(({ statement }) =>
      'table' in statement ? statement.table : statement.verb === 'call' ? statement.name : [],
    ),
    hasWritten: statements.some(
      ({ statement, isFound }) => isFound && statement.verb !== 'select' && statement.verb !== 'if',
    ),
  };
}
