/** Saves the ticks that a candidate makes in their debrief. */

import { UserError } from '../../../bot/command.ts';
import type { DebriefRef, DebriefRow } from '../api.ts';
import { saveMove } from '../flows/design-turn.ts';
import { recordSelfAssessment } from '../rules/story-assessment.ts';
import type { InterviewContext } from '../services.ts';
import { loadDebrief } from './load.ts';

/** @throws UserError if the debrief has no such row. */
export async function loadRow(
  ref: DebriefRef,
  rowId: string,
  context: InterviewContext,
): Promise<DebriefRow> {
  const row = (await loadDebrief(ref, context)).rows.find(({ id }) => id === rowId);
  if (!row)
    throw new UserError('That question wasn’t asked in this interview. Choose one from your debrief.');
  return row;
}

/**
 * Replaces the candidate's ticks in a row.
 *
 * @param ticked The ids of the points.
 * @throws UserError if there is no such row or point, and InvalidInputError if someone else has assessed all of it.
 */
export async function saveOwnTicks(
  ref: DebriefRef,
  rowId: string,
  ticked: readonly string[],
  context: InterviewContext,
): Promise<void> {
  const { story, points } = await loadRow(ref, rowId, context);
  if (story)
    await context.store.behavioralRounds.update(story.roundId, ({ state }) => ({
      state: recordSelfAssessment(state, story.index, ticked),
    }));
  else if ('interviewId' in ref) {
    const indexes = ticked.map((id) => points.findIndex((point) => point.id === id));
    if (indexes.includes(-1)) throw new UserError('This menu has expired. Open the debrief again.');
    await saveMove(ref.interviewId, { type: 'assess', topic: rowId, indexes }, context);
  }
}
