import { request } from 'node:http';
import { HOUR_MS } from '@quorum/util';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createMcpHttpAdapter } from '../../../../adapters/mcp/http.ts';
import { MCP_LIMITS } from '../../../../adapters/mcp/limits.ts';
import { MAX_ENDPOINT_BODY_BYTES, USER_EVENT_RATE_LIMIT } from '../../../../adapters/web/limits.ts';
import type { Bot, Messenger } from '../../../../src/chat/adapter.ts';
import { type AssistantTokens, toAssistantUser } from '../../../../src/chat/assistant-tokens.ts';
import { createNonDurableInbox } from '../../../../src/chat/inbox.ts';
import { reply, text } from '../../../../src/chat/index.ts';
import { createAssistantTokens } from '../../../../src/features/account/index.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { eraseData, linkAccounts } from '../../../support/group/steps.ts';
import { createEchoBot } from '../../../support/platforms/echo.ts';
import {
  connectAssistant,
  createHttpTransport,
  getResultMessages,
  getResultText,
  MCP_REVISIONS,
} from '../../../support/platforms/mcp-client.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';
import { WebUser } from '../../../support/web/web-user.ts';

const TOKEN_PATTERN = /quorum-[0-9a-f]{64}/;
const LIST_TOOLS = { jsonrpc: '2.0', id: 1, method: 'tools/list' };

let group: TestGroup;
let tokens: AssistantTokens;
let url: string;
let messenger: Messenger;
let ana: Member;
let ben: Member;

async function startServer({
  bot = group.bot,
  token,
  timeoutMs,
}: {
  bot?: Bot;
  token?: string;
  timeoutMs?: number;
} = {}) {
  const mcp = createMcpHttpAdapter({
    bot,
    log: silentLog,
    inbox: createNonDurableInbox(silentLog),
    version: '1',
    timeoutMs,
  });
  const web = await startTestWebApp({
    bot,
    token,
    assistants: { tokens, serve: mcp.serve },
    store: group.store.webChat,
    now: () => group.now,
  });
  onTestFinished(web.close);
  url = web.url;
  messenger = mcp.messenger;
}

beforeEach(async () => {
  group = await openSampleGroup({
    localUrl: 'http://localhost',
    publicUrl: 'https://quorum.test/',
    platform: 'discord',
  });
  tokens = group.services.assistantTokens!;
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await startServer();
});

async function createToken(user = ana): Promise<string> {
  await user.run('/settings assistant');
  return TOKEN_PATTERN.exec(await user.press(user.buttons[0]!.label))![0];
}

async function connect(token: string, revision?: (typeof MCP_REVISIONS)[number]) {
  const assistant = await connectAssistant(createHttpTransport(url, token), revision);
  onTestFinished(() => assistant.client.close());
  return assistant;
}

/** Returns the response's status. Unlike `fetch`, this can forge the Host header. */
const post = (token?: string, extraHeaders: object = {}, body: unknown = LIST_TOOLS, path = '/mcp') =>
  new Promise((resolve, reject) => {
    const headers = {
      accept: 'application/json, text/event-stream',
      'content-type': 'application/json',
      ...(token && { authorization: `Bearer ${token}` }),
      ...extraHeaders,
    };
    request(url + path, { method: 'POST', headers, agent: false }, (response) =>
      resolve(response.resume().statusCode),
    )
      .on('error', reject)
      .end(JSON.stringify(body));
  });

describe.each(MCP_REVISIONS)('an assistant on revision %s', (revision) => {
  it('shares its member’s learner, and gets nothing of another member’s [TOKEN-2]', async () => {
    await ana.run('/settings timezone=Europe/Lisbon');
    const token = await createToken();
    const [mine, theirs] = [await connect(token, revision), await connect(await createToken(ben), revision)];
    const shown = await mine.call('command', { line: '/settings' });
    expect(getResultText(shown)).toContain('Europe/Lisbon');
    await messenger.sendDirect(
      toAssistantUser((await tokens.authenticateOrRevoke(token))!),
      reply(text('For Ana')),
    );
    const stolen = getResultText(await theirs.follow(getResultMessages(shown), 'Hide from leaderboards'));
    expect(stolen).toContain('not offered');
    expect(stolen + (await theirs.run('/settings'))).not.toMatch(/Lisbon|For Ana/);
    expect(getResultText(await mine.follow(getResultMessages(shown), 'Hide from leaderboards'))).toContain(
      'For Ana',
    );
    await mine.run('/settings timezone=Asia/Tokyo');
    expect(await ana.loadLearner()).toMatchObject({ timezone: 'Asia/Tokyo', hidden: false, name: 'Ana' });
    expect((await ben.loadLearner()).timezone).toBeUndefined();
    await ana.press('Revoke token');
    await expect(mine.run('/settings')).rejects.toThrow();
  });

  it('keeps slow work running after its request has ended', async () => {
    const bot = createEchoBot();
    await startServer({ bot, timeoutMs: 50 });
    const { call } = await connect(await createToken(), revision);
    await call('echo', { words: 'for-long' });
    expect(getResultText(await call('wait'))).not.toContain('stopped');
    await expect.poll(() => bot.received.map(({ kind }) => kind)).toEqual(['command']);
  });
});

describe('an assistant’s token', () => {
  it('is shown privately with its setup, and is neither stored nor exported [TOKEN-1]', async () => {
    const token = await createToken();
    expect(ana.reply?.private).toBe(true);
    expect(ana.buttons.map(({ label }) => label)).toEqual(['Revoke token']);
    expect(ana.replyText).toContain(`https://quorum.test/mcp --header "Authorization: Bearer ${token}"`);
    const row = await group.store.assistantTokens.findByLearner(await ana.getLearnerId());
    await ana.run('/privacy export');
    expect(JSON.parse(ana.readFile('.json')).tables.assistantTokens).toMatchObject([
      { createdAt: group.now },
    ]);
    expect(ana.readFile('.json') + JSON.stringify(row)).not.toContain(token.slice(-64));
    expect(ana.readFile('.json')).not.toContain(row!.tokenHash);
    expect(await post(row!.tokenHash)).toBe(401);
    expect(await group.join('Cy', {}, { platform: 'page' }).forgePress('settings:token')).not.toMatch(
      TOKEN_PATTERN,
    );
  });

  it.each<[string, () => Promise<unknown>]>([
    ['revokes it', () => ana.press('Revoke token')],
    ['revokes it in the web app', () => ana.callEndpoint('settings/revoke-token')],
    ['replaces it', () => createToken()],
    ['erases their data', () => eraseData(ana)],
    ['links another account', () => linkAccounts(ben, ana)],
    ['removes the bot', () => group.bot.workspaces!.onRemoved({ platform: 'discord', workspaceId: 'T1' })],
    [
      'leaves the workspace',
      async () => {
        group.chat.getChannelAccess = async () => 'departed';
        group.now += HOUR_MS;
      },
    ],
  ])('stops working when its member %s', async (_, end) => {
    const token = await createToken();
    expect(await post(token)).toBe(200);
    await end();
    expect(await post(token)).toBe(401);
  });

  it('stops working when the access token changes', async () => {
    const rotated = createAssistantTokens({ url, accessToken: 'new' }, group.services);
    expect(await rotated.authenticateOrRevoke(await createToken())).toBeUndefined();
  });

  it('can’t change what others see of its member [TOKEN-3]', async () => {
    await ana.run('/settings public=off');
    const token = await createToken();
    const { run, call, follow } = await connect(token);
    const shown = getResultMessages(await call('command', { line: '/settings' }));
    const forger = group.join((await tokens.authenticateOrRevoke(token))!.id, {}, { platform: 'mcp' });
    for (const answer of [
      await run('/settings public=on'),
      await run('/settings set timezone=Asia/Tokyo public=true'),
      getResultText(await call('say', { text: 'settings public=on' })),
      getResultText(await follow(shown, 'Show on leaderboards')),
      await forger.forgePress('reply:share:1'),
    ])
      expect(answer).toContain('An assistant can’t do this');
    const { hidden, timezone } = await ana.loadLearner();
    expect([hidden, timezone]).toEqual([true, undefined]);
  });

  it('can’t create credentials, link accounts, export, erase or administer [TOKEN-3]', async () => {
    const admin = await WebUser.join(url, 'Dee');
    await group.store.webChat.setAdministrator(admin.session.id, true);
    const { token } = (await admin.call('settings/create-token', {})) as { token: string };
    const { run } = await connect(token);
    for (const line of ['/settings link', '/settings link 7KQ2-M9XA', '/privacy export', '/privacy erase'])
      expect(await run(line)).toContain('An assistant can’t do this');
    expect(await run('/settings assistant')).not.toContain('settings:token');
    expect(await run('/assess start')).toContain('counts toward a certificate');
    expect(await run('/assess design')).toContain('counts toward a certificate');
    expect(await run('/assess flags')).toContain('only for administrators');
    const { id } = (await tokens.authenticateOrRevoke(token))!;
    const assistant = group.join(id, {}, { platform: 'mcp' });
    await expect(assistant.callEndpoint('assess/issue-certificate', { name: 'Eve' })).rejects.toThrow(
      'in the web app',
    );
    for (const user of [assistant, group.join('guest-0123456789abcdef', {}, { platform: 'page' })]) {
      expect(await user.forgePress('settings:token')).not.toMatch(TOKEN_PATTERN);
      await expect(user.callEndpoint('settings/create-token', {})).rejects.toThrow('instead');
    }
  });
});

describe('the MCP endpoint', () => {
  it('accepts only a member’s token, which opens nothing else [TOKEN-1]', async () => {
    const { session } = await WebUser.join(url, 'Dee');
    expect(await post(undefined, { cookie: session.cookie })).toBe(401);
    await startServer({ token: 'the-access-token' });
    for (const wrong of [undefined, 'the-access-token', `quorum-${'0'.repeat(64)}`])
      expect(await post(wrong)).toBe(401);
    expect(await post(await createToken(), {}, { name: 'Eve' }, '/api/join')).toBe(403);
  });

  it('refuses other sites, and other hosts unless the app is shared [TOKEN-4]', async () => {
    const token = await createToken();
    const tryAll = () =>
      Promise.all(
        [{ origin: 'https://evil.test' }, { host: 'quorum.test' }, { 'x-forwarded-for': '192.0.2.1' }].map(
          (headers) => post(token, headers),
        ),
      );
    expect(await tryAll()).toEqual([403, 403, 403]);
    await startServer({ token: 'the-access-token' });
    expect(await tryAll()).toEqual([403, 200, 200]);
  });

  it('limits the size and rate of each member’s requests [TOKEN-5]', async () => {
    const token = await createToken();
    expect(await post(token, { 'content-length': MAX_ENDPOINT_BODY_BYTES + 1 })).toBe(413);
    expect(await post(token, {}, [LIST_TOOLS, LIST_TOOLS])).toBe(400);
    const wait = { ...LIST_TOOLS, method: 'tools/call', params: { name: 'wait', arguments: {} } };
    for (let i = 0; i < USER_EVENT_RATE_LIMIT.count; i++) expect(await post(token, {}, wait)).toBe(200);
    expect(await post(token, {}, wait)).toBe(429);
    expect(await post(await createToken(ben), {}, wait)).toBe(200);
  });

  it('limits queued calls, and drops them when the token is revoked [TOKEN-3]', async () => {
    let handledCount = 0;
    let finish = () => {};
    const handle = () =>
      new Promise<undefined>((resolve) => {
        handledCount++;
        finish = () => resolve(undefined);
      });
    await startServer({ bot: { ...group.bot, handle }, timeoutMs: 1 });
    const token = await createToken();
    const { run } = await connect(token);
    for (let i = 0; i < MCP_LIMITS.unfinishedCalls; i++, group.now += 1000) await run('/settings');
    expect(await run('/settings')).toContain('your earlier requests');
    await ana.press('Revoke token');
    finish();
    expect(await post(token)).toBe(401);
    expect(handledCount).toBe(1);
  });

  it('forgets the least recently used conversation [TOKEN-5]', async () => {
    const token = await createToken();
    const others = Array.from({ length: MCP_LIMITS.conversations }, (_, i) => ({ id: `${i}`, name: '' }));
    for (const member of [(await tokens.authenticateOrRevoke(token))!, ...others])
      await messenger.sendDirect(toAssistantUser(member), reply(text('Undelivered')));
    expect(await (await connect(token)).run('/settings')).not.toContain('Undelivered');
  });
});
