/**
 * Who may read a model answer, and "sketch, then read". Chat and the web app's endpoints both call these functions. A
 * sketch has no session. Its notes are an ordinary draft, and only ticking the answer's points finishes it, so a sketch
 * on paper works the same way.
 */

import { compact, uniq } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { canOpenInBrowser } from '../../../bot/links.ts';
import { type AgendaQuestion, listAgendaQuestions, type Problem } from '../../../content/problems/index.ts';
import { describeAward } from '../../leaderboard/index.ts';
import { recordDeepDiveResult, recordFinishedProblem } from '../../practice/index.ts';
import type { SketchPoint, SketchTask } from '../api.ts';
import { getTargetLevel } from '../rules/agenda.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext, InterviewViewContext } from '../services.ts';

/** Two interviews on questions of their own share only the general probes, so they never conflict. */
export const canReadAnswer = async (
  { id, general }: Problem,
  { store, learner }: InterviewViewContext,
): Promise<boolean> =>
  general !== undefined || (await store.interviews.findActive(learner.id))?.state.problem !== id;

/** @throws UserError if the learner is in the middle of an interview on this problem. */
export async function assertCanReadAnswer(problem: Problem, context: InterviewViewContext) {
  if (!(await canReadAnswer(problem, context)))
    throw new UserError(
      'You’re being interviewed on this problem. The model answer is available once you finish.',
    );
}

/**
 * Records that the learner has seen the solution, so that later interviews prefer other problems.
 *
 * @throws UserError like `assertCanReadAnswer`.
 */
export async function revealModelAnswer(problem: Problem, context: InterviewContext): Promise<void> {
  const { store, learner, now } = context;
  await assertCanReadAnswer(problem, context);
  if (problem.general) return;
  await store.designSubmissions.recordAnswerView(learner.id, { problem: problem.id, followUp: 0 }, now());
}

/** Ten minutes are enough for the design, the central question and the hard part, if that is another question. */
export function listSketchQuestions(problem: Problem): AgendaQuestion[] {
  const { deepDives, hardPart } = problem.rubric.agenda;
  const ids = ['design', Object.keys(deepDives)[0], hardPart];
  return listAgendaQuestions(problem).filter(({ id }) => ids.includes(id));
}

/** @throws UserError like `assertCanReadAnswer`, because the task gives away the interview's central question. */
export async function describeSketchTask(problem: Problem, context: InterviewContext): Promise<SketchTask> {
  await assertCanReadAnswer(problem, context);
  const { id, title, prompt, modelAnswer } = problem;
  const hasWhiteboard = context.channelRef.platform === 'page' || canOpenInBrowser(context);
  return {
    id,
    title,
    prompt,
    requirements: modelAnswer.Requirements.flatMap(({ above, below }) => [above, below]).join('\n\n'),
    instructions: [
      `**Take about ten minutes.** Draw boxes and arrows ${hasWhiteboard ? 'on the whiteboard or ' : ''}on paper, and note your reasons. Nothing is timed or graded.`,
      '',
      '1. What are the main components, what do they store, and how does a request flow through them?',
      ...listSketchQuestions(problem)
        .slice(1)
        .map(({ question }, index) => `${index + 2}. ${question}`),
    ].join('\n'),
    translationNotice: context.translatorModel?.translationNotice,
  };
}

export const listSketchPoints = (problem: Problem): SketchPoint[] =>
  uniq(listSketchQuestions(problem).flatMap(({ points }) => points)).map(({ id, term, text }) => ({
    id,
    term,
    text,
  }));

/**
 * Marks the problem as sketched and read. A question with an unticked point comes back for review, as in an interview.
 *
 * @returns Those of `tickedIds` that are the problem's points, and a `notice` in plain text about what the
 *   sketch earned and what will come back.
 * @throws UserError if the learner hasn't opened the answer, or like `assertCanReadAnswer`.
 */
export async function finishSketch(
  problem: Problem,
  tickedIds: readonly string[],
  context: InterviewContext,
): Promise<{ pointIds: string[]; notice?: string }> {
  const { store, learner, now } = context;
  await assertCanReadAnswer(problem, context);
  if (!(await store.designSubmissions.listViewedProblems(learner.id)).includes(problem.id))
    throw new UserError(`Read the model answer first, with \`/mock problems ${problem.id}\`.`);
  const pointIds = listSketchPoints(problem).flatMap(({ id }) => (tickedIds.includes(id) ? id : []));
  const { repeats } = interviewPreferences.of(learner);
  const repeat = repeats?.problemIds.includes(problem.id) ? repeats : undefined;
  const results = listSketchQuestions(problem).map(({ id, points }) => {
    const missed = points.filter((point) => !pointIds.includes(point.id));
    return {
      problemId: problem.id,
      deepDiveId: id,
      assessor: 'candidate' as const,
      isRecalled: missed.length === 0,
      // A review expects only the points up to its level.
      level: Math.max(getTargetLevel(learner), ...missed.map(({ level }) => level)),
      // Sending the same ticks again records nothing, unless the plan has since asked for the sketch again.
      key: `sketch:${learner.id}:${missed.map((point) => point.id).join()}${repeat ? `:${repeat.chosenAt}` : ''}`,
    };
  });
  const award = await store.transaction(async () => {
    const finished = await store.sketches.listByLearner(learner.id);
    // Otherwise, one press of an old button each day would keep a streak.
    const isFirst = !finished.some((sketch) => sketch.problem === problem.id);
    const earned = isFirst && !repeat && (await recordFinishedProblem(problem.id, context, now()));
    for (const result of results) await recordDeepDiveResult(result, learner.id, context);
    await store.sketches.save(learner.id, { problem: problem.id, at: now(), pointIds });
    return earned;
  });
  const sentences = compact([
    award && describeAward(award),
    results.some(({ isRecalled }) => !isRecalled) && 'What you missed will come back in your reviews.',
  ]);
  return { pointIds, notice: sentences.join(' ') || undefined };
}
