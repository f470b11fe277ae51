import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { countMessages } from '@quorum/sim';
import { CRDT_DEFINITIONS } from './data-types.ts';
import type { CrdtParams } from './params.ts';
import {
  findOverwrittenConcurrentWrite,
  haveCrdtReplicasConverged,
  withNewLocalUpdate,
} from './properties.ts';
import type { CrdtStates } from './roles.ts';
import {
  type CrdtUpdateRegistry,
  computeExpectedCrdtValue,
  findAddsSurvivingConcurrentRemoves,
} from './spec.ts';

export const crdtMetrics = {
  updates: { title: 'updates applied', unit: 'updates', description: 'updates accepted by any replica' },
  refused: { unit: 'operations', description: 'operations that a replica rejected' },
  lost: {
    title: 'lost updates',
    unit: 'updates',
    description: 'updates that no replica has at the end of the run, for example after a disk failure',
  },
  converged_ms: {
    title: 'convergence time',
    unit: 'ms',
    description: 'time from the last update or the end of the last partition until the replicas converged',
  },
  messages: {
    unit: 'messages',
    description: 'messages between replicas',
    counter: countMessages('State', 'Digest'),
  },
  state_bytes: {
    title: 'state transferred',
    unit: 'bytes',
    description: 'total size of the serialized state sent between replicas',
  },
  overwritten: {
    title: 'concurrent writes discarded',
    unit: 'writes',
    description: 'writes that a replica discarded in favor of a concurrent write (lww-register)',
  },
  add_wins: {
    title: 'adds that survived a remove',
    unit: 'adds',
    description: 'adds that survived a concurrent remove (or-set)',
  },
  tombstones: {
    title: 'peak tombstones per replica',
    unit: 'tombstones',
    description: 'the largest number of tombstones on any one replica (or-set)',
  },
  excess: {
    unit: '',
    description: 'how far the highest counter value exceeded the true total',
  },
  lowest: { unit: '', description: 'the lowest counter value, if it went negative (pn-counter)' },
} satisfies MetricDefinitions;

export function createCrdtMetricsCollector(params: CrdtParams) {
  let registry: CrdtUpdateRegistry = {};
  let lastChangeAt = 0;
  let convergedAt: number | undefined;
  let bytes = 0;
  let refused = 0;
  let tombstones = 0;
  let lowest = 0;
  const overwritten = new Set<number>();
  return {
    eventKinds: ['fault', 'return', 'sample'],
    event(event) {
      if (event.kind === 'sample') bytes += event.value;
      else if (event.kind === 'return') refused += event.outcome === 'fail' ? 1 : 0;
      else if (event.kind === 'fault' && event.fault === 'heal') {
        lastChangeAt = event.at;
        convergedAt = undefined;
      }
      return undefined;
    },
    changed({ role, before, after }, world) {
      if (role !== 'replica' || !after) return undefined;
      const lost = findOverwrittenConcurrentWrite(registry, before, after);
      if (lost) overwritten.add(lost[0].operationId);
      const updatedRegistry = withNewLocalUpdate(registry, before, after);
      if (updatedRegistry !== registry) {
        registry = updatedRegistry;
        lastChangeAt = world.now;
        convergedAt = undefined;
      }
      if ('gone' in after.data) tombstones = Math.max(tombstones, Object.keys(after.data.gone).length);
      if (params.type === 'pn-counter')
        lowest = Math.min(lowest, Number(CRDT_DEFINITIONS[params.type].value(after.data)));
      if (before?.data === after.data && before.appliedUpdateIds === after.appliedUpdateIds) return undefined;
      if (convergedAt === undefined && haveCrdtReplicasConverged(world, params)) convergedAt = world.now;
      return undefined;
    },
    evidence: () =>
      params.type === 'or-set'
        ? {
            text: 'Survives a concurrent remove',
            ops: findAddsSurvivingConcurrentRemoves(registry).map(({ operationId }) => operationId),
            isExpected: true,
          }
        : { text: 'Lost to a concurrent write', ops: [...overwritten] },
    end(world) {
      const isCounter = params.type === 'g-counter' || params.type === 'pn-counter';
      const replicas = world.listStates('replica').map(({ state }) => state);
      const values = replicas.map((state) => Number(CRDT_DEFINITIONS[params.type].value(state.data)));
      const updates = Object.keys(registry).map(Number);
      return {
        updates: updates.length,
        ...(refused > 0 && { refused }),
        ...(replicas.length > 0 && {
          lost: updates.filter((op) => !replicas.some((state) => state.appliedUpdateIds.includes(op))).length,
        }),
        ...(convergedAt !== undefined && { converged_ms: Math.max(0, convergedAt - lastChangeAt) / 1000 }),
        state_bytes: bytes,
        ...(params.type === 'lww-register' && { overwritten: overwritten.size }),
        ...(params.type === 'or-set' && {
          add_wins: findAddsSurvivingConcurrentRemoves(registry).length,
          tombstones,
        }),
        ...(isCounter &&
          values.length > 0 && {
            excess: Math.max(...values) - Number(computeExpectedCrdtValue(params.type, updates, registry)),
          }),
        ...(lowest < 0 && { lowest }),
      };
    },
  } satisfies MetricsCollector<CrdtStates>;
}

export type CrdtMetrics = RunMetrics<typeof crdtMetrics, typeof createCrdtMetricsCollector>;
