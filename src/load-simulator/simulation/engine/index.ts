// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { NORMAL_PRIORITY } from '../../model/mechanisms/station.ts';
import { ComponentVisitTable } from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import { InstanceBalancer } from './balancer.ts';
import { CallAttempts, type CallListener } from './call-attempts.ts';
import { type CallSequenceListener, CallSequencer } from './call-sequence.ts';
import { Clients } from './clients.ts';
import { type ComponentModels, createComponentModels } from './component-models.ts';
import { EventLoop } from './event-loop.ts';
import {
  CALL_TIMEOUT_EVENT,
  CLIENT_TIMEOUT_EVENT,
  HEDGE_DUE_EVENT,
  REQUEST_ARRIVAL_EVENT,
  RESPONSE_ARRIVAL_EVENT,
  RETRY_DUE_EVENT,
  SHARD_READ_EVENT,
  VISIBILITY_TIMEOUT_EVENT,
  WORK_DONE_EVENT,
} from './event-queue.ts';
import { type CallResilienceGuards, createCallGuards } from './guards.ts';
import { InstanceTable } from './instances.ts';
import { MessageStore, type MessageStoreListener } from './message-store.ts';
import { QueueDelivery } from './queues.ts';
import { InstanceRegistry } from './registry.ts';
import { type StationListener, Stations } from './stations.ts';
import { StreamDelivery } from './streams.ts';
import { ComponentWork } from './work.ts';

/** The parts of one run. None of them gets this object, only the parts that it uses. */
export interface Engine {
  readonly clock: EventLoop;
  readonly visits: ComponentVisitTable;
  readonly instances: InstanceTable;
  readonly registry: InstanceRegistry;
  readonly models: ComponentModels;
  readonly balancer: InstanceBalancer;
  readonly work: ComponentWork;
  readonly stations: Stations;
  readonly guards: readonly (CallResilienceGuards | undefined)[];
  readonly attempts: CallAttempts;
  readonly sequencer: CallSequencer;
  readonly store: MessageStore;
  readonly queues: QueueDelivery;
  readonly streams: StreamDelivery;
  readonly clients: Clients;
}

/** A part calls the parts that were created before it directly, and reports to later ones through a listener. */
type EngineListeners = StationListener & CallListener & CallSequenceListener & MessageStoreListener;

/**
 * Returns replacements for some of the listeners. Tests use it to put a bug between two parts, and show that an
 * invariant or a component's rule catches the bug.
 */
export type EngineMutation = (original: EngineListeners, engine: Engine) => Partial<EngineListeners>;

interface EngineOptions {
  readonly seed: number;
  /** The precision with which the age of waiting messages is tracked. */
  readonly resolutionUs: number;
  readonly mutation?: EngineMutation;
}

/** Creates the parts and connects them. The run starts with `engine.clock.advance`. */
export function createEngine(plan: CompiledDesign, { seed, resolutionUs, mutation }: EngineOptions): Engine {
  const listener: EngineListeners = {
    onReadyForCalls: (visit) => sequencer.proceed(visit),
    onVisitEnded: (visit, outcome) => attempts.respond(visit, outcome),
    onSlotFreed: (component, instance) => queues.fillSlots(component, instance),
    onMessageAccepted(component, visit) {
      if (streams.yieldsMessage(component)) store.publish(component, visit);
    },
    onCallAnswered: (caller, callIndex, isMiss, key, cache) =>
      sequencer.handleAnswer(caller, callIndex, isMiss, key, cache),
    onCallSucceeded: (caller) => sequencer.settleCall(caller),
    onCallFailed: (caller, callIndex, outcome) => sequencer.handleFailure(caller, callIndex, outcome),
    onClientRequestDone: (visit, outcome) => clients.completeRequest(visit, outcome),
    onMessagePublished(subscription, visit, receives) {
      if (streams.isStreamCall(subscription)) streams.append(subscription, visit, receives);
      else queues.enqueue(subscription, receives);
    },
    onMessageDelivered(message, outcome) {
      if (streams.isStreamCall(visits.call[message]!)) streams.settle(message, outcome);
      else queues.settle(message, outcome);
    },
  };

  function handleEvent(type: number, subject: number): void {
    switch (type) {
      case REQUEST_ARRIVAL_EVENT:
        clients.sendRequest(subject);
        break;
      case CLIENT_TIMEOUT_EVENT:
        clients.expireRequests(subject);
        break;
      case WORK_DONE_EVENT:
        stations.finishWork(subject);
        break;
      case CALL_TIMEOUT_EVENT:
        attempts.expireCalls(subject);
        break;
      case HEDGE_DUE_EVENT:
        attempts.sendHedges(subject);
        break;
      case RETRY_DUE_EVENT:
        attempts.sendRetry(subject);
        break;
      case RESPONSE_ARRIVAL_EVENT:
        attempts.receiveRemoteResponse(subject);
        break;
      case VISIBILITY_TIMEOUT_EVENT:
        queues.makeVisible(subject);
        break;
      case SHARD_READ_EVENT:
        streams.readShard(subject);
        break;
    }
  }

  const clock = new EventLoop(handleEvent);
  const visits = new ComponentVisitTable(plan.priorities.indexOf(NORMAL_PRIORITY));

  const instances = new InstanceTable(plan, clock);
  const registry = new InstanceRegistry(plan);
  const models = createComponentModels(plan, seed);
  const { gates, caches } = models;
  const getCpuWaitUs = (component: number, instance: number): number =>
    work.getCpuWaitUs(component, instance);
  const balancer = new InstanceBalancer(plan, seed, { visits, instances, registry, getCpuWaitUs });
  const work = new ComponentWork(plan, seed, { clock, visits, keyRouters: balancer.keyRouters });
  const stations = new Stations(plan, {
    clock,
    visits,
    instances,
    registry,
    balancer,
    work,
    models,
    listener,
  });

  const guards = createCallGuards(plan);
  const attempts = new CallAttempts(plan, seed, { clock, visits, stations, guards, listener });
  const sequencer = new CallSequencer(plan, seed, {
    clock,
    visits,
    attempts,
    stations,
    caches,
    listener,
  });

  const store = new MessageStore(plan, seed, resolutionUs, { clock, visits, listener });
  const queues = new QueueDelivery(plan, { clock, visits, store, instances, registry, gates, sequencer });
  const streams = new StreamDelivery(plan, seed, {
    clock,
    visits,
    store,
    instances,
    registry,
    models,
    sequencer,
  });

  const clients = new Clients(plan, seed, { clock, visits, sequencer });

  const engine: Engine = {
    clock,
    visits,
    instances,
    registry,
    models,
    balancer,
    work,
    stations,
    guards,
    attempts,
    sequencer,
    store,
    queues,
    streams,
    clients,
  };
  if (mutation !== undefined) Object.assign(listener, mutation({ ...listener }, engine));
  return engine;
}
