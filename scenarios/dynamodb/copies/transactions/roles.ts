import type { StatesByRole } from '@quorum/sim';
import { pickRoundRobin } from '@quorum/sim';
import { createDynamoDbAppProtocol, createPlannedDynamoDbOperation } from '../app.ts';
import { splitMultiItemKey } from '../messages.ts';
import { createAccountItemProtocol } from './account.ts';
import { createTransactionCoordinatorProtocol } from './coordinator.ts';
import { ACCOUNT_IDS, type DynamoDbTransactionParams } from './params.ts';

/**
 * Applications transfer money between three accounts. `app3` sums the balances instead, alternating between
 * TransactGetItems and separate GetItem calls.
 */
const bankingAppProtocol = createDynamoDbAppProtocol<DynamoDbTransactionParams>({
  planNext(ctx, startedCount) {
    if (ctx.nodeId === 'app3')
      return createPlannedDynamoDbOperation(
        startedCount % 2 === 0 ? 'transact-get' : 'get-each',
        ACCOUNT_IDS.join('+'),
      );
    const from = ctx.randomInt(0, ACCOUNT_IDS.length - 1);
    const to = (from + ctx.randomInt(1, ACCOUNT_IDS.length - 1)) % ACCOUNT_IDS.length;
    return createPlannedDynamoDbOperation(
      'transfer',
      `${ACCOUNT_IDS[from]}→${ACCOUNT_IDS[to]}`,
      ctx.params.amount,
    );
  },
  chooseServers(ctx, { operation: { f, key }, itemsRead }, appIndex) {
    if (f === 'get-each')
      return splitMultiItemKey(key)
        .filter((id) => !(id in itemsRead))
        .slice(0, 1);
    const coordinators = ctx.nodesWithRole('coordinator');
    return [pickRoundRobin(coordinators, appIndex)];
  },
  usesFreshTokens: (params) => params.tokens === 'new',
});

export const dynamoDbTransactionRoles = {
  coordinator: createTransactionCoordinatorProtocol(),
  account: createAccountItemProtocol(),
  'transaction app': bankingAppProtocol,
};

export type DynamoDbTransactionStates = StatesByRole<typeof dynamoDbTransactionRoles>;
