import { getOrThrow } from '@quorum/util';
import type { QueuedSimEvent, SimEventQueue } from './event-queue.ts';
import type { MessageTransport } from './network.ts';
import type { SimulatedNode } from './node.ts';
import { parseDistribution } from './random.ts';
import type { TraceRecorder } from './recorder.ts';
import type { ScheduledFault } from './run-types.ts';
import type { InjectedFault, LiveSimulationState, PlannedFault, Scenario } from './scenario.ts';
import { resolveFaultTargets, resolveMessageType } from './targets.ts';
import type { ResolvedFault } from './trace.ts';

/** The parts of the kernel that fault injection needs. */
interface FaultableKernel extends LiveSimulationState {
  readonly options: {
    readonly scenario: Scenario;
    readonly faults: readonly ScheduledFault[];
    readonly areFaultsScripted?: boolean | undefined;
  };
  readonly canceledRepairs: Set<string>;
  readonly nodes: readonly SimulatedNode[];
  readonly nodesById: ReadonlyMap<string, SimulatedNode>;
  readonly queue: SimEventQueue<SimulatedNode>;
  readonly recorder: TraceRecorder;
  readonly transport: MessageTransport;
  boot(node: SimulatedNode, disk: unknown): void;
  fireTimer(node: SimulatedNode, name: string, data: unknown): void;
}

/** How long a fault waits before trying again to resolve a target such as `@leader`, and a request for its client. */
const TARGET_RETRY_US = 5_000;

/** The fault that ends each lasting one. */
export const REPAIR_BY_FAULT: Readonly<Record<string, string>> = {
  crash: 'restart',
  pause: 'resume',
  partition: 'heal',
  cut: 'heal',
};

/** Checks whether a fault is either half of a crash that is followed by a restart in the same instant. */
export function isReboot(fault: InjectedFault, injected: readonly InjectedFault[]): boolean {
  const halves = injected.filter(({ atUs, nodes }) => atUs === fault.atUs && `${nodes}` === `${fault.nodes}`);
  return halves.map((half) => half.fault).join() === 'crash,restart';
}

/**
 * Returns the kind of repair that the preset stops making after an injected fault. A learner who takes a node away wants
 * to see the system without it, so the preset must not bring that node or any other back. A reboot takes nothing away.
 */
export const findCanceledRepair = (
  fault: InjectedFault,
  injected: readonly InjectedFault[],
): string | undefined => (isReboot(fault, injected) ? undefined : REPAIR_BY_FAULT[fault.fault]);

/** Applies a fault that is due. */
export function injectFault(pending: QueuedSimEvent<SimulatedNode>, kernel: FaultableKernel): void {
  const planned = pending.data as ScheduledFault;
  if (!planned.isInjected && kernel.canceledRepairs.has(planned.fault)) return;
  if (planned.fault === 'request') {
    startRequest(pending, planned, kernel);
    return;
  }
  if (planned.after) {
    const messageType = resolveMessageType(planned.after.messageType, kernel);
    const untilUs = kernel.now + planned.after.withinMs * 1000;
    if (messageType !== undefined)
      kernel.transport.messageFaults.addWaitingFault(planned, messageType, untilUs);
    return;
  }
  if (typeof planned.messageType === 'object') {
    const { messageType, from = [], to = [], effect = 'loss', rate = 0, byMs = 0, durationMs = 0 } = planned;
    kernel.transport.messageFaults.addPolicy(
      { messageType, from, to, effect, rate, byMs, durationMs },
      kernel.now,
    );
    return;
  }
  const fault = resolveFaultTargets({ ...planned, fault: planned.fault }, kernel, kernel.options.scenario);
  if (fault === undefined) {
    // A policy is planned for a period, which it would outlast if it started late.
    if (planned.fault !== 'message-policy') retryLater(pending, kernel);
    return;
  }
  cancelPresetRepairs(planned, kernel);
  if (fault.fault === 'partition' && kernel.canceledRepairs.has('heal')) {
    const groups = kernel.transport.links.addPartition(fault.groups);
    kernel.recorder.emit({ at: kernel.now, kind: 'fault', fault: 'partition', nodes: groups.flat(), groups });
  } else applyFault(fault, planned, kernel);
}

function cancelPresetRepairs(fault: ScheduledFault, { options, canceledRepairs }: FaultableKernel): void {
  if (!fault.isInjected || options.areFaultsScripted) return;
  const injected = options.faults.filter(({ isInjected }) => isInjected);
  const repair = findCanceledRepair(fault, injected);
  if (repair) canceledRepairs.add(repair);
}

function applyFault(fault: ResolvedFault, planned: ScheduledFault, kernel: FaultableKernel): void {
  const nodes = fault.nodes.map((id) => getOrThrow(kernel.nodesById, id));
  // The fault is recorded before it takes effect, so that its consequences follow it in the trace.
  kernel.recorder.emit({ at: kernel.now, kind: 'fault', ...fault });
  switch (fault.fault) {
    case 'crash':
      for (const node of nodes) crashNode(node, kernel);
      if (planned.durationMs !== undefined) {
        const restart = { fault: 'restart', nodes: fault.nodes, isInjected: planned.isInjected };
        kernel.queue.add('fault', kernel.now + planned.durationMs * 1000, undefined, '', restart);
      }
      break;
    case 'message-policy':
      kernel.transport.messageFaults.addPolicy(fault, kernel.now);
      break;
    case 'restart':
      for (const node of nodes) if (!node.up) kernel.boot(node, fault.wipe ? undefined : node.disk);
      break;
    case 'pause':
      for (const node of nodes) node.paused = node.up;
      break;
    case 'resume':
      for (const node of nodes) resumeNode(node, kernel);
      break;
    case 'slow-disk':
      for (const node of nodes) node.diskLatency = parseDistribution(fault.delay, 'delay');
      break;
    case 'clock':
      for (const node of nodes) {
        node.skewClock(fault.offsetMs, fault.driftPpm);
      }
      break;
    case 'byzantine':
      for (const node of nodes)
        node.byzantineBehavior =
          fault.behavior === 'silent'
            ? () => undefined
            : kernel.options.scenario.byzantineBehaviors?.[fault.behavior];
      break;
    default:
      kernel.transport.links.applyFault(fault);
  }
}

function retryLater(pending: QueuedSimEvent<SimulatedNode>, kernel: FaultableKernel): void {
  pending.atUs = kernel.now + TARGET_RETRY_US;
  kernel.queue.push(pending);
}

/** Makes a client start an operation once it is idle. The client records the operation in the trace itself. */
function startRequest(
  pending: QueuedSimEvent<SimulatedNode>,
  { nodes = [], operation }: PlannedFault,
  kernel: FaultableKernel,
): void {
  const client = kernel.nodesById.get(nodes[0] ?? '');
  const requests = client?.protocol.userRequests;
  if (!client?.up || !requests) return;
  if (client.paused || !requests.isIdle(client.state)) {
    retryLater(pending, kernel);
    return;
  }
  const scheduled = client.timers.get(requests.timer);
  if (scheduled) scheduled.isCanceled = true;
  client.timers.delete(requests.timer);
  kernel.fireTimer(client, requests.timer, operation);
}

function resumeNode(node: SimulatedNode, kernel: FaultableKernel): void {
  if (!node.paused) return;
  node.paused = false;
  const backlog = node.backlog;
  node.backlog = [];
  // The backlog is handled in a single instant, which must not be mistaken for a livelock.
  node.steps -= backlog.length;
  for (const item of backlog) kernel.queue.requeue(item, kernel.now);
}

function crashNode(node: SimulatedNode, kernel: FaultableKernel): void {
  if (!node.up) return;
  const before = node.state;
  node.epoch++;
  node.up = false;
  node.paused = false;
  node.timers.clear();
  node.backlog = [];
  node.state = undefined;
  kernel.recorder.notifyStateChange({ role: node.role, node: node.nodeId, before, after: undefined });
}
