/** Rewrites every listed design in equivalent ways, and prints those that the Races test then judges differently. */
import { judgeDesign } from '@quorum/judge';
import { getFollowUp } from '@quorum/judge/problem';
import { once } from 'es-toolkit';
import { describeRaces, REWRITES, rewriteDesign } from '../tests/support/judge/equivalent-designs.ts';
import { loadAllJudgedProblems } from '../tests/support/judge/judge.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

export async function benchmarkRewrites(): Promise<BenchmarkResult[]> {
  const counts = { 'read as the same design': 0, searched: 0, 'judged differently': 0 };
  for (const { id, specification, designs } of await loadAllJudgedProblems())
    for (const { folder, name, followUp, text } of designs) {
      const judged = getFollowUp(specification, followUp) ?? specification;
      const judge = (design: string) => judgeDesign(judged, design, { alwaysFinishesRaces: true });
      const getExpected = once(() => describeRaces(judge(text)));
      for (const [kind, rewrites] of Object.entries(REWRITES)) {
        const rewritten = rewriteDesign(judged, text, rewrites);
        counts[rewritten.isSame ? 'read as the same design' : 'searched']++;
        const verdict = rewritten.isSame ? undefined : judge(rewritten.text);
        if (!verdict || describeRaces(verdict) === getExpected()) continue;
        counts['judged differently']++;
        process.stderr.write(`${id}/${folder}/${name}, ${kind}: ${verdict.headline}\n`);
      }
    }
  return Object.entries(counts).map(([name, value]) => ({ name, value, unit: 'designs' }));
}
