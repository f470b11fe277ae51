/**
 * Builds the chat message for a simulation run. Any command can use it, and `/simulate` handles its buttons.
 */

import {
  createContrastConfig,
  explainSettings,
  formatPropertyResult,
  formatSimulateCommandArgs,
  formatTitledHeadline,
  formatVirtualTime,
  getPreset,
  isPresetRun,
  listContrasts,
  type RunConfig,
  type RunSummary,
  type Scenario,
  type ToldStory,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { capitalize, truncateAtWord } from '@quorum/util';
import { createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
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
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { Question } from '../../../content/questions/index.ts';
import {
  findMatchingRecordings,
  formatRecordingButtonLabel,
  listRecordingSummaries,
} from '../../../content/recordings/index.ts';
import type { SimulationRef } from '../../../content/syllabus.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import type { RenderedImage } from '../../../infra/render/index.ts';
import { loadExposure } from '../../season/index.ts';
import { simulateActions } from '../actions.ts';
import {
  comparisonOverviewJob,
  type RenderedRun,
  type RunOverview,
  runOverviewJob,
  runTimelineImageJob,
} from '../jobs.ts';
import type { RunViewContext } from '../services.ts';
import {
  formatBrokenGuarantee,
  formatCheckResults,
  formatFailuresBriefly,
  formatMetrics,
} from './results.ts';

const KEY_MOMENT_LABEL = 'Key moment ⏭';

export interface RunViewOptions {
  /** The index of the event to show. */
  readonly step?: number;
}

/** Gives every view of a run the same headline, and the story as its alt text. The workers cache the result. */
export async function loadOverview(
  runConfig: RunConfig,
  { workers }: RunViewContext,
  view: RunViewOptions = {},
): Promise<RunOverview> {
  const overview = await workers.run(runOverviewJob, { runConfig, ...view });
  const { summary, story, keyMoments } = overview;
  const moments = keyMoments.map((moment) => `${formatVirtualTime(moment.atUs)}  ${moment.text}`);
  const lines = story
    ? [story.situation, ...moments, story.why]
    : [...moments, ...summary.verdicts.map(formatPropertyResult)];
  return { ...overview, summary: { ...summary, story: lines } };
}

/** Renders the next key moment and the contrast. Only a preset has them prepared, because everyone shares its images. */
export async function* renderNextImages(runConfig: RunConfig, context: RunViewContext, view: RunViewOptions) {
  const scenario = context.scenarios.get(runConfig.scenario);
  if (!isPresetRun(scenario, runConfig)) return;
  const { keyMoments } = await loadOverview(runConfig, context, view);
  const next = keyMoments.find(({ index }) => index > (view.step ?? -1));
  if (next) {
    const { picture, summary } = await loadOverview(runConfig, context, { step: next.index });
    yield buildRunImageBlock(runConfig, picture, summary);
  }
  const against = createContrastConfig(scenario, runConfig);
  if (against) {
    const { picture, above, below } = await context.workers.run(comparisonOverviewJob, {
      runConfig,
      against,
    });
    yield buildRunImageBlock(runConfig, picture, above, below);
  }
}

/** Shows a run's overview, or one step if the overview was loaded for that. */
export async function buildRunReply(
  runId: string,
  runConfig: RunConfig,
  overview: RunOverview,
  context: RunViewContext,
): Promise<Reply> {
  const { picture, summary, keyMoments, story } = overview;
  const scenario = context.scenarios.get(runConfig.scenario);
  const storyRef = { scenarioId: scenario.id, preset: runConfig.preset };
  const asksPrediction = isPresetRun(scenario, runConfig) && (await findStoryPrediction(storyRef, context));
  const changeButton = asksPrediction
    ? { action: simulateActions.predict.id(storyRef), label: 'What if…?' }
    : buildContrastButton(runId, scenario, runConfig);
  // A takeaway names the cure, so it waits until after the prediction.
  const takeaway = story && !asksPrediction ? formatTakeaway(story) : undefined;
  const opening = [heading(formatTitledHeadline(summary)), buildRunImageBlock(runConfig, picture, summary)];
  if (summary.step)
    return reply(...opening, ...buildStepBlocks(runId, overview, summary.step, takeaway, changeButton));

  const explanation = story
    ? `${story.situation} ${story.why}`
    : (formatChanges(scenario, runConfig) ??
      (isPresetRun(scenario, runConfig) && getPreset(scenario, runConfig.preset).description));
  const controls = changeButton ? [changeButton] : [];
  if (keyMoments[0])
    controls.unshift({
      action: simulateActions.explore.id({ runId, step: keyMoments[0].index }),
      label: KEY_MOMENT_LABEL,
      style: 'primary',
    });
  // An assistant gets everything at once, because each press would cost it another call.
  if (PLATFORM_TRAITS[context.channelRef.platform].isReadByModel)
    return reply(
      ...opening,
      ...buildParagraphs(overview.faultExplanation, explanation, story && formatMoments(story), takeaway),
      ...(controls.length > 0 ? [buttons(...controls)] : []),
      ...buildDetailBlocks(runId, summary, runConfig, context),
    );
  const failures = overview.isWritten ? formatBrokenGuarantee(summary) : formatFailuresBriefly(summary);
  return reply(
    ...opening,
    ...buildParagraphs(overview.faultExplanation, explanation, failures, formatTruncationNote(summary)),
    buttons(...controls, buildDetailsButton(runId)),
    ...buildPresetMenu('Try another preset', Object.keys(scenario.stories ?? {}), scenario, runConfig),
  );
}

/** Privately ends a story that has a prediction, whether the learner answered or skipped it. */
export function buildTakeawayReply(
  runId: string,
  scenario: Scenario,
  runConfig: RunConfig,
  { story }: RunOverview,
): Reply {
  return privateReply(
    ...buildParagraphs(story && formatTakeaway(story)),
    buttons(createContinueButton(undefined, `${scenario.id}/${runConfig.preset}`), buildDetailsButton(runId)),
    ...buildContrastMenu(runId, scenario, runConfig),
  );
}

/** Returns a text block for each paragraph that has any text. */
export const buildParagraphs = (...paragraphs: (string | false | undefined)[]): MessageBlock[] =>
  paragraphs.flatMap((paragraph) => (paragraph ? text(paragraph) : []));

/** Says how a run's settings differ from those of `original`, or else from its preset's. */
export function formatChanges(
  scenario: Scenario,
  runConfig: RunConfig,
  original?: RunConfig,
): string | undefined {
  const { params } = validateAndResolveRunConfig(scenario, runConfig);
  return explainSettings({ scenario, runConfig, params }, original);
}

const formatMoments = ({ moments }: ToldStory): string =>
  moments.map((moment, i) => `${i + 1}. ${moment.text}. ${moment.reason}`).join('\n');

const formatTakeaway = ({ takeaway }: ToldStory): string => `**Takeaway:** ${takeaway}`;

export const formatTruncationNote = ({ truncationReason }: RunSummary): string | undefined =>
  truncationReason && `Note: ${truncationReason}.`;

const buildDetailsButton = (runId: string): Button => ({
  action: simulateActions.details.id({ runId }),
  label: 'Details',
});

/** The label names a change and claims no outcome, so it suits any seed. */
function buildContrastButton(runId: string, scenario: Scenario, runConfig: RunConfig): Button | undefined {
  const [contrast] = listContrasts(scenario, runConfig);
  return contrast && { action: simulateActions.contrast.id({ runId }), label: contrast.label };
}

function buildContrastMenu(runId: string, scenario: Scenario, runConfig: RunConfig): MessageBlock[] {
  const options = listContrasts(scenario, runConfig).map(({ label }, i) => ({ value: String(i), label }));
  // An assistant gets the button and the menu in one message, where their IDs must differ.
  const action = simulateActions.contrast.id({ runId, tag: 'menu' });
  return options.length > 1 ? [{ kind: 'select', action, placeholder: 'Change one thing', options }] : [];
}

/** Leaves out the run that is shown. A changed run lists its own preset, as the way back to its story. */
function buildPresetMenu(
  placeholder: string,
  presets: readonly string[],
  scenario: Scenario,
  runConfig: RunConfig,
): MessageBlock[] {
  const options = presets
    .filter((name) => name !== runConfig.preset || !isPresetRun(scenario, runConfig))
    .map((value) => ({
      value,
      label: truncateAtWord(getPreset(scenario, value).title, SELECT_MENU_LIMITS.label),
    }));
  const action = simulateActions.preset.id({ scenarioId: scenario.id });
  return options.length > 0 ? [{ kind: 'select', action, placeholder, options }] : [];
}

function buildStepBlocks(
  runId: string,
  { summary, keyMoments, story }: RunOverview,
  step: NonNullable<RunSummary['step']>,
  takeaway: string | undefined,
  changeButton: Button | undefined,
): MessageBlock[] {
  const keyEventIndexes = keyMoments.map(({ index }) => index);
  const position = keyEventIndexes.indexOf(step.index);
  const moment = keyMoments[position];
  const reason = story?.moments[position]?.reason;
  const caption = `**${formatVirtualTime(step.at)}** ${(moment ?? step).text}.`;
  const progress = `Key moment ${position + 1} of ${keyMoments.length}`;
  const stepButtons = buildRunStepButtons({ ...summary, keyEventIndexes }, (target) =>
    simulateActions.step.id({ runId, ...target }),
  ).map(
    // After the last moment, the prediction or the contrast is what comes next.
    (button): Button =>
      changeButton && button.disabled && button.label === KEY_MOMENT_LABEL
        ? { ...changeButton, style: 'primary' }
        : button,
  );
  return [
    // A step's picture has no captions, so the small print says what the reason is about.
    ...(reason
      ? [footnote(`${progress} · ${caption}`), text(reason)]
      : [text(caption), ...(moment ? [footnote(progress)] : [])]),
    ...buildParagraphs(position === keyMoments.length - 1 && takeaway),
    buttons(
      ...stepButtons,
      ...(step.faultOptions.length > 0
        ? [{ action: simulateActions.fault.id({ runId, step: step.index }), label: 'Break something here' }]
        : []),
      buildDetailsButton(runId),
    ),
  ];
}

/** Privately shows every panel of a run's diagram. */
export async function buildFullFigureReply(runConfig: RunConfig, context: RunViewContext): Promise<Reply> {
  const overview = await loadOverview(runConfig, context);
  const { picture, summary } = await context.workers.run(runTimelineImageJob, { runConfig });
  return privateReply(
    heading(formatTitledHeadline(overview.summary)),
    buildRunImageBlock(runConfig, picture, summary),
  );
}

/** Privately shows a run's checks, metrics and rarer actions. It has no image, so Slack can show it in the channel. */
export async function buildRunDetailsReply(
  runId: string,
  runConfig: RunConfig,
  context: RunViewContext,
): Promise<Reply> {
  const { summary } = await loadOverview(runConfig, context);
  return privateReply(
    heading(formatTitledHeadline(summary)),
    ...buildDetailBlocks(runId, summary, runConfig, context),
  );
}

function formatSettingNames(scenario: Scenario, runConfig: RunConfig): string {
  const { params } = validateAndResolveRunConfig(scenario, runConfig);
  const names = scenario.listActiveParams?.(params) ?? Object.keys(scenario.params);
  return `Settings to type as \`name=value\`: ${names.join(', ')}`;
}

function buildDetailBlocks(
  id: string,
  summary: RunSummary,
  runConfig: RunConfig,
  context: RunViewContext,
): MessageBlock[] {
  const scenario = context.scenarios.get(runConfig.scenario);
  const featuredFirst = Object.keys({ ...scenario.stories, ...scenario.presets });
  return [
    ...buildParagraphs(formatCheckResults(summary), formatTruncationNote(summary), formatMetrics(summary)),
    footnote(formatSettingNames(scenario, runConfig)),
    footnote(
      `${formatReproduceCommand(summary, runConfig, context)} · Anyone can reopen this run with \`/simulate ${id}\``,
    ),
    ...buildRunControls(id, summary, runConfig, buildRecordingButtons(runConfig, context)),
    ...buildContrastMenu(id, scenario, runConfig),
    ...buildPresetMenu('All presets', featuredFirst, scenario, runConfig),
  ];
}

/**
 * Returns the command that reproduces the run. A schedule found by the explorer has no command, so it is
 * described instead.
 */
export function formatReproduceCommand(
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

export function buildAnimationReply(
  runId: string,
  runConfig: RunConfig,
  { picture, summary }: RenderedRun,
  context: RunViewContext,
): Reply {
  const title = `${summary.title}: watch the run`;
  const opening = [
    heading(title),
    { ...buildRunImageBlock(runConfig, picture, summary), title },
    ...buildParagraphs(formatChanges(context.scenarios.get(runConfig.scenario), runConfig)),
  ];
  const openButton = buttons(buildOpenRunButton(runId, 'Step through'));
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

export const buildOpenRunButton = (id: string, label: string): Button => ({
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
  const back = stepIndexes.findLast((index) => index < (step ?? Infinity));
  const next = stepIndexes.find((index) => index > (step ?? -1));
  const jump = keyEventIndexes.find((index) => index > (step ?? -1));
  return [createButton('◀ Step', back), createButton('Step ▶', next), createButton(KEY_MOMENT_LABEL, jump)];
}

function buildRunControls(
  id: string,
  summary: RunSummary,
  runConfig: RunConfig,
  extraButtons: readonly Button[],
): MessageBlock[] {
  const story = { scenarioId: runConfig.scenario, preset: runConfig.preset };
  return [
    buttons(
      { action: simulateActions.seed.id({ runId: id }), label: 'New seed', style: 'primary' },
      ...(summary.verdicts.length > 0 || summary.untestedChecks?.length
        ? [{ action: simulateActions.checks.id({ runId: id }), label: 'Show checks' }]
        : []),
      { action: simulateActions.figure.id({ runId: id }), label: 'Full figure' },
      { action: simulateActions.animate.id({ runId: id }), label: 'Animate' },
      { action: simulateActions.compare.id({ runId: id }), label: 'Compare' },
    ),
    buttons(
      { action: crossFeatureActions.learn.about.id(story), label: 'Lesson' },
      { action: simulateActions.quiz.id(story), label: 'Quiz me' },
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
  let altText = head;
  for (const sentence of summary.story) {
    if (altText.length + sentence.length + 1 > 950) return `${altText}\n…`;
    altText += `\n${sentence}`;
  }
  return altText;
}

/** Returns the prediction that a story asks of the requester. It asks none that their season reserves or they have hidden. */
export async function findStoryPrediction(
  story: SimulationRef,
  context: RunViewContext,
): Promise<Question | undefined> {
  const { learning, store, learner, channelRef, now } = context;
  const question = learning.bank.getPrediction(story);
  if (!question) return undefined;
  const [{ reservedQuestionIds }, hiddenIds] = await Promise.all([
    loadExposure({ learner, scope: getWorkspaceScope(channelRef) }, context, now()),
    store.questionReports.listSetAside(learner.id),
  ]);
  return reservedQuestionIds.has(question.id) || hiddenIds.has(question.id) ? undefined : question;
}
