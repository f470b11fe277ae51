import { defineComponentKind } from '../kind.ts';
import queue from './queue.ts';

/**
 * Each subscription buffers and redelivers messages like a queue of its own, as in Google Cloud Pub/Sub or in
 * the usual pairing of SNS with SQS. The settings and their defaults are therefore those of a queue.
 */
export default defineComponentKind({
  id: 'topic',
  title: 'Pub/sub topic',
  description: 'Delivers a copy of every message to each subscriber. Failed deliveries are retried.',
  aliases: [
    'sns',
    'sns topic',
    'pub/sub',
    'publish subscribe',
    'eventbridge',
    'event grid',
    'event bus',
    'message bus',
    'bus',
    'fanout exchange',
    'nats',
  ],
  stores: 'messages',
  settings: queue.settings,
  // SNS does not charge for deliveries to SQS or Lambda.
  getBilledUsage: (_, month) => [['sns.publishes', month.requests]],
  station: queue.station,
});
