import type { ReactNode } from 'react';
import type { StoryAssessment } from '../../src/features/interview/api.ts';
import { PRIVATE_READERS_NOTICE } from '../../src/features/interview/browser.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { usePendingAction } from '../lib/pending-action.ts';

/** A button that ignores a second click while it works, and shows its own error. */
export function ActionButton({
  onPress,
  children,
}: {
  onPress(): Promise<void>;
  readonly children: ReactNode;
}) {
  const { run, isBusy, error } = usePendingAction<void>(onPress);
  return (
    <>
      <button type="button" aria-busy={isBusy} onClick={() => run()}>
        {children}
      </button>
      {error !== undefined && <ErrorMessage error={error} />}
    </>
  );
}

/** Returns plain text with a line for each gap. */
export const formatAssessment = ({ summary, gaps }: StoryAssessment): string =>
  [summary, ...gaps].join('\n• ');

export function PrivacyNotice() {
  return (
    <p className="hint">
      <strong>{PRIVATE_READERS_NOTICE.summary}</strong> {PRIVATE_READERS_NOTICE.details}
    </p>
  );
}
