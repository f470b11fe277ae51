/** An organizer's buttons for the season: joining, moving and restarting it, and choosing its next unit. */

import { isWorkspaceAdmin } from '../../../bot/access.ts';
import { type ActionHandler, PermissionError, UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import {
  buttons,
  footnote,
  formatChannelTag,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { listUnitsAhead, type Season, type SeasonChoice } from '../../season/index.ts';
import { createRestartButton, dailyActions } from '../actions.ts';
import { assertCanPost, postTodaysQuestionNow } from '../post-now.ts';
import { announceMove, moveSeason } from '../season/move.ts';
import { buildSeasonStatus, describePosition, loadSeason } from '../season/status.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { buildScheduleReply } from '../setup/list.ts';
import { requireScheduleById, scheduleManagerPolicy } from '../setup/resolve-schedule.ts';

type ScheduleHandler = ActionHandler<DailyServices, { scheduleId: number }>;

/** @throws UserError if the workspace has no season, or if `scheduleId` is given and the season isn't there. */
async function requireSeason(context: DailyContext, scheduleId?: number): Promise<Season> {
  const season = await loadSeason(context);
  if (!season || season.schedule !== (scheduleId ?? season.schedule))
    throw new UserError(
      'That channel isn’t following the season. Change its content under `/setup schedules`.',
    );
  return season;
}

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

const createManagerHandler = (run: ScheduleHandler['run']): ScheduleHandler => ({
  policy: scheduleManagerPolicy,
  ackMode: 'private',
  run,
});

const listUnstartedUnits = (season: Season, { now }: DailyContext) =>
  listUnitsAhead(season, now())
    .map(({ unit }) => unit)
    .filter(({ id }) => id !== season.unitId || season.postCount === 0);

const showChoices = createManagerHandler(async ({ args }, context) => {
  const season = await requireSeason(context, args.scheduleId);
  const options = listUnstartedUnits(season, context).map(({ id, title }) => ({ value: id, label: title }));
  const action = dailyActions['next-unit'].id(args);
  const menu: MessageBlock[] = [
    { kind: 'select', action, placeholder: 'Choose the next unit', options },
    footnote('Only your latest choice counts. The units that you pass over come later.'),
  ];
  return privateReply(
    ...buildSeasonStatus(season, context),
    ...(options.length > 0 ? menu : []),
    buttons(createRestartButton(args.scheduleId)),
  );
});

async function saveChoice(
  scheduleId: number,
  choice: SeasonChoice | undefined,
  context: DailyContext,
): Promise<MessageBlock[]> {
  await context.store.schedules.setSeasonChoice(scheduleId, choice);
  return buildSeasonStatus(await requireSeason(context), context);
}

const chooseNextUnit = createManagerHandler(
  async ({ args: { scheduleId }, selectedValues: [unitId] }, context) => {
    const season = await requireSeason(context, scheduleId);
    if (!listUnstartedUnits(season, context).some(({ id }) => id === unitId))
      throw new UserError('Choose a unit that the season hasn’t started yet.');
    return privateReply(...(await saveChoice(scheduleId, { unitId }, context)));
  },
);

const cancelChoice = createManagerHandler(async ({ args: { scheduleId } }, context) => {
  if (!(await requireSeason(context, scheduleId)).choice)
    throw new UserError('That change has already taken effect or been canceled.');
  return privateReply(text('Canceled.'), ...(await saveChoice(scheduleId, undefined, context)));
});

async function askToConfirmRestart(scheduleId: number, context: DailyContext): Promise<Reply> {
  const { channelRef } = await requireScheduleById(scheduleId, context);
  const confirm = { action: dailyActions.restarted.id({ scheduleId }), label: 'Restart from unit 1' };
  return privateReply(
    text(
      `The season ${describePosition(await requireSeason(context), context.now())}. Restart it for everyone with the next post in ${formatChannelTag(channelRef.channel)}? It asks the other question of each pair, and its leaderboard starts from zero. Members keep their progress and their all-time points.`,
    ),
    buttons(await offerConfirmation(confirm, context)),
  );
}

const offerRestart: ScheduleHandler = {
  policy: seasonOrganizerPolicy,
  ackMode: 'private',
  run: ({ args }, context) => askToConfirmRestart(args.scheduleId, context),
};

const restart: ScheduleHandler = {
  policy: seasonOrganizerPolicy,
  ackMode: 'update',
  requiresConfirmation: true,
  async run({ args: { scheduleId } }, context) {
    const season = await requireSeason(context);
    const target = await requireScheduleById(scheduleId, context);
    const status = await context.store.transaction(async () => {
      await moveSeason(season, target, context);
      return saveChoice(scheduleId, {}, context);
    });
    await announceMove(target, context);
    return privateReply(...status);
  },
};

const move: ScheduleHandler = {
  policy: seasonOrganizerPolicy,
  ackMode: 'private',
  async run({ args: { scheduleId } }, context) {
    const season = await requireSeason(context);
    const target = await requireScheduleById(scheduleId, context);
    if (season.schedule !== scheduleId) {
      await assertCanPost(target.channelRef, context);
      const moved = await moveSeason(season, target, context);
      await announceMove(moved, context);
      await postTodaysQuestionNow(moved, context);
    }
    return privateReply(
      text('**The season has moved,** with its position and leaderboard.'),
      ...(await buildScheduleReply(await requireScheduleById(scheduleId, context), context)).blocks,
    );
  },
};

export const seasonHandlers = {
  season: showChoices,
  'next-unit': chooseNextUnit,
  cancel: cancelChoice,
  restart: offerRestart,
  restarted: restart,
  move,
};
