/** How a member keeps, regains and ends their account. `tests/e2e/web/account.test.ts` does it in a browser. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { MINUTE_MS } from '@quorum/util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { toWebAccount } from '../../../../src/chat/guest-sessions.ts';
import { reply, text } from '../../../../src/chat/index.ts';
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import { createEmptyDatabase, query } from '../../../support/database/used-database.ts';
import { type GroupOptions, openSampleGroup } from '../../../support/group/index.ts';
import { eraseData } from '../../../support/group/steps.ts';
import { Visitor } from '../../../support/web/visitor.ts';
import { startTestWebApp, type TestWebAppOptions } from '../../../support/web/web-server.ts';

async function install(options: Partial<TestWebAppOptions> = {}, groupOptions: GroupOptions = {}) {
  const group = await openSampleGroup({ platform: 'page', ...groupOptions });
  const { bot, store } = group;
  const web = await startTestWebApp({ bot, store: store.webChat, now: () => group.now, ...options });
  onTestFinished(web.close);
  const visit = () => new Visitor(() => web.url);
  return {
    group,
    web,
    visit,
    async join(name: string) {
      const visitor = visit();
      if (options.token) await visitor.request(`/?token=${options.token}`);
      const { id } = await visitor.read('/api/join', { name });
      return Object.assign(visitor, { id });
    },
    createLink: (id: string) => store.webChat.createSignInLink(id, group.now + 10 * MINUTE_MS),
  };
}

const listSetCookies = (response: Response) =>
  response.headers
    .getSetCookie()
    .map((line) => /^(quorum_[a-z]+).*Max-Age=(\d+)/.exec(line)!.slice(1).join(' '));

describe('a member’s sign-in link', () => {
  it('brings the account back once, also past the access token [MEMBER-1]', async () => {
    const { join, visit, createLink } = await install({ token: 'the-access-token' });
    const { id } = await join('Sam');
    const token = await createLink(id);
    const browsers = [visit(), visit()];
    expect(await browsers[0]!.read('/api/sign-in/preview', { token })).toEqual({
      name: 'Sam',
      isSignedIn: false,
    });
    const statuses = await Promise.all(browsers.map((browser) => browser.signIn(token)));
    expect(statuses.toSorted()).toEqual([200, 403]);
    expect(await browsers[statuses.indexOf(200)]!.getMe()).toEqual({ id, name: 'Sam' });
    expect(await browsers[statuses.indexOf(403)]!.getStatus('/api/start')).toBe(403);
  });

  it('expires, and is replaced by a newer one [MEMBER-1]', async () => {
    const { group, join, visit, createLink } = await install();
    const { id } = await join('Sam');
    const [replaced, latest] = [await createLink(id), await createLink(id)];
    expect(await visit().signIn(replaced)).toBe(403);
    group.now += 10 * MINUTE_MS - 1;
    expect(await visit().getStatus('/api/sign-in/preview', { token: latest })).toBe(200);
    group.now += 1;
    expect(await visit().signIn(latest)).toBe(403);
  });

  it('names the account that it would replace, and changes nothing until it is used [MEMBER-1]', async () => {
    const { join, createLink } = await install();
    const [sam, ada] = [await join('Sam'), await join('Ada')];
    const token = await createLink(sam.id);
    expect(await ada.read('/api/sign-in/preview', { token })).toMatchObject({
      isSignedIn: false,
      otherName: 'Ada',
    });
    expect(await sam.read('/api/sign-in/preview', { token })).toMatchObject({ isSignedIn: true });
    expect((await ada.getMe()).name).toBe('Ada');
  });
});

it('says that a name is taken without signing anyone in, and keeps the server’s paths local [MEMBER-2]', async () => {
  const formatSignInCommand = (name: string) => `/srv/quorum sign-in ${name}`;
  const local = await install({ formatSignInCommand });
  await local.join('Sam');
  const stranger = local.visit();
  expect(await stranger.read('/api/taken-name', { name: ' sam ' })).toEqual({
    name: 'Sam',
    command: '/srv/quorum sign-in Sam',
  });
  expect(await stranger.read('/api/taken-name', { name: 'Ada' })).toEqual({});
  expect(await stranger.getMe()).toBeNull();

  const shared = await install({ formatSignInCommand, token: 'the-access-token' });
  expect(await (await shared.join('Sam')).read('/api/taken-name', { name: 'Sam' })).toEqual({ name: 'Sam' });
  expect(await shared.visit().getStatus('/api/taken-name', { name: 'Sam' })).toBe(403);
});

describe('cookies', () => {
  it('are renewed by a visit', async () => {
    const sam = await (await install({ token: 'the-access-token' })).join('Sam');
    expect(listSetCookies(await sam.request('/api/start'))).toEqual([
      'quorum_person 34560000',
      'quorum_gate 34560000',
    ]);
  });

  it.each([
    ['this version', (name: string) => name],
    ['versions 5.0 and 6.0', (name: string) => name.replace(/_[0-9a-f]+$/, '')],
  ])('of %s survive another installation on the same host', async (_version, rename) => {
    const [first, second] = [
      await install({ token: 'first-token' }),
      await install({ token: 'second-token' }),
    ];
    const sam = await first.join('Sam');
    let { url } = second.web;
    const browser = new Visitor(() => url);
    for (const [name, value] of sam.cookies) browser.cookies.set(rename(name), value);
    expect(await browser.getStatus('/')).toBe(401);
    await browser.request('/?token=second-token');
    const other = await browser.read('/api/join', { name: 'Sam' });
    expect(other.id).not.toBe(sam.id);
    ({ url } = first.web);
    expect(await browser.getMe()).toEqual({ id: sam.id, name: 'Sam' });
    ({ url } = second.web);
    expect(await browser.getMe()).toEqual(other);
  });
});

describe('an erased member', () => {
  it('is signed out, and an open tab can’t store their name again [DATA-13]', async () => {
    const { group, join, visit } = await install();
    const sam = await join('Sam');
    await eraseData(group.join('Sam', { id: sam.id }));
    expect(await sam.call('settings/draft', { name: 'design/a' })).toEqual({
      error: expect.stringContaining('erased'),
    });
    expect(
      await sam.getStatus('/api/event', { kind: 'write', id: randomUUID(), channel: 'general', text: 'hi' }),
    ).toBe(403);
    expect(await visit().read('/api/account-change', { id: sam.id })).toEqual({ isErased: true });
    expect(await sam.getMe()).toBeNull();
    expect([...sam.cookies]).toEqual([]);
    expect(await group.store.webChat.listMembers()).toEqual([]);
    expect(await group.store.learners.find(toWebAccount(sam.id))).toBeUndefined();
  });

  it('is not inferred from a missing row, as after the restore of an older backup', async () => {
    const { group, join } = await install();
    const sam = await join('Sam');
    await group.store.webChat.deleteUserData(sam.id);
    expect(await sam.read('/api/account-change', { id: sam.id })).toEqual({});
    expect(await sam.getMe()).toEqual({ id: sam.id, name: 'Sam' });
  });
});

describe.each(['SQLite', 'Postgres'])('browsers on %s', { tags: 'slow' }, (engine) => {
  it.for(['now', 'before the upgrade'])('are one member if they were linked %s', async (when, { skip }) => {
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
    const { url } = await createEmptyDatabase(engine);
    const store = await openStore(url);
    const { web, join } = await install({}, { store, messenger: () => web });
    const [first, second] = [await join('Sam'), await join('Sam')];
    const rounds: number[] = [];
    for (const browser of [first, second]) {
      const story = { title: 'The firewall rule', text: 'Brazil couldn’t pay.', principles: ['Ownership'] };
      const { id } = await browser.call('mock/write-story', story);
      rounds.push(Number(/\d+/.exec((await browser.call('mock/practice-story', { id })).roomId)));
      if (browser === first) await first.runCommand('/help');
    }
    const file = /images\/[^"]+/.exec(await second.runCommand('/privacy export'))![0];
    await store.webChat.setAdministrator(second.id, true);

    // Version 6.0 linked the learners and left both members, which it has to miss here.
    if (when !== 'now') await query(url, `update web_members set id = 'aside' where id = '${second.id}'`);
    await second.call(
      'settings/link',
      await second.call('settings/preview-link', await first.call('settings/create-link-code')),
    );
    if (when !== 'now') {
      const migration = readFileSync(
        `migrations/${engine.toLowerCase()}/0009_linked-web-members.sql`,
        'utf8',
      );
      await query(
        url,
        `update web_members set id = '${second.id}' where id = 'aside'`,
        ...migration.split('--> statement-breakpoint'),
      );
    }

    expect(await store.webChat.listMembers()).toEqual([{ id: first.id, name: 'Sam', isAdministrator: true }]);
    expect(await first.read('/api/account-change', { id: second.id })).toEqual({ mergedInto: first.id });
    for (const browser of [second, first]) {
      expect(await browser.getStatus(`/${file}`)).toBe(200);
      for (const roundId of rounds) {
        const { venue } = await browser.call('mock/behavioral-room', { roundId });
        const { messages } = await browser.read(`/api/history?${new URLSearchParams(venue)}`);
        expect(messages.length).toBeGreaterThan(1);
      }
      expect(await browser.getMe()).toEqual({ id: first.id, name: 'Sam' });
    }
    const { venue } = await first.call('mock/behavioral-room', { roundId: rounds[1] });
    await first.request('/api/event', {
      kind: 'write',
      id: randomUUID(),
      ...venue,
      text: 'I read the raw logs.',
    });
    await vi.waitFor(
      async () => expect(JSON.stringify(await store.behavioralRounds.get(rounds[1]!))).toContain('raw logs'),
      20_000,
    );
    const reminder = await web.sendDirect(
      { ...toWebAccount(second.id), name: 'Sam' },
      reply(text('Time to study')),
    );
    expect(reminder?.channelRef.channel).toBe(`@${first.id}`);
  });
});
