/** Builds the chat message for two runs. A story's contrast, Compare and `against=` all use it. */

import {
  type ComparedRunConfigs,
  describeBug,
  findContrast,
  formatSettingValue,
  formatTitledHeadline,
  listEffectiveSettings,
  listSettingChanges,
  type RunConfig,
  type RunSummary,
  type Scenario,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { joinWithAnd } from '@quorum/util';
import { isEqual, uniq } from 'es-toolkit';
import { buttons, footnote, heading, privateReply, type Reply } from '../../../chat/index.ts';
import { simulateActions } from '../actions.ts';
import { type ComparisonOverview, runTimelineImageJob, simulationSummaryJob } from '../jobs.ts';
import type { RunViewContext } from '../services.ts';
import {
  formatBrokenGuarantee,
  formatCheckResults,
  formatFailuresBriefly,
  formatMetricDifferences,
  formatMutantCheckResults,
} from './results.ts';
import {
  buildOpenRunButton,
  buildParagraphs,
  buildRunImageBlock,
  formatChanges,
  formatReproduceCommand,
  formatTruncationNote,
} from './run.ts';

/** When more settings than this differ, their values would fill a phone's screen, so only their names are listed. */
const MAX_SETTINGS_WITH_VALUES = 4;

/** A comparison's text in full, and as a channel sees it. */
interface ComparisonText {
  readonly title: string;
  readonly full: readonly (string | undefined)[];
  readonly brief: readonly (string | undefined)[];
}

/** Shows two runs, one above the other, in the layout for a phone. */
export function buildComparisonReply(
  [runId, againstId]: readonly [string, string],
  compared: ComparedRunConfigs,
  { picture, above, below }: ComparisonOverview,
  context: RunViewContext,
): Reply {
  const { runConfig, against } = compared;
  const { title, full, brief } = describeComparison(compared, above, below, context);
  const opening = [heading(title), buildRunImageBlock(runConfig, picture, above, below)];
  const controls = buttons(
    buildOpenRunButton(runId, 'Open top run'),
    buildOpenRunButton(againstId, 'Open bottom run'),
    { action: simulateActions.figure.id({ runId, againstId }), label: 'Full figure' },
  );
  return {
    blocks: [
      ...opening,
      ...buildParagraphs(...full),
      footnote(formatReproduceCommand(above, runConfig, context, against)),
      controls,
    ],
    summary: [...opening, ...buildParagraphs(...brief), controls],
  };
}

/** A story's contrast gets its trade-off, a mutant gets the check that it breaks, and any other pair gets its metrics. */
function describeComparison(
  { runConfig, against, explanation }: ComparedRunConfigs,
  above: RunSummary,
  below: RunSummary,
  { scenarios }: RunViewContext,
): ComparisonText {
  const scenario = scenarios.get(runConfig.scenario);
  const formatOutcomes = (formatChecks?: (summary: RunSummary) => string | undefined) =>
    Object.entries({ Top: above, Bottom: below }).map(([position, summary]) =>
      [`**${position}:** ${summary.headline}`, formatChecks?.(summary), formatTruncationNote(summary)]
        .filter(Boolean)
        .join('\n'),
    );
  const outcomes = formatOutcomes(formatFailuresBriefly);
  const bugs = uniq([runConfig, against].flatMap((config) => describeBug(scenario, config) ?? []));
  if (explanation !== undefined) {
    const bug = `The bottom run has a bug. ${describeBug(scenario, against)}`;
    return {
      title: `${above.title} with a bug`,
      full: [...formatOutcomes(), `${bug}\n${formatMutantCheckResults(above, below)}`, explanation],
      brief: [...outcomes, bug],
    };
  }
  const contrast = findContrast(scenario, runConfig, against);
  if (contrast) {
    const brief = [...formatOutcomes(formatBrokenGuarantee), ...bugs, `**Trade-off:** ${contrast.tradeOff}`];
    return { title: formatTitledHeadline({ ...above, headline: contrast.label }), full: brief, brief };
  }
  const changes =
    against.preset === runConfig.preset
      ? formatChanges(scenario, against, runConfig)
      : formatPresetDifferences(scenario, runConfig, against);
  const differences = [changes, ...bugs.filter((bug) => !changes?.includes(bug))];
  return {
    title: formatComparisonTitle(above),
    full: [...formatOutcomes(formatCheckResults), ...differences, formatMetricDifferences(above, below)],
    brief: [...outcomes, ...differences],
  };
}

/** A preset may change more than its title says, and a reader would credit the title with every difference. */
function formatPresetDifferences(scenario: Scenario, top: RunConfig, bottom: RunConfig): string {
  const topSettings = listEffectiveSettings(scenario, top);
  const bottomSettings = listEffectiveSettings(scenario, bottom);
  const differences = listSettingChanges(scenario, top, bottom)
    // Two presets may simulate different systems, and a setting of only one of them can't be compared.
    .filter(({ name }) => name === 'variant' || (name in topSettings && name in bottomSettings))
    .map(({ name, from, to }, _, all) =>
      all.length > MAX_SETTINGS_WITH_VALUES
        ? `\`${name}\``
        : `\`${name}\` (${formatSettingValue(scenario, name, from)} vs. ${formatSettingValue(scenario, name, to)})`,
    );
  const listFaults = (config: RunConfig) => validateAndResolveRunConfig(scenario, config).faults;
  if (!isEqual(listFaults(top), listFaults(bottom))) differences.push('their faults');
  return differences.length > 0
    ? `The runs differ in ${joinWithAnd(differences)}.`
    : 'The runs have the same settings and faults.';
}

const formatComparisonTitle = ({ title }: RunSummary): string =>
  formatTitledHeadline({ title, headline: 'Two runs compared' });

/** Privately shows two runs in full on one time axis, with their first difference marked. */
export async function buildFullComparisonReply(
  runConfig: RunConfig,
  against: RunConfig,
  { workers }: RunViewContext,
): Promise<Reply> {
  const { picture, summary: above } = await workers.run(runTimelineImageJob, { runConfig, against });
  const below = await workers.run(simulationSummaryJob, { runConfig: against });
  return privateReply(
    heading(formatComparisonTitle(above)),
    buildRunImageBlock(runConfig, picture, above, below),
  );
}
