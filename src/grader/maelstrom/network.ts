import type { ResolvedFault, TraceEvent } from '@quorum/sim';
import { NetworkLinkSimulator, parseDistribution } from '@quorum/sim';
import { getOrThrow } from '@quorum/util';
import { SubmittedProgramError } from '../program.ts';
import { RealTimeClock } from './clock.ts';
import type { MaelstromNodeProcess, NodeProcessLauncher } from './processes.ts';
import { createMaelstromServices, type MaelstromService } from './services.ts';
import type { MaelstromSettings } from './settings.ts';
import {
  createMaelstromErrorBody,
  type MaelstromBody,
  type MaelstromEnvelope,
  NODE_NOT_FOUND_CODE,
  parseMaelstromMessage,
  truncateForTerminal,
} from './wire.ts';

interface NetworkEndpoint {
  readonly index: number;
  readonly nodeId: string;
  readonly role: 'node' | 'service';
}

/** Observes every message, including those of clients and services. A dropped message is never received. */
export type MaelstromMessageLogger = (event: 'send' | 'recv', line: string) => void;

/** Why a run ended early: either too many messages, or an error in the program. */
export type MaelstromHaltReason = 'message-limit' | SubmittedProgramError;

/**
 * Applies the simulator's network links in real time. Faults affect only links between nodes, and clients
 * reach their node immediately.
 */
export class MaelstromNetwork {
  readonly clock = new RealTimeClock();
  readonly events: TraceEvent[] = [];
  /** The first warning of each kind. */
  readonly warnings = new Map<string, string>();
  readonly nodes = new Map<string, MaelstromNodeProcess>();
  readonly clients = new Map<string, (body: MaelstromBody) => void>();
  /** When each node was last sent a line. */
  readonly lastInputAtUs = new Map<string, number>();
  haltReason: MaelstromHaltReason | undefined;
  hasHadFault = false;
  readonly #services: ReadonlyMap<string, MaelstromService>;
  readonly #endpoints: ReadonlyMap<string, NetworkEndpoint>;
  readonly #links: NetworkLinkSimulator;
  readonly #serviceLinks: NetworkLinkSimulator;
  readonly #logMessage: MaelstromMessageLogger | undefined;
  /**
   * Deliveries to nodes that haven't printed anything yet. A node that starts slowly would otherwise read a peer's
   * message together with `init`, and a multithreaded one might handle it before it knows its own name.
   */
  readonly #heldDeliveries = new Map<string, (() => void)[]>();
  #remainingMessages: number;
  #nextMessageId = 0;

  constructor(settings: MaelstromSettings, launch: NodeProcessLauncher, logMessage?: MaelstromMessageLogger) {
    this.#logMessage = logMessage;
    const nodes = settings.nodeIds;
    this.#services = createMaelstromServices(settings.seed);
    const endpoints = [...nodes, ...this.#services.keys()].map(
      (nodeId, index): NetworkEndpoint => ({
        index,
        nodeId,
        role: index < nodes.length ? 'node' : 'service',
      }),
    );
    this.#endpoints = new Map(endpoints.map((endpoint) => [endpoint.nodeId, endpoint]));
    const latency = parseDistribution(settings.latency);
    this.#links = new NetworkLinkSimulator(settings.seed, endpoints, { latency });
    this.#serviceLinks = new NetworkLinkSimulator(settings.seed, endpoints, { latency });
    this.#remainingMessages = settings.maxMessages;
    for (const node of nodes) this.#heldDeliveries.set(node, []);
    const onFailure = (reason: string) => this.stop(new SubmittedProgramError(reason));
    for (const node of nodes)
      this.nodes.set(node, launch(node, { onLine: (line) => this.#handleLine(node, line), onFailure }));
  }

  /** Delivers a message to a node immediately, bypassing all faults. */
  sendDirectly(src: string, dest: string, body: MaelstromBody): void {
    const line = JSON.stringify({ id: this.#nextMessageId++, src, dest, body });
    this.#logMessage?.('send', line);
    this.#writeToNode(dest, line);
  }

  injectFault(fault: ResolvedFault): void {
    this.hasHadFault = true;
    this.events.push({ at: this.clock.nowUs(), kind: 'fault', ...fault });
    this.#links.applyFault(fault);
    if (fault.fault === 'pause' || fault.fault === 'resume')
      for (const node of fault.nodes) getOrThrow(this.nodes, node).setPaused(fault.fault === 'pause');
  }

  warn(kind: string, text: string): void {
    if (!this.warnings.has(kind)) this.warnings.set(kind, text);
  }

  /** Ends the run and its processes. Only the first reason is recorded. */
  stop(halt?: MaelstromHaltReason): void {
    if (this.clock.isStopped) return;
    this.haltReason = halt;
    this.clock.stop();
    for (const node of this.nodes.values()) node.stop();
  }

  #writeToNode(node: string, line: string): void {
    if (this.clock.isStopped) return;
    this.#logMessage?.('recv', line);
    this.lastInputAtUs.set(node, this.clock.nowUs());
    getOrThrow(this.nodes, node).write(line);
  }

  #handleLine(node: string, line: string): void {
    if (this.#remainingMessages-- <= 0) this.stop('message-limit');
    if (this.clock.isStopped) return;
    const heldDeliveries = this.#heldDeliveries.get(node) ?? [];
    this.#heldDeliveries.delete(node);
    for (const deliver of heldDeliveries) deliver();
    try {
      this.#route(node, parseMaelstromMessage(node, line), line);
    } catch (error) {
      if (!(error instanceof SubmittedProgramError)) throw error;
      this.stop(error);
    }
  }

  /**
   * `sender` may differ from `src`, because a follower can forward a request to its leader under the client's
   * name.
   */
  #route(sender: string, { id, src, dest, body }: MaelstromEnvelope, line: string): void {
    const service = this.#services.get(dest);
    const client = this.clients.get(dest);
    this.#logMessage?.('send', line);
    if (client) {
      this.#logMessage?.('recv', line);
      client(body);
    } else if (service)
      this.#transmit(sender, dest, body, () => {
        this.#logMessage?.('recv', line);
        const reply = { src: dest, dest: src, body: { ...service(src, body), in_reply_to: body.msg_id } };
        if (!this.#services.has(src)) this.#route(dest, reply, JSON.stringify(reply));
      });
    else if (this.nodes.has(dest))
      this.#transmit(sender, dest, body, (messageId) => {
        const deliver = () =>
          this.#writeToNode(dest, id === undefined ? `{"id":${messageId},${line.slice(1)}` : line);
        const heldDeliveries = this.#heldDeliveries.get(dest);
        if (heldDeliveries) heldDeliveries.push(deliver);
        else deliver();
      });
    else {
      const knownNames = [...this.#endpoints.keys()].join(', ');
      this.warn(
        'dest',
        `${sender} sent a message to the unknown node \`${truncateForTerminal(dest, 40)}\`. Valid destinations are clients and ${knownNames}.`,
      );
      if (body.msg_id !== undefined)
        this.sendDirectly(dest, sender, {
          ...createMaelstromErrorBody(NODE_NOT_FOUND_CODE, 'no such node'),
          in_reply_to: body.msg_id,
        });
    }
  }

  #transmit(from: string, to: string, body: MaelstromBody, deliver: (id: number) => void): void {
    const [a, b] = [getOrThrow(this.#endpoints, from), getOrThrow(this.#endpoints, to)];
    const links = a.role === b.role ? this.#links : this.#serviceLinks;
    const type = typeof body.type === 'string' ? truncateForTerminal(body.type, 40) : 'message';
    const delivery = { ...links.sampleDelivery(a, b, type) };
    const wasCut = links.isCut(a, b);
    const send = (latencyUs: number, isLost: boolean, copyOf?: number) => {
      const id = this.#nextMessageId++;
      this.events.push({ at: this.clock.nowUs(), kind: 'send', id, from, to, type, label: type, copyOf });
      const arrive = () => {
        const at = this.clock.nowUs();
        const reason = wasCut || links.isCut(a, b) ? 'partition' : isLost ? 'loss' : undefined;
        this.events.push(reason ? { at, kind: 'drop', id, why: reason } : { at, kind: 'deliver', id });
        if (!reason) deliver(id);
      };
      // Timers cannot be shorter than 1 ms.
      if (latencyUs < 500) arrive();
      else this.clock.schedule(Math.round(latencyUs / 1000), arrive);
      return id;
    };
    const id = send(delivery.latencyUs, delivery.lost);
    if (delivery.duplicateLatencyUs !== undefined) send(delivery.duplicateLatencyUs, false, id);
  }
}
