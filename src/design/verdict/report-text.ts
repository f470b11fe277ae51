/** Puts a run's report into words. Chat, the web app and the command line only lay this text out. */

import { formatCostLine, type MonthlyCostEstimate } from '@quorum/sim/aws/cost';
import {
  formatCountWithNoun,
  formatDesignDuration,
  formatDollars,
  formatFractionAsPercent,
  formatRequestRate,
} from '@quorum/util';
import { maxBy, uniqBy } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import type { DesignReport } from './evaluate.ts';
import type { DesignFix } from './fixes.ts';
import type { DesignTargetReport } from './targets.ts';

/** A report, formatted for display. Sentences may contain inline code in backticks. */
export interface DesignReportText {
  readonly headline: string;
  /** It is absent for a design without SLOs. */
  readonly verdict?: Omit<TargetText, 'detail'>;
  /** The load, duration and seeds. */
  readonly load: string;
  readonly targets: readonly TargetText[];
  readonly clients: readonly Readonly<Record<'name' | 'throughput' | 'p50' | 'p99' | 'errorRate', string>>[];
  readonly cost: CostText;
  /** Introduces the fixes, or explains why there are none. It is absent if there was no search for fixes. */
  readonly fixSummary?: string;
  readonly fixes: readonly FixText[];
  readonly warnings: readonly string[];
}

interface TargetText {
  readonly label: string;
  readonly status: DesignTargetReport['verdict'];
  readonly detail: string;
}

interface CostText {
  /** The amount per month, such as `$1,200`. */
  readonly total: string;
  /** Text such as `$357 for shop (EC2 m7g.large)`. It is absent if nothing is billed. */
  readonly largestItem?: string;
  readonly lines: readonly string[];
  /** What the estimate leaves out. */
  readonly note: string;
  readonly sources: readonly Readonly<Record<'source' | 'url' | 'accessedOn', string>>[];
}

/** `text` is the whole design with the fix applied. */
type FixText = Readonly<Record<'change' | 'cost' | 'tradeOff' | 'text', string>>;

const NOT_MEASURED = 'n/a';

export function describeDesignReport(report: DesignReport): DesignReportText {
  const { verdict } = report;
  return {
    headline: `${report.headline}.`,
    ...(verdict && { verdict: { status: verdict.status, label: verdict.description } }),
    load: report.load,
    targets: report.targets.map(describeTarget),
    clients: report.clients.map(({ name, throughputPerSecond, latencyMs, errorRate }) => ({
      name,
      throughput: formatRequestRate(throughputPerSecond),
      p50: latencyMs ? formatDesignDuration(latencyMs.p50) : NOT_MEASURED,
      p99: latencyMs ? formatDesignDuration(latencyMs.p99) : NOT_MEASURED,
      errorRate: errorRate === null ? NOT_MEASURED : formatFractionAsPercent(errorRate),
    })),
    cost: describeCost(report.cost),
    ...(report.testedChangeCount > 0 && { fixSummary: describeFixSearch(report) }),
    fixes: report.fixes.map(describeFix),
    warnings: report.warnings,
  };
}

const describeTarget = ({ description, verdict, observed, reason }: DesignTargetReport): TargetText => ({
  label: description,
  status: verdict,
  detail: reason === undefined ? observed : `${observed}. Undetermined because ${reason}.`,
});

function describeCost({ dollars, lines, note }: MonthlyCostEstimate): CostText {
  // Each tier of a price has its own line, so the tiers are added up.
  const items = [...Map.groupBy(lines, (line) => `${line.component} (${line.description})`)].map(
    ([name, tiers]) => ({ name, dollars: sumBy(tiers, (tier) => tier.dollars) }),
  );
  const largest = maxBy(items, (item) => item.dollars);
  const sources = lines.map(({ source, url, accessedOn }) => ({ source, url, accessedOn }));
  return {
    total: formatDollars(dollars),
    ...(largest && { largestItem: `${formatDollars(largest.dollars)} for ${largest.name}` }),
    lines: lines.map(formatCostLine),
    note,
    sources: uniqBy(sources, (source) => JSON.stringify(source)),
  };
}

function describeFixSearch({
  targets,
  fixes,
  testedChangeCount,
  isFixSearchIncomplete,
}: DesignReport): string {
  const tested = `I tested ${formatCountWithNoun(testedChangeCount, 'change')}`;
  if (fixes.length === 0)
    return isFixSearchIncomplete
      ? 'I ran out of time before finding a change that meets all SLOs. Edit the design to try your own.'
      : `${tested}, but could not meet all SLOs. Look for work that could be done asynchronously and for repeated reads that could be cached.`;
  // A fix cannot settle an SLO that is undetermined for another reason.
  const isAnyUndetermined = targets.some(({ verdict }) => verdict === 'undetermined');
  const subject = fixes.length === 1 ? 'This change' : 'Each of these changes';
  return `${tested}. ${subject} meets all SLOs${isAnyUndetermined ? ' that can be evaluated' : ''}:`;
}

export function describeFix({ description, extraDollars, tradeOff, text }: DesignFix): FixText {
  const difference = `${extraDollars > 0 ? '+' : '−'}${formatDollars(Math.round(Math.abs(extraDollars)))}`;
  const cost = Math.abs(extraDollars) < 1 ? 'same cost' : `${difference} per month`;
  return { change: description, cost, tradeOff, text };
}

const STATUS_SYMBOLS = { met: '✓', missed: '✗', undetermined: '?' } as const;

/** Returns text such as `✗ Availability SLO (99%): 79% of requests succeeded`. */
export const formatTargetLine = ({ status, label, detail }: TargetText): string =>
  `${STATUS_SYMBOLS[status]} ${label}: ${detail}`;

/** Formats one result for a caller that shows nothing else of the report. */
export const formatTargetResult = (result: DesignTargetReport): string =>
  formatTargetLine(describeTarget(result));

/** Returns text such as `orders: 0 → 2 replicas (+$232 per month). Trade-off: replica reads lag behind writes.` */
export const formatFixLine = ({ change, cost, tradeOff }: FixText): string =>
  `${change} (${cost}). Trade-off: ${tradeOff}.`;
