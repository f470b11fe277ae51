/** Presents Weak spots in chat: the three things that matter most, and then one page at a time. */

import { escapeMarkdown, truncateAtWord } from '@quorum/util';
import { chunk, compact } from 'es-toolkit/array';
import { canSender } from '../../../bot/assistant-policy.ts';
import { createBrowserButtons, crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import { buildTimezonePrompt } from '../../../bot/timezone-prompt.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import { adaptMarkdownForChat } from '../../../content/markdown.ts';
import { formatInlineCode, formatOwnWords, type ProvedMistake } from '../../design/index.ts';
import { createFocusButton, formatAdvice, formatFocus, MY_STORIES_BUTTON } from '../../interview/index.ts';
import { formatBlockquote } from '../../practice/index.ts';
import { progressActions } from '../actions.ts';
import type { MissedQuestion, WeakProblem, WeakSpot } from '../api.ts';
import type { PlanViewContext } from '../services.ts';
import { buildMenu, MAX_MENU_OPTIONS } from './plan.ts';
import { loadMissedQuestions, type Miss } from './weak-questions.ts';
import type { WeakSpotsOutline } from './weak-spots.ts';

/** In characters. The browser shows all of a longer text. */
const MAX_LENGTHS = { advice: 3000, notes: 1500 };
/** A sketch has about this many points, so its problem usually takes one page. */
const POINTS_PER_PAGE = 8;
const QUESTIONS_PER_PAGE = 2;

interface Page {
  readonly id: string;
  readonly title: string;
  readonly blocks: readonly MessageBlock[];
  /** The questions that follow the blocks. They are loaded only for the page that is shown. */
  readonly misses?: readonly Miss[];
  readonly actions: readonly Button[];
  /** The page goes on from the one before it, and so isn't in the menu. */
  readonly isContinuation?: boolean;
}

const { puzzle, mock } = crossFeatureActions;
const QUESTIONS_BUTTON: Button = { action: progressActions.drill.id(), label: 'Practice missed questions' };
const TOPICS_BUTTON: Button = { ...QUESTIONS_BUTTON, label: 'Practice weak topics' };
const BUGS_BUTTON: Button = { action: puzzle.review.id(), label: 'Play a puzzle' };

const createPracticeButton = (problemId: string, label: string): Button => ({
  action: progressActions.practice.id({ problemId }),
  label,
});

function createPriorityButton({ kind, problemId = '', title }: WeakSpot): Button | undefined {
  if (kind === 'mistake')
    return { action: progressActions.page.id({ pageId: `problem-${problemId}` }), label: 'See the mistake' };
  if (kind === 'problem')
    return createPracticeButton(
      problemId,
      fitButtonLabel(`Practice ${title}`, 'Practice the weakest problem'),
    );
  return {
    advice: undefined,
    topics: TOPICS_BUTTON,
    questions: QUESTIONS_BUTTON,
    bugs: BUGS_BUTTON,
    stories: MY_STORIES_BUTTON,
  }[kind];
}

function buildFirstPage({ priorities, problems, memory }: WeakSpotsOutline): Page {
  const lines = priorities.map((one, index) => {
    const words = one.kind === 'advice' ? escapeMarkdown(one.text) : one.text;
    return `${index + 1}. **${one.title}.** ${words}`;
  });
  const isNew = problems.length === 0 && !memory;
  return {
    id: 'first',
    title: 'What matters most',
    blocks: compact([
      isNew &&
        text('What you miss in sketches, interviews and quizzes will appear here. Only you can see it.'),
      (lines.length > 0 || !isNew) && text(lines.join('\n') || 'Nothing stands out right now.'),
    ]),
    actions: compact(priorities.map(createPriorityButton)).slice(0, 1),
  };
}

/** The button's form has to be cached before it is shown. */
export const hasFocusButton = (
  { focus, latestAdvice }: WeakSpotsOutline,
  context: PlanViewContext,
): boolean => Boolean(focus || latestAdvice) && canSender('use-focus', context);

function buildAdvicePage(spots: WeakSpotsOutline, context: PlanViewContext): Page | undefined {
  const { focus, latestAdvice } = spots;
  if (!focus && !latestAdvice) return undefined;
  return {
    id: 'advice',
    title: 'Focus and advice',
    blocks: compact([
      focus && text(formatFocus(focus)),
      latestAdvice && text(formatAdvice(latestAdvice, MAX_LENGTHS.advice)),
    ]),
    actions: hasFocusButton(spots, context) ? [createFocusButton(context.learner)] : [],
  };
}

const buildMistakeBlocks = ({
  name,
  followUp,
  words,
  code: line,
  happened,
  fix,
}: ProvedMistake): MessageBlock[] =>
  compact([
    text(`**Proved by a run${followUp > 0 ? ' of your follow-up' : ''}: ${name}**`),
    words.length > 0 && text(`You wrote:\n> ${formatOwnWords(words.join(' … '))}`),
    line && code(line),
    text(`${formatInlineCode(happened)}\n\n**The fix:** ${formatInlineCode(fix)}`),
  ]);

/** Each proved mistake comes first, and then the missed points, the summary and the notes, so that each fits one message. */
function buildProblemPages(problem: WeakProblem): Page[] {
  const { id, title, result, mistakes, missedPoints, summary, hasSketch, notes } = problem;
  const actions = compact([
    missedPoints.length > 0 && createPracticeButton(id, 'Practice these points'),
    { action: mock.sketch.id({ problemId: id }), label: hasSketch ? 'Open my sketch' : 'Sketch it' },
  ]);
  const mistakeParts = mistakes.map((mistake) => ({
    title: 'Another mistake',
    blocks: buildMistakeBlocks(mistake),
    actions: [{ action: mistake.action, label: 'Fix it' }],
  }));
  const pointParts = chunk(missedPoints, POINTS_PER_PAGE).map((points, index) => ({
    title: index === 0 ? 'Missed points' : 'More missed points',
    blocks: points.map((point) =>
      text(`**${point.term}:** ${point.text}\n${formatBlockquote(point.advice)}`),
    ),
  }));
  const reading = compact([
    summary && text(`**Summary of the model answer**\n${adaptMarkdownForChat(summary)}`),
    notes && text('**Your notes**'),
    notes && code(truncateAtWord(notes, MAX_LENGTHS.notes)),
  ]);
  const [assessed, ...rest] = [
    ...pointParts,
    ...(reading.length > 0 ? [{ title: summary ? 'The model answer' : 'Your notes', blocks: reading }] : []),
  ];
  const parts = [
    ...mistakeParts,
    {
      title: assessed?.title ?? 'Its points',
      blocks: [text(`${result}.`), ...(assessed?.blocks ?? [])],
      actions,
    },
    ...rest.map((part) => ({ ...part, actions })),
  ];
  return parts.map((part, index) =>
    index === 0
      ? { ...part, id: `problem-${id}`, title }
      : {
          ...part,
          id: `problem-${id}-${index + 1}`,
          blocks: [footnote(title), ...part.blocks],
          isContinuation: true,
        },
  );
}

const buildQuestionPages = ({ misses }: WeakSpotsOutline): Page[] =>
  chunk(misses, QUESTIONS_PER_PAGE).map((part, index) => ({
    id: `questions-${index}`,
    title: index === 0 ? 'Missed questions' : 'More missed questions',
    blocks: [],
    misses: part,
    actions: [QUESTIONS_BUTTON],
    isContinuation: index > 0,
  }));

function buildMissedQuestionBlocks(
  { id, subject, prompt, answer, explanation }: MissedQuestion,
  misses: readonly Miss[],
): MessageBlock[] {
  const number = misses.findIndex(({ cardId }) => cardId === id) + 1;
  return compact([
    text(`**${number} of ${misses.length}: ${subject}**\n${formatBlockquote(prompt)}`),
    answer && text(answer),
    explanation && text(explanation),
  ]);
}

function buildLastPage(
  { topics, bugs, memory, principles }: WeakSpotsOutline,
  { learner, now }: PlanViewContext,
): Page {
  const buildList = (title: string, rows: WeakSpotsOutline['topics']) =>
    rows.length > 0 &&
    text([`**${title}**`, ...rows.map(({ name, detail }) => `- **${name}:** ${detail}`)].join('\n'));
  return {
    id: 'last',
    title: 'Topics, bugs and stories',
    blocks: compact([
      text(memory ?? 'Answer a few questions with `/quiz` to see what you remember.'),
      buildList('Weak topics', topics),
      buildList('Bugs to watch for', bugs),
      principles.length > 0 && text(`**Principles without a story:** ${principles.join(' · ')}`),
      ...(memory && learner.timezone === undefined ? buildTimezonePrompt(learner, now()) : []),
    ]),
    actions: compact([
      topics.length > 0 && TOPICS_BUTTON,
      bugs.length > 0 && BUGS_BUTTON,
      principles.length > 0 && MY_STORIES_BUTTON,
    ]),
  };
}

/** Shows the page with this ID, or the first one if there is none. */
export async function buildWeakSpotBlocks(
  spots: WeakSpotsOutline,
  pageId: string | undefined,
  context: PlanViewContext,
): Promise<MessageBlock[]> {
  const [first, last] = [buildFirstPage(spots), buildLastPage(spots, context)];
  const middle = compact([buildAdvicePage(spots, context), ...spots.problems.flatMap(buildProblemPages)]);
  const closing = [...buildQuestionPages(spots), last];
  const pages = [first, ...middle, ...closing];
  const page = pages.find(({ id }) => id === pageId) ?? first;
  const number = pages.indexOf(page) + 1;
  const next = pages[number];
  const nextButton = next && {
    action: progressActions.page.id({ pageId: next.id }),
    label: fitButtonLabel(`Next: ${next.title}`, 'Next page'),
  };
  const isListed = ({ isContinuation }: Page) => !isContinuation;
  // The problems for which the menu has no room are the strongest, and Next still leads to them.
  const choices = [
    ...[first, ...middle].filter(isListed).slice(0, MAX_MENU_OPTIONS - closing.filter(isListed).length),
    ...closing.filter(isListed),
  ].map(({ id, title }) => ({ value: id, label: title }));
  const questions = await loadMissedQuestions(page.misses ?? [], context);
  return [
    heading(page === first ? 'Weak spots' : page.title),
    ...page.blocks,
    ...questions.flatMap((question) => buildMissedQuestionBlocks(question, spots.misses)),
    footnote(`Weak spots, page ${number} of ${pages.length}`),
    buttons(
      ...page.actions.map(
        (button, index): Button => ({ ...button, style: index === 0 ? 'primary' : undefined }),
      ),
      ...compact([nextButton]),
      ...(page === first ? createBrowserButtons('weak-spots', context) : []),
    ),
    ...buildMenu(progressActions.page.id(), 'Go to a page', choices),
  ];
}
