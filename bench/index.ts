import { Command, Option } from '@commander-js/extra-typings';
import { parseChoice, requireDefined } from '@quorum/util';
import { EXIT_FAILURE, runCliProgram } from '../src/cli/command-line.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { withCheckout } from '../tools/checkout.ts';
import { installMaintenanceTools } from '../tools/maintenance/install.mjs';
import { LOAD_BENCHMARKS } from './load.ts';

/**
 * The benchmarks that `npm run bench [-- part]` can run. Results that depend on the machine are reported as
 * ratios within one run. docs/contributing/benchmarks.md says which benchmarks belong here.
 */
const benchmarks: Record<string, () => Promise<BenchmarkResult[]>> = {
  ask: async () => (await import('./lesson-search.ts')).benchmarkLessonSearch(),
  copies: async () => (await import('./copies.ts')).benchmarkCopyDetection(),
  'design-tests': async () => (await import('./design-tests.ts')).benchmarkDesignTests(),
  'discord-latency': async () => (await import('./discord-latency.ts')).benchmarkSlowDiscord(),
  'grade-java': async () => (await import('./grade-java.ts')).benchmarkJavaGrading(),
  exam: async () => (await import('./exam.ts')).benchmarkAdaptiveExam(),
  'exam-variants': async () => [
    ...(await import('./exam-design.ts')).benchmarkExamDesignTasks(),
    ...(await (await import('./par.ts')).benchmarkBreakItVariants()),
  ],
  example: async () => (await import('./example.ts')).benchmarkExampleGroup(),
  fairness: async () => (await import('./fairness.ts')).benchmarkFairness(),
  'fairness-accounts': async () => (await import('./fairness.ts')).benchmarkFairnessAmongAccounts(),
  hostile: async () => (await import('./hostile.ts')).benchmarkHostileSubmissions(),
  history: async () => [
    ...(await (await import('./history.ts')).benchmarkHistoryChecker()),
    ...(await import('./transactions.ts')).benchmarkTransactionChecker(),
  ],
  'history-brute-force': async () => (await import('./transactions.ts')).benchmarkAgainstBruteForce(10_000),
  isolation: async () => (await import('./isolation.ts')).benchmarkIsolationAgainstPostgres(),
  'judge-reductions': async () => (await import('./judge.ts')).benchmarkSearchReductions(),
  'judge-catalog': async () => (await import('./judge-catalog.ts')).benchmarkJudgeCatalog(),
  'judge-postgres': async () => (await import('./judge-postgres.ts')).benchmarkPostgresWorkloads(),
  load: async () => {
    const rows: BenchmarkResult[] = [];
    for (const [name, runBenchmark] of Object.entries(LOAD_BENCHMARKS)) {
      process.stderr.write(`${name} …\n`);
      rows.push(...(await runBenchmark()));
    }
    return rows;
  },
  ...LOAD_BENCHMARKS,
  organizing: async () => (await import('./waits/organizing.ts')).benchmarkOrganizing(),
  typing: async () => (await import('./waits/typing.ts')).benchmarkTyping(),
  par: async () => (await import('./par.ts')).benchmarkChallengePars(),
  'slack-stepping': async () => (await import('./waits/stepping.ts')).benchmarkSlackStepping(),
  stalls: async () => (await import('./stalls/index.ts')).benchmarkMainThreadBlocks(),
  'stalls-discord': async () => (await import('./stalls/index.ts')).benchmarkAcksBesideAttack(),
  'memory-limit': async () => (await import('./footprint.ts')).benchmarkMemoryLimit(),
  memory: async () => (await import('./memory.ts')).benchmarkMemoryUse(),
};

/** These take 20 minutes or more, so they run only when they are named. */
const SLOW_BENCHMARKS = /^(?:memory|load)/;

const program = new Command('npm run bench --')
  .description('Runs benchmarks and prints a table and JSON. The exit status is 1 if a target is missed.')
  .argument('[parts...]', `any of ${Object.keys(benchmarks).join(', ')}`)
  .option('--json', 'print only the JSON')
  .action(async (names, { json }) => {
    for (const name of names) parseChoice(name, 'a part', Object.keys(benchmarks));
    const selected =
      names.length > 0 ? names : Object.keys(benchmarks).filter((name) => !SLOW_BENCHMARKS.test(name));
    const rows: BenchmarkResult[] = [];
    for (const name of selected) {
      process.stderr.write(`${name} …\n`);
      rows.push(
        ...(await requireDefined(benchmarks[name], 'the benchmark')()).map((row) => ({
          ...row,
          name: `${name}: ${row.name}`,
        })),
      );
    }
    reportAndExit(rows, json);
  });

program
  .command('compare')
  .description("Compares the simulator's output and speed with an earlier commit.")
  .argument('<baseline>', 'a commit, or the folder of a built checkout')
  .option('--presets', 'compare only the output of presets and mutants')
  .action(async (baseline, { presets }) => {
    const { compareWithBaseline } = await import('./compare.ts');
    reportAndExit(
      await compareWithBaseline(baseline, { isPresetsOnly: presets === true }),
      program.opts().json,
    );
  });

program
  .command('waits')
  .description(
    'Compares the waits for replies on Discord and Slack with an earlier commit, at 200 ms per call.',
  )
  .argument('<baseline>', 'a commit, or the folder of a built checkout')
  .option('--members <count>', 'how many answer the daily question', '12')
  .addOption(new Option('--only <part>', 'runs one part').choices(['Discord', 'Slack', 'Slack lesson']))
  .action(async (baseline, { members, only }) => {
    const { compareWaits } = await import('./waits/compare.ts');
    reportAndExit(
      await withCheckout(baseline, (root) => compareWaits(root, Number(members), only)),
      program.opts().json,
    );
  });

program
  .command('judge-speed')
  .description("Compares the judge's verdicts and CPU time with those of another checkout.")
  .argument('<folder>', 'the other checkout, already built')
  .option(
    '--designs <pattern>',
    "a regular expression for their paths (default: each problem's first right design)",
  )
  .option('--same-flags', "give both the other checkout's flags for Node, so that only the code differs")
  .action(async (folder, options) => {
    const { compareJudgeSpeed } = await import('./judge-speed.ts');
    reportAndExit(await compareJudgeSpeed(folder, options), program.opts().json);
  });

program
  .command('judge-seeds')
  .description('Judges the listed right designs and the fixes of puzzles with ten times the seeds.')
  .argument('[pattern]', 'a regular expression for their paths, such as ^payments/ or ^puzzles/', '')
  .action(async (pattern) => {
    const { benchmarkRightDesigns } = await import('./judge.ts');
    reportAndExit(await benchmarkRightDesigns(new RegExp(pattern)), program.opts().json);
  });

program
  .command('judge-rewrites')
  .description('Rewrites each listed design in equivalent ways, and lists those that are judged differently.')
  .action(async () => {
    const { benchmarkRewrites } = await import('./judge-rewrites.ts');
    reportAndExit(await benchmarkRewrites(), program.opts().json);
  });

program
  .command('judge-mutants')
  .description(
    'Judges the mutants of the right designs of each problem, and lists those that are not rejected.',
  )
  .argument('[problems...]', 'the problems, such as payments (default: all)')
  .action(async (ids) => {
    const { benchmarkMutants } = await import('./judge-mutants.ts');
    reportAndExit(await benchmarkMutants(ids), program.opts().json);
  });

program
  .command('judge-explanations')
  .description('Measures how often the rejection of a one-line mistake shows that line, and marks no other.')
  .argument('[problems...]', 'the problems to mutate, such as payments (default: all)')
  .option('--seed <seed>', 'chooses the mutants', '1')
  .option(
    '--slips <folder>',
    'score its PROBLEM--name.design files instead, each beside a .json file such as {"line": 12}',
  )
  .action(async (ids, options) => {
    const { benchmarkExplanations } = await import('./judge-explanations.ts');
    reportAndExit(await benchmarkExplanations(ids, options), program.opts().json);
  });

program
  .command('judge-servers')
  .description(
    'Runs random sequences of statements in the judge and on real servers, and compares what they see.',
  )
  .argument('[servers...]', 'any of postgres, valkey, cassandra and dynamodb (default: all)')
  .option('--sequences <count>', 'the sequences for each server', '10000')
  .option('--seed <number>', 'the seed of the first sequence', '1')
  .action(async (names, { sequences, seed }) => {
    installMaintenanceTools();
    const { compareWithServers } = await import('./judge-servers.ts');
    reportAndExit(await compareWithServers(names, sequences, seed), program.opts().json);
  });

program
  .command('footprint')
  .description('Compares idle memory, and the first reply after a quiet period, with another checkout.')
  .argument('<folder>', 'the other checkout, already built')
  .option('--idle', 'compare only idle memory, which takes under a minute')
  .action(async (folder, { idle }) => {
    const { compareFootprint } = await import('./footprint.ts');
    reportAndExit(await compareFootprint(folder, idle), program.opts().json);
  });

program
  .command('simulate')
  .description("Compares the server's CPU time for `/simulate` with that of another checkout.")
  .argument('<folder>', 'the other checkout, already built')
  .action(async (folder) => {
    const { compareSimulateTime } = await import('./simulate.ts');
    reportAndExit(await compareSimulateTime(folder), program.opts().json);
  });

program
  .command('long-history')
  .description('Compares the CPU time of requests from a member with 4,000 answers with another checkout.')
  .argument('<folder>', 'the other checkout, already built')
  .action(async (folder) => {
    const { compareLongHistory } = await import('./long-history.ts');
    reportAndExit(await compareLongHistory(folder), program.opts().json);
  });

program
  .command('answer-cost')
  .description('Compares the time to record a quiz answer in an SQLite file with another checkout.')
  .argument('<folder>', 'the other checkout')
  .action(async (folder) => {
    const { compareAnswerCost } = await import('./answer-cost.ts');
    reportAndExit(await compareAnswerCost(folder), program.opts().json);
  });

program
  .command('verdicts')
  .description("Compares the server's time and memory for verdicts with those of another checkout.")
  .argument('<folder>', 'the other checkout, already built')
  .argument('[parts...]', 'any of edits, rush, rivals and idle (default: all)')
  .option('--smoke', 'only check that the benchmark runs, at a tiny size')
  .action(async (folder, parts, { smoke }) => {
    const { compareVerdicts } = await import('./verdicts.ts');
    reportAndExit(await compareVerdicts(folder, parts, smoke), program.opts().json);
  });

program
  .command('build')
  .description('Rebuilds another checkout and this one, and compares their CPU time and memory.')
  .argument('<folder>', 'the other checkout, with its packages installed')
  .action(async (folder) => {
    const { compareBuilds } = await import('./build.ts');
    reportAndExit(await compareBuilds(folder), program.opts().json);
  });

program
  .command('test-time')
  .description('Runs `npm test` in another checkout and in this one, and compares their CPU time.')
  .argument('<folder>', 'the other checkout, with its packages installed')
  .argument('[tests...]', 'the test files or folders to run (default: all)')
  .action(async (folder, tests) => {
    const { compareTestTime } = await import('./test-time.ts');
    reportAndExit(await compareTestTime(folder, tests), program.opts().json);
  });

function reportAndExit(rows: readonly BenchmarkResult[], isJsonOnly = false): never {
  if (!isJsonOnly) printTable(rows);
  console.log(JSON.stringify(rows));
  // Some benchmarks leave worker threads or servers running.
  process.exit(rows.some((row) => row.ok === false) ? EXIT_FAILURE : 0);
}

function printTable(rows: readonly BenchmarkResult[]): void {
  console.table(
    Object.fromEntries(
      rows.map((row) => [
        row.name,
        {
          value: Number(row.value.toPrecision(4)),
          unit: row.unit,
          target: row.target ?? '',
          ok: row.ok === undefined ? '' : row.ok ? '✓' : '✗',
        },
      ]),
    ),
  );
}

await runCliProgram(program);
