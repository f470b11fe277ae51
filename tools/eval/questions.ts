/** Measures whether the interviewer answers clarifying questions with the right facts, when they come through Ask. */
import { UsageError, writeOutput } from '../../src/cli/command-line.ts';
import { getProblemCatalog } from '../../src/content/problems/index.ts';
import {
  findClarifyingQuestions,
  listFactTexts,
} from '../../src/features/interview/parsing/clarifying-questions.ts';
import { embedTexts } from '../../src/features/interview/parsing/similarity.ts';
import { listFactAnswers, UNKNOWN_FACT_REPLY } from '../../src/features/interview/rules/facts.ts';
import {
  describeMatcher,
  formatRate,
  openMatcherEmbeddings,
  readCaseLines,
  requireCaseProblem,
} from './cases.ts';

export const QUESTION_MATCHERS = ['local-model', 'keywords'] as const;

const FORMAT =
  'Expected a header row and the tab-separated columns question, problem (an ID, or * for all, the default) and expect (fact IDs separated by |, none, or any, the default).';

/** Returns one case for each question and problem. */
function readCases(file: string) {
  const [header, ...rows] = readCaseLines(file, FORMAT).map(({ text, where }) => ({
    where,
    cells: text.split('\t').map((cell) => cell.trim()),
  }));
  if (!header || rows.length === 0) throw new UsageError(`${file} has no questions. ${FORMAT}`);
  return rows.flatMap(({ cells, where }) => {
    const row = Object.fromEntries(header.cells.map((name, i) => [name, cells[i] ?? '']));
    const { question, problem: name = '*', expect = 'any' } = row;
    if (!question || !/^[\w-]+(\|[\w-]+)*$/.test(expect))
      throw new UsageError(`${where} is malformed. ${FORMAT}`);
    const problems = name === '*' ? getProblemCatalog().problems : [requireCaseProblem(name, where)];
    return problems.map((problem) => ({ question, problem, expect }));
  });
}

/**
 * Prints each wrong answer, each answer to an `any` question for a person to judge, and then the figures on the
 * last line. An answer is right if it includes an expected fact.
 *
 * @throws UsageError if the file is malformed or the matcher is unavailable.
 */
export async function evaluateQuestions(
  file: string,
  matcher?: (typeof QUESTION_MATCHERS)[number],
): Promise<void> {
  const cases = readCases(file);
  const embeddings = await openMatcherEmbeddings(matcher);
  const results: {
    problem: string;
    expect: string;
    isRight: boolean;
    isOffered: boolean;
    isUnrelated: boolean;
  }[] = [];
  for (const { question, problem, expect } of cases) {
    const vectors = await embedTexts(listFactTexts(question, problem), embeddings);
    const questions = findClarifyingQuestions(question, problem, vectors);
    const facts = [...new Set(questions.flatMap((one) => one.factIds))];
    const isRight =
      expect === 'none'
        ? facts.length === 0
        : facts.some((fact) => expect === 'any' || expect.split('|').includes(fact));
    const offered = questions.flatMap((one) => one.nearbyFactIds ?? []);
    const reply =
      listFactAnswers(problem, facts).join(' ') || (questions.length > 0 ? UNKNOWN_FACT_REPLY : '');
    if (!isRight || expect === 'any')
      writeOutput(
        `${problem.id}\t${question}\texpected ${expect}\tgot ${facts.join(', ') || 'none'}\t${reply}${offered.map((id) => ` [${id}]`).join('')}`,
      );
    const isOffered = offered.some((fact) => expect.split('|').includes(fact));
    results.push({
      problem: problem.id,
      expect,
      isRight,
      isOffered,
      isUnrelated: !isRight && facts.length > 0,
    });
  }

  const countRight = (group: typeof results) => group.filter(({ isRight }) => isRight).length;
  const formatGroup = (group: typeof results) => formatRate(countRight(group), group.length);
  const labeled = results.filter(({ expect }) => expect !== 'any' && expect !== 'none');
  const [worst] = [...new Set(labeled.map(({ problem }) => problem))]
    .map((id) => labeled.filter(({ problem }) => problem === id))
    .sort((a, b) => countRight(a) / a.length - countRight(b) / b.length);
  if (worst)
    writeOutput(`The problem with the fewest right facts is ${worst[0]?.problem}: ${formatGroup(worst)}`);
  const reachedCount = labeled.filter(({ isRight, isOffered }) => isRight || isOffered).length;
  const unrelatedCount = results.filter(({ isUnrelated }) => isUnrelated).length;
  writeOutput(
    `right fact told or offered ${formatRate(reachedCount, labeled.length)}, unrelated fact ${formatRate(unrelatedCount, results.length)}`,
  );
  writeOutput(
    `right fact ${formatGroup(labeled)}, unlabeled answered ${formatGroup(results.filter(({ expect }) => expect === 'any'))}, off-topic declined ${formatGroup(results.filter(({ expect }) => expect === 'none'))}, judge: ${describeMatcher(embeddings)}`,
  );
}
