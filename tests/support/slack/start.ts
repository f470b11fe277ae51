import { readFileSync } from 'node:fs';
import { serve } from '@hono/node-server';
import { Hono } from 'hono';
import { parse } from 'yaml';
import { SLACK_EVENTS_PATH, startSlackAdapter } from '../../../adapters/slack/index.ts';
import type { Bot, Inbox, PlatformAdapter } from '../../../src/chat/adapter.ts';
import { silentLog } from '../runner/log.ts';
import { createSlackTestChat, type SlackTestChat } from './driver.ts';
import { APP_TOKEN, BOT_TOKEN, FakeSlackServer, SIGNING_SECRET } from './server.ts';

/** The app's manifest. Tests grant the adapter exactly the scopes that it requests. */

export const slackManifest = parse(
  readFileSync(new URL('../../../adapters/slack/manifest.yaml', import.meta.url), 'utf8'),
);
export const manifestScopes: readonly string[] = slackManifest.oauth_config.scopes.bot;

export async function startSlackOverSocket(
  bot: Bot,
  log = silentLog,
  granted = manifestScopes,
  inbox?: Inbox,
): Promise<SlackTestChat> {
  const server = await FakeSlackServer.start(granted);
  const adapter = await startSlackAdapter({
    bot,
    log,
    botToken: BOT_TOKEN,
    inbox,
    appToken: APP_TOKEN,
    apiUrl: server.apiUrl,
    secondSocketDelayMs: 0,
    fileTimeoutMs: 500,
  });
  return createSlackTestChat(server, adapter, async () => {});
}

export async function startSlackOverHttp(bot: Bot, log = silentLog): Promise<SlackTestChat> {
  const server = await FakeSlackServer.start(manifestScopes);
  const adapter = await startSlackAdapter({
    bot,
    log,
    botToken: BOT_TOKEN,
    signingSecret: SIGNING_SECRET,
    apiUrl: server.apiUrl,
  });
  const { url, close } = await serveAdapterOverHttp(adapter);
  server.endpoint = url + SLACK_EVENTS_PATH;
  return createSlackTestChat(server, adapter, close);
}

/** Mounts the adapter on a Hono server, as the web app does. */
export async function serveAdapterOverHttp(adapter: PlatformAdapter) {
  const app = new Hono();
  app.use(async (c, next) => (await adapter.handle?.(c.req.raw)) ?? next());
  let close = async () => {};
  const port = await new Promise<number>((done) => {
    const http = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' }, (address) => done(address.port));
    close = () => new Promise((closed) => http.close(() => closed()));
  });
  return { url: `http://127.0.0.1:${port}`, close };
}
