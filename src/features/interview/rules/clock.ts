/** An interview's timer. Times named `at`, `since` and `now` are in epoch milliseconds, and nothing reads the system clock. */

import { formatCountWithNoun, InvalidInputError, MINUTE_MS } from '@quorum/util';
import { getSectionMs, type InterviewMinutes, SECTIONS, type SectionId } from './agenda.ts';

/** `left` means that everyone went away, and `removed` that the bot was removed from the channel. */
export type EndReason = 'done' | 'ended' | 'left' | 'removed';

/** Durations are in interview time, which excludes pauses. */
export type Clock = (
  | { readonly status: 'running' | 'paused' }
  | { readonly status: 'over'; readonly endReason: EndReason }
) & {
  /** When the status last changed, and the time that had elapsed by then. */
  readonly since: number;
  readonly elapsedMs: number;
  readonly sectionStartMs: number;
  readonly sectionEndMs: number;
  /** The time that each section had when it was last left, which is what it has when someone comes back. */
  readonly remainingMs?: Readonly<Partial<Record<SectionId, number>>>;
  /** The planned length, which is 45 if absent. */
  readonly minutes?: InterviewMinutes;
  /** The length of the interview, including extensions. */
  readonly totalMs: number;
  /** The latest move or once-a-minute tick. A gap means that the bot was offline. */
  readonly lastSeenAt: number;
  /** A participant's latest message or press, if there has been one. */
  readonly lastActiveAt?: number;
  /** How long the timer ran while the bot was offline, until that is refunded. */
  readonly downtimeMs: number;
  /** The limit that has passed and been announced. */
  readonly announcedLimit: 'none' | 'section' | 'interview';
};

/** What the timekeeper has to say, in any kind of round. It is stored in the outbox. */
export interface TimeCall {
  readonly kind: 'limit' | 'outage' | 'end';
  readonly text: string;
}

/** Each extension adds this much time to both the section and the interview. */
const EXTENSION_MS = 5 * MINUTE_MS;
/** A longer gap between ticks means that the bot was offline. */
const DOWNTIME_THRESHOLD_MS = 3 * MINUTE_MS;
/** An interview is abandoned after this much silence in overtime. Earlier silence means nothing, as on a voice call. */
const MAX_SILENCE_MS = 30 * MINUTE_MS;
const MAX_PAUSE_MS = 7 * 24 * 60 * MINUTE_MS;

export const CLOSING_TEXT = 'That’s the end of the interview. Thank you for your time.';

export const REFUND_TEXT = 'I restored the time you lost while I was offline.';
export const NO_OUTAGE_TEXT = 'There is no lost time to restore.';

export const createClock = (now: number, minutes: InterviewMinutes = 45): Clock => ({
  status: 'running',
  minutes,
  since: now,
  elapsedMs: 0,
  sectionStartMs: 0,
  sectionEndMs: getSectionMs('clarify', minutes),
  totalMs: minutes * MINUTE_MS,
  lastSeenAt: now,
  downtimeMs: 0,
  announcedLimit: 'none',
});

/** An abandoned interview can be closed days after anyone was in it. */
export const wasAbandoned = (clock: Clock): boolean =>
  clock.status === 'over' && (clock.endReason === 'left' || clock.endReason === 'removed');

export const getElapsedMs = ({ elapsedMs, status, since }: Clock, now: number): number =>
  elapsedMs + (status === 'running' ? Math.max(0, now - since) : 0);

/** A value is negative once its limit has passed. */
export function getTimeLeft(clock: Clock, now: number) {
  const elapsedMs = getElapsedMs(clock, now);
  return { sectionMs: clock.sectionEndMs - elapsedMs, totalMs: clock.totalMs - elapsedMs };
}

export const setClockStatus = (clock: Clock, status: 'running' | 'paused', now: number): Clock =>
  clock.status === status ? clock : { ...clock, status, elapsedMs: getElapsedMs(clock, now), since: now };

export const stopClock = (clock: Clock, endReason: EndReason, now: number): Clock => ({
  ...clock,
  status: 'over',
  endReason,
  elapsedMs: getElapsedMs(clock, now),
  since: now,
});

/** Starts or resumes the section `to`. One that `isLast` gets whatever time the others left. */
export function switchSection(
  clock: Clock,
  { from, to, isLast }: { from: SectionId; to: SectionId; isLast: boolean },
  now: number,
): Clock {
  const { sectionMs, totalMs } = getTimeLeft(clock, now);
  const sectionStartMs = getElapsedMs(clock, now);
  const leftMs = clock.remainingMs?.[to] ?? Math.max(getSectionMs(to, clock.minutes), isLast ? totalMs : 0);
  const sectionLimit = leftMs > 0 ? 'none' : 'section';
  return {
    ...clock,
    sectionStartMs,
    sectionEndMs: sectionStartMs + leftMs,
    remainingMs: { ...clock.remainingMs, [from]: sectionMs },
    announcedLimit: clock.announcedLimit === 'interview' ? 'interview' : sectionLimit,
  };
}

/** A limit that has passed is extended from now, so that all of the added time remains. */
export function extendClock(clock: Clock, now: number): Clock {
  const elapsedMs = getElapsedMs(clock, now);
  return {
    ...clock,
    sectionEndMs: Math.max(clock.sectionEndMs, elapsedMs) + EXTENSION_MS,
    totalMs: Math.max(clock.totalMs, elapsedMs) + EXTENSION_MS,
    announcedLimit: 'none',
  };
}

/** Gives back `ms` that the candidate has just spent waiting, as if the timer had been paused. */
export const addTime = (clock: Clock, ms: number): Clock => ({ ...clock, elapsedMs: clock.elapsedMs - ms });

/** @throws InvalidInputError if no time was lost. */
export function refundDowntime(clock: Clock, now: number): Clock {
  const { downtimeMs, sectionStartMs, sectionEndMs, elapsedMs } = clock;
  if (downtimeMs === 0) throw new InvalidInputError(NO_OUTAGE_TEXT);
  // A section that began after the downtime shifts by the same amount, so that the refund does not lengthen it.
  const shiftMs = getElapsedMs(clock, now) - downtimeMs < sectionStartMs ? downtimeMs : 0;
  return {
    ...clock,
    downtimeMs: 0,
    elapsedMs: elapsedMs - downtimeMs,
    sectionStartMs: sectionStartMs - shiftMs,
    sectionEndMs: sectionEndMs - shiftMs,
    announcedLimit: 'none',
  };
}

/** Returns how long the bot has been offline since it last saw a timer run, or 0 if it hasn't. */
export const measureOutageMs = (lastSeenAt: number, now: number): number =>
  now - lastSeenAt > DOWNTIME_THRESHOLD_MS ? now - lastSeenAt : 0;

export const describeOutage = (ms: number): string =>
  `I was offline for ${formatCountWithNoun(Math.round(ms / MINUTE_MS), 'minute')}`;

export const callOutage = (ms: number): TimeCall => ({
  kind: 'outage',
  text: `${describeOutage(ms)} while your timer kept running. You can get that time back.`,
});

/** The first move after downtime must not hide the gap from the next tick, which offers to refund the time. */
export function recordActivity(clock: Clock, now: number): Clock {
  if (clock.status === 'over') return clock;
  const wasOffline = clock.status === 'running' && measureOutageMs(clock.lastSeenAt, now) > 0;
  return { ...clock, lastActiveAt: now, lastSeenAt: wasOffline ? clock.lastSeenAt : now };
}

/** Words the limit that has been announced, or returns an empty string if there is none. */
export const describeLimit = ({ announcedLimit }: Clock, section: SectionId): string =>
  ({
    none: '',
    section: `Time is up for **${SECTIONS[section].title}**. Finish your thought, or add five more minutes.`,
    interview: 'Time is up. Finish your thought and end the interview, or add five more minutes.',
  })[announcedLimit];

/** Advances a clock to `now`, about once a minute. It calls outages and time limits, and stops if abandoned. */
export function tickClock(before: Clock, section: SectionId, now: number): { clock: Clock; call?: TimeCall } {
  if (before.status === 'over') return { clock: before };
  const clock = { ...before, lastSeenAt: now };
  const abandoned = {
    clock: stopClock(clock, 'left', now),
    call: { kind: 'end', text: CLOSING_TEXT },
  } as const;
  const silenceMs = now - Math.max(clock.since, clock.lastActiveAt ?? 0);
  if (clock.status !== 'running') return silenceMs > MAX_PAUSE_MS ? abandoned : { clock };
  const outageMs = measureOutageMs(before.lastSeenAt, now);
  if (outageMs > 0)
    // Nobody could be heard meanwhile, so the silence starts over.
    return {
      clock: { ...clock, lastActiveAt: now, downtimeMs: clock.downtimeMs + outageMs },
      call: callOutage(outageMs),
    };
  const { sectionMs, totalMs } = getTimeLeft(clock, now);
  // The bot's downtime is excluded, so the candidate still gets the full time to come back.
  if (Math.min(silenceMs, -totalMs - clock.downtimeMs) > MAX_SILENCE_MS) return abandoned;
  const isTimeUp = totalMs <= 0 && clock.announcedLimit !== 'interview';
  if (!isTimeUp && (sectionMs > 0 || clock.announcedLimit !== 'none')) return { clock };
  const announced: Clock = { ...clock, announcedLimit: isTimeUp ? 'interview' : 'section' };
  return { clock: announced, call: { kind: 'limit', text: describeLimit(announced, section) } };
}
