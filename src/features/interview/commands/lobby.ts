/** Handles the lobby's controls. */

import { buildThreadWarning } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { setLearnerTimezone } from '../../../bot/timezone-prompt.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { buttons, formatTimeTag, privateReply, type Reply, reply, text } from '../../../chat/index.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeZone } from '../../../lib/time/read/time-zone.ts';
import { lobbyActions } from '../actions.ts';
import { acceptTime, handleTimePrompt, proposeTime } from '../lobby/book-time.ts';
import {
  changeLobby,
  changeLobbySetup,
  joinLobby,
  LEFT_TEXT,
  loadLobby,
  lockOpenLobby,
} from '../lobby/change.ts';
import { buildPlaceBlocks } from '../lobby/direct-notices.ts';
import { showOwnCard, takeOwnTurn } from '../lobby/open.ts';
import { startFromLobby } from '../lobby/start.ts';
import { buildTimeForm } from '../lobby/time-form.ts';
import { findPartner, putFirst } from '../rules/lobby-pairs.ts';
import { cancelLobby, isOpenStage, listPeople, unseatInterviewers } from '../rules/lobby-rules.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import { findRoundKind } from '../rules/round-kinds.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { buildLobbyCard, buildLobbySettings } from '../views/lobby-card.ts';
import { lobbyCandidatePolicy, lobbyJoinPolicy, lobbyMemberPolicy, lobbyReaderPolicy } from './policies.ts';

type Press = ActionInteraction<{ readonly lobbyId: number }>;

/** A card that the bot can't edit by itself would fall behind a private menu, so it unfolds in place for its members. */
const handleSettings = ({ args }: Press, context: InterviewContext): Promise<Reply> =>
  lockOpenLobby(args.lobbyId, context, async (lobby) => {
    const { learner } = context;
    const settings = await buildLobbySettings(lobby, learner.id, context);
    if (lobby.card || !listPeople(lobby).includes(learner.id)) return privateReply(...settings);
    const controls = settings.filter(({ kind }) => kind === 'select' || kind === 'buttons');
    return reply(...removeRepeatedButtons([...(await buildLobbyCard(lobby, context)), ...controls]));
  });

/** Discord rejects a message in which two controls have the same ID. */
function removeRepeatedButtons(blocks: readonly MessageBlock[]): MessageBlock[] {
  const seen = new Set<string>();
  return blocks.flatMap((block) => {
    if (block.kind !== 'buttons') return block;
    const fresh = block.buttons.filter(({ action }) => !seen.has(action) && seen.add(action));
    return fresh.length > 0 ? buttons(...fresh) : [];
  });
}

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
    async ({ learner }) => {
      await context.store.learners.updatePreferences(
        learner,
        interviewPreferences.change({ interviewLevel: level }),
      );
      return { level };
    },
    context,
  );
}

async function handleJoin({ args }: Press, context: InterviewContext): Promise<Reply> {
  const response = await joinLobby(args.lobbyId, context);
  const lobby = await context.store.lobbies.get(args.lobbyId);
  const warning = lobby ? await buildThreadWarning(lobby.channelRef, context, [context.learner.id]) : [];
  if (warning.length === 0) return response;
  return response.blocks.length > 0 ? reply(...response.blocks, ...warning) : privateReply(...warning);
}

/** An interviewer frees a seat, as does either member of a pair. Any other candidate cancels, after confirming a booking. */
export async function leaveLobby(
  { args }: Pick<Press, 'args'>,
  context: InterviewContext,
  { isConfirmed = false } = {},
): Promise<Reply> {
  const { id } = context.learner;
  const before = await loadLobby(args.lobbyId, context);
  const { learner, startsAt } = before;
  if (learner !== id || findPartner(before) !== undefined)
    return changeLobby(
      args.lobbyId,
      (lobby) => {
        const exchanged = lobby.learner === id ? putFirst(lobby, findPartner(lobby)) : {};
        const rest = { ...lobby, ...exchanged };
        // Their partner has just left too.
        if (rest.learner === id) return cancelLobby(lobby, context.now(), id);
        return { ...exchanged, ...unseatInterviewers(rest, [id], 'left') };
      },
      context,
    );
  if (isConfirmed || startsAt === null || !isOpenStage(before)) return closeLobby(args.lobbyId, context);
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
  changeLobby(id, (lobby) => cancelLobby(lobby, context.now(), context.learner.id), context);

export const lobbyHandlers = {
  'lobby-more': { policy: lobbyReaderPolicy, ackMode: 'update', run: handleSettings },
  'lobby-round': { policy: lobbyCandidatePolicy, ackMode: 'update', run: changeRound },
  'lobby-level': { policy: lobbyCandidatePolicy, ackMode: 'update', run: changeLevel },
  'lobby-start': {
    policy: lobbyCandidatePolicy,
    ackMode: 'update',
    run: ({ args }, context) => startFromLobby(args, false, context),
  },
  'lobby-alone': {
    policy: lobbyCandidatePolicy,
    ackMode: 'update',
    run: ({ args }, context) => startFromLobby(args, true, context),
  },
  'lobby-keep': {
    policy: lobbyMemberPolicy,
    ackMode: 'update',
    run: () => reply(text('I haven’t changed the booking.')),
  },
  'lobby-split': {
    policy: lobbyMemberPolicy,
    ackMode: 'reply',
    run: ({ args }, context) => takeOwnTurn(args.lobbyId, context),
  },
  'lobby-join': { policy: lobbyJoinPolicy, ackMode: 'update', run: handleJoin },
  'lobby-leave': { policy: lobbyMemberPolicy, ackMode: 'update', run: leaveLobby },
  'lobby-withdraw': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    async run(press, context) {
      const response = await leaveLobby(press, context);
      return response.private ? response : privateReply(text(LEFT_TEXT));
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
    run: ({ args }, context) => handleTimePrompt(args.lobbyId, context.learner.timezone, context),
  },
  'lobby-zone': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    async run({ args, selectedValues: [choice = ''] }, context) {
      const timezone = requireUnderstood(readTimeZone(choice));
      await setLearnerTimezone(context.learner, timezone, context.store);
      return handleTimePrompt(args.lobbyId, timezone, context);
    },
  },
  'lobby-propose': {
    policy: lobbyMemberPolicy,
    ackMode: 'form',
    form: ({ args }, services, _user, event) =>
      buildTimeForm(lobbyActions['lobby-propose'], args, event, services),
    run: (proposal, context) => proposeTime(proposal.args.lobbyId, proposal, context),
  },
  'lobby-place': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    run: async ({ args }, context) =>
      privateReply(...(await buildPlaceBlocks(await loadLobby(args.lobbyId, context), context))),
  },
  'lobby-show': {
    policy: lobbyMemberPolicy,
    ackMode: 'private',
    run: async ({ args }, context) => showOwnCard(await loadLobby(args.lobbyId, context), context),
  },
  'lobby-accept': {
    policy: lobbyMemberPolicy,
    ackMode: 'update',
    run: ({ args }, context) => acceptTime(args.lobbyId, args.at, context),
  },
} satisfies Partial<ActionHandlers<typeof lobbyActions, InterviewServices>>;
