/** Shows a run of the load simulator. Its text format is for authors, so nothing here shows a design's text. */
import { formatDollars, InvalidInputError, truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { footnote, heading, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import { describeDesignFault } from '../../../design/model/fault-description.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { formatTargetResult } from '../../../design/verdict/report-text.ts';
import { UserQueueFullError, WorkerQueueFullError } from '../../../infra/workers/errors.ts';
import { buildDesignImageBlock } from '../../run-view/index.ts';
import { designJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';

/** Slack limits a whole heading to 150 characters. */
const MAX_TITLE_LENGTH = 70;
/** The most characters of a result that a channel sees. */
const MAX_SUMMARY_TEXT_LENGTH = 320;

/** Runs a design and describes the run, briefly and in full. Returns `undefined` if the design cannot run. */
export async function describeRun(
  runConfig: DesignRunConfig,
  { workers }: DesignContext,
): Promise<Record<'summary' | 'blocks', MessageBlock[]> | undefined> {
  const result = await workers.run(designJob, { runConfig }).catch((error: unknown) => {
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
  const outcome = [...runConfig.faults.map(describeDesignFault), `${headline}.`].join('\n');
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

/** @throws UserError if the design has been deleted or no longer runs. */
export async function buildRunReply(
  runConfig: DesignRunConfig | undefined,
  context: DesignContext,
): Promise<Reply> {
  const run = runConfig && (await describeRun(runConfig, context));
  if (!run)
    throw new UserError(
      'That run is no longer available. Use `/design saved` to read your earlier designs, or `/design submit` to write a new one.',
    );
  return run;
}
