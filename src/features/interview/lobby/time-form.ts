/** The form that proposes a time and a place to meet, from a card or from My pair. */

import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { cacheFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import type { ChatEvent, Form } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { formatTimeOfDay } from '../../../lib/time/format.ts';
import {
  addDays,
  formatIsoDate,
  getLocalMinuteOfDay,
  isIsoDate,
  localTimeToEpochMs,
  toLocalTimeMs,
} from '../../../lib/time/index.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeOfDay } from '../../../lib/time/read/time-of-day.ts';
import { readTimeZone } from '../../../lib/time/read/time-zone.ts';
import { resolveTimeZone } from '../../../lib/time/zones.ts';
import type { MockPress } from '../actions.ts';
import type { Lobby } from '../rules/lobby.ts';
import { getPlaceKey, type MeetingPlace } from '../rules/meeting-place.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { buildPlaceFields, parsePlaceFields } from '../views/meeting-place.ts';

export type Proposal = ActionInteraction<Omit<MockPress<'lobby-propose'>['args'], 'lobbyId'>>;

/** The range starts today, and is as long as a select menu can be on every platform. */
const SELECTABLE_DAYS = 25;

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
      { kind: 'line', name: 'time', label: 'Your local time', required: true, maxLength: 40, value: time },
      ...buildPlaceFields(place, channelRef),
    ],
  };
}

/** @throws UserError if it is no future time. */
export function parseProposedTime(proposal: Proposal, now: number): number {
  const timezone = requireUnderstood(readTimeZone(proposal.args.timezone));
  const day = getFormFieldValue(proposal, 'day');
  if (!isIsoDate(day) || day > addDays(formatIsoDate(now), SELECTABLE_DAYS))
    throw new UserError('Choose a day from the list.');
  const minute = requireUnderstood(readTimeOfDay(getFormFieldValue(proposal, 'time')));
  const at = localTimeToEpochMs(timezone, day, minute);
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
