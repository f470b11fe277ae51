import { PermissionFlagsBits } from 'discord.js';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import { privateReply, type Reply, reply, text } from '../../../../src/chat/index.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../../support/discord/index.ts';
import {
  closeOpenResources,
  createLineLog,
  createScriptedDiscordBot,
  filterByText,
  getMainDiscordChannel,
  openResources,
  setUpDiscordTest,
} from '../../../support/discord/scripted-bot.ts';
import { containsText } from '../../../support/runner/wait.ts';

afterEach(closeOpenResources);

describe('Discord mentions and direct messages', () => {
  it('receives only mentions and direct messages without the Message Content intent', {
    tags: 'slow',
  }, async () => {
    const { ana, bot, server } = await setUpDiscordTest({
      handle: (i) => ({
        blocks: [text(`heard ${i.kind === 'message' && i.text}`)],
        thread: { title: 'A talk', firstMessage: [text('go on')] },
      }),
    });
    await ana.writeMessage('hint, not to you');
    await ana.mention('hint');
    const seen = await ana.waitForMessages(containsText('go on'));
    const thread = filterByText(seen, 'go on')[0]!.thread!;
    await ana.mention('more', thread);
    await ana.waitForMessages(containsText('heard more'));
    await ana.direct('between us');
    await ana.waitForMessages(containsText('heard between us'));
    const directChannelId = server.world.direct(ana.id).id;
    expect(bot.received.map((h) => [h.kind === 'message' && h.text, h.channelRef])).toEqual([
      ['hint', getMainDiscordChannel(server)],
      ['more', { ...getMainDiscordChannel(server), thread }],
      [
        'between us',
        { platform: 'discord', workspaceId: directChannelId, channel: directChannelId, isDirect: true },
      ],
    ]);
  });

  it.each([
    ['sends a private reply as a direct message', false, /secret/],
    ['tells the user when their direct messages are closed', true, /can't send you direct messages/],
  ])('%s', async (_, areDirectMessagesClosed, pattern) => {
    const { ana, ben, server } = await setUpDiscordTest({ handle: () => privateReply(text('secret')) });
    if (areDirectMessagesClosed) server.world.usersBlockingDms.add(ana.id);
    await ana.mention('tell me');
    await ana.waitForMessages((s) => s.some((m) => pattern.test(m.text)));
    expect(filterByText(await ben.waitForMessages(() => true), 'secret')).toEqual([]);
  });

  it('sends a private error once, even if its message is answered again, and says where the message was', async () => {
    const { ana, bot, server } = await setUpDiscordTest({
      handle: (event) =>
        event.kind === 'message' && event.text === 'last'
          ? privateReply(text('finished'))
          : { ...privateReply(text('canceled')), isRejection: true },
    });
    const dispatch = vi.spyOn(server.gateway, 'dispatch');
    await ana.mention('first');
    await ana.waitForMessages(containsText('canceled'));
    // The bot forgets the message, as it does in a crash.
    bot.received.length = 0;
    server.gateway.dispatch(...dispatch.mock.calls.find(([name]) => name === 'MESSAGE_CREATE')!);
    await ana.mention('last');
    const errors = filterByText(await ana.waitForMessages(containsText('finished')), 'canceled');
    expect(bot.received).toHaveLength(2);
    expect(errors).toHaveLength(1);
    expect(errors[0]!.text).toContain(`About your message in <#${getMainDiscordChannel(server).channel}>`);
  });

  it('shows a progress message until the reply is ready', async () => {
    let finish = (_: Reply) => {};
    const { ana } = await setUpDiscordTest({
      handle: (_, onProgress) => {
        onProgress?.(reply(text('a long run')));
        return new Promise((done) => (finish = done));
      },
    });
    await ana.mention('simulate');
    await ana.waitForMessages(containsText('a long run'));
    finish(reply(text('done')));
    await ana.waitForMessages((seen) => containsText('done')(seen) && !containsText('a long run')(seen));
  });

  it('explains in a direct message which permission it lacks', async () => {
    const { ana, server } = await setUpDiscordTest();
    server.deny(PermissionFlagsBits.SendMessages);
    await ana.mention('hello');
    const [seen] = await ana.waitForMessages((s) => s.length > 0);
    expect(seen).toMatchObject({ private: true });
    expect(seen!.text).toMatch(/I'm missing the Send Messages permission in #general\..*answer to message/s);
  });
});

describe('Discord permissions and settings', () => {
  const { SendMessages, AttachFiles, CreatePublicThreads, ViewChannel } = PermissionFlagsBits;
  it.each([
    [[], undefined],
    [[SendMessages], /I'm missing the Send Messages permission in #general\./],
    [[AttachFiles, CreatePublicThreads], /missing the Attach Files, Create Public Threads permissions in/],
    [[ViewChannel], /View Channel/],
  ])('reports missing channel permissions (case %#)', async (denied, pattern) => {
    const { adapter, server } = await setUpDiscordTest();
    server.deny(...denied);
    await expect
      .poll(() => adapter.checkCanPost(getMainDiscordChannel(server)))
      .toEqual(pattern === undefined ? undefined : expect.stringMatching(pattern));
  });

  it('grants access to a private channel by role, except to a member who is barred from it [AUTH-4]', async () => {
    const { adapter, server, ana } = await setUpDiscordTest();
    const manager = server.person('Mia', { manager: true });
    const barredManager = server.person('Max', { manager: true });
    const { main, home, bot } = server.world;
    main.allowedRoles = [bot, manager].flatMap(({ id }) => home.members.get(id)!);
    main.hiddenFrom = [barredManager.id];
    const channelRef = getMainDiscordChannel(server);
    const getAccess = (id: string) => adapter.getChannelAccess?.({ ...channelRef, id, name: id }, channelRef);
    expect(await getAccess(ana.id)).toBe('denied');
    expect(await getAccess(manager.id)).toBe('granted');
    expect(await getAccess(barredManager.id)).toBe('denied');
  });

  it('posts in the channel when it is not allowed to create a thread', async () => {
    const { ana, server, lines } = await setUpDiscordTest({
      handle: () => ({
        blocks: [text('under it')],
        thread: { title: 'T', firstMessage: [text('no thread')] },
      }),
    });
    server.deny(CreatePublicThreads);
    await ana.command('/ask away');
    expect(
      filterByText(await ana.waitForMessages(containsText('no thread')), 'no thread')[0]!.thread,
    ).toBeUndefined();
    expect(lines.some((l) => l.startsWith('warn threads are unavailable here'))).toBe(true);
  });

  it.each([
    ['token', { token: 'wrong' }, /^Discord rejected DISCORD_TOKEN/],
    ['server', { guildId: '123456789012345678' }, /^DISCORD_GUILD_ID 123456789012345678: the bot is not in/],
    [
      'address',
      { apiUrl: 'http://127.0.0.1:9/api' },
      /^Discord cannot be reached at http:\/\/127\.0\.0\.1:9/,
    ],
  ])('fails to start with a message that names the wrong %s', async (_, overrides, pattern) => {
    const server = await startFakeDiscord();
    openResources.push(server);
    const { log, lines } = createLineLog();
    const { token, apiUrl, guildId } = server;
    await expect(
      startDiscordAdapter({ bot: createScriptedDiscordBot(), log, token, apiUrl, guildId, ...overrides }),
    ).rejects.toThrow(pattern);
    expect(lines.join()).not.toContain(server.token);
  });

  it('retries server errors at startup and eventually registers its commands', async () => {
    const server = await startFakeDiscord();
    openResources.push(server);
    server.fail({ method: 'GET', path: /gateway/, status: 500, times: 3 });
    server.fail({ method: 'PUT', path: /commands/, status: 502, times: 3 });
    const { log, lines } = createLineLog();
    openResources.push(
      await startDiscordAdapter({ ...server, bot: createScriptedDiscordBot(), log, retryDelaysMs: [1] }),
    );
    expect(lines.join()).toContain('unavailable; retrying');
    await expect.poll(() => server.commands('guild').length, { timeout: 60_000 }).toBeGreaterThan(0);
  });

  it('never logs a secret', async () => {
    const { ana, server, lines } = await setUpDiscordTest({
      handle: () => ({ blocks: [text('x')], thread: { title: 'T', firstMessage: [] } }),
    });
    server.fail({ method: 'PATCH', path: /original$/, status: 500, times: 9 });
    await ana.command('/ask away');
    await expect.poll(() => lines.some((l) => l.startsWith('error'))).toBe(true);
    expect(lines.join('\n')).not.toMatch(/local-secret|local\.discord\.token/);
  });
});

describe('request validation in the fake Discord server', () => {
  const postToApi = async (server: FakeDiscordServer, path: string, body: unknown, token = server.token) => {
    const headers = { authorization: `Bot ${token}`, 'content-type': 'application/json' };
    const response = await fetch(`${server.apiUrl}/v10${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
    return { status: response.status, ...((await response.json()) as { code: number; errors?: object }) };
  };
  const button = (custom_id: string) => ({ type: 2, style: 1, label: 'x', custom_id });
  it.each<[string, unknown, number, number]>([
    ['an empty message', { content: ' ' }, 400, 50006],
    ['2,001 characters', { content: 'x'.repeat(2001) }, 400, 50035],
    [
      'a duplicate custom_id',
      { components: [{ type: 1, components: [button('a'), button('a')] }] },
      400,
      50035,
    ],
    [
      'six rows',
      { components: [...'abcdef'].map((c) => ({ type: 1, components: [button(c)] })) },
      400,
      50035,
    ],
    [
      'a long label',
      { components: [{ type: 1, components: [{ ...button('a'), label: 'x'.repeat(81) }] }] },
      400,
      50035,
    ],
    [
      'long alt text',
      { content: 'x', attachments: [{ id: '0', description: 'x'.repeat(1025) }] },
      400,
      50035,
    ],
    ['a number as message content', { content: 5 }, 400, 50035],
  ])('rejects %s', async (_, body, status, errorCode) => {
    const server = await startFakeDiscord();
    openResources.push(server);
    const path = `/channels/${server.channelId}/messages`;
    expect(await postToApi(server, path, body)).toMatchObject({ status, code: errorCode });
    expect(await postToApi(server, path, { content: 'x' }, 'wrong')).toMatchObject({ status: 401 });
  });

  it('rejects a duplicate or late acknowledgment', async () => {
    const { ana, server } = await setUpDiscordTest({ handle: () => reply(text('first')) });
    await ana.command('/ask first');
    await ana.waitForMessages(containsText('first'));
    const [first] = [...server.world.interactions.values()];
    const path = `/interactions/${first!.raw.id}/${first!.raw.token}/callback`;
    expect(await postToApi(server, path, { type: 5 })).toMatchObject({ status: 400, code: 40060 });
    const expiredInteraction = {
      ...first!,
      acked: undefined,
      at: Date.now() - server.world.ackTimeoutMs - 1,
    };
    server.world.interactions.set(first!.raw.token, expiredInteraction);
    expect(await postToApi(server, path, { type: 5 })).toMatchObject({ status: 404, code: 10062 });
  });
});
