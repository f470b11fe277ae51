import type { ScenarioPreset } from '@quorum/sim';
import type { sqsParams } from './params.ts';

export const sqsPresets: Record<string, ScenarioPreset<typeof sqsParams>> = {
  'visibility-timeout': {
    title: 'Processing outlasts the visibility timeout',
    description:
      'The timeout expires while a consumer is still working, so a second consumer gets the message and the side effect happens twice.',
    settings: { messages: 4, consumers: 3, work: 'exp:18000' },
    seed: 35,
  },
  duplicate: {
    title: 'A deleted message is delivered again',
    description:
      'Every consumer is fast and healthy, but one SQS server misses a delete. Delivery is at least once, so duplicates can always occur.',
    settings: { messages: 6, work: 'uniform:2000:6000', copies: 0.25, visibility: 15_000 },
    seed: 3,
  },
  'fifo-groups': {
    title: 'Head-of-line blocking in a FIFO group',
    description:
      'A consumer crashes while processing a message. Its group is blocked until the visibility timeout expires, but other groups continue.',
    settings: {
      kind: 'fifo',
      messages: 8,
      groups: 2,
      consumers: 3,
      arrivals: 'constant:0.5',
      work: 'uniform:3000:6000',
    },
    faults: [
      { at: 7000, fault: 'crash', nodes: ['@busy'] },
      { at: 60_000, fault: 'restart', nodes: ['@crashed'] },
    ],
  },
  'dead-letter': {
    title: 'A poison message',
    description:
      'The message fails on every attempt. After maxReceiveCount receives, SQS moves it to the dead-letter queue.',
    settings: { messages: 4, poison: 2, work: 'uniform:3000:8000', idempotent: true },
  },
  'slow-consumer': {
    title: 'The backlog outlasts the burst',
    description:
      'A short burst leaves a backlog that takes much longer to drain. Monitor the age of the oldest message rather than the queue depth.',
    settings: {
      messages: 24,
      arrivals: 'burst:0.3:8:8',
      consumers: 2,
      work: 'uniform:1800:2800',
    },
    seed: 7,
  },
  'fair-queues': {
    title: 'One tenant floods the queue',
    description:
      'Tenant A sends 20 messages at once, but the fair queue delivers other tenants’ messages first. Compare with fair=off.',
    settings: {
      messages: 12,
      arrivals: 'poisson:0.7',
      consumers: 4,
      work: 'uniform:2000:3000',
      tenants: 6,
      flood: 20,
      floodAt: 4000,
    },
    seed: 8,
  },
};
