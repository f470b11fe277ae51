import type { SimulationRun, StateChange } from '@quorum/sim';
import { createRunConfig, simulate, validateAndResolveRunConfig } from '@quorum/sim';
import { extractOperationHistory } from '@quorum/sim/checkers';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/dynamodb/copies/replicas/event-data.ts';
import type { DynamoDbTransactionStates } from '../../../scenarios/dynamodb/copies/transactions/roles.ts';
import dynamodb from '../../../scenarios/dynamodb/scenario.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

const runPreset = (
  preset: string,
  options: Parameters<typeof createRunConfig>[2] = {},
  traceLimit?: number,
) =>
  simulate(
    dynamodb,
    createRunConfig(dynamodb, preset, options),
    traceLimit === undefined ? {} : { traceLimit },
  );
const isSatisfied = (run: SimulationRun, property: string) =>
  run.verdicts.find((v) => v.property === property)?.holds;
const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

/** Returns the last balance that each item showed in the trace. */
function getFinalBalances(run: SimulationRun): Record<string, number> {
  const last: Record<string, number> = {};
  for (const event of run.events)
    if (event.kind === 'state' && (event.state === 'item' || event.state === 'prepared'))
      last[event.node] = Number(event.detail);
  return last;
}
const getTotalBalance = (run: SimulationRun) =>
  Object.values(getFinalBalances(run)).reduce((a, b) => a + b, 0);

describe('transactions', () => {
  const crashTimesUs = Array.from({ length: 100 }, (_, i) => i * 500);

  it.each(['tc1', 'tc2', 'A', 'B', 'C'])(
    'stay atomic and all finish whenever %s crashes and restarts',
    { tags: 'slow' },
    (node) => {
      for (const atUs of crashTimesUs) {
        const run = runPreset('transaction-conflict', {
          interventions: [
            { atUs, fault: 'crash', nodes: [node] },
            { atUs: atUs + 6000, fault: 'restart', nodes: [node] },
          ],
        });
        expect(listViolatedGuarantees(run), `${node} at ${atUs} µs`).toEqual([]);
        expect(getTotalBalance(run), `${node} at ${atUs} µs`).toBe(300);
      }
    },
  );

  it('apply a retry once with the same client token and twice with a new one', () => {
    const countTransfers = (tokens: string) => {
      const run = runPreset('transaction-retry', { settings: { tokens } });
      const requested = extractOperationHistory(run.events, (f) => f === 'transfer').length;
      const applied =
        run.events.filter((event) => event.kind === 'send' && event.type === 'Commit').length / 2;
      return { requested, applied: Math.round(applied), once: isSatisfied(run, 'idempotent retries') };
    };
    const same = countTransfers('same');
    expect(same).toEqual({ requested: same.requested, applied: same.requested, once: true });
    const fresh = countTransfers('new');
    expect(fresh.applied).toBeGreaterThan(fresh.requested);
    expect(fresh.once).toBe(false);
  });

  it('never let a balance fall below zero', () => {
    for (const seed of seeds) {
      const run = runPreset('transaction-conflict', { seed, settings: { opening: '12' } });
      expect(Math.min(...Object.values(getFinalBalances(run)))).toBeGreaterThanOrEqual(0);
      expect(getTotalBalance(run)).toBe(36);
    }
  });

  it('are applied to each item in timestamp order', () => {
    for (const seed of seeds) {
      const stamps: Record<string, number[]> = {};
      const instrumented = {
        ...dynamodb,
        properties: {
          stamps: {
            kind: 'always' as const,
            description: 'collects',
            monitor: () => ({
              changed({ role, node, before, after }: StateChange<DynamoDbTransactionStates>) {
                if (role === 'account' && after && before && before.version !== after.version)
                  stamps[node] = [...(stamps[node] ?? []), after.lastWriteTimestamp.us];
                return undefined;
              },
            }),
          },
        },
      };
      simulate(
        instrumented,
        { ...createRunConfig(dynamodb, 'transaction-conflict', { seed }), scenario: dynamodb.id },
        { traceLimit: 0 },
      );
      for (const list of Object.values(stamps)) expect(list).toEqual(list.toSorted((a, b) => a - b));
    }
  });
});

describe('a replicated partition', () => {
  it('serves no strong read from the old leader once the new leader is serving', { tags: 'slow' }, () => {
    for (const seed of seeds) {
      const run = runPreset('leader-partitioned', { seed });
      const heal = run.events.find((event) => event.kind === 'fault' && event.fault === 'heal')!.at;
      const serving = findEvents(run, 'serve')[0];
      if (!serving || serving.at > heal) continue;
      const sentById = new Map(
        run.events.flatMap((event) => (event.kind === 'send' ? [[event.id, event] as const] : [])),
      );
      const late = run.events.filter(
        (event) =>
          event.kind === 'deliver' &&
          event.at < heal &&
          sentById.get(event.id)?.from === 'az1' &&
          sentById.get(event.id)?.type === 'Answer' &&
          sentById.get(event.id)!.at > serving.at,
      );
      expect(late).toEqual([]);
    }
  });

  it('keeps accepting writes after losing one Availability Zone, but not two', { tags: 'slow' }, () => {
    for (const seed of seeds)
      for (const zone of ['az1', 'az2', 'az3']) {
        const oneZoneLost = runPreset('eventual-vs-strong-read', {
          seed,
          settings: { copiesMs: '360', settle: '80' },
          interventions: [{ atUs: 40_000, fault: 'crash', nodes: [zone] }],
        });
        expect(listViolatedGuarantees(oneZoneLost)).toEqual([]);
        const puts = extractOperationHistory(oneZoneLost.events).filter(
          (op) => op.f === 'put' && op.outcome === 'ok' && op.invoke > 140_000,
        );
        expect(puts.length, `${zone}, seed ${seed}`).toBeGreaterThan(0);
      }
    const twoZonesLost = runPreset('eventual-vs-strong-read', {
      settings: { copiesMs: '360', settle: '80' },
      interventions: [{ atUs: 40_000, fault: 'crash', nodes: ['az2', 'az3'] }],
    });
    expect(listViolatedGuarantees(twoZonesLost)).toEqual([]);
    const after = extractOperationHistory(twoZonesLost.events).filter(
      (op) => op.invoke > 110_000 && op.outcome === 'ok',
    );
    expect(after.filter((op) => op.f !== 'read')).toEqual([]);
    expect(after.filter((op) => op.f === 'read').length).toBeGreaterThan(0);
  });
});

describe('a global table', () => {
  it('loses writes with a Region under eventual consistency, but never under strong consistency', {
    tags: 'slow',
  }, () => {
    let lost = 0;
    for (const seed of seeds)
      for (const region of ['virginia', 'ohio', 'oregon']) {
        const interventions = [{ atUs: 300_000 + seed * 5000, fault: 'crash' as const, nodes: [region] }];
        expect(listViolatedGuarantees(runPreset('global-tables-strong', { seed, interventions }))).toEqual(
          [],
        );
        lost += runPreset('global-tables', { seed, interventions }, 0).metrics.lost_updates ?? 0;
      }
    expect(lost).toBeGreaterThan(0);
  });

  it('has local write latency under eventual consistency and cross-Region latency under strong consistency', {
    tags: 'slow',
  }, () => {
    for (const seed of seeds) {
      const settings = { regionDelay: 'fixed:20' };
      const eventual = runPreset('global-tables', { seed, settings }, 0).metrics;
      const strong = runPreset(
        'global-tables',
        { seed, settings: { ...settings, globalMode: 'mrsc' } },
        0,
      ).metrics;
      expect(eventual.write_ms).toBeLessThan(3);
      expect(strong.write_ms).toBeGreaterThan(80);
      expect(strong.strong_read_ms).toBeGreaterThan(40);
      expect(strong.stale_strong_reads).toBe(0);
    }
  });
});

describe('contradictory parameters', () => {
  it.each([
    [
      'eventual-vs-strong-read',
      { heartbeat: '80' },
      /heartbeat \(80 ms\) must be shorter than lease \(60 ms\)/,
    ],
    ['eventual-vs-strong-read', { settle: '200' }, /settle \(200 ms\) must be shorter than copiesMs/],
    ['eventual-vs-strong-read', { detect: 'fixed:4' }, /must be shorter than detect/],
    ['eventual-vs-strong-read', { think: 'fixed:0' }, /think must be greater than 0 ms/],
    ['eventual-vs-strong-read', { copiesMs: '600000' }, /too many operations to check/],
    [
      'global-tables-strong',
      { clientTimeout: '30' },
      /clientTimeout \(30 ms\) must be at least four times regionDelay/,
    ],
  ])('%s rejects %o', (preset, set, message) => {
    expect(() =>
      validateAndResolveRunConfig(
        dynamodb,
        createRunConfig(dynamodb, preset, { settings: set as Record<string, string> }),
      ),
    ).toThrow(message);
  });
});
