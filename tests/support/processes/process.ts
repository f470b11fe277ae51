import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { getBuiltPath } from '../../../src/lib/built-path.ts';
import type { FakeDiscordServer } from '../discord/index.ts';
import { COMPILE_CACHE_FOLDER } from '../runner/global-setup.ts';
import { APP_TOKEN, BOT_TOKEN, type FakeSlackServer } from '../slack/server.ts';

/** Returns the path of the bundled `quorum` program. Tests start it directly, because bin/quorum.mjs would enter the clone and read its `.env`. */
export const getQuorumMain = (): string => getBuiltPath('bundle/src/main.js');

/** Returns the options with which an MCP client starts `quorum mcp` in a folder. */
export const getMcpLaunchOptions = (cwd: string) => ({
  command: process.execPath,
  args: [getQuorumMain(), 'mcp'],
  env: { NODE_COMPILE_CACHE: COMPILE_CACHE_FOLDER },
  cwd,
  stderr: 'ignore' as const,
});

/** Runs a CLI command to completion without blocking, so that this process can keep serving requests. */
export const runCliAsync = (name: string, args: readonly string[], env: NodeJS.ProcessEnv, cwd?: string) =>
  new Promise<{ status: unknown; stdout: string; stderr: string }>((done) => {
    const options = { env: { NODE_COMPILE_CACHE: COMPILE_CACHE_FOLDER, ...env }, cwd };
    execFile(process.execPath, [getQuorumMain(), name, ...args], options, (error, stdout, stderr) =>
      done({ status: error ? error.code : 0, stdout, stderr }),
    );
  });

/**
 * On Postgres, the data folder is `./data`. This folder is shared by a test's processes and
 * separate from a real bot's.
 */
const WORKING_FOLDER = path.join(import.meta.dirname, '../../../node_modules/.cache/quorum-tests');

/** Without a PATH, the bot finds no JDK, which saves the two JVMs that test the Java sandbox after each start. */
export const WITHOUT_JAVA = { PATH: '' };

/** The bot running in a child process, configured through environment variables. */
export class BotProcess {
  readonly env: Readonly<Record<string, string>>;
  readonly url: string;
  /** Everything that the process wrote to stdout and stderr. */
  output = '';
  #child: ChildProcess | undefined;
  readonly #nodeFlags: readonly string[];

  constructor(env: Readonly<Record<string, string>>, nodeFlags: readonly string[] = []) {
    this.#nodeFlags = nodeFlags;
    this.env = env;
    this.url = `http://127.0.0.1:${env.PORT}`;
  }

  /** Configures a bot for the web app, Discord and Slack, without starting it. */
  static async createForPlatforms(
    database: string,
    discord: FakeDiscordServer,
    slack: FakeSlackServer,
  ): Promise<BotProcess> {
    return new BotProcess({
      ...WITHOUT_JAVA,
      PORT: String(await findFreePort()),
      DATABASE_URL: `file:${database}`,
      DISCORD_TOKEN: discord.token,
      DISCORD_API_URL: discord.apiUrl,
      DISCORD_GUILD_ID: discord.guildId,
      SLACK_BOT_TOKEN: BOT_TOKEN,
      SLACK_APP_TOKEN: APP_TOKEN,
      SLACK_API_URL: slack.apiUrl,
    });
  }

  /** Starts the process without waiting for it. */
  launch(mainScript = getQuorumMain()): ChildProcess {
    mkdirSync(WORKING_FOLDER, { recursive: true });
    const child = spawn(process.execPath, [...this.#nodeFlags, mainScript, 'start'], {
      cwd: WORKING_FOLDER,
      env: {
        PATH: process.env.PATH,
        QUORUM_HOME: WORKING_FOLDER,
        LOG_LEVEL: 'warn',
        NODE_COMPILE_CACHE: COMPILE_CACHE_FOLDER,
        ...this.env,
      },
    });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => (this.output += data));
    return child;
  }

  /** Resolves once every platform is connected. Rejects with the process's output if one fails, or if it exits first. */
  async start(mainScript = getQuorumMain()): Promise<void> {
    const child = this.launch(mainScript);
    for (;;) {
      const exit = child.exitCode ?? child.signalCode;
      if (exit !== null) throw new Error(`stopped with ${exit}: ${this.output}`);
      const health = await fetch(`${this.url}/healthz/ready`).then(
        (r) => (r.ok ? (r.json() as Promise<Record<string, unknown>>) : undefined),
        () => undefined,
      );
      if (JSON.stringify(health?.why ?? {}).includes('failed to connect')) {
        await this.kill();
        throw new Error(`a platform failed: ${this.output}`);
      }
      if (
        health &&
        ['DISCORD_TOKEN', 'SLACK_BOT_TOKEN'].every(
          (key) => !this.env[key] || health[PLATFORM_BY_TOKEN[key]!] === true,
        )
      )
        return;
      await new Promise((done) => setTimeout(done, 30));
    }
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Sends a signal and waits for the exit. The default, SIGKILL, gives the process no chance to clean up. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#child;
    if (!child || child.exitCode !== null || child.signalCode !== null) return;
    const exited = new Promise((done) => child.once('exit', done));
    child.kill(signal);
    await exited;
  }
}

const PLATFORM_BY_TOKEN: Readonly<Record<string, string>> = {
  DISCORD_TOKEN: 'discord',
  SLACK_BOT_TOKEN: 'slack',
};

const PORTS_PER_WORKER = 3000;
const FIRST_PORT = 20_000 + (Number(process.env.VITEST_POOL_ID ?? 0) % 4) * PORTS_PER_WORKER;
/** The random start keeps two test runs on one machine apart. */
let portOffset = randomInt(PORTS_PER_WORKER);

/**
 * Finds a port below the ephemeral range (32768 and up on Linux), so that it stays free while a process
 * restarts. Each test worker counts through a range of its own, so that no other test takes the port meanwhile.
 */
export async function findFreePort(): Promise<number> {
  for (;;) {
    const port = FIRST_PORT + (portOffset++ % PORTS_PER_WORKER);
    const isFree = await new Promise<boolean>((resolve) => {
      const server = createServer().once('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
    if (isFree) return port;
  }
}
