import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createTokenKeyring } from '../../../../adapters/slack/tokens.ts';
import type { Store } from '../../../../src/app/store/index.ts';
import { openStore } from '../../../../src/app/store/index.ts';
import { createNonDurableInbox } from '../../../../src/chat/inbox.ts';
import { buttons, reply, text } from '../../../../src/chat/index.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { containsText } from '../../../support/runner/wait.ts';
import {
  getMainSlackChannel,
  PUBLIC_URL,
  SECRET_KEY,
  startDistributedSlackApp,
} from '../../../support/slack/distributed.ts';
import { MAIN_SLACK_CHANNEL_ID } from '../../../support/slack/driver.ts';
import { authorizeInBrowser, followOAuthRedirect } from '../../../support/slack/oauth.ts';
import { buildMentionEvent } from '../../../support/slack/payloads.ts';
import { createImageBlock, createScriptedSlackBot } from '../../../support/slack/scripted-bot.ts';
import type { FakeSlackWorkspace } from '../../../support/slack/workspace.ts';

let store: Store;
let site: Awaited<ReturnType<typeof startDistributedSlackApp>>;
let bot: ReturnType<typeof createScriptedSlackBot>;
/** The last status that the adapter reported to the bot for each workspace. */
let workspaceStatus: Map<string, string>;
let whileRemoving: () => Promise<unknown>;

beforeEach(async () => {
  store = await openStore('file::memory:');
  workspaceStatus = new Map();
  whileRemoving = async () => {};
  bot = createScriptedSlackBot({
    hi: ({ user }) => reply(text(`hello ${user.name}`), buttons({ action: 'form:open', label: 'Form' })),
    run: reply(createImageBlock('a run'), text('it ran')),
    'form:sent': reply(text('handed in')),
  });
  const spaces: typeof bot.workspaces = {
    onAdded: async ({ workspaceId }) => void workspaceStatus.set(workspaceId, 'added'),
    onRemoved: ({ workspaceId }) =>
      whileRemoving().then(() => void workspaceStatus.set(workspaceId, 'removed')),
    isNew: async () => false,
    greet: async () => {},
    reconcile: async () => {},
  };
  site = await startDistributedSlackApp({ ...bot, workspaces: spaces }, store.installations);
});
afterEach(async () => {
  await site.close();
  await store.close();
});

const loadInstallation = (world: FakeSlackWorkspace) => store.installations.get(world.team.id);
const postTo = (world: FakeSlackWorkspace, { adapter } = site.one) =>
  adapter.post(getMainSlackChannel(world), reply(text('a post')));
const postFromBothProcesses = (world: FakeSlackWorkspace) =>
  Promise.all([postTo(world), postTo(world, site.two)]);
const deliver = async (events: readonly Record<string, unknown>[]) => {
  for (const event of events) await site.server.deliver('events_api', event);
};
const requestGreeting = async (world: FakeSlackWorkspace, name: string) => {
  const person = site.person(world, name);
  await person.command('/hi');
  return (
    await person.waitForMessages(
      (seen) => containsText(`hello ${name}`)(seen) || containsText('install')(seen),
    )
  ).at(-1)?.text;
};

describe('Slack OAuth installation', () => {
  it('can start in one process and finish in another, and stores neither the plaintext token nor the installer [DATA-4]', {
    tags: 'slow',
  }, async () => {
    const world = site.server.oauth.workspace('R&D <b>');
    expect(await requestGreeting(world, 'Ana')).toContain(`${PUBLIC_URL}/slack/install`);
    expect(await site.install(world)).toMatch(/^200 .*installed in R&amp;D &lt;b&gt;/s);
    expect(await requestGreeting(world, 'Ben')).toBe('hello Ben');
    expect(JSON.stringify(await loadInstallation(world))).not.toMatch(
      new RegExp(`xoxb|${world.user('Installer').id}`),
    );
  });

  it('accepts a state only from the browser it was issued to, and a code only once [NET-4]', async () => {
    const { url } = site.one;
    const [mine, theirs] = [await authorizeInBrowser(url, {}), await authorizeInBrowser(url, {})];
    const foreign = await authorizeInBrowser((await site.start({ secretKey: 'another key' })).url, {});
    for (const bad of [{ ...mine, cookie: '' }, { ...mine, cookie: theirs.cookie }, foreign])
      expect(await followOAuthRedirect(url, bad)).toMatch(/^400 .*has expired/s);
    expect(site.server.calls).toEqual([]);
    expect(await followOAuthRedirect(url, mine)).toMatch(/^200/);
    expect(await followOAuthRedirect(url, mine)).toMatch(/^400 .*has expired/s);
  });

  it('explains a failed installation and stores nothing', async () => {
    const world = site.server.oauth.workspace('A', 'E0GRID');
    expect(await site.install(world, { decision: 'cancel' })).toMatch(/^200 .*Nothing was installed/s);
    expect(await site.install(world, { decision: 'organisation' })).toMatch(/^400 .*choose one workspace/s);
    site.server.failNext('oauth.v2.access', { status: 500, done: true });
    expect(await site.install(world)).toMatch(/^503 .*try again/s);
    const { url } = await site.start({ clientSecret: 'wrong' });
    expect(await followOAuthRedirect(url, await authorizeInBrowser(url, {}))).toMatch(
      /^500 .*SLACK_CLIENT_SECRET/s,
    );
    site.server.oauth.rotation = true;
    expect(await site.install(world)).toMatch(/^500 .*token rotation/s);
    expect((await store.installations.countByKeyId()).size).toBe(0);
  });

  it('names missing scopes and picks them up in every process after reinstallation', async () => {
    const world = site.server.oauth.workspace('A');
    expect(await site.install(world, { scope: 'commands' })).toMatch(/were not granted.*chat:write/s);
    expect(await site.one.adapter.checkCanPost(getMainSlackChannel(world))).toContain('chat:write');
    expect(await site.install(world)).not.toContain('were not granted');
    expect(await site.one.adapter.checkCanPost(getMainSlackChannel(world))).toBeUndefined();
  });
});

describe('uninstalling the Slack app', () => {
  it.each(['01', '10', '0', '1'])(
    'removes the installation on events %s and keeps a newer one when they are redelivered',
    { tags: 'slow' },
    async (order) => {
      const [world, other] = [await site.installed('A'), await site.installed('B')];
      await postFromBothProcesses(world);
      const uninstallEvents = site.server.oauth.uninstall(world);
      const events = [...order].map((i) => uninstallEvents[Number(i)]!);
      await deliver([...events, ...events]);
      expect([await loadInstallation(world), workspaceStatus.get(world.team.id)]).toEqual([
        undefined,
        'removed',
      ]);
      for (const process of [site.one, site.two])
        await expect(postTo(world, process)).rejects.toThrow("isn't installed");
      await site.install(world);
      await deliver(uninstallEvents);
      expect(workspaceStatus.get(world.team.id)).toBe('added');
      await Promise.all([postFromBothProcesses(world), postFromBothProcesses(other)]);
    },
  );

  it('keeps an installation that is made while the removal is in progress', async () => {
    const world = await site.installed('A');
    await postFromBothProcesses(world);
    whileRemoving = () => site.install(world);
    await deliver(site.server.oauth.uninstall(world));
    expect(workspaceStatus.get(world.team.id)).toBe('added');
    await postFromBothProcesses(world);
  });

  it('makes Slack redeliver an event that could not be processed', async () => {
    const world = await site.installed('A');
    site.server.failNext('auth.test', { status: 500, done: false });
    await deliver(site.server.oauth.uninstall(world).slice(1));
    expect(await loadInstallation(world)).toBeUndefined();
  });

  it('detects removal through a failed call or the periodic check, but not from invalid_auth alone', async () => {
    const [busy, silent, unauthorized] = [
      await site.installed('A'),
      await site.installed('B'),
      await site.installed('C'),
    ];
    for (const [world, error] of [
      [unauthorized, 'invalid_auth'],
      [busy, 'token_revoked'],
    ] as const) {
      site.server.failNext('chat.postMessage', { status: 200, error });
      await expect(postTo(world)).rejects.toThrow(error);
    }
    site.server.oauth.uninstall(silent);
    await site.start({ checkIntervalMs: 20 });
    await expect.poll(() => workspaceStatus.get(silent.team.id)).toBe('removed');
    expect([...workspaceStatus.values()]).toEqual(['removed', 'removed', 'added']);
  });
});

describe('encrypted Slack tokens', () => {
  it("cannot be decrypted when copied to another workspace's row [DATA-4]", async () => {
    const [a, b] = [await site.installed('A'), await site.installed('B')];
    await store.installations.put({ ...(await loadInstallation(a))!, workspaceId: b.team.id });
    await expect(postTo(b)).rejects.toThrow('reinstalled');
    expect(a.messages).toEqual([]);
  });

  it('prevent startup with the wrong key and can be rotated while other processes run', {
    tags: 'slow',
  }, async () => {
    const world = await site.installed('A');
    const [row, keys] = [(await loadInstallation(world))!, createTokenKeyring(SECRET_KEY)];
    for (let i = 0; i < 250; i++)
      await store.installations.put({ ...row, workspaceId: `T${i}`, ...keys.encrypt(`T${i}`, 'xoxb-1') });
    await expect(site.start({ secretKey: 'new' })).rejects.toThrow(
      /^SECRET_KEY .* 251 .*SECRET_KEY_FALLBACK/,
    );
    const running = await site.start({ fallbackKey: 'new' });
    await site.start({ secretKey: 'new', fallbackKey: SECRET_KEY });
    await postTo(world, running);
    await postTo(world, await site.start({ secretKey: 'new' }));
  });

  it('are replaced by reinstalling when the key is lost', async () => {
    const world = await site.installed('A');
    const restarted = await site.start({ secretKey: 'new', fallbackKey: 'lost' });
    await expect(postTo(world, restarted)).rejects.toThrow('reinstalled');
    await followOAuthRedirect(
      restarted.url,
      await authorizeInBrowser(restarted.url, { team: world.team.id }),
    );
    await postTo(world, restarted);
  });

  it('keep working from the cache during a database outage', async () => {
    const world = await site.installed('A');
    await postTo(world);
    store.installations.get = () => Promise.reject(new Error('away'));
    await postTo(world);
    await expect(postTo(world, site.two)).rejects.toThrow('away');
  });
});

describe('multiple Slack workspaces', () => {
  it('share neither uploaded images nor cached user profiles [DATA-3]', { tags: 'slow' }, async () => {
    site.server.endpoint = site.server.endpoints[0];
    const [a, b] = [await site.installed('A', 'E0GRID'), await site.installed('B', 'E0GRID')];
    const admin = a.user('Admin');
    b.users.set(admin.id, { ...admin, name: 'Plain', admin: false });
    b.channels.get(MAIN_SLACK_CHANNEL_ID)!.members.add(admin.id);
    const people = [site.person(a, 'Admin'), site.person(b, 'Plain')];
    for (const person of people) await person.command('/run');
    for (const person of people)
      expect((await person.waitForMessages(containsText('it ran')))[0]?.images).toHaveLength(1);
    expect(
      Object.fromEntries(bot.received.map(({ user }) => [user.workspaceId, [user.name, user.isManager]])),
    ).toEqual({
      [a.team.id]: ['Admin', true],
      [b.team.id]: ['Plain', false],
    });
    expect(site.server.calls.filter(({ error }) => error)).toEqual([]);
  });

  it("are not delayed by another workspace's rate limit", { tags: 'slow' }, async () => {
    const [slow, quick] = [await site.installed('A'), await site.installed('B')];
    let throttledCalls = 0;
    site.server.chooseFault = (_, world) =>
      world === slow && quick.messages.length === 0 && ++throttledCalls
        ? { status: 429, retryAfter: 1 }
        : undefined;
    const waiting = postTo(slow);
    await expect.poll(() => throttledCalls).toBeGreaterThan(1);
    await Promise.all([postTo(quick), waiting]);
  });

  it("answer external users of a shared channel with the host's token and grant external admins no rights [AUTH-8]", async () => {
    const [host, other] = [await site.installed('A'), await site.installed('B')];
    host.user('Admin').team = other.team;
    const visitor = site.person(host, 'Admin');
    await visitor.mention('hi');
    await visitor.press((await visitor.waitForMessages(containsText('hello')))[0]!, 'Form');
    await visitor.getOpenForm();
    await visitor.submit({ short: 'x', many: 'v1' });
    expect(await visitor.waitForMessages(containsText('handed in'))).toHaveLength(2);
    // The host's bot is mentioned, but Slack addresses the event to the other workspace's bot.
    const messageFields = {
      channel: MAIN_SLACK_CHANNEL_ID,
      byBot: false,
      text: `<@${host.bot.user}> hi`,
      blocks: [],
    };
    const message = host.add({ ...messageFields, user: host.user('Ana').id });
    await deliver([buildMentionEvent(message, { team: other.team, bot: other.bot, from: host.team })]);
    await visitor.waitForMessages(containsText('hello Ana'));
    expect(bot.received.map(({ user }) => [user.workspaceId, user.isManager])).toEqual(
      Array(3).fill([host.team.id, false]),
    );
    expect(other.messages).toEqual([]);
    // Here nothing in the event identifies the bot that was mentioned.
    const ambiguousMessage = host.add({ ...messageFields, text: '<@U0THIRD> hi', user: visitor.user.id });
    await deliver([
      buildMentionEvent(ambiguousMessage, { team: host.team, bot: host.bot, from: other.team }),
    ]);
    expect((await visitor.waitForMessages(containsText('which one is yours'))).at(-1)?.private).toBe(true);
  });

  it('recover an orphaned event with the single history call per minute that an unlisted app gets', async () => {
    const world = await site.installed('A');
    const { id, name } = world.user('Ana');
    for (let i = 0; i < 40; i++) {
      const old = world.add({
        channel: MAIN_SLACK_CHANNEL_ID,
        user: id,
        byBot: false,
        text: 'an hour ago',
        blocks: [],
      });
      Object.assign(old, { ts: String(Number(old.ts) - 3600) });
    }
    const channelRef = getMainSlackChannel(world);
    const incoming = {
      kind: 'message',
      id: 'left',
      text: 'hi',
      crashedAttemptCount: 1,
      channelRef,
      user: { ...channelRef, id, name },
    } as const;
    const { adapter } = await site.start(
      {},
      {
        ...createNonDurableInbox(silentLog),
        resume: (_, answer) => answer({ event: incoming, replyContext: {}, at: Date.now() }),
      },
    );
    await adapter.resume();
    expect(world.messages.at(-1)?.text).toBe('hello Ana');
    expect(site.server.calls.filter(({ method }) => method === 'conversations.history')).toHaveLength(1);
  });
});
