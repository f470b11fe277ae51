// @module-tag slow

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { BotProcess, findFreePort, WITHOUT_JAVA } from '../../support/processes/process.ts';
import { containsText } from '../../support/runner/wait.ts';
import { PUBLIC_URL, SECRET_KEY } from '../../support/slack/distributed.ts';
import { createSlackTestUser, MAIN_SLACK_CHANNEL_ID } from '../../support/slack/driver.ts';
import {
  authorizeInBrowser,
  CLIENT_ID,
  CLIENT_SECRET,
  followOAuthRedirect,
} from '../../support/slack/oauth.ts';
import { APP_TOKEN, FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';

it('can be installed, uninstalled and reinstalled without logging or storing a plaintext token', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-installed-'));
  const DATABASE_URL = `file:${join(folder, 'q.db')}`;
  const store = await openStore(DATABASE_URL);
  const slack = await FakeSlackServer.start(manifestScopes);
  slack.oauth.redirectUrls = [`${PUBLIC_URL}/slack/oauth_redirect`];
  const quorum = new BotProcess({
    ...WITHOUT_JAVA,
    PORT: String(await findFreePort()),
    DATABASE_URL,
    PUBLIC_URL,
    SECRET_KEY,
    SLACK_CLIENT_ID: CLIENT_ID,
    SLACK_CLIENT_SECRET: CLIENT_SECRET,
    SLACK_APP_TOKEN: APP_TOKEN,
    SLACK_API_URL: slack.apiUrl,
    WEB_TOKEN: 'the page is closed, installing is not',
    LOG_LEVEL: 'debug',
  });
  onTestFinished(async () => {
    await quorum.kill();
    await Promise.all([slack.close(), store.close()]);
    rmSync(folder, { recursive: true });
  });
  await quorum.start();
  const installIn = async (team: string) =>
    followOAuthRedirect(quorum.url, await authorizeInBrowser(quorum.url, { team }));
  const listScheduledWorkspaces = async () =>
    (await store.schedules.listActive()).map(({ channelRef }) => channelRef.workspaceId).sort();

  const [workspaceA, workspaceB] = [slack.oauth.workspace('A'), slack.oauth.workspace('B')];
  for (const world of [workspaceA, workspaceB]) {
    await installIn(world.team.id);
    const admin = createSlackTestUser(slack, world.user('Admin'), MAIN_SLACK_CHANNEL_ID, world);
    await admin.command('/daily post at=09:00 timezone=UTC');
    await admin.waitForMessages(containsText('09:00'));
  }
  for (const event of slack.oauth.uninstall(workspaceA)) await slack.deliver('events_api', event);
  expect(await listScheduledWorkspaces()).toEqual([workspaceB.team.id]);
  await installIn(workspaceA.team.id);
  expect(await listScheduledWorkspaces()).toEqual([workspaceA.team.id, workspaceB.team.id].sort());

  await quorum.kill();
  const files = readdirSync(folder).filter((name) => name.startsWith('q.db'));
  const logsAndData = quorum.output + files.map((name) => readFileSync(join(folder, name), 'latin1')).join();
  const secrets = ['xoxb-', SECRET_KEY, CLIENT_SECRET, workspaceA.user('Installer').id];
  expect(secrets.filter((secret) => logsAndData.includes(secret))).toEqual([]);
});
