import type { SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/rate-limiter/protocol.ts';
import rateLimiter from '../../../scenarios/rate-limiter/scenario.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, mutant?: string) =>
  simulate(rateLimiter, createRunConfig(rateLimiter, preset, { settings, ...(mutant && { mutant }) }));
const listAllowedTimesMs = (run: SimulationRun) => findEvents(run, 'allow').map(({ at }) => at / 1000);

// The capacity is nginx's `burst` plus one.
describe('figures measured on nginx 1.31.1 with a limit of 10 per second', () => {
  it.each([1, 6])('a token bucket of %i allows that many of 20 simultaneous requests', (capacity) => {
    const { metrics } = runPreset('token-bucket', { capacity: String(capacity), traffic: '20@100' });
    expect(metrics.allowed).toBe(capacity);
    expect(metrics.max_delay_ms).toBeUndefined();
  });

  it('a leaky bucket of 6 releases 6 of 20 requests, 100 ms apart', () => {
    expect(listAllowedTimesMs(runPreset('leaky-bucket'))).toEqual([201, 301, 401, 501, 601, 701]);
  });

  it('without a burst allowance, half of an even 11 per second are allowed', () => {
    const { metrics } = runPreset('no-burst', { traffic: 'constant:11', simSeconds: '5' });
    expect(metrics).toMatchObject({ sent: 55, allowed: 28 });
  });

  it('without a burst allowance, half of a random 10 per second are allowed', () => {
    const { allowed, sent } = runPreset('no-burst', { simSeconds: '60' }).metrics;
    expect(Math.abs(allowed! / sent! - 0.5)).toBeLessThan(0.04);
  });
});

describe('figures measured on other limiters', () => {
  it('a fixed window of 10 allows 19 in half a second (rate-limiter-flexible 11.7.1)', () => {
    expect(listAllowedTimesMs(runPreset('fixed-window')).filter((ms) => ms > 750 && ms < 1250)).toHaveLength(
      19,
    );
  });

  it('counting rejections allows 10 requests and then none (HAProxy 2.6)', () => {
    const set = { traffic: 'constant:20', simSeconds: '5' };
    expect(runPreset('sliding-log', set, 'counts-rejections').metrics.allowed).toBe(10);
    expect(runPreset('sliding-log', set).metrics.allowed).toBe(50);
  });

  it('a token bucket allows its capacity plus its refill in one second (limiter 4.1.0)', () => {
    expect(runPreset('token-bucket', { traffic: 'constant:200' }).metrics.peak).toBe(19);
  });
});

describe('the rate limiter', () => {
  it.each(['token-bucket', 'leaky-bucket', 'fixed-window', 'sliding-log', 'sliding-counter'])(
    'keeps the guarantees of %s with any placement of the counters',
    (algorithm) => {
      for (const counters of ['local', 'shared'])
        for (const gateways of ['1', '3']) {
          const set = { algorithm, counters, gateways, limit: '7', capacity: '3', traffic: 'burst:5:8:0.5' };
          const { verdicts } = runPreset('token-bucket', { ...set, simSeconds: '10' });
          expect(verdicts.filter(({ isGuaranteed, holds }) => isGuaranteed && !holds)).toEqual([]);
        }
    },
  );

  it('allows everything, nothing, or the divided limit while the store is down', () => {
    const [open, closed, local] = ['open', 'closed', 'local'].map((fallback) =>
      findEvents(runPreset('store-outage', { fallback, traffic: 'constant:40' }), 'allow').filter(
        ({ at }) => at > 1.5e6 && at <= 2.5e6,
      ),
    );
    expect([open?.length, closed?.length]).toEqual([40, 0]);
    expect(local).toHaveLength(10);
  });

  it.each(['0@100', '20@', '20@100+', '1000@5'])('explains the format of bursts when given %s', (traffic) => {
    expect(() => runPreset('token-bucket', { traffic })).toThrow(/count@ms/);
  });
});
