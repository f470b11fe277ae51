import { formatCountWithNoun, truncateAtWord } from '@quorum/util';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { describeDesignFault } from '../../../design/model/fault-description.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import {
  type DesignReport,
  formatDesignIssue,
  MAX_REPORTED_DESIGN_ISSUES,
} from '../../../design/verdict/evaluate.ts';
import {
  type DesignReportText,
  describeDesignReport,
  formatFixLine,
  formatTargetLine,
} from '../../../design/verdict/report-text.ts';
import { buildDesignImageBlock } from '../../run-view/index.ts';
import { designActions } from '../actions.ts';
import { reviewSavedDesign, saveDesign } from '../design-cache.ts';
import type { DesignJobResult, DesignReview } from '../jobs.ts';
import type { DesignContext } from '../services.ts';
import type { DesignFollowUpAction } from './forms.ts';
import { buildReferenceExplanationBlocks } from './library.ts';
import { createCorrectionButtons } from './rejected-designs.ts';

/** The maximum length of a design's title in a heading. Slack limits the whole heading to 150 characters. */
export const MAX_DESIGN_TITLE_LENGTH = 70;
/** The maximum number of characters spent on defaulted settings in a reply. A button shows the full list. */
const MAX_ASSUMPTIONS_LENGTH = 300;
const MAX_INTERPRETATION_LENGTH = 400;
/** The most characters of a result that a channel sees. */
export const MAX_SUMMARY_TEXT_LENGTH = 320;

/**
 * Builds the reply to a run: the diagram, the result for each target, suggested fixes and follow-up buttons.
 */
export async function buildDesignRunReply(
  runConfig: DesignRunConfig,
  result: DesignJobResult,
  context: DesignContext,
): Promise<Reply> {
  const [report] = result.reports;
  const reportText = describeDesignReport(report);
  const { verdict, headline, fixSummary, warnings, load } = reportText;
  const id = await saveDesign(runConfig, context, { isCurrent: true });
  const fixes = await Promise.all(
    reportText.fixes.map(async (fix) => ({
      ...fix,
      id: await saveDesign({ ...runConfig, text: fix.text }, context),
    })),
  );
  const fixButtons = fixes.map(
    (fix, i): Button => ({
      action: designActions.beside.id({ designId: id, otherDesignId: fix.id }),
      label: truncateAtWord(`${i + 1}. ${fix.change}`, 75),
    }),
  );
  const review = await reviewSavedDesign(id, runConfig, context);
  // A problem's working design needs no interpreting, and its explanation takes up that room in a Discord message.
  const isWorkingDesign = context.designs.references.some(({ working }) => working.text === runConfig.text);
  const opening = [
    heading(`${truncateAtWord(report.title, MAX_DESIGN_TITLE_LENGTH)}: ${verdict?.label ?? 'results'}`),
    buildDesignImageBlock(report.title, result),
  ];
  const outcome = [...runConfig.faults.map(describeDesignFault), headline].join('\n');
  const followUpButtons = createFollowUpButtons(id, runConfig);
  return {
    summary: [
      ...opening,
      text(truncateAtWord(outcome, MAX_SUMMARY_TEXT_LENGTH)),
      buildSummaryFootnote(id, review, warnings.length + report.problems.length),
      buttons(...followUpButtons.slice(0, 3)),
    ],
    blocks: [
      ...opening,
      text(outcome),
      ...buildTargetAndCostBlocks(reportText),
      ...(fixSummary === undefined
        ? []
        : [text([fixSummary, ...fixes.map((fix, i) => `${i + 1}. ${formatFixLine(fix)}`)].join('\n'))]),
      ...(fixButtons.length > 0 ? [buttons(...fixButtons)] : []),
      ...buildReferenceExplanationBlocks(runConfig, context.designs),
      ...(warnings.length > 0 ? [text(warnings.map((warning) => `⚠ ${warning}`).join('\n'))] : []),
      ...buildDesignWarningBlocks(report),
      ...(isWorkingDesign ? [] : buildInterpretationBlocks(id, review, 'open')),
      footnote(`${load} · Share this design with \`/design run ${id}\``),
      buttons(...followUpButtons),
    ],
  };
}

/** Names the design's id. It also counts the warnings, because a result can mislead if a line was not understood. */
export function buildSummaryFootnote(
  id: string,
  { diagnostics }: DesignReview,
  otherWarningCount = 0,
): MessageBlock {
  const count = otherWarningCount + diagnostics.filter(({ kind }) => kind !== 'assumed').length;
  return footnote(
    `${count > 0 ? `⚠ ${formatCountWithNoun(count, 'warning')} under *Details* · ` : ''}\`/design run ${id}\``,
  );
}

export function buildTargetAndCostBlocks({ targets, cost }: DesignReportText): MessageBlock[] {
  const lines = targets.map(formatTargetLine);
  if (cost.largestItem !== undefined)
    lines.push(`Estimated cost: **${cost.total}** per month. The largest item is ${cost.largestItem}.`);
  return lines.length > 0 ? [text(lines.join('\n'))] : [];
}

/** Lists the problems that the static checks found, which do not depend on the run. */
export const buildDesignWarningBlocks = ({
  problems: issues,
}: Pick<DesignReport, 'problems'>): MessageBlock[] =>
  issues.length === 0
    ? []
    : [
        text(
          truncateLines(
            issues.map((one) => `⚠ ${formatDesignIssue(one)}`),
            MAX_REPORTED_DESIGN_ISSUES / 2,
          ).join('\n'),
        ),
      ];

const truncateLines = (lines: readonly string[], maxLines: number): readonly string[] =>
  lines.length > maxLines
    ? [...lines.slice(0, maxLines), `Press *Assumptions* to see ${lines.length - maxLines} more.`]
    : lines;

/**
 * Shows how the text was interpreted, as many of its mistakes as fit and a few of the parser's assumptions,
 * with buttons to correct them. `next` is what happens to a design once its corrections are applied.
 */
export function buildInterpretationBlocks(
  id: string,
  { diagnostics, summary, defaults, correctionCount }: DesignReview,
  next: DesignFollowUpAction,
  introduction = 'Interpreted as',
): MessageBlock[] {
  const order = { unrecognized: 0, ignored: 1, assumed: 2 } as const;
  const mistakeCount = diagnostics.filter(({ kind }) => kind !== 'assumed').length;
  const lines = [
    `${introduction}: ${truncateAtWord(summary, MAX_INTERPRETATION_LENGTH)}`,
    ...truncateLines(
      diagnostics.toSorted((a, b) => order[a.kind] - order[b.kind]).map(formatDesignIssue),
      Math.min(MAX_REPORTED_DESIGN_ISSUES, Math.max(mistakeCount, MAX_REPORTED_DESIGN_ISSUES / 2)),
    ),
    ...(defaults.length > 0
      ? [`Defaults used: ${truncateAtWord(defaults.join(' · '), MAX_ASSUMPTIONS_LENGTH)}`]
      : []),
  ];
  return [
    footnote(lines.join('\n')),
    buttons(...createCorrectionButtons(id, correctionCount, next), createCorrectInterpretationButton(id)),
  ];
}

export const createCorrectInterpretationButton = (designId: string): Button => ({
  action: designActions.change.id({ designId, view: 'interpreted' }),
  label: 'Correct interpretation',
});

const createFollowUpButtons = (id: string, { faults }: DesignRunConfig): Button[] => [
  {
    action: designActions.break.id({ designId: id }),
    label: faults.length > 0 ? 'Inject another fault' : 'Inject a fault',
    style: 'primary',
  },
  { action: designActions.limit.id({ designId: id }), label: 'Load test' },
  { action: designActions.change.id({ designId: id }), label: 'Edit design' },
  { action: designActions.against.id({ designId: id }), label: 'Compare designs' },
  { action: designActions.text.id({ designId: id }), label: 'View as text' },
  { action: designActions.cost.id({ designId: id }), label: 'Cost breakdown' },
  { action: designActions.assumed.id({ designId: id }), label: 'Assumptions' },
];
