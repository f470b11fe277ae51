import { type HandlerResult, type Protocol, type ProtocolMessage, saveToDisk } from './protocol.ts';

/**
 * Wraps a protocol so that its state survives a crash. Every state change is written to disk before the
 * handler's effects happen.
 */
export function withDurableState<
  S,
  M extends ProtocolMessage,
  T extends string,
  P,
  Handled extends M['type'] = M['type'],
>(protocol: Protocol<S, M, T, P, Handled>): Protocol<S, M, T, P, Handled> {
  type Handler = (state: S, ...rest: unknown[]) => HandlerResult<S, M, T>;
  const wrap = (handlers: object): object =>
    Object.fromEntries(
      Object.entries(handlers as Record<string, Handler>).map(([name, handler]) => [
        name,
        (state: S, ...rest: unknown[]): HandlerResult<S, M, T> => {
          const [next, ...effects] = handler(state, ...rest);
          return next === state ? [next, ...effects] : [next, saveToDisk(next), ...effects];
        },
      ]),
    );
  return {
    ...protocol,
    start(ctx, disk) {
      const [state, ...effects] = protocol.start(ctx, disk);
      return [state, saveToDisk(state), ...effects];
    },
    onMessage: wrap(protocol.onMessage) as Protocol<S, M, T, P, Handled>['onMessage'],
    onTimer: wrap(protocol.onTimer) as Protocol<S, M, T, P, Handled>['onTimer'],
  };
}
