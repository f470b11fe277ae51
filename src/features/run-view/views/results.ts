/** Reports a run's checks and metrics in chat: briefly under the diagram, and in full on request. */

import {
  formatFailedCheck,
  formatPassedChecks,
  listFailedChecks,
  type MetricValue,
  type PropertyResult,
  type RunConfig,
  type RunSummary,
  UNTESTED_CHECK_REASON,
} from '@quorum/sim';
import { capitalize, formatCountWithNoun } from '@quorum/util';
import { heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import { simulationSummaryJob } from '../jobs.ts';
import type { RunViewContext } from '../services.ts';

const endSentence = (sentence: string) => sentence.replace(/\.?$/, '.');

const nameFailure = (verdict: PropertyResult) =>
  `${verdict.isGuaranteed ? '✗' : '△'} **${formatFailedCheck(verdict)}**`;

const formatExemption = ({ holds, exemptionReason }: PropertyResult) =>
  holds || !exemptionReason ? '' : ` ${exemptionReason}`;

/** Explains each failed check. A reason that several of them share is given only once. */
const formatFailures = (failed: readonly PropertyResult[]) =>
  failed.map((verdict) => {
    const isFirst = verdict === failed.find((other) => other.exemptionReason === verdict.exemptionReason);
    return `${nameFailure(verdict)} — ${endSentence(verdict.detail)}${isFirst ? formatExemption(verdict) : ''}`;
  });

const formatWarning = (warning: string) => `△ **Warning: ${warning}**`;

/** Names the most serious failure on one line, and counts the others. It returns undefined if nothing went wrong. */
export function formatFailuresBriefly({ verdicts, warning }: RunSummary): string | undefined {
  const [first, ...others] = listFailedChecks(verdicts);
  if (!first) return warning && formatWarning(warning);
  return `${nameFailure(first)}${others.length > 0 ? ` (and ${others.length} more)` : ''}`;
}

/** Beside a story, only a broken guarantee gets a line. A warning would repeat what the story says. */
export function formatBrokenGuarantee(summary: RunSummary): string | undefined {
  const isBroken = summary.verdicts.some(({ holds, isGuaranteed }) => isGuaranteed && !holds);
  return isBroken ? formatFailuresBriefly(summary) : undefined;
}

/** Explains each failed check, counts the ones that passed, and names the ones that the run didn't test. */
export function formatCheckResults(summary: RunSummary): string {
  const { verdicts, untestedChecks = [], warning } = summary;
  const failed = listFailedChecks(verdicts);
  const passedCount = verdicts.length - failed.length;
  const passed =
    failed.length === 0
      ? formatPassedChecks(summary)
      : `${formatCountWithNoun(passedCount, 'other check')} passed`;
  return [
    ...formatFailures(failed),
    ...(warning !== undefined && failed.length === 0 ? [formatWarning(warning)] : []),
    ...(passedCount > 0 ? [`✓ ${passed}`] : []),
    ...(untestedChecks.length > 0 ? [`○ Not tested in this run: ${untestedChecks.join(', ')}`] : []),
  ].join('\n');
}

/** Explains the checks that the mutant fails, and says which of them the correct protocol passes. */
export function formatMutantCheckResults(original: RunSummary, mutant: RunSummary): string {
  const failed = listFailedChecks(mutant.verdicts);
  const passed = failed.filter(({ property }) =>
    original.verdicts.some((v) => v.property === property && v.holds),
  );
  if (passed.length === 0) return formatCheckResults(mutant);
  const checks =
    passed.length < failed.length
      ? `these checks: ${passed.map(({ property }) => property).join(', ')}`
      : passed.length === 1
        ? 'this check'
        : 'these checks';
  return [...formatFailures(failed), `✓ The correct version passes ${checks}.`].join('\n');
}

/** Lists every check of a run with its result and its definition. */
export async function buildRunChecksReply(runConfig: RunConfig, context: RunViewContext): Promise<Reply> {
  const summary = await context.workers.run(simulationSummaryJob, { runConfig });
  const { title, verdicts, untestedChecks = [] } = summary;
  const { properties } = context.scenarios.get(runConfig.scenario);
  const formatLine = (sign: string, property: string, result: string) =>
    `${sign} **${capitalize(property)}** (${result}): ${endSentence(properties[property]?.description ?? property)}`;
  const formatCheck = (verdict: PropertyResult) => {
    const { property, holds, isGuaranteed } = verdict;
    const [sign, result] = holds
      ? ['✓', 'passed']
      : isGuaranteed
        ? ['✗', 'failed']
        : ['△', 'failed, but not guaranteed here'];
    return `${formatLine(sign, property, result)}${formatExemption(verdict)}`;
  };
  return privateReply(
    heading(`${title}: checks for this run`),
    ...verdicts.map((v) => text(formatCheck(v))),
    ...untestedChecks.map((property) =>
      text(`${formatLine('○', property, 'not tested')} ${UNTESTED_CHECK_REASON}`),
    ),
  );
}

const MAX_SHOWN_METRICS = 6;
const getDisplayableMetrics = ({ metrics }: RunSummary) =>
  metrics.filter((f) => f.title !== undefined && Number.isFinite(f.value));

/** Lists a run's main metrics on one line, which is empty if it has none. */
export const formatMetrics = (summary: RunSummary): string =>
  getDisplayableMetrics(summary)
    .slice(0, MAX_SHOWN_METRICS)
    .map((metric) => `${formatMetricTitle(metric)}: ${formatMetricValue(metric)}`)
    .join(' · ');

/** Lists the metrics that differ between the two runs. */
export const formatMetricDifferences = (above: RunSummary, below: RunSummary): string =>
  getDisplayableMetrics(above)
    .flatMap((f) => {
      const other = getDisplayableMetrics(below).find((o) => o.name === f.name);
      return other && formatMetricValue(other) !== formatMetricValue(f)
        ? [`${formatMetricTitle(f)}: ${formatMetricValue(f)} vs. ${formatMetricValue(other)}`]
        : [];
    })
    .slice(0, MAX_SHOWN_METRICS)
    .join(' · ');

const formatMetricTitle = ({ title = '' }: MetricValue): string => capitalize(title);

/**
 * Shows fractions as percentages and long times in seconds, and omits a unit that the title already names.
 */
function formatMetricValue({ value, unit, title = '' }: MetricValue): string {
  const shouldUseSeconds = unit === 'ms' && Math.abs(value) >= 10_000;
  const [scaled, displayUnit] = shouldUseSeconds
    ? [value / 1000, 's']
    : unit === 'share'
      ? [value * 100, '%']
      : [value, unit];
  const rounded = Math.abs(scaled) >= 100 ? Math.round(scaled) : Number(scaled.toPrecision(3));
  const formatted = rounded.toLocaleString('en-US', { maximumFractionDigits: 20 });
  const unitSuffix =
    title.split(' ').includes(displayUnit) || (displayUnit === 'operations' && /reads|writes/.test(title))
      ? ''
      : displayUnit;
  const inflectedUnit =
    rounded === 1 && unitSuffix.length > 2 ? unitSuffix.replace(/s(?=[ /]|$)/, '') : unitSuffix;
  return `**${formatted}${inflectedUnit === '' || inflectedUnit === '%' ? '' : ' '}${inflectedUnit}**`;
}
