import type { ResolvedFault } from '@quorum/sim';
import { createRandomStream } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { MaelstromSettings } from './settings.ts';

/**
 * Schedules each requested kind of fault once per round. A round lasts about two nemesis intervals, one with
 * faults and one without, and is stretched so that a whole number of rounds fits the load. All faults end before
 * the load does. `atMs` counts from the start of the load.
 */
export function planNemesisFaults(
  settings: MaelstromSettings,
): { readonly atMs: number; readonly fault: ResolvedFault }[] {
  const random = createRandomStream(settings.seed, 'nemesis');
  const rounds = Math.max(1, Math.round(settings.loadMs / (2 * settings.nemesisIntervalMs)));
  const roundMs = settings.loadMs / rounds;
  return Array.from({ length: rounds }, (_, round) =>
    settings.nemesis.flatMap((kind) => {
      const startMs = (round + 0.35 + 0.15 * random()) * roundMs;
      // A paused node resumes before its clients time out, or no program could be totally available.
      const durationMs = Math.min(0.45 * roundMs, kind === 'pause' ? 0.8 * settings.timeoutMs : roundMs);
      return createFaultAndRepair(kind, settings.nodeIds, settings.seed + round, random).map((fault, i) => ({
        atMs: startMs + i * durationMs,
        fault,
      }));
    }),
  ).flat();
}

/** Nodes are targeted in turn, because the leader is unknown and random choices might miss it every time. */
function createFaultAndRepair(
  kind: MaelstromSettings['nemesis'][number],
  nodes: readonly string[],
  turn: number,
  random: () => number,
): ResolvedFault[] {
  const rest = [...nodes];
  const target = rest.splice(turn % rest.length, 1);
  const takeRandomNode = () => getElementOrThrow(rest.splice(Math.floor(random() * rest.length), 1), 0);
  switch (kind) {
    case 'partition': {
      const minority = [
        ...target,
        ...Array.from({ length: Math.floor(random() * (nodes.length >> 1)) }, takeRandomNode),
      ];
      return [
        { fault: 'partition', nodes, groups: [minority, rest] },
        { fault: 'heal', nodes: [] },
      ];
    }
    case 'pause': {
      return [
        { fault: 'pause', nodes: target },
        { fault: 'resume', nodes: target },
      ];
    }
    case 'reorder':
      return [0.3, 0].map((rate) => ({ fault: kind, nodes: [], rate, byMs: 200 }));
    default:
      return [0.2, 0].map((rate) => ({ fault: kind, nodes: [], rate }));
  }
}
