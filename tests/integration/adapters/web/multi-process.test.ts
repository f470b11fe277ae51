import { randomUUID } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { BUSY_INDICATOR_HEARTBEAT } from '../../../../adapters/web/limits.ts';
import { createBusyIndicatorTracker } from '../../../../adapters/web/presence.ts';
import type { WebChatMessage } from '../../../../adapters/web/wire.ts';
import type { Store } from '../../../../src/app/store/index.ts';
import { openStore } from '../../../../src/app/store/index.ts';
import { type ClusterCoordination, createSingleProcessCluster } from '../../../../src/chat/cluster.ts';
import { createNonDurableInbox, type UnansweredChatEvent } from '../../../../src/chat/inbox.ts';
import { getChatEventKey, reply, text } from '../../../../src/chat/index.ts';
import { createInbox } from '../../../../src/pipeline/inbox.ts';
import { createEchoBot } from '../../../support/platforms/echo.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { followEventStream } from '../../../support/web/web-event-stream.ts';
import { startTestWebApp, type TestWebAppOptions } from '../../../support/web/web-server.ts';

/**
 * Tests the web app with several servers and many users. `npm run task -- test:page` does the same with real
 * processes and a browser.
 */

let store: Store;
let bot: ReturnType<typeof createEchoBot>;
beforeEach(async () => {
  store = await openStore('file::memory:');
  bot = createEchoBot();
});
afterEach(() => {
  vi.useRealTimers();
  return store.close();
});

async function startServer(overrides: TestWebAppOptions = {}) {
  const page = await startTestWebApp({ bot, store: store.webChat, ...overrides });
  onTestFinished(page.close);
  await page.resume();
  return page.url;
}

/** Creates two cluster peers that receive each other's broadcasts. */
function createPeerPair(): ClusterCoordination[] {
  const emitters = [new EventEmitter(), new EventEmitter()];
  return emitters.map((emitter, i) => ({
    ...createSingleProcessCluster(),
    publish: async (topic, payload) => void emitters[1 - i]!.emit(topic, payload),
    subscribe(topic, handler) {
      emitter.on(topic, handler);
      return () => emitter.off(topic, handler);
    },
  }));
}

const token = 'open-sesame';
const extractCookie = (response: Response) => response.headers.getSetCookie()[0]?.split(';')[0] ?? '';
const signIn = (url: string, submittedToken = token) =>
  fetch(`${url}/?token=${submittedToken}`, { redirect: 'manual' });
const createWriteEvent = (text: string) => ({ kind: 'write', id: randomUUID(), channel: 'general', text });

async function joinAs(url: string, name: string) {
  let cookie = extractCookie(await signIn(url));
  const post = (to: string, body: object, headers = {}) =>
    fetch(to, {
      method: 'POST',
      headers: { cookie, ...headers },
      body: body instanceof FormData ? body : JSON.stringify(body),
    });
  const joined = await post(`${url}/api/join`, { name });
  cookie = `${extractCookie(joined)}; ${cookie}`;
  return {
    ...((await joined.json()) as { id: string; name: string }),
    post,
    async listMessages() {
      const response = await fetch(`${url}/api/history?channel=general`, { headers: { cookie } });
      return ((await response.json()) as { messages: WebChatMessage[] }).messages;
    },
    async getIdentity() {
      const before = bot.received.length;
      await post(`${url}/api/event`, createWriteEvent('/echo me'));
      await expect.poll(() => bot.received[before]).toBeDefined();
      return bot.received[before]!.user;
    },
    async openStream(urls: string[], reconnecting = false) {
      const stream = followEventStream(urls, cookie, reconnecting);
      onTestFinished(stream.stop);
      await expect.poll(() => stream.getEventData('hello')).toHaveLength(1);
      return stream;
    },
  };
}

it('gives every stream the same events in order, whichever server it resumes on, even when all broadcasts are lost', {
  tags: 'slow',
}, async () => {
  const urls = [await startServer(), await startServer()];
  const ana = await joinAs(urls[0]!, 'Ana');
  const [steady, reconnecting] = [await ana.openStream(urls), await ana.openStream(urls, true)];
  const events = ['a', 'b', 'c', 'd'].map((word) => createWriteEvent(`/echo ${word}`));
  await Promise.all(events.flatMap((event) => urls.map((url) => ana.post(`${url}/api/event`, event))));
  // Ana is no longer alone, so the bot doesn't answer her plain text.
  await joinAs(urls[0]!, 'Ben');
  await ana.post(`${urls[1]}/api/event`, createWriteEvent('only the other server knows'));
  await expect
    .poll(() => steady.getEventData('message').map(({ seq }) => seq))
    .toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  await expect.poll(reconnecting.entries).toEqual(steady.entries());
  // Simulate more events than the log retains.
  const { readLogSince } = store.webChat;
  const head = await store.webChat.getLogHead();
  vi.spyOn(store.webChat, 'readLogSince').mockImplementation(async (position) =>
    position.sequence > head.sequence ? readLogSince(position) : undefined,
  );
  await store.webChat.addChannel('missed');
  await expect.poll(() => steady.getEventData('hello').map(({ missed }) => missed)).toEqual([true, true]);
});

it('passes plain text to the bot only while the sender is the only member', async () => {
  const url = await startServer();
  const ana = await joinAs(url, 'Ana');
  await ana.post(`${url}/api/event`, createWriteEvent('where do I start?'));
  await expect.poll(() => bot.received).toMatchObject([{ kind: 'message', text: 'where do I start?' }]);
  await joinAs(url, 'Ben');
  await ana.post(`${url}/api/event`, createWriteEvent('hi Ben'));
  await ana.getIdentity();
  expect(bot.received.map(({ kind }) => kind)).toEqual(['message', 'command']);
});

it('shows another process as busy for as long as it is alive', () => {
  vi.useFakeTimers();
  const shown: string[] = [];
  const [local, remote] = createPeerPair().map((one, i) =>
    createBusyIndicatorTracker(one, (event) => i === 0 && shown.push(event)),
  );
  remote!.showBusy({ id: 'run', channel: 'general', person: 'ana' }, {});
  vi.advanceTimersByTime(10 * BUSY_INDICATOR_HEARTBEAT.intervalMs);
  expect(shown).toEqual(['busy']);
  remote!.close();
  vi.advanceTimersByTime((BUSY_INDICATOR_HEARTBEAT.maxMissed + 1) * BUSY_INDICATOR_HEARTBEAT.intervalMs);
  expect(shown).toEqual(['busy', 'idle']);
  local!.close();
});

it('acknowledges a resent press on any server, even though the first copy removed the button', {
  tags: 'slow',
}, async () => {
  const handle: typeof bot.handle = async (event) => {
    await store.deliveries.markHandled(getChatEventKey(event), Date.now());
    return bot.handle(event);
  };
  const startWithInbox = () =>
    startServer({ bot: { ...bot, handle }, inbox: createInbox({ store, now: Date.now, log: silentLog }) });
  const [first, second] = [await startWithInbox(), await startWithInbox()];
  const ana = await joinAs(first, 'Ana');
  const findMessage = async (text: string) =>
    (await ana.listMessages()).find(({ blocks }) => JSON.stringify(blocks).includes(text))?.id;
  await ana.post(`${first}/api/event`, createWriteEvent('/whisper psst'));
  await expect.poll(() => findMessage('you said psst')).toBeDefined();
  const press = {
    kind: 'press',
    id: randomUUID(),
    action: 'echo:turn',
    message: await findMessage('you said psst'),
  };
  await ana.post(`${first}/api/event`, press);
  await expect.poll(() => findMessage('the other side')).toBeDefined();
  expect((await ana.post(`${second}/api/event`, press)).status).toBe(200);
  expect((await ana.post(`${second}/api/event`, { ...press, id: randomUUID() })).status).toBe(404);
  expect(bot.received.filter(({ kind }) => kind === 'press')).toHaveLength(1);
});

it('reads a file that was uploaded to a process that has since died', async () => {
  let pendingEvent: UnansweredChatEvent;
  const url = await startServer({
    inbox: {
      ...createNonDurableInbox(silentLog),
      accept(event, _, replyContext) {
        pendingEvent = JSON.parse(JSON.stringify({ event, replyContext }));
        return { persisted: Promise.resolve(true), done: Promise.resolve() };
      },
    },
  });
  const form = new FormData();
  form.set('event', JSON.stringify(createWriteEvent('/echo this')));
  form.set('file:file', new File(['let é;'], 'answer.ts'));
  await (await joinAs(url, 'Ana')).post(`${url}/api/event`, form);
  await startServer({
    inbox: { ...createNonDurableInbox(silentLog), resume: (_, answer) => answer(pendingEvent) },
  });
  const [received] = bot.received;
  expect(received?.kind === 'command' && String(await received.files?.file?.[0]?.read(100))).toBe('let é;');
});

it('replaces the progress message of a process that has since died with the reply', async () => {
  const inbox = createNonDurableInbox(silentLog);
  const accept = vi.spyOn(inbox, 'accept');
  // This process reports progress and never replies.
  const handle: typeof bot.handle = async (_, onProgress) => {
    onProgress?.(reply(text('this takes long')));
    return undefined;
  };
  const url = await startServer({ inbox, bot: { ...bot, handle } });
  const ana = await joinAs(url, 'Ana');
  const listReplies = async () =>
    (await ana.listMessages()).filter(({ from }) => from.bot).map(({ blocks }) => JSON.stringify(blocks));
  await ana.post(`${url}/api/event`, createWriteEvent('/echo at last'));
  await expect.poll(listReplies).toEqual([expect.stringContaining('this takes long')]);

  const [event, , replyContext] = accept.mock.calls[0]!;
  const recovered = { event: { ...event, crashedAttemptCount: 1 }, replyContext, at: Date.now() };
  await startServer({ inbox: { ...inbox, resume: (_, answer) => answer(recovered) } });
  expect(await listReplies()).toEqual([expect.stringContaining('you said at last')]);
});

it('lets users join on a full disk and reports messages or replies that cannot be saved', async () => {
  const failWithFullDisk = () => Promise.reject(Object.assign(new Error('full'), { code: 'SQLITE_FULL' }));
  let remainingWrites = 1;
  const url = await startServer({
    store: {
      ...store.webChat,
      assignName: failWithFullDisk,
      append: (draft) => (remainingWrites-- > 0 ? store.webChat.append(draft) : failWithFullDisk()),
    },
  });
  const ana = await joinAs(url, 'Ana');
  const stream = await ana.openStream([url]);
  await ana.post(`${url}/api/event`, createWriteEvent('/echo hello'));
  await expect
    .poll(() => JSON.stringify(stream.getEventData('message')))
    .toContain('display my reply: the disk is full');
  const refused = await ana.post(`${url}/api/event`, createWriteEvent('more'));
  expect(await refused.json()).toEqual({ error: expect.stringContaining('the disk is full'), retry: 10 });
});

it('makes everyone an administrator on localhost, but only appointed users on a shared instance [AUTH-7]', async () => {
  expect((await (await joinAs(await startServer(), 'Ana')).getIdentity()).isManager).toBe(true);
  const ben = await joinAs(await startServer({ token }), 'Ben');
  expect((await ben.getIdentity()).isManager).toBe(false);
  for (const manages of [true, false]) {
    await store.webChat.setAdministrator(ben.id, manages);
    expect((await ben.getIdentity()).isManager).toBe(manages);
  }
});

it('distinguishes look-alike names and does not restore a name from an old cookie [IDENT-3]', async () => {
  const url = await startServer();
  const first = await joinAs(url, 'Ana');
  await first.post(`${url}/api/join`, { name: 'Eve' });
  const others = [await joinAs(url, 'Ana'), await joinAs(url, '\u0410na')];
  expect([await first.getIdentity(), ...others].map(({ name }) => name)).toEqual([
    'Eve',
    'Ana',
    '\u0410na (2)',
  ]);
});

it('counts failed token attempts across all processes [NET-1]', async () => {
  const urls = await Promise.all(createPeerPair().map((cluster) => startServer({ token, cluster })));
  for (let i = 0; i < 10; i++) expect((await signIn(urls[i % 2]!, 'wrong')).status).toBe(401);
  for (const url of urls) expect((await signIn(url)).status).toBe(429);
});

it('sets secure cookies behind a TLS proxy and accepts posts from PUBLIC_URL', async () => {
  const url = await startServer({ token, publicUrl: 'https://quorum.example/chat' });
  expect((await signIn(url)).headers.get('set-cookie')).toContain('; Secure');
  const ana = await joinAs(url, 'Ana');
  const postFromOrigin = async (origin: string) =>
    (await ana.post(`${url}/api/event`, createWriteEvent('hi'), { origin })).status;
  expect([
    await postFromOrigin('https://quorum.example'),
    await postFromOrigin('https://other.example'),
  ]).toEqual([200, 403]);
});
