/** "Sketch, then read" in chat: the task, the notes and the points to tick. `model-answer.ts` shows what is read. */

import { truncateAtWord } from '@quorum/util';
import { upperFirst } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { cacheFormText, getFormDraft, refreshFormDraft, saveChatDraft } from '../../../bot/form-drafts.ts';
import { createBrowserButtons, createContinueButton } from '../../../bot/links.ts';
import {
  buttons,
  type ChatUser,
  code,
  type Form,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { isDrawingEmpty } from '../../../lib/drawing.ts';
import { type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import { loadDraftDrawing } from '../drawing/load.ts';
import { buildDrawingComparison } from '../drawing/views.ts';
import {
  assertCanReadAnswer,
  describeSketchTask,
  finishSketch,
  listSketchPoints,
  revealModelAnswer,
} from '../preparation/sketch.ts';
import { requireProblem } from '../preparation/start.ts';
import type { InterviewContext } from '../services.ts';

/** Notes from a browser can be far longer than a message. */
const MAX_SHOWN_NOTES_LENGTH = 1500;

async function buildNotesBlocks(
  { id }: Problem,
  { store, learner }: InterviewContext,
): Promise<MessageBlock[]> {
  const [draft] = await store.drafts.listVersions(learner.id, getSketchDraftName(id));
  const notes = draft?.text?.trim();
  return notes ? [text('**Your notes**'), code(truncateAtWord(notes, MAX_SHOWN_NOTES_LENGTH))] : [];
}

export async function showSketchTask(
  { args, selectedValues }: ActionInteraction<{ readonly problemId?: string }>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(selectedValues[0] ?? args.problemId ?? '');
  const { id: problemId, title, prompt, instructions } = await describeSketchTask(problem, context);
  const notes = await buildNotesBlocks(problem, context);
  const hasNotes = notes.length > 0;
  const draftName = getSketchDraftName(problemId);
  await refreshFormDraft(context.learner.id, draftName, context);
  if (!getFormDraft(context.user, draftName)) cacheFormText(draftName, '', context);
  return privateReply(
    heading(`Sketch, then read: ${title}`),
    text(prompt),
    text(instructions),
    ...notes,
    buttons(
      {
        action: mockInterviewActions.notes.id({ problemId }),
        label: hasNotes ? 'Edit notes' : 'Write notes',
        ...(!hasNotes && { style: 'primary' }),
      },
      {
        action: mockInterviewActions.section.id({ problemId }),
        label: 'Read the answer',
        ...(hasNotes && { style: 'primary' }),
      },
      { action: mockInterviewActions.section.id({ problemId, index: 0 }), label: 'Requirements' },
      ...createBrowserButtons(`answers/${problemId}`, context).map((button) => ({
        ...button,
        label: 'Open the whiteboard',
      })),
    ),
  );
}

/** There is no form until the saved notes are in memory, because an empty one would replace them. */
export function buildNotesForm(
  { args: { problemId } }: ActionInteraction<MockInterviewActionArgs<'notes'>>,
  _services: unknown,
  user: ChatUser,
): Form | undefined {
  const draft = getFormDraft(user, getSketchDraftName(problemId));
  return (
    draft && {
      action: mockInterviewActions.noted.id({ problemId, draftHash: draft.hash }),
      title: 'Your sketch',
      about: getProblemCatalog().find(problemId)?.prompt,
      submit: 'Save',
      fields: [
        { kind: 'paragraph', name: 'notes', label: 'Notes', required: true, value: draft.text || undefined },
      ],
    }
  );
}

export async function saveNotes(
  interaction: ActionInteraction<MockInterviewActionArgs<'noted'>>,
  context: InterviewContext,
): Promise<Reply> {
  const { problemId, draftHash } = interaction.args;
  const notes = getFormFieldValue(interaction, 'notes');
  if (notes.trim())
    await saveChatDraft(getSketchDraftName(requireProblem(problemId).id), notes, draftHash, context);
  return showSketchTask(interaction, context);
}

export async function showSketchPoints(
  { args }: ActionInteraction<MockInterviewActionArgs<'sketch-points'>>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(args.problemId);
  const problemId = problem.id;
  await assertCanReadAnswer(problem, context);
  await revealModelAnswer(problem, context);
  const points = listSketchPoints(problem);
  const drawing = await loadDraftDrawing(context.learner.id, getSketchDraftName(problemId), context);
  const testAction = mockInterviewActions['test-sketch'].id({ problemId });
  return privateReply(
    heading(`Check your sketch: ${problem.title}`),
    // On Slack, a picture would move the check to a direct message, and the answer has just shown its diagram.
    ...(isDrawingEmpty(drawing) ? [] : await buildDrawingComparison(drawing, problem, testAction, context)),
    ...(await buildNotesBlocks(problem, context)),
    text(points.map((point, i) => `${i + 1}. **${upperFirst(point.term)}:** ${point.text}`).join('\n')),
    {
      kind: 'select',
      action: mockInterviewActions.sketched.id({ problemId }),
      placeholder: 'Tick the points that you had',
      max: points.length,
      options: points.map(({ id, term }, i) => ({ value: id, label: `${i + 1}. ${upperFirst(term)}` })),
    },
    buttons({ action: mockInterviewActions.sketched.id({ problemId, tag: 'none' }), label: 'None of these' }),
  );
}

export async function tickSketchPoints(
  { args, selectedValues }: ActionInteraction<MockInterviewActionArgs<'sketched'>>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(args.problemId);
  const { pointIds, notice = '' } = await finishSketch(problem, selectedValues, context);
  return privateReply(
    text(
      `**Sketched and read: ${problem.title}.** You had ${pointIds.length} of ${listSketchPoints(problem).length} key points. ${notice}`.trim(),
    ),
    buttons(createContinueButton(), {
      action: mockInterviewActions.answers.id(),
      label: 'Model answers',
    }),
  );
}
