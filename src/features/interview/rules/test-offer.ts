/** Offers to have the judge test a design that was described to a model. Quorum does this, because a model may forget to. */

import type { Problem } from '../../../content/problems/index.ts';
import { countWords } from '../../../content/questions/index.ts';
import { getDiscussion, type InterviewState, isInterviewOver } from './design.ts';
import { hasDesignTask } from './design-transitions.ts';
import { say, type Transition } from './effects.ts';

/** A shorter answer is only the start of a description, unless the interview has gone on to another topic. */
const MIN_DESCRIPTION_WORDS = 40;

const TEST_OFFER =
  '*Whenever you’re ready, the judge can test your design against races, crashes and load. I’ll write down what you described, and you confirm it first.*';

/** What pressing Test my design adds to the transcript. */
export const TEST_REQUEST = 'Please have the judge test the design that I described.';

/** Checks whether the candidate has described a design that the judge could test, and nobody has written it down. */
function hasUntestedDescription(interview: InterviewState, problem: Problem): boolean {
  const { design, topic } = interview;
  const wordCount = countWords(getDiscussion(interview, 'design').answer);
  return (
    hasDesignTask(problem) &&
    !isInterviewOver(interview) &&
    !design.latest &&
    design.awaiting.kind === 'nothing' &&
    wordCount >= (topic === 'design' ? MIN_DESCRIPTION_WORDS : 1)
  );
}

/** Only the operator's model needs a button. An assistant does the translating itself. */
export const canRequestTest = (interview: InterviewState, problem: Problem): boolean =>
  interview.interviewer.kind === 'model' &&
  !interview.interviewer.hasFailed &&
  interview.step.kind !== 'self-assessment' &&
  hasUntestedDescription(interview, problem);

/** Adds the offer to a turn if it is due, which is at most once in an interview. */
export const addTestOffer = ({ interview, effects }: Transition, problem: Problem): Transition =>
  !interview.wasTestOffered && hasUntestedDescription(interview, problem)
    ? { interview: { ...interview, wasTestOffered: true }, effects: [...effects, ...say(TEST_OFFER)] }
    : { interview, effects };
