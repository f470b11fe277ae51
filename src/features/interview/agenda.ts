/** The agenda that every kind of interviewer follows: six timed sections, each with one or more topics. */

import { MINUTE_MS, requireDefined } from '@quorum/util';
import { sortBy, sumBy } from 'es-toolkit';
import {
  type InterviewLevel,
  listAgendaQuestions,
  type Problem,
  type RubricPoint,
} from '../../content/problems/index.ts';

export const LEVEL_NAMES: Readonly<Record<InterviewLevel, string>> = {
  3: 'SDE II',
  4: 'Senior SDE',
  5: 'Principal',
};

/** The sections add up to 45 minutes. The `interview-method` lesson states the same times. */
export const SECTIONS = {
  clarify: { title: 'Requirements', minutes: 5 },
  estimate: { title: 'Estimation', minutes: 4 },
  api: { title: 'API', minutes: 3 },
  design: { title: 'Design', minutes: 13 },
  dive: { title: 'Deep dives', minutes: 13 },
  failure: { title: 'Failure and operations', minutes: 7 },
} as const;
export type SectionId = keyof typeof SECTIONS;

export const INTERVIEW_DURATION_MS = sumBy(Object.values(SECTIONS), ({ minutes }) => minutes * MINUTE_MS);

/** One question on the agenda. The requirements and the estimates have no pushback and no strong answer. */
export interface Topic {
  readonly id: string;
  readonly section: SectionId;
  readonly question: string;
  readonly points: readonly RubricPoint[];
  readonly pushback?: string;
  readonly answer?: string;
}

/** The part of an interview's state that says how far along its agenda it is. */
interface AgendaProgress {
  readonly problem: string;
  readonly deepDives: readonly string[];
  readonly topic: string;
  readonly discussions: Readonly<Record<string, unknown>>;
}

const OPENING_QUESTIONS = {
  clarify: 'What would you like to know before you start?',
  estimate: 'How much traffic and storage do you expect? Walk me through the math.',
};
const MAX_POINTS = 4;
const FURTHER_DEEP_DIVE_COUNT = 2;

/** Returns undefined if the problem has no such topic, as when the id comes from an old button. */
export function findTopic(problem: Problem, id: string): Topic | undefined {
  if (id !== 'clarify' && id !== 'estimate') return listAgendaQuestions(problem).find((one) => one.id === id);
  const points = problem.rubric.points.filter(
    ({ stage, weight }) => stage === id && weight !== 'misconception',
  );
  return { id, section: id, question: OPENING_QUESTIONS[id], points: points.slice(0, MAX_POINTS) };
}

export const getTopic = (problem: Problem, id: string): Topic =>
  requireDefined(findTopic(problem, id), `the topic ${id}`);

export const listTopicIds = ({ deepDives }: AgendaProgress): string[] => [
  'clarify',
  'estimate',
  'api',
  'design',
  ...deepDives,
  'failure',
  'operations',
];

export function getSectionId({ topic, deepDives }: AgendaProgress): SectionId {
  if (deepDives.includes(topic)) return 'dive';
  return topic === 'operations' ? 'failure' : (topic as SectionId);
}

/** A deep dive goes by its question. */
export function getTopicTitle({ id, section, question }: Topic): string {
  if (section === 'failure') return id === 'failure' ? 'Failures' : 'Operations';
  return section === 'dive' ? question : SECTIONS[section].title;
}

/** Returns the ids of the central question and of the further deep dives that `earlier` interviews asked least often. */
export function chooseDeepDives(problem: Problem, earlier: readonly AgendaProgress[]): string[] {
  const ids = Object.keys(problem.rubric.agenda.deepDives);
  const others = ids.slice(1).map((id) => ({
    id,
    askedCount: earlier.filter((one) => one.problem === problem.id && one.discussions[id]).length,
  }));
  return [
    ...ids.slice(0, 1),
    ...sortBy(others, ['askedCount'])
      .slice(0, FURTHER_DEEP_DIVE_COUNT)
      .map(({ id }) => id),
  ];
}

/** Lists the gentler hint of every point before the stronger ones. */
export const listHints = (points: readonly RubricPoint[]): string[] =>
  [0, 1].flatMap((index) => points.flatMap(({ hints }) => hints?.[index] ?? []));

/** A point above the interview's `level` says so, because it can be made but not missed. */
export const formatPoint = (point: RubricPoint, level: InterviewLevel): string =>
  [
    point.level > level && `(${LEVEL_NAMES[point.level]} level)`,
    point.text,
    point.alternatives.length > 0 && `Also valid: ${point.alternatives.join(' ')}`,
  ]
    .filter(Boolean)
    .join(' ');

export const listMisconceptions = ({ rubric }: Problem): string[] =>
  rubric.points.flatMap(({ weight, text }) => (weight === 'misconception' ? text : []));

/** Lists the numbers that a candidate should derive, the most basic first. */
export const listEstimates = ({ rubric }: Problem) =>
  sortBy(rubric.points, ['level']).flatMap((point) => point.estimates.map((one) => ({ ...one, point })));

/** Returns the model answer's paragraph on what a level is expected to do. The paragraphs are in the levels' order. */
export const describeExpectations = ({ modelAnswer }: Problem, level: InterviewLevel): string =>
  modelAnswer['Expectations by level'][0]?.above.match(/^\*\*.*/gm)?.[level - 3] ?? '';
