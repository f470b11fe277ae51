import { getElementOrThrow } from '@quorum/util';
import {
  type ExportedValue,
  type JavaScriptEngine,
  type ScriptException,
  SUBMISSION_FILE_NAME,
} from '../javascript/engine.ts';
import { createScriptError } from '../javascript/errors.ts';
import { formatFactoryScript } from '../javascript/glue.ts';
import { JavaScriptProgram } from '../javascript/program.ts';
import { transpileSubmission } from '../javascript/transpile.ts';
import type { SubmissionProgram } from '../program.ts';
import type { QuickJsBinaryJson, QuickJsInstance, SandboxSnapshot } from './instance.ts';
import {
  deserializeQuickJsString,
  serializeQuickJsString,
  tryParseSerializedValue,
} from './serialization.ts';
import { ReusableSandbox } from './shell.ts';

/**
 * Loads a TypeScript or JavaScript submission into a sandbox. Each node is a separate context in one QuickJS
 * instance, which has no access to the host.
 *
 * Read `shell.ts` next (which installs the glue code), then `instance.ts` (the engine and its limits) and
 * `serialization.ts` (data in transit between nodes).
 *
 * @throws SubmittedProgramError if the source cannot be parsed.
 */
export async function createSandboxedProgram(source: string, nodeCount = 5): Promise<SubmissionProgram> {
  const code = transpileSubmission(source);
  return new JavaScriptProgram(new SandboxEngine(await ReusableSandbox.open(nodeCount), code));
}

type NodeSlot = ReusableSandbox['places'][number];

class SandboxEngine implements JavaScriptEngine {
  readonly nodes: JavaScriptEngine['nodes'];
  onValue: JavaScriptEngine['onValue'];
  /** Undefined once the engine is closed. */
  #shell: ReusableSandbox | undefined;
  readonly #instance: QuickJsInstance;
  /** The state after the submission was parsed and before any of it ran. */
  readonly #initialSnapshot: SandboxSnapshot;

  constructor(shell: ReusableSandbox, code: string) {
    this.#shell = shell;
    this.#instance = shell.instance;
    shell.onValue = (serialize, isString) =>
      this.onValue?.(() => toExportedValue(serialize()), isString) ?? -1;
    try {
      this.#assertCompilesAlone(code, getElementOrThrow(shell.places, 0));
      this.nodes = shell.places.map((slot) => this.#loadNode(code, slot));
    } catch (error) {
      if (!(error instanceof RangeError || this.exhaustedResource)) throw error;
      throw this.#createLoadError({ message: 'stack overflow' });
    }
    this.#initialSnapshot = this.#instance.takeSnapshot();
  }

  /**
   * A file that closes the wrapping function early would run before the glue has captured its built-ins.
   * Passing the transpiler does not rule that out, because `<!--` starts a comment in a script but not in a
   * module.
   */
  #assertCompilesAlone(code: string, { context }: NodeSlot): void {
    const compiled = context.evalCode(code, SUBMISSION_FILE_NAME, { type: 'global', compileOnly: true });
    if (compiled.error) throw this.#createLoadError(context.dump(compiled.error) ?? {});
    compiled.dispose();
  }

  #loadNode(code: string, { context, sharedBuffer, shared: sharedMemory, outlet, createRuntime }: NodeSlot) {
    const factory = context.evalCode(formatFactoryScript(code), SUBMISSION_FILE_NAME, { type: 'global' });
    if (factory.error) throw this.#createLoadError(context.dump(factory.error) ?? {});
    const runtime = context.unwrapResult(
      context.callFunction(createRuntime, context.undefined, sharedBuffer, outlet, factory.value),
    );
    const inlet = this.#instance.createInlet(context, runtime);
    return { sharedMemory, dispatch: (payload: unknown) => inlet(payload as string) };
  }

  #createLoadError(exception: ScriptException) {
    return createScriptError(exception, 'Loading the file', this.exhaustedResource);
  }

  get exhaustedResource() {
    return this.#instance.exhaustedResource;
  }

  readonly encodeString = serializeQuickJsString;
  readonly decodeString = (payload: unknown): string => deserializeQuickJsString(payload as string);

  reset(): void {
    if (!this.#shell) throw new Error('the sandbox is closed');
    this.#instance.restore(this.#initialSnapshot);
  }

  hasPendingJobs(): boolean {
    return this.#instance.hasPendingJobs;
  }

  close(): void {
    // The memory is garbage collected with the object. Disposing of the runtime properly only costs time, and
    // fails after a host exception.
    this.#shell?.release();
    this.#shell = undefined;
  }
}

function toExportedValue({ bytes, length }: QuickJsBinaryJson): ExportedValue {
  const data = tryParseSerializedValue(bytes);
  return { payload: data?.bytes, sizeBytes: length, valueCount: data?.valueCount ?? 0 };
}
