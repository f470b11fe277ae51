import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { computeMean } from '@quorum/sim';
import { sharedGossipMetrics } from '../metrics.ts';
import type { SwimParams } from './params.ts';
import type { SwimStates } from './protocol.ts';

export const swimMetrics = {
  ...sharedGossipMetrics,
  suspicions: { unit: 'members', description: 'number of times a member started to suspect another' },
  false_positives: {
    title: 'live members declared dead',
    unit: 'members',
    description: 'number of times a live member was declared dead, counted once per incarnation',
  },
  detected_ms: {
    title: 'time to detect a crash',
    unit: 'ms',
    description: 'mean time from a crash until a member declared the node dead',
  },
  refutations: {
    unit: 'refutations',
    description: 'number of times a member incremented its incarnation number to show that it is alive',
  },
} satisfies MetricDefinitions;

export function createSwimMetricsCollector(params: SwimParams) {
  const crashTimeByNode = new Map<string, number>();
  const detectionTimesUs: number[] = [];
  const detectedNodes = new Set<string>();
  const falsePositives = new Set<string>();
  let firstCrash: { node: string; at: number } | undefined;
  let convergedUs: number | undefined;
  let sent = 0;
  /**
   * Acks to pings that are still in flight are counted too, so that the load does not depend on when the run
   * ends.
   */
  const pingsInFlight = new Set<number>();
  let suspicions = 0;
  let refutations = 0;
  return {
    eventKinds: ['send', 'deliver', 'drop'],
    changed({ node, before, after }, world) {
      if (after === undefined) {
        crashTimeByNode.set(node, world.now);
        firstCrash ??= { node, at: world.now };
        return undefined;
      }
      if (before === undefined) {
        crashTimeByNode.delete(node);
        detectedNodes.delete(node);
        return undefined;
      }
      if (after.incarnation > before.incarnation) refutations++;
      if (before.membershipView === after.membershipView) return undefined;
      for (const [member, current] of Object.entries(after.membershipView)) {
        const previousStatus = before.membershipView[member]?.status;
        if (previousStatus === current.status) continue;
        if (current.status === 'suspect') suspicions++;
        if (current.status !== 'dead') continue;
        const crashedAt = crashTimeByNode.get(member);
        if (crashedAt === undefined) falsePositives.add(`${member} ${current.incarnation}`);
        else if (!detectedNodes.has(member)) {
          detectedNodes.add(member);
          detectionTimesUs.push(world.now - crashedAt);
        }
      }
      if (firstCrash && convergedUs === undefined && crashTimeByNode.has(firstCrash.node)) {
        const crashedNode = firstCrash.node;
        const doAllAgree = world
          .listStates('member')
          .every(
            ({ id, state }) => id === crashedNode || state.membershipView[crashedNode]?.status === 'dead',
          );
        if (doAllAgree) convergedUs = world.now - firstCrash.at;
      }
      return undefined;
    },
    event(event) {
      if (event.kind === 'send') {
        sent++;
        if (event.type === 'Ping') pingsInFlight.add(event.id);
      } else if (event.kind === 'deliver' || event.kind === 'drop') pingsInFlight.delete(event.id);
      return undefined;
    },
    end(world) {
      return {
        ...(convergedUs !== undefined && { converged_ms: convergedUs / 1000 }),
        messages_per_node: (sent + pingsInFlight.size) / params.nodes / Math.max(1e-6, world.now / 1e6),
        suspicions,
        false_positives: falsePositives.size,
        ...(detectionTimesUs.length > 0 && {
          detected_ms: computeMean(detectionTimesUs) / 1000,
        }),
        refutations,
      };
    },
  } satisfies MetricsCollector<SwimStates>;
}

export type SwimMetrics = RunMetrics<typeof swimMetrics, typeof createSwimMetricsCollector>;
