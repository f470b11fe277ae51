import { choiceParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { sharedParams } from '../params.ts';

export const consumerParams = {
  ...sharedParams,
  partitions: intParam({
    description: 'number of partitions',
    unit: 'partitions',
    default: 2,
    min: 1,
    max: 6,
  }),
  keys: intParam({
    description: 'number of record keys, which are used in turn from user:1',
    unit: 'keys',
    default: 4,
    min: 1,
    max: 100,
  }),
  consumers: intParam({
    description: 'number of consumers in the group',
    unit: 'consumers',
    default: 2,
    min: 1,
    max: 5,
  }),
  commit: choiceParam({
    description: 'whether a consumer commits a batch’s offset before or after processing it',
    choices: ['before', 'after'],
    default: 'after',
  }),
  maxPollRecords: intParam({
    description: 'largest batch that a consumer processes at a time (max.poll.records)',
    unit: 'records',
    default: 4,
    min: 1,
    max: 500,
  }),
  work: numberParam({
    description: 'processing time per record',
    unit: 'ms',
    default: 40,
    min: 1,
    max: 5000,
  }),
  rebalance: choiceParam({
    description:
      'which partitions a rebalance revokes: all of them (eager), or only those that move (cooperative)',
    choices: ['eager', 'cooperative'],
    default: 'cooperative',
  }),
  joinAt: numberParam({
    description: 'when the last consumer joins the group',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 20_000,
  }),
  addPartitionAfter: intParam({
    description: 'number of records after which the topic gets one more partition, or 0 for never',
    unit: 'records',
    default: 0,
    min: 0,
    max: 200,
  }),
  offsetReset: choiceParam({
    description:
      'where the group starts in an added partition, for which it has no committed offset (auto.offset.reset)',
    choices: ['earliest', 'latest'],
    default: 'latest',
  }),
};

export type ConsumerParams = ParamValues<typeof consumerParams>;
