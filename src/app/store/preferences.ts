import { interviewPreferences } from '../../features/interview/rules/preferences.ts';
import { streakPreferences } from '../../features/leaderboard/rules/preferences.ts';
import { planPreferences } from '../../features/plan/rules/preferences.ts';
import type { DatePreferences, PreferenceHolder } from '../../infra/db/preferences.ts';

/** The preferences that have their own rules for a merge. */
const MERGED_GROUPS = [interviewPreferences, planPreferences, streakPreferences];

/** Combines the preferences of two learners whose accounts are being linked. By default, the target's value is kept. */
export const mergePreferences = (
  target: PreferenceHolder,
  source: PreferenceHolder,
): DatePreferences | null =>
  target.preferences && source.preferences
    ? Object.assign(
        { ...source.preferences, ...target.preferences },
        ...MERGED_GROUPS.map((group) => group.merge(target, source)),
      )
    : (source.preferences ?? target.preferences ?? null);
