/**
 * Brings back the questions that were missed in interviews and sketches. Here, each is called a deep dive, whatever its topic. Every
 * assessment is a row in the answer log, and a review asks for free text. Neither earns points, because they are opinions.
 */

import {
  type AgendaQuestion,
  findTopic,
  getProblemCatalog,
  INTERVIEW_LEVELS,
  type InterviewLevel,
  listAgendaQuestions,
  type Problem,
  type RubricPoint,
} from '../../../content/problems/index.ts';
import { fromStoredResponse, hasMadeEnoughPoints, type Question } from '../../../content/questions/index.ts';
import type { Review } from './answer-log.ts';

export const DEEP_DIVE_TOPIC = 'Interview questions';

/** A debrief may offer a question that nobody assessed. It is asked at Senior SDE, which is an interview's default level. */
export const UNASSESSED_DEEP_DIVE_LEVEL = 4;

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
    topic: DEEP_DIVE_TOPIC,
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

interface InterviewQuestion {
  readonly question: string;
  readonly pushback?: string;
  readonly points: readonly RubricPoint[];
  /** A strong answer, in Markdown. */
  readonly answer: string;
}

const formatList = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

/**
 * Words an interview's question so that it can be answered in a review, without the conversation around it. Returns
 * `undefined` if the problem has no question with that id.
 */
export function findInterviewQuestion(problem: Problem, id: string): InterviewQuestion | undefined {
  const topic = findTopic(problem, id);
  if (!topic) return undefined;
  const { question, points } = topic;
  if (topic.answer !== undefined) return { ...topic, answer: topic.answer };
  if (id === 'hardest') {
    // The central question is one good choice of the hardest part.
    const central = listAgendaQuestions(problem).find(({ section }) => section === 'dive');
    return central && { question, points, answer: `*${central.question}* ${central.answer}` };
  }
  const { facts, figures } = problem.factSheet;
  if (id === 'clarify') {
    const needed = facts.filter((fact) => points.some((point) => point.facts[0] === fact.id));
    return {
      question: `${problem.prompt} ${question}`,
      points,
      answer: `Your questions should bring out these requirements:\n${formatList(needed.map(({ answer }) => answer))}`,
    };
  }
  return {
    question: `${question}\n${formatList(Object.values(figures).map(({ text }) => text))}`,
    points,
    answer: formatList(points.flatMap(({ estimates }) => estimates.map(({ calculation }) => calculation))),
  };
}
