/** Forms for typing or uploading a design, and the code that reads their submissions. */

import { requireDefined } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { describeAcceptedFiles, readTextAttachment } from '../../../chat/attachments.ts';
import {
  buttons,
  type Form,
  type FormField,
  type Platform,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { STARTER_DESIGN_TEXT } from '../../../design/text/help-topics.ts';
import { looksLikeDrawing } from '../../../design/text/import/formats.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import { designActions } from '../actions.ts';
import { createDesignRunConfig, saveDesign } from '../design-cache.ts';
import { type ExtractedDesign, extractDesignJob, reviewDesignJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';
import { DESIGN_FIELD_NAMES, splitDesignAcrossFields } from './form-fields.ts';
import { buildImportReply } from './rejected-designs.ts';
import {
  ACCEPTED_SANDBOX_FILES,
  findDesignById,
  replaceDesign,
  resolveRequestedDesign,
} from './resolve-design.ts';

const SANDBOX_FILE_FIELD: FormField = {
  kind: 'file',
  name: 'file',
  label: 'Or upload a file or drawing',
  accepts: ACCEPTED_SANDBOX_FILES,
};

/** What to do with a submitted design. Each value is the name of the matching button action. */
const FOLLOW_UP_OPTIONS = [
  { value: 'open', label: 'Run the simulation' },
  { value: 'check', label: 'Review the design' },
  { value: 'limit', label: 'Find maximum throughput' },
] as const;
export type DesignFollowUpAction = (typeof FOLLOW_UP_OPTIONS)[number]['value'];

type DesignEditArgs = ActionArgs<typeof designActions.change>;

/** Returns the text that the form opened with. */
async function loadPrefilledText(
  { designId, view }: DesignEditArgs,
  savedText: string,
  { workers }: DesignContext,
): Promise<string> {
  if (designId === undefined) return STARTER_DESIGN_TEXT;
  return view === 'interpreted' ? (await workers.run(reviewDesignJob, savedText)).interpretedText : savedText;
}

/** The form starts from the text of the saved design that `args` names, or from a working example without one. */
export function buildDesignEditForm(
  platform: Platform,
  args: DesignEditArgs,
  prefilled = STARTER_DESIGN_TEXT,
): Form {
  const parts = splitDesignAcrossFields(prefilled, platform);
  return {
    action: designActions.change.id(args),
    title: 'Design editor',
    ...(parts === undefined && {
      about: `This design has ${prefilled.length.toLocaleString('en-US')} characters, which is too long for this form. Download it with *View as text*, edit the file and upload it here.`,
    }),
    submit: 'Submit',
    fields: [
      ...DESIGN_FIELD_NAMES.slice(0, parts?.length ?? 1).map(
        (name, i): FormField => ({
          kind: 'paragraph',
          name,
          label: i === 0 ? 'Components, calls and SLOs (one per line)' : `Continued (part ${i + 1})`,
          ...(i === 0 && { hint: 'You can also paste a Mermaid diagram' }),
          maxLength: MAX_DESIGN_TEXT_LENGTH,
          ...(parts?.[i] && { value: parts[i] }),
        }),
      ),
      SANDBOX_FILE_FIELD,
      {
        kind: 'one',
        name: 'next',
        label: 'Action',
        options: FOLLOW_UP_OPTIONS,
        value: ['open'],
        required: true,
      },
    ],
  };
}

/**
 * Returns the submitted design and what to do with it. If the user both typed a design and uploaded one, it
 * returns a reply that asks which to use. For a drawing, the reply asks to confirm the import.
 */
export async function readDesignEditForm(
  interaction: ActionInteraction<DesignEditArgs>,
  context: DesignContext,
): Promise<
  | { readonly runConfig: DesignRunConfig; readonly next: DesignFollowUpAction }
  | { readonly questionReply: Reply }
> {
  const next =
    FOLLOW_UP_OPTIONS.find(({ value }) => value === getFormFieldValue(interaction, 'next'))?.value ?? 'open';
  const typedText = DESIGN_FIELD_NAMES.map((name) => getFormFieldValue(interaction, name))
    .join('\n')
    .trim();
  const hasUpload = Boolean(context.files.file?.length);
  if (!hasUpload && typedText === '')
    throw new UserError(
      `The form was empty. Enter a design or upload a file (${describeAcceptedFiles(ACCEPTED_SANDBOX_FILES)}).`,
    );
  const previous =
    (await findDesignById(interaction.args.designId ?? '', context)) ?? createDesignRunConfig('');
  const { text: designText, mapping } = await readSubmittedDesign(typedText, context);
  const hasBoth =
    hasUpload &&
    typedText !== '' &&
    normalizeLines(typedText) !==
      normalizeLines(await loadPrefilledText(interaction.args, previous.text, context));
  const runConfig = await replaceDesign(previous, designText, context);
  if (!hasBoth)
    return mapping
      ? { questionReply: await buildImportReply({ runConfig, mapping }, context) }
      : { runConfig, next };
  const typedId = await saveDesign(await replaceDesign(previous, typedText, context), context);
  const useText = { action: designActions[next].id({ designId: typedId }), label: 'Use the text' };
  if (mapping) {
    const { blocks } = await buildImportReply({ runConfig, mapping }, context);
    return {
      questionReply: privateReply(
        ...blocks,
        text('The design that you entered is saved too.'),
        buttons(useText),
      ),
    };
  }
  const uploadedId = await saveDesign(runConfig, context);
  return {
    questionReply: privateReply(
      text('You entered a design and also uploaded one. Both are saved. Which one do you want to use?'),
      buttons({ action: designActions[next].id({ designId: uploadedId }), label: 'Use the file' }, useText),
    ),
  };
}

/** Reads the upload, or else the typed text, which stays as it was typed unless it is a drawing. */
async function readSubmittedDesign(
  typedText: string,
  { files, workers }: DesignContext,
): Promise<ExtractedDesign> {
  const upload = await readTextAttachment(files.file, ACCEPTED_SANDBOX_FILES);
  if (upload) return workers.run(extractDesignJob, upload.text);
  return looksLikeDrawing(typedText) ? workers.run(extractDesignJob, typedText) : { text: typedText };
}

/** Normalizes line endings, which differ between platforms. */
export const normalizeLines = (source: string): string =>
  source
    .trim()
    .split(/[\r\n]/)
    .map((line) => line.trimEnd())
    .filter(Boolean)
    .join('\n');

/** Asks for the design to compare with the given one. */
export const buildDesignCompareForm = (id: string): Form => ({
  action: designActions.against.id({ designId: id }),
  title: 'Compare designs',
  about: 'Both designs receive the same traffic.',
  submit: 'Compare',
  fields: [
    {
      kind: 'paragraph',
      name: 'design',
      label: 'Design to compare with',
      hint: 'Changed settings (seats: 20 connections), a library problem, a design ID or a full design',
      maxLength: MAX_DESIGN_TEXT_LENGTH,
    },
    SANDBOX_FILE_FIELD,
  ],
});

/**
 * Reads the design to compare against. An empty form is rejected because it would compare a design with
 * itself.
 */
export async function readDesignCompareForm(
  interaction: ActionInteraction,
  context: DesignContext,
): Promise<DesignRunConfig> {
  const design = getFormFieldValue(interaction, 'design').trim();
  if (design === '' && !context.files.file?.length)
    throw new UserError(
      `Enter a design to compare with, or upload a file (${describeAcceptedFiles(ACCEPTED_SANDBOX_FILES)}).`,
    );
  return requireDefined(await resolveRequestedDesign({ design }, context), 'the design to compare against');
}

/** Offers a form to a user who has no design yet. On Slack, only forms can carry files. */
export const buildNoDesignReply = (): Reply =>
  privateReply(
    text(
      'You haven’t run a design yet. Paste one after the command, choose one from `/design library`, or create your own.',
    ),
    buttons(
      { action: designActions.change.id(), label: 'Write or upload a design', style: 'primary' },
      { action: designActions.help.id(), label: 'Notation help' },
    ),
  );
