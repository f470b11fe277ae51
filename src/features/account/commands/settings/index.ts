import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { assertSenderCan } from '../../../../bot/assistant-policy.ts';
import type { Command } from '../../../../bot/command.ts';
import {
  allowAll,
  defineCommandGroup,
  defineSubcommand,
  getFormFieldValue,
} from '../../../../bot/command.ts';
import { createSubcommandButton } from '../../../../bot/command-buttons.ts';
import { getLearnerTimezone } from '../../../../bot/learner-days.ts';
import { canOpenInBrowser, crossFeatureActions } from '../../../../bot/links.ts';
import {
  buildTimezonePrompt,
  parseTimezoneOrThrow,
  setLearnerTimezone,
} from '../../../../bot/timezone-prompt.ts';
import { isAssistantId } from '../../../../chat/assistant-tokens.ts';
import { escapeDisplayName } from '../../../../chat/display-names.ts';
import { isGuestId } from '../../../../chat/guest-sessions.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import type { Learner } from '../../../../infra/db/index.ts';
import { datePreferences } from '../../../../infra/db/preferences.ts';
import {
  type CityTimeZone,
  findCityTimeZones,
  getLocalMinuteOfDay,
  listTimeZoneCompletions,
  resolveTimeZone,
} from '../../../../lib/time/index.ts';
import {
  ALL_DAYS_OF_WEEK,
  formatLongDate,
  formatTimeOfDay,
  formatWeekdays,
  WEEKDAY_NAMES,
} from '../../../../lib/time/parse-and-format.ts';
import {
  beginSavingPersonalSchedule,
  type DailySchedule,
  describeReminder,
  movePersonalScheduleToZone,
  type PersonalScheduleKind,
  refreshThreadAnswers,
  stopPersonalSchedule,
} from '../../../daily/index.ts';
import { interviewPreferences } from '../../../interview/index.ts';
import { parseInterviewDate, saveStudyGoal } from '../../../plan/index.ts';
import { countDaysUntil } from '../../../practice/index.ts';
import { settingsActions } from '../../actions.ts';
import type { AccountContext, AccountServices } from '../../services.ts';
import { issueAssistantToken, revokeAssistantToken, showAssistantToken } from './assistant.ts';
import { issueSignInLink, signOutOfAllBrowsers } from './browser.ts';
import { accountEndpoints } from './endpoints.ts';
import { buildEditSettingsActionId, buildSettingsForm, parseSettingsForm } from './form.ts';
import { homeChannelSubcommand } from './home.ts';
import {
  ACCOUNT_LINK_CODE_FORM,
  askToConfirmLink,
  issueAccountLinkCode,
  redeemAccountLinkCode,
} from './link.ts';
import {
  type LearnerSettingsInput,
  OFF_KEYWORD_PATTERN,
  parseScheduleTime,
  parseWeekdaySubset,
  type ScheduleTimeSetting,
} from './parse-settings.ts';
import {
  describeStudyRoutine,
  parseStudyRoutineChange,
  parseStudyRoutineForm,
  STUDY_ROUTINE_FORM,
  studyRoutineInputSchemas,
} from './routine.ts';

/** The `/settings` command, which changes personal settings and links accounts across platforms. */
const settingsCommand: Command<AccountServices> = defineCommandGroup({
  name: 'settings',
  summary: 'Manage your time zone, reminders, interview date, days off, visibility and linked accounts.',
  private: true,
  defaultSubcommand: 'set',
  endpoints: accountEndpoints,
  examples: ['/settings', '/settings timezone=Europe/Lisbon remind=08:30', '/settings interview=4weeks'],
  subcommands: {
    set: defineSubcommand({
      summary: 'View or change your settings',
      private: true,
      policy: allowAll,
      input: z.object({
        timezone: z
          .string()
          .optional()
          .describe('Your city, or an IANA time zone such as Europe/Lisbon')
          .meta({ hasAutocomplete: true, takesFollowingWords: true }),
        remind: z
          .string()
          .optional()
          .describe('Time of your daily reminder, such as 08:30, or “off”')
          .meta({ takesFollowingWords: true }),
        public: z
          .boolean()
          .optional()
          .describe('Whether other people can see your progress and leaderboard rank'),
        interview: z
          .string()
          .optional()
          .describe('Your interview date, such as 2027-03-14, or “off” to end your study plan')
          .meta({ takesFollowingWords: true }),
        easy: z
          .string()
          .optional()
          .describe('Days with half as many reviews, such as “sat sun”, or “off”')
          .meta({ takesFollowingWords: true }),
        daily: z
          .string()
          .optional()
          .describe('Time of your personal daily question, such as 09:00 or mon-fri 09:00, or “off”')
          .meta({ takesFollowingWords: true }),
        ...studyRoutineInputSchemas,
      }),
      run: (changes, context) => applySettingsChanges(changes, context),
    }),
    link: defineSubcommand({
      summary: 'Link your Discord, Slack and web accounts to share your progress',
      private: true,
      policy: allowAll,
      input: z.object({
        code: z.string().optional().describe('The code from your other account (omit it to get a new code)'),
      }),
      run: ({ code }, context) =>
        code === undefined ? issueAccountLinkCode(context) : askToConfirmLink(code, context),
    }),
    browser: defineSubcommand({
      summary: 'Get a private link that signs you in to the web app, or sign out of your browsers',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => issueSignInLink('', context),
    }),
    assistant: defineSubcommand({
      summary: 'Create or revoke the token that connects your AI assistant',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showAssistantToken(context),
    }),
    home: homeChannelSubcommand,
  },
  async onBotRemoved(isRemoved, { store }) {
    await store.guestSessions.deleteByChannel(isRemoved);
    await store.assistantTokens.deleteByChannel(isRemoved);
  },
  complete(option, input) {
    return option === 'timezone' ? listTimeZoneCompletions(input) : [];
  },
  actions: bindActionHandlers(settingsActions, {
    show: { policy: allowAll, ackMode: 'update', run: (_interaction, context) => showSettings(context) },
    edit: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args }) => buildSettingsForm(args),
      run: (_interaction, context) => showSettings(context),
    },
    save: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction, context) => applySettingsChanges(parseSettingsForm(interaction), context),
    },
    pace: {
      policy: allowAll,
      ackMode: 'form',
      form: () => STUDY_ROUTINE_FORM,
      run: (_interaction, context) => showSettings(context),
    },
    paced: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction, context) => applySettingsChanges(parseStudyRoutineForm(interaction), context),
    },
    back: {
      policy: allowAll,
      ackMode: 'update',
      async run(_interaction, context) {
        await context.store.questionReports.restore(context.learner.id);
        return showSettings(context, ['Your hidden questions have been restored.']);
      },
    },
    public: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args }, context) => applySettingsChanges({ public: args.state === 'on' }, context),
    },
    'partner-requests': {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => setPartnerRequests(args.state === 'on', context),
    },
    /** Handles a select of time zones, labeled by local time or by city. */
    hour: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ selectedValues }, context) => applySettingsChanges({ timezone: selectedValues[0] }, context),
    },
    link: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => issueAccountLinkCode(context),
    },
    browser: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => issueSignInLink(args.path, context),
    },
    signout: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => signOutOfAllBrowsers(context),
    },
    token: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => issueAssistantToken(context),
    },
    revoke: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => revokeAssistantToken(context),
    },
    code: {
      policy: allowAll,
      ackMode: 'form',
      form: () => ACCOUNT_LINK_CODE_FORM,
      run: (_interaction, context) => issueAccountLinkCode(context),
    },
    linked: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction, context) => askToConfirmLink(getFormFieldValue(interaction, 'code'), context),
    },
    merge: {
      policy: allowAll,
      ackMode: 'update',
      requiresConfirmation: true,
      run: ({ args }, context) => redeemAccountLinkCode(args.code, context),
    },
  }),
});

export default settingsCommand;

/**
 * Validates every change before applying any, so that a request is never applied in part.
 * @throws UserError if a value is invalid, or the sender may not change it.
 */
async function applySettingsChanges(changes: LearnerSettingsInput, context: AccountContext): Promise<Reply> {
  const { store, learner, now } = context;
  if (changes.public !== undefined) assertSenderCan('change-privacy', context);
  const cities = changes.timezone === undefined ? [] : findCityTimeZones(changes.timezone);
  if (changes.timezone !== undefined && cities.length > 1 && resolveTimeZone(changes.timezone) === undefined)
    return buildCityPicker(changes.timezone, cities);
  const zone = changes.timezone === undefined ? undefined : parseTimezoneOrThrow(changes.timezone);
  const remind = changes.remind === undefined ? undefined : parseScheduleTime(changes.remind);
  const daily = changes.daily === undefined ? undefined : parseScheduleTime(changes.daily);
  const easyDays = changes.easy === undefined ? undefined : parseWeekdaySubset(changes.easy, 'an easy day');
  const timezone = zone ?? learner.timezone;
  const interview = changes.interview?.trim();
  const interviewDate =
    !interview || OFF_KEYWORD_PATTERN.test(interview)
      ? null
      : parseInterviewDate(interview, { ...learner, timezone }, now());
  const routineChanges = parseStudyRoutineChange(changes, { ...learner, timezone }, now());
  if (Object.values(changes).every((requested) => requested === undefined)) return showSettings(context);

  const zonedContext = { ...context, learner: { ...learner, timezone } };
  const saveReminder = await prepareScheduleChange('reminder', remind, zone, zonedContext);
  const saveDaily = await prepareScheduleChange('personal', daily, zone, zonedContext);
  const answerMessageIds =
    changes.public === false ? await store.discussions.listThreadMessageIds([learner.id]) : [];
  const notes = await store.transaction(async () => {
    if (zone !== undefined) await setLearnerTimezone(learner, zone, store);
    if (interview !== undefined)
      await saveStudyGoal({ ...learner, timezone }, { interviewDate }, store, now());
    if (easyDays !== undefined) await store.learners.setStudyPlan(learner.id, { easyDays });
    if (routineChanges.length > 0) await store.learners.updatePreferences(learner.id, ...routineChanges);
    if (changes.public !== undefined) await store.learners.setHidden(learner.id, !changes.public);
    return [await saveReminder(), await saveDaily()].filter((result) => typeof result === 'string');
  });
  const warning = await refreshThreadAnswers(answerMessageIds, context);
  const updatedLearner = (await store.learners.get(learner.id)) ?? learner;
  return showSettings({ ...context, learner: updatedLearner }, warning ? [...notes, warning] : notes);
}

/** Returns a function that saves the change, or resolves with a string that says why it was refused. */
async function prepareScheduleChange(
  kind: PersonalScheduleKind,
  requested: ScheduleTimeSetting | undefined,
  zone: string | undefined,
  context: AccountContext,
): Promise<() => Promise<unknown>> {
  const { learner, user, channelRef } = context;
  if (requested === 'off') return () => stopPersonalSchedule(kind, learner, context);
  if (requested === undefined)
    return async () => (zone === undefined ? undefined : movePersonalScheduleToZone(kind, zone, context));
  return beginSavingPersonalSchedule(
    kind,
    { ...requested, timezone: zone },
    { learner, user, channelRef },
    context,
  );
}

const ASK_AGAIN_BUTTON: Button = {
  action: settingsActions['partner-requests'].id({ state: 'on' }),
  label: 'Ask me to be a partner',
};

async function setPartnerRequests(isOn: boolean, { store, learner }: AccountContext): Promise<Reply> {
  await store.learners.updatePreferences(
    learner.id,
    interviewPreferences.change({ declinesPartnerRequests: isOn ? null : true }),
  );
  return isOn
    ? privateReply(text('I may ask you when someone wants an interview partner, at most once a week.'))
    : privateReply(
        text('I won’t ask you to be an interview partner again. You can change that here or in `/settings`.'),
        buttons(ASK_AGAIN_BUTTON),
      );
}

async function showSettings(context: AccountContext, notes: readonly string[] = []): Promise<Reply> {
  const { store, learner, now } = context;
  const [reminder, personal, allIdentities, setAside] = await Promise.all([
    store.schedules.findByOwner(learner.id, 'reminder'),
    store.schedules.findByOwner(learner.id, 'personal'),
    store.learners.listIdentities(learner.id),
    store.questionReports.listSetAside(learner.id),
  ]);
  const { dayEndMinute, group } = datePreferences.of(learner);
  const { declinesPartnerRequests } = interviewPreferences.of(learner);
  const identities = allIdentities.filter(({ userId }) => !isGuestId(userId) && !isAssistantId(userId));
  const platformNames = identities.map((i) => PLATFORM_TRAITS[i.platform].name);
  const lines = [
    learner.timezone === undefined
      ? `Time zone: **${getLearnerTimezone(learner)}** (${group ? 'your group’s, ' : ''}until you choose one below)`
      : `Time zone: **${learner.timezone}** (currently ${formatTimeOfDay(getLocalMinuteOfDay(learner.timezone, now()))}). Your day ends at ${dayEndMinute ? `**${formatTimeOfDay(dayEndMinute)}**` : 'midnight'}.`,
    `Daily reminder: **${formatScheduleTime(reminder)}**`,
    `Personal daily question: **${formatScheduleTime(personal)}**`,
    `Visible on leaderboards: **${learner.hidden ? 'no' : 'yes'}**${learner.hidden ? '. Your shared answers are hidden too.' : ''}\nMember number: **#${learner.id}** (shown if another member has a similar name)`,
    ...(declinesPartnerRequests ? ['Requests to be an interview partner: **off**'] : []),
    `Interview date: **${learner.interviewDate === undefined ? 'not set' : formatLongDate(learner.interviewDate)}**${formatInterviewNote(learner, now())}`,
    `Easy days: **${learner.easyDays === undefined ? 'none' : learner.easyDays.map((d) => WEEKDAY_NAMES[d - 1]).join(', ')}**`,
    ...describeStudyRoutine(learner, now()),
    `Linked platforms: **${[...new Set(platformNames)].join(', ')}**${identities.length > 1 ? ` (${identities.length} accounts share your progress)` : ''}`,
  ];
  const blocks: MessageBlock[] = [heading('Your settings'), text(lines.join('\n'))];
  if (reminder?.nextDueAt !== undefined) blocks.push(footnote(describeReminder(reminder, learner, now())));
  for (const note of notes) blocks.push(text(`**${note}**`));
  if (learner.timezone === undefined) blocks.push(...buildTimezonePrompt(learner, now()));
  const actionButtons: Button[] = [
    { action: buildEditSettingsActionId(learner, reminder, personal), label: 'Edit', style: 'primary' },
    { action: settingsActions.pace.id(), label: 'Study schedule' },
    learner.hidden
      ? { action: settingsActions.public.id({ state: 'on' }), label: 'Show on leaderboards' }
      : { action: settingsActions.public.id({ state: 'off' }), label: 'Hide from leaderboards' },
    { action: settingsActions.link.id(), label: 'Link account' },
    ...(setAside.size > 0
      ? [{ action: settingsActions.back.id(), label: `Restore ${setAside.size} hidden` }]
      : []),
  ];
  blocks.push(
    buttons(...actionButtons),
    buttons(
      { action: crossFeatureActions.plan.today.id(), label: 'Study plan' },
      ...(canOpenInBrowser(context) ? [createSubcommandButton('/settings browser', 'Open in browser')] : []),
      ...(context.assistantTokens ? [createSubcommandButton('/settings assistant', 'AI assistant')] : []),
      ...(declinesPartnerRequests ? [ASK_AGAIN_BUTTON] : []),
    ),
    footnote('Use `/privacy export` to download your data or `/privacy erase` to delete it.'),
  );
  return privateReply(...blocks);
}

function formatInterviewNote(learner: Learner, now: number): string {
  if (learner.interviewDate === undefined) return '';
  const daysLeft = countDaysUntil(learner, learner.interviewDate, now);
  if (daysLeft > 0) return ' (see `/plan` for your study plan)';
  return daysLeft === 0 ? '. Good luck today!' : ' (this date has passed)';
}

const formatScheduleTime = (existing: DailySchedule | undefined): string =>
  existing?.nextDueAt === undefined
    ? 'off'
    : `${formatWeekdayPrefix(existing.weekdays)}${formatTimeOfDay(existing.minuteOfDay)} (${existing.timezone})${existing.lastError === undefined ? '' : `. The last message failed: ${existing.lastError}`}`;

const formatWeekdayPrefix = (weekdays: readonly number[]): string =>
  weekdays.length === ALL_DAYS_OF_WEEK.length ? '' : `${formatWeekdays(weekdays)} at `;

/** Asks the user to choose among several cities with the same name. */
const buildCityPicker = (input: string, cities: readonly CityTimeZone[]): Reply =>
  privateReply(
    text(
      `More than one city is named ${escapeDisplayName(input.trim().slice(0, 40))}. Which one do you mean?`,
    ),
    {
      kind: 'select',
      action: settingsActions.hour.id(),
      placeholder: 'Select your city',
      options: cities
        .slice(0, 25)
        .map(({ timezone, cityName }) => ({ value: timezone, label: cityName.slice(0, 75) })),
    },
    footnote('Your settings haven’t changed yet.'),
  );
