/** The buttons and the endpoint of Try to break it yourself. A button carries all the moves, so pressing it twice does no harm. */

import { MAX_ATTACK_MOVES } from '@quorum/judge/puzzle-play';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionArgs, integerArg } from '../../../bot/action-id.ts';
import { type ActionInteraction, allowAll, defineEndpoints } from '../../../bot/command.ts';
import type { Reply } from '../../../chat/index.ts';
import type { attackActions } from '../actions.ts';
import type { AttackApi } from '../api.ts';
import { cacheDraftForm } from '../flows/drafts.ts';
import { refreshTarget } from '../flows/targets.ts';
import { attackSubmission, offerVerdict } from '../flows/verdict.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { requireSubmission } from '../views/access.ts';
import { buildAttackReply } from '../views/attack.ts';

async function playAttack(
  { args, selectedValues }: ActionInteraction<ActionArgs<typeof attackActions.move>>,
  context: DesignContext,
): Promise<Reply> {
  const { submissionId, encodedMoves = '', page = 0 } = args;
  const submission = await requireSubmission(submissionId, context);
  const moves = [
    ...Buffer.from(encodedMoves, 'base64url'),
    ...selectedValues.map((value) => integerArg.catch(-1).parse(value)),
  ];
  const attack = await attackSubmission(submission, moves, context);
  const editButton = attack?.verdict
    ? await cacheDraftForm(await refreshTarget(submission, context), submission, context)
    : undefined;
  return buildAttackReply(submission, attack, { moves, page, editButton }, context.channelRef.platform);
}

export const attackActionHandlers: ActionHandlers<typeof attackActions, DesignServices> = {
  attack: { policy: allowAll, ackMode: 'private', run: playAttack },
  move: { policy: allowAll, ackMode: 'update', run: playAttack },
  steps: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      offerVerdict(await requireSubmission(args.submissionId, context), context),
  },
  trace: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      offerVerdict(await requireSubmission(args.submissionId, context), context, { showsDetails: true }),
  },
};

export const attackEndpoints = defineEndpoints<AttackApi, DesignServices>({
  'design/attack': {
    input: z.object({ id: z.int().min(0), moves: z.array(z.int().min(0)).max(MAX_ATTACK_MOVES) }),
    policy: allowAll,
    run: async ({ id, moves }, context) => ({
      attack: await attackSubmission(await requireSubmission(id, context), moves, context),
    }),
  },
});
