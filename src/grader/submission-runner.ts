import { createHash } from 'node:crypto';
import type {
  InjectedFault,
  PropertyResult,
  RunConfig,
  Scenario,
  SimulationRun,
  TraceEvent,
} from '@quorum/sim';
import {
  createRunConfig,
  type SimulationOptions,
  simulateIncrementally,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { findMinimalFailingSubset } from '@quorum/sim/exploration';
import { getElementOrThrow, InvalidInputError, requireDefined } from '@quorum/util';
import { generateChurn, planAudit } from './churn.ts';
import type { FailureDiagnosis } from './diagnosis.ts';
import { type ActionCounts, addSubmissionToScenario, type ExerciseGraderDefinition } from './exercise.ts';
import { deriveFaults } from './fault-model.ts';
import { describeRepeatedActivity, RecentActivity } from './livelock.ts';
import {
  createRunLimitError,
  type RepeatedActivity,
  type SubmissionProgram,
  type SubmissionStackFrame,
  SubmittedProgramError,
} from './program.ts';
import { locateViolation, type RunTraceLine, RunTraceRecorder } from './run-trace.ts';
import { createSubmissionAdapter, type SubmissionAdapterOptions } from './submission-adapter.ts';

/** The outcome of running one seed of a stage. */
export type SeedGradingResult = { readonly seed: number } & (
  | {
      readonly verdict: 'pass';
      /** The number of events that the simulator processed. */
      readonly steps: number;
      /** Whether the run put each required property to the test. */
      readonly wasChecked: Readonly<Record<string, boolean>>;
      /** Whether the submission enabled each of the stage's optional checks, by property. Absent if it has none. */
      readonly isCheckEnabled?: Readonly<Record<string, boolean>>;
    }
  | {
      readonly verdict: 'fail';
      readonly property: string;
      readonly detail: string;
      /** The simulated time of the violation, in microseconds. */
      readonly at: number;
      readonly runConfig: RunConfig;
      readonly stage: string;
      readonly diagnosis?: FailureDiagnosis | undefined;
      /** Set if the nodes were busy but made no progress. */
      readonly livelock?: readonly RepeatedActivity[];
    }
  /** The submission could not be run to the end, through its own fault. */
  | {
      readonly verdict: 'error';
      readonly detail: string;
      readonly line?: number;
      readonly stack?: readonly SubmissionStackFrame[];
      readonly livelock?: readonly RepeatedActivity[];
    }
);

type RunInspection = Pick<SimulationOptions, 'inspector'> & Pick<Scenario, 'describeNode'>;

/** An ordinary run calls a few thousand handlers. */
const MAX_STEPS_PER_RUN = 60_000;
const MAX_ACTIONS_PER_RUN = 150_000;
/** The number of handler calls that shrinking one failing run may use. */
const MAX_SHRINK_STEPS = 120_000;

export const NONDETERMINISM_MESSAGE =
  'Your solution behaved differently when the same run was repeated, so this result may be unreliable. Common causes of nondeterminism include the system clock, unseeded random numbers, hash table iteration order, threads, state shared between runs, and logging with side effects.';

/**
 * For a run config that has been validated, the simulator throws `InvalidInputError` only if simulated time stops
 * advancing.
 */
const simulateOrReportLivelock: typeof simulateIncrementally = function* (...args) {
  try {
    return yield* simulateIncrementally(...args);
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    throw createRunLimitError(
      'Simulated time stopped advancing because a node handled hundreds of events in one millisecond. Check for a timer that restarts with no delay, or for messages that each trigger several more.',
    );
  }
};

function runUnlessSubmissionError(run: () => SimulationRun): SimulationRun | undefined {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof SubmittedProgramError)) throw error;
    return undefined;
  }
}

/** Returns a violation of a required property, preferring safety over liveness. */
function findViolation(
  { verdicts }: SimulationRun,
  isRequired: (property: string) => boolean,
): PropertyResult | undefined {
  const violations = verdicts.filter((v) => !v.holds && isRequired(v.property));
  return violations.find((v) => v.kind === 'always') ?? violations[0];
}

/** Runs one submission against an exercise's grader. */
export class SubmissionRunner {
  readonly grader: ExerciseGraderDefinition;
  readonly #program: SubmissionProgram;
  /** Called after every event that the submission handles. If it throws, the run ends. */
  onEvent = (): void => {};
  onRunStart = (): void => {};

  constructor(grader: ExerciseGraderDefinition, program: SubmissionProgram) {
    this.grader = grader;
    this.#program = program;
  }

  /**
   * Returns the run config for a seed of a stage. All faults are listed individually, so that shrinking can
   * remove unnecessary ones.
   */
  createRunConfig(stage: string, seed: number): RunConfig {
    const { scenario, role, stages, churn, faultModel } = this.grader;
    const { presets, auditMs } = requireDefined(stages[stage], 'the stage');
    const preset = getElementOrThrow(presets, (seed - 1) % presets.length);
    const { settings, faults: churnFaults = [] } = churn?.[preset] ? generateChurn(churn[preset], seed) : {};
    const { faults: plannedFaults = [] } = requireDefined(scenario.presets[preset], 'the preset');
    const isOddPass = Math.floor((seed - 1) / presets.length) % 2 === 1;
    const hasDerivedFaults =
      faultModel.presets.includes(preset) &&
      (faultModel.isInEveryRun || isOddPass || faultModel.focusByPreset?.[preset]);
    const config = createRunConfig(scenario, preset, {
      seed,
      settings: {
        ...settings,
        ...(hasDerivedFaults && faultModel.settings),
        ...(auditMs && { audit: String(auditMs) }),
        faults: 'none',
      },
    });
    const faults = [...plannedFaults];
    if (hasDerivedFaults) {
      const { actors } = validateAndResolveRunConfig(scenario, config);
      const [, churnEndMs] = requireDefined(churn?.[preset], 'the churn model').windowMs;
      faults.push(
        ...deriveFaults(faultModel, {
          stage,
          preset,
          seed,
          protocols: scenario.roles,
          actors,
          role,
          churnFaults,
          churnEndMs,
        }),
      );
    } else faults.push(...churnFaults);
    if (auditMs) {
      const { actors, endUs } = validateAndResolveRunConfig(scenario, config);
      const nodes = actors.filter((actor) => actor.role === role).map(({ id }) => id);
      faults.push(...planAudit(endUs / 1000 - auditMs, auditMs, nodes, seed));
    }
    return {
      ...config,
      interventions: faults.map(
        ({ at, ...fault }): InjectedFault => ({ atUs: Math.round(at * 1000), ...fault }),
      ),
    };
  }

  /** Returns whether a saved run has a setting that the grader no longer has, so that it cannot be repeated. */
  isOutdated({ settings }: RunConfig): boolean {
    return Object.keys(settings).some(
      (name) => name !== 'faults' && !Object.hasOwn(this.grader.scenario.params, name),
    );
  }

  runSeed(stage: string, seed: number): SeedGradingResult {
    return requireDefined(this.runSeedIncrementally(stage, seed).next().value, 'the result of the run');
  }

  /** Works like `runSeed`, but yields after every `eventsPerYield` events. */
  *runSeedIncrementally(
    stage: string,
    seed: number,
    eventsPerYield?: number,
  ): Generator<undefined, SeedGradingResult> {
    const runConfig = this.createRunConfig(stage, seed);
    try {
      const required = this.#getRequiredProperties(stage);
      const optionalChecks =
        this.grader.optionalChecks?.filter(({ property }) => required.has(property)) ?? [];
      const counts: ActionCounts = { apply: 0, persist: 0, report: 0 };
      const countActions: SubmissionAdapterOptions['onActions'] = (_node, actions) => {
        for (const { do: type } of actions)
          if (type === 'apply' || type === 'persist' || type === 'report') counts[type]++;
      };
      const activity = new RecentActivity();
      const run = yield* this.#runIncrementally(runConfig, {
        isRecorded: false,
        activity,
        eventsPerYield,
        onActions: optionalChecks.length > 0 ? countActions : undefined,
      });
      const isCheckEnabled = Object.fromEntries(
        optionalChecks.map((check) => [check.property, check.isEnabled(counts)]),
      );
      const violation = findViolation(run, (name) => required.has(name) && isCheckEnabled[name] !== false);
      if (!violation)
        return {
          seed,
          verdict: 'pass',
          steps: run.steps,
          wasChecked: Object.fromEntries(
            [...required].map((name) => [name, run.verdicts.some(({ property }) => property === name)]),
          ),
          ...(optionalChecks.length > 0 && { isCheckEnabled }),
        };
      const { property, detail } = violation;
      const diagnosis = this.diagnose(run, property, stage);
      return {
        seed,
        verdict: 'fail',
        property,
        detail,
        at: violation.at ?? 0,
        runConfig,
        stage,
        diagnosis,
        ...(violation.kind === 'eventually' && activity.isBusy() && { livelock: activity.findRepeated() }),
      };
    } catch (error) {
      if (!(error instanceof SubmittedProgramError)) throw error;
      const { message, line, frames, repeated } = error;
      return {
        seed,
        verdict: 'error',
        detail: message,
        ...(line !== undefined && { line }),
        ...(frames.length > 0 && { stack: frames }),
        ...(repeated.length > 0 && { livelock: repeated }),
      };
    }
  }

  /**
   * Runs the config and returns its trace, up to the violation of `property` or the submission's error, if there
   * is one. After an error, the runner cannot be used again.
   */
  trace(runConfig: RunConfig, property?: string): RunTraceLine[] {
    const violation =
      property === undefined ? undefined : locateViolation(this.run(runConfig, true), property);
    const recorder = new RunTraceRecorder(violation?.at);
    try {
      this.#runIncrementally(runConfig, { isRecorded: true, recorder }).next();
      return recorder.finish(violation?.text);
    } catch (error) {
      if (!(error instanceof SubmittedProgramError)) throw error;
      return recorder.finish(error.message);
    }
  }

  /** Names the stage at fault. Returns undefined if the property holds or the grader has no diagnoser. */
  diagnose(
    { verdicts, events }: SimulationRun,
    property: string,
    stage: string,
  ): FailureDiagnosis | undefined {
    const violation = verdicts.find((verdict) => verdict.property === property && !verdict.holds);
    return violation && this.grader.faultyStageDiagnoser?.diagnose(violation, events, stage);
  }

  /**
   * Runs the scenario with the submission in it. A run that is not recorded keeps only the events that the
   * grader's diagnoser needs.
   *
   * @throws SubmittedProgramError if the submission throws or exceeds a limit.
   */
  run(
    runConfig: RunConfig,
    isRecorded = false,
    onActions?: SubmissionAdapterOptions['onActions'],
  ): SimulationRun {
    return requireDefined(
      this.#runIncrementally(runConfig, { isRecorded, onActions }).next().value,
      'the result of the run',
    );
  }

  /** Works like a recorded `run`, and also shows node states and message bodies to an inspector. */
  inspect(runConfig: RunConfig, inspection: RunInspection): SimulationRun {
    return requireDefined(
      this.#runIncrementally(runConfig, { isRecorded: true, inspection }).next().value,
      'the result of the run',
    );
  }

  *#runIncrementally(
    runConfig: RunConfig,
    {
      isRecorded,
      onActions,
      eventsPerYield,
      recorder,
      inspection,
      activity = new RecentActivity(),
    }: {
      isRecorded: boolean;
      onActions?: SubmissionAdapterOptions['onActions'];
      eventsPerYield?: number;
      recorder?: RunTraceRecorder;
      inspection?: RunInspection;
      activity?: RecentActivity;
    },
  ): Generator<undefined, SimulationRun> {
    const { role, serviceRoles = [], stateDetailLabel, scenario, faultyStageDiagnoser } = this.grader;
    validateAndResolveRunConfig(scenario, runConfig);
    this.onRunStart();
    let actionCount = 0;
    // An adapter accumulates the names of timers, so each run gets a new one.
    const protocol = createSubmissionAdapter(this.#program, {
      role,
      stateDetailLabel,
      nodeReport: this.grader.nodeReport,
      services: Object.fromEntries(
        serviceRoles.map((name) => [name, requireDefined(scenario.roles[name], 'the service role')]),
      ),
      runOptions: { isRecorded },
      deliversOvertakenRequests: this.grader.deliversOvertakenRequests,
      isForClosedConnection: this.grader.isForClosedConnection,
      onCall: (node, event) => {
        activity.recordCall(node, event);
        recorder?.recordCall(node, event);
      },
      onActions: (node, actions) => {
        activity.recordActions(actions);
        recorder?.recordActions(node, actions);
        this.onEvent();
        // Notes exist only in a recorded run, which must reach the limit at the same point as any other.
        actionCount += isRecorded ? actions.filter((action) => action.do !== 'note').length : actions.length;
        if (actionCount > MAX_ACTIONS_PER_RUN)
          throw createRunLimitError(
            `The nodes exceeded the limit of ${MAX_ACTIONS_PER_RUN.toLocaleString('en')} actions in one run. Check for messages or timers that each trigger many more.`,
          );
        onActions?.(node, actions);
      },
    });
    const keptEvents: TraceEvent[] = [];
    const fullScenario: Scenario = {
      ...addSubmissionToScenario(this.grader, protocol),
      describeNode: inspection?.describeNode,
      ...(faultyStageDiagnoser &&
        !isRecorded && {
          createMetricsCollector: () => ({
            eventKinds: faultyStageDiagnoser.eventKinds,
            event: (event) => void keptEvents.push(event),
            end: () => ({}),
          }),
        }),
    };
    try {
      const run = yield* simulateOrReportLivelock(fullScenario, runConfig, {
        eventsPerYield,
        areFaultsScripted: true,
        stepLimit: MAX_STEPS_PER_RUN,
        traceLimit: isRecorded && !recorder ? MAX_ACTIONS_PER_RUN : 0,
        observer: recorder?.observer,
        inspector: inspection?.inspector,
      });
      this.#program.endRun();
      if (run.steps >= MAX_STEPS_PER_RUN)
        throw createRunLimitError(
          `The nodes reached the limit of ${MAX_STEPS_PER_RUN.toLocaleString('en')} events only ${Math.round(run.durationUs / 1000)} ms into the run. Check for messages that each trigger several more, or for a timer that restarts with no delay.`,
        );
      return isRecorded ? run : { ...run, events: keptEvents };
    } catch (error) {
      if (!(error instanceof SubmittedProgramError)) throw error;
      if (activity.latest) recorder?.recordInterruptedCall(activity.latest.node, error);
      if (error.isRunLimit) error.repeated = activity.findRepeated();
      if (error.repeated.length > 0) error.message += ` ${describeRepeatedActivity(error.repeated)}`;
      throw error;
    }
  }

  /**
   * Returns a run config with the same violation and as few faults as possible. It stops early when the step
   * budget is spent or `shouldStop` returns true.
   */
  shrink(
    { runConfig, at, property }: Extract<SeedGradingResult, { verdict: 'fail' }>,
    shouldStop = () => false,
  ): RunConfig {
    let steps = 0;
    const stillFails = (interventions: readonly InjectedFault[]) => {
      if (steps > MAX_SHRINK_STEPS || shouldStop()) return false;
      const run = runUnlessSubmissionError(() => this.run({ ...runConfig, interventions }));
      steps += Math.max(run?.steps ?? MAX_STEPS_PER_RUN, 500);
      return run?.verdicts.some((v) => v.property === property && !v.holds) ?? false;
    };
    return {
      ...runConfig,
      interventions: findMinimalFailingSubset(
        runConfig.interventions.filter(({ atUs }) => atUs <= at),
        stillFails,
      ),
    };
  }

  close(): void {
    this.#program.close();
  }

  /**
   * Returns whether the submission takes the same actions in two runs of the config, one recorded and one
   * not.
   */
  isDeterministic(runConfig: RunConfig): boolean {
    const [first, second] = [false, true].map((isRecorded) => {
      const hash = createHash('sha1');
      const onActions: SubmissionAdapterOptions['onActions'] = (node, actions) => {
        for (const action of actions)
          if (action.do !== 'note') hash.update(node + JSON.stringify({ ...action, label: '' }));
      };
      return runUnlessSubmissionError(() => this.run(runConfig, isRecorded, onActions)) && hash.digest('hex');
    });
    return first !== undefined && first === second;
  }

  /** Returns the properties required by the stage and by all earlier stages. */
  #getRequiredProperties(stage: string): ReadonlySet<string> {
    const stages = Object.entries(this.grader.stages);
    const last = stages.findIndex(([id]) => id === stage);
    return new Set(stages.slice(0, last + 1).flatMap(([, { requiredProperties }]) => requiredProperties));
  }
}
