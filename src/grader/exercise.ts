import type {
  AnyParamDefinitions,
  AnyProtocol,
  ProtocolMessage,
  ProtocolsByRole,
  Scenario,
  StatesByRole,
} from '@quorum/sim';
import { createRunConfig, validateAndResolveRunConfig } from '@quorum/sim';
import type { ChurnModel } from './churn.ts';
import type { FailureDiagnoser } from './diagnosis.ts';
import type { FaultModel } from './fault-model.ts';
import type { NodeReportDefinition } from './node-reports.ts';
import type { SubmissionStates } from './submission-adapter.ts';

/**
 * Defines how an exercise is graded. It is an ordinary scenario in which the submission plays one role, plus
 * stages that select which presets and properties count. It is the default export of
 * `content/exercises/<id>/grader.ts`.
 */
export interface ExerciseGraderDefinition {
  /** The scenario without a protocol for the submission's role. Its presets are the test cases. */
  readonly scenario: Scenario;
  /** The role that the submission plays. */
  readonly role: string;
  /** The other roles that the submission's nodes may send messages to by name. */
  readonly serviceRoles?: readonly string[];
  /**
   * Delivers a request even if a later one from the same client has overtaken it. By default, such a request is
   * dropped, as a duplicate is. The network must not duplicate messages if this is set.
   */
  readonly deliversOvertakenRequests?: boolean;
  /** Returns whether a service's message is for a connection that a crash closed, given when its receiver last started. */
  readonly isForClosedConnection?: (message: ProtocolMessage, startedAtUs: number) => boolean;
  /**
   * Names the number that accompanies a state. With `term`, `become('leader', 3)` is shown as `leader, term
   * 3`.
   */
  readonly stateDetailLabel?: string;
  /**
   * Returns how much time before a violation of the property the timeline shows. The default is a fraction of
   * the run.
   */
  readonly getLookBackMs?: (property: string) => number;
  /** The faults that the brief promises. */
  readonly faultModel: FaultModel;
  /** The random faults that runs of some presets get, by preset name. Each seed has a different schedule. */
  readonly churn?: Readonly<Record<string, ChurnModel>>;
  /** Names the stage at fault for a failure, in an exercise where it can differ from the stage that failed. */
  readonly faultyStageDiagnoser?: FailureDiagnoser;
  /** What the submission may tell the grader with `node.report`. */
  readonly nodeReport?: NodeReportDefinition;
  /** The properties that depend on actions that the API leaves optional. */
  readonly optionalChecks?: readonly OptionalCheck[];
  /** The stages in the order in which they are solved. Each has a section in brief.md. */
  readonly stages: Readonly<Record<string, GraderStage>>;
}

export interface SkippedCheck {
  readonly property: string;
  /** Tells the learner why the check did not run, or how to enable it. */
  readonly reason: string;
}

/** How many actions of each type the submission took in a run. */
export type ActionCounts = Record<'apply' | 'persist' | 'report', number>;

interface OptionalCheck extends SkippedCheck {
  /** The property is ignored in a run for which this returns false. */
  isEnabled(counts: Readonly<ActionCounts>): boolean;
}

interface GraderStage {
  /** The presets that the stage cycles through: seed 1 uses the first, seed 2 the second, and so on. */
  readonly presets: readonly string[];
  /** The names of the properties that must hold, in addition to those required by earlier stages. */
  readonly requiredProperties: readonly string[];
  /**
   * If it is set, each run goes on this much longer than its `duration`, for an audit (see `planAudit`). The scenario
   * must have `auditParams`.
   */
  readonly auditMs?: number;
}

export const defineGrader = (definition: ExerciseGraderDefinition): ExerciseGraderDefinition => definition;

/** Works like `defineScenario`, but its checks can also read the state of a submission that plays `server`. */
export const defineScenarioWithSubmission = <const P extends AnyParamDefinitions, R extends ProtocolsByRole>(
  definition: Scenario<P, NoInfer<StatesByRole<R>> & SubmissionStates> & { readonly roles: R },
): Scenario => definition as unknown as Scenario;

/** Returns the grader's scenario with `protocol` in the submission's role. */
export function addSubmissionToScenario(
  { scenario, role }: ExerciseGraderDefinition,
  protocol: AnyProtocol,
): Scenario {
  return { ...scenario, roles: { ...scenario.roles, [role]: protocol } };
}

const nodeCountCache = new WeakMap<Scenario, number>();

/** Returns the largest number of nodes that the submission runs on in any preset. */
export function getMaxSubmissionNodeCount({ scenario, role }: ExerciseGraderDefinition): number {
  const cached = nodeCountCache.get(scenario);
  if (cached !== undefined) return cached;
  const counts = Object.keys(scenario.presets).map(
    (preset) =>
      validateAndResolveRunConfig(scenario, createRunConfig(scenario, preset)).actors.filter(
        (actor) => actor.role === role,
      ).length,
  );
  const nodeCount = Math.max(...counts);
  nodeCountCache.set(scenario, nodeCount);
  return nodeCount;
}
