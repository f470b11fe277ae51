import { createRunConfig, simulate } from '@quorum/sim';
import { SQS_DEFAULTS, SQS_VISIBILITY_AND_RECEIVE_LIMITS } from '@quorum/sim/aws/sqs';
import { describe, expect, it } from 'vitest';
import sqs from '../../../scenarios/sqs/scenario.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed?: number) =>
  simulate(sqs, createRunConfig(sqs, preset, { settings, ...(seed !== undefined && { seed }) }));

describe('documented values', () => {
  it.each(Object.entries(SQS_DEFAULTS))(
    '%s is the default of a parameter and names its source',
    (name, documented) => {
      expect(Number(sqs.params[name]?.default)).toBe(documented.value);
      expect(documented.url).toMatch(/^https:\/\/docs\.aws\.amazon\.com\/AWSSimpleQueueService\//);
    },
  );

  it.each(['visibility', 'maxReceives'] as const)('%s is bounded as documented', (name) => {
    expect(sqs.params[name]?.max).toBe(SQS_VISIBILITY_AND_RECEIVE_LIMITS[name].value);
  });
});

describe('sqs', () => {
  it.each([2, 3, 5])('a poison message uses up exactly %i receives, the others one each', (maxReceives) => {
    const { metrics } = runPreset('dead-letter', { maxReceives: String(maxReceives) });
    expect(metrics).toMatchObject({ dlq: 1, processed: 3, receives: 3 + maxReceives });
  });

  it.each(['visibility-timeout', 'duplicate'])(
    '%s: idempotency makes the repeated effect harmless',
    (preset) => {
      const plain = runPreset(preset);
      const safe = runPreset(preset, { idempotent: 'on' });
      expect(plain.metrics.duplicates).toBeGreaterThan(0);
      expect(safe.metrics).toMatchObject({ duplicates: 0, absorbed: plain.metrics.duplicates });
    },
  );

  it('a heartbeat keeps a slow message hidden', () => {
    const { metrics } = runPreset('visibility-timeout', { heartbeat: '10000' });
    expect(metrics).toMatchObject({ redelivered_share: 0, duplicates: 0, receives: 4 });
  });

  it('never exceeds the in-flight limit and still processes every message', () => {
    const { events, metrics, verdicts } = runPreset('slow-consumer', { inFlightLimit: '1', consumers: '4' });
    const inFlight = events.flatMap((e) =>
      e.kind === 'sample' && e.series === 'in flight' ? [e.value] : [],
    );
    expect(Math.max(...inFlight)).toBe(1);
    expect(metrics.processed).toBe(24);
    expect(verdicts.every((v) => v.holds)).toBe(true);
  });

  it('doubling the consumers more than halves the longest wait', () => {
    const few = runPreset('slow-consumer').metrics.wait_max_ms!;
    const many = runPreset('slow-consumer', { consumers: '4' }).metrics.wait_max_ms!;
    expect(many).toBeLessThan(few / 2);
  });

  it("a fair queue keeps quiet tenants' waits short and drops none of the noisy tenant's messages", {
    tags: 'slow',
  }, () => {
    for (let seed = 1; seed <= 20; seed++) {
      const fair = runPreset('fair-queues', {}, seed).metrics;
      const plain = runPreset('fair-queues', { fair: 'off' }, seed).metrics;
      expect(fair.quiet_wait_max_ms).toBeLessThan(plain.quiet_wait_max_ms! / 2);
      expect(fair.processed).toBe(32);
    }
  });

  it('of two noisy tenants the one with fewer messages in flight is served', () => {
    // With two tenants, each uses far more than 10%, so both are noisy and they share the consumers.
    const { metrics } = runPreset('fair-queues', { tenants: '2', messages: '16', arrivals: 'poisson:3' });
    expect(metrics.quiet_wait_max_ms).toBeLessThan(metrics.noisy_wait_max_ms!);
  });

  it.each([
    [{ kind: 'fifo', copies: '0.5' }, /copies .* kind=standard/],
    [{ kind: 'fifo', tenants: '2' }, /tenants .* kind=standard/],
    [{ flood: '5' }, /flood .* Set tenants/],
    [{ poison: '9' }, /poison .* one of the 4 messages/],
    [{ heartbeat: '30000' }, /heartbeat .* shorter than visibility/],
    [{ visibility: '43200000' }, /the maximum is 4 h/],
    [{ arrivals: 'poisson:0' }, /greater than 0/],
  ])('refuses %o and says why', (set, message) => {
    expect(() => runPreset('visibility-timeout', set)).toThrow(message);
  });
});
