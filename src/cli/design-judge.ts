/** The subcommands of `quorum design` that belong to the judge. They keep no submissions, so nothing is locked. */

import { addNextQuestion, auditProblem, judgeDesign, stressDesign } from '@quorum/judge';
import { findFailedTest, findHintTopic, listProblemHints, listRejectionHints } from '@quorum/judge/hints';
import { buildArchitectureGraph, createBrief } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { createReadback, formatReadback } from '@quorum/judge/readback';
import { formatProblemAudit, formatVerdict, formatVerdictTitle } from '@quorum/judge/report';
import { listStressParagraphs, parseTraffic } from '@quorum/judge/stress-report';
import { createUnjudgedVerdict, type Verdict } from '@quorum/judge/verdict';
import { parseInteger, showProgressLine, UsageError, writeOutput } from './command-line.ts';
import { describeSizingOnly, formatBrief } from './design-brief.ts';
import { isFolder, type ResultCache, reportFolder, watchOperands } from './design-folder.ts';
import {
  assertNoImage,
  EmptyFileError,
  finishReport,
  formatDiagnostics,
  loadProblem,
  type OutputOptions,
  readDesignFile,
  requireDesign,
  requireTarget,
  toDiagnostics,
  writeParagraphs,
} from './design-input.ts';
import { type JudgeFlags, runJudge } from './design-judgment.ts';

/** `timeLimit` is the seconds that the audit may take. */
type AuditOptions = JudgeFlags & OutputOptions & { readonly timeLimit: number };

export async function runJudgeCommand(
  name: string,
  file: string | undefined,
  options: JudgeFlags & OutputOptions & { readonly watch?: true },
): Promise<void> {
  if (file === undefined && !isFolder(name))
    throw new UsageError(
      `${name} is not a folder. Use \`quorum design judge PROBLEM FILE\` or \`quorum design judge FOLDER\`.`,
    );
  const cache: ResultCache = new Map();
  function report(): Promise<void> {
    if (file === undefined) return reportFolder(name, undefined, options, cache);
    return isFolder(file) ? reportFolder(file, name, options, cache) : reportVerdict(name, file, options);
  }
  if (!options.watch) return report();
  if (file === undefined) return watchOperands([name], report);
  if (file === '-') throw new UsageError('--watch cannot watch standard input. Specify a file or a folder.');
  try {
    // No edit would repair a mistyped operand, so that ends the command.
    await loadProblem(name, options.followUp);
    if (!isFolder(file)) readDesignFile(file);
  } catch (error) {
    if (!(error instanceof EmptyFileError)) throw error;
  }
  return watchOperands([name, file], report);
}

/** @throws UsageError for a mistake in the design's text, after printing the verdict that lists them all. */
async function reportVerdict(name: string, file: string, options: JudgeFlags & OutputOptions): Promise<void> {
  const { format, out } = options;
  const jsonFields = createUnjudgedVerdict('The problem has a mistake, so no test has run.', []);
  const { specification, answers, warnings, text } = await requireTarget(name, { ...options, jsonFields });
  const judged = runJudge(specification, text ?? name, readDesignFile(file), options);
  const verdict = addNextQuestion(specification, judged, answers);
  const errors = toDiagnostics(file, 'error', verdict.errors);
  const diagnostics = [...errors, ...warnings];
  if (format === 'json') writeOutput(JSON.stringify({ ...verdict, diagnostics }, null, 1), out);
  else if (format === 'text') {
    const paragraphs =
      errors.length > 0
        ? [formatVerdictTitle(verdict)]
        : [formatVerdict(verdict), ...describeSizingOnly(specification)];
    writeParagraphs([...paragraphs, formatDiagnostics(diagnostics)], out);
  } else if (errors.length === 0) {
    const { writeDiagram } = await import('./design-images.ts');
    await writeDiagram(verdict, options);
  }
  finishReport(verdict.verdict === 'accepted', errors, options);
}

function describeProof(name: string, isBuiltIn: boolean | undefined, verdict: Verdict | null): string {
  if (verdict?.verdict === 'accepted') return 'Proven: this design is accepted.';
  if (isBuiltIn) return 'Proven: this problem comes with an accepted design.';
  return verdict
    ? 'Unproven: this design is not accepted. Either it is wrong, or the problem asks for too much.'
    : `Unproven: only an accepted design shows that the requirements can be met. Start one with \`quorum design starter ${name}\`, and add its file to this command.`;
}

function judgeAndAudit(specification: Specification, file: string, options: AuditOptions) {
  const jsonFields = { status: 'unproven', brief: createBrief(specification), verdict: null, audit: null };
  const { text } = requireDesign(specification, file, { ...options, jsonFields });
  const verdict = judgeDesign(specification, text);
  if (verdict.verdict !== 'accepted') return { verdict };
  showProgressLine('Judging weakened versions of the design…');
  const deadlineMs = performance.now() + 1000 * options.timeLimit;
  const audit = auditProblem(specification, text, { shouldStop: () => performance.now() > deadlineMs });
  showProgressLine('');
  return { verdict, audit };
}

/** @throws UsageError for a mistake in the problem's text, after printing them all. */
export async function reportProblem(
  name: string,
  file: string | undefined,
  options: AuditOptions,
): Promise<void> {
  assertNoImage('design check-problem', options);
  const { target, diagnostics } = await loadProblem(name, options.followUp);
  const { verdict = null, audit = null } =
    target && file !== undefined ? judgeAndAudit(target.specification, file, options) : {};
  if (options.format === 'json') {
    const status = target ? (audit || target.isProven ? 'proven' : 'unproven') : 'invalid';
    const brief = target ? createBrief(target.specification) : null;
    writeOutput(JSON.stringify({ status, diagnostics, brief, verdict, audit }, null, 1), options.out);
  } else {
    const details = audit ? formatProblemAudit(audit) : verdict && formatVerdict(verdict);
    const proof = [describeProof(name, target?.isProven, verdict), details ?? undefined];
    writeParagraphs(
      [target && !verdict && formatBrief(target), formatDiagnostics(diagnostics), ...(target ? proof : [])],
      options.out,
    );
  }
  finishReport(!verdict || audit !== null, diagnostics, options);
}

/** @throws UsageError for an image format, or for the first mistake in the design's text. */
export function reportReadback(specification: Specification, file: string, options: OutputOptions): void {
  assertNoImage('design explain', options);
  const { format, out } = options;
  const { brief, design } = requireDesign(specification, file, options);
  const sections = createReadback(brief, design);
  writeOutput(format === 'json' ? JSON.stringify(sections, null, 1) : formatReadback(sections), out);
}

export async function reportStress(
  specification: Specification,
  file: string,
  { traffic, killed }: { readonly traffic: string; readonly killed: readonly string[] },
  options: OutputOptions,
): Promise<void> {
  const { format, out } = options;
  const settings = { traffic: parseTraffic(traffic), killed };
  const { text, brief, design } = requireDesign(specification, file, options);
  const result = stressDesign(specification, text, settings);
  if (format === 'json') return writeOutput(JSON.stringify(result, null, 1), out);
  if (format === 'text') {
    const paragraphs = [result.headline, ...listStressParagraphs(result), ...result.notes];
    return writeParagraphs(paragraphs, out);
  }
  const { writeStressImage } = await import('./design-images.ts');
  await writeStressImage(buildArchitectureGraph(brief, design), result, options);
}

/** @param file A design to judge, so that only the hints for its rejection are given. */
export function reportHint(
  specification: Specification,
  numberText: string,
  file: string | undefined,
  options: OutputOptions,
): void {
  const verdict = file && judgeDesign(specification, requireDesign(specification, file, options).text);
  const hints = verdict
    ? [
        ...listRejectionHints(findHintTopic(verdict)),
        ...listProblemHints(specification.hints, findFailedTest(verdict)),
      ]
    : listProblemHints(specification.hints);
  if (hints.length === 0) throw new UsageError(`This ${verdict ? 'verdict' : 'problem'} has no hints.`);
  const number = parseInteger(numberText, 'The hint', 1, hints.length);
  writeOutput(`Hint ${number} of ${hints.length}: ${hints[number - 1]}`, options.out);
}
