/** Pauses a round whose thread the bot can no longer use, or ends it if the bot was removed. */

import { escapeMarkdown, MINUTE_MS } from '@quorum/util';
import { listUserIds } from '../../../bot/access.ts';
import type { RemovedChannelPredicate } from '../../../bot/command.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import { buttons, type ChannelRef, type MessageBlock, text } from '../../../chat/index.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { assignThread } from '../card/thread.ts';
import { nameRound, updateAmazonPart } from '../rules/behavioral.ts';
import { formatCurrentPrompt } from '../rules/behavioral-machine.ts';
import { resumeStories } from '../rules/behavioral-timer.ts';
import { setClockStatus } from '../rules/clock.ts';
import { isInterviewOver } from '../rules/design.ts';
import { endInterview } from '../rules/design-transitions.ts';
import type { InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import {
  getSubject,
  isDesign,
  isPartOver,
  isTeamPart,
  listActiveParts,
  loadPart,
  type RoundPart,
  setPartChannel,
} from '../store/rounds.ts';
import { buildRoundButtons, listPartnerControls } from '../views/behavioral.ts';
import { buildInterviewControls } from '../views/design.ts';
import { applyUpdateAndConclude, closeStories } from './conclude.ts';

/**
 * Pauses a round, and enqueues a direct message to its candidate. One who blocks those can find the round with
 * `/mock history`.
 *
 * @param reason Why the bot can't post.
 */
export function pauseForLostThread(
  part: RoundPart,
  reason: string,
  { store, now }: InterviewServices,
): Promise<void> {
  const { id, learner, channelRef: place } = part;
  const at = now();
  return store.transaction(async () => {
    if (isDesign(part))
      await store.interviews.applyUpdate(id, `gone ${at}`, ({ state }) => ({
        state: isInterviewOver(state)
          ? state
          : { ...state, clock: setClockStatus(state.clock, 'paused', at) },
        lines: [{ speaker: 'interviewer', text: `The interview is paused. ${reason}`, at }],
      }));
    else
      await store.behavioralRounds.update(id, ({ state }) => ({
        state: updateAmazonPart({ ...state, lostThreadAt: at }, { pausedAt: state.amazon?.pausedAt ?? at }),
      }));
    await store.outbox.enqueue({
      kind: lostThreadNotice.name,
      subject: getSubject(part),
      learner,
      place,
      details: reason,
    });
  });
}

const THREAD_CHECK_MINUTES = 5;

/** Stories can go without a time call, whose failure would reveal a lost thread, so theirs is checked every few minutes. */
export async function syncLostThread(round: BehavioralRound, services: InterviewServices): Promise<void> {
  const { store, now, messenger } = services;
  const { id, at, state, channelRef } = round;
  // A round in which the bot could never post runs on its replies, and has no thread to lose.
  if (channelRef.isDirect || !state.cardPosts?.count) return;
  if (Math.floor((now() - at) / MINUTE_MS) % THREAD_CHECK_MINUTES !== 0) return;
  const reason = await messenger(channelRef.platform)?.checkCanPost(channelRef);
  if (reason && !state.lostThreadAt) await pauseForLostThread(round, reason, services);
  if (!reason && state.lostThreadAt)
    await store.behavioralRounds.update(id, (stored) => ({
      state: resumeStories({ ...stored.state, lostThreadAt: undefined }, now()),
    }));
}

/** Its details are the reason. */
export const lostThreadNotice: MessageKind<InterviewServices, string> = {
  name: 'lost-thread',
  async render({ subject, details: reason }, services) {
    const { store, now } = services;
    const part = await loadPart(subject, services);
    if (!part || isPartOver(part, now())) return undefined;
    const { platform, workspaceId } = part.channelRef;
    const [id] = await listUserIds(part.learner, part.channelRef, store);
    const candidate = await store.learners.get(part.learner);
    const blocks = buildLostThreadBlocks(part, reason, await canMoveToDirect(part, services));
    if (id === undefined || !candidate || !blocks) return undefined;
    return {
      to: { platform, workspaceId, id, name: candidate.name },
      blocks,
      isFinal: true,
      onSent: ({ channelRef }) => moveToDirect(part, channelRef, services),
    };
  },
};

/** Returns `undefined` if the round has gone on since it was paused. */
function buildLostThreadBlocks(
  part: RoundPart,
  reason: string,
  isMoving: boolean,
): MessageBlock[] | undefined {
  const explain = (round: string, next: string) =>
    text(
      `I can no longer use the thread for your ${round}. ${reason} The interview is paused.${isMoving ? ` ${next} to pick up where you left off.` : ''}`,
    );
  if (isDesign(part)) {
    const problem = findInterviewProblem(part.state);
    if (!problem || part.state.clock.status !== 'paused') return undefined;
    return [
      explain(`*${escapeMarkdown(problem.title)}* interview`, 'Reply here or press Resume'),
      buildInterviewControls(part, problem),
    ];
  }
  if (part.state.activeAt > (part.state.lostThreadAt ?? 0)) return undefined;
  const controls = part.partner
    ? [buttons(...listPartnerControls(part, 'candidate'))]
    : buildRoundButtons({ ...part, channelRef: { ...part.channelRef, isDirect: true } });
  return [
    explain(nameRound(part.state).noun, 'Reply here'),
    text(formatCurrentPrompt(part.state)),
    ...controls,
  ];
}

/** A candidate who is alone goes on in a direct message, unless their other round is listening there. */
const canMoveToDirect = async (part: RoundPart, services: InterviewServices): Promise<boolean> =>
  !isTeamPart(part) &&
  !(await listActiveParts(services)).some(
    (other) =>
      other.learner === part.learner && other.channelRef.isDirect && getSubject(other) !== getSubject(part),
  );

async function moveToDirect(
  part: RoundPart,
  channelRef: ChannelRef,
  services: InterviewServices,
): Promise<void> {
  if (!(await canMoveToDirect(part, services))) return;
  await assignThread(part, channelRef, services);
  await setPartChannel(part, channelRef, services);
}

const REMOVAL_TEXT = 'The interview has ended. I was removed from the channel where it was taking place.';

/** A team's card says that it has ended once the bot is back. */
export async function endRoundsInRemovedChannels(
  isRemoved: RemovedChannelPredicate,
  services: InterviewServices,
): Promise<void> {
  const at = services.now();
  for (const part of await listActiveParts(services)) {
    if (!isRemoved(part.channelRef)) continue;
    await services.store.threads.release(part.channelRef);
    if (isDesign(part))
      await applyUpdateAndConclude(services, part.id, 'removed', ({ state }) =>
        isInterviewOver(state)
          ? { state }
          : {
              state: endInterview(state, 'removed', at).interview,
              lines: [{ speaker: 'interviewer', text: REMOVAL_TEXT, at }],
            },
      );
    else await closeStories(part.id, services, { feedbackStage: 'closed' });
  }
}
