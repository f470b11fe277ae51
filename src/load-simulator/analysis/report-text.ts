/** Puts a run's report into words. */
import { formatTitledHeadline } from '@quorum/sim';
import { formatCostLine } from '@quorum/sim/aws/cost';
import { formatDollars } from '@quorum/util';
import { uniq } from 'es-toolkit/array';
import { type DesignReport, formatDesignIssue } from './evaluate.ts';
import type { DesignTargetReport } from './targets.ts';

const STATUS_SYMBOLS = { met: '✓', missed: '✗', undetermined: '?' } as const;

/** Returns text such as `✗ Availability SLO (99%): 79% of requests succeeded`. */
export const formatTargetResult = ({ description, verdict, observed, reason }: DesignTargetReport): string =>
  `${STATUS_SYMBOLS[verdict]} ${description}: ${observed}${reason === undefined ? '' : `. Undetermined because ${reason}.`}`;

/** Formats the whole report as the plain text that `quorum design run` prints. */
export function formatDesignReport(report: DesignReport): string {
  const { load, targets, cost, warnings, problems, diagnostics, defaultedSettings } = report;
  return [
    formatTitledHeadline(report),
    load,
    '',
    ...targets.map(formatTargetResult),
    ...cost.lines.map((line) => `  ${formatCostLine(line)}`),
    `  ${formatDollars(cost.dollars)} per month. ${cost.note}`,
    ...uniq(cost.lines.map(({ source, accessedOn }) => `  Source: ${source}, ${accessedOn}`)),
    ...warnings,
    ...[...problems, ...diagnostics].map(formatDesignIssue),
    ...defaultedSettings.map((line) => `Defaults for ${line}`),
  ].join('\n');
}
