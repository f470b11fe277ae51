import { noop } from 'es-toolkit/function';
import type { ReactNode } from 'react';
import { getShownVerdict } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { LoadingOrError } from '../components/Page.tsx';
import { VerdictView } from '../judge/VerdictView.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useSession } from '../lib/session.ts';

interface ConfirmedVerdictProps {
  readonly submissionId: number;
  readonly nextStep: ReactNode;
}

/** The verdict on a readback that the member has confirmed. */
export default function ConfirmedVerdict({ submissionId, nextStep }: ConfirmedVerdictProps) {
  // Only the response to Confirm has the reward, so that must not be reloaded.
  const { data, error, mutate } = designApi.useQuery('design/submission', { id: submissionId }, LOAD_ONCE);
  const { hasGroup } = useSession();
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  const { submission, diagram, reward } = data;
  return (
    <section className="card confirmed">
      <VerdictView
        {...submission}
        verdict={getShownVerdict(submission)}
        diagram={diagram}
        nextSteps={
          <>
            {nextStep}
            {hasGroup && reward && <span className="hint">{reward}</span>}
          </>
        }
        hasLineNumbers={false}
        onHighlightLine={noop}
      />
    </section>
  );
}
