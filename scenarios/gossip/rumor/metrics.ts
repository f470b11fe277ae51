import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { sharedGossipMetrics } from '../metrics.ts';
import type { RumorParams } from './params.ts';
import type { RumorStates } from './protocol.ts';

export const rumorMetrics = {
  converged_ms: sharedGossipMetrics.converged_ms,
  rounds: {
    title: 'rounds to converge',
    unit: 'rounds',
    description: 'rounds until the first write reached every node',
  },
  residue: {
    title: 'nodes never reached',
    unit: 'share',
    description: 'fraction of nodes that had not received the first write by the end of the run',
  },
  messages_per_node: sharedGossipMetrics.messages_per_node,
} satisfies MetricDefinitions;

export function createRumorMetricsCollector(params: RumorParams) {
  const informedNodes = new Set<string>();
  let writtenAt: number | undefined;
  let convergedAt: number | undefined;
  let sent = 0;
  return {
    eventKinds: ['send'],
    changed({ role, node, after }, world) {
      if (role !== 'node' || !after || after.highestVersion === 0 || informedNodes.has(node))
        return undefined;
      writtenAt ??= world.now;
      informedNodes.add(node);
      if (informedNodes.size === params.nodes) convergedAt = world.now;
      return undefined;
    },
    event(event) {
      if (
        event.kind === 'send' &&
        event.type !== 'Write' &&
        event.type !== 'Done' &&
        writtenAt !== undefined
      ) {
        if (convergedAt === undefined || params.interest > 0) sent++;
      }
      return undefined;
    },
    end() {
      const intervalUs = params.interval * 1000;
      return {
        ...(writtenAt !== undefined &&
          convergedAt !== undefined && {
            converged_ms: (convergedAt - writtenAt) / 1000,
            rounds: params.together
              ? Math.floor(convergedAt / intervalUs) - Math.floor(writtenAt / intervalUs)
              : Math.ceil((convergedAt - writtenAt) / intervalUs),
          }),
        residue: 1 - informedNodes.size / params.nodes,
        messages_per_node: sent / params.nodes,
      };
    },
  } satisfies MetricsCollector<RumorStates>;
}

export type RumorMetrics = RunMetrics<typeof rumorMetrics, typeof createRumorMetricsCollector>;
