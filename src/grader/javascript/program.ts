// biome-ignore-all lint/style/noNonNullAssertion: Every event is decoded here, from fixed slots of a typed array.
/**
 * Runs a TypeScript or JavaScript submission on an engine: `../sandbox/` for untrusted code, or `native.ts` for
 * the user's own. Both wrap each node in the same code (`environment.ts` and `glue.ts`), so a run has the same
 * result on either.
 */
import type { OperationValue } from '@quorum/sim';
import {
  type AppliedEntry,
  createRunLimitError,
  describeHandlerCall,
  type SubmissionNodeAction,
  type SubmissionNodeEvent,
  type SubmissionProgram,
  type SubmissionRunOptions,
  SubmittedProgramError,
} from '../program.ts';
import { MAX_ACTIONS_AND_NOTES, SANDBOX_MESSAGE_CODE_TABLE } from './codes.ts';
import {
  type ExportedValue,
  type JavaScriptEngine,
  MAX_MESSAGE_BYTES,
  type ScriptException,
} from './engine.ts';
import { createScriptError } from './errors.ts';

/**
 * Limits on the bytes that one run stores outside the sandbox. Opaque bytes are messages between nodes and
 * disk writes, and parsed bytes are JSON that the scenario reads.
 */
const MAX_OPAQUE_BYTES = 100_000_000;
const MAX_PARSED_BYTES = 4_000_000;
/** A longer timer name is an error. States, message types and labels are truncated to this length. */
const MAX_NAME_LENGTH = 200;

const { KIND, NOW, RANDOM, FROM, COUNT, NOTED_COUNT, FIRST_ACTION, ACTION_WIDTH } =
  SANDBOX_MESSAGE_CODE_TABLE;

export class JavaScriptProgram implements SubmissionProgram {
  readonly #engine: JavaScriptEngine;
  /** The values passed out of the engine. Strings last for the run, and data for one event. */
  #strings: string[] = [];
  #data: ExportedValue[] = [];
  #bytes = { opaque: 0, parsed: 0 };
  #names: readonly string[] = [];
  #nodeCount = 0;
  /** The error that made the engine unusable, if any. */
  #fatalError: SubmittedProgramError | undefined;

  constructor(engine: JavaScriptEngine) {
    this.#engine = engine;
    engine.onValue = (exportValue, isString) => this.#receiveValue(exportValue, isString);
  }

  /** Stores a value from the engine and returns its handle, or a negative code if it is rejected. */
  #receiveValue(exportValue: () => ExportedValue, isString: boolean): number {
    // Serializing uses no fuel, so it must stop once the run is over its limit, even if the submission catches the error.
    if (this.#bytes.opaque > MAX_OPAQUE_BYTES) return SANDBOX_MESSAGE_CODE_TABLE.TOO_LARGE;
    const value = exportValue();
    this.#bytes.opaque += value.sizeBytes + 32;
    if (value.sizeBytes > MAX_MESSAGE_BYTES || this.#bytes.opaque > MAX_OPAQUE_BYTES)
      return SANDBOX_MESSAGE_CODE_TABLE.TOO_LARGE;
    if (value.payload === undefined) return SANDBOX_MESSAGE_CODE_TABLE.NOT_PLAIN;
    return (
      (isString ? this.#strings.push(this.#engine.decodeString(value.payload)) : this.#data.push(value)) - 1
    );
  }

  beginRun({ nodes, otherNodes, ...runOptions }: SubmissionRunOptions): void {
    const engine = this.#engine;
    if (nodes.length > engine.nodes.length)
      throw new Error(`an engine for ${engine.nodes.length} nodes cannot hold ${nodes.length}`);
    if (this.#fatalError) throw this.#fatalError;
    engine.reset();
    this.#strings = [];
    this.#bytes = { opaque: 0, parsed: 0 };
    this.#names = [...nodes, ...otherNodes];
    this.#nodeCount = nodes.length;
    const run = engine.encodeString(
      JSON.stringify({ names: this.#names, nodes: nodes.length, ...runOptions }),
    );
    for (const { sharedMemory, dispatch } of engine.nodes) {
      sharedMemory[KIND] = SANDBOX_MESSAGE_CODE_TABLE.BEGIN;
      dispatch(run);
    }
  }

  handleEvent(node: string, event: SubmissionNodeEvent): readonly SubmissionNodeAction[] {
    const { sharedMemory, dispatch } = this.#engine.nodes[this.#names.indexOf(node)]!;
    const from = event.kind === 'message' ? this.#names.indexOf(event.from) : 0;
    const [kind, payload] = encodeEvent(this.#engine, event, from < this.#nodeCount);
    if (typeof payload === 'string' && payload.length > MAX_MESSAGE_BYTES)
      throw new SubmittedProgramError(
        `${describeHandlerCall(node, event)}: messages must be at most ${MAX_MESSAGE_BYTES / 1000} kB, including responses that return stored data.`,
      );
    sharedMemory[KIND] = kind;
    sharedMemory[NOW] = event.now;
    sharedMemory[RANDOM] = event.random;
    sharedMemory[FROM] = from;
    sharedMemory[NOTED_COUNT] = 0;
    this.#data = [];
    let thrown: ScriptException | undefined;
    try {
      thrown = dispatch(payload);
    } catch (error) {
      // An exception of the host is the submission's fault only if it exhausted the stack or its own memory.
      if (!(error instanceof RangeError || this.#engine.exhaustedResource)) throw error;
      this.#fatalError = this.#createError({ message: 'stack overflow' }, describeHandlerCall(node, event));
      this.#fatalError.output = this.#readNotes(sharedMemory);
      throw this.#fatalError;
    }
    const count = sharedMemory[COUNT]!;
    if (count === SANDBOX_MESSAGE_CODE_TABLE.THREW)
      thrown ??= {
        message: this.#strings[sharedMemory[SANDBOX_MESSAGE_CODE_TABLE.ERROR_MESSAGE]!],
        stack: this.#strings[sharedMemory[SANDBOX_MESSAGE_CODE_TABLE.ERROR_STACK]!],
      };
    if (thrown || this.#engine.exhaustedResource || this.#bytes.opaque > MAX_OPAQUE_BYTES) {
      const error = this.#createError(thrown ?? {}, describeHandlerCall(node, event));
      error.output = this.#readNotes(sharedMemory);
      throw error;
    }
    const actions: SubmissionNodeAction[] = [];
    for (let i = 0; i < count && i < MAX_ACTIONS_AND_NOTES; i++)
      actions.push(this.#decodeAction(sharedMemory, FIRST_ACTION + i * ACTION_WIDTH));
    return actions;
  }

  #decodeAction(sharedMemory: Float64Array, i: number): SubmissionNodeAction {
    const a = sharedMemory[i + 1]!;
    const b = sharedMemory[i + 2]!;
    const c = sharedMemory[i + 3]!;
    switch (sharedMemory[i]) {
      case SANDBOX_MESSAGE_CODE_TABLE.SEND: {
        const body = a < this.#nodeCount ? this.#data[c]!.payload : this.#readJson(c);
        return {
          do: 'send',
          to: this.#names[a]!,
          type: this.#readName(b),
          body,
          label: this.#readName(sharedMemory[i + 4]!),
        };
      }
      case SANDBOX_MESSAGE_CODE_TABLE.SET:
        if (this.#strings[a]!.length > MAX_NAME_LENGTH)
          throw new SubmittedProgramError(`Timer names must be at most ${MAX_NAME_LENGTH} characters long.`);
        return { do: 'set', timer: this.#readName(a), ms: b };
      case SANDBOX_MESSAGE_CODE_TABLE.CANCEL:
        return { do: 'cancel', timer: this.#readName(a) };
      case SANDBOX_MESSAGE_CODE_TABLE.PERSIST: {
        const { payload, valueCount } = this.#data[a]!;
        return { do: 'persist', image: payload, valueCount };
      }
      case SANDBOX_MESSAGE_CODE_TABLE.REPLY:
        return { do: 'reply', id: a, value: this.#readJson(b) };
      case SANDBOX_MESSAGE_CODE_TABLE.REDIRECT:
        return { do: 'redirect', id: a, to: b < 0 ? null : this.#names[b]! };
      case SANDBOX_MESSAGE_CODE_TABLE.BECOME:
        return { do: 'become', state: this.#readName(a), detail: b === 1 ? c : this.#readName(c) };
      case SANDBOX_MESSAGE_CODE_TABLE.APPLY:
        return { do: 'apply', entries: this.#strings[a]!.split('\n').slice(0, -1).map(parseAppliedLine) };
      case SANDBOX_MESSAGE_CODE_TABLE.REPORT:
        return { do: 'report', kind: this.#readName(a), json: this.#strings[b]! };
      default:
        return { do: 'note', text: this.#readNote(a) };
    }
  }

  /** Returns what a handler printed before it failed. */
  #readNotes(sharedMemory: Float64Array): string[] {
    const notes: string[] = [];
    for (let i = 0; i < sharedMemory[NOTED_COUNT]! && i < MAX_ACTIONS_AND_NOTES; i++) {
      const at = FIRST_ACTION + i * ACTION_WIDTH;
      if (sharedMemory[at] === SANDBOX_MESSAGE_CODE_TABLE.NOTE)
        notes.push(this.#readNote(sharedMemory[at + 1]!));
    }
    return notes;
  }

  #readNote(handle: number): string {
    return this.#strings[handle]?.slice(0, SANDBOX_MESSAGE_CODE_TABLE.MAX_NOTE_LENGTH) ?? '';
  }

  #readName(handle: number): string {
    return handle < 0 ? '' : this.#strings[handle]!.slice(0, MAX_NAME_LENGTH);
  }

  #readJson(handle: number): OperationValue {
    const text = this.#strings[handle]!;
    this.#bytes.parsed += text.length;
    if (this.#bytes.parsed > MAX_PARSED_BYTES)
      throw createRunLimitError(
        `The nodes sent more than ${MAX_PARSED_BYTES / 1e6} MB to clients and services in one run.`,
      );
    return JSON.parse(text) as OperationValue;
  }

  #createError(exception: ScriptException, location: string): SubmittedProgramError {
    return this.#bytes.opaque > MAX_OPAQUE_BYTES
      ? createRunLimitError(`The nodes sent and persisted more than ${MAX_OPAQUE_BYTES / 1e6} MB in one run.`)
      : createScriptError(exception, location, this.#engine.exhaustedResource);
  }

  endRun(): void {
    if (this.#engine.hasPendingJobs())
      throw new SubmittedProgramError(
        'Your code uses promises (async, await, or then), which never run in the simulator. Handlers must be synchronous. Use node.setTimer() to schedule work for later.',
      );
  }

  close(): void {
    this.#engine.close();
  }
}

function parseAppliedLine(line: string): AppliedEntry {
  const space = line.indexOf(' ');
  return { index: Number(line.slice(0, space)), command: line.slice(space + 1) };
}

/** Encodes an event for the glue. `isFromPeer` is true for a message from one of the submission's own nodes. */
function encodeEvent(
  engine: JavaScriptEngine,
  event: SubmissionNodeEvent,
  isFromPeer: boolean,
): readonly [kind: number, payload: unknown] {
  switch (event.kind) {
    case 'start':
      return [SANDBOX_MESSAGE_CODE_TABLE.START, engine.encodeString('')];
    case 'restart':
      return event.saved === null
        ? [SANDBOX_MESSAGE_CODE_TABLE.EMPTY_RESTART, engine.encodeString('')]
        : [SANDBOX_MESSAGE_CODE_TABLE.RESTART, event.saved];
    case 'message':
      return isFromPeer
        ? [SANDBOX_MESSAGE_CODE_TABLE.MESSAGE, event.body]
        : [SANDBOX_MESSAGE_CODE_TABLE.EXTERNAL_MESSAGE, engine.encodeString(JSON.stringify(event.body))];
    case 'timer':
      return [SANDBOX_MESSAGE_CODE_TABLE.TIMER, engine.encodeString(event.timer)];
    case 'client':
      return [SANDBOX_MESSAGE_CODE_TABLE.CLIENT, engine.encodeString(JSON.stringify(event.request))];
  }
}
