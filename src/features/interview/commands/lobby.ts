/** Handles the lobby's controls. Start turns the card into the message that the thread hangs from. */

import { isRequestFromChannel } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { parseTimezoneOrThrow, setLearnerTimezone } from '../../../bot/timezone-prompt.ts';
import { buttons, formatTimeTag, privateReply, type Reply, text } from '../../../chat/index.ts';
import { INTERVIEW_LEVELS, isGeneralProblem } from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import {
  isSharedPlace,
  loadLobby,
  lobbyCandidatePolicy,
  lobbyJoinPolicy,
  lobbyMemberPolicy,
} from '../lobby/access.ts';
import { lobbyActions } from '../lobby/actions.ts';
import { beginRound } from '../lobby/begin.ts';
import { countSeats } from '../lobby/card.ts';
import {
  changeLobby,
  changeLobbySetup,
  getPressedMessageId,
  joinLobby,
  lockOpenLobby,
} from '../lobby/change.ts';
import { drawProblem } from '../lobby/choose-problem.ts';
import { cancelLobby, needsProblem, unseatInterviewers } from '../lobby/lifecycle.ts';
import { findRoundKind } from '../lobby/rounds.ts';
import { acceptTime, buildTimeForm, proposeTime, showTimePrompt } from '../lobby/time.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';

type Press = ActionInteraction<{ readonly lobbyId: number }>;

const startRound = (id: number, isAlone: boolean, context: InterviewContext): Promise<Reply> =>
  lockOpenLobby(id, context, async (lobby) => {
    const { setup, channelRef, cardPosts } = lobby;
    if (needsProblem(lobby)) throw new UserError('Choose the problem first.');
    if (isSharedPlace(channelRef) && !isRequestFromChannel(channelRef, context))
      throw new UserError('Press *Start* on the newest card.');
    const interviewers = isAlone ? [] : lobby.interviewers.slice(0, countSeats(setup.round));
    // The lobby is the idempotency key, so that if the update below fails, the next press gets the same round.
    const response = await beginRound(setup, interviewers, { ...context, eventKey: `lobby ${id}` });
    if (!response.thread) return response;
    const pressedId = getPressedMessageId(context);
    await context.store.lobbies.update(id, {
      ...(isAlone && unseatInterviewers(lobby, lobby.interviewers, 'left')),
      stage: 'started',
      startEvent: context.eventKey,
      activeAt: context.now(),
      // The pressed message now belongs to the round. The next tick retires any other.
      cardPosts: cardPosts && {
        ...cardPosts,
        live: cardPosts.live?.messageId === pressedId ? undefined : cardPosts.live,
        retiring: cardPosts.retiring?.filter(({ messageId }) => messageId !== pressedId),
      },
    });
    return response;
  });

function changeRound({ args, selectedValues: [value] }: Press, context: InterviewContext): Promise<Reply> {
  const round = findRoundKind(value);
  if (!round) throw new UserError('Choose a kind of round from the list.');
  return changeLobbySetup(args.lobbyId, async () => ({ round }), context);
}

function changeLevel({ args, selectedValues: [value] }: Press, context: InterviewContext): Promise<Reply> {
  const level = INTERVIEW_LEVELS.find((one) => String(one) === value);
  if (!level) throw new UserError('Choose a level from the list.');
  return changeLobbySetup(
    args.lobbyId,
    async ({ learner, setup, channelRef, startsAt }) => {
      await context.store.learners.updatePreferences(learner, { interviewLevel: level });
      // The unit's problem stays, as does one that a partner may have prepared.
      const isSettled =
        setup.isProblemNamed || setup.isMutual || startsAt !== null || isGeneralProblem(setup.problem);
      if (isSettled || level === setup.level) return { level };
      const options = { scope: getWorkspaceScope(channelRef), skippedIds: setup.skippedProblems };
      const { problem, seenAt } = await drawProblem(learner, level, context, options);
      return { level, problem, seenAt };
    },
    context,
  );
}

/** An interviewer frees a seat. A candidate closes the card, after confirming if it is booked. */
async function leaveLobby({ args }: Press, context: InterviewContext): Promise<Reply> {
  const { learner, startsAt, stage } = await loadLobby(args.lobbyId, context);
  if (learner !== context.learner.id)
    return changeLobby(
      args.lobbyId,
      (lobby) => unseatInterviewers(lobby, [context.learner.id], 'left'),
      context,
    );
  if (startsAt === null || stage === 'started') return closeLobby(args.lobbyId, context);
  return privateReply(
    text(
      `Cancel the interview that is booked for ${formatTimeTag(startsAt)}? To move it instead, press *Propose a time* on its card.`,
    ),
    buttons(
      await offerConfirmation(
        { action: lobbyActions['lobby-cancel'].id(args), label: 'Cancel interview' },
        context,
      ),
    ),
  );
}

const closeLobby = (id: number, context: InterviewContext) =>
  changeLobby(id, (lobby) => cancelLobby(lobby, context.now()), context);

export const lobbyHandlers = {
  'lobby-round': { policy: lobbyCandidatePolicy, ackMode: 'update', run: changeRound },
  'lobby-level': { policy: lobbyCandidatePolicy, ackMode: 'update', run: changeLevel },
  'lobby-start': {
    policy: lobbyCandidatePolicy,
    ackMode: 'update',
    run: ({ args }, context) => startRound(args.lobbyId, false, context),
  },
  'lobby-alone': {
    policy: lobbyCandidatePolicy,
    ackMode: 'update',
    run: ({ args }, context) => startRound(args.lobbyId, true, context),
  },
  'lobby-join': {
    policy: lobbyJoinPolicy,
    ackMode: 'update',
    run: ({ args }, context) => joinLobby(args.lobbyId, context),
  },
  'lobby-leave': { policy: lobbyMemberPolicy, ackMode: 'update', run: leaveLobby },
  'lobby-withdraw': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    async run(press, context) {
      const response = await leaveLobby(press, context);
      return response.private
        ? response
        : privateReply(text('You’ve left this interview, and I’ve told the others.'));
    },
  },
  'lobby-cancel': {
    policy: lobbyCandidatePolicy,
    ackMode: 'private',
    requiresConfirmation: true,
    async run({ args }, context) {
      await closeLobby(args.lobbyId, context);
      return privateReply(
        text('The interview is canceled, and everyone on its card gets a calendar update.'),
      );
    },
  },
  'lobby-time': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    run: ({ args }, context) => showTimePrompt(args.lobbyId, context.learner.timezone, context),
  },
  'lobby-zone': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    async run({ args, selectedValues: [choice = ''] }, context) {
      const timezone = parseTimezoneOrThrow(choice);
      await setLearnerTimezone(context.learner, timezone, context.store);
      return showTimePrompt(args.lobbyId, timezone, context);
    },
  },
  'lobby-propose': { policy: lobbyMemberPolicy, ackMode: 'form', form: buildTimeForm, run: proposeTime },
  'lobby-accept': {
    policy: lobbyMemberPolicy,
    ackMode: 'update',
    run: ({ args }, context) => acceptTime(args.lobbyId, args.at, context),
  },
} satisfies Partial<ActionHandlers<typeof lobbyActions, InterviewServices>>;
