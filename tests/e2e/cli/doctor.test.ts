// @module-tag slow

import { once } from 'node:events';
import { chmodSync, globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { PermissionFlagsBits } from 'discord.js';
import { afterAll, afterEach, expect, it, onTestFinished } from 'vitest';
import { checkDiscordHealth } from '../../../adapters/discord/doctor.ts';
import { checkSlackHealth } from '../../../adapters/slack/doctor.ts';
import { createTokenKeyring } from '../../../adapters/slack/tokens.ts';
import { openStore } from '../../../src/app/store/index.ts';
import type { HealthCheck } from '../../../src/chat/diagnostics.ts';
import { createPostgresTimeSource, diagnoseDatabase } from '../../../src/cli/doctor/database.ts';
import {
  createHttpTimeSource,
  diagnoseClock,
  diagnoseDataFolder,
  diagnoseImageRendering,
} from '../../../src/cli/doctor/machine.ts';
import { diagnoseNativeModules } from '../../../src/cli/doctor/native-modules.ts';
import { diagnoseRunningBot } from '../../../src/cli/doctor/running-bot.ts';
import { openDatabaseForReading } from '../../../src/infra/db/inspect.ts';
import { readConfig } from '../../../src/lib/config.ts';
import { createDailySchedule } from '../../support/app/daily.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../support/database/postgres.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import {
  closeOpenResources,
  getMainDiscordChannel,
  openResources,
} from '../../support/discord/scripted-bot.ts';
import { BotProcess, findFreePort, runCliAsync } from '../../support/processes/process.ts';
import { silentLog as log } from '../../support/runner/log.ts';
import { APP_TOKEN, BOT_TOKEN, FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';

const root = mkdtempSync(join(tmpdir(), 'quorum-doctor-'));
afterEach(closeOpenResources);
afterAll(() => rmSync(root, { recursive: true }));

async function closeAfterTest<T extends { close(): Promise<void> }>(opening: Promise<T>): Promise<T> {
  openResources.push(await opening);
  return opening;
}

/** Returns all warnings and problems as `level: message` lines. */
async function collectProblems(examination: HealthCheck): Promise<string[]> {
  const found: string[] = [];
  for await (const { level, message } of examination) if (level !== 'ok') found.push(`${level}: ${message}`);
  return found;
}
const expectProblems = async (examination: HealthCheck, ...patterns: RegExp[]) =>
  expect(await collectProblems(examination)).toEqual(patterns.map((line) => expect.stringMatching(line)));

it('runs every check, continues after problems and changes nothing', async () => {
  const [discord, slack] = [
    await closeAfterTest(startFakeDiscord()),
    await closeAfterTest(FakeSlackServer.start(manifestScopes)),
  ];
  const folder = mkdtempSync(join(root, 'data-'));
  const { env } = await BotProcess.createForPlatforms(join(folder, 'quorum.db'), discord, slack);
  const store = await openStore(env.DATABASE_URL!);
  await store.schedules.save(
    createDailySchedule('', 540, 'UTC', 0, { channelRef: getMainDiscordChannel(discord) }),
    1,
  );
  await store.close();
  discord.deny(PermissionFlagsBits.AttachFiles);
  const snapshotFiles = () =>
    globSync(`${folder}/*`).map((file) => [file, statSync(file).mode, readFileSync(file, 'hex')]);
  const before = snapshotFiles();
  const { status, stdout } = await runCliAsync('doctor', [], { ...env, SLACK_APP_TOKEN: 'xapp-canary' });
  for (const line of [
    /^ok +database +The schema is up to date/m,
    /^ok +clock +The clock is in sync with Discord/m,
    /^ok +fonts/m,
    /^ok +modules .* better-sqlite3, sharp/m,
    /^WARNING +Discord +Cannot post the question of the day .* Attach Files/m,
    /^PROBLEM +Slack +Slack rejected SLACK_APP_TOKEN/m,
    /^ok +Slack .* has all required scopes/m,
    /^WARNING +status +Quorum is not running/m,
    /^1 problem, /m,
  ])
    expect(stdout).toMatch(line);
  expect(stdout).not.toContain('canary');
  expect([status, snapshotFiles()]).toEqual([1, before]);
  expect(new Set(discord.requests.map(({ method }) => method))).toEqual(new Set(['GET', 'HEAD']));
  expect(slack.calls.map(({ method }) => method).filter(Boolean)).toEqual([
    'apps.connections.open',
    'auth.test',
  ]);
});

it('never calls a disconnected or stopped bot healthy, even with valid settings', async () => {
  const discord = await closeAfterTest(startFakeDiscord());
  const slack = await closeAfterTest(FakeSlackServer.start(manifestScopes));
  const file = join(root, 'status.db');
  const { env } = await BotProcess.createForPlatforms(file, discord, slack);
  const diagnose = (sqliteFile: string) =>
    diagnoseRunningBot(readConfig(env), { sqliteFile, hasStartedBefore: true });
  const bot = new BotProcess({ ...env, DISCORD_TOKEN: 'rejected', SLACK_BOT_TOKEN: '', SLACK_APP_TOKEN: '' });
  onTestFinished(() => bot.kill());
  bot.launch();
  await expect.poll(() => bot.output).toContain('Discord failed to connect');
  await expectProblems(
    diagnose(file),
    /^problem: .*Discord: failed to connect.*restart/,
    /^problem: .*before Slack was set up/,
  );
  await expectProblems(diagnose(join(root, 'other.db')), /^problem: .*not running on this database/);
  await bot.kill();
  expect(await runCliAsync('doctor', [], env)).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^PROBLEM +status +Quorum is stopped.*\n\n1 problem/m),
  });
});

it('only warns about a closed web app, and doesn’t take another program for Quorum', async () => {
  const config = readConfig({ PORT: String(await findFreePort()) });
  const diagnose = () => diagnoseRunningBot(config, { hasStartedBefore: true });
  await expectProblems(diagnose(), /^warning: Quorum is not running/);
  const other = createServer((_, response) => response.end('{"ok":true}')).listen(config.PORT, config.HOST);
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  await expectProblems(diagnose(), /^problem: .*another program/);
});

it('tries each kind of message with --post', async () => {
  const discord = await closeAfterTest(startFakeDiscord());
  const slack = await closeAfterTest(FakeSlackServer.start(manifestScopes));
  const { env } = await BotProcess.createForPlatforms(join(root, 'post.db'), discord, slack);
  const [slackChannel = ''] = slack.world.channels.keys();
  for (const channel of [discord.channelId, slackChannel]) {
    const { status, stdout } = await runCliAsync('doctor', ['--post', channel], env);
    expect([status, stdout.match(/^ok .* Posted and edited/gm)?.length], stdout).toEqual([0, 10]);
    expect(stdout).toContain('They stay there until you delete them.');
  }
  expect((await runCliAsync('doctor', ['--post', 'general'], env)).status).toBe(2);
});

it('names the requirement of a native module that fails to load or crashes', async () => {
  const consequence = 'it is off';
  const failOnOldLinux = `{ throw new Error('No binding', { cause: new Error('version GLIBC_2.33 not found') }) }`;
  await expectProblems(
    diagnoseNativeModules(new Set(), [
      { name: 'old', consequence, load: failOnOldLinux },
      { name: 'crashing', consequence, load: `process.kill(process.pid, 'SIGKILL')` },
      { name: 'not-installed', consequence, isOptional: true },
    ]),
    /^problem: old .* glibc 2.34 or later/,
    /^problem: crashing .* The test process ended/,
    /^warning: not-installed .* needs a build for .*npm ci/,
  );
});

it('reports a module that doesn’t load only once', async () => {
  const file = `${root}/no-addons.db`;
  writeFileSync(file, '');
  const { stdout } = await runCliAsync('doctor', [], {
    DATABASE_URL: `file:${file}`,
    NODE_OPTIONS: '--no-addons',
  });
  expect(stdout.match(/^PROBLEM +(modules|fonts|database) +\S+/gm)).toEqual([
    expect.stringMatching(/modules +better-sqlite3/),
    expect.stringMatching(/modules +sharp/),
  ]);
});

it('checks the Discord token, intent, scope, permissions and shards', async () => {
  const healthyServer = await closeAfterTest(startFakeDiscord({ messageContent: true }));
  healthyServer.world.commands.set('global', [{ name: 'help' }]);
  const diagnoseServer = ({ token, apiUrl } = healthyServer, overrides = {}) =>
    checkDiscordHealth({ log, token, apiUrl, ...overrides }, []);
  await expectProblems(diagnoseServer());
  await expect(collectProblems(diagnoseServer(healthyServer, { token: 'another' }))).rejects.toThrow(
    'Discord rejected DISCORD_TOKEN',
  );
  await expect(
    collectProblems(diagnoseServer(healthyServer, { apiUrl: 'http://127.0.0.1:2/api' })),
  ).rejects.toThrow('cannot be reached');
  healthyServer.world.home.members.delete(healthyServer.world.bot.id);
  await expectProblems(
    diagnoseServer(healthyServer, { guildId: '1'.repeat(18) }),
    /problem: .*applications.commands/,
    /isn't in any servers. Invite it: https/,
  );

  const brokenServer = await closeAfterTest(
    startFakeDiscord({ limits: { sessionStarts: 0, guildsInShard: 1 } }),
  );
  brokenServer.world.interactionsEndpoint = 'https://example.org/';
  for (const role of brokenServer.world.home.roles)
    role.permissions &= ~PermissionFlagsBits.CreatePublicThreads;
  await expectProblems(
    diagnoseServer(brokenServer, { shards: { ids: [0], total: 1 } }),
    /problem: .*Interactions Endpoint URL/,
    /warning: The Message Content intent is off/,
    /warning: DISCORD_SHARDS has a total of 1/,
    /problem: 0 of today's 0 session starts/,
    /warning: No commands/,
    /warning: The bot is missing permissions in 1 of .*\(Create Public Threads\)/,
  );
});

it('checks the Slack tokens, scopes, channels and multi-workspace encryption key', async () => {
  const reducedScopes = manifestScopes.filter((scope) => !['commands', 'files:write'].includes(scope));
  const { apiUrl, oauth, world } = await closeAfterTest(FakeSlackServer.start(reducedScopes));
  const missingChannel = { platform: 'slack', workspaceId: world.team.id, channel: 'C0GONE' } as const;
  const diagnoseSingleWorkspace = (botToken: string) =>
    checkSlackHealth({ log, apiUrl, botToken, appToken: APP_TOKEN }, [missingChannel]);
  await expectProblems(
    diagnoseSingleWorkspace(BOT_TOKEN),
    /problem: The commands scope/,
    /warning: The files:write scope/,
    /C0GONE.*Invite me/,
  );
  await expect(collectProblems(diagnoseSingleWorkspace('xoxb-another'))).rejects.toThrow(
    'Slack rejected SLACK_BOT_TOKEN',
  );

  const { installations } = await closeAfterTest(openStore('file::memory:'));
  const diagnoseMultiWorkspace = (secretKey: string, fallbackKey?: string) =>
    checkSlackHealth({ log, apiUrl, multiWorkspace: { secretKey, fallbackKey, installations } }, []);
  const { workspaceId } = missingChannel;
  await installations.put({
    ...createTokenKeyring('key').encrypt(workspaceId, BOT_TOKEN),
    workspaceId,
    botUserId: '',
    botId: '',
    botName: '',
    scopes: '',
    at: 0,
  });
  await expectProblems(diagnoseMultiWorkspace('key'), /has not granted commands, files:write/);
  await expectProblems(diagnoseMultiWorkspace('another'), /problem: SECRET_KEY is not the key/);
  await expectProblems(diagnoseMultiWorkspace('another', 'lost'), /its token cannot be decrypted/);
  oauth.uninstall(world);
  await expectProblems(diagnoseMultiWorkspace('key'), /rejected its token \(account_inactive\)/);
});

async function* diagnoseDatabaseAt(url: string): HealthCheck {
  const engine = await openDatabaseForReading(url);
  try {
    yield* diagnoseDatabase(engine, () => {});
  } finally {
    await engine.close();
  }
}

it('detects an outdated SQLite schema, a newer schema and a file that is not a database', async () => {
  const file = join(root, 'aged.db');
  const url = `file:${file}`;
  await (await openStore(url)).close();
  const shiftMigrationTimes = (offsetSql: string) =>
    new Database(file).exec(`update __drizzle_migrations set created_at = created_at ${offsetSql}`).close();
  shiftMigrationTimes('- 1');
  await expectProblems(diagnoseDatabaseAt(url), /migrated at the next start \(pending migrations: 1\)/);
  shiftMigrationTimes('+ 2');
  await expect(collectProblems(diagnoseDatabaseAt(url))).rejects.toThrow('newer version');
  writeFileSync(file, 'A letter to somebody.\n'.repeat(50));
  await expectProblems(diagnoseDatabaseAt(url), /problem: The file is corrupt or is not a SQLite/);
});

it('detects a Postgres database that is read-only, not durable or missing', async ({ skip }) => {
  skip(isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
  const { url, query, drop } = await createTestDatabase({ empty: true });
  openResources.push({ close: drop });
  await expectProblems(
    diagnoseClock(
      { Postgres: createPostgresTimeSource(await closeAfterTest(openDatabaseForReading(url))) },
      () => Date.now() + 9e6,
      [],
    ),
    /ahead of Postgres/,
  );
  for (const setting of ['synchronous_commit = off', 'default_transaction_read_only = on'])
    await query(`alter database ${new URL(url).pathname.slice(1)} set ${setting}`);
  expect((await collectProblems(diagnoseDatabaseAt(url))).join()).toMatch(
    /is read-only.*A crash could lose.*migrated/,
  );
  await drop();
  await expect(collectProblems(diagnoseDatabaseAt(url))).rejects.toThrow('the database does not exist');
});

it('checks the clock, time zone rules, fonts and data folder', async () => {
  const Discord = createHttpTimeSource((await closeAfterTest(startFakeDiscord())).apiUrl);
  await expectProblems(
    diagnoseClock({ Discord }, () => Date.now() - 100_000, []),
    /warning: The clock is \d+ s behind/,
  );
  await expectProblems(
    diagnoseClock({ Discord }, () => Date.now() + 900_000, ['Africa/Casablanca']),
    /problem: The clock is \d+ s ahead/,
    /an hour off in Africa\/Casablanca/,
  );
  await expectProblems(
    diagnoseImageRendering(() => [root]),
    /problem: .* contains no font.*npm ci/,
  );

  const data = mkdtempSync(join(root, 'data-'));
  const file = join(data, 'quorum.db');
  writeFileSync(file, '', { mode: 0o600 });
  await expectProblems(diagnoseDataFolder(data, file, 0));
  await expectProblems(
    diagnoseDataFolder(join(file, 'below'), undefined),
    /is a file, but it must be a folder/,
  );
  chmodSync(file, 0o755);
  await expectProblems(diagnoseDataFolder(data, file, 1e18), /accessible to other users/, /Free up space/);
});
