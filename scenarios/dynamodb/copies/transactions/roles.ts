import type { StatesByRole } from '../../../../src/sim/scenario.ts';
import { createAccountItemProtocol } from './account.ts';
import { bankingAppProtocol } from './apps.ts';
import { createTransactionCoordinatorProtocol } from './coordinator.ts';

export const dynamoDbTransactionRoles = {
  coordinator: createTransactionCoordinatorProtocol(),
  account: createAccountItemProtocol(),
  'transaction app': bankingAppProtocol,
};

export type DynamoDbTransactionStates = StatesByRole<typeof dynamoDbTransactionRoles>;
