import { mergeVariantsIntoScenario, NON_BYZANTINE_FAULTS, rejectWipedDisks } from '@quorum/sim';
import { tableCapacityScenario } from './capacity/scenario.ts';
import { gsiLagScenario } from './copies/index/scenario.ts';
import { mrecGlobalTableScenario } from './copies/mrec/scenario.ts';
import { mrscGlobalTableScenario } from './copies/mrsc/scenario.ts';
import { replicationGroupScenario } from './copies/replicas/scenario.ts';
import { dynamoDbTransactionsScenario } from './copies/transactions/scenario.ts';
import { describeNode } from './describe-node.ts';

export default mergeVariantsIntoScenario(
  {
    id: 'dynamodb',
    title: 'DynamoDB',
    summary:
      'Partitions, hot keys, burst capacity and throttling, plus replication, indexes, transactions and global tables.',
    topic: 'aws',
    warnings: [
      { metric: 'lost_updates', text: 'writes lost' },
      { metric: 'throttled_share', text: 'requests throttled' },
      { metric: 'stale_reads', text: 'stale reads' },
      { metric: 'stale_queries', text: 'stale queries' },
      { metric: 'failed', text: 'requests rejected' },
    ],
    sources: [
      'Amazon DynamoDB Developer Guide: Burst and adaptive capacity, https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/burst-adaptive-capacity.html',
      'M. Elhemali et al.: Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database Service, USENIX ATC 2022',
    ],
    rejectFault: rejectWipedDisks(/^(?!app)/, 'DynamoDB'),
    faultModel: NON_BYZANTINE_FAULTS,
    aliases: {
      presets: {
        'leader-cut-off': 'leader-partitioned',
      },
      mutants: {
        'keeps-all-it-saves': 'unlimited-burst',
        'lifts-the-ceiling': 'no-partition-limit',
        'charges-the-refused': 'charges-throttled-requests',
        'writes-and-refuses': 'applies-throttled-writes',
        'forgets-to-answer': 'drops-throttled-requests',
        'above-quota': 'ignores-quota',
        'floods-the-index': 'ignores-index-capacity',
        'leaves-the-index-behind': 'no-index-backpressure',
        'one-copy': 'acks-before-replicating',
        'index-by-arrival': 'index-ignores-versions',
        'index-forgets': 'no-index-retries',
        'item-by-item': 'skips-prepare',
        'looks-once': 'single-phase-read',
        'raw-clock': 'non-monotonic-timestamps',
        'ignores-claims': 'ignores-promises',
      },
      params: {
        patience: 'clientTimeout',
      },
    },
    describeNode,
    countdowns: { electionTimeout: 'election timeout' },
  },
  [
    tableCapacityScenario,
    replicationGroupScenario,
    gsiLagScenario,
    dynamoDbTransactionsScenario,
    mrecGlobalTableScenario,
    mrscGlobalTableScenario,
  ],
);
