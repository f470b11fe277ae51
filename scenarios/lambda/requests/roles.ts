import type { StatesByRole } from '@quorum/sim';
import { createLambdaFleetProtocol } from './fleet.ts';
import {
  createLambdaFrontendProtocol,
  DEFAULT_LAMBDA_SERVICE_RULES,
  executionEnvironmentProtocol,
} from './frontend.ts';

export const lambdaRequestRoles = {
  front: createLambdaFrontendProtocol(DEFAULT_LAMBDA_SERVICE_RULES),
  fleet: createLambdaFleetProtocol(DEFAULT_LAMBDA_SERVICE_RULES),
  env: executionEnvironmentProtocol,
};

export type LambdaRequestStates = StatesByRole<typeof lambdaRequestRoles>;
