import { useRef, useState } from 'react';

/** Runs one action at a time, and ignores any that arrives meanwhile. `error` is that of the last one, if it failed. */
export function usePendingAction<Action>(perform: (action: Action) => Promise<void>) {
  const isRunning = useRef(false);
  const [state, setState] = useState<{ readonly isBusy?: boolean; readonly error?: unknown }>({});
  async function run(action: Action) {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true });
    setState(
      await perform(action).then(
        () => ({}),
        (error) => ({ error }),
      ),
    );
    isRunning.current = false;
  }
  return { ...state, run };
}
