/**
 * The definitions and types of a scenario's metrics. A metric gets its value from its definition's `counter` or from
 * the scenario's collector, and its type is inferred from the same two places, so a misspelled name doesn't compile.
 */
import type { TraceEvent } from './trace.ts';

export interface MetricDefinition {
  /**
   * The metric's name in chat. Metrics that are not worth citing in an interview have none and appear only on
   * the command line.
   */
  readonly title?: string;
  readonly unit: string;
  readonly description: string;
  /** Has the simulator compute the metric, instead of the scenario's collector. */
  readonly counter?: MetricCounter;
}

/** Check definitions with `satisfies MetricDefinitions`, because an annotation would erase their names. */
export type MetricDefinitions = Readonly<Record<string, MetricDefinition>>;

/** What a metric counts. Create one with `countMessages`, or with a scenario's `countEvents`. */
export interface MetricCounter {
  /** An empty list stands for all types. */
  readonly messageTypes?: readonly string[];
  matchesEvent?(event: TraceEvent): boolean;
  readonly isOmittedIfZero?: boolean;
}

/**
 * What a collector reports. A metric that does not apply to the run is omitted or undefined. The whole result is
 * undefined if there is nothing to measure, for example because the node that keeps the statistics is down.
 */
export type CollectedMetrics = Readonly<Record<string, number | undefined>> | undefined;

/** The metrics as they appear to code that works with any scenario, and therefore looks them up by any name. */
export type UnknownMetrics = Readonly<Record<string, number>>;

/** The metrics as they appear to code that has not said which scenario's it reads. No name compiles. */
export type NoMetrics = Readonly<Record<never, number>>;

/**
 * Derives the type of a run's `metrics` from the definitions and the function that creates the collector. A metric is
 * optional if some runs omit it.
 * @example
 * export type BankMetrics = RunMetrics<typeof bankMetrics, typeof createBankMetricsCollector>;
 * const formatHeadline = ({ metrics }: SimulationRun<BankParams, BankMetrics>) => `${metrics.deposits} deposits`;
 */
export type RunMetrics<
  D extends MetricDefinitions,
  CreateCollector extends (params: never) => { end(world: never): CollectedMetrics },
> = CountedAndCollected<D, ReturnType<ReturnType<CreateCollector>['end']>>;

/** The metrics of a scenario with the definitions `D`, whose collector reports `C`. */
export type CountedAndCollected<D, C> = ToRunMetrics<
  (undefined extends C ? Partial<NonNullable<C>> : C) &
    Record<Exclude<CountedName<D>, OmittableName<D>>, number> &
    Partial<Record<OmittableName<D>, number>>
>;

/**
 * The keys on which the definitions `D` and the collected metrics `C` disagree. Each has an error message as its type,
 * so that the compiler rejects the collector and says why.
 */
export type MetricMismatches<D, C, CollectedName = keyof NonNullable<C>> = string extends CollectedName
  ? 'use `satisfies MetricsCollector` instead of an annotation, which erases the names of the metrics'
  : Record<Exclude<CollectedName & string, keyof D>, 'this metric has no definition'> &
      Record<
        Exclude<keyof D, CollectedName | CountedName<D>>,
        'this metric is neither counted nor collected'
      >;

type CountedName<D> = NameWithValue<D, { readonly counter: MetricCounter }>;
type OmittableName<D> = NameWithValue<D, { readonly counter: { readonly isOmittedIfZero: true } }>;
type NameWithValue<T, Value> = { [Name in keyof T]-?: T[Name] extends Value ? Name : never }[keyof T];

/**
 * A run omits the metrics that were undefined, so those that can be undefined become optional. `Pick` merges the results
 * of several `return` statements, so that a metric is required only if all of them have it.
 */
type ToRunMetrics<T, RequiredName extends keyof T = NameWithValue<Pick<T, keyof T>, number>> = Readonly<
  Record<RequiredName, number> & Partial<Record<Exclude<keyof T, RequiredName>, number>>
>;
