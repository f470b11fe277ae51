/** The buttons and the endpoint of Try to break it yourself. A button carries all the moves, so pressing it twice does no harm. */
import { MAX_ATTACK_MOVES } from '@quorum/judge/puzzle-play';
import { formatCountWithNoun } from '@quorum/util';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionArgs, integerArg } from '../../../bot/action-id.ts';
import { type ActionInteraction, allowAll, defineEndpoints } from '../../../bot/command.ts';
import { createRewindButtons } from '../../../bot/stepper.ts';
import { buttons, type Reply, reply, text } from '../../../chat/index.ts';
import {
  buildNotationSection,
  buildRunDetails,
  layOutTurn,
  placeLines,
  presentAttack,
  presentBrokenRun,
  type Section,
} from '../../puzzles/index.ts';
import { attackActions } from '../actions.ts';
import type { AttackApi } from '../api.ts';
import { attackSubmission } from '../judge/attack.ts';
import { createDraftButton } from '../judge/drafts.ts';
import { requireSubmission } from '../judge/submissions.ts';
import { refreshTarget } from '../judge/targets.ts';
import { breakLinks } from '../own-problems/escape.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { buildSubmissionReply, createStepsButton } from './judge-replies.ts';

async function buildAttackReply(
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
  const stepsButton = createStepsButton(submissionId);
  if (!attack)
    return reply(
      text('You can’t play against this design now, but you can still see how it breaks.'),
      buttons(stepsButton),
    );

  const toAction = (played: readonly number[], rest?: { page?: number; tag?: string }) =>
    attackActions.move.id({ submissionId, encodedMoves: Buffer.from(played).toString('base64url'), ...rest });
  const { verdict } = attack;
  const turn = presentAttack(attack, (index) => toAction(index === undefined ? moves : [...moves, index]));
  const sections: Section[] = verdict
    ? [
        placeLines('both', `✅ **You broke it in ${formatCountWithNoun(moves.length, 'move')}.**`),
        ...presentBrokenRun(attack, verdict),
        ...buildRunDetails(attack),
      ]
    : turn.sections;
  const { blocks, pageButtons } = layOutTurn(
    'Break your design',
    [
      ...sections.map((section) => ({ ...section, lines: section.lines.map(breakLinks) })),
      // A whole design is too long for a phone's screen, and its author knows it.
      buildNotationSection(submission.text, 'details'),
    ],
    { platform: context.channelRef.platform, page, toPageAction: (next) => toAction(moves, { page: next }) },
  );
  return reply(
    ...blocks,
    ...turn.picker,
    buttons(
      ...(verdict
        ? [await createDraftButton(await refreshTarget(submission, context), submission, context)]
        : []),
      ...createRewindButtons(moves.length, (tag) =>
        toAction(tag === 'undo' ? moves.slice(0, -1) : [], { tag }),
      ),
      stepsButton,
      ...pageButtons,
    ),
  );
}

export const attackActionHandlers: ActionHandlers<typeof attackActions, DesignServices> = {
  attack: { policy: allowAll, ackMode: 'private', run: buildAttackReply },
  move: { policy: allowAll, ackMode: 'update', run: buildAttackReply },
  steps: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      buildSubmissionReply(await requireSubmission(args.submissionId, context), context),
  },
  trace: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      buildSubmissionReply(await requireSubmission(args.submissionId, context), context, {
        showsDetails: true,
      }),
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
