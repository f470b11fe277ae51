/** Keeps the text of a design that was rejected or still has to be confirmed, because chat clients discard what the user typed. */

import { InvalidInputError } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import { designActions } from '../actions.ts';
import { saveDesign } from '../design-cache.ts';
import { correctDesignJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';
import { splitDesignAcrossFields } from './form-fields.ts';

/** An error about one design, whose text the reply offers for editing. */
export class RejectedDesignError extends UserError {
  readonly runConfig: DesignRunConfig;

  constructor(runConfig: DesignRunConfig, message: string) {
    super(message);
    this.runConfig = runConfig;
  }
}

/** Stops a command whose design is a drawing, because its author has to check the import before anything runs. */
export class UnconfirmedDrawingError extends UserError {
  readonly runConfig: DesignRunConfig;
  readonly mapping: readonly string[];

  constructor(runConfig: DesignRunConfig, mapping: readonly string[]) {
    super('Import this drawing with `/design run` first.');
    this.runConfig = runConfig;
    this.mapping = mapping;
  }
}

/** Returns the result of `work`, and attributes any invalid input that it reports to the given design. */
export async function attributeErrorsToDesign<T>(
  runConfig: DesignRunConfig,
  work: () => T | Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof InvalidInputError ? new RejectedDesignError(runConfig, error.message) : error;
  }
}

/**
 * Returns the result of `buildReply`. If a design is rejected, it explains why and offers its text for editing. If it
 * is a drawing, it lists the import for confirmation.
 */
export async function offerEditOnDesignError(
  context: DesignContext,
  buildReply: () => Promise<Reply>,
): Promise<Reply> {
  try {
    return await buildReply();
  } catch (error) {
    if (error instanceof UnconfirmedDrawingError) return buildImportReply(error, context);
    if (!(error instanceof RejectedDesignError)) throw error;
    return { ...(await buildRejectionReply(error, context)), isRejection: true };
  }
}

/** A longer mapping is sent as a file, so that the reply fits in one Discord message. */
const MAX_INLINE_MAPPING_LENGTH = 3000;

/** Saves an imported drawing and lists how it was read, with buttons to run or correct it. */
export async function buildImportReply(
  { runConfig, mapping }: Pick<UnconfirmedDrawingError, 'runConfig' | 'mapping'>,
  context: DesignContext,
): Promise<Reply> {
  const designId = await saveDesign(runConfig, context, { isCurrent: true });
  const list = mapping.map((line) => `• ${line}`).join('\n');
  return privateReply(
    heading('Check the import'),
    text('Each box became a component and each arrow a call. Nothing has run yet.'),
    list.length <= MAX_INLINE_MAPPING_LENGTH ? text(list) : createTextFileBlock('import.txt', 'Import', list),
    footnote(
      `Press *Correct import* to change a type, remove an arrow that is only a response, or set the load, as in \`Users: client, 500/s\`. Run it later with \`/design run ${designId}\`.`,
    ),
    buttons(
      { action: designActions.open.id({ designId }), label: 'Confirm and run', style: 'primary' },
      { action: designActions.change.id({ designId }), label: 'Correct import' },
      { action: designActions.text.id({ designId }), label: 'View as text' },
    ),
  );
}

/** Discord commands cannot contain line breaks, so a pasted multiline design arrives as one line. */
const COLLAPSED_LINES_PATTERN = /^[^\n;:]*:[^\n;:]*:[^\n;]*$/;
const COLLAPSED_LINES_HINT =
  'The whole design is on one line. Press *Edit design* and put each statement on its own line, or separate the statements with `;`.';

async function buildRejectionReply(
  { runConfig, message }: RejectedDesignError,
  context: DesignContext,
): Promise<Reply> {
  const canBeSaved = runConfig.text.length <= MAX_DESIGN_TEXT_LENGTH;
  const designId = canBeSaved ? await saveDesign(runConfig, context, { isCurrent: true }) : undefined;
  const fitsInForm =
    canBeSaved && splitDesignAcrossFields(runConfig.text, context.channelRef.platform) !== undefined;
  return privateReply(
    text(COLLAPSED_LINES_PATTERN.test(runConfig.text) ? `${message}\n${COLLAPSED_LINES_HINT}` : message),
    ...(fitsInForm ? [] : buildOversizedDesignBlocks(runConfig.text)),
    buttons(
      ...(designId === undefined
        ? []
        : createCorrectionButtons(designId, await countCorrections(runConfig, context), 'open')),
      fitsInForm
        ? { action: designActions.change.id({ designId }), label: 'Edit design', style: 'primary' }
        : { action: designActions.change.id(), label: 'Upload a design', style: 'primary' },
      { action: designActions.help.id(), label: 'Notation help' },
    ),
  );
}

/** A text that takes too long to read has none, and must still be offered for editing. */
async function countCorrections({ text }: DesignRunConfig, { workers }: DesignContext): Promise<number> {
  try {
    return (await workers.run(correctDesignJob, text))?.count ?? 0;
  } catch (error) {
    if (error instanceof InvalidInputError) return 0;
    throw error;
  }
}

/** Returns a button that applies the parser's corrected lines, or nothing if it suggested none. */
export function createCorrectionButtons(
  designId: string,
  count: number,
  next: ActionArgs<typeof designActions.correct>['next'],
): Button[] {
  if (count === 0) return [];
  const label = count === 1 ? 'Apply correction' : `Apply ${count} corrections`;
  return [{ action: designActions.correct.id({ designId, next }), label, style: 'primary' }];
}

export const buildOversizedDesignBlocks = (designText: string): MessageBlock[] => [
  text('Your design is too long for a form, so here it is as a file that you can edit and upload.'),
  createTextFileBlock('design.txt', 'Design text', designText),
];

export const createTextFileBlock = (name: string, title: string, source: string): MessageBlock => ({
  kind: 'file',
  name,
  title,
  bytes: new TextEncoder().encode(source),
});
