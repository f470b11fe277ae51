/** The design workspace's JSON API. This file has only types, so that the browser can import it. */
import type { DesignReportText } from '../../design/verdict/report-text.ts';

export type DesignApi = {
  /** Opens a saved or reference design by any id that chat accepts, such as `chat:working`. */
  'design/open': {
    input: { id: string };
    /** `faults` describes the faults that were saved with the design. */
    output: { text: string; faults: readonly string[] };
  };
  'design/list': {
    input: Record<string, never>;
    output: {
      /** The user's own designs, most recent first. `ranAt` is in epoch milliseconds. */
      saved: readonly { id: string; title: string; ranAt: number }[];
      references: readonly { id: string; title: string }[];
    };
  };
  /** Simulates a design and saves it as the user's current one. */
  'design/run': { input: { text: string; experiment: DesignExperiment }; output: DesignRunResult };
};

export type DesignExperiment =
  | { readonly type: 'run' | 'load-test' | 'worst-fault' }
  /** The fields are those of `/design break`. `at` and `duration` are in seconds, and empty for the default. */
  | {
      readonly type: 'fault';
      readonly fault: string;
      readonly component: string;
      readonly at: string;
      readonly duration: string;
    }
  /** Uses the seed and the faults of a saved design. */
  | { readonly type: 'replay'; readonly id: string };

/** A run's results. A load test has no verdict. */
export interface DesignRunResult extends DesignReportText {
  /** The id of the saved design, which anyone can open. */
  readonly id: string;
  readonly faults: readonly string[];
  readonly diagram: DesignDiagramResult;
}

export interface DesignDiagramResult {
  /** Says which run the diagram shows. */
  readonly caption: string;
  readonly components: readonly ComponentResult[];
  readonly failingCalls: readonly Readonly<Record<'from' | 'to' | 'label', string>>[];
}

export interface ComponentResult {
  readonly name: string;
  /** The most relevant measurement, such as `45% utilization` or `12% rejected`. */
  readonly metric: string;
  /** It ranges from 0 to 1, and is absent for a client. */
  readonly utilization?: number;
  readonly role?: 'bottleneck' | 'affected';
  /** The worst loss of instances, such as `2 of 4 down`. */
  readonly down?: string;
}
