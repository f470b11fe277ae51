/** Builds the reply to each `/design` subcommand and button. */

import { formatCountWithNoun, getElementOrThrow, truncateAtWord } from '@quorum/util';
import {
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { formatDesignIssue } from '../../../design/verdict/evaluate.ts';
import { describeDesignReport } from '../../../design/verdict/report-text.ts';
import { buildDesignImageBlock } from '../../run-view/index.ts';
import { designActions } from '../actions.ts';
import { reviewSavedDesign, saveDesign } from '../design-cache.ts';
import { assertRunnableJob, type DesignReview, designJob, reviewDesignJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';
import type { DesignFollowUpAction } from './forms.ts';
import { attributeErrorsToDesign, createTextFileBlock, offerEditOnDesignError } from './rejected-designs.ts';
import {
  buildDesignRunReply,
  buildDesignWarningBlocks,
  buildInterpretationBlocks,
  buildSummaryFootnote,
  buildTargetAndCostBlocks,
  createCorrectInterpretationButton,
  MAX_DESIGN_TITLE_LENGTH,
  MAX_SUMMARY_TEXT_LENGTH,
} from './run-reply.ts';

export type DesignReplyHandler = (runConfig: DesignRunConfig, context: DesignContext) => Promise<Reply>;

/** Wraps a handler so that a design that it cannot use is offered for editing. */
const withEditOnError =
  (handler: DesignReplyHandler): DesignReplyHandler =>
  (runConfig, context) =>
    offerEditOnDesignError(context, () =>
      attributeErrorsToDesign(runConfig, () => handler(runConfig, context)),
    );

export const replyWithDesignRun = withEditOnError(async (runConfig, context) =>
  buildDesignRunReply(
    runConfig,
    await context.workers.run(designJob, { kind: 'run', runConfig, shouldFindFixes: true }),
    context,
  ),
);

/** @throws RejectedDesignError if either design cannot run. */
export async function replyWithDesignComparison(
  runConfig: DesignRunConfig,
  otherConfig: DesignRunConfig,
  context: DesignContext,
): Promise<Reply> {
  for (const config of [runConfig, otherConfig])
    await attributeErrorsToDesign(config, () => context.workers.run(assertRunnableJob, config.text));
  const result = await context.workers.run(designJob, {
    kind: 'compare',
    runConfig,
    otherRunConfig: otherConfig,
  });
  const [upper] = result.reports;
  const lower = getElementOrThrow(result.reports, 1);
  const upperId = await saveDesign(runConfig, context);
  // The second design is the one that the learner changed or chose.
  const lowerId = await saveDesign(otherConfig, context, { isCurrent: true });
  const lowerReview = await reviewSavedDesign(lowerId, otherConfig, context);
  const hasSameTitle = upper.title === lower.title;
  const opening = [
    heading(
      hasSameTitle
        ? `${truncateAtWord(upper.title, MAX_DESIGN_TITLE_LENGTH)}: before and after`
        : `${truncateAtWord(upper.title, MAX_DESIGN_TITLE_LENGTH)} vs. ${truncateAtWord(lower.title, MAX_DESIGN_TITLE_LENGTH)}`,
    ),
    buildDesignImageBlock(upper.title, result),
  ];
  const openButtons = buttons(
    { action: designActions.open.id({ designId: upperId }), label: 'Open first design' },
    { action: designActions.open.id({ designId: lowerId }), label: 'Open second design' },
  );
  const outcomes = [upper, lower].map((report, i) => {
    const { verdict, cost } = describeDesignReport(report);
    return `**${i === 0 ? 'First' : 'Second'} design:** ${verdict?.label ?? 'no SLOs'}, about ${cost.total} per month`;
  });
  return {
    summary: [...opening, text(outcomes.join('\n')), buildSummaryFootnote(lowerId, lowerReview), openButtons],
    blocks: [
      ...opening,
      text(hasSameTitle ? '**Before**' : `**${upper.title}**`),
      ...buildTargetAndCostBlocks(describeDesignReport(upper)),
      text(hasSameTitle ? '**After**' : `**${lower.title}**`),
      ...buildTargetAndCostBlocks(describeDesignReport(lower)),
      ...buildInterpretationBlocks(lowerId, lowerReview, 'open', 'The second design was interpreted as'),
      openButtons,
    ],
  };
}

export const replyWithLoadTest = withEditOnError(buildLoadTestReply);
export const replyWithStaticChecks = withEditOnError(buildStaticCheckReply);
export const designReplyHandlers: Readonly<Record<DesignFollowUpAction, DesignReplyHandler>> = {
  open: replyWithDesignRun,
  check: replyWithStaticChecks,
  limit: replyWithLoadTest,
};

async function buildLoadTestReply(runConfig: DesignRunConfig, context: DesignContext): Promise<Reply> {
  const result = await context.workers.run(designJob, { kind: 'load-test', runConfig });
  const [report] = result.reports;
  const id = await saveDesign(runConfig, context, { isCurrent: true });
  const review = await reviewSavedDesign(id, runConfig, context);
  const opening = [
    heading(`${truncateAtWord(report.title, MAX_DESIGN_TITLE_LENGTH)}: load test`),
    buildDesignImageBlock(report.title, result),
  ];
  const outcome = `${report.headline}.`;
  const openButton = buttons({
    action: designActions.open.id({ designId: id }),
    label: 'Run at normal load',
  });
  return {
    summary: [
      ...opening,
      text(truncateAtWord(outcome, MAX_SUMMARY_TEXT_LENGTH)),
      buildSummaryFootnote(id, review),
      openButton,
    ],
    blocks: [
      ...opening,
      text(outcome),
      ...buildInterpretationBlocks(id, review, 'limit'),
      footnote(`${report.load} · Open this design with \`/design run ${id}\``),
      openButton,
    ],
  };
}

async function buildStaticCheckReply(runConfig: DesignRunConfig, context: DesignContext): Promise<Reply> {
  // A text that is too long must be rejected before it is saved. The second review comes from the pool's cache.
  await context.workers.run(reviewDesignJob, runConfig.text);
  const id = await saveDesign(runConfig, context, { isCurrent: true });
  const review = await reviewSavedDesign(id, runConfig, context);
  const { title, counts } = review;
  return privateReply(
    heading(`${truncateAtWord(title, MAX_DESIGN_TITLE_LENGTH)}: design review`),
    text(
      `The design has ${formatCountWithNoun(counts.components, 'component')}, ${formatCountWithNoun(counts.calls, 'call')} and ${formatCountWithNoun(counts.targets, 'SLO')}.${review.problems.length === 0 && review.diagnostics.every(({ kind }) => kind !== 'unrecognized') ? ' It is ready to run.' : ''}`,
    ),
    ...buildDesignWarningBlocks(review),
    ...buildInterpretationBlocks(id, review, 'check'),
    buttons(
      ...(review.problems.some(({ isBlocking }) => isBlocking)
        ? []
        : [
            {
              action: designActions.open.id({ designId: id }),
              label: 'Run design',
              style: 'primary',
            } as const,
          ]),
      { action: designActions.change.id({ designId: id }), label: 'Edit design' },
      { action: designActions.assumed.id({ designId: id }), label: 'Assumptions' },
    ),
  );
}

/**
 * The longest design, in characters, that fits in a Discord code block. Longer designs are sent as files that
 * can be edited and uploaded again.
 */
const MAX_INLINE_DESIGN_LENGTH = 1500;

/** Replies with the design in text notation and as a Mermaid chart. */
export function replyWithDesignText({ notation, mermaid }: DesignReview): Reply {
  if (notation.length <= MAX_INLINE_DESIGN_LENGTH)
    return privateReply(code(notation), code(mermaid, 'mermaid'));
  return privateReply(
    text('Here is the design as a text file and as a Mermaid diagram.'),
    createTextFileBlock('design.txt', 'Design text', notation),
    createTextFileBlock('design.mmd', 'Mermaid diagram', mermaid),
  );
}

const createListBlock = (name: string, title: string, lines: readonly string[]): MessageBlock =>
  lines.join('\n').length <= 2 * MAX_INLINE_DESIGN_LENGTH
    ? text(lines.join('\n'))
    : createTextFileBlock(name, title, lines.join('\n'));

/** Replies with quantity times price for each component, and the source of each price. */
export async function replyWithCostEstimate(
  runConfig: DesignRunConfig,
  { workers }: DesignContext,
): Promise<Reply> {
  const result = await workers.run(designJob, { kind: 'run', runConfig, shouldFindFixes: false });
  const [report] = result.reports;
  const { cost } = describeDesignReport(report);
  return privateReply(
    heading(`${truncateAtWord(report.title, MAX_DESIGN_TITLE_LENGTH)}: about ${cost.total} per month`),
    createListBlock('cost.txt', 'Monthly cost estimate', [
      ...cost.lines.map((line) => `• ${line}`),
      cost.note,
      ...cost.sources.map(({ source, url, accessedOn }) => `[${source}](${url}), ${accessedOn}`),
    ]),
  );
}

/** Lists every diagnostic and defaulted setting, since the reply to a run has room for only a few. */
export function replyWithDiagnosticsAndDefaults(id: string, review: DesignReview): Reply {
  const { title, summary, defaults } = review;
  return privateReply(
    heading(`${truncateAtWord(title, MAX_DESIGN_TITLE_LENGTH)}: assumptions`),
    createListBlock('assumed.txt', 'Assumptions', [
      `Interpreted as: ${summary}`,
      ...[...review.problems, ...review.diagnostics].map(formatDesignIssue),
      defaults.length > 0
        ? 'These settings use their default values:'
        : 'The design specifies every setting, so no defaults were used.',
      ...defaults.map((line) => `• ${line}`),
    ]),
    buttons(createCorrectInterpretationButton(id)),
  );
}
