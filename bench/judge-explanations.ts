/** Measures how well a rejection points at a one-line mistake: whether its steps show the line, and whether it blames another. */

import { hash } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { listMutants } from '@quorum/judge/mutants';
import { createBrief, formatFlowDesign, parseFlowDesign } from '@quorum/judge/notation';
import { listKeySteps } from '@quorum/judge/report';
import { parseChoice } from '@quorum/util';
import { sortBy, uniq } from 'es-toolkit';
import * as z from 'zod';
import type { JudgedProblem } from '../src/content/problems/judged.ts';
import { readTextFile } from '../src/lib/text-file.ts';
import { loadAllJudgedProblems } from '../tests/support/judge/judge.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';
import { loadJudgeableProblems } from './judge.ts';

/** The rejected mutants to draw from each problem, and the most to try for each one that is wanted. */
const DRAWS = { structural: 3, typos: 2 };
const TRIES_PER_DRAW = 3;

/** A design with one mistake. Two statements in the wrong order have two faulty lines. */
interface Slip {
  readonly name: string;
  readonly text: string;
  readonly lines: readonly number[];
}

/** Lists the designs with one wrong value, name or operator, which `listMutants` never makes. */
function listTypos(text: string): { change: string; text: string }[] {
  const findNext = (pattern: RegExp, old: string) => {
    const all = uniq(text.match(pattern) ?? []);
    return all[(all.indexOf(old) + 1) % all.length] ?? old;
  };
  const edits: [RegExp, (old: string) => string][] = [
    [/'\w+'/g, (old) => findNext(/'\w+'/g, old)],
    [/'\w+'/g, (old) => `${old.slice(0, -1)}s'`],
    [/(?<=[=<>+-] |return ):\w+/g, (old) => findNext(/:\w+/g, old)],
    [/(?<=[=<>+-] )[01]\b(?! (s|min|h|day))/g, (old) => String(1 - Number(old))],
    [/(?<= )[+-](?= )/g, (old) => (old === '+' ? '-' : '+')],
    [/(?<== )\w+ [+-] /g, () => ''],
    [/(?<= )[<>]=?(?= )/g, (old) => (old.endsWith('=') ? old.slice(0, 1) : `${old}=`)],
    [/\b(and|or)\b/g, (old) => (old === 'or' ? 'and' : 'or')],
  ];
  return edits.flatMap(([pattern, replace]) =>
    [...text.matchAll(pattern)].map(({ 0: old, index }) => ({
      change: `write \`${replace(old)}\` for \`${old}\``,
      text: text.slice(0, index) + replace(old) + text.slice(index + old.length),
    })),
  );
}

/** Lists the lines that differ. A mutant that has lost a line has none to show. */
function listChangedLines(original: string, mutant: string): number[] {
  const [before, after] = [original.split('\n'), mutant.split('\n')];
  return before.length === after.length ? after.flatMap((line, i) => (line === before[i] ? [] : i + 1)) : [];
}

/** Returns nothing unless the Races test rejects the design. A mistake in a table's key also counts at its inserts. */
function scoreSlip({ id, specification }: JudgedProblem, { name, text, lines }: Slip) {
  const verdict = judgeDesign({ ...specification, traffic: [] }, text);
  if (verdict.verdict !== 'rejected' || verdict.test !== 'Races') return [];
  const source = text.split('\n');
  const table = parseFlowDesign(text).design.tables.find(({ line }) => lines.includes(line));
  const isFaulty = ({ line = 0 }) =>
    lines.includes(line) || (table && source[line - 1]?.toLowerCase().includes(`insert into ${table.name} `));
  const steps = listKeySteps(verdict);
  const mark = steps.find(({ cause, line }) => cause && line);
  const [isShown, isBlamed] = [steps.some(isFaulty), Boolean(mark && isFaulty(mark))];
  if (!isShown || (mark && !isBlamed))
    process.stderr.write(
      `${id}, ${name}: line ${lines.join(' or ')} is ${isShown ? 'shown' : 'hidden'}${mark ? `, and line ${mark.line} is marked` : ''}\n`,
    );
  return [{ isShown, isMarked: Boolean(mark), isBlamed, stepCount: steps.length }];
}

type Scores = ReturnType<typeof scoreSlip>;

function scoreMutants(problem: JudgedProblem, seed: string): Scores {
  const originals = problem.designs
    .filter(({ isRejected, followUp }) => !isRejected && !followUp)
    .slice(0, 2)
    .map(({ text }) => formatFlowDesign(parseFlowDesign(text).design));
  const draw = (count: number, mutate: typeof listTypos) => {
    const slips = originals
      .flatMap((original) =>
        mutate(original).map(({ change, text }) => ({
          name: change,
          text,
          lines: listChangedLines(original, text),
          order: hash('sha256', seed + text),
        })),
      )
      .filter(({ lines }) => lines.length === 1 || lines.length === 2);
    const scores: Scores = [];
    for (const slip of sortBy(slips, ['order']).slice(0, count * TRIES_PER_DRAW))
      if (scores.length < count) scores.push(...scoreSlip(problem, slip));
    return scores;
  };
  const brief = createBrief(problem.specification);
  return [...draw(DRAWS.structural, (text) => listMutants(brief, text)), ...draw(DRAWS.typos, listTypos)];
}

function selectProblems(problems: readonly JudgedProblem[], ids: readonly string[]): JudgedProblem[] {
  const knownIds = problems.map(({ id }) => id);
  for (const id of ids) parseChoice(id, 'a problem', knownIds);
  return problems.filter(({ id }) => ids.length === 0 || ids.includes(id));
}

async function scoreFolder(folder: string): Promise<Scores> {
  const problems = await loadAllJudgedProblems();
  const scores: Scores = [];
  for (const name of (await readdir(folder)).filter((file) => file.endsWith('.design'))) {
    const text = readTextFile(join(folder, name));
    const answer = readTextFile(join(folder, name.replace(/design$/, 'json')));
    const { line } = z.object({ line: z.int().positive() }).parse(JSON.parse(answer));
    const own = selectProblems(problems, name.split('--', 1)).flatMap((problem) =>
      scoreSlip(problem, { name, text, lines: [line] }),
    );
    if (own.length === 0) process.stderr.write(`${name} is left out, because Races doesn't reject it.\n`);
    scores.push(...own);
  }
  return scores;
}

/**
 * @param ids The problems to mutate. If there are none, all are.
 * @param slips A folder to score in place of mutants. Each `PROBLEM--name.design` in it has a `PROBLEM--name.json`
 *   that gives the faulty line, as in `{"line": 12}`. For a statement of several lines, that is its first.
 */
export async function benchmarkExplanations(
  ids: readonly string[],
  { seed, slips }: { readonly seed: string; readonly slips?: string },
): Promise<BenchmarkResult[]> {
  const scores = slips
    ? await scoreFolder(resolve(process.env.INIT_CWD ?? '.', slips))
    : selectProblems(await loadJudgeableProblems(), ids).flatMap((problem) => scoreMutants(problem, seed));
  const rejected = { name: 'rejected by Races', value: scores.length, unit: 'designs' };
  if (scores.length === 0) return [{ ...rejected, target: 'at least 1', ok: false }];
  const count = (key: keyof Scores[number]) => scores.filter((score) => score[key]).length;
  const toShare = (name: string, part: number, whole: number, goal: number) => {
    const value = (100 * part) / whole;
    return whole === 0 ? [] : [{ name, value, unit: '%', target: `at least ${goal}`, ok: value >= goal }];
  };
  const median = computeUpperMedian(scores.map(({ stepCount }) => stepCount));
  return [
    rejected,
    ...toShare('faulty line in view', count('isShown'), scores.length, 90),
    { name: 'median in view', value: median, unit: 'steps', target: 'at most 10', ok: median <= 10 },
    { name: 'with a marked line', value: count('isMarked'), unit: 'designs' },
    ...toShare('marked line is the faulty one', count('isBlamed'), count('isMarked'), 65),
  ];
}
