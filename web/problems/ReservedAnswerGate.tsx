import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { OPEN_RESERVED_ANSWER_LABEL, RESERVED_ANSWER_QUESTION } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { LoadingOrError, Page } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';

interface ReservedAnswerGateProps {
  readonly problem: string;
  /** It is set if the question takes the place of a whole page. */
  readonly pageTitle?: string;
  readonly children: ReactNode;
}

/** Shows an answer at once, or asks first if the user's group is saving the problem for an interview. */
export function ReservedAnswerGate({ problem, pageTitle, children }: ReservedAnswerGateProps) {
  const { data, error, mutate } = designApi.useQuery('design/reserved', { problem }, ALWAYS_RELOAD);
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  if (!data.isReserved) return children;
  const question = (
    <div className="spoiler stack">
      <EyeOff />
      <p>{RESERVED_ANSWER_QUESTION}</p>
      <button type="button" onClick={() => mutate({ isReserved: false }, { revalidate: false })}>
        {OPEN_RESERVED_ANSWER_LABEL}
      </button>
    </div>
  );
  return pageTitle ? <Page title={pageTitle}>{question}</Page> : question;
}
