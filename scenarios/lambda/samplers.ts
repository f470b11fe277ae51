import type { NodeContext } from '@quorum/sim';
import { createRandomStream } from '@quorum/sim';
import type { LambdaFunctionParams } from './params.ts';

/**
 * Each purpose has its own random stream, so runs with different policies see the same arrivals and
 * durations. For the same reason, a throttled request still consumes its draw.
 */
export interface InvocationRandomSamplers {
  /** Returns the time until the function's next request, or `undefined` if there are no more. */
  drawArrivalGapUs(): number | undefined;
  drawNeighborGapUs(): number;
  drawDurationUs(): number;
  drawNeighborDurationUs(): number;
  drawInitUs(): number;
  drawIdleLifetimeUs(): number;
  /** Returns a number in [0, 1), which decides whether an invocation fails. */
  drawUniform(): number;
}

export function createInvocationRandomSamplers(
  ctx: NodeContext<LambdaFunctionParams>,
): InvocationRandomSamplers {
  const params = ctx.params;
  const seed = ctx.randomInt(0, 2 ** 31 - 1);
  const createRng = (name: string) => createRandomStream(seed, name);
  const toMicroseconds = (ms: number) => Math.max(0, Math.round(ms * 1000));
  const [workRng, neighborWorkRng, initRng, idleRng, neighborGapRng] = [
    createRng('work'),
    createRng('other work'),
    createRng('init'),
    createRng('idle'),
    createRng('other'),
  ];
  const neighborRatePerUs = params.neighborRate / 1e6;
  return {
    drawArrivalGapUs: params.arrivals.start(createRng('arrivals')),
    drawNeighborGapUs: () => Math.max(1, Math.round(-Math.log(1 - neighborGapRng()) / neighborRatePerUs)),
    drawDurationUs: () => toMicroseconds(params.duration.sample(workRng)),
    drawNeighborDurationUs: () => toMicroseconds(params.duration.sample(neighborWorkRng)),
    drawInitUs: () => toMicroseconds(params.coldStart.sample(initRng)),
    drawIdleLifetimeUs: () => toMicroseconds(params.idleLifetime.sample(idleRng)),
    drawUniform: createRng('luck'),
  };
}
