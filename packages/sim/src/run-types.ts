import type { FaultName, MessageEffect } from './trace.ts';

/**
 * A fault scheduled at `at` ms. A node may be a target such as `@leader`, which is resolved when the fault is
 * due. The fault waits until the target exists.
 */
export interface PlannedFault {
  readonly at: number;
  /** A `request` is not a failure, but a user injects it in the same way. It makes a client start `operation`. */
  readonly fault: FaultName | 'request';
  readonly nodes?: readonly string[];
  /** The groups of a partition. `@rest` means every node in the diagram that is not otherwise named. */
  readonly groups?: readonly (readonly string[])[];
  readonly from?: readonly string[];
  readonly to?: readonly string[];
  readonly rate?: number;
  readonly byMs?: number;
  readonly delay?: string;
  readonly wipe?: boolean;
  readonly offsetMs?: number;
  readonly driftPpm?: number;
  readonly behavior?: string;
  readonly operation?: string;
  readonly messageType?: MessageTypeChoice;
  readonly effect?: MessageEffect;
  /** How long a message policy lasts, or how long after a crash its nodes restart. */
  readonly durationMs?: number;
  /**
   * Defers the fault until a message of this type is sent, whose ends are `@sender` and `@receiver`. The fault
   * is dropped if there is no such message within `withinMs`. With `delayMs`, that message and the rest of its
   * broadcast take up to that long to arrive.
   */
  readonly after?: {
    readonly messageType: MessageTypeChoice;
    readonly withinMs: number;
    readonly delayMs?: number;
    /** If these are set, only a message from or to one of the nodes counts. */
    readonly from?: readonly string[];
    readonly to?: readonly string[];
  };
}

/**
 * Each run gives every message type a random position in [0, 1). This selects the types from `start` to
 * `start + share`, including those that have not been sent yet.
 */
export interface MessageTypeRange {
  readonly start: number;
  readonly share: number;
}

/** A message type, a range of them, or a number in [0, 1) that picks one that servers have exchanged so far. */
export type MessageTypeChoice = string | number | MessageTypeRange;

export interface PropertyResult {
  readonly property: string;
  readonly holds: boolean;
  /** Describes the violation, or the property itself if it holds. */
  readonly detail: string;
  readonly kind: 'always' | 'eventually';
  /**
   * Whether the property is guaranteed. It is false if this configuration does not guarantee it or the preset
   * runs a mutant, so that a violation is expected.
   */
  readonly isGuaranteed: boolean;
  /** If the property is not guaranteed, one sentence that explains why. */
  readonly exemptionReason?: string;
  /** The time of the first violation, in µs. */
  readonly at?: number;
  /** The numbers of the operations in the counterexample. */
  readonly ops?: readonly number[];
}

/**
 * Everything needed to reproduce a run. Only this is stored, and the rest is recomputed on demand. If you rename a
 * field, convert the stored name in a migration.
 */
export interface RunConfig {
  readonly scenario: string;
  readonly preset: string;
  readonly seed: number;
  /** Parameter values that override the preset's, as the user typed them. */
  readonly settings: Readonly<Record<string, string>>;
  /** The name of the mutant to run instead of the correct protocol. */
  readonly mutant?: string;
  /** The faults injected in addition to the preset's. */
  readonly interventions: readonly InjectedFault[];
  /**
   * An explicit event order found by the model checker. When it is set, latencies and timer durations are
   * ignored.
   */
  readonly schedule?: readonly ModelCheckStep[];
}

/**
 * One event of a schedule. Messages are identified by their content, since nothing else distinguishes them.
 */
export type ModelCheckStep =
  | {
      readonly do: 'deliver' | 'repeat';
      readonly from: string;
      readonly to: string;
      readonly message: string;
    }
  | {
      readonly do: 'fire';
      readonly node: string;
      readonly timer: string;
      /** The timer's data as JSON, which distinguishes timers with the same name. */
      readonly data?: string;
    }
  | { readonly do: 'crash'; readonly node: string }
  | { readonly do: 'restart'; readonly node: string };

/** A fault as the kernel receives it, from either the preset or the config's `interventions`. */
export type ScheduledFault = PlannedFault & { readonly atUs: number; readonly isInjected?: boolean };

/**
 * A fault injected after all other events at `atUs`. From then on, the preset repairs no fault of its kind, and a
 * partition adds to the one in force.
 */
export type InjectedFault = Omit<PlannedFault, 'at'> & { readonly atUs: number };
