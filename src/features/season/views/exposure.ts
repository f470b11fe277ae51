/** Says what a member has seen, and what their season has yet to use. Whatever chooses a question or a problem asks here. */

import { uniqBy } from 'es-toolkit';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { listUnitsAhead, type UnitWeek } from '../rules/calendar.ts';
import type { Season } from '../rules/position.ts';
import type { ExposureViewServices } from '../services.ts';

export interface Exposure {
  /** The workspace's own season, or else the learner's first. It may be paused or stopped. */
  readonly season?: Season;
  /** The season's latest question and those still to come, with their twins and fixes. */
  readonly reservedQuestionIds: ReadonlySet<string>;
  /** Of the current unit's reserved questions, the one of each pair that the season posts. */
  readonly scheduledQuestionIds: ReadonlySet<string>;
  /** The problems on which the group will interview each other, this week or later. */
  readonly reservedProblemIds: ReadonlySet<string>;
  /** Both problems of the group's current unit. */
  readonly currentProblemIds: ReadonlySet<string>;
  /** Reads which questions the learner has answered. Answering one of a pair counts for both. */
  listSeenQuestionIds(): Promise<ReadonlySet<string>>;
  /**
   * Reads when the learner last saw each problem, in epoch milliseconds. They see one by attending an interview on it in
   * any role, by opening its answer or its interviewer's guide, or by submitting a design.
   */
  listSeenProblems(): Promise<ReadonlyMap<string, number>>;
}

/**
 * Loads the exposure of a learner, of a workspace, or of a learner in a workspace. Unless it is stopped, a group's first
 * season reserves all its remaining units, and a later one only the current unit. A unit that would end too late for the
 * learner's own interview is not reserved.
 *
 * @param now The current time in epoch milliseconds.
 */
export async function loadExposure(
  { learner, scope }: { readonly learner?: Learner; readonly scope?: string },
  { store, learning: { bank } }: ExposureViewServices,
  now: number,
): Promise<Exposure> {
  const [group, joined] = await Promise.all([
    scope === undefined ? undefined : store.seasons.getGroup(scope),
    learner ? store.seasons.listByLearner(learner.id) : [],
  ]);
  const seasons = uniqBy([...(group?.season ? [group.season] : []), ...joined], (season) => season.scope);
  const calendars = seasons
    .filter(({ isStopped }) => !isStopped)
    .map((season) =>
      listUnitsAhead(season, now).filter(
        (week, index) => (index === 0 || week.isFirstSeason) && canWaitFor(week, learner, now),
      ),
    );
  const weeks = calendars.flat();
  const currentWeeks = calendars.flatMap(([current]) => current ?? []);
  const listPair = (id: string) => [id, bank.getTwin(id)?.id ?? bank.get(id)?.twinOf ?? id];
  return {
    season: seasons[0],
    reservedQuestionIds: new Set(
      weeks
        .flatMap(({ unit, releasedCount }) => unit.questions.slice(releasedCount))
        .flatMap(({ id }) => listPair(id))
        .flatMap((id) => [id, bank.getFix(id)?.id ?? id]),
    ),
    scheduledQuestionIds: new Set(
      currentWeeks.flatMap(({ unit, releasedCount, usesTwins }) =>
        unit.questions.slice(releasedCount).map(({ id }) => (usesTwins && bank.getTwin(id)?.id) || id),
      ),
    ),
    reservedProblemIds: new Set(weeks.map(({ unit }) => unit.secondProblem)),
    currentProblemIds: new Set(currentWeeks.flatMap(({ unit }) => [unit.problem, unit.secondProblem])),
    async listSeenQuestionIds() {
      const cards = learner ? await store.cards.listByLearner(learner.id) : [];
      return new Set(cards.flatMap(({ question }) => listPair(question)));
    },
    listSeenProblems: async () => (learner ? loadSeenProblems(learner.id, store) : new Map()),
  };
}

const canWaitFor = ({ endsOn }: UnitWeek, learner: Learner | undefined, now: number): boolean =>
  learner?.interviewDate === undefined ||
  learner.interviewDate > endsOn ||
  learner.interviewDate < getLearnerStudyDate(learner, now);

async function loadSeenProblems(
  learner: number,
  store: ExposureViewServices['store'],
): Promise<Map<string, number>> {
  const [interviews, designs] = await Promise.all([
    store.attendance.listByLearner(learner),
    store.designSubmissions.listSeenProblems(learner),
  ]);
  return new Map(
    [...interviews.flatMap(({ seenProblem: problem, at }) => (problem ? { problem, at } : [])), ...designs]
      .sort((a, b) => a.at - b.at)
      .map(({ problem, at }) => [problem, at]),
  );
}
