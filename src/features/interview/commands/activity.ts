/** Notices that someone is in a round, even if what they press only shows something. */

import { mapValues } from 'es-toolkit';
import type { BoundAction } from '../../../bot/command.ts';
import { createOpenFormButtonReply } from '../../../chat/index.ts';
import { recordAction } from '../flows/attendance.ts';
import type { FormAuthor } from '../flows/form-authors.ts';
import { isKnownNotToBe, type RoundIdArgs } from '../flows/form-authors.ts';
import { getTimeLeft, recordActivity } from '../rules/clock.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { findOwnParticipant } from '../store/rounds.ts';
import {
  feedbackPolicy,
  interviewAnswerPolicy,
  interviewCandidatePolicy,
  roundAnswerPolicy,
  storyFeedbackPolicy,
} from './policies.ts';

type Actions = Record<string, BoundAction<InterviewServices>>;

/** Counts as taking part, and keeps an interview open as a move does. */
export async function recordPress(
  { interviewId, roundId }: RoundIdArgs,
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
    }));
}

/** Records a press of every control that names a round or a lobby, so that a new one can't be forgotten. */
export const recordPresses = (actions: Actions = {}): Actions =>
  mapValues(actions, (action): Actions[string] => ({
    ...action,
    async run(press, context) {
      await recordPress(press.args as object, context);
      const { lobbyId } = press.args as { readonly lobbyId?: number };
      if (lobbyId) await context.store.pairs.markResponded(context.learner.id, { lobby: lobbyId });
      return action.run(press, context);
    },
  }));

const FORM_AUTHORS = new Map<unknown, FormAuthor>([
  [interviewCandidatePolicy, 'candidate'],
  [interviewAnswerPolicy, 'candidate'],
  [roundAnswerPolicy, 'candidate'],
  [feedbackPolicy, 'interviewer'],
  [storyFeedbackPolicy, 'interviewer'],
]);

/** Opens a round's forms only for their authors, so that the policy refuses others before they have written anything. */
export const guardForms = (actions: Actions): Actions =>
  mapValues(actions, (action): Actions[string] => {
    const { form, policy } = action;
    const author = FORM_AUTHORS.get(policy);
    if (!form || !author) return action;
    return {
      ...action,
      form: (press, services, user, event) =>
        isKnownNotToBe(author, press.args as RoundIdArgs, user, services)
          ? undefined
          : form(press, services, user, event),
      async run(press, context) {
        const { user, chatEvent } = context;
        const args = press.args as RoundIdArgs;
        if (chatEvent.kind !== 'press' || !isKnownNotToBe(author, args, user, context))
          return action.run(press, context);
        // The policy has let them through, so they have just joined, or linked this account.
        await recordPress(args, context);
        const withheld = form(press, context, user, chatEvent);
        return withheld
          ? createOpenFormButtonReply({ ...withheld, action: chatEvent.action })
          : action.run(press, context);
      },
    };
  });
