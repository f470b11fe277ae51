/** Finishes a sketch in chat, by ticking the answer's points. */

import { upperFirst } from 'es-toolkit';
import type { ActionInteraction } from '../../../bot/command.ts';
import { createContinueButton } from '../../../bot/links.ts';
import { buttons, heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import { requireProblem } from '../flows/start-design.ts';
import type { InterviewContext } from '../services.ts';
import { finishSketch, listSketchPoints, revealModelAnswer } from '../whiteboard/sketch.ts';
import { buildNotesBlocks } from './sketch.ts';

/** Lists the ticks of a finished sketch, without any point that has since left the rubric. */
async function findEarlierTicks(problem: Problem, { store, learner }: InterviewContext) {
  const sketch = (await store.sketches.listByLearner(learner.id)).find((one) => one.problem === problem.id);
  return sketch && listSketchPoints(problem).flatMap(({ id }) => (sketch.pointIds.includes(id) ? id : []));
}

const formatScore = (problem: Problem, pointIds: readonly string[]): string =>
  `${pointIds.length} of ${listSketchPoints(problem).length}`;

/** The points' IDs are too long for a button. */
const encodeTicks = (problem: Problem, pointIds: readonly string[]): string =>
  listSketchPoints(problem)
    .map(({ id }) => Number(pointIds.includes(id)))
    .join('');

export async function revealSketchPoints(
  { args }: ActionInteraction<MockInterviewActionArgs<'sketch-points'>>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(args.problemId);
  const problemId = problem.id;
  await revealModelAnswer(problem, context);
  const points = listSketchPoints(problem);
  const earlier = await findEarlierTicks(problem, context);
  const result =
    earlier &&
    `Last time, you had ${formatScore(problem, earlier)} key points${earlier.length > 0 ? ', marked ✓' : ''}. Tick again only for a new attempt.`;
  return privateReply(
    heading(`Check your sketch: ${problem.title}`),
    ...(await buildNotesBlocks(problem, context)),
    ...(result ? [text(result)] : []),
    text(
      points
        .map((point, i) => `${i + 1}. ${earlier?.includes(point.id) ? '✓ ' : ''}${point.text}`)
        .join('\n'),
    ),
    {
      kind: 'select',
      action: mockInterviewActions.sketched.id({ problemId }),
      placeholder: 'Tick the points that you had',
      max: points.length,
      options: points.map(({ id, term }, i) => ({ value: id, label: `${i + 1}. ${upperFirst(term)}` })),
    },
    buttons({ action: mockInterviewActions.sketched.id({ problemId, tag: 'none' }), label: 'None of these' }),
  );
}

export const tickSketchPoints = (
  { args, selectedValues }: ActionInteraction<MockInterviewActionArgs<'sketched'>>,
  context: InterviewContext,
): Promise<Reply> => finishOrAsk(requireProblem(args.problemId), selectedValues, undefined, context);

export function replaceSketchTicks(
  { args: { problemId, ticks, earlier } }: ActionInteraction<MockInterviewActionArgs<'resketched'>>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(problemId);
  const tickedIds = listSketchPoints(problem).flatMap(({ id }, i) => (ticks[i] === '1' ? id : []));
  return finishOrAsk(problem, tickedIds, earlier, context);
}

/**
 * A menu stays in the chat for good, so it asks before it takes away a tick.
 *
 * @param confirmed The encoded ticks that the learner has agreed to replace.
 */
async function finishOrAsk(
  problem: Problem,
  tickedIds: readonly string[],
  confirmed: string | undefined,
  context: InterviewContext,
): Promise<Reply> {
  const problemId = problem.id;
  const earlierIds = (await findEarlierTicks(problem, context)) ?? [];
  const [ticks, earlier] = [encodeTicks(problem, tickedIds), encodeTicks(problem, earlierIds)];
  if (earlier !== confirmed && earlierIds.some((id) => !tickedIds.includes(id)))
    return privateReply(
      text(
        `**Replace your result for ${problem.title}?** You had ${formatScore(problem, earlierIds)} key points, and this attempt has ${tickedIds.length}.`,
      ),
      buttons(
        {
          action: mockInterviewActions.resketched.id({ problemId, ticks, earlier }),
          label: 'Replace my result',
          style: 'danger',
        },
        { action: mockInterviewActions['sketch-points'].id({ problemId }), label: 'Keep my result' },
      ),
    );
  const { pointIds, notice = '' } = await finishSketch(problem, tickedIds, context);
  return privateReply(
    text(
      `**Sketched and read: ${problem.title}.** You had ${formatScore(problem, pointIds)} key points. ${notice}`.trim(),
    ),
    buttons(createContinueButton(), { action: mockInterviewActions.answers.id(), label: 'Model answers' }),
  );
}
