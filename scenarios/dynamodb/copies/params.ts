import { distributionParam, intParam, numberParam, type ParamValues, US_PER_MS } from '@quorum/sim';
import { dynamoDbScenarioChoiceParam, replicationScenarioChoiceParam } from '../options.ts';

/**
 * The parameters that the four DynamoDB replication scenarios share. Delays that AWS does not document are
 * configurable, with defaults that keep realistic proportions and fit on one timeline.
 */
export const sharedDynamoDbReplicationParams = {
  view: dynamoDbScenarioChoiceParam,
  copies: replicationScenarioChoiceParam,
  apps: intParam({
    description: 'number of applications, each running one operation at a time',
    default: 3,
    min: 1,
    max: 6,
    unit: 'apps',
  }),
  think: distributionParam({
    description: 'think time between an application’s operations',
    default: 'uniform:8:24',
    max: 60_000,
  }),
  azDelay: distributionParam({
    description:
      'one-way latency between Availability Zones (AWS says only that a round trip takes single-digit milliseconds)',
    default: 'uniform:0.5:1.5',
    max: 60_000,
  }),
  appDelay: distributionParam({
    description: 'one-way latency between an application and DynamoDB in the same Region',
    default: 'uniform:0.3:0.9',
    max: 60_000,
  }),
  clientTimeout: numberParam({
    description: 'how long an application waits for a response before timing out',
    default: 30,
    min: 0.5,
    max: 60_000,
    unit: 'ms',
  }),
  settle: numberParam({
    description: 'quiet period at the end of the run when no new operations start, for view=copies',
    default: 60,
    min: 0,
    max: 600_000,
    unit: 'ms',
  }),
  copiesMs: numberParam({
    description: 'duration of the run, for view=copies',
    default: 300,
    min: 10,
    max: 600_000,
    unit: 'ms',
  }),
} as const;

export type DynamoDbAppParams = ParamValues<typeof sharedDynamoDbReplicationParams>;

/**
 * No operation starts in the final `settle` ms of a run, because it might not finish in time to be checked.
 */
export const isTooLateToStartOperation = (uptimeUs: number, params: DynamoDbAppParams): boolean =>
  uptimeUs > (params.copiesMs - params.settle) * US_PER_MS;

/** Returns an error message if the parameters contradict each other. */
export function validateDynamoDbAppParams(params: DynamoDbAppParams): string | undefined {
  if (params.settle >= params.copiesMs)
    return `settle (${params.settle} ms) must be shorter than copiesMs (${params.copiesMs} ms), or no operation can start.`;
  if (params.think.mean <= 0)
    return 'think must be greater than 0 ms, or the applications would send requests without pausing.';
  if (params.think.mean * 3000 < params.copiesMs * params.apps)
    return `copiesMs (${params.copiesMs} ms) with a think time of ${params.think.mean} ms produces too many operations to check. The maximum is 3,000.`;
  return undefined;
}
