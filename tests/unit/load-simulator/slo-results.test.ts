import { describe, expect, it } from 'vitest';
import { simulateAndEvaluateDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { simulateAndBuildDesignView } from '../../../src/load-simulator/diagram/figure.ts';

const createConfig = (text: string, seconds = 6) => ({ text, seed: 1, faults: [], seconds });
const run = (text: string, seconds?: number) => simulateAndEvaluateDesign(createConfig(text, seconds)).report;
const listStatuses = (text: string) => run(text).targets.map(({ verdict }) => verdict);

const SHOP = 'Shop\nfans: client, 100/s\nshop: service\nseats: database\nfans -> shop -> seats';

describe('undetermined targets', () => {
  it.each([
    ['shop: gossips with its peers', 'undetermined'],
    ['seats: 12 flux capacitors', 'undetermined'],
    ['shop -> seats: write-behind', 'undetermined'],
    ['everything is deployed twice', 'undetermined'],
    ['shop: ready after 10 s', 'undetermined'],
    ['# sharded later; 3 replicas', 'met'],
    ['archive: database, 12 flux capacitors', 'met'],
    ['jobs: queue; mailer: service, 12 flux capacitors; shop -> jobs -> mailer', 'met'],
  ])('with `%s`, a latency SLO is %s', (line, status) => {
    expect(listStatuses(`${SHOP}\n${line}\np90 < 1 s`)).toEqual([status]);
  });

  it('leaves a client alone unless the doubtful component shares something with it', () => {
    const text = `${SHOP}\nstaff: client\nadmin: service, 12 flux capacitors\nstaff -> admin\np90 for fans < 1 s\np90 for staff < 1 s`;
    expect(listStatuses(text)).toEqual(['met', 'undetermined']);
    expect(listStatuses(`${text}\nadmin -> seats`)).toEqual(['undetermined', 'undetermined']);
  });

  it.each([
    ['availability 99.999%', 'at least 100,000'],
    ['p99.99 < 1 s', 'at least 10,000'],
    ['message age < 1 s', 'no messages'],
    ['throughput >= 5,000/s', 'the load was only'],
    ['SLO: snappy', 'not understood'],
    ['latency < 100 ms', 'not understood'],
    ['p99 for nobody < 1 s', 'not understood'],
  ])('cannot decide `%s`', (line, reason) => {
    expect(run(`${SHOP}\n${line}`).targets).toMatchObject([
      { verdict: 'undetermined', reason: expect.stringContaining(reason) },
    ]);
  });

  it('still reports a clear miss from a small run', () => {
    expect(listStatuses(`${SHOP}\nshop: 5% error rate\navailability 99.999%\nthroughput >= 100/s`)).toEqual([
      'missed',
      'missed',
    ]);
    expect(listStatuses(`${SHOP}\nthroughput >= 100/s\nmean latency < 1 s`)).toEqual(['met', 'met']);
  });

  it('shows the doubt in the outcome, the headline and the badge', () => {
    const runConfig = createConfig(`${SHOP}\nseats: 1 connection, 12 flux capacitors\np90 < 20 ms`, 2);
    const { view, report } = simulateAndBuildDesignView(runConfig);
    expect(report.verdict).toMatchObject({ status: 'undetermined', isMet: false });
    expect(report.headline).toMatch(/^Undetermined because “12 flux capacitors” on “seats”/);
    expect(view).toMatchObject({ badge: { tone: 'warning' } });
  });
});

describe('findings', () => {
  it('reports the percentile that was asked for', () => {
    const { targets } = run(
      'P\npeople: client, 500/s\nshop: service, 10 instances, 100 ms\npeople -> shop\np95 < 350 ms\np75 for shop < 150 ms',
      20,
    );
    expect(targets.map(({ verdict }) => verdict)).toEqual(['met', 'met']);
    // The q-quantile of an exponential distribution is -mean × ln(1 - q).
    expect(targets[0]!.measured!.value / (-100 * Math.log(0.05))).toBeCloseTo(1, 1);
    expect(targets[1]!.measured!.value / (-100 * Math.log(0.25))).toBeCloseTo(1, 1);
  });

  it('blames a quota that throttles only at the end of each second', { tags: 'slow' }, () => {
    const report = run(
      'E\nshoppers: client, 1,200/s\nevents: kinesis, 1 partition, records of 0.2 KB\nbilling: service, exactly 0.1 ms\nshoppers -> events -> billing\navailability 99%',
      15,
    );
    expect(report.bottleneck).toMatchObject({ name: 'events', cause: 'throttled' });
  });

  it.each([
    ['shop: 2% error rate\navailability 99.9%', /^Availability SLO \(99.9%\) was missed: .* errors in shop$/],
    ['at most $1 per month', /^Budget .* was missed: the estimated cost is/],
    ['p90 < 2 ms', /^Latency is too high, although no component is saturated/],
  ])('explains a miss without a bottleneck: %s', (lines, headline) => {
    expect(run(`${SHOP}\n${lines}`).headline).toMatch(headline);
  });

  it('reports measurements that match an M/M/2 queue', { tags: 'slow' }, () => {
    // At 50% utilization, Erlang C gives a waiting probability and a mean queue length of 1/3 each.
    const { clients, components, bottleneck } = JSON.parse(
      JSON.stringify(run('Q\nu: client, 100/s\ns: service, 1 instance, concurrency 2, 10 ms\nu -> s', 300)),
    );
    expect(components[0].waitedShare).toBeCloseTo(1 / 3, 1);
    expect(components[0].queueLength.mean).toBeCloseTo(1 / 3, 1);
    expect(components[0].utilization).toBeCloseTo(0.5, 1);
    expect(clients[0].latencyMs.mean / (40 / 3)).toBeCloseTo(1, 1);
    expect(clients[0].throughputPerSecond / 100).toBeCloseTo(1, 1);
    expect([clients[0].errorRate, bottleneck]).toEqual([0, null]);
  });
});

describe('limits and defaults', () => {
  const runTitled = (lines: string, seconds = 6) =>
    simulateAndEvaluateDesign({ text: `Test\n${lines}`, seed: 1, faults: [], seconds }).report;

  it.each([
    ['on demand', 'met'],
    ['on demand, new table', 'missed'],
    ['on demand, hot key 50%', 'missed'],
    ['62,500 write units', 'met'],
  ])(
    'reports a DynamoDB table (%s) at 50,000 writes per second as %s',
    { tags: 'slow' },
    (settings, status) => {
      const { targets } = runTitled(
        `u: client, 50k/s, write-only\nt: DynamoDB, ${settings}\nu -> t\navailability 99%`,
        2,
      );
      expect(targets[0]!.verdict).toBe(status);
    },
  );

  it('does not count a target as met while a backlog grows', { tags: 'slow' }, () => {
    const { targets } = runTitled('u: client, 600/s\nr: redis, 500/s per node\nu -> r\navailability 99%');
    expect(targets[0]).toMatchObject({
      verdict: 'undetermined',
      reason: expect.stringContaining('still growing'),
    });
  });

  it('blames a timeout that is shorter than the median', () => {
    const { headline } = runTitled(
      'u: client\ns: service\np: third party, median 400 ms, p99 1.2 s\nu -> s\ns -> p: timeout 200 ms',
    );
    expect(headline).toContain('200 ms timeout is below');
  });

  it('doubts a backoff without retries', () => {
    const { targets } = runTitled('u: client\ns: service\nu -> s: backoff 1 s\navailability 99%');
    expect(targets[0]!.reason).toContain('no effect without retries');
  });

  it('counts the requests of all seeds toward a percentile', () => {
    expect(runTitled('u: client, 25/s\ns: service\nu -> s\np99 < 1 s').targets[0]!.verdict).toBe('met');
  });
});

describe('quotas and optional calls', () => {
  const evaluate = (text: string) =>
    simulateAndEvaluateDesign({ text: `${text}\navailability 99%`, seed: 1, faults: [], seconds: 4 }).report
      .targets[0];

  it('misses a target because of a third party’s quota', () =>
    expect(evaluate('u: client, 1500/s\nu -> p\np: third party, limit 1,000/s')?.verdict).toBe('missed'));

  it('does not fail a request because an optional call failed', () => {
    const text = 'u: client\napi: service\ntips: service, 50% error rate\nu -> api\napi -> tips';
    expect(evaluate(text)?.verdict).toBe('missed');
    expect(evaluate(`${text}: optional`)?.verdict).toBe('met');
  });
});
