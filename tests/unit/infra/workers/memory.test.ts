import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import {
  chooseThreadsPerSubmission,
  collectGarbageWhenIdle,
  IDLE_TIMEOUT_MS,
  isMemoryScarce,
  limitGradingThreads,
  MemoryLock,
} from '../../../../src/infra/workers/memory.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it.each([
  [512, 1, true],
  [768, 1, false],
  [1024, 2, false],
  [1536, 3, false],
])('a limit of %i MB fits %i of three grading threads', (limitMb, threadCount, isScarce) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limitMb * 2 ** 20);
  expect([limitGradingThreads(3), isMemoryScarce()]).toEqual([threadCount, isScarce]);
});

it.each([
  [1, 16_384, 2],
  [2, 16_384, 2],
  [3, 16_384, 3],
  [64, 16_384, 4],
  [64, 512, 2],
  [64, 1024, 2],
  [64, 1799, 2],
  [64, 1800, 3],
  [64, 2099, 3],
  [4, 2100, 4],
])('with %i cores and %i MB, a submission may use %i threads', (coreCount, memoryMb, threadCount) => {
  expect(chooseThreadsPerSubmission(coreCount, memoryMb)).toBe(threadCount);
});

it('a container’s memory limit keeps a submission to two threads on a large machine', () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(2 ** 30);
  expect(chooseThreadsPerSubmission(64)).toBe(2);
});

it('collects garbage once, and only after the threads of the last job have exited', () => {
  const gc = vi.fn();
  vi.useFakeTimers().stubGlobal('gc', gc);
  for (let job = 0; job < 3; job++) {
    collectGarbageWhenIdle();
    vi.advanceTimersByTime(IDLE_TIMEOUT_MS);
  }
  expect(gc).not.toHaveBeenCalled();
  vi.advanceTimersByTime(10 * IDLE_TIMEOUT_MS);
  expect(gc).toHaveBeenCalledOnce();
});

it('a long job runs alone after the other threads have exited, and releases the lock if it fails', async () => {
  const lock = new MemoryLock(true);
  const events: string[] = [];
  const record = (event: string) => async () => void events.push(await setImmediate(event));
  const [short, long] = [{ stopThreads: record('short exits') }, { stopThreads: record('long exits') }];
  const outcomes = await Promise.allSettled([
    lock.runShared(short, record('first')),
    lock.runExclusively(long, () => record('long')().then(() => Promise.reject(new Error('failed')))),
    lock.runShared(short, record('second')),
  ]);
  expect(events).toEqual(['first', 'short exits', 'long', 'long exits', 'second']);
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
});
