/** What the statements of a flow have in common while they are read. */

import { union } from 'es-toolkit';
import type { Line } from '../lines.ts';
import type { Condition, Output } from '../syntax.ts';
import { isWord, type Token } from '../tokens.ts';

/**
 * What `FOUND` refers to. A subquery runs as a step of its own, so it replaces an outcome that SQL would have kept, which
 * is then `lost`. If a statement became several, a condition stands for its outcome.
 */
export type Outcome = 'statement' | 'call' | 'lost' | Condition;

/** Finds the columns that lines read as `record.column`, and adds them to `fields` by record. */
export function findFields(
  lines: readonly Line[],
  fields = new Map<string, string[]>(),
): Map<string, string[]> {
  for (const { tokens, block } of lines) {
    for (const [index, { value }] of tokens.entries()) {
      const column = isWord(tokens[index + 1], '.') && tokens[index + 2]?.value;
      if (column) fields.set(value, union(fields.get(value) ?? [], [column]));
    }
    findFields(block, fields);
  }
  return fields;
}

const listWords = (lines: readonly Line[]): string[] =>
  lines.flatMap(({ tokens, block }) => [...tokens.map(({ value }) => value), ...listWords(block)]);

export class FlowScope {
  /** The columns that the flow reads from each record, above or below the statement in progress. */
  readonly fields: ReadonlyMap<string, readonly string[]>;
  outcome: Outcome = 'statement';
  /** For each record, the prefix that turns `record.column` into a name. */
  readonly records = new Map<string, string>();
  /** The variables that have been declared or given a value, with the types of those that have one. */
  readonly variables = new Map<string, string | undefined>();
  readonly #namesWithColon = new Set<string>();
  /** The flow's own words, and the names that have been created. */
  readonly #takenNames: Set<string>;

  constructor(lines: readonly Line[]) {
    this.fields = findFields(lines);
    this.#takenNames = new Set(listWords(lines));
  }

  /** Records whether a variable that is about to get a value is written with its colon. */
  noteSpelling(token: Token | undefined): void {
    if (token?.kind === 'name') this.#namesWithColon.add(token.value);
  }

  /** Returns what a result needs to give this variable its value. */
  assign(name: string): Pick<Output, 'name' | 'isVariable' | 'type' | 'spelling'> {
    const type = this.variables.get(name);
    this.variables.set(name, type);
    const spelling = this.#namesWithColon.delete(name) ? 'colon' : 'bare';
    return { name, isVariable: true, spelling, ...(type && { type }) };
  }

  /** Creates a name for a value that one step passes to the next, such as `result_12` on line 12. */
  createName(stem: string, line: number): string {
    let name = `${stem}_${line}`;
    for (let count = 2; this.#takenNames.has(name); count++) name = `${stem}_${line}_${count}`;
    this.#takenNames.add(name);
    return name;
  }
}
