/** Runs once a minute for every kind of round. It calls time and outages, notices lost threads, and ends what was abandoned. */

import { escapeMarkdown } from '@quorum/util';
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { buttons, type MessageBlock, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { DEFAULT_TURN_TIMEOUT_MS } from '../../../infra/llm/interviewer-model.ts';
import { settleAll } from '../../../lib/settle.ts';
import { syncRoundCard } from '../card/sync.ts';
import { getSectionId } from '../rules/agenda.ts';
import { isHoldingThread } from '../rules/behavioral.ts';
import { tickStories } from '../rules/behavioral-timer.ts';
import { addTime, describeLimit, type TimeCall, tickClock } from '../rules/clock.ts';
import { say } from '../rules/effects.ts';
import type { InterviewServices } from '../services.ts';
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
import { getInterviewTitle } from '../views/names.ts';
import { concludeIfOver } from './conclude.ts';
import { departureNotice } from './departures.ts';
import { feedbackFollowUp } from './feedback-reminder.ts';
import { lostThreadNotice, pauseForLostThread, syncLostThread } from './lost-thread.ts';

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
  if (!isRunning(part, now())) return;
  const reason =
    isTeam &&
    call &&
    unposted.length > 0 &&
    (await messenger(part.channelRef.platform)?.checkCanPost(part.channelRef));
  if (reason) await pauseForLostThread(part, reason, services);
  else if (!isDesign(part)) await syncLostThread(part, services);
}

const isRunning = (part: RoundPart, now: number): boolean =>
  isDesign(part) ? part.state.clock.status === 'running' : isHoldingThread(part.state, now);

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
    const owner = (await services.store.threads.getOwner(part.channelRef))?.subject;
    const blocks = isDesign(part) ? buildDesignCall(part, call, owner) : buildStoriesCall(part, call, owner);
    return blocks && { to: part.channelRef, blocks, isFinal: true };
  },
  async onUndeliverable({ subject }, services, reason) {
    const part = await loadPart(subject, services);
    if (part && reason && isRunning(part, services.now())) await pauseForLostThread(part, reason, services);
  },
};

/**
 * Returns `undefined` if the call is no longer true.
 *
 * @param owner The subject of the thread, which a later round may have taken.
 */
function buildDesignCall(
  record: InterviewRecord,
  call: TimeCall,
  owner?: string,
): MessageBlock[] | undefined {
  if (call.kind === 'end') {
    const isLate = owner !== undefined && owner !== getSubject(record);
    const words = isLate
      ? `Your earlier *${escapeMarkdown(getInterviewTitle(record))}* interview has ended.`
      : call.text;
    return [text(words), ...buildInterviewEndBlocks(record.id)];
  }
  const { clock } = record.state;
  const isTrue =
    call.kind === 'outage'
      ? clock.downtimeMs > 0
      : describeLimit(clock, getSectionId(record.state)) === call.text;
  return isTrue && clock.status === 'running' ? [text(call.text), buildTimeAlertButtons(record)] : undefined;
}

/** Like `buildDesignCall`, for stories. */
function buildStoriesCall(
  round: BehavioralRound,
  { kind, text: words }: TimeCall,
  owner?: string,
): MessageBlock[] | undefined {
  // An assistant learns of the time and the end in the result of its next call.
  if (PLATFORM_TRAITS[round.channelRef.platform].isReadByModel && kind !== 'outage') return undefined;
  if (kind === 'end')
    return owner === getSubject(round) ? [text(words), ...buildEndBlocks(round)] : undefined;
  const refund = listRefundButtons(round);
  if (kind === 'outage' ? refund.length === 0 : !round.state.amazon?.isTimeAnnounced) return undefined;
  return [text(words), ...(refund.length > 0 ? [buttons(...highlightFirst(...refund))] : [])];
}
