import { range } from 'es-toolkit/math';
import { describe, expect, it } from 'vitest';
import { UserQueueFullError, WorkerQueueFullError } from '../../../../src/infra/workers/errors.ts';
import type { JobAttempt, JobAttemptResult } from '../../../../src/infra/workers/messages.ts';
import { JobScheduler, type LaneName } from '../../../../src/infra/workers/scheduler.ts';

const ENDLESS = Number.POSITIVE_INFINITY;
const STEP_MS = 50;
/** An endless job's search grows about as fast as a real one. */
const SEARCH_BYTES_PER_MS = 25_000;
const VERDICT = { isVerdict: true };

interface RunningAttempt extends JobAttempt {
  spentCpuMs: number;
  resolve(result: JobAttemptResult): void;
}

/** Runs the scheduler in virtual time. A job's input is its CPU time, and a thread computes its jobs one after another. */
function createPool({ isMemoryScarce = false } = {}) {
  let now = 0;
  const fast: RunningAttempt[] = [];
  const threads: Record<LaneName, RunningAttempt[]> = {
    fast,
    verdict: isMemoryScarce ? fast : [],
    slow: isMemoryScarce ? fast : [],
    interactive: [],
  };
  const scheduler = new JobScheduler({
    maxQueuedJobs: 400,
    slowJobBudgetMs: 10_000,
    isMemoryScarce,
    now: () => now,
    execute: (lane, attempt) =>
      new Promise((resolve) => threads[lane].push({ ...attempt, spentCpuMs: 0, resolve })),
  });

  async function advance(ms: number) {
    for (const _ of range(ms / STEP_MS)) {
      now += STEP_MS;
      for (const thread of new Set(Object.values(threads))) {
        if (!thread[0]) continue;
        thread[0].spentCpuMs += STEP_MS;
        const { spentCpuMs, input, cpuMs, allowanceMs, maxSearchBytes = ENDLESS } = thread[0];
        const searchBytes = input === ENDLESS ? spentCpuMs * SEARCH_BYTES_PER_MS : 0;
        const end = (response?: JobAttemptResult['response']) =>
          thread.shift()!.resolve({ response, spentCpuMs });
        if (spentCpuMs >= Number(input)) end({ status: 'completed', output: null });
        else if (spentCpuMs >= cpuMs || searchBytes >= maxSearchBytes) end({ status: 'timed-out' });
        else if (spentCpuMs >= allowanceMs[0]!) end();
      }
      // The scheduler and its callers react within a few microtasks.
      for (const _ of range(5)) await undefined;
    }
  }

  function send(
    user: string,
    cpuMs: number,
    traits: object = VERDICT,
    group = user,
    isSpeculative?: () => boolean,
  ) {
    const controller = new AbortController();
    const job = {
      outcome: undefined as unknown,
      places: [] as number[],
      cancel: () => controller.abort('canceled'),
    };
    const done = scheduler
      .run({
        descriptor: { name: 'work', ...traits },
        input: cpuMs,
        fairnessKey: [group, user],
        signal: controller.signal,
        isSpeculative,
        onEnter() {},
        onPlaceChange: (place) => job.places.push(place),
      })
      .then(
        ({ status }) => (job.outcome = status),
        (error) => (job.outcome = error),
      );
    return Object.assign(job, { done });
  }

  async function waitFor(job: { outcome: unknown }) {
    const startMs = now;
    while (!job.outcome && now - startMs < 600_000) await advance(STEP_MS);
    expect(job.outcome).toBe('completed');
    return now - startMs;
  }

  return { advance, send, waitFor, time: (...args: Parameters<typeof send>) => waitFor(send(...args)) };
}

it('lets an image overtake speculative ones, unless someone has come to need them', async () => {
  const { send, time, waitFor } = createPool();
  const needed = new Set<number>();
  const jobs = range(5).map((i) => send('', 300, {}, '', () => !needed.has(i)));
  expect(await time('ana', 300, {})).toBe(300 + STEP_MS);
  needed.add(4);
  expect(await waitFor(jobs[4]!)).toBe(600);
});

describe.each([2, 5, 30])('beside the endless jobs of %i accounts', (count) => {
  it.each([300, 700, 1500])('a verdict of %i ms waits only until they have been screened', async (ms) => {
    const { advance, send, time } = createPool();
    const finished = new Set<number>();
    for (const i of range(count))
      void (async () => {
        while ((await send(`eve ${i}`, ENDLESS).done) === 'timed-out') finished.add(i);
      })();
    // The first verdict comes while nothing is known about those accounts.
    for (let round = 0; finished.size < count; round++) {
      await advance(round < 3 ? 200 : 2000);
      // The first of them gets a whole turn. In a crowd, so does one that has waited until its demotion expired.
      const laterWaitMs = count > 20 ? 1650 : STEP_MS;
      expect(await time('ana', ms), `round ${round}`).toBeLessThanOrEqual(
        ms + (round === 0 ? 1650 + count * 250 : laterWaitMs),
      );
      expect(round).toBeLessThan(20 * count);
    }
  });

  it('a verdict does not wait if those jobs are of another kind', async () => {
    const { advance, send, time } = createPool();
    for (const i of range(count)) for (const _ of range(3)) send(`eve ${i}`, ENDLESS, {});
    expect(await time('ana', 300)).toBe(300);
    await advance(count * 500);
    // Once those accounts are known, an image waits only for an overdue job's turn.
    expect(await time('ana', 300, {})).toBeLessThanOrEqual(800);
  });

  it('an image does not wait if they are verdicts', async () => {
    const { send, time } = createPool();
    for (const i of range(count)) send(`eve ${i}`, ENDLESS);
    expect(await time('ana', 300, {})).toBe(300);
  });
});

it('keeps one address from staying in front with new accounts', async () => {
  const { send, waitFor } = createPool();
  for (const i of range(5)) send(`early ${i}`, ENDLESS, VERDICT, 'cafe');
  const verdict = send('ana', 300);
  for (const i of range(5)) send(`late ${i}`, ENDLESS, VERDICT, 'cafe');
  expect(await waitFor(verdict)).toBe(1600 + 250 + 300);
});

it('gives a known account’s next job no turn ahead of others, until a minute has passed', async () => {
  const { advance, send, time } = createPool();
  await time('eve', 5000);
  send('eve', 400);
  expect(await time('ana', 300)).toBe(350);
  await advance(60_000);
  send('eve', 400);
  expect(await time('ana', 300)).toBe(700);
});

it.each([false, true])(
  'interrupts a long job, but lets it finish (scarce memory: %s)',
  async (isMemoryScarce) => {
    const { advance, send, time } = createPool({ isMemoryScarce });
    const long = send('eve', 9000, {});
    await advance(6000);
    const turnMs = isMemoryScarce ? 1500 : 500;
    const mediumMs = turnMs + 500;
    expect(await time('ana', mediumMs, {})).toBeLessThanOrEqual(turnMs + mediumMs + 100);
    for (const _ of range(12)) await time('ana', mediumMs, {});
    expect(long.outcome).toBe('completed');
  },
);

it('finishes an old job although newer slow ones keep coming', async () => {
  const { advance, send } = createPool();
  send('eve', ENDLESS);
  const verdict = send('ana', 300);
  for (const i of range(30)) {
    send(`eve ${i}`, ENDLESS);
    await advance(500);
  }
  expect(verdict.outcome).toBe('completed');
});

it('refuses a yielding job instead of letting it delay others', async () => {
  const { send, time } = createPool();
  const audit = send('eve', ENDLESS, { yieldsToOthers: true });
  for (const _ of range(12)) expect(await time('ana', 1000, {})).toBeLessThanOrEqual(1550);
  expect(audit.outcome).toBeInstanceOf(WorkerQueueFullError);
});

it('refuses none of an office’s verdicts when they all need the slow lane', async () => {
  const { send, waitFor } = createPool();
  for (const job of range(60).map((i) => send(`${i}`, 5500, VERDICT, 'office'))) await waitFor(job);
});

it.each([false, true])(
  'runs a rush of verdicts once each and in order (scarce memory: %s)',
  async (isMemoryScarce) => {
    const { send, waitFor } = createPool({ isMemoryScarce });
    for (const [i, job] of range(30)
      .map((i) => send(`${i}`, 4500))
      .entries()) {
      expect(await waitFor(job)).toBe(4500);
      expect(job.places).toEqual(range(i + 1).reverse());
    }
  },
);

it('does not restart a verdict because its member had a long job of another kind', async () => {
  const { advance, send, time, waitFor } = createPool();
  await time('ana', 9000, { yieldsToOthers: true });
  const verdict = send('ana', 1000);
  await advance(500);
  send('ben', 1000);
  expect(await waitFor(verdict)).toBe(500);
});

it('keeps an image of a second out of the slow lane, where scarce memory would end the verdict thread', async () => {
  const { send, waitFor } = createPool({ isMemoryScarce: true });
  for (const job of ['ana', 'ben'].map((user) => send(user, 1000, {}))) expect(await waitFor(job)).toBe(1000);
});

it('lets members take turns, and tells one whose second design is overtaken', async () => {
  const { send, waitFor } = createPool();
  const jobs = ['cem', 'ana', 'ana', 'ben'].map((user) => send(user, 1000));
  await waitFor(jobs[2]!);
  expect(jobs.map(({ places }) => places)).toEqual([[0], [1, 0], [2, 3, 2, 1, 0], [2, 1, 0]]);
});

it('makes a verdict that takes very long give way only if another is waiting', async () => {
  const { advance, send, time, waitFor } = createPool();
  expect(await time('ben', 9000)).toBe(9000);
  const long = send('eve', 9000);
  expect(await time('ana', 1000)).toBe(6000);
  await waitFor(long);
  const tooLong = send('cem', 20_000);
  await advance(10_050);
  expect(tooLong.outcome).toBe('timed-out');
});

it('finishes a costly verdict that was screened, and stops screening once one has finished', async () => {
  const { send, waitFor } = createPool();
  const [, screened, quick, later] = [ENDLESS, 3000, 300, 3000, 300].map((ms, i) => send(`${i}`, ms));
  await waitFor(quick!);
  expect(await waitFor(later!)).toBe(3000);
  expect(await waitFor(screened!)).toBe(3300);
});

it('limits a user’s waiting jobs, and frees their places when they are canceled', async () => {
  const { advance, send, time } = createPool();
  const jobs = range(14).map(() => send('eve', ENDLESS));
  await advance(2000);
  expect(jobs.pop()!.outcome).toBeInstanceOf(UserQueueFullError);
  for (const job of jobs) job.cancel();
  await advance(STEP_MS);
  expect(jobs.map(({ outcome }) => outcome)).toEqual(Array(13).fill('canceled'));
  expect(await time('eve', 1000)).toBe(1000);
});
