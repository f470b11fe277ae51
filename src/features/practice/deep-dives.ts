/**
 * Brings back the questions that were missed in interviews and sketches. Here, each is called a deep dive, whatever its topic. Every
 * assessment is a row in the answer log, and a review asks for free text. Neither earns points, because they are opinions.
 */

import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import {
  type AgendaQuestion,
  getProblemCatalog,
  INTERVIEW_LEVELS,
  type InterviewLevel,
} from '../../content/problems/index.ts';
import { fromStoredResponse, hasMadeEnoughPoints, type Question } from '../../content/questions/index.ts';
import type { LearnerRepository } from '../../infra/db/index.ts';
import { type FsrsMemoryModel, scheduleCardOnceMissed } from './fsrs/index.ts';
import { findInterviewQuestion } from './interview-questions.ts';
import type { AnswerRepository } from './store/answers.ts';
import type { Review } from './store/reviews.ts';

const TOPIC = 'Interview questions';

/** A debrief may offer a question that nobody assessed. It is asked at Senior SDE, which is an interview's default level. */
export const UNASSESSED_DEEP_DIVE_LEVEL = 4;

interface DeepDiveResult {
  readonly level: number;
  readonly isRecalled: boolean;
  /** It is absent for estimates that only Quorum checked. */
  readonly assessor?: 'candidate' | 'peer' | 'model';
  readonly problemId: string;
  readonly deepDiveId: string;
  /** Identifies the assessment. SQLite can reuse the id of an erased interview, so it should include the start time. */
  readonly key: string;
  /** Counts the corrections to that assessment. Each undoes the one before it, unless the question was reviewed since. */
  readonly revision?: number;
}

/** A card's id is `dive/<problem>/<deep dive>`. A session adds `#<level>`, which decides the points that are expected. */
export const isDeepDiveId = (id: string): boolean => id.startsWith('dive/');

const listExpectedPoints = ({ points }: Pick<AgendaQuestion, 'points'>, level: InterviewLevel) =>
  points.filter((point) => point.level <= level);

/** Whether the candidate made all of the `must` points and at least half of all the points at or below their level. */
export const isDeepDiveRecalled = (
  question: Pick<AgendaQuestion, 'points'>,
  level: InterviewLevel,
  madePointIds: readonly string[],
): boolean => hasMadeEnoughPoints(listExpectedPoints(question, level), ({ id }) => madePointIds.includes(id));

/** Returns what a card's id refers to, or `undefined` if it isn't a question that is still on an agenda. */
export function findDeepDive(cardId: string) {
  if (!isDeepDiveId(cardId)) return undefined;
  const [, problemId = '', deepDiveId = ''] = cardId.split('/');
  const problem = getProblemCatalog().find(problemId);
  const deepDive = problem && findInterviewQuestion(problem, deepDiveId);
  return deepDive && { ...deepDive, id: deepDiveId, problem };
}

/** Builds the question for an id, with or without its level. Returns `undefined` where `findDeepDive` does. */
export function buildDeepDiveQuestion(instanceId: string): Question | undefined {
  const [id = '', levelText] = instanceId.split('#');
  const deepDive = findDeepDive(id);
  if (!deepDive) return undefined;
  const { problem, question, pushback, answer } = deepDive;
  const level = INTERVIEW_LEVELS.find((one) => one === Number(levelText)) ?? problem.level;
  const points = listExpectedPoints(deepDive, level);
  return {
    kind: 'text',
    id,
    topic: TOPIC,
    level,
    // The points and the strong answer cover the pushback too, so it has to be asked.
    prompt: `**${problem.title}:** ${question}${pushback ? `\n\n**Follow-up:** ${pushback}` : ''}`,
    points: points.map(({ weight, text, term }) => ({
      weight: weight === 'must' ? 'must' : 'should',
      text,
      relatedTerms: [term],
      phrasings: [],
    })),
    explanation: answer,
    deepDive: { hint: points.find(({ hints }) => hints)?.hints?.[0] },
    sources: [],
    expectations: [],
    file: `content/problems/${problem.id}/rubric.yaml`,
  };
}

/** Says whether a logged answer to a deep dive ticked each point on its list, by ID. An assessment or a skip has no list. */
export function readTicks({ question: id, level, response }: Review): Record<string, boolean> {
  const [deepDive, question] = [findDeepDive(id), buildDeepDiveQuestion(`${id}#${level}`)];
  if (!deepDive || !question) return {};
  const answer = fromStoredResponse(question, response);
  if (!('covered' in answer)) return {};
  const points = listExpectedPoints(deepDive, question.level as InterviewLevel);
  return Object.fromEntries(points.map((point, index) => [point.id, answer.covered.includes(index)]));
}

export const formatDeepDiveCardId = (problemId: string, deepDiveId: string): string =>
  `dive/${problemId}/${deepDiveId}`;

/**
 * Logs how a deep dive was assessed in an interview or a sketch, and makes a missed one due on the next day. It joins the
 * caller's transaction. It does nothing if the same key, revision and deep dive were recorded before, or the learner was erased.
 *
 * @param learnerId The candidate, whoever made the assessment.
 */
export async function recordDeepDiveResult(
  { problemId, deepDiveId, level, isRecalled, assessor, key, revision }: DeepDiveResult,
  learnerId: number,
  services: {
    readonly store: {
      readonly learners: Pick<LearnerRepository, 'get'>;
      readonly answers: Pick<AnswerRepository, 'record' | 'findLatest' | 'undo'>;
    };
    readonly learning: { loadMemoryModel(learner: number, now: number): Promise<FsrsMemoryModel> };
    now(): number;
  },
): Promise<void> {
  const { store, learning } = services;
  const learner = await store.learners.get(learnerId);
  if (!learner) return;
  const at = services.now();
  const model = await learning.loadMemoryModel(learnerId, at);
  const question = formatDeepDiveCardId(problemId, deepDiveId);
  const grade = isRecalled ? 3 : 1;
  const assessmentKey = `${question}:${key}`;
  const eventKey = revision === undefined ? assessmentKey : `${assessmentKey}:${revision}`;
  const latest = revision ? await store.answers.findLatest(learnerId, question) : undefined;
  if (latest?.eventKey.startsWith(`${assessmentKey}:`) && latest.eventKey !== eventKey)
    await store.answers.undo(latest.id, at);
  await store.answers.record(
    {
      learner: learnerId,
      question,
      topic: TOPIC,
      level,
      eventKey,
      mode: 'interview',
      // It counts for no workspace's leaderboard.
      scope: '',
      day: getLearnerStudyDate(learner, at),
      at,
      hinted: false,
      response: { assessor },
      score: Number(isRecalled),
    },
    (history) => {
      const card = scheduleCardOnceMissed(model, history.card, { at, grade });
      return { grade, points: 0, card: card && !isRecalled ? { ...card, due: at } : card };
    },
  );
}
