/** Words what code checked. A clarifying question is matched to a fact by guessing, so it never appears here. */

import { findBug } from '@quorum/judge/bugs';
import { formatHeadline } from '@quorum/judge/report';
import { joinWithOr } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import type { Problem } from '../../../content/problems/index.ts';
import { breakLinks, type DesignSubmission } from '../../design/index.ts';
import { listEstimates } from '../rules/agenda.ts';
import type { EstimateResult, InterviewState } from '../rules/design.ts';
import { summarizeVerdict } from '../whiteboard/submission.ts';

const MAX_EARLIER_BUGS = 2;

export function describeEstimates({ estimates }: InterviewState, problem: Problem): string[] {
  const listWith = (outcome: EstimateResult['outcome']) =>
    listEstimates(problem).filter(({ name }) =>
      estimates.some((one) => one.name === name && one.outcome === outcome),
    );
  const right = listWith('right').map(({ name }) => name);
  return [
    ...(right.length > 0 ? [`✓ Estimated correctly: ${right.join(', ')}`] : []),
    ...listWith('wrong').map(
      ({ name, calculation }) => `✗ Your estimate of the ${name} was off. ${calculation}`,
    ),
  ];
}

/** Names the first bugs even if they were repaired, because the candidate brought those to the interview. */
export function describeVerdicts(submissions: readonly DesignSubmission[]): string[] {
  const last = submissions.at(-1);
  if (!last) return [];
  // A translation that can't run says more about its translator than about the candidate.
  const own = submissions.filter(
    ({ origin, verdict }) => origin !== 'translated' || verdict.test !== 'Paths',
  );
  const earlier = uniqBy(own, ({ verdict }) => verdict.headline).filter(
    ({ verdict }) => verdict.verdict === 'rejected' && verdict.headline !== last.verdict.headline,
  );
  return [...earlier.slice(0, MAX_EARLIER_BUGS), last].map((submission) => {
    const { verdict, isDisputed, origin } = submission;
    const name =
      submission === last ? `Your ${submissions.length > 1 ? 'last ' : ''}design` : 'An earlier design';
    const subject = origin === 'translated' ? `${name}, as it was read back,` : name;
    const bug = findBug(verdict);
    const untested =
      verdict.notJudged.length > 0 ? ` The judge didn’t test ${joinWithOr(verdict.notJudged)}.` : '';
    const line = {
      accepted: `✓ ${subject} was accepted.${untested}`,
      rejected: `✗ ${subject} was rejected${bug ? ` for this bug: **${bug.name}**` : ''}. ${formatHeadline(verdict)}`,
      'not-judged': verdict.headroom ? summarizeVerdict(verdict) : `${subject} got no verdict.`,
    }[verdict.verdict];
    return breakLinks(isDisputed ? `${line} You disputed this.` : line);
  });
}
