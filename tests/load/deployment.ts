/**
 * Runs the bot as in production: real processes on a database that syncs every commit, connected to the fake
 * platforms.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getMemoryFlags, MALLOC_SETTINGS } from '../../bin/memory-settings.mjs';
import { startPrivatePostgres } from '../support/database/postgres.ts';
import type { TestPostgresServer } from '../support/database/postgres-server.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../support/discord/index.ts';
import type { DiscordRateLimits } from '../support/discord/limits.ts';
import { BotProcess } from '../support/processes/process.ts';
import { FakeSlackServer } from '../support/slack/server.ts';
import { manifestScopes } from '../support/slack/start.ts';
import { type LoadTestPlatform, wrapFakeDiscord, wrapFakeSlack } from './platforms.ts';

export type DatabaseEngine = 'sqlite' | 'postgres';

export class TestDeployment {
  readonly discord: FakeDiscordServer;
  readonly slack: FakeSlackServer;
  readonly platforms: readonly [discord: LoadTestPlatform, slack: LoadTestPlatform];
  readonly folder = mkdtempSync(join(tmpdir(), 'quorum-load-'));
  processes: BotProcess[] = [];
  postgres: TestPostgresServer | undefined;
  /** The value of `DATABASE_URL`. */
  url = '';

  private constructor(discord: FakeDiscordServer, slack: FakeSlackServer) {
    this.discord = discord;
    this.slack = slack;
    this.platforms = [wrapFakeDiscord(discord), wrapFakeSlack(slack)];
  }

  /**
   * Calls `work` with the fake platforms and an empty database, and cleans up afterward. The bot is not
   * started.
   */
  static async run<T>(
    engine: DatabaseEngine,
    work: (deployment: TestDeployment) => Promise<T>,
    limits?: DiscordRateLimits,
  ): Promise<T> {
    const deployment = new TestDeployment(
      await startFakeDiscord({ limits }),
      await FakeSlackServer.start(manifestScopes),
    );
    const cleanUp = () => {
      for (const item of deployment.processes) void item.kill();
      rmSync(deployment.folder, { recursive: true, force: true, maxRetries: 3 });
    };
    const onInterrupt = () => process.exit(1);
    process.on('exit', cleanUp).on('SIGTERM', onInterrupt).on('SIGINT', onInterrupt);
    try {
      await deployment.switchEngine(engine);
      return await work(deployment);
    } finally {
      await deployment.stop('SIGKILL');
      cleanUp();
      process.off('exit', cleanUp).off('SIGTERM', onInterrupt).off('SIGINT', onInterrupt);
      for (const server of [deployment.postgres, deployment.slack, deployment.discord]) await server?.close();
    }
  }

  /** Selects the database for processes that are started from now on. */
  async switchEngine(engine: DatabaseEngine): Promise<void> {
    if (engine === 'sqlite') this.url = `file:${join(this.folder, 'quorum.db')}`;
    else {
      this.postgres ??= await startPrivatePostgres({ durable: true });
      this.url = this.postgres.url;
    }
  }

  async start(processes = 1, extraEnv: Readonly<Record<string, string>> = {}): Promise<void> {
    this.processes = [];
    while (this.processes.length < processes) {
      const { DISCORD_GUILD_ID: _, ...env } = (
        await BotProcess.createForPlatforms('', this.discord, this.slack)
      ).env;
      const deploymentEnv = {
        DATABASE_URL: this.url,
        SECRET_KEY: 'the same in every process of this deployment',
        ...MALLOC_SETTINGS,
      };
      this.processes.push(new BotProcess({ ...env, ...deploymentEnv, ...extraEnv }, getMemoryFlags('start')));
    }
    await Promise.all(this.processes.map((item) => item.start()));
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await Promise.all(this.processes.map((item) => item.kill(signal)));
  }
}
