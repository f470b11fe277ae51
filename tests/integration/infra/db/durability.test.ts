// @module-tag slow

import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { projectRoot } from '../../../../src/infra/content-loader.ts';

/** Repeatedly kills a process with SIGKILL while it records answers in the same database. */
const KILL_COUNT = 6;

let folder: string;
let program: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-kill-'));
  // The program is bundled because Node alone does not run TypeScript, and placed where it can resolve its
  // packages.
  const cache = join(projectRoot, 'node_modules/.cache/quorum-tests');
  mkdirSync(cache, { recursive: true });
  program = join(mkdtempSync(join(cache, 'kill-')), 'answering.mjs');
  await build({
    entryPoints: [join(projectRoot, 'tests/support/processes/answering.ts')],
    outfile: program,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    logLevel: 'warning',
  });
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
  rmSync(join(program, '..'), { recursive: true, force: true });
});

/** Kills the process after `lineCount` acknowledgments and returns every event that it acknowledged. */
function runUntilKilled(url: string, run: number, lineCount: number): Promise<string[]> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [program, url, String(run)], { stdio: ['ignore', 'pipe', 'pipe'] });
    let stdout = '';
    let stderr = '';
    child.stderr.on('data', (chunk) => {
      stderr += chunk;
    });
    child.stdout.on('data', (chunk) => {
      stdout += chunk;
      if (stdout.split('\n').length > lineCount) child.kill('SIGKILL');
    });
    child.on('error', reject);
    child.on('close', (_code, signal) =>
      signal === 'SIGKILL'
        ? // The last line may be incomplete, and an incomplete line does not count as acknowledged.
          resolve(stdout.split('\n').slice(0, -1))
        : reject(new Error(`the process ended by itself: ${stderr}`)),
    );
  });
}

it('keeps every acknowledged answer exactly once after kill -9', async () => {
  const path = join(folder, 'q.db');
  const acknowledged = new Set<string>();
  for (let run = 0; run < KILL_COUNT; run++) {
    // Kill after an irregular number of transactions that differs on each run.
    for (const event of await runUntilKilled(`file:${path}`, run, 5 + ((run * 37) % 60)))
      acknowledged.add(event);

    const store = await openStore(`file:${path}`);
    const ana = (await store.learners.find({ platform: 'page', workspaceId: 'page', id: 'ana' }))!;
    const log = await store.answers.listByLearner(ana.id);
    const events = log.map((review) => review.eventKey);
    expect(new Set(events).size).toBe(events.length);
    expect([...acknowledged].filter((event) => !events.includes(event))).toEqual([]);

    // A partial write would show up here, because the card, activity and points must match the log exactly.
    const days = await store.answers.listActivity(ana.id, 999);
    expect(days.reduce((sum, day) => sum + day.answers, 0)).toBe(log.length);
    expect((await store.cards.get(ana.id, 'one-vote'))?.reps).toBe(log.length);
    const earned = log.reduce((sum, review) => sum + review.points, 0);
    expect(await store.leaderboards.sumPoints({ scope: 'page:page' }, ana.id)).toBe(earned);
    await store.close();
  }
  expect(acknowledged.size).toBeGreaterThan(KILL_COUNT * 2);
  const db = new Database(path, { readonly: true });
  expect(db.pragma('integrity_check', { simple: true })).toBe('ok');
  db.close();
});
