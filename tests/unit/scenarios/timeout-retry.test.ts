import { createRunConfig, simulateSeeds } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';

/**
 * These tests reproduce the results of the AWS Architecture Blog's simulator, in which many clients write one
 * row.
 */
describe('backoff under contention', async () => {
  const scenario = (await loadScenarios()).get('timeout-retry');
  const measureContention = (backoff: string) => {
    const settings = {
      workload: 'contended',
      clients: '60',
      attempts: '0',
      base: '5',
      cap: '2000',
      simSeconds: '120',
      backoff,
    };
    return simulateSeeds(scenario, { ...createRunConfig(scenario, 'full-jitter'), settings }, 12).metrics;
  };
  const [none, exponential, full, equal, decorrelated] = [
    'none',
    'exponential',
    'full-jitter',
    'equal-jitter',
    'decorrelated',
  ].map(measureContention) as [
    ReturnType<typeof measureContention>,
    ReturnType<typeof measureContention>,
    ReturnType<typeof measureContention>,
    ReturnType<typeof measureContention>,
    ReturnType<typeof measureContention>,
  ];

  it('takes about n²/2 attempts without backoff, because only one client wins each round', () => {
    expect(none.calls!.mean).toBeGreaterThan((60 * 60) / 2 / 3);
    expect(none.calls!.mean).toBeLessThan((60 * 61) / 2);
  });

  it.each([
    ['full jitter', full],
    ['equal jitter', equal],
    ['decorrelated jitter', decorrelated],
  ])(
    '%s makes far fewer attempts than no backoff and finishes sooner than backoff without jitter',
    (_, jitter) => {
      expect(jitter.calls!.mean).toBeLessThan(none.calls!.mean / 2);
      expect(jitter.completion_ms!.mean).toBeLessThan(exponential.completion_ms!.mean / 2);
    },
  );

  it('eventually completes every write under every backoff strategy', () => {
    for (const metrics of [none, exponential, full, equal, decorrelated])
      expect(metrics.answered_share!.min).toBe(1);
  });
});
