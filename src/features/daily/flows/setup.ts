/** Creates a schedule, changes its settings, and pauses or resumes it on request. */

import { getElementOrThrow } from '@quorum/util';
import { omit } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { setLearnerTimezone } from '../../../bot/timezone-prompt.ts';
import { buttons, type ChannelRef, privateReply, type Reply, text } from '../../../chat/index.ts';
import { listUnits } from '../../../content/syllabus.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { isAwaitingFirstPost, isScheduledOn } from '../../season/index.ts';
import { SET_UP_BUTTON } from '../actions.ts';
import { hashShownFields, keepEditedFields } from '../rules/edited-fields.ts';
import { type DailySchedule, isStopped, type ScheduleSettings } from '../rules/schedule.ts';
import { type DailySetupCommandInput, parsePauseEndDate, parseScheduleSettings } from '../rules/settings.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { computeNextDueTime, findFinale } from '../views/due-time.ts';
import {
  buildAlreadySetUpReply,
  buildPauseReply,
  buildPersonalSavedReply,
  buildResumedReply,
  buildSavedReply,
  buildSetUpReply,
} from '../views/setup/confirmations.ts';
import { requireScheduleForChannel } from '../views/setup/find-schedule.ts';
import { buildSetupForm, parseScheduleForm } from '../views/setup/forms.ts';
import { buildLostUnitsWarning, buildSeasonConflict, loadSeason } from '../views/setup/season.ts';
import { buildDateQuestion } from '../views/setup/season-units.ts';
import { startPersonalSchedule } from './personal.ts';
import { assertCanPost, postTodaysQuestionNow } from './post-now.ts';

/**
 * Saves the settings. If today's question has already been posted, it is not posted again. A schedule that asks for the
 * season gets mixed questions if the workspace has its season elsewhere, which `buildSeasonConflict` explains.
 * @param isEdit Leaves a stopped or automatically paused schedule that way.
 */
export async function saveSchedule(
  settings: ScheduleSettings,
  existing: DailySchedule | undefined,
  services: DailyServices,
  isEdit = false,
): Promise<DailySchedule> {
  const unsaved = { ...settings, id: existing?.id };
  if (existing && isStopped(existing) && !isEdit) {
    // A season whose date passed while it was stopped ends without a finale, and a new one starts.
    const finale = await findFinale(unsaved, services);
    if (finale && finale.at <= services.now()) await services.store.seasons.end(existing.id, services.now());
  }
  const next = await computeNextDueTime(unsaved, services);
  if (next === undefined)
    throw new UserError('This schedule would never post because every day in the next year is a day off.');
  const nextDueAt = isEdit && existing?.nextDueAt === undefined ? undefined : next;
  const { schedules, seasons, transaction } = services.store;
  return transaction(async () => {
    const saved = await schedules.save(settings, nextDueAt);
    if (saved.content !== 'season') return saved;
    await seasons.create(getWorkspaceScope(saved.channelRef), saved.id, getElementOrThrow(listUnits(), 0).id);
    if (await seasons.findBySchedule(saved.id)) return saved;
    await schedules.setContent(saved.id, 'questions');
    return { ...saved, content: 'questions' };
  });
}

/** Makes a change to a schedule's days. Its reply then starts with any units that this has cost the season. */
export async function warnOfLostUnits(context: DailyContext, change: () => Promise<Reply>): Promise<Reply> {
  const before = await loadSeason(context);
  const response = await change();
  const warning = buildLostUnitsWarning(before, await loadSeason(context), context.now());
  return { ...response, blocks: [...warning, ...response.blocks] };
}

/** A command starts a stopped schedule again, whereas a form only edits it. */
export async function saveChannelSchedule(
  input: DailySetupCommandInput,
  channelRef: ChannelRef,
  context: DailyContext,
  isForm = false,
): Promise<Reply> {
  const { store, messenger, learner } = context;

  if (channelRef.isDirect) return savePersonalSchedule(input, channelRef, context);
  const existing = await store.schedules.findByChannel(channelRef);
  if (!existing && Object.values(input).every((value) => value === undefined))
    return privateReply(
      text('Choose a time, and I can post the first question now.'),
      buttons(SET_UP_BUTTON),
    );
  const settings = parseScheduleSettings(input, channelRef, existing, context, context.now());
  const isEdit = existing !== undefined && (isForm || !isStopped(existing));
  const schedule = await saveSchedule(settings, existing, context, isEdit);
  const postingProblem = await messenger(channelRef.platform)
    ?.checkCanPost(channelRef)
    .catch(() => undefined);
  if (postingProblem !== undefined) await store.schedules.setLastError(schedule.id, postingProblem);
  const isUsingDefaultZone =
    input.timezone === undefined && existing === undefined && learner.timezone === undefined;
  const wantsSeason = settings.content === 'season';
  return buildSavedReply(schedule, { isEdit, wantsSeason, isUsingDefaultZone, postingProblem }, context);
}

/** In a direct message, the schedule is for the learner's personal question. */
async function savePersonalSchedule(
  input: DailySetupCommandInput,
  channelRef: ChannelRef,
  context: DailyContext,
): Promise<Reply> {
  const { learner, user } = context;
  const existing = await context.store.schedules.findByOwner(learner.id, 'personal');
  const settings = parseScheduleSettings(input, channelRef, existing, context, context.now());
  const options = omit(settings, ['kind', 'creator', 'channelRef', 'updatedAt']);
  const result = await startPersonalSchedule('personal', options, { learner, user, channelRef }, context);
  if (typeof result === 'string') throw new UserError(result);
  const isUsingDefaultZone =
    input.timezone === undefined && existing === undefined && learner.timezone === undefined;
  return buildPersonalSavedReply(result, isUsingDefaultZone, context.now());
}

/** The form opens before a schedule can be looked up, so its defaults must not replace the settings of one. */
async function editExistingSchedule(
  existing: DailySchedule,
  interaction: ActionInteraction,
  context: DailyContext,
): Promise<Reply> {
  const shown = hashShownFields(buildSetupForm(context.chatEvent)?.fields ?? []);
  const input = parseScheduleForm(keepEditedFields(interaction, shown));
  const settings = parseScheduleSettings(input, existing.channelRef, existing, context, context.now());
  const schedule = await saveSchedule(settings, existing, context, true);
  // An organizer who has lost the season's channel may want it in one that has mixed questions.
  const wantsSeason = parseScheduleForm(interaction).content === 'season';
  return buildAlreadySetUpReply(existing, schedule, wantsSeason, context);
}

export async function startSchedule(
  interaction: ActionInteraction,
  channelRef: ChannelRef,
  context: DailyContext,
): Promise<Reply> {
  const existing = await context.store.schedules.findByChannel(channelRef);
  if (existing && !isStopped(existing))
    return warnOfLostUnits(context, () => editExistingSchedule(existing, interaction, context));
  const input = { ...parseScheduleForm(interaction), until: '' };
  const settings = parseScheduleSettings(input, channelRef, existing, context, context.now());
  await assertCanPost(channelRef, context);
  const schedule = await saveSchedule(settings, existing, context);
  // Discord doesn't report the organizer's time zone, so this saves asking for it again.
  if (context.learner.timezone === undefined && getFormFieldValue(interaction, 'timezone'))
    await setLearnerTimezone(context.learner, schedule.timezone, context.store);
  const conflict = settings.content === 'season' ? await buildSeasonConflict(schedule, context) : [];
  if (conflict.length > 0) return privateReply(...conflict);
  const season = await context.store.seasons.findBySchedule(schedule.id);
  if (season && isAwaitingFirstPost(season)) return buildDateQuestion(season, schedule, context);
  return buildSetUpReply(schedule, await postTodaysQuestionNow(schedule, context), context);
}

/**
 * Starts the schedule again, with today's post unless it is a day off. It is safe to repeat.
 * @throws UserError if a manager has stopped the schedule since.
 */
export async function endAutomaticPause(schedule: DailySchedule, context: DailyContext): Promise<Reply> {
  const { store, now } = context;
  const dueAt = await computeNextDueTime({ ...schedule, updatedAt: now() }, context);
  const resumed = await store.schedules.endAutomaticPause(schedule.id, now(), dueAt);
  if (resumed && isScheduledOn(resumed, getLocalDate(resumed.timezone, now())))
    await postTodaysQuestionNow(resumed, context);
  const nextDueAt = (await store.schedules.get(schedule.id))?.nextDueAt;
  if (nextDueAt === undefined)
    throw new UserError('The posts have been stopped. An organizer can start them again with `/setup`.');
  return buildResumedReply(resumed !== undefined, nextDueAt);
}

export async function setPause(
  until: string | undefined,
  channelArg: string | undefined,
  context: DailyContext,
): Promise<Reply> {
  const { store, now } = context;
  const schedule = await requireScheduleForChannel(channelArg, context);
  if (until === undefined && schedule.autoPausedAt !== undefined) return endAutomaticPause(schedule, context);
  const pausedUntil =
    until === undefined ? undefined : parsePauseEndDate(until, getLocalDate(schedule.timezone, now()));
  const changed: DailySchedule = { ...schedule, pausedUntil, updatedAt: now() };
  const nextDueAt = await computeNextDueTime(changed, context);
  await store.transaction(async () => {
    // A pause with a date replaces an automatic one.
    await store.schedules.endAutomaticPause(schedule.id, changed.updatedAt, nextDueAt);
    await store.schedules.pause(changed, nextDueAt);
  });
  return buildPauseReply(changed, nextDueAt, context);
}
