/**
 * The agenda that every kind of interviewer follows: six timed sections, each with one or more topics. It has no score,
 * because code can't tell whether prose is true, and asking only what code can verify would turn an interview into a
 * quiz.
 */

import { MINUTE_MS, requireDefined } from '@quorum/util';
import { compact, sortBy, sumBy, union } from 'es-toolkit';
import {
  findTopic,
  INTERVIEW_LEVELS,
  type InterviewLevel,
  type Problem,
  type RubricPoint,
  type Topic,
} from '../../../content/problems/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { practicePreferences } from '../../practice/rules/preferences.ts';
import { interviewPreferences } from './preferences.ts';

export const LEVEL_NAMES: Readonly<Record<InterviewLevel, string>> = {
  3: 'SDE II',
  4: 'Senior SDE',
  5: 'Principal',
};

/** The length of an interview. The short one is part of an Amazon round. */
export type InterviewMinutes = 45 | 30;

/** `minutes` add up to 45, as the `interview-method` lesson states them, and `shortMinutes` to 30. */
export const SECTIONS = {
  clarify: { title: 'Requirements', minutes: 5, shortMinutes: 4 },
  estimate: { title: 'Estimation', minutes: 4, shortMinutes: 0 },
  api: { title: 'API', minutes: 3, shortMinutes: 0 },
  design: { title: 'Design', minutes: 13, shortMinutes: 10 },
  dive: { title: 'Deep dives', minutes: 13, shortMinutes: 9 },
  failure: { title: 'Failure and operations', minutes: 7, shortMinutes: 7 },
} as const;
export type SectionId = keyof typeof SECTIONS;

export const INTERVIEW_DURATION_MS = sumBy(Object.values(SECTIONS), ({ minutes }) => minutes * MINUTE_MS);

/** The time for a section that a short interview doesn’t plan, if somebody chooses it. */
const UNPLANNED_SECTION_MINUTES = 3;

export const getSectionMs = (section: SectionId, length: InterviewMinutes = 45): number =>
  (SECTIONS[section][length === 45 ? 'minutes' : 'shortMinutes'] || UNPLANNED_SECTION_MINUTES) * MINUTE_MS;

/** The part of an interview's state that says how far along its agenda it is. */
interface AgendaProgress {
  readonly problem: string;
  readonly deepDives: readonly string[];
  readonly topic: string;
  readonly discussions: Readonly<Record<string, unknown>>;
  readonly clock: { readonly minutes?: InterviewMinutes };
  readonly design: { readonly submissions: readonly unknown[] };
}

/** How many deep dives an interview of each length asks. */
const DEEP_DIVE_COUNTS = { 45: 3, 30: 2 };
/** A short interview asks these only if somebody chooses them. */
const LONG_INTERVIEW_TOPIC_IDS = ['estimate', 'api'];

/** The topics that usually come before the design. */
export const OPENING_TOPIC_IDS = ['clarify', 'estimate', 'api'];

export const getTopic = (problem: Problem, id: string): Topic =>
  requireDefined(findTopic(problem, id), `the topic ${id}`);

/** Lists every topic that an interview may go to, in the usual order. The list never changes. */
export const listAllTopicIds = ({ deepDives }: AgendaProgress): string[] => [
  ...OPENING_TOPIC_IDS,
  'design',
  'hardest',
  // The other deep dives assume the original requirements.
  ...deepDives.filter((id) => id !== 'follow-up'),
  ...deepDives.filter((id) => id === 'follow-up'),
  'failure',
  'operations',
];

/**
 * Lists the deep dives that no choice displaces: the central question and, so that a full interview has a verdict or a
 * trace, the design review if it is needed.
 */
const listFixedDeepDives = ({ deepDives, design, clock }: AgendaProgress): string[] =>
  deepDives.filter(
    (id, index) =>
      index === 0 || (id === 'design-review' && design.submissions.length === 0 && clock.minutes !== 30),
  );

/** Lists the topics that were or will be asked. A deep dive that somebody chooses takes the place of another. */
export function listTopicIds(progress: AgendaProgress): string[] {
  const { deepDives, discussions, design, clock } = progress;
  const settled = union(
    listFixedDeepDives(progress),
    deepDives.filter((id) => discussions[id]),
  );
  const wanted = deepDives.filter((id) => id !== 'design-review' || design.submissions.length === 0);
  const planned = union(settled, wanted).slice(
    0,
    Math.max(settled.length, DEEP_DIVE_COUNTS[clock.minutes ?? 45]),
  );
  return listAllTopicIds(progress).filter((id) =>
    deepDives.includes(id)
      ? planned.includes(id)
      : clock.minutes !== 30 || !LONG_INTERVIEW_TOPIC_IDS.includes(id) || id in discussions,
  );
}

export function getSectionId({ topic, deepDives }: AgendaProgress): SectionId {
  if (topic === 'hardest' || deepDives.includes(topic)) return 'dive';
  return topic === 'operations' ? 'failure' : (topic as SectionId);
}

/** A deep dive goes by its question. */
export function getTopicTitle({ id, section, question }: Topic): string {
  if (id === 'hardest') return 'The hardest part';
  if (id === 'design-review') return 'A colleague’s design';
  if (id === 'follow-up') return 'A changed requirement';
  if (section === 'failure') return id === 'failure' ? 'Failures' : 'Operations';
  return section === 'dive' ? question : SECTIONS[section].title;
}

/**
 * Returns the ids of the deep dives on offer, the most important first: the central question, a second of the problem's
 * own, the design review, and the rest. Those that `earlier` interviews asked least often come first, so a first
 * interview's second question is the problem's hard part, and a retake gets another.
 */
export function chooseDeepDives(problem: Problem, earlier: readonly AgendaProgress[]): string[] {
  const { deepDives, hardPart } = problem.rubric.agenda;
  const ids = Object.keys(deepDives);
  // The subject is new each time, so the most important probes stay first.
  if (problem.general) return ids;
  const listIfPresent = (id: string) => (findTopic(problem, id) ? [id] : []);
  const countAsked = (id: string) =>
    earlier.filter((one) => one.problem === problem.id && one.discussions[id]).length;
  const others = [...listIfPresent('follow-up'), ...union(hardPart ? [hardPart] : [], ids.slice(1))].sort(
    (a, b) => countAsked(a) - countAsked(b),
  );
  const second = others.filter((id) => id !== 'follow-up').slice(0, 1);
  return union([...ids.slice(0, 1), ...second, ...listIfPresent('design-review')], others);
}

/** Lists the gentler hint of every point before the stronger ones. */
export const listHints = ({ points, hint }: Topic): string[] =>
  hint ? [hint] : [0, 1].flatMap((index) => points.flatMap(({ hints }) => hints?.[index] ?? []));

/** A point above the interview's `level` says so, because it can be made but not missed. */
export const formatPoint = (point: RubricPoint, level: InterviewLevel): string =>
  compact([
    point.level > level && `(${LEVEL_NAMES[point.level]} level)`,
    point.text,
    point.alternatives.length > 0 && `Also valid: ${point.alternatives.join(' ')}`,
  ]).join(' ');

export const listMisconceptions = ({ rubric }: Problem): string[] =>
  rubric.points.flatMap(({ weight, text }) => (weight === 'misconception' ? text : []));

/** Lists the numbers that a candidate should derive, the most basic first. */
export const listEstimates = ({ rubric }: Problem) =>
  sortBy(rubric.points, ['level']).flatMap((point) => point.estimates.map((one) => ({ ...one, point })));

/** Returns the model answer's paragraph on what a level is expected to do. The paragraphs are in the levels' order. */
export const describeExpectations = ({ general, modelAnswer }: Problem, level: InterviewLevel): string =>
  general?.expectations[level] ??
  modelAnswer['Expectations by level'][0]?.above.match(/^\*\*.*/gm)?.[level - 3] ??
  '';

/** A learner who has neither set a goal nor chosen a level is assumed to be preparing for Senior SDE. */
export const DEFAULT_LEVEL = 4;

export const getTargetLevel = (learner: Pick<Learner, 'preferences'>): InterviewLevel =>
  practicePreferences.of(learner).goal?.level ??
  interviewPreferences.of(learner).interviewLevel ??
  DEFAULT_LEVEL;

/** Returns the level that was asked for if it is a valid one, or else the learner's own. */
export const chooseLevel = (requested: number | undefined, learner: Learner): InterviewLevel =>
  INTERVIEW_LEVELS.find((one) => one === requested) ?? getTargetLevel(learner);
