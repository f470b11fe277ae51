/** Decides which sections count as read. Someone who passes a quiz has no need to read what it covers. */
import { uniqBy } from 'es-toolkit/array';
import type { Lesson } from '../../content/lessons/curriculum.ts';
import { listUnits } from '../../content/syllabus.ts';
import type { LearningService, Review } from '../practice/index.ts';
import { type CourseContent, getCurriculum, getQuestionLessons } from './course.ts';
import type { CourseContext } from './services.ts';
import type { LessonPageView } from './store/page-views.ts';

/** A quiz has five questions. In a longer one, the same share must be right. */
const PASS_MARK = { count: 4, share: 0.8 };
const QUIZ_MODES = ['quiz', 'plan'];

type QuizContent = CourseContent & { readonly learning: LearningService };

const findLesson = (questionId: string, content: QuizContent) =>
  getQuestionLessons(content).get(questionId) ??
  getCurriculum(content).get(content.learning.generators.get(questionId)?.scenarioId ?? '');

/**
 * Starts a quiz that prefers the lesson's own questions, even seen ones, because only they count toward passing it.
 * @returns Its first item, or `undefined` if there are no questions.
 */
export function startQuizOnLesson(
  lesson: Lesson,
  context: QuizContent & Pick<CourseContext, 'learner' | 'now' | 'random'>,
) {
  const { learning, learner, now, random } = context;
  const filter = {
    topic: lesson.topic.id,
    count: 5,
    focusRun: { scenario: lesson.scenario?.id ?? lesson.id },
  };
  return learning.startQuiz(learner, filter, now(), random, {
    isPreferred: (id) => findLesson(id, context) === lesson,
  });
}

/**
 * Returns `pageViews`, followed by the sections of each lesson and unit whose quiz the learner has passed, with the
 * time of that quiz. A section may appear more than once.
 *
 * @param answers Oldest first.
 */
export function listReadPages(
  pageViews: readonly LessonPageView[],
  answers: readonly Review[],
  content: QuizContent,
): LessonPageView[] {
  const lessons = getQuestionLessons(content);
  const keptAnswers = answers.filter(({ undoneAt }) => undoneAt === undefined);
  const quizAnswers = keptAnswers.filter(({ mode }) => QUIZ_MODES.includes(mode));
  const quizzes = [...Map.groupBy(quizAnswers, ({ session }) => session).values()];
  const questionsByLesson = Map.groupBy(lessons.keys(), (id) => lessons.get(id));
  const readPages = [...pageViews];
  for (const quiz of quizzes) {
    for (const [lesson, lessonAnswers] of Map.groupBy(quiz, ({ question }) =>
      findLesson(question, content),
    )) {
      const at = findPassTime(lessonAnswers, questionsByLesson.get(lesson)?.length);
      if (lesson && at)
        readPages.push(...lesson.pages.map(({ id }) => ({ lesson: lesson.id, page: id, at })));
    }
  }
  // A unit's quiz leaves out the questions that were answered before, so the first answers count as one quiz too.
  for (const quiz of [uniqBy(keptAnswers, ({ question }) => question), ...quizzes]) {
    for (const { questions, sections } of listUnits()) {
      const at = findPassTime(quiz.filter(({ question }) => questions.some(({ id }) => id === question)));
      if (at)
        readPages.push(...sections.map(({ lessonId, pageId }) => ({ lesson: lessonId, page: pageId, at })));
    }
  }
  return readPages;
}

/**
 * Says in Markdown whether one session's answers pass the quiz of a unit, or of the lesson that most of them are about.
 * @returns `undefined` for any other quiz.
 */
export function describeQuizOutcome(answers: readonly Review[], content: QuizContent): string | undefined {
  if (!answers.every(({ mode }) => QUIZ_MODES.includes(mode))) return undefined;
  const unit = listUnits().find(({ questions }) =>
    answers.every(({ question }) => questions.some(({ id }) => id === question)),
  );
  // The rest of a unit's quiz was answered elsewhere, so a part of it decides nothing.
  if (unit) return answers.length === unit.questions.length ? formatOutcome(unit.title, answers) : undefined;
  for (const [lesson, own] of Map.groupBy(answers, ({ question }) => findLesson(question, content))) {
    if (!lesson || own.length <= answers.length / 2) continue;
    const questions = [...getQuestionLessons(content).values()].filter((one) => one === lesson);
    const questionCount = questions.length || undefined;
    // A quiz on a whole topic can pass a lesson, but it was no attempt at one.
    if (own.length === answers.length || findPassTime(own, questionCount))
      return formatOutcome(lesson.title, own, questionCount);
  }
  return undefined;
}

function formatOutcome(
  title: string,
  answers: readonly Review[],
  questionCount?: number,
): string | undefined {
  if (findPassTime(answers, questionCount)) return `You passed, so *${title}* counts as read.`;
  const mark = getPassMark(answers.length, questionCount);
  return mark <= answers.length
    ? `You didn’t pass this time: the pass mark for *${title}* is ${mark} of ${answers.length}.`
    : undefined;
}

/** Returns how many answers must be right. A lesson with too few questions for the pass mark needs all of them. */
const getPassMark = (answerCount: number, questionCount = Infinity): number =>
  Math.max(Math.min(PASS_MARK.count, questionCount), Math.ceil(PASS_MARK.share * answerCount));

function findPassTime(answers: readonly Review[], questionCount = Infinity): number | undefined {
  const right = answers.filter(({ score }) => score >= 1);
  if (right.length < getPassMark(answers.length, questionCount)) return undefined;
  return right[Math.min(PASS_MARK.count, questionCount) - 1]?.at;
}
