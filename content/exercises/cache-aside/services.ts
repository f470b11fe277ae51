import {
  addTraceNote,
  createScenarioEventHelpers,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolMessage,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const { logEvent, matchEvent } = createScenarioEventHelpers<
  | { eventType: 'read' | 'grant'; key: string; by: string }
  | { eventType: 'write'; key: string; by: string; value: number }
  | { eventType: 'set'; key: string; by: string; hasLease: boolean }
  | { eventType: 'delete'; key: string; by: string; leaseHolder: string | undefined }
>();

export const INITIAL_PRICES: ReadonlyMap<string, number | null> = new Map([
  ['tea', 5],
  ['milk', 0],
  ['jam', null],
]);
const LEASE_US = 1000 * US_PER_MS;

const callSchema = z.object({ id: z.union([z.number(), z.string()]), key: z.string().max(100) });
type Call<Type extends string, Fields = unknown> = { type: Type } & z.infer<typeof callSchema> & Fields;
type DatabaseCall = Call<'Read'> | Call<'Write', { value: number }>;
type CacheCall = Call<'Get'> | Call<'Delete'> | Call<'Set', { value: unknown; lease?: number | null }>;
type Response = { type: 'Row' | 'Written'; id: number | string; value?: unknown };

const database: Protocol<
  Map<string, number | null>,
  DatabaseCall | Response,
  never,
  unknown,
  DatabaseCall['type']
> = {
  start: () => [new Map(INITIAL_PRICES)],
  onMessage: {
    Read(prices, { id, key }, by) {
      const value = prices.get(key) ?? null;
      return [
        prices,
        logEvent(`reads ${key} = ${value} for ${by}`, { eventType: 'read', key, by }),
        send(by, { type: 'Row', id, value }, `${key} = ${value}`),
      ];
    },
    Write: (prices, { id, key, value }, by) => [
      prices.set(key, value),
      setStateLabel('stored', `${key} = ${value}`),
      logEvent(`writes ${key} = ${value} for ${by}`, { eventType: 'write', key, by, value }),
      send(by, { type: 'Written', id }),
    ],
  },
  onTimer: {},
};

export const databaseProtocol = withMessageValidation(database, {
  Read: callSchema,
  Write: callSchema.extend({ value: z.number() }),
});

interface CacheState {
  readonly values: Map<string, unknown>;
  readonly leases: Map<string, { readonly token: number; readonly holder: string; readonly endUs: number }>;
}

/** Performs a call, and returns its response followed by its other effects. */
function performCacheCall({ values, leases }: CacheState, call: CacheCall, by: string, ctx: NodeContext) {
  const { key } = call;
  const lastLease = leases.get(key);
  const lease = lastLease && lastLease.endUs > ctx.uptimeUs ? lastLease : undefined;
  if (call.type === 'Get') {
    if (values.has(key)) return [{ type: 'Hit', value: values.get(key) }] as const;
    if (lease) return [{ type: 'Wait' }] as const;
    const token = ctx.nextId() + 1;
    leases.set(key, { token, holder: by, endUs: ctx.uptimeUs + LEASE_US });
    return [
      { type: 'Miss', lease: token },
      setStateLabel('leased', `${key} to ${by}`),
      logEvent(`grants lease ${token} on ${key} to ${by}`, { eventType: 'grant', key, by }),
    ] as const;
  }
  if (call.type === 'Delete') {
    values.delete(key);
    leases.delete(key);
    const text = `deletes ${key} for ${by}${lease ? `, which ends lease ${lease.token}` : ''}`;
    return [
      { type: 'Deleted' },
      setStateLabel('deleted', key),
      logEvent(text, { eventType: 'delete', key, by, leaseHolder: lease?.holder }),
    ] as const;
  }
  const entry = `${key} = ${formatSubmissionValue(call.value)}`;
  const hasLease = typeof call.lease === 'number';
  if (hasLease && call.lease !== lease?.token)
    return [
      { type: 'Rejected' },
      addTraceNote(`rejects ${entry} from ${by}, because lease ${call.lease} is not valid`),
    ] as const;
  values.set(key, call.value);
  leases.delete(key);
  const text = `stores ${entry} for ${by} ${hasLease ? `with lease ${call.lease}` : 'without a lease'}`;
  return [
    { type: 'Stored' },
    setStateLabel('stored', entry),
    logEvent(text, { eventType: 'set', key, by, hasLease }),
  ] as const;
}

function handleCacheCall(
  state: CacheState,
  call: CacheCall,
  by: string,
  ctx: NodeContext,
): HandlerResult<CacheState, ProtocolMessage> {
  const [response, ...effects] = performCacheCall(state, call, by, ctx);
  return [state, ...effects, send(by, { ...response, id: call.id })];
}

export const cacheProtocol = withMessageValidation(
  {
    start: () => [{ values: new Map(), leases: new Map() }],
    onMessage: { Get: handleCacheCall, Set: handleCacheCall, Delete: handleCacheCall },
    onTimer: {},
  },
  {
    Get: callSchema,
    Set: callSchema.extend({ value: z.json(), lease: z.number().nullish() }),
    Delete: callSchema,
  },
);
