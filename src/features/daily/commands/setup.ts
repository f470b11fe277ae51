/** An organizer's buttons and forms for a schedule, and the policies that say who may change one. */

import { assertBotCanJoin, canManageChannel } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { integerArg } from '../../../bot/action-id.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  type AuthorizationPolicy,
  getFormFieldValue,
  PermissionError,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import {
  buttons,
  type ChannelRef,
  footnote,
  formatChannelTag,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { dailyActions, type ScheduleActionArgs, type ScheduleArgs } from '../actions.ts';
import { postEarly } from '../flows/post-now.ts';
import { endAutomaticPause, saveChannelSchedule, startSchedule, warnOfLostUnits } from '../flows/setup.ts';
import { repostOpenPost } from '../flows/update.ts';
import { keepEditedFields } from '../rules/edited-fields.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import {
  requireScheduleById,
  requireScheduleForChannel,
  resolveNamedOrCurrentChannel,
  USE_IN_CHANNEL_MESSAGE,
} from '../views/setup/find-schedule.ts';
import {
  buildAdvancedScheduleForm,
  buildContentForm,
  buildScheduleForm,
  buildSetupForm,
  parseScheduleForm,
} from '../views/setup/forms.ts';
import { buildScheduleReply } from '../views/setup/schedule.ts';

/** Authorizes a command for the channel that it names, or for the current channel. */
export const channelManagerPolicy: AuthorizationPolicy<DailyServices, { readonly channel?: string }> = {
  audienceDescription: 'channel managers (in a direct message, anyone can manage their personal question)',
  check: ({ channel }, context) =>
    assertManagesChannel(resolveNamedOrCurrentChannel(channel, context), context),
};

type ScheduleInteraction = ActionInteraction<ScheduleActionArgs>;

/** Authorizes a button or form for the schedule that it names, or for the current channel. */
export const scheduleManagerPolicy: AuthorizationPolicy<DailyServices, ScheduleInteraction> = {
  audienceDescription: 'channel managers',
  async check(interaction, context) {
    const scheduleId = getScheduleId(interaction);
    const channelRef =
      scheduleId === ''
        ? resolveNamedOrCurrentChannel(undefined, context)
        : (await requireScheduleById(scheduleId, context)).channelRef;
    assertManagesChannel(channelRef, context);
  },
};

/** Returns the id of the schedule that a select, button or form names, or an empty string if it names none. */
const getScheduleId = ({ args, selectedValues: [selected] }: ScheduleInteraction) =>
  args.scheduleId === '' && selected !== undefined ? integerArg.catch(0).parse(selected) : args.scheduleId;

function assertManagesChannel(channelRef: ChannelRef, context: DailyContext): void {
  if (canManageChannel(channelRef, context)) return;
  if (context.user.isManager) throw new PermissionError(USE_IN_CHANNEL_MESSAGE);
  throw new PermissionError(
    `Only ${PLATFORM_TRAITS[channelRef.platform].managerDescription} can manage a channel’s daily question. Use \`/settings\` to get a personal daily question, or \`/quiz\` to practice now.`,
  );
}

/** Any member may end an automatic pause. A pause or a stop that a manager chose is for managers to end. */
export const resumeCommandPolicy: AuthorizationPolicy<DailyServices, { readonly channel?: string }> = {
  audienceDescription: 'channel managers, or anyone in a channel whose posts paused because nobody played',
  async check({ channel }, context) {
    const channelRef = resolveNamedOrCurrentChannel(channel, context);
    const schedule = await context.store.schedules.findByChannel(channelRef);
    if (schedule?.autoPausedAt === undefined || channelRef.channel !== context.channelRef.channel)
      assertManagesChannel(channelRef, context);
  },
};

const resumeHandler: ActionHandler<DailyServices, ScheduleArgs> = {
  policy: {
    audienceDescription: 'the channel’s members and managers',
    async check({ args }, context) {
      const { channelRef } = await requireScheduleById(args.scheduleId, context);
      if (channelRef.channel !== context.channelRef.channel) assertManagesChannel(channelRef, context);
    },
  },
  ackMode: 'private',
  run: async ({ args }, context) =>
    endAutomaticPause(await requireScheduleById(args.scheduleId, context), context),
};

function getChosenChannel(interaction: ActionInteraction, { channelRef }: DailyContext): ChannelRef {
  const { platform, workspaceId, channel } = channelRef;
  return { platform, workspaceId, channel: getFormFieldValue(interaction, 'channel') || channel };
}

const startScheduleHandler: ActionHandler<DailyServices, unknown> = {
  policy: {
    audienceDescription: 'channel managers',
    check(interaction, context) {
      assertBotCanJoin(context.channelRef);
      if (context.channelRef.isDirect || context.channelRef.isBotAbsent)
        throw new UserError(
          'Use `/setup` in your group’s channel, in a server or workspace that has added me.',
        );
      assertManagesChannel(getChosenChannel(interaction, context), context);
    },
  },
  ackMode: 'form',
  form: (_interaction, _services, _user, event) => buildSetupForm(event),
  run: (interaction, context) => startSchedule(interaction, getChosenChannel(interaction, context), context),
};

/** Handles a manager's button or select, which names a schedule. */
const createScheduleHandler = (
  run: (schedule: DailySchedule, context: DailyContext) => Promise<Reply>,
): ActionHandler<DailyServices, ScheduleActionArgs> => ({
  policy: scheduleManagerPolicy,
  ackMode: 'private',
  run: async (interaction, context) =>
    run(await requireScheduleById(Number(getScheduleId(interaction)), context), context),
});

const formHandler = { policy: scheduleManagerPolicy, ackMode: 'form', run: handleScheduleForm } as const;

export const scheduleHandlers = {
  start: startScheduleHandler,
  resume: resumeHandler,
  manage: createScheduleHandler(buildScheduleReply),
  content: { ...formHandler, form: buildContentForm },
  /** The form for the time, days, topic and levels. */
  setup: { ...formHandler, form: buildScheduleForm },
  /** The form for the settings that do not fit in the first one. */
  more: { ...formHandler, form: buildAdvancedScheduleForm },
  stop: createScheduleHandler(askToConfirmStop),
  stopped: { ...createScheduleHandler(stopSchedule), ackMode: 'update', requiresConfirmation: true },
  early: createScheduleHandler(postEarly),
  repost: createScheduleHandler(async (schedule, context) =>
    privateReply(text(await repostOpenPost(schedule, context))),
  ),
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

async function handleScheduleForm(interaction: ScheduleInteraction, context: DailyContext): Promise<Reply> {
  assertBotIsMember(context);
  const { scheduleId, shown } = interaction.args;
  if (scheduleId === '' || shown === undefined)
    throw new UserError(
      'That form is out of date, so I changed nothing. Use `/setup schedules` to get a new one.',
    );
  const { channelRef } = await requireScheduleById(scheduleId, context);
  const input = parseScheduleForm(keepEditedFields(interaction, shown));
  return warnOfLostUnits(context, () => saveChannelSchedule(input, channelRef, context, true));
}

export function assertBotIsMember({ channelRef }: DailyContext): void {
  assertBotCanJoin(channelRef);
  if (channelRef.isBotAbsent)
    throw new UserError(
      'I can’t post a question of the day here until a server manager adds me to this server. To get a personal daily question, use `/settings daily=09:00`.',
    );
}

export async function handleStopCommand(
  channelArg: string | undefined,
  context: DailyContext,
): Promise<Reply> {
  const schedule = await requireScheduleForChannel(channelArg, context);
  // Stopping a personal question affects nobody else.
  return schedule.kind === 'channel' ? askToConfirmStop(schedule, context) : stopSchedule(schedule, context);
}

async function askToConfirmStop({ id, channelRef }: DailySchedule, context: DailyContext): Promise<Reply> {
  const confirm = { action: dailyActions.stopped.id({ scheduleId: id }), label: 'Stop daily questions' };
  return privateReply(
    text(
      `Stop the daily question in ${formatChannelTag(channelRef.channel)} for everyone? Its settings will be kept.`,
    ),
    buttons(await offerConfirmation(confirm, context)),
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
