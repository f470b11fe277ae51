/** Tests the sign-in links over HTTP. `tests/e2e/web/sign-in.test.ts` follows one from real chat clients in a browser. */

import { randomUUID } from 'node:crypto';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '@quorum/util';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  GUEST_STREAM_CHECK_INTERVAL_MS,
  MAX_EVENT_BODY_BYTES,
  NETWORK_EVENT_RATE_LIMIT,
} from '../../../../adapters/web/limits.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  earnPoints,
  eraseData,
  linkAccounts,
  play,
  skipToTopic,
  startInterview,
} from '../../../support/group/steps.ts';
import { Visitor } from '../../../support/web/visitor.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

const WEB_TOKEN = 'the-access-token';

let group: TestGroup;
let url: string;
let ana: Member;
let ben: Member;

async function startWebApp(token = WEB_TOKEN): Promise<void> {
  const {
    bot,
    store,
    services: { guestSessions },
  } = group;
  const web = await startTestWebApp({
    bot,
    guestSessions,
    store: store.webChat,
    token,
    now: () => group.now,
  });
  onTestFinished(web.close);
  ({ url } = web);
}

/** Starts another process on the same database. */
const startProcess = (accessToken: string) =>
  group.restart({ accessToken }).then(() => startWebApp(accessToken));

beforeEach(async () => {
  group = await openSampleGroup({
    platform: 'discord',
    publicUrl: 'https://quorum.test/',
    accessToken: WEB_TOKEN,
  });
  [ana, ben] = [group.join('Ana'), group.join('Ben', {}, { platform: 'slack' })];
  await startWebApp();
});
afterEach(() => void vi.useRealTimers());

const leaveServer = () => {
  group.chat.getChannelAccess = async () => 'departed';
};

const createVisitor = () => new Visitor(() => url);
const getCookieName = ({ cookies }: Visitor) =>
  [...cookies.keys()].find((name) => name.startsWith('quorum_guest'))!;
const getSessionToken = (guest: Visitor) => guest.cookies.get(getCookieName(guest))!;

const readToken = (reply: string) => /\(https:\/\/quorum\.test\/open#([0-9a-f]{64})\)/.exec(reply)![1]!;
const createLink = async (user = ana) => readToken(await user.run('/settings browser'));

async function signInAsGuest(user = ana, visitor = createVisitor()): Promise<Visitor> {
  expect(await visitor.signIn(await createLink(user))).toBe(200);
  return visitor;
}

async function joinAsMember(name: string): Promise<Visitor> {
  const visitor = createVisitor();
  await visitor.request(`/?token=${WEB_TOKEN}`);
  await visitor.request('/api/join', { name });
  return visitor;
}

describe('a sign-in link', () => {
  it('is private, and opens its page as whoever pressed the button [LINK-1]', async () => {
    await ana.run('/design submit payments');
    await ana.press('Requirements');
    // A newcomer's first reply would also have the welcome's buttons.
    await ben.run('/help');
    const token = readToken(await ben.forgePress(ana.findControl('Open in browser').action));
    expect(ben.reply?.private).toBe(true);
    expect(ben.buttons.map(({ label }) => label)).toEqual(['Sign out of all browsers']);
    const visitor = createVisitor();
    expect(await visitor.read('/api/sign-in', { token })).toEqual({ path: 'problems/payments' });
    expect(await visitor.getMe()).toMatchObject({ name: 'Ben' });
    await visitor.call('settings/save-draft', {
      name: 'design/scratch',
      version: 'v',
      replaces: [],
      text: 'mine',
    });
    expect(await group.store.drafts.listVersions(await ben.getLearnerId(), 'design/scratch')).toHaveLength(1);
    expect(await ben.run('/settings')).toContain('Linked platforms: **Slack**');
  });

  it('opens the room from the status of an interview or a behavioral round', { tags: 'slow' }, async () => {
    const visitor = createVisitor();
    const followLink = async () => {
      const token = readToken(await play(ana, '/mock status', 'Open in browser'));
      return (await visitor.read('/api/sign-in', { token })).path;
    };
    await startInterview(ana, 'behavioral');
    expect(await followLink()).toBe('interviews/behavioral-1');
    expect(await visitor.call('mock/behavioral-room', { roundId: 1 })).toMatchObject({ isOver: false });
    await ana.run('/mock end');
    await startInterview(ana, 'payments');
    expect(await followLink()).toBe('interviews/1');
  });

  it('is offered only if it can work', { tags: 'slow' }, async () => {
    const others = [
      (await openSampleGroup({ platform: 'discord', publicUrl: undefined })).join('Ben'),
      group.join('Cy', {}, { platform: 'mcp' }),
    ];
    for (const user of [ana, ...others]) await user.run('/settings interview=2027-03-14');
    for (const line of [
      '/plan all',
      '/design submit tutorial-1-tables',
      '/exercise show leader-election',
      '/settings',
    ]) {
      expect(await ana.run(line)).toMatch(/Open in browser|settings browser/);
      for (const user of others) expect(await user.run(line)).not.toMatch(/Open in browser|settings browser/);
    }
    expect(await others[0]!.run('/settings browser')).toContain('aren’t set up');
    expect(await others[1]!.run('/settings browser')).toContain('only in Discord or Slack');
  });

  it('survives a preview and a request from another site [LINK-2]', async () => {
    const token = await createLink();
    const visitor = createVisitor();
    expect(await visitor.getStatus('/open')).toBe(200);
    expect(await visitor.getStatus(`/api/sign-in?token=${token}`)).toBe(403);
    expect(await visitor.read('/api/sign-in/preview', { token })).toEqual({
      name: 'Ana',
      platformName: 'Discord',
      isSignedIn: false,
    });
    expect(await visitor.signIn(token, { 'sec-fetch-site': 'cross-site' })).toBe(403);
    expect(visitor.cookies.size).toBe(0);
    expect(await visitor.signIn(token)).toBe(200);
  });

  it('works once in any process, and not when it is forwarded, expired, replaced or forged [LINK-1]', async () => {
    const used = await createLink();
    await startProcess(WEB_TOKEN);
    const statuses = await Promise.all([1, 2, 3].map(() => createVisitor().signIn(used)));
    expect(statuses.sort()).toEqual([200, 403, 403]);
    const sessionToken = getSessionToken(await signInAsGuest());
    const replaced = await createLink();
    const latest = await createLink();
    const stranger = createVisitor();
    for (const token of [used, replaced, sessionToken, 'f'.repeat(64), ''])
      expect(await stranger.signIn(token)).toBe(403);
    stranger.cookies.set('quorum_guest', latest);
    expect(await stranger.getStatus('/api/start')).toBe(403);
    group.now += 5 * MINUTE_MS;
    expect(await stranger.signIn(latest)).toBe(403);
  });

  it('has no preview once it is used, replaced or expired, and a session has none either', async () => {
    const [guest, used] = [createVisitor(), await createLink()];
    await guest.signIn(used);
    const [replaced, latest] = [await createLink(), await createLink()];
    const preview = (token: string) => createVisitor().getStatus('/api/sign-in/preview', { token });
    for (const token of [used, replaced, getSessionToken(guest)]) expect(await preview(token)).toBe(403);
    expect(await preview(latest)).toBe(200);
    group.now += 5 * MINUTE_MS;
    expect(await preview(latest)).toBe(403);
  });

  it('refuses a malformed request, and leaves the link and the browser’s session as they were', async () => {
    const guest = await signInAsGuest();
    const token = await createLink(ben);
    const wrongTokens = [undefined, null, 1, [token], { token }, token.toUpperCase(), `${token}\0`];
    for (const path of ['/api/sign-in', '/api/sign-in/preview']) {
      for (const wrong of wrongTokens) expect(await guest.getStatus(path, { token: wrong })).toBe(403);
      for (const body of ['', 'null', `token=${token}`])
        expect((await fetch(url + path, { method: 'POST', body })).status).toBe(400);
      expect(await guest.getStatus(path, { token, padding: ' '.repeat(MAX_EVENT_BODY_BYTES) })).toBe(413);
    }
    expect(await guest.getMe()).toMatchObject({ name: 'Ana' });
    expect(await createVisitor().signIn(token)).toBe(200);
  });

  it('shares one limit on guesses between signing in and previewing', { tags: 'slow' }, async () => {
    const token = await createLink();
    const stranger = createVisitor();
    for (let i = 0; i < NETWORK_EVENT_RATE_LIMIT.count; i++) await stranger.signIn('guess');
    for (const path of ['/api/sign-in', '/api/sign-in/preview'])
      expect(await stranger.getStatus(path, { token })).toBe(429);
  });

  it('cannot lead to another site [LINK-4]', async () => {
    for (const path of ['//evil.test', '/evil.test', '../x', 'plan/../..', 'plan\\evil.test'])
      expect(await ana.forgePress(`settings:browser:${path}`)).toContain('invalid');
  });

  it('leaves the browser’s other account as it was, and refuses that account’s open tabs [LINK-3]', async () => {
    const visitor = await joinAsMember('Ben');
    const owner = await visitor.getMe();
    const token = await createLink();
    expect(await visitor.read('/api/sign-in/preview', { token })).toMatchObject({ otherName: 'Ben' });
    await visitor.signIn(token);
    const call = { id: randomUUID(), input: { name: 'design/scratch' } };
    expect(await visitor.getStatus('/api/call/settings/draft', call, { 'x-user-id': owner.id })).toBe(403);
    await visitor.request('/api/sign-out', {});
    expect(await visitor.getMe()).toEqual(owner);
  });
});

describe('a guest session', () => {
  it('cannot be started, ended or probed by another site, even in a browser that sends only Origin', async () => {
    const guest = await signInAsGuest();
    const token = await createLink(ben);
    const origins = [{ origin: 'https://evil.test' }, { origin: 'null' }, { 'sec-fetch-site': 'same-site' }];
    for (const path of ['/api/sign-in', '/api/sign-in/preview', '/api/sign-out'])
      for (const headers of origins) expect(await guest.getStatus(path, { token }, headers)).toBe(403);
    // A link or an image sends no Origin, but can only make a GET request.
    expect(await guest.getStatus('/api/sign-out')).toBe(404);
    expect(await guest.getMe()).toMatchObject({ name: 'Ana' });
  });

  it('ends when its browser signs in as someone else', async () => {
    const guest = await signInAsGuest();
    const sessionToken = getSessionToken(guest);
    await signInAsGuest(ben, guest);
    guest.cookies.set(getCookieName(guest), sessionToken);
    expect(await guest.getStatus('/api/start')).toBe(403);
  });

  it('gives a stranger no way to write to the database by signing out', async () => {
    const deleteSession = vi.spyOn(group.store.guestSessions, 'delete');
    const stranger = createVisitor();
    for (const cookie of ['f'.repeat(64), '%', await createLink()]) {
      stranger.cookies.set('quorum_guest', cookie);
      expect(await stranger.getStatus('/api/sign-out', {})).toBe(200);
    }
    expect(deleteSession).not.toHaveBeenCalled();
    await (await signInAsGuest()).request('/api/sign-out', {});
    expect(deleteSession).toHaveBeenCalledOnce();
  });

  it('reads no other guest’s private channel or files', async () => {
    const [owner, other] = [await signInAsGuest(), await signInAsGuest(ben)];
    const channel = `@${(await owner.getMe()).id}`;
    const [file] = /images\/[\w.-]+/.exec(await owner.runCommand('/exercise show leader-election'))!;
    const call = { id: randomUUID(), input: {}, conversation: { channel } };
    for (const [visitor, status] of [
      [owner, 200],
      [other, 404],
    ] as const) {
      expect(await visitor.getStatus(`/${file}`)).toBe(status);
      expect(await visitor.getStatus(`/api/history?channel=${channel}`)).toBe(status);
      expect(await visitor.getStatus('/api/call/mock/find-room', call)).toBe(status);
    }
  });

  it('reaches no shared channel, leaderboard or interview of other people [LINK-5]', async () => {
    const member = await joinAsMember('Cy');
    for (const platform of ['discord', 'page'] as const) {
      const dee = group.join('Dee', {}, { platform });
      await earnPoints(dee);
      await startInterview(dee, '', group.join('Eli', {}, { platform }));
    }
    await startInterview(ana, 'payments');
    const guest = await signInAsGuest();
    const stream = (await guest.request('/api/stream')).body!.pipeThrough(new TextDecoderStream());
    const write = { kind: 'write', id: randomUUID(), channel: 'general', text: 'secret' };
    await member.request('/api/event', write);
    await member.request('/api/channels', { name: 'secret' });

    expect((await guest.read('/api/start')).channels).toEqual([]);
    expect(await guest.getStatus('/api/history?channel=general')).toBe(404);
    expect(await guest.getStatus('/api/event', write)).toBe(404);
    for (const path of ['/api/join', '/api/channels'])
      expect(await guest.getStatus(path, { name: 'x' })).toBe(403);
    expect(await guest.call('leaderboard/rows', { period: 'all' })).not.toHaveProperty('rows');
    expect((await member.call('mock/interviews')).invitations).toHaveLength(1);
    expect(await guest.call('mock/interviews')).toMatchObject({
      ownInterviews: [{ roomId: '3' }],
      invitations: [],
    });
    for (const interviewId of [1, 2])
      expect((await guest.call('mock/room', { interviewId })).error).toContain('someone else’s');
    expect(await guest.call('mock/room', { interviewId: 3 })).toMatchObject({ role: 'candidate' });
    await guest.runCommand('/help');
    for await (const chunk of stream) {
      expect(chunk).not.toMatch(/secret|general/);
      if (chunk.includes('/help')) break;
    }
  });

  it('has no administrator rights and no token, and cannot link or erase the account [LINK-6] [LINK-7]', async () => {
    const visitor = await joinAsMember('Ana');
    await group.store.webChat.setAdministrator((await visitor.getMe()).id, true);
    await signInAsGuest(ana, visitor);
    const handle = vi.spyOn(group.bot, 'handle');
    for (const line of ['/settings link', '/settings link 7KQ2-M9XA', '/privacy erase'])
      expect(await visitor.runCommand(line)).toContain('in Discord or Slack instead');
    for (const name of ['create-link-code', 'preview-link', 'link'])
      expect(JSON.stringify(await visitor.call(`settings/${name}`, { code: '7KQ2M9XA' }))).toContain(
        'in Discord or Slack instead',
      );
    expect(await visitor.runCommand('/settings browser')).not.toContain('quorum.test');
    expect(handle.mock.calls.map(([{ user }]) => user.isManager)).toEqual(Array(4).fill(undefined));

    const guest = await signInAsGuest();
    expect([...guest.cookies.keys()]).toEqual([expect.stringMatching(/^quorum_guest_/)]);
    for (const path of ['/metrics', '/%6detrics']) expect(await guest.getStatus(path)).toBe(403);
    await ana.run('/privacy export');
    expect(JSON.parse(ana.readFile('.json')).tables.guestSessions).toHaveLength(2);
    expect(ana.readFile('.json')).not.toMatch(/[0-9a-f]{64}/);
  });

  it('cannot export the account, which would reveal its owner’s link code [LINK-7]', async () => {
    const guest = await signInAsGuest();
    await ana.run('/settings link');
    expect(await guest.runCommand('/privacy export')).toContain('in Discord or Slack instead');
  });

  it('cannot revoke a certificate', async () => {
    const guest = await signInAsGuest();
    expect(await guest.runCommand('/assess revoke ABCD-EFGH')).toContain('in Discord or Slack instead');
  });

  it('takes an exam under the oversight of the owner’s server, with the extra time that it granted [LINK-8]', async () => {
    await earnPoints(ana);
    const admin = group.join('Dee', { isManager: true });
    await admin.run('/assess extend Ana 30');
    await (await signInAsGuest()).call('assess/begin');
    expect(await admin.run('/assess reset Ana')).toContain('Reset the exam');
    expect(await group.store.exams.listByLearner(await ana.getLearnerId())).toMatchObject([
      { extraMs: 30 * MINUTE_MS },
    ]);
  });

  it('posts nothing in the thread of a server that its owner has left [LINK-9]', async () => {
    await startInterview(ana, 'payments');
    await skipToTopic(ana, 'design');
    const { posts } = group.chat;
    const postCount = posts.length;
    const guest = await signInAsGuest();
    const submit = (text: string) => guest.call('mock/submit-design', { interviewId: 1, text });
    await submit('As a member');
    expect(posts).toHaveLength(postCount + 1);
    leaveServer();
    expect(await submit('As a former member')).toHaveProperty('message');
    expect(posts).toHaveLength(postCount + 1);
  });

  it.each<[string, (guest: Visitor) => unknown]>([
    ['seven days pass', () => (group.now += 7 * DAY_MS)],
    ['the guest signs out', (guest) => guest.request('/api/sign-out', {})],
    ['the owner signs out of all browsers', () => ana.press('Sign out of all browsers')],
    ['the owner erases their data', () => eraseData(ana)],
    ['WEB_TOKEN changes', () => startProcess('another-token')],
    ['the bot is removed', () => group.bot.workspaces!.onRemoved({ platform: 'discord', workspaceId: 'T1' })],
    ['the owner links another account', () => linkAccounts(ben, ana)],
  ])('ends when %s [LINK-7]', async (_reason, end) => {
    const guest = await signInAsGuest();
    const sessionToken = getSessionToken(guest);
    await end(guest);
    guest.cookies.set(getCookieName(guest), sessionToken);
    expect(await guest.getStatus('/api/start')).toBe(403);
  });

  it('ends for a former member, along with their link and their open stream [LINK-9]', async () => {
    const guest = await signInAsGuest();
    const token = await createLink();
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    const stream = await guest.request('/api/stream');
    leaveServer();
    expect(await createVisitor().signIn(token)).toBe(403);
    group.now += HOUR_MS;
    vi.advanceTimersByTime(GUEST_STREAM_CHECK_INTERVAL_MS);
    await stream.text().catch(() => '');
    expect(await guest.getStatus('/api/start')).toBe(403);
  });

  it('changes the time of a reminder without moving it out of chat', async () => {
    await ana.openDirectMessages().run('/settings remind=08:00');
    await (await signInAsGuest()).runCommand('/settings remind=09:00');
    expect(await group.store.schedules.findByOwner(await ana.getLearnerId(), 'reminder')).toMatchObject({
      minuteOfDay: 9 * 60,
      channelRef: { platform: 'discord' },
    });
  });

  it('does not keep the data of a Slack workspace from expiring', async () => {
    const guest = await signInAsGuest(ben);
    await guest.runCommand('/help');
    const [guestId, learnerId] = [(await guest.getMe()).id, await ben.getLearnerId()];
    const workspace = { platform: 'slack', workspaceId: 'T1' } as const;
    await group.store.workspaces.markRemoved(workspace, group.now);
    await group.store.workspaces.deleteExpired(workspace, group.now);
    expect(await group.store.learners.get(learnerId)).toBeUndefined();
    expect(await group.store.webChat.exportUserMessages(guestId)).toEqual([]);
  });
});

it.each([
  ['/design submit payments', 'Edit design', 'design', 'judge/payments'],
  ['/exercise show leader-election', 'Run an example', 'source', 'exercise/leader-election/typescript'],
])(
  'shares one draft between the browser and the form of %s',
  { tags: 'slow' },
  async (line, label, field, name) => {
    const guest = await signInAsGuest();
    const listTexts = async () =>
      (await guest.call('settings/draft', { name })).versions.map(({ text }: { text: string }) => text);
    const saveInBrowser = (text: string) =>
      guest.call('settings/save-draft', { name, version: 'web', replaces: [], text });
    const openForm = () =>
      ana.press(label).then(() => ana.form.fields.find((one) => one.name === field)?.value);
    await saveInBrowser('// First');
    await ana.run(line);
    await saveInBrowser('// From the browser');
    expect(await openForm()).toBe('// From the browser');
    await ana.submit({ [field]: '// From chat' });
    expect(await listTexts()).toEqual(['// From chat']);

    await ana.run(line);
    expect(await openForm()).toBe('// From chat');
    await saveInBrowser('// Meanwhile');
    await ana.submit({ [field]: '// From chat again' });
    expect(await listTexts()).toEqual(['// From chat again', '// Meanwhile']);
  },
);

it('keeps the browser’s draft when chat sends it unchanged, and then sends something else', async () => {
  const guest = await signInAsGuest();
  const name = 'judge/payments';
  await guest.call('settings/save-draft', { name, version: 'web', replaces: [], text: '// Mine\n' });
  await ana.run('/design submit payments');
  await ana.fill('Edit design', { design: '// Mine' });
  await ana.run('/design submit payments\n// Another');
  expect((await guest.call('settings/draft', { name })).versions).toMatchObject([
    { text: '// Another' },
    { text: '// Mine\n' },
  ]);
});

it.each<[string, (guest: Visitor) => Promise<unknown>]>([
  ['erased', () => eraseData(ana)],
  ['deleted', (guest) => guest.call('settings/delete-drafts')],
])('opens no form with a draft that was %s', async (_description, remove) => {
  const guest = await signInAsGuest();
  const save = { name: 'judge/payments', version: 'web', replaces: [], text: '// Secret' };
  await guest.call('settings/save-draft', save);
  await ana.run('/design submit payments');
  const edit = ana.findControl('Edit design');
  const openForm = () =>
    JSON.stringify(group.bot.getAckMode(ana.createEvent({ kind: 'press', action: edit.action })));
  expect(openForm()).toContain('Secret');
  await remove(guest);
  expect(openForm()).not.toContain('Secret');
});

it('shows the name that a member has in this server on its leaderboard', async () => {
  await earnPoints(ana);
  await group.join('Ana', { name: 'Elsewhere' }, { workspaceId: 'T2' }).run('/help');
  const cy = group.join('Cy');
  for (const line of ['/leaderboard', '/leaderboard of=channel'])
    expect(await cy.run(line)).toMatch(/^Ana · \d+ points$/m);
});
