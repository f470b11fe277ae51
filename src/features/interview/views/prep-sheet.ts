/** The prep sheet: what a partner reads in five minutes before leading an interview. */

import { capitalize, escapeMarkdown } from '@quorum/util';
import { compact } from 'es-toolkit';
import type { Button } from '../../../chat/index.ts';
import type { InterviewLevel, Problem, Topic } from '../../../content/problems/index.ts';
import { mockInterviewActions } from '../actions.ts';
import type { SheetPage } from '../api.ts';
import {
  describeExpectations,
  formatPoint,
  getTopic,
  getTopicTitle,
  LEVEL_NAMES,
  listEstimates,
  listMisconceptions,
  listTopicIds,
} from '../rules/agenda.ts';
import { EXPECTED_SCOPE, listStandardFollowUps } from '../rules/behavioral-questions.ts';
import type { InterviewState } from '../rules/design.ts';
import { formatList, listKeyFacts } from '../rules/facts.ts';
import { NO_VETTED_ANSWER_TEXT } from './general-problems.ts';

export type SheetSource = { readonly lobbyId: number } | { readonly interviewId: number };

export const getSheetAction = (source: SheetSource, page: number): string =>
  'lobbyId' in source
    ? mockInterviewActions['lobby-sheet'].id({ ...source, page })
    : mockInterviewActions.sheet.id({ ...source, page });

export const createSheetButton = (source: SheetSource): Button => ({
  action: getSheetAction(source, 0),
  label: 'Prep sheet',
});

const formatSection = (title: string, items: readonly string[]): string =>
  items.length > 0 ? `**${title}**\n${formatList(items)}` : '';

export const buildStoriesPage = (level: InterviewLevel): SheetPage => ({
  title: 'The stories',
  paragraphs: [
    'Quorum asks for each story, and you follow up. Listen for what they did themselves, and for a measured result.',
    `**The bar, as the candidate is told:** ${EXPECTED_SCOPE[level]}`,
    formatSection('Follow-ups for any story', listStandardFollowUps()),
  ],
});

/** The guide has every question and point in full, so the sheet names the ones that are the same in every problem. */
function summarizeTopic(topic: Topic, problem: Problem, level: InterviewLevel): string {
  const { id, section, question, points, answer } = topic;
  if (id === 'design-review') return `**${getTopicTitle(topic)}**\nListen for its bug: ${answer}`;
  const isStandard = !problem.general && section !== 'dive' && section !== 'failure';
  const terms = points.flatMap((point) => (point.level <= level ? point.term : []));
  return `**${isStandard ? getTopicTitle(topic) : question}**${terms.length > 0 ? `\nListen for: ${terms.join(', ')}` : ''}`;
}

/**
 * Lists up to five pages on the questions that an interview plans to ask. They give away the solution.
 *
 * @param teamAnswer The strong answer to a question of the team's own, as plain text.
 */
export function listSheetPages(
  interview: InterviewState,
  problem: Problem,
  teamAnswer?: string,
): SheetPage[] {
  const { level, deepDives } = interview;
  const central = getTopic(problem, deepDives[0] ?? 'design');
  const pages = {
    'The crux': [
      problem.prompt,
      teamAnswer
        ? `**Your team’s strong answer:** ${escapeMarkdown(teamAnswer)}`
        : problem.general && NO_VETTED_ANSWER_TEXT,
      `**The central question:** ${central.question}`,
      central.pushback && `**Then push back:** ${central.pushback}`,
      central.answer && `**A strong answer:** ${central.answer}`,
      formatSection(
        'Listen for',
        central.points.flatMap((point) => (point.level <= level ? formatPoint(point, level) : [])),
      ),
      `**The bar for ${LEVEL_NAMES[level]}:** ${describeExpectations(problem, level).replace(/^\*\*.*?\*\*\s*/, '')}`,
    ],
    'The facts': [
      formatSection('Answer when asked', listKeyFacts(problem)),
      formatSection(
        'Worked figures',
        listEstimates(problem).map(({ name, calculation }) => `${capitalize(name)}: ${calculation}`),
      ),
    ],
    // A candidate's design covers hard parts that this interview won't ask about, but five minutes allow only one of them.
    'A strong design': [
      'design',
      ...deepDives.filter((id) => id in problem.rubric.agenda.deepDives).slice(1, 3),
    ]
      .map((id) => getTopic(problem, id))
      .map(({ id, question, answer }) => answer && (id === 'design' ? answer : `**${question}**\n${answer}`)),
    'The questions': listTopicIds(interview).map((id) =>
      id === central.id
        ? '**The central question**\nSee the first page.'
        : summarizeTopic(getTopic(problem, id), problem, level),
    ),
    'Common mistakes': [
      formatSection('These claims are false, so push back if you hear one', listMisconceptions(problem)),
    ],
  };
  return Object.entries(pages)
    .map(([title, paragraphs]) => ({ title, paragraphs: compact(paragraphs) }))
    .filter(({ paragraphs }) => paragraphs.length > 0);
}
