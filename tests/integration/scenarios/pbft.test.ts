import { createRunConfig, simulate, simulateSeeds } from '@quorum/sim';
import { generateRandomFaults } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/pbft/event-data.ts';
import pbft from '../../../scenarios/pbft/scenario.ts';
import { computeSimulatedDigest, createSimulatedSignature } from '../../../scenarios/pbft/signatures.ts';
import {
  computePbftRequestDigest,
  type PbftMessage,
  serializeViewChange,
} from '../../../scenarios/pbft/state.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

/** Tests specific to PBFT. The checks that apply to every scenario are in all-scenarios.test.ts. */
describe('pbft', () => {
  it.each([
    [4, 1],
    [7, 2],
    [10, 3],
  ])(
    '%i replicas send n-1, (n-1)², n(n-1) and n messages per request and reply after five delays',
    (n, f) => {
      const settings = {
        replicas: String(n),
        f: String(f),
        clients: '1',
        checkpoint: '1000',
        latency: 'fixed:10',
        think: 'fixed:100',
        duration: '1490',
      };
      const { metrics } = simulate(pbft, createRunConfig(pbft, 'normal', { settings }), { traceLimit: 0 });
      const requests = metrics.executed!;
      expect(requests).toBeGreaterThan(5);
      expect(metrics).toMatchObject({
        request_ms: 50,
        sent_pre_prepare: requests * (n - 1),
        sent_prepare: requests * (n - 1) ** 2,
        sent_commit: requests * n * (n - 1),
        sent_reply: requests * n,
        agreement_messages: 2 * n * (n - 1),
      });
    },
  );

  it('reports the same messages per request no matter when the run ends', { tags: 'slow' }, () => {
    const { metrics } = simulateSeeds(pbft, { ...createRunConfig(pbft, 'normal'), seed: 1 }, 100);
    expect(metrics.agreement_messages).toMatchObject({ min: 24, max: 24 });
  });

  const byzantineCases = ['silent', 'equivocate', 'lie'].flatMap((behavior) =>
    [0, 1, 3].map((i) => ({ behavior, node: `r${i}` })),
  );

  it.each(byzantineCases)(
    'with one Byzantine replica of four ($node, $behavior), is always safe, and live without other faults',
    { tags: 'slow' },
    (testCase) => {
      const faults = `byzantine:${testCase.node}/${testCase.behavior}:0`;
      for (let seed = 1; seed <= 12; seed++) {
        const config = {
          ...createRunConfig(pbft, 'normal', { settings: { faults, duration: '2500' } }),
          seed,
        };
        const run = simulate(pbft, config, { traceLimit: 0 });
        expect(listViolatedGuarantees(run)).toEqual([]);
        expect(run.metrics.ops_ok).toBeGreaterThan(10);
        const faultyConfig = { ...config, interventions: generateRandomFaults(pbft, config, seed) };
        const safety = simulate(pbft, faultyConfig, { traceLimit: 0 }).verdicts.filter(
          (v) => v.kind === 'always' && !v.holds,
        );
        expect(safety.map((v) => `seed ${seed}, ${v.property}: ${v.detail}`)).toEqual([]);
      }
    },
  );

  it('survives two Byzantine replicas out of seven that each become primary', { tags: 'slow' }, () => {
    for (const pair of [
      ['equivocate', 'silent'],
      ['lie', 'equivocate'],
    ]) {
      const faults = pair.map((behavior, i) => `byzantine:r${i}/${behavior}:0`).join();
      const settings = { replicas: '7', f: '2', faults, duration: '4000' };
      const run = simulate(pbft, createRunConfig(pbft, 'normal', { settings }));
      expect(listViolatedGuarantees(run)).toEqual([]);
      expect(run.metrics.ops_ok).toBeGreaterThan(10);
      expect(run.events).toContainEqual(
        expect.objectContaining({ kind: 'state', node: 'r2', state: 'primary', detail: 'view 2' }),
      );
    }
  });

  it.each([
    [
      'a replica that missed a view change learns of it later',
      438,
      'byzantine:r2/silent:48,cut:r1>r0.r2.r3:144,heal::650',
    ],
    [
      'a primary that lags behind the other replicas steps down',
      2341,
      'byzantine:r0/silent:119,cut:r0>r1.r2:312,heal::661,loss:0.3:54,loss:0:500',
    ],
  ])('recovers after the network heals, with one Byzantine replica: %s', (_description, seed, faults) => {
    const settings = { duration: '6000', faults };
    const run = simulate(pbft, { ...createRunConfig(pbft, 'normal', { settings }), seed }, { traceLimit: 0 });
    expect(listViolatedGuarantees(run)).toEqual([]);
  });

  it('rejects a certificate with forged signatures', () => {
    // The replica claims that a different request was prepared as #1, and forges the other replicas'
    // signatures.
    const forge = (outgoing: { type: string }, _to: string, ctx: { nodeId: string }) => {
      const message = outgoing as PbftMessage;
      if (message.type !== 'ViewChange') return message;
      const request = {
        client: 'c1',
        serial: 99,
        f: 'put',
        key: 'x',
        value: 99,
        signature: computeSimulatedDigest('made up'),
      };
      const prepares = ['r1', 'r2', 'r3'].map((by) => ({
        by,
        signature: createSimulatedSignature(ctx.nodeId, by),
      }));
      const prepared = [
        {
          view: 0,
          seq: 1,
          digest: computePbftRequestDigest(request),
          request,
          prePrepare: computeSimulatedDigest('made up'),
          prepares,
        },
      ];
      return {
        ...message,
        prepared,
        signature: createSimulatedSignature(ctx.nodeId, serializeViewChange({ ...message, prepared })),
      };
    };
    const scenario = { ...pbft, byzantineBehaviors: { forge } };
    const settings = { faults: 'byzantine:r3/forge:0,crash:r0:100,restart:r0:500', duration: '2500' };
    const run = simulate(scenario, createRunConfig(scenario, 'normal', { settings }));
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(run.metrics.view_changes).toBeGreaterThan(0);
  });

  it('brings a replica that missed a stable checkpoint up to date', () => {
    const settings = {
      checkpoint: '3',
      think: 'uniform:10:30',
      duration: '1500',
      faults: 'partition:r3|r0.r1.r2.c1.c2:50,heal::700',
    };
    const run = simulate(pbft, createRunConfig(pbft, 'normal', { settings }));
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(findEvents(run, 'catch up')[0]).toMatchObject({ node: 'r3' });
  });

  it('rejects too few replicas unless unsafe=on, and says how many are needed', () => {
    const prepareRun = (settings: Record<string, string>) => () =>
      simulate(pbft, createRunConfig(pbft, 'normal', { settings }));
    expect(prepareRun({ f: '2' })).toThrow(
      /replicas=4 cannot tolerate f=2\. With fewer than 7 replicas.*unsafe=on/,
    );
    expect(prepareRun({ f: '2', unsafe: 'on' })).not.toThrow();
  });
});
