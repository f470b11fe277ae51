/** Words what code checked. A clarifying question is matched to a fact by guessing, so it never appears here. */

import { findBug } from '@quorum/judge/bugs';
import { formatHeadline } from '@quorum/judge/report';
import { formatCountWithNoun, joinWithOr } from '@quorum/util';
import { compact, uniqBy } from 'es-toolkit';
import type { Problem } from '../../../content/problems/index.ts';
import {
  breakLinks,
  type DesignSubmission,
  formatOwnWords,
  formatVerdictDoubt,
  listDoubts,
} from '../../design/index.ts';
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

/** Quotes the untested sentence that matters most, and counts the others. */
function describeUntested({ verdict, translation }: DesignSubmission): string | undefined {
  const untested = translation?.untested ?? [];
  const first = listDoubts(verdict, untested)[0] ?? untested[0];
  if (!first) return undefined;
  const others =
    untested.length > 1 ? ` and ${formatCountWithNoun(untested.length - 1, 'more sentence')}.` : '';
  return `Not tested: “${formatOwnWords(first.words)}”${others}`;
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
    const { verdict, isDisputed, origin, translation } = submission;
    const name =
      submission === last ? `Your ${submissions.length > 1 ? 'last ' : ''}design` : 'An earlier design';
    const subject = origin === 'translated' ? `${name}, as it was read back,` : name;
    const bug = findBug(verdict);
    const untested =
      verdict.notJudged.length > 0 ? ` The judge didn’t test ${joinWithOr(verdict.notJudged)}.` : '';
    const doubt = formatVerdictDoubt(verdict, translation?.untested);
    const line = {
      accepted: doubt
        ? `? ${subject} was accepted, but that doesn’t verify it.${untested}`
        : `✓ ${subject} was accepted.${untested}`,
      rejected: `✗ ${subject} was rejected${bug ? ` for this bug: **${bug.name}**` : ''}. ${formatHeadline(verdict)}`,
      'not-judged': verdict.headroom ? summarizeVerdict(submission) : `${subject} got no verdict.`,
    }[verdict.verdict];
    return breakLinks(
      compact([line, describeUntested(submission), doubt, isDisputed && 'You disputed this.']).join(' '),
    );
  });
}
