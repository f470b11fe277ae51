/** The simulated network, which delivers, delays, duplicates, and drops messages. */

import type { QueuedSimEvent, SimEventQueue } from './event-queue.ts';
import { type DeliveryOutcome, MessageFaults } from './message-faults.ts';
import type { SimulatedNode } from './node.ts';
import type { DistributionSampler, ProtocolEffect, ProtocolMessage } from './protocol.ts';
import { createRandomStream, parseDistribution } from './random.ts';
import type { TraceRecorder } from './recorder.ts';
import type { NetworkConfig, PlannedFault, Scenario } from './scenario.ts';
import type { ResolvedFault } from './trace.ts';

type SendEffect = Extract<ProtocolEffect, { do: 'send' }>;

/** The parts of the kernel that the transport needs. */
interface KernelView {
  readonly now: number;
  readonly nodesById: ReadonlyMap<string, SimulatedNode>;
  readonly options: {
    readonly scenario: Scenario;
    readonly seed: number;
    readonly inspector?: { onSend(id: number, message: ProtocolMessage): void } | undefined;
  };
}

/** Numbers, counts, and traces messages. The link between the two nodes decides what happens to each one. */
export class MessageTransport {
  readonly links: NetworkLinkSimulator;
  readonly messageFaults: MessageFaults;
  readonly traffic = { sent: new Map<string, number>(), lost: 0 };
  readonly #world: KernelView;
  readonly #queue: SimEventQueue<SimulatedNode>;
  readonly #recorder: TraceRecorder;
  #lastMessageId = 0;

  constructor(
    world: KernelView,
    links: NetworkLinkSimulator,
    queue: SimEventQueue<SimulatedNode>,
    recorder: TraceRecorder,
  ) {
    this.#world = world;
    this.links = links;
    this.messageFaults = new MessageFaults(world.options.seed, (event) => recorder.emit(event));
    this.#queue = queue;
    this.#recorder = recorder;
  }

  send(sender: SimulatedNode, effect: SendEffect): void {
    const { to: toId, message: original } = effect;
    const to = this.#world.nodesById.get(toId);
    if (!to)
      throw new Error(
        `${this.#world.options.scenario.id}: ${sender.nodeId} sends to ${toId}, which does not exist`,
      );
    const message = sender.byzantineBehavior ? sender.byzantineBehavior(original, toId, sender) : original;
    if (message === undefined) return;
    const outcome = this.links.sampleDelivery(sender, to, message.type);
    const triggered = this.messageFaults.takeTriggeredFault(
      sender.nodeId,
      toId,
      message.type,
      this.#world.now,
    );
    if (triggered) this.#trigger(triggered, sender, toId, message.type);
    this.messageFaults.applyPolicies(outcome, sender.nodeId, toId, message.type, this.#world.now);
    this.#transmit(sender, to, message, effect, outcome.latencyUs, outcome.lost, undefined);
    if (outcome.duplicateLatencyUs !== undefined)
      this.#transmit(sender, to, message, effect, outcome.duplicateLatencyUs, false, this.#lastMessageId);
  }

  #trigger(
    { after, ...fault }: PlannedFault,
    { nodeId, peers }: SimulatedNode,
    receiver: string,
    messageType: string,
  ): void {
    const { now } = this.#world;
    const bind = (nodes: readonly string[]) =>
      nodes.map((node) => (node === '@sender' ? nodeId : node === '@receiver' ? receiver : node));
    // The fault is queued, so that the sender's handler finishes first.
    const bound = { ...fault, nodes: fault.nodes && bind(fault.nodes), groups: fault.groups?.map(bind) };
    this.#queue.add('fault', now, undefined, '', bound);
    if (after?.delayMs === undefined) return;
    const policy = {
      fault: 'message-policy',
      nodes: [],
      messageType,
      from: [nodeId],
      to: after.to ?? peers,
      effect: 'delay',
      rate: 1,
      byMs: after.delayMs,
      durationMs: 1,
    } as const;
    this.#recorder.emit({ at: now, kind: 'fault', ...policy });
    this.messageFaults.addPolicy(policy, now);
  }

  #transmit(
    sender: SimulatedNode,
    to: SimulatedNode,
    message: ProtocolMessage,
    { label, eventData }: SendEffect,
    latency: number,
    lost: boolean,
    copyOf: number | undefined,
  ): void {
    const messageId = ++this.#lastMessageId;
    const { sent } = this.traffic;
    sent.set(message.type, (sent.get(message.type) ?? 0) + 1);
    if (this.#recorder.isNeeded.send) {
      this.#world.options.inspector?.onSend(messageId, message);
      const sent = {
        at: this.#world.now,
        kind: 'send' as const,
        id: messageId,
        from: sender.nodeId,
        to: to.nodeId,
        type: message.type,
        label: label ?? '',
        ...(eventData && { eventData }),
      };
      this.#recorder.emit(copyOf === undefined ? sent : { ...sent, copyOf });
    }
    const isCut = this.links.isCut(sender, to);
    if (lost || isCut) {
      // The drop is recorded halfway through the message's flight, which is where a reader of the diagram
      // expects it.
      this.traffic.lost++;
      if (this.#recorder.isNeeded.drop) {
        const reason = isCut ? 'partition' : 'loss';
        const pending = this.#queue.add(
          'drop',
          this.#world.now + (latency >> 1),
          undefined,
          reason,
          undefined,
        );
        pending.messageId = messageId;
      }
      return;
    }
    const pending = this.#queue.add('deliver', this.#world.now + latency, to, '', message);
    pending.sender = sender;
    pending.messageId = messageId;
  }

  /**
   * Handles a message's arrival. Returns false if the receiver is down or has been cut off since it was sent.
   */
  tryDeliver({ sender, messageId }: QueuedSimEvent<SimulatedNode>, to: SimulatedNode): boolean {
    const recorder = this.#recorder;
    // biome-ignore lint/style/noNonNullAssertion: This runs per message, and every delivery has a sender.
    if (to.up && !this.links.isCut(sender!, to)) {
      if (recorder.isNeeded.deliver) recorder.emit({ at: this.#world.now, kind: 'deliver', id: messageId });
      return true;
    }
    this.traffic.lost++;
    if (recorder.isNeeded.drop)
      recorder.emit({
        at: this.#world.now,
        kind: 'drop',
        id: messageId,
        why: to.up ? 'partition' : 'crashed',
      });
    return false;
  }
}

interface Endpoint {
  readonly index: number;
  readonly nodeId: string;
  readonly role: string;
}

/**
 * Models delay, loss, duplication, reordering, and partitions. Each directed link has its own random stream.
 */
export class NetworkLinkSimulator {
  readonly #seed: number;
  readonly #endpoints: readonly Endpoint[];
  readonly #rngs: ((() => number) | undefined)[];
  readonly #delays: (DistributionSampler | undefined)[];
  #latency: DistributionSampler;
  /** The delay for each message type. It applies until a fault replaces the scenario's delays. */
  #latencyByType: ReadonlyMap<string, DistributionSampler> | undefined;
  #loss: number;
  #duplicate: number;
  #reorder: { rate: number; byUs: number } | undefined;
  /** For each partition in force, the group of each node, or -1 for none. Groups are numbered from the largest. */
  #partitions: Int32Array[] = [];
  readonly #cuts = new Set<number>();
  readonly #outcome: DeliveryOutcome = { latencyUs: 0, lost: false, duplicateLatencyUs: undefined };

  constructor(seed: number, endpoints: readonly Endpoint[], network: NetworkConfig) {
    this.#seed = seed;
    this.#endpoints = endpoints;
    this.#rngs = new Array(endpoints.length * endpoints.length);
    this.#delays = endpoints.map((endpoint) => network.latencyByRole?.[endpoint.role]);
    this.#latency = network.latency;
    this.#latencyByType =
      network.latencyByMessageType && new Map(Object.entries(network.latencyByMessageType));
    this.#loss = network.loss ?? 0;
    this.#duplicate = network.duplicate ?? 0;
  }

  // biome-ignore-start lint/style/noNonNullAssertion: This runs per message, and the groups cover every endpoint.
  isCut(from: Endpoint, to: Endpoint): boolean {
    for (const groups of this.#partitions) {
      const a = groups[from.index]!;
      const b = groups[to.index]!;
      if (a >= 0 && b >= 0 && a !== b) return true;
    }
    return this.#cuts.size > 0 && this.#cuts.has(from.index * this.#endpoints.length + to.index);
  }
  // biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.

  /**
   * Decides what happens to the next message. The returned object is reused. A message from a node to itself
   * always arrives immediately.
   */
  sampleDelivery(from: Endpoint, to: Endpoint, type: string): DeliveryOutcome {
    const outcome = this.#outcome;
    if (from === to) {
      outcome.latencyUs = 0;
      outcome.lost = false;
      outcome.duplicateLatencyUs = undefined;
      return outcome;
    }
    const linkIndex = from.index * this.#endpoints.length + to.index;
    let random = this.#rngs[linkIndex];
    if (random === undefined) {
      random = createRandomStream(this.#seed, `link:${from.nodeId}>${to.nodeId}`);
      this.#rngs[linkIndex] = random;
    }
    const delay =
      this.#delays[from.index] ?? this.#delays[to.index] ?? this.#latencyByType?.get(type) ?? this.#latency;
    // Both numbers are always drawn, so that enabling loss does not change the delays of other messages.
    const lossRoll = random();
    outcome.latencyUs = sampleLatencyUs(delay, random);
    outcome.lost = lossRoll < this.#loss;
    outcome.duplicateLatencyUs =
      this.#duplicate > 0 && random() < this.#duplicate ? sampleLatencyUs(delay, random) : undefined;
    if (this.#reorder !== undefined && random() < this.#reorder.rate)
      outcome.latencyUs += Math.round(random() * this.#reorder.byUs);
    return outcome;
  }

  applyFault(fault: ResolvedFault): void {
    switch (fault.fault) {
      case 'partition':
        this.#partitions = [];
        this.addPartition(fault.groups);
        break;
      case 'cut':
        for (const a of fault.from)
          for (const b of fault.to)
            if (a !== b) this.#cuts.add(this.#indexOf(a) * this.#endpoints.length + this.#indexOf(b));
        break;
      case 'heal':
        this.#partitions = [];
        this.#cuts.clear();
        break;
      case 'loss':
        this.#loss = fault.rate;
        break;
      case 'duplicate':
        this.#duplicate = fault.rate;
        break;
      case 'reorder':
        this.#reorder = fault.rate > 0 ? { rate: fault.rate, byUs: fault.byMs * 1000 } : undefined;
        break;
      case 'delay': {
        const delay = parseDistribution(fault.delay, 'delay');
        if (fault.nodes.length === 0) {
          this.#latency = delay;
          this.#latencyByType = undefined;
        }
        for (const id of fault.nodes) this.#delays[this.#indexOf(id)] = delay;
        break;
      }
    }
  }

  /** Adds a partition to those in force, and returns the groups that they make together. */
  addPartition(groups: readonly (readonly string[])[]): readonly (readonly string[])[] {
    const bySize = groups.toSorted((a, b) => b.length - a.length);
    this.#partitions.push(
      Int32Array.from(this.#endpoints, ({ nodeId }) => bySize.findIndex((group) => group.includes(nodeId))),
    );
    if (this.#partitions.length === 1) return groups;
    const merged = new Map<string, string[]>();
    for (const { index, nodeId } of this.#endpoints) {
      const sides = this.#partitions.map((partition) => partition[index] ?? -1);
      // A node that one partition omits reaches several groups, so it is listed only if another sets it apart.
      if (sides.includes(-1) && Math.max(...sides) <= 0) continue;
      const key = sides.map((side) => Math.max(0, side)).join();
      merged.set(key, [...(merged.get(key) ?? []), nodeId]);
    }
    return [...merged.values()];
  }

  #indexOf(id: string): number {
    return this.#endpoints.findIndex((endpoint) => endpoint.nodeId === id);
  }
}

const sampleLatencyUs = (delay: DistributionSampler, random: () => number) =>
  Math.max(1, Math.round(delay.sample(random) * 1000));
