import { createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { choosePartition } from '../../../scenarios/kafka/consumers/partitioner.ts';
import kafka from '../../../scenarios/kafka/scenario.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed = 1) =>
  simulate(kafka, createRunConfig(kafka, preset, { settings, seed }));

/** Crashes a node at many different instants, and returns the largest value of each metric. */
function measureWorstCrash(preset: string, node: string, set: Record<string, string> = {}) {
  const worst: Record<string, number> = {};
  for (let atMs = 100; atMs < 400; atMs += 7) {
    const { metrics } = runPreset(preset, { ...set, faults: `crash:${node}:${atMs}` });
    for (const [name, value] of Object.entries(metrics)) worst[name] = Math.max(worst[name] ?? 0, value);
  }
  return worst;
}

describe('the partitioner', () => {
  it('agrees with the murmur2 partitioners of KafkaJS 2.2.4 and librdkafka 2.0.2', () => {
    expect([1, 2, 3, 4, 5, 6].map((n) => choosePartition(`user:${n}`, 12))).toEqual([2, 5, 1, 4, 6, 4]);
  });

  it('moves half of the keys when 4 partitions become 8', () => {
    const keys = Array.from({ length: 10_000 }, (_, n) => `user:${n}`);
    const moved = keys.filter((key) => choosePartition(key, 4) !== choosePartition(key, 8));
    expect(Math.abs(moved.length / keys.length - 0.5)).toBeLessThan(0.02);
  });
});

describe('replication', () => {
  // These outcomes were measured with tools/kafka-check.
  it.each([
    { preset: 'acks-1', lost: 2, wasRejected: false, wasOffline: false },
    { preset: 'acks-all', lost: 0, wasRejected: false, wasOffline: false },
    { preset: 'min-isr', lost: 0, wasRejected: true, wasOffline: false },
    { preset: 'unclean-election', lost: 3, wasRejected: false, wasOffline: false },
    { preset: 'offline-partition', lost: 0, wasRejected: false, wasOffline: true },
    { preset: 'blank-leader', lost: 0, wasRejected: false, wasOffline: false },
    { preset: 'eligible-replica', lost: 0, wasRejected: false, wasOffline: false },
  ])('$preset has the same outcome as on Kafka 4.1.1', ({ preset, lost, wasRejected, wasOffline }) => {
    const { metrics } = runPreset(preset);
    expect(metrics).toMatchObject({ records_written: 6, records_lost: lost, records_duplicated: 0 });
    expect([Boolean(metrics.writes_rejected), Boolean(metrics.offline_ms)]).toEqual([
      wasRejected,
      wasOffline,
    ]);
  });

  it('neither loses nor duplicates a record with the default settings, whenever the leader crashes', {
    tags: 'slow',
  }, () => {
    expect(measureWorstCrash('acks-all', 'b1')).toMatchObject({ records_lost: 0, records_duplicated: 0 });
  });

  it.each(['b1', 'b2'])('keeps every guarantee whenever %s alone restarts with an empty disk', (broker) => {
    for (let seed = 1; seed <= 25; seed++) {
      const crashMs = 200 + seed * 7;
      const faults = `crash:${broker}:${crashMs},wipe:${broker}:${crashMs + 1 + (seed - 1) * 15}`;
      const { metrics, verdicts } = runPreset('acks-all', { faults, duration: '1900' }, seed);
      expect(metrics, faults).toMatchObject({ records_written: 6, records_lost: 0 });
      expect(
        verdicts.filter(({ holds, isGuaranteed }) => !holds || !isGuaranteed),
        faults,
      ).toEqual([]);
    }
  });

  it('loses committed records, as Kafka does, if every replica crashes and the last leader loses its disk', () => {
    const faults = 'crash:b2.b3:400,crash:b1:800,restart:b2.b3:1200,wipe:b1:1600';
    const run = runPreset('acks-all', { faults, duration: '2800' });
    expect(kafka.presentation.headline(run)).toBe(
      'The last leader returns with an empty disk and loses 3 acknowledged records',
    );
    expect(run.verdicts.filter(({ isGuaranteed }) => !isGuaranteed).map(({ property }) => property)).toEqual([
      'no acknowledged record is lost',
      'no committed record is lost',
      'replicas agree',
    ]);
    expect(listViolatedGuarantees(run)).toEqual([]);
  });

  it.each([
    ['acks-all', 'controller'],
    ['acks-all', 'producer'],
    ['commit-after', 'kafka'],
  ])('%s says that wiping the %s node is not modeled', (preset, node) => {
    const run = runPreset(preset, { faults: `crash:${node}:400,wipe:@crashed:450` });
    expect(kafka.presentation.headline(run)).toContain(`${node} node isn’t modeled`);
    expect(listViolatedGuarantees(run)).toEqual([]);
  });

  it('can duplicate a record during a failover without idempotence', () => {
    expect(measureWorstCrash('acks-all', 'b1', { idempotence: 'off' }).records_duplicated).toBe(1);
  });

  it('also loses the records sent to a dead leader with acks=0', () => {
    expect(runPreset('acks-1', { acks: '0' }).metrics.records_lost).toBe(4);
  });

  it('loses nothing in an unclean election if min.insync.replicas kept the last replica from committing', () => {
    expect(runPreset('unclean-election', { minInsyncReplicas: '2' }).metrics.records_lost).toBe(0);
  });
});

describe('consumer groups', () => {
  it('repeats only part of one batch and skips nothing when committing after processing', () => {
    expect(measureWorstCrash('commit-after', 'c1')).toMatchObject({
      records_reprocessed: 3,
      records_skipped: 0,
    });
  });

  it('skips at most a batch and repeats nothing when committing before processing', () => {
    expect(measureWorstCrash('commit-before', 'c1')).toMatchObject({
      records_reprocessed: 0,
      records_skipped: 4,
    });
  });

  it.each([
    ['eager-rebalance', 3],
    ['cooperative-rebalance', 1],
  ])('%s revokes %i of three partitions and processes every record once', (preset, revoked) => {
    expect(runPreset(preset).metrics).toMatchObject({
      partitions_revoked: revoked,
      records_processed: 24,
      records_reprocessed: 0,
    });
  });

  it('pauses a moving partition for a heartbeat interval only in a cooperative rebalance', () => {
    const settings = {
      consumers: '2',
      partitions: '4',
      sessionTimeout: '9000',
      joinAt: '4000',
      duration: '9500',
    };
    expect(runPreset('eager-rebalance', settings).metrics.longest_pause_ms).toBeLessThan(100);
    expect(runPreset('cooperative-rebalance', settings).metrics.longest_pause_ms).toBeGreaterThanOrEqual(
      3000,
    );
  });

  it.each([
    ['latest', 2],
    ['earliest', 0],
  ])('with an offset reset of %s, skips %i records of a new partition', (offsetReset, skipped) => {
    expect(runPreset('offset-reset', { offsetReset }).metrics.records_skipped).toBe(skipped);
  });

  it('leaves the consumers beyond the partition count idle', () => {
    const run = runPreset('commit-after', { consumers: '5', faults: 'none' });
    const owners = run.events.flatMap((event) =>
      event.kind === 'state' && event.state === 'owns' ? [event.node] : [],
    );
    expect(new Set(owners).size).toBe(2);
  });
});
