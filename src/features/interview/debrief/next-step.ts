/** Chooses the one thing to practice after an interview. */

import { createRunConfig } from '@quorum/sim';
import { capitalize } from '@quorum/util';
import type { ActionInteraction } from '../../../bot/command.ts';
import { createStartInterviewButton, crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import type { Button, Reply } from '../../../chat/index.ts';
import type { LearningResourceRef, Problem, RubricPoint } from '../../../content/problems/index.ts';
import { getCurriculum } from '../../course/index.ts';
import type { DesignSubmission } from '../../design/index.ts';
import { simulateAndShowRun } from '../../run-view/index.ts';
import { loadExposure } from '../../season/index.ts';
import type { MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { getModelReview } from '../running/interview.ts';
import { hasDesignTask } from '../running/transitions.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findCostliestGap, rankPointResults } from './gaps.ts';

interface NextStep {
  readonly advice: string;
  readonly button: Button;
}

/** Addresses the largest gap. A bug that the judge found comes before anyone's opinion, and the central question before the others. */
export async function chooseNextStep(
  record: InterviewRecord,
  problem: Problem,
  lastSubmission: DesignSubmission | undefined,
  isCompleted: boolean,
  context: InterviewContext,
): Promise<NextStep> {
  const { id: interviewId, state } = record;
  const problemButton = problem.general
    ? createStartInterviewButton(mockInterviewActions.solo.id(), 'Start an interview', context.channelRef)
    : {
        action: crossFeatureActions.judge.brief.id({ problemId: problem.id }),
        label: 'Open the problem',
        pagePath: `/problems/${problem.id}`,
      };
  const createReviewButton = (topic: string) => ({
    action: mockInterviewActions.review.id({ interviewId, topic }),
    label: 'Review my answer',
  });
  const { reservedQuestionIds } = await loadExposure({ learner: context.learner }, context, context.now());
  const findResource = ({ learn }: RubricPoint) =>
    learn
      .filter(({ kind, id }) => kind !== 'question' || !reservedQuestionIds.has(id))
      .flatMap((link) => createResourceButton(link, context) ?? [])[0];
  const modelAdvice = getModelReview(state)?.nextStep;
  if (lastSubmission?.verdict.verdict === 'rejected')
    return {
      advice: modelAdvice ?? 'Repair your design in writing, and see whether the judge accepts it.',
      button: problemButton,
    };

  const gap = findCostliestGap(state, problem);
  // A model's advice may be about anything, so no lesson is linked to it.
  if (modelAdvice)
    return { advice: modelAdvice, button: gap ? createReviewButton(gap.topic.id) : problemButton };
  if (gap)
    return {
      advice: `${capitalize(gap.point.term)}.`,
      button: findResource(gap.point) ?? createReviewButton(gap.topic.id),
    };

  const unassessed = rankPointResults(state, problem).find(
    ({ topic, outcome }) => outcome === 'unassessed' && (topic.answer || problem.general),
  )?.topic;
  if (unassessed)
    return {
      advice: 'Some questions weren’t assessed. Go through them, and tick the points that you made.',
      button: createReviewButton(unassessed.id),
    };
  if (state.estimates.some(({ outcome }) => outcome === 'wrong'))
    return {
      advice: 'Work through the estimates again, with the unit at every step.',
      button: {
        action: crossFeatureActions.learn.open.id({ lessonId: 'estimation' }),
        label: 'Lesson: Estimation',
        pagePath: '/learn/estimation',
      },
    };
  if (isCompleted && !lastSubmission && hasDesignTask(problem))
    return {
      advice: 'Write this design down, and see whether it survives the judge’s races, crashes and load.',
      button: problemButton,
    };
  const shouldMoveOn = isCompleted || problem.general;
  return {
    advice: shouldMoveOn
      ? 'Try a problem that you haven’t seen.'
      : 'Take this interview again, through to its deep dives.',
    button: createStartInterviewButton(
      mockInterviewActions.solo.id(shouldMoveOn ? {} : { problemId: problem.id }),
      'Start an interview',
      context.channelRef,
    ),
  };
}

/** Returns undefined if the resource no longer exists. */
function createResourceButton(
  { kind, id }: LearningResourceRef,
  { scenarios, learning }: Pick<InterviewContext, 'scenarios' | 'learning'>,
): Button | undefined {
  const [scenario = '', preset = ''] = id.split('/');
  if (kind === 'question')
    return (
      learning.bank.get(id) && {
        action: crossFeatureActions.quiz.drill.id({ questionIds: [id] }),
        label: 'Practice question',
      }
    );
  if (kind === 'lesson') {
    const lesson = getCurriculum({ scenarios, learning }).get(id);
    return (
      lesson && {
        action: crossFeatureActions.learn.open.id({ lessonId: lesson.id }),
        label: fitButtonLabel(`Lesson: ${lesson.title}`, 'Read the lesson'),
        pagePath: `/learn/${lesson.id}`,
      }
    );
  }
  if (!scenarios.ids.includes(scenario)) return undefined;
  const presetDefinition = scenarios.get(scenario).presets[preset];
  return (
    presetDefinition && {
      action: mockInterviewActions.run.id({ scenarioId: scenario, preset }),
      label: 'Watch the simulation',
    }
  );
}

export const runRecommendedScenario = (
  { args }: ActionInteraction<MockInterviewActionArgs<'run'>>,
  context: InterviewContext,
): Promise<Reply> =>
  simulateAndShowRun(createRunConfig(context.scenarios.get(args.scenarioId), args.preset), context);
