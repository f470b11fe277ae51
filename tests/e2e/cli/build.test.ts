// @module-tag slow

/** Runs the launcher in a copy of the built clone, which has new modification times and no bundler. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { beforeEach, expect, it, onTestFinished } from 'vitest';

const COPIED = '{adapters,bin,content,docs,migrations,packages,scenarios,src,tools,web,*.json}';

let clone: string;
beforeEach(() => {
  clone = fs.mkdtempSync(join(tmpdir(), 'quorum-build-'));
  onTestFinished(() => fs.rmSync(clone, { recursive: true }));
  const filter = (path: string) => basename(path) !== 'node_modules';
  for (const name of [...fs.globSync(COPIED), 'dist/.stamp', 'dist/.digest'])
    fs.cpSync(name, join(clone, name), { recursive: true, filter });
  write('dist/bundle/src/main.js', "console.log('started');");
});

function write(file: string, text: string): void {
  fs.mkdirSync(dirname(join(clone, file)), { recursive: true });
  fs.writeFileSync(join(clone, file), text);
}

const start = () =>
  spawnSync(process.execPath, ['bin/quorum.mjs', 'start'], { cwd: clone, encoding: 'utf8' });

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
    "throw new Error('The service was stopped')",
    "process.kill(process.pid, 'SIGKILL')",
  ]) {
    write('node_modules/esbuild/index.js', `exports.build = () => { ${death}; };`);
    expectRefusal('ran out of memory');
  }
});
