import { readFileSync } from 'node:fs';
import type { Command } from '@commander-js/extra-typings';
import { formatJudgeNotationHelp } from '@quorum/judge/notation';
import { formatTitledHeadline } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { simulateAndBuildDesignView } from '../design/diagram/lab-response.ts';
import { renderDesignSvg } from '../design/diagram/svg.ts';
import { applyDesignSettingOverrides } from '../design/edit/variants.ts';
import { loadDesignLibrary } from '../design/examples/library.ts';
import { DESIGN_FAULT_OPTIONS } from '../design/model/fault-description.ts';
import type { DesignRunConfig } from '../design/model/run-config.ts';
import { formatDesign } from '../design/text/format.ts';
import { getDesignHelp } from '../design/text/help-topics.ts';
import { importDrawing, NOT_A_DRAWING_MESSAGE } from '../design/text/import/drawing.ts';
import { detectDrawingFormat } from '../design/text/import/formats.ts';
import { describeProposal, formatProposalAsDesign } from '../design/text/import/proposal-text.ts';
import { summarizeDesignInterpretation } from '../design/text/interpretation.ts';
import { formatDesignAsMermaid } from '../design/text/mermaid/write.ts';
import {
  type DesignLabRequest,
  type DesignReport,
  formatDesignIssue,
  parseAndCheckDesign,
} from '../design/verdict/evaluate.ts';
import { parseDesignFault } from '../design/verdict/fault-input.ts';
import { describeDesignReport, formatFixLine, formatTargetLine } from '../design/verdict/report-text.ts';
import { convertSvgToPng } from '../infra/render/render.ts';
import {
  createChoiceOption,
  createIntegerOption,
  describeReadError,
  EXIT_FAILURE,
  enterCallerDirectory,
  parseChoice,
  UsageError,
  writeOutput,
} from './command-line.ts';
import { addJudgeCommands } from './design-judge.ts';

const DETAILS = `
judge, starter, brief and hint belong to the judge, whose notation \`help judge\` explains.
The other commands run the sandbox, where a design can be a file, - for standard input, or a problem
from the library. For example, uber is that problem's first design, which fails under load, and
uber:working is its working design. A file can also be an Excalidraw, draw.io or Mermaid drawing.
Exit status: 0 accepted, or all SLOs were met; 1 rejected or not judged, or an SLO was missed or is
undetermined; 2 bad input.`;

const DESIGN_DESCRIPTION = 'a file, -, or a library problem';
const FORMATS = ['text', 'json', 'svg', 'png'] as const;

/** Adds the options that all `design` subcommands share. */
function defineOptions(command: Command) {
  return command
    .addOption(
      createIntegerOption(
        '--seed <n>',
        'the first of the five seeds used to evaluate the SLOs',
        0,
        Number.MAX_SAFE_INTEGER - 10,
      ).default(1),
    )
    .addOption(
      createIntegerOption(
        '--seconds <n>',
        'simulated time (default: long enough to measure the percentiles)',
        1,
        86_400,
      ),
    )
    .addOption(createChoiceOption('--format <format>', 'output format', FORMATS).default('text' as const))
    .option('--out <file>', 'write to a file instead of stdout')
    .option('--light', 'use the light theme for images')
    .option('--list', 'list the library problems');
}

type Options = ReturnType<ReturnType<typeof defineOptions>['opts']>;

export function configureCliCommand(command: Command): void {
  const design = defineOptions(command)
    .configureHelp({ showGlobalOptions: true })
    .addHelpText('afterAll', DETAILS)
    .hook('preAction', enterCallerDirectory);
  const loadConfig = (name: string): DesignRunConfig => {
    const { seed, seconds } = design.opts();
    return { text: readDesignText(name), seed, faults: [], ...(seconds !== undefined && { seconds }) };
  };

  addJudgeCommands(design, () => design.opts());
  design
    .command('run')
    .description('Run a design under load and report its SLOs, bottleneck, and suggested fixes')
    .argument('<design>', DESIGN_DESCRIPTION)
    .action((name) =>
      runAndReport({ kind: 'run', runConfig: loadConfig(name), shouldFindFixes: true }, design.opts()),
    );
  design
    .command('check')
    .description('Review a design for problems without running it')
    .argument('<design>', DESIGN_DESCRIPTION)
    .action((name) => checkDesign(readDesignText(name), design.opts()));
  design
    .command('break')
    .description('Run a design under load and inject a fault partway through')
    .argument('<design>', DESIGN_DESCRIPTION)
    .option(
      '--how <fault:component>',
      `the fault, such as kill:orders or traffic (${DESIGN_FAULT_OPTIONS.map((fault) => fault.value).join(', ')})`,
    )
    .option('--at <seconds>', 'when the fault starts (default: a third of the run)')
    .option('--for <seconds>', 'how long it lasts (default: a third of the run)')
    .action((name, options) => {
      const config = loadConfig(name);
      const [kind = '', component = '', duration = options.for] = (options.how ?? '').split(':');
      const fault = parseDesignFault(
        parseAndCheckDesign(config.text).design,
        kind,
        component,
        duration,
        options.at,
      );
      return runAndReport(
        { kind: 'run', runConfig: { ...config, faults: [fault] }, shouldFindFixes: true },
        design.opts(),
      );
    });
  design
    .command('compare')
    .description('Run two designs with the same traffic')
    .argument('<design>', DESIGN_DESCRIPTION)
    .argument('[other]', 'the design to compare with')
    .option('--set <change>', "compare with a modified copy instead, such as 'seats: 20 connections'")
    .action((name, otherName, { set }) => {
      const config = loadConfig(name);
      let otherRunConfig: DesignRunConfig;
      if (otherName !== undefined && set === undefined) otherRunConfig = loadConfig(otherName);
      else if (otherName === undefined && set !== undefined)
        otherRunConfig = { ...config, text: applyDesignSettingOverrides(config.text, set) };
      else throw new UsageError('compare needs two designs, or one design and --set.');
      return runAndReport({ kind: 'compare', runConfig: config, otherRunConfig }, design.opts());
    });
  design
    .command('limit')
    .description('Find the maximum throughput at which a design meets its SLOs')
    .argument('<design>', DESIGN_DESCRIPTION)
    .action((name) => runAndReport({ kind: 'load-test', runConfig: loadConfig(name) }, design.opts()));
  design
    .command('show')
    .description('Print a design as text, with what was assumed, and as a Mermaid diagram')
    .argument('<design>', DESIGN_DESCRIPTION)
    .action((name) => {
      const { design: parsed, diagnostics } = parseAndCheckDesign(readDesignText(name));
      // The diagnostics are comments, so that the first part of the output is still a valid design.
      const text = [
        formatDesign(parsed),
        ...diagnostics.map((diagnostic) => `// ${formatDesignIssue(diagnostic)}`),
      ];
      writeOutput(`${text.join('\n')}\n\n${formatDesignAsMermaid(parsed)}`, design.opts().out);
    });
  design
    .command('import')
    .description('Convert an Excalidraw, draw.io or Mermaid drawing to a design that you can correct and run')
    .argument('<drawing>', 'a file, or - for standard input')
    .addOption(createIntegerOption('--page <n>', 'the page of a draw.io file', 1, 1000).default(1))
    .action((name, { page }) => writeOutput(convertDrawing(readSource(name), page - 1), design.opts().out));
  design
    .command('help')
    .description('Explain the design notation')
    .argument(
      '[topic...]',
      'a component type, a setting, calls, slos, diagrams or judge (default: an overview)',
    )
    .action((words) => {
      if (words[0]?.toLowerCase() === 'judge')
        return writeOutput(formatJudgeNotationHelp(), design.opts().out);
      const { title, example, markdown } = getDesignHelp(words.join(' '));
      const paragraphs = [`Design notation: ${title}`, example, markdown.replaceAll('**', '')];
      writeOutput(paragraphs.filter((one) => one !== undefined).join('\n\n'), design.opts().out);
    });

  // This action runs only when no subcommand matched.
  design.allowExcessArguments().action(({ list, out }) => {
    if (!list)
      parseChoice(
        design.args[0] ?? '',
        'The subcommand',
        design.commands.map((verb) => verb.name()),
      );
    const lines = loadDesignLibrary().references.map(
      (problem) => `${problem.id.padEnd(20)} ${problem.title}`,
    );
    writeOutput(lines.join('\n'), out);
  });
}

async function runAndReport(request: DesignLabRequest, { format, out, light }: Options): Promise<void> {
  const { view, reports } = simulateAndBuildDesignView(request);
  if (format === 'svg' || format === 'png') {
    const svg = await renderDesignSvg(view, light ? 'light' : 'dark');
    writeOutput(format === 'svg' ? svg : (await convertSvgToPng(svg)).bytes, out);
  } else if (format === 'json') writeOutput(JSON.stringify(reports, null, 1), out);
  else writeOutput(reports.map(formatReport).join('\n\nCompared with\n\n'), out);
  // A load test always ends by missing a target, so that is not a failure.
  if (
    reports.some((report) =>
      request.kind === 'load-test' ? report.isLimitUndetermined : report.verdict?.isMet === false,
    )
  )
    process.exitCode = EXIT_FAILURE;
}

function checkDesign(text: string, { format, out }: Options): void {
  const { design, diagnostics, problems } = parseAndCheckDesign(text);
  const problemCount = problems.length + diagnostics.filter(({ kind }) => kind === 'unrecognized').length;
  writeOutput(
    format === 'json'
      ? JSON.stringify({ title: design.title, problems, diagnostics }, null, 1)
      : [
          `${design.title}: ${problemCount === 0 ? 'no problems found' : formatCountWithNoun(problemCount, 'problem')}`,
          `Interpreted as: ${summarizeDesignInterpretation(design)}`,
          ...problems.map((problem) => `⚠ ${formatDesignIssue(problem)}`),
          ...diagnostics.map((diagnostic) => `  ${formatDesignIssue(diagnostic)}`),
        ].join('\n'),
    out,
  );
  if (problemCount > 0) process.exitCode = EXIT_FAILURE;
}

function formatReport(report: DesignReport): string {
  const { load, targets, cost, fixSummary, fixes, warnings } = describeDesignReport(report);
  return [
    formatTitledHeadline(report),
    load,
    '',
    ...targets.map(formatTargetLine),
    ...cost.lines.map((line) => `  ${line}`),
    `  ${cost.total} per month. ${cost.note}`,
    ...cost.sources.map(({ source, accessedOn }) => `  Source: ${source}, ${accessedOn}`),
    ...(fixSummary === undefined ? [] : ['', fixSummary]),
    ...fixes.map((fix) => `  ${formatFixLine(fix)}`),
    ...warnings,
    ...[...report.problems, ...report.diagnostics].map(formatDesignIssue),
    ...report.defaultedSettings.map((line) => `Defaults for ${line}`),
  ].join('\n');
}

/** Reads a design, which may be an Excalidraw or draw.io drawing. The parser reads Mermaid itself. */
function readDesignText(name: string): string {
  const source = readSource(name);
  return detectDrawingFormat(source) ? convertDrawing(source, 0) : source;
}

/** Returns a drawing in the notation. The mapping goes to stderr, so that stdout can be a design or JSON. */
function convertDrawing(source: string, pageIndex: number): string {
  const proposal = importDrawing(source, pageIndex);
  if (!proposal) throw new UsageError(NOT_A_DRAWING_MESSAGE);
  const lines = [
    'Imported as:',
    ...describeProposal(proposal).map((line) => `  ${line}`),
    'To correct this, save it with `quorum design import DRAWING --out FILE` and edit the file.',
  ];
  process.stderr.write(`${lines.join('\n')}\n`);
  return formatProposalAsDesign(proposal);
}

/**
 * Reads a file or a library problem. A file comes first, because it may share its name with an alias such as `cache`.
 *
 * @throws UsageError if `name` is neither.
 */
function readSource(name: string): string {
  try {
    return readFileSync(name === '-' ? 0 : name, 'utf8');
  } catch (error) {
    const { findDesignText, suggestId } = loadDesignLibrary();
    const text = findDesignText(name);
    if (text !== undefined) return text;
    const suggestion = suggestId(name);
    throw new UsageError(
      `Cannot read ${name}: ${describeReadError(error)}.${suggestion ? ` Did you mean ${suggestion}?` : ''} Specify a file, - for standard input, or a problem from --list.`,
    );
  }
}
