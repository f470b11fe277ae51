import type { ScenarioPreset } from '@quorum/sim';
import type { params } from './params.ts';

const MULTI_PAXOS = { multi: true, proposers: 2, duration: 900, fsync: 'fixed:1', heartbeat: 60 } as const;

/** Each preset is just parameters and scheduled faults. The seeds were picked to give a readable diagram. */
export const presets: Readonly<Record<string, ScenarioPreset<typeof params>>> = {
  basic: {
    title: 'Basic Paxos with one proposer',
    description:
      'A quorum promises in the first round trip and accepts in the second. The value is chosen before any node knows it.',
    settings: { learners: 2 },
  },
  dueling: {
    title: 'Dueling proposers (livelock)',
    description:
      'Each proposer’s Prepare preempts the other’s Accept, so no value is ever chosen. Compare with backoff=random.',
    settings: {
      proposers: 2,
      backoff: 'none',
      gap: 25,
      latency: 'fixed:10',
      fsync: 'fixed:10',
      catchUp: 400,
      duration: 320,
    },
  },
  'acceptor-crash': {
    title: 'A chosen value survives acceptor crashes',
    description:
      'A is chosen without a3. Then a1 crashes and a2 restarts, so p2 can learn about A only from what a2 wrote to disk.',
    settings: { proposers: 2, gap: 190, duration: 340 },
    faults: [
      { at: 0, fault: 'crash', nodes: ['a3'] },
      { at: 80, fault: 'crash', nodes: ['a1'] },
      { at: 100, fault: 'crash', nodes: ['a2'] },
      { at: 150, fault: 'restart', nodes: ['a2', 'a3'] },
    ],
  },
  'learner-lag': {
    title: 'A learner catches up',
    description:
      'l2 misses several slots during a partition. It has to fetch them before it can apply any later slot.',
    settings: { ...MULTI_PAXOS, proposers: 1, learners: 2, duration: 800 },
    faults: [
      { at: 200, fault: 'partition', groups: [['l2'], ['@rest', 'c1', 'c2', 'c3']] },
      { at: 480, fault: 'heal' },
    ],
  },
  multi: {
    title: 'Multi-Paxos: a replicated log',
    description:
      'The leader runs phase 1 once, then needs one round trip per slot. Its successor recovers in-flight slots and fills the gaps.',
    settings: { ...MULTI_PAXOS, latency: 'uniform:5:20', think: 'uniform:20:110' },
    faults: [
      { at: 315, fault: 'loss', rate: 0.65 },
      { at: 365, fault: 'crash', nodes: ['@leader'] },
      { at: 366, fault: 'loss', rate: 0 },
      { at: 700, fault: 'restart', nodes: ['@crashed'] },
    ],
  },
  flexible: {
    title: 'Flexible Paxos: quorums of two and four',
    description:
      'The leader keeps working after three of five acceptors fail. When it also fails, an election has to wait for two of them to recover.',
    settings: {
      ...MULTI_PAXOS,
      acceptors: 5,
      phase1: 4,
      phase2: 2,
      learners: 0,
      clients: 2,
      think: 'uniform:60:120',
      duration: 1400,
    },
    faults: [
      { at: 250, fault: 'crash', nodes: ['a3', 'a4', 'a5'] },
      { at: 500, fault: 'crash', nodes: ['@leader'] },
      { at: 900, fault: 'restart', nodes: ['a3', 'a4'] },
    ],
  },
};
