import { getElementOrThrow } from '@quorum/util';
import { type ExerciseGraderDefinition, getMaxSubmissionNodeCount } from './exercise.ts';
import { createNativeProgram } from './javascript/native.ts';
import { loadExercise } from './library.ts';
import { SubmissionRunner } from './submission-runner.ts';

type StageSeed = { readonly stage: string; readonly seed: number };

/** The result of testing a grader against one of its exercise's solutions. */
export interface GraderSelfTestResult {
  readonly exercise: string;
  readonly solution: string;
  /** Whether the solution was accepted or rejected as expected. */
  readonly isAsExpected: boolean;
  /** The property that rejected the solution, or that should have. */
  readonly property?: string;
  /** The stage in which the solution was rejected. `detail` has the message. */
  readonly stage?: string;
  readonly detail?: string;
  /**
   * How many seeds of that stage it took to reject the solution, or the total number tried if it was
   * accepted.
   */
  readonly runs: number;
}

/** Every exercise must reject these programs in its first stage. */
const TRIVIAL_SOLUTIONS = {
  'does-nothing': 'export function onStart() {}',
  'says-yes': `export const onStart = (node) => node.become('leader', 1);
    export const onClient = (node, request) => node.reply(request, true);`,
};

/** The seeds of a real grading, across all stages. A bug that needs more would go unnoticed. */
const SEEDS_PER_GRADING = 1000;

/**
 * Lists the given number of seeds for each stage. The stages alternate, so that finding a bug in the last
 * stage does not require all seeds of the others.
 */
const interleaveStages = (seeds: (readonly [stage: string, count: number])[]): StageSeed[] =>
  seeds
    .flatMap(([stage, count]) => Array.from({ length: count }, (_, i) => ({ stage, seed: i + 1 })))
    .sort((a, b) => a.seed - b.seed);

function findRejection(
  grader: ExerciseGraderDefinition,
  source: string,
  trials: readonly StageSeed[],
  property?: string,
): Omit<GraderSelfTestResult, 'exercise' | 'solution' | 'isAsExpected'> {
  const runner = new SubmissionRunner(grader, createNativeProgram(source, getMaxSubmissionNodeCount(grader)));
  try {
    for (const { stage, seed } of trials) {
      const result = runner.runSeed(stage, seed);
      if (result.verdict === 'error') return { stage, runs: seed, detail: result.detail };
      if (result.verdict === 'fail' && result.property === (property ?? result.property))
        return { property: result.property, stage, runs: seed, detail: result.detail };
    }
    return { runs: trials.length };
  } finally {
    runner.close();
  }
}

/**
 * Checks that each mutant is caught by the property it names, and that the starter and the trivial solutions
 * run but fail the first stage. With `direct`, the search begins with the run named in wrong.md, so `runs`
 * may not be the minimum.
 */
export async function* testIncorrectSolutions(
  id: string,
  { direct = false } = {},
): AsyncGenerator<GraderSelfTestResult> {
  const { mutants, starter, grader } = await loadExercise(id);
  const stages = Object.entries(grader.stages);
  const seeds = stages.map(([stage]) => [stage, Math.ceil(SEEDS_PER_GRADING / stages.length)] as const);
  for (const [solution, source] of Object.entries({ starter, ...TRIVIAL_SOLUTIONS })) {
    const result = findRejection(grader, source, interleaveStages(seeds.slice(0, 1)));
    yield { exercise: id, solution, isAsExpected: result.property !== undefined, ...result };
  }
  for (const { id: solution, breaks, knownFailingRun, source } of mutants) {
    const relevantStages = seeds.slice(
      stages.findIndex(([, { requiredProperties }]) => requiredProperties.includes(breaks)),
    );
    const trials = interleaveStages(relevantStages);
    const knownTrials = trials.filter(
      ({ stage, seed }) => direct && stage === knownFailingRun?.stage && seed === knownFailingRun.seed,
    );
    const result = findRejection(grader, source, [...knownTrials, ...trials], breaks);
    yield { exercise: id, solution, isAsExpected: result.property === breaks, ...result, property: breaks };
  }
}

/**
 * Checks that the reference and the alternative solutions pass `seeds` runs across all stages, and every
 * preset at least once.
 */
export async function* testCorrectSolutions(id: string, seeds = 0): AsyncGenerator<GraderSelfTestResult> {
  const { reference, alternativeSolutions, grader } = await loadExercise(id);
  const stages = Object.entries(grader.stages);
  const seedsPerStage = stages.map(
    ([stage, { presets }]) => [stage, Math.max(presets.length, Math.ceil(seeds / stages.length))] as const,
  );
  for (const [solution, source] of Object.entries({ reference, ...alternativeSolutions })) {
    const result = findRejection(grader, source, interleaveStages(seedsPerStage));
    yield { exercise: id, solution, isAsExpected: result.stage === undefined, ...result };
  }
}

/** Formats the rows as a plain-text table with aligned columns. */
export function formatSelfTestTable(rows: readonly GraderSelfTestResult[]): string {
  const lines = [
    ['exercise', 'solution', 'caught by', 'in stage', 'runs', ''],
    ...rows.map((row) => [
      row.exercise,
      row.solution,
      row.property ?? (row.stage ? 'an error' : 'nothing (passed)'),
      row.stage ?? '',
      String(row.runs),
      row.isAsExpected ? '' : `UNEXPECTED: ${row.detail ?? 'the bug was not caught'}`,
    ]),
  ];
  const getColumnWidth = (column: number) =>
    Math.max(...lines.map((cells) => getElementOrThrow(cells, column).length));
  return lines
    .map((cells) =>
      cells
        .map((cell, i) => cell.padEnd(getColumnWidth(i)))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
