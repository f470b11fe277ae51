import { useId } from 'react';
import useSWR from 'swr';
import type { SubmissionDetails } from '../../src/features/design/api.ts';
import { READBACK_TITLES } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { TranslationReadback } from './TranslationReadback.tsx';

interface TestReadbackProps {
  readonly id: number;
  onJudged(result: SubmissionDetails): void;
  onCorrect(): void;
  onClose(): void;
}

/** Reads a test's design back, and submits it once the member confirms that it is theirs. */
export default function TestReadback({ id, onJudged, onCorrect, onClose }: TestReadbackProps) {
  // Each opening has a cache entry of its own, because only the latest readback can be confirmed.
  const pending = useSWR(['design/read-back', useId()], () => designApi.call('design/read-back', { id }), {
    ...LOAD_ONCE,
    shouldRetryOnError: false,
  });
  const { run, isBusy, error } = usePendingAction(async (readbackId: number) =>
    onJudged(await designApi.callSlow('design/confirm', { id: readbackId })),
  );
  const { data } = pending;
  const review = data?.review.kind === 'readback' ? data.review : undefined;
  return (
    <Dialog
      title={READBACK_TITLES[review?.summary.scope ?? 'whole']}
      className="design-words"
      onClose={onClose}
    >
      {data && review ? (
        <div className="stack">
          <TranslationReadback review={review} />
          {error !== undefined && <ErrorMessage error={error} />}
          <div className="toolbar">
            <button type="button" className="primary" aria-busy={isBusy} onClick={() => run(data.id)}>
              {isBusy ? 'Judging…' : 'Confirm'}
            </button>
            <button type="button" disabled={isBusy} onClick={onCorrect}>
              Correct it
            </button>
          </div>
        </div>
      ) : (
        <LoadingOrError error={pending.error} onRetry={() => pending.mutate()} />
      )}
    </Dialog>
  );
}
