/** Lists the problems and shows their model answers, one page at a time. */

import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { chunk, compact, sortBy } from 'es-toolkit';
import { createStartInterviewButton } from '../../../bot/links.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  privateReply,
  type Reply,
  splitCodeBlocks,
  text,
} from '../../../chat/index.ts';
import { adaptMarkdownForChat } from '../../../content/markdown.ts';
import {
  getAnswerSectionIndex,
  getProblemCatalog,
  INTERVIEW_LEVELS,
  MODEL_ANSWER_SECTIONS,
  type ModelAnswerSection,
  type Problem,
} from '../../../content/problems/index.ts';
import { buildFigureBlock } from '../../course/index.ts';
import { askAboutReservedAnswer, isAnswerReserved, revealListedDesignInChat } from '../../design/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import { requireProblem } from '../flows/start-design.ts';
import { LEVEL_NAMES } from '../rules/agenda.ts';
import type { InterviewContext } from '../services.ts';
import { loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { NO_VETTED_ANSWER_TEXT } from '../views/general-problems.ts';
import { assertCanReadAnswer, revealModelAnswer } from '../whiteboard/sketch.ts';

/** These sections describe the problem and not its solution. */
const PROBLEM_SECTIONS: readonly ModelAnswerSection[] = ['Requirements', 'Estimates'];
/** A longer label does not fit on a phone. */
const MAX_BUTTON_LENGTH = 36;

export async function showProblemList({ store, learner }: InterviewContext): Promise<Reply> {
  const sketches = await store.sketches.listByLearner(learner.id);
  const problems = sortBy(getProblemCatalog().problems, ['title']);
  const formatTitle = ({ id, title }: Problem) =>
    sketches.some(({ problem }) => problem === id) ? `✓ ${title}` : title;
  return privateReply(
    heading('Problems and their model answers'),
    ...INTERVIEW_LEVELS.map((level) =>
      text(
        [
          `**${LEVEL_NAMES[level]}**`,
          ...problems
            .filter((problem) => problem.level === level)
            .map((problem) => `- ${formatTitle(problem)} \`${problem.id}\``),
        ].join('\n'),
      ),
    ),
    ...chunk(problems, SELECT_MENU_LIMITS.options).map((group, i) => ({
      kind: 'select' as const,
      action: mockInterviewActions.sketch.id({ tag: String(i) }),
      placeholder: `Sketch, then read (${group[0]?.title[0]} to ${group.at(-1)?.title[0]})`,
      options: group.map((problem) => ({ value: problem.id, label: formatTitle(problem) })),
    })),
    footnote(
      'Use `/mock start problem=chat` to be interviewed, or `/mock problems chat` to read the model answer.',
    ),
  );
}

export const revealInterviewAnswer = async (
  { args }: MockPress<'reference'>,
  context: InterviewContext,
): Promise<Reply> =>
  revealAnswerPage(requireInterviewProblem(await loadInterview(args.interviewId, context)), context);

export const revealAnswerSection = (
  { args, selectedValues }: MockPress<'section'>,
  context: InterviewContext,
): Promise<Reply> =>
  revealAnswerPage(requireProblem(args.problemId), context, {
    sectionIndex: selectedValues[0] === undefined ? args.index : Number(selectedValues[0]),
    pageIndex: args.page,
    isConfirmed: args.step === 'confirmed',
  });

/** Lists an answer's pages in reading order, each with the `args` of the action that shows it. */
export const listAnswerPages = ({ id: problemId, modelAnswer }: Problem) =>
  MODEL_ANSWER_SECTIONS.flatMap((section) =>
    modelAnswer[section].map((page, indexInSection) => ({
      ...page,
      section,
      args: { problemId, index: getAnswerSectionIndex(section), page: indexInSection },
    })),
  );

/** The primary button turns the page, and on the last one it leads to the check. */
async function listPageButtons(
  pages: ReturnType<typeof listAnswerPages>,
  position: number,
  { store, learner, channelRef }: InterviewContext,
): Promise<Button[]> {
  const { section, args } = getElementOrThrow(pages, position);
  const { problemId } = args;
  const [previous, next] = [pages[position - 1], pages[position + 1]];
  const hasSeenSolution = (await store.designSubmissions.listViewedProblems(learner.id)).includes(problemId);
  const startAction = mockInterviewActions.solo.id({ problemId });
  return compact<Button | undefined>([
    previous && {
      action: mockInterviewActions['answer-page'].id(previous.args),
      // Someone who opened only the requirements must not page back into the solution unawares.
      label: previous.section === 'Summary' ? 'Read the summary' : 'Previous',
    },
    next
      ? {
          action: mockInterviewActions['answer-page'].id(next.args),
          label: truncateAtWord(
            `Next: ${next.section === section ? next.title : next.section}`,
            MAX_BUTTON_LENGTH,
          ),
          style: 'primary',
        }
      : { ...createStartInterviewButton(startAction, 'Start an interview', channelRef), style: undefined },
    hasSeenSolution
      ? {
          action: mockInterviewActions['sketch-points'].id({ problemId }),
          label: 'Check my sketch',
          style: next ? undefined : 'primary',
        }
      : { action: mockInterviewActions.sketch.id({ problemId }), label: 'Sketch it first' },
  ]);
}

/**
 * Shows one page of a section. An index that is out of range shows the requirements, which give nothing away.
 * Before the solution to a reserved problem, it asks first.
 *
 * @throws UserError if the learner is in the middle of an interview on this problem.
 */
export async function revealAnswerPage(
  problem: Problem,
  context: InterviewContext,
  { sectionIndex = getAnswerSectionIndex('Summary'), pageIndex = 0, isConfirmed = false } = {},
): Promise<Reply> {
  if (problem.general) return privateReply(text(NO_VETTED_ANSWER_TEXT));
  const { id: problemId, title } = problem;
  const pages = listAnswerPages(problem);
  const requested = pages.findIndex(({ args }) => args.index === sectionIndex && args.page === pageIndex);
  const position =
    requested === -1 ? pages.findIndex(({ section }) => section === 'Requirements') : requested;
  const page = getElementOrThrow(pages, position);
  await assertCanReadAnswer(problem, context);
  const isSolution = !PROBLEM_SECTIONS.includes(page.section);
  if (isSolution && !isConfirmed && (await isAnswerReserved(problemId, context)))
    return askAboutReservedAnswer(
      mockInterviewActions['answer-page'].id({ ...page.args, step: 'confirmed' }),
    );
  if (isSolution) await revealModelAnswer(problem, context);
  const design =
    page.designPath === undefined
      ? undefined
      : await revealListedDesignInChat(problemId, page.designPath, context);
  const nextFigure = pages[position + 1]?.figure;
  const reply = privateReply(
    heading(page.title ?? `${title}: ${page.section}`),
    ...splitCodeBlocks(adaptMarkdownForChat(page.above)),
    ...(page.figure ? [await buildFigureBlock(page.figure, context.workers)] : (design?.blocks ?? [])),
    ...splitCodeBlocks(adaptMarkdownForChat(page.below)),
    footnote(`Model answer, page ${position + 1} of ${pages.length} · ${page.section}`),
    buttons(...(await listPageButtons(pages, position, context)), ...(design ? [design.button] : [])),
    {
      kind: 'select',
      action: mockInterviewActions['answer-page'].id({ problemId }),
      placeholder: 'Go to a section',
      options: MODEL_ANSWER_SECTIONS.map((label) => ({ value: String(getAnswerSectionIndex(label)), label })),
    },
  );
  return {
    ...reply,
    async *renderNextImages() {
      if (nextFigure) yield await buildFigureBlock(nextFigure, context.workers);
    },
  };
}
