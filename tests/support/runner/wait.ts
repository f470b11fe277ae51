/** The wait that every platform's test driver shares. Benchmarks use the drivers too, so it doesn't depend on Vitest. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { VisibleMessage } from '../platforms/test-chat.ts';

/** Discord and Slack allow this long to acknowledge an interaction or to open a form. */
export const REAL_PLATFORM_DEADLINE_MS = 3000;
/**
 * What the local platforms allow unless they are told otherwise. Benchmarks and chaos runs measure the real deadline,
 * but a test gets most of a wait's timeout, so that a busy machine can't fail it.
 */
export const PLATFORM_DEADLINE_MS = process.env.VITEST ? 50_000 : REAL_PLATFORM_DEADLINE_MS;

interface WaitOptions {
  /** The default is a minute, because tests also run on heavily loaded machines. */
  readonly timeoutMs?: number;
  readonly intervalMs?: number;
}

/**
 * Polls until `probe` returns a truthy value, and returns that value.
 *
 * @param expected Completes the sentence "Gave up waiting for…". A function is called at that moment.
 * @throws Error if the time runs out, or whatever `probe` throws.
 */
export async function waitFor<Value>(
  expected: string | (() => string),
  probe: () => Value | undefined | false | Promise<Value | undefined | false>,
  { timeoutMs = 60_000, intervalMs = 15 }: WaitOptions = {},
): Promise<Value> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const value = await probe();
    if (value) return value;
    if (performance.now() > deadline)
      throw new Error(`Gave up waiting for ${typeof expected === 'string' ? expected : expected()}`);
    await sleep(intervalMs);
  }
}

/**
 * Polls a user's messages until `isDone` accepts them, and returns them.
 *
 * @throws Error that lists what the user sees, if the time runs out.
 */
export function waitForVisibleMessages(
  listMessages: () => readonly VisibleMessage[] | Promise<readonly VisibleMessage[]>,
  isDone: (messages: readonly VisibleMessage[]) => boolean,
  options?: WaitOptions,
): Promise<readonly VisibleMessage[]> {
  let seen: readonly VisibleMessage[] = [];
  return waitFor(
    () => `a message. The user sees:\n${seen.map(describeMessage).join('\n') || 'nothing'}`,
    async () => {
      seen = await listMessages();
      return isDone(seen) && seen;
    },
    options,
  );
}

const describeMessage = (message: VisibleMessage): string =>
  [
    '-',
    message.private && '(private)',
    message.thread && '(in a thread)',
    JSON.stringify(message.text),
    ...message.images.map(({ name }) => `(image ${name})`),
    ...message.buttons.map((label) => `[${label}]`),
  ]
    .filter(Boolean)
    .join(' ');

export const containsText = (content: string) => (seen: readonly VisibleMessage[]) =>
  seen.some(({ text }) => text.includes(content));
