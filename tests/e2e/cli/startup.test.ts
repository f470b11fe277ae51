import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { getBuiltPath } from '../../../src/lib/built-path.ts';

// This copy has no node_modules, so a command fails if it loads the image library or a database driver.
const root = mkdtempSync(join(tmpdir(), 'quorum-startup-'));
beforeAll(() => {
  cpSync(getBuiltPath('bundle'), join(root, 'dist/bundle'), { recursive: true });
  for (const path of ['package.json', 'content/problems/payments'])
    cpSync(path, join(root, path), { recursive: true });
});
afterAll(() => rmSync(root, { recursive: true }));

const run = (args: string) =>
  execFileSync(process.execPath, ['dist/bundle/src/main.js', ...args.split(' ')], {
    cwd: root,
    env: { QUORUM_CACHE_DIR: join(root, 'cache') },
    encoding: 'utf8',
  });

it('caches content, and picks up an edited file', () => {
  const brief = run('design brief payments');
  expect(readdirSync(join(root, 'cache/quorum-content'))).toHaveLength(1);
  expect(run('design brief payments')).toBe(brief);
  appendFileSync(join(root, 'content/problems/payments/problem.md'), 'This sentence is new.');
  expect(run('design brief payments')).toContain('This sentence is new.');
});

it('simulates without the image library', { tags: 'slow' }, () => {
  expect(JSON.parse(run('simulate raft --format json'))).toHaveProperty('verdicts');
});
