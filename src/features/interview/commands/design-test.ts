/** Handles Test my design on a sketch and in a debrief. */

import type { Reply } from '../../../chat/index.ts';
import { runTestInChat } from '../../design/index.ts';
import type { MockPress } from '../actions.ts';
import { startInterviewTest, startSketchTest } from '../flows/design-test.ts';
import type { InterviewContext } from '../services.ts';

export const testSketch = async (
  { args }: MockPress<'test-notes'>,
  context: InterviewContext,
): Promise<Reply> => runTestInChat(await startSketchTest(args.problemId, context), args.noticeId, context);

export const testInterview = async (
  { args }: MockPress<'test-words'>,
  context: InterviewContext,
): Promise<Reply> =>
  runTestInChat(await startInterviewTest(args.interviewId, context), args.noticeId, context);
