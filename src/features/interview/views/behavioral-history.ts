/** Lists a candidate's past rounds. */

import { formatCountWithNoun, truncateAtWord } from '@quorum/util';
import { buttons, formatTimeTag, type MessageBlock, text } from '../../../chat/index.ts';
import { behavioralActions, MY_STORIES_BUTTON } from '../actions.ts';
import { isRoundOver, listToldStories, nameRound } from '../rules/behavioral.ts';
import { findQuestion } from '../rules/behavioral-questions.ts';
import type { InterviewViewContext } from '../services.ts';
import type { Attendance } from '../store/attendance.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { isListedAlone } from './advice.ts';
import { MAX_OPTION_LABEL_LENGTH } from './behavioral.ts';
import { addFeedbackLine } from './focus.ts';
import { describeOutcome } from './outcome.ts';

/** This many rounds are enough to answer every question four times. */
const MAX_REMEMBERED_ROUNDS = 100;
const MAX_HISTORY_ROUNDS = 25;
const MAX_HISTORY_LINES = 10;

/** Returns the learner's rounds that count toward what they have practiced, newest first. */
export const listPastRounds = ({ store, learner }: InterviewViewContext): Promise<BehavioralRound[]> =>
  store.behavioralRounds.listByLearner(learner.id, MAX_REMEMBERED_ROUNDS);

/** Describes a round for a list of rounds. */
export function summarizeRound(round: BehavioralRound, records: readonly Attendance[], now: number) {
  const { id, at, state, partner } = round;
  const stories = listToldStories(state);
  const principles = stories.flatMap(({ questionId }) => findQuestion(questionId)?.principle.name ?? []);
  // A partner may have heard stories that the bot didn't.
  const result =
    partner || (state.isSolo && stories.length === 0)
      ? 'with a partner'
      : state.hasUnreadText
        ? 'partly read'
        : formatCountWithNoun(stories.length, 'story', 'stories');
  const outcome = state.savedStoryId === undefined ? describeOutcome(round, records) : 'for practice';
  return {
    id,
    at,
    title: [...new Set(principles)].join(' · ') || nameRound(state).title,
    status: isRoundOver(state, now) ? `${result}, ${outcome}` : 'in progress',
  };
}

/** Builds the behavioral section of `/mock history`, which is empty if there are no rounds to show. */
export async function buildBehavioralHistoryBlocks(
  records: readonly Attendance[],
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  const past = await listPastRounds(context);
  const rounds = past
    .filter(isListedAlone)
    .slice(0, MAX_HISTORY_ROUNDS)
    .map((round) => ({ round, ...summarizeRound(round, records, context.now()) }));
  if (rounds.length === 0) return past.length > 0 ? [buttons(MY_STORIES_BUTTON)] : [];
  const lines = [];
  for (const { round, at, title, status } of rounds.slice(0, MAX_HISTORY_LINES))
    lines.push(await addFeedbackLine(`${formatTimeTag(at)} **${title}** ${status}`, round, context));
  return [
    text(['**Behavioral rounds**', ...lines].join('\n')),
    ...past
      .filter(({ state }) => !isRoundOver(state, context.now()))
      .map(({ id }) =>
        buttons({
          action: behavioralActions['star-more'].id({ roundId: id }),
          label: 'Continue or end round',
        }),
      ),
    buttons(MY_STORIES_BUTTON),
    {
      kind: 'select',
      action: behavioralActions['star-summary'].id(),
      placeholder: 'Open a behavioral round',
      options: rounds.map(({ id, title, status }) => ({
        value: String(id),
        label: truncateAtWord(title, MAX_OPTION_LABEL_LENGTH),
        description: status,
      })),
    },
  ];
}
