import { promiseHooks } from 'node:v8';
import { type Context, constants, createContext, runInContext, Script } from 'node:vm';
import type { SubmissionProgram } from '../program.ts';
import { SANDBOX_MESSAGE_CODE_TABLE, SHARED_ARRAY_LENGTH } from './codes.ts';
import {
  type ExportedValue,
  type JavaScriptEngine,
  MAX_MESSAGE_BYTES,
  SUBMISSION_FILE_NAME,
} from './engine.ts';
import { createScriptError } from './errors.ts';
import { formatFactoryScript, formatGlueScript } from './glue.ts';
import { JavaScriptProgram } from './program.ts';
import { transpileSubmission } from './transpile.ts';

/**
 * Loads a TypeScript or JavaScript submission into this process, where it runs several times as fast as in the
 * sandbox. It runs in a V8 context, which is not a security boundary and has no limit on time or
 * memory. Use it only for code that the user trusts.
 *
 * @throws SubmittedProgramError if the source cannot be parsed.
 */
export function createNativeProgram(source: string, nodeCount = 5): SubmissionProgram {
  const code = transpileSubmission(source);
  return new JavaScriptProgram(
    new NativeEngine(compileFactory(code), nodeCount, !SHARED_STATE_PATTERN.test(code)),
  );
}

/**
 * Nodes normally share one context, so that V8 optimizes the submission once instead of once per node. Each still
 * evaluates the submission separately. Code that might keep state on a global or a built-in gets a context per node.
 */
const SHARED_STATE_PATTERN =
  /\b(?:globalThis|eval|Function|prototype|__proto__|[gs]etPrototypeOf)\b|\.constructor\b|\b(?:Math|JSON|Object|Array|Number|String|Map|Set|Reflect|Symbol)[\s)]*\.\w+\s*(?:\?\?|\|\|)?=(?!=)/;

function compileFactory(code: string): Script {
  try {
    return new Script(`(console) => ${formatFactoryScript(code)}`, { filename: SUBMISSION_FILE_NAME });
  } catch (error) {
    throw createScriptError(error as SyntaxError, 'Loading the file');
  }
}

/**
 * Data travels as a flat list of primitive values, property names and these markers, which is much cheaper to
 * make than a deep copy. Most disk writes are never read back. Strings are their own payload.
 */
type Tokens = readonly unknown[];
const MARKERS = { ARRAY: Symbol('array'), OBJECT: Symbol('object'), END: Symbol('end') };

/** Evaluating any script runs the promise jobs that are pending in its context. */
const EMPTY_SCRIPT = new Script('');

type SubmissionFactory = (...args: unknown[]) => void;

/** A context with the glue and the submission loaded into it. */
interface SubmissionRealm {
  readonly context: Context;
  readTokens(tokens: Tokens): unknown;
  createRuntime(
    nodeIndex: number,
  ): (
    sharedBuffer: ArrayBuffer,
    passOut: unknown,
    factory: SubmissionFactory,
  ) => (body: unknown) => undefined;
  bindConsole(console: unknown): SubmissionFactory;
}

function createRealm(factory: Script): SubmissionRealm {
  // An ordinary global object is much faster than the default, which intercepts every lookup of a built-in.
  const context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
  return {
    context,
    readTokens: runInContext(`(${createTokenReader})`, context)(MARKERS),
    createRuntime: runInContext(`'use strict'; ${formatGlueScript()}`, context, 'glue'),
    bindConsole: factory.runInContext(context),
  };
}

class NativeEngine implements JavaScriptEngine {
  readonly nodes: JavaScriptEngine['nodes'];
  onValue: JavaScriptEngine['onValue'];
  readonly #contexts: readonly Context[];

  constructor(factory: Script, nodeCount: number, canShareContext: boolean) {
    const sharedRealm = canShareContext ? createRealm(factory) : undefined;
    const realms = Array.from({ length: nodeCount }, () => sharedRealm ?? createRealm(factory));
    this.#contexts = [...new Set(realms.map(({ context }) => context))];
    this.nodes = realms.map(({ context, readTokens, createRuntime, bindConsole }, nodeIndex) => {
      const sharedMemory = new Float64Array(SHARED_ARRAY_LENGTH);
      const passOut = (value: unknown, isString = false) => {
        sharedMemory[SANDBOX_MESSAGE_CODE_TABLE.HANDLE] =
          this.onValue?.(() => exportValue(value, isString), isString) ?? -1;
      };
      const callGlue = createRuntime(nodeIndex)(sharedMemory.buffer, passOut, (...args) =>
        evaluateSubmission(...args),
      );
      // The glue has just installed this node's console, which the next node's would replace in a shared context.
      const evaluateSubmission = bindConsole(context.console);
      return {
        sharedMemory,
        dispatch: (payload) =>
          callGlue(typeof payload === 'string' ? payload : readTokens(payload as Tokens)),
      };
    });
  }

  readonly encodeString = (text: string): unknown => text;
  readonly decodeString = String;

  /** The glue evaluates the submission again and removes its globals whenever a node starts. */
  reset(): void {}

  hasPendingJobs(): boolean {
    let hasRunJob = false;
    const stop = promiseHooks.onSettled(() => {
      hasRunJob = true;
    });
    for (const context of this.#contexts) EMPTY_SCRIPT.runInContext(context);
    stop();
    return hasRunJob;
  }

  close(): void {}
}

const MAX_DEPTH = 200;
/** Roughly what a number or a property name takes in the sandbox's encoding, so that the same limits apply. */
const BYTES_PER_VALUE = 2;

/**
 * Returns a function that rebuilds a value from its tokens. It runs in the receiving node's context, so that
 * `instanceof Array` holds for the arrays that it creates.
 */
function createTokenReader({ ARRAY, END }: typeof MARKERS): (tokens: Tokens) => unknown {
  let input: Tokens = [];
  let position = 0;
  const readValue = (): unknown => {
    const token = input[position++];
    if (typeof token !== 'symbol') return token;
    if (token === ARRAY) {
      const list: unknown[] = [];
      while (input[position] !== END) list.push(readValue());
      position++;
      return list;
    }
    const result: Record<string, unknown> = {};
    while (input[position] !== END) {
      const name = input[position++] as string;
      const value = readValue();
      if (name !== '__proto__') result[name] = value;
      else
        Object.defineProperty(result, name, { value, enumerable: true, writable: true, configurable: true });
    }
    position++;
    return result;
  };
  return (tokens) => {
    input = tokens;
    position = 0;
    return readValue();
  };
}

function exportValue(value: unknown, isString: boolean): ExportedValue {
  if (isString) return { payload: value, sizeBytes: String(value).length, valueCount: 1 };
  const writer = new TokenWriter();
  writer.write(value, 0);
  const { sizeBytes, valueCount, isPlain, tokens } = writer;
  return { payload: isPlain ? tokens : undefined, sizeBytes, valueCount };
}

const { hasOwnProperty: hasOwn, toString: getTypeTag } = Object.prototype;

/** Flattens and measures one value. It stops early once the value is known to be rejected. */
class TokenWriter {
  readonly tokens: unknown[] = [];
  sizeBytes = 0;
  valueCount = 0;
  isPlain = true;

  write(value: unknown, depth: number): void {
    this.sizeBytes += BYTES_PER_VALUE;
    if (typeof value === 'object' && value !== null) {
      this.#writeContainer(value, depth);
      return;
    }
    if (typeof value === 'string') this.sizeBytes += value.length;
    else if (typeof value === 'function' || typeof value === 'symbol' || typeof value === 'bigint')
      this.isPlain = false;
    if (value !== null) this.valueCount++;
    this.tokens.push(value);
  }

  #writeContainer(value: object, depth: number): void {
    if (depth > MAX_DEPTH) this.isPlain = false;
    if (!this.isPlain || this.sizeBytes > MAX_MESSAGE_BYTES) return;
    const { tokens } = this;
    if (Array.isArray(value)) {
      tokens.push(MARKERS.ARRAY);
      for (let i = 0; i < value.length && this.sizeBytes <= MAX_MESSAGE_BYTES; i++)
        this.write(value[i], depth + 1);
    } else if (ArrayBuffer.isView(value)) this.isPlain = false;
    else {
      const start = tokens.push(MARKERS.OBJECT);
      for (const name in value) {
        // V8 removes this form of the check from a for-in loop, but not `Object.hasOwn`.
        if (!hasOwn.call(value, name)) continue;
        const item = (value as Record<string, unknown>)[name];
        // Most properties are numbers or strings, and handling them here saves a call for each.
        if (typeof item === 'number' || typeof item === 'string') {
          tokens.push(name, item);
          this.sizeBytes += typeof item === 'string' ? BYTES_PER_VALUE + item.length : BYTES_PER_VALUE;
          this.valueCount++;
        } else {
          tokens.push(name);
          this.write(item, depth + 1);
        }
      }
      // A Map or a Set keeps its contents outside its properties.
      if (tokens.length === start && getTypeTag.call(value) !== '[object Object]') this.isPlain = false;
    }
    tokens.push(MARKERS.END);
  }
}
