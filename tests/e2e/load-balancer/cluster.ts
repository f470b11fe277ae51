import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import type { Page } from 'playwright-core';
import { startPrivatePostgres } from '../../support/database/postgres.ts';
import { BotProcess, findFreePort } from '../../support/processes/process.ts';
import { waitFor } from '../../support/runner/wait.ts';
import { launchBrowser } from '../../support/web/browser.ts';
import { openUserPage } from '../../support/web/web-driver.ts';
import { startLoadBalancer } from './balancer.ts';

const WEB_TOKEN = 'open-sesame';
/** A generous limit that only serves to end a hung test. */
const TIMEOUT_MS = 90_000;

export const pollUntil = (condition: () => unknown) =>
  waitFor(String(condition), condition, { timeoutMs: TIMEOUT_MS });

/** Starts Postgres, a load balancer and a browser, and prepares two bot processes without starting them. */
export async function createBalancedCluster() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-balanced-'));
  const ports = [await findFreePort(), await findFreePort()];
  const [database, proxy, browser] = await Promise.all([
    startPrivatePostgres(),
    startLoadBalancer(ports, folder),
    launchBrowser(),
  ]);
  const env = { DATABASE_URL: database.url, PUBLIC_URL: proxy.url, WEB_TOKEN };
  const bots = ports.map((port) => new BotProcess({ ...env, PORT: String(port) }));
  const connect = async () => {
    const client = new pg.Client(database.url).on('error', () => {});
    await client.connect();
    return client;
  };
  return {
    database,
    proxy,
    bots,
    env,
    async openUserPage(name: string) {
      const page = await openUserPage(browser, `${proxy.url}/?token=${WEB_TOKEN}`, name, {
        ignoreHTTPSErrors: true,
      });
      page.setDefaultTimeout(TIMEOUT_MS);
      return page;
    },
    async queryRows(query: string) {
      const client = await connect();
      return (await client.query(query).finally(() => client.end())).rows;
    },
    /**
     * Injects a fault at the worst moment: `act` has been acknowledged, and its process is about to show the
     * reply.
     */
    async injectFaultBeforeReply(
      page: Page,
      act: () => Promise<void>,
      fault: (busyProcess: BotProcess) => Promise<void>,
    ) {
      const client = await connect();
      const lock = "hashtextextended('page log', 0)";
      await client.query(`select pg_advisory_lock(${lock})`);
      await Promise.all([page.waitForResponse((r) => r.url().endsWith('/api/event') && r.ok()), act()]);
      const waiting = 'select from pg_stat_activity where pg_backend_pid() = any(pg_blocking_pids(pid))';
      await pollUntil(async () => (await client.query(waiting)).rowCount);
      await fault(bots[proxy.requests.findLast(({ path }) => path === '/api/event')!.process]!);
      await client.end();
    },
    async close() {
      await Promise.all([browser.close(), ...bots.map((bot) => bot.kill())]);
      proxy.close();
      await database.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
