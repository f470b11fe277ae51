import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import {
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
