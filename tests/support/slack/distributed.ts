import { SLACK_EVENTS_PATH, startSlackAdapter } from '../../../adapters/slack/index.ts';
import type { MultiWorkspaceConfig } from '../../../adapters/slack/installed.ts';
import type { Bot, Inbox } from '../../../src/chat/adapter.ts';
import type { SlackInstallationStore } from '../../../src/chat/installations.ts';
import { silentLog } from '../runner/log.ts';
import { createSlackTestUser, MAIN_SLACK_CHANNEL_ID } from './driver.ts';
import { authorizeInBrowser, CLIENT_ID, CLIENT_SECRET, followOAuthRedirect } from './oauth.ts';
import { FakeSlackServer, SIGNING_SECRET } from './server.ts';
import { manifestScopes, serveAdapterOverHttp } from './start.ts';
import type { FakeSlackWorkspace } from './workspace.ts';

export const SECRET_KEY = 'a key of more than thirty-two characters';
export const PUBLIC_URL = 'https://quorum.example.org';

/**
 * Starts a Slack app that workspaces can install. Its two adapters share only a store and receive deliveries
 * in turn.
 */
export async function startDistributedSlackApp(bot: Bot, installations: SlackInstallationStore) {
  const server = await FakeSlackServer.start(manifestScopes);
  server.oauth.redirectUrls = [`${PUBLIC_URL}/slack/oauth_redirect`];
  const app = {
    clientId: CLIENT_ID,
    clientSecret: CLIENT_SECRET,
    secretKey: SECRET_KEY,
    publicUrl: PUBLIC_URL,
  };
  const cleanups: (() => Promise<void>)[] = [];
  const start = async (settings: Partial<MultiWorkspaceConfig> = {}, inbox?: Inbox) => {
    const adapter = await startSlackAdapter({
      bot,
      inbox,
      log: silentLog,
      signingSecret: SIGNING_SECRET,
      apiUrl: server.apiUrl,
      multiWorkspace: { ...app, installations, ...settings },
    });
    const { url, close } = await serveAdapterOverHttp(adapter);
    cleanups.push(adapter.close, close);
    return { adapter, url };
  };
  const [one, two] = [await start(), await start()];
  server.endpoints = [one.url + SLACK_EVENTS_PATH, two.url + SLACK_EVENTS_PATH];
  /** Installs the app, starting the OAuth flow on one adapter and finishing it on the other. */
  const install = async (world: FakeSlackWorkspace, choices = {}) =>
    followOAuthRedirect(two.url, await authorizeInBrowser(one.url, { team: world.team.id, ...choices }));
  return {
    server,
    one,
    two,
    start,
    install,
    async installed(name: string, enterprise?: string) {
      const world = server.oauth.workspace(name, enterprise);
      await install(world);
      return world;
    },
    person: (world: FakeSlackWorkspace, name: string) =>
      createSlackTestUser(server, world.user(name), MAIN_SLACK_CHANNEL_ID, world),
    async close() {
      for (const close of cleanups) await close();
      await server.close();
    },
  };
}

export const getMainSlackChannel = ({ team }: FakeSlackWorkspace) =>
  ({ platform: 'slack', workspaceId: team.id, channel: MAIN_SLACK_CHANNEL_ID }) as const;
