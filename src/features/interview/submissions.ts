/** The rules for the designs that a candidate submits to the judge: when they are allowed, and what they earn. */

import { formatCountWithNoun, formatPercent, InvalidInputError, joinWithAnd } from '@quorum/util';
import { INTERVIEW_STAGE_IDS, type InterviewStageId, type Problem } from '../../content/problems/index.ts';
import { listJudgedProblemIds } from '../../content/problems/judged.ts';
import {
  type InterviewCheckResult,
  type InterviewState,
  type InterviewSubmission,
  recordCheck,
} from './interview.ts';
import { getDesignCredit } from './rubric.ts';
import { INTERVIEW_STAGES } from './stages.ts';

/** This keeps the interview's state small. */
const MAX_SUBMISSIONS = 20;
const HELD_VERDICT_TEXT =
  'Your design is submitted. Finish your predictions to see the verdict, and then you can change it.';

const COPY_TEXT =
  'This design has the same steps as one of your earlier solutions or a listed answer. From the third attempt on, a copy earns nothing, and neither do predictions about it.';

/** A problem that the judge has no specification for is interviewed and scored without a design. */
export const hasDesignTask = ({ id }: Problem): boolean => listJudgedProblemIds().includes(id);

/** Returns the stage that reveals the judge's brief. An earlier brief would give the requirements away. */
export const getBriefStage = ({ isDesignLed }: InterviewState): InterviewStageId =>
  isDesignLed ? 'data' : 'design';

/** The design can be entered and edited from the brief until the wrap-up. */
const listDesignStages = (interview: InterviewState): InterviewStageId[] =>
  INTERVIEW_STAGE_IDS.slice(INTERVIEW_STAGE_IDS.indexOf(getBriefStage(interview)), -1);

export const canEnterDesign = (interview: InterviewState, problem: Problem): boolean =>
  listDesignStages(interview).includes(interview.stage) && hasDesignTask(problem) && !interview.isVerdictHeld;

/** Checks whether designs are now judged against the problem's changed requirement. */
export const isOnFollowUp = ({ isFollowUpTask, askedQuestionKeys }: InterviewState): boolean =>
  isFollowUpTask || askedQuestionKeys.includes('follow-up');

/** An interview uses only a problem's first follow-up. */
export const getFollowUpNumber = (interview: InterviewState): number => (isOnFollowUp(interview) ? 1 : 0);

/** @throws InvalidInputError if the problem or the stage takes no design, or no submissions are left. */
export function assertCanEnterDesign(interview: InterviewState, problem: Problem): void {
  if (!hasDesignTask(problem))
    throw new InvalidInputError('The judge doesn’t have this problem, so describe your design in words.');
  if (interview.isVerdictHeld) throw new InvalidInputError(HELD_VERDICT_TEXT);
  if (!canEnterDesign(interview, problem))
    throw new InvalidInputError(
      `You can submit a design only in these sections: ${joinWithAnd(listDesignStages(interview).map((stage) => INTERVIEW_STAGES[stage].title))}.`,
    );
  if (interview.submissions.length >= MAX_SUBMISSIONS)
    throw new InvalidInputError(
      `An interview allows ${MAX_SUBMISSIONS} submissions, and you have used them all.`,
    );
}

/** Identifies what a design is submitted as, so that a readback of the tables can't be confirmed as the whole design. */
export const getDesignTaskKey = (interview: InterviewState): string =>
  interview.stage === 'data' ? 'tables' : isOnFollowUp(interview) ? 'follow-up' : 'design';

export const findOpenReadback = (interview: InterviewState, problem: Problem): InterviewState['readback'] =>
  canEnterDesign(interview, problem) && interview.readback?.taskKey === getDesignTaskKey(interview)
    ? interview.readback
    : undefined;

/** @throws InvalidInputError if a move answers a readback that has been confirmed, withdrawn or replaced. */
export function assertReadbackIsOpen(
  interview: InterviewState,
  problem: Problem,
  readbackId: string | undefined,
): void {
  if (readbackId !== undefined && findOpenReadback(interview, problem)?.id !== readbackId)
    throw new InvalidInputError(
      'That readback is no longer current, so nothing changed. Use the buttons on my latest message.',
    );
}

const findDesignCheck = ({ checks }: InterviewState) => checks.find(({ kind }) => kind === 'design');

export const hasPassedDesign = (interview: InterviewState): boolean =>
  findDesignCheck(interview)?.outcome === 'right';

export const isPassingResult = (result: InterviewSubmission['result']): boolean =>
  result === 'accepted' || result === 'sized';

/** Says why a what-if would not score now, if so. It is easy to predict that a broken design stays broken. */
export function findUnscoredReason(interview: InterviewState): InterviewCheckResult['unscoredReason'] {
  const judged = interview.submissions.findLast(({ result }) => result !== 'not-judged');
  if (!judged || hasPassedDesign(interview)) return undefined;
  return judged.isCopy ? 'copied' : 'rejected';
}

/** Renaming a design's parts makes old questions about it look new, so a copy's predictions earn nothing either. */
function recordCopy(interview: InterviewState): InterviewState {
  const checks = interview.checks.map((check) =>
    check.key.startsWith('probe:') ? { unscoredReason: 'copied' as const, ...check } : check,
  );
  return recordCheck(
    { ...interview, checks },
    {
      key: 'design',
      kind: 'design',
      stage: 'design',
      title: 'new design',
      outcome: 'wrong',
      feedback: COPY_TEXT,
    },
  );
}

/** Submitting the same text again reveals nothing, so it is not another rejection. */
const countRejections = ({ submissions }: InterviewState): number =>
  new Set(submissions.flatMap(({ result, designId }) => (result === 'rejected' ? designId : []))).size;

/** Returns the interview as it is once its design passes. `subject` says what passed. */
export function recordPassedDesign(interview: InterviewState, subject = 'design accepted'): InterviewState {
  const rejections = countRejections(interview);
  const when =
    rejections === 0 ? 'on the first try' : `after ${formatCountWithNoun(rejections, 'rejection')}`;
  return recordCheck(interview, {
    key: 'design',
    kind: 'design',
    stage: 'design',
    title: `${subject} ${when}`,
    outcome: 'right',
    rejections,
  });
}

/**
 * Records a submission and what it earns. The first design that passes settles the credit, so the candidate can keep
 * experimenting afterward. One that the judge couldn't decide leaves the checks as they are: it costs nothing, but it
 * neither erases a rejection nor excuses the candidate from the design.
 *
 * @param summary The verdict in a sentence or two, for the scorecard.
 */
export function recordSubmission(
  before: InterviewState,
  submission: InterviewSubmission,
  summary: string,
): InterviewState {
  const { result } = submission;
  const interview = {
    ...before,
    submissions: [...before.submissions, { ...submission, ...(before.format && { stage: before.stage }) }],
  };
  if (submission.isCopy) return hasPassedDesign(before) ? interview : recordCopy(interview);
  if (before.askedQuestionKeys.includes('follow-up') && isPassingResult(result))
    return recordCheck(interview, {
      key: 'follow-up',
      kind: 'follow-up',
      stage: 'dive',
      title: 'changed requirement met',
      outcome: 'right',
    });
  if (result === 'not-judged' || hasPassedDesign(before)) return interview;
  if (result !== 'rejected')
    return recordPassedDesign(interview, result === 'sized' ? 'sizing passed' : undefined);
  return recordCheck(interview, {
    key: 'design',
    kind: 'design',
    stage: 'design',
    title: 'design',
    outcome: 'wrong',
    feedback: summary,
  });
}

/** Says how many submissions were rejected and, in a solo interview, what the design has earned or still can. */
export function describeSubmissions(interview: InterviewState): string {
  if (interview.isVerdictHeld) return HELD_VERDICT_TEXT;
  if (interview.stage === 'data')
    return 'Submitting only saves your tables in this section. Nothing is judged yet.';
  const isCopy = interview.submissions.at(-1)?.isCopy;
  if (interview.askedQuestionKeys.includes('follow-up'))
    return interview.checks.some(({ kind }) => kind === 'follow-up')
      ? 'Your design meets the changed requirement.'
      : isCopy
        ? COPY_TEXT
        : 'A rejection costs nothing for the changed requirement.';
  if (hasPassedDesign(interview)) {
    const credit = formatPercent(getDesignCredit(findDesignCheck(interview)?.rejections));
    return interview.format
      ? 'The design has passed.'
      : `Your design has earned ${credit} of its credit, and further submissions can’t change that.`;
  }
  if (isCopy) return COPY_TEXT;
  const rejections = countRejections(interview);
  if (rejections === 0) return 'Rejected submissions are counted, but mistakes in the text cost nothing.';
  const count = `${formatCountWithNoun(rejections, 'submission')} ${rejections === 1 ? 'has' : 'have'} been rejected.`;
  return interview.format
    ? count
    : `${count} A design that passes now earns ${formatPercent(getDesignCredit(rejections))} of the credit. What-ifs don’t score until one does.`;
}
