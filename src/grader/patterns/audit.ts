/**
 * Graders for exercises in which the submission sits between simulated callers and services. They rely on
 * what those observe, never on what the submission reports about itself.
 *
 * Reading order:
 * 1. `audit.ts` turns one audit of a run into a grader's properties, stages and presentation.
 * 2. `callers.ts` has clients that send each request once, whether or not earlier ones were answered.
 * 3. `dependency.ts` has a service that becomes unhealthy.
 * 4. `request-tracker.ts` follows each request to that service and back.
 */

import type {
  AnyParamDefinitions,
  CorrectnessProperty,
  LiveSimulationState,
  ParamValues,
  PropertyMonitor,
  ProtocolsByRole,
  Scenario,
  ScenarioDisplayConfig,
  StatesByRole,
  TraceEvent,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { defineScenarioWithSubmission, type ExerciseGraderDefinition } from '../exercise.ts';
import { createViolationHeadlineGetter } from '../scenario-helpers.ts';
import type { SubmissionStates } from '../submission-adapter.ts';

/**
 * Maps each stage to its property names and their descriptions. If two properties are violated, the earlier
 * one is reported.
 */
type RulesByStage = Readonly<Record<string, Readonly<Record<string, string>>>>;
export type ExerciseRuleName<R extends RulesByStage> = { [S in keyof R]: keyof R[S] & string }[keyof R];

/**
 * Reports a violation. `detail` has the form `What happened: the evidence`, whose first part becomes the
 * headline. `op` identifies the offending request.
 */
export type ViolationReporter<Rule extends string> = (rule: Rule, detail: string, op?: number) => void;

/** Checks all rules of an exercise over one run, because the rules share their bookkeeping. */
export interface ExerciseRuleMonitor<S = SubmissionStates> {
  onEvent(event: TraceEvent, world: LiveSimulationState<S>): void;
  /** Returns whether the faults have ended. If not, `onEnd` is skipped and the liveness rules are not checked. */
  hasRecovered?(world: LiveSimulationState<S>): boolean;
  onEnd?(world: LiveSimulationState<S>): void;
  /** The rules that the run has not put to the test so far. */
  readonly uncheckedRules?: ReadonlySet<string>;
}

interface AuditGraderDefinition<
  P extends AnyParamDefinitions,
  R extends RulesByStage,
  Roles extends ProtocolsByRole,
> extends Pick<Scenario<P>, 'id' | 'title' | 'params' | 'presets' | 'actors' | 'durationMs' | 'network'>,
    Pick<ExerciseGraderDefinition, 'getLookBackMs' | 'churn' | 'faultModel' | 'isForClosedConnection'> {
  /** The scenario that teaches the pattern. It supplies the topic and sources. */
  readonly lesson: Scenario;
  readonly roles: Roles;
  readonly rules: R;
  /** The liveness rules, which are checked when the run ends. */
  readonly eventually?: readonly ExerciseRuleName<R>[];
  /** The presets of each stage. */
  readonly stages: Readonly<Record<keyof R, readonly string[]>>;
  createAudit(
    report: ViolationReporter<ExerciseRuleName<R>>,
    params: ParamValues<P>,
  ): ExerciseRuleMonitor<NoInfer<StatesByRole<Roles>> & SubmissionStates>;
  /** Whether the audit also sees `send` and `deliver` events, which makes a run slower. */
  readonly observesMessages?: boolean;
  /** The roles that the submission may send messages to. */
  readonly serviceRoles: readonly string[];
  readonly presentation: Pick<ScenarioDisplayConfig<ParamValues<P>>, 'states' | 'messages' | 'charts'> & {
    readonly lanes?: readonly string[];
  };
}

/** Builds a grader from an audit. The submission plays the role `server`. */
export function defineRuleMonitorGrader<
  const P extends AnyParamDefinitions,
  const R extends RulesByStage,
  Roles extends ProtocolsByRole,
>(definition: AuditGraderDefinition<P, R, Roles>): ExerciseGraderDefinition {
  const {
    lesson,
    rules,
    eventually = [],
    stages,
    createAudit,
    observesMessages = false,
    serviceRoles,
    presentation,
    getLookBackMs,
    churn,
    faultModel,
    isForClosedConnection,
    ...scenarioFields
  } = definition;
  const createProperty = (
    rule: string,
    description: string,
  ): CorrectnessProperty<ParamValues<P>, StatesByRole<Roles> & SubmissionStates> => ({
    kind: eventually.includes(rule as ExerciseRuleName<R>) ? 'eventually' : 'always',
    description,
    monitor: (params) =>
      createRuleMonitor(
        rule,
        (report) => createAudit(report, params),
        observesMessages,
        eventually.includes(rule as ExerciseRuleName<R>),
      ),
  });
  const allRules = Object.values(rules).flatMap((stageRules) => Object.entries(stageRules));
  return {
    role: 'server',
    serviceRoles,
    getLookBackMs,
    churn,
    faultModel,
    isForClosedConnection,
    scenario: defineScenarioWithSubmission<P, Roles>({
      ...scenarioFields,
      summary: lesson.summary,
      topic: lesson.topic,
      sources: lesson.sources,
      properties: Object.fromEntries(
        allRules.map(([rule, description]) => [rule, createProperty(rule, description)]),
      ),
      mutants: {},
      metrics: {},
      presentation: {
        lanes: ['server', ...serviceRoles],
        ...presentation,
        headline: createViolationHeadlineGetter('All checks passed'),
      },
    }),
    stages: Object.fromEntries(
      Object.entries(rules).map(([id, stageRules]) => [
        id,
        { presets: requireDefined(stages[id], 'the stage'), requiredProperties: Object.keys(stageRules) },
      ]),
    ),
  };
}

function createRuleMonitor<S>(
  rule: string,
  createAudit: (report: ViolationReporter<string>) => ExerciseRuleMonitor<S>,
  observesMessages: boolean,
  isLiveness: boolean,
): PropertyMonitor<S> {
  let violation: { readonly detail: string; readonly op: number | undefined } | undefined;
  const audit = createAudit((name, detail, op) => {
    if (name === rule) violation ??= { detail, op };
  });
  return {
    eventKinds: [
      'invoke',
      'return',
      'note',
      'fault',
      ...(observesMessages ? (['send', 'deliver'] as const) : []),
    ],
    event(event, world) {
      audit.onEvent(event, world);
      return violation?.detail;
    },
    end(world) {
      if (audit.hasRecovered?.(world) !== false) audit.onEnd?.(world);
      return violation?.detail;
    },
    wasChecked: (world) =>
      !audit.uncheckedRules?.has(rule) && !(isLiveness && audit.hasRecovered?.(world) === false),
    getCounterexample: () => (violation?.op === undefined ? undefined : [violation.op]),
  };
}
