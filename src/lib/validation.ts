/** Words what a schema refuses, so that nobody is shown zod's own messages. */
import { formatCountWithNoun, formatThousands, truncate } from '@quorum/util';
import { uniq } from 'es-toolkit/array';
import { lowerCase } from 'es-toolkit/string';
import type * as z from 'zod';

type RawIssue = z.core.$ZodRawIssue;
type SizeIssue = Extract<RawIssue, { code: 'too_big' | 'too_small' }>;

const MAX_LISTED_VALUES = 25;
const MAX_LISTED_PROBLEMS = 10;
const MAX_NAME_LENGTH = 60;

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  tuple: 'a list',
  object: 'an object',
  record: 'an object',
};
const SIZE_UNITS: Readonly<Record<string, string>> = { string: 'character', array: 'item' };

const getLimit = (issue: SizeIssue): number =>
  Number(issue.code === 'too_big' ? issue.maximum : issue.minimum);

const formatNames = (names: readonly string[]): string =>
  names
    .slice(0, MAX_LISTED_VALUES)
    .map((name) => `\`${truncate(name, MAX_NAME_LENGTH)}\``)
    .join(', ');

function describeChoices(values: readonly unknown[]): string {
  const listed = values.slice(0, MAX_LISTED_VALUES).map(String).join(', ');
  const others = values.length - MAX_LISTED_VALUES;
  return `${values.length > 1 ? 'one of ' : ''}${listed}${others > 0 ? ` and ${others} more` : ''}`;
}

function describeBound(issue: SizeIssue): string {
  const limit = getLimit(issue);
  const unit = SIZE_UNITS[issue.origin];
  const [inclusive, exclusive] =
    issue.code === 'too_big' ? ['at most', 'less than'] : ['at least', 'more than'];
  const relation = issue.exact ? 'exactly' : issue.inclusive === false ? exclusive : inclusive;
  if (unit) return `${TYPE_NAMES[issue.origin]} of ${relation} ${formatCountWithNoun(limit, unit)}`;
  return `${relation} ${Number.isInteger(limit) ? formatThousands(limit) : limit}`;
}

/**
 * Says what a value must be, in words that follow “must be”. A message that the schema gives itself takes precedence.
 *
 * @example
 * z.int().max(9).safeParse(10, { error: describeExpectedValue }).error.issues[0].message; // 'at most 9'
 */
export function describeExpectedValue(issue: RawIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return TYPE_NAMES[issue.expected] ?? `a ${issue.expected}`;
    case 'too_big':
    case 'too_small':
      return describeBound(issue);
    case 'invalid_value':
      return describeChoices(issue.values);
    case 'not_multiple_of':
      return `a multiple of ${issue.divisor}`;
    case 'invalid_format':
      return issue.format === 'regex' ? `text that matches \`${issue.pattern}\`` : `a valid ${issue.format}`;
    case 'unrecognized_keys':
      return `written without ${formatNames(issue.keys)}, which it doesn’t take`;
    case 'invalid_key':
      return 'named differently';
    case 'invalid_union': {
      if ('options' in issue && Array.isArray(issue.options)) return describeChoices(issue.options);
      const reasons = issue.errors.flatMap(([first]) =>
        first?.path.length === 0 ? describeExpectedValue(first as RawIssue) : [],
      );
      return reasons.length > 0 && reasons.length === issue.errors.length
        ? uniq(reasons).join(' or ')
        : 'in one of the accepted forms';
    }
    default:
      return 'a valid value';
  }
}

function describeSizeProblem(issue: SizeIssue, unit: string): string {
  const limit = formatCountWithNoun(getLimit(issue), unit);
  const { length } = issue.input as string | readonly unknown[];
  const actual = formatThousands(length);
  if (issue.code === 'too_big')
    return `can have up to ${limit}, but it has ${actual}. Please ${unit === 'character' ? 'shorten it' : 'remove some'}.`;
  return length === 0
    ? 'can’t be empty. Please fill it in.'
    : `needs at least ${limit}, but it has ${actual}. Please add more.`;
}

/** Says what is wrong with a value and what to do, in words that follow its name. */
export function describeInvalidValue(issue: RawIssue): string {
  if (issue.code === 'unrecognized_keys') {
    const { shape = {} } = (issue.inst ?? {}) as Partial<z.ZodObject>;
    return `can’t include ${formatNames(issue.keys)}. It takes ${formatNames(Object.keys(shape)) || 'nothing'}.`;
  }
  if (issue.code === 'too_big' || issue.code === 'too_small') {
    const unit = SIZE_UNITS[issue.origin];
    if (unit && !issue.exact) return describeSizeProblem(issue, unit);
  }
  const expectation = `must be ${describeExpectedValue(issue)}.`;
  return issue.input === undefined ? `is missing. It ${expectation}` : expectation;
}

type Path = readonly PropertyKey[];

/** Names a value by its exact path, for a caller that has to write it. */
export const nameByPath = (path: Path): string =>
  path.length === 0 ? 'The input' : formatNames([path.map(String).join('.')]);

/** Names a value in ordinary words, such as “The hours per week”, for someone who has filled in a page. */
export function nameInWords(path: Path): string {
  const key = path.findLast((part) => typeof part === 'string');
  return `The ${truncate(lowerCase(key ?? ''), MAX_NAME_LENGTH) || 'input'}`;
}

/**
 * Validates a request's input. `problem` has a line for each value that was refused.
 * A schema's own message is either a whole sentence or the words that follow the value's name.
 *
 * @example
 * validateInput(z.object({ text: z.string().max(3) }), { text: 'four' }, nameInWords).problem;
 * // 'The text can have up to 3 characters, but it has 4. Please shorten it.'
 */
export function validateInput<Schema extends z.ZodType>(
  schema: Schema,
  input: unknown,
  nameValue: (path: Path) => string,
):
  | { readonly data: z.output<Schema>; readonly problem?: never }
  | { readonly data?: never; readonly problem: string } {
  const parsed = schema.safeParse(input, { error: describeInvalidValue });
  if (parsed.success) return { data: parsed.data };
  const sentences = parsed.error.issues
    .slice(0, MAX_LISTED_PROBLEMS)
    .map(({ path, message }) => (/^\p{Lu}/u.test(message) ? message : `${nameValue(path)} ${message}`));
  return { problem: uniq(sentences).join('\n') };
}
