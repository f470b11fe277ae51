/** The name of the submitted file in stack traces. */
export const SUBMISSION_FILE_NAME = 'submission';
/** The limit on one message or disk write. */
export const MAX_MESSAGE_BYTES = 500_000;
/** The memory that all of a sandbox's nodes share. */
export const MAX_SANDBOX_MEMORY_BYTES = 64 * 2 ** 20;

/** What a sandboxed submission ran out of: memory, or the CPU time for one event or for the whole run. */
export type ExhaustedResource = 'memory' | 'event' | 'run';

export interface ScriptException {
  readonly message?: unknown;
  readonly stack?: unknown;
}

/** A copy of a value that a node passed out of its context. */
export interface ExportedValue {
  /** The value in the engine's own encoding, or undefined if it is not plain data. */
  readonly payload: unknown;
  readonly sizeBytes: number;
  /** The number of primitive values that it contains. */
  readonly valueCount: number;
}

/** A JavaScript engine in which a submission has been loaded once for each node, inside the glue code. */
export interface JavaScriptEngine {
  readonly nodes: readonly {
    /** The array that the host and the glue share. */
    readonly sharedMemory: Float64Array;
    /** Calls the glue with a fresh copy of the payload's value, and returns what ended the call early, if anything. */
    dispatch(payload: unknown): ScriptException | undefined;
  }[];
  readonly exhaustedResource?: ExhaustedResource | undefined;
  /** Receives each value that the glue passes out, and returns its handle. */
  onValue: ((exportValue: () => ExportedValue, isString: boolean) => number) | undefined;
  encodeString(text: string): unknown;
  decodeString(payload: unknown): string;
  /** Discards what the previous run left behind. */
  reset(): void;
  /** Returns whether the submission has left promise jobs, which the simulator never runs. */
  hasPendingJobs(): boolean;
  close(): void;
}
