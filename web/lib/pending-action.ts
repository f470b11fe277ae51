import { useRef, useState } from 'react';

/** Runs one action at a time, and ignores any that arrives meanwhile. `error` is that of the last one, if it failed. */
export function usePendingAction<Action>(perform: (action: Action) => Promise<unknown>) {
  const isRunning = useRef(false);
  const [state, setState] = useState<{ readonly isBusy?: boolean; readonly error?: unknown }>({});
  /** Resolves to whether the action ran and succeeded. */
  async function run(action: Action): Promise<boolean> {
    if (isRunning.current) return false;
    isRunning.current = true;
    setState({ isBusy: true });
    const outcome = await perform(action).then(
      () => ({}),
      (error) => ({ error }),
    );
    setState(outcome);
    isRunning.current = false;
    return !('error' in outcome);
  }
  return { ...state, run };
}
