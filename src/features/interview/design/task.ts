/** Gives the candidate the judge's brief, and takes their design to the judge. `submissions.ts` has the rules. */

import type { NotationError } from '@quorum/judge/notation';
import {
  type Brief,
  createBrief,
  createStarter,
  extractDesign,
  MAX_DESIGN_LENGTH,
} from '@quorum/judge/notation';
import type { Probe } from '@quorum/judge/probes';
import { getFollowUp, type Specification } from '@quorum/judge/problem';
import { formatNotationErrors, formatVerdictTitle } from '@quorum/judge/report';
import type { Verdict } from '@quorum/judge/verdict';
import { formatThousands, joinWithAnd } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { INTERVIEW_STAGE_IDS, type Problem } from '../../../content/problems/index.ts';
import { requireJudgedTarget } from '../../../content/problems/judged-targets.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import {
  buildBriefBlocks,
  buildBriefSummaryBlocks,
  buildJudgeText,
  buildVerdictBlocks,
  createDesignRunConfig,
  type DesignSubmission,
  ORIGIN_LABELS,
  offerCounterexample,
  type PreparedSubmission,
  prepareSubmission,
  saveDesign,
} from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import type { SubmissionResult } from '../api.ts';
import type { InterviewState } from '../interview.ts';
import { requiresNewDesign } from '../retakes.ts';
import { loadProblemScope } from '../scope.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewMove } from '../state-machine.ts';
import {
  canEnterDesign,
  getBriefStage,
  getFollowUpNumber,
  hasDesignTask,
  hasPassedDesign,
  isOnFollowUp,
  isPassingResult,
} from '../submissions.ts';
import { isCopiedDesign } from './copies.ts';
import { outlineDesignJob, probeDesignJob } from './jobs.ts';

export interface DesignTask {
  readonly brief: Brief;
  readonly starter: string;
  /** The judge tests only the sizes, and never accepts a design. */
  readonly isSizingOnly: boolean;
  /** The changed requirement, if the problem has one and this is not it. */
  readonly followUpChange?: string;
}

/** A design as the candidate sends it. Without `shouldSubmit`, its text is only checked for mistakes. */
export interface DesignEntry {
  readonly text: string;
  readonly shouldSubmit: boolean;
  /** Present if the design is a translation that the candidate has confirmed. */
  readonly readbackId?: string;
}

export const NOTATION_BUTTON: Button = {
  action: crossFeatureActions.judge.notation.id(),
  label: 'Notation help',
};

/** A form must open at once, with no time to load a specification. */
const loadedTasks = new Map<string, DesignTask>();

const getFollowUpTaskId = (problemId: string) => `${problemId}-f`;

/** Identifies the design task in a button. */
export const getTaskId = (interview: InterviewState, { id }: Problem): string =>
  isOnFollowUp(interview) ? getFollowUpTaskId(id) : id;

export const getLoadedTask = (taskId: string): DesignTask | undefined => loadedTasks.get(taskId);

/** @throws InvalidInputError if the judge doesn't have the problem. */
export async function loadDesignTask(interview: InterviewState, problem: Problem): Promise<DesignTask> {
  const taskId = getTaskId(interview, problem);
  const loaded = loadedTasks.get(taskId);
  if (loaded) return loaded;
  const { specification } = await requireJudgedTarget(problem.id, getFollowUpNumber(interview));
  // The form can be the first to need the follow-up.
  const followUp = getFollowUp(specification);
  if (followUp) cacheTask(getFollowUpTaskId(problem.id), followUp);
  return cacheTask(taskId, specification);
}

function cacheTask(taskId: string, specification: Specification): DesignTask {
  const brief = createBrief(specification);
  const task = {
    brief,
    starter: createStarter(brief),
    isSizingOnly: specification.sizingOnly !== undefined,
    followUpChange: specification.followUps?.[0]?.change,
  };
  loadedTasks.set(taskId, task);
  return task;
}

/** Returns the task once its brief has been revealed. Until then, the candidate has to ask for the requirements. */
export async function findRevealedTask(
  interview: InterviewState,
  problem: Problem,
): Promise<DesignTask | undefined> {
  const isRevealed =
    INTERVIEW_STAGE_IDS.indexOf(interview.stage) >= INTERVIEW_STAGE_IDS.indexOf(getBriefStage(interview));
  return isRevealed && hasDesignTask(problem) ? loadDesignTask(interview, problem) : undefined;
}

const buildSizingOnlyBlocks = ({ isSizingOnly }: DesignTask): MessageBlock[] =>
  isSizingOnly
    ? [
        text(
          'The judge tests only the sizes in this problem, so your design passes if it passes the Capacity test.',
        ),
      ]
    : [];

/** Presents the whole brief and the starter. */
export const buildDesignTaskBlocks = (task: DesignTask): MessageBlock[] => [
  ...buildBriefBlocks(task.brief),
  ...buildSizingOnlyBlocks(task),
  ...[text('**Starter**'), code(task.starter), buttons(NOTATION_BUTTON)].map(markChatOnly),
];

/** Presents the brief's summary with a button for the rest. An assistant gets everything at once. */
export function buildTaskSummaryBlocks(
  task: DesignTask,
  interviewId: number,
  { channelRef }: InterviewContext,
): MessageBlock[] {
  if (PLATFORM_TRAITS[channelRef.platform].isReadByModel) return buildDesignTaskBlocks(task);
  const action = mockInterviewActions.brief.id({ interviewId, view: 'details' });
  return [
    ...buildBriefSummaryBlocks(task.brief),
    ...buildSizingOnlyBlocks(task),
    markChatOnly(buttons({ action, label: 'Details' }, NOTATION_BUTTON)),
  ];
}

const TABLE_DECLARATION = /^(?:table \w+ in \w+, key\b|create table (?:if not exists )?[\w."]+ ?(?:\(|$))/i;

/**
 * Returns the design in a message, so that it can be typed as well as entered. A message is a design if one of its
 * lines does nothing but start the flow of one of the problem's operations or, in the data model stage, declares a table.
 */
export async function findDesignInMessage(
  message: string,
  interview: InterviewState,
  problem: Problem,
): Promise<string | undefined> {
  if (!canEnterDesign(interview, problem) && !interview.isVerdictHeld) return undefined;
  const { operations } = (await loadDesignTask(interview, problem)).brief;
  const flowHeaders = Object.keys(operations).map((name) => `on ${name}:`);
  const isDesignLine = (line: string) =>
    flowHeaders.includes(line) || (interview.stage === 'data' && TABLE_DECLARATION.test(line));
  const design = extractDesign(message);
  return design.split('\n').some((line) => isDesignLine(line.trim())) ? design : undefined;
}

/** A move refers to its submission by this id until both are saved. No saved submission has it. */
export const UNSAVED_SUBMISSION_ID = 0;

/** A move whose message has been read or whose design has been judged. */
export interface PreparedMove {
  readonly move: InterviewMove;
  /** It must be saved in the same transaction as the move. */
  readonly submission?: PreparedSubmission;
  /** Shows the design. Drawing a counterexample can fail, so it has to wait until the move has been saved. */
  buildDesignBlocks?(): Promise<MessageBlock[]>;
}

/**
 * Looks for mistakes in a design's text. If it has none and `shouldSubmit` is set, this has it judged, so that it can
 * join the candidate's other submissions to the problem. When the design leads the interview, the first one that runs
 * is held: nothing is judged or kept until the candidate has predicted how it behaves.
 *
 * @throws UserError if the text is empty or too long, or InvalidInputError if the worker pool turns it down.
 */
export async function checkCandidateDesign(
  { text: designText, shouldSubmit, readbackId }: DesignEntry,
  interview: InterviewState,
  problem: Problem,
  context: InterviewContext,
): Promise<PreparedMove> {
  if (designText.trim() === '') throw new UserError('The design was empty. Write one and try again.');
  if (designText.length > MAX_DESIGN_LENGTH)
    throw new UserError(`A design can have up to ${formatThousands(MAX_DESIGN_LENGTH)} characters.`);
  const { brief, isSizingOnly, followUpChange } = await loadDesignTask(interview, problem);
  const { mistakes, tableNames, features } = await context.workers.run(outlineDesignJob, {
    brief,
    text: designText,
  });
  const designId = await saveDesign(createDesignRunConfig(designText), context);
  const entered = { type: 'enter-design', design: designText, designId, readbackId } as const;
  if (mistakes.length > 0)
    return {
      move: { ...entered, note: 'The text has mistakes, so I didn’t submit it, and it cost you nothing.' },
      buildDesignBlocks: async () => buildMistakeBlocks(designText, mistakes),
    };
  if (!shouldSubmit)
    return {
      move: { ...entered, note: 'The text has no mistakes. I saved it, but it hasn’t been submitted.' },
    };
  const echoDesign = async () => [code(designText)];
  if (interview.stage === 'data') {
    const completesTables = tableNames.length > 0;
    const note = completesTables
      ? `Your design now has ${joinWithAnd(tableNames.map((name) => `\`${name}\``))}. The judge tests the keys once there are flows.`
      : 'I saved the text, but it declares no table yet.';
    return { move: { ...entered, features, completesTables, note }, buildDesignBlocks: echoDesign };
  }
  const probes = await computeProbes(designText, interview, problem, context);
  const canPredict = !interview.probes && interview.openQuestion?.kind !== 'prediction';
  if (canPredict && probes?.some(({ isWhatIf }) => !isWhatIf)) {
    const note = 'I have your design. Before you see the verdict, tell me how you expect it to behave.';
    return { move: { ...entered, features, probes, note }, buildDesignBlocks: echoDesign };
  }
  const target = { problem: problem.id, followUp: getFollowUpNumber(interview) };
  const submission = await prepareSubmission(target, designText, context, {
    isTranslated: readbackId !== undefined || interview.isTranslated,
  });
  const { verdict } = submission.unsaved;
  const hasPassed = (one: Verdict) => isPassingResult(interpretVerdict(one, isSizingOnly));
  const isCopy =
    requiresNewDesign(interview) &&
    hasPassed(verdict) &&
    (await isCopiedDesign(submission.unsaved, hasPassed, context));
  return {
    move: {
      ...entered,
      features,
      probes,
      ...(interview.isDesignLed && { followUpChange }),
      ...(hasPassed(verdict) && { scope: await loadProblemScope(problem.id, isOnFollowUp(interview)) }),
      note: `${formatVerdictTitle(verdict)}. ${verdict.headline}`,
      submission: {
        id: UNSAVED_SUBMISSION_ID,
        result: interpretVerdict(verdict, isSizingOnly),
        ...(isCopy && { isCopy }),
      },
    },
    submission,
    buildDesignBlocks() {
      offerCounterexample(brief, submission.unsaved, verdict);
      return rebuildDesignBlocks({ text: designText, shouldSubmit }, interview, problem, context);
    },
  };
}

const buildMistakeBlocks = (designText: string, mistakes: readonly NotationError[]): MessageBlock[] => [
  code(designText),
  buildJudgeText(formatNotationErrors(mistakes, designText)),
  buttons(NOTATION_BUTTON),
];

export const buildJudgedDesignBlocks = async (
  { id, text: designText, verdict, origin }: DesignSubmission,
  context: InterviewContext,
): Promise<MessageBlock[]> => [
  code(designText),
  ...(await buildVerdictBlocks(verdict, context)),
  ...(origin ? [footnote(ORIGIN_LABELS[origin])] : []),
  buttons({ action: crossFeatureActions.judge.dispute.id({ submissionId: id }), label: 'Dispute' }),
];

/** Shows a design that this request has already entered. It submits nothing, so a held verdict stays held. */
export async function rebuildDesignBlocks(
  { text: designText, shouldSubmit }: DesignEntry,
  interview: InterviewState,
  problem: Problem,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const submission = await context.store.designSubmissions.findByEvent(context.eventKey);
  if (submission) return buildJudgedDesignBlocks(submission, context);
  const { brief } = await loadDesignTask(interview, problem);
  const { mistakes } = await context.workers.run(outlineDesignJob, { brief, text: designText });
  if (mistakes.length > 0) return buildMistakeBlocks(designText, mistakes);
  return shouldSubmit ? [code(designText)] : [];
}

/** Returns the questions about a design, unless the interview has no use for them or already has this design's. */
async function computeProbes(
  text: string,
  interview: InterviewState,
  problem: Problem,
  { workers }: InterviewContext,
): Promise<readonly Probe[] | undefined> {
  const { isDesignLed, seed, probes, design, submissions } = interview;
  const isHandedIn = probes && text === design && submissions.length === 0;
  if (!isDesignLed || isHandedIn || hasPassedDesign(interview)) return undefined;
  const seenIds = listSeenProbeIds(interview);
  const input = { problemId: problem.id, followUp: getFollowUpNumber(interview), text, seed, seenIds };
  return workers.run(probeDesignJob, input).catch((error: unknown) => {
    // The design still gets its verdict.
    if (error instanceof JobTimeoutError) return undefined;
    throw error;
  });
}

export const listSeenProbeIds = ({ history, askedQuestionKeys }: InterviewState): string[] =>
  [...(history?.seenKeys ?? []), ...askedQuestionKeys].flatMap((key) => /^probe:(.*)/s.exec(key)?.[1] ?? []);

export const interpretVerdict = (
  { verdict, passedTests }: Verdict,
  isSizingOnly: boolean,
): SubmissionResult =>
  isSizingOnly && verdict === 'not-judged' && passedTests.includes('Capacity') ? 'sized' : verdict;
