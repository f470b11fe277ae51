import { CircleAlert } from 'lucide-react';
import { isTransientError } from '../lib/http.ts';
import { showToast } from '../lib/toasts.ts';
import { InlineCode } from './InlineCode.tsx';

interface ErrorMessageProps {
  /** An error whose message is meant for the user, or the message itself. */
  readonly error: unknown;
  /** Adds a button, if the error may go away by itself. */
  onRetry?(): void;
}

export function ErrorMessage({ error, onRetry }: ErrorMessageProps) {
  return (
    <div className="callout danger" role="alert">
      <CircleAlert />
      <p>
        <InlineCode text={getErrorText(error)} />
      </p>
      {onRetry && isTransientError(error) && (
        <button type="button" onClick={onRetry}>
          Try again
        </button>
      )}
    </div>
  );
}

export const getErrorText = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

export const showErrorToast = (error: unknown): void => showToast(getErrorText(error));
