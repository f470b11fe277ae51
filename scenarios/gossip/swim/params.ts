import { booleanParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { sharedGossipParams } from '../params.ts';

export const swimParams = {
  ...sharedGossipParams,
  period: numberParam({
    description: 'for membership: protocol period, in which each node probes one other node',
    unit: 'ms',
    default: 100,
    min: 10,
    max: 60000,
  }),
  ackTimeout: numberParam({
    description: 'for membership: how long a node waits for an ack before requesting indirect probes',
    unit: 'ms',
    default: 40,
    min: 1,
    max: 60000,
  }),
  helpers: intParam({
    description: 'for membership: number of nodes asked to probe indirectly (k in SWIM)',
    unit: 'nodes',
    default: 2,
    min: 0,
    max: 10,
  }),
  suspicion: booleanParam({
    description:
      'for membership: mark a node as suspect first so that it can refute; when off, a failed probe marks it dead',
    default: true,
  }),
  suspicionTimeout: numberParam({
    description: 'for membership: how long a suspect has to refute before it is declared dead',
    unit: 'ms',
    default: 700,
    min: 10,
    max: 600000,
  }),
  lifeguard: booleanParam({
    description:
      'for membership: a node whose probes keep failing assumes it may be slow and extends its timeouts (Lifeguard)',
    default: false,
  }),
} as const;

export type SwimParams = ParamValues<typeof swimParams>;
