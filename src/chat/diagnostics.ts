/** Types and helpers for the health checks that `npm run doctor` runs. */
import type { Messenger, PostedMessage } from './adapter.ts';
import type { ChannelRef, Reply } from './index.ts';

export interface HealthCheckResult {
  /** A `problem` prevents startup or affects every user. A `warning` is a risk or affects only some users. */
  readonly level: 'ok' | 'warning' | 'problem';
  /** Describes the result and, unless the check passed, how to fix it. */
  readonly message: string;
}

/** A check that yields its results. If it throws, the error's message is reported as a problem. */
export type HealthCheck = AsyncGenerator<HealthCheckResult>;

/** A channel in which the doctor posts samples through the bot's own messenger. Each call rejects if anything is refused. */
export interface SampleChannel extends Pick<Messenger, 'edit'> {
  readonly id: string;
  readonly botUserId: string;
  post(reply: Reply): Promise<PostedMessage>;
  /** Changes a message as a step through a run does, on a platform where that takes other calls than `edit`. */
  readonly step?: Messenger['edit'];
  /** Gains a function that deletes each message or file as soon as it exists, even if the rest of its post fails. */
  readonly deletions: (() => Promise<unknown>)[];
  /** Returns the service's own code and explanation. */
  describeError(error: unknown): string;
  close?(): void;
}

export const createHealthOkResult = (message: string): HealthCheckResult => ({ level: 'ok', message });
export const createHealthWarningResult = (message: string): HealthCheckResult => ({
  level: 'warning',
  message,
});
export const createHealthProblemResult = (message: string): HealthCheckResult => ({
  level: 'problem',
  message,
});

/**
 * The maximum number of channels or workspaces to check. These calls count against the running bot's rate
 * limits.
 */
export const MAX_CHAT_PLACES_TO_CHECK = 50;

/** Checks that the bot can post in the channels where a daily question is scheduled. */
export async function* checkCanPostInDailyChannels(
  places: readonly ChannelRef[],
  checkCanPost: Messenger['checkCanPost'],
): HealthCheck {
  const sample = places.slice(-MAX_CHAT_PLACES_TO_CHECK);
  let writableCount = 0;
  for (const channelRef of sample) {
    const reason = await checkCanPost(channelRef);
    if (reason)
      yield createHealthWarningResult(
        `Cannot post the question of the day in channel ${channelRef.channel} of ${channelRef.workspaceId}. ${reason}`,
      );
    else writableCount++;
  }
  if (writableCount > 0)
    yield createHealthOkResult(
      `Channels with a question of the day: ${places.length}. The bot can post in ${writableCount} of the ${sample.length} checked.`,
    );
}
