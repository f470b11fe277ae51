import * as z from 'zod';
import { adminsOnlyPolicy, assertBotCanJoin } from '../../../bot/access.ts';
import { type Command, defineCommand, PermissionError, UserError } from '../../../bot/command.ts';
import { createCommandButton, createSubcommandButton } from '../../../bot/command-buttons.ts';
import { buttons, privateReply, reply, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import {
  buildSetupForm,
  buildTeamQuestionList,
  refreshPostAndListSchedules,
  SET_UP_BUTTON,
} from '../../daily/index.ts';
import type { SetupServices } from '../services.ts';

const GREETING = reply(
  text(
    'Hi, I’m Quorum. I help your group prepare for system design interviews, with simulations, a daily question, team interviews and a leaderboard. An organizer can start the daily question here.',
  ),
  buttons(SET_UP_BUTTON),
);

const EXAM_SETTINGS = privateReply(
  text('Members take the exam with `/assess`. You can make exceptions for them, and see how it is going.'),
  buttons(
    createSubcommandButton('/assess extend', 'Give extra time'),
    createSubcommandButton('/assess reset', 'Allow a retake'),
    createSubcommandButton('/assess revoke', 'Revoke a certificate'),
    createSubcommandButton('/assess flags', 'Flagged exams'),
    createSubcommandButton('/assess satisfaction', 'Ratings'),
  ),
);

const setupCommand: Command<SetupServices> = defineCommand({
  name: 'setup',
  synonyms: ['admin', 'config', 'configure'],
  summary: 'Start your group’s daily question, or manage schedules, your own questions and the exam.',
  private: true,
  readOnly: true,
  isForManagers: true,
  input: z.object({
    manage: z
      .enum(['schedules', 'questions', 'exam'])
      .optional()
      .describe('What to manage (default: start a daily question)'),
  }),
  examples: ['/setup', '/setup schedules', '/setup questions'],
  policy: {
    audienceDescription: 'channel managers',
    check({ manage }, context) {
      const { user, channelRef } = context;
      if (manage === 'exam') return adminsOnlyPolicy.check(undefined, context);
      assertBotCanJoin(channelRef);
      if (channelRef.isDirect || channelRef.isBotAbsent)
        throw new UserError(
          'Run this command in your group’s channel, in a server or workspace that has added me. For a daily question of your own, use `/settings`.',
        );
      if (!user.isManager)
        throw new PermissionError(
          `Only ${PLATFORM_TRAITS[channelRef.platform].managerDescription} can set me up. Use \`/help\` to see what you can do.`,
        );
      return undefined;
    },
  },
  // The web chat opens forms only from buttons.
  form: (event) =>
    PLATFORM_TRAITS[event.channelRef.platform].isBotGuest ? buildSetupForm(event) : undefined,
  async run({ manage }, context) {
    if (manage === 'exam') return EXAM_SETTINGS;
    if (manage === 'questions') return privateReply(...(await buildTeamQuestionList(context)));
    const { isBotGuest } = PLATFORM_TRAITS[context.channelRef.platform];
    const adminButtons = [
      createCommandButton('/setup exam', 'Exam'),
      ...(isBotGuest ? [createSubcommandButton('/settings home', 'Home channel')] : []),
    ];
    return privateReply(
      ...(await refreshPostAndListSchedules(context)).blocks,
      buttons(
        createCommandButton('/setup questions', 'Our own questions'),
        ...(context.user.managesChannelOnly ? [] : adminButtons),
      ),
    );
  },
  async buildGreeting({ platform, workspaceId, channel }, { store }) {
    // The bot joins a Discord server as a whole, and Slack one channel at a time.
    const schedules = await store.schedules.listByWorkspace(platform, workspaceId);
    return schedules.some(({ channelRef }) => platform === 'discord' || channelRef.channel === channel)
      ? undefined
      : GREETING;
  },
});

export default setupCommand;
