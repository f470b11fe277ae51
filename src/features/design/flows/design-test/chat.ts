/** Runs a test from chat, and caches the texts that its forms open with. */
import { hasProse } from '@quorum/judge/notation';
import { compact, maxBy } from 'es-toolkit';
import { cacheFormText } from '../../../../bot/form-drafts.ts';
import type { Button, Reply } from '../../../../chat/index.ts';
import { getCurrentRequester } from '../../../../chat/request-context.ts';
import { getSketchDraftName } from '../../../../lib/drafts.ts';
import { designTestActions } from '../../actions.ts';
import type { DesignTest, JudgeTarget } from '../../api.ts';
import type { DesignTestContext } from '../../services.ts';
import { createDescribeButtons } from '../../views/buttons.ts';
import { formatAnswerPrompt } from '../../views/design-test/forms.ts';
import {
  buildNoticeReply,
  buildStageBlocks,
  buildTestReply,
  getNoticeId,
} from '../../views/design-test/result.ts';
import { findLatestTranslation } from '../translation.ts';
import { presentTest, runTest } from './tests.ts';

/** Returns the words in which the member last described a problem's design: in a test, a sketch or a submission. */
export async function findLatestDescription(
  target: JudgeTarget,
  context: DesignTestContext,
): Promise<string> {
  const { store, learner } = context;
  const test = await store.designTests.findLatest(learner.id, target);
  // An interview's messages are not a description.
  const tested = test?.words.texts.length === 1 && { text: test.words.texts.join(''), at: test.at };
  // These have no date, and no other page shows them.
  const messages = tested ? undefined : (await findLatestTranslation(target, context))?.content.messages;
  if (messages) return messages.join('\n\n');
  const [sketch] =
    target.followUp === 0
      ? await store.drafts.listVersions(learner.id, getSketchDraftName(target.problem))
      : [];
  const submission = await store.designSubmissions.findLatest(learner.id, target);
  const candidates = compact([
    tested,
    sketch?.text && { text: sketch.text, at: sketch.savedAt },
    submission && hasProse(submission.verdict.errors) && submission,
  ]);
  return maxBy(candidates, ({ at }) => at)?.text ?? '';
}

/** Lets a problem's Test my design open with the member's latest words, and returns that button. */
export async function cacheDescriptionForm(
  target: JudgeTarget,
  context: DesignTestContext,
): Promise<Button[]> {
  const offered = createDescribeButtons(target, context);
  for (const { action } of offered)
    cacheFormText(action, await findLatestDescription(target, context), context);
  return offered;
}

export async function offerTest(test: DesignTest, context: DesignTestContext): Promise<Reply> {
  const action = test.challenge ? designTestActions.predict : designTestActions['test-answer'];
  // A form covers the chat, so it repeats the question.
  cacheFormText(action.id({ id: test.id }), formatAnswerPrompt(test), context);
  return buildTestReply(test, context);
}

/**
 * Shows a test's result, running it first if it has none.
 *
 * @param noticeId Identifies the notice that the member saw. Unless that was about today's model, they are told first.
 */
export async function runTestInChat(
  id: number,
  noticeId: string | undefined,
  context: DesignTestContext,
): Promise<Reply> {
  const saved = await presentTest(id, context);
  const canAsk = context.translatorModel !== undefined && noticeId === getNoticeId(context);
  if (saved.isComplete || (!canAsk && (saved.run || saved.challenge))) return offerTest(saved, context);
  if (!canAsk) return buildNoticeReply(id, context);
  const { onProgress } = getCurrentRequester();
  return offerTest(await runTest(id, context, (stage) => onProgress?.(buildStageBlocks(stage))), context);
}
