/** The design exam in chat. `flows/design.ts` has its rules. */

import { extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { allowAll, getFormFieldValue } from '../../../bot/command.ts';
import { cacheFormText, refreshFormDraft, saveChatDraftOrWarn } from '../../../bot/form-drafts.ts';
import { appendBlocks, type Reply } from '../../../chat/index.ts';
import { DESIGN_EXAM_DRAFT_NAME } from '../../../lib/drafts.ts';
import { examActions } from '../actions.ts';
import type { DesignExam } from '../api.ts';
import { beginDesignExam, submitExamDesign } from '../flows/design.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { buildDesignExamReply, buildDesignForm, loadDesignExam } from '../views/design.ts';

/** The form opens with the account's draft, which the web app shares, or else with the starter. */
async function cacheFormAndReply(exam: DesignExam, context: ExamContext): Promise<Reply> {
  if (exam.status === 'open' && exam.task) {
    cacheFormText(examActions.solve.id({ taskId: exam.task.id }), exam.task.starter, context);
    await refreshFormDraft(context.learner.id, DESIGN_EXAM_DRAFT_NAME, context);
  }
  return buildDesignExamReply(exam, context);
}

export const openDesignExam = async (context: ExamContext): Promise<Reply> =>
  cacheFormAndReply(await loadDesignExam(context), context);

export const designTaskHandlers = {
  design: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => openDesignExam(context),
  },
  'begin-design': {
    policy: allowAll,
    ackMode: 'private',
    run: async (_interaction, context) => cacheFormAndReply(await beginDesignExam(context), context),
  },
  solve: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_DESIGN_LENGTH,
    form: ({ args }, _services, user) => buildDesignForm(args.taskId, user),
    async run(interaction, context) {
      // The button reaches this handler if its form could not open, because the draft was no longer in memory.
      if (context.chatEvent.kind !== 'submit') return openDesignExam(context);
      // A refused design must not become the draft that the web app submits.
      assertSenderCan('take-design-exam', context);
      const { taskId, draftHash } = interaction.args;
      const design = extractDesign(getFormFieldValue(interaction, 'design'));
      const warning = await saveChatDraftOrWarn(DESIGN_EXAM_DRAFT_NAME, design, draftHash, context);
      return appendBlocks(
        await cacheFormAndReply(await submitExamDesign(taskId, design, context), context),
        warning,
      );
    },
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;
