/**
 * `npm run task -- spin` checks the Races test against the Spin model checker (Holzmann 1997). Three problems and their
 * listed designs are restated by hand in Promela, in this folder. The exit status is 1 if the two disagree.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from '@commander-js/extra-typings';
import { judgeDesign } from '@quorum/judge';
import { getFollowUp, type Specification } from '@quorum/judge/problem';
import { parseChoice, requireDefined } from '@quorum/util';
import { EXIT_FAILURE, runCliProgram, UsageError } from '../../src/cli/command-line.ts';
import { type ListedDesign, loadJudgedProblem } from '../../src/content/problems/judged.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';

const PROBLEM_IDS = ['payments', 'distributed-cache', 'hotel-booking'];

/** A scenario in which a rule is broken, and the requirements that it breaks. The judge names only one. */
type Rejection = { readonly scenario: string; readonly requirements: readonly string[] };

const cpuSeconds = { judge: 0, compile: 0, search: 0 };

/** Runs a shell command and returns its output. Node can't measure a child's CPU time, so the shell's `times` does. */
function runTimed(phase: 'compile' | 'search', command: string, cwd: string): string {
  const { status, stdout, stderr } = spawnSync('sh', ['-c', `${command} && times`], {
    cwd,
    encoding: 'utf8',
  });
  if (status !== 0) throw new UsageError(`\`${command}\` failed: ${stderr}${stdout}`);
  for (const [, minutes, seconds] of stdout.matchAll(/(\d+)m([\d.]+)s/g))
    cpuSeconds[phase] += Number(minutes) * 60 + Number(seconds);
  return stdout;
}

/**
 * Searches the model's own scenarios in order and exhaustively. Returns the first that breaks the requirement that the
 * judge names, or else the first that breaks any.
 */
function searchWithSpin(requirement: string | null, directory: string): Rejection | undefined {
  let first: Rejection | undefined;
  for (let number = 1; ; number++) {
    const output = runTimed('search', `SCENARIO=${number} ./pan -n -w20`, directory);
    const listFindings = (kind: string) => output.match(new RegExp(`(?<=^${kind}: ).*`, 'gm')) ?? [];
    const [scenario = ''] = listFindings('scenario');
    if (!scenario && number > 1) return first;
    // Spin's own errors, such as a deadlock, are mistakes in the model.
    if (!output.includes('errors: 0') || /too small|not completed/.test(output))
      throw new UsageError(`Spin did not finish scenario ${number}:\n${output}`);
    // Without runs that reach their end, both with and without a disturbance, the rules would hold vacuously.
    if (listFindings('finished').length < 2)
      throw new UsageError(`The model of scenario ${number} is vacuous:\n${output}`);
    const requirements = listFindings('broken');
    if (requirements.some((broken) => broken === requirement)) return { scenario, requirements };
    if (requirements.length > 0) first ??= { scenario, requirements };
  }
}

const getModelPath = (id: string) => join(projectRoot, 'tools', 'spin', `${id}.pml`);

const getMacroName = ({ folder, name }: ListedDesign) => `${folder}_${name}`.replaceAll('-', '_');

function compileModel(id: string, design: ListedDesign, isFollowUp: boolean, directory: string): void {
  const flags = `-D${getMacroName(design)}${isFollowUp ? ' -DFOLLOW_UP' : ''}`;
  runTimed(
    'compile',
    `rm -f pan.c && spin ${flags} -a "${getModelPath(id)}" && gcc -w -DSAFETY -o pan pan.c`,
    directory,
  );
}

const describeOutcome = (rejection: Rejection | undefined): string =>
  rejection ? `fails in "${rejection.scenario}" ${rejection.requirements.join(' ')}` : 'passes';

/** Prints both outcomes, and returns whether they agree. It returns undefined if the design never reaches Races. */
function compareOutcomes(
  id: string,
  design: ListedDesign,
  specification: Specification,
  isFollowUp: boolean,
  directory: string,
): boolean | undefined {
  // Without traffic, the judge stops after Races, which is all that Spin checks.
  const start = process.cpuUsage();
  const verdict = judgeDesign({ ...specification, traffic: [] }, design.text);
  const { user, system } = process.cpuUsage(start);
  cpuSeconds.judge += (user + system) / 1e6;
  if (design.folder === 'accepted' && isFollowUp && !verdict.passedTests.includes('Paths')) return undefined;

  console.log(`${id}/${design.folder}/${design.name}${isFollowUp ? ', with the follow-up' : ''}`);
  compileModel(id, design, isFollowUp, directory);
  const bySpin = searchWithSpin(verdict.requirement, directory);
  const { scenario = '', requirement, passedTests } = verdict;
  const hasPassed = passedTests.includes('Races');
  const byJudge = hasPassed ? undefined : { scenario, requirements: [requirement ?? verdict.headline] };
  const isSame = bySpin ? bySpin.requirements.some((broken) => broken === requirement) : hasPassed;
  console.log(`  Judge: ${describeOutcome(byJudge)}\n  Spin:  ${describeOutcome(bySpin)}`);
  if (!isSame) console.log('  They disagree.');
  return isSame;
}

async function compareProblems(ids: readonly string[], directory: string): Promise<void> {
  const agreements: (boolean | undefined)[] = [];
  for (const id of ids) {
    const { specification, designs } = requireDefined(await loadJudgedProblem(id), id);
    const followUp = requireDefined(getFollowUp(specification), 'the follow-up');
    const model = readFileSync(getModelPath(id), 'utf8');
    for (const design of designs.filter(({ followUp }) => followUp <= 1)) {
      if (!model.includes(getMacroName(design))) {
        console.log(`${id}/${design.folder}/${design.name} has no model.`);
        continue;
      }
      if (design.followUp === 0)
        agreements.push(compareOutcomes(id, design, specification, false, directory));
      if (design.folder !== 'rejected')
        agreements.push(compareOutcomes(id, design, followUp, true, directory));
    }
  }
  const verdictCount = agreements.filter((isSame) => isSame !== undefined).length;
  const disagreementCount = agreements.filter((isSame) => isSame === false).length;
  const { judge, compile, search } = cpuSeconds;
  console.log(`\nDisagreements: ${disagreementCount} of ${verdictCount} verdicts`);
  console.log(`CPU time of the judge: ${judge.toFixed(1)} s`);
  console.log(`CPU time of Spin: ${search.toFixed(1)} s to search, and ${compile.toFixed(1)} s to compile`);
  if (disagreementCount > 0) process.exitCode = EXIT_FAILURE;
}

await runCliProgram(
  new Command('npm run task -- spin')
    .description("Compares the verdicts of the judge's Races test with those of the Spin model checker.")
    .argument('[problems...]', `any of ${PROBLEM_IDS.join(', ')} (default: all)`)
    .action(async (ids) => {
      for (const id of ids) parseChoice(id, 'a problem', PROBLEM_IDS);
      if (spawnSync('spin', ['-V']).error || spawnSync('gcc', ['--version']).error)
        throw new UsageError(
          'This needs `spin` and `gcc` on the PATH. On Debian, run `apt install spin gcc`.',
        );
      const directory = mkdtempSync(join(tmpdir(), 'quorum-spin-'));
      try {
        await compareProblems(ids.length > 0 ? ids : PROBLEM_IDS, directory);
      } finally {
        rmSync(directory, { recursive: true, force: true });
      }
    }),
);
