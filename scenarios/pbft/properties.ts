import type { CorrectnessProperty, Exemption, OperationValue, PlannedFault } from '@quorum/sim';
import { createHistoryConsistencyMonitor } from '@quorum/sim';
import { createHonestReplicaMonitor, PbftFaultFreePeriodTracker } from './monitors.ts';
import { hasEnoughPbftReplicas, type PbftParams } from './params.ts';
import type { PbftStates } from './roles.ts';
import { formatPbftRequestId, type PbftClientRequest, type PbftReplicaState } from './state.ts';

/**
 * PBFT's properties apply to honest replicas only (Castro & Liskov 1999, §3). Only a run's faults show which
 * replicas are honest, so these are monitors instead of folds.
 */

/** Names a request the way a diagram's client lanes do, such as "c1’s put x=2". */
const describeRequest = (request: PbftClientRequest | null): string =>
  request === null
    ? 'a no-op'
    : `${request.client}’s ${request.f} ${request.key}${request.value === null ? '' : `=${JSON.stringify(request.value)}`}`;

const tooFewReplicas: Exemption<PbftParams> = {
  applies: (params) => !hasEnoughPbftReplicas(params),
  reason: 'With fewer than 3f + 1 replicas, two quorums can overlap only in Byzantine replicas.',
};

/** Counts the replicas that lie or lose their disks. A target such as `@primary` may be a new replica each time. */
function countFaultyReplicas(faults: readonly PlannedFault[]): number {
  const crashed = faults.flatMap(({ fault, nodes = [] }) => (fault === 'crash' ? nodes : []));
  const faulty = faults
    .flatMap(({ fault, wipe, nodes = [] }) => (fault === 'byzantine' || wipe ? nodes : []))
    .flatMap((id) => (id === '@crashed' ? crashed : id));
  return (
    new Set(faulty.filter((id) => id.startsWith('r'))).size + faulty.filter((id) => id.startsWith('@')).length
  );
}

export const tooManyFaultyReplicas: Exemption<PbftParams> = {
  applies: ({ f }, faults) => countFaultyReplicas(faults) > f,
  reason: 'PBFT tolerates at most f replicas that lie or lose their disks, and this run has more.',
};

const agreement: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'always',
  testedBy: ['executed'],
  description:
    'No two honest replicas execute different requests with the same sequence number (Castro & Liskov 1999, §4.2).',
  exemptions: [tooFewReplicas],
  monitor(params) {
    const first = new Map<number, { id: string; node: string; request: PbftClientRequest | null }>();
    return createHonestReplicaMonitor(params, (node, before, after) => {
      for (const { seq, request } of listNewExecutions(before, after)) {
        const id = formatPbftRequestId(request);
        const known = first.get(seq);
        if (!known) first.set(seq, { id, node, request });
        else if (known.id !== id)
          return `${node} executes ${describeRequest(request)} as #${seq}, but ${known.node} executed ${describeRequest(known.request)}`;
      }
      return undefined;
    });
  },
};

/** Lists the requests that this state change executed. A state transfer executes none. */
const listNewExecutions = (before: PbftReplicaState | undefined, after: PbftReplicaState) =>
  after.executions.slice(before?.executions.length ?? after.executions.length);

const oneCertificate: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'always',
  testedBy: ['sent_prepare'],
  description:
    'Honest replicas never prepare two different requests with the same view and sequence number (§4.2).',
  exemptions: [tooFewReplicas],
  monitor(params) {
    const first = new Map<string, { id: string; node: string; request: PbftClientRequest | null }>();
    return createHonestReplicaMonitor(params, (node, before, after) => {
      if (before?.certificates === after.certificates) return undefined;
      for (const certificate of Object.values(after.certificates)) {
        if (before?.certificates[certificate.seq] === certificate) continue;
        const key = `${certificate.view}.${certificate.seq}`;
        const id = formatPbftRequestId(certificate.request);
        const known = first.get(key);
        if (!known) first.set(key, { id, node, request: certificate.request });
        else if (known.id !== id)
          return `${node} prepared ${describeRequest(certificate.request)} as #${certificate.seq} in view ${certificate.view}, but ${known.node} prepared ${describeRequest(known.request)}`;
      }
      return undefined;
    });
  },
};

const validity: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'always',
  testedBy: ['executed'],
  description: 'An honest replica executes only unmodified requests that a client sent (§4.1).',
  monitor(params) {
    const requested = new Map<string, string>();
    const formatOperation = (f: string, key: string, value: OperationValue) =>
      `${f} ${key}${value === null ? '' : `=${JSON.stringify(value)}`}`;
    return createHonestReplicaMonitor(
      params,
      (node, before, after) => {
        for (const { seq, request } of listNewExecutions(before, after)) {
          if (request === null) continue;
          const executed = formatOperation(request.f, request.key, request.value);
          const intended = requested.get(formatPbftRequestId(request));
          if (intended !== executed)
            return `${node} executes “${executed}” as #${seq}, but ${request.client} ${intended === undefined ? 'sent no such request' : `requested “${intended}”`}`;
        }
        return undefined;
      },
      (event) => {
        if (event.kind === 'invoke')
          requested.set(`${event.process}.${event.op}`, formatOperation(event.f, event.key, event.value));
        return undefined;
      },
    );
  },
};

const exactlyOnce: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'always',
  testedBy: ['executed'],
  description:
    'A request takes effect only once on each honest replica, no matter how many times it is proposed (§4.1).',
  monitor(params) {
    const executedIds = new Map<string, Set<string>>();
    return createHonestReplicaMonitor(params, (node, before, after) => {
      for (const { seq, request, isDuplicate } of listNewExecutions(before, after)) {
        if (request === null || isDuplicate) continue;
        const ids = executedIds.get(node) ?? new Set();
        executedIds.set(node, ids);
        if (ids.has(formatPbftRequestId(request)))
          return `${node} executes ${describeRequest(request)} a second time, as #${seq}`;
        ids.add(formatPbftRequestId(request));
      }
      return undefined;
    });
  },
};

const trueResult: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'always',
  testedBy: ['ops_ok'],
  description:
    'A client accepts only a result that an honest replica computed, because it waits for f + 1 matching replies (§4.1).',
  exemptions: [tooFewReplicas],
  monitor(params) {
    const results = new Map<string, OperationValue[]>();
    const calls = new Map<number, string>();
    return createHonestReplicaMonitor(
      params,
      (_node, before, after) => {
        for (const { request, value, isDuplicate } of listNewExecutions(before, after))
          if (request && !isDuplicate)
            results.set(formatPbftRequestId(request), [
              ...(results.get(formatPbftRequestId(request)) ?? []),
              value,
            ]);
        return undefined;
      },
      (event, byzantine) => {
        if (event.kind === 'invoke') calls.set(event.op, event.process);
        if (event.kind !== 'return' || event.outcome !== 'ok') return undefined;
        const computed = results.get(`${calls.get(event.op)}.${event.op}`) ?? [];
        return computed.includes(event.value)
          ? undefined
          : `${calls.get(event.op)} accepts the result ${JSON.stringify(event.value)}, but honest replicas computed ${computed.length > 0 ? JSON.stringify(computed[0]) : 'nothing'}${byzantine.formatExcessFaultsSuffix(params)}`;
      },
    );
  },
};

const linearizable: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'always',
  description:
    'Every operation appears to take effect atomically at some point between its request and its response (§3; Herlihy & Wing 1990).',
  exemptions: [tooFewReplicas],
  monitor: () => createHistoryConsistencyMonitor('map', 'linearizable'),
};

const requestsComplete: CorrectnessProperty<PbftParams, PbftStates> = {
  kind: 'eventually',
  description:
    'Every request completes once message delays are bounded, as long as at most f replicas are faulty (§4.5.2).',
  exemptions: [tooFewReplicas],
  monitor(params) {
    const stability = new PbftFaultFreePeriodTracker(params);
    const open = new Map<number, { at: number; process: string; f: string }>();
    let lastReturnUs = 0;
    let wasChecked = false;
    return {
      event(event) {
        stability.onEvent(event);
        if (event.kind === 'invoke') open.set(event.op, { at: event.at, process: event.process, f: event.f });
        if (event.kind === 'return') {
          open.delete(event.op);
          lastReturnUs = event.at;
        }
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        const since = stability.getStableSinceUs(world, params);
        if (since === undefined) return undefined;
        // Requests that are still within their grace period show nothing, unless others have been completing.
        wasChecked = lastReturnUs > (open.size === 0 ? 0 : since);
        const failedViewChanges = Math.max(
          0,
          ...world.listStates('replica').map(({ state }) => state.failedViewChanges),
        );
        // Allow one view change for each faulty replica that could become primary, with the timeout doubling
        // each time.
        const graceMs =
          params.retry +
          params.timeout * 2 ** (params.f + 1) +
          16 * (params.f + 1) * params.latency.mean +
          (failedViewChanges > 1 ? 2 * params.timeout * 2 ** Math.min(6, failedViewChanges) : 0);
        for (const { at, process, f } of open.values()) {
          const waitedUs = world.now - Math.max(at, since);
          if (world.isUp(process) && waitedUs > graceMs * 1000)
            return `${process} has waited ${Math.round((world.now - at) / 1000)} ms for its ${f}`;
        }
        return undefined;
      },
    };
  },
};

export const properties: Readonly<Record<string, CorrectnessProperty<PbftParams, PbftStates>>> = {
  agreement: agreement,
  'unique prepared certificates': oneCertificate,
  validity: validity,
  'exactly-once execution': exactlyOnce,
  'correct client results': trueResult,
  linearizable,
  liveness: requestsComplete,
  'view change': {
    kind: 'sometimes',
    description: 'A new primary starts a view.',
    monitor: (params) =>
      createHonestReplicaMonitor(params, (node, _before, after) =>
        after.view > 0 && after.mode === 'normal' ? `${node} enters view ${after.view}` : undefined,
      ),
  },
  'conflicting pre-prepares': {
    kind: 'sometimes',
    description: 'Two honest replicas have different pre-prepares for the same view and sequence number.',
    monitor: (params) => {
      const claims = new Map<string, PbftClientRequest | null>();
      return createHonestReplicaMonitor(params, (node, before, after) => {
        if (before?.log === after.log) return undefined;
        for (const [seq, entry] of Object.entries(after.log)) {
          if (entry.digest === null) continue;
          const key = `${after.view}.${seq}`;
          if (!claims.has(key)) claims.set(key, entry.request);
          else if (formatPbftRequestId(claims.get(key) ?? null) !== formatPbftRequestId(entry.request))
            return `${node} has a different request as #${seq}`;
        }
        return undefined;
      });
    },
  },
  'prepared request re-proposed': {
    kind: 'sometimes',
    description: 'A new primary re-proposes a prepared request in its view.',
    monitor: (params) =>
      createHonestReplicaMonitor(params, (node, _before, after) =>
        after.mode === 'normal' && after.newView?.proposals.some((proposal) => proposal.request !== null)
          ? `${node} re-proposes a request in view ${after.view}`
          : undefined,
      ),
  },
};
