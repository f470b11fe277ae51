/** Keeps the text of a design that was rejected, because chat clients discard what the user typed. */

import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import {
  type Button,
  buttons,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import { InvalidInputError } from '../../../lib/errors.ts';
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

/** Returns the result of `buildReply`. If a design is rejected, it explains why and offers its text for editing. */
export async function offerEditOnDesignError(
  context: DesignContext,
  buildReply: () => Promise<Reply>,
): Promise<Reply> {
  try {
    return await buildReply();
  } catch (error) {
    if (!(error instanceof RejectedDesignError)) throw error;
    return { ...(await buildRejectionReply(error, context)), isRejection: true };
  }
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
    ...(fitsInForm
      ? []
      : [
          text('Your design is too long for a form, so here it is as a file that you can edit and upload.'),
          createTextFileBlock('design.txt', 'Design text', runConfig.text),
        ]),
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

export const createTextFileBlock = (name: string, title: string, source: string): MessageBlock => ({
  kind: 'file',
  name,
  title,
  bytes: new TextEncoder().encode(source),
});
