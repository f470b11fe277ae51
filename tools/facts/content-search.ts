/**
 * Finds where lessons, questions and problems mention an AWS value or name. This is a text search, so a person must
 * review the results.
 */
import { readdirSync } from 'node:fs';
import type { AwsPublishedValue } from '@quorum/sim/aws/constant';
import { readTextFile } from '../../src/lib/text-file.ts';
import { NUMBER_WORDS } from './client-changes.ts';

/** Maps paths relative to the project root to Markdown text, or to YAML that contains it. */
export type MarkdownByPath = ReadonlyMap<string, string>;

export const readCourseMarkdown = (): MarkdownByPath =>
  new Map(
    ['scenarios', 'questions', 'content/lessons', 'content/problems', 'content/exercises']
      .flatMap((folder) =>
        readdirSync(folder, { recursive: true })
          .map((name) => `${folder}/${name}`)
          .sort(),
      )
      .filter((path) => /\.(?:md|yaml)$/.test(path))
      .map((path) => [path, readTextFile(path)]),
  );

/**
 * Returns `path:line` for the first paragraph in each file that matches all patterns and concerns the
 * service, judging by its path or text.
 */
export function findAwsServiceMentions(
  content: MarkdownByPath,
  service: string,
  ...patterns: readonly RegExp[]
): string[] {
  const servicePattern = new RegExp(`\\b${service.replace(' ', '[ -]')}`, 'i');
  return [...content].flatMap(([path, markdown]) => {
    const isAboutService = servicePattern.test(path);
    const lineIndex = markdown
      .split('\n')
      .findIndex(
        (line) =>
          (isAboutService || servicePattern.test(line)) && patterns.every((pattern) => pattern.test(line)),
      );
    return lineIndex < 0 ? [] : `${path}:${lineIndex + 1}`;
  });
}

/** Maps the spellings of each unit to its size in the smallest unit. AWS writes MB when it means MiB. */
const UNIT_SCALES: readonly Readonly<Record<string, number>>[] = [
  {
    'ms|milliseconds?': 1,
    's|seconds?': 1e3,
    'min|minutes?': 6e4,
    'h|hours?': 36e5,
    'days?': 864e5,
    'years?': 31536e6,
  },
  { 'B|bytes?': 1, 'Ki?B': 2 ** 10, 'Mi?B': 2 ** 20, 'Gi?B': 2 ** 30, 'Ti?B': 2 ** 40 },
];

/**
 * Builds a pattern that matches any of the quantities in any unit. For example, 900,000 ms also matches `900
 * s` and `fifteen minutes`.
 */
export function createQuantityPattern(
  ...quantities: readonly Pick<AwsPublishedValue, 'value' | 'unit'>[]
): RegExp {
  const createNumberPattern = (n: number) => `(?:${n}|${n.toLocaleString('en')}|${NUMBER_WORDS.get(n) ?? n})`;
  const spellings = quantities.flatMap(({ value, unit }) => {
    for (const scale of UNIT_SCALES) {
      const units = Object.entries(scale);
      const unitSize = units.find(([name]) => new RegExp(`^(?:${name})\\b`).test(unit))?.[1];
      if (unitSize)
        return units.flatMap(([name, size]) =>
          (value * unitSize) % size === 0
            ? `${createNumberPattern((value * unitSize) / size)}[\\s-]?(?:${name})`
            : [],
        );
    }
    return createNumberPattern(value);
  });
  return new RegExp(`(?<![\\w,.])(?:${spellings.join('|') || '(?!)'})(?!\\w|[,.]\\d)`, 'i');
}
