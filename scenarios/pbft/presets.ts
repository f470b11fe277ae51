import type { ScenarioPreset } from '@quorum/sim';
import type { params } from './params.ts';

/** Each preset is just parameters and scheduled faults. The seeds were picked to give a readable diagram. */
export const presets: Readonly<Record<string, ScenarioPreset<typeof params>>> = {
  normal: {
    title: 'Normal operation in three phases',
    description:
      'The primary assigns a sequence number in a pre-prepare. The replicas then exchange prepares and commits before executing.',
    settings: { duration: 320 },
  },
  'silent-primary': {
    title: 'The primary stops responding',
    description:
      'Clients broadcast their requests and the backups time out. A view change makes the next replica the primary.',
    settings: { duration: 600, think: 'uniform:60:160' },
    faults: [{ at: 90, fault: 'byzantine', nodes: ['r0'], behavior: 'silent' }],
  },
  'equivocating-primary': {
    title: 'The primary equivocates',
    description:
      'The primary sends each backup the same requests in a different order. No order reaches a quorum, so none is executed.',
    settings: { duration: 330, think: 'uniform:20:60' },
    faults: [{ at: 0, fault: 'byzantine', nodes: ['r0'], behavior: 'equivocate' }],
  },
  'view-change': {
    title: 'The primary crashes after a request is prepared',
    description:
      'One backup’s prepared certificate carries the request into the next view with the same sequence number.',
    settings: { duration: 480, think: 'uniform:30:70' },
    faults: [
      { at: 120, fault: 'partition', groups: [['@exposed'], ['r1'], ['r2'], ['r3']] },
      { at: 120, fault: 'crash', nodes: ['@exposed'] },
      { at: 200, fault: 'heal' },
    ],
  },
  'lying-primary': {
    title: 'The primary forges requests',
    description:
      'The primary alters requests, sends false replies and casts invalid votes. Signatures and quorums catch all of it.',
    settings: { duration: 480 },
    faults: [{ at: 0, fault: 'byzantine', nodes: ['r0'], behavior: 'lie' }],
  },
  'lying-successor': {
    title: 'The new primary hides a prepared request',
    description:
      'r0 executes a request and becomes unreachable. r1 takes over and proposes a null request instead, but the backups check its proof and reject the new view.',
    settings: { duration: 560, think: 'uniform:30:80' },
    faults: [
      { at: 0, fault: 'byzantine', nodes: ['r1'], behavior: 'lie' },
      { at: 40, fault: 'cut', from: ['@exposed'], to: ['@rest'] },
      { at: 320, fault: 'heal' },
    ],
  },
  'too-few-replicas': {
    title: 'Too few replicas (n = 3f)',
    description:
      'With three replicas, the quorum must be two to tolerate a silent replica. Two quorums can then overlap only in the Byzantine one.',
    settings: { replicas: 3, unsafe: true, duration: 240, think: 'uniform:30:50' },
    faults: [{ at: 0, fault: 'byzantine', nodes: ['r0'], behavior: 'equivocate' }],
  },
};
