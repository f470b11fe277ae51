/** Describes the problems for the web app. Only an answer has any of the rubric's points. */

import { UserError } from '../../../../bot/command.ts';
import {
  getProblemCatalog,
  MODEL_ANSWER_SECTIONS,
  type Problem,
} from '../../../../content/problems/index.ts';
import { encodeImage } from '../../../../infra/render/index.ts';
import type { ColorTheme } from '../../../../infra/render/palette.ts';
import { getCurriculum, renderFigure } from '../../../course/index.ts';
import type { ProblemAnswer, ProblemDetails, ProblemSummary } from '../../api.ts';
import { LEVEL_NAMES } from '../../rules/agenda.ts';
import { isInterviewOver } from '../../rules/design.ts';
import { interviewPreferences } from '../../rules/preferences.ts';
import type { InterviewContext } from '../../services.ts';
import type { InterviewRecord } from '../../store/interviews.ts';
import { listSketchPoints, revealModelAnswer } from '../../whiteboard/sketch.ts';

/** The count of attempts considers this many of the learner's latest interviews. */
const HISTORY_LENGTH = 500;
const MAX_RELATED_LESSONS = 6;

const loadHistory = ({ store, learner }: InterviewContext) =>
  store.interviews.listByLearner(learner.id, HISTORY_LENGTH);

export async function listProblems(context: InterviewContext): Promise<{ problems: ProblemSummary[] }> {
  const history = await loadHistory(context);
  const problems = getProblemCatalog().problems.toSorted((a, b) => a.level - b.level);
  return { problems: problems.map((problem) => summarizeProblem(problem, history)) };
}

function summarizeProblem(problem: Problem, history: readonly InterviewRecord[]): ProblemSummary {
  const { id, title, aliases, prompt, level, peakRate } = problem;
  const interviews = history.filter(({ state }) => state.problem === id);
  return {
    id,
    title,
    aliases,
    prompt,
    level,
    levelName: LEVEL_NAMES[level],
    peakRate,
    attempts: interviews.filter(({ state }) => isInterviewOver(state)).length,
    activeInterviewId: interviews.find(({ state }) => !isInterviewOver(state))?.id,
  };
}

export async function describeProblem(problem: Problem, context: InterviewContext): Promise<ProblemDetails> {
  return {
    ...summarizeProblem(problem, await loadHistory(context)),
    lessons: listRelatedLessons(problem, context),
  };
}

/** Lists the lessons that the rubric recommends most often. */
function listRelatedLessons({ rubric }: Problem, context: InterviewContext): ProblemDetails['lessons'] {
  const curriculum = getCurriculum(context);
  const mentions = rubric.points
    .flatMap(({ learn }) => learn)
    .flatMap(({ kind, id }) => (kind === 'lesson' && curriculum.get(id)) || []);
  const countMentions = (lesson: object) => mentions.filter((other) => other === lesson).length;
  return [...new Set(mentions)]
    .sort((a, b) => countMentions(b) - countMentions(a))
    .slice(0, MAX_RELATED_LESSONS)
    .map(({ id, title }) => ({ id, title }));
}

/** @throws UserError if the learner is in the middle of an interview on this problem. */
export async function revealProblemAnswer(
  problem: Problem,
  context: InterviewContext,
): Promise<ProblemAnswer> {
  await revealModelAnswer(problem, context);
  return {
    points: listSketchPoints(problem),
    sections: MODEL_ANSWER_SECTIONS.map((title) => ({ title, pages: problem.modelAnswer[title] })),
  };
}

/** @throws UserError if the answer has no such figure, or the learner is being interviewed on this problem. */
export async function revealAnswerFigure(
  problem: Problem,
  path: string,
  theme: ColorTheme,
  context: InterviewContext,
) {
  const figure = Object.values(problem.modelAnswer)
    .flat()
    .find((page) => page.figure?.path === path)?.figure;
  if (!figure) throw new UserError('That figure no longer exists. Please reload the page.');
  await revealModelAnswer(problem, context);
  return encodeImage((await renderFigure(figure, context.workers, theme)).picture);
}

export async function listSketches({ store, learner }: InterviewContext) {
  const { problemIds = [], chosenAt = 0 } = interviewPreferences.of(learner).repeats ?? {};
  return (await store.sketches.listByLearner(learner.id)).map(({ problem, at, retickedAt, pointIds }) => ({
    problem,
    pointIds,
    isRepeatDue: problemIds.includes(problem) && (retickedAt ?? at) < chosenAt,
  }));
}
