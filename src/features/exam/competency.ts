/**
 * Estimates a learner's ability per topic and per AWS service. It uses their whole answer history, because
 * one exam has only about three answers per topic.
 */

import type { ScenarioRegistry } from '@quorum/sim';
import { getOrThrow } from '@quorum/util';
import { toReviewCardId } from '../../content/questions/index.ts';
import { getCurriculum, type Lesson } from '../course/index.ts';
import type { LearningService } from '../practice/index.ts';
import { type AbilityEstimate, estimateAbility, type ScoredIrtResponse } from './ability.ts';
import { getCachedItemDifficulties } from './difficulty-cache.ts';
import { buildExamItemPool, type ExamItem } from './items.ts';
import { getScoredResponses } from './result.ts';
import type { ExamStore } from './services.ts';

/** With fewer distinct questions, an estimate would mostly reflect the prior. */
export const MIN_COMPETENCY_ANSWERS = 8;
/** A repeat answer within this window shows recall of the solution rather than ability. */
const RECALL_WINDOW_MS = 7 * 86_400_000;

export interface Competency {
  readonly title: string;
  readonly isAwsService: boolean;
  /** The number of distinct questions answered. */
  readonly answerCount: number;
  readonly correctCount: number;
  /** The number of coding exercise stages passed. It is shown next to the estimate and does not affect it. */
  readonly passedStageCount: number;
  /** Absent when there are fewer than `MIN_COMPETENCY_ANSWERS` answers. */
  readonly estimate?: AbilityEstimate;
  /** The command to suggest: the lesson that covers the most missed questions, or else more practice. */
  readonly nextCommand: string;
}

interface PastAnswer {
  readonly id: string;
  readonly at: number;
  readonly right: boolean;
  /** True if the answer used a hint, was undone, or was self-graded from memory. */
  readonly wasAssisted?: boolean;
}

/**
 * Maps each question id to whether its latest informative answer was correct. Quick repeats and assisted
 * correct answers are ignored.
 */
export function selectInformativeAnswers(answers: readonly PastAnswer[]): Map<string, boolean> {
  const [lastSeenAt, correctById] = [new Map<string, number>(), new Map<string, boolean>()];
  for (const { id, at, right, wasAssisted } of [...answers].sort((a, b) => a.at - b.at)) {
    if (!(wasAssisted && right) && at - (lastSeenAt.get(id) ?? Number.NEGATIVE_INFINITY) >= RECALL_WINDOW_MS)
      correctById.set(id, right);
    lastSeenAt.set(id, at);
  }
  return correctById;
}

export async function computeCompetencies(
  learner: number,
  services: {
    readonly store: ExamStore;
    readonly learning: LearningService;
    readonly scenarios: ScenarioRegistry;
  },
): Promise<Competency[]> {
  const { store, learning } = services;
  const course = getCurriculum(services);
  const log = await store.answers.listByLearner(learner);
  const attempts = (await store.exams.listByLearner(learner)).filter(({ endedAt }) => endedAt !== null);
  const correctById = selectInformativeAnswers([
    ...log.map(({ question, at, score, hinted, undoneAt, response }) => ({
      id: toReviewCardId(question),
      at,
      right: score >= 1,
      wasAssisted:
        hinted || undoneAt !== undefined || (response as { kind?: string } | null)?.kind === 'recalled',
    })),
    ...attempts.flatMap(getScoredResponses),
  ]);
  const findLesson = (id: string) => {
    const question = learning.bank.get(id);
    return question
      ? course.findLessonForQuestion(question)
      : course.get(learning.generators.get(id)?.scenarioId ?? '');
  };
  const items = buildExamItemPool(learning, getCachedItemDifficulties(store)).map((item) => ({
    ...item,
    lesson: findLesson(item.id),
  }));
  const responses = items
    .filter(({ id }) => correctById.has(id))
    .map((item) => ({ ...item, right: getOrThrow(correctById, item.id) }));
  const countPassedStages = (topic: string) =>
    new Set(log.filter((one) => one.mode === 'exercise' && one.topic === topic).map((one) => one.question))
      .size;
  return [
    ...course.topics.map(({ id, title }) => ({
      title,
      isAwsService: false,
      passedStageCount: countPassedStages(id),
      ...summarizeResponses(
        responses.filter(({ topic }) => topic === id),
        `/quiz ${id}`,
      ),
    })),
    ...course.lessons
      .filter(({ scenario }) => scenario?.topic === 'aws')
      // A lesson about a single outage is not a service, and could never collect enough answers.
      .filter(
        (serviceLesson) =>
          items.filter(({ lesson }) => lesson === serviceLesson).length >= MIN_COMPETENCY_ANSWERS,
      )
      .map((serviceLesson) => ({
        title: serviceLesson.title,
        isAwsService: true,
        passedStageCount: 0,
        ...summarizeResponses(
          responses.filter(({ lesson }) => lesson === serviceLesson),
          `/learn ${serviceLesson.id}`,
        ),
      })),
  ];
}

function summarizeResponses(
  responses: readonly (ExamItem & ScoredIrtResponse & { readonly lesson?: Lesson })[],
  fallbackCommand: string,
) {
  const missed = responses.filter(({ right }) => !right);
  const counts = { answerCount: responses.length, correctCount: responses.length - missed.length };
  if (responses.length < MIN_COMPETENCY_ANSWERS) return { ...counts, nextCommand: fallbackCommand };
  const missedLessonIds = missed.flatMap(({ lesson }) => lesson?.id ?? []);
  const countMisses = (id: string) => missedLessonIds.filter((one) => one === id).length;
  const [weakestLessonId] = [...new Set(missedLessonIds)].sort((a, b) => countMisses(b) - countMisses(a));
  return {
    ...counts,
    estimate: estimateAbility(responses),
    nextCommand: weakestLessonId ? `/learn ${weakestLessonId}` : fallbackCommand,
  };
}
