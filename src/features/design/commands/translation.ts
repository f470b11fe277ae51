/** The form and buttons for describing a design in words, and the web app's endpoints for the same. */

import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, defineEndpoints, getFormFieldValue } from '../../../bot/command.ts';
import { cacheFormText } from '../../../bot/form-drafts.ts';
import { buttons, privateReply, text } from '../../../chat/index.ts';
import { toTarget, translationActions } from '../actions.ts';
import type { TranslationApi } from '../api.ts';
import {
  confirmTranslation,
  loadTranslationReview,
  translateDescription,
  withdrawTranslation,
} from '../flows/translation.ts';
import { offerNewVerdict } from '../flows/verdict.ts';
import { CORRECTION_PROMPT, MAX_DESCRIPTION_LENGTH } from '../rules/wording.ts';
import type { DesignServices } from '../services.ts';
import { createDescribeButtons } from '../views/buttons.ts';
import {
  buildDescriptionForm,
  buildFullReadbackBlocks,
  buildPracticeButtons,
  buildTranslationBlocks,
  formatAnswerPrompt,
} from '../views/translation.ts';
import { describeSubmission } from '../views/verdict.ts';
import { targetSchema } from './submit-endpoints.ts';

export const translationActionHandlers: ActionHandlers<typeof translationActions, DesignServices> = {
  describe: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_DESCRIPTION_LENGTH,
    form: ({ args }, { translatorModel }, user) =>
      translatorModel && buildDescriptionForm(args, translatorModel.translationNotice, user),
    async run(interaction, context) {
      const { args } = interaction;
      const message = getFormFieldValue(interaction, 'words');
      const { id, review } = await translateDescription(
        toTarget(args),
        message,
        args.step !== undefined,
        context,
      );
      const blocks = buildTranslationBlocks(review, context.channelRef.platform);
      // Opening a form can't write to the store, so Correct it withdraws the readback first and then offers the form.
      if (review.kind === 'readback') return privateReply(...blocks, buildPracticeButtons(id, 'summary'));
      const action = translationActions.describe.id({ ...args, step: 'answer' });
      // The form covers the chat, so it repeats the questions.
      cacheFormText(action, formatAnswerPrompt(review.questions), context);
      return privateReply(...blocks, buttons({ action, label: 'Answer', style: 'primary' }));
    },
  },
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
      const target = await withdrawTranslation(args.id, context);
      return privateReply(
        text(CORRECTION_PROMPT),
        ...createDescribeButtons(target, context, 'change').map((button) => buttons(button)),
      );
    },
  },
};

export const translationEndpoints = defineEndpoints<TranslationApi, DesignServices>({
  'design/describe': {
    input: targetSchema.extend({ message: z.string().max(MAX_DESCRIPTION_LENGTH), continues: z.boolean() }),
    policy: allowAll,
    run: ({ message, continues, ...target }, context) =>
      translateDescription(target, message, continues, context),
  },
  'design/confirm': {
    input: z.object({ id: z.int().min(0) }),
    policy: allowAll,
    async run({ id }, context) {
      const { submission, reward } = await confirmTranslation(id, context);
      return { ...(await describeSubmission(submission, context)), reward };
    },
  },
});
