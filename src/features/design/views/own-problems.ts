/** Loads and presents the problems that a user wrote, for `/design problem` and the web app's endpoints. */

import { join } from 'node:path';
import { MAX_PROBLEM_CHARS, PROBLEM_TEMPLATE, type ProblemMessage } from '@quorum/judge/problem-text';
import { formatProblemAudit } from '@quorum/judge/report';
import { escapeMarkdown, formatCountWithNoun, truncateAtWord } from '@quorum/util';
import { kebabCase } from 'es-toolkit';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import { getFormDraft, hashDraftText } from '../../../bot/form-drafts.ts';
import type { FileConstraints } from '../../../chat/attachments.ts';
import {
  type Button,
  buttons,
  type ChatUser,
  code,
  type Form,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  type SelectOption,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { loadJudgedProblem } from '../../../content/problems/judged.ts';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import { projectRoot } from '../../../infra/content-loader.ts';
import { readTextFile } from '../../../lib/text-file.ts';
import { ownProblemActions } from '../actions.ts';
import type { OwnProblem, OwnProblemSummary, ProblemTemplate } from '../api.ts';
import { auditJob } from '../jobs.ts';
import {
  MAX_OWN_PROBLEMS,
  MAX_SAVED_PROBLEM_LENGTH,
  OWN_PROBLEM_EXPLANATION,
  OWN_PROBLEM_STATE_LABELS,
  removeRejectionWords,
  removeSpoilers,
  UNPROVEN_EXPLANATION,
} from '../rules/own-problems.ts';
import type { DesignViewContext, JudgeViewContext } from '../services.ts';
import type { StoredProblem } from '../store/own-problems.ts';
import {
  createAuditButton,
  createBriefButton,
  createManageButton,
  MAX_OPTION_LENGTH,
  OWN_PROBLEMS_BUTTON,
} from './buttons.ts';
import { buildJudgeText, buildOverflowBlocks, createFileBlock, MAX_INLINE_LENGTH } from './judging.ts';
import { createDesignFileBlock } from './verdict.ts';

const MAX_LISTED_MESSAGES = 8;
const MAX_MESSAGE_LENGTH = 400;

const NEW_BUTTON: Button = { action: ownProblemActions.compose.id(), label: 'New problem', style: 'primary' };
const FORMAT_BUTTON: Button = { action: ownProblemActions.format.id(), label: 'Problem format' };

export const createProblemFileBlock = (problem: Pick<OwnProblem, 'title' | 'text'>): MessageBlock =>
  // Platforms refuse an empty file.
  createFileBlock(
    `${kebabCase(problem.title.replace(/\W+/g, ' ').slice(0, 60)) || 'untitled'}.problem`,
    problem.text || '\n',
  );

/** Returns the text that the form opens with. One that is too long to be a problem is not worth keeping in memory. */
export const getEditableText = (problemText: string): string =>
  problemText.length > MAX_PROBLEM_CHARS ? '' : problemText;

const fitsInForm = (problemText: string, { channelRef }: DesignViewContext): boolean =>
  problemText.length < Math.min(PLATFORM_TRAITS[channelRef.platform].maxFieldLength, MAX_PROBLEM_CHARS);

const buildFileIfTooLong = (
  problem: Pick<OwnProblem, 'title' | 'text'>,
  context: DesignViewContext,
): MessageBlock[] =>
  fitsInForm(problem.text, context)
    ? []
    : [
        text('The text is too long for a form, so here it is as a file that you can edit and upload.'),
        createProblemFileBlock(problem),
      ];

function buildSelectBlocks(
  action: string,
  placeholder: string,
  problems: readonly { id: string; title: string }[],
): MessageBlock[] {
  const options = problems.map(
    ({ id, title }): SelectOption => ({
      value: id,
      label: truncateAtWord(title, MAX_OPTION_LENGTH),
      description: id,
    }),
  );
  return options.length > 0 ? [{ kind: 'select', action, placeholder, options }] : [];
}

export async function buildOwnProblemListReply(context: DesignViewContext): Promise<Reply> {
  const problems = await listOwnProblems(context);
  const lines = problems.map(
    ({ id, title, state }) => `- ${escapeMarkdown(title)} \`${id}\`: ${OWN_PROBLEM_STATE_LABELS[state]}`,
  );
  return privateReply(
    heading('Your problems'),
    text(
      'Describe any system’s operations, rules and load, and the judge checks designs for it. Write the problem in the form, or upload a `.problem` file there.',
    ),
    ...(lines.length > 0 ? [text(lines.join('\n'))] : []),
    footnote(`Only you can see your problems. You can keep up to ${MAX_OWN_PROBLEMS}.`),
    // An upgrade or linked accounts can leave more problems than a menu holds. The list has every ID.
    ...buildSelectBlocks(ownProblemActions.own.id(), 'Open a problem', problems.slice(0, MAX_OWN_PROBLEMS)),
    ...buildSelectBlocks(
      ownProblemActions.template.id(),
      'Start from a template',
      await listProblemTemplates(context),
    ),
    buttons(NEW_BUTTON, FORMAT_BUTTON),
  );
}

/** A message may quote anything from the text, so it goes in a code block, where nothing is markup. */
function buildMessageBlocks(noun: string, messages: readonly ProblemMessage[]): MessageBlock[] {
  if (messages.length === 0) return [];
  const lines = messages
    .slice(0, MAX_LISTED_MESSAGES)
    .map(
      ({ line, column, message }) =>
        `Line ${line}, column ${column}: ${truncateAtWord(message, MAX_MESSAGE_LENGTH)}`,
    );
  const omission = lines.length < messages.length ? ` (the first ${lines.length} are shown)` : '';
  return [text(`**${formatCountWithNoun(messages.length, noun)}**${omission}`), code(lines.join('\n'))];
}

export function buildOwnProblemReply(problem: OwnProblem, context: DesignViewContext): Reply {
  const { id, title, state, errors, warnings } = problem;
  const args = { problemId: id };
  const editButton = { action: ownProblemActions.compose.id(args), label: 'Edit problem' };
  const explanations = {
    invalid: 'Your text is saved, and you can submit designs once you have fixed it.',
    unproven: `${UNPROVEN_EXPLANATION} Submit one with \`/design submit ${id}\`.`,
    proven:
      'A design has been accepted for this text. To share the problem, download it and pass on its text.',
  };
  const firstButtons: Button[] =
    state === 'invalid'
      ? [{ ...editButton, style: 'primary' }]
      : [{ ...createBriefButton({ problem: id, followUp: 0 }, 'Solve it'), style: 'primary' }, editButton];
  return privateReply(
    heading(title),
    text(`**${OWN_PROBLEM_STATE_LABELS[state]}.** ${explanations[state]}`),
    ...buildMessageBlocks('error', errors),
    ...buildMessageBlocks('warning', warnings),
    ...buildFileIfTooLong(problem, context),
    footnote(`Its id is \`${id}\`. ${OWN_PROBLEM_EXPLANATION}`),
    buttons(
      ...firstButtons,
      ...(state === 'proven' ? [createAuditButton(id)] : []),
      FORMAT_BUTTON,
      { action: ownProblemActions.download.id(args), label: 'Download' },
      { action: ownProblemActions.delete.id(args), label: 'Delete' },
      OWN_PROBLEMS_BUTTON,
    ),
  );
}

/** @throws UserError if there is no such template. */
export async function requireTemplate(
  templateId: string,
  context: DesignViewContext,
): Promise<ProblemTemplate> {
  const template = (await listProblemTemplates(context)).find(({ id }) => id === templateId);
  if (!template)
    throw new UserError('There is no such problem or template. Use `/design problem` to list them.');
  return template;
}

/** Returns a template's text, shortened if need be, unless it still doesn't fit in a form. */
export const fitTemplateInForm = (
  { text }: ProblemTemplate,
  context: DesignViewContext,
): string | undefined => [text, removeRejectionWords(text)].find((one) => fitsInForm(one, context));

export function buildTemplateReply(template: ProblemTemplate, context: DesignViewContext): Reply {
  const action = ownProblemActions.compose.id({ templateId: template.id });
  const formText = fitTemplateInForm(template, context);
  return privateReply(
    heading(`Template: ${template.title}`),
    ...(formText ? [code(formText)] : buildFileIfTooLong(template, context)),
    buttons({ action, label: 'Edit a copy', style: 'primary' }, FORMAT_BUTTON),
  );
}

/** The reference has tables, which chat can't show, so it is a file. An assistant reads Markdown as it is. */
export function buildFormatReply({ channelRef }: DesignViewContext): Reply {
  const reference = readTextFile(join(projectRoot, 'docs/reference/problem-format.md'));
  if (PLATFORM_TRAITS[channelRef.platform].isReadByModel)
    return privateReply(code(reference, 'markdown'), buttons(NEW_BUTTON));
  const [, example = ''] = reference.split(/^```.*\n/m);
  return privateReply(
    heading('The problem format'),
    text('Here is an example. The file has the whole reference.'),
    code(example.trimEnd()),
    createFileBlock('problem-format.md', reference),
    buttons(NEW_BUTTON),
  );
}

export async function buildAuditReply(stored: StoredProblem, context: DesignViewContext): Promise<Reply> {
  const { audit, designText } = await auditOwnProblem(stored, context);
  const report = formatProblemAudit(audit);
  return privateReply(
    heading('Audit of your problem'),
    ...(report.length <= MAX_INLINE_LENGTH
      ? report.split('\n\n').map(buildJudgeText)
      : buildOverflowBlocks('audit.md', report)),
    footnote('The line numbers refer to your latest accepted design, which is attached.'),
    createDesignFileBlock(designText),
    buttons(createManageButton(stored.id)),
  );
}

export const ACCEPTED_PROBLEM_FILES: FileConstraints = {
  endings: ['.problem', '.txt', '.md'],
  largest: MAX_SAVED_PROBLEM_LENGTH,
};

export type ComposeArgs = ActionArgs<typeof ownProblemActions.compose>;

export function buildProblemForm({ problemId, templateId }: ComposeArgs, user: ChatUser): Form | undefined {
  const { compose } = ownProblemActions;
  const args = { problemId, templateId };
  if (!compose.canFit(args)) return undefined;
  const value = problemId || templateId ? getFormDraft(user, compose.id(args))?.text : PROBLEM_TEMPLATE;
  if (value === undefined) return undefined;
  return {
    action: compose.id({ ...args, openedHash: hashDraftText(value) }),
    title: problemId ? 'Edit your problem' : 'New problem',
    about: 'Describe the operations, rules and load. Your text is saved even if it has errors.',
    submit: 'Save',
    fields: [
      { kind: 'paragraph', name: 'problem', label: 'Problem', maxLength: MAX_PROBLEM_CHARS, value },
      { kind: 'file', name: 'file', label: 'Or upload a file', accepts: ACCEPTED_PROBLEM_FILES },
    ],
  };
}

/** Words one of the learner's problems as an interview question, given its ID or title. The title is the first line. */
export async function findOwnProblemStatement(
  name: string,
  { store, learner }: Pick<JudgeViewContext, 'store' | 'learner'>,
): Promise<string | undefined> {
  const match = (await store.ownProblems.list(learner.id)).find(({ id, title }) =>
    [id, title.toLowerCase()].includes(name.toLowerCase()),
  );
  if (!match) return undefined;
  const brief = (await store.ownProblems.get(match.id))?.reading.problem?.summaries[0]?.brief;
  const operations = Object.values(brief?.operations ?? {}).map(({ description }) => description);
  return [match.title, ...operations, ...(brief?.always ?? []), ...(brief?.load ?? [])]
    .filter(Boolean)
    .join('\n- ');
}

async function summarizeProblem(
  stored: Pick<StoredProblem, 'id' | 'learner' | 'version' | 'title' | 'isValid' | 'at'>,
  { store }: JudgeViewContext,
): Promise<OwnProblemSummary> {
  const { id, title, isValid, at } = stored;
  const isProven = (await store.ownProblems.findProof(stored)) !== undefined;
  return { id, title, state: !isValid ? 'invalid' : isProven ? 'proven' : 'unproven', updatedAt: at };
}

export async function describeOwnProblem(
  stored: StoredProblem,
  context: JudgeViewContext,
): Promise<OwnProblem> {
  const { errors, warnings } = stored.reading;
  return { ...(await summarizeProblem(stored, context)), text: stored.text, errors, warnings };
}

export async function listOwnProblems(context: JudgeViewContext): Promise<OwnProblemSummary[]> {
  const summaries = [];
  for (const stored of await context.store.ownProblems.list(context.learner.id))
    summaries.push(await summarizeProblem(stored, context));
  return summaries;
}

/** @throws UserError if the problem is unproven, or InvalidInputError if the pool is too busy. */
export async function auditOwnProblem(stored: StoredProblem, context: JudgeViewContext) {
  const { id } = stored;
  const designText = stored.isValid ? await context.store.ownProblems.findProof(stored) : undefined;
  if (designText === undefined)
    throw new UserError(
      `That problem is unproven. First get a design accepted for its current text with \`/design submit ${id}\`.`,
    );
  const input = { problem: id, followUp: 0, problemText: stored.text, text: designText };
  return { audit: await context.workers.run(auditJob, input), designText };
}

/** Lists the built-in text problems, except one that the learner is being interviewed on. */
export async function listProblemTemplates({ store, learner }: JudgeViewContext): Promise<ProblemTemplate[]> {
  const interview = await store.interviews.findActive(learner.id);
  const templates = [];
  for (const { id, title } of await listJudgedTitles()) {
    const text = (await loadJudgedProblem(id))?.text;
    if (text !== undefined && id !== interview?.state.problem)
      templates.push({ id, title, text: removeSpoilers(text) });
  }
  return templates;
}

export const buildDeletionPrompt = ({ id, title }: StoredProblem, confirmButton: Button): Reply =>
  privateReply(
    text(`Delete **${escapeMarkdown(title)}**, with your designs for it? This can’t be undone.`),
    buttons(confirmButton, { ...createManageButton(id), label: 'Keep it' }),
  );
