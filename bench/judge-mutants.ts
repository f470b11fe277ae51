/** Judges the mutants of each problem's right designs, and prints those that survive so that its author can read them. */
import { judgeDesign } from '@quorum/judge';
import { listMutants } from '@quorum/judge/mutants';
import { createBrief } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { pick, sumBy } from 'es-toolkit';
import { parseChoice } from '../src/cli/command-line.ts';
import type { JudgedProblem } from '../src/content/problems/judged.ts';
import type { BenchmarkResult } from '../tests/support/benchmark-result.ts';
import { importJudge, loadJudgeableProblems } from './judge.ts';

function judgeMutants({ id, specification, designs }: JudgedProblem) {
  return designs
    .filter(({ isRejected }) => !isRejected)
    .flatMap(({ folder, name, followUp, text }) => {
      const judged = getFollowUp(specification, followUp) ?? specification;
      return listMutants(createBrief(judged), text).map((mutant) => ({
        description: `${folder}/${name}:${mutant.line} [${mutant.kind}] ${mutant.change}`,
        path: `${id}/${folder}/${name}`,
        text: mutant.text,
        ...pick(judgeDesign(judged, mutant.text), ['verdict', 'headline']),
      }));
    });
}

/** @param ids The problems to try. If there are none, all are tried. */
export async function benchmarkMutants(ids: readonly string[]): Promise<BenchmarkResult[]> {
  const problems = await loadJudgeableProblems();
  const knownIds = problems.map(({ id }) => id);
  for (const id of ids) parseChoice(id, 'a problem', knownIds);
  const counts = problems
    .filter(({ id }) => ids.length === 0 || ids.includes(id))
    .map((problem) => {
      const mutants = judgeMutants(problem);
      const [rejected, accepted, undecided] = ['rejected', 'accepted', 'not-judged'].map((verdict) =>
        mutants.filter((mutant) => mutant.verdict === verdict),
      ) as [typeof mutants, typeof mutants, typeof mutants];
      const lines = [
        `${problem.id}: ${mutants.length} mutants, ${rejected.length} rejected, ${accepted.length} accepted, ${undecided.length} undecided`,
        ...accepted.map(({ description }) => `  ${description}`),
        ...undecided.map(({ description }) => `  ${description} (undecided)`),
      ];
      process.stderr.write(`${lines.join('\n')}\n`);
      return { mutants, rejected, accepted, undecided };
    });
  return (['mutants', 'rejected', 'accepted', 'undecided'] as const).map((name) => ({
    name,
    value: sumBy(counts, (count) => count[name].length),
    unit: 'designs',
  }));
}

/**
 * Judges the mutants of each text problem here and in a checkout where its scenarios are handwritten, and prints those
 * on which the two differ.
 */
export async function compareMutants(baseline: string, ids: readonly string[]): Promise<BenchmarkResult[]> {
  const old = await importJudge(baseline);
  const counts = { mutants: 0, 'rejected by the baseline': 0, 'rejected only here': 0 };
  let missed = 0;
  for (const problem of await loadJudgeableProblems()) {
    const isCompared = problem.text && (ids.length === 0 || ids.includes(problem.id));
    if (!isCompared || !old.cases.some(({ path }) => path.startsWith(`${problem.id}/`))) continue;
    for (const { path, text, description, verdict, headline } of judgeMutants(problem)) {
      const oldCase = old.cases.find((one) => one.path === path);
      if (!oldCase) continue;
      const wasRejected = old.judge(oldCase.specification, text).verdict === 'rejected';
      counts.mutants++;
      counts['rejected by the baseline'] += Number(wasRejected);
      if (wasRejected === (verdict === 'rejected')) continue;
      if (wasRejected) missed++;
      else counts['rejected only here']++;
      process.stderr.write(`${problem.id}/${description} is now ${verdict}. ${headline}\n`);
    }
  }
  return [
    ...Object.entries(counts).map(([name, value]) => ({ name, value, unit: 'designs' })),
    { name: 'rejected only by the baseline', value: missed, unit: 'designs', target: '0', ok: missed === 0 },
  ];
}
