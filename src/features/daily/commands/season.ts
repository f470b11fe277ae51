/** An organizer's buttons for the season: joining, moving and restarting it, and choosing its next unit. */

import { isWorkspaceAdmin } from '../../../bot/access.ts';
import { type ActionHandler, PermissionError, UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { buttons, privateReply, text } from '../../../chat/index.ts';
import { dailyActions, type ScheduleArgs } from '../actions.ts';
import { moveSeasonAndPost, restartSeason, saveSeasonChoice } from '../flows/season.ts';
import type { DailyServices } from '../services.ts';
import { requireScheduleById } from '../views/setup/find-schedule.ts';
import {
  buildSeasonChoices,
  describeRestart,
  listUnstartedUnits,
  requireSeason,
} from '../views/setup/season.ts';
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
    run: async ({ args }, context) =>
      buildSeasonChoices(await requireSeason(context, args.scheduleId), context),
  },
  'next-unit': {
    policy: scheduleManagerPolicy,
    ackMode: 'private',
    async run({ args: { scheduleId }, selectedValues: [unitId] }, context) {
      const season = await requireSeason(context, scheduleId);
      if (!listUnstartedUnits(season, context).some(({ id }) => id === unitId))
        throw new UserError('Choose a unit that the season hasn’t started yet.');
      return privateReply(...(await saveSeasonChoice(scheduleId, { unitId }, context)));
    },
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
      const confirm = { action: dailyActions.restarted.id({ scheduleId }), label: 'Restart from unit 1' };
      return privateReply(
        text(describeRestart(await requireSeason(context), channelRef, context.now())),
        buttons(await offerConfirmation(confirm, context)),
      );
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
