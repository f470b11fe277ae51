/** Finds evidence that a question is about something that the course doesn't teach, even if it shares a term with it. */
import { join } from 'node:path';
import { sumBy } from 'es-toolkit/math';
import { projectRoot } from '../../../../infra/content-loader.ts';
import { readTextFile } from '../../../../lib/text-file.ts';
import { extractSearchStems, toBigrams } from './terms.ts';
import type { PhraseLookup } from './text-index.ts';

/** A term counts half if this many of the course's passages use it too. */
const HALF_WEIGHT_PASSAGES = 8;

export interface OtherSubjects {
  has(stem: string): boolean;
  /** Counts the terms of other subjects among a question's stems. One that the course also uses counts as less than 1. */
  countTerms(stems: readonly string[]): number;
}

export function loadOtherSubjects(find: PhraseLookup): OtherSubjects {
  const source = readTextFile(join(projectRoot, 'content/other-subjects.txt'));
  const names = source.replace(/^#.*/gm, '').trim().split(/\s+/);
  const terms = new Set(names.map((name) => extractSearchStems(name).join(' ')));
  return {
    has: (stem) => terms.has(stem),
    countTerms: (stems) =>
      sumBy(
        [...new Set([...stems, ...toBigrams(stems)])].filter((term) => terms.has(term)),
        (term) => HALF_WEIGHT_PASSAGES / (HALF_WEIGHT_PASSAGES + find([term]).size),
      ),
  };
}
