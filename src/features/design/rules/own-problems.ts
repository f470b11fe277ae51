/** The limits and wording for the problems that users write. */

import { takeWhile } from 'es-toolkit';
import type { OwnProblemState } from '../api.ts';

export const MAX_OWN_PROBLEMS = 20;

/** In characters. It is above the format's own limit, so that a text that is somewhat too long is kept with its error. */
export const MAX_SAVED_PROBLEM_LENGTH = 100_000;

export const OWN_PROBLEM_ID_PREFIX = 'own-';

export const isOwnProblemId = (id: string): boolean => id.startsWith(OWN_PROBLEM_ID_PREFIX);

export const UNTITLED_PROBLEM = 'Untitled problem';

export const OWN_PROBLEM_STATE_LABELS: Readonly<Record<OwnProblemState, string>> = {
  invalid: 'Has errors',
  unproven: 'Unproven',
  proven: 'Proven',
};

export const UNPROVEN_EXPLANATION =
  'No design has been accepted for this text yet, so its rules may be impossible to meet.';

export const OWN_PROBLEM_EXPLANATION =
  'Nothing can check that a rule’s sentence matches its query, so this problem doesn’t count toward points, progress or a certificate.';

/** Makes a template of a built-in problem's text by removing its hints, deep dives, follow-ups and `sizing only`, with their comments. */
export function removeSpoilers(problemText: string): string {
  // A declaration has the comments above it and the indented lines below it.
  const declarations =
    `${problemText}\n`.match(/(?:(?:#.*)?\r?\n)*.+\r?\n(?:(?:\r?\n)*[ \t].*\r?\n)*/g) ?? [];
  const kept = takeWhile(declarations, (one) => !/^follow-up\b/m.test(one)).filter(
    (one) => !/^(?:hint|(?:central )?deep dive|sizing only)\b/m.test(one),
  );
  return `${kept.join('').trim()}\n`;
}

/** Shortens a template by removing its words for rejections, which change no verdict and which the judge can generate. */
export const removeRejectionWords = (template: string): string =>
  template.replace(/^(?:describe | +(?:expected|but) ").*\r?\n/gm, '').replace(/\n{3,}/g, '\n\n');
