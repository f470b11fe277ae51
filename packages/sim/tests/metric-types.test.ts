import {
  countMessages,
  createRunConfig,
  defineMessageCountMetric,
  defineScenario,
  defineVariant,
  MetricCounters,
  type MetricDefinitions,
  type MetricsCollector,
  mergeVariantsIntoScenario,
  type Protocol,
  type QuestionGenerator,
  type RunMetrics,
  type SimulationRun,
  simulate,
} from '@quorum/sim';
import { describe, expect, expectTypeOf, it } from 'vitest';

const idleProtocol: Protocol<null, never> = { start: () => [null], onMessage: {}, onTimer: {} };
const info = { id: 'idle', title: 'Idle', summary: 'Nothing happens.', topic: 'patterns', sources: [] };
const look = { lanes: [], states: {}, messages: {} };
const metrics = {
  sent: { unit: 'messages', description: 'always counted', counter: countMessages() },
  pings: defineMessageCountMetric('counted, but omitted if zero', 'Ping'),
  end_us: { unit: 'µs', description: 'always collected' },
  late_us: { unit: 'µs', description: 'collected in some runs' },
} satisfies MetricDefinitions;
const createMetricsCollector = () =>
  ({ end: ({ now }) => ({ end_us: now, late_us: now > 1000 ? now : undefined }) }) satisfies MetricsCollector;
const body = {
  params: {},
  presets: { idle: { title: 'Idle', description: 'Nothing happens.' } },
  roles: { node: idleProtocol },
  actors: () => [{ id: 'n1', role: 'node' }],
  durationMs: () => 1,
  properties: {},
  mutants: {},
  metrics,
  createMetricsCollector,
  presentation: { ...look, headline: () => 'Nothing happens' },
};
type IdleMetrics = RunMetrics<typeof metrics, typeof createMetricsCollector>;

// tests/unit/sim/type-assertions.test.ts has the compiler check the assertions about types.
describe('the type of a run’s metrics', () => {
  it('comes from the counters and the collector, and is optional where a run can omit the metric', () => {
    const scenario = defineScenario({ ...info, ...body });
    const run = simulate(scenario, createRunConfig(scenario));
    expect(run.metrics).toStrictEqual({ sent: 0, end_us: 1000 });
    expectTypeOf(run.metrics).toEqualTypeOf<IdleMetrics>();
    expectTypeOf<IdleMetrics>().toEqualTypeOf<
      Readonly<{ sent: number; pings?: number; end_us: number; late_us?: number }>
    >();
  });

  it('is optional unless every result of the collector has the metric', () => {
    type MetricsFor<Result extends { end_us?: number } | undefined> = RunMetrics<
      Pick<typeof metrics, 'end_us'>,
      () => { end(): Result }
    >;
    type Optional = Readonly<{ end_us?: number }>;
    expectTypeOf<MetricsFor<{ end_us: number } | undefined>>().toEqualTypeOf<Optional>();
    expectTypeOf<MetricsFor<{ end_us: number } | { end_us?: undefined }>>().toEqualTypeOf<Optional>();
  });

  it('rejects a misspelled name in a headline, a warning or a question', () => {
    defineScenario({
      ...info,
      ...body,
      // @ts-expect-error
      warnings: [{ metric: 'snet', text: 'messages sent' }],
      // @ts-expect-error
      presentation: { ...look, headline: (run) => `${run.metrics.snet ?? 0} sent` },
    });
    type QuestionRun = Parameters<QuestionGenerator<unknown, IdleMetrics>['generate']>[0];
    expectTypeOf<keyof QuestionRun['metrics']>().toEqualTypeOf<keyof typeof metrics>();
  });

  it('has no names until the reader says whose metrics they are', () => {
    expectTypeOf<keyof SimulationRun['metrics']>().toBeNever();
  });

  it('has no names if the scenario defines no metrics', () => {
    const { roles, actors, durationMs, properties } = body;
    const scenario = defineScenario({ id: 'idle', roles, actors, durationMs, properties });
    const run = simulate(scenario, createRunConfig(scenario));
    expect(run.metrics).toStrictEqual({});
    expectTypeOf<keyof typeof run.metrics>().toBeNever();
  });

  it('rejects a collector that disagrees with the definitions', () => {
    defineScenario({
      ...info,
      ...body,
      // @ts-expect-error The misspelled name has no definition, even though it is optional.
      createMetricsCollector: () => ({
        end: ({ now }) => ({ end_us: 1, late_us: 1, ...(now > 0 && { ned_us: 1 }) }),
      }),
    });
    // @ts-expect-error Nothing collects `late_us`.
    defineScenario({ ...info, ...body, createMetricsCollector: () => ({ end: () => ({ end_us: 1 }) }) });
    const createErasedCollector = (): MetricsCollector => createMetricsCollector();
    // @ts-expect-error The annotation would let any name through.
    defineScenario({ ...info, ...body, createMetricsCollector: createErasedCollector });
    // @ts-expect-error
    new MetricCounters<keyof typeof metrics>().add('snet');
  });

  it('covers the variants of a group', () => {
    const variant = defineVariant({ ...body, selectedBy: {} });
    const group = mergeVariantsIntoScenario({ ...info, warnings: [{ metric: 'sent', text: '' }] }, [variant]);
    expectTypeOf(simulate(group, createRunConfig(group)).metrics).toEqualTypeOf<Partial<IdleMetrics>>();
    // @ts-expect-error
    mergeVariantsIntoScenario({ ...info, warnings: [{ metric: 'snet', text: '' }] }, [variant]);
  });
});
