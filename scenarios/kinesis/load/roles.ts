import type { StatesByRole } from '@quorum/sim';
import { createStreamConsumerProtocol } from './consumer.ts';
import {
  createProducerFleetProtocol,
  DEFAULT_KINESIS_PRODUCER_RULES,
  type KinesisProducerRules,
} from './producers.ts';
import { DEFAULT_RECORD_STORE_RULES, type KinesisRecordStoreRules } from './store.ts';
import { createKinesisStreamProtocol } from './stream.ts';

/**
 * Each protocol is registered under two roles, and only one of them is drawn. Large runs use the hidden role,
 * because their messages would fill the diagram.
 */
export const createStreamRoles = (rules: Partial<KinesisRecordStoreRules>) => {
  const protocol = createKinesisStreamProtocol({ ...DEFAULT_RECORD_STORE_RULES, ...rules });
  return { stream: protocol, backstage: protocol };
};

export const createProducerRoles = (rules: Partial<KinesisProducerRules>) => {
  const protocol = createProducerFleetProtocol({ ...DEFAULT_KINESIS_PRODUCER_RULES, ...rules });
  return { producers: protocol, crowd: protocol };
};

const [shared, enhanced] = [createStreamConsumerProtocol('shared'), createStreamConsumerProtocol('enhanced')];

export const kinesisLoadRoles = {
  ...createStreamRoles({}),
  ...createProducerRoles({}),
  consumer: shared,
  reader: shared,
  enhanced,
  'enhanced reader': enhanced,
};

export type KinesisLoadStates = StatesByRole<typeof kinesisLoadRoles>;
