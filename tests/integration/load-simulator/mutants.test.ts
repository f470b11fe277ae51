import { describe, expect, it } from 'vitest';
import { componentKinds } from '../../../src/load-simulator/model/kinds/index.ts';
import { OUTCOME_ERROR, OUTCOME_REFUSED } from '../../../src/load-simulator/model/mechanisms/outcomes.ts';
import type { EngineMutation } from '../../../src/load-simulator/simulation/engine/index.ts';
import { EngineInvariantError } from '../../../src/load-simulator/simulation/engine/invariants.ts';
import type { DesignRunMetrics } from '../../../src/load-simulator/simulation/metrics.ts';
import { createCall, createComponent } from '../../support/design.ts';
import {
  COMPONENT_RULE_CASES,
  createClients,
  createSingleComponentSetup,
  findComponentResult,
  measureRuleCase,
} from '../../support/design-mutants.ts';

describe('every component kind follows its rule, and a mutant without the rule is caught', () => {
  it('covers every component kind', () =>
    expect([...new Set(COMPONENT_RULE_CASES.map((c) => c.kind))].sort()).toEqual(
      Object.keys(componentKinds).sort(),
    ));

  it.each(COMPONENT_RULE_CASES)('$kind $rule', (c) => {
    const isRuleSatisfied = (metrics: DesignRunMetrics) =>
      c.holds(findComponentResult(metrics, 'it'), metrics);
    expect(isRuleSatisfied(measureRuleCase(c))).toBe(true);
    expect(isRuleSatisfied(measureRuleCase(c, c.mutant))).toBe(false);
  });
});

describe('engine invariants', () => {
  const jobs = {
    components: [
      createClients(100),
      createComponent('jobs', 'queue'),
      createComponent('workers', 'service', { instances: 1, concurrency: 1, processingTime: 'exp:20' }),
    ],
    calls: [createCall('people', 'jobs'), createCall('jobs', 'workers')],
  };

  it('catches a queue that drops messages when it is full', () => {
    const dropMessages: EngineMutation = (original, { store }) => ({
      onMessagePublished(subscription, visit, receives) {
        if (store.getBacklog(subscription).size < 100)
          original.onMessagePublished(subscription, visit, receives);
      },
    });
    expect(() => measureRuleCase(jobs, { engine: dropMessages })).toThrow(EngineInvariantError);
    expect(() => measureRuleCase(jobs, { engine: dropMessages })).toThrow(
      /^jobs: it took \d+ messages and knows of \d+$/,
    );
  });

  it('catches a slot that is held longer than its request, using Little’s law', () => {
    const holdSlotLonger: EngineMutation = (original, { visits, instances }) => ({
      onVisitEnded(visit, outcome) {
        instances.busySlotTimeUs[visits.instance[visit]!]! += 1000;
        original.onVisitEnded(visit, outcome);
      },
    });
    expect(() => measureRuleCase(jobs, { engine: holdSlotLonger })).toThrow(/^jobs: Little's law is broken/);
  });

  it('catches a partition that is read by two consumers of one group at once', () => {
    const readTwice: EngineMutation = (original, { store, streams }) => ({
      onMessagePublished(subscription, visit, receives) {
        original.onMessagePublished(subscription, visit, receives);
        // The first record is read now, and again by the poll that it has just scheduled.
        if (store.getBacklog(subscription).size === 1) streams.readShard(0);
      },
    });
    const components = [
      createClients(10),
      createComponent('jobs', 'kafka', { partitions: 1 }),
      createComponent('workers', 'service', { processingTime: 'fixed:100000' }),
    ];
    expect(() => measureRuleCase({ ...jobs, components }, { engine: readTwice })).toThrow(
      'jobs: one group is reading shard 0 twice at once',
    );
  });

  it('catches a visit that ends twice', () => {
    const countRefusalsTwice: EngineMutation = (original, { visits, stations }) => ({
      onVisitEnded(visit, outcome) {
        if (outcome === OUTCOME_REFUSED) stations.counters.countOutcome(visits.component[visit]!, outcome);
        original.onVisitEnded(visit, outcome);
      },
    });
    const full = createSingleComponentSetup(
      300,
      createComponent('it', 'service', { instances: 1, concurrency: 1, queue: 0 }),
    );
    expect(() => measureRuleCase(full, { engine: countRefusalsTwice })).toThrow(
      /^it: \d+ requests reached it, \d+ ended/,
    );
  });
});

it('a breaker stays closed below its threshold, unlike a mutant that counts failures twice', () => {
  const countFailuresTwice: EngineMutation = (original, { clock, visits, guards }) => ({
    onVisitEnded(visit, outcome) {
      if (outcome === OUTCOME_ERROR)
        guards[visits.call[visit]!]!.end(0, true, visits.startedAtUs[visit]!, clock.now);
      original.onVisitEnded(visit, outcome);
    },
  });
  const countRejected = (errors: number, engine?: EngineMutation) => {
    const parts = [createClients(100), createComponent('it', 'service', { errors })];
    const calls = [createCall('people', 'it', { breaker: { failureThreshold: 0.7, openDurationMs: 1000 } })];
    return measureRuleCase({ components: parts, calls }, { engine }).calls[0]!.rejected;
  };
  expect(countRejected(0.9)).toBeGreaterThan(1000);
  expect(countRejected(0.3)).toBe(0);
  expect(countRejected(0.3, countFailuresTwice)).toBeGreaterThan(0);
});
