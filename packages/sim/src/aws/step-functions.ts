/**
 * The published limits of AWS Step Functions in US East (N. Virginia). New accounts start with lower limits
 * that grow with use.
 */
import { type AwsPublishedValue, createAwsDocsCitationFactory, defineAwsPublishedValue } from './constant.ts';

const guide = createAwsDocsCitationFactory('https://docs.aws.amazon.com/step-functions/latest/dg', '2026-12');
const QUOTAS = guide('Step Functions service quotas', 'service-quotas');

/** In a standard workflow, each step runs exactly once and is recorded. */
export const STANDARD_WORKFLOW_LIMITS = {
  longest: defineAwsPublishedValue(31_536_000_000, 'ms', 'maximum execution time (one year)', QUOTAS),
  payload: defineAwsPublishedValue(256, 'KiB', 'maximum size of a state’s input or output', QUOTAS),
} as const satisfies Record<string, AwsPublishedValue>;
