/** Tests the endpoints of the problem pages and the interview room. */

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import type { AccountApi } from '../../../../src/features/account/api.ts';
import privacy from '../../../../src/features/account/commands/privacy/index.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import type { InterviewApi } from '../../../../src/features/interview/api.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getInterviewDraftName } from '../../../../src/lib/drafts.ts';
import {
  getListedDesign,
  getProblem,
  getRequirement,
  skipToTopic,
  startMockInterview,
  startTeamInterview,
  TeamMember,
} from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, type TestUser } from '../../../support/app/test-app.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import { joinWebAppOverHttp } from '../../../support/web/web-http-user.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

let site: TestApp;
let now: number;
let messenger: FakePlatform;
let ana: TestUser;
beforeEach(async () => {
  now = 1_800_000_000_000;
  messenger = new FakePlatform(() => now);
  site = await createTestApp(
    'file::memory:',
    [mock, privacy, settings],
    () => now,
    () => messenger,
  );
  ana = createUser('Ana');
  // These hooks run in reverse, so a test's web app finishes its last reply before the store closes.
  onTestFinished(async () => {
    await site.store.close();
    expect(site.errors).toEqual([]);
  });
});

const createUser = (name: string, platform?: 'discord') => new TeamMember(() => site, name, platform);
const listPosts = () => messenger.posts.map(({ reply }) => reply);
const ROOM = { interviewId: 1 };
const DESIGN = await getListedDesign('payments', 'rejected');

type Api = InterviewApi & AccountApi;

let requestCount = 0;
/** Calls an endpoint as the browser does, from the user's private channel. A refusal rejects with its message. */
async function call<Name extends keyof Api>(
  { name }: TestUser,
  endpoint: Name,
  input: Api[Name]['input'],
): Promise<Api[Name]['output']> {
  const web = { platform: 'page', workspaceId: 'page' } as const;
  const result = await site.bot.callEndpoint({
    endpoint,
    input,
    id: `call${++requestCount}`,
    user: { ...web, id: name, name },
    channelRef: { ...web, channel: `@${name}`, isDirect: true },
  });
  if ('failure' in result) throw new Error(result.message);
  return result.output as Api[Name]['output'];
}

const DRAFT_NAME = getInterviewDraftName(ROOM.interviewId);
const WHITEBOARD = { positions: [{ name: 'api', x: 10, y: 20 }], notes: [] };

/** Saves the room's draft as an editor that has seen every version. */
async function saveDraft(user: TestUser, text: string): Promise<void> {
  const { versions } = await call(user, 'settings/draft', { name: DRAFT_NAME });
  const replaces = versions.map(({ version }) => version);
  const version = crypto.randomUUID();
  await call(user, 'settings/save-draft', {
    name: DRAFT_NAME,
    version,
    replaces,
    text,
    whiteboard: WHITEBOARD,
  });
}

const isAllowed = (request: Promise<unknown>) =>
  request.then(
    () => true,
    () => false,
  );

it('describes every problem without facts or rubric points [API-4]', async () => {
  const { problems } = await call(ana, 'mock/problems', {});
  expect(problems.length).toBeGreaterThan(30);
  for (const { id } of problems) {
    const details = await call(ana, 'mock/problem', { problem: id });
    const { factSheet, rubric } = getProblem(id);
    const secrets = [
      ...factSheet.facts.map(({ answer }) => answer),
      ...rubric.points.map(({ text }) => text),
    ];
    expect(secrets.filter((secret) => JSON.stringify(details).includes(secret))).toEqual([]);
  }
  expect((await call(ana, 'mock/problem', { problem: 'ticket-sale' })).id).toBe('ticket-sales');
  await expect(call(ana, 'mock/problem', { problem: 'tickt-sales' })).rejects.toThrow('Did you mean');
});

it('withholds the model answer during an interview on that problem, and then counts the attempt [API-4]', async () => {
  await startMockInterview(ana, 'problem=ticket-sale');
  await expect(call(ana, 'mock/model-answer', { problem: 'ticket-sale' })).rejects.toThrow(
    'being interviewed',
  );
  const figure = { path: 'content/problems/ticket-sales/figures/architecture.svg', theme: 'dark' } as const;
  await expect(call(ana, 'mock/answer-figure', { problem: 'ticket-sales', ...figure })).rejects.toThrow(
    'being interviewed',
  );
  await expect(call(ana, 'mock/answer-figure', { problem: 'chat', ...figure })).rejects.toThrow(
    'no longer exists',
  );
  expect(await call(ana, 'mock/problem', { problem: 'ticket-sales' })).toMatchObject({
    activeInterviewId: 1,
  });
  await ana.fill('Answer', { words: getRequirement('ticket-sales').question });
  await ana.runCommand('/mock end');
  expect((await call(ana, 'mock/model-answer', { problem: 'ticket-sale' })).sections).toHaveLength(11);

  expect(await call(ana, 'mock/problem', { problem: 'ticket-sales' })).toMatchObject({
    attempts: 1,
  });
  expect(await call(createUser('Ben'), 'mock/problem', { problem: 'ticket-sales' })).toMatchObject({
    attempts: 0,
  });
});

it('gives each role in a panel only what chat gives it [API-2]', async () => {
  const others = ['Ben', 'Cem', 'Dev', 'Eva'].map((name) => createUser(name));
  await startTeamInterview(ana, 'payments', ...others.slice(0, 2));
  await others[2]!.sendEvent({ kind: 'press', action: 'mock:join:1:observer' });
  await skipToTopic(ana, 'design');
  const access: Record<string, boolean[]> = {};
  for (const user of [ana, ...others]) await saveDraft(user, user.name);
  for (const user of [ana, ...others])
    access[(await call(user, 'mock/room', ROOM)).role] = [
      await isAllowed(call(user, 'mock/guide', ROOM)),
      await isAllowed(call(user, 'mock/tick', { ...ROOM, topic: 'design', index: 0, isHeard: true })),
      await isAllowed(call(user, 'mock/submit-design', { ...ROOM, text: DESIGN })),
      await isAllowed(call(user, 'mock/move', { ...ROOM, type: 'next', position: 'api.question' })),
    ];
  expect(access).toEqual({
    candidate: [false, false, true, true],
    interviewer: [true, true, false, true],
    observer: [true, false, false, false],
    onlooker: [false, false, false, false],
  });
  expect((await call(createUser('Eva'), 'mock/room', ROOM)).draft).toEqual({
    text: 'Ana',
  });
  await ana.runCommand('/mock end');
  await saveDraft(ana, 'Written afterward');
  expect((await call(createUser('Eva'), 'mock/room', ROOM)).draft).toEqual({
    text: expect.stringContaining(DESIGN.trim()),
  });
  for (const user of [ana, createUser('Eva')])
    expect(await isAllowed(call(user, 'mock/guide', ROOM))).toBe(false);
});

it.each([
  ['a solo interview', [], {}],
  ['an interview in a direct message', [], { channel: '@Ana', direct: true }],
  ['an interview on Discord', ['Ben'], { platform: 'discord' }],
])('keeps outsiders out of %s', async (_description, names, place) => {
  await startTeamInterview(
    Object.assign(ana, place),
    'payments',
    ...names.map((name) => Object.assign(createUser(name), place)),
  );
  const eva = createUser('Eva');
  for (const endpoint of ['mock/room', 'mock/drawing', 'mock/guide'] as const)
    await expect(call(eva, endpoint, ROOM)).rejects.toThrow(/someone else’s interview|haven’t joined/);
  expect(await call(eva, 'mock/interviews', {})).toEqual({ ownInterviews: [], invitations: [], lobbies: [] });
});

it('keeps a private behavioral round private [API-2]', async () => {
  await startMockInterview(Object.assign(ana, { channel: '@Ana', direct: true }), 'behavioral');
  expect(await call(ana, 'mock/behavioral-room', { roundId: 1 })).toMatchObject({
    stageIndex: 0,
    isOver: false,
  });
  await expect(call(createUser('Eva'), 'mock/behavioral-room', { roundId: 1 })).rejects.toThrow(
    'someone else’s',
  );
});

it('accepts a design, and reveals the brief, only from the Design section on', async () => {
  await startMockInterview(ana, 'payments');
  expect(await call(ana, 'mock/room', ROOM)).toMatchObject({ brief: undefined, draft: { text: '' } });
  await expect(call(ana, 'mock/submit-design', { ...ROOM, text: DESIGN })).rejects.toThrow(
    'from the Design section',
  );
  await skipToTopic(ana, 'design');
  const { brief, draft } = await call(ana, 'mock/room', ROOM);
  expect(brief?.operations).toHaveProperty('buy');
  expect(draft.text).toBe(ana.form('Write it down').fields[0]?.value);
  await call(ana, 'mock/submit-design', { ...ROOM, text: 'Nonsense' });
  expect((await call(ana, 'mock/room', ROOM)).submission).toBeUndefined();
  await call(ana, 'mock/submit-design', { ...ROOM, text: DESIGN });
  expect(toPlainText(listPosts().at(-1)?.blocks ?? [])).toContain('[Done]');
  expect(await call(ana, 'mock/room', ROOM)).toMatchObject({ isVerdictHeld: true, submission: undefined });
  await ana.runCommand('/mock status');
  expect(await ana.press('Done')).toContain('Rejected by');
  expect(await call(ana, 'mock/room', ROOM)).toMatchObject({
    submission: { text: DESIGN, verdict: { verdict: 'rejected' }, isDisputed: false },
  });
});

it('opens the form in chat with the room’s draft, and keeps an edit that the form did not see', async () => {
  await startMockInterview(ana, 'payments');
  await skipToTopic(ana, 'design');
  const listTexts = async () =>
    (await call(ana, 'settings/draft', { name: DRAFT_NAME })).versions.map(({ text }) => text);
  const check = (action: string, text: string) => {
    now += 1000;
    return ana.sendEvent({ kind: 'submit', action, fields: { text, next: 'check' } });
  };
  await saveDraft(ana, '# From the room');
  expect(ana.form('Write it down').fields[0]?.value).toBe('# From the room');
  await check(ana.form('Write it down').action, '# From the form');
  expect(await listTexts()).toEqual(['# From the form']);
  expect((await call(ana, 'mock/room', ROOM)).draft).toEqual({
    text: '# From the form',
  });
  expect((await call(ana, 'settings/draft', { name: DRAFT_NAME })).versions[0]?.whiteboard).toEqual(
    WHITEBOARD,
  );

  const { action, fields } = ana.form('Edit design');
  expect(fields[0]?.value).toBe('# From the form');
  now += 1000;
  await saveDraft(ana, '# Meanwhile');
  await check(action, '# From the form again');
  expect(await listTexts()).toEqual(['# From the form again', '# Meanwhile']);
});

it('makes a design that is sent as a message the newest version of the room’s draft', async () => {
  await startMockInterview(ana, 'payments');
  await skipToTopic(ana, 'design');
  await saveDraft(ana, '# From the room');
  await ana.sendEvent({ kind: 'message', text: DESIGN, overheard: true });
  const { versions } = await call(ana, 'settings/draft', { name: DRAFT_NAME });
  expect(versions.map(({ text }) => text?.trim())).toEqual([DESIGN.trim(), '# From the room']);
});

it('stops the clock during a pause and at the end', async () => {
  await startMockInterview(ana, 'payments');
  const readings = [];
  for (const label of ['Pause', 'Resume', 'End interview']) {
    await ana.runCommand('/mock status');
    await ana.press(label);
    if (label === 'End interview') await ana.press('End now');
    now += 30_000;
    const { status, elapsedMs } = (await call(ana, 'mock/room', ROOM)).clock;
    readings.push([status, elapsedMs]);
  }
  expect(readings).toEqual([
    ['paused', 0],
    ['running', 30_000],
    ['over', 30_000],
  ]);
});

it('opens the room of a Discord interview for a linked account, and exports and erases the draft', async () => {
  const onDiscord = createUser('Ana on Discord', 'discord');
  await startMockInterview(onDiscord, 'payments');
  await skipToTopic(onDiscord, 'design');
  await onDiscord.linkAccount(/\w{4}-\w{4}/.exec(await ana.runCommand('/settings link'))![0]);
  expect((await call(ana, 'mock/room', ROOM)).venue).toEqual({ platformName: 'Discord' });
  await onDiscord.runCommand('/mock status');
  await saveDraft(ana, 'my unfinished draft');
  expect(onDiscord.form('Write it down').fields[0]?.value).toBe('my unfinished draft');
  const { length } = listPosts();
  expect((await call(ana, 'mock/submit-design', { ...ROOM, text: DESIGN })).message).toContain('thread');
  expect(listPosts()).toHaveLength(length + 1);
  await ana.runCommand('/privacy export');
  expect(ana.file('.json')).toContain('my unfinished draft');
  await ana.runCommand('/privacy erase');
  await ana.press(ana.buttons[0]!.label);
  expect(await site.store.interviews.get(1)).toBeUndefined();
});

it('seats an interviewer who is named in the web chat', { tags: 'slow' }, async () => {
  const page = await startTestWebApp({ bot: site.bot, store: site.store.webChat });
  onTestFinished(page.close);
  Object.assign(site.services, { messenger: () => page });
  const { origin } = new URL(page.url);
  await (await joinWebAppOverHttp(origin, 'Ben Ali', 'general')).sendOnce('/mock start payments');
  await vi.waitUntil(() => site.store.interviews.get(1), 30_000);
  await (await joinWebAppOverHttp(origin, 'Ana', 'general')).sendOnce('/mock start payments with=@ben ali');
  const lobby = await vi.waitUntil(() => site.store.lobbies.get(1), 30_000);
  expect(await site.store.learners.get(lobby.interviewers[0]!)).toMatchObject({ name: 'Ben Ali' });
});

it('opens no room for an interview in a thread under a private message [AUTH-4]', async () => {
  const page = await startTestWebApp({ bot: site.bot, store: site.store.webChat });
  onTestFinished(page.close);
  messenger.post = page.post;
  messenger.edit = page.edit;
  const author = await joinWebAppOverHttp(new URL(page.url).origin, 'Ana', 'general');
  await author.sendOnce('/mock history');
  const root = await vi.waitUntil(async () => (await author.messages()).find(({ from }) => from.bot), 30_000);
  Object.assign(messenger, { findMember: async (id: string) => ({ id, name: id }) });
  await author.sendWithRetry('/mock start payments @Cem', root.id);
  const start = 'mock:lobby-start:1';
  const lobby = await vi.waitUntil(
    async () => (await author.messages(root.id)).find((one) => JSON.stringify(one).includes(start)),
    30_000,
  );
  expect(await call(createUser('Ben'), 'mock/interviews', {})).toMatchObject({ lobbies: [] });
  await expect(call(createUser('Ben'), 'mock/lobby', { lobbyId: 1 })).rejects.toThrow('expired');
  await author.press(lobby.id, start);
  await vi.waitUntil(
    async () => JSON.stringify(await author.messages(root.id)).includes('mock:guide'),
    30_000,
  );
  const ben = createUser('Ben');
  await expect(call(ben, 'mock/room', ROOM)).rejects.toThrow('someone else’s interview');
  expect(await call(ben, 'mock/interviews', {})).toMatchObject({ invitations: [] });
  expect(await ben.sendEvent({ kind: 'press', action: 'mock:join:1:observer' })).toContain('someone else’s');
});
