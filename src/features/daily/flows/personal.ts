/** A learner's personal daily question and daily reminder. Both are private and opt-in. */

import { hash } from 'node:crypto';
import { pick } from 'es-toolkit';
import { getLearnerTimezone, getLocalDate } from '../../../bot/learner-days.ts';
import { isGuest } from '../../../chat/guest-sessions.ts';
import { getChatEventKey } from '../../../chat/index.ts';
import { getWorkspaceScope, type Learner, parseWorkspaceScope } from '../../../infra/db/index.ts';
import { datePreferences } from '../../../infra/db/preferences.ts';
import { ALL_DAYS_OF_WEEK } from '../../../lib/time/format.ts';
import { addDays } from '../../../lib/time/index.ts';
import type { DailySchedule, PersonalScheduleKind, ScheduleSettings } from '../rules/schedule.ts';
import type { DailyContext, DailyServices, DailyStore } from '../services.ts';
import { computeNextDueTime } from '../views/due-time.ts';
import { findOwnGroup, type GroupMember, hasPosts } from '../views/find-post.ts';
import { buildGreetingBlock } from '../views/reminder.ts';

interface PersonalScheduleServices extends Pick<DailyServices, 'now' | 'messenger'> {
  readonly store: Pick<DailyStore, 'schedules' | 'seasons' | 'dailyPosts'>;
}

const KEPT_OPTIONS = [
  'weekdays',
  'holidays',
  'topic',
  'minLevel',
  'maxLevel',
  'isDifficultyRising',
  'generatedPercent',
] as const;

/**
 * An omitted option keeps its current value. A new schedule has every day, every topic and level, and the learner's own
 * time zone, or else their group's.
 */
interface PersonalScheduleOptions
  extends Partial<Pick<ScheduleSettings, (typeof KEPT_OPTIONS)[number] | 'timezone' | 'pausedUntil'>> {
  /** The time of day, in minutes after local midnight. */
  readonly minuteOfDay: number;
}

/**
 * Schedules a personal question or reminder by direct message. If the request came from a channel, it first
 * sends a message to check that the learner can be reached.
 * @returns The schedule, or an error message if the learner blocks direct messages.
 */
export async function startPersonalSchedule(
  ...args: Parameters<typeof beginSavingPersonalSchedule>
): Promise<DailySchedule | string> {
  const save = await beginSavingPersonalSchedule(...args);
  return save();
}

/** Does the part of `startPersonalSchedule` that may call the platform, and returns the rest, which can join a transaction. */
export async function beginSavingPersonalSchedule(
  kind: PersonalScheduleKind,
  { minuteOfDay, ...options }: PersonalScheduleOptions,
  requester: GroupMember,
  { store, now, messenger, chatEvent }: PersonalScheduleServices & Pick<DailyContext, 'chatEvent'>,
): Promise<() => Promise<DailySchedule | string>> {
  const { learner } = requester;
  const existing = await store.schedules.findByOwner(learner.id, kind);
  const running = existing?.nextDueAt === undefined ? undefined : existing;
  // A guest of the web app is only visiting from chat, so their messages keep going there.
  const recipient =
    isGuest(requester.user) && existing?.user
      ? { user: existing.user, channelRef: existing.channelRef }
      : requester;
  const { user } = recipient;
  // A reminder always follows its owner, and UTC only stands in for a time zone that wasn't known.
  const chosenZone = kind === 'personal' && running?.timezone !== 'UTC' ? running?.timezone : undefined;
  const timezone = options.timezone ?? chosenZone ?? getLearnerTimezone(learner);
  const greeting = {
    blocks: [buildGreetingBlock(kind, minuteOfDay, timezone)],
    dedupeKey: `hello-${hash('sha256', `${kind} ${getChatEventKey(chatEvent)}`).slice(0, 12)}`,
  };
  const channelRef =
    recipient.channelRef.isDirect === true
      ? recipient.channelRef
      : existing?.user?.id === user.id && existing.channelRef.platform === user.platform
        ? existing.channelRef
        : (await messenger(user.platform)?.sendDirect(user, greeting, Boolean(chatEvent.crashedAttemptCount)))
            ?.channelRef;
  if (channelRef === undefined)
    return async () =>
      'I can’t send you direct messages. Allow direct messages from me in your settings, then try again.';
  const settings: ScheduleSettings = {
    kind,
    channelRef,
    owner: learner.id,
    user,
    minuteOfDay,
    weekdays: ALL_DAYS_OF_WEEK,
    holidays: [],
    minLevel: 1,
    maxLevel: 5,
    isDifficultyRising: false,
    generatedPercent: 25,
    ...(existing && pick(existing, KEPT_OPTIONS)),
    // Turning a schedule off ends its pause.
    pausedUntil: running?.pausedUntil,
    ...options,
    timezone,
    updatedAt: now(),
  };
  return async () => {
    const nextDueAt = await computeNextDueTime({ ...settings, id: existing?.id }, { store, now });
    return store.schedules.save(settings, nextDueAt);
  };
}

/**
 * Keeps a running schedule's local time and destination when its owner's time zone changes.
 * @returns A message for the user if the schedule could not be saved.
 */
export async function movePersonalScheduleToZone(
  kind: PersonalScheduleKind,
  timezone: string,
  context: PersonalScheduleServices & Pick<DailyContext, 'learner' | 'user' | 'chatEvent'>,
): Promise<string | undefined> {
  const { store, learner, user } = context;
  const existing = await store.schedules.findByOwner(learner.id, kind);
  if (existing?.nextDueAt === undefined) return undefined;
  const recipient = { learner, user: existing.user ?? user, channelRef: existing.channelRef };
  const options = { minuteOfDay: existing.minuteOfDay, timezone };
  const result = await startPersonalSchedule(kind, options, recipient, context);
  return typeof result === 'string' ? result : undefined;
}

export async function stopPersonalSchedule(
  kind: PersonalScheduleKind,
  learner: Learner,
  { store, now }: PersonalScheduleServices,
): Promise<void> {
  const existing = await store.schedules.findByOwner(learner.id, kind);
  if (existing !== undefined) await store.schedules.stop(existing.id, now());
}

/** Pauses both the personal question and the reminder for the rest of the learner's day. */
export async function snoozeUntilTomorrow(
  learner: Learner,
  { store, now }: PersonalScheduleServices,
): Promise<void> {
  for (const kind of ['personal', 'reminder'] as const) {
    const existing = await store.schedules.findByOwner(learner.id, kind);
    if (existing?.nextDueAt === undefined) continue;
    const tomorrow = addDays(getLocalDate(existing.timezone, now()));
    const pausedUntil =
      existing.pausedUntil !== undefined && existing.pausedUntil > tomorrow ? existing.pausedUntil : tomorrow;
    const paused = { ...existing, pausedUntil, updatedAt: now() };
    await store.schedules.pause(paused, await computeNextDueTime(paused, { store, now }));
  }
}

/**
 * Saves the group's time zone for a member who has none, and returns the updated learner. It is kept apart from a zone
 * of their own, so that they are still asked for one, and so that their streak doesn't depend on a guess. A member of
 * several groups stays with the first for as long as it posts.
 */
export async function followGroupTimezone(
  member: GroupMember,
  store: Pick<DailyStore, 'schedules' | 'seasons' | 'answers' | 'learners'>,
): Promise<Learner> {
  const { learner } = member;
  if (learner.timezone !== undefined) return learner;
  const saved = learner.preferences?.group;
  const followed = saved && parseWorkspaceScope(saved.scope);
  const workspace =
    followed && (await hasPosts(followed, store)) ? followed : await findOwnGroup(member, store);
  if (!workspace) return learner;
  const scope = getWorkspaceScope(workspace);
  const { timezone } = await store.seasons.getGroup(scope);
  if (scope === saved?.scope && timezone === saved.timezone) return learner;
  const group = { scope, timezone };
  // The dates come first, so that the next request repeats both steps after a crash.
  if (!saved) await store.answers.recomputeDates(learner.id, (at) => getLocalDate(timezone, at));
  await store.learners.updatePreferences(learner.id, datePreferences.change({ group }));
  return datePreferences.apply(learner, { group });
}
