/**
 * Closes a channel's question or puzzle. Every answer becomes a review, the post reveals the solution, and a new post
 * announces the result.
 */

import type { ScenarioRegistry } from '@quorum/sim';
import { MINUTE_MS } from '@quorum/util';
import {
  fromStoredResponse,
  getQuestionKindHandler,
  type Question,
  toQuestionAnswer,
} from '../../content/questions/index.ts';
import { getWorkspaceScope } from '../../infra/db/index.ts';
import { getQuestionRunActionId } from '../practice/index.ts';
import { announceDailyResult, runAllDespiteErrors } from './announce.ts';
import { DAILY_POST_LEASE_MS, type DailyPostingServices, getPostedQuestion } from './post.ts';
import {
  buildClosedPostBlocks,
  buildWithdrawnPostBlocks,
  buildWithdrawnPuzzleBlocks,
  getPostDedupeKey,
  getPostShuffleSeed,
  scoreDailyAnswers,
} from './present.ts';
import { getPostedPuzzle, loadPuzzleResult } from './puzzle.ts';
import {
  buildDailyResultAnnouncement,
  buildDiscussionThread,
  buildPersonalDailyResult,
  type DailyResult,
} from './result.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';

/** The attempts are limited because the message may have been deleted. */
const MAX_CLOSE_ATTEMPTS = 6;

export interface DailyClosingServices extends DailyPostingServices {
  readonly scenarios: ScenarioRegistry;
}

/**
 * Grades the answers and reveals the solution. Every step is safe to repeat after a crash, because a review
 * is stored only once and the message is edited in place.
 */
export async function gradeAndCloseDailyPost(post: DailyPost, services: DailyClosingServices): Promise<void> {
  const { store, learning, now, outbox, log } = services;
  const schedule = await store.schedules.get(post.schedule);
  const question = await getPostedQuestion(post, learning);
  if (schedule === undefined || post.messageId === undefined) return;
  if (post.gradedAt === undefined) {
    if (question !== undefined) await gradeAnswers(post, question, schedule, services);
    await store.dailyPosts.markGraded(post.id, now());
  }
  if (schedule.suspendedAt !== undefined) return store.dailyPosts.markRevealed(post.id, now());
  const platformOutbox = outbox(schedule.channelRef.platform);
  if (platformOutbox === undefined) return;
  const hasAnswers = (await store.dailyPosts.countAnswers(post.id)) > 0;
  // Without answers nothing new is posted, so the attempt does not need to be recorded.
  const leaseExpiresAt = hasAnswers ? now() + DAILY_POST_LEASE_MS : post.leaseExpiresAt;
  if (hasAnswers && !(await store.dailyPosts.renewLease(post, leaseExpiresAt))) return;
  const posted = { channelRef: schedule.channelRef, messageId: post.messageId };
  try {
    const puzzle = getPostedPuzzle(post);
    const result = await (puzzle
      ? loadPuzzleResult(post, puzzle, services)
      : question && loadQuestionResult(post, question, services));
    const revealSolution = async () => {
      const blocks =
        (await result?.buildClosedPost()) ??
        (post.puzzle ? buildWithdrawnPuzzleBlocks() : buildWithdrawnPostBlocks());
      await platformOutbox.edit(posted, { blocks, dedupeKey: getPostDedupeKey(post) });
    };
    await runAllDespiteErrors([
      revealSolution,
      async () => result && announceDailyResult({ post, schedule, outbox: platformOutbox }, result, services),
    ]);
    await store.dailyPosts.markRevealed(post.id, now());
  } catch (error) {
    log?.warn({ err: error, postId: post.id }, 'failed to update a closed daily question');
    if (post.attemptCount >= MAX_CLOSE_ATTEMPTS) await store.dailyPosts.markRevealed(post.id, now());
    else
      await store.dailyPosts.renewLease(
        { id: post.id, leaseExpiresAt },
        now() + MINUTE_MS * 2 ** post.attemptCount,
      );
  }
}

async function loadQuestionResult(
  post: DailyPost,
  question: Question,
  services: DailyClosingServices,
): Promise<DailyResult> {
  const answers = await services.store.dailyPosts.listAnswers(post.id);
  const scored = scoreDailyAnswers(question, answers);
  return {
    buildClosedPost: async () =>
      buildClosedPostBlocks(
        post,
        question,
        answers,
        await getQuestionRunActionId(question, services),
        services,
      ),
    buildAnnouncement: () => buildDailyResultAnnouncement(post, question, scored, services),
    thread: buildDiscussionThread(post),
    participants: scored.map((answer) => ({
      learner: answer.learner,
      buildBlocks: () => buildPersonalDailyResult(post, question, answer),
    })),
  };
}

/**
 * Answers are graded only at closing, so that points and due dates cannot reveal whether to change one. The
 * review is dated when the final answer was given. An answer that was correct only after a change is graded
 * as hard. A free-text answer waits for its author to mark it.
 */
async function gradeAnswers(
  post: DailyPost,
  question: Question,
  { channelRef }: DailySchedule,
  { store, learning }: DailyPostingServices,
): Promise<void> {
  const ungraded = (await store.dailyPosts.sealAnswers(post.id)).filter(
    (answer) => answer.session === undefined,
  );
  // The answers are recorded concurrently so that they share disk syncs.
  await Promise.all(
    ungraded.map(async ({ learner, name, response: given, at, day, changeCount }) => {
      const item = await learning.startPostedSession(
        learner,
        post.question ?? question.id,
        question,
        getPostShuffleSeed(post.id),
        at,
      );
      const response = fromStoredResponse(question, given);
      const { manualGrading } = getQuestionKindHandler(question);
      const writtenAnswer = toQuestionAnswer(question, response);
      if (manualGrading && writtenAnswer) {
        const { sessionItem } = await learning.saveDraft(item, manualGrading.getText(writtenAnswer));
        await store.dailyPosts.setGradingSession(post.id, learner, sessionItem.session.id);
        return;
      }
      if (response.kind === 'removed-option') {
        // The chosen option no longer exists, so there is nothing to grade. The "My answer" button asks the
        // question again.
        await store.dailyPosts.setGradingSession(post.id, learner, item.sessionItem.session.id);
        return;
      }
      const { review } = await learning.submitAnswer(item, response, {
        learner: { id: learner, name },
        scope: getWorkspaceScope(channelRef),
        channel: channelRef.channel,
        eventKey: `daily ${post.id} ${learner}`,
        now: at,
        deferred: { day, wasChanged: changeCount > 0 },
      });
      await store.dailyPosts.setGradingSession(
        post.id,
        learner,
        review.session ?? item.sessionItem.session.id,
      );
    }),
  );
}
