import { findClosestMatch, getElementOrThrow } from '@quorum/util';
import { ContentFileError } from '../content/body.ts';

/** The reference solution with a few lines changed to introduce a classic bug. */
export interface SolutionMutant {
  readonly id: string;
  /** Describes the bug in one or two sentences. */
  readonly description: string;
  /** The property that must catch the bug. */
  readonly breaks: string;
  /** A run that is known to catch the bug, for bugs that take long to find. */
  readonly knownFailingRun?: { readonly stage: string; readonly seed: number };
  readonly source: string;
}

/**
 * Parses `wrong.md`. Each mutant has a heading `## id`, a line `Breaks: property`, optional lines `Caught:
 * stage seed` and `Source: URL`, a description, and a `diff` block
 * whose `-` lines occur exactly once in reference.ts.
 *
 * @throws ContentFileError if the file is malformed or a diff does not apply.
 */
export function parseSolutionMutants(
  text: string,
  file: string,
  reference: string,
  properties: readonly string[],
): SolutionMutant[] {
  const [preamble = '', ...sections] = text.split(/^## /m);
  let line = preamble.split('\n').length;
  const mutants = sections.map((section): SolutionMutant => {
    const startLine = line;
    line += section.split('\n').length - 1;
    const id = section.slice(0, section.indexOf('\n')).trim();
    const fail = (reason: string): never => {
      throw new ContentFileError(file, startLine, `${id}: ${reason}`);
    };
    const breaks =
      /^Breaks: (.+)$/m.exec(section)?.[1]?.trim() ?? fail('the `Breaks: property` line is missing');
    if (!properties.includes(breaks)) {
      const suggestion = findClosestMatch(breaks, properties);
      fail(`unknown property \`${breaks}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''}`);
    }
    const diff = /^```diff\n([\s\S]*?)^```$/m.exec(section) ?? fail('the ```diff block is missing');
    const description = section
      .slice(section.indexOf('\n'), diff.index)
      .replace(/^(Breaks|Caught|Source): .+$/gm, '')
      .trim()
      .replaceAll('\n', ' ');
    if (description === '') fail('add a sentence that describes the bug');
    const caughtMatch = /^Caught: (\S+) ([1-9]\d*)$/m.exec(section);
    const knownFailingRun = caughtMatch
      ? { stage: getElementOrThrow(caughtMatch, 1), seed: Number(caughtMatch[2]) }
      : undefined;
    return {
      id,
      description,
      breaks,
      knownFailingRun,
      source: applyDiff(reference, getElementOrThrow(diff, 1), fail),
    };
  });
  if (mutants.length < 4)
    throw new ContentFileError(
      file,
      1,
      `an exercise needs at least four buggy variants, but this one has ${mutants.length}`,
    );
  return mutants;
}

/**
 * Replaces each block of `-` lines with the `+` lines that follow it. Lines without a sign only provide
 * context.
 */
function applyDiff(reference: string, diff: string, fail: (reason: string) => never): string {
  let result = reference;
  for (const hunk of diff.split(/^@@.*\n/m).filter((section) => section.trim() !== '')) {
    const lines = hunk.replace(/\n$/, '').split('\n');
    const getSide = (sign: string) =>
      lines
        .filter((l) => l === '' || l[0] === ' ' || l[0] === sign)
        .map((l) => `${l.slice(1)}\n`)
        .join('');
    const original = getSide('-');
    const index = result.indexOf(original);
    if (index < 0)
      fail(`the lines starting with \`${original.trim().split('\n')[0]}\` were not found in reference.ts`);
    if (result.indexOf(original, index + 1) >= 0)
      fail(
        `the lines starting with \`${original.trim().split('\n')[0]}\` appear more than once in reference.ts. Add a line of context before or after them`,
      );
    result = result.slice(0, index) + getSide('+') + result.slice(index + original.length);
  }
  return result;
}
