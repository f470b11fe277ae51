/**
 * Lets the candidate assess each story against a strong example. Code cannot tell a good story from an empty one, so
 * every story gets the same checklist. A language model's feedback comes first, but only the checklist makes it ready.
 */

import { truncateAtWord } from '@quorum/util';
import { disambiguateName, escapeDisplayName } from '../../../chat/display-names.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import { UserError } from '../../../chat/user-error.ts';
import { formatBlockquote } from '../../practice/index.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { createSaveStoryButton } from '../stories/actions.ts';
import { behavioralActions } from './actions.ts';
import { formatFeedback } from './feedback.ts';
import { EXPECTED_SCOPE } from './follow-ups.ts';
import { findQuestion, type Principle } from './question-bank.ts';
import {
  type BehavioralRoundState,
  type BehavioralStory,
  listExchanges,
  listToldStories,
  updateStory,
} from './round.ts';
import { formatList, MAX_OPTION_LABEL_LENGTH } from './views.ts';

const MAX_STORY_QUOTE_LENGTH = 2000;
const MAX_FOLLOW_UP_QUOTE_LENGTH = 400;
/** A select cannot be submitted empty on every platform. */
const NONE_OPTION = { value: 'none', label: 'None of these yet' };

/** The ids are permanent, because stored assessments and posted selects refer to them. */
const listCriteria = ({ listenFor }: Principle) => [
  { id: 'situation', text: 'One real occasion, and what was at stake' },
  { id: 'action', text: 'The steps and decisions that were yours, and the reasons for them' },
  ...listenFor.map((text, index) => ({ id: `principle-${index}`, text })),
  { id: 'result', text: 'What changed, with a measurement from before and after' },
  { id: 'reflection', text: 'A specific thing that you would do differently' },
  { id: 'scope', text: 'The scope that your level calls for' },
];

/**
 * Records which criteria the candidate says that a story meets, replacing any earlier assessment of it.
 *
 * @param page The story's index among those that were told.
 * @throws UserError if there is no such story.
 */
export function recordSelfAssessment(
  state: BehavioralRoundState,
  page: number,
  metIds: readonly string[],
): BehavioralRoundState {
  const story = listToldStories(state)[page];
  const question = story && findQuestion(story.questionId);
  if (!question)
    throw new UserError('That story is not part of this round. Open it again from `/mock history`.');
  const gaps = listCriteria(question.principle)
    .map(({ id }) => id)
    .filter((id) => !metIds.includes(id));
  return updateStory(state, { gaps }, story);
}

export const formatStoryTitle = ({ questionId }: BehavioralStory, page: number): string =>
  [`Story ${page + 1}`, findQuestion(questionId)?.principle.name ?? []].flat().join(': ');

/** Returns undefined if no model has given feedback on the story. */
export function buildFeedbackBlocks(round: BehavioralRound, page: number): MessageBlock[] | undefined {
  const story = listToldStories(round.state)[page];
  if (!story?.feedback) return undefined;
  const action = behavioralActions['star-summary'].id({ roundId: round.id, page, view: 'checklist' });
  const links = buildPageLinks(round, page, { action, label: 'Compare with an example', style: 'primary' });
  return [
    ...(page === 0 ? buildPartnerFeedback(round) : []),
    heading(formatStoryTitle(story, page)),
    text(formatFeedback(story.feedback)),
    ...links,
  ];
}

/** Shows one story per page, with the example and the checklist. */
export function buildSelfAssessmentBlocks(round: BehavioralRound, page: number): MessageBlock[] {
  const story = listToldStories(round.state)[page];
  const blocks = story
    ? buildStoryBlocks(round, story, page)
    : [text('I have no written stories from this round, so there is nothing to assess.')];
  return [...(page === 0 ? buildPartnerFeedback(round) : []), ...blocks, ...buildPageLinks(round, page)];
}

export function buildPartnerFeedback(round: BehavioralRound): MessageBlock[] {
  const partner = round.partner ?? round.formerPartner;
  if (!partner?.feedback) return [];
  const name = escapeDisplayName(disambiguateName({ id: partner.learner, name: partner.name }));
  return [text(`**Feedback from ${name}**\n${formatBlockquote(escapeDisplayName(partner.feedback))}`)];
}

export function buildPageLinks({ id, state }: BehavioralRound, page: number, ...first: Button[]) {
  const links = [page - 1, page + 1]
    .filter((other) => listToldStories(state)[other])
    .map((other) => ({
      action: behavioralActions['star-summary'].id({ roundId: id, page: other }),
      label: other < page ? 'Previous story' : 'Next story',
    }));
  return listToldStories(state)[page] ? [buttons(...first, createSaveStoryButton(id, page), ...links)] : [];
}

function buildStoryBlocks(round: BehavioralRound, story: BehavioralStory, page: number): MessageBlock[] {
  const { level } = round.state;
  const principle = findQuestion(story.questionId)?.principle;
  const transcript = listExchanges(story, level).map(({ question, answer }, index) => {
    const limit = index === 0 ? MAX_STORY_QUOTE_LENGTH : MAX_FOLLOW_UP_QUOTE_LENGTH;
    const quote = escapeDisplayName(truncateAtWord(answer.replace(/\s+/g, ' '), limit));
    return `${truncateAtWord(question, limit)}\n${answer === '' ? '*You gave no written answer.*' : formatBlockquote(quote)}`;
  });
  const opening = [
    heading(formatStoryTitle(story, page)),
    text(`**What you said**\n${transcript.join('\n\n')}`),
  ];
  if (!principle) return opening;
  const { situation, action, result, reflection } = principle.example;
  const criteria = listCriteria(principle).map(({ id, text }, index) => ({
    id,
    text: `${index + 1}. ${text}`,
  }));
  const options = [
    ...criteria.map(({ id, text }) => ({ value: id, label: truncateAtWord(text, MAX_OPTION_LABEL_LENGTH) })),
    NONE_OPTION,
  ];
  return [
    ...opening,
    text(
      `**A strong example (fictional)**\n${formatList([
        `**Situation and task:** ${situation}`,
        `**Action:** ${action}`,
        `**Result:** ${result}`,
        `**Reflection:** ${reflection}`,
      ])}`,
    ),
    text(`**Common pitfalls**\n${formatList(principle.pitfalls)}`),
    text(
      `**Which of these does your story show?**\nCount one only if you can point to your own words for it, and they are as specific as the example’s.\n${criteria.map(({ text }) => text).join('\n')}\n\n${EXPECTED_SCOPE[level]}`,
    ),
    ...(story.gaps ? [markChatOnly(text(formatSelfAssessment(story)))] : []),
    {
      kind: 'select',
      role: 'reassessment',
      ticked: criteria.flatMap(({ id }) => (story.gaps?.includes(id) === false ? id : [])),
      action: behavioralActions['star-assess'].id({ roundId: round.id, page }),
      placeholder: 'Choose all that your story shows',
      options,
      min: 1,
      max: options.length,
    },
    footnote(
      'Stories aren’t judged, so there is no score. The example shows the level of detail to aim for. In an interview, tell only your own true stories.',
    ),
  ];
}

/** Returns the wording of the criteria that the candidate left unchecked. */
export function listUnmetCriteria({ questionId, gaps = [] }: BehavioralStory): string[] {
  const principle = findQuestion(questionId)?.principle;
  return (principle ? listCriteria(principle) : []).flatMap(({ id, text }) =>
    gaps.includes(id) ? text : [],
  );
}

/** Says what the candidate concluded about a story that they have assessed. */
export function formatSelfAssessment(story: BehavioralStory): string {
  const missing = listUnmetCriteria(story);
  return missing.length === 0
    ? '**By your own assessment, this story is ready.**'
    : `**By your own assessment, this story still needs:**\n${formatList(missing)}`;
}
