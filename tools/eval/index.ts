/** `npm run -s eval -- KIND INPUT` evaluates a part of Quorum on input that is not in the repository. */
import { resolve } from 'node:path';
import { Command, Option } from '@commander-js/extra-typings';
import { runCliProgram } from '../../src/cli/command-line.ts';
import { evaluateAsk } from './ask.ts';
import { evaluateBriefs } from './briefs.ts';
import { evaluateDesignTests } from './design-tests.ts';
import { evaluateDesigns } from './designs.ts';
import { evaluateGraders } from './graders.ts';
import { evaluateHistories } from './histories.ts';
import { evaluateJudge, evaluateReaders, evaluateSyntax } from './judge.ts';
import { printPlans } from './plans.ts';
import { evaluatePuzzles } from './puzzles.ts';
import { evaluateQueryPlans } from './query-plans.ts';
import { evaluateQuestions, QUESTION_MATCHERS } from './questions.ts';
import { evaluateSimulate } from './simulate.ts';
import { evaluateTranslations } from './translations.ts';

const MATCHER_HELP = 'what reads the text (default: the first of these that is configured)';

/** A path is relative to where the user ran npm, which starts this script in the project's root. */
const resolveInput = (path: string) => resolve(process.env.INIT_CWD ?? '.', path);

const program = new Command('npm run -s eval --');
program
  .command('designs')
  .description('Import each drawing in a folder, and list what becomes of its boxes')
  .argument('<folder>', 'a folder of Excalidraw, draw.io and Mermaid files')
  .action((folder) => evaluateDesigns(resolveInput(folder)));
program
  .command('judge')
  .description("Compare the judge's verdicts with expected ones")
  .argument(
    '<file>',
    'designs, each below a line `## PROBLEM, TITLE`. A wrong design has "Wrong" in its title, and a translation can start with `# Substitute: WHAT`.',
  )
  .option('--races', 'run only the Races test, on the scenarios for which the design has flows')
  .action((file, { races }) => evaluateJudge(resolveInput(file), races === true));
program
  .command('query-plans')
  .description("Ask the judge and PostgreSQL whether each statement's work grows with the table")
  .argument(
    '<file>',
    'indexes and one statement below each line `## TITLE`, as in tests/fixtures/query-shapes.txt',
  )
  .option('--check', 'only check that both can read every shape')
  .action((file, { check }) => evaluateQueryPlans(resolveInput(file), check === true));
program
  .command('briefs')
  .description('Count the words of every brief, and those that are visible at first')
  .action(evaluateBriefs);
program
  .command('syntax')
  .description('Count the designs that have no mistake in their text')
  .argument('<file>', 'designs, each below a line `## PROBLEM, TITLE`')
  .action((file) => evaluateSyntax(resolveInput(file)));
program
  .command('readback')
  .description('Score the answers of readers who saw only the readbacks of designs')
  .argument('<file>', 'a TSV file with the columns id, question, expect and answer')
  .action((file) => evaluateReaders(resolveInput(file)));
program
  .command('puzzles')
  .description('Solve design review puzzles, and measure how far random play and guessing get')
  .argument('[ids...]', 'the puzzles (default: all)')
  .action(evaluatePuzzles);
program
  .command('translations')
  .description('Judge recorded translations of spoken designs')
  .argument('<file>', 'a JSONL file like tools/eval/translations.jsonl')
  .action((file) => evaluateTranslations(resolveInput(file)));
program
  .command('design-tests')
  .description('Run Test my design on sets of notes, with a model whose replies are files')
  .argument('<file>', 'a JSONL file like tools/eval/design-notes/notes.jsonl')
  .argument(
    '<folder>',
    'has the replies, and gets each request that lacks one. Answer those, and run this again.',
  )
  .action((file, folder) => evaluateDesignTests(resolveInput(file), resolveInput(folder)));
program
  .command('ask')
  .description('Measure how often /ask finds the right lesson and declines off-topic questions')
  .argument(
    '<file>',
    'a TSV file with the columns id, question and expect (lesson IDs separated by |, or none)',
  )
  .action((file) => evaluateAsk(resolveInput(file)));
program
  .command('simulate')
  .description('Measure how often a request in ordinary words runs or offers the right scenario')
  .argument(
    '<file>',
    'a TSV file with the columns id, request and expect (scenario IDs separated by |, or none)',
  )
  .action((file) => evaluateSimulate(resolveInput(file)));
program
  .command('questions')
  .description('Measure how often the interviewer answers a clarifying question with the right fact')
  .argument(
    '<file>',
    'a TSV file with the columns problem (an ID or *), question and expect (fact IDs separated by |, any or none)',
  )
  .addOption(new Option('--judge <judge>', MATCHER_HELP).choices(QUESTION_MATCHERS))
  .action((file, { judge }) => evaluateQuestions(resolveInput(file), judge));
program
  .command('graders')
  .description(
    'Grade solutions to the coding exercises, and report the bugs caught and the CPU time that it took',
  )
  .argument(
    '<folder>',
    'a folder with a subfolder for each exercise, which has files named bug-* and right-*',
  )
  .option('--only <text>', 'grade only the files whose path contains this text', '')
  .option('--checkout <folder>', 'compare with the graders of another installed checkout')
  .action((folder, { only, checkout }) =>
    evaluateGraders(resolveInput(folder), only, checkout && resolveInput(checkout)),
  );
program
  .command('histories')
  .description('Compare the verdicts of check-history with published ones')
  .argument(
    '<paths...>',
    'checkouts of Porcupine, Knossos or elle-cli, or TSV files with the columns file, expect (valid or invalid) and optionally model, initial and isolation',
  )
  .action((paths) => evaluateHistories(paths.map(resolveInput)));
program
  .command('plans')
  .description('Print the whole study plans of new learners as Markdown, for a person to review')
  .argument('[goals...]', 'goals as DAYS,LEVEL,HOURS, such as 28,4,10 (default: ten varied ones)')
  .action(printPlans);
await runCliProgram(program);
