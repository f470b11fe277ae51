/** Reports a run's checks in chat: briefly under the diagram, and in full on request. */

import type { PropertyResult, RunConfig, RunSummary } from '@quorum/sim';
import { formatFailedCheck, formatPassedChecks, listFailedChecks, UNTESTED_CHECK_REASON } from '@quorum/sim';
import { capitalize, formatCountWithNoun } from '@quorum/util';
import { heading, privateReply, type Reply, text } from '../../chat/index.ts';
import { simulationSummaryJob } from './jobs.ts';
import type { RunContext } from './services.ts';

const endSentence = (sentence: string) => sentence.replace(/\.?$/, '.');

const nameFailure = (verdict: PropertyResult) =>
  `${verdict.isGuaranteed ? '✗' : '△'} **${formatFailedCheck(verdict)}**`;

const formatExemption = ({ holds, exemptionReason }: PropertyResult) =>
  holds || !exemptionReason ? '' : ` ${exemptionReason}`;

/** Explains each failed check. A reason that several of them share is given only once. */
const formatFailures = (failed: readonly PropertyResult[]) =>
  failed.map((verdict) => {
    const isFirst = verdict === failed.find((other) => other.exemptionReason === verdict.exemptionReason);
    return `${nameFailure(verdict)} — ${endSentence(verdict.detail)}${isFirst ? formatExemption(verdict) : ''}`;
  });

const formatWarning = (warning: string) => `△ **Warning: ${warning}**`;

/** Names the most serious failure on one line, and counts the others. It returns undefined if nothing went wrong. */
export function formatFailuresBriefly({ verdicts, warning }: RunSummary): string | undefined {
  const [first, ...others] = listFailedChecks(verdicts);
  if (!first) return warning && formatWarning(warning);
  return `${nameFailure(first)}${others.length > 0 ? ` (and ${others.length} more)` : ''}`;
}

/** Beside a story, only a broken guarantee gets a line. A warning would repeat what the story says. */
export function formatBrokenGuarantee(summary: RunSummary): string | undefined {
  const isBroken = summary.verdicts.some(({ holds, isGuaranteed }) => isGuaranteed && !holds);
  return isBroken ? formatFailuresBriefly(summary) : undefined;
}

/** Explains each failed check, counts the ones that passed, and names the ones that the run didn't test. */
export function formatCheckResults(summary: RunSummary): string {
  const { verdicts, untestedChecks = [], warning } = summary;
  const failed = listFailedChecks(verdicts);
  const passedCount = verdicts.length - failed.length;
  const passed =
    failed.length === 0
      ? formatPassedChecks(summary)
      : `${formatCountWithNoun(passedCount, 'other check')} passed`;
  return [
    ...formatFailures(failed),
    ...(warning !== undefined && failed.length === 0 ? [formatWarning(warning)] : []),
    ...(passedCount > 0 ? [`✓ ${passed}`] : []),
    ...(untestedChecks.length > 0 ? [`○ Not tested in this run: ${untestedChecks.join(', ')}`] : []),
  ].join('\n');
}

/** Explains the checks that the mutant fails, and says which of them the correct protocol passes. */
export function formatMutantCheckResults(original: RunSummary, mutant: RunSummary): string {
  const failed = listFailedChecks(mutant.verdicts);
  const passed = failed.filter(({ property }) =>
    original.verdicts.some((v) => v.property === property && v.holds),
  );
  if (passed.length === 0) return formatCheckResults(mutant);
  const checks =
    passed.length < failed.length
      ? `these checks: ${passed.map(({ property }) => property).join(', ')}`
      : passed.length === 1
        ? 'this check'
        : 'these checks';
  return [...formatFailures(failed), `✓ The correct version passes ${checks}.`].join('\n');
}

/** Lists every check of a run with its result and its definition. */
export async function buildRunChecksReply(runConfig: RunConfig, context: RunContext): Promise<Reply> {
  const {
    title,
    verdicts,
    untestedChecks = [],
  } = await context.workers.run(simulationSummaryJob, { runConfig });
  const { properties } = context.scenarios.get(runConfig.scenario);
  const formatLine = (sign: string, property: string, result: string) =>
    `${sign} **${capitalize(property)}** (${result}): ${endSentence(properties[property]?.description ?? property)}`;
  const formatCheck = (verdict: PropertyResult) => {
    const { property, holds, isGuaranteed } = verdict;
    const [sign, result] = holds
      ? ['✓', 'passed']
      : isGuaranteed
        ? ['✗', 'failed']
        : ['△', 'failed, but not guaranteed here'];
    return `${formatLine(sign, property, result)}${formatExemption(verdict)}`;
  };
  return privateReply(
    heading(`${title}: checks for this run`),
    ...verdicts.map((v) => text(formatCheck(v))),
    ...untestedChecks.map((property) =>
      text(`${formatLine('○', property, 'not tested')} ${UNTESTED_CHECK_REASON}`),
    ),
  );
}
