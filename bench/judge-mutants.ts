/** Judges the mutants of each problem's right designs, and prints those that survive so that its author can read them. */

import { judgeDesign } from '@quorum/judge';
import { listConstantReplies, listMutants } from '@quorum/judge/mutants';
import { createBrief } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { parseChoice } from '@quorum/util';
import { sumBy } from 'es-toolkit';
import type { JudgedProblem } from '../src/content/problems/judged.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { loadJudgeableProblems } from './judge.ts';

function judgeMutants({ specification, designs }: JudgedProblem) {
  return designs
    .filter(({ isRejected }) => !isRejected)
    .flatMap(({ folder, name, followUp, text }) => {
      const judged = getFollowUp(specification, followUp) ?? specification;
      const brief = createBrief(judged);
      return [...listMutants(brief, text), ...listConstantReplies(brief, text)].map((mutant) => ({
        description: `${folder}/${name}:${mutant.line} [${mutant.kind}] ${mutant.change}`,
        verdict: judgeDesign(judged, mutant.text).verdict,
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
