import type { ComponentProps } from 'react';
import { usePendingAction } from '../lib/pending-action.ts';
import { ErrorMessage } from './ErrorMessage.tsx';

/** A button that ignores a second press while its request is pending, and shows a failure beside itself. */
export function RequestButton({
  onPress,
  ...props
}: ComponentProps<'button'> & { onPress(): Promise<void> }) {
  const { run, isBusy, error } = usePendingAction<void>(onPress);
  return (
    <>
      <button type="button" aria-busy={isBusy} onClick={() => run()} {...props} />
      {error !== undefined && <ErrorMessage error={error} />}
    </>
  );
}
