// @module-tag slow

import { execFile, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
/** Runs the launcher in a copy of the built clone, which has new modification times and no bundler. */
import { getBuiltPath } from '../../../src/lib/built-path.ts';

const COPIED = '{adapters,bin,content,docs,migrations,packages,scenarios,src,web,*.json}';

let clone: string;
beforeEach(() => {
  clone = fs.mkdtempSync(join(tmpdir(), 'quorum-build-'));
  onTestFinished(() => fs.rmSync(clone, { recursive: true }));
  const filter = (path: string) => basename(path) !== 'node_modules';
  for (const name of fs.globSync(COPIED)) fs.cpSync(name, join(clone, name), { recursive: true, filter });
  for (const name of ['.stamp', '.digest']) fs.cpSync(getBuiltPath(name), join(clone, 'dist', name));
  write('dist/bundle/src/main.js', "console.log('started');");
});

function write(file: string, text: string): void {
  fs.mkdirSync(dirname(join(clone, file)), { recursive: true });
  fs.writeFileSync(join(clone, file), text);
}

const start = () =>
  spawnSync(process.execPath, ['bin/quorum.mjs', 'start'], {
    cwd: clone,
    encoding: 'utf8',
    timeout: 120_000,
  });

const expectRefusal = (text: string) =>
  expect(start()).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining(text) });

it("runs a copied build, but not with another version's files", () => {
  expect(start().stdout).toBe('started\n');
  write('migrations/sqlite/meta/_journal.json', '{}');
  expectRefusal('npm ci --include=dev');
  // An interrupted build leaves no digest.
  fs.rmSync(join(clone, 'dist/.digest'));
  expectRefusal('npm ci --include=dev');
});

it('names memory as the likely cause when the bundler or the build script is killed', ({ skip }) => {
  skip(process.platform === 'win32', 'Windows has no signals.');
  for (const death of [
    // The next build must not wait for the lock that this one leaves.
    "process.kill(process.pid, 'SIGKILL')",
    "throw new Error('The service was stopped')",
  ]) {
    write('node_modules/esbuild/index.js', `exports.build = () => { ${death}; };`);
    expectRefusal('ran out of memory');
  }
});

it.each([
  [2 ** 30, 'GOMEMLIMIT=300MiB GOGC=undefined'],
  [2 ** 33, 'GOMEMLIMIT=undefined GOGC=400'],
])('limits the bundler’s memory only on a small host (%d bytes)', (bytes, expected) => {
  write(
    'node_modules/esbuild/index.js',
    "exports.build = () => { throw new Error(['GOMEMLIMIT', 'GOGC'].map((name) => name + '=' + process.env[name]).join(' ')); };",
  );
  write('host.cjs', `require('node:os').totalmem = process.constrainedMemory = () => ${bytes};`);
  const args = ['--require=./host.cjs', 'bin/build/index.mjs'];
  expect(spawnSync(process.execPath, args, { cwd: clone, encoding: 'utf8' }).stderr).toContain(expected);
});

it('builds once for several tests that need it together', async () => {
  fs.symlinkSync(resolve('node_modules'), join(clone, 'node_modules'));
  const script = `
    import { readFileSync } from 'node:fs';
    import { getBuiltPath } from './src/lib/built-path.ts';
    console.log(readFileSync(getBuiltPath('page/index.html'), 'utf8'));`;
  const runs = await Promise.all(
    [1, 2, 3].map(() => promisify(execFile)(process.execPath, ['--eval', script], { cwd: clone })),
  );
  for (const { stdout } of runs) expect(stdout).toContain('assets/main-');
  expect(runs.filter(({ stderr }) => stderr.includes('Building'))).toHaveLength(1);
});
