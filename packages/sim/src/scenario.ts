import type { RunControl } from './controls.ts';
import type { HeadlineEvidence } from './evidence.ts';
import type {
  CollectedMetrics,
  CountedAndCollected,
  MetricDefinitions,
  MetricMismatches,
  NoMetrics,
  UnknownMetrics,
} from './metrics.ts';
import type { DescribedNode, NodeDescription } from './node-description.ts';
import type { AnyParamDefinitions, ParamValues } from './params.ts';
import type { DistributionSampler, NodeContext, Protocol, ProtocolMessage } from './protocol.ts';
import type { InjectedFault, ModelCheckStep, PlannedFault, PropertyResult, RunConfig } from './run-types.ts';
import type { FaultName, TraceEvent } from './trace.ts';
import type { Transcript } from './transcript.ts';

/**
 * A protocol of any type. A scenario combines protocols with their properties, mutants, and presentation. It
 * is the default export of `scenarios/<id>/scenario.ts` and is loaded at startup.
 */

// biome-ignore lint/suspicious/noExplicitAny: parts of one scenario share messages but not states; each is typed where it is written
export type AnyProtocol = Protocol<any, any, any, any>;

export type ProtocolsByRole = Readonly<Record<string, AnyProtocol>>;

/** The state that a protocol's handlers return. If the protocol's type was erased, it is `unknown` instead of `any`. */
type StateOf<T extends AnyProtocol, S = ReturnType<T['start']>[0]> = 0 extends 1 & S ? unknown : S;

/**
 * Derives the state type of each role from its protocol. Monitors, metrics and fault targets take it as `S`.
 * @example
 * export const bankRoles = { sender: senderProtocol, bank: bankProtocol };
 * export type BankStates = StatesByRole<typeof bankRoles>;
 */
export type StatesByRole<R extends ProtocolsByRole> = { readonly [Role in keyof R]: StateOf<R[Role]> };

/** The states as they appear to code that works with any scenario. */
export type UnknownStates = Readonly<Record<string, unknown>>;

/**
 * A change of one node's state. `before` is undefined when the node boots, and `after` is undefined when it crashes.
 * Checking `role` narrows both to that role's state type.
 */
export type StateChange<S = UnknownStates> =
  // Going through `infer` lets the compiler accept a monitor written for some roles in a scenario that has more.
  S extends infer States
    ? {
        [Role in keyof States]: {
          readonly role: Role;
          readonly node: string;
          readonly before: States[Role] | undefined;
          readonly after: States[Role] | undefined;
        };
      }[keyof States]
    : never;

export interface Actor {
  readonly id: string;
  /** The actor's role, which selects one of the scenario's protocols. */
  readonly role: string;
}

/** The fault model with everything that can happen to honest nodes and their network, except a wiped disk. */
export const NON_BYZANTINE_FAULTS: readonly FaultName[] = [
  'crash',
  'restart',
  'pause',
  'resume',
  'partition',
  'cut',
  'heal',
  'loss',
  'duplicate',
  'reorder',
  'slow-disk',
  'clock',
];

/** The running simulation as monitors, fault targets, and metrics collectors see it. */
export interface LiveSimulationState<out S = UnknownStates> {
  /** The current virtual time, in µs. */
  readonly now: number;
  readonly actors: readonly Actor[];
  /**
   * Returns a node's state after its last handler, or undefined if it is down or has another role.
   * @param node By default, the first node with the role.
   */
  getState<Role extends keyof S & string>(role: Role, node?: string): S[Role] | undefined;
  /** Lists the nodes that are up and have one of the roles, in the order of `actors`. */
  listStates<Role extends keyof S & string>(...roles: readonly Role[]): { id: string; state: S[Role] }[];
  isUp(node: string): boolean;
  /**
   * The number of messages sent by type and the number lost. They are counted even when no trace is recorded.
   */
  readonly traffic: { readonly sent: ReadonlyMap<string, number>; readonly lost: number };
}

export type ViolationMessage = string | undefined;

/**
 * Observes a run. A method reports a violation by returning a message that a learner can understand, naming
 * the node and the time.
 */
export interface PropertyMonitor<in S = UnknownStates> {
  /** Called when a node boots, when it crashes, and when a handler returns a different state object. */
  changed?(change: StateChange<S>, world: LiveSimulationState<S>): ViolationMessage;
  event?(event: TraceEvent, world: LiveSimulationState<S>): ViolationMessage;
  /** The event kinds to receive, or all of them if omitted. Kinds that nothing subscribes to cost nothing. */
  readonly eventKinds?: readonly TraceEvent['kind'][];
  /** Called once when the run ends. */
  end?(world: LiveSimulationState<S>): ViolationMessage;
  /** Called after `end`. If it returns false, the run never put the property to the test, so it gets no verdict. */
  wasChecked?(world: LiveSimulationState<S>): boolean;
  /** After a violation, returns the numbers of the operations that the diagram should highlight. */
  getCounterexample?(): readonly number[] | undefined;
  /** Returns when a violation that `end` reported became certain, in µs. The default is the end of the run. */
  getViolationTimeUs?(): number | undefined;
}

export type UntimedFault = Omit<PlannedFault, 'at'>;

/**
 * A situation in which the real system or the published protocol does not guarantee a property. A gap in the model
 * belongs in `rejectFault`. If it cannot be rejected, its reason must start with "This simulation".
 */
export interface Exemption<P> {
  /** Whether the run is in this situation. `faults` lists all planned and injected faults. The default is true. */
  applies?(params: P, faults: readonly PlannedFault[]): boolean;
  /** One sentence that tells the learner why the property can fail. */
  readonly reason: string;
}

export interface CorrectnessProperty<P, in S = UnknownStates> {
  /**
   * The kind of property:
   * - `always` is a safety property, which a violation at any instant breaks.
   * - `eventually` is a liveness property, checked at the end of the run.
   * - `sometimes` must be observed in at least one of many runs. Its monitor reports a sighting, and it never
   *   fails a single run.
   */
  readonly kind: 'always' | 'eventually' | 'sometimes';
  /** The property's definition, with its source if it has one. */
  readonly description: string;
  /**
   * Returns false to omit the property from the verdicts in this configuration. By default, it is always
   * checked.
   */
  isChecked?(params: P): boolean;
  /**
   * The metrics that count what the property is about, such as `compensations` for a rule about their order. If none
   * is above zero, the run had nothing to check. For a condition that no metric counts, use the monitor's `wasChecked`.
   */
  readonly testedBy?: readonly string[];
  /**
   * The situations in which the property is not guaranteed. It still gets a verdict, but a violation is expected
   * instead of being a bug, and the result shows the reason of the first exemption that applies.
   */
  readonly exemptions?: readonly Exemption<P>[];
  /** Creates a monitor for the property. Define either this or `fold`. */
  monitor?(params: P): PropertyMonitor<S>;
  /** Defines the property as a pure fold over state changes, which the model checker can also check. */
  fold?(params: P): PureMonitorReducer<unknown, S>;
}

/**
 * A monitor written as a pure function. It maps its accumulated state and one state change to a new
 * accumulated state or a violation message. The accumulated state must be JSON data, and the same object must
 * be returned if nothing changed.
 */
export interface PureMonitorReducer<G = unknown, in S = UnknownStates> {
  readonly start: G;
  changed(foldState: G, change: StateChange<S>): G | string;
}

export interface ScenarioPreset<P extends AnyParamDefinitions> {
  readonly title: string;
  /** One sentence that tells the learner what to look for. */
  readonly description: string;
  readonly settings?: Partial<Record<keyof P & string, string | number | boolean>>;
  readonly faults?: readonly PlannedFault[];
  /** The seed to use if the learner gives none. The default is 1. */
  readonly seed?: number;
  /**
   * The mutant that this preset runs. Such a preset demonstrates a violation, so its run guarantees nothing.
   */
  readonly mutant?: string;
}

export interface Mutant<P extends AnyParamDefinitions> {
  /** Describes the one rule that was removed. */
  readonly description: string;
  /** The name of the property that the mutant violates. */
  readonly breaks: string;
  /** The protocols that replace the roles with the same names. */
  readonly roles: ProtocolsByRole;
  /**
   * With `settings` and `seed`, a configuration in which the correct protocol satisfies the property and the
   * mutant violates it, with this seed or one of the first few. The default is the first preset. `faults`
   * uses the text syntax that users type.
   */
  readonly preset?: string;
  readonly settings?: Partial<Record<(keyof P & string) | 'faults', string | number | boolean>>;
  readonly seed?: number;
}

export interface RunWarning<MetricName = string> {
  readonly metric: MetricName;
  /** The warning applies if the metric exceeds this value. The default is 0. */
  readonly threshold?: number;
  /** A short lowercase phrase, such as `requests throttled`. */
  readonly text: string;
}

/**
 * Collects metrics during a run. Check a collector with `satisfies MetricsCollector<S>` instead of annotating it,
 * because the scenario's metrics get their type from what `end` returns.
 */
export interface MetricsCollector<in S = UnknownStates, C = CollectedMetrics>
  extends Omit<PropertyMonitor<S>, 'end'> {
  end(world: LiveSimulationState<S>): C;
  /** Called after `end`, and only for a run that has a trace. */
  evidence?(world: LiveSimulationState<S>, run: SimulationRun): HeadlineEvidence | undefined;
}

/** The semantic style of a state. The renderer maps it to colors and marks. */
export type StateStyle = 'quiet' | 'warning' | 'strong' | 'faded' | 'good' | 'bad' | 'accent' | 'secondary';
export type MessageStyle = 'quiet' | 'reply' | 'request' | 'grant' | 'data' | 'decide' | 'bad';

export interface ScenarioDisplayConfig<P, M = NoMetrics> {
  /** The roles whose actors get a lane in the diagram, in order. Other roles' operations are drawn below. */
  readonly lanes: readonly string[];
  /** Whether the messages are the point, so that the web app opens a run on the moving cluster. */
  readonly leadsWithCluster?: boolean;
  /**
   * Maps a state name to its style and legend text. Unlisted states are `quiet`. `staleLegend` labels a node that
   * is still in this state after another entered it with a higher number in its detail (`leader, term 1` once
   * there is a term 2). `verb` is the word that the narrative uses for a state that is not an adjective:
   * `holds` gives `stock holds o1` instead of `stock is now holds, o1`. `shortLabel` labels a bar that is too narrow
   * for the state and its detail, where an automatic abbreviation would be unclear.
   */
  readonly states: Readonly<
    Record<
      string,
      { tone: StateStyle; legend?: string; staleLegend?: string; verb?: string; shortLabel?: string }
    >
  >;
  /**
   * Maps a message type to its style and legend text. `noun` names it in the narrative when several types
   * share a legend entry.
   */
  readonly messages: Readonly<Record<string, { style: MessageStyle; legend: string; noun?: string }>>;
  /** The charts of `sample` events, drawn below the lanes. */
  readonly charts?: readonly MetricChartDefinition[];
  /** Lists the nodes' actions as a table, which is drawn below the lanes. */
  transcript?(run: SimulationRun<P, M>): Transcript;
  /** Summarizes the run in about 60 characters or fewer, such as `The majority elects a new leader`. */
  headline(run: SimulationRun<P, M>): string;
  /**
   * Returns the checks that the headline is about. Unless a guarantee was violated, the diagram points only
   * to failures of these checks, and the badge still counts the others. By default, it points to all of them.
   */
  headlineChecks?(run: SimulationRun<P, M>): readonly string[] | undefined;
  /**
   * Returns the title of the chart that the headline is about, which the first image in chat then shows. By default,
   * that image shows the lanes, or the first chart if there are at most two lanes.
   */
  headlineChart?(run: SimulationRun<P, M>): string | undefined;
  /** Returns the time interval that shows the run's key metric. */
  span?(
    run: SimulationRun<P, M>,
  ): { readonly from: number; readonly to: number; readonly label: string } | undefined;
  /**
   * One line on what is simplified and where the constants come from. Under a question (`isQuestion`), it
   * must not reveal the answer.
   */
  readonly footer?: string | ((params: P, isQuestion?: boolean) => string | undefined);
  /** Returns the time range to draw, in µs. By default, a busy run is zoomed in on its key event. */
  window?(run: SimulationRun<P, M>): { readonly from: number; readonly to: number } | undefined;
}

export interface MetricChartDefinition {
  readonly title: string;
  readonly unit: string;
  /** The series that share one axis. */
  readonly series: readonly {
    readonly name: string;
    readonly legend: string;
    readonly tone: StateStyle;
    readonly chartType?: 'line' | 'area' | 'step';
    /** If set, the series counts the nodes in any of these states instead of plotting samples. */
    readonly states?: readonly string[];
    /** If set, it derives the series from the run's other events, in order of time, instead of plotting samples. */
    listPoints?(run: SimulationRun): readonly (readonly [atUs: number, value: number])[];
  }[];
  /** A limit drawn as a line, taken from a parameter or a fixed value. */
  readonly limit?: { readonly legend: string; readonly param?: string; readonly value?: number };
}

/** A scenario's words for what it simulates. Unlike a story's, they must be true for any seed, setting and fault. */
export interface Vocabulary {
  /** Returns a condition that a computed headline would mislead without, such as `until December 2020`. */
  qualifyHeadline?(run: SimulationRun): string | undefined;
  /** Says why the system can or can't go on after a learner's faults, as in `2 of 5 servers are not a majority.` */
  explainFaults?(run: SimulationRun): string | undefined;
  /** The entries by ID or by role. An ID takes precedence. */
  readonly nodes?: Readonly<Record<string, NodeVocabulary>>;
  /** The names that take precedence in one preset, by ID. */
  readonly namesByPreset?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Spells out the event log's shorthand. Each pair is passed to `String.replace`, in order. */
  readonly terms?: readonly (readonly [pattern: RegExp, replacement: string])[];
  /** Returns the lanes to draw for a run with no story. By default, they are the nodes that matter most. */
  listLanes?(run: SimulationRun): readonly StoryLane[] | undefined;
}

export interface NodeVocabulary extends Pick<StoryLane, 'bars'> {
  /** `{number}` is the number in the node's ID, and `{letter}` is A for 1. The default is the ID. */
  readonly name?: string | ((params: SimulationRun['params']) => string);
  /** The name of its lane, if the bars describe something that the node holds, such as a card. */
  readonly lane?: string;
}

/** The nodes and figures that a story has taken from its run, by the names of their placeholders. */
export type StoryValues = Readonly<Record<string, string>>;

/** A scenario's stories, by preset. The first one's preset is what a learner gets by default. */
export type Stories<Run = SimulationRun> = Readonly<Record<string, Story<Run>>>;

/**
 * A featured preset's written story. docs/contributing/stories.md is the authors' guide.
 *
 * A *pattern* is text to find in a line of the event log. `…` matches anything. `{name}` matches one word or number and
 * remembers it, so that later patterns must have the same value and the story's sentences can use it. Sentences can
 * also use `{metrics.name}` and `{params.name}`.
 */
export interface Story<Run = SimulationRun> extends StoryOutcome<Run> {
  /** What was set up, in one sentence. */
  readonly situation: string;
  /** Why the run ended as it did. */
  readonly why: string;
  /** What to remember, or to say in an interview. */
  readonly takeaway: string;
  readonly moments: readonly StoryMoment[];
  readonly picture: StoryPicture;
  readonly contrast: StoryContrast<Run>;
  /** The changes that a learner would try next, which a menu offers. A scenario's default has at least two. */
  readonly otherContrasts?: readonly StoryContrast<Run>[];
  /** Ordinary lowercase phrases that ask for exactly this story. Each includes its subject, as in `raft log replication`. */
  readonly askedAs?: readonly string[];
  /**
   * For a run with another seed in which every pattern matches, checks whatever else the sentences claim. Without it,
   * the story is told only for the preset's own seed.
   */
  holdsIn?(run: Run, match: StoryMatch): boolean;
}

export interface StoryOutcome<Run = SimulationRun> {
  /** A pattern that the scenario's computed headline must match. */
  readonly outcome: string;
  readonly headline: string;
  /** Computes further values for the sentences. If one is undefined, the story is not told. */
  computeFigures?(run: Run, match: StoryMatch): Readonly<Record<string, string | number | undefined>>;
}

interface StoryMatch {
  readonly values: StoryValues;
  /** When each moment happened. */
  readonly timesUs: readonly number[];
}

export interface StoryEvent {
  /** A pattern. A chart's sample reads `SERIES is VALUE`. */
  readonly event: string;
  /** Narrows the events that match, for example to a sample above a threshold. */
  where?(values: StoryValues, atUs: number): boolean;
}

/** A moment is the first matching event after the previous moment. */
export interface StoryMoment extends StoryEvent {
  /** What happens, without a period. */
  readonly text: string;
  /** Why it happens, in complete sentences. */
  readonly reason: string;
  /** Whether this is where the run goes wrong. */
  readonly isAnomaly?: boolean;
  /** The name of the lane to point to. By default, it is that of the event's node. */
  readonly lane?: string;
}

/** Chooses the parts of the run that show its mechanism. */
export interface StoryPicture {
  readonly lanes?: readonly StoryLane[];
  /** A chart to draw below the lanes, or the title of one of the scenario's. */
  readonly chart?: MetricChartDefinition | string;
  /** The types of message to draw as arrows, each with its name in the legend. */
  readonly messages?: Readonly<Record<string, string>>;
  /** By default, the picture covers the moments, or the whole run if it has a chart. */
  readonly windowMs?: readonly [from: number, to: number];
  /** A bracket between two moments, which are numbered from 1. */
  readonly span?: { readonly from: number; readonly to: number; readonly label: string };
}

export interface StoryLane {
  /** By default, the scenario's vocabulary names the lane after its node. */
  readonly name?: string;
  /** Whether the name is the node's role in this story, such as `Old leader`. Steps then call the node that too. */
  readonly isRole?: boolean;
  /** The node or client whose states, requests, crashes and messages it shows. By default, it is the one with its name. */
  readonly node?: string;
  /**
   * Replaces the node's own states. Every event that matches starts a bar, and `{node}` is the lane's node. An entry
   * without an event is the initial state. A `quiet` bar has no label.
   */
  readonly bars?: readonly StoryBar[];
}

export interface StoryBar extends Partial<StoryEvent> {
  readonly tone: StateStyle;
  readonly label?: string;
  /** Draws a tick instead of a lasting state, as for one request. */
  readonly isInstant?: boolean;
}

/** The same seed with one thing changed. Its outcome and headline are those of the changed run. */
export interface StoryContrast<Run = SimulationRun> extends StoryOutcome<Run> {
  /** The button's label, such as `With acks=1`. */
  readonly label: string;
  /** The settings to change. `variant` selects a mutant, or with `none`, the correct protocol. */
  readonly settings: Readonly<Record<string, string>>;
  /** What each choice costs. It must be true in general, because it is shown whatever the runs do. */
  readonly tradeOff: string;
  /** What to change in the story's picture, for both runs. */
  readonly picture?: StoryPicture;
}

/** Generates a multiple-choice question from a run of this scenario. */
export interface QuestionGenerator<P, M = NoMetrics> {
  readonly id: string;
  readonly topic: string;
  readonly level: 1 | 2 | 3 | 4 | 5;
  readonly preset: string;
  /** Returns undefined if this seed's run has no suitable moment. */
  generate(
    run: SimulationRun<P, M>,
    random: () => number,
  ):
    | {
        /**
         * The run is shown up to and including this time (µs) before the question is asked. A message that is sent at
         * this very moment has no arrow yet, so stop later if the prompt mentions it.
         */
        readonly until: number;
        /** It states every fact that the answer depends on, because a diagram drops the labels that don't fit. */
        readonly prompt: string;
        readonly choices: readonly {
          readonly text: string;
          readonly isCorrect: boolean;
          readonly explanation: string;
        }[];
        readonly explanation: string;
      }
    | undefined;
}

/** Generates a numeric question, which is asked only if the calculation and the run agree. */
export interface NumericQuestionGenerator<P, M = NoMetrics>
  extends Omit<QuestionGenerator<P, M>, 'generate'> {
  /** Chooses random parameter values for each run. */
  chooseSettings?(pickOne: (...values: number[]) => number): Partial<Record<keyof P, string | number>>;
  generate(run: SimulationRun<P, M>, random: () => number): CalculatedVsMeasuredResult | undefined;
}

export interface Scenario<
  P extends AnyParamDefinitions = AnyParamDefinitions,
  S = UnknownStates,
  M = UnknownMetrics,
> {
  readonly id: string;
  readonly title: string;
  /** A one-line description for lists. */
  readonly summary: string;
  /** The id of a topic, which is the name of a folder in `questions/`. */
  readonly topic: string;
  readonly sources: readonly string[];
  readonly params: P;
  /** Returns the names of the parameters that affect a run with these values. By default, all of them do. */
  listActiveParams?(params: ParamValues<P>): readonly string[];
  /** Returns an error message if the parameters contradict each other. */
  validateParams?(params: ParamValues<P>): string | undefined;
  /** Explains values that are valid but probably not what the learner meant, and says what to try instead. */
  adviseOnParams?(params: ParamValues<P>): string | undefined;
  readonly presets: Readonly<Record<string, ScenarioPreset<P>>>;
  /** The written stories of the featured presets. */
  readonly stories?: Stories;
  readonly vocabulary?: Vocabulary;
  readonly roles: ProtocolsByRole;
  actors(params: ParamValues<P>): readonly Actor[];
  /** Returns the run's length in ms of virtual time. */
  durationMs(params: ParamValues<P>): number;
  /** Returns undefined if messages take no time. */
  network?(params: ParamValues<P>): NetworkConfig | undefined;
  /**
   * Resolves `@name` in fault plans to the node that it currently means, or to undefined while there is none.
   */
  readonly targets?: Readonly<
    Record<string, (world: LiveSimulationState<S>) => string | readonly string[] | undefined>
  >;
  /** The Byzantine behaviors, each of which rewrites or drops the messages that a faulty node sends. */
  readonly byzantineBehaviors?: Readonly<
    Record<
      string,
      (message: ProtocolMessage, to: string, ctx: NodeContext<ParamValues<P>>) => ProtocolMessage | undefined
    >
  >;
  /**
   * Explains why a requested fault would be misleading and what to change instead, or returns undefined to
   * allow it. For example, if one actor plays both the callers and the service, a crash loses the metrics and
   * a partition has no messages to drop. Also reject a fault that the real system survives by means that the
   * model lacks. If a stored run contains a rejected fault, it still runs but guarantees nothing.
   */
  rejectFault?(params: ParamValues<P>, fault: UntimedFault): string | undefined;
  /**
   * The faults, in any number and at any time, under which every guaranteed `always` property must still
   * hold.
   */
  readonly faultModel?: readonly FaultName[];
  /** The situations that break the protocol's assumptions, so that none of its properties is guaranteed. */
  readonly exemptions?: readonly Exemption<ParamValues<P>>[];
  /**
   * Returns true for a state change that no property or metric cares about, such as receiving a heartbeat. It
   * is called before the monitors, so the most common changes cost one call. Boots and crashes are never ignored.
   */
  isIgnorableChange?(change: StateChange<S>): boolean;
  readonly properties: Readonly<Record<string, CorrectnessProperty<ParamValues<P>, S>>>;
  readonly mutants: Readonly<Record<string, Mutant<P>>>;
  readonly metrics: MetricDefinitions;
  /** Returns the names of the metrics that a run with these values can have. By default, it can have all of them. */
  listActiveMetrics?(params: ParamValues<P>): readonly string[];
  createMetricsCollector?(params: ParamValues<P>): MetricsCollector<S>;
  /**
   * The results that a learner should see as a failure even if every check passes, most serious first. The
   * first one that applies replaces the diagram's green badge.
   */
  readonly warnings?: readonly RunWarning[];
  readonly presentation: ScenarioDisplayConfig<ParamValues<P>, M>;
  /**
   * Describes a node's state for the live simulator, or returns undefined if there is nothing to show. It is called
   * after the node's handlers, so it must be cheap and must not change the state.
   */
  describeNode?(state: unknown, node: DescribedNode<ParamValues<P>>): NodeDescription | undefined;
  /** The timers that the live simulator shows running down, by name, each with a label such as `election timeout`. */
  readonly countdowns?: Readonly<Record<string, string>>;
  /** Returns the changes to the parameters that the live simulator offers as buttons above the run. */
  listControls?(params: ParamValues<P>): readonly RunControl[];
  readonly questionGenerators?: readonly QuestionGenerator<ParamValues<P>, M>[];
  readonly calculations?: readonly NumericQuestionGenerator<ParamValues<P>, M>[];
}

export interface NetworkConfig {
  /** The one-way delay, in ms. */
  readonly latency: DistributionSampler;
  /** The fraction of messages lost, from 0 to 1. */
  readonly loss?: number;
  readonly duplicate?: number;
  /** The one-way delay of links to or from a role, such as clients that are close to their server. */
  readonly latencyByRole?: Readonly<Record<string, DistributionSampler>>;
  /**
   * The one-way delay for each message type, where requests and replies differ. Other types use `latency`.
   */
  readonly latencyByMessageType?: Readonly<Record<string, DistributionSampler>>;
  /** The duration of one disk write, in ms. By default, writes are instant. */
  readonly disk?: DistributionSampler;
}

/** A finished run. Code that reads its metrics by name passes their type as `M` (see `RunMetrics`). */
// biome-ignore lint/suspicious/noExplicitAny: a run is read by code that does not know its scenario's parameters
export interface SimulationRun<P = any, M = NoMetrics> {
  readonly runConfig: RunConfig;
  readonly scenario: Scenario;
  readonly params: P;
  readonly durationUs: number;
  readonly events: readonly TraceEvent[];
  readonly verdicts: readonly PropertyResult[];
  /** The checks that have no verdict, because their conditions never held or they had nothing to check. */
  readonly untestedChecks?: readonly string[];
  /** Whether each `sometimes` property was observed. */
  readonly observedProperties: Readonly<Record<string, boolean>>;
  readonly metrics: M;
  readonly actors: readonly Actor[];
  /** The reason that the run or its trace was cut short, or undefined if it was not. */
  readonly truncationReason?: string;
  readonly steps: number;
  readonly evidence?: HeadlineEvidence;
}

/** A run of a scenario whose metrics have the type `M`. By default, any name can be looked up. */
export type RunWithMetrics<M = UnknownMetrics> = SimulationRun<SimulationRun['params'], M>;

/** A scenario as its users see it. Of its types, only that of its metrics matters to them. */
export type ScenarioWithMetrics<M> = Scenario<AnyParamDefinitions, UnknownStates, M>;

/** The fields from which the types of a scenario or a variant are inferred. */
export interface InferredFields<P extends AnyParamDefinitions, R extends ProtocolsByRole, D, C> {
  readonly params: P;
  readonly roles: R;
  readonly metrics: D;
  /** If it is written inline, it must come before the fields that read the metrics. */
  createMetricsCollector?(
    params: ParamValues<NoInfer<P>>,
  ): MetricsCollector<NoInfer<StatesByRole<R>>, C & NoInfer<MetricMismatches<D, C> | undefined>>;
}

/** The fields that only describe or present a scenario, or that it may have none of. */
type DefaultedField =
  | 'title'
  | 'summary'
  | 'topic'
  | 'sources'
  | 'params'
  | 'presets'
  | 'mutants'
  | 'metrics'
  | 'presentation';

interface ScenarioDefinition<P extends AnyParamDefinitions, R extends ProtocolsByRole, D, C>
  extends InferredFields<P, R, D, C>,
    Omit<
      Scenario<NoInfer<P>, NoInfer<StatesByRole<R>>, NoInfer<CountedAndCollected<D, C>>>,
      keyof InferredFields<P, R, D, C> | 'listActiveMetrics'
    > {
  readonly warnings?: readonly RunWarning<NoInfer<keyof D & string>>[];
}

/**
 * Infers a scenario's parameter types from `params`, its state types from `roles`, and the type of its metrics from
 * `metrics` and `createMetricsCollector`.
 *
 * Only `id`, `roles`, `actors`, `durationMs` and `properties` are required. By default, a scenario has one preset with
 * no faults, and every role gets a lane.
 */
export const defineScenario = <
  const P extends AnyParamDefinitions,
  R extends ProtocolsByRole,
  D extends MetricDefinitions = Record<never, never>,
  C extends CollectedMetrics = NoMetrics,
>(
  definition: Omit<ScenarioDefinition<P, R, D, C>, DefaultedField> &
    Partial<Pick<ScenarioDefinition<P, R, D, C>, DefaultedField>>,
) =>
  ({ ...createDefaults(definition), ...definition }) as unknown as ScenarioWithMetrics<
    CountedAndCollected<D, C>
  >;

const createDefaults = ({ id, roles }: Pick<Scenario, 'id' | 'roles'>): Pick<Scenario, DefaultedField> => ({
  title: id,
  summary: '',
  topic: '',
  sources: [],
  params: {},
  presets: { default: { title: 'No faults', description: '' } },
  mutants: {},
  metrics: {},
  presentation: {
    lanes: Object.keys(roles),
    states: {},
    messages: {},
    headline: ({ verdicts }) => verdicts.find(({ holds }) => !holds)?.detail ?? 'Every property holds',
  },
});

export type {
  AnyParamDefinitions,
  InjectedFault,
  ModelCheckStep,
  ParamValues,
  PlannedFault,
  PropertyResult,
  RunConfig,
};

/** A quantity obtained in two ways, by calculation and by simulation. It becomes a numeric question. */
interface CalculatedVsMeasuredResult {
  /**
   * The question, with every number needed to answer it. The run is shown only afterward because it reveals
   * the answer.
   */
  readonly prompt: string;
  /** The value calculated from the numbers in the prompt alone. */
  readonly answer: number;
  /** The same quantity as measured in the run. */
  readonly measured: number | undefined;
  readonly unit?: string;
  /** The allowed error in `unit`, for both the learner's answer and the measurement. The default is 0. */
  readonly tolerance?: number;
  readonly explanation: string;
}
