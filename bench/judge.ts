/** Checks that neither the judge's reductions nor more seeds change a verdict. */
import { judgeDesign } from '@quorum/judge';
import { listMutants } from '@quorum/judge/mutants';
import { createBrief } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { parseProblem } from '@quorum/judge/problem-text';
import type { JudgedProblem } from '../src/content/problems/judged.ts';
import { listPuzzles } from '../src/content/puzzles.ts';
import { loadAllJudgedProblems, searchRaces } from '../tests/support/judge/judge.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

export const loadJudgeableProblems = async () =>
  (await loadAllJudgedProblems()).filter(
    ({ specification, tutorial }) => !tutorial && !specification.sizingOnly,
  );

/** Searches every listed design, and the mutants of the right ones, with and without the reductions. */
export async function benchmarkSearchReductions(): Promise<BenchmarkResult[]> {
  let [compared, disagreements, tooLarge, reducedStates, unreducedStates] = [0, 0, 0, 0, 0];
  for (const { id, specification, designs } of await loadJudgeableProblems())
    for (const { followUp, isRejected, text } of designs) {
      const judged = getFollowUp(specification, followUp) ?? specification;
      const mutants = isRejected ? [] : listMutants(createBrief(judged), text);
      for (const variant of [text, ...mutants.map((mutant) => mutant.text)]) {
        const [reduced, unreduced] = [true, false].map((isReduced) =>
          searchRaces(judged, variant, isReduced),
        );
        if (!reduced || !unreduced) continue;
        if (unreduced.outcome === 'too large') {
          tooLarge++;
          continue;
        }
        compared++;
        reducedStates += reduced.stateCount;
        unreducedStates += unreduced.stateCount;
        if (reduced.outcome === unreduced.outcome) continue;
        disagreements++;
        process.stderr.write(`The searches disagree on this design for ${id}:\n${variant}\n`);
      }
    }
  return [
    { name: 'designs compared', value: compared, unit: 'designs' },
    { name: 'too large to search without the reductions', value: tooLarge, unit: 'designs' },
    {
      name: 'verdicts that differ',
      value: disagreements,
      unit: 'designs',
      target: '0',
      ok: disagreements === 0,
    },
    {
      name: 'states without the reductions, relative to with them',
      value: unreducedStates / reducedStates,
      unit: 'x',
    },
  ];
}

/** Pairs each listed design with the problem or follow-up that it answers. */
export const listCases = (problems: readonly JudgedProblem[]) =>
  problems.flatMap(({ id, specification, designs }) =>
    designs.map(({ folder, name, followUp, text }) => ({
      path: `${id}/${folder}/${name}`,
      specification: (followUp > 0 && getFollowUp(specification, followUp)) || specification,
      text,
    })),
  );

/**
 * Judges each listed right design and each puzzle's fix with ten times the seeds, and prints those that fail or get a warning.
 *
 * @param pattern Selects them by their paths, such as `payments/accepted/1-outbox` or `puzzles/allergy-chart`.
 */
export async function benchmarkRightDesigns(pattern: RegExp): Promise<BenchmarkResult[]> {
  const fixes = listPuzzles().flatMap(({ id, problem, fixes, answer }) => {
    const { specification } = parseProblem(problem).problem ?? {};
    return specification
      ? { path: `puzzles/${id}`, specification, text: fixes[answer.fix]?.design ?? '' }
      : [];
  });
  const cases = [...listCases(await loadJudgeableProblems()), ...fixes].filter(
    ({ path }) => pattern.test(path) && !path.includes('/rejected/'),
  );
  let [failed, warned] = [0, 0];
  for (const { path, specification, text } of cases) {
    const {
      verdict,
      headline,
      warnings = [],
    } = judgeDesign(specification, text, { effort: 10, alwaysFinishesRaces: true });
    const warning = warnings.find(({ kind }) => kind === 'several-faults');
    if (verdict !== 'accepted') failed++;
    else if (warning) warned++;
    else continue;
    process.stderr.write(`${path}: ${verdict === 'accepted' ? warning?.headline : headline}\n`);
  }
  return [
    { name: 'right designs', value: cases.length, unit: 'designs' },
    { name: 'not accepted', value: failed, unit: 'designs', target: '0', ok: failed === 0 },
    { name: 'with a bug that takes several faults', value: warned, unit: 'designs' },
  ];
}
