/** The subcommands of `quorum design` that belong to the judge. They keep no submissions, so nothing is locked. */
import type { Command } from '@commander-js/extra-typings';
import { auditProblem, judgeDesign, stressDesign } from '@quorum/judge';
import { findFailedTest, findHintTopic, listProblemHints, listRejectionHints } from '@quorum/judge/hints';
import {
  buildArchitectureGraph,
  createBrief,
  createStarter,
  describeDeepDives,
  listBriefSections,
} from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { PROBLEM_TEMPLATE } from '@quorum/judge/problem-text';
import { createReadback, formatReadback } from '@quorum/judge/readback';
import { formatProblemAudit, formatVerdict, formatVerdictTitle } from '@quorum/judge/report';
import { listStressParagraphs, parseTraffic, type StressSettings } from '@quorum/judge/stress-report';
import type { Verdict } from '@quorum/judge/verdict';
import { loadJudgedProblem } from '../content/problems/judged.ts';
import { listJudgedTitles, requireJudgedTarget } from '../content/problems/judged-targets.ts';
import type { DiagramLayout } from '../infra/render/diagram-layout.ts';
import { buildSequenceView } from '../infra/render/judge/sequence.ts';
import { layoutSequence } from '../infra/render/judge/sequence-layout.ts';
import { layoutStress } from '../infra/render/judge/stress.ts';
import { convertSvgToPng, renderLayoutSvg } from '../infra/render/render.ts';
import {
  createIntegerOption,
  parseInteger,
  showProgressLine,
  UsageError,
  writeOutput,
} from './command-line.ts';
import { isFolder, type ResultCache, reportFolder, watchOperands } from './design-folder.ts';
import {
  assertNoImage,
  finishReport,
  formatDiagnostics,
  isProblemPath,
  loadProblem,
  type OutputOptions,
  readDesignFile,
  requireDesign,
  requireTarget,
  type Target,
  toDiagnostics,
  writeParagraphs,
} from './design-input.ts';
import {
  type JudgeFlags,
  listDeepCheckParagraphs,
  runJudge,
  startTimeLimit,
  toJudgmentJson,
} from './design-judgment.ts';

const PROBLEM_DESCRIPTION = 'a problem or tutorial, such as payments, or a .problem file';
const FOLLOW_UP_DESCRIPTION = 'use the first follow-up; for another, write PROBLEM:follow-up-2';

const FOLDER_HELP = `
With only a folder, each .design file in it is judged against the nearest .problem file, beside it or above it.
If there are several, the design's name must start with its problem's. Designs under rejected/ must be rejected.`;

const createTimeLimitOption = (subject: string) =>
  createIntegerOption('--time-limit <seconds>', `how long ${subject} may take`, 1, 86_400).default(60);

/** @param getOptions Returns the options of `quorum design`, once they have been parsed. */
export function addJudgeCommands(design: Pick<Command, 'command'>, getOptions: () => OutputOptions): void {
  design
    .command('judge')
    .description('Judge a design for a problem: accept it, or show a counterexample')
    .usage('[options] <problem> <file> | [problem] <folder>')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('[file]', 'the design, a folder of designs, or - for standard input')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .option('--deep', 'after Accepted, also search with a third client and with a second fault')
    .addOption(createTimeLimitOption('each Deep check'))
    .option('--watch', 'judge again whenever a file changes')
    .addHelpText('after', FOLDER_HELP)
    .action((name, file, flags) => runJudgeCommand(name, file, { ...getOptions(), ...flags }));
  design
    .command('template')
    .description('Print the text to start your own problem from')
    .argument('[problem]', 'a built-in problem to copy (default: a template with load and no rules)')
    .action(async (name) =>
      writeOutput(name === undefined ? PROBLEM_TEMPLATE : await requireProblemText(name), getOptions().out),
    );
  design
    .command('check-problem')
    .description("List a problem's errors and warnings, and with a design, what its rules catch and miss")
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('[file]', 'a design that should be accepted, or - for standard input')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .addOption(createTimeLimitOption('judging the weakened designs'))
    .action((name, file, flags) => reportProblem(name, file, { ...getOptions(), ...flags }));
  design
    .command('stress')
    .description('Show a design at more traffic, or with components killed')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('<file>', 'the design, or - for standard input')
    .option('--traffic <multiple>', "a multiple of the problem's peak, from 1x to 100x", '1x')
    .option(
      '--kill <name>',
      'a component that loses one server, or a third party that is down (repeatable)',
      (name, earlier: string[] = []) => [...earlier, ...name.split(',')],
    )
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, file, { traffic, kill = [], followUp }) => {
      const { specification } = await requireTarget(name, followUp);
      const settings = { traffic: parseTraffic(traffic), killed: kill };
      await reportStress(specification, file, settings, getOptions());
    });
  design
    .command('explain')
    .description('Say in plain English what a design does, without judging it')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('<file>', 'the design, or - for standard input')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, file, { followUp }) => {
      const { specification } = await requireTarget(name, followUp);
      reportReadback(specification, file, getOptions());
    });
  design
    .command('starter')
    .description('Print the text to start a problem from')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, { followUp }) => {
      const { specification } = await requireTarget(name, followUp);
      writeOutput(createStarter(createBrief(specification)), getOptions().out);
    });
  design
    .command('brief')
    .description("Print a problem's operations and requirements")
    .argument('[problem]', `${PROBLEM_DESCRIPTION} (default: list them)`)
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, { followUp }) =>
      writeParagraphs(
        [name === undefined ? await formatProblemList() : formatBrief(await requireTarget(name, followUp))],
        getOptions().out,
      ),
    );
  design
    .command('hint')
    .description('Print one hint for a problem')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('[number]', 'which hint', '1')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .option('--design <file>', 'judge this design, and give only the hints for its rejection')
    .action(async (name, numberText, { followUp, design: file }) => {
      const { specification } = await requireTarget(name, followUp);
      const verdict = file && judgeDesign(specification, requireDesign(specification, file).text);
      const hints = verdict
        ? [
            ...listRejectionHints(findHintTopic(verdict)),
            ...listProblemHints(specification.hints, findFailedTest(verdict)),
          ]
        : listProblemHints(specification.hints);
      if (hints.length === 0) throw new UsageError(`This ${verdict ? 'verdict' : 'problem'} has no hints.`);
      const number = parseInteger(numberText, 'The hint', 1, hints.length);
      writeOutput(`Hint ${number} of ${hints.length}: ${hints[number - 1]}`, getOptions().out);
    });
}

const formatProblemList = async () =>
  (await listJudgedTitles())
    .map(({ id, title, isTutorial }) => `${id.padEnd(20)} ${isTutorial ? 'Tutorial: ' : ''}${title}`)
    .join('\n');

function formatBrief({ title, statement, specification }: Target): string {
  const sections = [
    ...listBriefSections(createBrief(specification)),
    describeDeepDives(specification),
  ].flatMap((section) =>
    section ? [section.title, ...section.items.map((item) => `- ${item}`)].join('\n') : [],
  );
  return [title, statement, ...sections, ...describeSizingOnly(specification)].filter(Boolean).join('\n\n');
}

function describeSizingOnly({ sizingOnly }: Specification): string[] {
  if (!sizingOnly) return [];
  const command =
    'exercise' in sizingOnly ? `quorum exercise init ${sizingOnly.exercise}` : `/learn ${sizingOnly.lesson}`;
  return [`Only the sizes are tested in this problem. To practice the rest, use \`${command}\`.`];
}

/** @throws UsageError if the problem is written in TypeScript. */
async function requireProblemText(name: string): Promise<string> {
  if (isProblemPath(name))
    throw new UsageError(`To save the template, use \`quorum design template --out ${name}\`.`);
  const { problem } = await requireJudgedTarget(name);
  const text = (await loadJudgedProblem(problem))?.text;
  if (text !== undefined) return text;
  const all = await Promise.all((await listJudgedTitles()).map(({ id }) => loadJudgedProblem(id)));
  const ids = all.flatMap((one) => (one?.text === undefined ? [] : one.id));
  throw new UsageError(
    `\`${problem}\` is not written in the problem format. You can copy one of these: ${ids.join(', ')}.`,
  );
}

async function runJudgeCommand(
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
  // No edit would repair a mistyped operand, so that ends the command.
  await loadProblem(name, options.followUp);
  if (!isFolder(file)) readDesignFile(file);
  return watchOperands([name, file], report);
}

/** @throws UsageError for a mistake in the design's text, after printing the verdict that lists them all. */
async function reportVerdict(name: string, file: string, options: JudgeFlags & OutputOptions): Promise<void> {
  const { format, out } = options;
  const { specification, warnings } = await requireTarget(name, options.followUp);
  const judgment = runJudge(specification, readDesignFile(file), options);
  const { verdict, deepCheck } = judgment;
  const errors = toDiagnostics(file, 'error', verdict.errors);
  const diagnostics = [...errors, ...warnings];
  if (format === 'json')
    writeOutput(JSON.stringify({ ...toJudgmentJson(judgment), diagnostics }, null, 1), out);
  else if (format === 'text') {
    const paragraphs =
      errors.length > 0
        ? [formatVerdictTitle(verdict)]
        : [
            formatVerdict(verdict),
            ...describeSizingOnly(specification),
            ...listDeepCheckParagraphs(judgment),
          ];
    writeParagraphs([...paragraphs, formatDiagnostics(diagnostics)], out);
  } else if (errors.length === 0) await writeDiagram(deepCheck?.failure ?? verdict, options);
  finishReport(verdict.verdict === 'accepted', errors, options);
}

function describeProof(name: string, isBuiltIn: boolean | undefined, verdict: Verdict | null): string {
  if (verdict?.verdict === 'accepted') return 'Proven: this design is accepted.';
  if (isBuiltIn) return 'Proven: this problem comes with an accepted design.';
  return verdict
    ? 'Unproven: this design is not accepted. Either it is wrong, or the problem asks for too much.'
    : `Unproven: only an accepted design shows that the requirements can be met. Start one with \`quorum design starter ${name}\`, and add its file to this command.`;
}

function judgeAndAudit(specification: Specification, file: string, timeLimitSeconds: number) {
  const { text } = requireDesign(specification, file);
  const verdict = judgeDesign(specification, text);
  if (verdict.verdict !== 'accepted') return { verdict };
  showProgressLine('Judging weakened versions of the design…');
  const audit = auditProblem(specification, text, startTimeLimit(timeLimitSeconds));
  showProgressLine('');
  return { verdict, audit };
}

/** @throws UsageError for a mistake in the problem's text, after printing them all. */
async function reportProblem(
  name: string,
  file: string | undefined,
  options: JudgeFlags & OutputOptions,
): Promise<void> {
  assertNoImage('design check-problem', options);
  const { target, diagnostics } = await loadProblem(name, options.followUp);
  const { verdict = null, audit = null } =
    target && file !== undefined ? judgeAndAudit(target.specification, file, options.timeLimit) : {};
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

async function writeDiagram(verdict: Verdict, options: OutputOptions): Promise<void> {
  const view = buildSequenceView(verdict);
  if (!view) {
    process.stderr.write(
      `${formatVerdictTitle(verdict)}. No image was written, because only a race has a diagram.\n`,
    );
    return;
  }
  await writeImage(layoutSequence(view), options);
}

async function writeImage(layout: DiagramLayout, { format, out, light }: OutputOptions): Promise<void> {
  const svg = await renderLayoutSvg(layout, light ? 'light' : 'dark');
  writeOutput(format === 'svg' ? svg : (await convertSvgToPng(svg)).bytes, out);
}

/** @throws UsageError for an image format, or for the first mistake in the design's text. */
function reportReadback(specification: Specification, file: string, options: OutputOptions): void {
  assertNoImage('design explain', options);
  const { format, out } = options;
  const { brief, design } = requireDesign(specification, file);
  const sections = createReadback(brief, design);
  writeOutput(format === 'json' ? JSON.stringify(sections, null, 1) : formatReadback(sections), out);
}

async function reportStress(
  specification: Specification,
  file: string,
  settings: StressSettings,
  options: OutputOptions,
): Promise<void> {
  const { format, out } = options;
  const { text, brief, design } = requireDesign(specification, file);
  const result = stressDesign(specification, text, settings);
  if (format === 'json') return writeOutput(JSON.stringify(result, null, 1), out);
  if (format === 'text') {
    const paragraphs = [result.headline, ...listStressParagraphs(result), ...result.notes];
    return writeParagraphs(paragraphs, out);
  }
  const layout = layoutStress(buildArchitectureGraph(brief, design), result);
  if (!layout) throw new UsageError('This design is too large to draw. Use --format text or json.');
  await writeImage(layout, options);
}
