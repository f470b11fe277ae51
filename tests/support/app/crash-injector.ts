import type { Store } from '../../../src/app/store/index.ts';

class SimulatedCrashError extends Error {}

type RepositoryName = Exclude<keyof Store, 'transaction' | 'close'>;

/**
 * Counts calls to the store and the platform, and simulates a process crash at call number `at`, either
 * before or `after` it takes effect. Every later call fails.
 */
export function createCrashInjector(
  crashPoint: { readonly at: number; readonly after: boolean } | undefined,
) {
  let steps = 0;
  let dead = false;
  /**
   * Wraps an object's methods. If `only` is given, just those methods are counted, which suits objects whose
   * others have no side effects.
   */
  const wrap = <T extends object>(subject: T, only?: readonly (keyof T)[]): T =>
    new Proxy(subject, {
      get(target, name) {
        const member = Reflect.get(target, name) as unknown;
        if (typeof member !== 'function') return member;
        return async (...args: unknown[]) => {
          if (dead) throw new SimulatedCrashError('dead');
          const isCounted = only?.includes(name as keyof T) ?? true;
          const shouldCrash = isCounted && steps++ === crashPoint?.at;
          if (shouldCrash && !crashPoint?.after) {
            dead = true;
            throw new SimulatedCrashError('dies');
          }
          const result: unknown = await Reflect.apply(member, target, args);
          if (shouldCrash) {
            dead = true;
            throw new SimulatedCrashError('dies');
          }
          return result;
        };
      },
    });
  return {
    store: (store: Store, repositories: readonly RepositoryName[]): Store => ({
      ...store,
      ...Object.fromEntries(repositories.map((name) => [name, wrap(store[name])])),
    }),
    wrap,
    get dead() {
      return dead;
    },
    get steps() {
      return steps;
    },
  };
}
