import { InvalidInputError } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { createWorkerJobDispatcher } from '../../../../src/infra/workers/dispatcher.ts';
import {
  defineJobHandler,
  defineTextJobHandler,
  type WorkerJobDescriptor,
} from '../../../../src/infra/workers/job.ts';
import type { JobAttempt } from '../../../../src/infra/workers/messages.ts';

class OutOfBudgetError extends Error {}

const squareRootJob: WorkerJobDescriptor<number, number> = { name: 'square-root' };
const endlessJob: WorkerJobDescriptor<void, void> = { name: 'endless' };
const searchJob: WorkerJobDescriptor<number, boolean[]> = { name: 'search' };
const brokenJob: WorkerJobDescriptor<void, void> = { name: 'broken' };
const matchJob: WorkerJobDescriptor<string, boolean> = { name: 'match' };

const squareRootHandler = defineJobHandler(squareRootJob, (value) => {
  if (value < 0) throw new InvalidInputError('The number must not be negative.');
  return Math.sqrt(value);
});
const runAttempt = createWorkerJobDispatcher(
  [
    squareRootHandler,
    // This pattern takes exponential time on a run of the letter that is followed by anything else.
    defineTextJobHandler(matchJob, (text) => /^(a+)+$/.test(text)),
    defineJobHandler(endlessJob, (_, budget) => {
      for (;;) if (budget.isExhausted()) throw new OutOfBudgetError();
    }),
    defineJobHandler(searchJob, (bytes, { isExhausted }) => [isExhausted(bytes), isExhausted()]),
    defineJobHandler(brokenJob, () => {
      throw new TypeError('a bug');
    }),
  ],
  (error) => (error instanceof OutOfBudgetError ? { status: 'timed-out' } : undefined),
);
const dispatch = async (request: Omit<JobAttempt, 'allowanceMs'>, allowanceMs = 1e9) =>
  (await runAttempt({ ...request, allowanceMs: Int32Array.of(allowanceMs) })).response;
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

  it('stops a job that is stuck in a regular expression, and goes on to the next [INPUT-1]', async () => {
    const match = (input: string, cpuMs: number) =>
      dispatch({ jobName: 'match', input, cpuMs, wallClockMs: 100 });
    const stuck = `${'a'.repeat(100)}!`;
    expect(await match(stuck, 5)).toEqual({ status: 'timed-out' });
    // A longer budget for the job would not help, so the user is told.
    expect(await match(stuck, 10_000)).toEqual({
      status: 'invalid-input',
      message: expect.stringContaining('too complex to read'),
    });
    expect(await dispatch({ jobName: 'match', input: 'aaa', cpuMs: 10_000, wallClockMs: 60_000 })).toEqual({
      status: 'completed',
      output: true,
    });
  });

  it('gives no response for a job that had to give way', async () => {
    expect(
      await dispatch({ jobName: 'endless', input: undefined, cpuMs: 1e9, wallClockMs: 1e9 }, 1),
    ).toBeUndefined();
  });

  it('exhausts the budget for good once a search is too large for its thread', async () => {
    const search = (input: number) =>
      dispatch({ jobName: 'search', input, cpuMs: 1e9, wallClockMs: 1e9, maxSearchBytes: 100 });
    expect(await search(100)).toMatchObject({ output: [false, false] });
    expect(await search(101)).toMatchObject({ output: [true, true] });
  });

  it('does not blame a text for a shortened reading time', async () => {
    const input = `${'a'.repeat(100)}!`;
    expect(await dispatch({ jobName: 'match', input, cpuMs: 1e9, wallClockMs: 1e9, readingMs: 5 })).toEqual({
      status: 'timed-out',
    });
  });

  it('names a job that has no handler or two', async () => {
    await expect(send('cube-root')).rejects.toThrow('"cube-root" has no handler');
    expect(() => createWorkerJobDispatcher([squareRootHandler, squareRootHandler], () => undefined)).toThrow(
      '"square-root" has two handlers',
    );
  });
});
