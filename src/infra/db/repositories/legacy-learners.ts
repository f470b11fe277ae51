import { renameLegacyFields } from '@quorum/util';

/** Converts the `StudyPreferences` that earlier versions stored. */
export function upgradePreferences<Preferences extends { readonly daysOffSchedules?: readonly object[] }>(
  stored: Preferences,
): Preferences {
  const preferences = renameLegacyFields(stored, {
    dayEnds: 'dayEndMinute',
    limit: 'maxDailyReviews',
    rests: 'daysOffSchedules',
    offered: 'planOfferedSessionId',
  });
  const daysOffSchedules = preferences.daysOffSchedules?.map((schedule) =>
    renameLegacyFields(schedule, { from: 'effectiveFrom' }),
  );
  return { ...preferences, ...(daysOffSchedules && { daysOffSchedules }) };
}
