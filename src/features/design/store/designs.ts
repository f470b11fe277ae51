import type { DesignRunConfig } from '../../../design/model/run-config.ts';

/**
 * Stores run configs. A design is personal data, so it is removed when the last learner who ran it is
 * deleted.
 */
export interface DesignsRepository {
  /**
   * Saves a run config and returns its short id. Equal configs get the same id.
   *
   * @param ranAtMs When the learner ran it. Omit it for a design that is only offered, such as a suggested fix.
   */
  save(runConfig: DesignRunConfig, learnerId: number, ranAtMs?: number): Promise<string>;
  get(id: string): Promise<DesignRunConfig | undefined>;
  /** Returns the designs that the learner has run and when each last ran, most recent first. */
  listRuns(
    learnerId: number,
    limit: number,
  ): Promise<{ readonly id: string; readonly text: string; readonly at: number }[]>;
  /** Returns the design that the learner ran most recently. */
  findLatest(
    learnerId: number,
  ): Promise<{ readonly id: string; readonly recipe: DesignRunConfig } | undefined>;
}
