import type { ScenarioPreset } from '@quorum/sim';
import type { clocksParams } from './params.ts';

export const clocksPresets: Readonly<Record<string, ScenarioPreset<typeof clocksParams>>> = {
  skew: {
    title: 'Clock skew loses a later write',
    description:
      'n1’s clock is 150 ms fast. Every write is acknowledged, but writes through n2 or n3 soon after one of n1’s are silently discarded.',
    settings: {
      work: 'register',
      clock: 'wall',
      think: 'uniform:70:160',
      sync: 100,
      settle: 340,
      duration: 1150,
    },
    faults: [{ at: 0, fault: 'clock', nodes: ['n1'], offsetMs: 150 }],
    seed: 5,
  },
  lamport: {
    title: 'Lamport clocks preserve causal order',
    description:
      'Timestamps increase along every arrow. For two events with no path between them, the order of their timestamps means nothing.',
    settings: {
      work: 'messages',
      clock: 'lamport',
      nodes: 3,
      think: 'uniform:50:130',
      local: 0.25,
      duration: 620,
    },
  },
  vector: {
    title: 'Vector clocks detect concurrency',
    description:
      'The vector has one entry per process. Two events are concurrent if each one is ahead in at least one entry.',
    settings: {
      work: 'messages',
      clock: 'vector',
      nodes: 3,
      think: 'uniform:70:150',
      local: 0.2,
      duration: 620,
    },
  },
  hybrid: {
    title: 'Hybrid logical clocks never go backward',
    description:
      'n1’s clock is 60 ms fast and then jumps back. Its timestamps keep the same time component and increment the counter instead.',
    settings: {
      work: 'messages',
      clock: 'hybrid',
      nodes: 3,
      think: 'uniform:25:80',
      local: 0.25,
      duration: 520,
    },
    faults: [
      { at: 0, fault: 'clock', nodes: ['n1'], offsetMs: 60 },
      { at: 230, fault: 'clock', nodes: ['n1'], offsetMs: -90 },
    ],
  },
  'ntp-step': {
    title: 'NTP steps the clock back during a lease',
    description:
      'n1 starts 250 ms fast and times its lease with the wall clock. When NTP steps the clock back, n1 holds the lease 250 ms too long.',
    settings: { work: 'lease', nodes: 2, think: 'uniform:20:50', latency: 'uniform:2:9', duration: 760 },
    faults: [{ at: 0, fault: 'clock', nodes: ['n1'], offsetMs: 250 }],
  },
  'commit-wait': {
    title: 'TrueTime and commit wait',
    description:
      'The clocks differ by 9 ms, within TrueTime’s ±7 ms bound. Each write waits until its timestamp is in the past. Compare with wait=off.',
    settings: {
      work: 'register',
      clock: 'truetime',
      clients: 2,
      reads: 0.15,
      latency: 'uniform:2:5',
      near: 'uniform:0.5:1.5',
      think: 'uniform:6:22',
      sync: 40,
      duration: 310,
      settle: 115,
    },
    faults: [
      { at: 0, fault: 'clock', nodes: ['n1'], offsetMs: 5 },
      { at: 0, fault: 'clock', nodes: ['n2'], offsetMs: -4 },
    ],
  },
  restart: {
    title: 'A Lamport clock survives a restart',
    description:
      'n2 writes its counter to disk before sending it. After a crash and restart, its timestamps continue where they left off.',
    settings: {
      work: 'messages',
      clock: 'lamport',
      nodes: 3,
      think: 'uniform:40:110',
      local: 0.25,
      duration: 620,
    },
    faults: [
      { at: 240, fault: 'crash', nodes: ['n2'] },
      { at: 330, fault: 'restart', nodes: ['n2'] },
    ],
  },
};
