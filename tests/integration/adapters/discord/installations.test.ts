import { afterEach, describe, expect, it } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import type { MessageBlock } from '../../../../src/chat/index.ts';
import { buttons, reply, text } from '../../../../src/chat/index.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import {
  closeOpenResources,
  createLineLog,
  createScriptedDiscordBot,
  filterByText,
  openResources,
  setUpDiscordTest,
} from '../../../support/discord/scripted-bot.ts';
import { containsText } from '../../../support/runner/wait.ts';

afterEach(closeOpenResources);

/**
 * When a user installs the app on their own account, the bot answers them in servers that it has not joined.
 */
describe('user-installed Discord app', () => {
  const file: MessageBlock = { kind: 'file', name: 'run.txt', bytes: Buffer.from('n1 leads') };
  const image: MessageBlock = {
    ...{ kind: 'image', name: 'a.png', mime: 'image/png', alt: 'a run' },
    bytes: Buffer.from('png'),
  };

  it('replies with images, files and buttons in any server or group chat', async () => {
    const { server, ana, bot, lines } = await setUpDiscordTest({
      handle: (i) =>
        i.kind === 'command'
          ? {
              blocks: [text('here it is'), image, file, buttons({ action: 'more', label: 'More' })],
              thread: { title: 'Go on', firstMessage: [text('below')] },
            }
          : reply(text('pressed there')),
    });
    const otherGuild = server.world.guild('Elsewhere', false);
    server.world.join('Ana', otherGuild);
    const channels = [server.world.channel('lobby', otherGuild), server.world.group('Friends')];
    for (const [i, channel] of channels.entries()) {
      await ana.command('/ask there', { at: channel });
      const seen = await ana.waitForMessages((s) => filterByText(s, 'below').length > i);
      const answer = filterByText(seen, 'here it is')[i]!;
      expect(answer).toMatchObject({ private: false, buttons: ['More'], images: [{ name: 'a.png' }] });
      await ana.press(answer, 'More');
      await ana.waitForMessages((s) => filterByText(s, 'pressed there').length > i);
    }
    expect(bot.received.filter((h) => h.kind === 'command').map((h) => h.channelRef)).toEqual([
      { platform: 'discord', workspaceId: otherGuild.id, channel: channels[0]!.id, isBotAbsent: true },
      { platform: 'discord', workspaceId: channels[1]!.id, channel: channels[1]!.id, isBotAbsent: true },
    ]);
    expect(lines.filter((l) => /^(warn|error)/.test(l))).toEqual([]);
  });

  it('continues in a direct message when the interaction accepts no more follow-ups', async () => {
    const sentences = Array.from({ length: 900 }, (_, i) => `Sentence ${i} of a long story.`);
    const { server, ana } = await setUpDiscordTest({ handle: () => reply(text(sentences.join(' '))) });
    const otherGuild = server.world.guild('Elsewhere', false);
    server.world.join('Ana', otherGuild);
    await ana.command('/ask much', { at: server.world.channel('lobby', otherGuild) });
    const seen = await ana.waitForMessages(containsText('Sentence 899 '));
    for (const sentence of sentences) expect(filterByText(seen, sentence)).toHaveLength(1);
    expect(seen.map((m) => m.private)).toEqual(seen.map((_, i) => i > 5));
  });

  it('replies privately when the server restricts external apps', async () => {
    const { server, ana, ben } = await setUpDiscordTest();
    const otherGuild = server.world.guild('Elsewhere', false);
    otherGuild.blocksExternalApps = true;
    server.world.join('Ana', otherGuild);
    await ana.command('/ask softly', { at: server.world.channel('lobby', otherGuild) });
    expect(await ana.waitForMessages(containsText('answer to softly'))).toMatchObject([{ private: true }]);
    expect(await ben.waitForMessages(() => true)).toEqual([]);
  });

  it('registers commands for servers only when user installation is disabled in the developer portal', async () => {
    const server = await startFakeDiscord();
    openResources.push(server);
    server.world.installs = [0];
    const { log, lines } = createLineLog();
    const { token, apiUrl } = server;
    openResources.push(await startDiscordAdapter({ bot: createScriptedDiscordBot(), log, token, apiUrl }));
    expect(server.commands('global')[0]).toMatchObject({ integration_types: [0], contexts: [0, 1] });
    expect(lines.join('\n')).toContain('“User Install” is off');
  });
});
