/** Builds the candidate's private summary and their list of past rounds. */

import { disambiguateName, escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, footnote, formatTimeTag, heading, type MessageBlock, text } from '../../../chat/index.ts';
import type { InterviewLevel } from '../../../content/problems/index.ts';
import { formatCountWithNoun } from '../../../lib/format.ts';
import { truncateAtWord } from '../../../lib/text.ts';
import { formatBlockquote } from '../../practice/index.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { behavioralActions } from './actions.ts';
import { EXPECTED_SCOPE } from './follow-ups.ts';
import { findQuestion } from './question-bank.ts';
import { type BehavioralStory, getStoryTexts, isRoundOver, listToldStories } from './round.ts';
import { findStoryEvidence, type StarStoryPart } from './star.ts';
import { formatPrincipleAdvice } from './views.ts';

const MAX_QUOTE_LENGTH = 300;
const MAX_HISTORY_ROUNDS = 25;
const MAX_HISTORY_LINES = 10;
const MAX_OPTION_LABEL_LENGTH = 75;

const PARTS: readonly { readonly part: StarStoryPart; readonly label: string; readonly advice: string }[] = [
  { part: 'situation', label: 'Situation', advice: 'Open with one real occasion and what was at stake.' },
  { part: 'task', label: 'Task', advice: 'Say what you were responsible for.' },
  {
    part: 'action',
    label: 'Your own actions',
    advice: 'Say “I” for the steps and decisions that were yours.',
  },
  { part: 'data', label: 'Data', advice: 'Name the evidence behind your decision.' },
  { part: 'result', label: 'Result', advice: 'Say how it ended, even if it ended badly.' },
  { part: 'metric', label: 'Measurable result', advice: 'Give a number from before and after.' },
  { part: 'scope', label: 'Reach beyond your team', advice: 'Say who else you had to influence.' },
  { part: 'reflection', label: 'Reflection', advice: 'Say what you learned or would change.' },
];

const formatQuote = (words: string): string =>
  `“${escapeDisplayName(truncateAtWord(words.replace(/\s+/g, ' '), MAX_QUOTE_LENGTH))}”`;

/** Shows one story per page, which keeps each page within the platforms' message limits. */
export function buildSummaryBlocks({ id, state, partner }: BehavioralRound, page: number): MessageBlock[] {
  const stories = listToldStories(state);
  const story = stories[page];
  const blocks = story
    ? buildStoryBlocks(story, page, state.level)
    : [text('You didn’t write any stories in this round, so I have nothing to summarize.')];
  if (partner?.feedback && page === 0) {
    const name = escapeDisplayName(disambiguateName({ id: partner.learner, name: partner.name }));
    blocks.unshift(
      text(`**Feedback from ${name}**\n${formatBlockquote(escapeDisplayName(partner.feedback))}`),
    );
  }
  const links = [page - 1, page + 1]
    .filter((other) => stories[other])
    .map((other) => ({
      action: behavioralActions['star-summary'].id({ roundId: id, page: other }),
      label: other < page ? 'Previous story' : 'Next story',
    }));
  return links.length > 0 ? [...blocks, buttons(...links)] : blocks;
}

function buildStoryBlocks(story: BehavioralStory, page: number, level: InterviewLevel): MessageBlock[] {
  const question = findQuestion(story.questionId);
  const evidence = findStoryEvidence(getStoryTexts(story));
  const sections = {
    'What I noticed': [] as string[],
    'What I had to ask for': [] as string[],
    'What I didn’t find': [] as string[],
  };
  for (const { part, label, advice } of PARTS) {
    if (part === 'scope' && level === 3) continue;
    const quote = evidence[part];
    // A reply to a follow-up is shown even if its wording was not recognized, because it may well answer it.
    const reply = story.messages.find(({ followUp }) => followUp === part)?.text;
    if (reply) sections['What I had to ask for'].push(`- **${label}:** ${formatQuote(quote ?? reply)}`);
    else if (quote) sections['What I noticed'].push(`- **${label}:** ${formatQuote(quote)}`);
    else sections['What I didn’t find'].push(`- **${label}:** ${advice}`);
  }
  return [
    heading(`Story ${page + 1}${question ? `: ${question.principle.name}` : ''}`),
    ...(question ? [text(formatBlockquote(question.text))] : []),
    ...Object.entries(sections).flatMap(([title, lines]) =>
      lines.length > 0 ? [text(`**${title}**\n${lines.join('\n')}`)] : [],
    ),
    ...(question ? [text(formatPrincipleAdvice(question.principle))] : []),
    text(EXPECTED_SCOPE[level]),
    footnote(
      'I find these parts by their wording, so I can miss one or quote the wrong sentence. I can’t judge whether a story is convincing, so there is no score. Compare it with the advice, or ask a partner.',
    ),
  ];
}

/** Describes a round for a list of rounds. */
export function summarizeRound({ id, at, state }: BehavioralRound, now: number) {
  const stories = listToldStories(state);
  const principles = stories.flatMap(({ questionId }) => findQuestion(questionId)?.principle.name ?? []);
  return {
    id,
    at,
    title: [...new Set(principles)].join(' · ') || 'Behavioral round',
    status: isRoundOver(state, now) ? formatCountWithNoun(stories.length, 'story', 'stories') : 'in progress',
  };
}

/** Builds the behavioral section of `/mock history`, which is empty if there are no rounds to show. */
export async function buildBehavioralHistoryBlocks({
  store,
  learner,
  now,
}: InterviewContext): Promise<MessageBlock[]> {
  const rounds = (await store.behavioralRounds.listByLearner(learner.id, MAX_HISTORY_ROUNDS)).map((round) =>
    summarizeRound(round, now()),
  );
  if (rounds.length === 0) return [];
  const lines = rounds
    .slice(0, MAX_HISTORY_LINES)
    .map(({ at, title, status }) => `${formatTimeTag(at)} **${title}** ${status}`);
  return [
    text(['**Behavioral rounds**', ...lines].join('\n')),
    {
      kind: 'select',
      action: behavioralActions['star-summary'].id(),
      placeholder: 'Open a behavioral summary',
      options: rounds.map(({ id, title, status }) => ({
        value: String(id),
        label: truncateAtWord(title, MAX_OPTION_LABEL_LENGTH),
        description: status,
      })),
    },
  ];
}
