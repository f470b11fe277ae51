/** The design exam in chat. `../design/attempt.ts` has its rules. */

import { extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { allowAll, getFormFieldValue } from '../../../bot/command.ts';
import {
  cacheFormText,
  getFormDraft,
  refreshFormDraft,
  saveChatDraftOrWarn,
} from '../../../bot/form-drafts.ts';
import { createContinueButton } from '../../../bot/links.ts';
import {
  appendBlocks,
  type Button,
  buttons,
  footnote,
  heading,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { DESIGN_EXAM_DRAFT_NAME } from '../../../lib/drafts.ts';
import { buildBriefBlocks, buildVerdictBlocks } from '../../design/index.ts';
import { examActions } from '../actions.ts';
import type { DesignExam } from '../api.ts';
import { beginDesignExam, loadDesignExam, submitExamDesign } from '../flows/design.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { examStatusButton } from '../views/result.ts';

export const showExamDesignTask = async (context: ExamContext): Promise<Reply> =>
  buildDesignExamReply(await loadDesignExam(context), context);

const formatList = (title: string, items: readonly string[]) =>
  text([`**${title}**`, ...items.map((item) => `- ${item}`)].join('\n'));

async function buildDesignExamReply(exam: DesignExam, context: ExamContext): Promise<Reply> {
  const { status, introduction, task, submission, notice } = exam;
  const verdictBlocks = submission
    ? await buildVerdictBlocks(submission.verdict, context, { designText: submission.text })
    : [];
  const noticeBlocks = notice ? [text(notice)] : [];
  if (introduction)
    return privateReply(
      heading('Design exam'),
      text(introduction),
      ...noticeBlocks,
      buttons(
        { action: examActions['begin-design'].id(), label: 'Start design exam', style: 'primary' },
        examStatusButton,
      ),
    );
  if (status !== 'open' || !task)
    return privateReply(
      heading(`Design exam: ${status === 'passed' ? 'passed' : 'not passed'}`),
      ...verdictBlocks,
      ...noticeBlocks,
      buttons(createContinueButton(), examStatusButton),
    );
  return privateReply(
    ...(submission
      ? verdictBlocks
      : [
          heading('Design exam'),
          text(task.statement),
          formatList('Rules', task.rules),
          ...buildBriefBlocks(task.brief),
          formatList('Speeds and prices', task.figures),
          footnote('`/design help` explains the notation.'),
        ]),
    ...noticeBlocks,
    buttons(await createWriteButton(task, context), examStatusButton),
  );
}

/** The form opens with the account's draft, which the web app shares, or else with the starter. */
async function createWriteButton(
  task: NonNullable<DesignExam['task']>,
  context: ExamContext,
): Promise<Button> {
  const action = examActions.solve.id({ taskId: task.id });
  cacheFormText(action, task.starter, context);
  await refreshFormDraft(context.learner.id, DESIGN_EXAM_DRAFT_NAME, context);
  const label = getFormDraft(context.user, DESIGN_EXAM_DRAFT_NAME) ? 'Edit design' : 'Write design';
  return { action, label, style: 'primary' };
}

export const designTaskHandlers = {
  design: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => showExamDesignTask(context),
  },
  'begin-design': {
    policy: allowAll,
    ackMode: 'private',
    run: async (_interaction, context) => buildDesignExamReply(await beginDesignExam(context), context),
  },
  solve: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_DESIGN_LENGTH,
    form({ args: { taskId } }, _services, user) {
      const draft = getFormDraft(user, DESIGN_EXAM_DRAFT_NAME, examActions.solve.id({ taskId }));
      return (
        draft && {
          action: examActions.solve.id({ taskId, draftHash: draft.hash }),
          title: 'Design exam',
          about:
            'Submitting uses up your attempt, unless the design has a notation mistake or fails the Paths test.',
          submit: 'Submit for grading',
          fields: [
            {
              kind: 'paragraph',
              name: 'design',
              label: 'Design',
              required: true,
              maxLength: MAX_DESIGN_LENGTH,
              value: draft.text,
            },
          ],
        }
      );
    },
    async run(interaction, context) {
      // The button reaches this handler if its form could not open, because the draft was no longer in memory.
      if (context.chatEvent.kind !== 'submit') return showExamDesignTask(context);
      // A refused design must not become the draft that the web app submits.
      assertSenderCan('take-design-exam', context);
      const { taskId, draftHash } = interaction.args;
      const design = extractDesign(getFormFieldValue(interaction, 'design'));
      const warning = await saveChatDraftOrWarn(DESIGN_EXAM_DRAFT_NAME, design, draftHash, context);
      return appendBlocks(
        await buildDesignExamReply(await submitExamDesign(taskId, design, context), context),
        warning,
      );
    },
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;
