import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { computeMean } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import type { ConsistencyParams } from './params.ts';
import { listReplicaContents } from './properties.ts';
import type { ConsistencyStates } from './roles.ts';

export const consistencyMetrics = {
  put_ms: {
    title: 'mean write latency',
    unit: 'ms',
    description: 'mean latency of a put, measured at the client',
  },
  get_ms: {
    title: 'mean read latency',
    unit: 'ms',
    description: 'mean latency of a get, measured at the client',
  },
  longest_get_ms: { title: 'slowest read', unit: 'ms', description: 'highest latency of any get' },
  stale_gets: {
    title: 'stale reads',
    unit: 'operations',
    description: 'gets that missed a put acknowledged before the get started',
  },
  converged_ms: {
    title: 'convergence time',
    unit: 'ms',
    description: 'time from the last acknowledged put until the replicas converged',
  },
  operations: { unit: 'operations', description: 'operations that succeeded' },
  ops_failed: { unit: 'operations', description: 'gets that received no response from any replica' },
  ops_unknown: { unit: 'operations', description: 'puts that may or may not have taken effect' },
  messages: { unit: 'messages', description: 'messages between replicas' },
} satisfies MetricDefinitions;

interface InvokedOperation {
  readonly operationName: string;
  readonly key: string;
  readonly value: unknown;
  readonly invokedAtUs: number;
  /** The values of this key that had already been overwritten when the call began. */
  readonly overwrittenValues: ReadonlySet<unknown>;
}

export function createConsistencyMetricsCollector(_params: ConsistencyParams) {
  const calls = new Map<number, InvokedOperation>();
  const latenciesMs: Record<'put' | 'get', number[]> = { put: [], get: [] };
  const outcomes = { ok: 0, fail: 0, unknown: 0 };
  /** The acknowledged puts of each key, with their invocation and return times in µs. */
  const puts = new Map<string, { value: unknown; invokedAt: number; returnedAt: number }[]>();
  let staleGets = 0;
  let lastPutAt: number | undefined;
  let convergedAt: number | undefined;

  const getOverwrittenValues = (key: string): ReadonlySet<unknown> => {
    const keyPuts = puts.get(key) ?? [];
    const overwritten = keyPuts
      .filter((a) => keyPuts.some((b) => a.returnedAt < b.invokedAt))
      .map((a) => a.value);
    return new Set(keyPuts.length > 0 ? [null, ...overwritten] : []);
  };

  return {
    eventKinds: ['invoke', 'return'],
    changed({ role }, world) {
      if (role === 'client' || role === 'visitor') return undefined;
      const replicas = listReplicaContents(world);
      if (replicas.some((c) => c.contents !== replicas[0]?.contents)) convergedAt = undefined;
      else convergedAt ??= world.now;
      return undefined;
    },
    event(event) {
      if (event.kind === 'invoke') {
        const { op, f, key, value, at } = event;
        calls.set(op, {
          operationName: f,
          key,
          value,
          invokedAtUs: at,
          overwrittenValues: f === 'get' ? getOverwrittenValues(key) : new Set(),
        });
      } else if (event.kind === 'return') {
        const call = calls.get(event.op);
        outcomes[event.outcome]++;
        if (!call || event.outcome !== 'ok') return undefined;
        latenciesMs[call.operationName === 'put' ? 'put' : 'get'].push((event.at - call.invokedAtUs) / 1000);
        if (call.operationName === 'put') {
          lastPutAt = event.at;
          const keyPuts = puts.get(call.key) ?? [];
          puts.set(call.key, [
            ...keyPuts,
            { value: call.value, invokedAt: call.invokedAtUs, returnedAt: event.at },
          ]);
        } else if (call.overwrittenValues.has(event.value)) staleGets++;
      }
      return undefined;
    },
    end(world) {
      const traffic = sumBy(
        [...world.traffic.sent].filter(([type]) => type !== 'Request' && type !== 'Answer'),
        ([, count]) => count,
      );
      return {
        ...(latenciesMs.put.length > 0 && { put_ms: computeMean(latenciesMs.put) }),
        ...(latenciesMs.get.length > 0 && {
          get_ms: computeMean(latenciesMs.get),
          longest_get_ms: Math.max(...latenciesMs.get),
        }),
        stale_gets: staleGets,
        ...(lastPutAt !== undefined &&
          convergedAt !== undefined && { converged_ms: Math.max(0, convergedAt - lastPutAt) / 1000 }),
        operations: outcomes.ok,
        ...(outcomes.fail > 0 && { ops_failed: outcomes.fail }),
        ...(outcomes.unknown > 0 && { ops_unknown: outcomes.unknown }),
        messages: traffic,
      };
    },
  } satisfies MetricsCollector<ConsistencyStates>;
}

export type ConsistencyMetrics = RunMetrics<
  typeof consistencyMetrics,
  typeof createConsistencyMetricsCollector
>;
