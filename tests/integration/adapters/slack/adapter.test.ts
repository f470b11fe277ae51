import { Ajv } from 'ajv';
import addFormats from 'ajv-formats';
import { afterEach, describe, expect, it } from 'vitest';
import { startSlackAdapter } from '../../../../adapters/slack/index.ts';
import { REQUIRED_SLACK_SCOPES, SUBSCRIBED_SLACK_EVENTS } from '../../../../adapters/slack/register.ts';
import {
  buttons,
  code,
  footnote,
  heading,
  privateReply,
  type Reply,
  text,
} from '../../../../src/chat/index.ts';
import { describeAdapterContract } from '../../../contracts/adapter.ts';
import { describeThreadContract, INTERVIEW_CONTRACTS } from '../../../contracts/threads.ts';
import { createEchoBot } from '../../../support/platforms/echo.ts';
import type { VisibleMessage } from '../../../support/platforms/test-chat.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { containsText, REAL_PLATFORM_DEADLINE_MS } from '../../../support/runner/wait.ts';
import type { SlackTestChat, SlackTestUser } from '../../../support/slack/driver.ts';
import manifestSchema from '../../../support/slack/manifest.schema.json' with { type: 'json' };
import {
  createImageBlock,
  createScriptedSlackBot,
  createSelectOptions,
} from '../../../support/slack/scripted-bot.ts';
import { APP_TOKEN, BOT_TOKEN, FakeSlackServer } from '../../../support/slack/server.ts';
import {
  manifestScopes,
  slackManifest,
  startSlackOverHttp,
  startSlackOverSocket,
} from '../../../support/slack/start.ts';

const transports = { 'Socket Mode': startSlackOverSocket, HTTP: startSlackOverHttp };

for (const [name, start] of Object.entries(transports))
  describeAdapterContract({ name: `Slack, ${name}`, start, keepsProgressNotice: true });
for (const describeContract of [describeThreadContract, ...INTERVIEW_CONTRACTS])
  describeContract({ name: 'Slack', start: startSlackOverSocket });

let chat: SlackTestChat | undefined;
afterEach(async () => {
  await chat?.close();
  chat = undefined;
});
const countMessagesContaining = async (person: SlackTestUser, substring: string) => {
  await person.waitForMessages(containsText(substring));
  // Wait long enough for a duplicate reply to appear.
  await new Promise((r) => setTimeout(r, 700));
  return (await person.waitForMessages(() => true)).filter((m) => m.text.includes(substring)).length;
};
const waitForMessage = async (person: SlackTestUser, substring: string) =>
  (await person.waitForMessages(containsText(substring))).find((m) => m.text.includes(substring))!;
const replyAfter = (ms: number, reply: Reply) => () =>
  new Promise<Reply>((r) => setTimeout(() => r(reply), ms));

describe.each(Object.entries(transports))('Slack delivery over %s', (_, start) => {
  const cases: Readonly<Record<string, (server: FakeSlackServer) => void>> = {
    'a lost acknowledgment': (server) => {
      server.acksToDrop = 1;
    },
    'a rate-limited post': (server) => server.failNext('chat.postMessage', { status: 429, retryAfter: 1 }),
    'a failed post': (server) => server.failNext('chat.postMessage', { status: 500, done: false }),
    'a post that succeeded but returned an error': (server) =>
      server.failNext('chat.postMessage', { status: 500, done: true }),
    'failures in every step of an upload': (server) => {
      for (const method of ['files.getUploadURLExternal', 'upload', 'upload', 'files.completeUploadExternal'])
        server.failNext(method, { status: 500, done: false });
      server.failNext('files.completeUploadExternal', { status: 200, error: 'internal_error' });
    },
  };
  it.each(Object.entries(cases))('replies once after %s', { tags: 'slow' }, async (_, injectFailure) => {
    chat = await start(
      createScriptedSlackBot({ run: { blocks: [text('it ran'), createImageBlock('what happened')] } }),
    );
    const ana = chat.person('Ana');
    injectFailure(chat.server);
    await ana.mention('run please');
    expect(await countMessagesContaining(ana, 'it ran')).toBe(1);
    expect(
      (await ana.waitForMessages(() => true)).find((m) => m.text.includes('it ran'))?.images,
    ).toHaveLength(1);
  });

  it('shares a file once if completing it seems to fail, and says so without repeating the reply if it does', async () => {
    const file = {
      kind: 'file',
      name: 'notes.txt',
      mime: 'text/plain',
      bytes: Buffer.from('notes'),
    } as const;
    chat = await start(createScriptedSlackBot({ run: { blocks: [text('it ran'), file] } }));
    const ana = chat.person('Ana');
    chat.server.failNext('files.completeUploadExternal', { status: 500, done: true });
    chat.server.failNext('files.completeUploadExternal', { status: 200, error: 'file_uploads_disabled' });
    await ana.command('/run');
    await expect.poll(() => chat!.server.calls.some((c) => c.method === 'files.info')).toBe(true);
    await ana.command('/run');
    expect(await countMessagesContaining(ana, 'couldn’t attach')).toBe(1);
    const seen = await ana.waitForMessages(() => true);
    expect(seen.filter((m) => m.text.includes('it ran'))).toHaveLength(2);
    expect(chat.server.calls.filter((c) => c.method === 'files.completeUploadExternal')).toHaveLength(1);
  });

  it("acknowledges before doing the work and replies after Slack's deadline has passed", {
    tags: 'slow',
  }, async () => {
    chat = await start(
      createScriptedSlackBot({ long: replyAfter(4000, { blocks: [text('done at last')] }) }),
    );
    const ana = chat.person('Ana');
    chat.server.ackTimeoutMs = REAL_PLATFORM_DEADLINE_MS;
    await ana.command('/long'); // This returns on acknowledgment.
    expect(chat.server.calls.some((c) => c.method === 'chat.postMessage')).toBe(false);
    expect(await countMessagesContaining(ana, 'done at last')).toBe(1);
  });

  it('opens forms, returns their fields and reports an expired trigger', async () => {
    const bot = createScriptedSlackBot({
      ask: { blocks: [buttons({ action: 'form:open', label: 'Open' })] },
      'form:sent': (i) => ({ blocks: [text(`got ${JSON.stringify(i.kind === 'submit' && i.fields)}`)] }),
    });
    chat = await start(bot);
    const ana = chat.person('Ana');
    await ana.command('/ask');
    const [message] = await ana.waitForMessages((s) => s.some((m) => m.buttons.length > 0));
    await ana.press(message!, 'Open');
    expect((await ana.getOpenForm())?.fields).toEqual(['Short', 'One', 'Many']);
    await ana.submit({ short: 'words', one: 'a' });
    await ana.waitForMessages(containsText('got {"short":"words","one":"a","many":[]}'));

    chat.server.world.triggerLifetimeMs = 0;
    await ana.press(message!, 'Open');
    const seen = await ana.waitForMessages(containsText('Please click the button again'));
    expect(seen.filter((m) => m.text.includes('Please click the button again'))).toMatchObject([
      { private: true },
    ]);
  });

  it('edits an ephemeral message and moves to a direct message when it gains an image', {
    tags: 'slow',
  }, async () => {
    chat = await start(
      createScriptedSlackBot({
        secret: privateReply(text('only you'), buttons({ action: 'update:words', label: 'Words' })),
        'update:words': {
          blocks: [text('changed words'), buttons({ action: 'update:picture', label: 'Picture' })],
        },
        'update:picture': { blocks: [text('with a picture'), createImageBlock('a secret story')] },
      }),
    );
    const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
    await ana.command('/secret');
    const [first] = await ana.waitForMessages(containsText('only you'));
    expect(first?.private).toBe(true);
    await ana.press(first!, 'Words');
    const [changed] = await ana.waitForMessages(containsText('changed words'));
    expect(changed).toMatchObject({ id: first!.id, private: true, edited: true });
    await ana.press(changed!, 'Picture');
    const seen = await ana.waitForMessages(
      (s) => containsText('with a picture')(s) && containsText('I sent you a direct message')(s),
    );
    expect(seen).toHaveLength(2);
    expect(seen.find((m) => m.text.includes('with a picture'))).toMatchObject({
      private: true,
      images: [{ alt: 'a secret story' }],
    });
    expect(await ben.waitForMessages(() => true)).toEqual([]);
  });
});

describe('Slack adapter', () => {
  it('replies once and keeps working when a connection is refreshed or dropped', {
    tags: 'slow',
  }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        slow: replyAfter(600, { blocks: [text('slowly')] }),
        run: { blocks: [text('it ran')] },
      }),
    );
    const ana = chat.person('Ana');
    for (const disruption of ['refresh', 'drop'] as const) {
      expect(chat.server.openSockets).toBe(2);
      const before = (await ana.waitForMessages(() => true)).length;
      await ana.command('/slow');
      chat.server[disruption]();
      await ana.command('/run'); // This arrives on the remaining socket.
      await ana.waitForMessages((s) => s.length === before + 2);
      expect(chat.adapter.isReady()).toBe(true);
      await expect.poll(() => chat?.server.openSockets).toBe(2);
    }
    expect(await countMessagesContaining(ana, 'slowly')).toBe(2);
  });

  it('accepts a mention in threads, where Slack does not support slash commands', async () => {
    const bot = createScriptedSlackBot({
      start: { blocks: [text('see below')], thread: { title: 'Mock', firstMessage: [text('ready?')] } },
      quiz: { blocks: [text('a question')] },
    });
    chat = await startSlackOverSocket(bot);
    const ana = chat.person('Ana');
    await ana.command('/start');
    const thread = (await ana.waitForMessages(containsText('ready?'))).find((m) => m.text.includes('ready?'))!
      .thread!;
    await expect(ana.command('/quiz', { thread })).rejects.toThrow(
      '/quorum is not supported in threads. Sorry!',
    );
    expect(bot.received).toHaveLength(1);
    await ana.mention('quiz topic=consensus', thread);
    const answer = (await ana.waitForMessages(containsText('a question'))).find((m) =>
      m.text.includes('a question'),
    );
    expect(answer?.thread).toBe(thread);
    expect(bot.received.at(-1)).toMatchObject({
      kind: 'message',
      text: 'quiz topic=consensus',
      channelRef: { thread },
    });
  });

  it('hears a thread reply that is also sent to the channel', async () => {
    const bot = createScriptedSlackBot({
      start: { blocks: [text('ready?')] },
      yes: { blocks: [text('go on')] },
    });
    chat = await startSlackOverSocket({ ...bot, isListening: async () => true });
    const ana = chat.person('Ana');
    await ana.command('/start');
    const thread = (await waitForMessage(ana, 'ready?')).id;
    await ana.broadcastFromThread('yes', thread);
    expect(await waitForMessage(ana, 'go on')).toMatchObject({ thread });
  });

  it('keeps a private reply in the thread where its button was pressed', async () => {
    const firstMessage = [text('ready?'), buttons({ action: 'hint', label: 'Hint' })];
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        start: { blocks: [text('see below')], thread: { title: 'Mock', firstMessage } },
        hint: privateReply(text('try a queue')),
      }),
    );
    const ana = chat.person('Ana');
    await ana.command('/start');
    const thread = (await waitForMessage(ana, 'see below')).id;
    await ana.press(await waitForMessage(ana, 'ready?'), 'Hint');
    expect(await waitForMessage(ana, 'try a queue')).toMatchObject({ private: true, thread });
  });

  it('handles a form once if it is submitted twice before it closes, and again if it is reopened', async () => {
    const bot = createScriptedSlackBot({
      ask: { blocks: [text('tell me'), buttons({ action: 'form:open', label: 'Open' })] },
      'form:sent': (event) => ({ blocks: [text(`got ${event.kind === 'submit' && event.fields.short}`)] }),
    });
    chat = await startSlackOverSocket(bot);
    const ana = chat.person('Ana');
    await ana.command('/ask');
    const message = await waitForMessage(ana, 'tell me');
    await ana.press(message, 'Open');
    await ana.getOpenForm();
    await Promise.all([ana.submit({ short: 'first' }), ana.submit({ short: 'first' })]);
    await ana.press(message, 'Open');
    await ana.submit({ short: 'second' });
    await waitForMessage(ana, 'got second');
    const submitted = bot.received.flatMap((event) => (event.kind === 'submit' ? event.fields.short : []));
    expect(submitted).toEqual(['first', 'second']);
  });

  it('identifies the user, decodes channel ids and treats an empty command as help', async () => {
    const bot = createScriptedSlackBot({});
    chat = await startSlackOverSocket(bot);
    await chat.person('Ana').command('/daily post #elsewhere at=09:00 <b>&amp;');
    await expect.poll(() => bot.received.length).toBe(1);
    await chat.person('Admin').command('');
    await expect.poll(() => bot.received.length).toBe(2);
    await chat.person('Ana').writeInThread('hello there');
    await expect.poll(() => bot.received.length).toBe(3);
    expect(bot.received.map((h) => ({ ...h, id: undefined, channelRef: undefined }))).toMatchObject([
      {
        kind: 'command',
        name: 'daily',
        argumentText: 'post C0OTHER0001 at=09:00 <b>&amp;',
        user: { name: 'Ana', isManager: false },
        locale: 'en-US',
        timezone: 'Europe/Lisbon',
      },
      { kind: 'command', name: 'help', argumentText: '', user: { name: 'Admin', isManager: true } },
      { kind: 'message', text: 'hello there', user: { name: 'Ana', isManager: true } },
    ]);
    expect(bot.received[2]?.channelRef.isDirect).toBe(true);
  });

  it('buffers a multiple selection until it is sent', async () => {
    const bot = createScriptedSlackBot({
      ask: {
        blocks: [
          {
            kind: 'select',
            action: 'pick',
            placeholder: 'Pick some',
            options: createSelectOptions(130),
            max: 3,
          },
        ],
      },
    });
    chat = await startSlackOverSocket(bot);
    const ana = chat.person('Ana');
    await ana.command('/ask');
    const [message] = await ana.waitForMessages((s) => s.some((m) => m.buttons.includes('Submit')));
    await ana.choose(message!, ['v0', 'v129']);
    await expect.poll(() => bot.received.length).toBe(2);
    expect(bot.received.slice(1)).toMatchObject([{ kind: 'choose', action: 'pick', values: ['v0', 'v129'] }]);
  });

  it('replies in public channels it has not joined and explains why it cannot post in others', async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        run: {
          blocks: [text('it ran'), createImageBlock('a story')],
          thread: { title: 'More', firstMessage: [text('more')] },
        },
      }),
    );
    const ana = chat.person('Ana');
    await ana.command('/run', { channel: 'C0OTHER0001' });
    const [publicMessage] = await ana.waitForMessages(containsText('it ran'));
    expect(publicMessage).toMatchObject({ private: false, images: [{ alt: 'a story' }] });
    await ana.waitForMessages(containsText('more'));
    const foreignConversation = chat.server.world.createUserDm(ana.user, chat.person('Ben').user).id;
    await ana.command('/run', { channel: foreignConversation });
    const privateMessage = (await ana.waitForMessages(containsText('Only you can see this reply'))).find(
      (m) => m.text.includes('Only you'),
    );
    expect(privateMessage?.text).toMatch(
      /^I'm not a member of this conversation\. Only you can see this reply:\nit ran/,
    );
    const toChannelRef = (channel: string) => ({
      platform: 'slack' as const,
      workspaceId: 'T0QUORUM01',
      channel,
    });
    expect(await chat.adapter.checkCanPost(toChannelRef('C0OTHER0001'))).toBeUndefined();
    expect(await chat.adapter.findByDedupeKey(toChannelRef('C0OTHER0001'), 'daily-1')).toBeUndefined();
    expect(await chat.adapter.checkCanPost(toChannelRef('G0SECRET001'))).toMatch(/can't see this channel/);
    expect(await chat.adapter.checkCanPost(toChannelRef('C0OLD000001'))).toMatch(/archived/);
  });

  it('asks to be invited when an older installation lacks chat:write.public', async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({ run: { blocks: [text('it ran')] } }),
      silentLog,
      manifestScopes.filter((s) => s !== 'chat:write.public'),
    );
    const ana = chat.person('Ana');
    await ana.command('/run', { channel: 'C0OTHER0001' });
    const [notice] = await ana.waitForMessages(containsText('it ran'));
    expect(notice?.private).toBe(true);
    expect(notice?.text).toMatch(/^I am not in this channel\. Invite me with `\/invite @quorum`\..*it ran/s);
    const place = { platform: 'slack' as const, workspaceId: 'T0QUORUM01', channel: 'C0OTHER0001' };
    expect(await chat.adapter.checkCanPost(place)).toMatch(/not in this channel/);
  });

  it('answers App Home button presses in a direct message', async () => {
    const home = { blocks: [text('where you stand'), buttons({ action: 'ask', label: 'Ask me something' })] };
    const bot = createScriptedSlackBot({ home, ask: privateReply(text('a question')) });
    chat = await startSlackOverSocket(bot);
    const ana = chat.person('Ana');
    await ana.openHome();
    await expect.poll(() => ana.home()).toBeDefined();
    await ana.pressHome('Ask me something');
    expect((await ana.waitForMessages(containsText('a question')))[0]?.private).toBe(true);
    expect(bot.received.at(-1)).toMatchObject({
      kind: 'press',
      channelRef: { isDirect: true, channel: expect.stringMatching(/^D/) },
    });
  });

  it("shows the bot's content on App Home", async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        home: { blocks: [text('your progress'), createImageBlock('three of four')] },
      }),
    );
    const ana = chat.person('Ana');
    await ana.openHome();
    await expect.poll(() => ana.home()).toBeDefined();
    expect(ana.home()?.text).toContain('your progress');
  });

  it('shares an image in the thread when Slack never finishes processing it', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({ run: { blocks: [text('it ran'), createImageBlock('the whole story')] } }),
    );
    chat.server.world.processing = [60_000, 60_000];
    const ana = chat.person('Ana');
    await ana.command('/run');
    const hasImage = (s: readonly VisibleMessage[]) => s.some((m) => m.images.length > 0);
    for (let tries = 0; tries < 6; tries++) if (hasImage(await ana.waitForMessages(hasImage))) break;
    const seen = await ana.waitForMessages(() => true);
    const message = seen.find((m) => m.text.includes('it ran'));
    expect(message?.text).toContain('the whole story');
    expect(seen.find((m) => m.images.length > 0)).toMatchObject({
      thread: message?.id,
      images: [{ alt: 'the whole story' }],
    });
  });

  it('shows an image in a later reply after its first upload failed', { tags: 'slow' }, async () => {
    const image = createImageBlock('the story');
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        run: { blocks: [text('first run'), image] },
        rerun: { blocks: [text('second run'), image] },
      }),
    );
    const ana = chat.person('Ana');
    chat.server.failNext('files.getUploadURLExternal', { status: 200, error: 'file_uploads_disabled' });
    await ana.command('/run');
    expect((await waitForMessage(ana, 'first run')).images).toEqual([]);
    await ana.command('/rerun');
    expect((await waitForMessage(ana, 'second run')).images).toMatchObject([{ alt: 'the story' }]);
  });

  it('finds a message by its dedupe key among many others, even after an edit', async () => {
    chat = await startSlackOverSocket(createScriptedSlackBot({}));
    const place = { platform: 'slack' as const, workspaceId: 'T0QUORUM01', channel: 'C0STUDY0001' };
    const posted = await chat.adapter.post(place, { blocks: [text('question')], dedupeKey: 'daily-1' });
    for (let i = 0; i < 450; i++)
      chat.server.world.add({
        channel: place.channel,
        user: 'U0SOMEBODY',
        byBot: false,
        text: `chatter ${i}`,
        blocks: [],
      });
    await chat.adapter.edit(posted, { blocks: [text('closed')] });
    expect(await chat.adapter.findByDedupeKey(place, 'daily-1')).toEqual(posted);
    const ana = chat.person('Ana').user;
    const person = { platform: 'slack' as const, workspaceId: place.workspaceId, id: ana.id, name: 'Ana' };
    expect((await chat.adapter.sendDirect(person, { blocks: [text('psst')] }))?.channelRef.isDirect).toBe(
      true,
    );
    expect(
      await chat.adapter.sendDirect({ ...person, id: 'U0NOBODY01' }, { blocks: [text('psst')] }),
    ).toBeUndefined();
  });

  it('escapes hostile text so that it notifies nobody and stays intact [IDENT-4]', async () => {
    const hostile =
      '<!channel> <@U0FOUNDER1> @here <https://evil.example|bank> &lt;!here&gt; ``` *_~ [x](javascript:alert(1)) \u202e';
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        say: {
          blocks: [
            text(hostile),
            heading(hostile),
            code(`${hostile}\n\`\`\`\n<!everyone>`),
            footnote(hostile),
            buttons({ action: 'x', label: hostile }),
          ],
        },
      }),
    );
    const ana = chat.person('Ana');
    await ana.command('/say');
    const [message] = await ana.waitForMessages((s) => s.length > 0);
    expect(message?.text).not.toContain('MENTION');
    for (const word of ['<!channel>', '<@U0FOUNDER1>', '&lt;!here&gt;', '<!everyone>'])
      expect(message?.text).toContain(word);
    const raw = JSON.stringify(chat.server.world.messages.at(-1)?.blocks);
    expect(raw.match(/"type":"mrkdwn","text":"[^"]*<[!@#]/)).toBeNull();
  });

  it.each([
    ['SLACK_BOT_TOKEN', { botToken: 'xoxb-wrong' }],
    ['SLACK_APP_TOKEN', { appToken: 'xapp-wrong' }],
  ])('names %s when Slack rejects it', async (name, overrides) => {
    const server = await FakeSlackServer.start(manifestScopes);
    const options = {
      bot: createEchoBot(),
      log: silentLog,
      botToken: BOT_TOKEN,
      appToken: APP_TOKEN,
      apiUrl: server.apiUrl,
    };
    await expect(startSlackAdapter({ ...options, ...overrides })).rejects.toThrow(
      new RegExp(`^Slack rejected ${name} \\(invalid_auth\\)`),
    );
    await server.close();
  });

  it('has a valid manifest that requests exactly the scopes and events in use', () => {
    const ajv = new Ajv({ strict: false });
    addFormats.default(ajv);
    const validate = ajv.compile(manifestSchema);
    expect(validate(slackManifest), JSON.stringify(validate.errors)).toBe(true);
    expect(validate({ ...slackManifest, settings: { ...slackManifest.settings, bad_param: true } })).toBe(
      false,
    );
    expect(manifestScopes).toEqual(Object.keys(REQUIRED_SLACK_SCOPES));
    expect(slackManifest.settings.event_subscriptions.bot_events).toEqual(SUBSCRIBED_SLACK_EVENTS);
  });
});

describe('Slack over HTTP', () => {
  const body = JSON.stringify({ type: 'url_verification', token: 't', challenge: '3eZbrw1aB' });
  const postToEndpoint = (
    server: FakeSlackServer,
    headers: Record<string, string>,
    content = body,
    type = 'application/json',
  ) =>
    fetch(server.endpoint!, { method: 'POST', headers: { 'content-type': type, ...headers }, body: content });
  const secondsAgo = (s: number) => Math.floor(Date.now() / 1000) - s;

  it('accepts only well-formed requests with a valid Slack signature [NET-3]', async () => {
    chat = await startSlackOverHttp(createEchoBot());
    const { server } = chat;
    expect(await (await postToEndpoint(server, server.sign(body))).text()).toBe('3eZbrw1aB');
    const invalidHeaders: Readonly<Record<string, Record<string, string>>> = {
      unsigned: {},
      'another secret': server.sign(body, secondsAgo(0), 'guessed'),
      'another body': server.sign(`${body} `),
      'six minutes old': server.sign(body, secondsAgo(360)),
      'six minutes ahead': server.sign(body, secondsAgo(-360)),
      'no time': { 'x-slack-signature': server.sign(body)['x-slack-signature']! },
      'another version': {
        ...server.sign(body),
        'x-slack-signature': server.sign(body)['x-slack-signature']!.replace('v0', 'v1'),
      },
    };
    for (const [label, headers] of Object.entries(invalidHeaders))
      expect((await postToEndpoint(server, headers)).status, label).toBe(401);
    const postUnsignedForm = (form: string) =>
      postToEndpoint(server, {}, form, 'application/x-www-form-urlencoded');
    const check = await postUnsignedForm('ssl_check=1&type=url_verification&challenge=hello');
    expect([check.status, await check.text()]).toEqual([200, '']);
    expect((await postUnsignedForm('ssl_check=0&type=url_verification')).status).toBe(401);
    expect((await postToEndpoint(server, server.sign('{'), '{')).status).toBe(400);
    const huge = 'x'.repeat(1_100_000);
    expect((await postToEndpoint(server, server.sign(huge), huge)).status).toBe(413);
    expect((await fetch(server.endpoint!.replace('events', 'other'))).status).toBe(404);
    expect((await fetch(server.endpoint!)).status).toBe(405);
  });
});
