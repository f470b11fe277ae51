import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { createTestDatabase, startPrivatePostgres } from '../database/postgres.ts';
import { startFakeDiscord } from '../discord/index.ts';
import { startScriptedModelServer } from '../models/llm-server.ts';
import type { TestChatUser, VisibleMessage } from '../platforms/test-chat.ts';
import { SIGNING_SECRET } from '../slack/delivery.ts';
import { createSlackTestChat } from '../slack/driver.ts';
import { FakeSlackServer } from '../slack/server.ts';
import { manifestScopes } from '../slack/start.ts';
import { BotProcess, WITHOUT_JAVA } from './process.ts';

/**
 * Prepares two bot processes on a private Postgres. Both connect to Discord, and to Slack behind a load
 * balancer.
 */
export async function createTwoProcessCluster() {
  const [postgres, discord, server, model] = await Promise.all([
    startPrivatePostgres(),
    startFakeDiscord(),
    FakeSlackServer.start(manifestScopes),
    // Only a model's reply waits for further messages, which leaves time to stop the process that owes it.
    startScriptedModelServer(() => 'Why do you need that queue?'),
  ]);
  const database = await createTestDatabase({ server: postgres.url, empty: true });
  const cable = await startPartitionableProxy(database.url);
  const createProcess = async (url: string) => {
    const { SLACK_APP_TOKEN: _, ...env } = (await BotProcess.createForPlatforms('', discord, server)).env;
    return new BotProcess({
      ...WITHOUT_JAVA,
      ...env,
      DATABASE_URL: url,
      SLACK_SIGNING_SECRET: SIGNING_SECRET,
      MODEL_URL: model.url,
      MODEL_NAME: 'scripted',
      MODEL_INTERVIEWS: 'on',
    });
  };
  const both = [await createProcess(cable.url), await createProcess(database.url)] as const;
  const slack = createSlackTestChat(server, { async close() {} } as PlatformAdapter, async () => {});
  const balance = (...targets: readonly BotProcess[]) => {
    server.endpoints = targets.map(({ url }) => `${url}/slack/events`);
  };
  /** Waits until the query selects a process id, and returns that process followed by the other one. */
  const findOwner = async (query: string) => {
    let id = '';
    const readOwnerId = async () => (id = (await database.query<{ id: string }>(query))[0]?.id ?? '');
    await expect.poll(readOwnerId, { interval: 10 }).toMatch(/-\d+-/);
    return id.includes(`-${both[0].pid}-`) ? both : ([both[1], both[0]] as const);
  };
  return {
    both,
    /** The proxy between the first process and the database. */
    cable,
    postgres,
    database,
    discord,
    slack,
    balance,
    findOwner,
    /** Starts the processes that are not running. */
    async startAll() {
      await Promise.all(
        both.map((quorum) => fetch(`${quorum.url}/healthz/live`).catch(() => quorum.start())),
      );
      balance(...both);
    },
    waitForEmptyInbox: () =>
      expect
        .poll(() => database.query('select key, owner, "crashedAttemptCount" from inbox'), {
          timeout: 300_000,
        })
        .toEqual([]),
    async close() {
      await Promise.all(both.map((quorum) => quorum.kill()));
      cable.close();
      model.close();
      await Promise.all([slack.close(), discord.close(), postgres.close()]);
    },
  };
}

/**
 * Starts a TCP proxy that silently drops data while `cut` is set. A connection that has lost data stays
 * silent.
 */
async function startPartitionableProxy(database: string) {
  const url = new URL(database);
  const to = { host: url.hostname, port: Number(url.port) };
  const server = createServer((clientSocket) => {
    const serverSocket = connect(to);
    let silent = false;
    const forward = (from: Socket, into: Socket) => {
      from
        .setNoDelay()
        .on('error', () => {})
        .on('close', () => into.destroy());
      from.on('data', (bytes) => {
        silent ||= cable.cut;
        if (!silent) into.write(bytes);
      });
    };
    forward(clientSocket, serverSocket);
    forward(serverSocket, clientSocket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url.port = String((server.address() as AddressInfo).port);
  const cable = { url: url.href, cut: false, close: () => void server.close() };
  return cable;
}

/** Waits for a message whose text or button matches, and asserts that there is exactly one. */
export async function waitForOnlyMessage(person: TestChatUser, pattern: RegExp): Promise<VisibleMessage> {
  const matches = (m: VisibleMessage) => [m.text, ...m.buttons].some((text) => pattern.test(text));
  const all = await person.waitForMessages((seen) => seen.some(matches));
  expect(all.filter(matches), `${pattern}; the last says: ${all.at(-1)?.text}`).toHaveLength(1);
  return all.find(matches)!;
}
