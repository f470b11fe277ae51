import { getElementOrThrow, getOrThrow, requireDefined } from '@quorum/util';
import {
  createUnhandledMessageError,
  type HandlerResult,
  type NodeContext,
  type ProtocolEffect,
  type ProtocolMessage,
} from '../protocol.ts';
import type { Actor, AnyProtocol, ModelCheckStep, Scenario } from '../scenario.ts';
import { ValueInterner } from './interner.ts';
import { ModelCheckerNodeContext } from './node-context.ts';

/** The complete state of a node at one moment. */
interface NodeRecord {
  readonly id: number;
  /** Undefined while the node is down. */
  readonly state: unknown;
  readonly disk: unknown;
  readonly diskId: number;
  readonly timers: readonly TimerRecord[];
  /** Cached transitions, indexed by the number of timers fired so far and then by event. */
  readonly transitions: Map<number, NodeTransition>[];
}

interface TimerRecord {
  readonly timer: string;
  readonly data: unknown;
  readonly isCancelable: boolean;
}

interface MessageEnvelope {
  readonly senderIndex: number;
  readonly recipientIndex: number;
  readonly message: ProtocolMessage;
  readonly step: ModelCheckStep;
}

interface NodeEventOutcome {
  readonly record: NodeRecord;
  /** The ids of the envelopes sent, in ascending order. */
  readonly sentEnvelopeIds: readonly number[];
}

/** An event at one node, together with the node's reaction. */
export interface NodeTransition extends NodeEventOutcome {
  readonly id: number;
  readonly nodeIndex: number;
  /** The node's state before the event. */
  readonly stateBefore: unknown;
  readonly step: ModelCheckStep;
}

/**
 * Interns the nodes and messages of a configuration. The same node state occurs in many global states, so
 * each handler runs only once per input. `timers` is always the number of timers fired on the path, which is
 * the explorer's notion of time.
 */
export class NodeTransitionCache {
  readonly records: NodeRecord[] = [];
  readonly envelopes: MessageEnvelope[] = [];
  readonly transitions: NodeTransition[] = [];
  readonly #scenario: Scenario;
  readonly #actors: readonly Actor[];
  readonly #protocols: readonly AnyProtocol[];
  readonly #index = new Map<string, number>();
  readonly #contexts: ModelCheckerNodeContext[];
  readonly #interned = new ValueInterner();
  readonly #recordIds = new Map<string, NodeRecord>();
  readonly #envelopeIds = new Map<string, number>();

  constructor(scenario: Scenario, mutant: string | undefined, actors: readonly Actor[], params: unknown) {
    this.#scenario = scenario;
    const roles = { ...scenario.roles, ...(mutant ? scenario.mutants[mutant]?.roles : {}) };
    this.#actors = actors;
    this.#protocols = actors.map((a) => requireDefined(roles[a.role], `the role ${a.role}`));
    for (const [nodeIndex, a] of actors.entries()) this.#index.set(a.id, nodeIndex);
    this.#contexts = actors.map((a) => new ModelCheckerNodeContext(a, actors, params));
  }

  /** Boots a node for the first time, or restarts it from the crashed record `down`. */
  boot(nodeIndex: number, timers = 0, down?: NodeRecord): NodeEventOutcome {
    const step = getElementOrThrow(this.#protocols, nodeIndex).start(
      this.#getContext(nodeIndex, timers, down?.id ?? 0),
      down?.disk,
    );
    return this.#applyEffects(nodeIndex, down?.diskId ?? 0, [], step);
  }

  deliver(envelope: number, record: NodeRecord, timers: number): NodeTransition {
    const cached = record.transitions[timers]?.get(envelope);
    if (cached) return cached;
    const {
      senderIndex: sender,
      recipientIndex: nodeIndex,
      message,
      step: choice,
    } = getElementOrThrow(this.envelopes, envelope);
    const protocol = getElementOrThrow(this.#protocols, nodeIndex);
    const ctx = this.#getContext(nodeIndex, timers, record.id);
    const from = getElementOrThrow(this.#actors, sender).id;
    const [state, ...first] = protocol.beforeMessage?.(record.state, message, from, ctx) ?? [record.state];
    const handler = protocol.onMessage[message.type];
    if (!handler) throw createUnhandledMessageError(this.#scenario.id, from, ctx.nodeId, message, protocol);
    const [after, ...second] = handler(state, message, from, ctx);
    const reaction = this.#applyEffects(nodeIndex, record.diskId, record.timers, [
      after,
      ...first,
      ...second,
    ]);
    return this.#cacheTransition(nodeIndex, record, timers, envelope, choice, reaction);
  }

  /** Fires one of the node's pending timers. */
  fire(nodeIndex: number, record: NodeRecord, timerIndex: number, timers: number): NodeTransition {
    // The key is negative so that it cannot collide with an envelope id. It includes the node because two
    // nodes may share a record.
    const key = ~((timerIndex + 1) * this.#actors.length + nodeIndex);
    const cached = record.transitions[timers]?.get(key);
    if (cached) return cached;
    const { timer, data } = getElementOrThrow(record.timers, timerIndex);
    const handler = getElementOrThrow(this.#protocols, nodeIndex).onTimer[timer];
    if (!handler) throw new Error(`${this.#scenario.id}: no handler for the timer ${timer}`);
    const remainingTimers = record.timers.filter((_, k) => k !== timerIndex);
    // A timer advances the clock by a second, which is longer than any election timeout.
    const step = handler(record.state, this.#getContext(nodeIndex, timers + 1, record.id), data);
    const dataField = data !== undefined && { data: JSON.stringify(data) };
    const choice: ModelCheckStep = {
      do: 'fire',
      node: getElementOrThrow(this.#actors, nodeIndex).id,
      timer,
      ...dataField,
    };
    return this.#cacheTransition(
      nodeIndex,
      record,
      timers,
      key,
      choice,
      this.#applyEffects(nodeIndex, record.diskId, remainingTimers, step),
    );
  }

  /** Crashes a running node or restarts a crashed one. */
  crashOrRestart(nodeIndex: number, record: NodeRecord, timers: number): NodeTransition {
    const cached = record.transitions[timers]?.get(~nodeIndex);
    if (cached) return cached;
    const node = getElementOrThrow(this.#actors, nodeIndex).id;
    if (record.state === undefined)
      return this.#cacheTransition(
        nodeIndex,
        record,
        timers,
        ~nodeIndex,
        { do: 'restart', node },
        this.boot(nodeIndex, timers, record),
      );
    const down = { record: this.#internRecord(undefined, record.diskId, []), sentEnvelopeIds: [] };
    return this.#cacheTransition(nodeIndex, record, timers, ~nodeIndex, { do: 'crash', node }, down);
  }

  #cacheTransition(
    node: number,
    record: NodeRecord,
    timers: number,
    key: number,
    choice: ModelCheckStep,
    reaction: NodeEventOutcome,
  ): NodeTransition {
    const move = {
      id: this.transitions.length,
      nodeIndex: node,
      stateBefore: record.state,
      step: choice,
      record: reaction.record,
      sentEnvelopeIds: reaction.sentEnvelopeIds,
    };
    this.transitions.push(move);
    record.transitions[timers] ??= new Map();
    record.transitions[timers].set(key, move);
    return move;
  }

  /**
   * Applies a handler's result to a node. Disk writes complete immediately, and messages are put in flight.
   */
  #applyEffects(
    nodeIndex: number,
    diskId: number,
    timers: readonly TimerRecord[],
    step: HandlerResult<unknown, ProtocolMessage>,
  ): NodeEventOutcome {
    let remainingTimers = timers;
    let disk = diskId;
    const sent: number[] = [];
    for (let k = 1; k < step.length; k++) {
      const effect = step[k] as ProtocolEffect<ProtocolMessage, string>;
      switch (effect.do) {
        case 'send': {
          const { to: recipientIndex, message } = effect;
          sent.push(this.#internEnvelope(nodeIndex, getOrThrow(this.#index, recipientIndex), message));
          break;
        }
        case 'set-timer':
        case 'schedule-timer': {
          const { timer, data } = effect;
          const isCancelable = effect.do === 'set-timer';
          remainingTimers = [
            ...(isCancelable
              ? remainingTimers.filter((t) => !t.isCancelable || t.timer !== timer)
              : remainingTimers),
            { timer, data, isCancelable },
          ];
          break;
        }
        case 'cancel-timer': {
          const { timer } = effect;
          remainingTimers = remainingTimers.filter((t) => !t.isCancelable || t.timer !== timer);
          break;
        }
        case 'save-to-disk':
          disk = this.#interned.intern(effect.disk);
          break;
        // These effects only feed the trace and the history, so they are not part of the state.
        case 'set-state-label':
        case 'note':
        case 'sample':
        case 'invoke':
        case 'return':
          break;
        default:
          effect satisfies never;
      }
    }
    return {
      record: this.#internRecord(step[0], disk, remainingTimers),
      sentEnvelopeIds: sent.sort((a, b) => a - b),
    };
  }

  #internRecord(state: unknown, diskId: number, timers: readonly TimerRecord[]): NodeRecord {
    const names = timers
      .map((timer) => `${timer.timer}${timer.data === undefined ? '' : JSON.stringify(timer.data)}`)
      .sort();
    const stateId = state === undefined ? 0 : this.#interned.intern(state);
    const text = `${stateId}.${diskId}.${names.join()}`;
    let record = this.#recordIds.get(text);
    if (record === undefined) {
      const sorted = [...timers].sort((a, b) => (a.timer < b.timer ? -1 : a.timer > b.timer ? 1 : 0));
      record = {
        id: this.records.length,
        state: this.#interned.values[stateId],
        disk: this.#interned.values[diskId],
        diskId,
        timers: sorted,
        transitions: [],
      };
      this.records.push(record);
      this.#recordIds.set(text, record);
    }
    return record;
  }

  #internEnvelope(senderIndex: number, recipientIndex: number, message: ProtocolMessage): number {
    const json = JSON.stringify(message);
    const text = `${senderIndex}>${recipientIndex}:${json}`;
    let id = this.#envelopeIds.get(text);
    if (id === undefined) {
      id = this.envelopes.length;
      const endpoints = {
        from: getElementOrThrow(this.#actors, senderIndex).id,
        to: getElementOrThrow(this.#actors, recipientIndex).id,
      };
      this.envelopes.push({
        senderIndex,
        recipientIndex,
        message,
        step: { do: 'deliver', ...endpoints, message: json },
      });
      this.#envelopeIds.set(text, id);
    }
    return id;
  }

  #getContext(nodeIndex: number, timers: number, record: number): NodeContext {
    return getElementOrThrow(this.#contexts, nodeIndex).reset(timers, record);
  }
}
