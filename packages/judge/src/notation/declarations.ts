/** Shows how to write a queue, a stream or a bucket. It only rewords errors, so a wrong guess never refuses a design. */
import type { Brief } from '../problem/brief.ts';
import type { Line } from './lines.ts';
import type { parseScript } from './parse.ts';
import type { Script } from './sql/ddl/script.ts';
import { findWord, isWord, joinTokens } from './tokens.ts';

const describeUse = (name: string) =>
  `Write \`send to ${name}\` in one flow, and start another with \`on message in ${name}:\`.`;

const declareAs = (type: string) => (name: string) =>
  `Declare this as \`${name}: ${type}\`. ${describeUse(name)}`;

/** The first kind that a line mentions applies, so `topic events in sns` is not taken for a Kafka topic. */
const KINDS = [
  {
    words: ['bucket', 's3'],
    defaultName: 'files',
    advise: (name: string, field: string) =>
      `A bucket is a table in S3. Declare it with a key, as in \`table ${name} in s3, key (${field})\`, and use \`PutItem\` and \`GetItem\` on it.`,
  },
  { words: ['sns'], defaultName: 'events', advise: declareAs('SNS') },
  { words: ['kinesis'], defaultName: 'events', advise: declareAs('Kinesis') },
  { words: ['stream', 'topic', 'kafka'], defaultName: 'events', advise: declareAs('stream') },
  {
    words: ['queue', 'sqs'],
    defaultName: 'jobs',
    advise: (name: string, field: string) =>
      `A queue needs no declaration, so remove this line. ${describeUse(name)} To keep messages in order, declare it with a key, as in \`${name}: queue, key (${field})\`.`,
  },
];

const KIND_WORDS = KINDS.flatMap(({ words }) => words);
const FILLER_WORDS = 'create declare use a an the table aws amazon fifo message'.split(' ');

type Parsed = ReturnType<typeof parseScript>;

/** Whether the parser could make nothing of how a line starts. Any other line has an error of its own that helps more. */
function isUnrecognized({ tokens, number }: Line, { errors, design }: Parsed): boolean {
  if (!isWord(tokens[0], 'table'))
    return (
      !isWord(tokens[0], 'on', 'every', 'cache', 'workflow', 'steps') &&
      errors.some(({ line, kind }) => line === number && kind === 'bare')
    );
  const store = tokens[3]?.value ?? '';
  return (
    store !== 's3' && KIND_WORDS.includes(store) && !design.components.some(({ name }) => name === store)
  );
}

function adviseOnLine({ tokens }: Line, field: string): string | undefined {
  const listWordsBefore = (...ends: string[]): string[] =>
    joinTokens(tokens.slice(0, findWord(tokens, ends)))
      .toLowerCase()
      .match(/[\w-]+/g) ?? [];
  const words = listWordsBefore(',', '(', 'with');
  const kind = KINDS.find((one) => one.words.some((word) => words.includes(word)));
  const [name, other] = listWordsBefore(',', '(', 'with', 'in').filter(
    (word) => !KIND_WORDS.includes(word) && !FILLER_WORDS.includes(word),
  );
  // A line with two names is a sentence, and a token bucket is not storage.
  if (other || /(?:token|leaky) bucket/.test(words.join(' '))) return undefined;
  return kind?.advise(name && /^[a-z]/.test(name) ? name.replaceAll('-', '_') : kind.defaultName, field);
}

/** Returns advice for each line such as `queue jobs in sqs` or `create bucket files`, by the line's number. */
export function adviseOnDeclarations(
  { operations }: Brief,
  script: Script,
  parsed: Parsed,
): Map<number, string> {
  const field = Object.values(operations)[0]?.fields[0] ?? 'id';
  return new Map(
    [...parsed.lines, ...script.statements].flatMap((line) => {
      const advice = isUnrecognized(line, parsed) && adviseOnLine(line, field);
      return advice ? [[line.number, advice] as const] : [];
    }),
  );
}
