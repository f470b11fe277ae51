/** Judges the listed designs of the checkout in the working directory, one for each path that the parent process sends. */
import { pathToFileURL } from 'node:url';

export interface JudgedDesign {
  /** The verdict and the test that failed. It is absent if the checkout has no such design. */
  readonly outcome?: string;
  /** The CPU time of all the designs so far. It includes V8's threads, which compile and collect garbage. */
  readonly totalCpuMs: number;
}

const load = (path: string) => import(pathToFileURL(path).href);
const { judgeDesign }: typeof import('@quorum/judge') = await load('packages/judge/src/index.ts');
const { getFollowUp }: typeof import('@quorum/judge/problem') = await load(
  'packages/judge/src/problem/specification.ts',
);
const { loadAllJudgedProblems }: typeof import('../tests/support/judge/judge.ts') = await load(
  'tests/support/judge/judge.ts',
);
const problems = await loadAllJudgedProblems();

function judge(path: string): string | undefined {
  for (const { id, specification, designs } of problems) {
    const design = designs.find(({ folder, name }) => `${id}/${folder}/${name}` === path);
    if (!design) continue;
    const { verdict, test } = judgeDesign(
      (design.followUp > 0 && getFollowUp(specification, design.followUp)) || specification,
      design.text,
    );
    return test ? `${verdict} (${test})` : verdict;
  }
  return undefined;
}

let usageAtStart: NodeJS.CpuUsage | undefined;
process.on('message', (path: string) => {
  usageAtStart ??= process.cpuUsage();
  const outcome = judge(path);
  const { user, system } = process.cpuUsage(usageAtStart);
  process.send?.({ outcome, totalCpuMs: (user + system) / 1000 } satisfies JudgedDesign);
});
