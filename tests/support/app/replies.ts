/** Assertions on the bot's replies that still hold when a sentence is reworded. */

import { expect } from 'vitest';
import { type Reply, toPlainText } from '../../../src/chat/index.ts';
import type { TestChatUser, VisibleMessage } from '../platforms/test-chat.ts';

/**
 * Returns a pattern for text that has the given values in this order, whatever the words around them.
 *
 * @example
 * expect(reminder).toMatch(inOrder('Ana', '2026-12-18 19:00 UTC'));
 */
export function inOrder(...values: readonly (string | number)[]): RegExp {
  const patterns = values.map((value) =>
    // A number must not match part of a longer number, a date or a time.
    typeof value === 'number'
      ? `(?<!\\d[.,:-]?)${value}(?![.,:-]?\\d)`
      : value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'),
  );
  return new RegExp(patterns.join('.*'), 's');
}

/**
 * Asserts that the bot rejected a request, and told only its sender.
 *
 * @param values What identifies the reason, in order, such as the invalid input and the suggested correction.
 */
export function expectRejection(reply: Reply | undefined, ...values: readonly (string | number)[]): void {
  const text = toPlainText(reply?.blocks ?? []);
  expect(reply, text).toMatchObject({ isRejection: true, private: true });
  expect(text).toMatch(inOrder(...values));
}

/**
 * Returns the message that has the rest of a reply's text and buttons. In Discord and Slack channels, that takes a press
 * of Details.
 */
export async function expandReply(user: TestChatUser, message: VisibleMessage): Promise<VisibleMessage> {
  if (!message.buttons.includes('Details')) return message;
  const earlierIds = (await user.waitForMessages(() => true)).map(({ id }) => id);
  const isDetails = ({ id, private: isPrivate, text }: VisibleMessage) =>
    isPrivate && !earlierIds.includes(id) && !text.includes('Welcome!');
  await user.press(message, 'Details');
  return (await user.waitForMessages((seen) => seen.some(isDetails))).find(isDetails)!;
}
