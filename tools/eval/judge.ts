/** Measures the judge, its parser and its readback on what others have written. */
import { judgeDesign } from '@quorum/judge';
import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { listRequestedOperations, type Specification } from '@quorum/judge/problem';
import {
  compileProgram,
  createSearchBudget,
  describeViolation,
  searchForViolation,
} from '@quorum/judge/races';
import type { Verdict } from '@quorum/judge/verdict';
import { loadJudgedProblem } from '../../src/content/problems/judged.ts';
import { readTextFile } from '../../src/lib/text-file.ts';
import { readCaseLines } from './cases.ts';

type Outcome = Pick<Verdict, 'verdict' | 'headline'>;

/** This suits a design that has no sizes, or that answers only some of the problem's operations. */
function judgeRaces(specification: Specification, text: string): Outcome {
  const { design, errors } = readFlowDesign(createBrief(specification), text);
  if (errors[0]) return { verdict: 'not-judged', headline: errors[0].message };
  const operations = design.flows.flatMap(({ trigger }) =>
    trigger.kind === 'operation' ? trigger.operation : [],
  );
  const scenarios = specification.scenarios.filter(({ before = [], clients, later = [] }) =>
    listRequestedOperations([...before, ...clients, ...later]).every((name) => operations.includes(name)),
  );
  const { violation, stateCount } = searchForViolation(
    compileProgram(specification, design),
    scenarios,
    createSearchBudget(),
  );
  return violation
    ? { verdict: 'rejected', headline: describeViolation(violation).headline }
    : {
        verdict: 'accepted',
        headline: `No rule is broken in ${scenarios.length} of ${specification.scenarios.length} scenarios, with ${stateCount} states.`,
      };
}

/** Reads a file in which each design is below a line `## PROBLEM, TITLE`. */
const readDesigns = (file: string) =>
  Promise.all(
    readTextFile(file)
      .split(/^## /m)
      .slice(1)
      .map(async (section) => {
        const [title = '', ...lines] = section.split('\n');
        const text = lines.filter((line) => !line.startsWith('problem ')).join('\n');
        return { title, text, problem: await loadJudgedProblem(title.split(',')[0] ?? '') };
      }),
  );

export async function evaluateSyntax(file: string): Promise<void> {
  const designs = await readDesigns(file);
  let validCount = 0;
  for (const { title, text, problem } of designs) {
    const [error] = problem
      ? readFlowDesign(createBrief(problem.specification), text).errors
      : [{ line: 0, message: 'There is no such problem.' }];
    if (error) console.log(`✗ ${title}, line ${error.line}: ${error.message}`);
    else validCount++;
  }
  console.log(`${validCount} of ${designs.length} designs have no mistake in their text.`);
}

export function evaluateReaders(file: string): void {
  const [, ...rows] = readCaseLines(file, 'It needs the columns id, question, expect and answer.').map(
    ({ text }) => text.split('\t'),
  );
  const misses = rows.filter(([, , expected, answer]) => answer !== expected);
  for (const [id, question, expected, answer] of misses)
    console.log(`✗ ${id}: ${question} ${answer}, not ${expected}`);
  console.log(`${rows.length - misses.length} of ${rows.length} answers are right.`);
}

export async function evaluateJudge(file: string, isRacesOnly: boolean): Promise<void> {
  const results: { isWrong: boolean; verdict: Verdict['verdict'] }[] = [];
  const designs = await readDesigns(file);
  for (const { title, text, problem } of designs) {
    const before = process.cpuUsage();
    const { verdict, headline }: Outcome = problem
      ? (isRacesOnly ? judgeRaces : judgeDesign)(problem.specification, text)
      : { verdict: 'not-judged', headline: 'There is no such problem.' };
    const { user, system } = process.cpuUsage(before);
    const isWrong = title.includes('Wrong');
    results.push({ isWrong, verdict });
    const mark = verdict === (isWrong ? 'rejected' : 'accepted') ? '✓' : '✗';
    console.log(`${mark} ${title}: ${verdict} in ${Math.round((user + system) / 1000)} ms. ${headline}`);
  }
  const describe = (isWrong: boolean) => {
    const own = results.filter((result) => result.isWrong === isWrong);
    const count = (verdict: string) => own.filter((result) => result.verdict === verdict).length;
    return `${own.length} ${isWrong ? 'wrong' : 'right'} designs: ${count('accepted')} accepted, ${count('rejected')} rejected, ${count('not-judged')} not judged.`;
  };
  const substituteCount = designs.filter(({ text }) => /^# Substitute: (?!none)/m.test(text)).length;
  console.log(`${describe(false)} ${describe(true)} ${substituteCount} declare a substitute mechanism.`);
}
