import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { DecodedSlackPayload } from '../../../../adapters/slack/decode.ts';
import type { SlackMessenger } from '../../../../adapters/slack/messenger.ts';
import { createSlackBusyIndicator, IMAGE_NOTE, SLOW_REPLY_NOTE } from '../../../../adapters/slack/status.ts';
import {
  type AckMode,
  buttons,
  type ChannelRef,
  type Reply,
  reply,
  toPlainText,
} from '../../../../src/chat/index.ts';
import { silentLog as log } from '../../../support/runner/log.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const PUBLIC: AckMode = { type: 'reply', private: false };
const CANCEL = reply(buttons({ action: 'cancel:1', label: 'Cancel' }));

it.each<{
  name: string;
  ackMode?: AckMode;
  ms: number;
  notice?: Reply;
  crashes?: number;
  hasImage?: boolean;
  expected: string[];
}>([
  { name: 'nothing for an image that is nearly ready', ms: 300, hasImage: true, expected: [] },
  {
    name: 'a note within a second for a private image',
    ackMode: { type: 'reply', private: true },
    ms: 500,
    hasImage: true,
    expected: [IMAGE_NOTE],
  },
  { name: 'one note for a slow image', ms: 60_000, hasImage: true, expected: [IMAGE_NOTE] },
  {
    name: 'Cancel after that note',
    ms: 5000,
    hasImage: true,
    notice: CANCEL,
    expected: [IMAGE_NOTE, '[Cancel]'],
  },
  { name: 'nothing for a short wait', ms: 3500, notice: CANCEL, expected: [] },
  { name: 'one note for a slow command', ms: 60_000, expected: [SLOW_REPLY_NOTE] },
  { name: 'Cancel for a long run', ms: 5000, notice: CANCEL, expected: ['[Cancel]'] },
  {
    name: 'Cancel for a long edit',
    ackMode: { type: 'update' },
    ms: 5000,
    notice: CANCEL,
    expected: ['[Cancel]'],
  },
  { name: 'nothing for a quick recovery', ms: 100, crashes: 1, expected: [] },
  {
    name: 'no second note after a crash',
    ms: 5000,
    notice: CANCEL,
    crashes: 1,
    expected: ['post to U1', 'edit to [Cancel]', 'remove'],
  },
])('shows $name in a channel', async ({ ackMode = PUBLIC, ms, notice, crashes, hasImage, expected }) => {
  const shown: string[] = [];
  const messenger = {
    post: async ({ channel }: ChannelRef) => shown.push(`post to ${channel}`),
    edit: async (_: unknown, { blocks }: Reply) => shown.push(`edit to ${toPlainText(blocks)}`),
    delete: async () => shown.push('remove'),
  } as unknown as SlackMessenger;
  const event = { channelRef: { channel: 'C1' }, user: { id: 'U1' }, crashedAttemptCount: crashes };
  const status = createSlackBusyIndicator(
    ackMode,
    { event, surface: {} } as DecodedSlackPayload,
    { api: { getRemainingCalls: () => 50 }, messenger, log },
    async ({ blocks }) => void shown.push(toPlainText(blocks)),
  );
  if (hasImage) status.expectImage();
  if (notice) status.update(notice);
  await vi.advanceTimersByTimeAsync(ms);
  await status.beforeSend();
  await vi.runAllTimersAsync();
  expect(shown).toEqual(expected);
});
