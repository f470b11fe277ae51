/**
 * Implements `npm run check -- content`, which enforces the rules that `questions/README.md` and
 * `docs/contributing/lessons.md` explain to authors.
 *
 * - `format.ts`: a question fits on every platform, and agrees with its twin, its review and its designs.
 * - `ledger.ts`: its ID is stable.
 * - `proofs.ts`: its run shows what it claims.
 * - `cues.ts` and `guesser.ts`: it cannot be guessed from surface cues.
 * - `blind-review.ts`: a reviewer without the answer key agrees with it.
 * - `coverage.ts`: there are enough questions in each category.
 * - `concepts.ts`: the commonly asked concepts are taught.
 * - `lessons.ts` and `glossary.ts`: a lesson is complete, its diagrams run, and it teaches its terms.
 * - `lessons.ts` also checks that every scenario and lesson has a known topic.
 * - `stories.ts`: a scenario has stories, and its runs bear them out.
 * - `problems.ts`: a problem in the catalog is complete, and its links exist.
 * - `syllabus.ts`: a unit's content exists, suits a daily post and is used once.
 * - `synonyms.ts`: a scenario's synonyms point to its presets.
 * - `report.ts`: formats the results.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from '@commander-js/extra-typings';
import { getElementOrThrow } from '@quorum/util';
import type { Command as ChatCommand } from '../../src/bot/command.ts';
import {
  describeReadError,
  EXIT_FAILURE,
  runCliProgram,
  UsageError,
  writeOutput,
} from '../../src/cli/command-line.ts';
import { loadCurriculum } from '../../src/content/lessons/curriculum.ts';
import { loadGlossary } from '../../src/content/lessons/glossary.ts';
import { loadQuestionBank, type QuestionBank } from '../../src/content/questions/bank.ts';
import { ESTIMATION_LESSON_ID } from '../../src/content/questions/estimation.ts';
import { createQuestionGeneratorRegistry } from '../../src/content/questions/generated.ts';
import type { Question } from '../../src/content/questions/question.ts';
import { listUnits } from '../../src/content/syllabus.ts';
import { loadCommands, loadScenarios, projectRoot } from '../../src/infra/content-loader.ts';
import { readTextFile } from '../../src/lib/text-file.ts';
import { compareBlindAnswers, formatBlindReviewSheet } from './blind-review.ts';
import { formatConceptCoverage } from './concepts.ts';
import { findQuestionCoverageGaps } from './coverage.ts';
import { type MultipleChoiceItem, toMultipleChoiceItems } from './cues.ts';
import { findFigureProblems } from './figures.ts';
import { findQuestionFormatProblems } from './format.ts';
import { findGlossaryProblems } from './glossary.ts';
import { crossValidateGuesser } from './guesser.ts';
import { findQuestionLedgerProblems, QUESTION_LEDGER_PATH, updateQuestionLedger } from './ledger.ts';
import {
  findLessonProblems,
  findMissingBugSections,
  findMissingLessons,
  findUnknownTopics,
} from './lessons.ts';
import { checkProblemCatalog } from './problems.ts';
import { findQuestionProofProblems, runQuestionProof } from './proofs.ts';
import {
  checkGuessability,
  formatGeneratorCounts,
  formatGuesserAccuracy,
  formatQuestionCountTable,
} from './report.ts';
import { sampleGeneratedQuestions } from './samples.ts';
import { findStoryProblems } from './stories.ts';
import { checkSyllabus } from './syllabus.ts';
import { findSynonymProblems } from './synonyms.ts';

const DETAILS = `
Exit status: 0 success, 1 the lines that start with ✗ need fixing, 2 bad input.`;

const program = new Command('npm run -s check -- content')
  .description(
    'Checks the format, ledger entries, proofs, and guessability of questions. When run on the whole bank, it also checks coverage, the lessons, the stories, the glossary, the problems, and the syllabus.',
  )
  .argument('[questions...]', 'topics or question IDs (default: all)')
  .option('--record', 'update the ledger with the current questions before checking')
  .option('--evidence', 'print the check results and metrics of each run, to help write `shows:`')
  .option('--blind', 'print the questions shuffled and without answers, for a reviewer')
  .option('--answers <file>', "compare a reviewer's answers with the answer key")
  .option(
    '--lessons [ids...]',
    'check only these lessons or scenarios, with their stories and glossary terms (default: all)',
  )
  .option('--problems [ids...]', 'check only these system design problems (default: all)')
  .option('--syllabus', 'check only the syllabus')
  .option('--concepts', 'print how well the course covers commonly asked concepts')
  .addHelpText('after', DETAILS);

program.action(async (positionals, values) => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  // Stop early, because an unreadable file would otherwise also be reported as a missing ID or an unknown
  // topic.
  if (bank.loadErrors.length > 0) return printReport([], bank.loadErrors);
  if (values.concepts)
    return printReport(formatConceptCoverage(loadCurriculum(await loadScenarios(), bank), bank));
  if (values.syllabus)
    return printReport(
      [`Syllabus: ${listUnits().length} units`],
      await checkSyllabus(bank, await loadScenarios()),
    );
  if (values.lessons) {
    const { lines, problems } = await checkCourse(bank, values.lessons === true ? undefined : values.lessons);
    return printReport(lines, problems);
  }
  if (values.problems) {
    const { lines, problems } = await checkProblemCatalog(
      bank,
      await loadScenarios(),
      values.problems === true ? undefined : values.problems,
    );
    return printReport(lines, problems);
  }
  const selected = new Set(
    positionals.flatMap(
      (topicOrId) =>
        bank.get(topicOrId) ??
        bank.allQuestions.filter(({ topic }) => topic === bank.resolveTopic(topicOrId).id),
    ),
  );
  const questions = selected.size === 0 ? bank.allQuestions : [...selected];
  if (values.blind) return printReport([formatBlindReviewSheet(questions)]);
  if (values.evidence) return printReport(await formatRunEvidence(questions));
  if (values.answers !== undefined) {
    const { lines, problems } = compareBlindAnswers(questions, readAnswersFile(values.answers));
    return printReport(lines, problems);
  }
  if (values.record)
    writeFileSync(QUESTION_LEDGER_PATH, updateQuestionLedger(readTextFile(QUESTION_LEDGER_PATH), questions));
  return checkQuestions(bank, questions);
});

await runCliProgram(program);

function printReport(lines: readonly string[], problems: readonly string[] = []): void {
  writeOutput([...lines, ...problems.map((problem) => `✗ ${problem}`)].join('\n'));
  if (problems.length > 0) process.exitCode = EXIT_FAILURE;
}

function readAnswersFile(file: string): string {
  try {
    return readTextFile(file);
  } catch (error) {
    throw new UsageError(
      `Cannot read ${file}: ${describeReadError(error)}. --answers needs a file with a label and an answer on each line.`,
    );
  }
}

async function formatRunEvidence(questions: readonly Question[]): Promise<string[]> {
  const scenarios = await loadScenarios();
  return questions.map((question) => {
    if (question.run === undefined) return `${question.id} has no run`;
    const { verdicts, metrics } = runQuestionProof(question.run, scenarios);
    const metricTexts = Object.entries(metrics).map(
      ([name, value]) => `${name} = ${Number(value.toPrecision(4))}`,
    );
    const verdictTexts = verdicts.map(({ property, holds }) => `${property} ${holds ? 'holds' : 'violated'}`);
    return `${question.id}\n  verdict ${verdictTexts.join(', ') || 'none'}\n  metric ${metricTexts.join(', ') || 'none'}`;
  });
}

async function checkCourse(bank: QuestionBank, lessonIds?: readonly string[]) {
  const context = { scenarios: await loadScenarios(), commands: await loadCommands<ChatCommand>() };
  const curriculum = loadCurriculum(context.scenarios, bank);
  const glossary = loadGlossary(curriculum);
  const lessons = curriculum.lessons.filter(({ id }) => lessonIds?.includes(id) ?? true);
  const entries = glossary.entries.filter(({ lessonId }) => lessonIds?.includes(lessonId) ?? true);
  const scenarioIds = context.scenarios.ids.filter(
    (id) => !lessonIds || lessonIds.includes(id) || lessons.some(({ scenario }) => scenario?.id === id),
  );
  if (lessons.length + entries.length + scenarioIds.length === 0)
    throw new UsageError(`--lessons takes any of ${curriculum.lessons.map(({ id }) => id).join(', ')}.`);
  const pages = lessons.flatMap((lesson) => lesson.pages);
  const figures = pages.flatMap(({ figure }) => figure ?? []);
  return {
    lines: [
      `Course: ${lessons.length} lessons, ${pages.length} pages, ${pages.filter(({ diagram }) => diagram).length} diagrams, ${figures.length} figures, ${pages.filter(({ selfCheck }) => selfCheck).length} self-checks`,
      `Glossary: ${entries.length} terms`,
    ],
    problems: [
      ...findUnknownTopics(curriculum, context.scenarios, bank),
      ...scenarioIds.flatMap((id) => findStoryProblems(context.scenarios.get(id))),
      ...findMissingLessons(curriculum, scenarioIds),
      ...lessons.flatMap((lesson) => findLessonProblems(lesson, context)),
      ...scenarioIds.flatMap((id) => findSynonymProblems(context.scenarios.get(id))),
      ...findMissingBugSections(curriculum),
      ...(await findFigureProblems(figures)),
      ...entries.flatMap((entry) => findGlossaryProblems(entry, glossary, curriculum)),
    ],
  };
}

async function checkQuestions(bank: QuestionBank, questions: readonly Question[]): Promise<void> {
  const scenarios = await loadScenarios();
  const proofProblems = questions.map((question) => findQuestionProofProblems(question, scenarios));
  const { lines, problems } = checkGuessability(
    toMultipleChoiceItems(bank.allQuestions),
    new Set(questions.map((q) => q.id)),
  );
  if (questions === bank.allQuestions) {
    const { all } = createQuestionGeneratorRegistry(scenarios, async () => undefined);
    const guessableItems: MultipleChoiceItem[] = JSON.parse(
      readTextFile(join(projectRoot, 'tests/fixtures/guessable-questions.json')),
    );
    const generatedItems = sampleGeneratedQuestions(scenarios);
    const generatedReport = checkGuessability(
      generatedItems,
      new Set(generatedItems.map(({ id }) => id)),
      'generated',
    );
    const courseReport = await checkCourse(bank);
    const catalogReport = await checkProblemCatalog(bank, scenarios);
    problems.push(
      ...courseReport.problems,
      ...catalogReport.problems,
      ...(await checkSyllabus(bank, scenarios)),
      ...generatedReport.problems,
      ...findQuestionCoverageGaps(questions),
    );
    lines.push(
      ...generatedReport.lines,
      formatGuesserAccuracy(
        'choice questions known to be guessable',
        crossValidateGuesser(guessableItems.filter((item) => item.kind === 'choice')),
      ),
      '',
      formatGeneratorCounts([...scenarios.ids, ESTIMATION_LESSON_ID], all),
      ...courseReport.lines,
      ...catalogReport.lines,
    );
  }
  return printReport(
    [
      ...formatQuestionCountTable(
        questions,
        new Set(questions.filter((_, i) => getElementOrThrow(proofProblems, i).length > 0)),
      ),
      '',
      ...lines,
    ],
    [
      ...questions.flatMap((question) => findQuestionFormatProblems(question, bank)),
      ...findQuestionLedgerProblems(readTextFile(QUESTION_LEDGER_PATH), bank, questions),
      ...proofProblems.flat(),
      ...problems,
    ],
  );
}
