/** What a flow is compiled to. */
import type {
  Component,
  Expression,
  Flow,
  IdExpression,
  Statement,
  StatementOf,
} from '../notation/syntax.ts';

export type Instruction = (
  | { readonly kind: 'for each row' | 'acquire lease' | 'commit' }
  /** Starts a run whose first step is a call with `on timeout`, because only a run that has started can go on from a fault. */
  | { readonly kind: 'begin' }
  /** A branch ends its transaction. It keeps the writes if it says `commit`, or if the store cannot roll back. */
  | { readonly kind: 'leave transaction'; readonly keepsWrites: boolean }
  /** Stores what a `select` from a cache has read after a miss. A write can slip in before it. */
  | { readonly kind: 'fill cache'; readonly statement: StatementOf<'select'> }
  /** Makes a statement's ordered IDs. Another run can make later ones and store them first. */
  | { readonly kind: 'generate ids'; readonly statement: Statement }
  /** Reads the clock for the transaction or the statement that is about to begin, and keeps the time under `name`. */
  | {
      readonly kind: 'read clock';
      readonly statement: Statement;
      readonly name: string;
      readonly isTimestamp: boolean;
    }
  | { readonly kind: 'statement'; readonly statement: Statement }
) & {
  /** The index of the instruction that follows, or `END`. */
  next: number;
  /** The index of the first instruction of its statement's `exit`. */
  exit?: number;
  /** The index of the first instruction of its call's `on timeout`. */
  onTimeout?: number;
  /** The index of the `transaction` statement that this is inside of. */
  readonly transaction?: number;
  /** Nothing can come between this and the instruction before it. */
  readonly isJoined?: boolean;
  /** A loop goes through the rows that it returns. */
  readonly startsLoop?: boolean;
  /** For a loop, the most rows that its query returns, if it has a limit. */
  readonly maxRows?: number;
  /** It is a conditional write, and if it matches no row, its transaction writes nothing. */
  readonly canCancel?: boolean;
  /** It begins a transaction that uses a table twice, in a store that refuses to use a row twice. */
  canRepeatRow?: boolean;
  /** The IDs that are made before their statement runs, with the names under which the run keeps them. */
  readonly earlyIds?: ReadonlyMap<IdExpression, string>;
  /** Each `now` that was read before its statement runs, with the name under which the run keeps it. */
  readonly earlyTimes?: ReadonlyMap<Expression, string>;
  /** It touches nothing that another run can change, including the clock. */
  isIndependent?: boolean;
  /** It begins a step of a workflow, which the engine tries until it has recorded a result. */
  isWorkflowStep?: boolean;
  /** Where a workflow goes instead once it is canceled: its compensations so far, or `END`. */
  onCancel?: number;
  /** The names that this or a later instruction reads. A run forgets the others, which merges equivalent states. */
  readonly liveNames: Set<string>;
};

export const END = -1;

/** A service whose instances the search tells apart. */
export interface Host {
  readonly service: Component;
  /** Their numbers, from 1. */
  readonly instances: readonly number[];
  /** The names of the tables that each of them has in its memory. */
  readonly tables: readonly string[];
}

/** How the runs of a flow come to an instance. */
export interface Placement {
  readonly host: Host;
  /** The names whose values have an owner. Without them, any instance can get a run. */
  readonly key?: readonly string[];
  /** An instance has one run at a time for each value of the key. */
  readonly isSerial: boolean;
  /** It receives from a local queue, whose messages wait on the instance that sent them. */
  readonly isLocalMessage: boolean;
  /** It is a timer that each instance has. */
  readonly isOnEveryInstance: boolean;
  /** Its work comes from memory, so nothing delivers it twice, or again after a crash. */
  readonly isVolatile: boolean;
}

export interface CompiledFlow {
  readonly flow: Flow;
  /** It is undefined if it makes no difference which instance runs the flow. */
  readonly placement?: Placement;
  readonly instructions: readonly Instruction[];
}

export const findWait = (instruction: Instruction): StatementOf<'wait'> | undefined =>
  instruction.kind === 'statement' && instruction.statement.verb === 'wait'
    ? instruction.statement
    : undefined;
