/** Measures the three things that a candidate performs: designs, whole interviews and behavioral stories. */

import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { sum, sumBy } from 'es-toolkit/math';
import { crossFeatureActions } from '../../../bot/links.ts';
import { scoreFrequency } from '../../../content/frequency.ts';
import { getProblemCatalog, type InterviewLevel, type Problem } from '../../../content/problems/index.ts';
import { loadJudgedProblem } from '../../../content/problems/judged.ts';
import type { ProblemProgress } from '../../design/index.ts';
import {
  type BehavioralRoundState,
  computeScoreCoverage,
  getVerifiedScore,
  type InterviewRecord,
  listFullStories,
} from '../../interview/index.ts';
import type { ReadinessArea } from '../../practice/index.ts';
import {
  FOLLOW_UP_CREDIT,
  getLevelCredit,
  READINESS_TARGETS,
  TARGET_INTERVIEW_COUNT,
  TARGET_PROBLEM_COUNT,
} from './targets.ts';

/** An interview without any points is a real attempt only if the candidate sent this many messages. */
const MIN_MESSAGES_WITHOUT_POINTS = 5;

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
 * Averages the latest scores, with a missing interview as zero. A real interview is on a problem that is new to the
 * candidate, so neither a retake nor one that follows a look at the answer counts.
 *
 * @param interviews Newest first. `answerViewedAt` is when the learner last saw the answer, in epoch milliseconds.
 * @param designIds The problems that the learner designs elsewhere, which make poor interviews.
 */
export function measureInterviewing(
  level: InterviewLevel,
  interviews: readonly (InterviewRecord & { readonly answerViewedAt?: number | undefined })[],
  designIds: readonly string[],
): ReadinessArea {
  const scored = interviews.flatMap(({ state, scorecard, at, answerViewedAt = at }) => {
    const score = getVerifiedScore(scorecard);
    if (score === undefined || state.history || answerViewedAt < at) return [];
    return score > 0 || state.messageCount >= MIN_MESSAGES_WITHOUT_POINTS ? { ...state, score } : [];
  });
  const latest = uniqBy(scored, ({ problem }) => problem).slice(0, TARGET_INTERVIEW_COUNT);
  const next = rankProblemsForLevel(level).find(
    ({ id }) => !designIds.includes(id) && interviews.every(({ state }) => state.problem !== id),
  );
  const computeCredit = (one: (typeof latest)[number]) =>
    (one.score / 100) * getLevelCredit(one.level, level) * (one.scope ? computeScoreCoverage(one.scope) : 1);
  const gaps = latest.flatMap(({ scope }) => scope?.notJudged[0] ?? []);
  return {
    name: 'Interviewing',
    share: sumBy(latest, computeCredit) / TARGET_INTERVIEW_COUNT,
    evidence: [
      `${latest.length} of ${TARGET_INTERVIEW_COUNT} scored mock interviews`,
      latest.length > 0 ? `: ${latest.map(({ score }) => score).join(', ')} out of 100.` : '.',
      gaps.length > 0 ? ` Some parts weren’t judged, such as ${joinWithAnd(gaps)}.` : '',
      describeLowerLevelWork(
        latest.map((one) => one.level),
        level,
      ),
    ].join(''),
    basis:
      'Averages your latest solo interviews on new problems, reduced for the deep dives that weren’t judged. It can’t judge your delivery.',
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
    share: Math.min(1, sum(levels.map((one) => getLevelCredit(one, level))) / target),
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
