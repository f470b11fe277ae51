/** Implements `DailyApi` with the same posts, policy and grading as the buttons in chat. */

import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../bot/command.ts';
import { parseQuizAnswer, quizResponseSchema, toQuizItemArgs } from '../../practice/index.ts';
import { enterDailyPost } from '../../puzzles/index.ts';
import type { DailyApi } from '../api.ts';
import { recordAnswer } from '../flows/grading.ts';
import { gradeAndDescribePost, startOwnQuestion } from '../flows/today.ts';
import { getPostedPuzzle } from '../rules/post.ts';
import type { DailyServices } from '../services.ts';
import { findGroupPost, getPostedQuestion, loadPost } from '../views/find-post.ts';
import { findOwnQuestions } from '../views/today.ts';
import { postReaderPolicy } from './answers.ts';

const postSchema = z.object({ postId: z.int32().min(0) });

export const dailyEndpoints = defineEndpoints<DailyApi, DailyServices>({
  'daily/today': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, context) {
      const post = await findGroupPost(context);
      const view = post && (await gradeAndDescribePost(post, context));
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
      return gradeAndDescribePost(post, context);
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
