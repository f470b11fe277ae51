/** Opens and closes weeks. It keeps nothing in memory, so a restart loses nothing. */

import { DAY_MS, MINUTE_MS, requireDefined } from '@quorum/util';
import { minBy } from 'es-toolkit';
import { listJudgedTitles, requireJudgedTarget } from '../../content/problems/judged-targets.ts';
import { findNextUnclaimedOccurrence, runAllDespiteErrors } from '../daily/index.ts';
import { isOwnProblemId } from '../design/index.ts';
import { deliverDuePosts } from './delivery.ts';
import { rankPendingDesigns } from './entries.ts';
import type { WeekServices } from './services.ts';
import type { WeekSchedule } from './store/weeks.ts';

/** A week that starts just before the closing day runs until the one after. */
const MIN_WEEK_MS = 3 * DAY_MS;
/** The results wait this long for verdicts that are still in the queue. One that comes even later updates them. */
const MAX_RESULT_DELAY_MS = 15 * MINUTE_MS;
/** After this long, a tick leaves the other pending entries to the next one, so that they don't hold up the posts. */
const MAX_RANKING_MS = 10_000;

/** Lists the problems in which a design can be accepted and has a cost, easiest first. */
export async function listWeeklyProblems(): Promise<{ id: string; title: string }[]> {
  const eligible = [];
  for (const { id, title, isTutorial } of await listJudgedTitles()) {
    const { sizingOnly, traffic } = (await requireJudgedTarget(id)).specification;
    if (!isTutorial && !sizingOnly && traffic.length > 0) eligible.push({ id, title });
  }
  return eligible;
}

function computeClosingTime({ weekday, minuteOfDay, timezone }: WeekSchedule, opensAt: number): number {
  const earliest = opensAt + MIN_WEEK_MS;
  const timing = { weekdays: [weekday], minuteOfDay, timezone, holidays: [], updatedAt: earliest };
  return requireDefined(findNextUnclaimedOccurrence(timing, earliest, new Set()), 'the closing time').at;
}

/** Closes a schedule's week if it is over, and opens one if none is running. */
export async function advanceSchedule(id: number, { store, now }: WeekServices): Promise<void> {
  const problems = (await listWeeklyProblems()).map((problem) => problem.id);
  const isAvailable = (problem: string | null) =>
    problem !== null && (isOwnProblemId(problem) || problems.includes(problem));
  const opensAt = now();
  await store.weeks.advance(id, opensAt, (schedule, usedProblems) => ({
    // Once every problem has been used, the one that was used longest ago comes back.
    problem:
      (isAvailable(schedule.nextProblem) ? schedule.nextProblem : null) ??
      requireDefined(
        minBy(problems, (problem) => usedProblems.lastIndexOf(problem)),
        'a problem',
      ),
    opensAt,
    closesAt: computeClosingTime(schedule, opensAt),
  }));
}

/** Runs once a minute, for the platforms that this process leads. */
export async function advanceWeeks(services: WeekServices): Promise<void> {
  const { store, now, outbox } = services;
  const isWaitingForVerdicts = async (closesAt: number | null) =>
    closesAt !== null &&
    now() < closesAt + MAX_RESULT_DELAY_MS &&
    (await store.weeks.hasUnansweredEventsBefore(closesAt));
  const due = (await store.weeks.listDueSchedules(now())).filter(({ platform }) => outbox(platform));
  const pending = (await store.weekEntries.listPending()).filter(({ week }) =>
    outbox(week.channelRef.platform),
  );
  const rankingDeadline = now() + MAX_RANKING_MS;
  await runAllDespiteErrors([
    ...pending.map(({ week, learner }) => async () => {
      if (now() < rankingDeadline) await rankPendingDesigns(week, learner, services);
    }),
    ...due.map(({ id, closesAt }) => async () => {
      if (!(await isWaitingForVerdicts(closesAt))) await advanceSchedule(id, services);
    }),
    () => deliverDuePosts(services),
  ]);
}
