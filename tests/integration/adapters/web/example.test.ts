// @module-tag slow

import sharp from 'sharp';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { EXAMPLE_IDLE_TIMEOUT_MS } from '../../../../adapters/web/limits.ts';
import type { BrowserSettings } from '../../../../adapters/web/options.ts';
import type {
  ConversationRef,
  ExampleStatus,
  WebBootstrapResponse,
  WebChatMessage,
} from '../../../../adapters/web/wire.ts';
import { openExampleGroup } from '../../../../src/app/example/index.ts';
import {
  DAILY_ANSWERS,
  FEEDBACK,
  LIVE_ANSWERS,
  NO_ANSWER,
  THREAD_REPLIES,
} from '../../../../src/app/example/script.ts';
import { createTestCore } from '../../../support/app/test-app.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';
import { WebUser } from '../../../support/web/web-user.ts';

/** The script then runs from March 8 to 15, and Seattle's clocks change on its Sunday. */
const NOW_MS = Date.parse('2027-03-24T03:00Z');

let core: Awaited<ReturnType<typeof createTestCore>>;
let app: Awaited<ReturnType<typeof startTestWebApp>>;
const usedServices = new Set<PropertyKey>();
const openExample = vi.fn((browser: BrowserSettings) => {
  const services = new Proxy(core.services, {
    get(target, name) {
      usedServices.add(name);
      return Reflect.get(target, name);
    },
  });
  const log = createErrorCollectingLog(core.errors);
  return openExampleGroup({ commands: core.commands, services }, { ...log, warn: log.error }, browser);
});

beforeAll(async () => {
  const offsetMs = NOW_MS - Date.now();
  core = await createTestCore({ now: () => Date.now() + offsetMs, messenger: () => app });
  app = await startTestWebApp({ bot: core.bot, store: core.store.webChat, openExample });
});
afterAll(async () => {
  await post('close');
  await app.close();
  await core.services.workers.close();
  await core.store.close();
});

const post = (path: string, headers = {}) =>
  fetch(`${app.url}/example/${path}`, {
    method: 'POST',
    headers: { 'x-timezone': 'America/Los_Angeles', ...headers },
  });
const get = async <T>(path: string) => (await (await fetch(`${app.url}/example/${path}`)).json()) as T;
const actAs = (member: string, channel = 'general') =>
  new WebUser(`${app.url}/example/${member}`, { id: '', cookie: '' }, channel);
const readText = async (user: WebUser) => JSON.stringify(await user.readMessages());
const readPosts = async () =>
  (await get<{ messages: WebChatMessage[] }>('visitor/api/history?channel=general')).messages.filter(
    (message) => /(Closed|Play privately) · /.test(JSON.stringify(message)),
  );
async function openRoom() {
  const response = await post('interview');
  expect(response.status, await response.clone().text()).toBe(200);
  return { interviewId: Number(((await response.json()) as { roomId: string }).roomId) };
}

it.each([
  { token: 'a-long-access-token' },
  { publicUrl: 'https://quorum.example.com' },
  { token: 'a-long-access-token', publicUrl: 'https://quorum.example.com' },
])('does not exist with %j, even for someone who has the token', async (settings) => {
  const hosted = await startTestWebApp({ bot: core.bot, openExample, ...settings });
  onTestFinished(hosted.close);
  const gate = await fetch(`${hosted.url}/?token=${settings.token}`, { redirect: 'manual' });
  const headers = { cookie: gate.headers.getSetCookie().join().split(';')[0]! };
  expect((await fetch(`${hosted.url}/example/open`, { method: 'POST', headers })).status).toBe(
    settings.token ? 404 : 403,
  );
  expect(await (await fetch(`${hosted.url}/api/start`, { headers })).json()).not.toHaveProperty('example');
});

it('opens only for a POST from its own page, and only once for two tabs', async () => {
  await get('open');
  await get('visitor/api/start');
  for (const headers of [{ 'sec-fetch-site': 'cross-site' }, { 'x-forwarded-for': '203.0.113.9' }])
    expect((await post('open', headers)).status).toBe(403);
  expect(openExample).not.toHaveBeenCalled();
  await Promise.all([post('open'), post('open')]);
  expect(openExample).toHaveBeenCalledOnce();
});

it('gets neither the real store, nor a model, nor the signing key', async () => {
  await post('open');
  expect([...usedServices].sort()).toEqual(['learning', 'now', 'scenarios', 'workers']);
  const code = await (await WebUser.join(app.url, 'Lou')).call('settings/create-link-code', {});
  await expect(actAs('visitor').call('settings/link', code)).rejects.toThrow(/400.*code/);
});

it('refuses to join, which would replace the real cookie', async () => {
  await post('open');
  const response = await fetch(`${app.url}/example/visitor/api/join`, {
    method: 'POST',
    body: '{"name":"Eve"}',
  });
  expect([response.status, response.headers.getSetCookie()]).toEqual([403, []]);
});

it('sends a page with the nonce that its policy allows', async () => {
  await post('open');
  const response = await fetch(`${app.url}/example/visitor/chat/general`);
  const [, nonce] = /style-nonce" content="(.+?)"/.exec(await response.text())!;
  expect(response.headers.get('content-security-policy')).toContain(`'nonce-${nonce}'`);
});

it('opens on Thursday, with a picture, a full board and a finished interview', async () => {
  await post('open');
  const { day, finishedInterview } = await get<ExampleStatus>('status');
  expect(day).toBe('2027-03-11');
  expect(await readText(actAs('visitor'))).toContain('/images/');
  expect(await actAs('visitor').call('leaderboard/rows', { period: 'week' })).toMatchObject({
    rows: Object.entries({ Ana: 100, Ben: 100, Chen: 60, Dara: 50, Emeka: 20 }).map(([name, points]) => ({
      name: `Example ${name}`,
      points,
    })),
  });
  const thread = await readText(actAs('visitor', 'interviews'));
  for (const words of ['the end of the interview', '"Deep dives"', '"Estimation"'])
    expect(thread.split(words), words).toHaveLength(2);
  expect(thread).not.toContain('controls have moved');
  expect(thread).toMatch(/want the last room.*part of the update.*walk away.*I hold the room.*dies.*standby/);
  expect(
    JSON.stringify(await actAs('ana').call('mock/debrief', { interviewId: finishedInterview.id })),
  ).toContain(FEEDBACK.change);
  expect((await get<WebBootstrapResponse>('visitor/api/start')).unusedChannels).toEqual([
    'raft',
    'consistency',
    'aws',
  ]);
});

it('draws the prediction in the browser’s theme, and again when that changes', async () => {
  async function measureBrightness() {
    const [url] = /\/images\/[^"]+/.exec(JSON.stringify((await readPosts()).at(-1)))!;
    const picture = await (await fetch(`${app.url}/example/visitor${url}`)).bytes();
    return (await sharp(picture).stats()).channels[0]!.mean / 255;
  }
  await post('close');
  await post('open', { 'x-theme': 'light' });
  expect(await measureBrightness()).toBeGreaterThan(0.7);
  await post('theme', { 'x-theme': 'dark' });
  expect(await measureBrightness()).toBeLessThan(0.3);
});

it('has answers and a reply in yesterday’s thread', async () => {
  await post('open');
  const thread = (await readPosts()).at(-2)!.id;
  expect(JSON.stringify(await get(`visitor/api/history?channel=general&thread=${thread}`))).toMatch(
    new RegExp(
      `keyed permutation.*retry on a duplicate.*${THREAD_REPLIES['unique-ids-for-shipments']!.slice(0, 30)}`,
    ),
  );
});

it.each([
  ['search', /searches per second/, /crashes right after the commit/],
  ['last-room', /want the last room/, /part of a stay/],
  ['slow-payment', /walk away/, /one second left/],
])('has Dara answer each cue once, through the deep dive %s', async (dive, question, pushback) => {
  await post('close');
  await post('open');
  const room = await openRoom();
  const visitor = actAs('visitor', 'interviews');
  const { thread } = ((await visitor.call('mock/room', room)) as { venue: ConversationRef }).venue;
  const readTurns = async () =>
    (
      await get<{ messages: WebChatMessage[] }>(`visitor/api/history?channel=interviews&thread=${thread}`)
    ).messages.map(({ blocks }) => JSON.stringify(blocks));
  // If a cue's wording changes, check that her answer still fits it.
  async function expectExchange(asked: RegExp, answer: string) {
    await expect.poll(async () => (await readTurns()).at(-1)).toContain(answer);
    const [cue, reply] = (await readTurns()).slice(-2);
    expect(cue).toMatch(asked);
    expect(cue).not.toContain('Writing the design down');
    expect(reply).toContain('(Example reply)');
  }
  async function postCue(cueId: string, asked: RegExp) {
    await visitor.call('mock/cue', { ...room, cueId });
    await expectExchange(asked, LIVE_ANSWERS[cueId] ?? NO_ANSWER);
  }
  await postCue('design.pushback', /20 king rooms/);
  await postCue('design.hint-0', /full on Saturday/);
  await postCue('design.hint-1', /more than one record/);
  await postCue('design.hint-2', /differ in volume/);
  await visitor.call('mock/move', { ...room, type: 'next' });
  await expectExchange(/hardest part/, LIVE_ANSWERS['hardest.question']!);
  await postCue('hardest.hint-0', /simplest design/);
  await visitor.call(
    'mock/move',
    dive === 'last-room' ? { ...room, type: 'next' } : { ...room, type: 'go-to', topic: dive },
  );
  await expectExchange(question, LIVE_ANSWERS[`${dive}.question`]!);
  await postCue(`${dive}.pushback`, pushback);
  await visitor.send('Why PostgreSQL?', thread);
  await expectExchange(/Why PostgreSQL/, NO_ANSWER);
  expect((await readTurns()).filter((turn) => turn.includes('(Example reply)'))).toHaveLength(9);
  await post('close');
});

it('has written answers to the follow-ups as they are now worded', () => {
  // If one of these changes, check that the script's answers still fit it.
  expect(Object.keys(DAILY_ANSWERS).map((id) => core.learning.bank.get(id)?.followUp)).toEqual(
    [
      "survive a Region's failure",
      'lunch delivery app',
      'estimates your volume',
      'moves to Lambda',
      'read from a replica',
      'give up after one second',
    ].map((words) => expect.stringContaining(words)),
  );
});

it('has Dara join an invitation, and offers her own interview again after it ends', async () => {
  await post('open');
  const visitor = actAs('visitor');
  await visitor.send('/mock start problem=chat');
  await expect.poll(() => readText(visitor)).toMatch(/Example Dara.{0,80}has joined/);
  await visitor.press('mock:lobby-start:');
  await expect.poll(() => readText(visitor)).toContain('It is in progress');

  const first = await openRoom();
  expect(await openRoom()).toEqual(first);
  await visitor.call('mock/move', { ...first, type: 'end' });
  await openRoom();
  await visitor.send('/privacy erase');
  await expect.poll(() => readText(visitor)).toContain('privacy:erase');
  await visitor.press('privacy:erase');
  await expect.poll(() => readText(visitor)).toContain('has been erased');
  expect(await visitor.call('mock/room', await openRoom())).toMatchObject({
    role: 'interviewer',
    section: 'Design',
    clock: { status: 'running' },
  });
});

it('reports no outage for the time that it skips, and pauses an interview overnight', async () => {
  await post('close');
  await post('open');
  const first = await openRoom();
  await post('next-day');
  expect(await readText(actAs('visitor', 'interviews'))).not.toContain('offline');
  expect(await openRoom()).toEqual(first);
  expect(await actAs('visitor').call('mock/room', first)).toMatchObject({ clock: { status: 'paused' } });
  await post('close');
});

it('posts at nine in the browser’s time zone, and stops at Monday’s board', async () => {
  await post('open');
  await Promise.all([1, 2, 3].map(() => post('next-day')));
  expect(await get('status')).toMatchObject({ day: '2027-03-15', hasNextDay: false });
  const posts = await readPosts();
  expect(posts.map(({ at }) => new Date(at).toISOString().slice(8, 13)).join(' ')).toBe(
    '08T17 09T17 10T17 11T17 12T17 15T16',
  );
  for (const one of posts) expect(JSON.stringify(one)).toMatch(/[23] wrote answers/);
  expect(await readText(actAs('visitor'))).toMatch(/Unit 2 of.*Example Emeka/);
  expect(await actAs('visitor').call('mock/room', await openRoom())).toMatchObject({
    clock: { status: 'running' },
  });
});

it('closes when it is idle, and has new member IDs the next time, even in an unknown time zone', async () => {
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  await post('open');
  const { memberIds } = await get<ExampleStatus>('status');
  await timers.mock.calls.findLast(([, delayMs]) => delayMs === EXAMPLE_IDLE_TIMEOUT_MS)![0]();
  expect(await get('visitor/api/start')).toEqual({ error: 'The example group has closed.' });
  expect((await fetch(`${app.url}/example/visitor/chat`, { headers: { accept: 'text/html' } })).url).toBe(
    `${app.url}/`,
  );
  await post('open', { 'x-timezone': 'Etc/Unknown' });
  expect(new Set([...memberIds, ...(await get<ExampleStatus>('status')).memberIds]).size).toBe(12);
});
