/** Records who takes part in a round. The bot can't hear a call, so any press or message shows that someone is there. */

import { canSender } from '../../../bot/assistant-policy.ts';
import { recordPractice } from '../../practice/index.ts';
import type { InterviewContext } from '../services.ts';
import type { Attendance } from '../store/attendance.ts';
import {
  findOwnParticipant,
  getRoundKey,
  getRoundRole,
  loadWholeRound,
  type Round,
  type RoundPart,
} from '../store/rounds.ts';
import { rememberFormAuthors } from './form-authors.ts';

async function findRole({ first, stories, design }: Round, context: InterviewContext) {
  if (first.learner === context.learner.id) return 'candidate';
  if (design) return (await findOwnParticipant(design.id, context))?.role;
  return stories && getRoundRole(stories, context) === 'partner' ? 'interviewer' : undefined;
}

async function saveAction(round: Round, context: InterviewContext, details: Partial<Attendance> = {}) {
  const role = await findRole(round, context);
  if (!role) return;
  await context.store.attendance.recordAction({
    learner: context.learner.id,
    round: getRoundKey(round.first),
    role,
    seenProblem: round.design?.state.problem ?? null,
    teamMs: round.isTeam && role !== 'observer' ? round.elapsedMs : 0,
    at: round.isOver ? round.endedAt : context.now(),
    usedAssistant: false,
    ...details,
  });
}

/**
 * Records an action that counts in any round at any time: the press of Start, a tick or feedback. One that follows the
 * round is dated at its end, so it can show that a call lasted, but can't lengthen one.
 */
export async function recordPresence(part: RoundPart, context: InterviewContext): Promise<void> {
  await rememberFormAuthors(part, context);
  await saveAction(await loadWholeRound(part, context), context);
}

/** Taking a seat in a running interview shows its problem, but isn't yet taking part. */
export const recordJoin = async (part: RoundPart, context: InterviewContext): Promise<void> =>
  saveAction(await loadWholeRound(part, context), context, { role: 'observer', teamMs: 0 });

/**
 * Records a press or a message in a team's running round, and ignores any other.
 *
 * @param part The round as it was before the action, which may end it or unseat the team.
 */
export async function recordAction(part: RoundPart, context: InterviewContext): Promise<void> {
  const round = await loadWholeRound(part, context);
  await rememberFormAuthors(part, context);
  if (round.isTeam && !round.isOver) await saveAction(round, context);
}

/** An answer keeps its author's streak, and one that an assistant sent rules out their points for the round. */
export async function recordAnswer(part: RoundPart, context: InterviewContext): Promise<void> {
  await recordPractice(context, context.now());
  if (!canSender('compete', context))
    await saveAction(await loadWholeRound(part, context), context, { usedAssistant: true });
}
