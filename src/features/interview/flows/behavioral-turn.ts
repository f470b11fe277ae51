/** Saves a move in a behavioral round, and the language model's turn that follows it. */

import { findModel, requestModelFollowUp } from '../language-model/behavioral.ts';
import { hasHandledEvent } from '../rules/behavioral.ts';
import { applyRoundMove, type BehavioralRoundInput } from '../rules/behavioral-machine.ts';
import type { InterviewContext } from '../services.ts';
import { createRoundNotFoundError } from '../store/rounds.ts';
import { startDesignIfReached } from './amazon-handover.ts';
import { recordAction, recordAnswer } from './attendance.ts';
import { concludeIfOver } from './conclude.ts';

export async function saveMove(id: number, move: BehavioralRoundInput, context: InterviewContext) {
  const now = context.now();
  return context.store.transaction(async () => {
    const updated = await context.store.behavioralRounds.update(id, (round) => ({
      ...applyRoundMove(round.state, move, {
        eventKey: context.eventKey,
        now,
        hasPartner: round.partner !== undefined,
        hasModel: findModel(round, context) !== undefined,
      }),
      before: round,
    }));
    if (!updated) throw createRoundNotFoundError();
    const { replyText, before } = updated.result;
    const isAnswer =
      move.type === 'relay' ? Boolean(move.message) : ['answer', 'partial-answer'].includes(move.type);
    if (isAnswer) await recordAnswer(before, context);
    await recordAction(before, context);
    const { otherInterviewers = [] } = before.state;
    const leaders = { otherInterviewers, isLedByAssistant: move.type === 'relay' };
    const round = await startDesignIfReached(updated.round, leaders, context);
    await concludeIfOver(round, context);
    return { round, replyText };
  });
}

/** The move is stored before the model is asked for a follow-up, so neither a failure nor a restart can lose it. */
export async function saveMoveAndRespond(id: number, move: BehavioralRoundInput, context: InterviewContext) {
  const { eventKey } = context;
  const saved = await saveMove(id, move, context);
  const { state } = saved.round;
  const turnKey = `${eventKey} followed up`;
  const isWaiting = state.pendingKey === eventKey;
  if (!isWaiting && !hasHandledEvent(state, turnKey)) return saved;
  const turn = isWaiting ? await requestModelFollowUp(saved.round, context) : undefined;
  return saveMove(
    id,
    { type: 'model-turn', messageKey: eventKey, ...turn },
    { ...context, eventKey: turnKey },
  );
}
