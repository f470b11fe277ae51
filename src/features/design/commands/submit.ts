/** `/design submit`, its buttons and its forms. `judge-replies.ts` has the replies. */

import { extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { formatThousands, InvalidInputError } from '@quorum/util';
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
import { getFormDraft, hashDraftText, saveChatDraftOrWarn } from '../../../bot/form-drafts.ts';
import { type FileConstraints, readTextAttachment } from '../../../chat/attachments.ts';
import {
  appendBlocks,
  buttons,
  code,
  type Form,
  type MessageBlock,
  privateReply,
  type Reply,
  type SelectOption,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import {
  findFlawedDesign,
  listJudgedTitles,
  parseTargetName,
} from '../../../content/problems/judged-targets.ts';
import { CHAT_DRAWING_FILES, looksLikeDrawing } from '../../../drawings/formats.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import { judgeActions } from '../actions.ts';
import type { JudgeTarget } from '../api.ts';
import { formatFollowUp, getShownVerdict, MAX_DISPUTE_NOTE_LENGTH } from '../browser.ts';
import { attackSubmission } from '../judge/attack.ts';
import {
  createDraftButton,
  createWriteButton,
  findOfferedDesign,
  getInitialFormText,
  importDrawingIntoDraft,
} from '../judge/drafts.ts';
import { requireListedDesign, revealListedDesignInChat } from '../judge/listed-designs.ts';
import {
  disputeSubmission,
  refreshUnlockedTarget,
  requireSubmission,
  submitDesign,
} from '../judge/submissions.ts';
import type { TargetRequest } from '../judge/targets.ts';
import { buildNotationReply } from '../notation-help.ts';
import { loadOwnDesign } from '../saved-designs.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import {
  buildAnswerReply,
  buildBriefReply,
  buildDetailsReply,
  buildHintReply,
  buildHistoryReply,
  buildOpeningReply,
  buildProblemListReply,
  buildSubmissionReply,
} from './judge-replies.ts';

const ACCEPTED_DESIGN_FILES: FileConstraints = {
  ...CHAT_DRAWING_FILES,
  endings: ['.design', ...CHAT_DRAWING_FILES.endings],
};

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
        ? buildProblemListReply(context)
        : buildOpeningReply(await refreshUnlockedTarget(request, context), context);
    try {
      if (request.problem === '')
        throw new UserError('Name the problem that this design is for, as in `/design submit payments`.');
      return await judgeAndReply(request, (await readUpload(context)) ?? typedText, context);
    } catch (error) {
      return rejectWithTypedText(error, typedText);
    }
  },
});

/** Chat clients discard a command once it is sent, so a rejection returns the only copy. Other errors are rethrown. */
export function rejectWithTypedText(error: unknown, typedText: string): Reply {
  if (typedText === '' || !(error instanceof UserError || error instanceof InvalidInputError)) throw error;
  return { ...privateReply(text(error.message), text('You wrote:'), code(typedText)), isRejection: true };
}

/** Where a command is typed as text, the design follows the problem's name on new lines or in a code block. */
export function parseProblemOption(input: string): { request: TargetRequest; pastedText: string } {
  const nameLength = input.search(/\n|```|$/);
  const name = input.slice(0, Math.min(nameLength, 200)).trim();
  return { request: parseTargetName(name), pastedText: input.slice(nameLength).trim() };
}

/** Returns an uploaded drawing as it is, and an uploaded design on the lines that it has in its file. */
export async function readUpload({ files }: DesignContext): Promise<string | undefined> {
  const source = (await readTextAttachment(files.file, ACCEPTED_DESIGN_FILES))?.text;
  return source && !looksLikeDrawing(source) ? extractDesign(source, { keepsLineNumbers: true }) : source;
}

/** Takes a design out of its code block, saves it as the learner's draft, and returns it with any warning. */
export async function saveAsDraft(
  target: JudgeTarget,
  source: string,
  context: DesignContext,
  openedHash?: string,
): Promise<{ designText: string; warning: MessageBlock[] }> {
  if (looksLikeDrawing(source))
    throw new UserError(
      'That is a drawing. Import it with `/design submit`, and add its tables and flows first.',
    );
  const designText = extractDesign(source);
  if (designText.length > MAX_DESIGN_LENGTH)
    throw new UserError(`A design can have at most ${formatThousands(MAX_DESIGN_LENGTH)} characters.`);
  const warning = await saveChatDraftOrWarn(getProblemDraftName(target), designText, openedHash, context);
  return { designText, warning };
}

async function judgeAndReply(
  request: TargetRequest,
  source: string,
  context: DesignContext,
  openedHash?: string,
): Promise<Reply> {
  const target = await refreshUnlockedTarget(request, context);
  if (looksLikeDrawing(source)) return importDrawingIntoDraft(target, source, context);
  const { designText, warning } = await saveAsDraft(target, source, context, openedHash);
  return appendBlocks(
    await replyWithVerdict(await submitDesign(target, designText, context), context),
    warning,
  );
}

export async function replyWithVerdict(
  { submission, reward }: Awaited<ReturnType<typeof submitDesign>>,
  context: DesignContext,
): Promise<Reply> {
  const offersAttack =
    !PLATFORM_TRAITS[context.channelRef.platform].isReadByModel &&
    (await attackSubmission(submission, [], context)) !== undefined;
  return buildSubmissionReply(submission, context, { reward, offersAttack });
}

export async function completeJudgedProblem(query: string): Promise<SelectOption[]> {
  const matchingIds = getProblemCatalog()
    .search(query)
    .map(({ id }) => id);
  return (await listJudgedTitles())
    .filter(
      ({ id, title }) =>
        matchingIds.includes(id) || `${id} ${title}`.toLowerCase().includes(query.toLowerCase()),
    )
    .map(({ id, title }) => ({ value: id, label: title }));
}

export const toTarget = ({ problemId = '', part }: ActionArgs<typeof judgeActions.brief>): JudgeTarget => ({
  problem: problemId,
  followUp: part ? Number(/\d+$/.exec(part) ?? 1) : 0,
});

const resolveTarget = (args: ActionArgs<typeof judgeActions.brief>, context: DesignContext) =>
  refreshUnlockedTarget(toTarget(args), context);

type WriteArgs = ActionArgs<typeof judgeActions.write>;

const buildDesignForm = (args: WriteArgs, draft: string): Form => ({
  action: judgeActions.write.id(args),
  title: 'Submit a design',
  about: `Your design for \`${args.problemId}\`${args.part ? ` (${formatFollowUp(toTarget(args).followUp)})` : ''}. Declare components and tables, and indent each flow’s statements below its \`on\` line.`,
  submit: 'Submit',
  fields: [
    { kind: 'paragraph', name: 'design', label: 'Design', maxLength: MAX_DESIGN_LENGTH, value: draft },
    { kind: 'file', name: 'file', label: 'Or upload a file or a drawing', accepts: ACCEPTED_DESIGN_FILES },
  ],
});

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
  const target = await resolveTarget(args, context);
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
          ? await (args.source === 'draft' ? createDraftButton : createWriteButton)(target, previous, context)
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
  return judgeAndReply(
    target,
    upload ?? typedText,
    context,
    upload === undefined ? args.draftHash : undefined,
  );
}

const buildDisputeForm = (action: string): Form => ({
  action,
  title: 'Dispute the verdict',
  about:
    'The person who runs this bot will see your design, its verdict and your note. The verdict stays as it is.',
  submit: 'Dispute',
  fields: [
    {
      kind: 'paragraph',
      name: 'note',
      label: 'Why is the verdict wrong?',
      maxLength: MAX_DISPUTE_NOTE_LENGTH,
    },
  ],
});

export const judgeActionHandlers: ActionHandlers<typeof judgeActions, DesignServices> = {
  problems: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => buildProblemListReply(context),
  },
  brief: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args, selectedValues: [problemId = args.problemId] }, context) {
      if (problemId === undefined) return buildProblemListReply(context);
      return buildOpeningReply(await resolveTarget({ ...args, problemId }, context), context);
    },
  },
  summary: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => buildBriefReply(await resolveTarget(args, context), context),
  },
  requirements: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) => buildDetailsReply(await resolveTarget(args, context)),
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
      const target = await resolveTarget(args, context);
      const design = await findOfferedDesign(target, context);
      if (!design) throw new UserError('That design is no longer available. Please open the problem again.');
      // It is an ordinary submission, but it leaves alone any draft that the learner has started since.
      return replyWithVerdict(await submitDesign(target, design, context), context);
    },
  },
  retry: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const submission = await requireSubmission(args.submissionId, context);
      const target = await refreshUnlockedTarget(submission, context);
      // The draft is left alone, because the learner may have edited it since.
      return replyWithVerdict(await submitDesign(target, submission.text, context), context);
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
      const result = await submitDesign(target, resizedDesign, context, { isTranslated });
      return appendBlocks(await replyWithVerdict(result, context), warning);
    },
  },
  pasted: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      // Anyone can forge a button, so `authorId` only chooses the words of the refusal.
      const pasted = await loadOwnDesign(args.designId, context);
      if (pasted) return judgeAndReply(toTarget(args), pasted, context);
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
    run: async ({ args }, context) => buildHintReply(await resolveTarget(args, context), args, context),
  },
  answer: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      buildAnswerReply(await resolveTarget(args, context), args.step === 'confirmed', context),
  },
  history: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      buildHistoryReply(await resolveTarget(args, context), args.beforeId, context),
  },
  submission: {
    policy: allowAll,
    ackMode: 'private',
    async run({ selectedValues: [value] }, context) {
      const submission = await requireSubmission(integerArg.catch(0).parse(value), context);
      return buildSubmissionReply(submission, context, { showsText: true });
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
