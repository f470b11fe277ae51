/** Finds the drawing of a sketch or an interview, and saves one that was sent in chat on its sender's whiteboard. */

import { randomUUID } from 'node:crypto';
import { compact } from 'es-toolkit';
import { hasDrawing } from '../../../drawings/recognize.ts';
import { EMPTY_WHITEBOARD, getInterviewDraftName, getSketchDraftName } from '../../../lib/drafts.ts';
import {
  type Drawing,
  describeDrawing,
  getDrawing,
  isDrawingEmpty,
  mergeDrawings,
} from '../../../lib/drawing.ts';
import { readDrawingJob } from '../jobs.ts';
import { isInterviewOver } from '../rules/design.ts';
import type { InterviewContext, InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { replaceImportedDrawing } from './revise-drawing.ts';

/** A model gets the text again on every turn. This is enough for about 40 boxes and 80 labeled arrows. */
const MAX_MODEL_TEXT_LENGTH = 6000;

/** Without a learner, it stands for everyone who can read the interview's thread. */
type Viewer = Pick<InterviewViewContext, 'store'> & Partial<Pick<InterviewViewContext, 'learner'>>;

export async function loadDraftDrawing(
  learner: number,
  draftName: string,
  { store }: Viewer,
): Promise<Drawing> {
  const [newest] = await store.drafts.listVersions(learner, draftName);
  return getDrawing(newest?.whiteboard);
}

/**
 * Returns the candidate's drawing, live or as it was at the end, and their messages with files that weren't read. What
 * reached their draft after the end, as from a browser that was offline, is shown only to them.
 */
export async function loadInterviewDrawing({ id, learner, state }: InterviewRecord, viewer: Viewer) {
  const { final, attachments = [] } = await viewer.store.interviews.getDrawingRecord(id);
  const readsDraft = !isInterviewOver(state) || viewer.learner?.id === learner;
  return {
    drawing: readsDraft
      ? mergeDrawings(getDrawing(final), await loadDraftDrawing(learner, getInterviewDraftName(id), viewer))
      : getDrawing(final),
    attachmentCount: attachments.length,
    attachmentUrls: attachments.flatMap(({ url }) => url ?? []),
  };
}

export const formatDrawingForModel = (drawing: Drawing): string | undefined =>
  describeDrawing(drawing, MAX_MODEL_TEXT_LENGTH) || undefined;

/** Returns the fields of a model's report that `INTERVIEWER_INSTRUCTIONS` explains. Send them only as JSON. */
export async function describeDrawingForModel(record: InterviewRecord, viewer: Viewer) {
  const { drawing, attachmentCount } = await loadInterviewDrawing(record, viewer);
  return {
    drawing: formatDrawingForModel(drawing),
    unseenAttachments: attachmentCount || undefined,
  };
}

/**
 * Applies `replaceImportedDrawing` to a draft, whose text stays, and returns its result. Call it in a transaction.
 *
 * @throws InvalidInputError if the whiteboard or the account is full.
 */
export async function importIntoDraft(
  name: string,
  previous: Drawing,
  received: Drawing,
  { store, learner, now }: InterviewContext,
) {
  const [newest] = await store.drafts.listVersions(learner.id, name);
  const result = replaceImportedDrawing(getDrawing(newest?.whiteboard), previous, received);
  const whiteboard = { ...(newest?.whiteboard ?? EMPTY_WHITEBOARD), ...result.drawing };
  await store.drafts.save(
    learner.id,
    { name, version: randomUUID(), replaces: compact([newest?.version]), text: newest?.text, whiteboard },
    Math.max(now(), (newest?.savedAt ?? 0) + 1),
  );
  return result;
}

/**
 * Puts the diagram in a sketch's notes on its whiteboard, in place of the one that the notes had before.
 *
 * @returns The whole drawing and any `notice` about what was left out, or undefined if the notes have no diagram.
 * @throws InvalidInputError if the diagram can't be read, or there is no room for it.
 */
export async function importSketchNotes(problemId: string, notes: string, context: InterviewContext) {
  const { store, workers, learner } = context;
  const name = getSketchDraftName(problemId);
  // A sketch has no record until it is finished, so a second draft remembers which parts came from the notes.
  const importedName = `${name}/imported`;
  const read = hasDrawing(notes) ? await workers.run(readDrawingJob, notes) : undefined;
  return store.transaction(async () => {
    const previous = await loadDraftDrawing(learner.id, importedName, context);
    if (!read && isDrawingEmpty(previous)) return undefined;
    const { drawing, imported } = await importIntoDraft(name, previous, getDrawing(read?.drawing), context);
    await importIntoDraft(importedName, previous, imported, context);
    return read && { drawing, notice: read.notice };
  });
}
