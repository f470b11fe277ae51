/** Lists a member's stories, saved or only told. My stories and progress both count from this list. */

import { truncateAtWord } from '@quorum/util';
import { partition } from 'es-toolkit/array';
import { LEADERSHIP_PRINCIPLES } from '../../../content/problems/index.ts';
import type { StoryAssessment, StoryContent, StoryInventory } from '../api.ts';
import { type BehavioralStory, listExchanges, listToldStories } from '../rules/behavioral.ts';
import { findQuestion } from '../rules/behavioral-questions.ts';
import { listUnmetCriteria } from '../rules/story-assessment.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import type { StoryRecord } from '../store/saved-stories.ts';

const DEFAULT_TITLE_LENGTH = 60;
const FOLLOW_UP_LABEL = 'Follow-up: ';

/** Lists the written stories of a round. An `origin` names the question, because a late answer can shift the pages. */
export const listTellings = (round: BehavioralRound) =>
  listToldStories(round.state).map((story, page) => ({
    round,
    story,
    page,
    origin: `round ${round.id} ${story.questionId}`,
  }));

export type Telling = ReturnType<typeof listTellings>[number];

/** A told story has no title, so its first words serve as one until the member changes it. */
function labelTelling({ story }: Telling): Omit<StoryContent, 'text'> {
  const opening = truncateAtWord(story.messages[0]?.text ?? '', DEFAULT_TITLE_LENGTH);
  const principle = findQuestion(story.questionId)?.principle.name;
  return { title: opening.replace(/\s+/g, ' '), principles: principle ? [principle] : [] };
}

/** The follow-ups are kept with their answers, which often make no sense alone. */
export const transcribeTelling = (telling: Telling): StoryContent => ({
  ...labelTelling(telling),
  text: listExchanges(telling.story, telling.round.state.level)
    .flatMap(({ question, answer }, index) => {
      if (answer === '') return [];
      return index === 0 ? answer : `${FOLLOW_UP_LABEL}${question}\n${answer}`;
    })
    .join('\n\n'),
});

/** Leaves out the paragraphs that quote a follow-up, because a round asks those again. */
export const removeFollowUps = (text: string): string =>
  text
    .split('\n\n')
    .filter((paragraph, i) => i === 0 || !paragraph.startsWith(FOLLOW_UP_LABEL))
    .join('\n\n');

/** The member's own judgment comes before a model's. */
function describeAssessment(story: BehavioralStory): StoryAssessment | undefined {
  if (story.gaps) {
    const gaps = listUnmetCriteria(story);
    return { gaps, summary: `When you last assessed it, it ${gaps.length > 0 ? 'lacked:' : 'was ready.'}` };
  }
  const gaps = story.feedback?.notes.flatMap(({ kind, comment }) => (kind === 'gap' ? comment : []));
  return (
    gaps && {
      gaps,
      summary: `In a language model’s opinion, ${gaps.length > 0 ? 'it needs work:' : 'it has no gaps.'}`,
    }
  );
}

export const isTellingOf = ({ id, origin }: StoryRecord, telling: Telling): boolean =>
  telling.origin === origin || telling.round.state.savedStoryId === id;

/** @param rounds Newest first. */
export const findLatestAssessment = (
  story: StoryRecord,
  rounds: readonly BehavioralRound[],
): StoryAssessment | undefined =>
  rounds
    .flatMap(listTellings)
    .filter((telling) => isTellingOf(story, telling))
    .map((telling) => describeAssessment(telling.story))
    .find(Boolean);

/**
 * Any written story counts, because code can't tell a good one from a placeholder, and nothing is earned for it.
 *
 * @param rounds Newest first.
 */
export function buildStoryInventory(
  records: readonly StoryRecord[],
  rounds: readonly BehavioralRound[],
): StoryInventory {
  const saved = records.map((story) => ({
    id: story.id,
    title: story.title,
    principles: story.principles,
    assessment: findLatestAssessment(story, rounds),
  }));
  const unsaved = rounds
    // A practice round retells a saved story, so it is never a story of its own.
    .filter(({ state }) => state.savedStoryId === undefined)
    .flatMap(listTellings)
    .filter((telling) => !records.some((story) => isTellingOf(story, telling)))
    .map((telling) => ({
      ...labelTelling(telling),
      roundId: telling.round.id,
      page: telling.page,
      assessment: describeAssessment(telling.story),
    }));
  const shown = new Set([...saved, ...unsaved].flatMap(({ principles }) => principles));
  const [covered, missing] = partition(LEADERSHIP_PRINCIPLES, (name) => shown.has(name));
  return { saved, unsaved, principles: LEADERSHIP_PRINCIPLES, covered, missing };
}
