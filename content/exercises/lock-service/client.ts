import type { OperationValue } from '@quorum/sim';
import { type NodeContext, setStateLabel } from '@quorum/sim';
import { type ClientScript, callAndWait, createScriptedClient, sleep } from '../../../src/grader/script.ts';

type ClientContext = NodeContext<{ readonly writes: boolean }>;

const REQUEST_TIMEOUT_MS = 200;

/**
 * The history shows the call as `renew token=3`. A call without a token has no key, so that the timeline
 * shows its response.
 */
const callLockServer = (ctx: ClientContext, f: string, token: OperationValue) =>
  callAndWait(ctx, 'lock', { f, key: 'lock', value: token }, REQUEST_TIMEOUT_MS, {
    f,
    key: token === null ? '' : 'token',
    canBeRejected: f !== 'release',
    value: token,
  });

/**
 * The holder never checks its clock, because it could be paused right after the check. Returns false if the
 * store refused or did not respond.
 */
function* incrementCounter(ctx: ClientContext, token: number): ClientScript<boolean> {
  const key = 'counter';
  const { writes } = ctx.params;
  const read = writes
    ? yield* callAndWait(ctx, 'store', { f: 'read', key, value: token }, REQUEST_TIMEOUT_MS, {
        f: 'read',
        key: '',
        canBeRejected: true,
        value: null,
      })
    : 0;
  if (typeof read !== 'number') return false;
  yield* sleep(ctx.randomInt(120, 280));
  if (!writes) return true;
  const value = read + 1;
  return (
    (yield* callAndWait(ctx, 'store', { f: 'write', key, value: { token, value } }, REQUEST_TIMEOUT_MS, {
      f: 'write',
      key: '',
      canBeRejected: true,
      value,
    })) === true
  );
}

export const lockClientProtocol = createScriptedClient(function* (ctx: ClientContext) {
  for (;;) {
    yield setStateLabel('waiting');
    yield* sleep(ctx.randomInt(60, 180));
    const token = yield* callLockServer(ctx, 'acquire', null);
    if (typeof token !== 'number') continue;
    yield setStateLabel('holder', `token ${token}`);
    while ((yield* incrementCounter(ctx, token)) && ctx.random() < 0.5)
      if ((yield* callLockServer(ctx, 'renew', token)) !== true) break;
    yield setStateLabel('waiting');
    yield* callLockServer(ctx, 'release', token);
  }
});
