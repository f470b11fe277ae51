/** Presents a learner's settings, and a workspace's home channel. */

import { truncateAtWord } from '@quorum/util';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import { getLearnerStudyDate, getLearnerTimezone } from '../../../bot/learner-days.ts';
import {
  canOpenInBrowser,
  crossFeatureActions,
  PAIR_ME_BUTTON,
  STOP_PAIRING_BUTTON,
} from '../../../bot/links.ts';
import { buildTimezonePrompt } from '../../../bot/timezone-prompt.ts';
import { isAssistantId } from '../../../chat/assistant-tokens.ts';
import { isGuestId } from '../../../chat/guest-sessions.ts';
import {
  type Button,
  buttons,
  footnote,
  formatChannelTag,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { datePreferences } from '../../../infra/db/preferences.ts';
import {
  ALL_DAYS_OF_WEEK,
  formatDateRanges,
  formatLongDate,
  formatTimeOfDay,
  formatWeekdays,
  WEEKDAY_NAMES,
} from '../../../lib/time/format.ts';
import { getLocalMinuteOfDay } from '../../../lib/time/index.ts';
import type { Reading } from '../../../lib/time/read/reading.ts';
import { type DailySchedule, describeReminder } from '../../daily/index.ts';
import { interviewPreferences } from '../../interview/index.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import { countDaysUntil, getDailyReviewLimit } from '../../practice/index.ts';
import { settingsActions } from '../actions.ts';
import { filterUpcomingDays } from '../rules/settings.ts';
import type { AccountViewContext } from '../services.ts';
import { buildEditSettingsActionId } from './settings-forms.ts';

const ASK_AGAIN_BUTTON: Button = {
  action: settingsActions['partner-requests'].id({ state: 'on' }),
  label: 'Ask me to be a partner',
};

export const buildPartnerRequestsReply = (isOn: boolean): Reply =>
  isOn
    ? privateReply(text('I may ask you when someone wants an interview partner, at most once a week.'))
    : privateReply(
        text('I won’t ask you to be an interview partner again. You can change that here or in `/settings`.'),
        buttons(ASK_AGAIN_BUTTON),
      );

export async function buildSettingsReply(
  context: AccountViewContext,
  notes: readonly string[] = [],
): Promise<Reply> {
  const { store, learner, now } = context;
  const [reminder, personal, allIdentities, setAside, { isPaired, canBePaired }] = await Promise.all([
    store.schedules.findByOwner(learner.id, 'reminder'),
    store.schedules.findByOwner(learner.id, 'personal'),
    store.learners.listIdentities(learner.id),
    store.questionReports.listSetAside(learner.id),
    loadPairingState(context),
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
    ...(isPaired ? ['An interview partner every week: **on**'] : []),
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
      ...(isPaired ? [STOP_PAIRING_BUTTON] : canBePaired ? [PAIR_ME_BUTTON] : []),
      ...(declinesPartnerRequests ? [ASK_AGAIN_BUTTON] : []),
    ),
    footnote('Use `/privacy export` to download your data or `/privacy erase` to delete it.'),
  );
  return privateReply(...blocks);
}

/** In a direct message, any of the learner's groups counts. */
async function loadPairingState({ store, learner, channelRef }: AccountViewContext) {
  const seasons = (await store.seasons.listByLearner(learner.id)).filter(
    ({ scope }) => channelRef.isDirect || scope === getWorkspaceScope(channelRef),
  );
  const pools = await store.pairs.listPools(learner.id);
  return {
    isPaired: seasons.some(({ scope }) => pools.includes(scope)),
    canBePaired: seasons.some(({ isStopped }) => !isStopped),
  };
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

/** Asks which time zone a place or a name means. */
export const buildTimeZonePicker = ({
  message,
  choices,
}: Extract<Reading<string>, { kind: 'ambiguous' }>): Reply =>
  privateReply(
    text(message),
    {
      kind: 'select',
      action: settingsActions.hour.id(),
      placeholder: 'Select your time zone',
      options: choices.map(({ value, label }) => ({ value, label: label.slice(0, 75) })),
    },
    footnote('Your settings haven’t changed yet.'),
  );

function describeStudyRoutine(learner: Learner, now: number): string[] {
  const today = getLearnerStudyDate(learner, now);
  const { weekdays = [], holidays = [] } = streakPreferences.of(learner).daysOffSchedules?.at(-1) ?? {};
  const daysOff = [formatWeekdays(weekdays), ...formatDateRanges(filterUpcomingDays(holidays, today))]
    .filter(Boolean)
    .join(', ');
  const limit = getDailyReviewLimit({ ...learner, easyDays: [] }, today);
  return [
    `Rest days and holidays: ${daysOff ? `**${truncateAtWord(daysOff, 300)}** (no reminders, and your streak is safe)` : '**none**'}`,
    `Daily review limit: **${limit}**`,
  ];
}

export const findPostingProblem = (
  channel: string,
  { messenger, channelRef: { platform, workspaceId } }: AccountViewContext,
) =>
  messenger(platform)
    ?.checkCanPost({ platform, workspaceId, channel })
    .catch(() => undefined);

export async function buildHomeChannelReply(context: AccountViewContext): Promise<Reply> {
  const { store, channelRef } = context;
  await store.workspaces.loadHomeChannels(channelRef);
  const home = store.workspaces.getCachedHomeChannel(channelRef);
  const changeButton = buttons(createSubcommandButton('/settings home', 'Change'));
  if (home === undefined)
    return privateReply(
      text('There is no home channel, so I reply publicly in every channel.'),
      changeButton,
    );
  const problem = await findPostingProblem(home, context);
  return privateReply(
    text(
      `My home channel is ${formatChannelTag(home)}. Outside it and its threads, my replies are private and have a Share button. Interviews and scheduled posts stay public wherever they are started.`,
    ),
    ...(problem === undefined ? [] : [text(`**I can’t reach it.** ${problem}`)]),
    changeButton,
  );
}
