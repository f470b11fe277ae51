import type { OperationValue } from '@quorum/sim';

/**
 * A submission as the grader sees it, in any language. It receives an event at a node and responds with
 * actions. Messages between its own nodes and its disk writes pass through unparsed, so each language can use
 * its own format. Messages to and from the scenario's other nodes are plain JSON.
 */
export interface SubmissionProgram {
  /** Starts a new run and discards the state of every node. */
  beginRun(run: SubmissionRunOptions): void;
  /**
   * Returns the actions that the node takes, in order.
   *
   * @throws SubmittedProgramError if the submission is at fault.
   */
  handleEvent(node: string, event: SubmissionNodeEvent): readonly SubmissionNodeAction[];
  /**
   * Ends the run.
   *
   * @throws SubmittedProgramError for problems that can be detected only at the end.
   */
  endRun(): void;
  close(): void;
}

export interface SubmissionRunOptions {
  /** The names of the submission's nodes, in order. */
  readonly nodes: readonly string[];
  /** The names of the scenario's other nodes that the submission may send messages to. */
  readonly otherNodes: readonly string[];
  /** False if the trace will not be shown, in which case labels and notes may be omitted. */
  readonly isRecorded: boolean;
}

export type SubmissionNodeEvent = {
  /** Microseconds since the run began, by the node's own clock. */
  readonly now: number;
  /** An integer below 2^32 that seeds the node's random numbers during this event. */
  readonly random: number;
} & (
  | { readonly kind: 'start' }
  | { readonly kind: 'restart'; readonly saved: unknown }
  | { readonly kind: 'message'; readonly from: string; readonly body: unknown }
  | { readonly kind: 'timer'; readonly timer: string }
  | { readonly kind: 'client'; readonly request: ProgramClientRequest }
);

interface ProgramClientRequest {
  readonly id: number;
  readonly client: string;
  readonly op: string;
  readonly key: string;
  readonly value: OperationValue;
}

export type SubmissionNodeAction =
  | {
      readonly do: 'send';
      readonly to: string;
      /** The message's own `type` or `kind` field, or `message` if it has neither. */
      readonly type: string;
      readonly body: unknown;
      readonly label: string;
    }
  | { readonly do: 'set'; readonly timer: string; readonly ms: number }
  | { readonly do: 'cancel'; readonly timer: string }
  /** `valueCount` is the number of primitive values in the write, or 0 if nothing will read the count. */
  | { readonly do: 'persist'; readonly image: unknown; readonly valueCount: number }
  | { readonly do: 'reply'; readonly id: number; readonly value: OperationValue }
  | { readonly do: 'redirect'; readonly id: number; readonly to: string | null }
  | { readonly do: 'become'; readonly state: string; readonly detail: string | number }
  | { readonly do: 'apply'; readonly entries: readonly AppliedEntry[] }
  | { readonly do: 'report'; readonly kind: string; readonly json: string }
  | { readonly do: 'note'; readonly text: string };

/** A log entry that a node applied to its state machine. `command` is JSON. */
export interface AppliedEntry {
  readonly index: number;
  readonly command: string;
}

/** A call in the submission's own code. `function` is empty for an anonymous function or top-level code. */
export interface SubmissionStackFrame {
  readonly function: string;
  /** The line in the submission, starting at 1. */
  readonly line: number;
}

/** Deeper frames are left out, because they only repeat in a runaway recursion. */
export const MAX_STACK_FRAMES = 20;

interface SubmittedProgramErrorDetails {
  /** The submission's frames, innermost first. */
  readonly frames?: readonly SubmissionStackFrame[];
  /** What the handler printed before it failed. It is empty unless the run is recorded. */
  readonly output?: readonly string[];
  /** True if the run as a whole exceeded a limit, which usually means a livelock. */
  readonly isRunLimit?: boolean;
}

/** The submission threw, did not terminate, or could not be parsed. The message is written for its author. */
export class SubmittedProgramError extends Error {
  /** The line in the submitted file, starting at 1. */
  readonly line: number | undefined;
  readonly frames: readonly SubmissionStackFrame[];
  readonly isRunLimit: boolean;
  output: readonly string[];
  /** The messages and timers that kept repeating, if the run reached a limit. */
  repeated: readonly RepeatedActivity[] = [];
  constructor(message: string, line?: number, details: SubmittedProgramErrorDetails = {}) {
    super(message);
    this.line = line;
    this.frames = details.frames ?? [];
    this.output = details.output ?? [];
    this.isRunLimit = details.isRunLimit ?? false;
  }
}

export const createRunLimitError = (message: string): SubmittedProgramError =>
  new SubmittedProgramError(message, undefined, { isRunLimit: true });

/** A message type or timer that makes up much of a run that never settles. */
export interface RepeatedActivity {
  readonly kind: 'message' | 'timer';
  readonly name: string;
  /** How often it was sent or fired during the last few hundred handler calls. */
  readonly count: number;
  /** Where it happened, most frequent first: links such as `n1 → n2` for a message, and nodes for a timer. */
  readonly nodes: readonly string[];
}

const HANDLER_NAMES: Record<SubmissionNodeEvent['kind'], string> = {
  start: 'onStart',
  restart: 'onRestart',
  message: 'onMessage',
  timer: 'onTimer',
  client: 'onClient',
};

/** Names the handler and the node for an error message, such as `onTimer('election') of n1`. */
export const describeHandlerCall = (node: string, event: SubmissionNodeEvent): string =>
  `${HANDLER_NAMES[event.kind]}${event.kind === 'timer' ? `('${event.timer.slice(0, 40)}')` : ''} on ${node}`;
