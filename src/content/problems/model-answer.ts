import { ContentFileError } from '../body.ts';

/** The `##` headings of `answer.md`, in order. */
export const MODEL_ANSWER_SECTIONS = [
  'Requirements',
  'Estimates',
  'API',
  'Data model',
  'High-level design',
  'Deep dives',
  'Failure and operations',
  'Trade-offs',
] as const;
export type ModelAnswerSection = (typeof MODEL_ANSWER_SECTIONS)[number];

/** The Markdown of each section. */
export type ModelAnswer = Readonly<Record<ModelAnswerSection, string>>;

/**
 * Splits Markdown into the sections under the given `##` headings.
 *
 * @param file The path relative to the project root, for error messages.
 * @throws ContentFileError if a heading is missing or out of order.
 */
export function splitSections<Heading extends string>(
  source: string,
  headings: readonly Heading[],
  file: string,
): Record<Heading, string> {
  const lines = source.split(/\r?\n/);
  const starts = headings.map((heading) => lines.indexOf(`## ${heading}`));
  const entries = starts.map((start, i) => {
    if (start <= (starts[i - 1] ?? -1))
      throw new ContentFileError(
        file,
        lines.length,
        `the section \`## ${headings[i]}\` is missing or out of order`,
      );
    return [
      headings[i],
      lines
        .slice(start + 1, starts[i + 1])
        .join('\n')
        .trim(),
    ];
  });
  return Object.fromEntries(entries);
}
