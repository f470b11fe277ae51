import { AUDIT_NOTES, describeAuditScope, describeBreakingChange } from '@quorum/judge/report';
import type { ProblemAudit } from '@quorum/judge/verdict';
import { capitalize, formatCountWithNoun } from '@quorum/util';
import useSWR from 'swr';
import type { DesignSubmission } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { usePendingAction } from '../lib/pending-action.ts';
import { type EditorBinding, Finding, Steps } from './VerdictView.tsx';

const LABEL = 'Audit the problem';

interface AuditPanelProps extends EditorBinding {
  /** It must be the latest that the user's own problem accepted, because the audit weakens that one. */
  readonly submission: DesignSubmission;
}

export function AuditPanel({ submission: { problem, id }, ...editor }: AuditPanelProps) {
  // Nothing stores an audit, so the cache keeps it while the user looks at the problem's text.
  const { data, mutate } = useSWR<{ audit: ProblemAudit }>([LABEL, problem, id], null);
  const start = () =>
    mutate(designApi.callSlow('design/audit-problem', { id: problem }), { revalidate: false });
  const { run, isBusy = false, error } = usePendingAction<void>(start);
  return (
    <section className="audit stack" aria-label={LABEL}>
      <div className="toolbar">
        <button type="button" aria-busy={isBusy} onClick={() => run()}>
          {LABEL}
        </button>
        <span className="hint">
          {isBusy
            ? 'This can take half a minute.'
            : 'Weakens this design one change at a time, to show what your rules catch and miss.'}
        </span>
      </div>
      {error !== undefined && <ErrorMessage error={error} />}
      <div className="stack" aria-live="polite">
        {isBusy ? <progress aria-label="Checking" /> : data && <Audit {...editor} audit={data.audit} />}
      </div>
    </section>
  );
}

/** Its counterexamples have no player, which would show the accepted design's lines in place of the weakened ones. */
function Audit({ audit, onPlay: _, ...editor }: EditorBinding & { readonly audit: ProblemAudit }) {
  const { rules, survivors } = audit;
  return (
    <>
      <p>{describeAuditScope(audit)}</p>
      {rules.map(({ requirement, isApplied, example }, i) => (
        <div key={i} className="stack">
          <h3>
            Rule: <InlineCode text={requirement} />
          </h3>
          {!isApplied && <p className="callout warning">{AUDIT_NOTES.unapplied}</p>}
          {example ? (
            <details>
              <summary>
                <InlineCode text={describeBreakingChange(example)} />
              </summary>
              <Finding {...editor} verdict={{ ...example.verdict, requirement: null }} />
            </details>
          ) : (
            <p>{AUDIT_NOTES.unbroken}</p>
          )}
        </div>
      ))}
      <h3>Still accepted: {formatCountWithNoun(survivors.length, 'change')}</h3>
      {survivors.length > 0 && (
        <>
          <p>{AUDIT_NOTES.survivors}</p>
          <Steps
            {...editor}
            label="Changes"
            steps={survivors.map(({ line, change }) => ({ line, text: capitalize(change) }))}
          />
        </>
      )}
      <p className="hint">{rules.length > 0 ? AUDIT_NOTES.sentences : AUDIT_NOTES.noRules}</p>
    </>
  );
}
