import { getElementOrThrow } from '@quorum/util';
import { minBy } from 'es-toolkit';
import type { ChannelRef } from '../../../chat/index.ts';
import { FREQUENCY_SCORES, scoreFrequency } from '../../../content/frequency.ts';
import { getProblemCatalog, type InterviewLevel, type Problem } from '../../../content/problems/index.ts';
import { listUnits } from '../../../content/syllabus.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { loadExposure } from '../../season/index.ts';
import { getTargetLevel } from '../rules/agenda.ts';
import type { Turn } from '../rules/lobby.ts';
import type { InterviewServices } from '../services.ts';

/**
 * Draws a problem that a candidate hasn't seen and that is often asked at their level. It leaves their group's problems
 * for their week, unless no other is unseen. If they have seen them all, it takes the one seen longest ago.
 *
 * @param options.preferredId It is taken if it is unseen and not skipped, even if the group has reserved it.
 * @param options.skippedIds The problems that they have turned down.
 * @param options.excludedId The problem on which they lead their partner's interview.
 * @returns The problem's ID and, if they have seen it, when they last did, in epoch milliseconds.
 */
export async function drawProblem(
  candidate: number,
  level: InterviewLevel,
  services: Pick<InterviewServices, 'store' | 'learning' | 'now' | 'random'>,
  {
    scope,
    preferredId,
    skippedIds = [],
    excludedId,
  }: { scope: string; preferredId?: string; skippedIds?: readonly string[]; excludedId?: string },
): Promise<{ problem: string; seenAt?: number }> {
  const { store, now, random } = services;
  const who = { learner: await store.learners.get(candidate), scope };
  const { reservedProblemIds, currentProblemIds, listSeenProblems } = await loadExposure(
    who,
    services,
    now(),
  );
  const seen = await listSeenProblems();
  let { problems } = getProblemCatalog();
  // Each preference narrows the choice, unless that would leave nothing.
  const prefer = (...preferences: ((problem: Problem) => boolean)[]) => {
    for (const isPreferred of preferences)
      if (problems.some(isPreferred)) problems = problems.filter(isPreferred);
  };
  prefer(
    ({ id }) => id !== excludedId,
    ({ id }) => id !== skippedIds.at(-1),
    ({ id }) => !seen.has(id),
    ({ id }) => id === preferredId && !seen.has(id) && !skippedIds.includes(id),
    ({ id }) => !currentProblemIds.has(id),
    ({ id }) => !reservedProblemIds.has(id),
    ({ id }) => !skippedIds.includes(id),
  );
  const seenLongestAgo = minBy(problems, ({ id }) => seen.get(id) ?? 0);
  prefer(
    (problem) => !seen.has(problem.id) || problem === seenLongestAgo,
    ({ frequency }) => scoreFrequency(frequency, level) >= FREQUENCY_SCORES.often,
    ({ frequency }) => scoreFrequency(frequency, level) >= FREQUENCY_SCORES.sometimes,
    (problem) => problem.level <= level,
    // A unit's questions and reading give away the answer to its first problem.
    ({ id }) => !listUnits().some(({ problem }) => problem === id),
  );
  const { id } = getElementOrThrow(problems, Math.floor(random() * problems.length));
  return { problem: id, seenAt: seen.get(id) };
}

/** Draws the turn of someone who leads, or has led, an interview on `ledProblem`. */
export async function drawNextTurn(
  candidate: Learner,
  ledProblem: string,
  channelRef: ChannelRef,
  services: InterviewServices,
): Promise<Turn> {
  const scope = getWorkspaceScope(channelRef);
  const { currentProblemIds } = await loadExposure({ learner: candidate, scope }, services, services.now());
  const preferredId = listUnits().find(({ secondProblem }) =>
    currentProblemIds.has(secondProblem),
  )?.secondProblem;
  // Partners on a unit's second problem have just studied its first, so that one is no test.
  const skippedIds = listUnits().flatMap((unit) =>
    [ledProblem, preferredId].includes(unit.secondProblem) ? unit.problem : [],
  );
  const level = getTargetLevel(candidate);
  const options = { scope, preferredId, skippedIds, excludedId: ledProblem };
  return {
    level,
    ...(await drawProblem(candidate.id, level, services, options)),
    skippedProblems: skippedIds,
  };
}
