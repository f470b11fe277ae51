/**
 * The simulator runs protocols in virtual time with seeded randomness and faults, and checks what they did.
 * It imports only `@quorum/util` and pure packages, and does no I/O. The package's README has an example and a
 * reading order.
 */
export { computeBackoffMs, getBackoffRangeMs } from './backoff.ts';
export { RunAbortedError } from './budget.ts';
export {
  type ClientMessage,
  type ClientOperationCall,
  createRetryingClient,
  describeRetryingClient,
  GET_AND_PUT,
  type LatestAttemptByClient,
  type OperationRejection,
  type OperationRequest,
  type OperationResponse,
  type RetryingClientState,
  type RetryingClientTimer,
  recordAttemptIfNew,
  sendRejection,
  sendResponse,
  sendUnknownOutcome,
} from './client.ts';
export {
  countReachableNodes,
  describeRemainingNodes,
  getClusterStatus,
  hasCustomFaults,
  listNodesWithRole,
  listStoppedNodes,
} from './cluster-status.ts';
export {
  type ComparedRunConfigs,
  chooseRunsToCompare,
  findPropertyResult,
} from './compare.ts';
export { createChoiceControl, type RunControl } from './controls.ts';
export { countMessages, defineMessageCountMetric } from './counters.ts';
export { withDurableState } from './durable.ts';
export {
  type HeadlineEvidence,
  type HighlightedReplicaLogs,
  highlightLostOperations,
  type KeyOwnership,
  type KeyOwnershipAtMoment,
  MAX_VISIBLE_LOG_ENTRIES,
  type ReplicaLogCell,
  type ReplicaLogsAtMoment,
} from './evidence.ts';
export {
  canDelayProgress,
  exemptWipedDisks,
  getClockRateRatio,
  mayAffect,
  rejectWipedDisks,
} from './exemptions.ts';
export {
  describeOutage,
  explainInjectedFaults,
  explainStoppedRole,
  listInjectedActions,
} from './fault-explanation.ts';
export { REPAIR_BY_FAULT } from './fault-injection.ts';
export { parseFaults } from './faults.ts';
export { type KeyDistribution, parseKeyDistribution } from './keys.ts';
export {
  CompletionTimeHeap,
  flushPercentileSamples,
  LatencyHistogram,
  PERCENTILE_SERIES,
  TimeWeightedAverage,
} from './load.ts';
export { type ResolvedMark, resolveMarks } from './marks.ts';
export { CLIENT_MESSAGE_STYLES, REJECTION_STYLE, REQUEST_STYLE, RESPONSE_STYLE } from './message-styles.ts';
export type { MetricDefinition, MetricDefinitions, RunMetrics, UnknownMetrics } from './metrics.ts';
export { type AggregateResult, type MultiSeedResult, simulateSeeds } from './multi-seed.ts';
export {
  createNetworkParams,
  DUPLICATE_PARAM,
  fractionParam,
  getNetworkConfig,
  LOSS_PARAM,
  latencyParam,
} from './network-params.ts';
export {
  describeList,
  describeLog,
  describeNodesByRole,
  formatAssignment,
  getCommitStatus,
  LOG_GAP,
  listAssignments,
  type NodeDescription,
  type NodeLog,
  type NodeLogEntry,
} from './node-description.ts';
export {
  findRunWarning,
  formatFailedCheck,
  formatPassedChecks,
  hasVisibleFailure,
  listFailedChecks,
  UNTESTED_CHECK_REASON,
} from './outcome.ts';
export {
  type AnyParamDefinitions,
  arrivalsParam,
  booleanParam,
  choiceParam,
  describeDurationDistribution,
  distributionParam,
  intParam,
  keyDistributionParam,
  numberParam,
  type ParamDefinition,
  type ParamValues,
} from './params.ts';
export {
  type Countdown,
  createPlaybackNarrator,
  getNodeStateAt,
  type Playback,
  type PlaybackChart,
  type PlaybackNode,
} from './playback.ts';
export { PlaybackRecorder, recordPlayback } from './playback-recorder.ts';
export {
  addTraceNote,
  broadcast,
  cancelTimer,
  createUnhandledMessageError,
  type DistributionSampler,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  type ProtocolMessage,
  recordInvocation,
  recordReturn,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from './protocol.ts';
export {
  type GeneratedQuestion,
  generateRunQuestion,
  simulateAndEvaluateCalculation,
} from './question-generation.ts';
export {
  type ArrivalProcess,
  createRandomStream,
  parseArrivals,
  parseDistribution,
  pickRandom,
  sampleStandardNormal,
  shuffleList,
} from './random.ts';
export {
  createScenarioRegistry,
  type ScenarioRegistry,
  type SimulationOptions,
  simulate,
  simulateIncrementally,
} from './run.ts';
export {
  assertFaultIsMeaningful,
  createInvalidSeedError,
  createRunConfig,
  formatRunShellArguments,
  formatSimulateCommandArgs,
  getDefaultPreset,
  getMutant,
  getPreset,
  listEffectiveSettings,
  parseRunSettingPairs,
  stringifyRunSettings,
  validateAndResolveRunConfig,
} from './run-config.ts';
export { extendRunPastReaction } from './run-extension.ts';
export { createUnknownScenarioError, formatRunPath } from './run-path.ts';
export { describeBug, explainSettings, formatSettingChanges, resolveRunRequest } from './run-request.ts';
export type { InjectedFault, PropertyResult, RunConfig } from './run-types.ts';
export type {
  Stories,
  Story,
  StoryBar,
  StoryLane,
  StoryMoment,
  StoryPicture,
  StoryValues,
  Vocabulary,
} from './scenario.ts';
export {
  type Actor,
  type AnyProtocol,
  type CorrectnessProperty,
  defineScenario,
  type Exemption,
  type LiveSimulationState,
  type MessageStyle,
  type MetricChartDefinition,
  type MetricsCollector,
  type Mutant,
  type NetworkConfig,
  NON_BYZANTINE_FAULTS,
  type NumericQuestionGenerator,
  type PlannedFault,
  type PropertyMonitor,
  type ProtocolsByRole,
  type PureMonitorReducer,
  type QuestionGenerator,
  type RunWithMetrics,
  type Scenario,
  type ScenarioDisplayConfig,
  type ScenarioPreset,
  type SimulationRun,
  type StateChange,
  type StateStyle,
  type StatesByRole,
  type UnknownStates,
  type UntimedFault,
  type ViolationMessage,
} from './scenario.ts';
export {
  createCatalogEntry,
  describeScenario,
  type ScenarioCatalogEntry,
  type ScenarioDescription,
} from './scenario-description.ts';
export { defineVariant, mergeVariantsIntoScenario } from './scenario-group.ts';
export { getFirstNodeIdWithRole, pickRandomElement, pickRoundRobin } from './selection.ts';
export { formatSettingValue, listSettingChanges } from './settings.ts';
export { FaultFreePeriodTracker } from './stable-period.ts';
export {
  createContrastConfig,
  fillPlaceholders,
  findContrast,
  findStory,
  findStoryEvents,
  getContrastValues,
  getRunValues,
  isPresetRun,
  listContrasts,
  matchContrast,
  matchStory,
  type ToldStory,
  tellContrast,
  tellStory,
} from './story.ts';
export {
  describeFaultEvent,
  formatOperationCall,
  formatPropertyResult,
  formatRunConfigLine,
  formatTitledHeadline,
  formatVirtualTime,
  type MetricValue,
  type RunSummary,
  summarizeRun,
  TraceNarrator,
} from './summary.ts';
export type {
  MessageDropReason,
  MessageEffect,
  OperationOutcome,
  OperationValue,
  ResolvedFault,
  TraceEvent,
  TraceEventData,
  TraceEventOfKind,
} from './trace.ts';
export {
  type ConsistencyModel,
  computeMean,
  createHistoryConsistencyMonitor,
  createScenarioEventHelpers,
  getCompletedOperations,
  getEventsOfKind,
  getFaultEvents,
  getViolationHeadline,
  KEY_VALUE_CLIENT_METRICS,
  MetricCounters,
  OUTCOME_METRIC_NAMES,
  PendingOperationTracker,
} from './trace-queries.ts';
export type { Transcript, TranscriptEntry } from './transcript.ts';
export {
  findNodeVocabulary,
  getNodeNames,
  rewordHeadline,
  rewordSentence,
  rewordText,
} from './vocabulary.ts';
