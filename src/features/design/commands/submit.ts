/** `/design submit`, its buttons and its forms. */

import { extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionArgs, integerArg } from '../../../bot/action-id.ts';
import {
  type ActionInteraction,
  allowAll,
  defineSubcommand,
  getFormFieldValue,
  UserError,
} from '../../../bot/command.ts';
import { getFormDraft, hashDraftText } from '../../../bot/form-drafts.ts';
import { readTextAttachment } from '../../../chat/attachments.ts';
import { appendBlocks, buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { findFlawedDesign, parseTargetName } from '../../../content/problems/judged-targets.ts';
import { isDrawingRatherThanDesign } from '../../../drawings/drawing-or-design.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import { judgeActions, toActionArgs, toTarget } from '../actions.ts';
import { revealAnswer, revealListedDesignInChat } from '../flows/answers.ts';
import { offerProblem, recheckAndListProblems, recheckAndOfferBrief } from '../flows/brief.ts';
import { cacheDraftForm, cacheWriteForm, saveAsDraft, saveDesign } from '../flows/drafts.ts';
import { disputeSubmission, submitDesign } from '../flows/submissions.ts';
import { refreshTarget, refreshUnlockedTarget } from '../flows/targets.ts';
import { offerNewVerdict, offerVerdict, submitFromChat } from '../flows/verdict.ts';
import { getShownVerdict } from '../rules/submissions.ts';
import type { TargetRequest } from '../rules/targets.ts';
import { MAX_DISPUTE_NOTE_LENGTH } from '../rules/wording.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { requireSubmission } from '../views/access.ts';
import {
  askAboutReservedAnswer,
  buildAnswerReply,
  isAnswerReserved,
  requireListedDesign,
} from '../views/answers.ts';
import { buildDetailsReply } from '../views/brief.ts';
import {
  ACCEPTED_DESIGN_FILES,
  buildDesignForm,
  findLatestSubmission,
  findOfferedDesign,
  getInitialFormText,
  rejectWithTypedText,
  type WriteArgs,
} from '../views/drafts.ts';
import { buildHintReply } from '../views/hints.ts';
import { buildHistoryReply } from '../views/history.ts';
import { buildNotationReply } from '../views/notation.ts';
import {
  buildPastedDesignReply,
  buildPastedDrawingReply,
  buildUnmatchedDesignReply,
  findPastedDesign,
  loadOwnDesign,
} from '../views/pasted-design.ts';
import { buildEnglishReply } from '../views/translation.ts';
import { buildDisputeForm } from '../views/verdict.ts';

export const designFileOption = z
  .string()
  .optional()
  .describe('The design as a file')
  .meta({ chat: 'file', accepts: ACCEPTED_DESIGN_FILES });

const submitInput = z.object({
  problem: z
    .string()
    .max(MAX_DESIGN_LENGTH)
    .optional()
    .describe('A problem or tutorial, such as payments or payments:follow-up (default: list them)')
    .meta({ hasAutocomplete: true, takesWholeInput: true }),
  file: designFileOption,
  design: z
    .string()
    .max(MAX_DESIGN_LENGTH)
    .optional()
    .describe('The design as text (default: show the problem)'),
});

export const submitSubcommand = defineSubcommand<DesignServices, typeof submitInput>({
  summary: 'Submit a design for a problem to the judge, which accepts it or shows a counterexample',
  assistantTool: {
    listOrder: 1,
    writesData: true,
    usageGuide:
      'Use it only for text or a file that the user wrote, and pass that unchanged. If you wrote or edited any of the design, use design_translate instead.',
  },
  private: true,
  policy: allowAll,
  input: submitInput,
  async run({ problem = '', design }, context) {
    const { request, pastedText } = parseProblemOption(problem);
    const typedText = design ?? pastedText;
    if (typedText === '' && !context.files.file?.length)
      return request.problem === ''
        ? recheckAndListProblems(context)
        : offerProblem(await refreshUnlockedTarget(request, context), context);
    try {
      if (request.problem === '')
        throw new UserError('Name the problem that this design is for, as in `/design submit payments`.');
      return await submitFromChat(request, (await readUpload(context)) ?? typedText, context);
    } catch (error) {
      return rejectWithTypedText(error, typedText);
    }
  },
});

/** Where a command is typed as text, the design follows the problem's name on new lines or in a code block. */
export function parseProblemOption(input: string): { request: TargetRequest; pastedText: string } {
  const nameLength = input.search(/\n|```|$/);
  const name = input.slice(0, Math.min(nameLength, 200)).trim();
  return { request: parseTargetName(name), pastedText: input.slice(nameLength).trim() };
}

/** Returns an uploaded drawing as it is, and an uploaded design on the lines that it has in its file. */
export async function readUpload({ files }: DesignContext): Promise<string | undefined> {
  const source = (await readTextAttachment(files.file, ACCEPTED_DESIGN_FILES))?.text;
  return source && !isDrawingRatherThanDesign(source)
    ? extractDesign(source, { keepsLineNumbers: true })
    : source;
}

const refreshButtonTarget = (args: ActionArgs<typeof judgeActions.brief>, context: DesignContext) =>
  refreshUnlockedTarget(toTarget(args), context);

/** Normalizes line endings, which differ between platforms. */
const normalizeLines = (source: string): string =>
  source
    .trim()
    .split(/[\r\n]/)
    .map((line) => line.trimEnd())
    .filter(Boolean)
    .join('\n');

async function handleDesignForm(
  interaction: ActionInteraction<WriteArgs>,
  context: DesignContext,
): Promise<Reply> {
  const { args } = interaction;
  const { store, learner, chatEvent } = context;
  const target = await refreshButtonTarget(args, context);
  const previous =
    args.submissionId === undefined
      ? undefined
      : await store.designSubmissions.get(learner.id, args.submissionId);
  // The button reaches this handler if its form could not open, because the draft was no longer in memory.
  if (chatEvent.kind !== 'submit')
    return privateReply(
      text('The design has been reloaded. Press the button to continue.'),
      buttons(
        args.listedPath === undefined
          ? await (args.source === 'draft' ? cacheDraftForm : cacheWriteForm)(target, previous, context)
          : (await revealListedDesignInChat(target.problem, args.listedPath, context)).button,
      ),
    );
  const typedText = getFormFieldValue(interaction, 'design');
  const upload = await readUpload(context);
  const isEmpty = typedText.trim() === '';
  if (upload === undefined && isEmpty)
    throw new UserError('The form was empty. Enter a design or upload a file.');
  const initialText =
    args.listedPath === undefined
      ? getInitialFormText(target, previous)
      : requireListedDesign(target.problem, args.listedPath).text;
  const untouchedTexts = [initialText, findFlawedDesign(target) ?? initialText];
  if (
    upload !== undefined &&
    !isEmpty &&
    hashDraftText(typedText) !== args.draftHash &&
    !untouchedTexts.map(normalizeLines).includes(normalizeLines(typedText))
  )
    throw new UserError(
      'You edited the design and also uploaded one. Clear the box, or submit without the file.',
    );
  return submitFromChat(
    target,
    upload ?? typedText,
    context,
    upload === undefined ? args.draftHash : undefined,
  );
}

export const judgeActionHandlers: ActionHandlers<typeof judgeActions, DesignServices> = {
  problems: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => recheckAndListProblems(context),
  },
  brief: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args, selectedValues: [problemId = args.problemId] }, context) {
      if (problemId === undefined) return recheckAndListProblems(context);
      return offerProblem(await refreshButtonTarget({ ...args, problemId }, context), context);
    },
  },
  summary: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => recheckAndOfferBrief(await refreshButtonTarget(args, context), context),
  },
  requirements: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => buildDetailsReply(await refreshButtonTarget(args, context)),
  },
  write: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_DESIGN_LENGTH,
    form({ args }, _services, user) {
      const draft = args.source === 'draft' && getFormDraft(user, getProblemDraftName(toTarget(args)));
      const formArgs = draft ? { ...args, draftHash: draft.hash } : args;
      if (!judgeActions.write.canFit(formArgs)) return undefined;
      const shown = draft || getFormDraft(user, judgeActions.write.id(args));
      return shown && buildDesignForm(formArgs, shown.text);
    },
    run: handleDesignForm,
  },
  flawed: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const target = await refreshButtonTarget(args, context);
      const design = await findOfferedDesign(target, context);
      if (!design) throw new UserError('That design is no longer available. Please open the problem again.');
      // It is an ordinary submission, but it leaves alone any draft that the learner has started since.
      return offerNewVerdict(await submitDesign(target, design, context), context);
    },
  },
  retry: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const submission = await requireSubmission(args.submissionId, context);
      const target = await refreshUnlockedTarget(submission, context);
      // The draft is left alone, because the learner may have edited it since.
      return offerNewVerdict(await submitDesign(target, submission.text, context), context);
    },
  },
  resize: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const submission = await requireSubmission(args.submissionId, context);
      const target = await refreshUnlockedTarget(submission, context);
      const { resizedDesign } = getShownVerdict(submission);
      if (!resizedDesign) throw new UserError('This verdict advises no sizes. Submit the design again.');
      // A translation stays one, and doesn't replace the learner's draft.
      const isTranslated = submission.origin === 'translated';
      const warning = isTranslated
        ? []
        : (await saveAsDraft(target, resizedDesign, context, hashDraftText(submission.text))).warning;
      const translatedFrom = isTranslated ? { ...submission.translation } : undefined;
      const result = await submitDesign(target, resizedDesign, context, { translatedFrom });
      return appendBlocks(await offerNewVerdict(result, context), warning);
    },
  },
  pasted: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      // Anyone can forge a button, so `authorId` only chooses the words of the refusal.
      const pasted = await loadOwnDesign(args.designId, context);
      if (pasted) return submitFromChat(toTarget(args), pasted, context);
      throw new UserError(
        args.authorId === context.learner.id
          ? 'That design is no longer available. Paste it again to submit it.'
          : 'That is someone else’s design. Use `/design submit` to submit your own.',
      );
    },
  },
  hint: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const target = await refreshButtonTarget(args, context);
      const editButton = await cacheDraftForm(target, await findLatestSubmission(target, context), context);
      return buildHintReply(target, args, editButton);
    },
  },
  answer: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const target = await refreshButtonTarget(args, context);
      if (target.answers.length === 0) throw new UserError('This problem has no listed design.');
      if (args.step !== 'confirmed' && (await isAnswerReserved(target.problem, context)))
        return askAboutReservedAnswer(judgeActions.answer.id({ ...toActionArgs(target), step: 'confirmed' }));
      await revealAnswer(target, context);
      return buildAnswerReply(target);
    },
  },
  history: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      buildHistoryReply(await refreshButtonTarget(args, context), args.beforeId, context),
  },
  submission: {
    policy: allowAll,
    ackMode: 'private',
    async run({ selectedValues: [value] }, context) {
      const submission = await requireSubmission(integerArg.catch(0).parse(value), context);
      return offerVerdict(submission, context, { showsText: true });
    },
  },
  explain: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const submission = await requireSubmission(args.submissionId, context);
      return buildEnglishReply(await refreshTarget(submission, context), submission.text, context);
    },
  },
  dispute: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_DISPUTE_NOTE_LENGTH,
    form: ({ args }) => buildDisputeForm(judgeActions.dispute.id(args)),
    async run(interaction, context) {
      await disputeSubmission(interaction.args.submissionId, getFormFieldValue(interaction, 'note'), context);
      return privateReply(
        text('Thank you. The submission is marked as disputed and saved for the operator.'),
      );
    },
  },
  notation: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ selectedValues: [title] }) => buildNotationReply(title),
  },
};

/** Offers to submit the design in a message to the judge. Returns `undefined` if there is none. */
export async function offerToUsePastedDesign(
  message: string,
  context: DesignContext,
): Promise<Reply | undefined> {
  if (isDrawingRatherThanDesign(message)) return buildPastedDrawingReply();
  const pasted = await findPastedDesign(message, context);
  if (!pasted) return undefined;
  if (pasted.problems.length === 0) return buildUnmatchedDesignReply();
  return buildPastedDesignReply(pasted, await saveDesign(pasted.text, context), context.learner.id);
}
