import type { StoryAssessment } from '../../src/features/interview/api.ts';
import { PRIVATE_READERS_NOTICE } from '../../src/features/interview/browser.ts';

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
