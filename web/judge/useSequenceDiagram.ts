import type { DesignSubmission, SubmissionDetails } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { LOAD_ONCE } from '../lib/api.ts';

/**
 * Loads the sequence diagram of one of the user's own submissions, if it has one.
 *
 * @param latestResult The response to the last submission from this page, which already has its diagram.
 */
export function useSequenceDiagram(
  submission: Pick<DesignSubmission, 'id' | 'verdict'> | undefined,
  latestResult?: SubmissionDetails,
): SubmissionDetails['diagram'] {
  const isLatest = submission?.id === latestResult?.submission.id;
  const isMissing = !isLatest && submission?.verdict.counterexample.some(({ event }) => event);
  const { data } = designApi.useQuery(
    'design/submission',
    submission && isMissing ? { id: submission.id } : null,
    LOAD_ONCE,
  );
  return (isLatest ? latestResult : data)?.diagram;
}
