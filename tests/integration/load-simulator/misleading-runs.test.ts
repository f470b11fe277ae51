import { describe, expect, it } from 'vitest';
import { parseAndCheckDesign, parseRunnableDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { collectDesignRunWarnings } from '../../../src/load-simulator/analysis/summary.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import { formatLastTarget } from '../../support/designs.ts';

/** Every result here is far from its threshold, so one short run is enough. */
function runTrial(text: string, seconds: number | 'default' = 3) {
  const options = { seed: 1, seedCount: 1, ...(seconds !== 'default' && { seconds }) };
  return runMultiSeedDesignTrial(parseRunnableDesign(text).design, options);
}
const getResult = (...args: Parameters<typeof runTrial>) => formatLastTarget(runTrial(...args));

type ResultCase = readonly [lines: string, expected: RegExp];
const MET = /^✓/;

describe('timers that outlast the run', () => {
  const createQueue = (queue: string, worker: string) =>
    `u: client, 500/s; jobs: queue, ${queue}; w: service, 100 instances, ${worker}; db: database; u -> jobs -> w -> db`;

  it.each<ResultCase>([
    [`${createQueue('visibility timeout 5 min', '1% error rate')}; message age < 1 min`, /^✗.* 5 min/],
    [`${createQueue('visibility timeout 5 min', '1% error rate')}; consumer lag of w < 1 min`, /^✗/],
    [
      `${createQueue('visibility timeout 40 s', '10% error rate')}; message age < 1 min`,
      /^\?.* 2 times in a row/,
    ],
    [`${createQueue('visibility timeout 40 s', '1% error rate')}; message age < 5 min`, MET],
    [
      `${createQueue('DLQ after 0, visibility timeout 100 min', 'exactly 10 min')}; message age < 5 min`,
      /^\?.* the 10 min that `w` takes/,
    ],
    [
      'u: client, 500/s, timeout 10 min; api: service, 10 ms, 10% error rate; u -> api: 3 retries, backoff 5 min; p99 < 100 ms',
      /^\?.* still open/,
    ],
    ['u: client, burst:100:50:60; api: service; u -> api; availability 99%', /^\?.* the bursts of `u`/],
    [
      'u: client; db: database; u -> db; db dies at 100 s for 20 s; availability 99%',
      /^\?.* before the fault/,
    ],
  ])('%s', (text, expected) => expect(getResult(text)).toMatch(expected));

  it('runs long enough for slow jobs to use up their workers', () => {
    const runWorkers = (instances: number) =>
      getResult(
        `u: client, 1/s; w: service, ${instances} instances, concurrency 1, exactly 5 min; jobs: queue, visibility timeout 50 min; u -> jobs -> w; message age < 10 min`,
        'default',
      );
    expect([runWorkers(200)[0], runWorkers(400)[0]]).toEqual(['✗', '✓']);
  });
});

describe('duplicates', () => {
  const listWarnings = (lines: string) =>
    collectDesignRunWarnings(runTrial(`u: client; w: service, concurrency 500; ${lines}`, 5));
  const SLOW_CHARGE = 'jobs: queue, visibility timeout 1 s; psp: third party, 500 ms; u -> jobs -> w -> psp';

  it.each<[string, RegExp[]]>([
    [SLOW_CHARGE, [/outlasted its 1 s visibility timeout/, /`psp` processed were duplicates.* redelivered/]],
    [`${SLOW_CHARGE}: idempotent`, [/outlasted/]],
    [SLOW_CHARGE.replace('1 s', '1 min'), []],
    [
      'jobs: queue, visibility timeout 1 s; w: exactly 2 s; u -> jobs -> w',
      [/every job runs at least twice/],
    ],
    [
      'jobs: queue; psp: third party; u -> jobs -> w -> psp; api: service, 10% error rate; w -> api',
      [/were duplicates.* redelivered/],
    ],
    [
      'jobs: queue; api: service, 10% error rate; u -> jobs -> w -> api; psp: third party, 0% error rate; w -> psp',
      [],
    ],
    [
      'psp: third party; u -> w: timeout 200 ms, 2 retries; w -> psp',
      [/were duplicates.* `u` repeated calls/],
    ],
  ])('%s', (lines, warnings) => {
    expect(listWarnings(lines)).toEqual(warnings.map((warning) => expect.stringMatching(warning)));
  });
});

it.each([
  ['u: client, write-only; c: redis; api -> c; api -> db', false],
  ['u: client; seat locks: redis; api -> seat locks; api -> db', false],
  ['u: client, 90% reads; c: redis; api -> c; api -> db', true],
])('suggests `on a miss` only for cached reads: %s', (lines, isSuggested) => {
  const { problems } = parseAndCheckDesign(`${lines}; api: service; db: database; u -> api`);
  expect(problems.some(({ message }) => message.includes('on a miss'))).toBe(isSuggested);
});
