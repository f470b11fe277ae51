import type { ScenarioDisplayConfig } from '@quorum/sim';
import { RESPONSE_STYLE } from '@quorum/sim';
import { CORRECT_S3_FRONT_END_RULES, createS3FrontEndProtocol } from './front-end.ts';
import { createMetadataIndexProtocol } from './metadata.ts';

/** The front-end and index protocols, which both single-Region scenarios use. */
export const s3RegionProtocols = {
  front: createS3FrontEndProtocol(CORRECT_S3_FRONT_END_RULES),
  index: createMetadataIndexProtocol(),
};

export const s3RegionStateStyles: ScenarioDisplayConfig<never>['states'] = {
  cache: { tone: 'secondary', legend: 'front-end cache', verb: 'has cached' },
  witness: { tone: 'good', legend: 'witness', verb: 'has recorded' },
  index: { tone: 'strong', legend: 'metadata index', verb: 'has' },
};

export const s3RegionMessageStyles: ScenarioDisplayConfig<never>['messages'] = {
  Read: { style: 'quiet', legend: 'read' },
  Write: { style: 'request', legend: 'write' },
  Reply: RESPONSE_STYLE,
  Refused: { style: 'bad', legend: 'rejected (412 or 409)', noun: '412 or 409' },
  Load: { style: 'quiet', legend: 'read' },
  Loaded: RESPONSE_STYLE,
  List: { style: 'quiet', legend: 'read' },
  Listed: RESPONSE_STYLE,
  Store: { style: 'request', legend: 'write' },
  Stored: RESPONSE_STYLE,
  Check: { style: 'grant', legend: 'witness request', noun: 'freshness check' },
  Checked: RESPONSE_STYLE,
  Wrote: { style: 'grant', legend: 'witness request', noun: 'write notification' },
  Noted: RESPONSE_STYLE,
  Hello: { style: 'grant', legend: 'witness request', noun: 'witness registration' },
  Changed: { style: 'data', legend: 'async update' },
};
