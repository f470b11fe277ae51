import { webApi } from '@slack/bolt';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createBoltLogger, createSlackApiClients } from '../../../../adapters/slack/api.ts';
import { encodeSlackBlocks, simplifySlackMessage } from '../../../../adapters/slack/encode.ts';
import { createSlackRateLimiters } from '../../../../adapters/slack/rate-limiter.ts';
import { toSlackErrorLogFields } from '../../../../adapters/slack/refusal.ts';
import { buttons, privateReply, reply, table, text } from '../../../../src/chat/index.ts';
import { redactLogFields } from '../../../../src/infra/ops/redact.ts';
import { containsText } from '../../../support/runner/wait.ts';
import { MAIN_SLACK_CHANNEL_ID } from '../../../support/slack/driver.ts';
import { createImageBlock, createScriptedSlackBot } from '../../../support/slack/scripted-bot.ts';
import { startSlackOverSocket } from '../../../support/slack/start.ts';

const buildRanking = (points: string) => [
  table([{ title: 'Name' }, { title: 'Points' }], [['Ana', points]]),
  buttons({ action: 'update:next', label: 'Next' }),
];

const LONG = [text('a'.repeat(2000)), text('b'.repeat(2000))];

async function setUp(replies = {}) {
  const chat = await startSlackOverSocket(
    createScriptedSlackBot({
      open: reply(...buildRanking('12')),
      hush: privateReply(...buildRanking('12')),
      'update:next': reply(...buildRanking('13')),
      ...replies,
    }),
  );
  onTestFinished(() => chat.close());
  const refuse = (method: string, error = 'invalid_blocks') =>
    chat.server.failNext(method, { status: 200, error });
  return { chat, refuse, ana: chat.person('Ana'), ben: chat.person('Ben') };
}

it.each([
  ['/open', 'chat.postMessage', 'chat.update', false],
  ['/hush', 'response_url', 'response_url', true],
])(
  'sends and edits the refused table of %s as text, with its buttons',
  async (command, post, edit, isPrivate) => {
    const { chat, refuse, ana, ben } = await setUp();
    refuse(post);
    await ana.command(command);
    const [message] = await ana.waitForMessages(containsText('Ana · 12'));
    refuse(edit);
    await ana.press(message!, 'Next');
    expect(await ana.waitForMessages(containsText('Ana · 13'))).toMatchObject([
      { id: message!.id, buttons: ['Next'], private: isPrivate },
    ]);
    expect(chat.server.world.messages.flatMap((m) => m.blocks.map(({ type }) => type))).toEqual([
      'section',
      'actions',
    ]);
    expect(await ben.waitForMessages(() => true)).toHaveLength(isPrivate ? 0 : 1);
  },
);

it.each([
  ['/open', 'chat.update'],
  ['/hush', 'response_url'],
])('posts no overflow for a refused edit of %s', async (command, edit) => {
  const { refuse, ana } = await setUp({ 'update:next': reply(...LONG) });
  await ana.command(command);
  const [message] = await ana.waitForMessages(containsText('12'));
  refuse(edit);
  await ana.press(message!, 'Next');
  expect(await ana.waitForMessages(containsText('bbb'))).toHaveLength(1);
});

it('sends only the rejected overflow by the next route', async () => {
  const { chat, ana } = await setUp({ open: reply(...LONG) });
  const errors = ['invalid_blocks', undefined, 'restricted_action'];
  chat.server.chooseFault = (path) => {
    const error = path.endsWith('chat.postMessage') && errors.shift();
    return error ? { status: 200, error } : undefined;
  };
  await ana.command('/open');
  const seen = await ana.waitForMessages(containsText('bbb'));
  expect(seen.filter((m) => m.text.includes('aaa'))).toHaveLength(1);
});

it('keeps the SDK from logging an explanation', async () => {
  const lines: object[] = [];
  const write = (fields: object) => lines.push(fields);
  const messages = ['[ERROR] canary', '[WARN] canary'];
  const { client } = createSlackApiClients('token', {
    apiUrl: 'http://127.0.0.1/',
    logger: createBoltLogger({ debug: write, info: write, warn: write, error: write }),
    rateLimiter: {
      ...createSlackRateLimiters()(''),
      fetch: async () =>
        Response.json({ ok: false, error: 'invalid_blocks', response_metadata: { messages } }),
    },
  });
  await expect(client.chat.postMessage({ channel: 'C1', text: 'canary' })).rejects.toThrow('invalid_blocks');
  expect(lines).toEqual([]);
});

it('sends the text alone if the buttons are refused too', async () => {
  const { refuse, ana } = await setUp();
  refuse('chat.postMessage');
  refuse('chat.postMessage');
  await ana.command('/open');
  expect(await ana.waitForMessages(containsText('Ana · 12'))).toMatchObject([
    { buttons: [], text: expect.stringContaining('rejected') },
  ]);
});

it('sends a private reply as a direct message if no ephemeral one is accepted', async () => {
  const { refuse, ana, ben } = await setUp();
  refuse('response_url', 'expired_url');
  refuse('chat.postEphemeral', 'channel_not_found');
  await ana.command('/hush');
  expect(await ana.waitForMessages(containsText('12'))).toMatchObject([{ buttons: ['Next'], private: true }]);
  expect(await ben.waitForMessages(() => true)).toEqual([]);
});

it('takes the next private route if the response_url keeps failing', { tags: 'slow' }, async () => {
  const { chat, ana } = await setUp();
  chat.server.chooseFault = (path) => (path.startsWith('/api/') ? undefined : { status: 500, done: false });
  await ana.command('/hush');
  expect(await ana.waitForMessages(containsText('12'))).toMatchObject([{ private: true }]);
});

it('splits a long refused message, and describes its image', () => {
  const [first, second] = ['a'.repeat(2000), 'b'.repeat(2000)];
  const blocks = encodeSlackBlocks([text(first), text(second), createImageBlock('the story')], () => 'F1');
  expect(simplifySlackMessage({ text: '', blocks }).map((m) => m.text)).toEqual([
    first,
    `${second}\n\nthe story`,
  ]);
});

it('logs the refused field and code without its value', () => {
  const messages = ['[ERROR] already exists: canary [json-pointer:/blocks/1/rows]'];
  const error = new webApi.WebAPIPlatformError({
    ok: false,
    error: 'invalid_blocks',
    response_metadata: { messages },
  });
  const logged = redactLogFields(toSlackErrorLogFields(error), []);
  expect(logged).toMatchObject({ code: 'invalid_blocks', fields: ['/blocks/1/rows'] });
  expect(JSON.stringify(logged)).not.toContain('canary');
});

describe('a channel that takes no files or images', () => {
  const channelRef = {
    platform: 'slack',
    workspaceId: 'T0QUORUM01',
    channel: MAIN_SLACK_CHANNEL_ID,
  } as const;
  const illustrate = (words: string) =>
    reply(text(words), createImageBlock('two leaders'), ...buildRanking('12'));

  async function setUpChannel(replies = {}) {
    const parts = await setUp(replies);
    const { world } = parts.chat.server;
    world.processing = [0, 0];
    return { ...parts, channel: world.channels.get(MAIN_SLACK_CHANNEL_ID)! };
  }

  it('gets the same public reply and scheduled post, with alt text in each picture’s place', async () => {
    const { chat, channel, ana, ben } = await setUpChannel({ open: illustrate('A reply') });
    channel.deniesFiles = true;
    await chat.adapter.post(channelRef, illustrate('A post'));
    await ana.command('/open');
    expect(await ben.waitForMessages(containsText('A reply'))).toMatchObject(
      ['A post', 'A reply'].map((words) => ({
        text: expect.stringContaining(`${words}\ntwo leaders`),
        private: false,
        images: [],
        buttons: ['Next'],
      })),
    );
    expect(chat.server.world.messages.at(-1)?.blocks.map(({ type }) => type)).toContain('table');
  });

  it('gets an edit of a message whose picture is older than the rule', async () => {
    const { chat, channel, ben } = await setUpChannel();
    const posted = await chat.adapter.post(channelRef, illustrate('Before'));
    channel.deniesFiles = true;
    await chat.adapter.edit(posted, illustrate('After'));
    expect(await ben.waitForMessages(containsText('After\ntwo leaders'))).toMatchObject([{ images: [] }]);
  });

  it('hears why a file is missing', async () => {
    const { chat, channel, ben } = await setUpChannel();
    channel.deniesFiles = true;
    const file = { kind: 'file', name: 'notes.txt', bytes: Buffer.from('notes') } as const;
    await chat.adapter.post(channelRef, reply(text('Your notes'), file));
    const seen = await ben.waitForMessages(containsText('couldn’t attach'));
    expect(seen.at(-1)?.text).toContain("This channel doesn't allow files or images.");
  });
});

it('answers privately in a group direct message, without asking to be invited', async () => {
  const { chat, ana, ben } = await setUp();
  const { id } = chat.server.world.createGroupDm(ana.user, ben.user, chat.person('Cy').user);
  await ana.command('/open', { channel: id });
  const [message] = await ana.waitForMessages(containsText('Only you'));
  expect(message?.text).toMatch(
    /^I can’t join a group conversation\. Use a channel instead\. Only you can see this reply:/,
  );
});
