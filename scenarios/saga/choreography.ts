import {
  addTraceNote,
  type HandlerResult,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import {
  CORRECT_SAGA_LEDGER_RULES,
  compensateSagaStep,
  EMPTY_SAGA_LEDGER,
  executeSagaStep,
  type SagaLedger,
  type SagaLedgerRules,
} from './ledger.ts';
import type { SagaParams } from './params.ts';
import {
  createSagaDomainEvent,
  formatSagaStepTitle,
  getSagaStep,
  listSagaEventSubscribers,
  SAGA_EVENT_REACTIONS,
  SAGA_RESULT_BY_FINAL_EVENT,
  type SagaBrokerMessage,
  type SagaCustomerMessage,
  type SagaDomainEvent,
  type SagaEventName,
  type SagaResult,
} from './plan.ts';
import { logLocalTransaction, setSagaServiceLabel } from './service.ts';

/**
 * A choreographed saga with a transactional outbox (Richardson, "Microservices Patterns", chapters 3 and 4).
 *
 *   Publish  service → broker     Sends an event from the outbox, and retries until Stored arrives.
 *   Stored   broker → service     Confirms that the event is durable.
 *   Event    broker → subscriber  Delivers the event at least once, retrying until Ack arrives.
 *   Ack      subscriber → broker  Confirms that the reaction is durable.
 *
 * No node knows the whole workflow. It emerges from which service reacts to which event.
 */
type Outbox = readonly SagaDomainEvent[];

const publish = (outbox: Outbox): ProtocolEffect<SagaBrokerMessage, never>[] =>
  outbox.map((e) => send('broker', { type: 'Publish', event: e }, e.name));

/** The order service accepts orders and listens for the events that end them. */
interface OrderServiceState {
  readonly orders: Readonly<
    Record<string, { readonly customer: string; readonly result: SagaResult | undefined }>
  >;
  readonly outbox: Outbox;
}

type OrdersMessage = SagaCustomerMessage | SagaBrokerMessage;
type HandledMessageType = 'Place' | 'Ask' | 'Stored' | 'Event';

export const orderServiceProtocol: Protocol<
  OrderServiceState,
  OrdersMessage,
  'relay',
  SagaParams,
  HandledMessageType
> = {
  start(ctx, disk) {
    const state = (disk as OrderServiceState | undefined) ?? { orders: {}, outbox: [] };
    return [
      state,
      showOrdersState(state),
      ...publish(state.outbox),
      setTimer('relay', ctx.params.redeliver * 1000),
    ];
  },
  onMessage: {
    Place(state, message, from) {
      const accepted = send(from, { type: 'Accepted', saga: message.saga } as const, 'accepted');
      if (state.orders[message.saga]) return [state, accepted];
      const placed = createSagaDomainEvent('OrderPlaced', message.saga);
      const next: OrderServiceState = {
        orders: { ...state.orders, [message.saga]: { customer: from, result: undefined } },
        outbox: [...state.outbox, placed],
      };
      return [next, saveToDisk(next), accepted, showOrdersState(next), ...publish([placed])];
    },
    Ask(state, message) {
      const order = state.orders[message.saga];
      return order?.result
        ? [
            state,
            send(order.customer, { type: 'Outcome', saga: message.saga, result: order.result }, order.result),
          ]
        : [state];
    },
    Stored(state, message) {
      const next = { ...state, outbox: state.outbox.filter((e) => e.id !== message.id) };
      return next.outbox.length === state.outbox.length ? [state] : [next, saveToDisk(next)];
    },
    Event(state, message, from) {
      const ack = send(from, { type: 'Ack', id: message.event.id } as const, '');
      const result = SAGA_RESULT_BY_FINAL_EVENT[message.event.name];
      const order = state.orders[message.event.saga];
      if (!order || !result || order.result) return [state, ack];
      const next: OrderServiceState = {
        ...state,
        orders: { ...state.orders, [message.event.saga]: { ...order, result } },
      };
      return [
        next,
        saveToDisk(next),
        showOrdersState(next, message.event.saga),
        addTraceNote(`receives ${message.event.name} and marks ${message.event.saga} as ${result}`),
        ack,
        send(order.customer, { type: 'Outcome', saga: message.event.saga, result } as const, result),
      ];
    },
  },
  onTimer: {
    relay: (state, ctx) => [state, ...publish(state.outbox), setTimer('relay', ctx.params.redeliver * 1000)],
  },
};

/** Orders can finish in any sequence, so `changedId` identifies the one that finished last. */
function showOrdersState(state: OrderServiceState, changedId?: string): ProtocolEffect<never, never> {
  const all = Object.entries(state.orders);
  const open = all.filter(([, o]) => !o.result).map(([id]) => id);
  if (open.length > 0) return setStateLabel('running', open.join(' '));
  const last = all.find(([id]) => id === changedId) ?? all.at(-1);
  return last
    ? setStateLabel(last[1].result === 'done' ? 'done' : 'compensated', last[0])
    : setStateLabel('idle');
}

/** The broker stores every event's id and the deliveries that are not acknowledged yet. */
interface SagaBrokerState {
  readonly storedEvents: Readonly<Record<string, true>>;
  readonly pendingDeliveries: readonly { readonly event: SagaDomainEvent; readonly subscriberId: string }[];
}

export const sagaBrokerProtocol: Protocol<
  SagaBrokerState,
  SagaBrokerMessage,
  'redeliver',
  SagaParams,
  'Publish' | 'Ack'
> = {
  start(ctx, disk) {
    const state = (disk as SagaBrokerState | undefined) ?? { storedEvents: {}, pendingDeliveries: [] };
    return [
      state,
      setStateLabel('idle'),
      ...deliver(state.pendingDeliveries),
      setTimer('redeliver', ctx.params.redeliver * 1000),
    ];
  },
  onMessage: {
    Publish(state, message, from) {
      const stored = send(from, { type: 'Stored', id: message.event.id } as const, '');
      if (state.storedEvents[message.event.id]) return [state, stored];
      const deliveries = listSagaEventSubscribers(message.event.name).map((subscriberId) => ({
        event: message.event,
        subscriberId,
      }));
      const next: SagaBrokerState = {
        storedEvents: { ...state.storedEvents, [message.event.id]: true },
        pendingDeliveries: [...state.pendingDeliveries, ...deliveries],
      };
      return [next, saveToDisk(next), stored, ...deliver(deliveries)];
    },
    Ack(state, message, from) {
      const pendingDeliveries = state.pendingDeliveries.filter(
        (p) => !(p.event.id === message.id && p.subscriberId === from),
      );
      if (pendingDeliveries.length === state.pendingDeliveries.length) return [state];
      const next = { ...state, pendingDeliveries };
      return [next, saveToDisk(next)];
    },
  },
  onTimer: {
    redeliver: (state, ctx) => [
      state,
      ...deliver(state.pendingDeliveries),
      setTimer('redeliver', ctx.params.redeliver * 1000),
    ],
  },
};

const deliver = (pending: SagaBrokerState['pendingDeliveries']): ProtocolEffect<SagaBrokerMessage, never>[] =>
  pending.map((p) => send(p.subscriberId, { type: 'Event', event: p.event }, p.event.name));

interface ChoreographedServiceState {
  readonly ledger: SagaLedger;
  readonly outbox: Outbox;
}

interface StepTriggeredByEvent {
  readonly kind: 'do' | 'undo';
  readonly stepIndex: number;
  readonly event: SagaDomainEvent;
  readonly senderId: string;
}

/** A choreographed service's rules. A mutant breaks one of them. */
export interface ChoreographyRules extends SagaLedgerRules {
  /**
   * The change and its event are stored in one durable write. Otherwise the event is sent once, from memory.
   */
  readonly usesOutbox: boolean;
  /** An event that the service has no handler for. */
  readonly ignoredEvent: SagaEventName | undefined;
}

export const CORRECT_CHOREOGRAPHY_RULES: ChoreographyRules = {
  ...CORRECT_SAGA_LEDGER_RULES,
  usesOutbox: true,
  ignoredEvent: undefined,
};

export function createChoreographedServiceProtocol(
  rules: ChoreographyRules,
): Protocol<
  ChoreographedServiceState,
  SagaBrokerMessage,
  'commit' | 'relay',
  SagaParams,
  'Stored' | 'Event'
> {
  return {
    start(ctx, disk) {
      const state = (disk as ChoreographedServiceState | undefined) ?? {
        ledger: EMPTY_SAGA_LEDGER,
        outbox: [],
      };
      return [
        state,
        setSagaServiceLabel(state.ledger),
        ...publish(state.outbox),
        setTimer('relay', ctx.params.redeliver * 1000),
      ];
    },
    onMessage: {
      Stored(state, message) {
        const next = { ...state, outbox: state.outbox.filter((e) => e.id !== message.id) };
        return next.outbox.length === state.outbox.length ? [state] : [next, saveToDisk(next)];
      },
      Event(
        state,
        message,
        senderId,
        ctx,
      ): HandlerResult<ChoreographedServiceState, SagaBrokerMessage, 'commit' | 'relay'> {
        const rule = SAGA_EVENT_REACTIONS.find(
          (r) =>
            r.on === message.event.name &&
            getSagaStep(r.step).service === ctx.nodeId &&
            r.on !== rules.ignoredEvent,
        );
        if (!rule) return [state, send(senderId, { type: 'Ack', id: message.event.id }, '')];
        const reaction: StepTriggeredByEvent = {
          kind: rule.kind,
          stepIndex: rule.step,
          event: message.event,
          senderId,
        };
        return [
          state,
          setStateLabel('working', formatSagaStepTitle(rule.step, rule.kind)),
          scheduleUncancelableTimer('commit', ctx.sampleUs(ctx.params.work), reaction),
        ];
      },
    },
    onTimer: {
      commit(state, ctx, data) {
        const reaction = data as StepTriggeredByEvent;
        const { saga } = reaction.event;
        const definition = getSagaStep(reaction.stepIndex);
        const result =
          reaction.kind === 'do'
            ? executeSagaStep(state.ledger, ctx.nodeId, saga, reaction.stepIndex, ctx.params, rules)
            : compensateSagaStep(state.ledger, saga, reaction.stepIndex, rules);
        const traceNote = logLocalTransaction(result, {
          kind: reaction.kind,
          saga,
          step: reaction.stepIndex,
        });
        // The item is locked. Withholding the acknowledgment makes the broker redeliver the event.
        if (result.outcome === 'busy') return [state, setSagaServiceLabel(state.ledger), traceNote];
        const name =
          result.outcome === 'done'
            ? definition.doneEvent
            : result.outcome === 'rejected'
              ? definition.refusedEvent
              : definition.compensatedEvent;
        const events = result.isFirstAttempt && name ? [createSagaDomainEvent(name, saga)] : [];
        const next: ChoreographedServiceState = {
          ledger: result.ledger,
          outbox: rules.usesOutbox ? [...state.outbox, ...events] : state.outbox,
        };
        return [
          next,
          saveToDisk(next),
          setSagaServiceLabel(next.ledger),
          traceNote,
          send(reaction.senderId, { type: 'Ack', id: reaction.event.id }, ''),
          ...publish(events),
        ];
      },
      relay: (state, ctx) => [
        state,
        ...publish(state.outbox),
        setTimer('relay', ctx.params.redeliver * 1000),
      ],
    },
  };
}
