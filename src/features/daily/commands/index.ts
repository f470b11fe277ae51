import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommandGroup, defineSubcommand } from '../../../bot/command.ts';
import { reply } from '../../../chat/index.ts';
import { listTimeZoneCompletions } from '../../../lib/time/zone-suggestions.ts';
import { DAILY_CONTENTS } from '../../season/index.ts';
import { dailyActions } from '../actions.ts';
import { resumeWorkspaceSchedules, syncSchedulesWithWorkspaces } from '../flows/pauses.ts';
import { snoozeUntilTomorrow, stopPersonalSchedule } from '../flows/personal.ts';
import { saveChannelSchedule, setPause, warnOfLostUnits } from '../flows/setup.ts';
import { askOrPostTodaysQuestion } from '../flows/today.ts';
import { refreshPostAndListSchedules } from '../flows/update.ts';
import { POINTS_CHOICES } from '../rules/schedule.ts';
import type { DailyServices } from '../services.ts';
import { buildScheduleStoppedBlocks, buildSnoozedBlocks } from '../views/reminder.ts';
import { resolveNamedOrCurrentChannel } from '../views/setup/find-schedule.ts';
import { dailyAnswerHandlers } from './answers.ts';
import { discussionHandlers } from './discussion.ts';
import { dailyEndpoints } from './endpoints.ts';
import { explainDailyPost } from './explain.ts';
import { moderationHandlers } from './moderation.ts';
import { seasonHandlers } from './season.ts';
import {
  assertBotIsMember,
  channelManagerPolicy,
  handleStopCommand,
  resumeCommandPolicy,
  scheduleHandlers,
} from './setup.ts';
import { addSubcommand, teamQuestionHandlers } from './team-questions.ts';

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
        at: z
          .string()
          .max(40)
          .optional()
          .describe('Time of day, such as 09:00')
          .meta({ takesFollowingWords: true }),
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
          .describe('How long a question stays open, such as 8h (default: until the next question)')
          .meta({ takesFollowingWords: true }),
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
        points: z
          .enum(POINTS_CHOICES)
          .optional()
          .describe('Reward taking part (the default), or right answers, which the board then shows'),
      }),
      run: ({ channel, ...input }, context) =>
        warnOfLostUnits(context, () =>
          saveChannelSchedule(input, resolveNamedOrCurrentChannel(channel, context), context),
        ),
    }),
    now: defineSubcommand({
      summary: 'Show today’s question or puzzle, or get a question if none is scheduled',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => askOrPostTodaysQuestion(context),
    }),
    add: addSubcommand,
    list: defineSubcommand({
      summary: 'List the daily question schedules',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => refreshPostAndListSchedules(context),
    }),
    pause: defineSubcommand({
      summary: 'Pause daily questions until a given date',
      private: true,
      policy: channelManagerPolicy,
      input: z.object({
        until: z
          .string()
          .max(40)
          .describe('The date to resume, such as 2027-01-07')
          .meta({ takesDate: true, takesFollowingWords: true }),
        channel: channelOption,
      }),
      run: ({ until, channel }, context) => warnOfLostUnits(context, () => setPause(until, channel, context)),
    }),
    resume: defineSubcommand({
      summary: 'Resume paused daily questions',
      private: true,
      policy: resumeCommandPolicy,
      input: z.object({ channel: channelOption }),
      run: ({ channel }, context) => setPause(undefined, channel, context),
    }),
    stop: defineSubcommand({
      summary: 'Stop posting daily questions',
      private: true,
      policy: channelManagerPolicy,
      input: z.object({ channel: channelOption }),
      run: ({ channel }, context) => handleStopCommand(channel, context),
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
    ...scheduleHandlers,
    ...teamQuestionHandlers,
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
    quiet: {
      policy: allowAll,
      ackMode: 'update',
      async run({ args: { kind } }, context) {
        await stopPersonalSchedule(kind, context.learner, context);
        return reply(...buildScheduleStoppedBlocks(kind));
      },
    },
  }),
});

export default dailyCommand;
