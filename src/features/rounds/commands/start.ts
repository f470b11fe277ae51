import { formatMinutesAndSeconds, getElementOrThrow, requireDefined } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import type { Outbox } from '../../../chat/adapter.ts';
import { buttons, getDatabaseUnwritableReason, privateReply, type Reply, text } from '../../../chat/index.ts';
import { assertLeaseHeld } from '../../../chat/lease.ts';
import { roundActions } from '../actions.ts';
import { finishRoundIfDue, preuploadRoundAnswerImage, scheduleRoundClose } from '../close.ts';
import { createRoundClosingChange } from '../game-rules.ts';
import { roundImageJob, roundPuzzleJob } from '../jobs.ts';
import { getIncidents } from '../library.ts';
import { ROUND_KINDS, type RoundKind } from '../puzzle.ts';
import type { RoundContext } from '../services.ts';
import type { GroupRoundRecord } from '../store/rounds.ts';
import { buildRoundQuestion, getRoundMessageDedupeKey } from '../views/question.ts';

export const ROUND_KIND_IDS = Object.keys(ROUND_KINDS) as [RoundKind, ...RoundKind[]];
/** The subjects of this many recent rounds are avoided while others are available. */
const RECENT_ROUND_COUNT = 40;

/** Starts a round in the channel. If no kind is given, the kinds rotate. */
export async function startChannelGameRound(
  options: { kind?: RoundKind; about?: string },
  context: RoundContext,
): Promise<Reply> {
  const { store, channelRef, workers, now, eventKey } = context;
  const outbox = await requireOutbox(context);
  const recentRounds = await store.rounds.listRecent(channelRef, RECENT_ROUND_COUNT);
  const [last] = recentRounds;
  if (last && !last.endReason && (last.event === eventKey || isUnpostedByHost(last, context))) {
    const resumed = last.messageId === null ? await restartTimer(last, context) : last;
    if (resumed) return postQuestion(resumed, outbox, context);
  }
  if (last && !last.endReason) {
    if (last.closesAt > now()) throw createAlreadyRunningError(last, context);
    // If posting the result fails, the once-a-minute job retries it.
    await finishRoundIfDue(last.id, context).catch(() => {});
  }
  const { about } = options;
  const nextKind = getElementOrThrow(
    ROUND_KIND_IDS,
    last ? (ROUND_KIND_IDS.indexOf(last.puzzle.kind) + 1) % ROUND_KIND_IDS.length : 0,
  );
  const kind =
    options.kind ?? (about === undefined ? nextKind : getIncidents().has(about) ? 'incident' : 'next');
  const playedSubjects = recentRounds
    .flatMap(({ puzzle }) => (puzzle.kind === kind ? [puzzle.subject] : []))
    .reverse();
  const puzzle = await workers.run(roundPuzzleJob, {
    kind,
    subject: about,
    playedSubjects,
    seed: Math.floor(context.random() * 2 ** 31),
  });
  // Render first, so that a render failure or cancellation does not leave the channel blocked by an open
  // round.
  await workers.run(roundImageJob, puzzle.scene);
  const round = await store.rounds.create(
    { channelRef, puzzle, event: eventKey, at: now(), closesAt: now() + ROUND_KINDS[kind].durationMs },
    context.learner.id,
  );
  if (!round)
    throw createAlreadyRunningError(
      getElementOrThrow(await store.rounds.listRecent(channelRef, 1), 0),
      context,
    );
  return postQuestion(round, outbox, context);
}

/** Checks whether this learner started the round but its question was never posted. */
const isUnpostedByHost = (
  { messageId, playerActions, closesAt }: GroupRoundRecord,
  { learner, now }: RoundContext,
): boolean =>
  messageId === null &&
  closesAt > now() &&
  playerActions.some((play) => play.action === 'start' && play.learner === learner.id);

/**
 * Keeps a round from closing while its question is being posted, after an interruption has used up most of its time.
 * @returns Undefined if the round has ended.
 */
const restartTimer = ({ id, puzzle }: GroupRoundRecord, { store, now }: RoundContext) =>
  store.rounds.update(id, ({ endReason }) =>
    endReason ? undefined : createRoundClosingChange(now() + ROUND_KINDS[puzzle.kind].durationMs),
  );

async function requireOutbox({ channelRef, outbox: getOutbox }: RoundContext): Promise<Outbox> {
  const soloHint = 'To practice on your own, use `/quiz`.';
  if (channelRef.isDirect)
    throw new UserError(`A round needs at least two players, so start it in a channel. ${soloHint}`);
  const outbox = getOutbox(channelRef.platform);
  if (!outbox || channelRef.isBotAbsent)
    throw new UserError(`I can’t start a round until I’m added to this server. ${soloHint}`);
  const blockedReason = await outbox.checkCanPost(channelRef);
  if (blockedReason !== undefined) throw new UserError(`I can’t start a round here. ${blockedReason}`);
  return outbox;
}

const createAlreadyRunningError = (
  { puzzle, closesAt }: GroupRoundRecord,
  { now }: RoundContext,
): UserError =>
  new UserError(
    `A round is already in progress (“${ROUND_KINDS[puzzle.kind].title}”, ${formatMinutesAndSeconds(closesAt - now())} left). You can join it above. The person who started it can cancel it with \`/round stop\`.`,
  );

/** Posts the question. The round's timer starts only once the question is visible. */
async function postQuestion(round: GroupRoundRecord, outbox: Outbox, context: RoundContext): Promise<Reply> {
  const { store, now, chatEvent } = context;
  const { id, channelRef, puzzle } = round;
  if (round.messageId === null)
    try {
      const isRetry = chatEvent.crashedAttemptCount || round.event !== context.eventKey;
      const existing = isRetry
        ? await outbox.findByDedupeKey(channelRef, getRoundMessageDedupeKey(round, 'ask'))
        : undefined;
      const { messageId } =
        existing ?? (await outbox.post(channelRef, await buildRoundQuestion(round, context)));
      const started = await store.rounds.update(id, ({ endReason, closesAt }) =>
        endReason || closesAt !== round.closesAt
          ? { messageId }
          : {
              messageId,
              at: now(),
              ...createRoundClosingChange(now() + ROUND_KINDS[puzzle.kind].durationMs),
            },
      );
      scheduleRoundClose(requireDefined(started, 'the started round'), context);
      preuploadRoundAnswerImage(round, outbox, context);
    } catch (error) {
      // After a database outage or a lost lease the command is retried. The round must stay open, because its
      // question may already be posted.
      if (getDatabaseUnwritableReason(error)) throw error;
      await assertLeaseHeld();
      await store.rounds.update(id, () => ({ endReason: 'stopped', ...createRoundClosingChange(now()) }));
      await requireOutbox(context);
      throw error;
    }
  return privateReply(
    text('Your round has started. Once everyone has voted, you can reveal the answer early.'),
    buttons(createRevealRoundButton(id), createSubcommandButton('/round stop', 'Stop the round')),
  );
}

export const createRevealRoundButton = (id: number) => ({
  action: roundActions.reveal.id({ roundId: id }),
  label: 'Reveal now',
});
