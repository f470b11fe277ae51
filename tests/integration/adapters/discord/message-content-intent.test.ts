// @module-tag slow

import { expect, it } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import { reply, text } from '../../../../src/chat/index.ts';
import { startFromLobby } from '../../../support/app/interviews.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { silentLog } from '../../../support/runner/log.ts';

const POLL_OPTIONS = { timeout: 60_000 };

it('reads plain messages while it has the Message Content intent, then reconnects and explains when the intent is revoked', async () => {
  const group = await openSampleGroup({ messenger: () => undefined });
  const server = await startFakeDiscord({ messageContent: true });
  const { apiUrl, token, guildId } = server;
  const adapter = await startDiscordAdapter({
    bot: group.bot,
    log: silentLog,
    token,
    apiUrl,
    guildId,
    identifyIntervalMs: 50,
  });
  try {
    const { interviews } = group.store;
    const ana = server.person('Ana');
    await ana.command('/mock start problem=ticket-sales');
    await startFromLobby(ana, 'Ana');
    await expect.poll(async () => (await interviews.get(1))?.channelRef.thread, POLL_OPTIONS).toBeDefined();
    const { channelRef } = (await interviews.get(1))!;
    const loadCandidateMessages = async () =>
      (await interviews.getTranscript(1)).flatMap(({ speaker, text }) =>
        speaker === 'candidate' ? text : [],
      );
    await ana.writeMessage('Lunch, anybody?');
    await ana.writeMessage('How many people come?', channelRef.thread);
    await expect.poll(loadCandidateMessages, POLL_OPTIONS).toEqual(['How many people come?']);

    server.world.messageContent = false;
    server.gateway.invalidateSessions();
    await expect
      .poll(() => server.gateway.counts.identified === 2 && adapter.isReady(), POLL_OPTIONS)
      .toBe(true);
    for (const words of ['Unread.', 'This too.']) await ana.writeMessage(words, channelRef.thread);
    await ana.mention('Are seats numbered?', channelRef.thread);
    await expect
      .poll(loadCandidateMessages, POLL_OPTIONS)
      .toEqual(['How many people come?', 'Are seats numbered?']);
    await adapter.post(channelRef, reply(text('Still here.')));
    const seen = await ana.waitForMessages((all) => all.some((m) => m.text.includes('Still here.')));
    expect(seen.filter((m) => m.text.includes('can’t read this message'))).toHaveLength(1);
  } finally {
    await adapter.close();
    await server.close();
  }
}, 120_000);
