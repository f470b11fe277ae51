import { InvalidInputError } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { say } from '../effects.ts';
import type { InterviewState } from '../interview.ts';
import { CREDIT_BY_HINT_COUNT } from '../rubric.ts';
import { findRubricPoint } from '../stages.ts';
import type { InterviewTransition } from '../transitions.ts';
import { listMissingPoints } from './next-question.ts';
import { openQuestion } from './questions.ts';

/** The last hint reveals the point itself. */
const MAX_HINTS_PER_POINT = 3;

/**
 * Gives a hint for the open question or, at the start of a stage, for the first point that is missing.
 *
 * @throws InvalidInputError if there is no hint to give.
 */
export function giveHint(interview: InterviewState, problem: Problem): InterviewTransition {
  const { openQuestion: open, hints, format } = interview;
  if (format) throw new InvalidInputError('Ask your interviewer if you need a hint.');
  const point = open
    ? 'point' in open && findRubricPoint(problem, open.point)
    : listMissingPoints(interview, problem)[0];
  if (point === false || !point?.hints)
    throw new InvalidInputError(
      'I don’t have a hint for this question. Give it your best try, or say “not sure.”',
    );
  const count = (hints[point.id] ?? 0) + 1;
  if (count > MAX_HINTS_PER_POINT)
    throw new InvalidInputError(
      'You’ve used all the hints for this question. Give it your best try, or say “not sure.”',
    );
  const hint = point.hints[count - 1] ?? `Here is what I was looking for: ${point.text}`;
  return {
    interview: {
      ...(open ? interview : openQuestion(interview, { kind: 'point', point: point.id })),
      hints: { ...hints, [point.id]: count },
    },
    effects: say(
      `**Hint ${count} of ${MAX_HINTS_PER_POINT}:** ${hint}\n*You can still earn ${100 * (CREDIT_BY_HINT_COUNT[count] ?? 0)}% of the credit for this point.*`,
    ),
  };
}
