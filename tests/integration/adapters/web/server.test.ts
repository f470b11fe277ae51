import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { MAX_WEB_ATTACHMENT_BYTES, NETWORK_EVENT_RATE_LIMIT } from '../../../../adapters/web/limits.ts';
import { explainListenError } from '../../../../adapters/web/listen-error.ts';
import { createWebChannelRef } from '../../../../adapters/web/message-writer.ts';
import type { SignedForm, WebChatMessage } from '../../../../adapters/web/wire.ts';
import type { Bot, PlatformAdapter } from '../../../../src/chat/adapter.ts';
import { type Form, privateReply, type Reply, reply, text } from '../../../../src/chat/index.ts';
import { createEchoBot } from '../../../support/platforms/echo.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

/** Tests the web app's HTTP endpoints from a client's point of view, including hostile clients. */
let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-server-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type RunningServer = PlatformAdapter & { readonly url: string };
const startServer = (overrides = {}) => startTestWebApp({ bot: createEchoBot(), ...overrides });

/** Joins under the given name and returns a client that keeps its cookie. */
async function joinAs(page: RunningServer, name: string, accessCookie?: string) {
  const joined = await fetch(`${page.url}/api/join`, {
    method: 'POST',
    body: JSON.stringify({ name }),
    ...(accessCookie && { headers: { cookie: accessCookie } }),
  });
  const cookie = [
    ...joined.headers.getSetCookie().map((c) => c.split(';')[0]),
    ...(accessCookie ? [accessCookie] : []),
  ].join('; ');
  let eventCount = 0;
  const call = (route: string, init: RequestInit = {}) =>
    fetch(`${page.url}${route}`, { ...init, headers: { cookie, ...init.headers } });
  return {
    cookie,
    call,
    post: (event: object) => {
      eventCount += 1;
      return call('/api/event', {
        method: 'POST',
        body: JSON.stringify({ id: `event-${name}-${eventCount}`, ...event }),
      });
    },
    createMessage: (content: string, overrides = {}) => ({
      kind: 'write',
      channel: 'general',
      text: content,
      ...overrides,
    }),
    async waitForMessage(content: string): Promise<WebChatMessage> {
      for (let i = 0; i < 100; i++) {
        const { messages } = (await (await call('/api/history?channel=general')).json()) as {
          messages: WebChatMessage[];
        };
        const found = messages.find((m) => JSON.stringify(m.blocks).includes(content));
        if (found) return found;
        await new Promise((r) => setTimeout(r, 20));
      }
      throw new Error(`nobody said ${content}`);
    },
  };
}

const readError = async (response: Response) => ((await response.json()) as { error: string }).error;

describe('web server access control', () => {
  it.each([
    ['0.0.0.0', 'WEB_TOKEN is required'],
    ['192.0.2.1', 'WEB_TOKEN is required'],
  ])('refuses to listen on %s without a token [NET-1]', async (host, expectedMessage) => {
    await expect(startServer({ host })).rejects.toThrow(expectedMessage);
  });

  it('tells a member that they have a group once a second person has joined', async () => {
    const page = await startServer();
    const ana = await joinAs(page, 'Ana');
    const readSession = async () => (await ana.call('/api/start')).json();
    expect(await readSession()).toMatchObject({ hasGroup: false });
    await joinAs(page, 'Ben');
    expect(await readSession()).toMatchObject({ hasGroup: true, unusedChannels: [] });
    await page.close();
  });

  it('reports which port is in use', async () => {
    const page = await startServer();
    const port = Number(new URL(page.url).port);
    await expect(startServer({ port })).rejects.toThrow(`PORT ${port} is in use`);
    await page.close();
  });

  it.each([
    ['win32', 3000, /may have reserved.*add PORT=8080 to \.env/],
    ['linux', 80, /below 1024.*add PORT=8080 to \.env/],
    ['linux', 8080, /may be reserved.*add PORT=18080 to \.env/],
  ] as const)('shows how to set another port when %s refuses %i', (platform, port, advice) => {
    const error = Object.assign(new Error('listen'), { code: 'EACCES' });
    expect(explainListenError(error, { host: '127.0.0.1', port }, platform).message).toMatch(advice);
  });

  it('requires the token once, in the form or the URL, and rate-limits guesses [NET-1]', async () => {
    const page = await startServer({ token: 'open-sesame', metrics: async () => 'up 1\n' });
    const fetchRoute = (route: string, init: RequestInit = {}) =>
      fetch(`${page.url}${route}`, { redirect: 'manual', ...init });
    const submitToken = (token: string) =>
      fetchRoute('/gate', { method: 'POST', body: new URLSearchParams({ token }) });
    expect((await fetchRoute('/')).status).toBe(401);
    expect(await (await fetchRoute('/')).text()).toContain('Access token');
    expect((await fetchRoute('/api/start')).status).toBe(403);
    expect((await fetchRoute('/metrics')).status).toBe(403);
    expect((await fetchRoute('/metrics', { headers: { authorization: 'Bearer open-sesame' } })).status).toBe(
      200,
    );
    const wrong = await submitToken('open-barley');
    expect([wrong.status, wrong.headers.getSetCookie()]).toEqual([401, []]);
    expect(await wrong.text()).toContain('token is incorrect');
    let sessionCookie = '';
    for (const response of [await submitToken('open-sesame'), await fetchRoute('/?token=open-sesame')]) {
      expect([response.status, response.headers.get('location')]).toEqual([303, './']);
      const cookie = response.headers.getSetCookie()[0]!;
      expect(cookie).toMatch(/HttpOnly; SameSite=Lax/);
      sessionCookie = cookie.split(';')[0]!;
      expect((await fetchRoute('/', { headers: { cookie: sessionCookie } })).status).toBe(200);
      expect(
        (await fetchRoute('/', { headers: { cookie: cookie.split(';')[0]!.replace(/.{4}$/, 'AAAA') } }))
          .status,
      ).toBe(401);
    }
    for (let i = 0; i < 10; i++) await submitToken(`guess ${i}`);
    expect((await submitToken('another guess')).status).toBe(429);
    // Even the correct token is now rejected, but existing sessions stay valid.
    const bearer = { headers: { authorization: 'Bearer open-sesame' } };
    expect((await submitToken('open-sesame')).status).toBe(429);
    expect((await fetchRoute('/metrics', bearer)).status).toBe(429);
    expect((await fetchRoute('/metrics', { headers: { cookie: sessionCookie } })).status).toBe(200);
    await page.close();
  });

  it('rejects cross-site requests, DNS rebinding and unknown clients [NET-2]', async () => {
    const page = await startServer();
    const ana = await joinAs(page, 'Ana');
    const post = (headers: Record<string, string>) =>
      ana.call('/api/event', {
        method: 'POST',
        headers,
        body: JSON.stringify({ id: 'event-12345', ...ana.createMessage('hi') }),
      });
    expect((await post({ 'sec-fetch-site': 'cross-site' })).status).toBe(403);
    expect((await post({ 'sec-fetch-site': 'same-site' })).status).toBe(403);
    expect((await post({ origin: 'https://evil.example' })).status).toBe(403);
    expect((await post({ origin: page.url })).status).toBe(200);
    const { request } = await import('node:http');
    const rebound = await new Promise<number | undefined>((resolve) =>
      request(`${page.url}/api/start`, { headers: { host: 'evil.example' } }, (r) =>
        resolve(r.statusCode),
      ).end(),
    );
    expect(rebound).toBe(403);
    // A local proxy would expose the web app to the internet.
    const forwarded = await ana.call('/api/start', { headers: { 'x-forwarded-for': '203.0.113.7' } });
    expect([forwarded.status, await readError(forwarded)]).toEqual([
      403,
      expect.stringContaining('Set WEB_TOKEN'),
    ]);
    for (const cookie of ['', ana.cookie.replace(/=./, '=g')])
      expect((await fetch(`${page.url}/api/history?channel=general`, { headers: { cookie } })).status).toBe(
        403,
      );
    const shown = await fetch(page.url);
    expect(shown.headers.get('content-security-policy')).toMatch(
      /script-src 'self' 'sha256-[^' ]+';.*frame-ancestors 'none'/,
    );
    expect(shown.headers.get('x-content-type-options')).toBe('nosniff');
    await page.close();
  });

  it('delegates requests for other endpoints before applying its own checks', async () => {
    const page = await startServer({
      handleExtraRoute: (request: Request) =>
        new URL(request.url).pathname === '/slack/events'
          ? Promise.resolve(new Response('heard'))
          : undefined,
      metrics: async () => 'up 1\n',
    });
    const slack = await fetch(`${page.url}/slack/events`, {
      method: 'POST',
      headers: { origin: 'https://slack.com', 'x-forwarded-for': '203.0.113.7' },
    });
    expect(await slack.text()).toBe('heard');
    expect(await (await fetch(`${page.url}/metrics`)).text()).toBe('up 1\n');
    await page.close();
  });
});

describe('posted events', () => {
  let page: RunningServer;
  beforeAll(async () => {
    page = await startServer();
  });
  afterAll(() => page.close());

  it.each([
    ['an empty message', { text: '  ' }, 400, 'empty'],
    [
      'a message that is too long',
      { text: 'x'.repeat(4321) },
      400,
      'has 4321 characters, and the limit is 4000',
    ],
    ['a slash without a command', { text: '/' }, 400, 'Type a command after the slash'],
    ['an inaccessible channel', { channel: '@0123456789abcdef' }, 404, "channel doesn't exist"],
    ['an unknown channel', { channel: 'nowhere' }, 404, "channel doesn't exist"],
    ['an unknown thread', { thread: 'no-such-thread' }, 404, 'no longer available'],
    [
      'an unknown event type',
      { kind: 'dance' },
      400,
      'The kind must be one of write, press, choose, submit.',
    ],
    ['a malformed ID', { id: 'x' }, 400, 'The id must have 8 to 64 letters'],
  ])('rejects %s with an explanation', async (_, overrides, status, expectedMessage) => {
    const ana = await joinAs(page, 'Ana');
    const response = await ana.post(ana.createMessage('hello', overrides));
    expect(response.status).toBe(status);
    expect(await readError(response)).toContain(expectedMessage);
  });

  it('rejects a body that is too large or not a JSON object', async () => {
    // Rejecting a body partway closes its connection, so use a separate server from the other tests.
    const ownServer = await startServer();
    const ana = await joinAs(ownServer, 'Ana');
    const send = (body: string) => ana.call('/api/event', { method: 'POST', body });
    expect((await send('{')).status).toBe(400);
    expect((await send('null')).status).toBe(400);
    expect((await send(`"${'x'.repeat(700_000)}"`)).status).toBe(413);
    await ownServer.close();
  });

  it('accepts a file of exactly the size limit, and rejects a larger one', async () => {
    const ana = await joinAs(page, 'Ana');
    const upload = (size: number) => {
      const body = new FormData();
      body.set('event', JSON.stringify({ id: `upload-${size}`, ...ana.createMessage('/echo this') }));
      body.set('file:file', new File(['x'.repeat(size)], 'answer.ts'));
      return ana.call('/api/event', { method: 'POST', body });
    };
    expect((await upload(MAX_WEB_ATTACHMENT_BYTES)).status).toBe(200);
    expect(await readError(await upload(MAX_WEB_ATTACHMENT_BYTES + 1))).toContain('too large');
  });

  it('accepts a chunked body without a length, up to the usual size limit', async () => {
    const ownServer = await startServer();
    const join = (chunks: readonly string[]) =>
      fetch(`${ownServer.url}/api/join`, {
        method: 'POST',
        body: new ReadableStream({
          start(controller) {
            for (const chunk of chunks) controller.enqueue(new TextEncoder().encode(chunk));
            controller.close();
          },
        }),
        duplex: 'half',
      } as RequestInit);
    expect((await join(['{"name":', '"Ada"}'])).status).toBe(200);
    expect((await join(Array(100).fill('x'.repeat(1000)))).status).toBe(413);
    await ownServer.close();
  });

  it('accepts only the buttons, choices and forms that were shown to this user [AUTH-2]', async () => {
    const [ana, ben] = [await joinAs(page, 'Ana'), await joinAs(page, 'Ben')];
    await ana.post(ana.createMessage('/show'));
    const shown = await ana.waitForMessage('A heading');
    const target = { message: shown.id };
    const postAll = async (...events: object[]) =>
      Promise.all(events.map(async (e) => (await ana.post(e)).status));
    expect(
      await postAll(
        { kind: 'press', action: 'admin:everything', ...target },
        { kind: 'press', action: 'echo:press:1', message: 'no-such-message' },
        { kind: 'choose', action: 'echo:select', values: ['forged'], ...target },
        { kind: 'submit', action: 'echo:form', seal: 'forged', fields: {}, ...target },
      ),
    ).toEqual([404, 404, 404, 404]);
    const { form } = (await (await ana.post({ kind: 'press', action: 'echo:form', ...target })).json()) as {
      form: SignedForm;
    };
    const submission = {
      kind: 'submit',
      action: 'echo:form',
      seal: form.seal,
      fields: { words: 'mine' },
      ...target,
    };
    expect((await ben.post(submission)).status).toBe(404);
    expect((await ana.post(submission)).status).toBe(200);
    await ana.waitForMessage('wrote mine');
    await ana.post(ana.createMessage('/whisper psst'));
    const privateMessage = await ana.waitForMessage('you said psst');
    expect((await ben.post({ kind: 'press', action: 'any', message: privateMessage.id })).status).toBe(404);
    expect(
      await readError(await ben.call(`/api/history?channel=general&thread=${privateMessage.id}`)),
    ).toContain('no longer available');
  });

  it('lists the channels in a form’s picker and preselects the configured one', async () => {
    const form: Form = {
      action: 'echo:form',
      title: 'Set up',
      fields: [{ kind: 'channel', name: 'channel', label: 'Channel', value: 'paxos' }],
    };
    const bot: Bot = {
      ...createEchoBot(),
      getAckMode: ({ kind }) =>
        kind === 'press' ? { type: 'form', form } : { type: 'reply', private: false },
    };
    const ownServer = await startServer({ bot });
    onTestFinished(ownServer.close);
    const ana = await joinAs(ownServer, 'Ana');
    await ana.call('/api/channels', { method: 'POST', body: JSON.stringify({ name: 'paxos' }) });
    await ana.post(ana.createMessage('/show'));
    const { id: message } = await ana.waitForMessage('A heading');
    const response = await ana.post({ kind: 'press', action: 'echo:form', message });
    const { form: opened } = (await response.json()) as { form: SignedForm };
    const options = expect.arrayContaining([
      { value: 'general', label: '#general' },
      { value: 'paxos', label: '#paxos' },
    ]);
    expect(opened.form.fields).toMatchObject([{ kind: 'one', options, value: ['paxos'] }]);
  });

  it('rate-limits only the flooding user and says for how long [NET-6]', async () => {
    const [ana, ben] = [await joinAs(page, 'Ana'), await joinAs(page, 'Ben')];
    const responses = await Promise.all(
      Array.from({ length: 22 }, (_, i) => ana.post(ana.createMessage(`flood ${i}`))),
    );
    expect(responses.filter((a) => a.status === 200)).toHaveLength(20);
    const throttled = responses.find((a) => a.status === 429)!;
    expect(await readError(throttled)).toMatch(/Retrying in \d seconds?/);
    expect(Number(throttled.headers.get('retry-after'))).toBeGreaterThan(0);
    expect((await ben.post(ben.createMessage('calm'))).status).toBe(200);
  });

  it('does not let one user’s rejected events lock out their network [NET-6]', { tags: 'slow' }, async () => {
    // The clock stands still, so that the whole flood falls within one window on any machine.
    const now = Date.now();
    const ownServer = await startServer({ now: () => now });
    onTestFinished(ownServer.close);
    const [ana, ben] = [await joinAs(ownServer, 'Ana'), await joinAs(ownServer, 'Ben')];
    for (let i = 0; i < NETWORK_EVENT_RATE_LIMIT.count; i++) await ana.post(ana.createMessage('flood'));
    expect((await ana.post(ana.createMessage('flood'))).status).toBe(429);
    expect((await ben.post(ben.createMessage('calm'))).status).toBe(200);
  });

  it('replaces a progress message with the reply and shows a private reply only to the requester', async () => {
    let finish = (_: Reply) => {};
    const bot: Bot = {
      ...createEchoBot(),
      getAckMode: () => ({ type: 'reply', private: false }),
      handle(_, onProgress) {
        onProgress?.(reply(text('This takes long.')));
        return new Promise((done) => {
          finish = done;
        });
      },
    };
    const page = await startServer({ bot });
    const [ana, ben] = [await joinAs(page, 'Ana'), await joinAs(page, 'Ben')];
    await ana.post(ana.createMessage('/simulate raft'));
    const notice = await ben.waitForMessage('This takes long.');
    finish({ ...reply(text('Here it is.')), privateFollowUp: [text('An aside.')] });
    expect((await ben.waitForMessage('Here it is.')).id).toBe(notice.id);
    await ana.waitForMessage('An aside.');
    expect(await (await ben.call('/api/history?channel=general')).text()).not.toContain('An aside.');

    await ana.post(ana.createMessage('/simulate raft'));
    const second = await ben.waitForMessage('This takes long.');
    finish(privateReply(text('It was too long.')));
    expect((await ana.waitForMessage('It was too long.')).id).toBe(second.id);
    const history = await (await ben.call('/api/history?channel=general')).text();
    expect(history).toContain('Here it is.');
    expect(history).not.toMatch(/takes long|too long/);
    await page.close();
  });

  it('identifies a client by its address regardless of the name it uses', async () => {
    const sources: (string | undefined)[] = [];
    const bot: Bot = {
      ...createEchoBot(),
      handle: async ({ networkId }) => void sources.push(networkId),
    };
    // Proxied requests are accepted only when a token is configured.
    const page = await startServer({ bot, token: 'open-sesame' });
    const entered = await fetch(`${page.url}/?token=open-sesame`, { redirect: 'manual' });
    const accessCookie = entered.headers.getSetCookie()[0]!.split(';')[0]!;
    const addresses = [
      '203.0.113.7',
      'made up, 203.0.113.7',
      '198.51.100.1',
      '2001:db8:1:2::7',
      '2001:db8:1:2:3:4:5:6',
      '2001:db8:1:3::7',
    ];
    for (const [i, address] of addresses.entries()) {
      const guest = await joinAs(page, `Guest ${i}`, accessCookie);
      const event = { ...guest.createMessage('/help'), id: `event-of-${i}` };
      const headers = { 'x-forwarded-for': address };
      await guest.call('/api/event', { method: 'POST', headers, body: JSON.stringify(event) });
    }
    const [a, b, c, d, e, f] = sources;
    expect([a, d]).toEqual([b, e]);
    expect(new Set([a, c, d, f]).size).toBe(4);
    expect(sources.join()).not.toMatch(/0\.113|:db8/);
    await page.close();
  });

  it("passes an uploaded file and the browser's time zone to the command", async () => {
    const bot = createEchoBot();
    const ownServer = await startServer({ bot });
    const ana = await joinAs(ownServer, 'Ana');
    const form = new FormData();
    form.set('event', JSON.stringify({ id: 'event-with-file', ...ana.createMessage('/echo this') }));
    form.set('file:file', new File(['let x = 1;'], 'answer.ts'));
    expect(
      (
        await ana.call('/api/event', {
          method: 'POST',
          body: form,
          headers: { 'x-timezone': 'Europe/Lisbon' },
        })
      ).status,
    ).toBe(200);
    await ana.waitForMessage('you said this');
    expect(bot.received[0]?.timezone).toBe('Europe/Lisbon');
    const received = bot.received[0]!;
    const file = received.kind === 'command' ? received.files?.file?.[0] : undefined;
    expect(`${file?.name}: ${Buffer.from(await file!.read(100))}`).toBe('answer.ts: let x = 1;');
    await ownServer.close();
  });
});

describe('server-sent event stream', () => {
  it('resumes after the last event id and reports when it cannot', async () => {
    const page = await startServer();
    const ana = await joinAs(page, 'Ana');
    const openStream = async (lastEventId?: string) => {
      const stop = new AbortController();
      const response = await ana.call('/api/stream', {
        signal: stop.signal,
        headers: lastEventId === undefined ? {} : { 'last-event-id': lastEventId },
      });
      const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
      let buffer = '';
      return {
        async until(content: string) {
          while (!buffer.includes(content)) {
            const { value, done } = await reader.read();
            if (done) break;
            buffer += value;
          }
          return buffer;
        },
        stop: () => stop.abort(),
      };
    };
    const first = await openStream();
    const hello = await first.until('\n\n');
    expect(hello).toContain('"missed":true');
    const lastEventId = /id: (\S+)/.exec(hello)![1]!;
    first.stop();
    await ana.post(ana.createMessage('/echo while away'));
    await ana.post(ana.createMessage('/whisper to myself'));
    await ana.waitForMessage('you said to myself');
    const resumed = await openStream(lastEventId);
    const missed = await resumed.until('you said to myself');
    expect(missed).toContain('"missed":false');
    expect(missed).toContain('you said while away');
    resumed.stop();
    const ben = await joinAs(page, 'Ben');
    const other = await ben.call('/api/stream', { headers: { 'last-event-id': lastEventId } });
    const reader = other.body!.pipeThrough(new TextDecoderStream()).getReader();
    let streamText = '';
    // A new message follows everything that is replayed, so it shows that the replay is complete.
    await ben.post(ben.createMessage('back again'));
    while (!streamText.includes('back again')) streamText += (await reader.read()).value ?? '';
    expect(streamText).toContain('you said while away');
    expect(streamText).not.toContain('to myself');
    await reader.cancel();
    const unknownPosition = await openStream('0.1');
    expect(await unknownPosition.until('\n\n')).toContain('"missed":true');
    await page.close();
  });
});

describe('message history', () => {
  it('keeps a placeholder for a deleted message that has replies, and for no other', async () => {
    const server = await startServer();
    onTestFinished(() => server.close());
    const ana = await joinAs(server, 'Ana');
    const channel = createWebChannelRef('general');
    const answered = await server.post(channel, reply(text('Who is in?')));
    const ignored = await server.post(channel, reply(text('Anyone?')));
    await ana.post(ana.createMessage('Next week suits me.', { thread: answered.messageId }));
    const read = async (query = '') => {
      const response = await ana.call(`/api/history?channel=general${query}`);
      return ((await response.json()) as { messages: WebChatMessage[] }).messages;
    };
    // The bot echoes Ana's reply.
    await expect.poll(async () => (await read())[0]?.replies?.count).toBe(2);

    for (const posted of [answered, ignored, answered]) await server.delete(posted);
    const remaining = await read();
    expect(remaining).toMatchObject([{ id: answered.messageId, replies: { count: 2 } }]);
    expect(JSON.stringify(remaining)).toMatch(/^(?!.*Who is in).*This message was deleted/);
    expect(JSON.stringify(await read(`&thread=${answered.messageId}`))).toContain('Next week suits me.');
  });

  it('survives a restart and ignores an event that is posted again', async () => {
    const file = path.join(folder, 'history.db');
    const bot = createEchoBot();
    const before = await startServer({ bot, database: `file:${file}` });
    const ana = await joinAs(before, 'Ana');
    const event = ana.createMessage('/echo remember', { id: 'event-once-only' });
    await ana.post(event);
    await ana.waitForMessage('you said remember');
    await ana.call('/api/channels', { method: 'POST', body: JSON.stringify({ name: 'System Design!' }) });
    await before.close();
    const after = await startServer({ bot, database: `file:${file}` });
    const call = (route: string, init: RequestInit = {}) =>
      fetch(`${after.url}${route}`, { ...init, headers: { cookie: ana.cookie } });
    expect((await call('/api/event', { method: 'POST', body: JSON.stringify(event) })).status).toBe(200);
    await new Promise((r) => setTimeout(r, 100));
    const { messages } = (await (await call('/api/history?channel=general')).json()) as {
      messages: WebChatMessage[];
    };
    expect(messages.map((m) => [m.from.name, m.typed ?? ''])).toEqual([
      ['Ana', '/echo remember'],
      ['Quorum', ''],
    ]);
    expect(await (await call('/api/start')).text()).toContain('"system-design"');
    await after.close();
  });
});
