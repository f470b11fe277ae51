import { describe, expect, it } from 'vitest';
import type { DesignCall } from '../../../src/design/model/design.ts';
import { componentKinds } from '../../../src/design/model/kinds/index.ts';
import { CallResilienceGuards } from '../../../src/design/simulation/guards.ts';
import { EngineInvariantError } from '../../../src/design/simulation/invariants.ts';
import { DesignEngineKernel } from '../../../src/design/simulation/kernel.ts';
import type { DesignRunMetrics } from '../../../src/design/simulation/metrics.ts';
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
    class LossyKernel extends DesignEngineKernel {
      protected override enqueue(callIndex: number, visit: number, receives: number): void {
        if (this.countWaitingMessages(this.plan.calls[callIndex]!.callerIndex) < 100)
          super.enqueue(callIndex, visit, receives);
      }
    }
    expect(() => measureRuleCase(jobs, { engine: LossyKernel })).toThrow(EngineInvariantError);
    expect(() => measureRuleCase(jobs, { engine: LossyKernel })).toThrow(
      /^jobs: it took \d+ messages and knows of \d+$/,
    );
  });

  it('catches a slot that is held longer than its request, using Little’s law', () => {
    class LeakyKernel extends DesignEngineKernel {
      protected override leave(visit: number, outcome: number): void {
        const i = this.visits.instance[visit]!;
        super.leave(visit, outcome);
        this.busySlotTimeUs[i]! += 1000;
      }
    }
    expect(() => measureRuleCase(jobs, { engine: LeakyKernel })).toThrow(/^jobs: Little's law is broken/);
  });

  it('catches a partition that is read by two consumers of one group at once', () => {
    class UnorderedKernel extends DesignEngineKernel {
      #hasReadTwice = false;
      protected override readShard(lane: number): void {
        super.readShard(lane);
        if (!this.#hasReadTwice) super.readShard(lane);
        this.#hasReadTwice = true;
      }
    }
    const components = [
      createClients(10),
      createComponent('jobs', 'kafka', { partitions: 1 }),
      createComponent('workers', 'service', { processingTime: 'fixed:100000' }),
    ];
    expect(() => measureRuleCase({ ...jobs, components }, { engine: UnorderedKernel })).toThrow(
      'jobs: one group is reading shard 0 twice at once',
    );
  });

  it('catches a visit that ends twice', () => {
    class DoubleCountingKernel extends DesignEngineKernel {
      protected override reject(visit: number, outcome: number): void {
        this.outcomeCounts[this.visits.component[visit]! * 8 + outcome]!++;
        super.reject(visit, outcome);
      }
    }
    const full = createSingleComponentSetup(
      300,
      createComponent('it', 'service', { instances: 1, concurrency: 1, queue: 0 }),
    );
    expect(() => measureRuleCase(full, { engine: DoubleCountingKernel })).toThrow(
      /^it: \d+ requests reached it, \d+ ended/,
    );
  });
});

it('a breaker stays closed below its threshold, unlike a mutant that counts failures twice', () => {
  class DoubleCountingGuards extends CallResilienceGuards {
    override end(instance: number, failed: boolean, sent: number, now: number): void {
      super.end(instance, failed, sent, now);
      if (failed) super.end(instance, failed, sent, now);
    }
  }
  class EagerBreakerKernel extends DesignEngineKernel {
    protected override createGuards(to: DesignCall, instances: number): CallResilienceGuards {
      return new DoubleCountingGuards(to, instances);
    }
  }
  const countRejected = (errors: number, engine?: typeof DesignEngineKernel) => {
    const parts = [createClients(100), createComponent('it', 'service', { errors })];
    const calls = [createCall('people', 'it', { breaker: { failureThreshold: 0.7, openDurationMs: 1000 } })];
    return measureRuleCase({ components: parts, calls }, { engine }).calls[0]!.rejected;
  };
  expect(countRejected(0.9)).toBeGreaterThan(1000);
  expect(countRejected(0.3)).toBe(0);
  expect(countRejected(0.3, EagerBreakerKernel)).toBeGreaterThan(0);
});
