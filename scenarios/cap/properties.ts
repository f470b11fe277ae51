import type { CorrectnessProperty, StateChange, TraceEvent } from '@quorum/sim';
import { createHistoryConsistencyMonitor, FaultFreePeriodTracker } from '@quorum/sim';
import type { ApReplicaState, VectorClockedVersion } from './ap-replica.ts';
import type { CpReplicaState } from './cp-replica.ts';
import type { CapParams } from './params.ts';
import type { CapStates } from './roles.ts';

const linearizable: CorrectnessProperty<CapParams, CapStates> = {
  kind: 'always',
  description:
    'Every operation appears to take effect atomically at some point between its request and its response. This is the C in CAP (Gilbert & Lynch 2002).',
  exemptions: [
    {
      applies: (params) => params.mode !== 'cp',
      reason: 'An AP store answers without waiting for other replicas, so a read can miss a completed write.',
    },
  ],
  monitor: () => createHistoryConsistencyMonitor('map', 'linearizable'),
};

interface TrackedRequest {
  readonly operationName: string;
  readonly key: string;
  hasReachedReplica: boolean;
  isExempt: boolean;
}

/**
 * Availability in the CAP sense: every request that reaches a live replica gets a non-error response.
 * Requests or responses lost between client and replica, and replicas that stop, do not count as violations.
 */
const available: CorrectnessProperty<CapParams, CapStates> = {
  kind: 'always',
  testedBy: ['ops_ok', 'ops_failed', 'ops_unknown'],
  description:
    'Every request that reaches a live replica gets a non-error response. This is the A in CAP (Gilbert & Lynch 2002).',
  exemptions: [
    {
      applies: (params) => params.mode !== 'ap',
      reason: 'A CP store refuses a request when it cannot reach a majority.',
    },
  ],
  monitor() {
    // A message can outlive its operation, so it is tied to that operation's request and not to its client.
    const requestByMessageId = new Map<number, TrackedRequest | undefined>();
    const requestByClient = new Map<string, TrackedRequest>();
    const clientByOp = new Map<number, string>();
    const silentNodes = new Set<string>();
    return {
      event(event, world) {
        switch (event.kind) {
          case 'invoke':
            clientByOp.set(event.op, event.process);
            requestByClient.set(event.process, {
              operationName: event.f,
              key: event.key,
              hasReachedReplica: false,
              isExempt: false,
            });
            break;
          case 'send':
            if (event.type === 'Request' && !silentNodes.has(event.to))
              requestByMessageId.set(event.id, requestByClient.get(event.from));
            else if (event.type === 'Answer') exemptRequest(requestByClient.get(event.to));
            break;
          case 'deliver': {
            const request = requestByMessageId.get(event.id);
            requestByMessageId.delete(event.id);
            if (request) request.hasReachedReplica = true;
            break;
          }
          case 'drop':
            requestByMessageId.delete(event.id);
            break;
          case 'fault':
            if (event.fault === 'byzantine') for (const id of event.nodes) silentNodes.add(id);
            if (event.fault === 'crash' || event.fault === 'pause' || event.fault === 'byzantine')
              for (const request of requestByClient.values()) exemptRequest(request);
            break;
          case 'return': {
            const client = clientByOp.get(event.op);
            const request = client === undefined ? undefined : requestByClient.get(client);
            if (client !== undefined) requestByClient.delete(client);
            if (event.outcome === 'ok' || !request?.hasReachedReplica || request.isExempt) break;
            if (world.actors.some((a) => a.role !== 'client' && !world.isUp(a.id))) break;
            return `${client}’s ${request.operationName === 'get' ? 'read of' : 'write to'} ${request.key} reached a live replica but ${event.outcome === 'fail' ? 'was rejected' : 'got no response'}`;
          }
        }
        return undefined;
      },
    };
  },
};

function exemptRequest(request: TrackedRequest | undefined): void {
  if (request) request.isExempt = true;
}

const converged: CorrectnessProperty<CapParams, CapStates> = {
  kind: 'eventually',
  description:
    'After writes and faults stop, all replicas have the same data within one round of anti-entropy.',
  isChecked: (params) => params.mode === 'ap',
  monitor(params) {
    const stablePeriod = new FaultFreePeriodTracker(params.loss > 0);
    let lastWriteAt = 0;
    let wasChecked = false;
    return {
      event(event) {
        stablePeriod.observe(event);
        if (event.kind === 'invoke' && event.f === 'put') lastWriteAt = event.at;
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        const since = stablePeriod.getStableSinceUs(world);
        // Anti-entropy runs within 1.5 sync periods, and a message in flight is allowed ten mean delays.
        const requiredUs = (1.5 * params.sync + 10 * params.latency.mean) * 1000;
        if (since === undefined || world.now - Math.max(since, lastWriteAt) < requiredUs) return undefined;
        wasChecked = true;
        const replicas = world
          .listStates('eventual')
          .map(({ id, state }) => ({ id, data: formatCapReplicaData(state) }));
        const first = replicas[0];
        const other = replicas.find((h) => h.data !== first?.data);
        return first && other
          ? `${first.id} has ${first.data} but ${other.id} has ${other.data}, ${Math.round((world.now - since) / 1000)} ms after the last fault`
          : undefined;
      },
    };
  },
};

export const formatCapReplicaData = (state: CpReplicaState | ApReplicaState): string =>
  Object.entries(state.versionsByKey)
    .map(
      ([key, versions]) =>
        `${key}=${Array.isArray(versions) ? versions.map((c: VectorClockedVersion) => c.value).join('|') : versions.value}`,
    )
    .sort()
    .join(' ') || 'nothing';

/**
 * Tracks whether each write acknowledged by the AP store is still stored, was knowingly replaced, or was
 * lost.
 */
export class AcknowledgedWriteTracker {
  readonly #versions = new Map<number, VectorClockedVersion>();
  readonly #acknowledged = new Set<number>();
  /**
   * The ids of versions that a later write directly replaced. Version vectors cannot tell us this, because
   * they also cover versions that the replica had already discarded.
   */
  readonly #replaced = new Set<number>();
  /** A crashed replica keeps its entry, because its versions are still on its disk. */
  readonly #storedByReplica = new Map<string, readonly VectorClockedVersion[]>();

  onStateChange({ role, node, before, after }: StateChange<CapStates>): void {
    if (role !== 'eventual' || !after) return;
    this.#storedByReplica.set(node, Object.values(after.versionsByKey).flat());
    for (const [key, versions] of Object.entries(after.versionsByKey))
      for (const version of versions) {
        // A version first appears at the replica that accepted the write.
        if (this.#versions.has(version.op)) continue;
        this.#versions.set(version.op, version);
        const previous = before?.versionsByKey[key];
        for (const old of previous ?? []) this.#replaced.add(old.op);
      }
  }
  event(event: TraceEvent): void {
    if (event.kind === 'return' && event.outcome === 'ok') this.#acknowledged.add(event.op);
  }
  /** Returns the acknowledged writes that no replica stores and that no later write knowingly replaced. */
  findLostWrites(): VectorClockedVersion[] {
    const storedVersions = [...this.#storedByReplica.values()].flat();
    const accountedOps = new Set([...this.#replaced, ...storedVersions.map((version) => version.op)]);
    return [...this.#versions.values()].filter(
      (version) => this.#acknowledged.has(version.op) && !accountedOps.has(version.op),
    );
  }
}

const noAcknowledgedWriteLost: CorrectnessProperty<CapParams, CapStates> = {
  kind: 'always',
  testedBy: ['ops_ok'],
  description:
    'At the end of the run, every acknowledged write is either still stored or was replaced by a write that had seen it.',
  isChecked: (params) => params.mode === 'ap',
  exemptions: [
    {
      applies: (params) => params.merge !== 'siblings',
      reason: 'Last write wins keeps only one of two concurrent writes.',
    },
  ],
  monitor() {
    const writes = new AcknowledgedWriteTracker();
    return {
      changed(change) {
        writes.onStateChange(change);
        return undefined;
      },
      event(event) {
        writes.event(event);
        return undefined;
      },
      end(world) {
        // A crashed replica may store a write that the others lack, so nothing can be concluded while one is
        // down.
        if (world.actors.some((a) => !world.isUp(a.id))) return undefined;
        const lost = writes.findLostWrites();
        const first = lost[0];
        return first
          ? `${first.replica} acknowledged the write of ${JSON.stringify(first.value)}, but a concurrent write overwrote it${lost.length > 1 ? ` (${lost.length} writes lost in total)` : ''}`
          : undefined;
      },
    };
  },
};

const minorityRefuses: CorrectnessProperty<CapParams, CapStates> = {
  kind: 'sometimes',
  description: 'A replica that cannot reach a majority rejects requests.',
  monitor: () => ({
    changed: ({ role, node, after }) =>
      role === 'quorum' && after?.isRefusingRequests ? `${node} rejects requests` : undefined,
  }),
};

const siblingsOccur: CorrectnessProperty<CapParams, CapStates> = {
  kind: 'sometimes',
  description: 'A replica stores concurrent versions of a key as siblings.',
  monitor: () => ({
    changed: ({ role, node, after }) =>
      role === 'eventual' &&
      after &&
      Object.values(after.versionsByKey).some((versions) => versions.length > 1)
        ? `${node} has siblings`
        : undefined,
  }),
};

export const capProperties = {
  linearizable,
  availability: available,
  convergence: converged,
  'no lost writes': noAcknowledgedWriteLost,
  'minority rejects requests': minorityRefuses,
  'siblings occur': siblingsOccur,
} satisfies Record<string, CorrectnessProperty<CapParams, CapStates>>;
