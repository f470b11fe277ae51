/** Puts values, conditions and assignments into words. */

import { formatTruncatedInlineCode, joinWithAnd, joinWithOr } from '@quorum/util';
import { FULL_HASH_LENGTH } from '../notation/ids.ts';
import { isNull, listOperands, listTerms } from '../notation/queries.ts';
import type { Assignment, ComparisonOperator, Condition, Expression } from '../notation/syntax.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import { joinParts, quote } from './sentence.ts';

/** Where a `:name` comes from, as the words around it: "the request’s `seat`" or "the `seat` from step 1". */
export interface Source {
  readonly before: string;
  readonly after?: string;
  /** It was read from any number of rows. */
  readonly isList?: boolean;
}

/** What a flow knows at one point. */
export interface Scope {
  /** The source of every name that no step has replaced. */
  readonly trigger: Source;
  readonly sources: ReadonlyMap<string, Source>;
  /** What `found` and `not found` mean here, as clauses. */
  readonly outcome?: { readonly found: string; readonly notFound: string };
  /** The sentence is about one row, so a column is "its `status`". */
  readonly hasRow?: boolean;
}

const getSource = (name: string, scope: Scope): Source => scope.sources.get(name) ?? scope.trigger;

const LAST_OUTCOME = {
  found: 'its last read, write or call succeeded',
  notFound: 'its last read, write or call found nothing, wrote nothing or was refused',
};

/** Returns what a flow knows where two paths join. */
export function mergeScopes(one: Scope, other: Scope): Scope {
  const sources = [...one.sources.keys(), ...other.sources.keys()].map((name): [string, Source] => {
    const [first, second] = [getSource(name, one), getSource(name, other)];
    return [name, first === second ? first : { before: 'the latest', isList: first.isList || second.isList }];
  });
  return {
    ...one,
    sources: new Map(sources),
    outcome: one.outcome === other.outcome ? one.outcome : LAST_OUTCOME,
  };
}

export const isList = (value: Expression, scope: Scope): boolean =>
  value.kind === 'name' && getSource(value.name, scope).isList === true;

/** Other text goes in code, so that a string can't pass for markup, a link or a mention. */
export const describeString = (text: string): string =>
  /^[a-z\d]*(?:[ _-][a-z\d]+)*$/i.test(text) ? `“${text}”` : formatTruncatedInlineCode(text);

const describeNames = (names: readonly string[], { before, after, isList }: Source) =>
  joinParts(' ', before, joinWithAnd(names.map(quote)), isList && 'values', after);

const isDuration = (value: Expression) => value.kind === 'literal' && value.isDuration === true;

export function describeValue(value: Expression, scope: Scope): string {
  const describeOperand = (operand: Expression) =>
    'left' in operand ? `(${describeValue(operand, scope)})` : describeValue(operand, scope);
  switch (value.kind) {
    case 'name':
      return describeNames([value.name], getSource(value.name, scope));
    case 'column':
      return joinParts(' ', scope.hasRow && 'its', quote(value.name));
    case 'now':
      return 'the current time';
    case 'uuid':
      return 'a new random ID';
    case 'uuidv7':
    case 'snowflake':
      return `a new ${value.kind === 'uuidv7' ? 'UUIDv7' : 'Snowflake ID'} (ordered by this server’s clock, not by commit)`;
    case 'nextval':
      return `the next number of ${value.sequence ? `the sequence ${quote(value.sequence)}` : 'a sequence'} (with gaps, and not in commit order)`;
    case 'random':
      return `a random code of ${value.length} characters`;
    case 'hash':
      return `the ${value.length === FULL_HASH_LENGTH ? '' : `${value.length}-character `}hash of ${joinPhrases(listValues(value.inputs, scope))}`;
    case 'literal':
      if (value.value === null) return 'empty';
      if (typeof value.value === 'string') return describeString(value.value);
      return value.isDuration ? formatSpokenDuration(value.value) : String(value.value);
    case '+':
    case '-': {
      const { kind, left, right } = value;
      if (left.kind === 'now' && isDuration(right))
        return `${describeValue(right, scope)} ${kind === '+' ? 'from now' : 'ago'}`;
      // A chain of additions and subtractions reads from left to right, so it needs no parentheses.
      const start =
        left.kind === '+' || left.kind === '-' ? describeValue(left, scope) : describeOperand(left);
      return `${start} ${kind === '+' ? 'plus' : 'minus'} ${describeOperand(right)}`;
    }
    case '*':
      return `${describeOperand(value.left)} times ${describeOperand(value.right)}`;
    case '/':
      return `${describeOperand(value.left)} divided by ${describeOperand(value.right)}${value.isInteger ? ' (without the remainder)' : ''}`;
    case '%':
      return `the remainder of ${describeValue({ kind: '/', left: value.left, right: value.right }, scope)}`;
    case 'abs':
      return `the absolute value of ${describeOperand(value.left)}`;
    case 'round':
      return `${describeOperand(value.left)} (rounded to ${describeOperand(value.right)} decimal places)`;
    case 'min':
    case 'max':
      return `the ${value.kind === 'min' ? 'lesser' : 'greater'} of ${describeOperand(value.left)} and ${describeOperand(value.right)}`;
    case 'case':
      return `${describeOperand(value.left)} if ${describeCondition(value.condition, scope)}, or else ${describeOperand(value.right)}`;
    case 'coalesce':
      return `${describeOperand(value.left)} (or ${describeOperand(value.right)} if that is empty)`;
    case 'floor': {
      const { left, right } = value;
      const isWhole = right.kind === 'literal' && right.value === 1 && !right.isDuration;
      return `${isWhole ? describeOperand(left) : describeValue({ kind: '/', left, right }, scope)} (rounded down)`;
    }
  }
}

export const describePeriod = (seconds: number): string =>
  `every ${formatSpokenDuration(seconds).replace(/^1 (?=\w+$)/, '')}`;

/** Describes when a message with this delay is due. */
export function describeDelay(
  delay: Expression,
  scope: Scope,
  words = {
    beforeTime: 'to be delivered no earlier than',
    beforeDuration: 'to be delivered after a delay of',
  },
): string {
  if (delay.kind === '-' && delay.right.kind === 'now')
    return `${words.beforeTime} ${describeValue(delay.left, scope)}`;
  const unit = !listTerms([delay]).some(isDuration) && '(in seconds)';
  return joinParts(' ', words.beforeDuration, describeValue(delay, scope), unit);
}

/** Neighboring names with the same source share their words: "the request’s `event` and `seat`". */
export function listValues(values: readonly Expression[], scope: Scope): string[] {
  const phrases: string[] = [];
  let names: string[] = [];
  for (const [index, value] of values.entries()) {
    if (value.kind !== 'name') {
      phrases.push(describeValue(value, scope));
      continue;
    }
    names.push(value.name);
    const source = getSource(value.name, scope);
    const next = values[index + 1];
    if (next?.kind === 'name' && getSource(next.name, scope) === source) continue;
    phrases.push(describeNames(names, source));
    names = [];
  }
  return phrases;
}

/** A comma keeps phrases apart if one of them is itself a list. */
export const joinPhrases = (phrases: readonly string[]): string =>
  phrases.length === 2 && phrases.some((phrase) => phrase.includes(' and '))
    ? phrases.join(', and ')
    : joinWithAnd(phrases);

const COMPARISONS: Record<ComparisonOperator, { amount: string; time?: string; now?: string }> = {
  '=': { amount: 'is' },
  '!=': { amount: 'is not' },
  '<': { amount: 'is less than', time: 'is earlier than', now: 'is in the past' },
  '<=': { amount: 'is at most', time: 'is no later than', now: 'is now or in the past' },
  '>': { amount: 'is greater than', time: 'is later than', now: 'is in the future' },
  '>=': { amount: 'is at least', time: 'is no earlier than', now: 'is now or in the future' },
};

function describeComparison(comparison: Extract<Condition, { kind: 'comparison' }>, scope: Scope): string {
  const { left, operator, right, isIn, isNotIn } = comparison;
  const subject = describeValue(left, scope);
  const values = joinWithOr(right.map((value) => describeValue(value, scope)));
  const isAmong = right.some((value) => isList(value, scope) || ((isIn || isNotIn) && value.kind === 'name'));
  if (operator === '=' && isAmong) return `${subject} is among ${values}`;
  if (operator === '!=' && (isAmong || right.length > 1)) return `${subject} is not among ${values}`;
  const { amount, time = amount, now } = COMPARISONS[operator];
  if (now && right[0]?.kind === 'now') return `${subject} ${now}`;
  const isAboutTime = listTerms(listOperands(comparison)).some(({ kind }) => kind === 'now');
  return `${subject} ${isAboutTime ? time : amount} ${values}`;
}

export function describeCondition(condition: Condition, scope: Scope): string {
  switch (condition.kind) {
    case 'found': {
      if (condition.refusedBy)
        return `that was because a row has the same ${joinWithAnd(condition.refusedBy.map(quote))}`;
      const { found = 'something was found', notFound = 'nothing was found' } = scope.outcome ?? {};
      return condition.isNegated ? notFound : found;
    }
    case 'null':
      return `${describeValue(condition.value, scope)} is ${condition.isNegated ? 'not empty' : 'empty'}`;
    case 'comparison':
      return describeComparison(condition, scope);
    case 'and':
    case 'or':
      return condition.operands
        .map((operand) =>
          'operands' in operand && condition.operands.length > 1
            ? `(${describeCondition(operand, scope)})`
            : describeCondition(operand, scope),
        )
        .join(` ${condition.kind} `);
  }
}

export const isNamesake = ({ column, value }: Assignment) => value.kind === 'name' && value.name === column;

/** Describes the values of a new row, as what follows "with". */
export function describeRow(values: readonly Assignment[], scope: Scope): string {
  const namesakes = values.filter(isNamesake).map(({ value }) => value);
  const others = values
    .filter((one) => !isNamesake(one))
    .map(
      ({ column, value }) =>
        `${quote(column)} ${isNull(value) ? 'left empty' : `set to ${describeValue(value, scope)}`}`,
    );
  return joinParts(', and with ', joinPhrases(listValues(namesakes, scope)), joinPhrases(others));
}

/** Describes a change to a column, as a verb in its base form and the words after it. */
export function describeChange({ column, value }: Assignment, scope: Scope): [verb: string, rest: string] {
  const describe = (part: Expression) => describeValue(part, { ...scope, hasRow: true });
  if (isNull(value)) return ['clear', quote(column)];
  if (
    (value.kind === '+' || value.kind === '-') &&
    value.left.kind === 'column' &&
    value.left.name === column
  )
    return value.kind === '+'
      ? ['add', `${describe(value.right)} to ${quote(column)}`]
      : ['subtract', `${describe(value.right)} from ${quote(column)}`];
  return ['set', `${quote(column)} to ${describe(value)}`];
}

/** Describes changes to a row, as a predicate: "adds 1 to `n` and sets `status` to “held”". */
export const describeChanges = (values: readonly Assignment[], scope: Scope): string =>
  joinPhrases(values.map((one) => describeChange(one, scope)).map(([verb, rest]) => `${verb}s ${rest}`));
