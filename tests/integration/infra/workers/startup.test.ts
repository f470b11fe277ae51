import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { createWorkerPool } from '../../../../src/infra/workers/pool.ts';
import { getBuiltPath } from '../../../../src/lib/built-path.ts';
import { toPosixPath } from '../../../support/runner/paths.ts';

it('reports a thread that cannot start as an error, and not as a job that ran out of time', async () => {
  const pool = createWorkerPool({ workerFile: `${import.meta.dirname}/missing-worker.ts` });
  onTestFinished(() => pool.close());
  await expect(pool.run({ name: 'anything' }, {})).rejects.toThrow('failed to start');
});

it('bundles the compute and grading threads without top-level await, so that they are safe to terminate', {
  tags: 'slow',
}, () => {
  const cwd = getBuiltPath('bundle/src');
  const files = globSync(
    '{app,content/*,features/*,grader,history-files,infra/render}/{compute-,}worker.js',
    { cwd },
  ).map(toPosixPath);
  expect(files).toContain('app/compute-worker.js');
  // `require` refuses a module that has top-level await anywhere among its imports.
  const script = files.map((file) => `require('./${file}');`).join('');
  const { status, stderr } = spawnSync(process.execPath, ['--eval', script], { cwd, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
});
