/** Implements `DailyApi` with the same posts, policy and grading as the buttons in chat. */

import { requireDefined } from '@quorum/util';
import { sortBy, uniq } from 'es-toolkit';
import * as z from 'zod';
import { canReadChannel } from '../../../bot/access.ts';
import { allowAll, defineEndpoints, UserError } from '../../../bot/command.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getShuffledOptionOrder } from '../../../content/questions/index.ts';
import { getWorkspaceScope, parseWorkspaceScope } from '../../../infra/db/index.ts';
import {
  describeQuestionInput,
  parseQuizAnswer,
  quizResponseSchema,
  renderRunUpToQuestionMoment,
  toQuizItemArgs,
} from '../../practice/index.ts';
import { enterDailyPost } from '../../puzzles/index.ts';
import type { DailyApi, DailyView } from '../api.ts';
import { findOwnResult } from '../grading.ts';
import { findOwnQuestions, startOwnQuestion } from '../own-question.ts';
import { getPostedQuestion, MAX_CHECKED_CHANNELS } from '../post-content.ts';
import { getPostShuffleSeed } from '../present.ts';
import { getPostedPuzzle } from '../puzzle.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import type { DailyPost } from '../store/daily-posts.ts';
import { isOpen, loadPost, postReaderPolicy, recordAnswer } from './answers.ts';

const postSchema = z.object({ postId: z.int32().min(0) });

export const dailyEndpoints = defineEndpoints<DailyApi, DailyServices>({
  'daily/today': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, context) {
      const post = await findGroupPost(context);
      const view = post && (await describePost(post, context));
      if (view && view.kind !== 'none') return view;
      const { answered, open } = await findOwnQuestions(context);
      const item = answered ?? open ?? (await startOwnQuestion(context));
      return item ? { kind: 'item', item: toQuizItemArgs(item) } : { kind: 'none' };
    },
  },
  'daily/answer': {
    input: postSchema.extend({ response: quizResponseSchema }),
    policy: postReaderPolicy,
    async run(input, context) {
      const post = await loadPost(input, context);
      const question = await getPostedQuestion(post, context.learning);
      if (!question) throw new UserError('That question was withdrawn.');
      await recordAnswer(post, question, parseQuizAnswer(question, input.response), context);
      return describePost(post, context);
    },
  },
  'daily/enter': {
    input: postSchema,
    policy: postReaderPolicy,
    async run(input, context) {
      const post = await loadPost(input, context);
      if (!getPostedPuzzle(post)) throw new UserError('That puzzle is no longer available.');
      await enterDailyPost(post.id, context.now(), context);
      return {};
    },
  },
});

/**
 * Finds an open post that the member can read, whether their group meets here or in Discord or Slack. A season's post
 * comes first, because it is the one that earns the day's points.
 *
 * @throws UserError if the platform can't say whether they may read it. A question of their own would use up those points.
 */
async function findGroupPost(context: DailyContext): Promise<DailyPost | undefined> {
  const { store, learner, channelRef, now } = context;
  const [credited, scopes] = await Promise.all([
    store.answers.findCreditedWorkspace(learner.id, channelRef),
    store.learners.listWorkspaceScopes(learner.id),
  ]);
  const lists = await Promise.all(
    uniq([getWorkspaceScope(credited), ...scopes]).map((scope) =>
      store.dailyPosts.listOpen(parseWorkspaceScope(scope), now(), MAX_CHECKED_CHANNELS),
    ),
  );
  for (const open of sortBy(lists.flat(), [({ post }) => !post.season]).slice(0, MAX_CHECKED_CHANNELS))
    if (await canReadChannel(open.channelRef, context)) return open.post;
  return undefined;
}

async function describePost(stored: DailyPost, context: DailyContext): Promise<DailyView> {
  const { store, learning, learner, chatEvent } = context;
  const { id, schedule, closesAt = 0 } = stored;
  const { platform, channel } = requireDefined(
    await store.schedules.get(schedule),
    'a post’s schedule',
  ).channelRef;
  const { name, formatCommand } = PLATFORM_TRAITS[platform];
  const post = {
    id,
    platformName: name,
    command: formatCommand('/daily'),
    channel: platform === 'page' ? channel : undefined,
    closesAt,
    isOpen: isOpen(stored, context),
  };
  const puzzle = getPostedPuzzle(stored);
  if (puzzle) {
    const isEntered = (await store.dailyPosts.findAnswer(id, learner.id)) !== undefined;
    return { kind: 'puzzle', post, puzzleId: puzzle.id, title: puzzle.title, isEntered };
  }
  const question = await getPostedQuestion(stored, learning);
  if (!question) return { kind: 'none' };
  const sessionId = (await findOwnResult(stored, question, context))?.session;
  if (sessionId !== undefined) return { kind: 'item', post, item: { sessionId, position: 0 } };
  const [block] = await renderRunUpToQuestionMoment(question, { ...context, theme: chatEvent.theme });
  return {
    kind: 'question',
    post,
    prompt: question.prompt,
    input: describeQuestionInput(question, getShuffledOptionOrder(question, getPostShuffleSeed(id))),
    ...(block?.kind === 'image' && {
      image: { png: Buffer.from(block.bytes).toString('base64'), alt: block.alt },
    }),
  };
}
