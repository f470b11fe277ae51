/** Proposing and accepting a time. Only the instant is stored, and each person reads it in their own time zone. */

import { isEqual } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { buildTimezonePrompt } from '../../../bot/timezone-prompt.ts';
import { buttons, formatTimeTag, privateReply, type Reply, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { formatTimezoneCity } from '../../../lib/time/zones.ts';
import { lobbyActions } from '../actions.ts';
import type { Lobby, LobbyChange } from '../rules/lobby.ts';
import { canBookIn } from '../rules/lobby.ts';
import { canAcceptTime, findPartner, getSide } from '../rules/lobby-pairs.ts';
import { announce, bookTime, movePlace, needsProblem } from '../rules/lobby-rules.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext } from '../services.ts';
import { formatMeetingPlace } from '../views/meeting-place.ts';
import { changeLobby, loadLobby, lockOpenLobby } from './change.ts';
import { cacheSuggestion, type Proposal, parseProposedPlace, parseProposedTime } from './time-form.ts';

/** Checks that the bot can call people there, before anyone is promised that. */
async function assertCanBook(lobby: Lobby, context: InterviewContext): Promise<void> {
  const { channelRef, card } = lobby;
  if (needsProblem(lobby)) throw new UserError('Choose the problem first.');
  if (card) return;
  const obstacle =
    canBookIn(channelRef) && (await context.messenger(channelRef.platform)?.checkCanPost(channelRef));
  throw new UserError(`I can’t send reminders here. ${obstacle || 'Press *Start* when you’re ready.'}`);
}

/** A form opens before anything can be looked up, so this private step puts the time zone in its button. */
export const handleTimePrompt = (
  lobbyId: number,
  timezone: string | undefined,
  context: InterviewContext,
): Promise<Reply> =>
  lockOpenLobby(lobbyId, context, async (lobby) => {
    await assertCanBook(lobby, context);
    if (timezone === undefined)
      return privateReply(
        ...buildTimezonePrompt(context.learner, context.now(), lobbyActions['lobby-zone'].id({ lobbyId })),
      );
    const action = lobbyActions['lobby-propose'].id({ lobbyId, timezone });
    cacheSuggestion(action, lobby, context);
    return privateReply(
      text(
        `Enter the time in your time zone (${formatTimezoneCity(timezone)}). Everyone else will see it in theirs.`,
      ),
      buttons({
        action,
        label: 'Choose a time',
        style: 'primary',
      }),
    );
  });

/** A candidate who is alone books at once, unless the card is waiting for a partner. */
function decideProposal(lobby: Lobby, at: number, { learner, eventKey, now }: InterviewContext): LobbyChange {
  const side = getSide(lobby, learner.id);
  const isAlone = lobby.interviewers.length === 0;
  if (at === lobby.startsAt) return { proposedAt: null, proposedBy: null };
  if (at === lobby.proposedAt && side === lobby.proposedBy) return {};
  if (at === lobby.proposedAt || (isAlone && !lobby.setup.isMutual)) return bookTime(lobby, at, now());
  const proposal = { proposedAt: at, proposedBy: side };
  // A card that this proposal opens is itself the news.
  return lobby.openEvent === eventKey ? proposal : announce('proposed', learner.id, proposal);
}

export async function proposeTime(
  lobbyId: number,
  proposal: Proposal,
  context: InterviewContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const at = parseProposedTime(proposal, now());
  await changeLobby(
    lobbyId,
    async (lobby) => {
      await assertCanBook(lobby, context);
      const change = decideProposal(lobby, at, context);
      const place = parseProposedPlace(proposal, lobby.place);
      const isMoved = !isEqual(place, lobby.place);
      const meetingPlace = place ? { place, scope: getWorkspaceScope(lobby.channelRef) } : undefined;
      // Leaving someone else's place in the form doesn't make it this member's.
      if (isMoved || (!place && proposal.args.placeKey))
        await store.learners.updatePreferences(learner.id, interviewPreferences.change({ meetingPlace }));
      return isMoved ? movePlace(lobby, place, learner.id, change) : change;
    },
    context,
  );
  const { startsAt, place } = await loadLobby(lobbyId, context);
  return privateReply(
    text(
      startsAt === at
        ? `It’s booked for ${formatTimeTag(at)}.`
        : `You proposed ${formatTimeTag(at)}. I’ll send you a calendar entry once it’s accepted.`,
    ),
    ...(place ? [text(formatMeetingPlace(place))] : []),
  );
}

export const acceptTime = (lobbyId: number, at: number, context: InterviewContext): Promise<Reply> =>
  changeLobby(
    lobbyId,
    (lobby) => {
      if (at === lobby.startsAt) return {};
      if (at !== lobby.proposedAt || at <= context.now())
        throw new UserError('That time is no longer proposed. The card shows the current one.');
      if (!canAcceptTime(lobby, context.learner.id))
        throw new UserError(
          `${findPartner(lobby) ? 'Your partner' : lobby.proposedBy === 'candidate' ? 'An interviewer' : 'The candidate'} has to accept this time.`,
        );
      return bookTime(lobby, at, context.now());
    },
    context,
  );
