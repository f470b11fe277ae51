/**
 * What a language model may ask of Quorum. The operator's model calls these as tools (`reply.ts`), and an MCP assistant
 * calls them through one tool (`commands/endpoints/assistant.ts`). The model is untrusted, so it can't skip the central
 * question or state a result, and its opinions are stored as its own.
 */

import { InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import type { Problem } from '../../../content/problems/index.ts';
import { countWords } from '../../../content/questions/index.ts';
import { sanitizeTurnText } from '../../../infra/llm/turn-text.ts';
import { containsQuote } from '../../../lib/quotes.ts';
import { getTopic, listAllTopicIds, listTopicIds, OPENING_TOPIC_IDS } from '../rules/agenda.ts';
import {
  getDiscussion,
  type InterviewState,
  isInterviewOver,
  updateDiscussion,
  wasDiscussed,
} from '../rules/design.ts';
import { openNextTopic, openTopic, revealReviewTrace } from '../rules/design-transitions.ts';
import type { InterviewEffect } from '../rules/effects.ts';
import { cleanQuote } from '../rules/facts.ts';
import { FOCUS_RESULTS, findSharedFocus } from '../rules/focus.ts';
import { dismissPushback, recordAnswer } from '../rules/scripted-interviewer.ts';
import type { InterviewContext } from '../services.ts';

/** A copy of an interview. Actions change it, and their caller saves it. */
export interface WorkingCopy {
  interview: InterviewState;
  /** What Quorum itself has to tell the candidate, such as a trace. */
  effects: readonly InterviewEffect[];
  readonly problem: Problem;
  /** What a model may quote: the text of the candidate's drawing, and their messages. */
  readonly messages: readonly string[];
}

export interface InterviewerAction<Input = unknown> {
  readonly description: string;
  readonly input: z.ZodObject & z.ZodType<Input>;
  /**
   * @returns Text for the model.
   * @throws InvalidInputError if the action is not possible, in words that tell the model what to do instead.
   */
  run(input: Input, copy: WorkingCopy, context: InterviewContext): string | Promise<string>;
}

/** @throws InvalidInputError if the interview is over, or if its agenda has no such topic. */
function assertCanUseTopic(interview: InterviewState, topic = interview.topic): void {
  if (isInterviewOver(interview)) throw new InvalidInputError('The interview is over.');
  const ids = listAllTopicIds(interview);
  if (!ids.includes(topic))
    throw new InvalidInputError(`Unknown topic. Use one of these: ${ids.join(', ')}.`);
}

const nextInput = z.object({
  topic: z.string().max(100).optional().describe('The id of a topic on the agenda'),
  isUnderway: z.boolean().optional().describe('Their latest message was already about the new topic'),
  willReturn: z.boolean().optional().describe('With a topic: the one that you leave is unfinished'),
});
type NextInput = z.infer<typeof nextInput>;

function leaveTopic({ topic, willReturn }: NextInput, copy: WorkingCopy, now: number): void {
  const { interview: before, problem } = copy;
  const isFinished = wasDiscussed(before, before.topic) && !(topic && willReturn);
  if (before.design.awaiting.kind === 'prediction')
    throw new InvalidInputError('The candidate hasn’t answered the judge’s question. Ask it first.');
  if (!topic && !isFinished && !OPENING_TOPIC_IDS.includes(before.topic))
    throw new InvalidInputError(
      'The candidate hasn’t answered the current question. Ask it first, or name a topic to go to and come back later.',
    );
  const left = isFinished ? revealReviewTrace(before) : { interview: before, effects: [] };
  const { interview, effects } = topic
    ? openTopic(left.interview, problem, topic, now)
    : openNextTopic(left.interview, problem, now);
  const bookmarks = { ...interview.bookmarks, [before.topic]: { step: before.step, isOpen: true } };
  copy.interview = topic && willReturn ? { ...interview, bookmarks } : interview;
  // A model introduces a section in its own words, so only the closing is Quorum's.
  copy.effects = [...copy.effects, ...left.effects, ...(isInterviewOver(interview) ? effects : [])];
}

export const nextQuestion = {
  description:
    'Go to any topic, or back to one. Without a topic, close this one and go to the next, or end the interview after the last.',
  input: nextInput,
  run(input, copy, { now }) {
    assertCanUseTopic(copy.interview, input.topic);
    if (input.topic === copy.interview.topic) return 'That is the current topic. Go on with it.';
    leaveTopic(input, copy, now());
    const { interview, problem, messages } = copy;
    if (isInterviewOver(interview))
      return 'That was the last topic. Quorum thanks them and closes, so only react to their last answer, in a sentence.';
    const { id, question } = getTopic(problem, interview.topic);
    const isAnswered = wasDiscussed(interview, id);
    if (!isAnswered && id === 'design-review') return `Now present this word for word: ${question}`;
    if (!isAnswered && id === interview.deepDives[0])
      return `Now ask the central question once, or the case of it that their design hasn’t settled yet: ${question}`;
    if (input.isUnderway) copy.interview = recordAnswer(interview, messages.at(-1) ?? '');
    return isAnswered || input.isUnderway
      ? `The topic is now ${id}. Go on from what they said about it, without asking its question again.`
      : `Now ask: ${question}`;
  },
} satisfies InterviewerAction<NextInput>;

const markInput = z.object({
  reason: z.enum(['covered', 'not-applicable']).describe('Why a pushback needs no more asking'),
});

const markPushback = {
  description: 'Mark this topic’s pushback as already covered, or as not applying to their design.',
  input: markInput,
  run({ reason }, copy, { now }) {
    assertCanUseTopic(copy.interview);
    copy.interview = dismissPushback(copy.interview, copy.problem, reason, now()).interview;
    return 'Marked.';
  },
} satisfies InterviewerAction<z.infer<typeof markInput>>;

const MIN_QUOTE_WORDS = 3;
/** A model that cites the same words for more points than this is not assessing them. */
const MAX_POINTS_PER_QUOTE = 3;

const quoteSchema = z
  .string()
  .trim()
  .max(300)
  .describe('A short run of the candidate’s words, copied exactly');

export const INTERVIEWER_ACTIONS: Readonly<Record<string, InterviewerAction>> = {
  next_question: nextQuestion,
  mark_pushback: markPushback,
};

/** The lists have defaults because the MCP adapter takes an empty one for an omitted argument. */
const debriefInput = z.object({
  summary: z
    .string()
    .trim()
    .min(1)
    .max(700)
    .describe(
      'Three or four frank sentences to the candidate: whether this round would be a hire at this level and why, how well they drove it and took pushback, and the one habit that would most improve their next interview, with the Amazon Leadership Principle under which an interviewer would note it, if one fits. Give no score.',
    ),
  strengths: z
    .array(z.object({ quote: quoteSchema, comment: z.string().trim().min(1).max(250) }))
    .max(2)
    .default([])
    .describe('Their best moments, each with a sentence on why it worked.'),
  points: z
    .array(
      z.object({
        id: z.string().max(100),
        isMade: z.boolean(),
        wasPrompted: z.boolean().optional(),
        quote: quoteSchema.optional(),
      }),
    )
    .max(50)
    .default([])
    .describe(
      'The agenda’s points. One is made, with a quote, if the candidate said it or an equally good alternative correctly, and not just its name. It was prompted if they got there only after a hint or after you exposed their mistake. Stating a requirement as an assumption counts as asking. Leave out any that they made only in part, or that your questions gave them no reason to make. Nothing here may contradict the rest of your assessment.',
    ),
  errors: z
    .array(z.object({ quote: quoteSchema, correction: z.string().trim().min(1).max(350) }))
    .max(4)
    .default([])
    .describe(
      'Their false claims, design bugs and thin answers, the most serious first, including any that you let pass. Leave out small slips that they fixed at once. A correction says what goes wrong and what is right, and whether they fixed it themselves.',
    ),
  nextStep: z
    .string()
    .trim()
    .min(1)
    .max(500)
    .describe(
      'One concrete exercise for their largest gap at this level, with an example of what a strong candidate would say. Never advise what they already did.',
    ),
  nextTopic: z
    .string()
    .max(100)
    .optional()
    .describe('The id of the topic that this exercise is about, if any.'),
  focusResult: z
    .enum(FOCUS_RESULTS)
    .optional()
    .describe(
      'Only if Quorum reported a focus: better if they now do it, same if not, or absent if it didn’t come up.',
    ),
});

export const writeDebrief = {
  description:
    'Save your assessment for the candidate’s private debrief. Quorum checks every quote, which needs three words or more.',
  input: debriefInput,
  run({ summary, strengths, points, errors, nextStep, nextTopic, focusResult }, copy) {
    const { problem, messages } = copy;
    let { interview } = copy;
    const { interviewer, level } = interview;
    if (interviewer.kind !== 'model' && interviewer.kind !== 'assistant')
      throw new InvalidInputError('No language model conducts this interview.');
    // The first assessment's points have gone on to spaced repetition, so its words stand too.
    if (interviewer.review) return 'Already saved.';
    const known = [
      ...problem.rubric.points,
      ...listAllTopicIds(interview).flatMap((id) => getTopic(problem, id).points),
    ];
    const unknownIds = points.flatMap(({ id }) => (known.some((one) => one.id === id) ? [] : id));
    if (unknownIds.length > 0)
      throw new InvalidInputError(
        `Unknown points: ${unknownIds.join(', ')}. Use the ids in the agenda, and send everything again.`,
      );
    const madePoints = points.filter(({ isMade }) => isMade);
    const refused = [...madePoints, ...strengths, ...errors].filter(
      ({ quote = '' }) =>
        countWords(quote) < MIN_QUOTE_WORDS ||
        !containsQuote(messages, quote) ||
        madePoints.filter((other) => other.quote === quote).length > MAX_POINTS_PER_QUOTE,
    );
    if (refused.length > 0)
      throw new InvalidInputError(
        `A quote is at least ${MIN_QUOTE_WORDS} consecutive words of the candidate’s, and supports at most ${MAX_POINTS_PER_QUOTE} points. Fix or leave out these, and send everything again: ${JSON.stringify(refused)}`,
      );
    for (const topic of listTopicIds(interview)) {
      const { answer, assessment } = getDiscussion(interview, topic);
      if (answer === '' || assessment) continue;
      const rated = getTopic(problem, topic).points.flatMap((point) => {
        const rating = points.find(({ id }) => id === point.id);
        return rating && (rating.isMade || point.level <= level) ? rating : [];
      });
      if (rated.length === 0) continue;
      const quotes = Object.fromEntries(
        rated.flatMap(({ id, isMade, quote = '' }) => (isMade ? [[id, cleanQuote(quote)]] : [])),
      );
      const prompted = rated.flatMap(({ id, isMade, wasPrompted }) => (isMade && wasPrompted ? id : []));
      const missed = rated.flatMap(({ id, isMade }) => (isMade ? [] : id));
      interview = updateDiscussion(
        interview,
        { assessment: { assessor: 'model', made: Object.keys(quotes), missed, prompted, quotes } },
        topic,
      );
    }
    const review = {
      summary: sanitizeTurnText(summary),
      strengths: strengths.map(({ quote, comment }) => ({
        quote: cleanQuote(quote),
        comment: sanitizeTurnText(comment),
      })),
      errors: errors.map(({ quote, correction }) => ({
        quote: cleanQuote(quote),
        correction: sanitizeTurnText(correction),
      })),
      nextStep: sanitizeTurnText(nextStep),
      nextTopic: listAllTopicIds(interview).find((id) => id === nextTopic),
      focusResult: findSharedFocus(interview, 'model') ? focusResult : undefined,
    };
    copy.interview = { ...interview, interviewer: { ...interviewer, review } };
    return 'Saved.';
  },
} satisfies InterviewerAction<z.infer<typeof debriefInput>>;
