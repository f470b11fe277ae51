/** Embeds a simulation in a lesson or an answer, as its story or as a timeline with a one-line result. */

import {
  findStory,
  formatFailedCheck,
  formatVirtualTime,
  isPresetRun,
  listFailedChecks,
  parseRunSettingPairs,
  type RunSummary,
  resolveRunRequest,
  type ToldStory,
} from '@quorum/sim';
import { getElementOrThrow, requireDefined, truncateAtWord } from '@quorum/util';
import { parseArgumentLine, tokenizeArguments } from '../../../bot/argument-parser.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import { type Button, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import type { LessonDiagram } from '../../../content/lessons/pages.ts';
import type { ColorTheme } from '../../../infra/render/palette.ts';
import {
  buildRunImageBlock,
  chooseRunsToCompareJob,
  runOverviewJob,
  runTimelineImageJob,
  simulationSummaryJob,
} from '../../run-view/index.ts';
import { extractSearchStems } from '../rules/search/terms.ts';
import type { CourseViewContext } from '../services.ts';

export interface EmbeddedRun {
  readonly blocks: MessageBlock[];
  /** The buttons that open the run in full. */
  readonly openButtons: Button[];
}

/**
 * Parses a `/simulate` command that appears in a lesson.
 * @throws InvalidInputError or UserError if the command is invalid.
 */
export function parseSimulateCommandLine(
  commandLine: string,
  { scenarios, commands }: Pick<CourseViewContext, 'scenarios' | 'commands'>,
) {
  const input = requireDefined(
    commands.find(({ name }) => name === 'simulate')?.input,
    'the input schema of /simulate',
  );
  const {
    scenario: id = '',
    preset,
    seed,
    set = '',
    against,
  } = parseArgumentLine(commandLine.replace(/^\S+/, ''), 'simulate', input);
  const scenario = scenarios.get(id);
  const { runConfig } = resolveRunRequest(scenario, {
    preset,
    against,
    ...(seed && { seed: Number(seed) }),
    settings: parseRunSettingPairs(tokenizeArguments(set)),
  });
  return {
    runConfig,
    against,
    title: requireDefined(scenario.presets[runConfig.preset], 'the preset').title,
    hasStory:
      against === undefined &&
      findStory({ scenario, runConfig }) !== undefined &&
      isPresetRun(scenario, runConfig),
  };
}

/** Either a page's own diagram, or the reader's words, which choose the event to highlight in a run without a story. */
export type DiagramFocus = Pick<LessonDiagram, 'marks' | 'story'> | string;

/**
 * Runs a `/simulate` command and draws its story or timeline. For a comparison, the result also describes the other run.
 * @throws InvalidInputError if the command cannot run.
 */
export async function drawLessonSimulation(
  commandLine: string,
  focus: DiagramFocus,
  context: CourseViewContext,
  theme?: ColorTheme,
) {
  const { workers } = context;
  const request = parseSimulateCommandLine(commandLine, context);
  if (typeof focus === 'string' ? request.hasStory : focus.story) {
    const { runConfig } = request;
    const { picture, summary, story } = await workers.run(runOverviewJob, { runConfig, theme });
    const told = story && { headline: story.headline, story: story.moments.map(({ text }) => text) };
    return {
      runConfig,
      picture,
      summary: { ...summary, ...told },
      step: story?.moments[0]?.index,
      moments: story && formatMoments(story),
    };
  }
  const comparison =
    request.against === undefined
      ? undefined
      : await workers.run(chooseRunsToCompareJob, { runConfig: request.runConfig, against: request.against });
  const { runConfig } = comparison ?? request;
  const otherSummary =
    comparison && (await workers.run(simulationSummaryJob, { runConfig: comparison.against }));
  // An event of one run would have no counterpart in the other.
  const step =
    comparison || typeof focus !== 'string'
      ? undefined
      : findMostRelevantEventIndex(await workers.run(simulationSummaryJob, { runConfig }), focus);
  const { picture, summary } = await workers.run(runTimelineImageJob, {
    runConfig,
    step,
    isForPhone: true,
    keepsLaterEventsVisible: true,
    ...(typeof focus !== 'string' && { marks: focus.marks }),
    against: comparison?.against,
    theme,
  });
  return { runConfig, otherConfig: comparison?.against, step, picture, summary, otherSummary };
}

type DrawnRun = Awaited<ReturnType<typeof drawLessonSimulation>>;

export const buildDrawnRunImage = ({ runConfig, picture, summary, otherSummary }: DrawnRun): MessageBlock =>
  buildRunImageBlock(runConfig, picture, summary, otherSummary);

export function buildEmbeddedRun(drawn: DrawnRun, runId: string): EmbeddedRun {
  const { step = 'end', summary, otherSummary, moments } = drawn;
  return {
    blocks: [buildDrawnRunImage(drawn), text(moments ?? formatCaption(summary, otherSummary))],
    openButtons: [{ action: crossFeatureActions.simulate.open.id({ runId, step }), label: 'Step through' }],
  };
}

export const buildFailedRun = ({ message }: Error): EmbeddedRun => ({
  blocks: [footnote(truncateAtWord(`The diagram couldn’t be loaded. ${message}`, 300))],
  openButtons: [],
});

/** Lists a story's moments with their reasons, under the numbers that they have in its picture. */
export const formatMoments = ({ moments }: ToldStory): string =>
  moments.map(({ text, reason }, i) => `${i + 1}. **${text}.** ${reason}`).join('\n');

/** The caption is at most about 350 characters long. */
export function formatCaption(summary: RunSummary, otherSummary: RunSummary | undefined): string {
  if (otherSummary) return `Top: ${formatOutcome(summary)}\nBottom: ${formatOutcome(otherSummary)}`;
  const { step } = summary;
  return `Simulation result\n${formatOutcome(summary)}${step ? `\nHighlighted at **${formatVirtualTime(step.at)}**: ${truncateAtWord(step.text, 120)}.` : ''}`;
}

function formatOutcome({ headline, verdicts }: RunSummary): string {
  const result = `**${truncateAtWord(headline, 110)}**`;
  const [failed] = listFailedChecks(verdicts);
  if (!failed) return result;
  const check = formatFailedCheck({ ...failed, property: truncateAtWord(failed.property, 50) });
  return `${result}\n${failed.isGuaranteed ? '✗' : '△'} ${check}`;
}

/**
 * Finds the event that best shows the point of a run: the first property violation, or else the event whose
 * description best matches the headline and `focusText`. Rare words count more. Returns `undefined` if
 * nothing matches.
 */
function findMostRelevantEventIndex(
  { violationIndex, story, storyEventIndexes, drawnRange, headline }: RunSummary,
  focusText: string,
): number | undefined {
  if (violationIndex !== undefined) return violationIndex;
  const queryStems = new Set(
    extractSearchStems(`${headline} ${focusText}`).filter((stem) => !/^\d+$|^ms$/.test(stem)),
  );
  const events = storyEventIndexes
    .map((index, position) => ({ index, position }))
    .filter(({ index }) => index >= drawnRange[0] && index <= drawnRange[1])
    .slice(0, MAX_EVENTS_SCANNED)
    .map(({ index, position }) => ({
      index,
      stems: new Set(extractSearchStems(getElementOrThrow(story, position))),
      score: 0,
    }));
  for (const stem of queryStems) {
    const matchingEvents = events.filter(({ stems }) => stems.has(stem));
    for (const event of matchingEvents) event.score += Math.log(1 + events.length / matchingEvents.length);
  }
  return events.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0]?.index;
}

/** Scanning this many events takes about 10 ms. */
const MAX_EVENTS_SCANNED = 2000;
