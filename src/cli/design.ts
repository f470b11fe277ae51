/** Declares the subcommands of `quorum design`. Each imports its engine only when it runs. */

import type { Command } from '@commander-js/extra-typings';
import { createBrief, createStarter, formatJudgeNotationHelp } from '@quorum/judge/notation';
import { PROBLEM_TEMPLATE } from '@quorum/judge/problem-text';
import { InvalidInputError, parseChoice } from '@quorum/util';
import {
  createFormatOption,
  createIntegerOption,
  enterCallerDirectory,
  writeOutput,
} from './command-line.ts';
import { formatBrief, formatProblemList, requireProblemText } from './design-brief.ts';
import { type OutputOptions, readDrawingFile, requireTarget, writeParagraphs } from './design-input.ts';

const DETAILS = `
Exit status: 2 for bad input. judge and check-problem exit with 1 if the design is not accepted, or if
one in a folder does not get its expected verdict. Otherwise, it is 0.`;

const FORMATS = ['text', 'json', 'svg', 'png'] as const;

const PROBLEM_DESCRIPTION = 'a problem or tutorial, such as payments, or a .problem file';
const FOLLOW_UP_DESCRIPTION = 'use the first follow-up; for another, write PROBLEM:follow-up-2';

const FOLDER_HELP = `
With only a folder, each .design file in it is judged against the nearest .problem file, beside it or above it.
If there are several, the design's name must start with its problem's. Designs under rejected/ must be rejected.`;

const loadJudgeCommands = () => import('./design-judge.ts');

/** Adds the options that all `design` subcommands share. */
function defineOptions(command: Command) {
  return command
    .addOption(createFormatOption(FORMATS))
    .option('--out <file>', 'write to a file instead of stdout')
    .option('--light', 'use the light theme for images');
}

export function configureCliCommand(command: Command): void {
  const design = defineOptions(command)
    .configureHelp({ showGlobalOptions: true })
    .addHelpText('afterAll', DETAILS)
    .hook('preAction', enterCallerDirectory);
  addJudgeCommands(design, () => design.opts());
  design
    .command('import')
    .description('Print a design with the components of an Excalidraw, draw.io or Mermaid drawing')
    .argument('<drawing>', 'a file, or - for standard input')
    .option('--problem <problem>', "add the components to this problem's starter")
    .addOption(
      createIntegerOption(
        '--page <n>',
        'the page of a draw.io file, or the diagram in notes (default: the first with boxes)',
        1,
        1000,
      ),
    )
    .action(async (file, { page, problem }) => {
      const { convertDrawing } = await import('./design-import.ts');
      writeOutput(
        await convertDrawing(readDrawingFile(file), page && page - 1, problem, design.opts()),
        design.opts().out,
      );
    });
  design
    .command('help')
    .description('Explain the design notation')
    // In chat, this takes a topic. Here it prints them all.
    .allowExcessArguments()
    .action(() => writeOutput(formatJudgeNotationHelp(), design.opts().out));

  // This action runs only when no subcommand matched.
  design.allowExcessArguments().action(() => {
    if (design.args[0] === 'run')
      throw new InvalidInputError(
        'The load simulator has ended. Use `design stress` to see a design under load.',
      );
    parseChoice(
      design.args[0] ?? '',
      'The subcommand',
      design.commands.map((verb) => verb.name()),
    );
  });
}

/** @param getOptions Returns the options of `quorum design`, once they have been parsed. */
function addJudgeCommands(design: Pick<Command, 'command'>, getOptions: () => OutputOptions): void {
  design
    .command('judge')
    .description('Judge a design for a problem: accept it, or show a counterexample')
    .usage('[options] <problem> <file> | [problem] <folder>')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('[file]', 'the design, a folder of designs, or - for standard input')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .option('--deep', 'simulate ten times as many random runs')
    .option('--watch', 'judge again whenever a file changes')
    .addHelpText('after', FOLDER_HELP)
    .action(async (name, file, flags) =>
      (await loadJudgeCommands()).runJudgeCommand(name, file, { ...getOptions(), ...flags }),
    );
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
    .addOption(
      createIntegerOption('--time-limit <seconds>', 'how long the audit may take', 1, 86_400).default(60),
    )
    .action(async (name, file, flags) =>
      (await loadJudgeCommands()).reportProblem(name, file, { ...getOptions(), ...flags }),
    );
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
      const { specification } = await requireTarget(name, { ...getOptions(), followUp });
      const { reportStress } = await loadJudgeCommands();
      await reportStress(specification, file, { traffic, killed: kill }, getOptions());
    });
  design
    .command('explain')
    .description('Say in plain English what a design does, without judging it')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('<file>', 'the design, or - for standard input')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, file, { followUp }) => {
      const { specification } = await requireTarget(name, { ...getOptions(), followUp });
      (await loadJudgeCommands()).reportReadback(specification, file, getOptions());
    });
  design
    .command('starter')
    .description('Print the text to start a problem from')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, { followUp }) => {
      const { specification } = await requireTarget(name, { ...getOptions(), followUp });
      writeOutput(createStarter(createBrief(specification)), getOptions().out);
    });
  design
    .command('brief')
    .description("Print a problem's operations and requirements")
    .argument('[problem]', `${PROBLEM_DESCRIPTION} (default: list them)`)
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .action(async (name, { followUp }) => {
      const text =
        name === undefined
          ? await formatProblemList()
          : formatBrief(await requireTarget(name, { ...getOptions(), followUp }));
      writeParagraphs([text], getOptions().out);
    });
  design
    .command('hint')
    .description('Print one hint for a problem')
    .argument('<problem>', PROBLEM_DESCRIPTION)
    .argument('[number]', 'which hint', '1')
    .option('--follow-up', FOLLOW_UP_DESCRIPTION)
    .option('--design <file>', 'judge this design, and give only the hints for its rejection')
    .action(async (name, numberText, { followUp, design: file }) => {
      const { specification } = await requireTarget(name, { ...getOptions(), followUp });
      (await loadJudgeCommands()).reportHint(specification, numberText, file, getOptions());
    });
}
