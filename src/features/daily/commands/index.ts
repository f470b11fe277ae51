import { capitalize } from '@quorum/util';
import * as z from 'zod';
import { buildThreadWarning } from '../../../bot/access.ts';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import type { Command } from '../../../bot/command.ts';
import {
  type ActionInteraction,
  allowAll,
  defineCommandGroup,
  defineSubcommand,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import {
  buttons,
  type ChannelRef,
  footnote,
  formatChannelTag,
  formatTimeTag,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { listTimeZoneCompletions } from '../../../lib/time/index.ts';
import { DAILY_CONTENTS } from '../../season/index.ts';
import { dailyActions, type ScheduleActionArgs, SET_UP_BUTTON } from '../actions.ts';
import {
  buildScheduleStoppedBlocks,
  buildSnoozedBlocks,
  snoozeUntilTomorrow,
  startPersonalSchedule,
  stopPersonalSchedule,
} from '../personal.ts';
import { computeNextDueTime } from '../post.ts';
import { buildSeasonConflict } from '../season/status.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { keepEditedFields } from '../setup/edited-fields.ts';
import {
  buildAdvancedScheduleForm,
  buildContentForm,
  buildScheduleForm,
  parseScheduleForm,
} from '../setup/forms.ts';
import {
  buildMentionWarning,
  buildScheduleControls,
  buildScheduleListReply,
  buildScheduleReply,
} from '../setup/list.ts';
import {
  channelManagerPolicy,
  getScheduleId,
  requireScheduleById,
  requireScheduleForChannel,
  resolveNamedOrCurrentChannel,
  scheduleManagerPolicy,
} from '../setup/resolve-schedule.ts';
import {
  type DailySetupCommandInput,
  describeNextPostTime,
  describeSchedule,
  getPostNoun,
  isStopped,
  parsePauseEndDate,
  parseScheduleSettings,
  saveSchedule,
} from '../setup/settings.ts';
import { startScheduleHandler } from '../setup/start.ts';
import type { DailySchedule } from '../store/schedules.ts';
import { resumeWorkspaceSchedules, syncSchedulesWithWorkspaces } from '../suspension.ts';
import { repostOpenPost } from '../update.ts';
import { dailyAnswerHandlers } from './answers.ts';
import { discussionHandlers } from './discussion.ts';
import { dailyEndpoints } from './endpoints.ts';
import { explainDailyPost } from './explain.ts';
import { moderationHandlers } from './moderation.ts';
import { endAutomaticPause, resumeCommandPolicy, resumeHandler } from './resume.ts';
import { seasonHandlers } from './season.ts';
import { postEarly, showOrPostTodaysQuestion } from './today.ts';

const channelOption = z
  .string()
  .max(80)
  .optional()
  .describe('The channel to use (default: this channel)')
  .meta({ chat: 'channel' });

/** The `/daily` command, which manages a channel's question of the day. The scheduler does the posting. */
const dailyCommand: Command<DailyServices> = defineCommandGroup({
  name: 'daily',
  summary: 'Answer today’s question or play today’s puzzle.',
  defaultSubcommand: 'now',
  endpoints: dailyEndpoints,
  onPostMention: explainDailyPost,
  schedules: {
    resume: resumeWorkspaceSchedules,
    suspend: (workspace, { store, now }) => store.schedules.suspend(workspace, now()),
    reconcile: syncSchedulesWithWorkspaces,
  },
  subcommands: {
    post: defineSubcommand({
      summary: 'Schedule a daily question or puzzle in this channel, or change the schedule',
      private: true,
      policy: {
        audienceDescription: channelManagerPolicy.audienceDescription,
        check(input, context) {
          assertBotIsMember(context);
          return channelManagerPolicy.check(input, context);
        },
      },
      input: z.object({
        channel: channelOption,
        at: z.string().max(40).optional().describe('Time of day, such as 09:00'),
        timezone: z
          .string()
          .max(60)
          .optional()
          .describe('A city, or a time zone such as Europe/Lisbon (default: your time zone)')
          .meta({ hasAutocomplete: true, takesFollowingWords: true }),
        topic: z
          .string()
          .max(60)
          .optional()
          .describe('A topic, or “any” for all topics')
          .meta({ hasAutocomplete: true }),
        level: z.string().max(20).optional().describe('A difficulty level or a range, such as 2-4'),
        days: z
          .string()
          .max(60)
          .optional()
          .describe('Days to post, such as “mon-fri” or “mon wed fri”')
          .meta({ takesFollowingWords: true }),
        off: z
          .string()
          .max(400)
          .optional()
          .describe('Days off, such as 2026-12-24..2027-01-02, or 12-25 to repeat every year')
          .meta({ takesFollowingWords: true }),
        close: z
          .string()
          .max(20)
          .optional()
          .describe('How long a question stays open, such as 8h (default: until the next question)'),
        rising: z.boolean().optional().describe('Start easy on Monday and get harder through the week'),
        runs: z.coerce
          .number()
          .int()
          .min(0)
          .max(100)
          .optional()
          .describe('Percentage of questions generated from simulations'),
        mention: z
          .string()
          .max(120)
          .optional()
          .describe('A mentionable role or user group to notify, or “none”'),
        content: z
          .enum(DAILY_CONTENTS)
          .optional()
          .describe('Follow the season (the default), or post mixed questions, puzzles or both'),
      }),
      run: (input, context) => handlePostCommand(input, context),
    }),
    now: defineSubcommand({
      summary: 'Show today’s question or puzzle, or get a question if none is scheduled',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showOrPostTodaysQuestion(context),
    }),
    list: defineSubcommand({
      summary: 'List the daily question schedules',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => buildScheduleListReply(context),
    }),
    pause: defineSubcommand({
      summary: 'Pause daily questions until a given date',
      private: true,
      policy: channelManagerPolicy,
      input: z.object({
        until: z.string().max(20).describe('The date to resume, such as 2027-01-07'),
        channel: channelOption,
      }),
      run: ({ until, channel: channelArg }, context) => setPause(until, channelArg, context),
    }),
    resume: defineSubcommand({
      summary: 'Resume paused daily questions',
      private: true,
      policy: resumeCommandPolicy,
      input: z.object({ channel: channelOption }),
      run: ({ channel: channelArg }, context) => setPause(undefined, channelArg, context),
    }),
    stop: defineSubcommand({
      summary: 'Stop posting daily questions',
      private: true,
      policy: channelManagerPolicy,
      input: z.object({ channel: channelOption }),
      run: ({ channel: channelArg }, context) => handleStopCommand(channelArg, context),
    }),
  },
  examples: [
    '/daily',
    '/daily post at=09:00 timezone=Europe/Lisbon',
    '/daily post at=17:30 days=mon-fri content=questions topic=consensus level=2-4',
    '/daily post at=09:00 content=alternate',
  ],
  complete(option, prefix, { learning }) {
    if (option === 'timezone') return listTimeZoneCompletions(prefix);
    if (option !== 'topic') return [];
    return learning.bank.topics
      .filter((t) => `${t.id} ${t.title}`.toLowerCase().includes(prefix.toLowerCase()))
      .map((t) => ({ value: t.id, label: t.id, description: t.title }));
  },
  actions: bindActionHandlers(dailyActions, {
    ...dailyAnswerHandlers,
    ...discussionHandlers,
    ...moderationHandlers,
    ...seasonHandlers,
    start: startScheduleHandler,
    resume: resumeHandler,
    manage: {
      policy: scheduleManagerPolicy,
      ackMode: 'private',
      run: async (interaction, context) =>
        buildScheduleReply(await requireScheduleById(Number(getScheduleId(interaction)), context), context),
    },
    content: {
      policy: scheduleManagerPolicy,
      ackMode: 'form',
      form: buildContentForm,
      run: handleScheduleForm,
    },
    /** The form for the time, days, topic and levels. */
    setup: {
      policy: scheduleManagerPolicy,
      ackMode: 'form',
      form: buildScheduleForm,
      run: handleScheduleForm,
    },
    /** The form for the settings that do not fit in the first one. */
    more: {
      policy: scheduleManagerPolicy,
      ackMode: 'form',
      form: buildAdvancedScheduleForm,
      run: handleScheduleForm,
    },
    stop: {
      policy: scheduleManagerPolicy,
      ackMode: 'private',
      run: async ({ args }, context) =>
        askToConfirmStop(await requireScheduleById(args.scheduleId, context), context),
    },
    stopped: {
      policy: scheduleManagerPolicy,
      ackMode: 'update',
      requiresConfirmation: true,
      async run({ args }, context) {
        return stopSchedule(await requireScheduleById(args.scheduleId, context), context);
      },
    },
    /** Skips today's reminder or personal question. */
    later: {
      policy: allowAll,
      ackMode: 'update',
      async run(_interaction, context) {
        await snoozeUntilTomorrow(context.learner, context);
        return reply(
          ...buildSnoozedBlocks(await context.learning.countDueReviews(context.learner, context.now())),
        );
      },
    },
    early: {
      policy: scheduleManagerPolicy,
      ackMode: 'private',
      run: async ({ args }, context) =>
        postEarly(await requireScheduleById(args.scheduleId, context), context),
    },
    repost: {
      policy: scheduleManagerPolicy,
      ackMode: 'private',
      run: async ({ args }, context) =>
        privateReply(
          text(await repostOpenPost(await requireScheduleById(args.scheduleId, context), context)),
        ),
    },
    quiet: {
      policy: allowAll,
      ackMode: 'update',
      async run({ args }, context) {
        const { kind } = args;
        await stopPersonalSchedule(kind, context.learner, context);
        return reply(...buildScheduleStoppedBlocks(kind));
      },
    },
  }),
});

export default dailyCommand;

async function handleScheduleForm(
  interaction: ActionInteraction<ScheduleActionArgs>,
  context: DailyContext,
): Promise<Reply> {
  assertBotIsMember(context);
  const { scheduleId, shown } = interaction.args;
  if (scheduleId === '' || shown === undefined)
    throw new UserError(
      'That form is out of date, so I changed nothing. Use `/setup schedules` to get a new one.',
    );
  const schedule = await requireScheduleById(scheduleId, context);
  return saveChannelSchedule(
    parseScheduleForm(keepEditedFields(interaction, shown)),
    schedule.channelRef,
    context,
    true,
  );
}

const handlePostCommand = (
  { channel: channelArg, ...input }: DailySetupCommandInput & { readonly channel?: string },
  context: DailyContext,
) => saveChannelSchedule(input, resolveNamedOrCurrentChannel(channelArg, context), context);

function assertBotIsMember({ channelRef }: DailyContext): void {
  if (channelRef.isBotAbsent)
    throw new UserError(
      'I can’t post a question of the day here until a server manager adds me to this server. To get a personal daily question, use `/settings daily=09:00`.',
    );
}

/** A command starts a stopped schedule again, whereas a form only edits it. */
async function saveChannelSchedule(
  input: DailySetupCommandInput,
  channelRef: ChannelRef,
  context: DailyContext,
  isForm = false,
): Promise<Reply> {
  const { store, messenger, now, learner } = context;

  if (channelRef.isDirect) return savePersonalSchedule(input, channelRef, context);
  const existing = await store.schedules.findByChannel(channelRef);
  if (!existing && Object.values(input).every((value) => value === undefined))
    return privateReply(text('Choose a time, and I’ll post the first question now.'), buttons(SET_UP_BUTTON));
  const settings = parseScheduleSettings(input, channelRef, existing, context);
  const isEdit = existing !== undefined && (isForm || !isStopped(existing));
  const schedule = await saveSchedule(settings, existing, context, isEdit);
  const postingProblem = await messenger(channelRef.platform)
    ?.checkCanPost(channelRef)
    .catch(() => undefined);
  if (postingProblem !== undefined) await store.schedules.setLastError(schedule.id, postingProblem);
  const isUsingDefaultZone =
    input.timezone === undefined && existing === undefined && learner.timezone === undefined;
  return privateReply(
    ...(settings.content === 'season' ? await buildSeasonConflict(schedule, context) : []),
    text(`${isEdit ? 'Schedule updated' : 'Schedule created'}: ${describeSchedule(schedule, now())}.`),
    text(
      schedule.nextDueAt === undefined
        ? `It is still ${describeNextPostTime(schedule)}.${isStopped(schedule) ? ' Use `/daily post` to start it again.' : ''}`
        : `The next ${getPostNoun(schedule)} will be posted ${formatTimeTag(schedule.nextDueAt)}.`,
    ),
    ...(postingProblem === undefined
      ? []
      : [
          text(
            `⚠ **I can’t post in that channel yet.** ${postingProblem} The schedule is saved and will start once this is fixed.`,
          ),
        ]),
    ...(await buildMentionWarning(schedule, context)),
    ...(await buildThreadWarning(channelRef, context)),
    ...(isUsingDefaultZone
      ? [
          footnote(
            `Times are in ${schedule.timezone} because you haven’t set a time zone. To change it, press **Time and topics**.`,
          ),
        ]
      : []),
    buildScheduleControls(schedule),
  );
}

/** In a direct message, the schedule is for the learner's personal question. */
async function savePersonalSchedule(
  input: DailySetupCommandInput,
  channelRef: ChannelRef,
  context: DailyContext,
): Promise<Reply> {
  const { learner, user } = context;
  const existing = await context.store.schedules.findByOwner(learner.id, 'personal');
  const {
    kind: _kind,
    creator: _creator,
    channelRef: _channelRef,
    updatedAt: _updatedAt,
    ...options
  } = parseScheduleSettings(input, channelRef, existing, context);
  const result = await startPersonalSchedule('personal', options, { learner, user, channelRef }, context);
  if (typeof result === 'string') throw new UserError(result);
  return privateReply(
    text(`Your personal daily question: ${describeSchedule(result, context.now())}.`),
    text(`${capitalize(describeNextPostTime(result))}.`),
    footnote(
      input.timezone === undefined && existing === undefined && learner.timezone === undefined
        ? 'You haven’t set a time zone. To choose one, use `/settings timezone=Europe/Lisbon`. To stop these questions, use `/settings daily=off`.'
        : 'To stop these questions, use `/settings daily=off`.',
    ),
  );
}

async function setPause(
  until: string | undefined,
  channelArg: string | undefined,
  context: DailyContext,
): Promise<Reply> {
  const { store, now } = context;
  const schedule = await requireScheduleForChannel(channelArg, context);
  if (until === undefined && schedule.autoPausedAt !== undefined) return endAutomaticPause(schedule, context);
  const date =
    until === undefined ? undefined : parsePauseEndDate(until, getLocalDate(schedule.timezone, now()));
  const { pausedUntil: _, ...rest } = schedule;
  const updatedAt = now();
  const changed: DailySchedule = { ...rest, ...(date !== undefined && { pausedUntil: date }), updatedAt };
  const nextDueAt = await computeNextDueTime(changed, context);
  await store.transaction(async () => {
    // A pause with a date replaces an automatic one.
    await store.schedules.endAutomaticPause(schedule.id, updatedAt, nextDueAt);
    await store.schedules.pause(schedule.id, { until: date, updatedAt, nextDueAt });
  });
  const status = date === undefined ? 'Daily questions resumed' : `Daily questions are paused until ${date}`;
  return privateReply(
    text(
      `${status}. ${nextDueAt === undefined ? 'No questions are scheduled' : `The next ${getPostNoun(schedule)} will be posted ${formatTimeTag(nextDueAt)}`}.`,
    ),
  );
}

async function handleStopCommand(channelArg: string | undefined, context: DailyContext): Promise<Reply> {
  const schedule = await requireScheduleForChannel(channelArg, context);
  // Stopping a personal question affects nobody else.
  return schedule.kind === 'channel' ? askToConfirmStop(schedule, context) : stopSchedule(schedule, context);
}

async function askToConfirmStop({ id, channelRef }: DailySchedule, context: DailyContext): Promise<Reply> {
  return privateReply(
    text(
      `Stop the daily question in ${formatChannelTag(channelRef.channel)} for everyone? Its settings will be kept.`,
    ),
    buttons(
      await offerConfirmation(
        { action: dailyActions.stopped.id({ scheduleId: id }), label: 'Stop daily questions' },
        context,
      ),
    ),
  );
}

async function stopSchedule(schedule: DailySchedule, { store, now }: DailyContext): Promise<Reply> {
  await store.schedules.stop(schedule.id, now());
  return privateReply(
    text(
      'Daily questions are stopped in that channel. The current question stays open until its closing time.',
    ),
    footnote('Use `/daily post` to start again. Your settings are kept.'),
  );
}
