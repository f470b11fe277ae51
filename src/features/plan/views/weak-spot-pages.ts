/** Presents Weak spots in chat: the three things that matter most, and then one page at a time. */

import { truncateAtWord } from '@quorum/util';
import { chunk, compact } from 'es-toolkit/array';
import { upperFirst } from 'es-toolkit/string';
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
import { createFocusButton, formatAdvice, formatFocus, MY_STORIES_BUTTON } from '../../interview/index.ts';
import { escapeMemberText } from '../../practice/index.ts';
import { progressActions } from '../actions.ts';
import type { WeakProblem, WeakSpot, WeakSpots } from '../api.ts';
import type { PlanViewContext } from '../services.ts';
import { buildMenu, MAX_MENU_OPTIONS } from './plan.ts';

/** In characters. The browser shows all of a longer text. */
const MAX_LENGTHS = { advice: 3000, notes: 1500 };
const TAKEAWAYS_PER_PAGE = 5;

interface Page {
  readonly id: string;
  readonly title: string;
  readonly blocks: readonly MessageBlock[];
  readonly actions: readonly Button[];
}

const { puzzle, mock } = crossFeatureActions;
const TOPICS_BUTTON: Button = { action: progressActions.drill.id(), label: 'Practice missed questions' };
const BUGS_BUTTON: Button = { action: puzzle.review.id(), label: 'Play a puzzle' };

const createPracticeButton = (problemId: string, label: string): Button => ({
  action: progressActions.practice.id({ problemId }),
  label,
});

function createPriorityButton({ kind, problemId = '', title }: WeakSpot): Button | undefined {
  if (kind === 'problem')
    return createPracticeButton(
      problemId,
      fitButtonLabel(`Practice ${title}`, 'Practice the weakest problem'),
    );
  return { advice: undefined, topics: TOPICS_BUTTON, bugs: BUGS_BUTTON, stories: MY_STORIES_BUTTON }[kind];
}

function buildFirstPage({ priorities, problems, memory }: WeakSpots): Page {
  const lines = priorities.map((one, index) => {
    const words = one.kind === 'advice' ? escapeMemberText(one.text) : one.text;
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
export const hasFocusButton = ({ focus, latestAdvice }: WeakSpots, context: PlanViewContext): boolean =>
  Boolean(focus || latestAdvice) && canSender('use-focus', context);

function buildAdvicePage(spots: WeakSpots, context: PlanViewContext): Page | undefined {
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

const buildProblemPage = ({ id, title, result, missedPoints, summary, notes }: WeakProblem): Page => ({
  id: `problem-${id}`,
  title,
  blocks: compact([
    text(
      [`${result}.`, ...missedPoints.map((point) => `- **${upperFirst(point.term)}:** ${point.text}`)].join(
        '\n',
      ),
    ),
    summary && text(`**Summary of the model answer**\n${adaptMarkdownForChat(summary)}`),
    notes && text('**Your notes**'),
    notes && code(truncateAtWord(notes, MAX_LENGTHS.notes)),
  ]),
  actions: [
    missedPoints.length > 0
      ? createPracticeButton(id, 'Practice these points')
      : { action: mock.sketch.id({ problemId: id }), label: 'Sketch it' },
  ],
});

const buildQuestionPages = ({ takeaways }: WeakSpots): Page[] =>
  chunk(takeaways, TAKEAWAYS_PER_PAGE).map((part, index) => ({
    id: `questions-${index}`,
    title: index === 0 ? 'Missed questions' : 'More missed questions',
    blocks: part.map((one) => text(`**${one.title}.** ${escapeMemberText(one.text)}`)),
    actions: [TOPICS_BUTTON],
  }));

function buildLastPage(
  { topics, bugs, memory, principles }: WeakSpots,
  { learner, now }: PlanViewContext,
): Page {
  const buildList = (title: string, rows: WeakSpots['topics']) =>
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
export function buildWeakSpotBlocks(
  spots: WeakSpots,
  pageId: string | undefined,
  context: PlanViewContext,
): MessageBlock[] {
  const [first, last] = [buildFirstPage(spots), buildLastPage(spots, context)];
  const middle = compact([
    buildAdvicePage(spots, context),
    ...buildQuestionPages(spots),
    ...spots.problems.map(buildProblemPage),
  ]);
  const pages = [first, ...middle, last];
  const page = pages.find(({ id }) => id === pageId) ?? first;
  const number = pages.indexOf(page) + 1;
  const next = pages[number];
  const nextButton = next && {
    action: progressActions.page.id({ pageId: next.id }),
    label: fitButtonLabel(`Next: ${next.title}`, 'Next page'),
  };
  const choices = [first, ...middle.slice(0, MAX_MENU_OPTIONS - 2), last].map(({ id, title }) => ({
    value: id,
    label: title,
  }));
  return [
    heading(page === first ? 'Weak spots' : page.title),
    ...page.blocks,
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
