/** "Sketch, then read" in chat: the task, the notes, the comparison, and the ticks that finish it. */

import { InvalidInputError, truncateAtWord } from '@quorum/util';
import { upperFirst } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { cacheFormText, getFormDraft, refreshFormDraft, saveChatDraft } from '../../../bot/form-drafts.ts';
import { createBrowserButtons, createContinueButton } from '../../../bot/links.ts';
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
  text,
} from '../../../chat/index.ts';
import { adaptMarkdownForChat } from '../../../content/markdown.ts';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { isDrawingEmpty } from '../../../lib/drawing.ts';
import { buildFigureBlock } from '../../course/index.ts';
import {
  askAboutReservedAnswer,
  buildJudgeText,
  buildTestOffer,
  isAnswerReserved,
} from '../../design/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import { requireProblem } from '../flows/start-design.ts';
import type { InterviewContext } from '../services.ts';
import { buildDrawingBlocks, createTestButtons } from '../views/drawing.ts';
import { importSketchNotes, loadDraftDrawing } from '../whiteboard/drawing.ts';
import { listDesignFigures } from '../whiteboard/model-figures.ts';
import {
  assertCanReadAnswer,
  describeSketchTask,
  finishSketch,
  listSketchPoints,
  revealModelAnswer,
} from '../whiteboard/sketch.ts';
import { listAnswerPages } from './model-answer.ts';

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

export async function offerSketchTask(
  { args, selectedValues }: ActionInteraction<{ readonly problemId?: string }>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(selectedValues[0] ?? args.problemId ?? '');
  const { id: problemId, title, prompt, instructions } = await describeSketchTask(problem, context);
  const notes = await buildNotesBlocks(problem, context);
  const draftName = getSketchDraftName(problemId);
  const drawing = await loadDraftDrawing(context.learner.id, draftName, context);
  await refreshFormDraft(context.learner.id, draftName, context);
  if (!getFormDraft(context.user, draftName)) cacheFormText(draftName, '', context);
  return privateReply(
    heading(`Sketch, then read: ${title}`),
    text(prompt),
    text(instructions),
    ...notes,
    ...buildTaskControls(
      problemId,
      { hasNotes: notes.length > 0, hasDrawing: !isDrawingEmpty(drawing) },
      context,
    ),
  );
}

function buildTaskControls(
  problemId: string,
  { hasNotes, hasDrawing }: { readonly hasNotes: boolean; readonly hasDrawing: boolean },
  context: InterviewContext,
): MessageBlock[] {
  const test = buildTestOffer(
    (noticeId) => mockInterviewActions['test-notes'].id({ problemId, noticeId }),
    context,
  );
  const canTest = (hasNotes || hasDrawing) && test.buttons.length > 0;
  // Without a model, the test takes a browser, so in chat the answer is the next step.
  const leadsWithTest = canTest && context.translatorModel !== undefined;
  const controls = buttons(
    ...(canTest ? test.buttons : []).map(
      (button): Button => (leadsWithTest ? { ...button, style: 'primary' } : button),
    ),
    {
      action: mockInterviewActions.notes.id({ problemId }),
      label: hasNotes ? 'Edit notes' : 'Write notes',
      ...(!hasNotes && !leadsWithTest && { style: 'primary' }),
    },
    {
      action: mockInterviewActions['compare-sketch'].id({ problemId }),
      label: 'Read the answer',
      ...(hasNotes && !leadsWithTest && { style: 'primary' }),
    },
    { action: mockInterviewActions.section.id({ problemId, index: 0 }), label: 'Requirements' },
    ...createBrowserButtons(`problems/${problemId}/sketch`, context).map((button) => ({
      ...button,
      label: 'Open the whiteboard',
    })),
  );
  return [...(canTest ? test.notice : []), controls];
}

/** There is no form until the saved notes are in memory, because an empty one would replace them. */
export function buildNotesForm(
  { args: { problemId } }: MockPress<'notes'>,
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
        {
          kind: 'paragraph',
          name: 'notes',
          label: 'Notes, with Mermaid for a drawing',
          required: true,
          value: draft.text || undefined,
        },
      ],
    }
  );
}

export async function saveNotes(interaction: MockPress<'noted'>, context: InterviewContext): Promise<Reply> {
  const { id } = requireProblem(interaction.args.problemId);
  const notes = getFormFieldValue(interaction, 'notes');
  if (!notes.trim()) return offerSketchTask(interaction, context);
  await saveChatDraft(getSketchDraftName(id), notes, interaction.args.draftHash, context);
  const drawn = await importAndDrawNotes(id, notes, context);
  return drawn
    ? privateReply(...drawn, ...buildTaskControls(id, { hasNotes: true, hasDrawing: true }, context))
    : offerSketchTask(interaction, context);
}

/** Returns the picture of the notes' diagram or the reason why there is none, or undefined for notes that are only words. */
async function importAndDrawNotes(
  problemId: string,
  notes: string,
  context: InterviewContext,
): Promise<MessageBlock[] | undefined> {
  try {
    const result = await importSketchNotes(problemId, notes, context);
    return (
      result && [
        buildJudgeText(`Your notes are saved. ${result.notice ?? ''}`.trim()),
        ...(await buildDrawingBlocks('Your drawing', result.drawing, context)),
      ]
    );
  } catch (error) {
    if (!(error instanceof UserError || error instanceof InvalidInputError)) throw error;
    return [
      buildJudgeText(`Your notes are saved, but I couldn’t draw their diagram. ${error.message}`),
      footnote(
        'If your notes also have sentences, put a line of three backticks above and below the diagram.',
      ),
    ];
  }
}

/** The diagrams follow each other, because side by side they would be too small to read on a phone. */
export async function revealSketchComparison(
  { args }: MockPress<'compare-sketch'>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(args.problemId);
  const problemId = problem.id;
  await assertCanReadAnswer(problem, context);
  if (args.step !== 'confirmed' && (await isAnswerReserved(problemId, context)))
    return askAboutReservedAnswer(
      mockInterviewActions['compare-sketch'].id({ problemId, step: 'confirmed' }),
    );
  await revealModelAnswer(problem, context);
  const drawing = await loadDraftDrawing(context.learner.id, getSketchDraftName(problemId), context);
  const pages = listAnswerPages(problem);
  const figures = listDesignFigures(pages);
  const stepsPage = pages.find(({ figure }) => figure && figures.includes(figure));
  return privateReply(
    heading(`${problem.title}: Summary`),
    ...problem.modelAnswer.Summary.map(({ above }) => text(adaptMarkdownForChat(above))),
    ...(await buildDrawingBlocks('Your drawing', drawing, context)),
    text('**The model answer**'),
    ...(await Promise.all(figures.map((figure) => buildFigureBlock(figure, context.workers)))),
    buttons(
      {
        action: mockInterviewActions['sketch-points'].id({ problemId }),
        label: 'Check my sketch',
        style: 'primary',
      },
      { action: mockInterviewActions.section.id({ problemId, index: 0 }), label: 'Full answer' },
      ...(stepsPage
        ? [{ action: mockInterviewActions.section.id(stepsPage.args), label: 'What each step does' }]
        : []),
      ...createTestButtons(mockInterviewActions['test-sketch'].id({ problemId }), drawing, problem),
    ),
  );
}

/** Lists the ticks of a finished sketch, without any point that has since left the rubric. */
async function findEarlierTicks(problem: Problem, { store, learner }: InterviewContext) {
  const sketch = (await store.sketches.listByLearner(learner.id)).find((one) => one.problem === problem.id);
  return sketch && listSketchPoints(problem).flatMap(({ id }) => (sketch.pointIds.includes(id) ? id : []));
}

const formatScore = (problem: Problem, pointIds: readonly string[]): string =>
  `${pointIds.length} of ${listSketchPoints(problem).length}`;

/** The points' IDs are too long for a button. */
const encodeTicks = (problem: Problem, pointIds: readonly string[]): string =>
  listSketchPoints(problem)
    .map(({ id }) => Number(pointIds.includes(id)))
    .join('');

export async function revealSketchPoints(
  { args }: MockPress<'sketch-points'>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(args.problemId);
  const problemId = problem.id;
  await revealModelAnswer(problem, context);
  const points = listSketchPoints(problem);
  const earlier = await findEarlierTicks(problem, context);
  const result =
    earlier &&
    `Last time, you had ${formatScore(problem, earlier)} key points${earlier.length > 0 ? ', marked ✓' : ''}. Tick again only for a new attempt.`;
  return privateReply(
    heading(`Check your sketch: ${problem.title}`),
    ...(await buildNotesBlocks(problem, context)),
    ...(result ? [text(result)] : []),
    text(
      points
        .map((point, i) => `${i + 1}. ${earlier?.includes(point.id) ? '✓ ' : ''}${point.text}`)
        .join('\n'),
    ),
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

export const tickSketchPoints = (
  { args, selectedValues }: MockPress<'sketched'>,
  context: InterviewContext,
): Promise<Reply> => finishOrAsk(requireProblem(args.problemId), selectedValues, undefined, context);

export function replaceSketchTicks(
  { args: { problemId, ticks, earlier } }: MockPress<'resketched'>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = requireProblem(problemId);
  const tickedIds = listSketchPoints(problem).flatMap(({ id }, i) => (ticks[i] === '1' ? id : []));
  return finishOrAsk(problem, tickedIds, earlier, context);
}

/**
 * A menu stays in the chat for good, so it asks before it takes away a tick.
 *
 * @param confirmed The encoded ticks that the learner has agreed to replace.
 */
async function finishOrAsk(
  problem: Problem,
  tickedIds: readonly string[],
  confirmed: string | undefined,
  context: InterviewContext,
): Promise<Reply> {
  const problemId = problem.id;
  const earlierIds = (await findEarlierTicks(problem, context)) ?? [];
  const [ticks, earlier] = [encodeTicks(problem, tickedIds), encodeTicks(problem, earlierIds)];
  if (earlier !== confirmed && earlierIds.some((id) => !tickedIds.includes(id)))
    return privateReply(
      text(
        `**Replace your result for ${problem.title}?** You had ${formatScore(problem, earlierIds)} key points, and this attempt has ${tickedIds.length}.`,
      ),
      buttons(
        {
          action: mockInterviewActions.resketched.id({ problemId, ticks, earlier }),
          label: 'Replace my result',
          style: 'danger',
        },
        { action: mockInterviewActions['sketch-points'].id({ problemId }), label: 'Keep my result' },
      ),
    );
  const { pointIds, notice = '' } = await finishSketch(problem, tickedIds, context);
  return privateReply(
    text(
      `**Sketched and read: ${problem.title}.** You had ${formatScore(problem, pointIds)} key points. ${notice}`.trim(),
    ),
    buttons(createContinueButton(), { action: mockInterviewActions.answers.id(), label: 'Model answers' }),
  );
}
