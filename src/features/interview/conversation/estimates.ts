/** Asks for the estimates that the candidate hasn't already got right, and checks each answer. */

import { getElementOrThrow, joinWithAnd } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import type { Problem } from '../../../content/problems/index.ts';
import { listEstimates } from '../agenda.ts';
import { prependEffects, say, type Transition } from '../effects.ts';
import { type EstimateResult, getDiscussion, type InterviewState, type Step } from '../interview.ts';
import { readEstimateAnswer } from '../reading/estimates.ts';
import { ask, askNextTopic } from '../transitions.ts';

type EstimateStep = Extract<Step, { readonly index: number }>;

const ESTIMATE_COUNT = 3;

const LEAD_INS: Readonly<Record<EstimateResult['outcome'], string>> = {
  right: 'That’s right.',
  wrong: 'I get a different number.',
  undetermined: 'Here is what I get.',
  skipped: 'No problem.',
};

/** The first result for an estimate stands, because its calculation may have been shown since. */
export const recordEstimates = (
  interview: InterviewState,
  results: readonly EstimateResult[],
): InterviewState => ({
  ...interview,
  estimates: uniqBy([...interview.estimates, ...results], ({ name }) => name),
});

/** Returns what the candidate wrote up to the end of the estimates, which may state their assumptions. */
export const getAssumptions = (interview: InterviewState): string =>
  `${getDiscussion(interview, 'clarify').answer}\n${getDiscussion(interview, 'estimate').answer}`;

export function describeRightEstimates({ estimates }: InterviewState): string {
  const names = estimates.flatMap(({ name, outcome }) => (outcome === 'right' ? name : []));
  return names.length > 0 ? `Your figures are right for ${joinWithAnd(names)}.` : '';
}

export function askNextEstimate(interview: InterviewState, problem: Problem, now: number): Transition {
  const { estimates } = interview;
  const index = listEstimates(problem).findIndex(({ name }) => !estimates.some((one) => one.name === name));
  return index < 0 || estimates.length >= ESTIMATE_COUNT
    ? askNextTopic(interview, problem, now)
    : ask(interview, problem, { kind: 'estimate', index });
}

export function closeEstimate(
  interview: InterviewState,
  problem: Problem,
  { index }: EstimateStep,
  outcome: EstimateResult['outcome'],
  now: number,
): Transition {
  const { name, calculation } = getElementOrThrow(listEstimates(problem), index);
  return prependEffects(
    say(`${LEAD_INS[outcome]} ${calculation}`),
    askNextEstimate(recordEstimates(interview, [{ name, outcome }]), problem, now),
  );
}

/** Returns undefined if the message has no number for the estimate. */
export function checkEstimateAnswer(
  interview: InterviewState,
  problem: Problem,
  step: EstimateStep,
  message: string,
  now: number,
): Transition | undefined {
  const { index } = step;
  const estimate = getElementOrThrow(listEstimates(problem), index);
  const read = (text: string) => readEstimateAnswer(text, estimate, problem, getAssumptions(interview));
  const isConfirmation =
    step.kind === 'which-number' &&
    step.options.length === 1 &&
    /^\W*(?:yes|yeah|yep|right|correct)\b/i.test(message);
  const chosen =
    step.kind === 'which-number' &&
    read(step.message)?.options.find(({ text }) => isConfirmation || text === message);
  if (chosen) return closeEstimate(interview, problem, step, chosen.outcome, now);
  const answer = read(message);
  if (!answer) return undefined;
  const options = answer.options.map(({ text }) => text);
  if (answer.needsConfirmation && step.kind === 'estimate')
    return ask(interview, problem, { kind: 'which-number', index, message, options });
  const outcome = options.length === 1 ? getElementOrThrow(answer.options, 0).outcome : 'undetermined';
  return closeEstimate(interview, problem, step, outcome, now);
}
