/** What a human interviewer can post from the guide with one press, so that leading takes no typing. */

import type { Problem } from '../../../content/problems/index.ts';
import type { Cue } from '../api.ts';
import { getTopic, listHints } from './agenda.ts';
import type { InterviewState } from './design.ts';
import { say, type Transition } from './effects.ts';

/** The judge's trace of the colleague's design is posted before this cue. */
export const REVIEW_TRACE_CUE_ID = 'design-review.trace';

/** Lists a topic's cues. Their ids include the topic, except for those of the facts, which can be told at any time. */
export function listCues({ postedCues = [], discussions }: InterviewState, problem: Problem, topic: string) {
  const { question, pushback, answer } = getTopic(problem, topic);
  const createCue = (id: string, text: string): Cue => ({
    id,
    text,
    isPosted: postedCues.some((posted) => posted.id === id),
  });
  return {
    question: createCue(`${topic}.question`, question),
    pushback:
      pushback === undefined || discussions[topic]?.pushback
        ? undefined
        : createCue(`${topic}.pushback`, pushback),
    hints: listHints(getTopic(problem, topic)).map((hint, index) =>
      createCue(`${topic}.hint-${index}`, hint),
    ),
    trace:
      topic === 'design-review'
        ? createCue(REVIEW_TRACE_CUE_ID, `A strong answer is: “${answer}”`)
        : undefined,
    facts: problem.factSheet.facts.map(({ id, answer }) => createCue(id, answer)),
  };
}

/**
 * Says a cue, which the live card then posts. Nothing happens if it has been said, or belongs to another topic, because
 * each interviewer of a panel has their own copy of the guide.
 */
export function sayCue(interview: InterviewState, problem: Problem, id: string): Transition {
  const { topic, postedCues = [] } = interview;
  const { question, pushback, hints, trace, facts } = listCues(interview, problem, topic);
  const cue = [question, pushback, trace, ...hints, ...facts].find((one) => one?.id === id);
  if (!cue || cue.isPosted) return { interview, effects: [] };
  return {
    interview: {
      ...interview,
      ...(cue === trace && { hasSeenReviewTrace: true }),
      postedCues: [...postedCues, { id, text: cue.text }],
    },
    effects: say(cue.text),
  };
}

/** Asks the current topic's question for the interviewers. */
export const sayQuestion = (interview: InterviewState, problem: Problem): Transition =>
  sayCue(interview, problem, `${interview.topic}.question`);
