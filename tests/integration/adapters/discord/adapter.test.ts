import { createRequire } from 'node:module';
import { afterEach, describe, expect, it } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import { DISCORD_LIMITS } from '../../../../adapters/discord/limits.ts';
import type { CommandSpec } from '../../../../src/chat/adapter.ts';
import type { Reply } from '../../../../src/chat/index.ts';
import { privateReply, reply, text } from '../../../../src/chat/index.ts';
import { type AdapterUnderTest, describeAdapterContract } from '../../../contracts/adapter.ts';
import { describeThreadContract, INTERVIEW_CONTRACTS } from '../../../contracts/threads.ts';
import type { OpenInteraction } from '../../../support/discord/entities.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../../support/discord/index.ts';
import {
  closeOpenResources,
  createLineLog,
  createScriptedDiscordBot,
  filterByText,
  getMainDiscordChannel,
  openResources,
  SCRIPTED_COMMANDS,
  setUpDiscordTest,
  waitBriefly,
} from '../../../support/discord/scripted-bot.ts';
import { createUpload, type VisibleMessage } from '../../../support/platforms/test-chat.ts';
import { containsText, REAL_PLATFORM_DEADLINE_MS } from '../../../support/runner/wait.ts';
import { createImageBlock } from '../../../support/slack/scripted-bot.ts';

afterEach(closeOpenResources);

const discordAdapter: AdapterUnderTest = {
  name: 'discord',
  async start(bot) {
    const server = await startFakeDiscord();
    const { apiUrl, token, guildId } = server;
    const adapter = await startDiscordAdapter({ bot, log: createLineLog().log, token, apiUrl, guildId });
    return {
      adapter,
      person: (name) => server.person(name),
      async close() {
        await adapter.close();
        await server.close();
      },
    };
  },
};
describeAdapterContract(discordAdapter);
for (const describeContract of [describeThreadContract, ...INTERVIEW_CONTRACTS])
  describeContract(discordAdapter);

describe('Discord commands', () => {
  const getPutRequests = (server: FakeDiscordServer) => server.requests.filter((r) => r.method === 'PUT');
  const startAndStop = async (
    server: FakeDiscordServer,
    commands: readonly CommandSpec[],
    guildId?: string,
  ) => {
    const { apiUrl, token } = server;
    const adapter = await startDiscordAdapter({
      bot: createScriptedDiscordBot({ commands }),
      log: createLineLog().log,
      token,
      apiUrl,
      guildId,
    });
    await adapter.close();
  };

  it.each(['guild', 'global'] as const)(
    'registers %s commands only when they have changed',
    async (scope) => {
      const server = await startFakeDiscord();
      openResources.push(server);
      const guildId = scope === 'guild' ? server.guildId : undefined;
      await startAndStop(server, SCRIPTED_COMMANDS, guildId);
      expect(getPutRequests(server)).toHaveLength(1);
      const [before] = server.commands(scope);
      expect(server.commands(scope).map((c) => c.name)).toEqual(['ask', 'tell']);
      expect(server.commands(scope === 'guild' ? 'global' : 'guild')).toEqual([]);

      await startAndStop(server, [...SCRIPTED_COMMANDS].reverse(), guildId);
      expect(getPutRequests(server), 'nothing has changed').toHaveLength(1);

      await startAndStop(
        server,
        [{ ...SCRIPTED_COMMANDS[0]!, summary: 'Asks anew.' }, SCRIPTED_COMMANDS[1]!],
        guildId,
      );
      expect(getPutRequests(server)).toHaveLength(2);
      const [after] = server.commands(scope);
      expect(after).toMatchObject({ id: before!.id, description: 'Asks anew.' });
    },
  );

  it('supports autocomplete, typed options and attachments', async () => {
    const sources: string[] = [];
    const { ana, bot, server } = await setUpDiscordTest({
      complete: async ({ option: name, partialValue, subcommand }) =>
        Array.from({ length: 40 }, (_, i) => ({
          value: name === 'n' ? `${i}` : `${partialValue}${i}`,
          label: `${subcommand ?? ''}${partialValue}${'x'.repeat(200)}${i}`,
        })),
      handle: async (event) => {
        if (event.kind === 'command')
          for (const file of event.files?.file ?? [])
            sources.push(`${file.name}: ${Buffer.from(await file.read(100))}`);
        return reply(text('taken'));
      },
    });
    const suggestions = await ana.autocomplete('/ask raf');
    expect(suggestions).toHaveLength(25);
    expect(suggestions[3]!.value).toBe('raf3');
    expect(suggestions.every((c) => c.name.length <= 100)).toBe(true);
    expect((await ana.autocomplete('/tell number 1'))[7]!.value).toBe(7);

    await ana.command('/tell code to=@Ben', { files: { file: createUpload('x.ts', 'let x = 1;') } });
    await ana.waitForMessages(containsText('taken'));
    expect(sources).toEqual(['x.ts: let x = 1;']);
    expect(bot.received[0]).toMatchObject({
      name: 'tell',
      subcommand: 'code',
      options: { to: server.person('Ben').id },
    });
  });

  it('reports whether the user is a manager and where the command was typed', async () => {
    const { ana, bot, server } = await setUpDiscordTest();
    await ana.command('/ask one');
    await ana.waitForMessages(containsText('answer to one'));
    const mia = server.person('Mia', { manager: true });
    await mia.command('/ask two');
    await mia.waitForMessages(containsText('answer to two'));
    await ana.command('/ask three', { direct: true });
    await ana.waitForMessages(containsText('answer to three'));
    expect(
      bot.received.map((h) => [
        h.user.name,
        h.user.isManager,
        h.channelRef.workspaceId,
        h.channelRef.isDirect,
      ]),
    ).toEqual([
      ['Ana', false, server.guildId, undefined],
      ['Mia', true, server.guildId, undefined],
      ['Ana', true, server.world.direct(ana.id).id, true],
    ]);
  });
});

describe('exactly-once replies on Discord despite network failures', () => {
  const EDIT = { method: 'PATCH', path: /@original$|%40original$/ } as const;
  const ACK = { method: 'POST', path: /callback$/ } as const;
  const FOLLOW_UP = { method: 'POST', path: /^\/webhooks\// } as const;
  const longText = `${'words and words. '.repeat(300)}the end`;
  const failures: [
    string,
    Parameters<FakeDiscordServer['fail']>[0],
    Reply,
    (seen: readonly VisibleMessage[]) => boolean,
  ][] = [
    ['a 429 response to the edit', { ...EDIT, status: 429 }, reply(text('done')), containsText('done')],
    ['a 500 response to the edit', { ...EDIT, status: 500 }, reply(text('done')), containsText('done')],
    [
      'a lost response to the edit',
      { ...EDIT, status: 502, afterwards: true },
      reply(text('done')),
      containsText('done'),
    ],
    [
      'a 429 response to the acknowledgment',
      { ...ACK, status: 429 },
      reply(text('done')),
      containsText('done'),
    ],
    [
      'a 500 response to the acknowledgment',
      { ...ACK, status: 500 },
      reply(text('done')),
      containsText('done'),
    ],
    [
      'a lost response to the acknowledgment',
      { ...ACK, status: 502, afterwards: true },
      reply(text('done')),
      containsText('done'),
    ],
    [
      'a 500 response to a follow-up message',
      { ...FOLLOW_UP, status: 500 },
      reply(text(longText)),
      containsText('the end'),
    ],
    [
      'a lost response to a follow-up message',
      { ...FOLLOW_UP, status: 502, afterwards: true },
      reply(text(longText)),
      containsText('the end'),
    ],
    [
      'a 429 response to a private reply',
      { ...FOLLOW_UP, status: 429 },
      privateReply(text('done')),
      containsText('done'),
    ],
  ];
  it.each(failures)('replies once after %s', async (_, failure, answer, hasAnswer) => {
    const { server, ana, lines } = await setUpDiscordTest({ handle: () => answer });
    server.fail(failure);
    await ana.command('/ask anything');
    await ana.waitForMessages(hasAnswer);
    await waitBriefly();
    expect(
      filterByText(
        await ana.waitForMessages(hasAnswer),
        answer === failures[6]![2] || answer === failures[7]![2] ? 'the end' : 'done',
      ),
    ).toHaveLength(1);
    expect(ana.countLoadingMessages()).toBe(0);
    expect(lines.filter((l) => l.startsWith('error'))).toEqual([]);
  });

  it('uploads images regardless of which library loaded its HTTP client first', async () => {
    const dispatcherKey = Symbol.for('undici.globalDispatcher.1');
    const originalDispatcher = Reflect.get(globalThis, dispatcherKey);
    const requireFromSlack = createRequire(createRequire(import.meta.url).resolve('@slack/bolt'));
    const { Agent } = requireFromSlack('undici') as { Agent: new () => object };
    const { ana } = await setUpDiscordTest({ handle: () => reply(createImageBlock('the story')) });
    Reflect.set(globalThis, dispatcherKey, new Agent());
    try {
      await ana.command('/ask anything');
      await ana.waitForMessages((seen) => seen.some((m) => m.images.some(({ alt }) => alt === 'the story')));
    } finally {
      Reflect.set(globalThis, dispatcherKey, originalDispatcher);
    }
  });

  it('deduplicates a retried post by its nonce, separately for each channel', async () => {
    const { server, adapter, ana } = await setUpDiscordTest();
    server.fail({ method: 'POST', path: /\/messages$/, status: 502, afterwards: true });
    await adapter.post(getMainDiscordChannel(server), {
      blocks: [text('good morning')],
      dedupeKey: 'daily-1',
    });
    const direct = await adapter.sendDirect(
      { platform: 'discord', workspaceId: server.guildId, id: ana.id, name: 'Ana' },
      { blocks: [text('good morning')], dedupeKey: 'daily-1' },
    );
    expect(direct).toBeDefined();
    const seen = await ana.waitForMessages(containsText('good morning'));
    expect(filterByText(seen, 'good morning').map((m) => m.private)).toEqual([false, true]);
  });

  it('does not mistake redeliveries or hedged requests for a second copy', async () => {
    const { server, adapter, ana } = await setUpDiscordTest();
    server.fail({ method: 'POST', path: /\/callback$/, status: 'silent', afterwards: true });
    await ana.command('/ask once');
    await ana.waitForMessages(containsText('answer to once'));
    const countRefusals = () => server.requests.filter(({ status }) => status === 400).length;
    await expect.poll(() => ana.redeliver().then(countRefusals)).toBeGreaterThan(3);
    expect(adapter.hasSecondCopy?.()).toBe(false);
  });

  it('keeps using the token after a single 401 response', async () => {
    const { server, adapter, ana } = await setUpDiscordTest();
    const post = (content: string) =>
      adapter.post(getMainDiscordChannel(server), { blocks: [text(content)] });
    server.fail({ method: 'POST', path: /\/messages$/, status: 401 });
    await expect(post('one')).rejects.toThrow();
    await post('two');
    expect(filterByText(await ana.waitForMessages(containsText('two')), 'two')).toHaveLength(1);
  });

  it.each([
    ['a command', 'silent', () => reply(text('done'))],
    ['a private reply', 'closed', () => privateReply(text('done'))],
  ] as const)(
    'retries the acknowledgment of %s within three seconds when the connection is %s',
    async (_, status, handle) => {
      const { server, ana, lines } = await setUpDiscordTest({ handle });
      server.world.ackTimeoutMs = REAL_PLATFORM_DEADLINE_MS;
      server.fail({ ...ACK, status, afterwards: status === 'closed' });
      await ana.command('/ask anything');
      expect(filterByText(await ana.waitForMessages(containsText('done')), 'done')).toHaveLength(1);
      const [interaction] = server.world.interactions.values();
      expect(interaction!.acked).toBeDefined();
      expect(ana.countLoadingMessages()).toBe(0);
      expect(lines.filter((l) => l.startsWith('error'))).toEqual([]);
    },
  );

  it('delivers 150 replies exactly once while one connection in twelve is closed', {
    tags: 'slow',
  }, async () => {
    const { server, ana, ben, lines } = await setUpDiscordTest({
      plan: (i) => ({ type: 'reply', private: i.kind === 'command' && /^hush/.test(`${i.options?.words}`) }),
      handle: (i) => {
        const label = String(i.kind === 'command' && i.options?.words);
        const blocks = [
          text(`(${label})`),
          text(label.startsWith('open') ? longText : ''),
          text(`[${label}]`),
        ];
        return label.startsWith('turns') ? privateReply(...blocks) : reply(...blocks);
      },
    });
    server.dropRandomConnections(1 / 12);
    /** Returns the start and end marker of every visible reply, including duplicates. */
    const extractMarkers = (seen: readonly VisibleMessage[]) =>
      seen.flatMap((m) => m.text.match(/\([\w-]+\)|\[[\w-]+\]/g) ?? []).sort();
    const expectedMarkers: string[] = [];
    // An `open` reply is public and spans two messages, a `hush` reply is private from the start, and a
    // `turns` reply becomes private after the acknowledgment.
    const kinds = ['open', 'hush', 'turns'];
    for (let round = 0; round < 10; round++) {
      for (let i = 0; i < 15; i++) {
        const label = `${kinds[i % 3]}-${round}-${i}`;
        expectedMarkers.push(`(${label})`, `[${label}]`);
        await ana.command(`/ask ${label}`);
      }
      await ana.waitForMessages((seen) => new Set(extractMarkers(seen)).size === expectedMarkers.length);
    }
    // Wait long enough for any pending retry to post a duplicate.
    await new Promise((r) => setTimeout(r, DISCORD_LIMITS.echoTimeoutMs + 500));
    expect(extractMarkers(await ana.waitForMessages(() => true))).toEqual(expectedMarkers.sort());
    expect(extractMarkers(await ben.waitForMessages(() => true))).toEqual(
      expectedMarkers.filter((m) => m.includes('open')),
    );
    expect([ana.countLoadingMessages(), ben.countLoadingMessages()]).toEqual([0, 0]);
    expect(server.requests.filter((r) => r.status === 0).length).toBeGreaterThan(20);
    expect(lines.filter((l) => l.includes('failed to send'))).toEqual([]);
  });

  it('logs an error and gives up without duplicates when the server keeps failing', async () => {
    const { server, ana, lines } = await setUpDiscordTest();
    server.fail({ ...EDIT, status: 500, times: 100 });
    await ana.command('/ask anything');
    await expect.poll(() => lines.some((l) => l.startsWith('error failed to send a reply'))).toBe(true);
    expect(filterByText(await ana.waitForMessages(() => true), 'answer')).toEqual([]);
  });

  it('answers both the running command and a new one when the gateway disconnects', async () => {
    let release = () => {};
    const work = new Promise<void>((done) => {
      release = done;
    });
    const { server, ana, ben, bot, adapter, lines } = await setUpDiscordTest({
      handle: async (event) => {
        await work;
        return reply(text(`answer to ${'options' in event && event.options?.words}`));
      },
    });
    await ana.command('/ask before');
    await expect.poll(() => bot.received.length).toBe(1);
    server.gateway.drop();
    await ben.command('/ask meanwhile');
    release();
    const seen = await ana.waitForMessages(
      (s) => containsText('to before')(s) && containsText('to meanwhile')(s),
    );
    expect(seen).toHaveLength(2);
    expect(server.gateway.counts).toEqual({ identified: 1, resumed: 1 });
    await expect.poll(() => adapter.isReady()).toBe(true);
    expect(lines.some((l) => l.startsWith('info Discord connection resumed'))).toBe(true);
  });

  it('reconnects and resumes when the gateway stops acknowledging heartbeats', async () => {
    const { server, ana } = await setUpDiscordTest({}, { heartbeatMs: 150 });
    server.gateway.ignoreHeartbeats();
    await expect.poll(() => server.gateway.counts.resumed).toBeGreaterThan(0);
    server.gateway.ignoreHeartbeats(false);
    await ana.command('/ask again');
    await ana.waitForMessages(containsText('answer to again'));
  });

  it('replies once to an interaction that is delivered three times', async () => {
    const { ana, bot } = await setUpDiscordTest();
    await ana.command('/ask once');
    await ana.redeliver();
    await ana.waitForMessages(containsText('answer to once'));
    await ana.redeliver();
    await waitBriefly();
    expect(await ana.waitForMessages(() => true)).toHaveLength(1);
    expect(ana.countLoadingMessages()).toBe(0);
    expect(bot.received).toHaveLength(1);
  });

  it('defers the reply when the work takes longer than Discord waits', async () => {
    const { server, ana } = await setUpDiscordTest({
      handle: async () => {
        const [[token, interaction]] = [...server.world.interactions] as [[string, OpenInteraction]];
        await expect.poll(() => interaction.acked).toBe('loading');
        expect(ana.countLoadingMessages()).toBe(1);
        server.world.interactions.set(token, Object.assign(interaction, { at: interaction.at - 60_000 }));
        return reply(text('worth the wait'));
      },
    });
    await ana.command('/ask slowly');
    expect(filterByText(await ana.waitForMessages(containsText('worth the wait')), 'worth')).toHaveLength(1);
    expect(ana.countLoadingMessages()).toBe(0);
  });

  it.each([
    ['a public reply', false, false],
    ['a private reply', true, true],
    ['a private reply that was deferred publicly', false, true],
  ])('delivers a reply after its interaction has expired: %s', async (_, isPlannedPrivate, isPrivate) => {
    let release = () => {};
    const work = new Promise<void>((done) => {
      release = done;
    });
    const { server, ana, ben, bot } = await setUpDiscordTest({
      plan: () => ({ type: 'reply', private: isPlannedPrivate }),
      handle: async () => {
        await work;
        return { blocks: [text('after all')], private: isPrivate };
      },
    });
    await ana.command('/ask slowly');
    await expect.poll(() => bot.received.length).toBe(1);
    server.expireInteractions();
    release();
    expect(filterByText(await ana.waitForMessages(containsText('after all')), 'after all')).toMatchObject([
      { private: isPrivate },
    ]);
    expect(filterByText(await ben.waitForMessages(() => true), 'after all')).toHaveLength(isPrivate ? 0 : 1);
  });

  it('answers an interaction that arrived after the acknowledgment deadline', async () => {
    const { server, ana } = await setUpDiscordTest();
    server.world.ackTimeoutMs = REAL_PLATFORM_DEADLINE_MS;
    await ana.command('/ask late');
    for (const [token, interaction] of server.world.interactions)
      server.world.interactions.set(token, { ...interaction, at: interaction.at - 4_000 });
    expect(filterByText(await ana.waitForMessages(containsText('answer to late')), 'answer')).toHaveLength(1);
  });

  it('handles a command once when two processes each hold one shard', async () => {
    const server = await startFakeDiscord();
    openResources.push(server);
    const bots = [0, 1].map(() => createScriptedDiscordBot());
    for (const [id, bot] of bots.entries()) {
      const { token, apiUrl, guildId } = server;
      const shards = { from: id, to: id, total: 2 };
      openResources.push(
        await startDiscordAdapter({ bot, log: createLineLog().log, token, apiUrl, guildId, shards }),
      );
    }
    const ana = server.person('Ana');
    await ana.command('/ask both');
    await ana.waitForMessages(containsText('answer to both'));
    await waitBriefly();
    expect(bots.flatMap((b) => b.received)).toHaveLength(1);
  });
});
