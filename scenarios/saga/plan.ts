/**
 * An order consists of four local transactions in three services:
 *
 *   T1 reserve stock   compensatable   Undone by C1, release stock.
 *   T2 charge card     compensatable   Undone by C2, refund card.
 *   T3 book courier    pivot           May be refused, but once it succeeds the order must complete.
 *   T4 confirm stock   retriable       Cannot be refused, so it is retried until it succeeds.
 *
 * The terms compensatable, pivot and retriable are from Richardson, "Microservices Patterns", chapter 4.
 */
export interface SagaStepDefinition {
  readonly service: SagaServiceName;
  readonly name: string;
  readonly compensationName: string;
  readonly doneEvent: SagaEventName;
  readonly refusedEvent: SagaEventName | undefined;
  readonly compensatedEvent: SagaEventName | undefined;
}

export type SagaServiceName = 'stock' | 'payment' | 'shipping';
export const SAGA_SERVICES: readonly SagaServiceName[] = ['stock', 'payment', 'shipping'];

export type SagaEventName =
  | 'OrderPlaced'
  | 'StockReserved'
  | 'StockRefused'
  | 'StockReleased'
  | 'CardCharged'
  | 'CardRefused'
  | 'CardRefunded'
  | 'CourierBooked'
  | 'CourierRefused'
  | 'StockConfirmed';

export const SAGA_STEPS: readonly SagaStepDefinition[] = [
  {
    service: 'stock',
    name: 'reserve stock',
    compensationName: 'release stock',
    doneEvent: 'StockReserved',
    refusedEvent: 'StockRefused',
    compensatedEvent: 'StockReleased',
  },
  {
    service: 'payment',
    name: 'charge card',
    compensationName: 'refund card',
    doneEvent: 'CardCharged',
    refusedEvent: 'CardRefused',
    compensatedEvent: 'CardRefunded',
  },
  {
    service: 'shipping',
    name: 'book courier',
    compensationName: 'cancel courier',
    doneEvent: 'CourierBooked',
    refusedEvent: 'CourierRefused',
    compensatedEvent: undefined,
  },
  {
    service: 'stock',
    name: 'confirm stock',
    compensationName: 'unconfirm stock',
    doneEvent: 'StockConfirmed',
    refusedEvent: undefined,
    compensatedEvent: undefined,
  },
];

export const RESERVE_STOCK_STEP = 0;
export const SAGA_PIVOT_STEP = 2;
export const LAST_SAGA_STEP = SAGA_STEPS.length - 1;

export const getSagaStep = (index: number): SagaStepDefinition => {
  const definition = SAGA_STEPS[index];
  if (!definition) throw new RangeError(`no step ${index}`);
  return definition;
};

/** Returns a title such as "T2 charge card" or "C2 refund card". */
export const formatSagaStepTitle = (index: number, kind: 'do' | 'undo'): string =>
  `${kind === 'do' ? 'T' : 'C'}${index + 1} ${kind === 'do' ? getSagaStep(index).name : getSagaStep(index).compensationName}`;

export type SagaResult = 'done' | 'compensated' | 'stuck';

/** The messages between a customer and the node that takes orders. */
export type SagaCustomerMessage =
  | { readonly type: 'Place'; readonly saga: string }
  | { readonly type: 'Accepted'; readonly saga: string }
  | { readonly type: 'Ask'; readonly saga: string }
  | { readonly type: 'Outcome'; readonly saga: string; readonly result: SagaResult };

/** A request from the orchestrator to a service. The pair (saga, step) is its idempotency key. */
export type SagaCommand =
  | { readonly type: 'Do'; readonly saga: string; readonly step: number }
  | { readonly type: 'Undo'; readonly saga: string; readonly step: number };
export type SagaCommandReply =
  | { readonly type: 'Done'; readonly saga: string; readonly step: number }
  | { readonly type: 'Refused'; readonly saga: string; readonly step: number; readonly why: string }
  | { readonly type: 'Busy'; readonly saga: string; readonly step: number }
  | { readonly type: 'Undone'; readonly saga: string; readonly step: number };

export interface SagaDomainEvent {
  /** Every copy of an event has the same id, so that a redelivery can be detected. */
  readonly id: string;
  readonly name: SagaEventName;
  readonly saga: string;
}

/**
 * The messages of a choreography: outbox to broker and broker to subscribers, both delivered at least once.
 */
export type SagaBrokerMessage =
  | { readonly type: 'Publish'; readonly event: SagaDomainEvent }
  | { readonly type: 'Stored'; readonly id: string }
  | { readonly type: 'Event'; readonly event: SagaDomainEvent }
  | { readonly type: 'Ack'; readonly id: string };

export const createSagaDomainEvent = (name: SagaEventName, saga: string): SagaDomainEvent => ({
  id: `${saga}/${name}`,
  name,
  saga,
});

/** What each service does on each event. With no orchestrator, this table is the entire workflow. */
export const SAGA_EVENT_REACTIONS: readonly {
  readonly on: SagaEventName;
  readonly step: number;
  readonly kind: 'do' | 'undo';
}[] = [
  { on: 'OrderPlaced', step: 0, kind: 'do' },
  { on: 'StockReserved', step: 1, kind: 'do' },
  { on: 'CardCharged', step: 2, kind: 'do' },
  { on: 'CourierBooked', step: 3, kind: 'do' },
  { on: 'CourierRefused', step: 1, kind: 'undo' },
  { on: 'CardRefused', step: 0, kind: 'undo' },
  { on: 'CardRefunded', step: 0, kind: 'undo' },
];
export const SAGA_RESULT_BY_FINAL_EVENT: Readonly<Partial<Record<SagaEventName, SagaResult>>> = {
  StockConfirmed: 'done',
  StockRefused: 'compensated',
  StockReleased: 'compensated',
};

export const listSagaEventSubscribers = (name: SagaEventName): readonly string[] => [
  ...SAGA_EVENT_REACTIONS.filter((r) => r.on === name).map((r) => getSagaStep(r.step).service),
  ...(SAGA_RESULT_BY_FINAL_EVENT[name] ? ['orders'] : []),
];
