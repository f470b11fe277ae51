import { Command } from '@commander-js/extra-typings';
import { EXIT_FAILURE, parseChoice, runCliProgram } from '../src/cli/command-line.ts';
import { requireDefined } from '../src/lib/invariants.ts';
import { LOAD_BENCHMARKS } from './load.ts';
import type { BenchmarkResult } from './result.ts';

/**
 * The benchmarks that `npm run bench [-- part]` can run. Results that depend on the machine are reported as
 * ratios within one run. `memory` and `load` take 20 minutes each, so they run only when named explicitly.
 * So does `grade-speed`, which is the first part of `grade`.
 */
const benchmarks: Record<string, () => Promise<BenchmarkResult[]>> = {
  ask: async () => (await import('./lesson-search.ts')).benchmarkLessonSearch(),
  copies: async () => (await import('./copies.ts')).benchmarkCopyDetection(),
  daily: async () => (await import('./daily.ts')).benchmarkDailyPosts(),
  design: async () => [
    ...(await (await import('./design.ts')).benchmarkDesignEngine()),
    ...(await (await import('./design-scale.ts')).benchmarkDesignScale()),
  ],
  'design-postgres': async () => (await import('./design-postgres.ts')).benchmarkDesignAgainstPostgres(),
  'design-sampling': async () => (await import('./design-sampling.ts')).benchmarkDesignSampling(),
  draw: async () => (await import('./render.ts')).benchmarkRendering(),
  embeddings: async () => (await import('./embeddings.ts')).benchmarkEmbeddingModel(),
  engines: async () => (await import('./database-engines.ts')).benchmarkDatabaseEngines(),
  'grade-speed': async () => (await import('./grade-speed.ts')).benchmarkGradingSpeed(),
  grade: async () => [
    ...(await (await import('./grade-speed.ts')).benchmarkGradingSpeed()),
    ...(await (await import('./grade-sandbox.ts')).benchmarkSandboxGrading()),
    ...(await (await import('./grade-java.ts')).benchmarkJavaGrading()),
  ],
  exam: async () => (await import('./exam.ts')).benchmarkAdaptiveExam(),
  'exam-variants': async () => [
    ...(await import('./exam-design.ts')).benchmarkExamDesignTasks(),
    ...(await (await import('./par.ts')).benchmarkBreakItVariants()),
  ],
  hostile: async () => (await import('./hostile.ts')).benchmarkHostileSubmissions(),
  history: async () => [
    ...(await (await import('./history.ts')).benchmarkHistoryChecker()),
    ...(await import('./transactions.ts')).benchmarkTransactionChecker(),
  ],
  'install-size': async () => (await import('./install-size.ts')).benchmarkInstallSize(),
  interviews: async () => (await import('./interviews.ts')).benchmarkInterviewScoring(),
  isolation: async () => (await import('./isolation.ts')).benchmarkIsolationAgainstPostgres(),
  load: async () => {
    const rows: BenchmarkResult[] = [];
    for (const [name, runBenchmark] of Object.entries(LOAD_BENCHMARKS)) {
      process.stderr.write(`${name} …\n`);
      rows.push(...(await runBenchmark()));
    }
    return rows;
  },
  ...LOAD_BENCHMARKS,
  par: async () => (await import('./par.ts')).benchmarkChallengePars(),
  round: async () => (await import('./round.ts')).benchmarkRoundVoting(),
  sim: async () => (await import('./sim.ts')).benchmarkSimulator(),
  twins: async () => (await import('./mutants.ts')).benchmarkMutantDetection(),
  theory: async () => [
    ...(await (await import('./theory.ts')).benchmarkQueueingTheory()),
    ...(await import('./theory-designs.ts')).benchmarkDesignTheory(),
  ],
  store: async () => (await import('./store.ts')).benchmarkStore(),
  start: async () => (await import('./startup.ts')).benchmarkStartup(),
  web: async () => (await import('./web.ts')).benchmarkWebApp(),
  slack: async () => (await import('./slack.ts')).benchmarkSlackStepping(),
  workspaces: async () => (await import('./workspaces.ts')).benchmarkSlackWorkspaces(),
  matcher: async () => (await import('./matcher.ts')).benchmarkRubricMatcher(),
  memory: async () => (await import('./memory.ts')).benchmarkMemoryUse(),
};

const program = new Command('quorum bench')
  .description('Runs benchmarks and prints a table and JSON. The exit status is 1 if a target is missed.')
  .argument('[parts...]', `any of ${Object.keys(benchmarks).join(', ')}`)
  .option('--json', 'print only the JSON')
  .action(async (names, { json }) => {
    for (const name of names) parseChoice(name, 'a part', Object.keys(benchmarks));
    const selected =
      names.length > 0
        ? names
        : Object.keys(benchmarks).filter(
            (name) => !/^(?:memory|load|grade-speed|design-sampling)/.test(name),
          );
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
  .description(
    "Compares the simulator's output and speed, and the design lab's output, with an earlier commit.",
  )
  .argument('[ref]', 'the baseline commit', '1566209')
  .action(async (ref) => {
    const { compareWithCommit } = await import('./compare.ts');
    reportAndExit(await compareWithCommit(ref), program.opts().json);
  });

program
  .command('similarity')
  .description('Compares solutions with the published ones. The exit status is 1 if one counts as a copy.')
  .argument('<exercise>', 'the exercise, such as raft')
  .argument('<files...>', 'TypeScript, JavaScript or Java files')
  .action(async (exerciseId, files) => {
    const { measureFileSimilarity } = await import('./copies.ts');
    reportAndExit(await measureFileSimilarity(exerciseId, files), program.opts().json);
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
