/** Try to break it yourself: the message in which a learner looks for the run that got their submission rejected. */

import type { AttackView } from '@quorum/judge/puzzle-play';
import { formatCountWithNoun } from '@quorum/util';
import { createRewindButtons } from '../../../bot/stepper.ts';
import { type Button, buttons, type Platform, type Reply, reply, text } from '../../../chat/index.ts';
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
import type { DesignSubmission } from '../api.ts';
import { breakLinks } from '../rules/wording.ts';

/** @param editButton Joins the controls once the design is broken. */
export function buildAttackReply(
  submission: DesignSubmission,
  attack: AttackView | undefined,
  { moves, page, editButton }: { moves: readonly number[]; page: number; editButton?: Button },
  platform: Platform,
): Reply {
  const submissionId = submission.id;
  const stepsButton = { action: attackActions.steps.id({ submissionId }), label: 'Show the steps' };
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
    { platform, page, toPageAction: (next) => toAction(moves, { page: next }) },
  );
  return reply(
    ...blocks,
    ...turn.picker,
    buttons(
      ...(editButton ? [editButton] : []),
      ...createRewindButtons(moves.length, (tag) =>
        toAction(tag === 'undo' ? moves.slice(0, -1) : [], { tag }),
      ),
      stepsButton,
      ...pageButtons,
    ),
  );
}
