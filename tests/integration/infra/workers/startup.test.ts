import { expect, it, onTestFinished } from 'vitest';
import { createWorkerPool } from '../../../../src/infra/workers/pool.ts';

it('reports a thread that cannot start as an error, and not as a job that ran out of time', async () => {
  const pool = createWorkerPool({ workerFile: `${import.meta.dirname}/missing-worker.ts` });
  onTestFinished(() => pool.close());
  await expect(pool.run({ name: 'anything' }, {})).rejects.toThrow('failed to start');
});
