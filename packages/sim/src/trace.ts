/** How a client operation ended: it succeeded, it certainly did not happen, or nobody knows. */
export type OperationOutcome = 'ok' | 'fail' | 'unknown';

/**
 * One event of a run. `at` is virtual time in whole µs, and events are in (time, sequence) order. The
 * diagram, its alt text, the narrative, and the checkers all read these events. Field names are part of the
 * JSON output.
 */
export type TraceEvent = { readonly at: number } & (
  | {
      readonly kind: 'send';
      readonly id: number;
      readonly from: string;
      readonly to: string;
      readonly type: string;
      readonly label: string;
      /** The label's information as structured data (see trace-queries.ts). */
      readonly eventData?: { readonly eventType: string };
      /** The id of the original message, if the network created this one as a duplicate. */
      readonly copyOf?: number;
    }
  | { readonly kind: 'deliver'; readonly id: number }
  | { readonly kind: 'drop'; readonly id: number; readonly why: MessageDropReason }
  | {
      readonly kind: 'state';
      readonly node: string;
      readonly state: string;
      readonly detail: string;
      /** The detail's information as structured data. */
      readonly eventData?: { readonly eventType: string };
    }
  | ({ readonly kind: 'fault' } & ResolvedFault)
  | {
      readonly kind: 'invoke';
      readonly op: number;
      readonly process: string;
      readonly f: string;
      readonly key: string;
      readonly value: OperationValue;
    }
  | {
      readonly kind: 'return';
      readonly op: number;
      readonly outcome: OperationOutcome;
      readonly value: OperationValue;
    }
  /**
   * A note carries its structured data alongside its text, with `eventType` as its type (see
   * trace-queries.ts).
   */
  | { readonly kind: 'note'; readonly node: string; readonly text: string; readonly eventType?: string }
  | { readonly kind: 'sample'; readonly series: string; readonly value: number }
);

export type TraceEventOfKind<K extends TraceEvent['kind']> = Extract<TraceEvent, { kind: K }>;

/**
 * A JSON value that an operation carries. It is `null` for no value and `[expected, new]` for
 * compare-and-set.
 */
export type OperationValue =
  | null
  | boolean
  | number
  | string
  | readonly OperationValue[]
  | { readonly [name: string]: OperationValue };

export type MessageDropReason = 'loss' | 'partition' | 'crashed' | 'silenced';

/**
 * A fault whose targets have been resolved to node ids. A crash preserves the disk unless the restart sets
 * `wipe`.
 */
export type ResolvedFault =
  | { readonly fault: 'crash' | 'pause' | 'resume'; readonly nodes: readonly string[] }
  | { readonly fault: 'restart'; readonly nodes: readonly string[]; readonly wipe?: boolean }
  /** Nodes in different groups cannot communicate. A node in no group can reach every group. */
  | {
      readonly fault: 'partition';
      readonly nodes: readonly string[];
      readonly groups: readonly (readonly string[])[];
    }
  /** A one-way partition: messages from `from` to `to` are lost, but replies get through. */
  | {
      readonly fault: 'cut';
      readonly nodes: readonly string[];
      readonly from: readonly string[];
      readonly to: readonly string[];
    }
  /** Ends every partition and one-way cut. */
  | { readonly fault: 'heal'; readonly nodes: readonly string[] }
  /** From now on, this fraction of messages (0 to 1) is lost or duplicated on every link. */
  | { readonly fault: 'loss' | 'duplicate'; readonly nodes: readonly string[]; readonly rate: number }
  /** A fraction of messages is delayed by up to `byMs` more, so that later messages overtake them. */
  | {
      readonly fault: 'reorder';
      readonly nodes: readonly string[];
      readonly rate: number;
      readonly byMs: number;
    }
  /**
   * For `durationMs`, a fraction of the messages of one type from `from` to `to` is lost, duplicated or delayed.
   * A duplicate or a delayed message takes between half of `byMs` and all of it to arrive.
   */
  | {
      readonly fault: 'message-policy';
      readonly nodes: readonly string[];
      readonly messageType: string;
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly effect: MessageEffect;
      readonly rate: number;
      readonly byMs: number;
      readonly durationMs: number;
    }
  /**
   * Sets the one-way delay to a distribution in ms, on the links of `nodes` or on every link if `nodes` is
   * empty.
   */
  | { readonly fault: 'delay'; readonly nodes: readonly string[]; readonly delay: string }
  /** Sets the duration of a disk write to a distribution in ms. */
  | { readonly fault: 'slow-disk'; readonly nodes: readonly string[]; readonly delay: string }
  /** The wall clock jumps by `offsetMs` and then runs fast by `driftPpm` parts per million. */
  | {
      readonly fault: 'clock';
      readonly nodes: readonly string[];
      readonly offsetMs: number;
      readonly driftPpm: number;
    }
  /**
   * From now on, the node's messages pass through the scenario's Byzantine behavior with this name. `silent`
   * is always available.
   */
  | { readonly fault: 'byzantine'; readonly nodes: readonly string[]; readonly behavior: string };

export type MessageEffect = 'loss' | 'duplicate' | 'delay';

export type FaultName = ResolvedFault['fault'];

/**
 * Structured data attached to a note, a message, or a state label. The fields other than
 * `eventType` are its details. Headlines, metrics, and questions read this data, so the text can be reworded
 * freely.
 */
export interface TraceEventData {
  readonly eventType: string;
  // These names are reserved for the note's own fields.
  readonly at?: never;
  readonly kind?: never;
  readonly node?: never;
  readonly text?: never;
}
