/** Shows a run of the load simulator. Its text format is for authors, so nothing here shows a design's text. */
import { formatDollars, InvalidInputError, truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { buttons, footnote, heading, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import { UserQueueFullError, WorkerQueueFullError } from '../../../infra/workers/errors.ts';
import { formatTargetResult } from '../../../load-simulator/analysis/report-text.ts';
import { describeDesignFault } from '../../../load-simulator/model/fault-description.ts';
import {
  type DesignRunConfig,
  multiplyTraffic,
  TRAFFIC_FACTORS,
} from '../../../load-simulator/model/run-config.ts';
import { buildDesignImageBlock } from '../../run-view/index.ts';
import { designActions } from '../actions.ts';
import { loadDesign } from '../design-cache.ts';
import { designJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';

/** Slack limits a whole heading to 150 characters. */
const MAX_TITLE_LENGTH = 70;
/** The most characters of a result that a channel sees. */
const MAX_SUMMARY_TEXT_LENGTH = 320;

/** Runs a design and describes the run, briefly and in full. Returns `undefined` if the design cannot run. */
async function describeRun(
  runConfig: DesignRunConfig,
  { workers }: DesignContext,
  trafficFactor = 1,
): Promise<Record<'summary' | 'blocks', MessageBlock[]> | undefined> {
  const request = { runConfig: multiplyTraffic(runConfig, trafficFactor) };
  const result = await workers.run(designJob, request).catch((error: unknown) => {
    // A full queue says nothing about the design, and its message asks the user to try again.
    const isBusy = error instanceof UserQueueFullError || error instanceof WorkerQueueFullError;
    if (error instanceof InvalidInputError && !isBusy) return undefined;
    throw error;
  });
  if (!result) return undefined;
  const { report } = result;
  // Without a line that is no longer understood, this would be a run of a different design.
  if (report.diagnostics.some(({ kind }) => kind === 'unrecognized')) return undefined;
  const { verdict, headline, targets, cost, load } = report;
  const opening = [
    heading(`${truncateAtWord(report.title, MAX_TITLE_LENGTH)}: ${verdict?.description ?? 'results'}`),
    buildDesignImageBlock(report.title, result),
  ];
  const outcome = [
    ...(trafficFactor === 1 ? [] : [`Traffic is ${trafficFactor} times the original.`]),
    ...runConfig.faults.map(describeDesignFault),
    `${headline}.`,
  ].join('\n');
  return {
    summary: [...opening, text(truncateAtWord(outcome, MAX_SUMMARY_TEXT_LENGTH))],
    blocks: [
      ...opening,
      text(outcome),
      text(
        [
          ...targets.map(formatTargetResult),
          `Estimated cost: **${formatDollars(cost.dollars)}** per month.`,
        ].join('\n'),
      ),
      footnote(load),
    ],
  };
}

/**
 * Shows a run of a saved design, with buttons that change its traffic.
 *
 * @throws UserError if the design has been deleted or cannot run.
 */
export async function buildRunReply(
  designId: string,
  context: DesignContext,
  trafficFactor = 1,
): Promise<Reply> {
  const runConfig = await loadDesign(designId, context);
  const run = runConfig && (await describeRun(runConfig, context, trafficFactor));
  if (!run) {
    // The traffic is to blame only if the design still runs without the extra load.
    const isOverloaded = runConfig && trafficFactor > 1 && (await describeRun(runConfig, context));
    throw new UserError(
      isOverloaded
        ? 'That is more traffic than I can simulate for this design. Choose a lower multiple.'
        : 'That run is no longer available. Use `/design submit` to write a new design.',
    );
  }
  const trafficButtons = buttons(
    ...TRAFFIC_FACTORS.filter((factor) => factor !== trafficFactor).map((factor) => ({
      action: designActions.rerun.id({ designId, factor }),
      label: `${factor}x traffic`,
    })),
  );
  return { summary: [...run.summary, trafficButtons], blocks: [...run.blocks, trafficButtons] };
}
