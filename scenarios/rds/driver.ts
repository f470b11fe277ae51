import { pickRoundRobin, send, US_PER_MS } from '@quorum/sim';
import {
  DNS_NODE,
  RDS_PROXY_NODE,
  type RdsMessage,
  type RdsNodeContext,
  type RdsNodeEffects,
} from './protocol.ts';

/**
 * A database driver's state for one endpoint: the cached addresses and the current connection. A working
 * connection is kept even if DNS changes. The name is resolved again only for a new connection.
 */
export interface DbDriverConnection {
  readonly addresses: readonly string[];
  /** Until this uptime, the cached addresses may be used for a new connection. */
  readonly cacheExpiresAtUs: number;
  readonly connectedNodeId: string | null;
  /** Whether a response has arrived over this connection. */
  readonly isRoleVerified: boolean;
}

export const NO_DB_CONNECTION: DbDriverConnection = {
  addresses: [],
  cacheExpiresAtUs: 0,
  connectedNodeId: null,
  isRoleVerified: false,
};

/** Each mutant changes one of these rules. */
export interface DbDriverRules {
  /** Whether the name is resolved again after its cache entry expires. */
  readonly refreshesDns: boolean;
}
export const DEFAULT_DB_DRIVER_RULES: DbDriverRules = { refreshesDns: true };

/**
 * Returns the current connection or a new one to a cached address. If there is neither, the effects contain a
 * DNS query.
 */
export function connectOrQueryDns(
  connection: DbDriverConnection,
  isReaderEndpoint: boolean,
  ctx: RdsNodeContext,
  rules: DbDriverRules,
): { connection: DbDriverConnection; effects: RdsNodeEffects<never> } {
  if (ctx.params.proxy)
    return {
      connection: { ...connection, connectedNodeId: RDS_PROXY_NODE, isRoleVerified: true },
      effects: [],
    };
  if (connection.connectedNodeId !== null) return { connection, effects: [] };
  if (
    ctx.uptimeUs < connection.cacheExpiresAtUs ||
    (!rules.refreshesDns && connection.addresses.length > 0)
  ) {
    const connectedNodeId = pickRoundRobin(connection.addresses, getNodeIndex(ctx.nodeId));
    return { connection: { ...connection, connectedNodeId, isRoleVerified: false }, effects: [] };
  }
  return {
    connection,
    effects: [
      send<RdsMessage>(
        DNS_NODE,
        { type: 'Resolve', isReaderEndpoint },
        isReaderEndpoint ? 'reader?' : 'writer?',
      ),
    ],
  };
}

const getNodeIndex = (self: string) => Number(/\d+$/.exec(self)?.[0] ?? 1) - 1;

export function cacheDnsAnswer(
  connection: DbDriverConnection,
  addresses: readonly string[],
  usesClientTtl: boolean,
  ctx: RdsNodeContext,
): DbDriverConnection {
  const { ttl, clientTtl } = ctx.params;
  const seconds = usesClientTtl && clientTtl >= 0 ? clientTtl : ttl;
  return { ...connection, addresses, cacheExpiresAtUs: ctx.uptimeUs + seconds * 1000 * US_PER_MS };
}

export const markConnectionLost = (connection: DbDriverConnection, to: string): DbDriverConnection =>
  connection.connectedNodeId === to
    ? { ...connection, connectedNodeId: null, isRoleVerified: false }
    : connection;
export const markConnectionVerified = (
  connection: DbDriverConnection,
  responder: string,
): DbDriverConnection =>
  connection.connectedNodeId === responder && !connection.isRoleVerified
    ? { ...connection, isRoleVerified: true }
    : connection;

/** Only the last node of a role uses `clientTtl` instead of the DNS record's TTL. */
export const isLastNodeOfRole = (ctx: RdsNodeContext, role: string): boolean =>
  ctx.nodesWithRole(role).at(-1) === ctx.nodeId;
