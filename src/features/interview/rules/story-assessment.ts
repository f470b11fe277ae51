/**
 * Lets the candidate assess each story against a strong example. Code cannot tell a good story from an empty one, so
 * every story gets the same checklist. A language model's feedback comes first, but only the checklist makes it ready.
 */

import { UserError } from '../../../chat/user-error.ts';
import type { Principle } from '../../../content/behavioral-questions.ts';
import {
  type BehavioralRoundState,
  type BehavioralStory,
  listToldStories,
  updateStory,
} from './behavioral.ts';
import { findQuestion } from './behavioral-questions.ts';

/** The ids are permanent, because stored assessments and posted selects refer to them. */
export const listCriteria = ({ listenFor }: Principle) => [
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

/** Returns the wording of the criteria that the candidate left unchecked. */
export function listUnmetCriteria({ questionId, gaps = [] }: BehavioralStory): string[] {
  const principle = findQuestion(questionId)?.principle;
  return (principle ? listCriteria(principle) : []).flatMap(({ id, text }) =>
    gaps.includes(id) ? text : [],
  );
}
