import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import { type ChannelRef, type Reply, toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getRequirement } from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

/**
 * Tests interviews whose thread is deleted or whose bot is removed. Other endings are covered in
 * commands.test.ts and pair-and-panel.test.ts.
 */

const requirement = getRequirement('ticket-sales');
const MINUTE_MS = 60_000;
let site: TestApp;
let now: number;
let directMessages: Reply[];
/** Whether the bot can still send direct messages. */
let canSendDirect: boolean;
const directChannel: ChannelRef = { platform: 'page', workspaceId: 'page', channel: '@Ana', isDirect: true };
const deletedThreadMessenger = {
  async post() {
    throw new Error('Unknown Channel');
  },
  checkCanPost: async () => 'That thread is no longer there.',
  async sendDirect(_: unknown, reply: Reply) {
    if (canSendDirect) directMessages.push(reply);
    return canSendDirect ? { channelRef: directChannel, message: 'm' } : undefined;
  },
} as unknown as Messenger;
const getMessenger = () => deletedThreadMessenger;
const advanceMinutes = async (minutes: number) => {
  for (let i = 0; i < minutes; i++) {
    now += MINUTE_MS;
    await mock.onTick?.({ store: site.store, messenger: getMessenger, now: () => now } as never);
  }
};

let ana: TestUser;
beforeEach(async () => {
  now = Date.parse('2026-12-17T18:00:00Z');
  directMessages = [];
  canSendDirect = true;
  site = await createTestApp('file::memory:', [mock], () => now, getMessenger);
  ana = new TestUser(() => site, 'Ana');
  await ana.runCommand('/mock start problem=ticket-sales');
  await ana.reply!.thread!.onOpened?.({
    platform: 'page',
    workspaceId: 'page',
    channel: 'general',
    thread: 't',
  });
  ana.thread = 't';
  await ana.sendEvent({ kind: 'message', text: requirement.question, overheard: true });
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

it('pauses the timer and continues in a direct message when the thread is deleted', async () => {
  await advanceMinutes(20);
  expect(directMessages.map(({ blocks }) => toPlainText(blocks))).toEqual([
    expect.stringMatching(
      /can no longer use the thread for your .* interview\. That thread is no longer there[\s\S]*\[Resume\]/,
    ),
  ]);
  ana.thread = undefined;
  ana.channel = '@Ana';
  ana.direct = true;
  // Six minutes had passed when the bot tried to announce that time was up.
  const { question, answer } = getRequirement('ticket-sales', 1);
  expect(await ana.sendEvent({ kind: 'message', text: question })).toContain(answer);
  expect(ana.replyText).toContain('40 min overall');
});

it('pauses when the bot is removed, ends after a week and keeps the transcript', async () => {
  canSendDirect = false;
  await advanceMinutes(20);
  const learner = (await ana.learner()).id;
  expect((await site.store.interviews.findActive(learner))?.state.clock.status).toBe('paused');
  now += 8 * 24 * 60 * MINUTE_MS;
  await advanceMinutes(1);
  const [record] = await site.store.interviews.listByLearner(learner, 1);
  expect(record?.state.clock).toMatchObject({ status: 'over', endReason: 'left' });
  expect(record?.state.askedFacts).toContain(requirement.factId);
  expect((await site.store.interviews.getTranscript(record!.id)).map(({ text }) => text)).toContain(
    requirement.question,
  );
});
