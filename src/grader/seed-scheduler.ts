import { formatCountWithNoun, getElementOrThrow, requireDefined } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { narrowDiagnosis } from './diagnosis.ts';
import type { SkippedCheck } from './exercise.ts';
import type {
  GradingProgress,
  GradingPropertyViolation,
  GradingStageRunCounts,
  SubmissionGrade,
} from './grade.ts';
import { type RunPlan, SHARED_RUN_COUNT } from './run-plan.ts';
import type { SeedGradingResult } from './submission-runner.ts';
import type { FailedSeedResult, GradingStageSeed, GradingTaskResult } from './tasks.ts';
import { estimateRemainingMs, type FinishedRun } from './time-left.ts';

/**
 * The first round spreads this many runs over all stages, and the second brings each stage up to this many.
 * Most bugs show up in these runs.
 */
const EARLY_RUN_COUNT = 20;
/** The largest number of runs offered to a thread at once. */
const MAX_BATCH_SIZE = 25;

const UNTESTED_REASON = 'No run had the conditions that it needs, such as enough time without faults.';

interface ScheduledTrial extends GradingStageSeed {
  /** Rounds 0 and 1 are the early runs, and round 2 is all the others. */
  readonly priority: number;
  /** The stages take turns in this order, so that a bug in the last one doesn't wait for every run of the others. */
  readonly turn: number;
  /** The position when sorted by stage and then by seed. */
  readonly position: number;
  isClaimed?: boolean;
  result?: SeedGradingResult;
}

export interface PassedRun {
  readonly stage: string;
  readonly seed: number;
  readonly stepCount: number;
}

export interface GradingTrialSchedulerHooks {
  runTrials(trials: readonly GradingStageSeed[]): Promise<GradingTaskResult>;
  explainFailure(failed: FailedSeedResult): Promise<GradingPropertyViolation>;
  /** Returns a message for the learner if no further run may start. */
  getStopReason(): string | undefined;
  onProgress?(progress: GradingProgress): void;
}

/**
 * Schedules the runs of one submission across its stages. Runs execute in the order most likely to find a bug
 * early, but the grade follows the order of stages and seeds, whichever thread finishes first. A failing
 * stage runs to its end so that its failures can be counted. Later stages do not count, and neither does any
 * run after one in which the program threw.
 */
export class GradingTrialScheduler {
  readonly #exercise: string;
  readonly #isComplete: boolean;
  readonly #hooks: GradingTrialSchedulerHooks;
  readonly #optionalChecks: readonly SkippedCheck[];
  readonly #entries: readonly ScheduledTrial[];
  readonly #queue: readonly ScheduledTrial[];
  readonly #finishedRuns: FinishedRun[] = [];
  /** The position of the last run that counts toward the grade. */
  #lastPosition: number;
  /** The earliest run that did not pass. */
  #firstFailure: ScheduledTrial | undefined;
  readonly #explanations = new Map<ScheduledTrial, GradingPropertyViolation | undefined>();
  /** Why grading ended early, if it did. */
  #haltReason: GradingTaskResult['submissionError'];

  constructor(
    exercise: string,
    { stages, isComplete }: RunPlan,
    hooks: GradingTrialSchedulerHooks,
    optionalChecks: readonly SkippedCheck[] = [],
  ) {
    this.#exercise = exercise;
    this.#isComplete = isComplete;
    this.#hooks = hooks;
    this.#optionalChecks = optionalChecks;
    const { length } = stages;
    this.#entries = stages
      .flatMap(({ stage, seeds }) =>
        seeds.map((seed, n) => ({
          stage,
          seed,
          turn: Math.min(n, SHARED_RUN_COUNT),
          shouldCheckDeterminism: n + 1 === seeds.length,
          priority: n < EARLY_RUN_COUNT / length ? 0 : n < EARLY_RUN_COUNT ? 1 : 2,
        })),
      )
      .map((entry, position) => ({ ...entry, position }));
    this.#queue = this.#entries.toSorted((a, b) => a.turn - b.turn);
    this.#lastPosition = this.#entries.length;
  }

  /**
   * Runs trials until none is left unclaimed. Call it concurrently, once for each thread that the submission
   * may use.
   */
  async runUntilDone(): Promise<void> {
    for (;;) {
      const firstFailure = this.#firstFailure;
      if (
        firstFailure?.result?.verdict === 'fail' &&
        !this.#explanations.has(firstFailure) &&
        this.#isSettled(firstFailure)
      ) {
        this.#explanations.set(firstFailure, undefined);
        this.#explanations.set(firstFailure, await this.#hooks.explainFailure(firstFailure.result));
      } else if (!(await this.#runNextBatch())) return;
      const gradeSoFar = this.grade;
      const current =
        gradeSoFar.stages.find(({ judged, seeds }) => judged < seeds) ??
        getElementOrThrow(gradeSoFar.stages, -1);
      const pending = this.#countedEntries.filter(({ result }) => !result);
      const remainingMs = estimateRemainingMs(this.#finishedRuns, pending);
      this.#hooks.onProgress?.({ ...current, failure: gradeSoFar.failure, gradeSoFar, remainingMs });
    }
  }

  /** The runs that count toward the grade. Which of the others have a result depends on the threads' timing. */
  get #countedEntries(): ScheduledTrial[] {
    return this.#entries.slice(0, this.#lastPosition + 1);
  }

  /** Returns whether no earlier run in the same stage can still become the first failure. */
  #isSettled({ stage, seed }: ScheduledTrial): boolean {
    return !!this.#haltReason || this.#entries.every((e) => e.result || e.stage !== stage || e.seed > seed);
  }

  async #runNextBatch(): Promise<boolean> {
    const open = this.#queue.filter(
      ({ isClaimed, position }) => !isClaimed && position <= this.#lastPosition,
    );
    if (open.length === 0 || this.#haltReason) return false;
    const stopReason = this.#hooks.getStopReason();
    if (stopReason !== undefined) {
      this.#haltReason = { detail: stopReason };
      return true;
    }
    const batch = open.slice(
      0,
      Math.min(
        getElementOrThrow([2, 5, MAX_BATCH_SIZE], getElementOrThrow(open, 0).priority),
        Math.ceil(open.length / 2),
      ),
    );
    for (const entry of batch) entry.isClaimed = true;
    const { seedResults = [], submissionError } = await this.#hooks.runTrials(batch);
    this.#haltReason ??= submissionError;
    for (const [i, entry] of batch.entries()) this.#recordResult(entry, seedResults[i]);
    return true;
  }

  #recordResult(entry: ScheduledTrial, result: SeedGradingResult | undefined): void {
    entry.result = result;
    entry.isClaimed = result !== undefined;
    if (!result) return;
    const stepCount = result.verdict === 'pass' ? result.steps : undefined;
    this.#finishedRuns.push({ stage: entry.stage, stepCount, finishedAtMs: performance.now() });
    if (result.verdict === 'pass') return;
    const last =
      result.verdict === 'error'
        ? entry
        : requireDefined(
            this.#entries.findLast((e) => e.stage === entry.stage),
            'the last trial of the stage',
          );
    this.#lastPosition = Math.min(this.#lastPosition, last.position);
    if (!this.#firstFailure || entry.position < this.#firstFailure.position) this.#firstFailure = entry;
  }

  #countByStage(): GradingStageRunCounts[] {
    const countedStages = new Set(this.#countedEntries.map(({ stage }) => stage));
    return [...countedStages].map((stage) => {
      const all = this.#entries.filter((entry) => entry.stage === stage);
      const results = all.flatMap(({ result, position }) =>
        result && position <= this.#lastPosition ? [result] : [],
      );
      const passed = results.filter(({ verdict }) => verdict === 'pass').length;
      return { stage, passed, judged: results.length, seeds: all.length };
    });
  }

  #countFailuresByCheck(): Record<string, number> {
    const counts: Record<string, number> = {};
    for (const { result } of this.#countedEntries)
      if (result?.verdict === 'fail') counts[result.property] = (counts[result.property] ?? 0) + 1;
    return counts;
  }

  /** The runs that have passed, each with the number of events that it simulated. */
  get passedRuns(): PassedRun[] {
    return this.#entries.flatMap(({ stage, seed, result }) =>
      result?.verdict === 'pass' ? [{ stage, seed, stepCount: result.steps }] : [],
    );
  }

  #findSkippedChecks(): Pick<SubmissionGrade, 'skippedChecks'> {
    const skippedChecks = this.#optionalChecks.flatMap(({ property, reason }) => {
      const enabledByRun = this.#countedEntries.flatMap(({ result }) =>
        result?.verdict === 'pass' ? (result.isCheckEnabled?.[property] ?? []) : [],
      );
      return enabledByRun.length === 0 || enabledByRun.includes(true) ? [] : [{ property, reason }];
    });
    for (const property of this.#listUntestedProperties())
      skippedChecks.push({ property, reason: UNTESTED_REASON });
    return skippedChecks.length > 0 ? { skippedChecks } : {};
  }

  /** Lists the properties that no run put to the test. That is known only once every run has passed. */
  #listUntestedProperties(): string[] {
    const runs = this.#entries.flatMap(({ result }) =>
      result?.verdict === 'pass' ? [result.wasChecked] : [],
    );
    if (runs.length < this.#entries.length) return [];
    return Object.keys(runs.at(-1) ?? {}).filter((property) => !runs.some((run) => run[property]));
  }

  /** Compares the failure with the other runs of its stage that failed the same check. */
  #narrowDiagnosis(failure: GradingPropertyViolation, stage: string): GradingPropertyViolation {
    if (!failure.diagnosis) return failure;
    const others = this.#countedEntries.flatMap(({ result }) =>
      result?.verdict === 'fail' && result.stage === stage && result.property === failure.property
        ? (result.diagnosis ?? [])
        : [],
    );
    return { ...failure, diagnosis: narrowDiagnosis(failure.diagnosis, others) };
  }

  /** The grade based on the runs completed so far. */
  get grade(): SubmissionGrade {
    const stages = this.#countByStage();
    const open = stages.find(({ passed, seeds }) => passed < seeds);
    const sum = (field: 'passed' | 'judged') => sumBy(stages, (tally) => tally[field]);
    const firstFailure = this.#firstFailure;
    const common = {
      exercise: this.#exercise,
      complete: this.#isComplete,
      stage: (firstFailure ?? open ?? getElementOrThrow(stages, -1)).stage,
      done: stages.slice(0, open && stages.indexOf(open)).map(({ stage }) => stage),
      property: null,
      seed: null,
      passed: sum('passed'),
      seeds: sum('judged'),
      stages,
      ...this.#findSkippedChecks(),
    };
    if (firstFailure?.result?.verdict === 'error') return { ...common, ...firstFailure.result };
    if (firstFailure?.result?.verdict === 'fail') {
      const { seed, property, detail, diagnosis, livelock } = firstFailure.result;
      const failure = this.#narrowDiagnosis(
        this.#explanations.get(firstFailure) ?? { seed, property, detail, diagnosis },
        firstFailure.stage,
      );
      return {
        ...common,
        verdict: 'fail',
        property,
        seed,
        detail: failure.detail,
        failure,
        failedRunsByCheck: this.#countFailuresByCheck(),
        ...(livelock && { livelock }),
      };
    }
    if (this.#haltReason) return { ...common, verdict: 'error', ...this.#haltReason };
    const detail = this.#isComplete
      ? `All ${common.passed} runs passed.`
      : `${formatCountWithNoun(common.passed, 'run')} passed, but this was a partial check and not a full grade.`;
    return { ...common, verdict: 'pass', detail };
  }
}
