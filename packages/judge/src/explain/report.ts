/** Puts a verdict into words, for chat, MCP, the web app and the command line. */

import { capitalize, formatCountWithNoun, joinWithAnd, truncate } from '@quorum/util';
import type { NotationError } from '../notation/syntax.ts';
import { formatAmount, formatBill, formatUtilization } from '../units/rounding.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import {
  type ComponentUsage,
  type CounterexampleStep,
  type DesignChange,
  MAX_TRAFFIC,
  type NextQuestion,
  type ProblemAudit,
  type Saturation,
  type Verdict,
  type VerdictWarning,
} from '../verdict/index.ts';

const VERDICT_LABELS: Readonly<Record<Verdict['verdict'], string>> = {
  accepted: 'Accepted',
  rejected: 'Rejected',
  'not-judged': 'Not judged',
};

/** One mistake often causes others, and a long list would fill several chat messages. */
const MAX_LISTED_ERRORS = 8;

const MAX_QUOTE_LENGTH = 140;

/** A counterexample of this many steps is read faster than a summary and the whole. */
const MAX_UNABRIDGED_STEPS = 7;

/** The catalog's figures are approximate, so a design below this multiple of the peak has nothing to spare. */
const MIN_HEADROOM_FACTOR = 1.1;

/** Bills that differ by less than this share are about the same. */
const SIMILAR_COST_SHARE = 0.1;

export interface VerdictTextOptions {
  /** The text that was judged. With it, each mistake quotes its line. */
  readonly designText?: string;
  /** Whether a long race has its decisive steps before the whole list, or in place of it. By default it has only the list. */
  readonly decisiveSteps?: 'first' | 'only';
  /** Whether to leave out an accepted design's search bounds, scope and components, which the caller offers on request. */
  readonly omitsScope?: boolean;
  /** Whether a warning is only its one line, because the caller offers the rest on request. */
  readonly omitsWarningSteps?: boolean;
}

export interface VerdictText {
  /** Plain text, such as `Rejected by the Races test` or `Rejected: wrong answer`. */
  readonly title: string;
  /** Each is Markdown with bold text, inline code and lists. */
  readonly paragraphs: readonly string[];
  /** The tests that passed and the judge's version. It is absent if no test has run. */
  readonly note?: string;
}

/** Whether the counterexample is a long race that a few of its steps explain. */
export const canAbridge = ({ counterexample: steps }: Verdict): boolean =>
  steps.length > MAX_UNABRIDGED_STEPS &&
  steps.some(({ cause, isDecisive }) => cause && isDecisive) &&
  steps.some(({ isDecisive }) => !isDecisive);

/** A step with its place in the whole counterexample, counting from 1. */
type NumberedStep = CounterexampleStep & { readonly number: number };

/** Lists the steps to read first: the decisive ones of a long race, or else all, without those that the next one implies. */
export function listKeySteps(verdict: Verdict): NumberedStep[] {
  const isAbridged = canAbridge(verdict);
  return verdict.counterexample.flatMap((step, index) =>
    step.isImplied || (isAbridged && !step.isDecisive) ? [] : { ...step, number: index + 1 },
  );
}

/** The steps keep their numbers, which a chat client would change in a numbered list. */
function formatDecisiveSteps(verdict: Verdict): string {
  const items = listKeySteps(verdict).map((step) => `- **Step ${step.number}:** ${describeStep(step)}`);
  return [`**Decisive steps** (${items.length} of ${verdict.counterexample.length})`, ...items].join('\n');
}

/** The topics that were left out qualify a result: that the design is accepted, or that its sizes fit. */
export const shouldShowScope = ({ verdict, headroom, notJudged }: Verdict): boolean =>
  notJudged.length > 0 && (verdict === 'accepted' || (verdict === 'not-judged' && headroom !== null));

/** Returns the headline, and then what it takes to trigger the bug, for a place that has room for only one paragraph. */
export const formatHeadline = ({ trigger, headline }: Verdict): string =>
  trigger ? `${headline} ${trigger}` : headline;

/**
 * Lists what a verdict opens with, in the order of a failed unit test. Each text has inline code in backticks. Where no
 * requirement was broken, this is only the headline, without a label.
 */
export function listOpeningLines(verdict: Verdict): { label?: string; text: string }[] {
  const { requirement, summary, trigger, fittedLines } = verdict;
  const fitted =
    fittedLines &&
    `Quorum fitted the sizes that you didn’t give to the load: \`${fittedLines.join('`; `')}\`.`;
  if (!requirement) return [{ text: [formatHeadline(verdict), fitted].filter(Boolean).join(' ') }];
  const cause = summary?.isWrongAnswer ? 'It fails even with one request at a time.' : trigger;
  return Object.entries({
    Requirement: requirement,
    Expected: summary?.expected,
    'What happened': summary?.happened ?? formatHeadline(verdict),
    Scenario: summary && [summary.story, summary.conditions, cause].filter(Boolean).join(' '),
    Clients: summary?.clients,
    Sizes: fitted,
  }).flatMap(([label, text]) => (text ? { label, text } : []));
}

/** Returns the opening lines as Markdown. */
export const formatOpening = (verdict: Verdict): string =>
  listOpeningLines(verdict)
    .map(({ label, text }) => (label ? `**${label}:** ${text}` : text))
    .join('\n');

/** A rejection is about one thing, so it has no warnings to read. */
export const listShownWarnings = ({ verdict, warnings = [] }: Verdict): readonly VerdictWarning[] =>
  verdict === 'rejected' ? [] : warnings;

export const formatWarningLine = ({ headline }: VerdictWarning): string => `**Warning:** ${headline}`;

/** Returns a warning with its steps, as paragraphs of Markdown. */
const describeWarning = (warning: VerdictWarning): string[] => [
  formatWarningLine(warning),
  ...(warning.requirement ? [`**Requirement:** ${warning.requirement}`] : []),
  warning.trace.map(formatStep).join('\n'),
];

export function describeVerdict(
  verdict: Verdict,
  { designText, decisiveSteps, omitsScope, omitsWarningSteps }: VerdictTextOptions = {},
): VerdictText {
  const { headline, counterexample, errors, components, nextQuestion, notJudged, passedTests } = verdict;
  const title = formatVerdictTitle(verdict);
  if (errors.length > 0) return { title, paragraphs: [headline, formatNotationErrors(errors, designText)] };
  const lead = canAbridge(verdict) && decisiveSteps;
  const isRejected = verdict.verdict === 'rejected';
  const isBrief = omitsScope && verdict.verdict === 'accepted';
  const headroom = !isRejected && describeHeadroom(verdict);
  const paragraphs = [
    formatOpening(verdict),
    !isBrief && describeBounds(verdict),
    lead && formatDecisiveSteps(verdict),
    lead === 'first' && '**All steps**',
    lead !== 'only' && counterexample.map(formatStep).join('\n'),
    lead !== 'only' && describeFoldedSteps(verdict),
    shouldShowCost(verdict) &&
      [formatCost(verdict, !isBrief), ...(isBrief ? [] : components.map(formatComponent))]
        .filter(Boolean)
        .join('\n'),
    headroom && `**${hasHeadroom(verdict) ? 'Headroom:' : 'Warning: No headroom.'}** ${headroom}`,
    !isBrief && shouldShowScope(verdict) && `**Not tested:** ${joinWithAnd(notJudged)}.`,
    ...listShownWarnings(verdict).flatMap(omitsWarningSteps ? formatWarningLine : describeWarning),
    nextQuestion && `**${labelNextQuestion(nextQuestion)}:** ${nextQuestion.text}`,
  ];
  return {
    title,
    paragraphs: paragraphs.flatMap((paragraph) => paragraph || []),
    note: `${passedTests.length > 0 ? `Passed: ${joinWithAnd(passedTests)}. ` : ''}Judge version ${verdict.judgeVersion}.`,
  };
}

/** Returns a verdict's title, and a few sentences of Markdown that give its reason or its cost. */
export function summarizeVerdict(verdict: Verdict): { title: string; reason: string } {
  const { headline, monthlyCost } = verdict;
  const details =
    verdict.verdict === 'rejected'
      ? [formatHeadline(verdict)]
      : [
          verdict.verdict === 'not-judged' && headline,
          // Only the step says what to write instead.
          verdict.test === 'Paths' && verdict.counterexample[0]?.text,
          monthlyCost !== null &&
            `It costs about ${formatBill(Number(monthlyCost.toPrecision(2)))} per month, without traffic to users.`,
          describeHeadroom(verdict),
        ];
  return { title: formatVerdictTitle(verdict), reason: details.filter(Boolean).join(' ') };
}

/** Says how far the search behind an accepted verdict went. Returns undefined for other verdicts, and for those without bounds. */
export function describeBounds({ verdict, bounds }: Verdict): string | undefined {
  if (verdict !== 'accepted' || !bounds) return undefined;
  const {
    scenarios,
    sampledScenarios,
    secondUses,
    clients,
    faults,
    pauseSeconds,
    horizonSeconds,
    variants = [],
    simulation,
    walks,
  } = bounds;
  const limits = [
    `up to ${formatCountWithNoun(clients, 'client')} at a time`,
    faults > 0 ? formatCountWithNoun(faults, 'fault') : 'no faults',
    pauseSeconds > 0 ? '1 pause' : 'no pauses',
  ];
  const sentences = [
    `The Races test searched ${formatCountWithNoun(scenarios, 'scenario')}, with ${joinWithAnd(limits)}.`,
    `The longest covered ${formatSpokenDuration(horizonSeconds)} of simulated time.`,
    secondUses &&
      `It searched ${secondUses.searched < secondUses.total ? `a sample of ${secondUses.searched} out of ` : ''}${secondUses.total} more scenarios that start where earlier requests left off, such as on an expired or reused row.`,
    variants.length > 0 && `It searched the scenarios again with ${variants.join(', and again with ')}.`,
    sampledScenarios && 'Where there were too many orders of events to try them all, it tried a sample.',
    simulation &&
      `Then it made ${formatCountWithNoun(simulation.runs, 'random run')}, with ${formatCountWithNoun(simulation.requests, 'request')} in all from up to ${formatCountWithNoun(simulation.clients, 'client')}.`,
    simulation?.undecidedRuns &&
      `It could not decide ${formatCountWithNoun(simulation.undecidedRuns, 'other run')}.`,
    walks &&
      `Then it took ${formatCountWithNoun(walks.runs, 'random walk')} through those scenarios, with up to ${walks.faults} faults.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** A rejection is about one thing, so it leaves out the bill unless the sizes are what failed. */
export const shouldShowCost = ({ verdict, test }: Verdict): boolean =>
  verdict !== 'rejected' || test === 'Capacity';

/** Returns the whole verdict as plain text. Code stays in backticks. */
export function formatVerdict(verdict: Verdict): string {
  const { title, paragraphs, note } = describeVerdict(verdict);
  return [title, ...paragraphs, ...(note === undefined ? [] : [note])].join('\n\n').replaceAll('**', '');
}

export function formatVerdictTitle({ verdict, test, errors, summary }: Verdict): string {
  if (errors.length > 0) return 'Not judged: the text has mistakes';
  if (summary?.isWrongAnswer) return 'Rejected: wrong answer';
  return verdict === 'rejected' && test ? `Rejected by the ${test} test` : VERDICT_LABELS[verdict];
}

export const formatNotationError = ({ line, message }: NotationError): string => `Line ${line}: ${message}`;

/** Returns a Markdown list of the first few mistakes. Given the design's text, each quotes its line. */
export function formatNotationErrors(errors: readonly NotationError[], designText = ''): string {
  const sources = designText.split(/\r\n?|\n/);
  const lines = errors.slice(0, MAX_LISTED_ERRORS).map((error, index) => {
    // A backtick would end the quotation, and a control character could reorder the text around it.
    const source = sources[error.line - 1]
      ?.replace(/\s+/g, ' ')
      .replace(/[`\p{Cc}\p{Cf}]/gu, '')
      .trim();
    const isQuoted = source && errors[index + 1]?.line !== error.line;
    return `- ${formatNotationError(error)}${isQuoted ? `\n  You wrote: \`${truncate(source, MAX_QUOTE_LENGTH)}\`` : ''}`;
  });
  const omittedCount = errors.length - lines.length;
  return [...lines, ...(omittedCount > 0 ? [`- And ${omittedCount} more.`] : [])].join('\n');
}

/** Introduces the explanation of the step at which things went wrong. */
export const CAUSE_LABEL = 'This is where it goes wrong.';

const describeStep = ({ text, line, cause }: CounterexampleStep): string =>
  `${text}${line === undefined ? '' : ` (line ${line})`}${cause ? ` ← **${CAUSE_LABEL}** ${cause}` : ''}`;

/** Returns an item of a numbered Markdown list. */
export const formatStep = (step: CounterexampleStep, index: number): string =>
  `${index + 1}. ${describeStep(step)}`;

/** Says how many steps were left out of a counterexample. Returns undefined if none was. */
export const describeFoldedSteps = ({ foldedSteps }: Verdict): string | undefined =>
  foldedSteps &&
  `Not shown: ${formatCountWithNoun(foldedSteps.length, 'step')} that ${foldedSteps.length === 1 ? 'repeats another or doesn’t' : 'repeat others or don’t'} affect the result.`;

function formatCost(verdict: Verdict, hasComponents: boolean): string | undefined {
  if (verdict.monthlyCost === null) return undefined;
  const sentences = [
    `**Cost:** ${formatBill(verdict.monthlyCost)} per month, without traffic to users.`,
    compareCost(verdict),
    hasComponents && 'Rates and utilization are at the peak.',
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Returns a sentence that compares the bill with that of the cheapest listed design, if the verdict has one. */
export function compareCost({ monthlyCost, lowestListedCost }: Verdict): string | undefined {
  if (monthlyCost === null || !lowestListedCost) return undefined;
  const ratio = monthlyCost / lowestListedCost;
  const comparison =
    Math.abs(ratio - 1) < SIMILAR_COST_SHARE
      ? 'about the same as'
      : ratio > 1
        ? `${formatAmount(Number(ratio.toPrecision(2)))} times as much as`
        : `${Math.floor(100 * (1 - ratio))}% less than`;
  return `That is ${comparison} the cheapest listed design.`;
}

/** Says how busy a component is at the peak, as a phrase such as `62% utilization`. */
export function describeUtilization({ utilization, billedUse }: ComponentUsage): string {
  if (utilization !== null && utilization >= 100) {
    const excess = `${formatAmount(utilization)} times the limit`;
    return billedUse ? `billed for ${billedUse}, with its hottest key at ${excess}` : excess;
  }
  if (!billedUse)
    return utilization === null ? 'no fixed limit' : `${formatUtilization(utilization)} utilization`;
  const hottestKey =
    utilization === null ? '' : `, with its hottest key at ${formatUtilization(utilization)} of the limit`;
  return `billed for ${billedUse}${hottestKey}`;
}

function formatComponent(component: ComponentUsage): string {
  const { name, description, monthlyCost, utilization, billedUse } = component;
  const load = utilization === null && !billedUse ? '' : `, ${describeUtilization(component)}`;
  return `- \`${name}\` (${description}): ${formatBill(monthlyCost)}${load}`;
}

export const hasHeadroom = ({ headroom }: Verdict): boolean =>
  !headroom || headroom.factor >= MIN_HEADROOM_FACTOR;

const formatMultiple = ({ factor }: Saturation) => `about ${formatAmount(factor)} times`;

/** Says in a sentence or two what saturates first as traffic grows. Returns undefined if there is nothing to say. */
export function describeHeadroom(verdict: Verdict): string | undefined {
  const { headroom, nextQuestion } = verdict;
  // Older stored verdicts didn't look at every service, and have no question.
  if (!headroom)
    return nextQuestion && verdict.monthlyCost !== null
      ? `Nothing saturates, even at ${MAX_TRAFFIC} times the peak.`
      : undefined;
  const { limitedBy, growingServices = [], next } = headroom;
  if (!hasHeadroom(verdict)) return `${capitalize(limitedBy)} saturates as soon as traffic exceeds the peak.`;
  const services = growingServices.map((name) => `\`${name}\``);
  const condition = services.length > 0 ? `, if you add instances of ${joinWithAnd(services)}` : '';
  const first = `${capitalize(limitedBy)} saturates first, at ${formatMultiple(headroom)} the peak${condition}.`;
  if (next === undefined) return first;
  return next
    ? `${first} With more instances, ${next.limitedBy} is next, at ${formatMultiple(next)}.`
    : `${first} With more instances, nothing does, even at ${MAX_TRAFFIC} times.`;
}

/** Returns the words that introduce the question, which say if Accepted doesn't cover it. */
export function labelNextQuestion({ coverage, followUp }: NextQuestion): string {
  if (!coverage) return 'Next question';
  const scope = followUp
    ? 'left for a follow-up'
    : coverage === 'partly judged'
      ? 'only partly judged'
      : coverage;
  return `Next question (${scope})`;
}

/** The fixed sentences of an audit, for a view that lays it out itself. */
export const AUDIT_NOTES = {
  unapplied:
    'This rule applied to no request or call in any run of the accepted design. That is fine if it is about a refusal that this design never gives.',
  unbroken: 'No change that was tried breaks it. To see that it works, write a design that should break it.',
  survivors: 'A change may be harmless. If it would be a bug in your system, the problem lacks a rule.',
  sentences:
    'Nothing can check that a rule’s sentence matches its query, so compare each counterexample with its sentence.',
  noRules: 'The problem has no rules, so no design can fail the Races test.',
} as const;

/** Says how many of the weakened designs were decided. */
export function describeAuditScope({ triedCount, totalCount }: ProblemAudit): string {
  const versions = `${formatCountWithNoun(totalCount, 'weakened version')} of the accepted design, each with one change`;
  return triedCount < totalCount
    ? `The judge decided ${triedCount} of ${versions}. It ran out of time or memory for the rest.`
    : `The judge tried ${versions}.`;
}

/** Says, as Markdown, which change breaks a rule. */
export const describeBreakingChange = ({ line, change }: DesignChange): string =>
  `To break it, ${change} on line ${line}.`;

function describeAuditedRule({ requirement, isApplied, example }: ProblemAudit['rules'][number]): string[] {
  const paragraphs = [`**Rule:** ${requirement}`];
  if (!isApplied) paragraphs.push(`**Warning:** ${AUDIT_NOTES.unapplied}`);
  if (!example) return [...paragraphs, AUDIT_NOTES.unbroken];
  const { verdict } = example;
  return [
    ...paragraphs,
    `${describeBreakingChange(example)} ${verdict.headline}`,
    verdict.counterexample.map(formatStep).join('\n'),
  ];
}

/** Returns an audit as Markdown. The sentences of the rules are not escaped. */
export function formatProblemAudit(audit: ProblemAudit): string {
  const { rules, survivors } = audit;
  const survivorParagraphs =
    survivors.length > 0
      ? [
          `**Still accepted:** ${formatCountWithNoun(survivors.length, 'change')}. ${AUDIT_NOTES.survivors}`,
          survivors.map(({ line, change }) => `- Line ${line}: ${change}`).join('\n'),
        ]
      : ['**Still accepted:** none of the changes that were tried.'];
  return [
    describeAuditScope(audit),
    ...rules.flatMap(describeAuditedRule),
    ...survivorParagraphs,
    rules.length > 0 ? AUDIT_NOTES.sentences : AUDIT_NOTES.noRules,
  ].join('\n\n');
}
