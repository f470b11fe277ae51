/** Gives the candidate the judge's brief, and takes their design to the judge. */

import {
  type Brief,
  createBrief,
  createStarter,
  extractDesign,
  MAX_DESIGN_LENGTH,
} from '@quorum/judge/notation';
import {
  formatNotationErrors,
  formatOpening,
  formatVerdictTitle,
  formatWarningLine,
  listShownWarnings,
} from '@quorum/judge/report';
import { formatThousands } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import type { Button } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { requireJudgedTarget } from '../../../content/problems/judged-targets.ts';
import {
  breakLinks,
  type DesignSubmission,
  formatChallenge,
  getTranslatedWords,
  isPartlyTested,
  judgeSubmission,
  PARTLY_TESTED_TITLE,
  type TranslatedWords,
} from '../../design/index.ts';
import { findMistakesJob } from '../jobs.ts';
import { type InterviewState, isInterviewOver } from '../rules/design.ts';
import { assertCanEnterDesign, type EnterDesignMove } from '../rules/design-machine.ts';
import { isBriefRevealed } from '../rules/design-transitions.ts';
import type { InterviewContext, InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { requireInterviewProblem } from '../store/rounds.ts';
import { saveOwnDesign } from './draft.ts';

export interface DesignTask {
  readonly brief: Brief;
  readonly starter: string;
}

/** A design as the candidate sends it. Without `shouldSubmit`, its text is only checked for mistakes. */
export interface DesignEntry extends Pick<EnterDesignMove, 'type' | 'text' | 'readbackId'> {
  readonly shouldSubmit: boolean;
}

export const NOTATION_BUTTON: Button = {
  action: crossFeatureActions.judge.notation.id(),
  label: 'Notation help',
};

/** A form must open at once, with no time to load a specification. */
const loadedTasks = new Map<string, DesignTask>();

export const getLoadedTask = (problemId: string): DesignTask | undefined => loadedTasks.get(problemId);

/** @throws InvalidInputError if the judge doesn't have the problem. */
export async function loadDesignTask({ id }: Problem): Promise<DesignTask> {
  const loaded = loadedTasks.get(id);
  if (loaded) return loaded;
  const { specification } = await requireJudgedTarget(id, 0);
  // An interview covers the whole problem, and its deep dives are still to be asked.
  const brief = createBrief({ ...specification, notJudged: [], deepDives: [] });
  const task = { brief, starter: createStarter(brief) };
  loadedTasks.set(id, task);
  return task;
}

export const findRevealedTask = async (
  interview: InterviewState,
  problem: Problem,
): Promise<DesignTask | undefined> =>
  isBriefRevealed(interview, problem) ? loadDesignTask(problem) : undefined;

/** @throws UserError before the Design section, or if the judge doesn't have the problem. */
export async function requireRevealedTask(record: InterviewRecord): Promise<DesignTask> {
  const task = await findRevealedTask(record.state, requireInterviewProblem(record));
  if (task) return task;
  throw new UserError('There is no design brief at this point of the interview, so go on in words.');
}

/**
 * Returns the design in a message, so that it can be typed as well as entered. A message is a design if one of its
 * lines does nothing but start the flow of one of the problem's operations.
 */
export async function findDesignInMessage(
  message: string,
  interview: InterviewState,
  problem: Problem,
): Promise<string | undefined> {
  const { operations = {} } = (await findRevealedTask(interview, problem))?.brief ?? {};
  const flowHeaders = Object.keys(operations).map((name) => `on ${name}:`);
  const design = extractDesign(message);
  return design.split('\n').some((line) => flowHeaders.includes(line.trim())) ? design : undefined;
}

/**
 * Looks for mistakes in a design's text, and has it judged if it has none and `shouldSubmit` is set.
 *
 * @returns A function to call in the move's transaction, which saves any submission and returns the move.
 * @throws UserError if the text is empty or too long, or InvalidInputError if the interview or the worker pool turns it down.
 */
export async function saveAndJudgeDesign(
  { shouldSubmit, ...entry }: DesignEntry,
  interview: InterviewState,
  problem: Problem,
  context: InterviewContext,
): Promise<() => Promise<EnterDesignMove>> {
  const { text, readbackId } = entry;
  assertCanEnterDesign(interview, problem, readbackId);
  if (text.trim() === '') throw new UserError('The design was empty. Write one and try again.');
  if (text.length > MAX_DESIGN_LENGTH)
    throw new UserError(
      `A design can have up to ${formatThousands(MAX_DESIGN_LENGTH)} characters. Please shorten it.`,
    );
  const { brief } = await loadDesignTask(problem);
  const mistakes = await context.workers.run(findMistakesJob, { brief, text });
  const cacheId = await saveOwnDesign(text, context);
  const toMove = (outcome: EnterDesignMove['outcome']) => ({ ...entry, cacheId, outcome });
  if (mistakes.length > 0)
    return async () => toMove({ kind: 'mistakes', text: formatNotationErrors(mistakes, text) });
  if (!shouldSubmit) return async () => toMove({ kind: 'saved' });
  const translatedFrom = await findTranslatedWords(interview, readbackId, context);
  const { unsaved, save } = await judgeSubmission({ problem: problem.id, followUp: 0 }, text, context, {
    translatedFrom,
    isInInterview: true,
  });
  const challenge = formatChallenge(unsaved.verdict, translatedFrom ? '' : text);
  return async () => {
    const { submission } = await save();
    return toMove({
      kind: 'judged',
      submissionId: submission.id,
      challenge: challenge && breakLinks(challenge),
    });
  };
}

/** A design that builds on a translation keeps its untested sentences, because code can't tell that an edit covers them. */
async function findTranslatedWords(
  state: InterviewState,
  readbackId: string | undefined,
  context: InterviewContext,
): Promise<TranslatedWords | undefined> {
  const { awaiting, latest } = state.design;
  if (readbackId !== undefined && awaiting.kind === 'confirmation')
    return getTranslatedWords(awaiting.review);
  if (!latest?.isTranslated) return undefined;
  return (await findLatestSubmission({ learner: context.learner.id, state }, context))?.translation ?? {};
}

export async function findLatestSubmission(
  { learner, state }: Pick<InterviewRecord, 'learner' | 'state'>,
  { store }: Pick<InterviewViewContext, 'store'>,
): Promise<DesignSubmission | undefined> {
  const latest = state.design.submissions.at(-1);
  return latest && store.designSubmissions.get(learner, latest.id);
}

/** Checks whether the latest verdict is being kept from the candidate until they have answered its question. */
export const isVerdictHeld = (interview: InterviewState): boolean =>
  interview.design.awaiting.kind === 'prediction' && !isInterviewOver(interview);

export const summarizeVerdict = ({ verdict, translation }: DesignSubmission): string =>
  [
    `**${isPartlyTested(verdict, translation?.untested) ? PARTLY_TESTED_TITLE : formatVerdictTitle(verdict)}.**${verdict.requirement ? '\n' : ' '}${formatOpening(verdict)}`,
    ...listShownWarnings(verdict).map(formatWarningLine),
  ].join('\n');
