import { defineVariant, describeDurationDistribution, getNetworkConfig } from '@quorum/sim';
import { createNumberedNodes } from '../nodes.ts';
import { validateS3ClientParams, validateS3OperationCount } from '../params.ts';
import { CORRECT_S3_FRONT_END_RULES, createS3FrontEndProtocol } from './front-end.ts';
import { METADATA_INDEX_NODE_ID, WITNESS_NODE_ID } from './messages.ts';
import {
  CORRECT_METADATA_INDEX_RULES,
  createMetadataIndexProtocol,
  createS3WitnessProtocol,
} from './metadata.ts';
import { createReadConsistencyMetricsCollector, readConsistencyMetrics } from './metrics.ts';
import { s3RegionParams } from './params.ts';
import { findReadConsistencySpan, formatReadConsistencyHeadline } from './presentation.ts';
import { readConsistencyProperties } from './properties.ts';
import { readConsistencyRoles } from './roles.ts';
import { s3RegionMessageStyles, s3RegionStateStyles } from './shared.ts';

/** Shows what a read returns after a write in one Region, both today and before December 2020. */
export const readConsistencyScenario = defineVariant({
  selectedBy: { workload: 'objects' },
  params: s3RegionParams,
  validateParams: (params) => validateS3ClientParams(params) ?? validateS3OperationCount(params),
  presets: {
    'strong-today': {
      title: 'Strong read-after-write consistency',
      description:
        'Caches can still be stale, but each front end checks with the witness before responding. Compare with eventual-before-2020.',
      seed: 6,
    },
    'eventual-before-2020': {
      title: 'S3 before December 2020',
      description:
        'With eventual consistency, the same clients see a cached 404, a stale read after an overwrite, and a deleted key in a listing.',
      settings: { consistency: 'eventual' },
      seed: 6,
    },
  },
  roles: readConsistencyRoles,
  actors: (params) => [
    ...createNumberedNodes(params.fronts, 'front', 'front'),
    ...(params.consistency === 'strong' ? [{ id: WITNESS_NODE_ID, role: 'witness' }] : []),
    { id: METADATA_INDEX_NODE_ID, role: 'index' },
    ...createNumberedNodes(params.clients, 'c', 'client'),
  ],
  durationMs: (params) => params.duration,
  network: getNetworkConfig,
  properties: readConsistencyProperties,
  mutants: {
    'skips-witness-check': {
      description: 'a front end responds from its cache without checking with the witness',
      breaks: 'strong read-after-write',
      roles: { front: createS3FrontEndProtocol({ ...CORRECT_S3_FRONT_END_RULES, consultsWitness: false }) },
    },
    'witness-ignores-versions': {
      description: 'the witness reports every cache entry as up to date',
      breaks: 'strong read-after-write',
      roles: { witness: createS3WitnessProtocol({ comparesVersions: false }) },
    },
    'notifies-witness-late': {
      description: 'a write is acknowledged before the witness is notified',
      breaks: 'strong read-after-write',
      roles: {
        index: createMetadataIndexProtocol({ ...CORRECT_METADATA_INDEX_RULES, notifiesWitnessFirst: false }),
      },
    },
    'cache-miss-returns-404': {
      description: 'a front end returns 404 on a cache miss instead of reading the index',
      breaks: 'read-after-create consistency',
      roles: { front: createS3FrontEndProtocol({ ...CORRECT_S3_FRONT_END_RULES, loadsOnCacheMiss: false }) },
      preset: 'eventual-before-2020',
      settings: { objects: 3 },
    },
    'no-cache-propagation': {
      description: 'changes never propagate to the other front ends',
      breaks: 'cache convergence',
      roles: {
        front: createS3FrontEndProtocol({ ...CORRECT_S3_FRONT_END_RULES, appliesChangeNotices: false }),
      },
      preset: 'eventual-before-2020',
    },
  },
  metrics: readConsistencyMetrics,
  createMetricsCollector: createReadConsistencyMetricsCollector,
  presentation: {
    lanes: ['front', 'witness', 'index'],
    states: s3RegionStateStyles,
    messages: s3RegionMessageStyles,
    headline: formatReadConsistencyHeadline,
    span: findReadConsistencySpan,
    footer: (params) =>
      params.consistency === 'strong'
        ? 'Based on Vogels 2021, with one node per cache, witness and index. LIST reads the index. Latencies are assumed.'
        : `Models S3 before December 2020. Changes reach other caches after ${describeDurationDistribution(params.propagation.text)} (an assumption).`,
  },
});
