/** Notices that someone is in a round, even if what they press only shows something. */

import { mapValues } from 'es-toolkit';
import type { BoundAction } from '../../../bot/command.ts';
import { findOwnParticipant } from '../access.ts';
import { recordAction } from '../credit/actions.ts';
import { getTimeLeft, recordActivity } from '../running/clock.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';

type Actions = Record<string, BoundAction<InterviewServices>>;

/** Counts as taking part, and keeps an interview open as a move does. */
export async function recordPress(
  { interviewId, roundId }: { readonly interviewId?: number; readonly roundId?: number },
  context: InterviewContext,
): Promise<void> {
  const { store, learner, now } = context;
  const round = roundId && (await store.behavioralRounds.get(roundId));
  if (round) await recordAction(round, context);
  const record = interviewId && (await store.interviews.get(interviewId));
  if (!record) return;
  await recordAction(record, context);
  const { clock } = record.state;
  // Silence counts only in overtime, so an earlier press needs no write.
  const isOvertime = clock.status === 'running' && getTimeLeft(clock, now()).totalMs <= 0;
  if (isOvertime && (record.learner === learner.id || (await findOwnParticipant(record.id, context))))
    await store.interviews.applyUpdate(record.id, 'press', ({ state }) => ({
      state: { ...state, clock: recordActivity(state.clock, now()) },
      lines: [],
    }));
}

/** Records a press of every control that names a round, so that a new one can't be forgotten. */
export const recordPresses = (actions: Actions = {}): Actions =>
  mapValues(actions, (action): Actions[string] => ({
    ...action,
    async run(press, context) {
      await recordPress(press.args as object, context);
      return action.run(press, context);
    },
  }));
