/**
 * The published limits of AWS Step Functions in US East (N. Virginia). New accounts start with lower limits
 * that grow with use.
 */
import { type AwsPublishedValue, createAwsDocsCitationFactory, defineAwsPublishedValue } from './constant.ts';

const guide = createAwsDocsCitationFactory('https://docs.aws.amazon.com/step-functions/latest/dg', '2026-12');
const QUOTAS = guide('Step Functions service quotas', 'service-quotas');

/** In a standard workflow, each step runs exactly once and is recorded. */
export const STANDARD_WORKFLOW_LIMITS = {
  transitionRate: defineAwsPublishedValue(
    5000,
    'transitions per second',
    'state transition rate across all executions (800 in most other Regions); executions are delayed beyond it',
    QUOTAS,
  ),
  transitionBurst: defineAwsPublishedValue(
    5000,
    'transitions',
    'burst size of the token bucket for state transitions',
    QUOTAS,
  ),
  startRate: defineAwsPublishedValue(
    300,
    'executions per second',
    'rate at which executions can start (150 in most other Regions); StartExecution is throttled beyond it',
    QUOTAS,
  ),
  startBurst: defineAwsPublishedValue(
    1300,
    'executions',
    'burst size of the token bucket for starting executions',
    QUOTAS,
  ),
  history: defineAwsPublishedValue(
    25_000,
    'events',
    'maximum history events per execution; an execution that reaches the limit fails',
    QUOTAS,
  ),
  open: defineAwsPublishedValue(1_000_000, 'executions', 'maximum number of open executions', QUOTAS),
  longest: defineAwsPublishedValue(31_536_000_000, 'ms', 'maximum execution time (one year)', QUOTAS),
  payload: defineAwsPublishedValue(256, 'KiB', 'maximum size of a state’s input or output', QUOTAS),
} as const satisfies Record<string, AwsPublishedValue>;
