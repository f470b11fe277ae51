import { getElementOrThrow } from '@quorum/util';
import type { ClientMessage } from './client.ts';
import type { MessageTypeChoice, MessageTypeRange } from './run-types.ts';
import type { LiveSimulationState, PlannedFault, Scenario } from './scenario.ts';
import type { FaultName, ResolvedFault } from './trace.ts';

/** A running simulation together with the status of its nodes. */
interface ClusterView extends LiveSimulationState {
  readonly nodes: readonly { readonly nodeId: string; readonly up: boolean; readonly paused: boolean }[];
}

/**
 * Resolves a fault's targets to node ids. Returns undefined while a target such as `@leader` does not exist.
 */
export function resolveFaultTargets(
  planned: PlannedFault & { readonly fault: FaultName },
  world: ClusterView,
  scenario: Scenario,
): ResolvedFault | undefined {
  const namedNodes = new Set<string>();
  let hasMissingTarget = false;
  const resolve = (references: readonly string[] | undefined): string[] => {
    const ids: string[] = [];
    for (const reference of references ?? []) {
      if (reference === '@rest') continue;
      if (!reference.startsWith('@')) ids.push(reference);
      else {
        const found = resolveTarget(reference.slice(1), world, scenario, namedNodes);
        if (found.length === 0) hasMissingTarget = true;
        ids.push(...found);
      }
      for (const id of ids) namedNodes.add(id);
    }
    return ids;
  };
  const nodes = resolve(planned.nodes);
  const groups = (planned.groups ?? []).map(resolve);
  const from = resolve(planned.from);
  const to = resolve(planned.to);
  if (hasMissingTarget) return undefined;
  const lanes = world.actors.filter((a) => scenario.presentation.lanes.includes(a.role)).map((a) => a.id);
  const rest = lanes.filter((id) => !namedNodes.has(id));
  planned.groups?.forEach((group, i) => {
    if (group.includes('@rest')) getElementOrThrow(groups, i).push(...rest);
  });
  if (planned.from?.includes('@rest')) from.push(...rest);
  if (planned.to?.includes('@rest')) to.push(...rest);
  switch (planned.fault) {
    case 'crash':
    case 'pause':
    case 'resume':
      return { fault: planned.fault, nodes };
    case 'restart':
      return planned.wipe ? { fault: 'restart', nodes, wipe: true } : { fault: 'restart', nodes };
    case 'partition':
      return { fault: 'partition', nodes: groups.flat(), groups };
    case 'cut':
      return { fault: 'cut', nodes: [...from, ...to], from, to };
    case 'heal':
      return { fault: 'heal', nodes: [] };
    case 'loss':
    case 'duplicate':
      return { fault: planned.fault, nodes, rate: planned.rate ?? 0 };
    case 'reorder':
      return { fault: 'reorder', nodes, rate: planned.rate ?? 0, byMs: planned.byMs ?? 0 };
    case 'message-policy': {
      const messageType = resolveMessageType(planned.messageType ?? 0, world);
      if (typeof messageType !== 'string') return undefined;
      const { fault, effect = 'loss', rate = 0, byMs = 0, durationMs = 0 } = planned;
      return { fault, nodes: [], messageType, from, to, effect, rate, byMs, durationMs };
    }
    case 'delay':
    case 'slow-disk':
      return { fault: planned.fault, nodes, delay: planned.delay ?? 'fixed:0' };
    case 'clock':
      return { fault: 'clock', nodes, offsetMs: planned.offsetMs ?? 0, driftPpm: planned.driftPpm ?? 0 };
    case 'byzantine':
      return { fault: 'byzantine', nodes, behavior: planned.behavior ?? 'silent' };
  }
}

const CLIENT_MESSAGE_TYPES: readonly string[] = [
  'Request',
  'Answer',
  'Refusal',
] satisfies ClientMessage['type'][];

/** Returns the chosen message type, or undefined if there is none to choose from yet. */
export function resolveMessageType(
  choice: MessageTypeChoice,
  world: LiveSimulationState,
): string | MessageTypeRange | undefined {
  if (typeof choice !== 'number') return choice;
  const types = [...world.traffic.sent.keys()].filter((type) => !CLIENT_MESSAGE_TYPES.includes(type));
  return types[Math.floor(choice * types.length)];
}

function resolveTarget(
  name: string,
  world: ClusterView,
  scenario: Scenario,
  namedNodes: ReadonlySet<string>,
): string[] {
  if (name === 'crashed') return world.nodes.filter((n) => !n.up).map((n) => n.nodeId);
  if (name === 'paused') return world.nodes.filter((n) => n.paused).map((n) => n.nodeId);
  const found = scenario.targets?.[name]?.(world);
  if (found === undefined) return [];
  const list = typeof found === 'string' ? [found] : found;
  // A list holds candidates in order of preference. The first one not yet named is chosen, so `@leader
  // @follower` are two different nodes.
  if (typeof found === 'string') return [...list];
  const unnamed = list.find((id) => !namedNodes.has(id));
  return unnamed === undefined ? [] : [unnamed];
}
