import { formatVerdictTitle } from '@quorum/judge/report';
import { formatBill } from '@quorum/judge/rounding';
import type { DesignSubmission } from '../../src/features/design/api.ts';
import { getShownVerdict, isNoLongerPassing, ORIGIN_LABELS } from '../../src/features/design/browser.ts';
import { NoLongerPassesBadge } from '../components/Badges.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { VERDICT_STYLES } from '../judge/VerdictView.tsx';
import type { SubmissionHistory } from './useSubmissionHistory.ts';

interface SubmissionListProps {
  readonly history: SubmissionHistory;
  readonly openedId: number | undefined;
  onOpen(submission: DesignSubmission): void;
}

export function SubmissionList({ history, openedId, onOpen }: SubmissionListProps) {
  const { submissions, hasEarlierSubmissions, loadEarlier } = history;
  if (submissions.length === 0)
    return <p className="problem-text hint">You haven’t submitted a design yet.</p>;
  return (
    <>
      <ul className="submissions" aria-label="Submissions">
        {submissions.map((submission) => {
          const { id, at, verdict, isDisputed, origin } = submission;
          const { tone, Icon } = VERDICT_STYLES[verdict.verdict];
          const isAccepted = verdict.verdict === 'accepted';
          return (
            <li key={id}>
              <button type="button" aria-pressed={id === openedId} onClick={() => onOpen(submission)}>
                <span className={`badge ${tone}`}>
                  <Icon /> {formatVerdictTitle(verdict)}
                </span>
                {isNoLongerPassing(submission) && <NoLongerPassesBadge />}
                <span>
                  <InlineCode text={getShownVerdict(submission).headline} />
                </span>
                <span className="hint">
                  <LocalTime epochMs={at} />
                  {isAccepted &&
                    verdict.monthlyCost !== null &&
                    ` · ${formatBill(verdict.monthlyCost)} per month`}
                  {origin && ` · ${ORIGIN_LABELS[origin]}`}
                  {isDisputed && ' · Disputed'}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      {hasEarlierSubmissions && (
        <div className="problem-text">
          <RequestButton onPress={loadEarlier}>Show earlier submissions</RequestButton>
        </div>
      )}
    </>
  );
}
