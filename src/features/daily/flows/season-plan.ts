/** Fits the workspace's season to its group: its date, its units and its points. Then it starts the season. */

import { difference, union } from 'es-toolkit';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { parseInterviewDate } from '../../../bot/interview-date.ts';
import type { Reply } from '../../../chat/index.ts';
import type { Unit } from '../../../content/syllabus.ts';
import { ONLY_MESSAGE } from '../../../infra/db/index.ts';
import {
  getSeasonStatus,
  hasUnitsLeft,
  isAwaitingFirstPost,
  type Season,
  type SeasonPlan,
} from '../../season/index.ts';
import type { dailyActions } from '../actions.ts';
import { parseScheduleSettings } from '../rules/settings.ts';
import type { DailyContext } from '../services.ts';
import { computeNextDueTime } from '../views/due-time.ts';
import { dateNotice } from '../views/notices.ts';
import { buildSetUpReply } from '../views/setup/confirmations.ts';
import { requireScheduleById } from '../views/setup/find-schedule.ts';
import { parseScheduleForm } from '../views/setup/forms.ts';
import { requireSeason } from '../views/setup/season.ts';
import { buildDateQuestion, buildSeasonUnits, listEditableUnits } from '../views/setup/season-units.ts';
import { assertCanPost, postTodaysQuestionNow } from './post-now.ts';
import { saveSchedule } from './setup.ts';

export const showSeasonUnits = async (scheduleId: number, context: DailyContext): Promise<Reply> =>
  buildSeasonUnits(
    await requireSeason(context, scheduleId),
    await requireScheduleById(scheduleId, context),
    context,
  );

/** @throws UserError if the change would leave the season nothing to post. */
async function changePlan(season: Season, change: Partial<SeasonPlan>, context: DailyContext): Promise<void> {
  const { store, now } = context;
  if (getSeasonStatus(season, now()) === 'ended')
    throw new UserError('The season has ended. Press **Start another season** under `/setup schedules`.');
  const plan = { ...season.plan, ...change };
  if (!hasUnitsLeft({ ...season, plan }, now()))
    throw new UserError(
      change.lastInterviewOn
        ? 'No unit fits before that date, because a unit needs three posts. Enter a later date, or use `/plan` to study on your own.'
        : 'A season needs at least one unit to go on. To end it, press **Stop** under `/setup schedules`.',
    );
  await store.transaction(async () => {
    await store.seasons.savePlan(season, plan);
    if (plan.leftOutUnitIds.includes(season.choice?.unitId ?? ''))
      await store.schedules.setSeasonChoice(season.schedule, undefined);
    if (season.startedAt !== undefined && plan.lastInterviewOn !== season.plan.lastInterviewOn)
      await store.outbox.enqueue({
        kind: dateNotice.name,
        subject: season.schedule,
        occasion: ONLY_MESSAGE,
        place: season.channelRef,
      });
    // The finale may have moved.
    const schedule = await requireScheduleById(season.schedule, context);
    if (schedule.nextDueAt !== undefined)
      await store.schedules.updateDueTimes([
        { id: schedule.id, nextDueAt: await computeNextDueTime(schedule, context) },
      ]);
  });
}

/** @param interaction Has only the fields that the organizer edited. */
export async function saveDateAndPoints(
  scheduleId: number,
  interaction: ActionInteraction,
  context: DailyContext,
): Promise<Reply> {
  const season = await requireSeason(context, scheduleId);
  const date = interaction.fields.date?.toString().trim();
  const lastInterviewOn = date ? parseInterviewDate(date, season, context.now()) : undefined;
  const { points } = parseScheduleForm(interaction);
  await context.store.transaction(async () => {
    if (date !== undefined) await changePlan(season, { lastInterviewOn }, context);
    if (points) await context.store.schedules.setCountsRightAnswers(scheduleId, points === 'right-answers');
  });
  return showSeasonUnits(scheduleId, context);
}

/** @throws UserError unless the menu still offers each of the chosen units. */
function assertOffered(unitIds: readonly string[], offered: readonly Unit[]): void {
  if (unitIds.length === 0 || !unitIds.every((id) => offered.some((unit) => unit.id === id)))
    throw new UserError(
      'The season’s units have changed since this menu was shown. Press **Dates and units** under `/setup schedules` for a new one.',
    );
}

export async function addUnits(
  scheduleId: number,
  unitIds: readonly string[],
  context: DailyContext,
): Promise<Reply> {
  const season = await requireSeason(context, scheduleId);
  assertOffered(unitIds, listEditableUnits(season, context.now()).absent);
  const { addedUnitIds, leftOutUnitIds } = season.plan;
  const change = {
    addedUnitIds: union(unitIds, addedUnitIds),
    leftOutUnitIds: difference(leftOutUnitIds, unitIds),
  };
  await changePlan(season, change, context);
  return showSeasonUnits(scheduleId, context);
}

/** A unit that is under way ends at once, and the next post opens another. */
export async function leaveOutUnits(
  scheduleId: number,
  unitIds: readonly string[],
  context: DailyContext,
): Promise<Reply> {
  const season = await requireSeason(context, scheduleId);
  assertOffered(unitIds, listEditableUnits(season, context.now()).ahead);
  const { addedUnitIds, leftOutUnitIds } = season.plan;
  const change = {
    addedUnitIds: difference(addedUnitIds, unitIds),
    leftOutUnitIds: union(leftOutUnitIds, unitIds),
  };
  await changePlan(season, change, context);
  return showSeasonUnits(scheduleId, context);
}

export async function chooseNextUnit(
  scheduleId: number,
  unitIds: readonly string[],
  context: DailyContext,
): Promise<Reply> {
  const season = await requireSeason(context, scheduleId);
  assertOffered(unitIds, listEditableUnits(season, context.now()).unstarted);
  await context.store.schedules.setSeasonChoice(scheduleId, { unitId: unitIds[0] });
  return showSeasonUnits(scheduleId, context);
}

/** A season that has begun by itself is only shown. */
export async function beginSeason(
  { scheduleId, date }: ActionArgs<typeof dailyActions.begin>,
  context: DailyContext,
): Promise<Reply> {
  const season = await requireSeason(context, scheduleId);
  if (!isAwaitingFirstPost(season)) return showSeasonUnits(scheduleId, context);
  if (date === 'none') await changePlan(season, { lastInterviewOn: undefined }, context);
  const schedule = await requireScheduleById(scheduleId, context);
  return buildSetUpReply(schedule, await postTodaysQuestionNow(schedule, context), context);
}

/** If the next season has been set up since the finale, it is only shown. */
export async function setUpAnotherSeason(scheduleId: number, context: DailyContext): Promise<Reply> {
  const { now } = context;
  if (getSeasonStatus(await requireSeason(context, scheduleId), now()) !== 'ended')
    return showSeasonUnits(scheduleId, context);
  const stopped = await requireScheduleById(scheduleId, context);
  await assertCanPost(stopped.channelRef, context);
  const settings = parseScheduleSettings({ content: 'season' }, stopped.channelRef, stopped, context, now());
  const schedule = await saveSchedule(settings, stopped, context);
  return buildDateQuestion(await requireSeason(context, scheduleId), schedule, context);
}
