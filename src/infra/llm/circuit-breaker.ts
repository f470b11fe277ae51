/** After this many consecutive failures, the model is not called for `COOLDOWN_MS`. */
const FAILURE_THRESHOLD = 3;
const COOLDOWN_MS = 60_000;

/**
 * Keeps users from waiting for a server that keeps failing.
 *
 * @param onFailure Receives the reason for a failure, which is safe to log.
 */
export function createCircuitBreaker(now: () => number, onFailure: (reason: string) => void) {
  let failures = 0;
  let cooldownUntil = 0;

  return {
    isOpen: (): boolean => now() < cooldownUntil,
    recordSuccess(): void {
      failures = 0;
    },
    /** @param retryAfterMs The delay that the server asked for. */
    recordFailure(reason: string, retryAfterMs = 0): void {
      failures++;
      onFailure(reason);
      const delayMs = failures >= FAILURE_THRESHOLD ? Math.max(retryAfterMs, COOLDOWN_MS) : retryAfterMs;
      cooldownUntil = Math.max(cooldownUntil, now() + delayMs);
    },
  };
}
