/** Starts a round of one question on a saved story. The round gets the story's text only if the member tells it there. */

import { hash } from 'node:crypto';
import { UserError } from '../../../bot/command.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, type Reply, text } from '../../../chat/index.ts';
import { saveNewRound } from '../behavioral/commands.ts';
import { openPrivatePlace, postPrivateOpening } from '../behavioral/private-place.ts';
import { formatThreadSubject, getCurrentStory, isRoundOver } from '../behavioral/round.ts';
import { playRoundMove } from '../behavioral/turn.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { MY_STORIES_BUTTON } from './actions.ts';
import { removeFollowUps } from './inventory.ts';
import { loadOwnStory } from './library.ts';

const hasHandled = ({ state }: BehavioralRound, { eventKey }: InterviewContext): boolean =>
  state.handledEvents.some(({ key }) => key === eventKey);

/** @throws UserError if no direct message can be used, or if another round is in the way. */
export async function practiceStory(storyId: number, context: InterviewContext): Promise<BehavioralRound> {
  const { store, learner, eventKey, chatEvent, now } = context;
  const savedStory = await loadOwnStory(storyId, context);
  if (savedStory.principles.length === 0)
    throw new UserError('Edit this story first, and choose a Leadership Principle for me to ask about.');
  const [active] = await store.behavioralRounds.listActive(learner.id);
  if (active && hasHandled(active, context) && !chatEvent.crashedAttemptCount) return active;
  // A new round ends the one before it, which one press must not do to anything but another practice round.
  if (active && !isRoundOver(active.state, now()) && active.state.savedStoryId === undefined)
    throw new UserError('You have a round in progress. Finish or end it before you practice a story.');

  const greeting = {
    blocks: [text('Your practice round starts here.'), buttons(MY_STORIES_BUTTON)],
    dedupeKey: `practice-${hash('sha256', eventKey).slice(0, 12)}`,
  };
  const channelRef = await openPrivatePlace(greeting, context);
  const { round, notice } = await saveNewRound({ savedStory }, { ...context, channelRef });
  const subject = formatThreadSubject(round.id);
  await store.threads.assign(channelRef, { command: 'mock', subject, learner: learner.id, at: now() });
  const title = text(`Your story: **${escapeDisplayName(savedStory.title)}**`);
  await postPrivateOpening(round, context, [...notice, title]);
  return round;
}

/** Answers the question with the saved text, so that the member can go straight to the follow-ups. */
export async function tellSavedStory(round: BehavioralRound, context: InterviewContext): Promise<Reply> {
  const { state } = round;
  const story = await loadOwnStory(state.savedStoryId ?? 0, context);
  if (getCurrentStory(state).messages.length > 0 && !hasHandled(round, context))
    throw new UserError('You have already told this story. Use the buttons on the latest message.');
  return playRoundMove(
    round,
    { type: 'answer', text: removeFollowUps(story.text), storyIndex: state.stories.length - 1 },
    context,
  );
}
