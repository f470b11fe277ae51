import type { ScenarioPreset } from '@quorum/sim';
import type { quorumParams } from './params.ts';

/** These are typical delays between a coordinator and three replicas in one building. */
const LAN_LATENCIES = {
  writeLatency: 'uniform:4:16',
  ackLatency: 'uniform:3:8',
  readLatency: 'uniform:3:8',
  replyLatency: 'uniform:3:8',
};

/** A write reaches some replicas quickly and others much later, while another client keeps reading. */
const SLOW_WRITE = {
  r: 2,
  w: 2,
  writeLatency: 'mix:0.4*uniform:5:10+0.6*uniform:85:110',
  ackLatency: 'uniform:3:8',
  readLatency: 'uniform:6:15',
  replyLatency: 'uniform:6:15',
  readers: 1,
  reads: 3,
  readEvery: 6,
  readAfter: 10,
};

/**
 * This distribution and those in the last presets are fits to LinkedIn's and Yammer's production latencies
 * (Bailis et al. 2012, table 3).
 */
const SSD_LATENCY = 'mix:0.9122*pareto:0.235:10+0.0878*exp:0.602';

export const quorumPresets: Readonly<Record<string, ScenarioPreset<typeof quorumParams>>> = {
  r1w1: {
    title: 'R = W = 1: fast, but reads can be stale',
    description:
      'The write commits as soon as one replica acknowledges it. The read returns the first response, which may come from a replica that does not have the write yet.',
  },
  r2w2: {
    title: 'R = W = 2 of 3: the quorums overlap',
    description:
      'Two replicas acknowledge the write and two respond to the read, so at least one replica is in both quorums.',
    settings: { r: 2, w: 2 },
  },
  sloppy: {
    title: 'Sloppy quorum: a stale read despite R + W > N',
    description:
      'The client is partitioned from all three replicas, so two fallback nodes acknowledge its write. After the partition heals, it reads from the home replicas, which do not have the write yet.',
    settings: {
      ...LAN_LATENCIES,
      r: 2,
      w: 2,
      sloppy: true,
      spares: 2,
      handoff: 110,
      readAfter: 60,
      settle: 250,
    },
    faults: [
      { at: 2, fault: 'partition', groups: [['n1', 'n2', 'n3'], ['@rest']] },
      { at: 90, fault: 'heal' },
    ],
  },
  'read-repair': {
    title: 'Read repair fixes a stale replica',
    description:
      'n3 missed the write, so the first read is stale. The later responses reveal the mismatch, the coordinator repairs n3, and the next read is fresh.',
    settings: { ...LAN_LATENCIES, w: 2, readRepair: true, reads: 2, readEvery: 45, readAfter: 25 },
    faults: [
      { at: 2, fault: 'cut', from: ['c1'], to: ['n3'] },
      { at: 30, fault: 'heal' },
    ],
  },
  'hinted-handoff': {
    title: 'Hinted handoff while two replicas are down',
    description:
      'Two of the three replicas are down, but the write still gets two acknowledgments. When the replicas recover, the fallback nodes hand the write off to them.',
    settings: {
      ...LAN_LATENCIES,
      r: 2,
      w: 2,
      sloppy: true,
      spares: 2,
      handoff: 70,
      readAfter: 160,
      settle: 150,
    },
    faults: [
      { at: 2, fault: 'crash', nodes: ['n2', 'n3'] },
      { at: 130, fault: 'restart', nodes: ['n2', 'n3'] },
    ],
  },
  'last-writer-wins-loss': {
    title: 'Clock skew makes last write wins lose data',
    description:
      'c1’s clock is 120 ms ahead. c2 writes after c1 and every replica acknowledges the write, but c2 then reads back c1’s value.',
    settings: { ...LAN_LATENCIES, r: 2, w: 2, writers: 2, writes: 2, writeEvery: 50, readAfter: 20 },
    faults: [{ at: 0, fault: 'clock', nodes: ['c1'], offsetMs: 120 }],
  },
  'read-version-first': {
    title: 'Reading the version first tolerates clock skew',
    description:
      'Each write first queries R replicas and increments the highest version. This costs an extra round trip, but it orders the write after every committed write.',
    settings: {
      ...LAN_LATENCIES,
      r: 2,
      w: 2,
      writers: 2,
      writes: 2,
      writeEvery: 60,
      readAfter: 20,
      versions: 'ask',
    },
    faults: [{ at: 0, fault: 'clock', nodes: ['c1'], offsetMs: 120 }],
  },
  'new-then-old': {
    title: 'R + W > N is not linearizable',
    description:
      'While a slow write is in flight, c2 reads the new value from one quorum and then the old value from another. Neither read is stale, because the write has not committed yet.',
    settings: SLOW_WRITE,
    seed: 11,
  },
  'write-back': {
    title: 'Write-back makes reads linearizable',
    description:
      'Before returning a value, the reader writes it back to W replicas so that no later read can miss it (Attiya, Bar-Noy & Dolev).',
    settings: { ...SLOW_WRITE, writeBack: true },
    seed: 11,
  },
  'power-outage': {
    title: 'All replicas lose power after the acknowledgment',
    description:
      'An acknowledged write is on disk on W replicas, so it survives when every replica crashes and restarts.',
    settings: { ...LAN_LATENCIES, r: 2, w: 2, readAfter: 90 },
    faults: [
      { at: 50, fault: 'crash', nodes: ['n1', 'n2', 'n3'] },
      { at: 80, fault: 'restart', nodes: ['n1', 'n2', 'n3'] },
    ],
  },
  'lnkd-ssd': {
    title: 'LinkedIn on SSDs: R = W = 1 is almost always fresh',
    description:
      'The latencies are fitted to production data. Over many runs, 97% of reads are fresh right after the commit, and nearly all are fresh after 5 ms.',
    settings: {
      writeLatency: SSD_LATENCY,
      ackLatency: SSD_LATENCY,
      readLatency: SSD_LATENCY,
      replyLatency: SSD_LATENCY,
      readAfter: 0,
      settle: 5,
    },
  },
  'lnkd-disk': {
    title: 'LinkedIn on spinning disks: half of the reads are stale',
    description:
      'Disk writes have high tail latency. Only 44% of reads are fresh right after the commit, and 93% are fresh after 10 ms.',
    settings: {
      writeLatency: 'mix:0.38*pareto:1.05:1.51+0.62*exp:5.464',
      ackLatency: SSD_LATENCY,
      readLatency: SSD_LATENCY,
      replyLatency: SSD_LATENCY,
      readAfter: 0,
      settle: 5,
    },
  },
  ymmr: {
    title: 'Yammer: 89% of reads are fresh, with a long tail',
    description:
      'Most writes arrive within milliseconds, but one in 16 takes about a third of a second. It takes more than a second before 99.9% of reads are fresh.',
    settings: {
      writeLatency: 'mix:0.939*pareto:3:3.35+0.061*exp:357.1',
      ackLatency: 'mix:0.982*pareto:1.5:3.8+0.018*exp:46.08',
      readLatency: 'mix:0.982*pareto:1.5:3.8+0.018*exp:46.08',
      replyLatency: 'mix:0.982*pareto:1.5:3.8+0.018*exp:46.08',
      readAfter: 0,
      settle: 5,
    },
  },
};
