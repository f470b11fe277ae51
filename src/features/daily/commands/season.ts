/** An organizer's buttons for the season: choosing its date and units, and starting, moving and restarting it. */

import { isWorkspaceAdmin } from '../../../bot/access.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  PermissionError,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { buttons, privateReply, text } from '../../../chat/index.ts';
import { dailyActions, type ScheduleArgs } from '../actions.ts';
import { moveSeasonAndPost, restartSeason, saveSeasonChoice } from '../flows/season.ts';
import {
  addUnits,
  beginSeason,
  chooseNextUnit,
  leaveOutUnits,
  saveDateAndPoints,
  setUpAnotherSeason,
  showSeasonUnits,
} from '../flows/season-plan.ts';
import { keepEditedFields } from '../rules/edited-fields.ts';
import type { DailyServices } from '../services.ts';
import { requireScheduleById } from '../views/setup/find-schedule.ts';
import { buildSeasonDateForm } from '../views/setup/forms.ts';
import { describeRestart, requireSeason } from '../views/setup/season.ts';
import { scheduleManagerPolicy } from './setup.ts';

type ScheduleHandler = ActionHandler<DailyServices, ScheduleArgs>;

/** Managing one channel isn't enough to take the season from another. */
const seasonOrganizerPolicy: ScheduleHandler['policy'] = {
  audienceDescription: 'the managers of the season’s channel, or elsewhere its organizer and administrators',
  async check(interaction, context) {
    await scheduleManagerPolicy.check(interaction, context);
    const { scope, schedule } = await requireSeason(context);
    if (schedule === interaction.args.scheduleId || isWorkspaceAdmin(scope, context)) return;
    if ((await requireScheduleById(schedule, context)).creator !== context.learner.id)
      throw new PermissionError(
        'Only the season’s organizer or an administrator can move it to another channel.',
      );
  },
};

export const seasonHandlers = {
  season: {
    policy: scheduleManagerPolicy,
    ackMode: 'private',
    run: ({ args }, context) => showSeasonUnits(args.scheduleId, context),
  },
  date: {
    policy: scheduleManagerPolicy,
    ackMode: 'form',
    form: buildSeasonDateForm,
    run: (interaction: ActionInteraction<ActionArgs<typeof dailyActions.date>>, context) =>
      saveDateAndPoints(
        interaction.args.scheduleId,
        keepEditedFields(interaction, interaction.args.shown ?? ''),
        context,
      ),
  },
  'add-units': {
    policy: scheduleManagerPolicy,
    ackMode: 'update',
    run: ({ args, selectedValues }, context) => addUnits(args.scheduleId, selectedValues, context),
  },
  'leave-out': {
    policy: scheduleManagerPolicy,
    ackMode: 'update',
    run: ({ args, selectedValues }, context) => leaveOutUnits(args.scheduleId, selectedValues, context),
  },
  'next-unit': {
    policy: scheduleManagerPolicy,
    ackMode: 'update',
    run: ({ args, selectedValues }, context) => chooseNextUnit(args.scheduleId, selectedValues, context),
  },
  begin: {
    policy: scheduleManagerPolicy,
    ackMode: 'private',
    run: ({ args }, context) => beginSeason(args, context),
  },
  another: {
    policy: scheduleManagerPolicy,
    ackMode: 'private',
    run: ({ args }, context) => setUpAnotherSeason(args.scheduleId, context),
  },
  cancel: {
    policy: scheduleManagerPolicy,
    ackMode: 'private',
    async run({ args: { scheduleId } }, context) {
      if (!(await requireSeason(context, scheduleId)).choice)
        throw new UserError('That change has already taken effect or been canceled.');
      return privateReply(text('Canceled.'), ...(await saveSeasonChoice(scheduleId, undefined, context)));
    },
  },
  restart: {
    policy: seasonOrganizerPolicy,
    ackMode: 'private',
    async run({ args: { scheduleId } }, context) {
      const { channelRef } = await requireScheduleById(scheduleId, context);
      const { question, label } = describeRestart(await requireSeason(context), channelRef, context.now());
      const confirm = { action: dailyActions.restarted.id({ scheduleId }), label };
      return privateReply(text(question), buttons(await offerConfirmation(confirm, context)));
    },
  },
  restarted: {
    policy: seasonOrganizerPolicy,
    ackMode: 'update',
    requiresConfirmation: true,
    run: ({ args }, context) => restartSeason(args.scheduleId, context),
  },
  move: {
    policy: seasonOrganizerPolicy,
    ackMode: 'private',
    run: ({ args }, context) => moveSeasonAndPost(args.scheduleId, context),
  },
} satisfies Record<string, ScheduleHandler>;
