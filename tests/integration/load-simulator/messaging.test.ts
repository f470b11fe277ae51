import { describe, expect, it } from 'vitest';
import { runStaticDesignChecks } from '../../../src/load-simulator/analysis/static-checks.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import type { DesignFault } from '../../../src/load-simulator/model/design.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';

/** Runs a design whose lines are separated by semicolons. One instance of `killed` fails after 5 seconds. */
function run(text: string, seconds = 10, killed?: string) {
  const parsed = parseDesign(text.replaceAll('; ', '\n'));
  const design = parsed.design!;
  expect(parsed.diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  const faults: DesignFault[] =
    killed === undefined
      ? []
      : [
          {
            atMs: 5000,
            durationMs: Number.POSITIVE_INFINITY,
            effect: { kind: 'kill', component: killed, instances: 1 },
          },
        ];
  const { runs, targetResults } = runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, seconds, faults });
  const get = (name: string) => runs[0]!.components.find((c) => c.name === name)!;
  return {
    get,
    getRate: (name: string) => get(name).completed / runs[0]!.seconds,
    statuses: targetResults.map(({ status }) => status),
    warnings: runStaticDesignChecks(design)
      .map(({ message }) => message)
      .join('\n'),
  };
}

const expectNear = (actual: number, expected: number, tolerance = 0.05) =>
  expect(Math.abs(actual / expected - 1), `${actual} instead of ${expected}`).toBeLessThan(tolerance);

const parseComponent = (line: string) => {
  const { design, diagnostics } = parseDesign(`users: client\nit: ${line}\nusers -> it`);
  expect(diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  return design!.components[1]!;
};

describe('queues', () => {
  const buildWorkers = (type: string, arrow = '') =>
    `users: client, 100/s; jobs: ${type}; a: service, 1 instance, concurrency 1, 15 ms; b: service, 1 instance, concurrency 1, 15 ms; users -> jobs; jobs -> a${arrow}; jobs -> b${arrow}`;

  it('lets two consumers of a queue compete, with the backlog of an M/M/2 queue', () => {
    const { get, warnings } = run(buildWorkers('sqs'), 400);
    for (const name of ['a', 'b']) expectNear(get(name).utilization, 0.75);
    // A message is waiting for a share C × ρ of the time, where Erlang's C formula gives C = 0.643.
    const { oldestVisibleAgeMs } = get('jobs').series;
    expectNear(
      oldestVisibleAgeMs.filter((ms) => ms > 0).length / oldestVisibleAgeMs.length,
      0.643 * 0.75,
      0.25,
    );
    expect(warnings).toMatch(/`a` and `b` compete .* `jobs: kafka`/);
  });

  it('keeps the meaning of percentages on the arrows of a queue', () => {
    const { getRate, warnings } = run(buildWorkers('queue', ': 20%'), 60);
    for (const name of ['a', 'b']) expectNear(getRate(name), 20, 0.1);
    expect(warnings).toBe('');
  });

  it.each([
    ['Redpanda', 'kafka'],
    ['event hubs', 'stream'],
    ['Kafka Streams', 'processor'],
    ['processor', 'service'],
  ])('reads `%s` as a %s', (line, kind) => expect(parseComponent(line).kind).toBe(kind));
});

describe('Kafka', () => {
  it('accepts the usual ways to write its settings', () =>
    expect(
      parseComponent('kafka, 6 brokers, RF=2, acks=1, records of 2 KB, retention 3 days, hot key 20%')
        .settings,
    ).toMatchObject({
      instances: 6,
      replication: 2,
      acks: '1',
      recordSize: 2,
      retention: 259_200_000,
      keys: { text: 'hot:0.2' },
    }));

  it.each(['kafka', 'kafka, 3 partitions, records of 0.2 KB, batch size 100'])(
    '`%s` keeps up with 4,000/s',
    (line) =>
      expect(
        run(
          `users: client, 4,000/s; log: ${line}; a: service; users -> log -> a; 99.9% availability; consumer lag < 2 s`,
          5,
        ).statuses,
      ).toEqual(['met', 'met']),
  );

  it.each([
    ['a partition', '1 partition', 10_000 / 100],
    ['three brokers with three replicas', 'RF 3', (3 * 15_600) / 100],
    ['six brokers with three replicas', '6 brokers', (6 * 15_600) / 100],
  ])('limits the bytes per second of %s', (_, phrase, limit) =>
    expectNear(
      run(`users: client, 2,000/s; log: kafka, records of 100 KB, ${phrase}; users -> log`).getRate('log'),
      limit,
      0.1,
    ),
  );

  it('gives each consumer group every record and splits the partitions within a group', () => {
    const { getRate } = run(
      'users: client, 600/s; log: kafka; a: service, consumer group g1; b: service; c: service; users -> log -> a; log -> b: consumer group g1; log -> c',
    );
    expectNear(getRate('a'), 300);
    expectNear(getRate('b'), 300);
    expectNear(getRate('c'), 600);
  });

  it('bounds parallelism by the partitions, and reports the lag of each group', () => {
    const { get, getRate, statuses, warnings } = run(
      'users: client, 400/s; log: kafka, 2 partitions; slow: service, 5 instances, exactly 10 ms; fast: service, 1 ms; users -> log -> slow; log -> fast; consumer lag of slow < 1 min; consumer lag of fast < 1 s',
    );
    expectNear(getRate('slow'), 200);
    // Consumers at half the arrival rate fall behind by half a second per second, warm-up included.
    expectNear(get('log').messages!.consumerLag[0]!.maxMs, 5500, 0.1);
    expect(statuses).toEqual(['missed', 'met']);
    expect(warnings).toMatch(/3 instances will be idle/);
  });

  describe('after losing a broker', () => {
    const loseBroker = (phrases: string) =>
      run(
        `users: client, exactly 3,000/s; log: kafka, ${phrases}; a: service, 1 ms; users -> log -> a`,
        8,
        'log',
      );

    it('loses nothing and keeps accepting writes with three replicas', { tags: 'slow' }, () => {
      const { get } = loseBroker('leader election 1 s');
      expect(get('log').messages!.lost).toBe(0);
      expect(get('log').errors).toBeLessThan(20);
    });

    it.each([
      // A third of the 3,000 records per second go to the broker, and they are at risk for 20 ms.
      ['acks 1', 20],
      ['RF 1', 20],
      // These producers also miss that the partitions have no leader for one second.
      ['acks 0, leader election 1 s', 1020],
    ])('loses acknowledged records with %s', (phrase, expected) => {
      const { get } = loseBroker(phrase);
      expect(Math.abs(get('log').messages!.lost - expected)).toBeLessThan(3 * Math.sqrt(expected));
    });
  });

  it('still rejects a consumer that writes every record back', () =>
    expect(
      runStaticDesignChecks(
        parseDesign('users: client\nlog: kafka\na: service\nusers -> log -> a -> log').design!,
      ),
    ).toContainEqual(expect.objectContaining({ isBlocking: true })));
});

describe('a stream processor', () => {
  const buildPipeline = (phrases: string) =>
    `users: client, 1,000/s; log: kafka; job: flink, ${phrases}; sink: service, 1 ms; users -> log -> job -> sink`;

  it('writes one result per key that a window saw, and adds the window to freshness but not to lag', () => {
    const { getRate, statuses } = run(
      `${buildPipeline('window 1 min, 60,000 keys')}; consumer lag < 1 s; freshness < 1 min; freshness < 61 s`,
    );
    expectNear(getRate('sink'), 1000 * (1 - Math.exp(-1)));
    expect(statuses).toEqual(['met', 'missed', 'met']);
  });

  it('stops for its restart and for the work since its last checkpoint', () => {
    const { get } = run(
      buildPipeline('parallelism 4, 1 ms, restarts in 2 s, checkpoint every 24 s'),
      15,
      'job',
    );
    // The tasks were 25% busy, so half of a checkpoint interval takes 3 seconds to repeat.
    expectNear(get('log').messages!.maxAgeMs, 2000 + 3000, 0.1);
    expect(get('log').messages!.remaining).toBeLessThan(100);
  });
});
