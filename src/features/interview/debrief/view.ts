/** Shows a debrief in chat: first the opinions and one thing to practice, and then a row or the details on request. */

import { capitalize, escapeMarkdown, joinWithAnd, truncateAtWord } from '@quorum/util';
import { compact, uniq } from 'es-toolkit';
import { createContinueButton } from '../../../bot/links.ts';
import { type Button, buttons, footnote, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { breakLinks, type buildTestOffer } from '../../design/index.ts';
import { formatQuotation } from '../../practice/index.ts';
import { createSaveStoryButton, MY_STORIES_BUTTON, mockInterviewActions } from '../actions.ts';
import type { Debrief, DebriefLink, DebriefPoint, DebriefRef, DebriefRow } from '../api.ts';
import { toExcerpt } from '../views/advice.ts';
import { buildOpinionBlocks } from '../views/feedback.ts';

/** Slack allows an option's label 75 characters. */
export const MAX_OPTION_LENGTH = 72;
const MAX_QUOTE_LENGTHS = { answer: 2000, followUp: 400 };

const OUTCOME_LABELS = { made: '✓ Made', prompted: '✓ Made with help', missed: '✗ Missed' };
const OUTCOME_MARKS = { made: '✓ ', prompted: '✓ ', missed: '✗ ', unassessed: '' };

export const toButton = ({ action, label }: DebriefLink): Button => ({ action, label });

export const createAskButton = (ref: DebriefRef): Button => ({
  action:
    'roundId' in ref ? mockInterviewActions['star-ask'].id(ref) : mockInterviewActions['ask-about'].id(ref),
  label: 'Ask about this interview',
  role: 'chat-only',
});

const buildSection = (title: string, lines: readonly string[]): MessageBlock[] =>
  lines.length > 0 ? [text(breakLinks([`**${title}**`, ...lines].join('\n')))] : [];

/** A phone has room for five controls, so beside Test my design, these move to Details. */
export const listSecondaryButtons = (ref: DebriefRef, { askNotice }: Debrief): Button[] => [
  ...(askNotice ? [createAskButton(ref)] : []),
  createContinueButton(),
];

export function buildDebriefBlocks(
  ref: DebriefRef,
  debrief: Debrief,
  focusButton?: Button,
  testOffer?: ReturnType<typeof buildTestOffer>,
): MessageBlock[] {
  const { title, opinions, focus, awaiting, nextStep, verified, rows } = debrief;
  const notes = compact([
    awaiting === 'people' && 'Feedback is still to come. I’ll mention you in the thread when it arrives.',
    ...debrief.notes,
  ]);
  return [
    { ...heading(`Debrief: ${title}`), role: 'debrief' },
    ...opinions.flatMap(buildOpinionBlocks),
    ...(focus ? [text(focus)] : []),
    ...buildSection('Verified by Quorum', verified),
    text(`**Practice next:** ${nextStep.advice}`),
    ...(notes.length > 0 ? [footnote(notes.join(' '))] : []),
    ...(rows.length > 0 ? [buildRowMenu(ref, rows)] : []),
    buttons(
      toButton(nextStep.link),
      ...(testOffer?.buttons ?? []),
      ...compact([focusButton]),
      ...('interviewId' in ref ? [{ action: mockInterviewActions.details.id(ref), label: 'Details' }] : []),
      ...(testOffer ? [] : listSecondaryButtons(ref, debrief)),
    ),
    ...(testOffer?.notice ?? []),
  ];
}

const buildRowMenu = (ref: DebriefRef, rows: readonly DebriefRow[]): MessageBlock => ({
  kind: 'select',
  role: 'compact-menu',
  action:
    'roundId' in ref ? mockInterviewActions['star-summary'].id(ref) : mockInterviewActions.review.id(ref),
  placeholder: 'Review an answer',
  options: rows.map(({ id, title, wasAsked }) => ({
    value: id,
    label: truncateAtWord(title, MAX_OPTION_LENGTH),
    ...(!wasAsked && { description: 'Not asked' }),
  })),
});

const nameAssessors = (points: readonly DebriefPoint[]): string =>
  joinWithAnd(uniq(compact(points.map(({ assessor }) => assessor))));

/** Names every assessed point, row by row, and says what the level calls for. */
export const buildDetailBlocks = ({ rows, background }: Debrief): MessageBlock[] => [
  ...rows.flatMap(({ title, points, story, feedback }) => {
    const lines = Object.entries(OUTCOME_LABELS).flatMap(([outcome, label]) => {
      const terms = points.flatMap((point) => (point.outcome === outcome ? point.term : []));
      return terms.length > 0 ? `${label}: ${terms.join(story ? '; ' : ', ')}` : [];
    });
    const credit = lines.length > 0 && `*Assessed by ${nameAssessors(points)}*`;
    return buildSection(title, compact([credit, ...lines, feedback]));
  }),
  ...background.map((paragraph) => text(paragraph)),
];

/** Shows what the candidate said, the strong answer and its points, with the controls for ticking them. */
export function buildRowBlocks(ref: DebriefRef, row: DebriefRow): MessageBlock[] {
  const { title, exchanges, feedback, references, points, story, tickHint } = row;
  const assessors = nameAssessors(points);
  const canTick = points.some((point) => point.canTick);
  const prompt = canTick ? 'Which of these did you say?' : 'The points';
  const lines = points.map(
    ({ outcome, text, quote }, index) =>
      `${index + 1}. ${OUTCOME_MARKS[outcome]}${text}${quote ? ` You said, “${escapeMarkdown(quote)}”` : ''}`,
  );
  return [
    ...(story ? [heading(title)] : []),
    ...(feedback ? [text(feedback)] : []),
    text(breakLinks(exchanges.map(formatExchange).join('\n\n'))),
    ...references.flatMap(({ label, text }) => buildSection(label, [text])),
    ...buildSection(assessors ? `Assessed by ${assessors}` : prompt, lines),
    ...(tickHint ? [footnote(tickHint)] : []),
    ...(canTick ? buildTickControls(ref, row) : []),
    ...(story
      ? [buttons(story.isPractice ? MY_STORIES_BUTTON : createSaveStoryButton(story.roundId, story.index))]
      : []),
  ];
}

function formatExchange(
  { question, answer }: DebriefRow['exchanges'][number],
  index: number,
  all: DebriefRow['exchanges'],
): string {
  const isFirstAnswer = all.slice(0, index).every((earlier) => earlier.answer === undefined);
  const limit = MAX_QUOTE_LENGTHS[isFirstAnswer ? 'answer' : 'followUp'];
  if (answer === undefined) return truncateAtWord(question, limit);
  const quote = formatQuotation(toExcerpt(answer, limit));
  return `${truncateAtWord(question, limit)}\n${answer === '' ? '*You gave no written answer.*' : quote}`;
}

/** A select can't be submitted empty on every platform, so a button stands for none. */
function buildTickControls(ref: DebriefRef, { id: topic, story, points }: DebriefRow): MessageBlock[] {
  const createAction = (tag?: string) =>
    'roundId' in ref
      ? mockInterviewActions['star-assess'].id({ ...ref, page: story?.index, tag })
      : mockInterviewActions.reassess.id({ ...ref, topic, tag });
  const options = points.map(({ id, term }, index) => ({
    value: id,
    label: truncateAtWord(`${index + 1}. ${capitalize(term)}`, MAX_OPTION_LENGTH),
  }));
  return [
    {
      kind: 'select',
      action: createAction(),
      placeholder: 'Tick the points that you made',
      max: options.length,
      options,
    },
    buttons({ action: createAction('none'), label: 'None of these' }),
  ];
}
