import type { ScenarioPreset } from '@quorum/sim';
import { ISOLATED_START_PRESET, SERVERS, SPLIT_ELECTION_PRESET } from '../../../src/grader/elections.ts';
import { planCrashAndRestart, planRollingReboots } from '../../../src/grader/scenario-helpers.ts';
import type { params } from './params.ts';

const BUSY_CLIENTS = { clients: 5, keys: 2, think: 'uniform:50:350', giveUp: 3000 };

const planPowerFailures = (intervalMs: number, count: number) =>
  Array.from({ length: count }, (_, i) => planCrashAndRestart((i + 1) * intervalMs, 50, SERVERS)).flat();

export const presets: Readonly<Record<string, ScenarioPreset<typeof params>>> = {
  calm: { title: 'No faults', description: 'One node is elected and remains the leader.' },
  'leader-crash': {
    title: 'Leaders crash',
    description: 'After each crash, a new leader takes over and must have every acknowledged write.',
    faults: [1500, 2700, 3900].flatMap((at) => [
      { at, fault: 'crash' as const, nodes: ['@leader'] },
      { at: at + 900, fault: 'restart' as const, nodes: ['@crashed'] },
    ]),
  },
  'leader-cut': {
    title: 'Leaders are partitioned',
    description:
      'The majority keeps making progress, and the old leader’s uncommitted entries must be overwritten.',
    faults: [1500, 2700, 3900].flatMap((at) => [
      { at, fault: 'partition' as const, groups: [['@leader', '@follower'], ['@rest']] },
      { at: at + 900, fault: 'heal' as const },
    ]),
  },
  'follower-cut': {
    title: 'Followers miss entries',
    description:
      'Each follower rejoins with an incomplete log and must not become leader until it has caught up.',
    faults: [1000, 2000, 3000, 4000].flatMap((at) => [
      { at, fault: 'partition' as const, groups: [['@follower'], ['@rest']] },
      { at: at + 500, fault: 'partition' as const, groups: [['@leader'], ['@rest']] },
      { at: at + 900, fault: 'heal' as const },
    ]),
  },
  rivals: {
    title: 'Two competing candidates',
    description:
      'n4 and n5 cannot reach each other and repeatedly request votes from n1, n2, and n3, which keep restarting.',
    settings: { latency: 'uniform:10:150', clients: 0 },
    faults: [
      { at: 0, fault: 'cut', from: ['n4'], to: ['n5'] },
      { at: 0, fault: 'cut', from: ['n5'], to: ['n4'] },
      ...planRollingReboots(300, 50, 8000, ['n1', 'n2', 'n3']),
    ],
  },
  flaky: {
    title: 'Unreliable network',
    description: 'Messages are lost or duplicated, so clients retry requests that have already been applied.',
    settings: { loss: 0.15, duplicate: 0.1, clients: 5, keys: 1, think: 'uniform:20:100', duration: 4000 },
  },
  'power-cut': {
    title: 'All nodes lose power',
    description: 'Acknowledged writes must be recovered from the disks of a majority.',
    faults: planPowerFailures(1500, 3),
  },
  reboots: {
    title: 'Rolling restarts',
    description: 'Each node is down only briefly, but it loses everything that it has not persisted.',
    faults: planRollingReboots(1000, 130, 5000, SERVERS),
  },
  'figure-8': {
    title: 'Replicated but not committed',
    description:
      'An entry from an earlier term reaches a majority and is still overwritten (Figure 8 in the paper).',
    settings: {
      latency: 'uniform:5:8',
      duration: 10_500,
      readers: 1,
      keys: 4,
      think: 'uniform:40:120',
      giveUp: 200,
    },
    faults: [
      { at: 1500, fault: 'partition', groups: [['@leader', '@follower'], ['@rest']] },
      { at: 1700, fault: 'crash', nodes: ['@leader'] },
      { at: 1750, fault: 'partition', groups: [['@leader'], ['@rest']] },
      { at: 2700, fault: 'partition', groups: [['@leader', 'c1', 'c2', 'c3'], ['@rest']] },
      { at: 2700, fault: 'restart', nodes: ['@crashed'] },
      { at: 2750, fault: 'partition', groups: [['@successor', '@follower'], ['@rest']] },
      { at: 4600, fault: 'heal' },
      { at: 4600, fault: 'pause', nodes: ['c2', 'c3'] },
      ...[5200, 6200, 7200, 8200, 9200].flatMap((at) => [
        { at, fault: 'partition' as const, groups: [['@leader'], ['@rest']] },
        { at: at + 700, fault: 'heal' as const },
      ]),
    ],
  },
  long: {
    title: 'Many writes',
    description: 'The log keeps growing, so applied entries must be compacted into a snapshot.',
    settings: { think: 'uniform:10:60', duration: 7000 },
    faults: planRollingReboots(2000, 1100, 7000, SERVERS),
  },
  straggler: {
    title: 'A follower falls far behind',
    description:
      'The entries that the follower needs have been compacted. It must catch up before two other nodes crash.',
    settings: { think: 'uniform:10:60', duration: 9000 },
    faults: [
      { at: 1000, fault: 'crash', nodes: ['n5'] },
      { at: 4000, fault: 'restart', nodes: ['n5'] },
      { at: 5000, fault: 'crash', nodes: ['n1', 'n2'] },
    ],
  },
  'election-churn': {
    title: 'Random faults during elections',
    description: 'Nodes crash, the network partitions, and votes are lost, duplicated, or delayed.',
    settings: { clients: 0, duration: 15_000 },
  },
  'split-election': { ...SPLIT_ELECTION_PRESET, settings: { ...SPLIT_ELECTION_PRESET.settings, clients: 0 } },
  isolated: { ...ISOLATED_START_PRESET, settings: { clients: 0 } },
  'late-messages': {
    title: 'Messages outlive their leader',
    description:
      'Old AppendEntries messages arrive after their leader has paused, and must not remove any entries.',
    settings: {
      ...BUSY_CLIENTS,
      readBack: true,
      latency: 'mix:0.7*uniform:5:15+0.3*uniform:100:500',
      duration: 10_000,
    },
    faults: [1500, 3300, 5100, 6900, 8700].flatMap((at) => [
      { at, fault: 'pause' as const, nodes: ['@leader'] },
      { at: at + 1200, fault: 'resume' as const, nodes: SERVERS },
    ]),
  },
  'slow-disks': {
    title: 'Power fails during a write',
    description: 'Disks are slow, so an entry that is acknowledged before it is written can be lost.',
    settings: {
      latency: 'uniform:5:8',
      fsync: 'uniform:30:40',
      clients: 2,
      readBack: true,
      think: 'uniform:10:60',
      duration: 12_000,
    },
    faults: planPowerFailures(1500, 7),
  },
  'lost-responses': {
    title: 'Retries outlast a snapshot',
    description:
      'c4 and c5 get no responses, so they retry writes that were applied before the latest snapshot.',
    settings: { clients: 5, readers: 1, keys: 1, think: 'uniform:10:60', giveUp: 3000, duration: 9000 },
    faults: [{ at: 0, fault: 'cut', from: SERVERS, to: ['c4', 'c5'] }, ...planPowerFailures(1600, 5)],
  },
  'network-churn': {
    title: 'Random network faults',
    description: 'The network partitions, and messages are lost, duplicated, or delayed.',
    settings: BUSY_CLIENTS,
  },
  'repair-churn': {
    title: 'Every log must be repaired',
    description: 'After the partitions heal, two nodes crash, so the cluster needs all three of the others.',
    settings: { duration: 10_500 },
    faults: [
      { at: 5500, fault: 'heal' },
      { at: 6500, fault: 'crash', nodes: ['n1', 'n2'] },
    ],
  },
  'leader-churn': {
    title: 'Frequent leader changes',
    description: 'Each leader is partitioned soon after its election, so the logs keep diverging.',
    settings: { ...BUSY_CLIENTS, duration: 8500 },
    faults: [{ at: 7700, fault: 'heal' }],
  },
  'commit-churn': {
    title: 'Leaders are cut off in mid-step',
    description:
      'A leader is partitioned right after it sends a message, so only a bare majority has its entries.',
    settings: { clients: 4, duration: 6000 },
  },
  'stale-reads': {
    title: 'A replaced leader gets a read',
    description: 'A client reads from a partitioned leader after the majority has committed newer writes.',
    settings: { readers: 1, keys: 1, think: 'uniform:40:120', duration: 6000 },
  },
  'crash-churn': {
    title: 'Random crashes',
    description: 'Nodes crash at random, often while a disk write is still in progress.',
    settings: BUSY_CLIENTS,
  },
  'snapshot-churn': {
    title: 'Random faults with snapshots',
    description: 'Nodes restart or fall behind, so they often rebuild their state from a snapshot.',
    settings: { ...BUSY_CLIENTS, think: 'uniform:20:120', duration: 6000 },
  },
};
