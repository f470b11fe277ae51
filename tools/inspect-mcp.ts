/**
 * `npm run task -- test:inspector` has the official MCP inspector check the tool schemas and judge a design, over both
 * transports and both protocol revisions. It downloads the inspector, so it is not part of `npm test`.
 */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { LOST_CHARGE_DESIGN } from '../tests/support/judge/judged-designs.ts';
import { BotProcess, findFreePort, getQuorumMain, WITHOUT_JAVA } from '../tests/support/processes/process.ts';
import { WebUser } from '../tests/support/web/web-user.ts';
import { PROJECT_ROOT } from './checkout.ts';

/** Without a version, npm picks a much older inspector on Node 20. */
const INSPECTOR = '@modelcontextprotocol/inspector@2.19.0';
const REVISIONS_BY_ERA = { legacy: '2025-11-25', modern: '2026-07-28' };
const SUBMISSION = JSON.stringify({ problem: 'payments', design: LOST_CHARGE_DESIGN });

execFileSync(process.execPath, ['bin/build/index.mjs'], { cwd: PROJECT_ROOT, stdio: 'inherit' });
const folder = mkdtempSync(join(tmpdir(), 'quorum-inspector-'));
const server = new BotProcess({
  ...WITHOUT_JAVA,
  PORT: String(await findFreePort()),
  DATABASE_URL: `file:${join(folder, 'server.db')}`,
});

/** Returns what the inspector prints, and rejects if it exits with an error. */
async function inspect(...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(
    'npx',
    ['--yes', '--prefer-offline', INSPECTOR, '--cli', ...args],
    {
      cwd: folder,
      env: {
        ...process.env,
        DATABASE_URL: '',
        PATH: dirname(process.execPath) + delimiter + process.env.PATH,
      },
      maxBuffer: 2 ** 24,
      timeout: 300_000,
    },
  );
  return stdout;
}

try {
  await server.start();
  const member = await WebUser.join(server.url, 'Ana');
  const { token } = (await member.call('settings/create-token', {})) as { token: string };
  const targets = {
    stdio: [process.execPath, getQuorumMain(), 'mcp'],
    http: [`${server.url}/mcp`, '--header', `Authorization: Bearer ${token}`, '--stored-auth-only'],
  };
  for (const [transport, target] of Object.entries(targets))
    for (const [era, revision] of Object.entries(REVISIONS_BY_ERA)) {
      const request = (...args: string[]) =>
        inspect(...target, '--connect-timeout', '60000', '--protocol-era', era, '--method', ...args);
      const { tools } = JSON.parse(await request('tools/list', '--strict'));
      assert.match(
        await request('tools/call', '--tool-name', 'design_submit', '--tool-args-json', SUBMISSION),
        /Rejected by the Races test/,
      );
      console.log(`${transport}, ${revision}: listed ${tools.length} tools and judged a design`);
    }
  await member.call('settings/revoke-token', {});
  await assert.rejects(inspect(...targets.http, '--method', 'tools/list'), {
    stderr: /auth_required|no longer valid/,
  });
  console.log('http: a revoked token was refused');
} finally {
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
}
