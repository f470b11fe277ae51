import {
  type DesignReport,
  type DesignRunLimits,
  type EvaluatedDesignRun,
  simulateAndEvaluateDesign,
} from '../analysis/evaluate.ts';
import { computeSuccessRate, type DesignOutcome, getOnsetMs } from '../analysis/summary.ts';
import type { DesignRunConfig } from '../model/run-config.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { buildDesignAltText } from './alt-text.ts';
import { buildDesignRunView, type DesignDiagramFindings, type DesignRunView } from './view.ts';

/** The report on a run, with the contents of its diagram. */
export interface DesignRunFigure {
  readonly view: DesignRunView;
  readonly report: DesignReport;
  /** The diagram's alt text. */
  readonly alt: string;
}

/**
 * Runs a design and decides what its diagram shows.
 *
 * @throws InvalidInputError if the design cannot run.
 * @throws BudgetExhaustedError if `limits.shouldAbort` returns true.
 */
export function simulateAndBuildDesignView(
  runConfig: DesignRunConfig,
  limits?: DesignRunLimits,
): DesignRunFigure {
  const run = simulateAndEvaluateDesign(runConfig, limits);
  const view = buildDesignRunView(run.design, run.trial.runs[0], toAnnotations(run));
  return { view, report: run.report, alt: buildDesignAltText(view).join('\n') };
}

/** A design without an availability SLO can meet its SLOs while failing many requests, which is not a success. */
function chooseBadgeTone({ status }: DesignOutcome, run: DesignRunMetrics): 'good' | 'warning' | 'bad' {
  if (status === 'missed') return 'bad';
  return status === 'undetermined' || computeSuccessRate(run) < 0.99 ? 'warning' : 'good';
}

const toAnnotations = ({ summary, report, trial }: EvaluatedDesignRun): DesignDiagramFindings => ({
  headline: summary.headline,
  subtitle: `${report.title} · ${report.load}`,
  ...(summary.outcome && {
    badge: { tone: chooseBadgeTone(summary.outcome, trial.runs[0]), text: summary.outcome.description },
  }),
  ...(summary.analysis && !summary.isBacklogAbsorbed
    ? {
        bottleneck: summary.analysis.bottleneck.name,
        onsetMs: getOnsetMs(summary.analysis.bottleneck, trial.runs[0]),
        affectedComponents: summary.analysis.affected.map((one) => one.name),
      }
    : { affectedComponents: [] }),
  faults: trial.faults,
});
