/** Measures the judge: how often luck passes it, whether its reductions change a verdict, and how fast it is. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { getFollowUp } from '@quorum/judge/problem';
import { createRandomStream } from '@quorum/sim';
import {
  createRandomDesign,
  listMutants,
  loadAllJudgedProblems,
  searchRaces,
} from '../tests/support/judge.ts';
import { runBatch } from './compare.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';

const RANDOM_DESIGNS_PER_PROBLEM = 200;

/** Most random texts have a mistake, such as a column that nothing writes. Those don't count. */
const MAX_ATTEMPTS_PER_PROBLEM = 5000;

const loadJudgeableProblems = async () =>
  (await loadAllJudgedProblems()).filter(
    ({ specification, tutorial }) => !tutorial && !specification.sizingOnly,
  );

/** Judges random designs, and saves any that are accepted so that someone can read them. */
export async function benchmarkRandomDesigns(): Promise<BenchmarkResult[]> {
  const folder = join(tmpdir(), 'accepted-random-designs');
  let [judged, accepted, disagreements, highestShare] = [0, 0, 0, 0];
  for (const { id, specification, designs } of await loadJudgeableProblems()) {
    const random = createRandomStream(1, id);
    const rightDesigns = designs.filter((design) => design.folder === 'accepted');
    const before = { judged, accepted };
    for (
      let attempt = 0;
      attempt < MAX_ATTEMPTS_PER_PROBLEM && judged - before.judged < RANDOM_DESIGNS_PER_PROBLEM;
      attempt++
    ) {
      const text = createRandomDesign(
        specification,
        rightDesigns[attempt % rightDesigns.length]?.text ?? '',
        random,
      );
      const { verdict, errors, passedTests } = judgeDesign(specification, text);
      if (errors.length > 0) continue;
      judged++;
      const unreduced = passedTests.includes('Paths') && searchRaces(specification, text, false)?.outcome;
      if (
        unreduced &&
        unreduced !== 'too large' &&
        (unreduced === 'passes') !== passedTests.includes('Races')
      )
        disagreements++;
      if (verdict !== 'accepted') continue;
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, `${id}-${++accepted}.design`), text);
    }
    highestShare = Math.max(highestShare, (accepted - before.accepted) / (judged - before.judged || 1));
  }
  return [
    { name: 'random designs without mistakes in the text', value: judged, unit: 'designs' },
    {
      name: `accepted, and saved in ${folder}`,
      value: (100 * accepted) / judged,
      unit: '%',
      target: '< 1',
      ok: accepted < judged / 100,
    },
    { name: 'accepted, on the easiest problem', value: 100 * highestShare, unit: '%' },
    {
      name: 'verdicts that differ without the reductions',
      value: disagreements,
      unit: 'designs',
      target: '0',
      ok: disagreements === 0,
    },
  ];
}

/** Searches every listed design, and every accepted one with a part removed, with and without the reductions. */
export async function benchmarkSearchReductions(): Promise<BenchmarkResult[]> {
  let [compared, disagreements, tooLarge, reducedStates, unreducedStates] = [0, 0, 0, 0, 0];
  for (const { id, specification, designs } of await loadJudgeableProblems())
    for (const { folder, name, text } of designs)
      for (const variant of [text, ...(name === designs[0]?.name ? listMutants(text) : [])]) {
        const judged = (folder === 'follow-up' && getFollowUp(specification)) || specification;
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

/**
 * Compares the CPU time of the judge on the listed designs with that of `design run` on the same problems' sandbox
 * designs in another checkout. Both run in a process that is already warm.
 *
 * @param baseline The folder of a built checkout.
 */
export async function compareJudgeSpeed(baseline: string): Promise<BenchmarkResult[]> {
  const problems = await loadJudgeableProblems();
  const commands = problems.flatMap(({ id }) => [`run ${id}`, `run ${id}:working`]);
  const [, ...runs] = await runBatch(baseline, 'design', [commands[0] ?? '', ...commands]);
  const judgeAll = (folder: string) =>
    problems.flatMap(({ specification, designs }) =>
      designs
        .filter((design) => design.folder === folder)
        .map(({ text }) => {
          const before = process.cpuUsage();
          judgeDesign(specification, text);
          const { user, system } = process.cpuUsage(before);
          return (user + system) / 1000;
        }),
    );
  const acceptances = judgeAll('accepted');
  const [accepting, rejecting] = [computeUpperMedian(acceptances), computeUpperMedian(judgeAll('rejected'))];
  const getMedianRun = (remainder: number) =>
    computeUpperMedian(runs.filter((_, index) => index % 2 === remainder).map(({ cpuMs }) => cpuMs));
  const [failing, passing] = [getMedianRun(0), getMedianRun(1)];
  return [
    { name: 'median failing sandbox run', value: failing, unit: 'ms' },
    { name: 'median rejection', value: rejecting, unit: 'ms' },
    {
      name: 'speedup of a rejection',
      value: failing / rejecting,
      unit: 'x',
      target: '>= 10',
      ok: failing >= 10 * rejecting,
    },
    { name: 'median passing sandbox run', value: passing, unit: 'ms' },
    { name: 'median acceptance', value: accepting, unit: 'ms' },
    { name: 'slowest acceptance', value: Math.max(...acceptances), unit: 'ms' },
    {
      name: 'time of an acceptance, relative to a passing run',
      value: accepting / passing,
      unit: 'x',
      target: '<= 2',
      ok: accepting <= 2 * passing,
    },
  ];
}
