import type { ArrivalProcess, DistributionSampler, KeyDistribution, ParamDefinition } from '@quorum/sim';
import type { AwsPriceId } from '@quorum/sim/aws/cost';
import type { QueueingStationSpec, UsualRequestsPerSecond } from './mechanisms/station.ts';

/**
 * Defines a kind of component in one place: its names, its settings, its behavior in a simulation and its
 * cost. Other code should not need to distinguish between kinds.
 */
export interface ComponentKind<S extends ComponentSettingDefinitions = ComponentSettingDefinitions> {
  /** The id used in designs and as the file name, such as `cache`. */
  readonly id: string;
  /** The display name, such as `Cache`. */
  readonly title: string;
  /** How the kind is written in a design if that differs from its id, such as `third party`. */
  readonly notationName?: string;
  /** One sentence that says what the component does. */
  readonly description: string;
  /** Other names that designs use for this kind, such as `redis` or `memcached`. */
  readonly aliases: readonly string[];
  /** Whether the component stores messages until they are consumed, or stores data permanently. */
  readonly stores?: 'messages' | 'data';
  /** The component is operated by someone else, so it cannot be fixed or scaled. */
  readonly isThirdParty?: true;
  readonly settings: S;
  /**
   * Returns the settings that replace defaults which would contradict what the author wrote. Each is a phrase with
   * the reason for it, and applies only if that setting was not written.
   */
  deriveSettings?(written: Partial<ComponentSettingValues<S>>): readonly DerivedSetting[];
  /** Returns the defaults that depend on the other settings, as phrases. They replace those of the definitions. */
  listConditionalDefaults?(written: Partial<ComponentSettingValues<S>>): readonly string[];
  /** Returns a sentence for each assumption that this combination of settings requires. */
  describeAssumptions?(name: string, settings: ComponentSettingValues<S>): readonly string[];
  /** Returns the settings that have no effect given the other settings, each with an explanation. */
  findIneffectiveSettings?(settings: ComponentSettingValues<S>): Partial<Record<keyof S & string, string>>;
  /** The setting that holds the size in KB of a response, object or message, for the cost of data transfer. */
  readonly sizeSetting?: keyof S & string;
  /**
   * Returns the monthly quantity billed at each price. It is absent for components that someone else pays
   * for.
   */
  getBilledUsage?(
    settings: ComponentSettingValues<S>,
    month: MonthlyUsageTotals,
  ): readonly (readonly [AwsPriceId, number])[];
  /** Returns the component's behavior in a simulation. */
  station(
    settings: ComponentSettingValues<S>,
    getUsualTraffic?: () => UsualRequestsPerSecond,
  ): QueueingStationSpec;
}

export type DerivedSetting = readonly [phrase: string, reason: string];

/** A run's resource usage, extrapolated to a month at the same load. `instances` is the mean. */
export interface MonthlyUsageTotals extends Readonly<Record<string, number>> {
  readonly requests: number;
  readonly instances: number;
}

/** The parsed value of a setting. */
export type DesignSettingValue =
  | number
  | string
  | boolean
  | DistributionSampler
  | ArrivalProcess
  | KeyDistribution
  | { readonly text: string };

/** A setting and the phrase that sets it. The parser and the formatter both use this definition. */
export interface ComponentSetting<V> {
  readonly param: ParamDefinition<V>;
  /**
   * A phrase such as `# instances` or `queue of #`, where `#` stands for the value and its unit. A flag has
   * no `#`. The singular, as in `1 instance`, is also accepted.
   */
  readonly phrase: string;
  /** Synonyms for the phrase, such as `# nodes`. The reference lists each of them. */
  readonly alternativePhrases?: readonly string[];
  /**
   * Parses a phrase that is too irregular for a pattern, in which case `phrase` is only an example. It returns
   * `undefined` if the phrase is about something else. The value keeps its text, which the formatter prints.
   *
   * @throws SettingValueParseError if the phrase is about this setting but invalid.
   */
  parsePhrase?(text: string): { readonly text: string } | undefined;
  /**
   * Values that this setting implies for settings that were not written. For example, write units imply a
   * provisioned table.
   */
  readonly implies?: Readonly<Record<string, string>>;
}

// biome-ignore lint/suspicious/noExplicitAny: a bag of settings of different types
export type ComponentSettingDefinitions = Readonly<Record<string, ComponentSetting<any>>>;

/** The parsed settings of one component. */
export type ComponentSettingValues<S extends ComponentSettingDefinitions> = {
  readonly [K in keyof S]: S[K] extends ComponentSetting<infer V> ? V : never;
};

export const defineComponentKind = <const S extends ComponentSettingDefinitions>(
  definition: ComponentKind<S>,
): ComponentKind<S> => definition;
