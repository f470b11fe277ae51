import { webApi } from '@slack/bolt';
import type { AppLogger } from '../../src/chat/adapter.ts';
import { assertLeaseHeld } from '../../src/chat/lease.ts';
import { recordMeasurement, trackPlatformCall } from '../../src/chat/metrics.ts';
import { getCurrentWorkClaim } from '../../src/chat/request-context.ts';
import { retry } from '../../src/lib/retry.ts';
import { MAX_SLACK_SEND_ATTEMPTS, SlackImageUnavailableError } from './api.ts';
import type { SlackMessage } from './encode.ts';
import { SLACK_REFUSAL_PATTERN } from './refusal.ts';

const MAX_RATE_LIMIT_WAITS = 3;

/** Asks for another attempt after a delay. Rate limits and failures have separate budgets and delays. */
class RetryAfterError extends Error {
  readonly delayMs: number;

  constructor(delayMs: number) {
    super(`Retry after ${delayMs} ms.`);
    this.delayMs = delayMs;
  }
}

const postJson = (url: string, body: object) =>
  fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    redirect: 'error',
    signal: AbortSignal.timeout(10_000),
  });

/** Deletes the clicked message, which is the only way to delete an ephemeral one. A failure only leaves it there. */
export async function deleteClickedMessage(url: string, log: AppLogger): Promise<void> {
  await assertLeaseHeld();
  await trackPlatformCall('slack', postJson(url, { delete_original: true }))
    .then((response) => response.text())
    .catch((cause: unknown) => log.info({ cause }, 'failed to delete an obsolete message'));
}

/**
 * Posts to a response_url, either as a new ephemeral message or to replace the clicked message. Each URL
 * allows five responses within 30 minutes.
 *
 * @param getRetryMessage Returns the message to send after an attempt with an unknown outcome.
 * @returns True if Slack accepted the message, or false if the URL is used up or keeps failing.
 * @throws SlackImageUnavailableError if Slack rejects an image, or WebAPIPlatformError if it refuses other contents.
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
    postJson(url, { response_type: 'ephemeral', replace_original: shouldReplace, text, blocks });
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
    const body = (await response?.text().catch(() => '')) ?? '';
    // The body is either JSON like the Web API's, or just the code.
    const code = /(?:^|"error":\s*")([a-z_]+)(?:"|$)/.exec(body.trim())?.[1];
    if (response?.ok && (code === undefined || code === 'ok')) return true;
    if (code === 'invalid_blocks' && message.blocks.some((b) => b.type === 'image'))
      throw new SlackImageUnavailableError();
    if (code && SLACK_REFUSAL_PATTERN.test(code))
      throw new webApi.WebAPIPlatformError({
        ok: false,
        error: code,
        response_metadata: { messages: [body.replaceAll('\\/', '/')] },
      });
    if (response?.status === 429 && waits++ < MAX_RATE_LIMIT_WAITS) {
      const durationMs = (Number(response.headers.get('retry-after')) || 1) * 1000;
      recordMeasurement({ type: 'rate-limit-wait', platform: 'slack', durationMs });
      throw new RetryAfterError(durationMs);
    }
    if (response && response.status < 500) {
      log.info({ status: response.status, code }, 'Slack rejected a response_url');
      return false;
    }
    if (++failures < MAX_SLACK_SEND_ATTEMPTS) throw new RetryAfterError(500 * failures);
    // The Web API is on another host, so the caller's next route may still work.
    log.warn({ status: response?.status, cause }, 'Slack’s response_url could not be reached');
    return false;
  };
  return retry(sendOnce, {
    shouldRetry: (error) => error instanceof RetryAfterError,
    delayMs: (_attempt, error) => (error instanceof RetryAfterError ? error.delayMs : 0),
  });
}
