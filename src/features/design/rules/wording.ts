/** The labels, prompts and limits that chat and the web app share. */
import type { ProblemStatus, RecheckState, UntestedSentence } from '../api.ts';

/** The mark that makes a link or a tag. */
const LINK_MARK = /:(?=\/\/)|(?<=\])\(|(?<=mailto|<https?|\{(?:time|channel)):/gi;
/** An escape is matched too, so that an escaped backtick opens no code. */
const ESCAPE_CODE_OR_MARK = new RegExp(`\\\\.|\`[^\`\\n]+\`|(${LINK_MARK.source})`, 'gi');

/**
 * Keeps the judge's Markdown, which quotes problems and designs, from holding a link, a tag or a clickable command. The
 * adapters already escape mentions and their own markup. Code has no escapes, and stray backticks can undo it, so there
 * a zero-width space breaks each one.
 */
export const breakLinks = (markdown: string): string =>
  markdown
    .replace(ESCAPE_CODE_OR_MARK, (match, mark?: string) =>
      mark ? `\\${mark}` : match.replace(LINK_MARK, '\u200b$&'),
    )
    .replace(/(?<!\\)`(?= ?\/[a-z])/gi, '$&\u200b');

export const PROBLEM_STATUS_LABELS: Readonly<Record<ProblemStatus, string>> = {
  'not-started': 'Not started',
  attempted: 'Attempted',
  solved: 'Solved',
};

export const RESERVED_ANSWER_QUESTION =
  'Your group is saving this problem for an interview, which the answer would give away. Do you want to open it anyway?';
export const OPEN_RESERVED_ANSWER_LABEL = 'Open it anyway';

export const NO_LONGER_PASSES_LABEL = 'No longer passes';

export const NO_LONGER_PASSES_EXPLANATION =
  'An earlier version of the judge accepted your solution, but it no longer passes. The problem stays solved.';

export const FLAWED_DESIGN_TASK =
  '**A colleague’s design for this problem has one flaw.** Find it and fix it. To see how it fails, submit it as is.';
export const BLANK_PAGE_TASK =
  '**You have solved this problem.** In an interview, you start with a blank page, so try that next.';
export const START_FROM_SCRATCH_LABEL = 'Start from scratch';

export const APPLY_SIZES_LABEL = 'Apply the sizes';
export const SKETCH_INSTEAD_LABEL = 'Sketch in words instead';

export const PROSE_ADVICE = 'To have your sentences written down and run, press “Test my design.”';

export const MAX_DISPUTE_NOTE_LENGTH = 1000;

export const TRANSLATION_QUESTIONS_TITLE = 'Before I read your design back, tell me more';
/** The heading of a readback, by the scope of its summary. */
export const READBACK_TITLES = {
  whole: 'Is this your design?',
  changes: 'Are these your changes?',
  unchanged: 'Nothing changed. Is this your design?',
} as const;
export const READBACK_EXPLANATION =
  'Confirm only if this is what you meant. Translated designs don’t count toward rankings or certificates.';
export const ORIGIN_LABELS = {
  translated: 'Translated from words',
  assistant: 'Sent by an assistant',
} as const;

export const formatRecheckState = (state: RecheckState | undefined): string =>
  state ? ` · ${state === 'failing' ? NO_LONGER_PASSES_LABEL : 'Not yet checked by the new judge'}` : '';

/** Says what became of a sentence and what depends on it, with inline code in backticks. */
export const explainUntested = ({ note, protects }: UntestedSentence): string =>
  protects === 'unknown' || protects.length === 0 ? note : `${note} It protects this: ${protects.join(' ')}`;
