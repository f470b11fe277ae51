/** The actions with which a language model follows the candidate around the agenda. */

import { InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import { getTopic, listAllTopicIds, OPENING_TOPIC_IDS } from '../rules/agenda.ts';
import { type InterviewState, isInterviewOver, wasDiscussed } from '../rules/design.ts';
import { openNextTopic, openTopic, revealReviewTrace } from '../rules/design-transitions.ts';
import { dismissPushback, recordAnswer } from '../rules/scripted-interviewer.ts';
import type { InterviewerAction, WorkingCopy } from './working-copy.ts';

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

export const markPushback = {
  description: 'Mark this topic’s pushback as already covered, or as not applying to their design.',
  input: markInput,
  run({ reason }, copy, { now }) {
    assertCanUseTopic(copy.interview);
    copy.interview = dismissPushback(copy.interview, copy.problem, reason, now()).interview;
    return 'Marked.';
  },
} satisfies InterviewerAction<z.infer<typeof markInput>>;
