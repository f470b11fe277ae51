import { describe, expect, it } from 'vitest';
import type { AppServices } from '../../../src/app/services.ts';
import type { Command } from '../../../src/bot/command.ts';
import { type ChatEvent, privateReply, type Reply, text, toPlainText } from '../../../src/chat/index.ts';
import { createConversationQueue } from '../../../src/chat/ordering.ts';
import help from '../../../src/features/help/commands/index.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { recordedSayInputs, sampleDailyCommand, sayCommand } from './sample-commands.ts';

function createTestBot(finished = new Set<string>()) {
  const logged: unknown[] = [];
  const log = { debug() {}, info() {}, warn() {}, error: (...args: unknown[]) => void logged.push(args) };
  const services = {
    store: {
      learners: { getOrCreate: async () => ({ id: 1, name: 'Ana' }) },
      deliveries: {
        isHandled: async (key: string) => finished.has(key),
        getStoredReply: async () => undefined,
        markHandled: async (key: string) => void finished.add(key),
      },
    },
    scenarios: { ids: ['raft'] },
    now: () => 0,
    random: () => 0.5,
  } as unknown as AppServices;
  return {
    ...createBot([sayCommand, sampleDailyCommand, help] as Command[], services, log),
    logged,
    finished,
    tools: services,
  };
}

let id = 0;
const createEventBase = (name: string, thread?: string) => ({
  id: `e${++id}`,
  channelRef: {
    platform: 'page' as const,
    workspaceId: 'page',
    channel: 'general',
    ...(thread && { thread }),
  },
  user: { platform: 'page' as const, workspaceId: 'page', id: name, name },
});
const createCommandEvent = (name: string, argumentText = ''): ChatEvent => ({
  ...createEventBase('ana'),
  kind: 'command',
  name,
  argumentText,
});
const getReply = async (event: ChatEvent) => {
  const { handle } = createTestBot();
  const result = await handle(event);
  return { text: toPlainText(result?.blocks ?? []), private: result?.private ?? false };
};

describe('a long-running request', () => {
  const createPressEvent = (name: string, action: string): ChatEvent => ({
    ...createEventBase(name),
    kind: 'press',
    action,
  });

  it('notifies the requester, who alone can cancel it, without waiting for their turn [AUTH-14]', async () => {
    const { handle, getAckMode } = createTestBot();
    const notices: Reply[] = [];
    const pendingReply = handle(createCommandEvent('say', 'long'), (notice) => notices.push(notice));
    await expect.poll(() => notices).toHaveLength(1);
    expect(toPlainText(notices[0]!.blocks)).toMatch(
      /up to \*\*10 s\*\*\. It is queued behind 2 other runs\.\n\[Cancel\]/,
    );
    const [button] = notices[0]!.blocks.flatMap((b) => (b.kind === 'buttons' ? b.buttons : []));
    const cancel = button!.action;
    expect(getAckMode(createPressEvent('ana', cancel))).toEqual({ type: 'update', skipsQueue: true });
    expect(await handle(createPressEvent('eve', cancel))).toMatchObject({ private: true });
    expect(await handle(createPressEvent('ana', cancel))).toBeUndefined();
    expect(toPlainText((await pendingReply)!.blocks)).toBe('Canceled.');
    // The result has replaced the button and must not be overwritten.
    expect(await handle(createPressEvent('ana', cancel))).toEqual(
      privateReply(text('This run has already finished.')),
    );
  });

  it('updates a place in the queue, except for small steps far back', async () => {
    const notices: string[] = [];
    await createTestBot().handle(createCommandEvent('say', 'queued'), ({ blocks }) =>
      notices.push(toPlainText(blocks)),
    );
    expect(
      notices
        .join()
        .replaceAll('*', '')
        .match(/(Received as|now) number \d+|being judged/g),
    ).toEqual(['Received as number 40', 'now number 2', 'now number 1', 'being judged']);
  });

  it('can be canceled after a restart with the old button, and stays canceled after another restart', async () => {
    const before = createTestBot();
    const event = createCommandEvent('say', 'long');
    const startAndGetCancelEvent = async ({ handle }: typeof before, crashedAttemptCount: number) => {
      const notices: Reply[] = [];
      const answered = handle({ ...event, crashedAttemptCount }, (notice) => notices.push(notice));
      await expect.poll(() => notices).toHaveLength(1);
      const [button] = notices[0]!.blocks.flatMap((b) => (b.kind === 'buttons' ? b.buttons : []));
      return { cancel: createPressEvent('ana', button!.action), answered };
    };
    const { cancel } = await startAndGetCancelEvent(before, 0);
    const after = createTestBot(before.finished);
    const { answered } = await startAndGetCancelEvent(after, 1);
    await after.handle(cancel);
    expect(toPlainText((await answered)!.blocks)).toBe('Canceled.');
    const last = await createTestBot(before.finished).handle({ ...event, crashedAttemptCount: 1 });
    expect(toPlainText(last!.blocks)).toBe('Canceled.');
  });
});

describe('typed arguments', () => {
  it.each([
    ['hello', { what: 'hello', times: 1 }],
    ['hello 3', { what: 'hello', times: 3 }],
    ['times=2 what=hello', { what: 'hello', times: 2 }],
    ['"two words" mood=cheerful loud', { what: 'two words', times: 1, mood: 'cheerful', loud: true }],
    [
      'hi 1 plain loud=off nodes=5 loss=0.1',
      { what: 'hi', times: 1, mood: 'plain', loud: false, set: 'nodes=5 loss=0.1' },
    ],
    ['hi set="nodes=5 loss=0.1"', { what: 'hi', times: 1, set: 'nodes=5 loss=0.1' }],
  ])('%s', async (line, input) => {
    expect(JSON.parse((await getReply(createCommandEvent('say', line))).text)).toEqual(input);
  });

  it.each([
    ['say', '', /Missing option `what`: what to say.*Try `\/say hello times=2`/],
    ['say', 'hi times=10', /times must be a whole number from 1 to 9, but you entered `10`/],
    ['say', 'hi times=abc', /times must be a whole number from 1 to 9, but you entered `abc`/],
    ['say', 'hi mood=cheerfull', /one of plain, cheerful.*Did you mean `cheerful`/],
    ['say', 'hi loud=maybe', /loud must be on or off/],
    ['say', 'hi times=1 times=2', /You specified `times` twice/],
    ['say', 'bad', /loss must be a number from 0 to 1/],
    ['sya', 'hi', /Unknown command `sya`\. Did you mean `say`/],
    ['daily', '', /`\/daily post` Set it up\n`\/daily list` What is set up/],
    ['daily', 'lits', /Did you mean `list`/],
    ['daily', 'post', /Missing option `at`/],
    ['daily', 'list all of it', /Unexpected argument `all of it`/],
    ['help', 'simulat', /Unknown command `simulat`/],
    ['constructor', '', /Unknown command/],
  ])('/%s %s is rejected privately with a helpful message', async (name, line, message) => {
    const { text: replyText, private: isPrivate } = await getReply(createCommandEvent(name, line));
    expect(replyText).toMatch(message);
    expect(isPrivate).toBe(true);
  });

  it('accepts structured options as Discord sends them', async () => {
    const options = { what: 'hello', times: 2, loud: true };
    expect(
      JSON.parse((await getReply({ ...createEventBase('ana'), kind: 'command', name: 'say', options })).text),
    ).toEqual(options);
    const post = await getReply({
      ...createEventBase('ana'),
      kind: 'command',
      name: 'daily',
      subcommand: 'post',
      options: { at: '09:00' },
    });
    expect(post.text).toBe('posts at 09:00');
  });

  it('recognizes commands in mentions', async () => {
    expect(
      (await getReply({ ...createEventBase('ana'), kind: 'message', text: 'daily post 08:30' })).text,
    ).toBe('posts at 08:30');
    expect((await getReply({ ...createEventBase('ana'), kind: 'message', text: 'what?' })).text).toMatch(
      /help/,
    );
    expect((await getReply({ ...createEventBase('ana'), kind: 'message', text: '' })).text).toMatch(/Hello/);
  });
});

describe('deliveries', () => {
  it('get their acknowledgment mode synchronously: private, update or form', () => {
    const { getAckMode } = createTestBot();
    expect(getAckMode(createCommandEvent('say', 'hi'))).toEqual({ type: 'reply', private: false });
    expect(getAckMode(createCommandEvent('daily', 'list'))).toEqual({ type: 'reply', private: true });
    expect(getAckMode(createCommandEvent('nonsense'))).toEqual({ type: 'reply', private: true });
    const createPressEvent = (action: string): ChatEvent => ({
      ...createEventBase('ana'),
      kind: 'press',
      action,
    });
    expect(getAckMode(createPressEvent('say:again:1'))).toEqual({ type: 'update' });
    expect(getAckMode(createPressEvent('say:ask'))).toMatchObject({ type: 'form', form: { title: 'Ask' } });
    expect(getAckMode(createPressEvent('say:ask:none'))).toEqual({
      type: 'reply',
      private: true,
      replacesForm: true,
    });
    expect(getAckMode({ ...createEventBase('ana'), kind: 'submit', action: 'say:ask', fields: {} })).toEqual({
      type: 'reply',
      private: true,
    });
    expect(getAckMode(createPressEvent('gone:for:ever'))).toEqual({ type: 'reply', private: true });
    // Buttons on a private message produce private replies.
    expect(getAckMode(createPressEvent('say:more'))).toEqual({ type: 'reply', private: false });
    expect(getAckMode({ ...createPressEvent('say:more'), private: true })).toEqual({
      type: 'reply',
      private: true,
    });
    expect(getAckMode({ ...createEventBase('ana'), kind: 'home' })).toEqual({ type: 'reply', private: true });
  });

  it('are rejected before their handler runs if the action id is malformed', async () => {
    const { handle, getAckMode } = createTestBot();
    const createPressEvent = (action: string): ChatEvent => ({
      ...createEventBase('ana'),
      kind: 'press',
      action,
    });
    expect(toPlainText((await handle(createPressEvent('say:again:2')))?.blocks ?? [])).toBe('again 2');
    expect(getAckMode(createPressEvent('say:again:two'))).toEqual({ type: 'reply', private: true });
    const errorReply = await handle(createPressEvent('say:again:two'));
    expect(errorReply).toMatchObject({ private: true, isRejection: true });
    expect(toPlainText(errorReply?.blocks ?? [])).toMatch(/This button is invalid.*\/say/);
  });

  it('update a private message in place, but send errors separately', async () => {
    const { handle } = createTestBot();
    const createPressEvent = (action: string, isPrivate: boolean): ChatEvent => ({
      ...createEventBase('ana'),
      kind: 'press',
      action,
      private: isPrivate,
    });
    expect(await handle(createPressEvent('say:mine', true))).toMatchObject({ private: false });
    expect(await handle(createPressEvent('say:mine:bad', true))).toMatchObject({ private: true });
    // A private reply must not replace a public message.
    expect(await handle(createPressEvent('say:mine', false))).toMatchObject({ private: true });
  });

  it('are handled once, whether repeated while running, afterward or after a restart [NET-3]', async () => {
    const first = createTestBot();
    const slow = createCommandEvent('say', 'slow');
    const both = await Promise.all([first.handle(slow), first.handle(slow)]);
    expect(both.filter((r) => r !== undefined)).toHaveLength(1);
    expect(await first.handle(slow)).toBeUndefined();
    expect(await createTestBot(first.finished).handle(slow)).toBeUndefined();
  });

  it('are answered when writes fail, with the reason if a write was required', async () => {
    const diskFullError = Object.assign(new Error('database or disk is full'), { code: 'SQLITE_FULL' });
    const failingBot = createTestBot();
    failingBot.tools.store.deliveries.markHandled = () => Promise.reject(diskFullError);
    expect(toPlainText((await failingBot.handle(createCommandEvent('say', 'hello')))!.blocks)).toContain(
      'hello',
    );
    failingBot.tools.store.learners.getOrCreate = () => Promise.reject(diskFullError);
    expect(toPlainText((await failingBot.handle(createCommandEvent('say', 'hello')))!.blocks)).toMatch(
      /can’t save .* the disk is full/,
    );
  });

  it('stay in order per user in a channel and per thread, without blocking others', async () => {
    const { handle, getAckMode } = createTestBot();
    const runInOrder = createConversationQueue();
    const send = (userName: string, argumentText: string, thread?: string) => {
      const event = {
        ...createEventBase(userName, thread),
        kind: 'command',
        name: 'say',
        argumentText,
      } as const;
      return runInOrder(event, getAckMode(event), () => handle(event));
    };
    recordedSayInputs.length = 0;
    await Promise.all([send('ana', 'slow'), send('ana', 'after'), send('ben', 'meanwhile')]);
    expect(recordedSayInputs).toEqual(['meanwhile', 'slow', 'after']);
    recordedSayInputs.length = 0;
    await Promise.all([
      send('ana', 'slow', 't1'),
      send('ben', 'after', 't1'),
      send('ben', 'elsewhere', 't2'),
    ]);
    expect(recordedSayInputs).toEqual(['elsewhere', 'slow', 'after']);
  });

  it('log a bug under an incident id and hide its details from the user [DATA-8]', async () => {
    const testBot = createTestBot();
    const result = await testBot.handle(createCommandEvent('say', 'bug'));
    expect(result?.private).toBe(true);
    expect(toPlainText(result!.blocks)).toMatch(/incident `i0000|incident `\w{6}`/);
    expect(toPlainText(result!.blocks)).not.toContain('secret');
    expect(JSON.stringify(testBot.logged.length)).toBe('1');
    // The delivery is not marked as handled, so it is tried again if it is recovered after a crash.
    expect(testBot.finished.size).toBe(0);
  });
});

describe('command definitions', () => {
  it('provide the option specs that platforms register', () => {
    expect(createTestBot().commands.find((c) => c.name === 'say')?.options).toEqual([
      { name: 'what', summary: 'What to say', type: 'string', required: true, hasAutocomplete: false },
      {
        name: 'times',
        summary: 'How often',
        type: 'integer',
        required: false,
        min: 1,
        max: 9,
        hasAutocomplete: false,
      },
      {
        name: 'mood',
        summary: 'How',
        type: 'string',
        required: false,
        choices: ['plain', 'cheerful'],
        hasAutocomplete: false,
      },
      { name: 'loud', summary: 'In capitals', type: 'boolean', required: false, hasAutocomplete: false },
      { name: 'set', summary: 'More', type: 'string', required: false, hasAutocomplete: false },
    ]);
    expect(createTestBot().commands.find((c) => c.name === 'daily')).toMatchObject({
      options: [],
      subcommands: [{ name: 'post' }, { name: 'list' }],
    });
  });

  it('generate the help text', async () => {
    expect((await getReply({ ...createEventBase('ana'), kind: 'press', action: 'help:all' })).text).toContain(
      '`/say` Says it.',
    );
    expect((await getReply(createCommandEvent('help', 'say'))).text).toContain(
      '`/say what [times] [mood] [loud] [set]`',
    );
    // Each subcommand needs its own paragraph, or Markdown would treat it as part of the previous list item.
    expect((await getReply(createCommandEvent('help', '/daily'))).text).toMatch(
      /\n\n`\/daily post at`\n.+\n- `at`: .+\n\n/,
    );
  });
});
