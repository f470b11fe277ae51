/** The state of a behavioral round, and how a new one is planned. */

import { getElementOrThrow, HOUR_MS, MINUTE_MS } from '@quorum/util';
import { sortBy } from 'es-toolkit/array';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import { UserError } from '../../../chat/user-error.ts';
import { getPrinciples, type Principle } from '../../../content/behavioral-questions.ts';
import { FREQUENCY_SCORES, scoreFrequency } from '../../../content/frequency.ts';
import type { InterviewLevel, ProblemChoice } from '../../../content/problems/index.ts';
import type { SavedStory } from '../api.ts';
import {
  type BehavioralQuestion,
  createPracticeQuestion,
  type FollowUpId,
  findFollowUpPrompt,
  findQuestion,
} from './behavioral-questions.ts';
import type { CardPosts } from './card-posts.ts';
import type { FeedbackStage } from './design.ts';
import type { SharedFocus } from './focus.ts';
import type { StoryFeedback } from './story-feedback.ts';

const STORIES_PER_ROUND = 3;
export const AMAZON_ROUND = { storyCount: 2, storyMinutes: 25, designMinutes: 30, minutes: 55 } as const;
/** With fewer principles than this, another story is worth more than a rehearsal even on the last day. */
const ENOUGH_STORIES = 6;
/**
 * A principle's place in the queue is `first` plus `interval` for each story told, and the lowest goes next. Both are
 * indexed by its frequency score, so that the core principles are retold before the others are begun.
 */
const TURNS = { first: [2.75, 2, 1.5, 0, 0], interval: [3, 1.5, 1, 1, 1] };
/** This close to the interview, rounds keep to the core principles. */
export const RETELLING_DAYS = 8;
/** A round ends by itself after this long without activity. */
const ROUND_EXPIRY_MS = 24 * HOUR_MS;
/** Someone else may take over the round's thread after this long without activity. */
const THREAD_HOLD_MS = HOUR_MS;
const THREAD_SUBJECT_PREFIX = 'behavioral ';

export interface BehavioralStory {
  readonly questionId: string;
  /** The position in the round, from 1. A replacement question has the same number as the one it replaces. */
  readonly number: number;
  /** What the candidate wrote, with the follow-up that was open at the time. */
  readonly messages: readonly { readonly text: string; readonly followUp?: FollowUpId }[];
  readonly askedFollowUps: readonly FollowUpId[];
  /** The wording of the follow-ups that aren't in the code or the bank, such as a language model's. */
  readonly modelFollowUps?: Readonly<Partial<Record<FollowUpId, string>>>;
  /** The ids of the criteria that the candidate says the story lacks. It is absent until they have assessed it. */
  readonly gaps?: readonly string[];
  /** It is dropped when the story grows, because the addition may be what it asks for. */
  readonly feedback?: StoryFeedback | undefined;
  /**
   * - `asked`: The question is on the table.
   * - `telling`: The story is arriving in pieces, so the bot waits until the candidate says that it is finished.
   * - `probing`: The last follow-up in `askedFollowUps` is open.
   * - `finished`: No follow-ups are left, or the story was told and the round has moved on.
   */
  readonly phase: 'asked' | 'telling' | 'probing' | 'finished';
}

/** What the stories of an Amazon round need to know in order to hand over to its design. */
interface AmazonPart extends ProblemChoice {
  /** When the time for the stories runs out. It moves by however long a language model takes, or a pause lasts. */
  readonly storiesEndAt: number;
  readonly isTimeAnnounced?: true | undefined;
  /** The timekeeper's latest tick. A gap means that the bot was offline. */
  readonly lastSeenAt: number;
  /** How long the timer ran while the bot was offline, until that is refunded. */
  readonly downtimeMs?: number;
  /** When the bot paused the timer because it had lost the thread. Any move resumes it, and so does the thread's return. */
  readonly pausedAt?: number | undefined;
  /** Set by the move that leaves the last story. `interviewId` is set in the same transaction. */
  readonly hasReachedDesign?: true;
  readonly interviewId?: number;
}

/**
 * This is stored as JSON, so renaming a field requires a migration. Times are in epoch
 * milliseconds.
 */
export interface BehavioralRoundState {
  readonly level: InterviewLevel;
  /** For each story, the ids of the questions to choose from, best first. */
  readonly plan: readonly (readonly string[])[];
  /** Every question asked so far. The last one is the current one. */
  readonly stories: readonly BehavioralStory[];
  /** Counts the questions and follow-ups, so that an old button or a double click cannot skip a later one. */
  readonly step: number;
  /** The event key of the latest typed message, or of a move that awaits the language model, until the bot has responded. */
  readonly pendingKey?: string | undefined;
  /** The latest events and the bot's replies, so that a redelivered event changes nothing and gets the same reply. */
  readonly handledEvents: readonly { readonly key: string; readonly replyText: string }[];
  readonly activeAt: number;
  /** What the candidate was told at the start about where their stories go. Without it, no language model sees them. */
  readonly modelNotice?: string | undefined;
  /** Present if the round practices one of the candidate's saved stories. */
  readonly savedStoryId?: number | undefined;
  /** Present if these are the stories of an Amazon round. */
  readonly amazon?: AmazonPart;
  /** The learner ids of a panel's interviewers other than the partner. They are kept only while the round runs. */
  readonly otherInterviewers?: readonly number[] | undefined;
  /** Set once the candidate has chosen to continue without their partner. */
  readonly isSolo?: true;
  /** What kept the bot from hearing the round when it started. The opening of a team's design depends on it. */
  readonly listeningLimit?: ListeningLimit | undefined;
  readonly isEnded?: true;
  /** When it ended, if no move ended it. */
  readonly closedAt?: number;
  /** When the bot found that it couldn't post in the thread, until it can again. */
  readonly lostThreadAt?: number | undefined;
  readonly feedbackStage?: FeedbackStage;
  /** Show it only through `findSharedFocus`, except to the candidate. An Amazon round's design takes it over. */
  readonly focus?: SharedFocus;
  /** Set once the candidate has been told that the bot can't read their messages. */
  readonly hasUnreadText?: true;
  /** The messages that show a round in a channel. The state machine never reads this. */
  readonly cardPosts?: CardPosts;
}

export const isRoundOver = ({ isEnded, activeAt }: BehavioralRoundState, now: number): boolean =>
  isEnded === true || now - activeAt > ROUND_EXPIRY_MS;

export const endRound = (state: BehavioralRoundState): BehavioralRoundState => ({
  ...state,
  pendingKey: undefined,
  otherInterviewers: undefined,
  isEnded: true,
});

export const hasHandledEvent = ({ handledEvents }: BehavioralRoundState, eventKey: string): boolean =>
  handledEvents.some(({ key }) => key === eventKey);

/** Ends a round that no move has ended. */
export const abandonRound = (state: BehavioralRoundState, now: number): BehavioralRoundState =>
  state.isEnded ? state : { ...endRound(state), closedAt: now };

export const updateAmazonPart = (
  state: BehavioralRoundState,
  changes: Partial<AmazonPart>,
): BehavioralRoundState => (state.amazon ? { ...state, amazon: { ...state.amazon, ...changes } } : state);

export const nameRound = ({ amazon }: BehavioralRoundState) =>
  amazon
    ? { title: 'Amazon round', noun: 'Amazon round', withArticle: 'an Amazon round' }
    : { title: 'Behavioral round', noun: 'behavioral round', withArticle: 'a behavioral round' };

export const isHoldingThread = ({ isEnded, activeAt }: BehavioralRoundState, now: number): boolean =>
  !isEnded && now - activeAt <= THREAD_HOLD_MS;

export const listToldStories = ({ stories }: BehavioralRoundState): BehavioralStory[] =>
  stories.filter(({ messages }) => messages.length > 0);

/** Nobody can join once the candidate has started answering, so a solo round cannot be taken over halfway. */
export const canPartnerJoin = (state: BehavioralRoundState): boolean =>
  !state.isSolo && listToldStories(state).length === 0;

export const getCurrentStory = ({ stories }: BehavioralRoundState): BehavioralStory =>
  getElementOrThrow(stories, stories.length - 1);

export const updateStory = (
  state: BehavioralRoundState,
  changes: Partial<BehavioralStory>,
  story = getCurrentStory(state),
): BehavioralRoundState => ({
  ...state,
  stories: state.stories.map((one) => (one === story ? { ...story, ...changes } : one)),
});

export const getOpenFollowUp = ({ phase, askedFollowUps }: BehavioralStory): FollowUpId | undefined =>
  phase === 'probing' ? askedFollowUps.at(-1) : undefined;

/** Returns the wording of the open follow-up if a language model asked it. */
export function findOpenModelFollowUp(story: BehavioralStory): string | undefined {
  const id = getOpenFollowUp(story);
  return id && story.modelFollowUps?.[id];
}

/** Returns the question and each follow-up with what the candidate wrote in reply, which may be nothing. */
export function listExchanges(
  { questionId, messages, askedFollowUps, modelFollowUps }: BehavioralStory,
  level: InterviewLevel,
): { readonly question: string; readonly answer: string }[] {
  const question = findQuestion(questionId);
  const findWording = (id: FollowUpId) =>
    modelFollowUps?.[id] ?? (question && findFollowUpPrompt(id, question, level)?.text);
  return [undefined, ...askedFollowUps].map((id) => ({
    question: (id ? findWording(id) : question?.text) ?? 'This question is no longer available.',
    answer: messages
      .filter(({ followUp }) => followUp === id)
      .map(({ text }) => text)
      .join('\n\n'),
  }));
}

/** @throws UserError if the question has been removed from the bank. */
export function requireQuestion({ questionId }: BehavioralStory): BehavioralQuestion {
  const question = findQuestion(questionId);
  if (question) return question;
  throw new UserError('This question is no longer available. Press *More*, and then *End round*.');
}

export const createStory = (questionId: string, number: number): BehavioralStory => ({
  questionId,
  number,
  messages: [],
  askedFollowUps: [],
  phase: 'asked',
});

/** A thread's subject tells a behavioral round from a system design interview, whose subject is a bare id. */
export const formatThreadSubject = (roundId: number): string => `${THREAD_SUBJECT_PREFIX}${roundId}`;
export const parseThreadSubject = (subject: string): number | undefined =>
  subject.startsWith(THREAD_SUBJECT_PREFIX) ? Number(subject.slice(THREAD_SUBJECT_PREFIX.length)) : undefined;

interface BehavioralRoundOptions {
  readonly level: InterviewLevel;
  /** If set, every story is about this principle. */
  readonly principle?: Principle | undefined;
  /** If set, the round has one question, about any of this story's principles. */
  readonly savedStory?: Pick<SavedStory, 'id' | 'principles'> | undefined;
  readonly pastRounds: readonly BehavioralRoundState[];
  readonly daysUntilInterview?: number | undefined;
  readonly modelNotice?: string | undefined;
  /** The id of a problem to design afterward, which makes this an Amazon round. */
  readonly problem?: string | undefined;
  readonly question?: string | undefined;
  /** Returns a number in [0, 1), which breaks ties. */
  random(): number;
}

/**
 * Chooses a round's principles. They take turns, which come sooner for those that interviews ask about often, and later
 * for those with a ready story. In the last days, the core principles that were told least recently come instead.
 * `count` is 0 for a principle that has no story.
 *
 * @param roundsAhead The days until the interview at each round that comes first. Each is assumed to be completed.
 */
export function choosePrinciples(
  {
    level,
    pastRounds,
    daysUntilInterview,
  }: Pick<BehavioralRoundOptions, 'level' | 'pastRounds' | 'daysUntilInterview'>,
  roundsAhead: readonly number[] = [],
): { principle: Principle; count: number }[] {
  const stories = pastRounds.toSorted((a, b) => a.activeAt - b.activeAt).flatMap(listToldStories);
  const entries = getPrinciples()
    .map((principle) => {
      const isAbout = ({ questionId }: BehavioralStory) => findQuestion(questionId)?.principle === principle;
      return {
        principle,
        score: scoreFrequency(principle.frequency, level),
        count:
          stories.filter(isAbout).length +
          // A story is ready once the candidate has assessed it and found no gaps.
          (stories.some((story) => isAbout(story) && story.gaps?.length === 0) ? stories.length : 0),
        lastPosition: stories.findLastIndex(isAbout),
      };
    })
    .sort((a, b) => b.score - a.score);
  const core = entries.filter(({ score }) => score >= FREQUENCY_SCORES.usually);
  const getTurn = ({ score, count }: (typeof entries)[number]) =>
    getElementOrThrow(TURNS.first, score) + count * getElementOrThrow(TURNS.interval, score);
  const listNext = (daysLeft = Infinity) => {
    const told = core.filter(({ count }) => count > 0);
    const retellable = daysLeft === 1 && told.length >= ENOUGH_STORIES ? told : core;
    const isLate = daysLeft > 0 && daysLeft <= RETELLING_DAYS;
    const queue = isLate ? sortBy(retellable, ['lastPosition']) : sortBy(entries, [getTurn]);
    return queue.slice(0, STORIES_PER_ROUND);
  };
  let position = stories.length;
  for (const daysLeft of roundsAhead)
    for (const entry of listNext(daysLeft)) {
      entry.count++;
      entry.lastPosition = position++;
    }
  return listNext(daysUntilInterview);
}

/** Plans a round on the next principles, and prefers the questions that have been answered least often. */
export function createRound(
  {
    level,
    principle,
    savedStory,
    pastRounds,
    daysUntilInterview,
    modelNotice,
    problem,
    question,
    random,
  }: BehavioralRoundOptions,
  eventKey: string,
  now: number,
): BehavioralRoundState {
  const answeredIds = pastRounds.flatMap(listToldStories).map(({ questionId }) => questionId);
  const principles = principle
    ? Array.from({ length: STORIES_PER_ROUND }, () => principle)
    : choosePrinciples({ level, pastRounds, daysUntilInterview }).map((chosen) => chosen.principle);
  const questionsByStory = savedStory
    ? [
        getPrinciples()
          .filter(({ name }) => savedStory.principles.includes(name))
          .map(createPracticeQuestion),
      ]
    : principles
        .slice(0, problem ? AMAZON_ROUND.storyCount : STORIES_PER_ROUND)
        .map(({ questions }) => questions);
  const plan = questionsByStory.map((questions) =>
    questions
      .map(({ id }) => ({
        id,
        rank: answeredIds.filter((answeredId) => answeredId === id).length + random(),
      }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ id }) => id),
  );
  return {
    level,
    plan,
    stories: [createStory(getElementOrThrow(plan.flat(), 0), 1)],
    step: 0,
    handledEvents: [{ key: eventKey, replyText: '' }],
    activeAt: now,
    modelNotice,
    savedStoryId: savedStory?.id,
    ...(problem && {
      amazon: {
        problem,
        question,
        lastSeenAt: now,
        storiesEndAt: now + AMAZON_ROUND.storyMinutes * MINUTE_MS,
      },
    }),
  };
}

/** Returns the last segment of the address of a round's room in the web app. */
export const formatBehavioralRoomId = (roundId: number): string => `behavioral-${roundId}`;

/** Checks whether the candidate has yet to say anything about the question, or about its open follow-up. */
export const isAwaitingAnswer = ({ phase, messages, askedFollowUps }: BehavioralStory): boolean =>
  phase === 'probing' ? messages.at(-1)?.followUp !== askedFollowUps.at(-1) : messages.length === 0;

/** Returns the first unused question that is planned for a story, whose `number` starts at 1. */
export const findNextQuestionId = (
  { plan, stories }: BehavioralRoundState,
  number: number,
): string | undefined => plan[number - 1]?.find((id) => stories.every(({ questionId }) => questionId !== id));
