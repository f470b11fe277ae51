import type { ModelRequestError } from './request-error.ts';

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

  function recordFailure(reason: string, retryAfterMs = 0): void {
    failures++;
    onFailure(reason);
    const delayMs = failures >= FAILURE_THRESHOLD ? Math.max(retryAfterMs, COOLDOWN_MS) : retryAfterMs;
    cooldownUntil = Math.max(cooldownUntil, now() + delayMs);
  }

  return {
    isOpen: (): boolean => now() < cooldownUntil,
    recordSuccess(): void {
      failures = 0;
    },
    recordFailure,
    /** One member's words may be too long, be declined or garble a reply, which must not stop the model for everyone. */
    recordError({ kind, message, retryAfterMs }: ModelRequestError): void {
      if (kind === 'rejected' || kind === 'declined' || kind === 'garbled') onFailure(message);
      else recordFailure(message, retryAfterMs);
    },
  };
}
