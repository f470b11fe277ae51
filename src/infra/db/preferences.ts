/**
 * A learner's preferences share one JSON column. Each feature declares its own fields in `rules/preferences.ts`, and
 * only code that can import the declaration can read or change them. A missing field means that the default applies.
 */

/** The fields that decide a learner's dates, which every layer needs. */
export interface DatePreferences {
  /** The workspace whose IANA time zone decides the learner's dates until they have one of their own. */
  readonly group?: { readonly scope: string; readonly timezone: string };
  /** How many minutes after midnight still count as the previous day. */
  readonly dayEndMinute?: number;
}

export interface PreferenceHolder {
  readonly preferences?: DatePreferences | null;
}

/** Omitted fields are unchanged, and `null` resets a field to its default. */
type PreferenceUpdate<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | null };

declare const declared: unique symbol;

/** What `updatePreferences` takes. Only a group's `change` makes one. */
export interface PreferenceChange {
  readonly [declared]: true;
}

export interface PreferenceGroup<Fields> {
  of(learner: PreferenceHolder | undefined): Fields;
  /** Returns a copy of the learner with these fields. It saves nothing. */
  apply<Holder extends PreferenceHolder>(learner: Holder, fields: Fields): Holder;
  change(update: PreferenceUpdate<Fields>): PreferenceChange;
  /** Returns the fields that differ from the default merge, in which the target's value is kept if both have one. */
  merge(target: PreferenceHolder, source: PreferenceHolder): Fields | undefined;
}

/**
 * Declares a feature's preferences. One that passes `merge` is also listed in `src/app/store/preferences.ts`.
 *
 * @param merge Combines the fields of two learners whose accounts are being linked.
 * @example
 * const focusPreferences = definePreferences<{ readonly focus?: string }>();
 * await store.learners.updatePreferences(learner.id, focusPreferences.change({ focus: 'Name each failure.' }));
 */
export function definePreferences<Fields extends object>(
  merge?: (target: Fields, source: Fields, targetLearner: PreferenceHolder) => Fields,
): PreferenceGroup<Fields> {
  const of = (learner: PreferenceHolder | undefined): Fields => (learner?.preferences ?? {}) as Fields;
  return {
    of,
    apply: (learner, fields) => ({ ...learner, preferences: { ...learner.preferences, ...fields } }),
    change: (update) => update as object as PreferenceChange,
    merge: (target, source) => merge?.(of(target), of(source), target),
  };
}

export const datePreferences = definePreferences<DatePreferences>();
