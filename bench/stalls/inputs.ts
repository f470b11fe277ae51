/** Texts that are costly for Quorum's own parsers, matchers and searches. Each can be built at any length. */

export interface CostlyInput {
  readonly name: string;
  /** Returns a text of at most `length` characters. */
  build(length: number): string;
}

type Unit = string | ((index: number) => string);

/** Repeats a unit as often as it fits between a prefix and a suffix. */
function repeat(name: string, unit: Unit, prefix = '', suffix = ''): CostlyInput {
  return {
    name,
    build(length) {
      const body = repeatUnit(unit, Math.max(0, length - prefix.length - suffix.length));
      return [prefix, body, suffix].join('').slice(0, length);
    },
  };
}

/**
 * With `+=`, V8 would keep an object for each unit, which is 16 MB for a 500 kB file. No adapter delivers such a string,
 * but the time to flatten and collect it would count against the bot.
 */
function repeatUnit(unit: Unit, maxLength: number): string {
  if (typeof unit === 'string') return unit.repeat(Math.floor(maxLength / unit.length));
  const parts: string[] = [];
  let length = 0;
  for (let i = 0; ; i++) {
    const next = unit(i);
    length += next.length;
    if (length > maxLength) return parts.join('');
    parts.push(next);
  }
}

/** The design parser refuses a line of over 2,000 characters unread, so these lines stay just under that. */
const repeatLines = (name: string, prefix: string, unit: string): CostlyInput =>
  repeat(name, (i) => (i % Math.floor(1900 / unit.length) === 0 ? `\n${prefix}` : '') + unit, CLIENT_LINES);

const CLIENT_LINES = 'users: client, 10/s\napi: service\nusers -> api\n';
const TERMS = 'cache queue shard leader quorum replica latency write read partition retry lock log'.split(
  ' ',
);
const getTerm = (index: number): string => TERMS[index % TERMS.length] ?? '';
/** Returns a different word for each index, so that no cache helps. */
const inventWord = (index: number): string =>
  `repl${(index * 7919).toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'.charAt(Number(digit)))}`;

/** A long run that almost matches makes a regular expression backtrack, or start over at every position. */
const RUNS = [
  repeat('one word', 'a', '', '!'),
  repeat('digits', '1', '', 'x!'),
  repeat('spaces', ' ', 'a', 'b'),
  repeat('line breaks', '\n', 'a', 'b'),
  repeat('opening quotes', '“'),
  repeat('opening brackets', '[(', '', 'a'),
  repeat('punctuation', '.,-', 'a', 'a'),
  repeat('colons', ':', 'a', '\nb'),
  repeat('accents', 'é\u0301ﬃ'),
];

const PROSE = [
  repeat('terms', (i) => `${getTerm(i)} `),
  repeat('misspelled words', (i) => `${inventWord(i)} `),
  repeat('short sentences', (i) => `I ${getTerm(i)} the ${getTerm(i * 5 + 1)}. `),
  repeat('questions', (i) => `How many ${getTerm(i)} ${inventWord(i)}? `),
  repeat('denials', (i) => `not ${getTerm(i)} or `),
  repeat('numbers', (i) => `${i + 1}, `),
  repeat('quantities', (i) => `${i + 1}k ${getTerm(i)}s/s * ${i + 2} KB = `),
  repeat('number words', 'one hundred '),
  repeat('settings', (i) => `nodes=${i} `),
  repeat('dates', (i) => `2027-01-${10 + (i % 19)}..2027-12-31, `),
];

const DESIGNS = [
  repeatLines('bare numbers', 'api: service', ', 1'),
  repeatLines('unknown settings', 'api: service, ', 'max 1 per '),
  repeatLines('long chains', 'users', ' -> api'),
  repeat('unknown lines', (i) => `${inventWord(i)}: servise, 2 instanses\n`, CLIENT_LINES),
  repeat('many calls', (i) => `s${i % 90} -> s${(i % 90) + 1 + (i % 7)}\n`, `${CLIENT_LINES}api -> s0\n`),
  repeat('many SLOs', (i) => `p99 < ${i + 1} ms\n`, CLIENT_LINES),
  repeat(
    'a large flowchart',
    (i) => `n${i % 60}[Service ${i % 60}] --> n${(i * 7) % 61}\n`,
    'flowchart LR\n',
  ),
  repeat('code blocks', (i) => `\`\`\`\na${i}: service${', 1'.repeat(40)}\n\`\`\`\n`),
];

export const COSTLY_INPUTS: readonly CostlyInput[] = [...RUNS, ...PROSE, ...DESIGNS];

/** The only input for a target that takes no text. */
export const NO_TEXT: CostlyInput = { name: 'ordinary use', build: () => '' };
