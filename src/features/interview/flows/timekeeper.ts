/** Runs once a minute for every kind of round. It calls time and outages, notices lost threads, and ends what was abandoned. */

import { MINUTE_MS } from '@quorum/util';
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { buttons, type MessageBlock, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { DEFAULT_TURN_TIMEOUT_MS } from '../../../infra/llm/interviewer-model.ts';
import { settleAll } from '../../../lib/settle.ts';
import { syncRoundCard } from '../card/sync.ts';
import type { InterviewServices } from '../services.ts';
import { getSectionId } from '../state/agenda.ts';
import { isHoldingThread } from '../state/behavioral.ts';
import { tickStories } from '../state/behavioral-timer.ts';
import { addTime, describeLimit, type TimeCall, tickClock } from '../state/clock.ts';
import { say } from '../state/effects.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { type InterviewRecord, toReplyLines } from '../store/interviews.ts';
import {
  getSubject,
  hasCard,
  isDesign,
  isPartOver,
  isTeamPart,
  listActiveParts,
  loadPart,
  type RoundPart,
} from '../store/rounds.ts';
import { buildEndBlocks, listRefundButtons } from '../views/behavioral.ts';
import { highlightFirst } from '../views/controls.ts';
import { buildInterviewEndBlocks, buildTimeAlertButtons } from '../views/design.ts';
import { concludeIfOver } from './conclude.ts';
import { departureNotice } from './departures.ts';
import { feedbackFollowUp } from './feedback-reminder.ts';
import { lostThreadNotice, pauseForLostThread } from './lost-thread.ts';

/** Stories can go without a time call, whose failure would reveal a lost thread, so theirs is checked this often. */
const THREAD_CHECK_MINUTES = 5;

interface TickResult {
  readonly part: RoundPart;
  readonly call?: TimeCall | undefined;
}

/** A candidate can go on asking questions in the thread of an interview that a model led. */
export const keepsThreadAfterEnd = ({ channelRef, state }: InterviewRecord): boolean =>
  channelRef.thread !== undefined && state.interviewer.kind === 'model';

/** @throws The first failure, which doesn't hold up the other rounds. */
export async function tickRounds(services: InterviewServices): Promise<void> {
  const parts = (await listActiveParts(services)).filter(({ channelRef }) =>
    services.messenger(channelRef.platform),
  );
  await settleAll(parts.map((part) => tickRound(part, services))).finally(() =>
    deliverDueMessages([timeCall, lostThreadNotice, departureNotice, feedbackFollowUp], services),
  );
}

async function tickRound(before: RoundPart, services: InterviewServices): Promise<void> {
  const { store, now, messenger } = services;
  const result = await store.transaction(async () => {
    const ticked = await (isDesign(before)
      ? saveDesignTick(before, services)
      : saveStoriesTick(before, services));
    if (!ticked?.call) return ticked;
    const { part, call: details } = ticked;
    await concludeIfOver(part, services);
    // A team's card says it.
    if (!isTeamPart(part)) {
      const { learner, channelRef: place } = part;
      await store.outbox.enqueue({ kind: timeCall.name, subject: getSubject(part), learner, place, details });
    }
    return ticked;
  });
  if (!result) return;
  const { part, call } = result;
  const isTeam = isTeamPart(part);
  // This also repairs a team's card after a failed post.
  const needsSync = hasCard(part) && (call || (isTeam && isRunning(part, now())));
  const unposted = needsSync ? await syncRoundCard(part, services) : [];
  if (!isRunning(part, now()) || !((isTeam && call && unposted.length > 0) || isThreadCheckDue(part, now())))
    return;
  const reason = await messenger(part.channelRef.platform)?.checkCanPost(part.channelRef);
  if (reason) await pauseForLostThread(part, reason, services);
}

const isRunning = (part: RoundPart, now: number): boolean =>
  isDesign(part) ? part.state.clock.status === 'running' : isHoldingThread(part.state, now);

/** A round in which the bot could never post runs on its replies, and has no thread to lose. */
const isThreadCheckDue = (part: RoundPart, now: number): boolean =>
  !isDesign(part) &&
  Boolean(part.state.cardPosts?.count) &&
  !part.state.hasLostThread &&
  Math.floor((now - part.at) / MINUTE_MS) % THREAD_CHECK_MINUTES === 0;

async function saveDesignTick(
  { id }: InterviewRecord,
  { store, now }: InterviewServices,
): Promise<TickResult | undefined> {
  const at = now();
  let call: TimeCall | undefined;
  const saved = await store.interviews.applyUpdate(id, `minute ${at}`, ({ state }) => {
    // A model's time is given back when its turn ends, so it must not set off a time limit before then.
    const waitedMs = Math.min(at - (state.pending?.at ?? at), DEFAULT_TURN_TIMEOUT_MS);
    const ticked = tickClock(addTime(state.clock, waitedMs), getSectionId(state), at);
    call = ticked.call;
    return {
      state: { ...state, clock: addTime(ticked.clock, -waitedMs) },
      lines: toReplyLines(say(call?.text ?? ''), at),
    };
  });
  if (!saved) return undefined;
  if (call?.kind === 'end' && !keepsThreadAfterEnd(saved.record))
    await store.threads.release(saved.record.channelRef);
  return { part: saved.record, call };
}

async function saveStoriesTick(
  round: BehavioralRound,
  { store, now }: InterviewServices,
): Promise<TickResult | undefined> {
  // A round can stay open for a day, during which its ticks shouldn't write.
  if (tickStories(round.state, now()).state === round.state) return { part: round };
  const saved = await store.behavioralRounds.update(round.id, ({ state }) => tickStories(state, now()));
  return saved && { part: saved.round, call: saved.result.call };
}

/** What the timekeeper says to a candidate who is alone. */
const timeCall: MessageKind<InterviewServices, TimeCall> = {
  name: 'time-call',
  async render({ subject, details: call }, services) {
    const part = await loadPart(subject, services);
    if (!part || (call.kind !== 'end' && isPartOver(part, services.now()))) return undefined;
    const controls = isDesign(part)
      ? buildDesignControls(part, call)
      : await buildStoryControls(part, call, services);
    return controls && { to: part.channelRef, blocks: [text(call.text), ...controls], isFinal: true };
  },
  async onUndeliverable({ subject }, services, reason) {
    const part = await loadPart(subject, services);
    if (part && reason && isRunning(part, services.now())) await pauseForLostThread(part, reason, services);
  },
};

/** Returns what goes under a call, or `undefined` if the call is no longer true. */
function buildDesignControls(record: InterviewRecord, call: TimeCall): MessageBlock[] | undefined {
  if (call.kind === 'end') return buildInterviewEndBlocks(record.id);
  const { clock } = record.state;
  const isTrue =
    call.kind === 'outage'
      ? clock.downtimeMs > 0
      : describeLimit(clock, getSectionId(record.state)) === call.text;
  return isTrue && clock.status === 'running' ? [buildTimeAlertButtons(record)] : undefined;
}

/** Like `buildDesignControls`, for stories. */
async function buildStoryControls(
  round: BehavioralRound,
  { kind }: TimeCall,
  { store }: InterviewServices,
): Promise<MessageBlock[] | undefined> {
  const { channelRef, state } = round;
  // An assistant finds out in the result of its next call.
  if (PLATFORM_TRAITS[channelRef.platform].isReadByModel) return undefined;
  // Another interview may have taken the thread.
  if (kind === 'end')
    return (await store.threads.getOwner(channelRef))?.subject === getSubject(round)
      ? buildEndBlocks(round)
      : undefined;
  const refund = listRefundButtons(round);
  if (kind === 'outage' ? refund.length === 0 : !state.amazon?.isTimeAnnounced) return undefined;
  return refund.length > 0 ? [buttons(...highlightFirst(...refund))] : [];
}
