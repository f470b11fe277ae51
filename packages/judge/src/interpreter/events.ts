/** What a step reports, from which a counterexample is told. */
import type { WriteLoss } from '../catalog/contracts.ts';
import type { Component, Statement, StatementOf, TableStatement } from '../notation/syntax.ts';
import type { Reply } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';
import type { DelayCause } from './layout.ts';
import type { Run } from './run.ts';

export type RunFault =
  | 'duplicate'
  | 'crash and retry'
  | 'crash'
  | 'time out and retry'
  | 'time out'
  | HandledTimeout
  | 'lose lease';

/** A call times out, and its run takes the call's `on timeout`. The call still arrives, or else never does. */
type HandledTimeout = 'handle late call' | 'handle lost call';

/** Something that happened. `run` is the run as it was before the step. */
export type Event =
  | {
      readonly kind: 'time';
      readonly seconds: number;
      /** The timer, by its flow's index, that had work to do at the start, but whose next tick came too late for it. */
      readonly missedTimer?: number;
      /** A timer that has work to do from the start, and the seconds until its next tick. */
      readonly lateTick?: { readonly flow: number; readonly seconds: number };
      /** Why work was held up meanwhile, and whether that work was a flow's, replication or both. */
      readonly delay?: {
        readonly cause: DelayCause;
        readonly holdsWork: boolean;
        readonly holdsReplication: boolean;
      };
    }
  | { readonly kind: WriteLoss; readonly store: Component }
  | {
      readonly kind: 'instance crash';
      readonly service: Component;
      readonly instance: number;
      /** The runs that it had, including the messages that waited in its memory. */
      readonly runs: readonly Run[];
      /** Whether the clients that were waiting for it send their requests again. */
      readonly isRetried: boolean;
    }
  /** `instance` is the new owner of `value`. */
  | {
      readonly kind: 'rebalance';
      readonly service: Component;
      readonly instance: number;
      readonly value: string;
    }
  | ({ readonly run: Run } & (
      | {
          readonly kind:
            | Exclude<RunFault, 'time out' | HandledTimeout>
            | 'start'
            | 'slow clock'
            | 'equal timestamp'
            | 'commit'
            | 'deadlock'
            | 'acquire lease'
            | 'retry'
            | 'schedule'
            | 'cancel'
            | 'cancel in flight';
        }
      /** Nothing retries the run. It ends, unless it goes on with the call's `on timeout`. */
      | {
          readonly kind: 'time out';
          readonly handled?: { readonly call: Statement; readonly isLost: boolean };
        }
      /** If it is stale, the timer has found a row as it was before its latest write. */
      | { readonly kind: 'tick'; readonly isStale?: true }
      /** After a serialization failure, the transaction starts again. `at` is where that happened, unless it was the commit. */
      | { readonly kind: 'rollback'; readonly isAborted?: true; readonly at?: Statement }
      | { readonly kind: 'for each row'; readonly rows: readonly Fields[]; readonly isStale: boolean }
      /** The run's next code will be this one, which exists already. */
      | { readonly kind: 'collision'; readonly code: string }
      /** The values are keyed by the text of their functions. */
      | { readonly kind: 'generate ids'; readonly statement: Statement; readonly values: Fields }
      /** `statement` is the transaction or the statement that will use the time. */
      | { readonly kind: 'timestamp'; readonly statement: Statement; readonly time: number }
      | { readonly kind: 'wait' | 'begin read'; readonly statement: TableStatement }
      | {
          readonly kind: 'fill cache';
          readonly statement: StatementOf<'select'>;
          readonly isRefused: boolean;
        }
      | { readonly kind: 'reply'; readonly statement: Statement; readonly reply: Reply }
      | {
          readonly kind: 'statement';
          readonly statement: Statement;
          /** A row matched, the call was accepted or the `if` was true. */
          readonly isFound: boolean;
          /** The values that were read or written. */
          readonly values?: Fields;
          /** For an `if` that was false: a name that was null in one of its comparisons, other than with `=`. */
          readonly nullName?: string;
          /** The rows that it wrote or deleted. */
          readonly writtenRows?: readonly Fields[];
          /** The constraint that refused the write with an error. */
          readonly violation?: string;
          /** The columns of the key on which a write collided with another row. */
          readonly refusedBy?: readonly string[];
          readonly note?:
            | 'cache hit'
            | 'outdated cache hit'
            | 'stale'
            | 'torn'
            | 'snapshot'
            | 'repeated'
            | 'ignored'
            | 'incomplete'
            | 'older timestamp';
        }
    ));

/** What a statement did, with the names that it gives and the rows that it read or wrote. */
export type Outcome = Pick<
  Extract<Event, { kind: 'statement' }>,
  'isFound' | 'values' | 'nullName' | 'note' | 'violation' | 'refusedBy'
> & {
  readonly outputs?: Fields;
  readonly rows?: readonly Fields[];
};
