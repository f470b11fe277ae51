/** Measures the three things that a candidate performs: designs, whole interviews and behavioral stories. */

import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { crossFeatureActions } from '../../../bot/links.ts';
import { scoreFrequency } from '../../../content/frequency.ts';
import { getProblemCatalog, type InterviewLevel, type Problem } from '../../../content/problems/index.ts';
import { loadJudgedProblem } from '../../../content/problems/judged.ts';
import type { ProblemProgress } from '../../design/index.ts';
import { type BehavioralRoundState, listFullStories } from '../../interview/index.ts';
import type { DeepDiveAssessment, ReadinessArea } from '../../practice/index.ts';
import {
  FOLLOW_UP_CREDIT,
  getLevelCredit,
  READINESS_TARGETS,
  TARGET_DEEP_DIVE_COUNT,
  TARGET_INTERVIEW_COUNT,
  TARGET_PROBLEM_COUNT,
} from './targets.ts';

const ASSESSOR_LABELS: Readonly<Record<DeepDiveAssessment['assessor'], string>> = {
  candidate: 'self-assessed',
  peer: 'assessed by a partner',
  model: 'assessed by a model',
};

const computeShare = (levels: readonly number[], targetCount: number, target: InterviewLevel): number =>
  Math.min(1, sumBy(levels, (level) => getLevelCredit(level, target)) / targetCount);

const describeLowerLevelWork = (levels: readonly number[], target: InterviewLevel): string => {
  const { length } = levels.filter((level) => level < target);
  return length === 0 ? '' : ` ${length} below your level ${length === 1 ? 'counts' : 'count'} for less.`;
};

/** Sorts the problems by how close they are to a level, those for full credit first, and then by how common they are. */
const rankProblemsForLevel = (level: InterviewLevel): Problem[] =>
  getProblemCatalog().problems.toSorted(
    (a, b) =>
      getLevelCredit(b.level, level) - getLevelCredit(a.level, level) ||
      a.level - b.level ||
      scoreFrequency(b.frequency, level) - scoreFrequency(a.frequency, level),
  );

const findStatus = (progress: readonly ProblemProgress[], { id }: Problem) =>
  progress.find((one) => one.problem === id && one.followUp === 0)?.status;

/** Tutorials are not in the catalog of problems, so they never count. */
export function measureDesign(
  level: InterviewLevel,
  progress: readonly ProblemProgress[],
  next: Problem | undefined,
): ReadinessArea {
  const { problems } = getProblemCatalog();
  const getStatus = (problem: Problem) => findStatus(progress, problem);
  const solved = problems.filter((problem) => getStatus(problem) === 'solved');
  const followedUp = solved.filter(({ id }) =>
    progress.some(({ problem, followUp, status }) => problem === id && followUp > 0 && status === 'solved'),
  );
  const helped = problems.filter((problem) => getStatus(problem) === 'solved-with-help');
  const sumCredit = (some: readonly Problem[]) => sumBy(some, (one) => getLevelCredit(one.level, level));
  return {
    name: 'Design',
    share: Math.min(1, (sumCredit(solved) + FOLLOW_UP_CREDIT * sumCredit(followedUp)) / TARGET_PROBLEM_COUNT),
    evidence: [
      `${solved.length} of ${TARGET_PROBLEM_COUNT} problems solved without the answer`,
      followedUp.length > 0 ? `, and ${formatCountWithNoun(followedUp.length, 'follow-up')}.` : '.',
      describeLowerLevelWork(
        solved.map((one) => one.level),
        level,
      ),
      helped.length > 0 ? ` Not counted: ${helped.length} solved with help.` : '',
    ].join(''),
    basis:
      'Counts different problems that the judge accepted, but not tutorials, the parts that it leaves out, speed or how you explain them.',
    nextStep: {
      label: next ? `Design: ${next.title}` : 'Choose a problem',
      actionId: crossFeatureActions.judge.brief.id({ problemId: next?.id }),
      path: next ? `/problems/${next.id}` : '/problems',
    },
  };
}

/** Returns a problem that the judge can accept: one that was started, or else a new one, or else one solved with help. */
export async function chooseNextDesign(
  level: InterviewLevel,
  progress: readonly ProblemProgress[],
): Promise<Problem | undefined> {
  const ranked = rankProblemsForLevel(level);
  const candidates = ['attempted', undefined, 'solved-with-help'].flatMap((status) =>
    ranked.filter((problem) => findStatus(progress, problem) === status),
  );
  for (const problem of candidates) {
    const judged = await loadJudgedProblem(problem.id);
    if (judged && !judged.specification.sizingOnly) return problem;
  }
  return undefined;
}

/**
 * Counts completed interviews for one half, and recalled deep dives for the other.
 *
 * @param completedLevels The level of each completed interview.
 * @param deepDives The latest assessment of each.
 * @param seenIds The problems that the learner has been asked or designs elsewhere, which make poor interviews.
 */
export function measureInterviewing(
  level: InterviewLevel,
  completedLevels: readonly number[],
  deepDives: readonly DeepDiveAssessment[],
  seenIds: readonly string[],
): ReadinessArea {
  const recalled = deepDives.filter(({ isRecalled }) => isRecalled);
  const recalledLevels = recalled.map((one) => one.level);
  const assessors = Object.entries(ASSESSOR_LABELS).flatMap(([assessor, label]) => {
    const { length } = recalled.filter((one) => one.assessor === assessor);
    return length > 0 ? `${length} ${label}` : [];
  });
  const next = rankProblemsForLevel(level).find(({ id }) => !seenIds.includes(id));
  return {
    name: 'Interviewing',
    share:
      (computeShare(completedLevels, TARGET_INTERVIEW_COUNT, level) +
        computeShare(recalledLevels, TARGET_DEEP_DIVE_COUNT, level)) /
      2,
    evidence: [
      `${completedLevels.length} of ${TARGET_INTERVIEW_COUNT} mock interviews completed, and `,
      `${recalled.length} of ${TARGET_DEEP_DIVE_COUNT} deep dives recalled`,
      recalled.length > 0 ? ` (${joinWithAnd(assessors)}).` : '.',
      describeLowerLevelWork([...completedLevels, ...recalledLevels], level),
    ].join(''),
    basis:
      'A deep dive counts by its latest assessment, in an interview or a review. Quorum can’t verify an assessment.',
    nextStep: {
      label: next ? `Mock interview: ${next.title}` : 'Mock interview',
      actionId: crossFeatureActions.mock.solo.id({ problemId: next?.id, level }),
      path: `/interviews?level=${level}${next ? `&problem=${next.id}` : ''}`,
      startsInterview: true,
    },
  };
}

/** Each principle counts once, at the highest level for which it has a story. */
export function measureStories(
  level: InterviewLevel,
  rounds: readonly BehavioralRoundState[],
): ReadinessArea {
  const levels = [...Map.groupBy(listFullStories(rounds), ({ principle }) => principle).values()].map(
    (stories) => Math.max(...stories.map((story) => story.level)),
  );
  const target = READINESS_TARGETS[level].principles;
  return {
    name: 'Behavioral stories',
    share: computeShare(levels, target, level),
    evidence: `${levels.length} of ${target} Leadership Principles have a full story with two follow-ups answered.${describeLowerLevelWork(levels, level)}`,
    basis: 'Measures coverage, not quality: Quorum can’t tell whether a story is good or true.',
    nextStep: {
      label: 'Behavioral round',
      actionId: crossFeatureActions.mock.behavioral.id({ level }),
      path: `/interviews?level=${level}&format=behavioral`,
      startsInterview: true,
    },
  };
}
