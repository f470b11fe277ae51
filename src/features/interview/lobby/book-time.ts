/** Proposing and accepting a time. Only the instant is stored, and each person reads it in their own time zone. */

import { getFormFieldValue, UserError, unwrapOrThrow } from '../../../bot/command.ts';
import {
  buildTimezonePrompt,
  formatTimezoneCity,
  parseTimezoneOrThrow,
} from '../../../bot/timezone-prompt.ts';
import { buttons, type Form, formatTimeTag, privateReply, type Reply, text } from '../../../chat/index.ts';
import {
  addDays,
  formatIsoDate,
  getLocalMinuteOfDay,
  localTimeToEpochMs,
  resolveTimeZone,
  toLocalTimeMs,
} from '../../../lib/time/index.ts';
import { parseIsoDate, parseTimeOfDay } from '../../../lib/time/parse-and-format.ts';
import { lobbyActions, type MockPress } from '../actions.ts';
import type { Lobby } from '../rules/lobby.ts';
import { canBookIn } from '../rules/lobby.ts';
import { canAcceptTime, findPartner, getSide } from '../rules/lobby-pairs.ts';
import { announce, bookTime, needsProblem } from '../rules/lobby-rules.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { changeLobby, loadLobby, lockOpenLobby } from './change.ts';

type Proposal = MockPress<'lobby-propose'>;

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
    return privateReply(
      text(
        `Enter the time in your time zone (${formatTimezoneCity(timezone)}). Everyone else will see it in theirs.`,
      ),
      buttons({
        action: lobbyActions['lobby-propose'].id({ lobbyId, timezone }),
        label: 'Choose a time',
        style: 'primary',
      }),
    );
  });

export function buildTimeForm({ args }: Proposal, { now }: InterviewServices): Form | undefined {
  const timezone = resolveTimeZone(args.timezone);
  if (timezone === undefined) return undefined;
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
  return {
    action: lobbyActions['lobby-propose'].id(args),
    title: 'Propose a time',
    submit: 'Propose',
    fields: [
      { kind: 'one', name: 'day', label: 'Day', required: true, options, value: [addDays(today, 1)] },
      { kind: 'line', name: 'time', label: 'Your local time', required: true, maxLength: 20, value: '18:00' },
    ],
  };
}

function parseProposedTime(proposal: Proposal, now: number): number {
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

/** A candidate who is alone books at once, unless the card is waiting for a partner. */
export async function proposeTime(proposal: Proposal, context: InterviewContext): Promise<Reply> {
  const { lobbyId } = proposal.args;
  const at = parseProposedTime(proposal, context.now());
  await changeLobby(
    lobbyId,
    async (lobby) => {
      await assertCanBook(lobby, context);
      const side = getSide(lobby, context.learner.id);
      const isAlone = lobby.interviewers.length === 0;
      if (at === lobby.startsAt) return { proposedAt: null, proposedBy: null };
      if (at === lobby.proposedAt && side === lobby.proposedBy) return {};
      if (at === lobby.proposedAt || (isAlone && !lobby.setup.isMutual))
        return bookTime(lobby, at, context.now());
      return announce('proposed', context.learner.id, { proposedAt: at, proposedBy: side });
    },
    context,
  );
  const isBooked = (await loadLobby(lobbyId, context)).startsAt === at;
  return privateReply(
    text(
      isBooked
        ? `It’s booked for ${formatTimeTag(at)}.`
        : `You proposed ${formatTimeTag(at)}. I’ll send you a calendar entry once it’s accepted.`,
    ),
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
