/**
 * `npm run task -- mutation [EXERCISE…]` measures how many mechanical changes to each reference solution the grader
 * rejects. See docs/contributing/exercises.md for how to read the table.
 *
 *   --seeds N      the runs per mutant, across all stages (default: 1000, as in real grading)
 *   --only ID,…    run only these mutants
 *   --equivalent   also run the mutants that are listed as equivalent, which must all pass
 *
 * The exit status is 1 if a kill rate is below 90%, or if survivors.yaml is wrong about a mutant.
 */
import { parseArgs } from 'node:util';
import { createContext, Script } from 'node:vm';
import { type ExerciseGraderDefinition, getMaxSubmissionNodeCount } from '../../src/grader/exercise.ts';
import { createNativeProgram } from '../../src/grader/javascript/native.ts';
import { listExerciseIds, loadExercise } from '../../src/grader/library.ts';
import { SubmittedProgramError } from '../../src/grader/program.ts';
import { type SeedGradingResult, SubmissionRunner } from '../../src/grader/submission-runner.ts';
import { generateMutants } from './generate.ts';
import { readExplainedSurvivors } from './survivors.ts';

const MIN_KILL_RATE = 0.9;
/** A run takes well under a second, so a mutant that needs this long is in an infinite loop. */
const RUN_TIMEOUT_MS = 5000;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '1000' },
    only: { type: 'string' },
    equivalent: { type: 'boolean' },
  },
});

/** Only a script can be given a timeout, so each run is called from one. */
const CALL_SCRIPT = new Script('run()');
const callContext = createContext();

/** `error` means that the mutant threw, hung or exceeded a limit. `run` names the run that rejected it. */
function gradeMutant(
  grader: ExerciseGraderDefinition,
  source: string,
): { verdict: 'pass' | 'fail' | 'error'; run?: string } {
  const stages = Object.keys(grader.stages);
  try {
    const runner = new SubmissionRunner(
      grader,
      createNativeProgram(source, getMaxSubmissionNodeCount(grader)),
    );
    for (let seed = 1; seed <= Math.ceil(Number(options.seeds) / stages.length); seed++)
      for (const stage of stages) {
        callContext.run = () => runner.runSeed(stage, seed);
        const result: SeedGradingResult = CALL_SCRIPT.runInContext(callContext, { timeout: RUN_TIMEOUT_MS });
        if (result.verdict !== 'pass')
          return { verdict: result.verdict, run: `${stage} ${seed}: ${result.detail}` };
      }
    return { verdict: 'pass' };
  } catch (error) {
    const isTimeout = (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
    if (!(isTimeout || error instanceof SubmittedProgramError)) throw error;
    return { verdict: 'error', run: (error as Error).message };
  }
}

function reportProblem(message: string): void {
  console.log(message);
  process.exitCode = 1;
}

async function measureExercise(exercise: string) {
  const { grader, reference } = await loadExercise(exercise);
  const { equivalent, missed } = readExplainedSurvivors(exercise);
  const mutants = await generateMutants(reference);
  for (const id of [...equivalent, ...missed])
    if (!mutants.some((mutant) => mutant.id === id))
      reportProblem(`${exercise}: survivors.yaml lists ${id}, which no longer exists`);
  const counts = { mutants: 0, equivalent: 0, 'failed a check': 0, crashed: 0, survived: 0 };
  for (const { id, line, description, source } of mutants) {
    if (options.only?.includes(id) === false) continue;
    const name = `${exercise}:${line} ${id} ${description}`;
    const isEquivalent = equivalent.has(id);
    const { verdict, run } =
      isEquivalent && !options.equivalent ? { verdict: 'pass' as const } : gradeMutant(grader, source);
    counts.mutants++;
    if (verdict === 'pass') counts[isEquivalent ? 'equivalent' : 'survived']++;
    else counts[verdict === 'fail' ? 'failed a check' : 'crashed']++;
    if (verdict === 'pass' && !isEquivalent)
      console.log(`survived${missed.has(id) ? '' : ' (unexplained)'} ${name}`);
    else if (verdict !== 'pass' && isEquivalent)
      reportProblem(`listed as equivalent but rejected ${name}\n  ${run}`);
    else if (verdict !== 'pass' && (options.only || missed.has(id))) console.log(`killed ${name}\n  ${run}`);
  }
  const killed = counts['failed a check'] + counts.crashed;
  const killRate = killed / (killed + counts.survived);
  if (killRate < MIN_KILL_RATE) process.exitCode = 1;
  const formatPercent = (share: number) => `${(100 * share).toFixed(1)}%`;
  return {
    ...counts,
    'kill rate': formatPercent(killRate),
    'of all mutants': formatPercent(killed / counts.mutants),
  };
}

const table: Record<string, object> = {};
for (const exercise of positionals.length > 0 ? positionals : listExerciseIds())
  table[exercise] = await measureExercise(exercise);
console.table(table);
