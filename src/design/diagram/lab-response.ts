import type { NonEmptyArray } from '@quorum/util';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { describeDesignChanges } from '../text/model-changes.ts';
import {
  type DesignLabRequest,
  type DesignReport,
  type DesignRunOptions,
  type EvaluatedDesignRun,
  parseRunnableDesign,
  runDesignLoadTest,
  runDesignWithWorstFault,
  simulateAndEvaluateDesign,
} from '../verdict/evaluate.ts';
import { computeSuccessRate, type DesignVerdict, getOnsetMs } from '../verdict/summary.ts';
import { chooseSimulationSeconds, runMultiSeedDesignTrial } from '../verdict/trial.ts';
import { buildDesignAltText, buildDesignComparisonAltText } from './alt-text.ts';
import {
  buildDesignComparisonView,
  type DesignComparisonSide,
  type DesignComparisonView,
} from './comparison.ts';
import { buildDesignRunView, type DesignDiagramFindings, type DesignRunView } from './view.ts';

/** The lab's response, with one report per requested design and the contents of the diagram. */
export interface DesignLabResponse {
  readonly view: DesignRunView | DesignComparisonView;
  readonly reports: NonEmptyArray<DesignReport>;
  /** The diagram's alt text. */
  readonly alt: string;
}

export function simulateAndBuildDesignView(
  request: DesignLabRequest,
  limits: Pick<DesignRunOptions, 'shouldAbort' | 'shouldStopSearch'> = {},
): DesignLabResponse {
  if (request.kind === 'compare') {
    const configs = [request.runConfig, request.otherRunConfig];
    // Both runs must last equally long, or they would not see the same arrivals.
    const durations = configs.map(
      (one) =>
        one.seconds ??
        chooseSimulationSeconds(
          parseRunnableDesign(one.text).design,
          configs.flatMap(({ faults }) => faults),
        ),
    );
    const seconds = Math.min(...durations);
    return buildComparisonResponse(
      simulateAndEvaluateDesign({ ...request.runConfig, seconds }, limits),
      simulateAndEvaluateDesign({ ...request.otherRunConfig, seconds }, limits),
    );
  }
  const run =
    request.kind === 'load-test'
      ? runDesignLoadTest(request.runConfig, limits)
      : request.kind === 'worst-fault'
        ? runDesignWithWorstFault(request.runConfig, limits.shouldAbort)
        : simulateAndEvaluateDesign(request.runConfig, {
            shouldFindFixes: request.shouldFindFixes,
            ...limits,
          });
  const view =
    (request.kind === 'run' && buildFailedLossView(run, limits)) ||
    buildDesignRunView(run.design, run.trial.runs[0], toAnnotations(run));
  return { view, reports: [run.report], alt: buildDesignAltText(view).join('\n') };
}

/**
 * If the headline is about a loss that the design did not withstand, the normal run shows nothing wrong, so this
 * draws a run with that loss instead.
 */
function buildFailedLossView(
  run: EvaluatedDesignRun,
  { shouldAbort }: Pick<DesignRunOptions, 'shouldAbort'>,
): DesignRunView | undefined {
  const { design, trial, summary, report } = run;
  const loss = trial.targetResults.find(({ verdict }) => verdict === 'missed')?.failedLoss;
  if (loss === undefined || summary.analysis || trial.faults.length > 0) return undefined;
  const [{ seed }] = trial.runs;
  // The warm-up ends well before the loss, so that the charts show the moment at which it happens.
  const warmUpSeconds = loss.atMs / 1000 / 5;
  const [lossRun] = runMultiSeedDesignTrial(design, {
    seed,
    seedCount: 1,
    warmUpSeconds,
    faults: [loss],
    shouldAbort,
  }).runs;
  return buildDesignRunView(design, lossRun, {
    ...toAnnotations(run),
    subtitle: `${report.title} · the run with that loss, seed ${seed}`,
    faults: [loss],
  });
}

function buildComparisonResponse(
  upperRun: EvaluatedDesignRun,
  lowerRun: EvaluatedDesignRun,
): DesignLabResponse {
  const hasSameTitle = upperRun.design.title === lowerRun.design.title;
  const changed = describeDesignChanges(upperRun.design, lowerRun.design);
  const [upperCaption, lowerCaption] = hasSameTitle
    ? ['Before', changed === '' ? 'After' : `After: ${changed}`]
    : [upperRun.design.title, lowerRun.design.title];
  const view = buildDesignComparisonView(
    toComparisonSide(upperRun, upperCaption),
    toComparisonSide(lowerRun, lowerCaption),
    {
      headline: describeDifference(upperRun, lowerRun),
      subtitle:
        upperRun.report.load === lowerRun.report.load
          ? upperRun.report.load
          : `First: ${upperRun.report.load} · Second: ${lowerRun.report.load}`,
    },
  );
  return {
    view,
    reports: [upperRun.report, lowerRun.report],
    alt: buildDesignComparisonAltText(view).join('\n'),
  };
}

function describeDifference(
  { report: upperRun }: EvaluatedDesignRun,
  { report: lowerRun }: EvaluatedDesignRun,
): string {
  const isBetter = (a: typeof upperRun, b: typeof upperRun) =>
    a.verdict?.status === 'met' && b.verdict?.status === 'missed';
  if (upperRun.verdict?.status === 'undetermined') return describeSide('first', upperRun.headline);
  if (lowerRun.verdict?.status === 'undetermined') return describeSide('second', lowerRun.headline);
  if (isBetter(upperRun, lowerRun))
    return `Only the first design meets its SLOs. ${describeSide('second', lowerRun.headline)}`;
  if (isBetter(lowerRun, upperRun))
    return `Only the second design meets its SLOs. ${describeSide('first', upperRun.headline)}`;
  return upperRun.headline === lowerRun.headline
    ? `Both designs perform the same. ${upperRun.headline}`
    : describeSide('first', upperRun.headline);
}

/** Rewords a run's headline so that it says which of the two designs it describes. */
const describeSide = (side: 'first' | 'second', headline: string): string =>
  headline.startsWith('Bottleneck: ')
    ? headline.replace('Bottleneck: ', `In the ${side} design, the bottleneck is `)
    : `In the ${side} design: ${headline.charAt(0).toLowerCase()}${headline.slice(1)}`;

const toComparisonSide = (run: EvaluatedDesignRun, caption: string): DesignComparisonSide => ({
  caption,
  design: run.design,
  metrics: run.trial.runs[0],
  annotations: toAnnotations(run),
});

/** A design without an availability SLO can meet its SLOs while failing many requests, which is not a success. */
function chooseBadgeTone({ status }: DesignVerdict, run: DesignRunMetrics): 'good' | 'warning' | 'bad' {
  if (status === 'missed') return 'bad';
  return status === 'undetermined' || computeSuccessRate(run) < 0.99 ? 'warning' : 'good';
}

const toAnnotations = ({ summary, report, trial }: EvaluatedDesignRun): DesignDiagramFindings => ({
  headline: summary.headline,
  subtitle: `${report.title} · ${report.load}`,
  ...(summary.verdict && {
    badge: { tone: chooseBadgeTone(summary.verdict, trial.runs[0]), text: summary.verdict.description },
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
