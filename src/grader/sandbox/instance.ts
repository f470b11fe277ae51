import { readFileSync } from 'node:fs';
import release from '@jitl/quickjs-wasmfile-release-sync';
import { requireDefined } from '@quorum/util';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
  type QuickJSRuntime,
  type QuickJSSyncVariant,
  type QuickJSWASMModule,
} from 'quickjs-emscripten-core';
import {
  type ExhaustedResource,
  MAX_MESSAGE_BYTES,
  MAX_SANDBOX_MEMORY_BYTES,
  type ScriptException,
} from '../javascript/engine.ts';

/** Node.js has this global, but its types ship only with the browser typings. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Memory: new (pages: { initial: number; maximum: number }) => ReturnType<QuickJSWASMModule['getWasmMemory']>;
};

const MB = 2 ** 20;
/** The memory for the engine and its own stack, and for a handler's stack. */
const SANDBOX_BYTE_LIMITS = { engine: 6 * MB, stack: MB / 4 };
/**
 * Fuel is counted in interrupts, each about 10,000 interpreter steps. A whole run of Raft takes a few dozen.
 */
const FUEL_LIMITS = { event: 400, run: 4000 };

/**
 * Serialization uses no fuel, and a value's size is known only afterward. Once a run has produced this many bytes of
 * oversized values, every further value is rejected unread, so that a submission cannot burn time by retrying.
 */
const MAX_OVERSIZED_BYTES_PER_RUN = 16_000_000;
const WASM_PAGE_BYTES = 2 ** 16;
/**
 * The memory holds the engine's variables, then its stack, then the heap. This region is entirely stack, so
 * it is unused between calls.
 */
const STACK_REGION = { from: MB / 4, to: 5 * MB };

/** The engine is compiled once, so that each sandbox starts with the optimized code of the previous one. */
let compiledEngine: object | undefined;

/** The state of an instance at one moment. */
export interface SandboxSnapshot {
  readonly variables: Buffer;
  readonly heap: Buffer;
}

/** A value in QuickJS's binary JSON format. */
export interface QuickJsBinaryJson {
  /**
   * The data, with one character per byte. It is empty if the value cannot be serialized or is larger than
   * `MAX_MESSAGE_BYTES`.
   */
  readonly bytes: string;
  /** The full size in bytes, even when `bytes` is empty because the value is too large. */
  readonly length: number;
}

/** An array that the host and the sandbox share, with its offset in the WebAssembly memory. */
interface SharedArray {
  readonly handle: QuickJSHandle;
  readonly offset: number;
}

/**
 * One QuickJS engine in its own WebAssembly memory. The memory has a fixed size, since untouched pages cost
 * nothing. A snapshot can be taken and restored, which is all that a new run needs. After an exception in the
 * host (as opposed to the sandboxed code), the instance is unusable and must be discarded.
 */
export class QuickJsInstance {
  readonly #runtime: QuickJSRuntime;
  readonly #memory: Buffer;
  /** The buffer from which incoming values are decoded. Sandboxed code has no reference to it. */
  readonly #inbox: SharedArray;
  /** The allocator's own variable for the end of the heap. */
  readonly #heapEnd: Uint32Array;
  /** The highest address that the heap has reached. */
  #maxHeapEnd = 0;
  /** The number of calls into the sandbox that did not return normally. */
  #unfinishedCalls = 0;
  /** An exception of the host inside an outlet, held until the call into the sandbox has returned. */
  #hostFailure: { readonly error: unknown } | undefined;
  #ticks = { event: 0, run: 0 };
  #oversizedBytes = 0;
  /**
   * The resource that has run out, if any. From then on, all sandboxed code is interrupted, even if it
   * catches the error.
   */
  exhaustedResource: ExhaustedResource | undefined;

  private constructor(module: QuickJSWASMModule) {
    const memory = module.getWasmMemory();
    memory.grow = () => {
      this.exhaustedResource ??= 'memory';
      throw MEMORY_FULL_ERROR;
    };
    this.#memory = Buffer.from(memory.buffer);
    this.#runtime = module.newRuntime();
    this.#runtime.setMaxStackSize(SANDBOX_BYTE_LIMITS.stack);
    this.#runtime.setInterruptHandler(() => {
      if (++this.#ticks.event > FUEL_LIMITS.event) this.exhaustedResource ??= 'event';
      if (++this.#ticks.run > FUEL_LIMITS.run) this.exhaustedResource ??= 'run';
      return this.exhaustedResource !== undefined || this.#hostFailure !== undefined;
    });
    const context = this.createContext();
    const variables = new Uint32Array(memory.buffer, 0, STACK_REGION.from / 4);
    const before = variables.slice();
    this.#inbox = this.#createSharedArray(context, MAX_MESSAGE_BYTES);
    // Allocating the inbox grew the heap. Of the variables that now point just past the inbox, the highest
    // marks the end of the heap.
    const end = this.#inbox.offset + MAX_MESSAGE_BYTES;
    const moved = variables.filter(
      (value, i) => value !== before[i] && value > end && value < end + 2 * WASM_PAGE_BYTES,
    );
    const index = variables.indexOf(Math.max(...moved));
    if (index < 0) throw new Error('the end of the heap was not found in the sandbox’s memory');
    this.#heapEnd = variables.subarray(index, index + 1);
  }

  static async open(): Promise<QuickJsInstance> {
    const pages = (MAX_SANDBOX_MEMORY_BYTES + SANDBOX_BYTE_LIMITS.engine) / WASM_PAGE_BYTES;
    const wasmMemory = new WebAssembly.Memory({ initial: pages, maximum: pages });
    compiledEngine ??= new WebAssembly.Module(
      readFileSync(new URL(import.meta.resolve('@jitl/quickjs-wasmfile-release-sync/wasm'))),
    );
    // The cast is needed because the package's types describe its CommonJS build.
    const variant = newVariant(release as unknown as QuickJSSyncVariant, {
      wasmMemory,
      wasmModule: compiledEngine,
    });
    return new QuickJsInstance(await newQuickJSWASMModuleFromVariant(variant));
  }

  createContext(): QuickJSContext {
    return this.#runtime.newContext();
  }

  /** Whether there are promise jobs, which nothing will ever run. */
  get hasPendingJobs(): boolean {
    return this.#runtime.hasPendingJob();
  }

  /**
   * Copies the memory up to the end of the heap. The allocator has handed out nothing beyond it, and zeroes
   * new allocations where necessary.
   */
  takeSnapshot(): SandboxSnapshot {
    const copy = (from: number, to: number) => Buffer.from(this.#memory.subarray(from, to));
    return {
      variables: copy(0, STACK_REGION.from),
      heap: copy(STACK_REGION.to, requireDefined(this.#heapEnd[0], 'the end of the heap')),
    };
  }

  restore({ variables, heap }: SandboxSnapshot): void {
    this.#maxHeapEnd = Math.max(this.#maxHeapEnd, requireDefined(this.#heapEnd[0], 'the end of the heap'));
    this.#memory.set(variables);
    this.#memory.set(heap, STACK_REGION.to);
    this.#ticks = { event: 0, run: 0 };
    this.#oversizedBytes = 0;
    this.exhaustedResource = undefined;
    this.#hostFailure = undefined;
  }

  /**
   * Restores the snapshot and erases every byte written since. Returns false if the instance may be corrupt
   * or has grown too large to reuse.
   */
  wipe(snapshot: SandboxSnapshot): boolean {
    this.restore(snapshot);
    if (this.#unfinishedCalls > 0 || this.#maxHeapEnd > 2 * SANDBOX_BYTE_LIMITS.engine) return false;
    this.#memory
      .fill(0, STACK_REGION.from, STACK_REGION.to)
      .fill(0, STACK_REGION.to + snapshot.heap.length, this.#maxHeapEnd);
    return true;
  }

  /** Creates an array of `length` numbers that the host and the sandbox share. */
  createSharedNumbers(context: QuickJSContext, length: number) {
    const { handle, offset } = this.#createSharedArray(context, length * 8);
    return { handle, numbers: new Float64Array(this.#memory.buffer, offset, length) };
  }

  /**
   * The library does not expose the address of a buffer, so the buffer is located by searching the memory for
   * a marker written into it.
   */
  #createSharedArray(context: QuickJSContext, length: number): SharedArray {
    const marker = Buffer.from('\0the shared array begins here');
    const bytes = new Uint8Array(length);
    bytes.set(marker);
    const handle = context.newArrayBuffer(bytes.buffer);
    const offset = this.#memory.indexOf(marker, STACK_REGION.to);
    if (offset < 0 || offset % 8 !== 0)
      throw new Error('the shared array was not found in the sandbox’s memory');
    this.#memory.fill(0, offset, offset + marker.length);
    return { handle, offset };
  }

  /**
   * Creates the only way out of a context, a function that only the glue holds. When it is called, `take` gets a way to
   * serialize the first argument, and the number of arguments.
   */
  createOutlet(
    context: QuickJSContext,
    take: (serialize: () => QuickJsBinaryJson, argumentCount: number) => void,
  ): QuickJSHandle {
    return context.newFunction('outlet', (value = context.undefined, ...rest) => {
      if (this.exhaustedResource || this.#hostFailure) return;
      try {
        take(() => this.#serialize(context, value), 1 + rest.length);
      } catch (error) {
        // The binding would turn this into an exception that the submission can read and catch.
        this.#hostFailure = { error };
      }
    });
  }

  #serialize(context: QuickJSContext, value: QuickJSHandle): QuickJsBinaryJson {
    if (this.#oversizedBytes > MAX_OVERSIZED_BYTES_PER_RUN)
      return { bytes: '', length: this.#oversizedBytes };
    const encoded = context.encodeBinaryJSON(value);
    // Where QuickJS cannot serialize a value, the binding returns its exception marker instead of an ArrayBuffer.
    const copy =
      this.exhaustedResource || context.typeof(encoded) !== 'object'
        ? undefined
        : context.getArrayBuffer(encoded);
    const { byteOffset = 0, length = 0 } = copy?.value ?? {};
    const isOversized = length > MAX_MESSAGE_BYTES;
    if (isOversized) this.#oversizedBytes += length;
    const bytes = isOversized ? '' : this.#memory.toString('latin1', byteOffset, byteOffset + length);
    copy?.dispose();
    encoded.dispose();
    return { bytes, length };
  }

  /**
   * Wraps a function inside the sandbox. The wrapper calls it with the value serialized in `bytes`, on the fuel of one
   * event, and returns what ended the call early, if anything did.
   *
   * @throws From the wrapper, any exception of the host during the call. The instance is then unusable.
   */
  createInlet(context: QuickJSContext, func: QuickJSHandle): (bytes: string) => ScriptException | undefined {
    return (bytes) => {
      this.#ticks.event = 0;
      this.#unfinishedCalls++;
      this.#memory.write(bytes, this.#inbox.offset, MAX_MESSAGE_BYTES, 'latin1');
      const value = context.decodeBinaryJSON(this.#inbox.handle);
      // The bytes are always valid, so decoding fails only for lack of memory.
      if (this.exhaustedResource) return { message: 'out of memory' };
      const result = context.callFunction(func, context.undefined, value);
      if (this.#hostFailure) throw this.#hostFailure.error;
      if (this.exhaustedResource === 'memory') return {};
      value.dispose();
      if (result.error) return { stack: describeError(context, result.error) };
      result.dispose();
      this.#unfinishedCalls--;
      return undefined;
    };
  }
}

/** Returns the start of an error's stack, from which the line in the submission is read. */
function describeError(context: QuickJSContext, error: QuickJSHandle): string | undefined {
  const dumped: unknown = context.dump(error);
  return typeof dumped === 'object' ? JSON.stringify(dumped, ['stack']).slice(0, 2000) : undefined;
}

const MEMORY_FULL_ERROR = new RangeError('the memory of a sandbox does not grow');
