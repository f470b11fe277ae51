import { MINUTE_MS } from '@quorum/util';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import { createAppCore } from '../../../src/app/create-core.ts';
import type { Messenger } from '../../../src/chat/adapter.ts';
import { reply, text } from '../../../src/chat/index.ts';
import { readConfig } from '../../../src/lib/config.ts';
import { restrictMessenger } from '../../../src/pipeline/allowlist.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { getMainDiscordChannel } from '../../support/discord/scripted-bot.ts';
import { silentLog as log } from '../../support/runner/log.ts';
import { containsText, waitFor } from '../../support/runner/wait.ts';
import { getMainSlackChannel, startDistributedSlackApp } from '../../support/slack/distributed.ts';

const allowedWorkspaces: string[] = [];
let messenger: Messenger;
let now = Date.now();
const { bot, services } = await createAppCore('file::memory:', log, {
  allowedWorkspaces,
  now: () => now,
  messenger: () => messenger,
  publicUrl: 'https://quorum.example',
  accessToken: 'a long access token',
});
const { store, allowlist, guestSessions } = services;
afterAll(() => Promise.all([services.workers.close(), store.close()]));

const allowOnly = (...ids: string[]) => allowedWorkspaces.splice(0, Infinity, ...ids);
const REFUSAL = { private: true, text: expect.stringContaining('bot is private'), buttons: [] };

it('serves the members of a named Discord server anywhere, and nobody once it is no longer named', {
  tags: 'slow',
}, async () => {
  const server = await startFakeDiscord();
  onTestFinished(server.close);
  const elsewhere = server.world.guild('Elsewhere', false);
  const ana = server.person('Ana');
  server.world.join('Ana', elsewhere);
  const at = server.world.channel('lobby', elsewhere);
  allowOnly('123456789012345678', 'T0123');
  const adapter = await startDiscordAdapter({ bot, log, token: server.token, apiUrl: server.apiUrl });
  onTestFinished(adapter.close);
  messenger = restrictMessenger(adapter, allowlist);

  const channelRef = getMainDiscordChannel(server);
  const { id } = [...server.world.users.values()].find(({ username }) => /^ana/i.test(username))!;
  const user = { ...channelRef, id, name: 'Ana' };
  /** On a busy machine, a lookup can take longer than a request waits for it. */
  const waitForLookup = (isExcluded: boolean) =>
    waitFor(
      'a lookup',
      async () =>
        (await allowlist!.isExcluded(id, { ...user, workspaceId: at.id, isDirect: true })) === isExcluded,
    );

  await waitForLookup(true);
  await ana.command('/ask quorum');
  await ana.waitForMessages((seen) => seen.length === 1);
  await ana.command('/privacy export', { at });
  await ana.waitForMessages((seen) => seen.length === 2);
  await ana.mention('quorum');
  expect(await ana.waitForMessages((seen) => seen.length === 3)).toMatchObject([REFUSAL, REFUSAL, REFUSAL]);
  expect(await store.learners.exportData(1)).toEqual({});

  allowOnly('123456789012345678', server.guildId);
  now += MINUTE_MS;
  await waitForLookup(false);
  await ana.command('/help', { at });
  await ana.waitForMessages((seen) => seen.some(({ buttons }) => buttons.length > 0));
  const link = await guestSessions!.createLink(1, user, channelRef, '');
  const session = await guestSessions!.redeemLink(link.split('#')[1]!);
  const post = reply(text('A post.'));
  const tryEverything = async () =>
    [
      await guestSessions!.authenticateOrRevoke(session!.sessionToken),
      (await bot.complete({ name: 'simulate', option: 'scenario', partialValue: '', user, channelRef }))[0],
      await messenger.post(channelRef, post).catch(() => undefined),
      await messenger.sendDirect(user, post),
    ].map(Boolean);
  expect(await tryEverything()).toEqual([true, true, true, true]);

  allowOnly('T0123');
  now += 10 * MINUTE_MS;
  expect(await tryEverything()).toEqual([false, false, false, false]);
  await ana.command('/privacy erase');
  const offer = await ana.waitForMessages((seen) => seen.at(-1)!.buttons.length > 0);
  await ana.press(offer.at(-1)!, offer.at(-1)!.buttons.find((label) => /erase/i.test(label))!);
  await expect.poll(() => store.learners.find(user), { timeout: 10_000 }).toBeUndefined();
});

it('refuses another Slack workspace’s installation, and its people in a shared channel', async () => {
  const site = await startDistributedSlackApp(bot, store.installations);
  onTestFinished(site.close);
  messenger = site.one.adapter;
  const [host, other] = [site.server.oauth.workspace('A'), site.server.oauth.workspace('B')];
  allowOnly(host.team.id);
  expect(await site.install(other)).toMatch(/^403 .*is private/s);
  expect(await store.installations.get(other.team.id)).toBeUndefined();
  await site.install(host);
  host.user('Eve').team = other.team;
  const [ana, eve] = [site.person(host, 'Ana'), site.person(host, 'Eve')];
  await eve.mention('help');
  expect(await eve.waitForMessages(containsText('private'))).toMatchObject([REFUSAL]);
  await ana.command('/help');
  await ana.waitForMessages((seen) => seen.some(({ buttons }) => buttons.length > 0));
  const channelRef = getMainSlackChannel(host);
  const getUser = (name: string) => ({ ...channelRef, id: host.user(name).id, name });
  expect(await store.learners.find(getUser('Eve'))).toBeUndefined();

  // While lookups fail, the last answer stands, and someone new is asked to try again.
  messenger = { ...messenger, isMemberOfAny: () => Promise.reject(new Error('down')) };
  now += 10 * MINUTE_MS;
  const findRefusal = (name: string) =>
    allowlist!.findRefusal({ kind: 'press', id: '1', action: 'a', channelRef, user: getUser(name) });
  expect([await findRefusal('Ana'), await findRefusal('Ben')]).toMatchObject([
    undefined,
    { isTemporary: true },
  ]);
});

it.each(['My Server', ',', '123', 'T0123;T0456', 'C0123ABCD'])('rejects the setting %j', (value) => {
  expect(() => readConfig({ ALLOWED_WORKSPACES: value })).toThrow(/^ALLOWED_WORKSPACES must be .*$/);
});
