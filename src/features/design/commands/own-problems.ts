/** `/design problem`, its buttons and its form, and the web app's endpoints for the same. */

import { MAX_PROBLEM_CHARS } from '@quorum/judge/problem-text';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import {
  type ActionInteraction,
  allowAll,
  defineEndpoints,
  defineSubcommand,
  getFormFieldValue,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { hashDraftText } from '../../../bot/form-drafts.ts';
import { readTextAttachment } from '../../../chat/attachments.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { ownProblemActions } from '../actions.ts';
import type { OwnProblemsApi } from '../api.ts';
import {
  deleteOwnProblem,
  EDIT_CONFLICT_MESSAGE,
  offerByName,
  offerOwnProblem,
  offerTemplate,
  saveOwnProblem,
} from '../flows/own-problems.ts';
import { refreshOwnProblem } from '../flows/targets.ts';
import { MAX_SAVED_PROBLEM_LENGTH } from '../rules/own-problems.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { OWN_PROBLEMS_BUTTON } from '../views/buttons.ts';
import { rejectWithTypedText } from '../views/drafts.ts';
import {
  ACCEPTED_PROBLEM_FILES,
  auditOwnProblem,
  buildAuditReply,
  buildDeletionPrompt,
  buildFormatReply,
  buildProblemForm,
  type ComposeArgs,
  createProblemFileBlock,
  describeOwnProblem,
  getEditableText,
  listOwnProblems,
  listProblemTemplates,
} from '../views/own-problems.ts';

const readUpload = async ({ files }: DesignContext) =>
  (await readTextAttachment(files.file, ACCEPTED_PROBLEM_FILES))?.text;

const problemInput = z.object({
  problem: z
    .string()
    .max(MAX_PROBLEM_CHARS)
    .optional()
    .describe('The id of one of your problems, or “format” for the reference (default: list them)')
    .meta({ takesWholeInput: true }),
  file: z
    .string()
    .optional()
    .describe('A new problem, or new text for that one')
    .meta({ chat: 'file', accepts: ACCEPTED_PROBLEM_FILES }),
});

export const problemSubcommand = defineSubcommand<DesignServices, typeof problemInput>({
  summary: 'Write a problem of your own, so that the judge can check a design for any system',
  assistantTool: {
    listOrder: 3,
    writesData: true,
    usageGuide:
      'Use it to draft a problem from a prompt, a document or a repository. First pass “format” as the problem to read the reference. Pass a .problem file to save it, with an id to replace that problem’s text. Have the user check the rules, and then give the id to design_brief. An accepted design offers an audit of the problem.',
  },
  private: true,
  policy: allowAll,
  input: problemInput,
  async run({ problem = '' }, context) {
    // Where a command is typed as text, a problem may follow it. Its first line is never a single word.
    const [name = ''] = /^[\w-]+(?= *(?:$|[\r\n]|```))/.exec(problem) ?? [];
    const typedText = problem.slice(name.length).trim();
    try {
      const source = (await readUpload(context)) ?? typedText;
      if (source === '') return await offerByName(name, context);
      return offerOwnProblem(await saveOwnProblem(name || undefined, source, context), context);
    } catch (error) {
      return rejectWithTypedText(error, typedText);
    }
  },
});

async function handleProblemForm(
  interaction: ActionInteraction<ComposeArgs>,
  context: DesignContext,
): Promise<Reply> {
  const { problemId, templateId, openedHash } = interaction.args;
  // The button reaches this handler if its form could not open, because the text was no longer in memory.
  if (context.chatEvent.kind !== 'submit') {
    const { blocks } = await offerByName(problemId ?? templateId, context);
    return privateReply(text('The text has been reloaded. Press the button again to continue.'), ...blocks);
  }
  const typedText = getFormFieldValue(interaction, 'problem');
  const upload = await readUpload(context);
  const isEmpty = typedText.trim() === '';
  if (upload === undefined && isEmpty)
    throw new UserError('The form was empty. Enter a problem or upload a file.');
  if (upload !== undefined && !isEmpty && hashDraftText(typedText) !== openedHash)
    throw new UserError(
      'You edited the problem and also uploaded one. Clear the box, or save without the file.',
    );
  if (problemId !== undefined && upload === undefined) {
    const savedHash = hashDraftText(getEditableText((await refreshOwnProblem(problemId, context)).text));
    // A request that runs again after a crash finds its own text.
    if (savedHash !== openedHash && savedHash !== hashDraftText(typedText))
      throw new UserError(EDIT_CONFLICT_MESSAGE);
  }
  return offerOwnProblem(await saveOwnProblem(problemId, upload ?? typedText, context), context);
}

export const ownProblemActionHandlers: ActionHandlers<typeof ownProblemActions, DesignServices> = {
  own: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ args, selectedValues: [id = args.problemId] }, context) => offerByName(id, context),
  },
  compose: {
    policy: allowAll,
    ackMode: 'form',
    maxFieldLength: MAX_PROBLEM_CHARS,
    form: ({ args }, _services, user) => buildProblemForm(args, user),
    run: handleProblemForm,
  },
  template: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ selectedValues: [id = ''] }, context) => offerTemplate(id, context),
  },
  format: { policy: allowAll, ackMode: 'private', run: (_interaction, context) => buildFormatReply(context) },
  download: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      privateReply(createProblemFileBlock(await refreshOwnProblem(args.problemId, context))),
  },
  audit: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      buildAuditReply(await refreshOwnProblem(args.problemId, context), context),
  },
  delete: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const problem = await refreshOwnProblem(args.problemId, context);
      const button = { action: ownProblemActions.deleted.id(args), label: 'Delete problem' };
      return buildDeletionPrompt(problem, await offerConfirmation(button, context));
    },
  },
  deleted: {
    policy: allowAll,
    ackMode: 'private',
    requiresConfirmation: true,
    async run({ args }, context) {
      await deleteOwnProblem(args.problemId, context);
      return privateReply(text('The problem is deleted.'), buttons(OWN_PROBLEMS_BUTTON));
    },
  },
};

const idSchema = z.object({ id: z.string().max(200) });

export const ownProblemEndpoints = defineEndpoints<OwnProblemsApi, DesignServices>({
  'design/own-problems': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ problems: await listOwnProblems(context) }),
  },
  'design/own-problem': {
    input: idSchema,
    policy: allowAll,
    run: async ({ id }, context) => describeOwnProblem(await refreshOwnProblem(id, context), context),
  },
  'design/save-problem': {
    input: idSchema.partial().extend({ text: z.string().max(MAX_SAVED_PROBLEM_LENGTH) }),
    policy: allowAll,
    run: ({ id, text }, context) => saveOwnProblem(id, text, context),
  },
  'design/delete-problem': {
    input: idSchema,
    policy: allowAll,
    async run({ id }, context) {
      await deleteOwnProblem(id, context);
      return {};
    },
  },
  'design/audit-problem': {
    input: idSchema,
    policy: allowAll,
    run: async ({ id }, context) => auditOwnProblem(await refreshOwnProblem(id, context), context),
  },
  'design/templates': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ templates: await listProblemTemplates(context) }),
  },
});
