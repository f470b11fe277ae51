import {
  defineScenario,
  getNetworkConfig,
  type LiveSimulationState,
  NON_BYZANTINE_FAULTS,
} from '@quorum/sim';
import { byzantineBehaviors } from './byzantine-behaviors.ts';
import { describeNode } from './describe-node.ts';
import { createPbftMetricsCollector, metrics } from './metrics.ts';
import { mutants } from './mutants.ts';
import { params, validatePbftParams } from './params.ts';
import { findPbftHighlightSpan, formatPbftAssumptionsFooter, formatPbftHeadline } from './presentation.ts';
import { presets } from './presets.ts';
import { properties, tooManyFaultyReplicas } from './properties.ts';
import { type PbftStates, pbftRoles } from './roles.ts';
import type { PbftReplicaState } from './state.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

/** Returns the primary of the highest view that has started, if it is up. */
function findPrimary(world: LiveSimulationState<PbftStates>): string | undefined {
  const replicas = world.actors.filter((a) => a.role === 'replica').map((a) => a.id);
  const view = Math.max(
    0,
    ...world.listStates('replica').map(({ state }) => (state.mode === 'normal' ? state.view : 0)),
  );
  const id = replicas[view % replicas.length];
  return id !== undefined && world.isUp(id) ? id : undefined;
}

const hasUnexecutedCertificate = (state: PbftReplicaState): boolean =>
  Object.values(state.certificates).some((c) => c.seq > state.lastExecutedSeq);

export default defineScenario({
  id: 'pbft',
  title: 'PBFT: Byzantine fault tolerance',
  summary:
    'Three-phase consensus with Byzantine faults: 3f + 1 replicas, quorums of 2f + 1 and view changes.',
  topic: 'consensus',
  sources: [
    'Castro & Liskov, Practical Byzantine Fault Tolerance (OSDI 1999)',
    'Castro & Liskov, Practical Byzantine Fault Tolerance and Proactive Recovery (ACM TOCS 20(4), 2002)',
    'Lamport, Shostak & Pease, The Byzantine Generals Problem (ACM TOPLAS 4(3), 1982)',
  ],
  params,
  validateParams: validatePbftParams,
  presets,
  stories,
  vocabulary,
  roles: pbftRoles,
  actors: (params) => [
    ...Array.from({ length: params.replicas }, (_, i) => ({ id: `r${i}`, role: 'replica' })),
    ...Array.from({ length: params.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
  ],
  durationMs: (params) => params.duration,
  network: getNetworkConfig,
  targets: {
    primary: findPrimary,
    backup: (world) => {
      const primaryId = findPrimary(world);
      return world.listStates('replica').flatMap(({ id }) => (id === primaryId ? [] : [id]));
    },
    /** The primary, at a moment when a backup has prepared a request that no replica has executed. */
    exposed: (world) => {
      const replicas = world.listStates('replica');
      const lastExecuted = Math.max(0, ...replicas.map(({ state }) => state.lastExecutedSeq));
      const primaryId = findPrimary(world);
      const isExposed = replicas.some(
        ({ id, state }) =>
          id !== primaryId && hasUnexecutedCertificate(state) && state.lastExecutedSeq === lastExecuted,
      );
      return isExposed ? primaryId : undefined;
    },
  },
  byzantineBehaviors,
  exemptions: [tooManyFaultyReplicas],
  faultModel: NON_BYZANTINE_FAULTS,
  properties,
  mutants,
  metrics,
  createMetricsCollector: createPbftMetricsCollector,
  describeNode,
  countdowns: { viewChangeTimeout: 'view change timeout' },
  presentation: {
    leadsWithCluster: true,
    lanes: ['replica'],
    states: {
      primary: { tone: 'strong', legend: 'primary (orders requests)', staleLegend: 'old primary' },
      backup: { tone: 'quiet', legend: 'backup' },
      changing: { tone: 'warning', legend: 'changing views', verb: 'is changing to' },
    },
    messages: {
      PrePrepare: { style: 'data', legend: 'pre-prepare', noun: 'pre-prepare' },
      Prepare: { style: 'grant', legend: 'prepare' },
      Commit: { style: 'decide', legend: 'commit' },
      ViewChange: { style: 'request', legend: 'view change', noun: 'ViewChange' },
      NewView: { style: 'request', legend: 'view change', noun: 'NewView' },
      Checkpoint: { style: 'quiet', legend: 'other messages', noun: 'checkpoint' },
      Request: { style: 'quiet', legend: 'other messages', noun: 'request' },
      Reply: { style: 'quiet', legend: 'other messages', noun: 'reply' },
      Fetch: { style: 'quiet', legend: 'other messages', noun: 'state request' },
      State: { style: 'quiet', legend: 'other messages', noun: 'state transfer' },
    },
    headline: formatPbftHeadline,
    span: findPbftHighlightSpan,
    footer: formatPbftAssumptionsFooter,
  },
});
