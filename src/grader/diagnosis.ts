/**
 * The stage whose runs expose a bug is not always the stage whose rule is broken. For example, a snapshot bug can
 * appear as soon as a follower falls behind in a replication run.
 */
import type { PropertyResult, TraceEvent } from '@quorum/sim';

export interface FailureDiagnosis {
  /** The stages whose rules may be broken, most likely first. There is at least one. */
  readonly stages: readonly string[];
  /** Complete sentences that say what in the run points to them, or an empty string. */
  readonly evidence: string;
}

/** Works out which stage is at fault for a violation. */
export interface FailureDiagnoser {
  /** The kinds of events that `diagnose` receives. They are kept even if the run is not recorded. */
  readonly eventKinds: readonly TraceEvent['kind'][];
  /** `stage` is the stage that the run belongs to. */
  diagnose(violation: PropertyResult, events: readonly TraceEvent[], stage: string): FailureDiagnosis;
}

/**
 * Keeps only the stages that can also explain the other runs that failed the same check. If none can, there is
 * probably more than one bug, and the diagnosis is left as it is.
 */
export function narrowDiagnosis(
  diagnosis: FailureDiagnosis,
  others: readonly FailureDiagnosis[],
): FailureDiagnosis {
  const stages = diagnosis.stages.filter((stage) => others.every((other) => other.stages.includes(stage)));
  return stages.length > 0 ? { ...diagnosis, stages } : diagnosis;
}

/** Formats a diagnosis, such as `Stage at fault: replication. n2 was a follower when …`. */
export function formatDiagnosis(
  { stages, evidence }: FailureDiagnosis,
  formatStage = (stage: string) => stage,
): string {
  const [first, ...others] = stages.map((stage) => formatStage(stage));
  const verdict =
    others.length === 0
      ? `Stage at fault: ${first}.`
      : `Stage most likely at fault: ${first} (also possible: ${others.join(', ')}).`;
  return `${verdict} ${evidence}`.trimEnd();
}
