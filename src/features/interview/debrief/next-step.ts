/** Builds the buttons that lead from a scorecard to a lesson, a simulation or a question. */

import { createRunConfig } from '@quorum/sim';
import type { ActionInteraction } from '../../../bot/command.ts';
import { crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import { type Button, buttons, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import type { LearningResourceRef } from '../../../content/problems/index.ts';
import { getCurriculum } from '../../course/index.ts';
import { simulateAndShowRun } from '../../run-view/index.ts';
import type { MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import type { Scorecard } from '../score.ts';
import type { InterviewContext } from '../services.ts';

/** Gives advice with links to resources, and mentions any questions added to the candidate's reviews. */
export function buildNextStepBlocks(
  { nextSteps }: Scorecard,
  context: Pick<InterviewContext, 'scenarios' | 'learning'>,
): MessageBlock[] {
  if (nextSteps.length === 0) return [];
  const resourceButtons = nextSteps.flatMap(({ lesson }, i) => {
    const button = lesson && createResourceButton(lesson, context);
    if (!button) return [];
    const label = `${i + 1}. ${button.label}`;
    return [{ ...button, label: fitButtonLabel(label, label.replace(/:.*/, '')) }];
  });
  const reviewSteps = nextSteps.filter(
    ({ question }) => question !== undefined && context.learning.isKnownQuestion(question),
  );
  const reviewNote = 'Related questions have been added to your `/review` queue.';
  return [
    text(
      [
        '**Next steps**',
        ...nextSteps.map(({ point }, i) => `${i + 1}. ${point}`),
        ...(reviewSteps.length > 0 ? [`\n${reviewNote}`] : []),
      ].join('\n'),
    ),
    ...(resourceButtons.length > 0 ? [buttons(...resourceButtons)] : []),
  ];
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
        label: `Lesson: ${lesson.title}`,
      }
    );
  }
  if (!scenarios.ids.includes(scenario)) return undefined;
  const presetDefinition = scenarios.get(scenario).presets[preset];
  return (
    presetDefinition && {
      action: mockInterviewActions.run.id({ scenarioId: scenario, preset }),
      label: `Simulation: ${presetDefinition.title}`,
    }
  );
}

export const runRecommendedScenario = (
  { args }: ActionInteraction<MockInterviewActionArgs<'run'>>,
  context: InterviewContext,
): Promise<Reply> =>
  simulateAndShowRun(createRunConfig(context.scenarios.get(args.scenarioId), args.preset), context);
