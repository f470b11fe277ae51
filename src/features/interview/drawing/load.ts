/** Finds the drawing of a sketch or an interview. `receive.ts` takes one from chat, and `views.ts` shows it there. */

import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { type Drawing, describeDrawing, getDrawing } from '../../../lib/drawing.ts';
import { isInterviewOver } from '../running/interview.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';

/** A model gets the text again on every turn. This is enough for about 40 boxes and 80 labeled arrows. */
const MAX_MODEL_TEXT_LENGTH = 6000;

/** Without a learner, it stands for everyone who can read the interview's thread. */
type Viewer = Pick<InterviewContext, 'store'> & Partial<Pick<InterviewContext, 'learner'>>;

export async function loadDraftDrawing(
  learner: number,
  draftName: string,
  { store }: Viewer,
): Promise<Drawing> {
  const [newest] = await store.drafts.listVersions(learner, draftName);
  return getDrawing(newest?.whiteboard);
}

/** Returns the candidate's drawing, live or as it was at the end, and their messages with files that weren't read. */
export async function loadInterviewDrawing({ id, learner, state }: InterviewRecord, viewer: Viewer) {
  const { final, attachments = [] } = await viewer.store.interviews.getDrawingRecord(id);
  // An interview from before version 4.0 has only the draft, which may have changed since and is therefore private.
  const readsDraft = !final && (!isInterviewOver(state) || viewer.learner?.id === learner);
  return {
    drawing: readsDraft
      ? await loadDraftDrawing(learner, getInterviewDraftName(id), viewer)
      : getDrawing(final),
    attachmentCount: attachments.length,
    attachmentUrls: attachments.flatMap(({ url }) => url ?? []),
  };
}

/** Returns the fields of a model's report that `INTERVIEWER_INSTRUCTIONS` explains. Send them only as JSON. */
export async function describeDrawingForModel(record: InterviewRecord, viewer: Viewer) {
  const { drawing, attachmentCount } = await loadInterviewDrawing(record, viewer);
  return {
    drawing: describeDrawing(drawing, MAX_MODEL_TEXT_LENGTH) || undefined,
    unseenAttachments: attachmentCount || undefined,
  };
}
