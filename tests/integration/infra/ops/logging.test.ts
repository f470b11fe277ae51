import { inspect } from 'node:util';
import { webApi } from '@slack/bolt';
import { REST } from 'discord.js';
import { sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { expect, it } from 'vitest';
import { createBoltLogger } from '../../../../adapters/slack/api.ts';
import type { AppLogger } from '../../../../src/chat/adapter.ts';
import { runWithCurrentChatEvent } from '../../../../src/chat/request-context.ts';
import { createLogger, formatLogLineForTerminal } from '../../../../src/infra/ops/log.ts';
import { readConfig } from '../../../../src/lib/config.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import { createChatUser } from '../../../support/database/store.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';

/** Every value that must stay out of the log contains the word "canary". */
const config = readConfig({
  LOG_LEVEL: 'debug',
  DISCORD_TOKEN: 'canary.of.discord',
  DATABASE_URL: 'postgres://quorum:canary-password@db/quorum',
});

function captureLogRecord(writeLog: (log: AppLogger) => void) {
  const lines: string[] = [];
  writeLog(createLogger(config, (line) => lines.push(line)));
  expect(lines.join()).not.toMatch(/canary/i);
  return JSON.parse(lines[0]!);
}

/** Checks that the error contains a canary, logs it, and returns the redacted version. */
async function captureLoggedError(fail: () => Promise<unknown>) {
  const err = await fail().catch((error: unknown) => error);
  expect(inspect(err, { depth: 9 })).toMatch(/canary/);
  return captureLogRecord((log) => log.debug({ err, deeper: [{ cause: err }] }, 'failed')).err;
}

it('logs a failed query without its parameters or row [DATA-8]', { tags: 'slow' }, async ({
  skip,
  onTestFinished,
}) => {
  skip(isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
  const { url, query, drop } = await createTestDatabase({ empty: true });
  const db = drizzle(url);
  onTestFinished(() => db.$client.end().then(drop));
  await query('create table said (words text constraint never check (false))');
  const pasted = 'my canary\n    at canary (canary.js:1:1)';
  expect(await captureLoggedError(() => db.execute(sql`insert into said values (${pasted})`))).toMatchObject({
    stack: expect.stringMatching(/^at /),
    cause: { code: '23514', table: 'said', constraint: 'never' },
  });
  await captureLoggedError(() => query('select $1::int', ['a " canary']));
});

it('logs a rejected API call without its body or the token in its URL', async ({ onTestFinished }) => {
  const server = await startFakeDiscord();
  onTestFinished(server.close);
  const rest = new REST({ api: server.apiUrl, handlerSweepInterval: 0, hashSweepInterval: 0 });
  const call = () =>
    rest.post(`/webhooks/${server.world.application}/canary`, { body: { content: 'canary' }, auth: false });
  expect(await captureLoggedError(call)).toMatchObject({ method: 'POST', code: expect.any(Number) });
  const echo = async () => Response.json({ ok: false, error: 'invalid_blocks', errors: ['canary'] });
  const slack = new webApi.WebClient('xoxb-canary', { fetch: echo });
  expect((await captureLoggedError(() => slack.auth.test())).message).toContain('invalid_blocks');
  captureLogRecord((log) =>
    createBoltLogger(log).error('not handled: {"text":"canary"}', { text: 'canary' }),
  );
});

it.each([
  () => JSON.parse('canary'),
  () => new URL('no address canary'),
  () => Promise.reject({ body: 'canary' }),
  () => Promise.reject(new AggregateError([new Error('at https://hooks.slack.com/commands/T1/canary')])),
  () =>
    Promise.reject(
      new Error('canary.of.discord xoxb-1-canary canary-password http://a:canary@b wss://s?ticket=canary'),
    ),
])('redacts the sensitive content of error %#', (fail) => captureLoggedError(async () => fail()));

it("redacts the user's message and name even when an error includes them without quotes", () => {
  const channelRef = { platform: 'page', workspaceId: 'page', channel: 'general' } as const;
  const line = runWithCurrentChatEvent(
    { kind: 'message', id: '1', text: 'a canary', channelRef, user: createChatUser('Canaryson') },
    () => captureLogRecord((log) => log.error({ err: new Error('no topic canary for Canaryson') }, 'failed')),
  );
  expect(line).toMatchObject({
    request: expect.stringMatching(/^\w{16}$/),
    err: { message: 'no topic … for …' },
  });
});

it('shows a terminal only notices, warnings and errors, in plain text without secrets', () => {
  const lines: string[] = [];
  const log = createLogger(config, (line) => lines.push(formatLogLineForTerminal(line)));
  log.info({ did: 'did:key:1' }, 'created a key');
  log.info({ notice: true, guildId: '1' }, 'Discord is connected');
  log.warn({ folder: 'data/backups/1' }, 'the database is missing; run `quorum restore`');
  log.error({ err: new Error('bad canary.of.discord') }, 'failed');
  expect(lines).toEqual([
    '',
    'Discord is connected\n',
    'Warning: the database is missing; run `quorum restore` (folder: data/backups/1)\n',
    expect.stringMatching(/^Error: failed \(type: Error, message: bad …\)\n {4}at /),
  ]);
});
