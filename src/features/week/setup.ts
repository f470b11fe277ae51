/** The organizer's subcommands. */

import { getElementOrThrow } from '@quorum/util';
import * as z from 'zod';
import { canManageChannel } from '../../bot/access.ts';
import {
  type AuthorizationPolicy,
  defineSubcommand,
  PermissionError,
  UserError,
  unwrapOrThrow,
} from '../../bot/command.ts';
import { createSubcommandButton } from '../../bot/command-buttons.ts';
import { parseTimezoneOrThrow } from '../../bot/timezone-prompt.ts';
import { escapeDisplayName } from '../../chat/display-names.ts';
import {
  buttons,
  footnote,
  formatChannelTag,
  formatTimeTag,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../chat/platforms.ts';
import { requireJudgedTarget } from '../../content/problems/judged-targets.ts';
import {
  formatTimeOfDay,
  formatWeekdays,
  parseTimeOfDay,
  parseWeekdays,
} from '../../lib/time/parse-and-format.ts';
import { createGroupCopy, isOwnProblemId } from '../design/index.ts';
import { deliverDuePosts } from './delivery.ts';
import { advanceSchedule, listWeeklyProblems } from './lifecycle.ts';
import { describeRanking } from './posts.ts';
import { describeWeeklyProblem } from './problem.ts';
import type { WeekContext, WeekServices } from './services.ts';
import type { WeekSchedule } from './store/weeks.ts';

const DEFAULT_WEEKDAY = 1;
const DEFAULT_MINUTE_OF_DAY = 9 * 60;

const organizerPolicy: AuthorizationPolicy<WeekServices, unknown> = {
  audienceDescription: 'channel managers',
  async check(_input, context) {
    const { channelRef, store } = context;
    if (channelRef.isDirect || channelRef.isBotAbsent)
      throw new UserError(
        'Run this command in your study group’s channel, in a server or workspace that has added me.',
      );
    if (!canManageChannel(channelRef, context))
      throw new PermissionError(
        `Only ${PLATFORM_TRAITS[channelRef.platform].managerDescription} can manage the problem of the week.`,
      );
    // Anyone can create a channel in Slack, and that must not be enough to take over another channel's week.
    const schedule = await store.weeks.findSchedule(channelRef);
    if (schedule && !canManageChannel(schedule.channelRef, context))
      throw new PermissionError(
        `The problem of the week is set up in ${formatChannelTag(schedule.channelRef.channel)}. Manage it there, or ask an administrator to move it.`,
      );
  },
};

const problemOption = z.string().max(200).meta({ hasAutocomplete: true, takesFollowingWords: true });

/** Returns the id that the week will have as its problem. For one of the organizer's own, that is a new frozen copy's. */
async function prepareWeeklyProblem(name: string, context: WeekContext): Promise<string> {
  if (isOwnProblemId(name)) return createGroupCopy(name, context);
  const target = await requireJudgedTarget(name);
  const eligible = await listWeeklyProblems();
  if (eligible.some(({ id }) => id === target.problem)) return target.problem;
  throw new UserError(
    `\`${target.problem}\` can’t be ranked, because it is a tutorial or the judge checks only its sizes. Choose a problem such as \`${eligible[0]?.id}\`.`,
  );
}

async function announceNextProblem(id: string, context: WeekContext): Promise<MessageBlock> {
  const { title } = await describeWeeklyProblem(id, context);
  return text(`Next week’s problem is **${escapeDisplayName(title)}**.`);
}

async function explainGroupCopy(id: string | undefined, context: WeekContext): Promise<MessageBlock[]> {
  if (id === undefined || !isOwnProblemId(id)) return [];
  const { hasLoad } = await describeWeeklyProblem(id, context);
  return [
    text(
      `Members get a copy of your problem as it is now, so editing or deleting yours won’t change it. ${hasLoad ? 'Your own design won’t be ranked.' : describeRanking(hasLoad)}`,
    ),
  ];
}

function parseWeekday(input: string): number {
  const weekdays = parseWeekdays(input);
  if (typeof weekdays === 'string' || weekdays.length !== 1)
    throw new UserError('`day` must be one day of the week, such as `mon` or `friday`.');
  return getElementOrThrow(weekdays, 0);
}

async function requireActiveSchedule({ store, channelRef }: WeekContext): Promise<WeekSchedule> {
  const schedule = await store.weeks.findSchedule(channelRef);
  if (!schedule?.isActive)
    throw new UserError('The problem of the week is off. Use `/setup week` to turn it on.');
  return schedule;
}

const WEEK_CONTROLS = buttons(
  createSubcommandButton('/week next', 'Choose the next problem'),
  createSubcommandButton('/week start', 'Reschedule or move here'),
  createSubcommandButton('/week stop', 'Stop after this week'),
);

/** Shows an organizer whether the problem of the week is on, with the buttons that change it. */
export async function buildWeekSettingsReply(context: WeekContext): Promise<Reply> {
  await organizerPolicy.check(undefined, context);
  const schedule = await context.store.weeks.findSchedule(context.channelRef);
  if (!schedule?.isActive)
    return privateReply(
      text(
        'The problem of the week is off. When it is on, members solve one design problem in private, and the cheapest accepted design wins.',
      ),
      buttons({ ...createSubcommandButton('/week start', 'Start in this channel'), style: 'primary' }),
    );
  const { channelRef, weekday, minuteOfDay, timezone } = schedule;
  return privateReply(
    text(
      `The problem of the week is on in ${formatChannelTag(channelRef.channel)}, and closes on ${formatWeekdays([weekday])} at ${formatTimeOfDay(minuteOfDay)} (${timezone}).`,
    ),
    WEEK_CONTROLS,
  );
}

const startInput = z
  .object({
    day: z
      .string()
      .max(20)
      .optional()
      .describe('The day on which each week closes (default: unchanged, or Monday)'),
    at: z
      .string()
      .max(40)
      .optional()
      .describe('The time at which it closes (default: unchanged, or 09:00)')
      .meta({ title: 'Time' }),
    timezone: z
      .string()
      .max(60)
      .optional()
      .describe('A city, or a time zone such as Europe/Lisbon (default: your time zone)')
      .meta({ title: 'Time zone', hasAutocomplete: true, takesFollowingWords: true }),
    problem: problemOption.optional().describe('The problem to open next (default: the easiest unused one)'),
  })
  .meta({ title: 'Problem of the week' });

export const startSubcommand = defineSubcommand<WeekServices, typeof startInput>({
  summary: 'Start a problem of the week in this channel, or change its time or channel',
  private: true,
  policy: organizerPolicy,
  input: startInput,
  async run({ day, at, timezone, problem }, context) {
    const { store, learner, outbox } = context;
    const { thread: _thread, ...channelRef } = context.channelRef;
    const existing = await store.weeks.findSchedule(channelRef);
    const running =
      existing && (await store.weeks.listLatest(existing.id)).find(({ closedAt }) => closedAt === null);
    const settings = {
      channelRef,
      learner: learner.id,
      weekday: day === undefined ? (existing?.weekday ?? DEFAULT_WEEKDAY) : parseWeekday(day),
      minuteOfDay:
        at === undefined
          ? (existing?.minuteOfDay ?? DEFAULT_MINUTE_OF_DAY)
          : unwrapOrThrow(parseTimeOfDay(at)),
      timezone:
        timezone === undefined
          ? (existing?.timezone ?? learner.timezone ?? 'UTC')
          : parseTimezoneOrThrow(timezone),
    };
    const obstacle = await outbox(channelRef.platform)
      ?.checkCanPost(channelRef)
      .catch(() => undefined);
    if (obstacle) throw new UserError(`I can’t post in this channel. ${obstacle}`);
    const chosen = problem === undefined ? undefined : await prepareWeeklyProblem(problem, context);
    const { id, weekday, minuteOfDay } = await store.weeks.saveSchedule({
      ...settings,
      // A repeated command must not choose the running week's problem for the next week too.
      nextProblem:
        chosen === undefined || chosen === running?.problem ? (existing?.nextProblem ?? null) : chosen,
    });
    if (existing?.nextProblem) await store.weeks.deleteCopyIfUnused(existing.nextProblem);
    await advanceSchedule(id, context);
    // The scheduler retries a post that fails here.
    await deliverDuePosts(context, id).catch(() => undefined);
    const week = getElementOrThrow(await store.weeks.listLatest(id), 0);
    const { title } = await describeWeeklyProblem(week.problem, context);
    // A week that is already running keeps its problem.
    const nextProblem = (await store.weeks.getSchedule(id))?.nextProblem;
    const next = nextProblem ? [await announceNextProblem(nextProblem, context)] : [];
    return privateReply(
      text(
        `The problem of the week is on in this channel. **${escapeDisplayName(title)}** closes ${formatTimeTag(week.closesAt)}. Later weeks close on ${formatWeekdays([weekday])} at ${formatTimeOfDay(minuteOfDay)} (${settings.timezone}), each with its results and a summary.`,
      ),
      ...next,
      ...(await explainGroupCopy(chosen, context)),
      WEEK_CONTROLS,
    );
  },
});

const nextInput = z
  .object({
    problem: problemOption.describe(
      'A problem from the judge’s list, such as payments, or the id of a proven one of yours',
    ),
  })
  .meta({ title: 'Next week’s problem' });

export const nextSubcommand = defineSubcommand<WeekServices, typeof nextInput>({
  summary: 'Choose next week’s problem',
  private: true,
  policy: organizerPolicy,
  input: nextInput,
  async run(input, context) {
    const { id, nextProblem: replaced } = await requireActiveSchedule(context);
    const nextProblem = await prepareWeeklyProblem(input.problem, context);
    await context.store.weeks.updateSchedule(id, { nextProblem });
    if (replaced) await context.store.weeks.deleteCopyIfUnused(replaced);
    return privateReply(
      await announceNextProblem(nextProblem, context),
      ...(await explainGroupCopy(nextProblem, context)),
    );
  },
});

const stopInput = z.object({});

export const stopSubcommand = defineSubcommand<WeekServices, typeof stopInput>({
  summary: 'Stop the problem of the week once the current one closes',
  private: true,
  policy: organizerPolicy,
  input: stopInput,
  async run(_input, context) {
    await context.store.weeks.updateSchedule((await requireActiveSchedule(context)).id, { isActive: false });
    return privateReply(
      text('No more weeks will open. The current one still closes on time, with its results.'),
      footnote('Use `/setup week` to continue with the same settings.'),
    );
  },
});
