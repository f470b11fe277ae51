import { InvalidInputError } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { parseAndCheckDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import type { DesignFault } from '../../../src/load-simulator/model/design.ts';
import { DesignSimulation } from '../../../src/load-simulator/simulation/index.ts';
import { compileDesignForEngine } from '../../../src/load-simulator/simulation/plan.ts';

const parse = (traffic: string) =>
  parseAndCheckDesign(
    `users: client, ${traffic}; admins: client, 1/s; api: service; users -> api; admins -> api`,
  );

/** Prepares a run of 100 seconds, without simulating any of it. */
const prepareRun = (traffic: string, faults: readonly DesignFault[] = []) =>
  new DesignSimulation(compileDesignForEngine(parse(traffic).design), {
    seed: 1,
    seconds: 90,
    warmUpSeconds: 10,
    faults,
  });

const multiplyTraffic = (factor: number, atSeconds: number, client?: string): DesignFault => ({
  atMs: atSeconds * 1000,
  durationMs: 10_000,
  effect: { kind: 'traffic', factor, client },
});

describe('the limits on traffic', () => {
  it('blocks a design whose rate is too high, and says what the limit is', () => {
    const listBlockers = (traffic: string) => parse(traffic).problems.filter(({ isBlocking }) => isBlocking);
    expect(listBlockers('199,000/s')).toEqual([]);
    expect(listBlockers('200,000/s')).toMatchObject([
      { message: expect.stringContaining('limit of 200,000') },
    ]);
  });

  it('refuses a run with too many requests before it starts, and says what the limit is', () => {
    expect(() => prepareRun('99,000/s')).not.toThrow();
    expect(() => prepareRun('100,000/s')).toThrow(InvalidInputError);
    expect(() => prepareRun('100,000/s')).toThrow(
      /about 10,000,100 requests in 100 simulated seconds.* limit is 10,000,000/,
    );
  });

  it('counts a spike only for as long as it lasts', () => {
    expect(() => prepareRun('10,000/s, spike to 100x at 20 s for 5 s')).not.toThrow();
    expect(() => prepareRun('10,000/s, spike to 100x at 20 s for 10 s')).toThrow(InvalidInputError);
  });

  it('counts periodic bursts at their mean rate', () => {
    expect(() => prepareRun('burst:10000:30:10')).not.toThrow();
    expect(() => prepareRun('burst:10000:40:10')).toThrow(InvalidInputError);
  });

  it('multiplies only the traffic faults that overlap and apply to a client', () => {
    const prepareWith = (second: DesignFault) => () =>
      prepareRun('1,000/s', [multiplyTraffic(100, 20), second]);
    expect(prepareWith(multiplyTraffic(100, 30))).not.toThrow();
    expect(prepareWith(multiplyTraffic(100, 25, 'admins'))).not.toThrow();
    expect(prepareWith(multiplyTraffic(100, 25))).toThrow(InvalidInputError);
  });
});
