/** Proposing and accepting a time. Only the instant is stored, and each person reads it in their own time zone. */

import { isEqual } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue, UserError, unwrapOrThrow } from '../../../bot/command.ts';
import { cacheFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import {
  buildTimezonePrompt,
  formatTimezoneCity,
  parseTimezoneOrThrow,
} from '../../../bot/timezone-prompt.ts';
import {
  buttons,
  type ChatEvent,
  type Form,
  formatTimeTag,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import {
  addDays,
  formatIsoDate,
  getLocalMinuteOfDay,
  localTimeToEpochMs,
  resolveTimeZone,
  toLocalTimeMs,
} from '../../../lib/time/index.ts';
import { formatTimeOfDay, parseIsoDate, parseTimeOfDay } from '../../../lib/time/parse-and-format.ts';
import { lobbyActions, type MockPress } from '../actions.ts';
import type { Lobby, LobbyChange } from '../rules/lobby.ts';
import { canBookIn } from '../rules/lobby.ts';
import { canAcceptTime, findPartner, getSide } from '../rules/lobby-pairs.ts';
import { announce, bookTime, movePlace, needsProblem } from '../rules/lobby-rules.ts';
import { getPlaceKey, type MeetingPlace } from '../rules/meeting-place.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { buildPlaceFields, formatMeetingPlace, parsePlaceFields } from '../views/meeting-place.ts';
import { changeLobby, loadLobby, lockOpenLobby } from './change.ts';

type Proposal = ActionInteraction<Omit<MockPress<'lobby-propose'>['args'], 'lobbyId'>>;

/** The range starts today, and is as long as a select menu can be on every platform. */
const SELECTABLE_DAYS = 25;

/** Checks that the bot can call people there, before anyone is promised that. */
async function assertCanBook(lobby: Lobby, context: InterviewContext): Promise<void> {
  const { channelRef, card } = lobby;
  if (needsProblem(lobby)) throw new UserError('Choose the problem first.');
  if (card) return;
  const obstacle =
    canBookIn(channelRef) && (await context.messenger(channelRef.platform)?.checkCanPost(channelRef));
  throw new UserError(`I can’t send reminders here. ${obstacle || 'Press *Start* when you’re ready.'}`);
}

/** What the form opens with. `at` is in epoch milliseconds. */
interface Suggestion {
  readonly place: MeetingPlace | null;
  readonly at?: number | null;
}

/** Lets the form that an action opens start from a lobby's time and place, or else from the place that the requester last gave. */
export function cacheSuggestion(
  action: string,
  { channelRef, place, proposedAt, startsAt }: Pick<Lobby, 'channelRef'> & Partial<Lobby>,
  context: InterviewContext,
): void {
  const last = interviewPreferences.of(context.learner).meetingPlace;
  const isUsable = last && ('link' in last.place || last.scope === getWorkspaceScope(channelRef));
  const suggestion: Suggestion = {
    place: place ?? (isUsable ? last.place : null),
    at: proposedAt ?? startsAt,
  };
  cacheFormText(action, JSON.stringify(suggestion), context);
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

/** @param action The action that opens the form and handles it. */
export function buildTimeForm<Args extends Proposal['args']>(
  action: { id(args: Args): string },
  args: Args,
  { user, channelRef }: ChatEvent,
  { now }: InterviewServices,
): Form | undefined {
  const timezone = resolveTimeZone(args.timezone);
  if (timezone === undefined) return undefined;
  const cached = getFormDraft(user, action.id(args))?.text;
  const { place, at }: Suggestion = cached ? JSON.parse(cached) : { place: null };
  const today = formatIsoDate(toLocalTimeMs(timezone, now()));
  const dayFormat = new Intl.DateTimeFormat('en-US', {
    weekday: 'short',
    month: 'long',
    day: 'numeric',
    timeZone: 'UTC',
  });
  const options = Array.from({ length: SELECTABLE_DAYS }, (_, offset) => addDays(today, offset)).map(
    (day) => ({ value: day, label: dayFormat.format(new Date(day)) }),
  );
  const current =
    at && at > now()
      ? options.find(({ value }) => value === formatIsoDate(toLocalTimeMs(timezone, at)))
      : undefined;
  const time = at && current ? formatTimeOfDay(getLocalMinuteOfDay(timezone, at)) : '18:00';
  return {
    action: action.id({ ...args, placeKey: getPlaceKey(place) || undefined }),
    title: 'Propose a time',
    submit: 'Propose',
    fields: [
      {
        kind: 'one',
        name: 'day',
        label: 'Day',
        required: true,
        options,
        value: [current?.value ?? addDays(today, 1)],
      },
      { kind: 'line', name: 'time', label: 'Your local time', required: true, maxLength: 20, value: time },
      ...buildPlaceFields(place, channelRef),
    ],
  };
}

/** @throws UserError if it is no future time. */
export function parseProposedTime(proposal: Proposal, now: number): number {
  const timezone = parseTimezoneOrThrow(proposal.args.timezone);
  const date = parseIsoDate(getFormFieldValue(proposal, 'day'));
  if (typeof date === 'string' || date.day > addDays(formatIsoDate(now), SELECTABLE_DAYS))
    throw new UserError('Choose a day from the list.');
  const minute = unwrapOrThrow(parseTimeOfDay(getFormFieldValue(proposal, 'time')));
  const at = localTimeToEpochMs(timezone, date.day, minute);
  if (at === undefined || getLocalMinuteOfDay(timezone, at) !== minute)
    throw new UserError('Your clocks skip that time when daylight saving time begins. Choose another.');
  if (at <= now) throw new UserError('That time is in the past. Choose a future time.');
  return at;
}

/**
 * Returns the place to meet after a form. One that leaves its place as it was keeps the lobby's, which may be newer.
 *
 * @throws UserError or InvalidInputError if the form names no single place.
 */
export function parseProposedPlace(proposal: Proposal, current: MeetingPlace | null): MeetingPlace | null {
  const { placeKey = '' } = proposal.args;
  const entered = parsePlaceFields(proposal, placeKey);
  return getPlaceKey(entered) === placeKey ? (current ?? entered) : entered;
}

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
