import type {
  LiveSimulationState,
  MetricDefinitions,
  MetricsCollector,
  RunMetrics,
  TraceEvent,
  TraceEventOfKind,
} from '@quorum/sim';
import { computeMean, highlightLostOperations, PendingOperationTracker } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { classifyReadAnomaly, findWriteMissedByRead, S3KeyOperationRecorder } from '../history.ts';
import { countEvents } from './event-data.ts';
import type { ConditionalWriteStates } from './roles.ts';

/** The metrics of the scenario in which clients read and write objects in one Region. */

export const readConsistencyMetrics = {
  operations: { unit: 'operations', description: 'operations that got a response' },
  readings: { unit: 'operations', description: 'GET, HEAD and LIST requests that got a response' },
  unanswered: { unit: 'operations', description: 'operations that timed out or failed' },
  stale_reads: {
    title: 'stale reads',
    unit: 'reads',
    description: 'GET or HEAD requests that returned an old version after a newer one was acknowledged',
  },
  false_404: {
    title: 'false 404s',
    unit: 'reads',
    description: 'GET or HEAD requests that returned 404 for a key that had been written',
  },
  wrong_lists: {
    title: 'stale listings',
    unit: 'listings',
    description: 'LIST requests that missed a key, or returned an old version or a deleted key',
  },
  deleted_reads: { unit: 'reads', description: 'GET or HEAD requests that returned a deleted object' },
  stale_copies: {
    unit: 'entries',
    description: 'stale cache entries that the witness detected',
    counter: countEvents('stale cache'),
  },
  read_ms: {
    title: 'mean read latency',
    unit: 'ms',
    description: 'mean latency of GET, HEAD and LIST requests',
  },
  write_ms: {
    title: 'mean write latency',
    unit: 'ms',
    description: 'mean latency of PUT and DELETE requests',
  },
} satisfies MetricDefinitions;

export const conditionalWriteMetrics = {
  operations: readConsistencyMetrics.operations,
  unanswered: readConsistencyMetrics.unanswered,
  read_ms: readConsistencyMetrics.read_ms,
  updates: { unit: 'updates', description: 'updates that were acknowledged' },
  refused_412: {
    title: '412 Precondition Failed responses',
    unit: 'responses',
    description: '412 responses, returned when the object changed after it was read',
  },
  refused_409: {
    unit: 'responses',
    description: '409 responses, returned when another write to the object was in progress',
  },
  lost_updates: {
    title: 'lost updates',
    unit: 'updates',
    description: 'acknowledged updates that are missing from the final object',
  },
} satisfies MetricDefinitions;

/** Counts operations with and without a successful response, and measures their latency. */
class ResponseStats {
  readonly #calls = new PendingOperationTracker();
  readonly #latenciesMs: Record<'read' | 'write', number[]> = { read: [], write: [] };
  #answered = 0;
  #unanswered = 0;

  /** Returns the invocation that this event completes successfully, if any. */
  observe(event: TraceEvent): TraceEventOfKind<'invoke'> | undefined {
    const call = this.#calls.track(event);
    if (!call || event.kind !== 'return') return undefined;
    if (event.outcome !== 'ok') {
      this.#unanswered++;
      return undefined;
    }
    this.#answered++;
    const isWrite = call.f === 'put' || call.f === 'delete';
    if (call.f !== 'append') this.#latenciesMs[isWrite ? 'write' : 'read'].push((event.at - call.at) / 1000);
    return call;
  }

  getMetrics() {
    const { read, write } = this.#latenciesMs;
    return {
      operations: this.#answered,
      unanswered: this.#unanswered,
      ...(read.length > 0 && { read_ms: computeMean(read) }),
      ...(write.length > 0 && { write_ms: computeMean(write) }),
    };
  }
}

/** Counts the reads that missed an earlier write, by type of anomaly. */
export function createReadConsistencyMetricsCollector() {
  const history = new S3KeyOperationRecorder();
  const responses = new ResponseStats();
  return {
    eventKinds: ['invoke', 'return'],
    event(event) {
      history.observe(event);
      responses.observe(event);
      return undefined;
    },
    end() {
      const all = history.all;
      const wrongListings = new Set<number>();
      const anomalies = { old: 0, missing: 0, deleted: 0 };
      for (const read of all) {
        const write = findWriteMissedByRead(read, all);
        if (!write) continue;
        if (read.operationName === 'list') wrongListings.add(read.clientOpId);
        else anomalies[classifyReadAnomaly(read, write)]++;
      }
      return {
        ...responses.getMetrics(),
        readings: new Set(
          all.filter((access) => access.historyOperation.f === 'get').map((access) => access.clientOpId),
        ).size,
        stale_reads: anomalies.old,
        false_404: anomalies.missing,
        deleted_reads: anomalies.deleted,
        wrong_lists: wrongListings.size,
      };
    },
  } satisfies MetricsCollector;
}

export type ReadConsistencyMetrics = RunMetrics<
  typeof readConsistencyMetrics,
  typeof createReadConsistencyMetricsCollector
>;

/** Counts acknowledged updates, rejected attempts and lost updates. */
export function createConditionalWriteMetricsCollector() {
  const responses = new ResponseStats();
  const acknowledged = new Set<string>();
  const listLostLines = (world: LiveSimulationState<ConditionalWriteStates>) => {
    const content = String(world.getState('index')?.objects.log?.value ?? '');
    return [...acknowledged].filter((line) => !content.includes(line));
  };
  return {
    eventKinds: ['invoke', 'return'],
    event(event) {
      const call = responses.observe(event);
      if (call?.f === 'append') acknowledged.add(String(call.value));
      return undefined;
    },
    evidence(world, { events }) {
      const lines = world.isUp('index') ? listLostLines(world) : [];
      return highlightLostOperations(
        events.flatMap((event) =>
          event.kind === 'invoke' && lines.includes(String(event.value)) ? event.op : [],
        ),
      );
    },
    end(world) {
      const writers = world.listStates('writer');
      const countRejections = (status: 409 | 412) =>
        sumBy(writers, ({ state }) => state.refusalCountByStatus[status]);
      const { operations, unanswered, read_ms } = responses.getMetrics();
      return {
        operations,
        unanswered,
        read_ms,
        updates: acknowledged.size,
        refused_412: countRejections(412),
        refused_409: countRejections(409),
        ...(world.isUp('index') && { lost_updates: listLostLines(world).length }),
      };
    },
  } satisfies MetricsCollector<ConditionalWriteStates>;
}

export type ConditionalWriteMetrics = RunMetrics<
  typeof conditionalWriteMetrics,
  typeof createConditionalWriteMetricsCollector
>;
