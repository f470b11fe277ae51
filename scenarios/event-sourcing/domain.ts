import type { EventSourcingParams } from './params.ts';

/**
 * The pure domain model: an account whose balance may not go below zero. Its state is the fold of its events.
 * Amounts are whole cents (schema v2) or whole euros (schema v1, from an earlier release).
 */
interface AccountEventEnvelope {
  /** The position in the global log, starting at 1. Checkpoints refer to it. */
  readonly position: number;
  readonly stream: string;
  /** The position in the event's own stream, starting at 1, without gaps. */
  readonly version: number;
  /**
   * The id of the command that caused the event, used to detect retries. It is empty for events that predate
   * the run.
   */
  readonly command: string;
  /** The deciding handler's clock time, in µs. It is recorded once and never recomputed. */
  readonly at: number;
}

export type AccountEventType = 'Deposited' | 'Withdrawn' | 'Declined';

interface AccountEventPayloadV1 {
  readonly schema: 1;
  readonly type: 'Moved';
  /** The amount is negative for a withdrawal. */
  readonly euros: number;
}
interface AccountEventPayloadV2 {
  readonly schema: 2;
  readonly type: AccountEventType;
  readonly cents: number;
}

/** An immutable event as it is stored, in the schema it was written with. */
export type StoredAccountEvent = AccountEventEnvelope & (AccountEventPayloadV1 | AccountEventPayloadV2);
/** An event converted to the current schema. */
export type CurrentSchemaAccountEvent = AccountEventEnvelope & AccountEventPayloadV2;
/** An event that has not been appended yet, so it has no position or version. */
export type UncommittedAccountEvent = Omit<CurrentSchemaAccountEvent, 'position' | 'version'>;

/** Converts a stored event to the current schema, or returns `undefined` to skip it. */
export type EventUpcaster = (event: StoredAccountEvent) => CurrentSchemaAccountEvent | undefined;

/**
 * Converts an event of any schema version to the current one. Stored events are never rewritten; they are
 * upcast on every read.
 */
export const upcastEvent = (event: StoredAccountEvent): CurrentSchemaAccountEvent => {
  if (event.schema === 2) return event;
  const { position, stream, version, command, at, euros } = event;
  const type: AccountEventType = euros < 0 ? 'Withdrawn' : 'Deposited';
  return { position, stream, version, command, at, schema: 2, type, cents: Math.abs(euros) * 100 };
};

export interface AccountAggregate {
  readonly version: number;
  readonly cents: number;
  /** The commands whose events have been applied, by command id. */
  readonly processedCommands: Readonly<Record<string, ProcessedCommand>>;
}

interface ProcessedCommand {
  readonly version: number;
  readonly position: number;
  readonly type: AccountEventType;
}

export const EMPTY_ACCOUNT: AccountAggregate = { version: 0, cents: 0, processedCommands: {} };

export function applyAccountEvent(
  account: AccountAggregate,
  event: CurrentSchemaAccountEvent,
): AccountAggregate {
  const { version, position, type, command } = event;
  return {
    version,
    cents: account.cents + getBalanceDeltaCents(event),
    processedCommands:
      command === ''
        ? account.processedCommands
        : { ...account.processedCommands, [command]: { version, position, type } },
  };
}

export const getBalanceDeltaCents = ({
  type,
  cents,
}: Pick<CurrentSchemaAccountEvent, 'type' | 'cents'>): number =>
  type === 'Deposited' ? cents : type === 'Withdrawn' ? -cents : 0;

/** A client's request to deposit or withdraw money. */
export interface AccountCommand {
  /** The idempotency key. The client chooses it and reuses it on every retry. */
  readonly id: string;
  readonly account: string;
  readonly operation: 'deposit' | 'withdraw';
  readonly cents: number;
}

/**
 * Decides which event a command produces, keeping the balance at or above zero. A declined withdrawal is also
 * recorded as an event, so that a retry finds its outcome.
 */
export function decideAccountEvent(
  account: AccountAggregate,
  command: AccountCommand,
  at: number,
): UncommittedAccountEvent {
  const type: AccountEventType =
    command.operation === 'deposit' ? 'Deposited' : command.cents <= account.cents ? 'Withdrawn' : 'Declined';
  return { stream: command.account, command: command.id, at, schema: 2, type, cents: command.cents };
}

export const listBankAccountIds = (params: EventSourcingParams): readonly string[] =>
  ['A', 'B', 'C'].slice(0, params.accounts);

/**
 * Creates the events that predate the run: an opening deposit, then alternating deposits and withdrawals of
 * ten euros. Each account ends at the `opening` balance.
 */
export function createInitialEventLog(params: EventSourcingParams): readonly StoredAccountEvent[] {
  const log: StoredAccountEvent[] = [];
  for (const stream of listBankAccountIds(params))
    for (let version = 1; version <= params.history; version++) {
      const openingEuros = params.opening - (params.history % 2 === 0 ? 10 : 0);
      const euros = version === 1 ? openingEuros : version % 2 === 0 ? 10 : -10;
      const envelope = { position: log.length + 1, stream, version, command: '', at: 0 };
      if (params.oldHistory) log.push({ ...envelope, schema: 1, type: 'Moved', euros });
      else {
        const type: AccountEventType = euros < 0 ? 'Withdrawn' : 'Deposited';
        log.push({ ...envelope, schema: 2, type, cents: Math.abs(euros) * 100 });
      }
    }
  return log;
}

/** Formats a stream and a version, for example `A@3`. */
export const formatStreamVersion = (event: { readonly stream: string; readonly version: number }): string =>
  `${event.stream}@${event.version}`;
export const formatCentsAsEuros = (cents: number): string =>
  `${cents < 0 ? '-' : ''}€${Math.abs(cents) / 100}`;
/** Formats an event's type and amount, for example `Withdrawn €40`. */
export const describeAccountEvent = (event: Pick<CurrentSchemaAccountEvent, 'type' | 'cents'>): string =>
  `${event.type} ${formatCentsAsEuros(event.cents)}`;
