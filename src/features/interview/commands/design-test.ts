/** Handles Test my design on a sketch and in a debrief. */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { getFormFieldValue } from '../../../bot/command.ts';
import { cacheFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { buildDescriptionForm, buildTestOffer, MAX_WORDS_LENGTH, runTestInChat } from '../../design/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import type { Debrief, DebriefRef } from '../api.ts';
import { startDescriptionTest, startInterviewTest, startSketchTest } from '../flows/design-test.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { interviewCandidatePolicy } from './policies.ts';

export const testSketch = async (
  { args }: MockPress<'test-notes'>,
  context: InterviewContext,
): Promise<Reply> => runTestInChat(await startSketchTest(args.problemId, context), args.noticeId, context);

/** Returns undefined if the debrief has no design, or is for an assistant. */
export function buildDebriefTestOffer(ref: DebriefRef, { designTest }: Debrief, context: InterviewContext) {
  if (!designTest || !('interviewId' in ref)) return undefined;
  const offer = buildTestOffer(
    (noticeId) => mockInterviewActions['test-words'].id({ ...ref, noticeId }),
    context,
  );
  return offer.buttons.length > 0 ? offer : undefined;
}

export async function testInterview(
  { args: { interviewId, noticeId } }: MockPress<'test-words'>,
  context: InterviewContext,
): Promise<Reply> {
  const started = await startInterviewTest(interviewId, context);
  if ('id' in started) return runTestInChat(started.id, noticeId, context);
  const action = mockInterviewActions.describe.id({ interviewId });
  cacheFormText(action, started.description, context);
  return privateReply(text(started.prompt), buttons({ action, label: 'Describe it', style: 'primary' }));
}

export const describeInterviewHandler: ActionHandlers<
  typeof mockInterviewActions,
  InterviewServices
>['describe'] = {
  policy: interviewCandidatePolicy,
  ackMode: 'form',
  maxFieldLength: MAX_WORDS_LENGTH,
  form: ({ args: { interviewId } }, services, user) =>
    buildDescriptionForm(
      (noticeId) => mockInterviewActions.describe.id({ interviewId, noticeId }),
      services,
      getFormDraft(user, mockInterviewActions.describe.id({ interviewId }))?.text,
    ),
  async run(interaction, context) {
    const { interviewId, noticeId } = interaction.args;
    const id = await startDescriptionTest(interviewId, getFormFieldValue(interaction, 'words'), context);
    return runTestInChat(id, noticeId, context);
  },
};
