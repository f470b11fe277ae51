/**
 * Presents exam answers to the rest of the learner's record. They are read from the attempts and never copied to the
 * answer log, where they would become reviews that show the exam's solutions, and would affect the rules for points.
 */
import { scoreFrequency } from '../../../content/frequency.ts';
import { type CourseContent, createLessonFinder, type Lesson } from '../../course/index.ts';
import type { ExamAttempt } from '../rules/records.ts';

export interface ExamAnswer {
  /** The id of the question or of its generator. */
  readonly question: string;
  readonly topic: string;
  /** It is absent if the question has been deleted from the bank. */
  readonly lesson?: Lesson;
  readonly at: number;
  /** The response, in the format of the answer log. */
  readonly response: unknown;
  readonly isRight: boolean;
}

/** Lists the answers of the attempts that have ended, so that nothing tells a candidate how a running one is going. */
export function listExamAnswers(attempts: readonly ExamAttempt[], content: CourseContent): ExamAnswer[] {
  const findLesson = createLessonFinder(content);
  return attempts
    .flatMap(({ endedAt, items }) => (endedAt === null ? [] : items))
    .flatMap(({ id, topic, answer }) =>
      answer
        ? {
            question: id,
            topic,
            lesson: findLesson(id),
            at: answer.at,
            response: answer.response,
            isRight: answer.right,
          }
        : [],
    );
}

const LOWEST_INTERVIEW_LEVEL = 3;

/** Lists the lessons behind the missed questions, with the most missed first, and then the most needed in interviews. */
export function listMissedLessons(answers: readonly ExamAnswer[]): { lesson: Lesson; missCount: number }[] {
  const rate = ({ frequency }: Lesson) => scoreFrequency(frequency, LOWEST_INTERVIEW_LEVEL);
  const misses = answers.filter(({ isRight }) => !isRight);
  return [...Map.groupBy(misses, ({ lesson }) => lesson)]
    .flatMap(([lesson, { length }]) => (lesson ? { lesson, missCount: length } : []))
    .sort((a, b) => b.missCount - a.missCount || rate(b.lesson) - rate(a.lesson));
}
