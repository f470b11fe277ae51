/** The buttons, forms and endpoints of Test my design. A sketch and a debrief start their tests in `interview`. */

import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, defineEndpoints, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import { buttons, privateReply, text } from '../../../chat/index.ts';
import { designTestActions, toActionArgs, toTarget } from '../actions.ts';
import type { DesignTest, DesignTestApi, TestRun } from '../api.ts';
import {
  cacheDescriptionForm,
  findLatestDescription,
  offerTest,
  runTestInChat,
} from '../flows/design-test/chat.ts';
import { prepareChatbotPrompt, receiveChatbotReply } from '../flows/design-test/chatbot.ts';
import {
  answerTest,
  presentTest,
  runTest,
  savePrediction,
  startReadback,
  startTest,
} from '../flows/design-test/tests.ts';
import { refreshUnlockedTarget } from '../flows/targets.ts';
import {
  CORRECTION_PROMPT,
  MAX_PASTED_REPLY_LENGTH,
  MAX_WORDS_LENGTH,
} from '../rules/design-test/wording.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { buildTestDetailsReply, buildTestTraceReply } from '../views/design-test/details.ts';
import { buildAnswerForm, buildDescriptionForm, buildPredictionForm } from '../views/design-test/forms.ts';
import { buildPracticeButtons, buildTranslationBlocks } from '../views/translation.ts';
import { encodeCounterexample } from '../views/verdict.ts';
import { targetSchema } from './submit-endpoints.ts';

async function presentRun(id: number, context: DesignContext): Promise<[DesignTest, TestRun]> {
  const test = await presentTest(id, context);
  if (!test.run) throw new UserError('That test has no result to show yet.');
  return [test, test.run];
}

export const designTestActionHandlers: ActionHandlers<typeof designTestActions, DesignServices> = {
  describe: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_WORDS_LENGTH,
    form({ args }, services, user) {
      const target = toActionArgs(toTarget(args));
      const draft = getFormDraft(user, designTestActions.describe.id(target));
      return (
        draft &&
        buildDescriptionForm(
          (noticeId) => designTestActions.describe.id({ ...target, noticeId }),
          services,
          draft.text,
        )
      );
    },
    async run(interaction, context) {
      const target = await refreshUnlockedTarget(toTarget(interaction.args), context);
      // The button reaches this handler if its form could not open, because the words were no longer in memory.
      if (context.chatEvent.kind !== 'submit')
        return privateReply(
          text('Your words have been reloaded. Press the button to continue.'),
          ...(await cacheDescriptionForm(target, context)).map((button) => buttons(button)),
        );
      const earlier = interaction.args.step ? `${await findLatestDescription(target, context)}\n\n` : '';
      const id = await startTest(
        target,
        { texts: [earlier + getFormFieldValue(interaction, 'words')] },
        context,
      );
      await cacheDescriptionForm(target, context);
      return runTestInChat(id, interaction.args.noticeId, context);
    },
  },
  'test-run': {
    policy: allowAll,
    ackMode: 'private',
    run: ({ args }, context) => runTestInChat(args.id, args.noticeId, context),
  },
  predict: {
    policy: allowAll,
    ackMode: 'form',
    form({ args }, _services, user) {
      const action = designTestActions.predict.id(args);
      return buildPredictionForm(action, getFormDraft(user, action)?.text);
    },
    run: async (interaction, context) =>
      offerTest(
        await savePrediction(interaction.args.id, getFormFieldValue(interaction, 'words'), context),
        context,
      ),
  },
  'skip-prediction': {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => offerTest(await savePrediction(args.id, '', context), context),
  },
  'test-answer': {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_WORDS_LENGTH,
    form({ args: { id } }, services, user) {
      const { 'test-answer': answer } = designTestActions;
      return buildAnswerForm(
        (noticeId) => answer.id({ id, noticeId }),
        services,
        getFormDraft(user, answer.id({ id }))?.text ?? CORRECTION_PROMPT,
      );
    },
    async run(interaction, context) {
      const { id, noticeId } = interaction.args;
      return runTestInChat(
        await answerTest(id, getFormFieldValue(interaction, 'words'), context),
        noticeId,
        context,
      );
    },
  },
  'test-details': {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => buildTestDetailsReply(await presentTest(args.id, context)),
  },
  'test-trace': {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => buildTestTraceReply(...(await presentRun(args.id, context)), context),
  },
  'test-readback': {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const { id, review } = await startReadback(args.id, context);
      return privateReply(
        ...buildTranslationBlocks(review, context.channelRef.platform),
        buildPracticeButtons(id, 'summary'),
      );
    },
  },
};

const idSchema = z.object({ id: z.int().min(0) });
/** The flows refuse a text that is past the limit with a sentence, so this only bounds the request. */
const wordsSchema = z.string().max(MAX_PASTED_REPLY_LENGTH);

export const designTestEndpoints = defineEndpoints<DesignTestApi, DesignServices>({
  'design/description': {
    input: targetSchema,
    policy: allowAll,
    run: async (request, context) => ({
      text: await findLatestDescription(await refreshUnlockedTarget(request, context), context),
    }),
  },
  'design/start-test': {
    input: targetSchema.extend({ text: wordsSchema }),
    policy: allowAll,
    run: async ({ text: words, ...target }, context) => ({
      id: await startTest(target, { texts: [words] }, context),
    }),
  },
  'design/test': { input: idSchema, policy: allowAll, run: ({ id }, context) => presentTest(id, context) },
  'design/run-test': {
    input: idSchema,
    policy: allowAll,
    run: ({ id }, context) => runTest(id, context, (stage) => context.reportProgress({ stage })),
  },
  'design/test-prompt': {
    input: idSchema,
    policy: allowAll,
    run: async ({ id }, context) => ({ prompt: await prepareChatbotPrompt(id, context) }),
  },
  'design/paste-reply': {
    input: idSchema.extend({ reply: z.string().max(MAX_PASTED_REPLY_LENGTH) }),
    policy: allowAll,
    run: ({ id, reply }, context) =>
      receiveChatbotReply(id, reply, context, (stage) => context.reportProgress({ stage })),
  },
  'design/predict': {
    input: idSchema.extend({ prediction: z.string().max(MAX_WORDS_LENGTH) }),
    policy: allowAll,
    run: ({ id, prediction }, context) => savePrediction(id, prediction, context),
  },
  'design/answer-test': {
    input: idSchema.extend({ text: wordsSchema }),
    policy: allowAll,
    run: async ({ id, text: answer }, context) => ({ id: await answerTest(id, answer, context) }),
  },
  'design/test-diagram': {
    input: idSchema,
    policy: allowAll,
    async run({ id }, context) {
      const [, { failedVerdict }] = await presentRun(id, context);
      return {
        diagram:
          failedVerdict && (await encodeCounterexample(failedVerdict, context, { isUnconfirmed: true })),
      };
    },
  },
  'design/read-back': {
    input: idSchema,
    policy: allowAll,
    run: ({ id }, context) => startReadback(id, context),
  },
});
