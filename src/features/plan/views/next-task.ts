/** Presents the task that Continue leads to. */

import { formatCountWithNoun } from '@quorum/util';
import { createContinueButton, fitButtonLabel } from '../../../bot/links.ts';
import { type Button, buttons, type MessageBlock, text } from '../../../chat/index.ts';
import { listUnits } from '../../../content/syllabus.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { findActiveGoal } from '../rules/goal.ts';
import { getReviewId, REVIEW_PUZZLE_LABEL } from '../rules/next-task.ts';
import { planPreferences } from '../rules/preferences.ts';
import { getTaskKey, type StudyTask } from '../rules/task.ts';
import { getLobbyActionId } from '../rules/tasks/problems.ts';
import type { PlanViewContext, StudyViewContext } from '../services.ts';

/**
 * Returns **Break one yourself** if this question, which has been answered, leads to a puzzle. A whole group asks at once,
 * so this reads one row instead of the learner's history.
 */
export async function findReviewPuzzleButton(
  questionId: string,
  learner: Learner,
  now: number,
  store: StudyViewContext['store'],
): Promise<Button | undefined> {
  const unit = listUnits().find((one) => getReviewId(one) === questionId);
  if (!unit || findActiveGoal(learner, now)) return undefined;
  const isSkipped = planPreferences
    .of(learner)
    .skippedTasks?.includes(getTaskKey({ kind: 'puzzle', id: unit.puzzle }));
  if (isSkipped || (await store.puzzlePlays.get(learner.id, unit.puzzle))?.score) return undefined;
  return { ...createContinueButton(unit.id), label: REVIEW_PUZZLE_LABEL };
}

/** Outside a direct message, the channel sees an interview's lobby, so its button says so. */
export function createTaskButton(task: StudyTask, label: string, { channelRef }: PlanViewContext): Button {
  const isPublic = !channelRef.isDirect && task.actionId === getLobbyActionId(task);
  return { action: task.actionId, label: isPublic ? 'Interview in this channel' : fitButtonLabel(label) };
}

/** Names a task and gives its button, followed by any others that lead elsewhere. */
export function buildNextTaskBlocks(
  task: StudyTask | undefined,
  context: PlanViewContext,
  ...others: Button[]
): MessageBlock[] {
  if (!task) return [text('**You’ve done everything for now.** Use `/review` to keep it fresh.')];
  return [
    text(
      `**Next: ${task.title}.** ${task.note ?? `It takes about ${formatCountWithNoun(task.durationMinutes, 'minute')}.`}`,
    ),
    buttons(
      {
        ...(task.label
          ? { action: createContinueButton(task.unitId).action, label: task.label }
          : createTaskButton(task, fitButtonLabel(task.title, 'Start the next task'), context)),
        style: 'primary',
      },
      ...others.filter(({ action }) => action !== task.actionId),
    ),
  ];
}
