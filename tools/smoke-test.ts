/**
 * Starts Quorum in an empty home folder, and runs a simulation in the web app and on the command line. It uses no
 * shell or system program, so that CI can run it on macOS and Windows.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebUser } from '../tests/support/web/web-user.ts';
import { PROJECT_ROOT } from './checkout.ts';

const PORT = '31997';
const SERVER_URL = `http://127.0.0.1:${PORT}`;
const TIMEOUT_MS = 180_000;
const QUORUM = join(PROJECT_ROOT, 'bin/quorum.mjs');

// The real home folder often has a space in its path on macOS and Windows.
const home = mkdtempSync(join(tmpdir(), 'quorum smoke test '));
// Only the system's variables are passed on, so that a developer's tokens and database are never used.
const systemVariables = Object.entries(process.env).filter(([name]) =>
  /^(PATH|HOME|TMPDIR|TEMP|SYSTEMROOT|USERPROFILE|LOCALAPPDATA)$/i.test(name),
);
const env = { ...Object.fromEntries(systemVariables), QUORUM_HOME: home, PORT };

const server = spawn(process.execPath, [QUORUM, 'start'], { env, stdio: 'inherit' });
const exited = once(server, 'exit');

const runQuorum = (...args: string[]) =>
  execFileSync(process.execPath, [QUORUM, ...args], { env, stdio: 'inherit', timeout: TIMEOUT_MS });

async function waitFor<T>(description: string, check: () => Promise<T | undefined>): Promise<T> {
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(250)) {
    assert.equal(server.exitCode ?? server.signalCode, null, 'The server has exited.');
    const result = await check();
    if (result) return result;
  }
  assert.fail(`Timed out waiting for ${description}.`);
}

try {
  await waitFor('the server', async () => (await fetch(`${SERVER_URL}/healthz/ready`).catch(() => null))?.ok);
  const user = await WebUser.join(SERVER_URL, 'Ana');
  const download = async (path: string) => {
    const response = await fetch(new URL(path, SERVER_URL), { headers: { cookie: user.session.cookie } });
    assert.equal(response.status, 200, path);
    return response.text();
  };
  await download(
    /assets\/[\w-]+\.js/.exec(await download('/'))?.[0] ?? assert.fail('The page has no script.'),
  );
  await user.send('/simulate raft');
  const imagePath = await waitFor(
    'the diagram',
    async () => /\/images\/[^"]+/.exec(JSON.stringify(await user.readMessages()))?.[0],
  );
  assert.equal((await download(imagePath)).slice(1, 4), 'PNG');
  runQuorum('simulate', 'raft');
  runQuorum('doctor');
} finally {
  server.kill();
  await exited;
  // Windows keeps the database locked for a moment after its process has ended.
  await rm(home, { recursive: true, force: true, maxRetries: 10 });
}
console.log(`The smoke test passed on ${process.platform}-${process.arch}.`);
