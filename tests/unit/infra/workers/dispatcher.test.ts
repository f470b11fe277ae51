import { describe, expect, it } from 'vitest';
import { createWorkerJobDispatcher } from '../../../../src/infra/workers/dispatcher.ts';
import { defineJobHandler, type WorkerJobDescriptor } from '../../../../src/infra/workers/job.ts';
import { InvalidInputError } from '../../../../src/lib/errors.ts';

class OutOfBudgetError extends Error {}

const squareRootJob: WorkerJobDescriptor<number, number> = { name: 'square-root' };
const endlessJob: WorkerJobDescriptor<void, void> = { name: 'endless' };
const brokenJob: WorkerJobDescriptor<void, void> = { name: 'broken' };

const squareRootHandler = defineJobHandler(squareRootJob, (value) => {
  if (value < 0) throw new InvalidInputError('The number must not be negative.');
  return Math.sqrt(value);
});
const dispatch = createWorkerJobDispatcher(
  [
    squareRootHandler,
    defineJobHandler(endlessJob, (_, budget) => {
      for (;;) if (budget.isExhausted()) throw new OutOfBudgetError();
    }),
    defineJobHandler(brokenJob, () => {
      throw new TypeError('a bug');
    }),
  ],
  (error) => (error instanceof OutOfBudgetError ? { status: 'timed-out' } : undefined),
);
const send = (jobName: string, input?: unknown) => dispatch({ jobName, input, cpuMs: 5, wallClockMs: 100 });

describe('the job dispatcher', () => {
  it('returns the output of the named job', async () => {
    expect(await send('square-root', 9)).toEqual({ status: 'completed', output: 3 });
  });

  it('returns invalid input and timeouts as values, and rethrows bugs', async () => {
    expect(await send('square-root', -1)).toEqual({
      status: 'invalid-input',
      message: 'The number must not be negative.',
    });
    expect(await send('endless')).toEqual({ status: 'timed-out' });
    await expect(send('broken')).rejects.toThrow(TypeError);
  });

  it('names a job that has no handler or two', async () => {
    await expect(send('cube-root')).rejects.toThrow('"cube-root" has no handler');
    expect(() => createWorkerJobDispatcher([squareRootHandler, squareRootHandler], () => undefined)).toThrow(
      '"square-root" has two handlers',
    );
  });
});
