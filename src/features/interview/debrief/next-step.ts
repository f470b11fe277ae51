/** Chooses the one thing to practice after an interview. */

import { createRunConfig } from '@quorum/sim';
import { capitalize } from '@quorum/util';
import { uniq } from 'es-toolkit';
import { createStartInterviewButton, crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import type { Reply } from '../../../chat/index.ts';
import { findTopic, type LearningResourceRef, type Problem } from '../../../content/problems/index.ts';
import { getCurriculum } from '../../course/index.ts';
import { breakLinks, type DesignSubmission } from '../../design/index.ts';
import { formatDeepDiveCardId } from '../../practice/index.ts';
import { saveAndShowRun } from '../../run-view/index.ts';
import { loadExposure } from '../../season/index.ts';
import { type MockPress, MY_STORIES_BUTTON, mockInterviewActions } from '../actions.ts';
import type { DebriefLink, DebriefRow, NextStep, Opinion } from '../api.ts';
import { getTopicTitle } from '../rules/agenda.ts';
import { getModelReview, isTeamInterview, wasDiscussed } from '../rules/design.ts';
import { hasDesignTask } from '../rules/design-transitions.ts';
import { findCostliestGap, rankPointResults } from '../rules/point-results.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { PRAISE_LABEL } from '../views/feedback.ts';

/** An action id has 100 characters, and its name takes some of them. */
const MAX_QUESTION_IDS_LENGTH = 85;

interface DesignOutcome {
  readonly record: InterviewRecord;
  readonly problem: Problem;
  readonly opinions: readonly Opinion[];
  readonly lastSubmission: DesignSubmission | undefined;
  readonly hasCounted: boolean;
}

/** Praise alone leaves nothing to practice. */
const hasAdvice = ({ summary, passages }: Opinion): boolean =>
  summary !== undefined || passages.some(({ label }) => label !== PRAISE_LABEL);

/** An interviewer's advice comes first, then a bug that the judge found, and only then what the ticks suggest. */
export async function chooseNextStep(outcome: DesignOutcome, context: InterviewContext): Promise<NextStep> {
  const { record, problem, opinions, lastSubmission } = outcome;
  if (opinions.some(hasAdvice)) return followAdvice(outcome, context);
  if (lastSubmission?.verdict.verdict === 'rejected')
    return {
      advice: 'Repair the design that the judge rejected, and submit it again.',
      link: createProblemLink(problem),
    };
  const gap = findCostliestGap(record.state, problem);
  if (!gap) return chooseStepWithoutGap(outcome, context);
  return {
    advice: `**${capitalize(gap.point.term)}.** ${gap.point.advice}`,
    link: await createPracticeLink(gap.topic.id, outcome, context),
    resource: gap.point.learn.flatMap((ref) => createResourceLink(ref, context) ?? [])[0],
  };
}

/**
 * Code can't tell what written advice is about, so no lesson is linked to it. A quiz is offered only on the topic that a
 * model named or on a point that someone marked as missed, because any other topic may be the one that they praised.
 */
async function followAdvice(outcome: DesignOutcome, context: InterviewContext): Promise<NextStep> {
  const { record, problem } = outcome;
  const review = getModelReview(record.state);
  const topic = problem.general
    ? undefined
    : (findTopic(problem, review?.nextTopic ?? '') ?? listMisses(outcome)[0]?.topic);
  const reminder = topic
    ? `Apply the feedback above. The quiz starts with a topic in which you missed a point: **${getTopicTitle(topic)}**`
    : 'Apply the feedback above in another interview.';
  return {
    advice: review ? breakLinks(review.nextStep) : reminder,
    link: topic ? await createPracticeLink(topic.id, outcome, context) : suggestInterview(context).link,
  };
}

const listMisses = ({ record, problem }: DesignOutcome) =>
  rankPointResults(record.state, problem).filter(({ outcome }) => outcome === 'missed');

function chooseStepWithoutGap(outcome: DesignOutcome, context: InterviewContext): NextStep {
  const { record, problem, lastSubmission, hasCounted } = outcome;
  const { id: interviewId, state } = record;
  // A team may have talked on a call, whereas a candidate who is alone answers in writing.
  const unassessed = rankPointResults(state, problem).find(
    ({ topic, outcome }) =>
      outcome === 'unassessed' &&
      (topic.answer || problem.general) &&
      (isTeamInterview(state) || wasDiscussed(state, topic.id)),
  )?.topic;
  if (unassessed)
    return {
      advice: `Tick the points that you made, starting with this topic: **${getTopicTitle(unassessed)}**`,
      link: {
        label: 'Review my answer',
        action: mockInterviewActions.review.id({ interviewId, topic: unassessed.id }),
        target: { rowId: unassessed.id },
      },
    };
  if (hasCounted && !lastSubmission && hasDesignTask(problem))
    return {
      advice: 'Write this design down, and see whether it survives the judge’s races, crashes and load.',
      link: createProblemLink(problem),
    };
  return suggestInterview(context, hasCounted || problem.general ? undefined : problem.id);
}

/** @param problemId The problem to repeat. Without one, it suggests a new problem. */
export function suggestInterview({ channelRef }: InterviewContext, problemId?: string): NextStep {
  const action = mockInterviewActions.solo.id({ problemId });
  return {
    advice: problemId
      ? 'Take this interview again, through to its deep dives.'
      : 'Try a problem that you haven’t seen.',
    link: {
      ...createStartInterviewButton(action, 'Start an interview', channelRef),
      target: { path: problemId ? `/interviews?problem=${problemId}` : '/interviews' },
    },
  };
}

export function chooseStoryStep(
  { id: roundId, state }: BehavioralRound,
  rows: readonly DebriefRow[],
  opinions: readonly Opinion[],
): NextStep {
  const findRow = (wanted: string) =>
    rows.find(({ points }) => points.some(({ outcome }) => outcome === wanted));
  const link = { ...MY_STORIES_BUTTON, target: { path: '/stories' } };
  if (opinions.some(hasAdvice))
    return { advice: 'Revise your stories with the feedback above, and practice them.', link };
  const [unassessed, lacking] = [findRow('unassessed'), findRow('missed')];
  if (unassessed)
    return {
      advice: `Compare **${unassessed.title}** with a strong example, and tick what it shows.`,
      link: {
        label: 'Assess my story',
        action: mockInterviewActions['star-summary'].id({
          roundId,
          page: unassessed.story?.index,
          view: 'checklist',
        }),
        target: { rowId: unassessed.id },
      },
    };
  if (lacking && state.savedStoryId !== undefined)
    return { advice: 'Add what is missing to your saved story, and practice it again.', link };
  return {
    advice: lacking
      ? `Save **${lacking.title}** to your stories, add what it still needs, and practice it.`
      : 'Write a story for a principle that has none yet.',
    link,
  };
}

const createProblemLink = ({ id }: Problem): DebriefLink => ({
  label: 'Open the problem',
  action: crossFeatureActions.judge.brief.id({ problemId: id }),
  target: { path: `/problems/${id}` },
});

/** The quiz asks one topic, then the others with a miss, and then the bank's questions on those misses. */
async function createPracticeLink(
  firstTopicId: string,
  outcome: DesignOutcome,
  context: InterviewContext,
): Promise<DebriefLink> {
  const { problem } = outcome;
  if (problem.general) return suggestInterview(context).link;
  const { reservedQuestionIds } = await loadExposure({ learner: context.learner }, context, context.now());
  const misses = listMisses(outcome);
  const topicIds = [firstTopicId, ...misses.map(({ topic }) => topic.id)];
  const bankIds = misses
    .flatMap(({ point }) => point.learn)
    .flatMap(({ kind, id }) => (kind === 'question' && !reservedQuestionIds.has(id) ? id : []));
  const questionIds = uniq([
    ...topicIds.map((id) => formatDeepDiveCardId(problem.id, id)),
    ...bankIds,
  ]).filter((_, index, ids) => ids.slice(0, index + 1).join().length <= MAX_QUESTION_IDS_LENGTH);
  return {
    label: 'Practice now',
    action: crossFeatureActions.quiz.drill.id({ questionIds }),
    target: { questionIds },
  };
}

/** Returns undefined for a question, which the quiz asks, and for a resource that no longer exists. */
function createResourceLink(
  { kind, id }: LearningResourceRef,
  { scenarios, learning }: InterviewContext,
): DebriefLink | undefined {
  if (kind === 'question') return undefined;
  if (kind === 'lesson') {
    const lesson = getCurriculum({ scenarios, learning }).get(id);
    return (
      lesson && {
        label: fitButtonLabel(`Lesson: ${lesson.title}`, 'Read the lesson'),
        action: crossFeatureActions.learn.open.id({ lessonId: lesson.id }),
        target: { path: `/learn/${lesson.id}` },
      }
    );
  }
  const [scenarioId = '', preset = ''] = id.split('/');
  if (!scenarios.ids.includes(scenarioId) || !scenarios.get(scenarioId).presets[preset]) return undefined;
  return {
    label: 'Watch the simulation',
    action: mockInterviewActions.run.id({ scenarioId, preset }),
    target: { path: `/simulate/${scenarioId}?preset=${preset}` },
  };
}

export const runRecommendedScenario = (
  { args }: MockPress<'run'>,
  context: InterviewContext,
): Promise<Reply> =>
  saveAndShowRun(createRunConfig(context.scenarios.get(args.scenarioId), args.preset), context);
