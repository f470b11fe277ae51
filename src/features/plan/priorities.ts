/** Ranks lessons and problems by what the content says about itself, so new content needs no entry here. */

import { countBy, maxBy } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { FREQUENCY_SCORES, scoreFrequency } from '../../content/frequency.ts';
import {
  type InterviewLevel,
  type LearningResourceRef,
  loadRubric,
  type Problem,
} from '../../content/problems/index.ts';
import type { QuestionBank } from '../../content/questions/index.ts';
import type { Curriculum, Lesson } from '../course/index.ts';
import type { ExamAnswer } from '../exam/index.ts';

export interface RankedProblem {
  readonly problem: Problem;
  /** It is on the scale of `FREQUENCY_SCORES`, less half a point for each level away from the target. */
  readonly score: number;
  /** The lessons to read first, with the central one first. */
  readonly lessons: readonly Lesson[];
}

/** How many lessons are taken from the rubric of a problem that doesn't list its own. */
const RUBRIC_LESSON_COUNT = 2;

/** Returns the lesson that teaches what a rubric point links to. */
export function findLessonForResource(
  { kind, id }: LearningResourceRef,
  course: Curriculum,
  bank: QuestionBank,
): Lesson | undefined {
  if (kind !== 'question') return course.get(id.replace(/\/.*/, ''));
  const question = bank.get(id);
  return question && course.findLessonForQuestion(question);
}

async function listProblemLessons(
  problem: Problem,
  course: Curriculum,
  bank: QuestionBank,
): Promise<Lesson[]> {
  if (problem.lessons) return problem.lessons.flatMap((id) => course.get(id) ?? []);
  const cited = (await loadRubric(problem)).points
    .flatMap(({ learn }) => learn.flatMap((resource) => findLessonForResource(resource, course, bank) ?? []))
    // Every rubric cites the basics, which says nothing about this problem.
    .filter(({ frequency }) => frequency !== 'always' && frequency !== 'rarely');
  const counts = countBy(cited, ({ id }) => id);
  return [...new Set(cited)]
    .sort((a, b) => (counts[b.id] ?? 0) - (counts[a.id] ?? 0))
    .slice(0, RUBRIC_LESSON_COUNT);
}

/** Ranks the problems by how often they are asked at a level. Among equals, those written for that level come first. */
export async function rankProblems(
  level: InterviewLevel,
  problems: readonly Problem[],
  course: Curriculum,
  bank: QuestionBank,
): Promise<RankedProblem[]> {
  const ranked: RankedProblem[] = [];
  // Rubrics are loaded one by one, so that their first use doesn't hold up other requests.
  for (const problem of problems)
    ranked.push({
      problem,
      score: scoreFrequency(problem.frequency, level) - Math.abs(problem.level - level) / 2,
      lessons: await listProblemLessons(problem, course, bank),
    });
  return ranked.sort(
    (a, b) => b.score - a.score || b.problem.reportedIn.length - a.problem.reportedIn.length,
  );
}

/**
 * Rates a lesson by how often interviews at a level need it, on the scale of `FREQUENCY_SCORES`. Among equals, the one
 * that more of the common problems build on gets up to half a point more. Those that every interview needs tie, so
 * they stay in the course's order.
 */
export function rateLesson(
  lesson: Lesson,
  level: InterviewLevel,
  problems: readonly RankedProblem[],
): number {
  const frequency = scoreFrequency(lesson.frequency, level);
  if (frequency === FREQUENCY_SCORES.always) return frequency;
  const demand = sumBy(problems, ({ score, lessons }) =>
    score >= FREQUENCY_SCORES.sometimes && lessons.includes(lesson) ? score : 0,
  );
  return frequency + demand / (demand + 1) / 2;
}

/**
 * Returns what the exam adds to a lesson's rating: 1 if its latest question there was missed, and -0.5 if
 * all of them were right.
 */
export function rateExamResults(lesson: Lesson, examAnswers: readonly ExamAnswer[]): number {
  const answers = examAnswers.filter((answer) => answer.lesson === lesson);
  const latest = maxBy(answers, ({ at }) => at);
  if (!latest) return 0;
  if (!latest.isRight) return 1;
  return answers.every(({ isRight }) => isRight) ? -0.5 : 0;
}
