/** Applies a move to a behavioral round. It is pure: the caller supplies the time and stores the result. */

import { formatThousands, MINUTE_MS } from '@quorum/util';
import { UserError } from '../../../chat/user-error.ts';
import { countWords } from '../../../content/questions/index.ts';
import { USAGE_LIMIT_TEXT } from '../../../infra/llm/token-budget.ts';
import { sanitizeTurnText } from '../../../infra/llm/turn-text.ts';
import {
  AMAZON_ROUND,
  type BehavioralRoundState,
  type BehavioralStory,
  createStory,
  endRound,
  findNextQuestionId,
  findOpenModelFollowUp,
  getCurrentStory,
  getOpenFollowUp,
  isAwaitingAnswer,
  isRoundOver,
  nameRound,
  requireQuestion,
  updateAmazonPart,
  updateStory,
} from './behavioral.ts';
import { findFollowUpPrompt, listOpenFollowUps, MODEL_FOLLOW_UPS } from './behavioral-questions.ts';
import { addStoryTime, refundStoryTime, resumeStories } from './behavioral-timer.ts';
import { REFUND_TEXT } from './clock.ts';
import { createFeedback, formatFeedback, type StoryFeedback } from './story-feedback.ts';

/**
 * - `done`: The answer is finished, so ask a follow-up. A partner uses it to have the bot ask the one that they chose.
 * - `skip`: Skip the open follow-up, or else the question.
 * - `another`: Ask a different question about the same principle.
 * - `solo`: Continue without the partner.
 * - `forgive`: Give back the time that an outage took.
 */
export const ROUND_CONTROLS = [
  'done',
  'rephrase',
  'skip',
  'another',
  'next',
  'solo',
  'forgive',
  'end',
] as const;
export type RoundControl = (typeof ROUND_CONTROLS)[number];

export type BehavioralRoundInput =
  /** `step` is the step at which the button was shown. Typed commands have none. `followUp` is a partner's choice. */
  | { readonly type: RoundControl; readonly step?: number; readonly followUp?: string }
  /** Text from the form, which was opened for the story at `storyIndex`. Only a model responds before `done`. */
  | { readonly type: 'answer'; readonly text: string; readonly storyIndex: number }
  /** A typed message, which more may follow. */
  | { readonly type: 'partial-answer'; readonly text: string }
  /** The candidate has typed nothing for a while since the message with this event key, so a model may respond. */
  | { readonly type: 'pause'; readonly messageKey: string }
  /** The language model's turn after the move with this event key. See `requestModelFollowUp` for its text. */
  | {
      readonly type: 'model-turn';
      readonly messageKey: string;
      readonly text?: string;
      readonly isOverBudget?: boolean;
    }
  | RelayedTurn;

/** A turn of a round that an MCP assistant leads. Its parts are applied in this order, and all or none are saved. */
interface RelayedTurn {
  readonly type: 'relay';
  readonly previousTurn?: string;
  readonly message?: string;
  readonly notes?: StoryFeedback['notes'];
  readonly move?: RoundControl;
}

interface InputCircumstances {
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
/** An assistant may leave fewer words than this without feedback, because they may not be a story at all. */
const MIN_ASSESSED_WORDS = 30;
/** However late an Amazon round is running, a story gets this many follow-ups. */
const MIN_TIMED_FOLLOW_UPS = 2;
export const LISTENING_TEXT = 'I’m listening. Press *Done* when you have finished.';

export const describeEnd = ({ amazon }: BehavioralRoundState): string =>
  amazon?.hasReachedDesign
    ? 'This round has moved on to the design. Use the buttons on the latest message.'
    : 'This round is over. Use `/mock start` to start another.';

/**
 * Applies a move once. Repeating an event key returns the first reply and leaves the state alone.
 *
 * @throws UserError if the round is over, the button is out of date, or the answer is empty or too long.
 * @throws InvalidInputError if an assistant's notes misquote the story.
 */
export function applyRoundMove(
  state: BehavioralRoundState,
  move: BehavioralRoundInput,
  context: InputCircumstances,
): BehavioralRoundTransition {
  const { eventKey, now } = context;
  const earlier = state.handledEvents.find(({ key }) => key === eventKey);
  if (earlier) return { state, replyText: earlier.replyText };
  if ('messageKey' in move && state.pendingKey !== move.messageKey) return { state, replyText: '' };
  if (isRoundOver(state, now)) throw new UserError(describeEnd(state));
  if ('step' in move && move.step !== state.step && ['done', 'skip', 'another', 'next'].includes(move.type))
    throw new UserError('That button belongs to an earlier question. Use the buttons on the latest message.');

  const timed =
    move.type === 'model-turn' ? addStoryTime(state, now - state.activeAt) : resumeStories(state, now);
  const { state: next, replyText } = dispatchMove({ ...timed, pendingKey: undefined }, move, context);
  const handledEvents = [...state.handledEvents, { key: eventKey, replyText }].slice(-MAX_HANDLED_EVENTS);
  return { state: { ...next, handledEvents, activeAt: now }, replyText };
}

function dispatchMove(
  state: BehavioralRoundState,
  move: BehavioralRoundInput,
  context: InputCircumstances,
): BehavioralRoundTransition {
  const story = getCurrentStory(state);
  const currentIndex = state.stories.length - 1;
  switch (move.type) {
    case 'partial-answer': {
      const updated = addMessage(state, currentIndex, move.text);
      if (!context.hasModel) return waitForDone(updated, context);
      return { state: { ...updated, pendingKey: context.eventKey }, replyText: '' };
    }
    case 'answer': {
      const updated = addMessage(state, move.storyIndex, move.text);
      if (move.storyIndex !== currentIndex)
        return { state: updated, replyText: 'I added that to your earlier story.' };
      return context.hasModel ? requestFollowUp(updated, context) : waitForDone(updated, context);
    }
    case 'pause':
      return isStillTelling(story) ? waitForDone(state, context) : requestFollowUp(state, context);
    case 'model-turn': {
      if (move.text !== undefined)
        return move.text ? askFollowUp(state, { modelText: move.text }) : finishStory(state);
      const asked = askFollowUp(state);
      // The notice appears only once while the model stays away, even across stories.
      const probed = state.stories.findLast(({ askedFollowUps }) => askedFollowUps.length > 0);
      const lastFollowUp = probed?.askedFollowUps.at(-1);
      if (lastFollowUp && !probed?.modelFollowUps?.[lastFollowUp]) return asked;
      const reason = move.isOverBudget ? USAGE_LIMIT_TEXT : 'The language model isn’t available';
      const notice = `*${reason}, so I’m continuing without it. Your answer is saved.*`;
      return { ...asked, replyText: `${notice}\n\n${asked.replyText}` };
    }
    case 'relay':
      return applyRelayedTurn(state, move, context);
    case 'done': {
      if (move.followUp) return askFollowUp(state, { chosenId: move.followUp });
      // A "done" that crosses with the bot's follow-up must not skip it.
      if (story.phase !== 'probing' || !isAwaitingAnswer(story) || context.hasPartner)
        return requestFollowUp(state, context);
      return {
        state,
        replyText: `I have no answer to this one yet. Answer it, or press *Skip*.\n\n${formatCurrentPrompt(state)}`,
      };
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
    case 'next': {
      // A partner may have heard the story on a call.
      const wasTold = context.hasPartner || story.messages.length > 0;
      return askNextQuestion(wasTold ? updateStory(state, { phase: 'finished' }) : state);
    }
    case 'solo': {
      // What was told to a partner must not reach the model once they have gone.
      const modelNotice = context.hasPartner ? undefined : state.modelNotice;
      return {
        state: { ...state, isSolo: true, otherInterviewers: undefined, modelNotice },
        replyText: `I’ll ask the questions from here on.\n\n${formatCurrentPrompt(state)}`,
      };
    }
    case 'forgive':
      return { state: refundStoryTime(state, context.now), replyText: REFUND_TEXT };
    case 'end':
      return concludeRound(state);
  }
}

function applyRelayedTurn(
  before: BehavioralRoundState,
  { previousTurn, message, notes, move }: RelayedTurn,
  context: InputCircumstances,
): BehavioralRoundTransition {
  let state = before;
  // The turn before a story's first message is Quorum's own question.
  if (message && previousTurn && getCurrentStory(state).messages.length > 0)
    state = askFollowUp(state, { modelText: sanitizeTurnText(previousTurn) || '…' }).state;
  // The few words with which a candidate asks for another question are not a story.
  if (message && (move !== 'another' || countWords(message) >= MIN_ASSESSED_WORDS))
    state = addMessage(state, state.stories.length - 1, message);
  if (!notes && !move) return { state, replyText: '' };
  const story = getCurrentStory(state);
  if (!notes && move !== 'another' && countWords(joinMessages(story)) >= MIN_ASSESSED_WORDS)
    throw new UserError(
      'This story needs your notes. Nothing was saved, so repeat the whole call with them.',
    );
  const feedback = notes && createFeedback(story, notes, 'your assistant');
  const moved = dispatchMove(updateStory(state, { feedback }), { type: move ?? 'next' }, context);
  // An Amazon round keeps its feedback for the debrief.
  return feedback && (!state.amazon || move === 'end')
    ? { ...moved, replyText: `${formatFeedback(feedback)}\n\n${moved.replyText}` }
    : moved;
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
  return updateStory(state, { messages, feedback: undefined }, story);
}

function waitForDone(
  state: BehavioralRoundState,
  { hasPartner }: InputCircumstances,
): BehavioralRoundTransition {
  const { phase } = getCurrentStory(state);
  if (hasPartner) return { state, replyText: '' };
  if (phase === 'finished') return { state, replyText: 'I added that to your story.' };
  return {
    state: phase === 'asked' ? updateStory(state, { phase: 'telling' }) : state,
    replyText: LISTENING_TEXT,
  };
}

/** Checks whether a story of an Amazon round has used its share of the time. */
export function isStoryOutOfTime(state: BehavioralRoundState, now: number): boolean {
  const { number, askedFollowUps } = getCurrentStory(state);
  if (!state.amazon || askedFollowUps.length < MIN_TIMED_FOLLOW_UPS) return false;
  const reservedMs = (1 - number / state.plan.length) * AMAZON_ROUND.storyMinutes * MINUTE_MS;
  return now >= state.amazon.storiesEndAt - reservedMs;
}

/** The next paragraph of a story can take minutes to type, so a pause alone does not mean that it is finished. */
function isStillTelling(story: BehavioralStory): boolean {
  if (joinMessages(story).endsWith('?')) return false;
  if (story.phase !== 'asked') return story.phase === 'telling';
  return !isFullLength(story);
}

export const isFullLength = (story: BehavioralStory): boolean =>
  countWords(joinMessages(story)) >= MIN_COMPLETE_STORY_WORDS;

function requestFollowUp(
  state: BehavioralRoundState,
  { hasModel, hasPartner, eventKey, now }: InputCircumstances,
): BehavioralRoundTransition {
  const { messages, askedFollowUps, phase } = getCurrentStory(state);
  // A partner may have heard the story on a call.
  if (!hasPartner && messages.length === 0)
    throw new UserError('There is no story to follow up on yet. The question needs an answer first.');
  if (phase === 'finished' || askedFollowUps.length >= MODEL_FOLLOW_UPS.max) return finishStory(state);
  if (!hasPartner && isStoryOutOfTime(state, now)) return finishStory(state);
  return hasModel ? { state: { ...state, pendingKey: eventKey }, replyText: '' } : askFollowUp(state);
}

const showPrompt = (state: BehavioralRoundState) => ({ state, replyText: formatCurrentPrompt(state) });

/** The bot never moves to the next question by itself, so a late addition cannot end up in the wrong story. */
const finishStory = (state: BehavioralRoundState) => showPrompt(updateStory(state, { phase: 'finished' }));

function askFollowUp(
  state: BehavioralRoundState,
  { modelText, chosenId }: { modelText?: string; chosenId?: string } = {},
): BehavioralRoundTransition {
  const story = getCurrentStory(state);
  const open = listOpenFollowUps(story.askedFollowUps, requireQuestion(story), state.level);
  const followUp = modelText
    ? (`model-${story.askedFollowUps.length}` as const)
    : (open.find((id) => id === chosenId) ?? open[0]);
  if (!followUp) return finishStory(state);
  const asked = updateStory(state, {
    phase: 'probing',
    askedFollowUps: [...story.askedFollowUps, followUp],
    ...(modelText && { modelFollowUps: { ...story.modelFollowUps, [followUp]: modelText } }),
  });
  return showPrompt({ ...asked, step: state.step + 1 });
}

/** Returns undefined if every question that was planned for this story has been used. */
function askQuestion(state: BehavioralRoundState, number: number): BehavioralRoundTransition | undefined {
  const id = findNextQuestionId(state, number);
  if (id === undefined) return undefined;
  return showPrompt({ ...state, stories: [...state.stories, createStory(id, number)], step: state.step + 1 });
}

const askNextQuestion = (state: BehavioralRoundState): BehavioralRoundTransition =>
  askQuestion(state, getCurrentStory(state).number + 1) ??
  (state.amazon ? leaveStories(state) : concludeRound(state));

export const DESIGN_TRANSITION_TEXT = 'Thank you for those stories. Let’s turn to the design.';

const leaveStories = (state: BehavioralRoundState): BehavioralRoundTransition => ({
  state: endRound(updateAmazonPart(state, { hasReachedDesign: true })),
  replyText: DESIGN_TRANSITION_TEXT,
});

const concludeRound = (state: BehavioralRoundState): BehavioralRoundTransition => ({
  state: endRound(state),
  replyText: `That’s the end of the ${nameRound(state).noun}.`,
});

function getCurrentPrompt(state: BehavioralRoundState) {
  const story = getCurrentStory(state);
  const modelText = findOpenModelFollowUp(story);
  if (modelText) return { text: modelText, rephrased: modelText };
  const question = requireQuestion(story);
  return findFollowUpPrompt(getOpenFollowUp(story) ?? '', question, state.level) ?? question;
}

/** Formats what the candidate is expected to respond to now, as Markdown. */
export function formatCurrentPrompt(state: BehavioralRoundState): string {
  const story = getCurrentStory(state);
  if (story.phase === 'finished')
    return 'I have no more questions about this story. You can still add to it, and you’ll review it in private when the round ends.';
  const { text } = getCurrentPrompt(state);
  if (story.phase === 'probing') return text;
  return `**Story ${story.number} of ${state.plan.length}: ${requireQuestion(story).principle.name}**\n${text}`;
}
