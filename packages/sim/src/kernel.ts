import { formatThousands, formatUsAsDuration, getOrThrow } from '@quorum/util';
import { SimulationProgressWatchdog } from './budget.ts';
import { type QueuedSimEvent, SimEventQueue } from './event-queue.ts';
import { injectFault } from './fault-injection.ts';
import { MessageTransport, NetworkLinkSimulator } from './network.ts';
import { type NodeHost, SimulatedNode } from './node.ts';
import type { AnyParamDefinitions, ParamValues } from './params.ts';
import {
  createUnhandledMessageError,
  type HandlerResult,
  type ProtocolEffect,
  type ProtocolMessage,
} from './protocol.ts';
import { TraceRecorder, type TraceRecorderOptions } from './recorder.ts';
import type { ScheduledFault } from './run-types.ts';
import type { Actor, AnyProtocol, LiveSimulationState, ModelCheckStep, NetworkConfig } from './scenario.ts';
import { replayModelCheckSchedule } from './schedule.ts';

/**
 * Options for the kernel, which provides virtual time, seeded randomness, a network, disks, and faults. It
 * runs events in (time, sequence) order and performs the effects that handlers return, without knowing any
 * protocol. Events wait in `event-queue.ts`, messages travel through `network.ts`, `fault-injection.ts`
 * applies faults, and `recorder.ts` records the trace.
 */

export interface KernelOptions extends TraceRecorderOptions {
  readonly roles: Readonly<Record<string, AnyProtocol>>;
  readonly params: ParamValues<AnyParamDefinitions>;
  readonly seed: number;
  readonly actors: readonly Actor[];
  readonly network: NetworkConfig;
  readonly faults: readonly ScheduledFault[];
  /** See `SimulationOptions`. */
  readonly areFaultsScripted?: boolean | undefined;
  /** The time at which the run ends, in µs. */
  readonly endUs: number;
  /** The maximum number of handler calls. A run that reaches it is reported as cut short. */
  readonly stepLimit: number;
  /** Polled every few steps. Returning true aborts the run with a RunAbortedError. */
  readonly shouldAbort?: (() => boolean) | undefined;
  /** An explicit event order to follow instead of virtual time (see schedule.ts). */
  readonly schedule?: readonly ModelCheckStep[];
  readonly inspector?: RunInspector | undefined;
}

/** Sees what the trace leaves out. It must not change anything that it is given. */
export interface RunInspector {
  /** Called before the nodes boot. */
  onStart(kernel: SimulationKernel): void;
  onSend(id: number, message: ProtocolMessage): void;
  /** Called after every handler, even one that changed its state in place. */
  onHandled(node: SimulatedNode, state: unknown): void;
  /** Called when a named timer is set, or canceled, in which case `firesAtUs` is the current time. */
  onTimerChange(node: SimulatedNode, timer: string, firesAtUs: number): void;
}

type AnyStep = HandlerResult<unknown, ProtocolMessage, string>;
type AnyEffect = ProtocolEffect<ProtocolMessage, string>;
type SaveEffect = Extract<AnyEffect, { do: 'save-to-disk' }>;

export class SimulationKernel implements LiveSimulationState, NodeHost {
  readonly options: KernelOptions;
  readonly actors: readonly Actor[];
  readonly nodesByRole = new Map<string, readonly string[]>();
  readonly nodes: SimulatedNode[] = [];
  readonly nodesById = new Map<string, SimulatedNode>();
  now = 0;
  /** The number of handlers run. */
  steps = 0;
  /** The number of timers fired when replaying a schedule. It is undefined in a timed run. */
  firedTimers: number | undefined;
  readonly queue = new SimEventQueue<SimulatedNode>();
  /** The kinds of repair, such as `restart`, that the preset no longer makes. */
  readonly canceledRepairs = new Set<string>();
  readonly recorder: TraceRecorder;
  readonly transport: MessageTransport;
  readonly traffic: LiveSimulationState['traffic'];
  #lastId = 0;
  #watchdog: SimulationProgressWatchdog | undefined;

  constructor(options: KernelOptions) {
    this.options = options;
    this.actors = options.actors;
    for (const actor of options.actors)
      this.nodesByRole.set(actor.role, [...(this.nodesByRole.get(actor.role) ?? []), actor.id]);
    options.actors.forEach((actor, index) => {
      const protocol = options.roles[actor.role];
      if (!protocol) throw new Error(`${options.scenario.id} has no role named ${actor.role}`);
      const peers = getOrThrow(this.nodesByRole, actor.role).filter((id) => id !== actor.id);
      const node = new SimulatedNode(this, actor, index, protocol, peers, options.seed);
      this.nodes.push(node);
      this.nodesById.set(actor.id, node);
    });
    const links = new NetworkLinkSimulator(options.seed, this.nodes, options.network);
    this.recorder = new TraceRecorder(this, options);
    this.transport = new MessageTransport(this, links, this.queue, this.recorder);
    this.traffic = this.transport.traffic;
    if (options.schedule) this.firedTimers = 0;
    // An injected fault runs after all other events of its instant, and a planned fault runs before them.
    for (const fault of options.faults)
      this.queue.add('fault', fault.atUs, undefined, '', fault, fault.isInjected);
    options.inspector?.onStart(this);
    for (const node of this.nodes) this.boot(node, undefined);
  }

  getState(role: string, node = this.nodesByRole.get(role)?.[0]): unknown {
    const found = node === undefined ? undefined : this.nodesById.get(node);
    return found?.up && found.role === role ? found.state : undefined;
  }
  listStates(...roles: readonly string[]): { id: string; state: unknown }[] {
    return (
      this.nodes
        // A node is marked as up just before its `start` handler gives it a state.
        .filter(({ up, role, state }) => up && state !== undefined && roles.includes(role))
        .map(({ nodeId, state }) => ({ id: nodeId, state }))
    );
  }
  isUp(node: string): boolean {
    return this.nodesById.get(node)?.up ?? false;
  }
  nextId(): number {
    return ++this.#lastId;
  }

  /**
   * Runs until the end or the step limit and returns true. Returns false if it paused after `maxEvents`
   * events.
   */
  run(maxEvents = Number.POSITIVE_INFINITY): boolean {
    if (this.options.schedule) {
      replayModelCheckSchedule(this.options.schedule, this);
      this.now = this.options.endUs;
      return true;
    }
    const { endUs, stepLimit } = this.options;
    const queue = this.queue;
    this.#watchdog ??= new SimulationProgressWatchdog(this.nodes, this.options);
    const watchdog = this.#watchdog;
    for (let processed = 0; ; processed++) {
      if (processed >= maxEvents) return false;
      const next = queue.peek();
      if (next === undefined || next.atUs > endUs) break;
      if (this.steps >= stepLimit) {
        this.recorder.truncationReason = `the run was stopped after ${formatThousands(stepLimit)} steps, at ${formatUsAsDuration(this.now)} of ${formatUsAsDuration(endUs)}`;
        return true;
      }
      if (this.steps >= watchdog.nextCheckStep) watchdog.check(this.now);
      queue.pop();
      if (next.isCanceled) continue;
      this.now = next.atUs;
      this.dispatch(next);
    }
    this.now = endUs;
    return true;
  }

  // biome-ignore-start lint/style/noNonNullAssertion: This runs per event. Deliveries, timers, and disk writes have a node.
  dispatch(next: QueuedSimEvent<SimulatedNode>): void {
    const node = next.node;
    if (node?.paused && next.kind !== 'fault' && next.kind !== 'drop') {
      node.backlog.push(next);
      return;
    }
    switch (next.kind) {
      case 'deliver':
        if (this.transport.tryDeliver(next, node!)) this.#deliver(next, node!);
        return;
      case 'timer':
        if (next.nodeEpoch !== node!.epoch) return;
        if (node!.timers.get(next.name) === next) node!.timers.delete(next.name);
        this.fireTimer(node!, next.name, next.data);
        return;
      case 'disk':
        if (next.nodeEpoch !== node!.epoch) return;
        node!.disk = (next.data as DiskWrite).disk;
        this.#performEffects(node!, (next.data as DiskWrite).waitingEffects, 0);
        return;
      case 'fault':
        injectFault(next, this);
        return;
      case 'drop':
        this.recorder.emit({ at: this.now, kind: 'drop', id: next.messageId, why: next.name as 'loss' });
        return;
      default:
        next.kind satisfies never;
    }
  }
  // biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.

  fireTimer(node: SimulatedNode, name: string, data: unknown): void {
    const handler = node.protocol.onTimer[name];
    if (!handler) throw new Error(`${this.options.scenario.id}: no handler for the timer ${name}`);
    this.steps++;
    node.steps++;
    this.#applyResult(node, handler(node.state, node, data));
  }

  #deliver(next: QueuedSimEvent<SimulatedNode>, node: SimulatedNode): void {
    const message = next.data as ProtocolMessage;
    const { protocol } = node;
    // biome-ignore lint/style/noNonNullAssertion: This runs per message, and every delivery has a sender.
    const from = next.sender!.nodeId;
    const handler = protocol.onMessage[message.type];
    if (!handler)
      throw createUnhandledMessageError(this.options.scenario.id, from, node.nodeId, message, protocol);
    this.steps++;
    node.steps++;
    if (protocol.beforeMessage) {
      const first = protocol.beforeMessage(node.state, message, from, node) as AnyStep;
      this.#setState(node, first[0]);
      const second = handler(node.state, message, from, node) as AnyStep;
      this.#setState(node, second[0]);
      if (first.length === 1) this.#performEffects(node, second as unknown as AnyEffect[], 1);
      // The effects are merged into one list so that a reply waits for any disk write made before the
      // handler.
      else
        this.#performEffects(
          node,
          [...(first.slice(1) as AnyEffect[]), ...(second.slice(1) as AnyEffect[])],
          0,
        );
      return;
    }
    this.#applyResult(node, handler(node.state, message, from, node));
  }

  #applyResult(node: SimulatedNode, step: AnyStep): void {
    this.#setState(node, step[0]);
    if (step.length > 1) this.#performEffects(node, step as unknown as AnyEffect[], 1);
  }

  #setState(node: SimulatedNode, after: unknown): void {
    this.options.inspector?.onHandled(node, after);
    const before = node.state;
    if (before === after) return;
    node.state = after;
    this.recorder.notifyStateChange({ role: node.role, node: node.nodeId, before, after });
  }

  #performEffects(node: SimulatedNode, effects: readonly AnyEffect[], from: number): void {
    for (let i = from; i < effects.length; i++) {
      // biome-ignore lint/style/noNonNullAssertion: This runs per effect, and the loop stays within the array.
      const effect = effects[i]!;
      switch (effect.do) {
        case 'send':
          this.transport.send(node, effect);
          break;
        case 'set-timer': {
          const running = node.timers.get(effect.timer);
          if (running) running.isCanceled = true;
          const at = this.now + node.toVirtualDurationUs(effect.durationUs);
          node.timers.set(effect.timer, this.queue.add('timer', at, node, effect.timer, effect.data));
          this.options.inspector?.onTimerChange(node, effect.timer, at);
          break;
        }
        case 'schedule-timer':
          this.queue.add(
            'timer',
            this.now + node.toVirtualDurationUs(effect.durationUs),
            node,
            effect.timer,
            effect.data,
          );
          break;
        case 'cancel-timer': {
          const running = node.timers.get(effect.timer);
          if (running) {
            running.isCanceled = true;
            node.timers.delete(effect.timer);
            this.options.inspector?.onTimerChange(node, effect.timer, this.now);
          }
          break;
        }
        case 'save-to-disk': {
          const doneAtUs = this.#reserveDisk(node, effect);
          if (doneAtUs === this.now) {
            node.disk = effect.disk;
            break;
          }
          // The handler's later writes are queued now too. Otherwise, the next handler's write and messages
          // could overtake them, and an older image would end up on the disk.
          let write = this.#queueWrite(node, effect, doneAtUs);
          for (const later of effects.slice(i + 1))
            if (later.do === 'save-to-disk')
              write = this.#queueWrite(node, later, this.#reserveDisk(node, later));
            else write.waitingEffects.push(later);
          return;
        }
        default:
          this.recorder.recordEffect(node.nodeId, effect);
      }
    }
  }

  /** Returns when the write will be complete. A disk performs one write at a time. */
  #reserveDisk(node: SimulatedNode, { disk, durationUs }: SaveEffect): number {
    // Saving an image that is already written or being written only waits for that write.
    const isAlreadyWritten = disk === node.latestDiskImage;
    node.latestDiskImage = disk;
    const writeUs =
      this.firedTimers === undefined && !isAlreadyWritten
        ? (durationUs ?? (node.diskLatency ? node.sampleUs(node.diskLatency) : 0))
        : 0;
    node.diskFreeAtUs = Math.max(this.now, node.diskFreeAtUs) + Math.max(0, Math.round(writeUs));
    return node.diskFreeAtUs;
  }

  #queueWrite(node: SimulatedNode, { disk }: SaveEffect, doneAtUs: number): DiskWrite {
    const write: DiskWrite = { disk, waitingEffects: [] };
    this.queue.add('disk', doneAtUs, node, '', write);
    return write;
  }

  boot(node: SimulatedNode, disk: unknown): void {
    node.up = true;
    node.paused = false;
    node.disk = disk;
    node.latestDiskImage = disk;
    node.diskFreeAtUs = this.now;
    this.#applyResult(node, node.protocol.start(node, disk));
  }
}

interface DiskWrite {
  readonly disk: unknown;
  /** The effects that wait for this write. */
  readonly waitingEffects: AnyEffect[];
}
