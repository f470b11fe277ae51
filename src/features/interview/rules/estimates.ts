/** Checks the estimates once, and sets them beside the worked figures. */

import { capitalize, escapeMarkdown } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { ESTIMATE_TOLERANCE, gradeFigure } from '../parsing/figures.ts';
import { listEstimates } from './agenda.ts';
import {
  type EstimateResult,
  getDiscussion,
  getPosition,
  type InterviewState,
  isLedByQuorum,
  updateDiscussion,
} from './design.ts';
import { askNextTopic } from './design-transitions.ts';
import { prependEffects, say, type Transition } from './effects.ts';
import { cleanQuote, formatList } from './facts.ts';

const isEstimating = (interview: InterviewState): boolean =>
  isLedByQuorum(interview) && getPosition(interview) === 'estimate' && !interview.hasSeenWorkedFigures;

/** Nothing is graded once the worked figures have been shown. A partner or a model compares the figures themselves. */
export const canEnterFigures = (interview: InterviewState, problem: Problem): boolean =>
  isEstimating(interview) && listEstimates(problem).length > 0;

/** Whoever wrote figures gets the worked ones even if they press Next topic instead of Done. */
export const hasFiguresToCheck = (interview: InterviewState): boolean =>
  isEstimating(interview) && /\d/.test(getDiscussion(interview).answer);

/**
 * Shows the worked figures, unless it has before, and asks the next topic.
 *
 * @param entries The form's fields, in the order of `listEstimates`. An empty one is neither right nor wrong.
 * @throws InvalidInputError if an entry can't be read.
 */
export function checkEstimates(
  before: InterviewState,
  problem: Problem,
  now: number,
  entries: readonly string[] = [],
): Transition {
  if (!canEnterFigures(before, problem)) return askNextTopic(before, problem, now);
  const figures = listEstimates(problem).map((estimate, index) => {
    const entry = entries[index]?.trim() ?? '';
    const { isRight = false, shown = '' } = entry === '' ? {} : gradeFigure(entry, estimate, problem);
    return { ...estimate, entry: cleanQuote(entry), shown: cleanQuote(shown), isRight };
  });
  const entered = figures.filter(({ entry }) => entry !== '');
  const estimates = entered.map(
    ({ name, isRight }): EstimateResult => ({ name, outcome: isRight ? 'right' : 'wrong' }),
  );
  const answer = [
    getDiscussion(before).answer,
    ...entered.map(({ name, entry }) => `${capitalize(name)}: ${entry}`),
  ];
  const interview = updateDiscussion(
    { ...before, estimates, hasSeenWorkedFigures: true },
    { answer: answer.join('\n').trim() },
  );
  const lines = figures.map(
    ({ name, calculation, shown, isRight }) =>
      `${capitalize(name)}: ${calculation}${shown && ` ${isRight ? '✓' : '✗'} You entered ${escapeMarkdown(shown)}.`}`,
  );
  const worked = `**Worked figures**\n${formatList(lines)}`;
  return prependEffects(
    entered.length > 0
      ? say(worked, `A figure counts if it is within ${ESTIMATE_TOLERANCE * 100}% of the worked one.`)
      : [
          { type: 'show-own-answer', topic: 'estimate' },
          ...say(worked, 'I check only figures from the form, so compare these with yours.'),
        ],
    askNextTopic(interview, problem, now),
  );
}
