// @module-tag slow

import { createRandomStream } from '@quorum/sim';
import { expect, it } from 'vitest';
import type { DesignCall, DesignComponent, DesignFault } from '../../../src/load-simulator/model/design.ts';
import { type ComponentKindId, componentKinds } from '../../../src/load-simulator/model/kinds/index.ts';
import { DesignSimulation } from '../../../src/load-simulator/simulation/index.ts';
import { compileDesignForEngine } from '../../../src/load-simulator/simulation/plan.ts';
import { createCall, createComponent, createDesign } from '../../support/design.ts';

/**
 * These settings push a component to its limits within seconds. Each applies only to the kinds that have it.
 */
const STRESS_SETTINGS: Readonly<Record<string, readonly (string | number)[]>> = {
  instances: [1, 2, 5],
  concurrency: [1, 4, 32, 1000],
  queue: [0, 5, 100],
  errors: [0, 0.1, 0.9],
  maxInstances: [0, 10],
  startupTime: [2000],
  visibilityTimeout: [0, 50, 1000],
  maxReceives: [0, 1, 5],
  limit: [20, 200, 1000],
  replicas: [0, 2],
  hitRate: [0, 0.5, 1],
  entries: [50],
  keyCount: [500],
  ttl: [0, 100],
  detectionDelay: [0, 1000],
  shedAfter: [0, 5],
  processingTime: ['exp:10', 'fixed:0', 'exp:50'],
};

const NON_CLIENT_KINDS = Object.keys(componentKinds).filter((id): id is ComponentKindId => id !== 'client');

function generateRandomDesign(seed: number) {
  const rng = createRandomStream(seed, 'a design');
  const pick = <T>(options: readonly T[]): T => options[Math.floor(rng() * options.length)]!;
  const maybe = <T extends object>(probability: number, make: () => T): T | object =>
    rng() < probability ? make() : {};
  const components: DesignComponent[] = [
    createComponent('people', 'client', {
      requestRate: pick(['poisson:200', 'burst:50:10:2']),
      timeout: 500,
      reads: '70% reads',
      prioritizedClass: pick(['', 'prioritize writes']),
    }),
  ];
  const calls: DesignCall[] = [];
  const faults: DesignFault[] = [];
  for (let i = 1; i <= 1 + rng() * 6; i++) {
    const kind = pick(NON_CLIENT_KINDS);
    const settings = Object.keys(componentKinds[kind].settings).flatMap((id) =>
      STRESS_SETTINGS[id] ? [[id, pick(STRESS_SETTINGS[id])]] : [],
    );
    const component = `${kind} ${i}`;
    for (let n = 0; n < 1 + rng(); n++)
      calls.push(
        createCall(pick(components).name, component, {
          share: pick([1, 0.5]),
          times: pick([1, 1, 3]),
          onMiss: rng() < 0.2,
          async: rng() < 0.2,
          isParallel: rng() < 0.2,
          retries: pick([
            { maxRetries: 0, backoff: 0 },
            { maxRetries: 2, backoff: 10 },
            { maxRetries: 3, backoff: 0, budget: 0.1 },
          ]),
          ...maybe(0.2, () => ({ toAllInstances: true, requiredResponses: pick([1, 2]) })),
          ...maybe(0.2, () => ({ runsBeforeRouting: true })),
          ...maybe(0.6, () => ({ timeout: pick([5, 50, 1000]) })),
          ...maybe(0.2, () => ({ breaker: { failureThreshold: 0.5, openDurationMs: 500 } })),
          ...maybe(0.2, () => ({ bulkhead: 2 })),
          ...maybe(0.2, () => ({ hedgeDelayMs: pick([0, 20]) })),
        }),
      );
    components.push(createComponent(component, kind, Object.fromEntries(settings)));
    const effect = pick<DesignFault['effect']>([
      { kind: 'kill', component },
      { kind: 'kill', component, instances: 1 },
      { kind: 'slow', component, factor: 5 },
      { kind: 'errors', component, share: 0.5 },
      { kind: 'lose-zone', zone: 'a' },
      { kind: 'traffic', factor: pick([0, 3]) },
    ]);
    if (rng() < 0.5) faults.push({ atMs: rng() * 3000, durationMs: pick([10, 1000, Infinity]), effect });
  }
  return { design: createDesign(components, calls), faults };
}

it('random designs and faults never violate an invariant or produce an invalid metric', () => {
  for (let seed = 1; seed <= 60; seed++) {
    const { design: randomDesign, faults } = generateRandomDesign(seed);
    const run = new DesignSimulation(compileDesignForEngine(randomDesign), {
      seed,
      seconds: 3,
      warmUpSeconds: 0.5,
      faults,
    });
    // Some runs never finish, such as when a message fails instantly and is visible again instantly.
    for (let slices = 0; slices < 10 && !run.advance(20_000); slices++);
    if (run.progress < 0.2) continue;
    const invalidValue = /.{60}(?:null|[:,[]-\d).{20}/.exec(JSON.stringify(run.getMetrics()));
    expect(invalidValue?.[0], `seed ${seed}`).toBeUndefined();
  }
});
