/** Applies a move to a behavioral round. It is pure: the caller supplies the time and stores the result. */

import { formatThousands } from '@quorum/util';
import { UserError } from '../../../chat/user-error.ts';
import { countWords } from '../conversation/intents.ts';
import { type FollowUpId, findFollowUpPrompt, listOpenFollowUps } from './follow-ups.ts';
import {
  type BehavioralRoundState,
  type BehavioralStory,
  createStory,
  endRound,
  findOpenModelFollowUp,
  getCurrentStory,
  getOpenFollowUp,
  isRoundOver,
  requireQuestion,
  STORIES_PER_ROUND,
} from './round.ts';

/**
 * - `done`: The story is finished, so ask a follow-up. A partner uses it to have the bot ask the next one.
 * - `skip`: Skip the open follow-up, or else the question.
 * - `another`: Ask a different question about the same principle.
 * - `solo`: Continue without the partner.
 */
export const ROUND_CONTROLS = ['done', 'rephrase', 'skip', 'another', 'next', 'solo', 'end'] as const;
export type RoundControl = (typeof ROUND_CONTROLS)[number];

export type BehavioralRoundInput =
  /** `step` is the step at which the button was shown. Typed commands have none. */
  | { readonly type: RoundControl; readonly step?: number }
  /** A complete answer from the form, which was opened for the story at `storyIndex`. */
  | { readonly type: 'answer'; readonly text: string; readonly storyIndex: number }
  /** A typed message, which more may follow. */
  | { readonly type: 'partial-answer'; readonly text: string }
  /** The candidate has not typed anything for a while since the message with this event key. */
  | { readonly type: 'pause'; readonly messageKey: string }
  /** The language model's turn after the move with this event key. It has no text if the model failed. */
  | { readonly type: 'model-turn'; readonly messageKey: string; readonly text: string | undefined };

interface BehavioralInputContext {
  readonly eventKey: string;
  readonly now: number;
  /** With a partner, the bot records answers but asks follow-ups only on request. */
  readonly hasPartner: boolean;
  /** With a model, a move that calls for a follow-up sets `pendingKey` instead, and a `model-turn` asks it. */
  readonly hasModel: boolean;
}

export interface BehavioralRoundTransition {
  readonly state: BehavioralRoundState;
  /** Markdown. It is empty if the bot has nothing to say. */
  readonly replyText: string;
}

const MAX_STORY_LENGTH = 20_000;
/** An event is redelivered only while it is unanswered, so only the latest ones need to be remembered. */
const MAX_HANDLED_EVENTS = 50;
/** A typed story with fewer words than this is assumed to continue in the next message. */
const MIN_COMPLETE_STORY_WORDS = 100;
const MODEL_FALLBACK_NOTICE =
  '*The language model isn’t available, so I’m using my standard follow-ups. Your answer is saved.*';
const ROUND_OVER_MESSAGE = 'This round is over. Use `/mock start format=behavioral` to start another.';

/**
 * Applies a move once. Repeating an event key returns the first reply and leaves the state alone.
 *
 * @throws UserError if the round is over, the button is out of date, or the answer is empty or too long.
 */
export function applyRoundMove(
  state: BehavioralRoundState,
  move: BehavioralRoundInput,
  context: BehavioralInputContext,
): BehavioralRoundTransition {
  const { eventKey, now } = context;
  const earlier = state.handledEvents.find(({ key }) => key === eventKey);
  if (earlier) return { state, replyText: earlier.replyText };
  if ('messageKey' in move && state.pendingKey !== move.messageKey) return { state, replyText: '' };
  if (isRoundOver(state, now)) throw new UserError(ROUND_OVER_MESSAGE);
  if ('step' in move && move.step !== state.step && ['done', 'skip', 'another', 'next'].includes(move.type))
    throw new UserError('That button belongs to an earlier question. Use the buttons on the latest message.');

  const { state: next, replyText } = dispatchMove({ ...state, pendingKey: undefined }, move, context);
  const handledEvents = [...state.handledEvents, { key: eventKey, replyText }].slice(-MAX_HANDLED_EVENTS);
  return { state: { ...next, handledEvents, activeAt: now }, replyText };
}

function dispatchMove(
  state: BehavioralRoundState,
  move: BehavioralRoundInput,
  context: BehavioralInputContext,
): BehavioralRoundTransition {
  const story = getCurrentStory(state);
  const currentIndex = state.stories.length - 1;
  switch (move.type) {
    case 'partial-answer': {
      const pendingKey = context.hasPartner ? undefined : context.eventKey;
      return { state: { ...addMessage(state, currentIndex, move.text), pendingKey }, replyText: '' };
    }
    case 'answer': {
      const updated = addMessage(state, move.storyIndex, move.text);
      if (move.storyIndex !== currentIndex)
        return { state: updated, replyText: 'I added that to your earlier story.' };
      return context.hasPartner ? { state: updated, replyText: '' } : requestFollowUp(updated, context);
    }
    case 'pause':
      return isStillTelling(story)
        ? {
            state: updateCurrentStory(state, { phase: 'telling' }),
            replyText: 'I’m listening. When your story is finished, type `done` or press *Done*.',
          }
        : requestFollowUp(state, context);
    case 'model-turn':
      return move.text === undefined ? askFallbackFollowUp(state) : askFollowUp(state, move.text);
    case 'done': {
      // A "done" that crosses with the bot's follow-up must not skip it.
      const isUnanswered =
        story.phase === 'probing' && story.messages.at(-1)?.followUp !== story.askedFollowUps.at(-1);
      return isUnanswered && !context.hasPartner
        ? { state, replyText: formatCurrentPrompt(state) }
        : requestFollowUp(state, context);
    }
    case 'rephrase':
      return { state, replyText: getCurrentPrompt(state).rephrased };
    case 'skip':
      return story.phase === 'probing' ? requestFollowUp(state, context) : askNextQuestion(state);
    case 'another':
      return (
        askQuestion(state, story.number) ?? {
          state,
          replyText: 'I have no other questions about this principle. Answer this one, or type `next`.',
        }
      );
    case 'next':
      return askNextQuestion(state);
    case 'solo':
      return {
        state: { ...state, isSolo: true },
        replyText: `I’ll ask the questions from here on.\n\n${formatCurrentPrompt(state)}`,
      };
    case 'end':
      return concludeRound(state);
  }
}

const joinMessages = ({ messages }: BehavioralStory): string => messages.map(({ text }) => text).join(' ');

function addMessage(state: BehavioralRoundState, storyIndex: number, rawText: string): BehavioralRoundState {
  const story = state.stories[storyIndex];
  const text = rawText.trim();
  if (!story) throw new UserError('That question is not part of this round.');
  if (text === '') throw new UserError('Your answer was empty. Write a few sentences and try again.');
  if (joinMessages(story).length + text.length > MAX_STORY_LENGTH)
    throw new UserError(
      `A story can have up to ${formatThousands(MAX_STORY_LENGTH)} characters, so I didn’t save that part. Shorten it, or type \`next\` to move on.`,
    );
  const followUp = getOpenFollowUp(story);
  const messages = [...story.messages, { text, ...(followUp && { followUp }) }];
  return { ...state, stories: state.stories.map((one) => (one === story ? { ...story, messages } : one)) };
}

/** The next paragraph of a story can take minutes to type, so a pause alone does not mean that it is finished. */
function isStillTelling(story: BehavioralStory): boolean {
  if (story.phase !== 'asked') return story.phase === 'telling';
  return countWords(joinMessages(story)) < MIN_COMPLETE_STORY_WORDS;
}

const updateCurrentStory = (
  state: BehavioralRoundState,
  changes: Partial<BehavioralStory>,
): BehavioralRoundState => ({
  ...state,
  stories: [...state.stories.slice(0, -1), { ...getCurrentStory(state), ...changes }],
});

function findNextFollowUp(state: BehavioralRoundState): FollowUpId | undefined {
  const story = getCurrentStory(state);
  return listOpenFollowUps(story.askedFollowUps, requireQuestion(story), state.level)[0];
}

function requestFollowUp(
  state: BehavioralRoundState,
  { hasModel, hasPartner, eventKey }: BehavioralInputContext,
): BehavioralRoundTransition {
  // A partner may have heard the story on a call.
  if (!hasPartner && getCurrentStory(state).messages.length === 0)
    throw new UserError('There is no story to follow up on yet. The question needs an answer first.');
  return hasModel && findNextFollowUp(state)
    ? { state: { ...state, pendingKey: eventKey }, replyText: '' }
    : askFollowUp(state);
}

/** The bot never moves to the next question by itself, so a late addition cannot end up in the wrong story. */
function askFollowUp(state: BehavioralRoundState, modelText?: string): BehavioralRoundTransition {
  const { askedFollowUps, modelFollowUps } = getCurrentStory(state);
  const followUp = modelText ? (`model-${askedFollowUps.length}` as const) : findNextFollowUp(state);
  const next = followUp
    ? {
        ...updateCurrentStory(state, {
          phase: 'probing',
          askedFollowUps: [...askedFollowUps, followUp],
          ...(modelText && { modelFollowUps: { ...modelFollowUps, [followUp]: modelText } }),
        }),
        step: state.step + 1,
      }
    : updateCurrentStory(state, { phase: 'finished' });
  return { state: next, replyText: formatCurrentPrompt(next) };
}

/** Says that the model has dropped out, but only once while it stays away from a story. */
function askFallbackFollowUp(state: BehavioralRoundState): BehavioralRoundTransition {
  const story = getCurrentStory(state);
  const asked = askFollowUp(state);
  return story.askedFollowUps.length === 0 || findOpenModelFollowUp(story)
    ? { ...asked, replyText: `${MODEL_FALLBACK_NOTICE}\n\n${asked.replyText}` }
    : asked;
}

/** Returns undefined if every question that was planned for this story has been used. */
function askQuestion(state: BehavioralRoundState, number: number): BehavioralRoundTransition | undefined {
  const id = state.plan[number - 1]?.find((one) =>
    state.stories.every(({ questionId }) => questionId !== one),
  );
  if (id === undefined) return undefined;
  const next = { ...state, stories: [...state.stories, createStory(id, number)], step: state.step + 1 };
  return { state: next, replyText: formatCurrentPrompt(next) };
}

const askNextQuestion = (state: BehavioralRoundState): BehavioralRoundTransition =>
  askQuestion(state, getCurrentStory(state).number + 1) ?? concludeRound(state);

const concludeRound = (state: BehavioralRoundState): BehavioralRoundTransition => ({
  state: endRound(state),
  replyText: 'That’s the end of the behavioral round.',
});

function getCurrentPrompt(state: BehavioralRoundState) {
  const story = getCurrentStory(state);
  const modelText = findOpenModelFollowUp(story);
  if (modelText)
    return { text: modelText, rephrased: `${modelText}\n\nTell me which part is unclear, or type \`skip\`.` };
  const question = requireQuestion(story);
  return findFollowUpPrompt(getOpenFollowUp(story) ?? '', question, state.level) ?? question;
}

/** Formats what the candidate is expected to respond to now, as Markdown. */
export function formatCurrentPrompt(state: BehavioralRoundState): string {
  const story = getCurrentStory(state);
  if (story.phase === 'finished')
    return 'That’s all the time we have for this story. You can still add to it, and you’ll assess it against a strong example when the round ends.';
  const { text } = getCurrentPrompt(state);
  if (story.phase === 'probing') return text;
  return `**Story ${story.number} of ${STORIES_PER_ROUND}: ${requireQuestion(story).principle.name}**\n${text}`;
}
