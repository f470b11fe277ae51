/** Decides whether a round counts. Only `flows/conclude.ts` asks, and everything else reads what it stored. */

import { MINUTE_MS } from '@quorum/util';
import { TEAM_INTERVIEW_MINUTES } from '../../leaderboard/index.ts';
import { listTopicIds } from './agenda.ts';
import { type BehavioralRoundState, listToldStories } from './behavioral.ts';
import { isFullLength } from './behavioral-machine.ts';
import { getDiscussion, type InterviewState, wasDiscussed } from './design.ts';

export const TEAM_RULE_TEXT = `A team interview counts only if it lasts at least ${TEAM_INTERVIEW_MINUTES} minutes, and an interviewer presses a button, writes or gives feedback.`;
export const SOLO_RULE_TEXT =
  'An interview counts as completed once you have discussed its central question and half of the agenda.';

/** Friends grade each other, often on a call, so nothing depends on what was typed, ticked or voted. */
export const isTeamRoundCompleted = (
  candidate: number,
  people: readonly { readonly learner: number; readonly role: string; readonly teamMs: number }[],
): boolean =>
  // Linking two accounts can make a candidate their own interviewer.
  people.some(({ role, learner }) => role === 'interviewer' && learner !== candidate) &&
  people.some(({ teamMs }) => teamMs >= TEAM_INTERVIEW_MINUTES * MINUTE_MS);

/** Checks whether the central question and at least half of the agenda were discussed. */
export function isDesignCompleted(state: InterviewState): boolean {
  const ids = listTopicIds(state).filter((id) => id !== 'hardest');
  const discussed = ids.filter((id) => wasDiscussed(state, id));
  const [central = ''] = state.deepDives;
  return (
    (wasDiscussed(state, central) || getDiscussion(state, central).assessment !== undefined) &&
    2 * discussed.length >= ids.length
  );
}

/** A written story is whole once it got a follow-up, the round moved on from it, or it reached full length. */
export const hasWholeStory = (state: BehavioralRoundState): boolean =>
  listToldStories(state).some(
    (story) => story.phase === 'probing' || story.phase === 'finished' || isFullLength(story),
  );
