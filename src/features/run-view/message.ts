/**
 * Builds the chat message for a simulation run. Any command can use it, and `/simulate` handles its buttons.
 */

import type { ComparedRunConfigs, RunConfig } from '@quorum/sim';
import {
  formatPropertyResult,
  formatSimulateCommandArgs,
  formatTitledHeadline,
  formatVirtualTime,
  type MetricValue,
  parseRunSettingPairs,
  type RunSummary,
} from '@quorum/sim';
import { capitalize } from '@quorum/util';
import { crossFeatureActions } from '../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../chat/platforms.ts';
import {
  findMatchingRecordings,
  formatRecordingButtonLabel,
  listRecordingSummaries,
} from '../../content/recordings/index.ts';
import type { ImageWithAltText, RenderedImage } from '../../infra/render/index.ts';
import type { KeyMoment } from '../../infra/render/overview/key-moments.ts';
import { JobTimeoutError } from '../../infra/workers/errors.ts';
import { simulateActions } from './actions.ts';
import { formatCheckResults, formatMutantCheckResults } from './checks.ts';
import { runOverviewJob, runTimelineImageJob, simulationSummaryJob, timelineAnimationJob } from './jobs.ts';
import type { RunViewContext } from './services.ts';

const KEY_MOMENT_LABEL = 'Key moment ⏭';

interface RunViewOptions {
  /** The index of the event to show. */
  readonly step?: number;
}

/** Simulates a run and shows either its overview or one step. */
export const simulateAndShowRun = (
  runConfig: RunConfig,
  context: RunViewContext,
  view: RunViewOptions = {},
): Promise<Reply> =>
  buildRunReply(runConfig, context, view).catch((error) => offerShorterRun(error, runConfig, context));

export const showAnimatedRun = (runConfig: RunConfig, context: RunViewContext): Promise<Reply> =>
  buildAnimationReply(runConfig, context).catch((error) => offerShorterRun(error, runConfig, context));

/** If a run timed out, offers a shorter one that fits the time budget. */
async function offerShorterRun(
  error: unknown,
  runConfig: RunConfig,
  context: RunViewContext,
): Promise<Reply> {
  if (!(error instanceof JobTimeoutError) || error.suggestedSetting === undefined) throw error;
  const shorterConfig = {
    ...runConfig,
    settings: { ...runConfig.settings, ...parseRunSettingPairs([error.suggestedSetting]) },
  };
  const id = await context.store.runs.save(shorterConfig, context.now());
  return privateReply(
    text(error.message),
    buttons(buildOpenRunButton(id, `Run with ${error.suggestedSetting}`)),
  );
}

async function buildRunReply(
  runConfig: RunConfig,
  context: RunViewContext,
  view: RunViewOptions,
): Promise<Reply> {
  const { picture, summary, keyMoments } = await context.workers.run(runOverviewJob, { runConfig, ...view });
  // The config is saved only after it has run, so an invalid one never gets an id.
  const runId = await context.store.runs.save(runConfig, context.now());
  const story = [
    ...keyMoments.map((moment) => `${formatVirtualTime(moment.atUs)}  ${moment.text}`),
    ...summary.verdicts.map(formatPropertyResult),
  ];
  const opening = [
    heading(formatTitledHeadline(summary)),
    buildRunImageBlock(runConfig, picture, { ...summary, story }),
  ];
  if (summary.step) return reply(...opening, ...buildStepBlocks(runId, summary, summary.step, keyMoments));

  const firstStep = keyMoments[0]?.index;
  const controls: Button[] = [{ action: simulateActions.figure.id({ runId }), label: 'Full figure' }];
  if (firstStep !== undefined)
    controls.unshift({
      action: simulateActions.explore.id({ runId, step: firstStep }),
      label: KEY_MOMENT_LABEL,
      style: 'primary',
    });
  if (PLATFORM_TRAITS[context.channelRef.platform].isReadByModel)
    return reply(...opening, ...buildDetailBlocks(runId, summary, runConfig, context), buttons(...controls));
  return reply(
    ...opening,
    ...buildResultBlocks(summary, { isBrief: true }),
    buttons(...controls, { action: simulateActions.details.id({ runId }), label: 'Details' }),
  );
}

function buildStepBlocks(
  runId: string,
  summary: RunSummary,
  step: NonNullable<RunSummary['step']>,
  keyMoments: readonly KeyMoment[],
): MessageBlock[] {
  const keyEventIndexes = keyMoments.map(({ index }) => index);
  const position = keyEventIndexes.indexOf(step.index);
  const moment = keyMoments[position];
  return [
    text(`**${formatVirtualTime(step.at)}** ${(moment ?? step).text}.`),
    ...(moment ? [footnote(`Key moment ${position + 1} of ${keyMoments.length}`)] : []),
    buttons(
      ...buildRunStepButtons({ ...summary, keyEventIndexes }, (target) =>
        simulateActions.step.id({ runId, ...target }),
      ),
      { action: simulateActions.fault.id({ runId, step: step.index }), label: 'Break something here' },
      { action: simulateActions.details.id({ runId }), label: 'Details' },
    ),
  ];
}

const buildResultBlocks = (summary: RunSummary, options?: { isBrief: boolean }): MessageBlock[] =>
  [
    formatCheckResults(summary, options),
    summary.truncationReason && `Note: ${summary.truncationReason}.`,
  ].flatMap((paragraph) => (paragraph ? text(paragraph) : []));

/** Privately shows every panel of a run's diagram. */
export async function showFullFigure(runConfig: RunConfig, context: RunViewContext): Promise<Reply> {
  const { picture, summary } = await context.workers.run(runTimelineImageJob, { runConfig });
  return privateReply(
    heading(formatTitledHeadline(summary)),
    buildRunImageBlock(runConfig, picture, summary),
  );
}

/** Privately shows a run's checks, metrics and rarer actions. It has no image, so Slack can show it in the channel. */
export async function showRunDetails(
  runId: string,
  runConfig: RunConfig,
  context: RunViewContext,
): Promise<Reply> {
  const summary = await context.workers.run(simulationSummaryJob, { runConfig });
  return privateReply(
    heading(formatTitledHeadline(summary)),
    ...buildDetailBlocks(runId, summary, runConfig, context),
  );
}

function buildDetailBlocks(
  id: string,
  summary: RunSummary,
  runConfig: RunConfig,
  context: RunViewContext,
): MessageBlock[] {
  const metrics = getDisplayableMetrics(summary)
    .slice(0, MAX_SHOWN_METRICS)
    .map((metric) => `${capitalize(getMetricTitle(metric))}: ${formatMetricValue(metric)}`);
  return [
    ...buildResultBlocks(summary),
    ...(metrics.length > 0 ? [text(metrics.join(' · '))] : []),
    footnote(
      `${formatReproduceCommand(summary, runConfig, context)} · Anyone can reopen this run with \`/simulate ${id}\``,
    ),
    ...buildRunControls(id, summary, runConfig, buildRecordingButtons(runConfig, context)),
  ];
}

/**
 * Shows two runs, one above the other. For a mutant, it explains which property breaks and under which
 * conditions.
 */
export async function showRunComparison(
  { runConfig, against, explanation }: ComparedRunConfigs,
  context: RunViewContext,
): Promise<Reply> {
  const { picture, summary: above } = await context.workers.run(runTimelineImageJob, {
    runConfig,
    against,
  });
  const below = await context.workers.run(simulationSummaryJob, { runConfig: against });
  const ids = [runConfig, against].map((run) => context.store.runs.save(run, context.now()));
  const [upper = '', lower = ''] = await Promise.all(ids);
  const { mutants } = context.scenarios.get(runConfig.scenario);
  const mutant = explanation === undefined ? undefined : mutants[against.mutant ?? ''];
  const paragraphs = mutant
    ? [
        `The bottom run uses the buggy variant \`${against.mutant}\`. ${capitalize(mutant.description).replace(/\.$/, '')}.\n${formatMutantCheckResults(above, below)}`,
        explanation,
      ]
    : [
        `**Top run**\n${above.headline}\n${formatCheckResults(above)}`,
        `**Bottom run**\n${below.headline}\n${formatCheckResults(below)}`,
        formatMetricDifferences(above, below),
      ];
  const truncationNotes = [
    above.truncationReason && `Note on the top run: ${above.truncationReason}.`,
    below.truncationReason && `Note on the bottom run: ${below.truncationReason}.`,
  ];
  const opening = [
    heading(
      formatTitledHeadline(mutant ? { title: `${above.title} with a bug`, headline: below.headline } : above),
    ),
    buildRunImageBlock(runConfig, picture, above, below),
  ];
  const openButtons = buttons(
    buildOpenRunButton(upper, 'Open top run'),
    buildOpenRunButton(lower, 'Open bottom run'),
  );
  const difference = mutant
    ? `The bottom run uses the buggy variant \`${against.mutant}\`.`
    : `**Bottom run:** ${below.headline}`;
  return {
    blocks: [
      ...opening,
      ...[...paragraphs, ...truncationNotes].flatMap((paragraph) => (paragraph ? [text(paragraph)] : [])),
      footnote(formatReproduceCommand(above, runConfig, context, against)),
      openButtons,
    ],
    summary: [...opening, text(difference), openButtons],
  };
}

/**
 * Returns the command that reproduces the run. A schedule found by the explorer has no command, so it is
 * described instead.
 */
function formatReproduceCommand(
  summary: RunSummary,
  runConfig: RunConfig,
  { scenarios }: RunViewContext,
  against?: RunConfig,
  extraArgs = '',
): string {
  const args = formatSimulateCommandArgs(scenarios.get(runConfig.scenario), runConfig, against);
  return args === undefined
    ? summary.configLine
    : `\`/simulate ${args}${extraArgs}\` · ${summary.countsLine}`;
}

async function buildAnimationReply(runConfig: RunConfig, context: RunViewContext): Promise<Reply> {
  const { picture, summary } = await context.workers.run(timelineAnimationJob, { runConfig });
  const id = await context.store.runs.save(runConfig, context.now());
  // The headline would spoil the ending, which the last frame reveals.
  const title = `${summary.title}: watch the run`;
  const opening = [heading(title), { ...buildRunImageBlock(runConfig, picture, summary), title }];
  const openButton = buttons(buildOpenRunButton(id, 'Step through'));
  return {
    blocks: [
      ...opening,
      footnote(formatReproduceCommand(summary, runConfig, context, undefined, ' animate=on')),
      openButton,
    ],
    summary: [...opening, openButton],
  };
}

const buildRecordingButtons = (runConfig: RunConfig, { scenarios }: RunViewContext): Button[] =>
  findMatchingRecordings(listRecordingSummaries(scenarios), runConfig).map((recording) => ({
    action: simulateActions.recording.id({ recordingId: recording.id }),
    label: formatRecordingButtonLabel(recording),
  }));

const buildOpenRunButton = (id: string, label: string): Button => ({
  action: simulateActions.open.id({ runId: id }),
  label,
});

export function buildRunImageBlock(
  runConfig: RunConfig,
  picture: RenderedImage,
  summary: RunSummary,
  other?: RunSummary,
): MessageBlock & { kind: 'image' } {
  const name = `${runConfig.scenario}-${runConfig.preset}.${picture.mime === 'image/gif' ? 'gif' : 'png'}`;
  return {
    kind: 'image',
    name,
    bytes: picture.bytes,
    mime: picture.mime,
    alt: formatRunAltText(summary, other),
    title: summary.headline,
  };
}

export function buildDesignImageBlock(title: string, { picture, alt }: ImageWithAltText): MessageBlock {
  return { kind: 'image', name: 'design.png', bytes: picture.bytes, mime: picture.mime, alt, title };
}

/** Builds the buttons that step back, step forward and jump to the next key moment. */
export function buildRunStepButtons(
  summary: RunSummary,
  toActionId: (target: { step: number | 'none'; tag: string }) => string,
): Button[] {
  const step = summary.step?.index;
  const { stepIndexes, keyEventIndexes } = summary;
  const createButton = (label: string, index: number | undefined): Button =>
    index === undefined
      ? { action: toActionId({ step: 'none', tag: label }), label, disabled: true }
      : { action: toActionId({ step: index, tag: label }), label };
  const currentIndex = step ?? -1;
  const getLast = <T>(list: readonly T[]) => list[list.length - 1];
  const back =
    step === undefined ? getLast(stepIndexes) : getLast(stepIndexes.filter((m) => m < currentIndex));
  const next = step === undefined ? stepIndexes[0] : stepIndexes.find((m) => m > currentIndex);
  const jump = step === undefined ? keyEventIndexes[0] : keyEventIndexes.find((t) => t > currentIndex);
  return [createButton('◀ Step', back), createButton('Step ▶', next), createButton(KEY_MOMENT_LABEL, jump)];
}

function buildRunControls(
  id: string,
  summary: RunSummary,
  runConfig: RunConfig,
  extraButtons: readonly Button[],
): MessageBlock[] {
  return [
    buttons(
      { action: simulateActions.seed.id({ runId: id }), label: 'New seed', style: 'primary' },
      ...(summary.verdicts.length > 0
        ? [{ action: simulateActions.checks.id({ runId: id }), label: 'Show checks' }]
        : []),
      { action: simulateActions.animate.id({ runId: id }), label: 'Animate' },
      { action: simulateActions.compare.id({ runId: id }), label: 'Compare' },
    ),
    buttons(
      {
        action: crossFeatureActions.learn.about.id({
          scenarioId: runConfig.scenario,
          preset: runConfig.preset,
        }),
        label: 'Lesson',
      },
      {
        action: simulateActions.quiz.id({ scenarioId: runConfig.scenario, preset: runConfig.preset }),
        label: 'Quiz me',
      },
    ),
    ...(extraButtons.length > 0 ? [buttons(...extraButtons)] : []),
  ];
}

/**
 * Describes a run as alt text that fits every platform's limit. For a comparison, it gives both outcomes and
 * the events of the first run.
 */
export function formatRunAltText(summary: RunSummary, other?: RunSummary): string {
  const formatComparedRun = (position: string, s: RunSummary) =>
    `The ${position} run shows ${s.title} (${s.configLine}). ${capitalize(s.headline)}.`;
  const head = other
    ? `${formatComparedRun('top', summary)}\n${formatComparedRun('bottom', other)}\nEvents in the top run:`
    : `${formatTitledHeadline(summary)}. ${summary.configLine}.`;
  const lines: string[] = [];
  let length = head.length;
  for (const sentence of summary.story) {
    if (length + sentence.length + 1 > 950) {
      lines.push('…');
      break;
    }
    lines.push(sentence);
    length += sentence.length + 1;
  }
  return [head, ...lines].join('\n');
}

const MAX_SHOWN_METRICS = 6;
const getDisplayableMetrics = ({ metrics }: RunSummary) =>
  metrics.filter((f) => f.title !== undefined && Number.isFinite(f.value));

/** Lists the metrics that differ between the two runs. */
const formatMetricDifferences = (above: RunSummary, below: RunSummary): string =>
  getDisplayableMetrics(above)
    .flatMap((f) => {
      const other = getDisplayableMetrics(below).find((o) => o.name === f.name);
      return other && formatMetricValue(other) !== formatMetricValue(f)
        ? [`${capitalize(getMetricTitle(f))}: ${formatMetricValue(f)} vs. ${formatMetricValue(other)}`]
        : [];
    })
    .slice(0, MAX_SHOWN_METRICS)
    .join(' · ');

const getMetricTitle = ({ title = '' }: MetricValue): string => title;

/**
 * Shows fractions as percentages and long times in seconds, and omits a unit that the title already names.
 */
function formatMetricValue(metric: MetricValue): string {
  const { value, unit } = metric;
  const shouldUseSeconds = unit === 'ms' && Math.abs(value) >= 10_000;
  const [scaled, displayUnit] = shouldUseSeconds
    ? [value / 1000, 's']
    : unit === 'share'
      ? [value * 100, '%']
      : [value, unit];
  const rounded = Math.abs(scaled) >= 100 ? Math.round(scaled) : Number(scaled.toPrecision(3));
  const formatted = rounded.toLocaleString('en-US', { maximumFractionDigits: 20 });
  const unitSuffix =
    getMetricTitle(metric).split(' ').includes(displayUnit) ||
    (displayUnit === 'operations' && /reads|writes/.test(getMetricTitle(metric)))
      ? ''
      : displayUnit;
  const inflectedUnit =
    rounded === 1 && unitSuffix.length > 2 ? unitSuffix.replace(/s(?=[ /]|$)/, '') : unitSuffix;
  return `**${formatted}${inflectedUnit === '' || inflectedUnit === '%' ? '' : ' '}${inflectedUnit}**`;
}
