/** Runs the design that the candidate submitted, at the problem's load and against its SLOs. */
import { code, type MessageBlock } from '../../../chat/index.ts';
import type { InterviewStageId, Problem } from '../../../content/problems/index.ts';
import { countInstances, type Design, type DesignComponent } from '../../../design/model/design.ts';
import {
  type DesignReport,
  formatDesignIssue,
  MAX_REPORTED_DESIGN_ISSUES,
} from '../../../design/verdict/evaluate.ts';
import { formatTargetResult } from '../../../design/verdict/report-text.ts';
import { InvalidInputError } from '../../../lib/errors.ts';
import { formatThousands } from '../../../lib/format.ts';
import { getElementOrThrow, requireDefined } from '../../../lib/invariants.ts';
import { createDesignRunConfig, designJob, saveDesign } from '../../design/index.ts';
import { buildDesignImageBlock } from '../../run-view/index.ts';
import type { InterviewCheckResult, InterviewState } from '../interview.ts';
import type { InterviewContext } from '../services.ts';
import { recognizeDesignJob, retargetDesignJob } from './jobs.ts';

export interface DesignCheck {
  /** The design as it was run. */
  readonly text: string;
  /** The design as the candidate wrote it. */
  readonly source?: string;
  /** The id under which the design lab has saved it. */
  readonly designId: string;
  readonly outcome: InterviewCheckResult['outcome'];
  /** The result of the run in Markdown. */
  readonly feedback: string;
}

/** The design can be entered and edited in these stages. */
export const DESIGN_STAGES: readonly InterviewStageId[] = ['design', 'dive', 'failure'];

const DATA_STORES: readonly DesignComponent['kind'][] = [
  'database',
  'dynamodb',
  'cassandra',
  'search',
  's3',
  'cache',
  'kafka',
  'stream',
  'queue',
];

const getReference = ({ id }: Problem, { designs }: Pick<InterviewContext, 'designs'>) =>
  requireDefined(designs.get(id), `the reference design of ${id}`).working;

export const getReferenceDesign = (problem: Problem, context: Pick<InterviewContext, 'designs'>): Design =>
  getReference(problem, context).design;

/** Returns the design in a message that consists of nothing else, so that it can be typed as well as entered. */
export async function findDesignInMessage(
  message: string,
  { stage }: InterviewState,
  { workers }: InterviewContext,
): Promise<string | undefined> {
  const text = /^\s*```\w*\n([\s\S]*?)```\s*$/.exec(message)?.[1] ?? message;
  if (!DESIGN_STAGES.includes(stage) || !/^[^:\n]+: *client\b/im.test(text) || !/->|→/.test(text))
    return undefined;
  return (await workers.run(recognizeDesignJob, text)) ? text : undefined;
}

/**
 * Runs a design with the problem's SLOs, raising its traffic to the problem's load if it states less.
 *
 * @returns The result, and blocks that show the design and its run. A run that exceeds its budget is undetermined.
 * @throws InvalidInputError if the design cannot run.
 */
export async function checkCandidateDesign(
  submittedText: string,
  problem: Problem,
  context: InterviewContext,
): Promise<{ readonly check: DesignCheck; readonly blocks: readonly MessageBlock[] }> {
  const reference = getReference(problem, context);
  const { text, wasLoadRaised, instanceCount } = await context.workers.run(retargetDesignJob, {
    text: submittedText,
    referenceText: reference.text,
    peakRate: problem.peakRate,
  });
  const runConfig = createDesignRunConfig(text);
  const submission = { text, source: submittedText, designId: await saveDesign(runConfig, context) };
  const loadNote = wasLoadRaised
    ? [
        `I raised the traffic to this problem’s peak of ${formatThousands(problem.peakRate)} requests per second.`,
      ]
    : [];
  try {
    const result = await context.workers.run(designJob, {
      kind: 'run',
      runConfig,
      shouldFindFixes: false,
    });
    const report = getElementOrThrow(result.reports, 0);
    const { outcome, conclusion } = judgeReport(report, instanceCount, reference.design);
    const unrecognized = report.diagnostics
      .filter(({ kind }) => kind === 'unrecognized')
      .slice(0, MAX_REPORTED_DESIGN_ISSUES);
    const lines = [
      ...loadNote,
      conclusion,
      ...report.targets.map(formatTargetResult),
      ...unrecognized.map(formatDesignIssue),
    ];
    return {
      check: { ...submission, outcome, feedback: lines.join('\n') },
      blocks: [code(text), buildDesignImageBlock(report.title, result)],
    };
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    const feedback = `I couldn’t finish the load test, so it doesn’t count for or against you. ${error.message}`;
    return { check: { ...submission, outcome: 'undetermined', feedback }, blocks: [code(text)] };
  }
}

/** A design that needs this many times the reference's instances meets its SLOs by brute force. */
const MAX_INSTANCE_RATIO = 20;
/** A fleet of this size is never called oversized, however small the reference is. */
const MIN_OVERSIZED_INSTANCES = 200;

/** Finds a reason why meeting the SLOs would prove nothing about a design. */
function findShortcut({ components }: DesignReport, count: number, reference: Design): string | undefined {
  const isDataStore = (kind: string) => DATA_STORES.some((store) => store === kind);
  const usedStores = components.filter(
    ({ type, offeredPerSecond }) => isDataStore(type) && offeredPerSecond > 0,
  );
  if (usedStores.length === 0 && reference.components.some(({ kind }) => isDataStore(kind)))
    return 'No request reaches a data store, so this design can’t solve the problem.';
  if (
    usedStores.every(({ type }) => type === 'cache') &&
    reference.targets.some((target) => target.kind === 'no-data-loss')
  )
    return 'No request reaches durable storage, and this problem must not lose data.';
  const needed = countInstances(reference);
  return count > Math.max(MIN_OVERSIZED_INSTANCES, MAX_INSTANCE_RATIO * needed)
    ? `Your design has ${formatThousands(count)} instances, which is over ${MAX_INSTANCE_RATIO} times what this load needs. Size it from your estimates.`
    : undefined;
}

function judgeReport(
  report: DesignReport,
  instanceCount: number,
  reference: Design,
): Pick<DesignCheck, 'outcome'> & { readonly conclusion: string } {
  const { targets, headline } = report;
  const shortcut = findShortcut(report, instanceCount, reference);
  if (shortcut !== undefined) return { outcome: 'wrong', conclusion: shortcut };
  if (targets.some(({ verdict }) => verdict === 'missed'))
    return { outcome: 'wrong', conclusion: `Your design doesn’t meet the SLOs. ${headline}.` };
  const isUndetermined = targets.length === 0 || targets.some(({ verdict }) => verdict === 'undetermined');
  return isUndetermined
    ? {
        outcome: 'undetermined',
        conclusion: 'The lab can’t judge every SLO, so the load test doesn’t count for or against you.',
      }
    : {
        outcome: 'right',
        conclusion: 'With the sizes and latencies that you gave, your design meets the SLOs.',
      };
}
