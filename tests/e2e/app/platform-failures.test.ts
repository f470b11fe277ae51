// @module-tag slow

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { expect, it, onTestFinished } from 'vitest';
import { startSlackAdapter } from '../../../adapters/slack/index.ts';
import { openStore } from '../../../src/app/store/index.ts';
import { createSingleProcessCluster } from '../../../src/chat/cluster.ts';
import { diagnoseRunningBot } from '../../../src/cli/doctor/running-bot.ts';
import type { HealthReport } from '../../../src/infra/ops/health.ts';
import { readConfig } from '../../../src/lib/config.ts';
import { createDailySchedule } from '../../support/app/daily.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { getMainDiscordChannel } from '../../support/discord/scripted-bot.ts';
import { createEchoBot } from '../../support/platforms/echo.ts';
import { BotProcess, runCliAsync } from '../../support/processes/process.ts';
import { silentLog } from '../../support/runner/log.ts';
import { APP_TOKEN, BOT_TOKEN, FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';

async function startPlatforms() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-platforms-'));
  const [discord, slack] = [await startFakeDiscord(), await FakeSlackServer.start(manifestScopes)];
  const bot = await BotProcess.createForPlatforms(join(folder, 'first.db'), discord, slack);
  const secondBot = await BotProcess.createForPlatforms(join(folder, 'second.db'), discord, slack);
  onTestFinished(async () => {
    await Promise.all([bot.kill(), secondBot.kill()]);
    await Promise.all([discord.close(), slack.close()]);
    rmSync(folder, { recursive: true });
  });
  return { discord, slack, bot, secondBot };
}

const fetchHealth = async (bot: BotProcess) =>
  (await (await fetch(`${bot.url}/healthz`)).json()) as HealthReport;

async function expectDailyPostWithoutSlack(
  { bot, discord }: Awaited<ReturnType<typeof startPlatforms>>,
  problem: string,
) {
  const store = await openStore(bot.env.DATABASE_URL!);
  const minuteOfDay = Math.floor((Date.now() % DAY_MS) / MINUTE_MS);
  const createdAt = Date.now() - 5 * MINUTE_MS;
  const channelRef = getMainDiscordChannel(discord);
  await store.schedules.save(
    createDailySchedule('', minuteOfDay, 'UTC', createdAt, { channelRef }),
    createdAt,
  );
  await store.close();
  bot.launch();
  await discord.person('Ana').waitForMessages((seen) => seen.some(({ text }) => /Play privately/.test(text)));
  await expect
    .poll(() => fetchHealth(bot))
    .toEqual({
      ok: false,
      live: true,
      ready: true,
      page: true,
      discord: true,
      slack: false,
      why: { slack: problem },
    });
  // The container's health check and the load balancer must see nothing wrong.
  for (const path of ['/healthz/ready', '/healthz/live'])
    expect((await fetch(bot.url + path)).status).toBe(200);
}

it('posts on Discord while Slack is down, and connects to Slack when the outage ends', async () => {
  const platforms = await startPlatforms();
  const { slack, bot } = platforms;
  slack.chooseFault = () => ({ status: 500, done: false });
  await expectDailyPostWithoutSlack(platforms, 'connecting');
  expect(bot.output).toContain('"msg":"Slack is unavailable; retrying"');
  slack.chooseFault = () => undefined;
  await expect.poll(() => fetchHealth(bot)).toMatchObject({ ok: true, slack: true });
  const { value } = await diagnoseRunningBot(readConfig(bot.env), { hasStartedBefore: true }).next();
  expect(value).toEqual({
    level: 'ok',
    message: `Quorum is running at ${bot.url}, and is connected to Discord and Slack.`,
  });
});

it('posts on Discord when the Slack token is revoked', async () => {
  const platforms = await startPlatforms();
  const { slack, bot } = platforms;
  slack.oauth.uninstall(slack.world);
  await expectDailyPostWithoutSlack(platforms, 'failed to connect; see the log');
  expect(bot.output).toContain('Slack rejected SLACK_BOT_TOKEN');
  expect(slack.calls).toHaveLength(1);
});

it('reports a long rate limit and a proxy', async () => {
  const { discord, bot } = await startPlatforms();
  discord.fail({ method: 'GET', path: /gateway\/bot$/, status: 429, retryAfter: 82_721, times: 2 });
  bot.launch();
  const message = 'Discord is refusing requests from this host for 23 hours';
  await expect.poll(() => bot.output).toContain(message);
  const { status, stdout } = await runCliAsync('doctor', [], {
    ...bot.env,
    HTTPS_PROXY: 'http://127.0.0.1:9',
  });
  expect(status).toBe(1);
  for (const text of [
    message,
    'needs a direct connection',
    'SLACK_BOT_TOKEN is valid',
    'Discord: connecting',
  ])
    expect(stdout).toContain(text);
});

it('reports a second copy on Discord in the log and the doctor', async () => {
  const { discord, bot, secondBot } = await startPlatforms();
  await Promise.all([bot.start(), secondBot.start()]);
  const message = 'Discord: another copy of Quorum seems to be using this token';
  const findSlowerBot = () => [bot, secondBot].find(({ output }) => output.includes(message));
  // On a busy machine, some acknowledgments are hedged, and those don't count.
  const ana = discord.person('Ana');
  await expect.poll(() => ana.command('/leaderboard').then(findSlowerBot), { interval: 1000 }).toBeDefined();
  expect((await runCliAsync('doctor', [], findSlowerBot()!.env)).stdout).toContain(message);
});

it('notices a second copy on Slack, but not its own sockets or a cluster', async () => {
  const { slack } = await startPlatforms();
  const alarms = [];
  for (const isMultiProcess of [false, false, true]) {
    const adapter = await startSlackAdapter({
      bot: createEchoBot(),
      log: silentLog,
      cluster: { ...createSingleProcessCluster(), isMultiProcess },
      botToken: BOT_TOKEN,
      appToken: APP_TOKEN,
      apiUrl: slack.apiUrl,
      secondSocketDelayMs: 0,
    });
    onTestFinished(() => adapter.close());
    alarms.push(adapter.hasSecondCopy?.());
  }
  expect(alarms).toEqual([false, true, false]);
});
