import {
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
} from '@quorum/sim';
import {
  DEFAULT_LAMBDA_POOL_RULES,
  LambdaEnvironmentPool,
  MAIN_LAMBDA_INDEX,
} from '@quorum/sim/aws/environments';
import { LambdaInvocationAuditor } from '../audit.ts';
import { createInvocationRandomSamplers, type InvocationRandomSamplers } from '../samplers.ts';
import { InvocationStats } from '../stats.ts';
import type { AsyncInvocationParams } from './params.ts';
import type { AsyncInvocationMessage } from './queue.ts';

/** The function's environment pool, samplers, and recorders. They are mutable for speed. */
class FunctionRuntime {
  readonly audit: LambdaInvocationAuditor;
  readonly stats: InvocationStats;
  readonly pool: LambdaEnvironmentPool;
  readonly samplers: InvocationRandomSamplers;
  constructor(ctx: NodeContext<AsyncInvocationParams>) {
    this.audit = new LambdaInvocationAuditor(ctx.params);
    this.stats = new InvocationStats(ctx.params);
    this.pool = new LambdaEnvironmentPool(ctx.params, DEFAULT_LAMBDA_POOL_RULES, (env, fn) =>
      this.audit.recordShutdown(env, fn),
    );
    this.samplers = createInvocationRandomSamplers(ctx);
  }
}

export interface AsyncInvokedLambdaState {
  readonly runtime: FunctionRuntime;
}

interface RunningInvocation {
  readonly environmentIndex: number;
  readonly eventId: number;
  readonly willFail: boolean;
  readonly timedOut: boolean;
  readonly senderId: string;
}

/**
 * The function that the event queue invokes. It has its own environment pool and can return function errors.
 */
export const asyncInvokedLambdaProtocol: Protocol<
  AsyncInvokedLambdaState,
  AsyncInvocationMessage,
  'done',
  AsyncInvocationParams,
  'Run'
> = {
  start: (ctx) => [{ runtime: new FunctionRuntime(ctx) }, setStateLabel('ready')],
  onMessage: {
    Run(state, message, senderId, ctx) {
      const runtime = state.runtime;
      const params = ctx.params;
      const nowUs = ctx.uptimeUs;
      runtime.audit.recordArrival();
      runtime.stats.recordArrival(nowUs, MAIN_LAMBDA_INDEX);
      const durationUs = runtime.samplers.drawDurationUs();
      const environmentIndex = runtime.pool.acquire(nowUs, MAIN_LAMBDA_INDEX);
      if (environmentIndex < 0) {
        runtime.audit.recordThrottle();
        runtime.stats.recordThrottle(nowUs, MAIN_LAMBDA_INDEX, runtime.pool.throttleReason);
        return [
          { runtime },
          setStateLabel('throttling', `429: ${runtime.pool.throttleReason}`),
          send(senderId, { type: 'Refused', event: message.event }, '429'),
        ];
      }
      const { wasColdStart } = runtime.pool;
      runtime.pool.setIdleLifetime(environmentIndex, runtime.samplers.drawIdleLifetimeUs());
      runtime.audit.recordStart(nowUs, environmentIndex, MAIN_LAMBDA_INDEX, wasColdStart);
      runtime.stats.recordConcurrency(nowUs, runtime.audit.inFlight);
      const timeoutUs = Math.round(params.timeout * 1000);
      const latencyUs = Math.min(durationUs, timeoutUs) + (wasColdStart ? runtime.samplers.drawInitUs() : 0);
      runtime.stats.recordInvocation(
        nowUs,
        MAIN_LAMBDA_INDEX,
        wasColdStart,
        !runtime.pool.isProvisioned(environmentIndex),
        latencyUs,
        durationUs > timeoutUs,
      );
      const hasRandomError = runtime.samplers.drawUniform() < params.errors;
      const running: RunningInvocation = {
        environmentIndex,
        eventId: message.event,
        willFail: message.event === params.poison || hasRandomError,
        timedOut: durationUs > timeoutUs,
        senderId,
      };
      return [
        { runtime },
        ...showConcurrency(runtime),
        scheduleUncancelableTimer('done', latencyUs, running),
      ];
    },
  },
  onTimer: {
    done(state, ctx, data): HandlerResult<AsyncInvokedLambdaState, AsyncInvocationMessage, 'done'> {
      const runtime = state.runtime;
      const invocation = data as RunningInvocation;
      runtime.pool.release(ctx.uptimeUs, invocation.environmentIndex);
      runtime.audit.recordFinish(ctx.uptimeUs, invocation.environmentIndex, MAIN_LAMBDA_INDEX);
      runtime.audit.checkAccounting(ctx.uptimeUs);
      runtime.stats.recordConcurrency(ctx.uptimeUs, runtime.audit.inFlight);
      const hasFailed = invocation.willFail || invocation.timedOut;
      const label = hasFailed ? `e${invocation.eventId} ${invocation.timedOut ? 'timed out' : 'error'}` : '';
      return [
        { runtime },
        ...showConcurrency(runtime),
        send(invocation.senderId, { type: hasFailed ? 'Error' : 'Ok', event: invocation.eventId }, label),
      ];
    },
  },
};

function showConcurrency(account: FunctionRuntime): ProtocolEffect<never, never>[] {
  const concurrency = account.pool.busy[MAIN_LAMBDA_INDEX];
  return [
    setStateLabel(
      concurrency === 0 ? 'ready' : 'running',
      concurrency < 2 ? '' : `${concurrency} concurrent`,
    ),
  ];
}
