import { useEffect, useMemo, useState } from 'react';

const TICK_MS = 250;

/**
 * Counts down from the server's latest reading, and goes on below zero. Only differences of this device's clock are
 * used, so that clock may be wrong.
 */
export function useCountdownMs(timeLeftMs: number, isRunning = true): number {
  const endsAt = useMemo(() => Date.now() + timeLeftMs, [timeLeftMs]);
  const [, setTickCount] = useState(0);
  useEffect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => setTickCount((count) => count + 1), TICK_MS);
    return () => clearInterval(timer);
  }, [isRunning]);
  return isRunning ? endsAt - Date.now() : timeLeftMs;
}
