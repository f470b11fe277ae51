import { requireDefined } from '@quorum/util';
import { SANDBOX_MESSAGE_CODE_TABLE, SHARED_ARRAY_LENGTH } from '../javascript/codes.ts';
import { formatGlueScript } from '../javascript/glue.ts';
import { type QuickJsBinaryJson, QuickJsInstance, type SandboxSnapshot } from './instance.ts';

let spareShell: ReusableSandbox | undefined;

/**
 * A sandbox without a submission. Creating one takes longer than most runs, so the most recently released one
 * is wiped and reused.
 */
export class ReusableSandbox {
  readonly instance: QuickJsInstance;
  /**
   * For each node, its context, its shared array, and the function that wraps a submission in the glue code.
   */
  readonly places;
  /** Receives a value that the glue passes out, and returns its handle. */
  onValue: ((serialize: () => QuickJsBinaryJson, isString: boolean) => number) | undefined;
  readonly #emptySnapshot: SandboxSnapshot;

  private constructor(instance: QuickJsInstance, nodeCount: number) {
    this.instance = instance;
    this.places = Array.from({ length: nodeCount }, (_, nodeIndex) => {
      const context = instance.createContext();
      const { handle: sharedBuffer, numbers: shared } = instance.createSharedNumbers(
        context,
        SHARED_ARRAY_LENGTH,
      );
      const outlet = instance.createOutlet(context, (serialize, argumentCount) => {
        const onValue = requireDefined(this.onValue, 'the value receiver');
        shared[SANDBOX_MESSAGE_CODE_TABLE.HANDLE] = onValue(serialize, argumentCount > 1);
      });
      const createRuntime = context.unwrapResult(
        context.evalCode(`(${formatGlueScript()})(${nodeIndex})`, 'glue', { type: 'global', strict: true }),
      );
      return { context, sharedBuffer, shared, outlet, createRuntime };
    });
    this.#emptySnapshot = instance.takeSnapshot();
  }

  static async open(nodeCount: number): Promise<ReusableSandbox> {
    const reusable = spareShell;
    spareShell = undefined;
    return reusable?.places.length === nodeCount
      ? reusable
      : new ReusableSandbox(await QuickJsInstance.open(), nodeCount);
  }

  release(): void {
    this.onValue = undefined;
    if (this.instance.wipe(this.#emptySnapshot)) spareShell = this;
  }
}
