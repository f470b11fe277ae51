/**
 * Decides what a finished puzzle earns: points, a day of the streak, and a review of its kind of bug. The review card
 * is for the kind, so that it can come back in another puzzle.
 */
import { isPuzzleSolved, type Puzzle, type PuzzleLevel, type PuzzleScore } from '@quorum/judge/puzzle-play';
import { isRequestFromChannel } from '../../../bot/access.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { type Award, describeAward, loadCurrentStreak } from '../../leaderboard/index.ts';
import { recordAchievement, scheduleCardOnceMissed, toBugCardId } from '../../practice/index.ts';
import type { PuzzleContext } from '../services.ts';
import type { StoredPuzzlePlay } from '../store/plays.ts';

/** Each level on the questions' scale of 1 to 5. */
export const PUZZLE_DIFFICULTIES: Readonly<Record<PuzzleLevel, number>> = { easy: 2, medium: 3, hard: 4 };

/** It is no topic of the course, so that a puzzle never counts as a lesson's question. */
const TOPIC = 'design-review';

/** Adds the learner to a daily post's players. Returns false if it had closed by `at`, in epoch milliseconds. */
export async function enterDailyPost(
  postId: number,
  at: number,
  { store, learner }: PuzzleContext,
): Promise<boolean> {
  const entry = {
    postId,
    learner: learner.id,
    response: 'entered',
    at,
    day: getLearnerStudyDate(learner, at),
  };
  return (await store.dailyPosts.saveAnswer(entry, at)) !== undefined;
}

/**
 * Credits an attempt that has ended, and returns a sentence about what it earned, if anything. Calling it again
 * changes nothing.
 *
 * @param result How this attempt went. The stored score is that of the first one.
 */
export async function creditAttempt(
  puzzle: Puzzle,
  { play: { usedAssistant }, isReplay, finishedAt, eventKey: finishingKey, updatedAt: at }: StoredPuzzlePlay,
  result: PuzzleScore,
  context: PuzzleContext,
): Promise<string | undefined> {
  const { store, learning, learner, channelRef } = context;
  const workspace = await store.answers.findCreditedWorkspace(learner.id, channelRef);
  const posts = await store.dailyPosts.listPuzzlePosts(puzzle.id, learner.id, workspace);
  const open = posts.filter((post) => post.at <= at && at < post.closesAt);
  // Finishing in a post's channel enters it too. Finishing elsewhere doesn't, because the result would name the player there.
  const entered = open.find((post) => post.isEntered || isRequestFromChannel(post.channelRef, context));
  if (entered && !entered.isEntered) await enterDailyPost(entered.id, at, context);
  // A member has only one first try, so it counts for the season's post wherever they made it.
  const played = open.find(({ isSeason }) => isSeason) ?? entered;
  const isRight = isPuzzleSolved(result);
  const post = played && !usedAssistant ? { ...played, isRight } : undefined;
  const common = {
    learner,
    channelRef: played?.channelRef ?? channelRef,
    mode: played ? 'daily' : 'puzzle',
    detail: puzzle.id,
    topic: TOPIC,
    level: PUZZLE_DIFFICULTIES[puzzle.level],
    at,
    // The learner's ID would not do, because it changes when accounts are linked.
    eventKey: `${finishingKey}:${puzzle.id}`,
  };
  if (isReplay) {
    // Having played a puzzle before it was posted must not cost a member the post's points.
    if (!played || (finishedAt ?? at) >= played.at) return undefined;
    // A replay of a posted puzzle is scored in a row of the answer log that is named for the post.
    const row = { ...common, id: `puzzle:post-${played.id}` as const, score: Number(post?.isRight ?? 0) };
    const earlier = await store.answers.findLatest(learner.id, row.id);
    if (earlier && earlier.eventKey !== row.eventKey) return undefined;
    return describeCredit(await recordAchievement(row, { post }, store), context);
  }

  // The other two parts can be guessed, so a puzzle isn't finished without an attack.
  const isBroken = result.movesOverPar !== null;
  // As with a hint, solving a puzzle whose attack could be looked up is weak evidence, so it can't push a review far ahead.
  const grade = !isRight ? 1 : posts.some(({ closesAt }) => closesAt <= at) ? 2 : 3;
  const model = await learning.loadMemoryModel(learner.id, at);
  const award = await recordAchievement(
    {
      ...common,
      id: toBugCardId(puzzle.kind),
      score: [result.isCalled, isBroken, result.isFixed].filter(Boolean).length / 3,
    },
    ({ card }) => ({
      post,
      kind: (isBroken || post?.rewardsTakingPart) && !usedAssistant ? 'task' : undefined,
      grade,
      card: scheduleCardOnceMissed(model, card, { at, grade }),
    }),
    store,
  );
  return describeCredit(award, context);
}

async function describeCredit(award: Award, { store, learner, now }: PuzzleContext): Promise<string> {
  const { lengthDays } = await loadCurrentStreak(store, learner, now());
  return `${describeAward(award)} ${lengthDays > 1 ? `Your streak is ${lengthDays} days.` : ''}`.trim();
}
