/** The agenda of an interview: its stages, their questions, and how deep they go at each level. */

import { MINUTE_MS } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import {
  INTERVIEW_STAGE_IDS,
  type InterviewLevel,
  type InterviewStageId,
  type Problem,
  type RubricPoint,
} from '../../content/problems/index.ts';

export interface InterviewStage {
  readonly title: string;
  /** The stages add up to 45 minutes, the length of a system design interview at Amazon. */
  readonly durationMs: number;
  /** The stage's share of the score. The weights add up to 100. */
  readonly scoreWeight: number;
  /** The number of stock checks at each level. Questions about the candidate's design replace most of the later ones. */
  readonly checkCount: Readonly<Record<InterviewLevel, number>>;
  /** The opening question, and the same question in other words. */
  readonly openingPrompts: readonly [string, string];
}

export const LEVEL_NAMES: Readonly<Record<InterviewLevel, string>> = {
  3: 'SDE II',
  4: 'Senior SDE',
  5: 'Principal',
};

export const INTERVIEW_STAGES: Readonly<Record<InterviewStageId, InterviewStage>> = {
  clarify: {
    title: 'Requirements',
    durationMs: 5 * MINUTE_MS,
    scoreWeight: 10,
    checkCount: { 3: 2, 4: 3, 5: 3 },
    openingPrompts: [
      'Before you start designing, what clarifying questions do you have about the requirements?',
      'Ask me whatever you need to know about the users, the features or the scale.',
    ],
  },
  estimate: {
    title: 'Capacity estimation',
    durationMs: 4 * MINUTE_MS,
    scoreWeight: 15,
    checkCount: { 3: 3, 4: 3, 5: 3 },
    openingPrompts: [
      'Let’s do some back-of-the-envelope estimation. How much traffic and storage do you expect? Walk me through the math.',
      'Turn those figures into requests per second and bytes stored, and show each step.',
    ],
  },
  api: {
    title: 'API',
    durationMs: 2 * MINUTE_MS,
    scoreWeight: 5,
    checkCount: { 3: 1, 4: 1, 5: 1 },
    openingPrompts: [
      'What does the API look like? Give me the main operations, with their inputs and outputs.',
      'Which calls does a client make, what does it send, and what does it get back?',
    ],
  },
  data: {
    title: 'Data model',
    durationMs: 4 * MINUTE_MS,
    scoreWeight: 5,
    checkCount: { 3: 1, 4: 1, 5: 1 },
    openingPrompts: [
      'What’s your data model? Describe the main entities, their keys and where you’d store them.',
      'Which records do you store, how do you look them up, and in what kind of database?',
    ],
  },
  design: {
    title: 'High-level design',
    durationMs: 14 * MINUTE_MS,
    scoreWeight: 25,
    checkCount: { 3: 2, 4: 3, 5: 3 },
    openingPrompts: [
      'Let’s move on to the high-level design. What are the main components, and how does a request flow through them?',
      'Pick the most important request and follow it from the client to storage and back.',
    ],
  },
  dive: {
    title: 'Deep dive',
    durationMs: 8 * MINUTE_MS,
    scoreWeight: 20,
    checkCount: { 3: 3, 4: 3, 5: 4 },
    openingPrompts: [
      'Let’s dive into the hardest part. What could go wrong in this design even when every machine is healthy?',
      'Where could concurrent requests, retries or uneven load cause trouble, and what would you do about it?',
    ],
  },
  failure: {
    title: 'Failure and operations',
    durationMs: 6 * MINUTE_MS,
    scoreWeight: 15,
    checkCount: { 3: 2, 4: 3, 5: 4 },
    openingPrompts: [
      'Suppose this is in production and you’re on call. What fails first, and how does your design handle it?',
      'Pick a component and take it down. What do users see, how do you find out, and how do you recover?',
    ],
  },
  wrap: {
    title: 'Wrap-up',
    durationMs: 2 * MINUTE_MS,
    scoreWeight: 5,
    checkCount: { 3: 1, 4: 1, 5: 2 },
    openingPrompts: [
      'Let’s wrap up. How would you summarize this design and its trade-offs for your team?',
      'What did you optimize for, what did you give up, and what would you do next?',
    ],
  },
};

export const INTERVIEW_DURATION_MS = sumBy(INTERVIEW_STAGE_IDS, (id) => INTERVIEW_STAGES[id].durationMs);

export const formatStageHeading = (stage: InterviewStageId): string =>
  `**${INTERVIEW_STAGES[stage].title}** · ${INTERVIEW_STAGES[stage].durationMs / MINUTE_MS} minutes`;

/** Returns the points that a candidate at this level should make in a stage, the essential ones first. */
export const listExpectedPoints = (
  problem: Problem,
  stage: InterviewStageId,
  level: InterviewLevel,
): RubricPoint[] =>
  problem.rubric.points
    .filter((point) => point.stage === stage && point.level <= level && point.weight !== 'misconception')
    .sort((a, b) => Number(b.weight === 'must') - Number(a.weight === 'must'));

/** Returns undefined if the point has been removed from the problem since the interview began. */
export const findRubricPoint = (problem: Problem, id: string): RubricPoint | undefined =>
  problem.rubric.points.find((point) => point.id === id);
