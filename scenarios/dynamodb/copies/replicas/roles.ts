import type { StatesByRole } from '@quorum/sim';
import { pickRandomElement, pickRoundRobin } from '@quorum/sim';
import { createDynamoDbAppProtocol, createPlannedDynamoDbOperation } from '../app.ts';
import type { ReplicationGroupParams } from './params.ts';
import { createPartitionReplicaProtocol } from './protocol.ts';

/**
 * `app1` and `app4` write, and the others read. By default, `app3` uses eventually consistent reads, as
 * DynamoDB does.
 */
const replicationGroupAppProtocol = createDynamoDbAppProtocol<ReplicationGroupParams>({
  followsLeader: true,
  planNext(ctx, startedCount, op) {
    const { consistency } = ctx.params;
    if (ctx.nodeId === 'app1' || ctx.nodeId === 'app4')
      return startedCount % 3 === 2
        ? createPlannedDynamoDbOperation('get', 'x')
        : createPlannedDynamoDbOperation('put', 'x', op);
    const readsEventually = consistency === 'eventual' || (consistency === 'both' && ctx.nodeId === 'app3');
    return createPlannedDynamoDbOperation(readsEventually ? 'read' : 'get', 'x');
  },
  chooseServers(ctx, { operation: { f }, attempt, leader, timeoutCount }, appIndex) {
    const replicas = ctx.nodesWithRole('replica');
    if (f === 'read') return [pickRandomElement(ctx, replicas)];
    // An application that does not know the leader starts with the replica in its own Availability Zone.
    return [leader ?? pickRoundRobin(replicas, appIndex + timeoutCount + attempt - 1)];
  },
});

export const replicationGroupRoles = {
  replica: createPartitionReplicaProtocol(),
  'replica app': replicationGroupAppProtocol,
};

export type ReplicationGroupStates = StatesByRole<typeof replicationGroupRoles>;
