/** Tests the endpoints of the problem pages and the interview room. */

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { AccountApi } from '../../../../src/features/account/api.ts';
import type { InterviewApi } from '../../../../src/features/interview/api.ts';
import { getInterviewDraftName } from '../../../../src/lib/drafts.ts';
import { getListedDesign, getProblem, getRequirement } from '../../../support/app/interviews.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { eraseData, linkAccounts, play, skipToTopic, startInterview } from '../../../support/group/steps.ts';
import { joinWebAppOverHttp } from '../../../support/web/web-http-user.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

let group: TestGroup;
let ana: Member;
let eva: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  [ana, eva] = [group.join('Ana'), group.join('Eva')];
});

const ROOM = { interviewId: 1 };
const DESIGN = await getListedDesign('payments', 'rejected', 'save-then-send');

type Api = InterviewApi & AccountApi;

const call = <Name extends keyof Api>(member: Member, endpoint: Name, input: Api[Name]['input']) =>
  member.callEndpoint<Api[Name]['output']>(endpoint, input);

const DRAFT_NAME = getInterviewDraftName(ROOM.interviewId);
const WHITEBOARD = { positions: [{ name: 'api', x: 10, y: 20 }], notes: [] };

/** Saves the room's draft as an editor that has seen every version. */
async function saveDraft(member: Member, text: string): Promise<void> {
  const { versions } = await call(member, 'settings/draft', { name: DRAFT_NAME });
  const replaces = versions.map(({ version }) => version);
  const version = crypto.randomUUID();
  await call(member, 'settings/save-draft', {
    name: DRAFT_NAME,
    version,
    replaces,
    text,
    whiteboard: WHITEBOARD,
  });
}

const joinOnDiscord = (name: string) => group.join(name, {}, { platform: 'discord' });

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
  await ana.run('/mock start problem=ticket-sale');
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
  await ana.run('/mock end');
  expect((await call(ana, 'mock/model-answer', { problem: 'ticket-sale' })).sections).toHaveLength(11);

  expect(await call(ana, 'mock/problem', { problem: 'ticket-sales' })).toMatchObject({
    attempts: 1,
  });
  expect(await call(eva, 'mock/problem', { problem: 'ticket-sales' })).toMatchObject({
    attempts: 0,
  });
});

it('gives each role in a panel only what chat gives it [API-2]', async () => {
  const [ben, cem, dev] = [group.join('Ben'), group.join('Cem'), group.join('Dev')];
  await startInterview(ana, 'payments @Ben @Cem');
  await play(dev, 'More', 'Join as observer');
  await skipToTopic(ana, 'design');
  const access: Record<string, boolean[]> = {};
  for (const member of [ana, ben, cem, dev, eva]) await saveDraft(member, member.user.name);
  for (const member of [ana, ben, cem, dev, eva])
    access[(await call(member, 'mock/room', ROOM)).role] = [
      await isAllowed(call(member, 'mock/guide', ROOM)),
      await isAllowed(call(member, 'mock/tick', { ...ROOM, topic: 'design', index: 0, isHeard: true })),
      await isAllowed(call(member, 'mock/submit-design', { ...ROOM, text: DESIGN })),
      await isAllowed(call(member, 'mock/move', { ...ROOM, type: 'next', position: 'api.question' })),
    ];
  expect(access).toEqual({
    candidate: [false, false, true, true],
    interviewer: [true, true, false, true],
    observer: [true, false, false, false],
    onlooker: [false, false, false, false],
  });
  expect((await call(eva, 'mock/room', ROOM)).draft).toEqual({
    text: 'Ana',
  });
  await ana.run('/mock end');
  await saveDraft(ana, 'Written afterward');
  expect((await call(eva, 'mock/room', ROOM)).draft).toEqual({
    text: expect.stringContaining(DESIGN.trim()),
  });
  for (const member of [ana, eva]) expect(await isAllowed(call(member, 'mock/guide', ROOM))).toBe(false);
});

it.each([
  ['a solo interview', () => ana.run('/mock start payments')],
  ['an interview in a direct message', () => ana.openDirectMessages().run('/mock start payments')],
  ['an interview on Discord', () => startInterview(joinOnDiscord('Ana'), 'payments', joinOnDiscord('Ben'))],
])('keeps outsiders out of %s', async (_description, start) => {
  await start();
  expect(await group.store.interviews.get(1)).toBeDefined();
  for (const endpoint of ['mock/room', 'mock/drawing', 'mock/guide'] as const)
    await expect(call(eva, endpoint, ROOM)).rejects.toThrow(/someone else’s interview|haven’t joined/);
  expect(await call(eva, 'mock/interviews', {})).toEqual({ ownInterviews: [], invitations: [], lobbies: [] });
});

it('keeps a private behavioral round private [API-2]', async () => {
  await ana.openDirectMessages().run('/mock start behavioral');
  expect(await call(ana, 'mock/behavioral-room', { roundId: 1 })).toMatchObject({
    stageIndex: 0,
    isOver: false,
  });
  await expect(call(eva, 'mock/behavioral-room', { roundId: 1 })).rejects.toThrow('someone else’s');
});

it('accepts a design, and reveals the brief, only from the Design section on', async () => {
  await ana.run('/mock start payments');
  expect(await call(ana, 'mock/room', ROOM)).toMatchObject({ brief: undefined, draft: { text: '' } });
  await expect(call(ana, 'mock/submit-design', { ...ROOM, text: DESIGN })).rejects.toThrow(
    'from the Design section',
  );
  await skipToTopic(ana, 'design');
  const { brief, draft } = await call(ana, 'mock/room', ROOM);
  expect(brief?.operations).toHaveProperty('buy');
  await ana.press('Write it down');
  expect(draft.text).toBe(ana.form.fields[0]?.value);
  await call(ana, 'mock/submit-design', { ...ROOM, text: 'Nonsense' });
  expect((await call(ana, 'mock/room', ROOM)).submission).toBeUndefined();
  await call(ana, 'mock/submit-design', { ...ROOM, text: DESIGN });
  expect(ana.read().at(-1)).toContain('[Done]');
  expect(await call(ana, 'mock/room', ROOM)).toMatchObject({ isVerdictHeld: true, submission: undefined });
  expect(await ana.press('Done')).toContain('Rejected by');
  expect(await call(ana, 'mock/room', ROOM)).toMatchObject({
    submission: { text: DESIGN, verdict: { verdict: 'rejected' }, isDisputed: false },
  });
});

it('opens the form in chat with the room’s draft, and keeps an edit that the form did not see', async () => {
  await ana.run('/mock start payments');
  await skipToTopic(ana, 'design');
  const listTexts = async () =>
    (await call(ana, 'settings/draft', { name: DRAFT_NAME })).versions.map(({ text }) => text);
  const check = (text: string) => {
    group.now += 1000;
    return ana.submit({ text, next: 'check' });
  };
  await saveDraft(ana, '# From the room');
  await ana.press('Write it down');
  expect(ana.form.fields[0]?.value).toBe('# From the room');
  await check('# From the form');
  expect(await listTexts()).toEqual(['# From the form']);
  expect((await call(ana, 'mock/room', ROOM)).draft).toEqual({
    text: '# From the form',
  });
  expect((await call(ana, 'settings/draft', { name: DRAFT_NAME })).versions[0]?.whiteboard).toEqual(
    WHITEBOARD,
  );

  await ana.press('Edit design');
  expect(ana.form.fields[0]?.value).toBe('# From the form');
  group.now += 1000;
  await saveDraft(ana, '# Meanwhile');
  await check('# From the form again');
  expect(await listTexts()).toEqual(['# From the form again', '# Meanwhile']);
});

it('makes a design that is sent as a message the newest version of the room’s draft', async () => {
  await ana.run('/mock start payments');
  await skipToTopic(ana, 'design');
  await saveDraft(ana, '# From the room');
  await ana.say(DESIGN);
  const { versions } = await call(ana, 'settings/draft', { name: DRAFT_NAME });
  expect(versions.map(({ text }) => text?.trim())).toEqual([DESIGN.trim(), '# From the room']);
});

it('stops the clock during a pause and at the end', async () => {
  await ana.run('/mock start payments');
  const readings = [];
  for (const label of ['Pause', 'Resume', 'End interview']) {
    await play(ana, '/mock status', label);
    if (label === 'End interview') await ana.press('End now');
    group.now += 30_000;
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
  const onDiscord = joinOnDiscord('Ana on Discord');
  await startInterview(onDiscord, 'payments');
  await skipToTopic(onDiscord, 'design');
  await linkAccounts(ana, onDiscord);
  expect((await call(ana, 'mock/room', ROOM)).venue).toEqual({ platformName: 'Discord' });
  await onDiscord.run('/mock status');
  await saveDraft(ana, 'my unfinished draft');
  await onDiscord.press('Write it down');
  expect(onDiscord.form.fields[0]?.value).toBe('my unfinished draft');
  const { length } = group.chats.discord.posts;
  expect((await call(ana, 'mock/submit-design', { ...ROOM, text: DESIGN })).message).toContain('thread');
  expect(group.chats.discord.posts).toHaveLength(length + 1);
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toContain('my unfinished draft');
  await eraseData(ana);
  expect(await group.store.interviews.get(1)).toBeUndefined();
});

it('seats an interviewer who is named in the web chat', { tags: 'slow' }, async () => {
  const page = await startTestWebApp({ bot: group.bot, store: group.store.webChat });
  onTestFinished(page.close);
  Object.assign(group.services, { messenger: () => page });
  const { origin } = new URL(page.url);
  await (await joinWebAppOverHttp(origin, 'Ben Ali', 'general')).sendOnce('/mock start payments');
  await vi.waitUntil(() => group.store.interviews.get(1), 30_000);
  await (await joinWebAppOverHttp(origin, 'Ana', 'general')).sendOnce('/mock start payments with=@ben ali');
  const lobby = await vi.waitUntil(() => group.store.lobbies.get(1), 30_000);
  expect(await group.store.learners.get(lobby.interviewers[0]!)).toMatchObject({ name: 'Ben Ali' });
});

it('opens no room for an interview in a thread under a private message [AUTH-4]', async () => {
  const page = await startTestWebApp({ bot: group.bot, store: group.store.webChat });
  onTestFinished(page.close);
  group.chat.post = page.post;
  group.chat.edit = page.edit;
  const author = await joinWebAppOverHttp(new URL(page.url).origin, 'Ana', 'general');
  await author.sendOnce('/mock history');
  const root = await vi.waitUntil(async () => (await author.messages()).find(({ from }) => from.bot), 30_000);
  group.join('Cem');
  await author.sendWithRetry('/mock start payments @Cem', root.id);
  const start = 'mock:lobby-start:1';
  const lobby = await vi.waitUntil(
    async () => (await author.messages(root.id)).find((one) => JSON.stringify(one).includes(start)),
    30_000,
  );
  expect(await call(eva, 'mock/interviews', {})).toMatchObject({ lobbies: [] });
  await expect(call(eva, 'mock/lobby', { lobbyId: 1 })).rejects.toThrow('expired');
  await author.press(lobby.id, start);
  await vi.waitUntil(
    async () => JSON.stringify(await author.messages(root.id)).includes('mock:guide'),
    30_000,
  );
  await expect(call(eva, 'mock/room', ROOM)).rejects.toThrow('someone else’s interview');
  expect(await call(eva, 'mock/interviews', {})).toMatchObject({ invitations: [] });
  expect(await eva.forgePress('mock:join:1:observer')).toContain('someone else’s');
});
