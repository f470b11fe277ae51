/** Presents one line of a design as a form whose slots are menus. Every choice leads to a line that parses. */

import { isEqual, memoize, minBy, range, uniq, uniqBy } from 'es-toolkit';
import { findContract } from '../catalog/contracts.ts';
import { listCandidates } from '../notation/complete.ts';
import { splitIntoLines } from '../notation/lines.ts';
import { findEnclosingFlow, listColumns } from '../notation/names.ts';
import { findLease, flattenStatements } from '../notation/queries.ts';
import {
  CACHE_TYPES,
  COMPARISON_OPERATORS,
  type FlowDesign,
  RETRY_STATUS,
  TABLE_TYPES,
} from '../notation/syntax.ts';
import type { Slot } from '../notation/token-reader.ts';
import { WORKFLOW_FORMS } from '../notation/workflows.ts';
import type { Brief } from '../problem/brief.ts';
import { listBranchOpenings } from './branch-openings.ts';
import type { Entry } from './entries.ts';
import { describePart, type PartDescription } from './part-descriptions.ts';
import {
  findExpectation,
  formatPhrases,
  isComplete,
  isStatement,
  listKeywords,
  type Phrase,
  splitIntoPhrases,
} from './phrases.ts';

/** Where the line is, which decides the names that it can use. */
export interface FormContext {
  readonly brief: Brief;
  readonly design: FlowDesign;
  /** The number of the line, or of the one before which it will be inserted. */
  readonly line: number;
  /** The branches that the line's call has in rows of their own, and so can't get again. */
  readonly branches?: readonly Entry[];
}

export interface FormField extends Phrase {
  /** What can take its place, including itself. */
  readonly options: readonly Phrase[];
  /** The kinds of value that can be typed here, because the learner may make up one that no menu has. */
  readonly typedSlots: readonly Slot[];
}

/** An optional part of a line that can be added or removed. */
export interface FormPart extends PartDescription {
  /** How many phrases come before the part. */
  readonly position: number;
  /** The last word or value before the part. It is absent if the part ends the line. */
  readonly after?: string;
  /** The whole line once the part is added or removed. */
  readonly result: string;
}

/** These let a learner finish a design without inventing a name or a number. */
const SUGGESTIONS: Partial<Record<Slot, readonly string[]>> = {
  'a column': ['status', 'n', 'expires'],
  'a queue': ['jobs'],
  "a 'string'": ["'new'", "'pending'", "'done'", "'canceled'"],
  'a number': [1, 0, 2, 3, 4, 5, 8, 10, 16, 30, 32, 64, 100, 128, 500, 1000].map(String),
};
const TYPED_SLOTS: readonly Slot[] = ['a new name', 'a column', 'a queue', "a 'string'", 'a number'];
/** Where the grammar requires one of several keywords, the first of these that it accepts is the default. */
const DEFAULT_KEYWORDS = ['=', 'min', 'nothing', 'vcpus', 'return'];
const VALUE_KEYWORDS = [
  'now',
  'uuid ( )',
  'uuidv7 ( )',
  'snowflake ( )',
  'nextval ( )',
  'random ( 7 )',
  'null',
  'true',
  'false',
];
const TABLE_VERBS = ['insert', 'update', 'delete', 'select'];
const SIGNS = ['+', '-'];
const SEPARATORS = [',', ';', 'and', 'or'];
/** By the phrase before a list, the separators that can follow its first item. */
const LIST_SEPARATORS: Readonly<Partial<Record<string, readonly string[]>>> = {
  '(': [',', 'and', 'or'],
  select: [','],
  set: [','],
  returning: [','],
  return: [','],
  where: ['and', 'or'],
  if: ['and', 'or'],
  else: [';'],
  ':': [';'],
  ';': [';'],
};
const OPERATORS: readonly string[] = [...COMPARISON_OPERATORS, 'in', 'not in', 'is'];
/** The longest clause, an `update` in an exit, needs fewer defaults than this. */
const MAX_DEFAULTS = 12;

const startsBranch = (phrase: Phrase | undefined) => phrase?.text === 'else' || phrase?.text === 'on timeout';

/** Counts the phrases before the next branch. An edit stays within them, so that it leaves other branches alone. */
function countUntilBranch(phrases: readonly Phrase[]): number {
  const index = phrases.findIndex(startsBranch);
  return index === -1 ? phrases.length : index;
}

function isBalanced(phrases: readonly Phrase[]): boolean {
  let depth = 0;
  for (const { text } of phrases) {
    depth += Number(text === '(') - Number(text === ')');
    if (depth < 0) return false;
  }
  return depth === 0;
}

export class LineForm {
  readonly #context: FormContext;
  readonly #phrases: readonly Phrase[];
  /** A line keeps its first word, and a component the colon after its name. */
  readonly #fixedCount: number;
  readonly #listCandidates: (lineText: string) => ReturnType<typeof listCandidates>;
  /** The strings that the design has already. */
  readonly #strings: readonly string[];
  /** The keywords of the context's `branches`. */
  readonly #takenKeywords: readonly string[];

  constructor(context: FormContext, line: string) {
    this.#context = context;
    this.#phrases = splitIntoPhrases(line);
    this.#fixedCount = this.#phrases[1]?.text === ':' ? 2 : 1;
    this.#listCandidates = memoize((lineText) =>
      listCandidates(context.brief, context.design, context.line, lineText),
    );
    this.#strings = JSON.stringify(context.design.flows).match(/'[\w ]*'/g) ?? [];
    this.#takenKeywords = (context.branches ?? [])
      .flatMap(({ text }) => splitIntoLines(text))
      .flatMap(({ tokens }) => listBranchOpenings(tokens).map(({ keyword }) => keyword));
  }

  /** A line with a syntax error can be edited only as text. */
  get isValid(): boolean {
    return isComplete(this.#phrases);
  }

  /** Returns a draft with defaults for whatever it still needs. They would change the meaning of an existing line. */
  complete(): string {
    return formatPhrases(this.#join(this.#phrases, []) ?? this.#phrases);
  }

  listFields(): FormField[] {
    return this.#phrases.map((phrase, index) => {
      const [head, tail] = [this.#phrases.slice(0, index), this.#phrases.slice(index + 1)];
      // A table can't do without its key.
      if (index < this.#fixedCount || (phrase.text === 'key' && !phrase.slot) || startsBranch(phrase))
        return { ...phrase, options: [phrase], typedSlots: phrase.slot ? [phrase.slot] : [] };
      const startsClause = this.#startsClause(index);
      const isAlternative = (option: Phrase) => {
        if (startsBranch(option)) return false;
        const expected = findExpectation([...head, option]);
        // `or` is an alternative to `and`, but a different clause is not, and neither is a size that is out of range.
        if (
          startsClause &&
          !isEqual(listKeywords(expected), listKeywords(findExpectation([...head, phrase])))
        )
          return false;
        const mustFit = startsClause || (phrase.slot === 'a number' && option.slot === 'a number');
        return mustFit ? isComplete([...head, option, ...tail]) : expected !== undefined;
      };
      // A constant is no key. A random one is a mistake that the judge can show.
      const isKey = head.at(-1)?.text === 'idempotency key';
      const options = this.#listOptions(head).filter(
        ({ text, slot }) => !isKey || slot === 'a :name' || text === 'uuid ( )' || text === '(',
      );
      return {
        ...phrase,
        options: uniqBy([...options.filter(isAlternative), phrase], ({ text }) => text),
        typedSlots: TYPED_SLOTS.filter(
          (slot) =>
            !startsClause &&
            !isKey &&
            findExpectation(head)?.slots.includes(slot) &&
            (slot !== 'a column' || options.some((option) => option.slot === slot)),
        ),
      };
    });
  }

  /** Returns the line with one phrase replaced and as much of the rest as still fits, or undefined if it can't go there. */
  replace(index: number, phrase: Phrase): string | undefined {
    const [head, tail] = [this.#phrases.slice(0, index), this.#phrases.slice(index + 1)];
    const joined = this.#join([...head, phrase], tail, {
      maxDropped: countUntilBranch(tail),
      // A step that takes the place of a `return` is followed by the same one.
      addsReply: this.#phrases[index]?.text !== 'return',
    });
    return joined && formatPhrases(joined);
  }

  listAdditions(): FormPart[] {
    const parts = range(this.#fixedCount, this.#phrases.length + 1).flatMap((index) => {
      const [head, tail] = [this.#phrases.slice(0, index), this.#phrases.slice(index)];
      return this.#listOpenings(head, tail[0]).flatMap((opening) => {
        const joined = this.#join([...head, ...opening], tail);
        return joined
          ? this.#describePart(head, joined.slice(index, joined.length - tail.length), tail, joined)
          : [];
      });
    });
    return uniqBy(parts, ({ result }) => result);
  }

  listRemovals(): FormPart[] {
    const phrases = this.#phrases;
    const parts = range(this.#fixedCount, phrases.length).flatMap((start) => {
      // Cutting from one parenthesis to another can leave a line that parses, but it merges two clauses.
      if (['(', ')'].includes(phrases[start]?.text ?? '')) return [];
      const head = phrases.slice(0, start);
      // A part either starts with the keyword of its clause, or is the first item of a list, with its separator.
      const startsClause = this.#startsClause(start);
      const separators = LIST_SEPARATORS[head.at(-1)?.text ?? ''] ?? [];
      const last = start + 1 + countUntilBranch(phrases.slice(start + 1));
      const canEndAt = (end: number) =>
        startsClause
          ? end === last || (!startsBranch(phrases[start]) && this.#startsClause(end))
          : separators.includes(phrases[end - 1]?.text ?? '');
      const end = range(start + 1, last + 1).find(
        (one) =>
          canEndAt(one) &&
          isBalanced(phrases.slice(start, one)) &&
          isComplete([...head, ...phrases.slice(one)]),
      );
      return end
        ? this.#describePart(head, phrases.slice(start, end), phrases.slice(end), [
            ...head,
            ...phrases.slice(end),
          ])
        : [];
    });
    return uniqBy(parts, ({ result }) => result);
  }

  #describePart(
    head: readonly Phrase[],
    part: readonly Phrase[],
    tail: readonly Phrase[],
    result: readonly Phrase[],
  ): FormPart {
    return {
      ...describePart(
        formatPhrases(part),
        head.flatMap(({ text, slot }) => (slot ? [] : text)),
      ),
      position: head.length,
      after: tail.some(({ text }) => text !== ':')
        ? formatPhrases(head.filter(({ text }) => /\w/.test(text)).slice(-1))
        : undefined,
      result: formatPhrases(result),
    };
  }

  /** Whether a phrase follows something that is whole, as `where`, `else`, a comma and a closing parenthesis do. */
  #startsClause(index: number): boolean {
    const [previous, phrase] = [this.#phrases[index - 1], this.#phrases[index]];
    if (!phrase || phrase.slot || OPERATORS.includes(phrase.text)) return false;
    if (phrase.text === ':' && previous?.text === 'on timeout') return false;
    if (startsBranch(phrase) || [...SEPARATORS, ')', ':'].includes(phrase.text)) return true;
    const head = this.#phrases.slice(0, index);
    if (['(', ',', ';', ':', 'else', 'return', 'on conflict do'].includes(previous?.text ?? '')) return false;
    return findExpectation(head)?.slots.length === 0 && (previous?.slot !== 'a number' || isComplete(head));
  }

  /** Lists the ways in which an optional part can begin after `head`. A list grows only at its end. */
  #listOpenings(head: readonly Phrase[], next: Phrase | undefined): Phrase[][] {
    // Nothing can come between the two terms of a sum.
    if (SIGNS.includes(next?.text ?? '')) return [];
    // A word before an operation would turn its name into that of a queue or a table.
    if (next?.slot === 'an operation') return [];
    const [beforeLast, last] = head.slice(-2);
    const expected = findExpectation(head);
    const wantsValue = expected?.slots.some((slot) => slot === 'a column' || slot === 'a number');
    const isOpening = ({ text, slot }: Phrase) => {
      if (slot) return slot === 'a reply' && !next?.slot;
      if (this.#takenKeywords.includes(text)) return false;
      if (text === 'on timeout') return !next;
      if (wantsValue || last?.text === ',' || text === next?.text || OPERATORS.includes(text)) return false;
      if (SIGNS.includes(text)) return last?.slot !== "a 'string'" && !OPERATORS.includes(next?.text ?? '');
      // What remains of the rare keywords are units, and a number needs one only when it is added to a time.
      return expected?.keywords.includes(text) || SIGNS.includes(beforeLast?.text ?? '');
    };
    const isNew = ({ text, slot }: Phrase) =>
      slot === 'a column' || slot === 'a number' || text === 'index' || text === 'unique' || !this.#has(text);
    return this.#listOptions(head)
      .filter(isOpening)
      .flatMap((option) => {
        if (option.text !== ',') return [[option]];
        const start = [...head, option];
        const items = this.#listOptions(start).filter(isNew);
        return uniqBy(items, ({ text, slot }) => slot ?? text).flatMap((item) => {
          if (VALUE_KEYWORDS.includes(item.text) || (item.text === '1' && !item.slot)) return [];
          if (item.slot === 'a column') return [[option, this.#chooseDefault(start, 'a column') ?? item]];
          if (item.slot !== 'a number') return [[option, item]];
          // Each size of a component is a part of its own, and 4 is in the range of them all.
          const count = { ...item, text: '4' };
          return (findExpectation([...start, count])?.keywords ?? [])
            .filter((text) => text !== ',' && !this.#has(text) && !this.#has(text.slice(0, -1)))
            .map((text) => [option, count, { text }]);
        });
      });
  }

  /** Whether a transaction begins above this line in its flow, so that the line may be part of it. */
  #followsTransaction(): boolean {
    const { design, line } = this.#context;
    return flattenStatements(findEnclosingFlow(design, line)?.statements ?? []).some(
      (one) => one.verb === 'transaction' && one.line < line,
    );
  }

  #has(text: string): boolean {
    return this.#phrases.some((phrase) => phrase.text === text);
  }

  /** Whether the last table that is named is in a store whose reads choose their consistency, and not a replica. */
  #hasEventualReads(head: readonly Phrase[]): boolean {
    const table = head.findLast(({ slot }) => slot === 'a table')?.text ?? '';
    return findContract(this.#context.design, table)?.eventualReads !== undefined;
  }

  #listOptions(head: readonly Phrase[]): Phrase[] {
    const expected = findExpectation(head);
    const keywords = listKeywords(expected).filter(
      (text) =>
        (!text.endsWith('found') || head[0]?.text === 'if') &&
        (!/^(, )?consistent$/.test(text) || this.#hasEventualReads(head)) &&
        (text !== 'on replica' || !this.#hasEventualReads(head)) &&
        (!TABLE_VERBS.includes(text) || this.#context.design.tables.length > 0) &&
        (text !== 'call' || Object.keys(this.#context.brief.calls).length > 0) &&
        (text !== 'run' || this.#context.design.namedSteps.length > 0) &&
        (!['commit', 'rollback'].includes(text) || this.#followsTransaction()) &&
        // The statements of workflows are written in the text editor, which keeps the menu of an exit short.
        !(Object.hasOwn(WORKFLOW_FORMS, text) && isStatement(head)),
    );
    return [
      ...uniq(expected?.slots ?? []).flatMap((slot) =>
        this.#listValues(head, slot).map((text) => ({ text, slot })),
      ),
      ...keywords.map((text) => ({ text })),
    ];
  }

  #listValues(head: readonly Phrase[], slot: Slot): string[] {
    const { design, line } = this.#context;
    // The candidates depend only on the kind of line and on its tables, so most slots share them.
    const tables = [...head, ...this.#phrases].flatMap((one) => (one.slot === 'a table' ? one.text : []));
    const candidates = this.#listCandidates(
      [isStatement(head) ? ' ' : head[0]?.text, ...uniq(tables)].join(' '),
    );
    const known = candidates[slot]?.[1] ?? [];
    const suggested = SUGGESTIONS[slot] ?? [];
    if (slot === 'a component') {
      const kind = head[0]?.text;
      const types: readonly string[] =
        kind === 'table' ? TABLE_TYPES : kind === 'cache' ? CACHE_TYPES : ['service'];
      const declared = design.components.filter(({ type }) => types.includes(type)).map(({ name }) => name);
      return uniq([...declared, ...types.filter((type) => type !== 'service')]);
    }
    if (slot === "a 'string'") return uniq([...this.#strings, ...suggested]);
    const flow = slot === 'a table' && isStatement(head) ? findEnclosingFlow(design, line) : undefined;
    if (flow && findLease(flow)) return [...known, 'leases'];
    if (slot !== 'a column') return uniq([...known, ...suggested]);
    const verb = head.findLast(({ text }) => ['return', 'if', 'call', ...TABLE_VERBS].includes(text));
    if (verb && ['return', 'if', 'call'].includes(verb.text)) return [];
    // Writing a column creates it, so any name that the flow knows can become one.
    const names = (candidates['a :name']?.[1] ?? []).map((name) => name.slice(1));
    return uniq([...known, ...suggested, ...names]);
  }

  #chooseDefault(head: readonly Phrase[], onlySlot?: Slot): Phrase | undefined {
    const options = this.#listOptions(head).filter(({ slot }) => !onlySlot || slot === onlySlot);
    const previous = head.at(-1)?.text ?? '';
    const findUnused = (slot: Slot) =>
      options.find(
        (option) => option.slot === slot && !this.#has(option.text) && !this.#has(`:${option.text}`),
      );
    if (SIGNS.includes(previous)) return { text: '1', slot: 'a number' };
    if (previous === 'split' || previous === 'newest') return { text: '8', slot: 'a number' };
    if (previous === 'starts with') return { text: '(' };
    // A further condition is usually about the row's state.
    const condition = this.#phrases.slice(this.#phrases.findLastIndex(({ text }) => text === 'where') + 1);
    if ((previous === 'and' || previous === 'or') && !condition.some(({ text }) => text === 'status')) {
      const table = head.findLast(({ slot }) => slot === 'a table')?.text ?? '';
      const status = options.find(({ text }) => text === 'status');
      if (status && listColumns(this.#context.design, table).includes('status')) return status;
    }
    if (OPERATORS.includes(previous)) {
      const column = head.at(-2)?.text;
      const slot = column === 'status' ? "a 'string'" : column === 'n' ? 'a number' : 'a :name';
      const value =
        options.find(({ text }) => text === `:${column}`) ?? options.find((one) => one.slot === slot);
      if (value) return value;
    }
    const { slots = [], keywords = [] } = findExpectation(head) ?? {};
    if (slots.includes('a new name')) return { text: 'result', slot: 'a new name' };
    return (
      findUnused('a column') ??
      options.find(({ slot }) => slot === 'a column') ??
      options.find(({ slot }) => slot) ??
      options.find(({ text }) => DEFAULT_KEYWORDS.includes(text) && keywords.includes(text)) ??
      // The parser tries the optional keywords first, so the last one is the one that it requires. Only
      // `on timeout` comes later still, after the `;` that leads to the `return` of an `else`.
      options.findLast(({ text }) => keywords.includes(text) && text !== 'on timeout')
    );
  }

  /** Joins two pieces into a line that parses, by putting defaults between them and dropping the start of `tail`. */
  #join(
    start: readonly Phrase[],
    tail: readonly Phrase[],
    { maxDropped = 0, addsReply = true } = {},
  ): Phrase[] | undefined {
    const lines: { head: Phrase[]; kept: Phrase[]; cost: number }[] = [];
    const head = [...start];
    for (let added = 0; added <= MAX_DEFAULTS; added++) {
      const dropped = range(maxDropped + 1).find((count) => isComplete([...head, ...tail.slice(count)]));
      if (dropped !== undefined)
        lines.push({ head: [...head], kept: tail.slice(dropped), cost: added + 3 * dropped });
      const next = dropped === 0 || isComplete(head) ? undefined : this.#chooseDefault(head);
      if (!next) break;
      head.push(next);
    }
    const best = minBy(lines, ({ cost }) => cost);
    if (!best) return undefined;
    const isBare = best.head.at(-1)?.text === 'return' && countUntilBranch(best.kept) === 0;
    const reply = addsReply && isBare ? this.#chooseReply(best.head) : undefined;
    return [...best.head, ...(reply ? [{ text: reply, slot: 'a reply' } as const] : []), ...best.kept];
  }

  /** A new exit from a request or a timeout names its reply, so that there is a menu to change it with. */
  #chooseReply(head: readonly Phrase[]): string | undefined {
    const { brief, design, line } = this.#context;
    const flow = findEnclosingFlow(design, line);
    // Neither success nor a refusal is known after a timeout.
    if (head.findLast(startsBranch)?.text === 'on timeout' && !flow?.workflow) return RETRY_STATUS;
    if (flow?.trigger.kind !== 'operation') return undefined;
    return brief.operations[flow.trigger.operation]?.refusals?.[0] ?? 'ok';
  }
}
