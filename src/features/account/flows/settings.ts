/** Saves what a learner changes in `/settings`. */

import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { parseInterviewDate } from '../../../bot/interview-date.ts';
import { setLearnerTimezone } from '../../../bot/timezone-prompt.ts';
import type { Reply } from '../../../chat/index.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeZone } from '../../../lib/time/read/time-zone.ts';
import {
  beginSavingPersonalSchedule,
  movePersonalScheduleToZone,
  type PersonalScheduleKind,
  refreshThreadAnswers,
  stopPersonalSchedule,
} from '../../daily/index.ts';
import { saveStudyGoal } from '../../plan/index.ts';
import {
  type LearnerSettingsInput,
  OFF_KEYWORD_PATTERN,
  parseScheduleTime,
  parseStudyRoutineChange,
  parseWeekdaySubset,
  type ScheduleTimeSetting,
} from '../rules/settings.ts';
import type { AccountContext } from '../services.ts';
import { buildSettingsReply, buildTimeZonePicker } from '../views/settings.ts';

/**
 * Validates every change before applying any, so that a request is never applied in part.
 * @throws UserError if a value is invalid, or the sender may not change it.
 */
export async function applySettingsChanges(
  changes: LearnerSettingsInput,
  context: AccountContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  if (changes.public !== undefined) assertSenderCan('change-privacy', context);
  const zoneReading = changes.timezone === undefined ? undefined : readTimeZone(changes.timezone);
  // The picker would save only the zone, so a request that changes more is asked in words, and sent again whole.
  const isOnlyChange = Object.values(changes).filter((value) => value !== undefined).length === 1;
  if (zoneReading?.kind === 'ambiguous' && isOnlyChange) return buildTimeZonePicker(zoneReading);
  const zone = zoneReading && requireUnderstood(zoneReading);
  const remind = changes.remind === undefined ? undefined : parseScheduleTime(changes.remind);
  const daily = changes.daily === undefined ? undefined : parseScheduleTime(changes.daily);
  const easyDays = changes.easy === undefined ? undefined : parseWeekdaySubset(changes.easy, 'an easy day');
  const zonedLearner = { ...learner, timezone: zone ?? learner.timezone };
  const interview = changes.interview?.trim();
  const interviewDate =
    !interview || OFF_KEYWORD_PATTERN.test(interview)
      ? null
      : parseInterviewDate(interview, zonedLearner, now());
  const routineChanges = parseStudyRoutineChange(changes, zonedLearner, now());
  if (Object.values(changes).every((requested) => requested === undefined))
    return buildSettingsReply(context);

  const zonedContext = { ...context, learner: zonedLearner };
  const saveReminder = await beginScheduleChange('reminder', remind, zone, zonedContext);
  const saveDaily = await beginScheduleChange('personal', daily, zone, zonedContext);
  const answerMessageIds =
    changes.public === false ? await store.discussions.listThreadMessageIds([learner.id]) : [];
  const notes = await store.transaction(async () => {
    if (zone !== undefined) await setLearnerTimezone(learner, zone, store);
    if (interview !== undefined) await saveStudyGoal(zonedLearner, { interviewDate }, store, now());
    if (easyDays !== undefined) await store.learners.setStudyPlan(learner.id, { easyDays });
    if (routineChanges.length > 0) await store.learners.updatePreferences(learner.id, ...routineChanges);
    if (changes.public !== undefined) await store.learners.setHidden(learner.id, !changes.public);
    return [await saveReminder(), await saveDaily()].filter((result) => typeof result === 'string');
  });
  const warning = await refreshThreadAnswers(answerMessageIds, context);
  const updatedLearner = (await store.learners.get(learner.id)) ?? learner;
  return buildSettingsReply({ ...context, learner: updatedLearner }, warning ? [...notes, warning] : notes);
}

/** Returns a function that saves the change, or resolves with a string that says why it was refused. */
async function beginScheduleChange(
  kind: PersonalScheduleKind,
  requested: ScheduleTimeSetting | undefined,
  zone: string | undefined,
  context: AccountContext,
): Promise<() => Promise<unknown>> {
  if (requested === 'off') return () => stopPersonalSchedule(kind, context.learner, context);
  if (requested === undefined)
    return async () => (zone === undefined ? undefined : movePersonalScheduleToZone(kind, zone, context));
  return beginSavingPersonalSchedule(kind, { ...requested, timezone: zone }, context, context);
}
