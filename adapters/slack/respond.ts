import type { AppLogger } from '../../src/chat/adapter.ts';
import { assertLeaseHeld } from '../../src/chat/lease.ts';
import { recordMeasurement, trackPlatformCall } from '../../src/chat/metrics.ts';
import { getCurrentWorkClaim } from '../../src/chat/request-context.ts';
import { retry } from '../../src/lib/retry.ts';
import { MAX_SLACK_SEND_ATTEMPTS, SlackImageUnavailableError } from './api.ts';
import type { SlackMessage } from './encode.ts';

const MAX_RATE_LIMIT_WAITS = 3;

/** Asks for another attempt after a delay. Rate limits and failures have separate budgets and delays. */
class RetryAfterError extends Error {
  readonly delayMs: number;

  constructor(delayMs: number) {
    super(`Retry after ${delayMs} ms.`);
    this.delayMs = delayMs;
  }
}

/**
 * Posts to a response_url, either as a new ephemeral message or to replace the clicked message. Each URL
 * allows five responses within 30 minutes.
 *
 * @param getRetryMessage Returns the message to send after an attempt with an unknown outcome.
 * @returns True if Slack accepted the message, or false if the URL is used up or rejected it.
 * @throws SlackImageUnavailableError if Slack rejects an image, or Error if no attempt had a definite outcome.
 * @see https://docs.slack.dev/interactivity/handling-user-interaction#message_responses
 */
export async function postToResponseUrl(
  url: string,
  message: SlackMessage,
  shouldReplace: boolean,
  log: AppLogger,
  getRetryMessage = () => message,
): Promise<boolean> {
  const send = ({ text, blocks }: SlackMessage) =>
    fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ response_type: 'ephemeral', replace_original: shouldReplace, text, blocks }),
      redirect: 'error',
      signal: AbortSignal.timeout(10_000),
    });
  let waits = 0;
  let failures = 0;
  const sendOnce = async (attempt: number) => {
    if (!shouldReplace && attempt > 1) await getCurrentWorkClaim()?.waitForStore?.();
    await assertLeaseHeld();
    let cause: unknown;
    const response = await trackPlatformCall('slack', send(failures > 0 ? getRetryMessage() : message)).catch(
      (error: unknown) => {
        cause = error;
      },
    );
    if (response?.ok) return true;
    if (response?.status === 429 && waits++ < MAX_RATE_LIMIT_WAITS) {
      const durationMs = (Number(response.headers.get('retry-after')) || 1) * 1000;
      recordMeasurement({ type: 'rate-limit-wait', platform: 'slack', durationMs });
      throw new RetryAfterError(durationMs);
    }
    if (response && response.status < 500) {
      const responseText = (await response.text()).slice(0, 200);
      if (responseText.includes('invalid_blocks') && message.blocks.some((b) => b.type === 'image'))
        throw new SlackImageUnavailableError();
      log.info({ status: response.status, responseText }, 'Slack rejected a response_url');
      return false;
    }
    if (++failures === MAX_SLACK_SEND_ATTEMPTS)
      throw new Error('Slack’s response_url could not be reached', { cause });
    throw new RetryAfterError(500 * failures);
  };
  return retry(sendOnce, {
    shouldRetry: (error) => error instanceof RetryAfterError,
    delayMs: (_attempt, error) => (error instanceof RetryAfterError ? error.delayMs : 0),
  });
}
