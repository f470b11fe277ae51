import * as z from 'zod';
import { defineActions, noArgs } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

/** A form must open before anything can be looked up, so the current settings travel in the id. Empty means off. */
const currentSettings = z.object({
  timezone: z.string().default('UTC'),
  /** A time of day such as `0830`. */
  reminderTime: z.string().default(''),
  dailyTime: z.string().default(''),
  interviewDate: z.string().default(''),
  /** One digit per ISO weekday, such as `67` for the weekend. */
  easyDays: z.string().default(''),
});
export type SettingsFormArgs = z.output<typeof currentSettings>;

export const settingsActions = {
  ...crossFeatureActions.settings,
  ...defineActions('settings', {
    show: noArgs,
    edit: currentSettings,
    save: currentSettings,
    paced: noArgs,
    back: noArgs,
    public: z.object({ state: z.enum(['on', 'off']) }),
    link: noArgs,
    code: noArgs,
    linked: noArgs,
    signout: noArgs,
    token: noArgs,
    revoke: noArgs,
    merge: z.object({ code: z.string() }),
  }),
};

export const privacyActions = defineActions('privacy', {
  export: noArgs,
  erased: noArgs,
  keep: z.object({ confirmationToken: z.string().default('') }),
});
