/** Runs the judge in the worker pool, and keeps nothing. Its text goes into chat through `buildJudgeText`. */

import { createTimeoutVerdict, type Verdict } from '@quorum/judge/verdict';
import { escapeItalics, escapeMarkdown, InvalidInputError, truncateAtWord } from '@quorum/util';
import { type MessageBlock, text } from '../../../chat/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import type { JobProgressListener } from '../../../infra/workers/job.ts';
import type { UntestedSentence } from '../api.ts';
import { fitSizesJob, judgeJob, type ProblemReading, readProblemJob, toJobInput } from '../jobs.ts';
import { UNTITLED_PROBLEM } from '../rules/own-problems.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import { breakLinks, explainUntested } from '../rules/wording.ts';
import type { DesignViewServices } from '../services.ts';

export type WorkerViewServices = Pick<DesignViewServices, 'workers'>;

interface JudgingOptions {
  /** Receives the names of the tests that have passed so far. */
  readonly onProgress?: JobProgressListener | undefined;
  /** Finishes the Races test even if Capacity rejects the design. */
  readonly alwaysFinishesRaces?: true;
}

/**
 * Judges a design in the worker pool, without keeping it. A design that exhausts the pool's time or memory is not judged.
 *
 * @throws InvalidInputError if the queue is full.
 */
export async function judgeInWorker(
  target: ResolvedTarget,
  designText: string,
  { workers }: WorkerViewServices,
  { onProgress, ...options }: JudgingOptions = {},
): Promise<Verdict> {
  try {
    return await workers.run(judgeJob, { ...toJobInput(target, designText), ...options }, onProgress);
  } catch (error) {
    if (!(error instanceof JobTimeoutError)) throw error;
    return createTimeoutVerdict(target.summary.brief.notJudged);
  }
}

/**
 * Gives a design that failed under load the sizes that it omits, and judges it again. People who talk through a design
 * rarely name a machine, and a default that they never chose must not become their bug.
 *
 * @returns The text that was judged last, and its verdict.
 * @throws InvalidInputError if the queue is full.
 */
export async function fitRejectedDesign(
  target: ResolvedTarget,
  original: { readonly text: string; readonly verdict: Verdict },
  services: WorkerViewServices,
): Promise<typeof original> {
  const { verdict: outcome, test, monthlyCost, notJudged } = original.verdict;
  if (outcome !== 'rejected' || test === 'Races' || monthlyCost === null) return original;
  try {
    const fitted = await services.workers.run(fitSizesJob, toJobInput(target, original.text));
    if (fitted === original.text) return original;
    const verdict = await judgeInWorker(target, fitted, services);
    // The sizes can take a text past the notation's limits.
    if (verdict.errors.length > 0) return original;
    const lines = original.text.split('\n');
    const fittedLines = fitted.split('\n').flatMap((line, i) => (line === lines[i] ? [] : line.trim()));
    return { text: fitted, verdict: { ...verdict, fittedLines } };
  } catch (error) {
    if (!(error instanceof JobTimeoutError)) throw error;
    return { ...original, verdict: createTimeoutVerdict(notJudged) };
  }
}

/** Use this for whatever the judge has worded, because it quotes the problem and the design. */
export const buildJudgeText = (markdown: string): MessageBlock => text(breakLinks(escapeItalics(markdown)));

/** Makes one line of Markdown that shows a member's or a model's words as they are. */
export const formatOwnWords = (words: string): string => escapeMarkdown(words.replace(/\s+/g, ' '));

/** Works like `formatOwnWords`, but keeps the inline code of a text that the judge may have worded. */
export const formatInlineCode = (words: string): string =>
  breakLinks(
    words
      .split('`')
      .map((part, i) => (i % 2 === 1 ? part : escapeMarkdown(part)))
      .join('`'),
  );

export const formatUntestedSentence = (sentence: UntestedSentence): string =>
  `“${formatOwnWords(sentence.words)}” ${formatInlineCode(explainUntested(sentence))}`;

/** This many characters fit in one message on Slack, and take about four on Discord. */
export const MAX_INLINE_LENGTH = 7000;

export const createFileBlock = (name: string, content: string): MessageBlock => ({
  kind: 'file',
  name,
  bytes: new TextEncoder().encode(content),
});

export const buildOverflowBlocks = (fileName: string, content: string): MessageBlock[] => [
  text('It is too long for a message, so here it is as a file.'),
  createFileBlock(fileName, content),
];

/** A title has to fit in a menu's option. */
const MAX_TITLE_LENGTH = 80;

/** A text that the pool can't read gets an error like any other, so that it is still saved. */
export async function readProblemInWorker(
  text: string,
  { workers }: WorkerViewServices,
  lastTitle = UNTITLED_PROBLEM,
) {
  const reading = await workers.run(readProblemJob, text).catch((error: unknown): ProblemReading => {
    if (!(error instanceof InvalidInputError)) throw error;
    return { judgeVersion: 0, errors: [{ line: 1, column: 1, message: error.message }], warnings: [] };
  });
  const { problem } = reading;
  return {
    reading,
    isValid: problem !== undefined,
    title: problem ? truncateAtWord(problem.title, MAX_TITLE_LENGTH) : lastTitle,
  };
}
