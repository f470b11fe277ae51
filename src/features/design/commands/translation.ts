/** The buttons below a readback outside an interview, and the web app's endpoint that confirms one. */

import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { canSender } from '../../../bot/assistant-policy.ts';
import { allowAll, defineEndpoints } from '../../../bot/command.ts';
import { type Button, buttons, privateReply, text } from '../../../chat/index.ts';
import { designTestActions, type translationActions } from '../actions.ts';
import type { JudgeTarget, TranslationApi } from '../api.ts';
import { cacheDescriptionForm } from '../flows/design-test/chat.ts';
import { confirmTranslation, loadTranslationReview, withdrawTranslation } from '../flows/translation.ts';
import { offerNewVerdict } from '../flows/verdict.ts';
import { CORRECTION_PROMPT } from '../rules/design-test/wording.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { buildFullReadbackBlocks, buildPracticeButtons } from '../views/translation.ts';
import { describeSubmission } from '../views/verdict.ts';

/** A correction adds to the test that the readback came from. An assistant takes it in its own conversation. */
async function offerCorrection(
  target: JudgeTarget,
  testId: number | undefined,
  context: DesignContext,
): Promise<Button[]> {
  if (testId === undefined || !canSender('use-language-model', context))
    return cacheDescriptionForm(target, context);
  return [{ action: designTestActions['test-answer'].id({ id: testId }), label: 'Describe a change' }];
}

export const translationActionHandlers: ActionHandlers<typeof translationActions, DesignServices> = {
  confirm: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => offerNewVerdict(await confirmTranslation(args.id, context), context),
  },
  readback: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args: { id } }, context) {
      const review = await loadTranslationReview(id, context);
      return privateReply(
        ...buildFullReadbackBlocks(review, context.channelRef.platform),
        buildPracticeButtons(id, 'full'),
      );
    },
  },
  amend: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const withdrawn = await withdrawTranslation(args.id, context);
      const offered = await offerCorrection(withdrawn, withdrawn.content.testId, context);
      return privateReply(text(CORRECTION_PROMPT), ...offered.map((button) => buttons(button)));
    },
  },
};

export const translationEndpoints = defineEndpoints<TranslationApi, DesignServices>({
  'design/confirm': {
    input: z.object({ id: z.int().min(0) }),
    policy: allowAll,
    async run({ id }, context) {
      const { submission, reward } = await confirmTranslation(id, context);
      return { ...(await describeSubmission(submission, context)), reward };
    },
  },
});
