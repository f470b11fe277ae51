/** Maps each path within an npm package to the file's contents. */
export type NpmPackageFiles = ReadonlyMap<string, string>;

export interface AwsSdkClientChanges {
  /** Documentation sentences whose meaning is unchanged except for their numbers. */
  readonly changedSentences: readonly { readonly was: string; readonly now: string }[];
  /** The operations, errors and `Enum.VALUE` names that the newer client adds or removes. */
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

/** Two sentences are about the same thing if the Dice coefficient of their words is at least this high. */
const MIN_SIMILARITY = 0.75;
/**
 * Matches a standalone number with its unit, but not the 3 in "S3", the 256 in "SHA-256" or a year in a URL.
 */
const QUANTITY_PATTERN =
  /(?<![\w./:-])\d[\d,_]*(?:\.\d+)?(?![\w/-])(?: (?:[KMGT]i?B|bytes?|(?:milli)?seconds?|minutes?|hours?|days?)\b)?/g;

/** Compares two versions of an AWS SDK client to find changed limits, defaults and API names. */
export function diffAwsSdkClientVersions(
  before: NpmPackageFiles,
  after: NpmPackageFiles,
): AwsSdkClientChanges {
  const oldSentences = new Set(extractSentences(before));
  const newSentences = new Set(extractSentences(after));
  const candidates = [...newSentences]
    .filter((sentence) => !oldSentences.has(sentence))
    .flatMap(parseNumericSentence);
  const changedSentences = [...oldSentences]
    .filter((sentence) => !newSentences.has(sentence))
    .flatMap(parseNumericSentence)
    .flatMap((was) => {
      const [now] = candidates
        .map((sentence) => ({ ...sentence, similarity: computeDiceCoefficient(was.words, sentence.words) }))
        .filter((sentence) => sentence.similarity >= MIN_SIMILARITY && sentence.measure === was.measure)
        .sort((a, b) => b.similarity - a.similarity);
      return now && now.numbers !== was.numbers ? [{ was: was.sentence, now: now.sentence }] : [];
    });
  const [oldNames, newNames] = [listApiNames(before), listApiNames(after)];
  return {
    changedSentences,
    added: [...newNames].filter((name) => !oldNames.has(name)).sort(),
    removed: [...oldNames].filter((name) => !newNames.has(name)).sort(),
  };
}

const listApiNames = (files: NpmPackageFiles): Set<string> =>
  new Set(
    [...files].flatMap(([path, text]) => [
      ...(path.match(/(?<=\/commands\/)\w+(?=Command\.d\.ts$)/) ?? []),
      ...[...text.matchAll(/class (\w+) extends __BaseException/g)].map(([, name = '']) => name),
      ...[...text.matchAll(/declare const (\w+): \{([^}]*)\}/g)].flatMap(([, name, body = '']) =>
        [...body.matchAll(/readonly (\w+): "/g)].map(([, value]) => `${name}.${value}`),
      ),
    ]),
  );

/** Extracts the doc comment sentences from type declarations and the numeric constants from code. */
const extractSentences = (files: NpmPackageFiles): string[] =>
  [...files].flatMap(([path, text]) =>
    path.endsWith('.d.ts') ? extractDocSentences(text) : extractNumericConstants(text),
  );

/** Joins a client's documentation and constants into one string that `findDocumentedNumber` can search. */
export const extractAwsSdkDocText = (files: NpmPackageFiles): string => extractSentences(files).join(' ');

export const NUMBER_WORDS: ReadonlyMap<number, string> = new Map([
  ...'zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen'
    .split(' ')
    .entries(),
  [20, 'twenty'],
  [30, 'thirty'],
]);

const parseNumberOrWord = (numberText: string): number =>
  [...NUMBER_WORDS].find(([, word]) => word === numberText)?.[0] ?? Number(numberText.replace(/[,_]/g, ''));

/**
 * Returns the first number that appears at the position of `#` in the template. In the template, ` … `
 * matches up to 200 characters.
 */
export function findDocumentedNumber(clientText: string, template: string): number | undefined {
  const pattern = template
    .replace(/[.*()]/g, '\\$&')
    .replaceAll(' … ', '.{0,200}?')
    .replace('#', `(-?\\d[\\d,_]*(?:\\.\\d+)?|${[...NUMBER_WORDS.values()].join('|')})\\b`);
  const found = new RegExp(pattern).exec(clientText)?.[1];
  return found === undefined ? undefined : parseNumberOrWord(found);
}

export const extractNumbersWithUnits = (sentence: string) =>
  (sentence.match(QUANTITY_PATTERN) ?? []).map((numberText) => {
    const [number = '', unit = ''] = numberText.split(' ');
    return { value: parseNumberOrWord(number), unit };
  });

/**
 * Client documentation changed from HTML to Markdown in December 2026. Both formats yield the same sentences.
 */
function extractDocSentences(text: string): string[] {
  return [...text.matchAll(/\/\*\*([\s\S]*?)\*\//g)].flatMap(([, comment = '']) =>
    comment
      .replace(/@example[\s\S]*/, '')
      .replace(/^[ \t]*\*[ >]*/gm, '')
      .replace(/^- |\*\*(?:Note|Important):\*\*|\n\n/gm, '<p>')
      .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .replace(/[`*]/g, '')
      .replace(/\s+/g, ' ')
      .replace(/<\/?(?:p|[uod]l|li|d[td]|note|important)\b[^>]*>/g, '\n')
      .replace(/<[^>]+>/g, '')
      .split(/\n|(?<=[.!?]) (?=[A-Z])/)
      .map((sentence) => sentence.replace(/ +/g, ' ').trim())
      .filter((sentence) => sentence !== ''),
  );
}

/** Matches constants such as `const MAXIMUM_RETRY_DELAY = 20 * 1000` and `static delay() { return 50; }`. */
const extractNumericConstants = (text: string): string[] =>
  [...text.matchAll(/(?:const|static) (\w+)(?: =|\(\) \{\s*return) ([\d_]+(?: \* [\d_]+)*);/g)].map(
    ([, name, value]) => `${name} = ${value}`,
  );

function parseNumericSentence(sentence: string) {
  const numbers = sentence.match(QUANTITY_PATTERN);
  if (!numbers) return [];
  const words = new Set(
    sentence
      .replace(QUANTITY_PATTERN, '')
      .toLowerCase()
      .match(/[a-z]+/g),
  );
  const joined = numbers.join();
  const measure = /B|byte/.test(joined) ? 'size' : /[a-z]/.test(joined) ? 'time' : 'number';
  return [{ sentence, words, numbers: joined, measure }];
}

function computeDiceCoefficient(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  const shared = [...a].filter((word) => b.has(word)).length;
  return (2 * shared) / (a.size + b.size);
}
