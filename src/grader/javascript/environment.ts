/**
 * The functions in this file run inside the sandbox and are passed in as source text. Each must be
 * self-contained, and must capture the built-ins that it needs before the submission can replace them.
 */

type Copier = (value: unknown) => unknown;

/**
 * Returns a function that copies a value into plain data, resolving getters, proxies and repeated objects.
 * For anything else, that function throws an error that explains why it is not plain data.
 */
export function createPlainDataCopier(): Copier {
  const { isArray } = Array;
  const { apply } = Reflect;
  const { iterator } = Symbol;
  const objectToString = Object.prototype.toString;
  const copy = (value: unknown): unknown => {
    switch (typeof value) {
      case 'object': {
        if (value === null) return null;
        if (isArray(value)) {
          const list: unknown[] = [];
          for (let i = 0; i < value.length; i++) list[i] = copy(value[i]);
          return list;
        }
        // Without a prototype, `__proto__` is an ordinary property name.
        const result: Record<string, unknown> = { __proto__: null };
        let isEmpty = true;
        for (const name in value) {
          isEmpty = false;
          result[name] = copy((value as Record<string, unknown>)[name]);
        }
        if (isEmpty || iterator in value) {
          const kind = apply(objectToString, value, []) as string;
          if (kind !== '[object Object]')
            throw new TypeError(
              `a ${kind.slice(8, -1)} is not plain data. Convert it to an array or a plain object`,
            );
        }
        return result;
      }
      case 'function':
      case 'symbol':
      case 'bigint':
        throw new TypeError(
          `a ${typeof value} is not plain data. Use numbers, strings, booleans, null, arrays, and plain objects`,
        );
      default:
        return value;
    }
  };
  return copy;
}

/**
 * Replaces the globals that could make two runs of a seed differ with errors that say what to use instead.
 */
export function disableNondeterministicGlobals(): void {
  const forbidGlobal = (name: string, advice: string) => {
    const throwUnavailable = () => {
      throw new ReferenceError(`${name} is not available. ${advice}`);
    };
    Object.defineProperty(globalThis, name, {
      get: throwUnavailable,
      set: throwUnavailable,
      configurable: false,
    });
  };
  forbidGlobal('Date', 'Use node.now() and node.setTimer() instead.');
  forbidGlobal('performance', 'Use node.now() instead.');
  forbidGlobal('setTimeout', 'Use node.setTimer() and onTimer instead.');
  forbidGlobal('setInterval', 'Call node.setTimer() again in onTimer instead.');
  forbidGlobal('Promise', 'Handlers must be synchronous. Use node.setTimer() to schedule work for later.');
  forbidGlobal('fetch', 'Use node.send() instead.');
  forbidGlobal('process', 'Nodes cannot access the host environment.');
  forbidGlobal('WeakRef', 'Garbage collection is not deterministic.');
  forbidGlobal('FinalizationRegistry', 'Garbage collection is not deterministic.');
  Math.random = () => {
    throw new ReferenceError('Math.random is not available. Use node.random() instead.');
  };
}
