import { getElementOrThrow } from '@quorum/util';
import type { ExerciseGraderDefinition } from '../exercise.ts';
import { SubmittedProgramError } from '../program.ts';
import { type SeedGradingResult, SubmissionRunner } from '../submission-runner.ts';
import type { SubmissionPipeConnection } from './channel.ts';
import { JsonLinesProgram } from './program.ts';

/**
 * The approximate size of one write. It fits into the smallest pipe buffer even while the program is waiting
 * for its responses to be read.
 */
const MAX_BATCH_CHARACTERS = 4000;

/**
 * Runs many seeds interleaved in one program. A round trip between the processes costs several times as much
 * as handling an event, so each write carries one event from every run. A handler cannot be suspended, so a
 * run that needs a response first advances the next run until it needs one too, and so on down the call
 * stack. The last run sends the whole batch.
 *
 * @throws SubmittedProgramError without identifying the seed. The batch size may be the cause, so run the seeds one
 *   at a time then.
 */
export function runSeedsInterleaved(
  grader: ExerciseGraderDefinition,
  connection: SubmissionPipeConnection,
  trials: readonly { readonly stage: string; readonly seed: number }[],
  onEvent: () => void,
): SeedGradingResult[] {
  const results: (SeedGradingResult | undefined)[] = trials.map(() => undefined);
  let events: string[] = [];
  let responses: string[] = [];
  let size = 0;

  const advance = (run: number) => {
    const { done, value } = getElementOrThrow(runs, run).next();
    if (!done) return;
    if (value.verdict === 'error') throw new SubmittedProgramError(value.detail);
    results[run] = value;
  };
  const exchange = (run: number, event: string): string => {
    // A deeper run may start the next batch before this one has read its response, so each batch has its own
    // response list.
    const batchResponses = responses;
    const index = events.push(`{"run":${run},${event.slice(1)}`) - 1;
    size += event.length;
    for (
      let next = run + 1;
      batchResponses === responses && next < runs.length && size < MAX_BATCH_CHARACTERS;
      next++
    )
      while (batchResponses === responses && !results[next]) advance(next);
    if (batchResponses === responses) {
      batchResponses.push(...connection.exchange(events.join('\n'), events.length).split('\n'));
      [events, responses, size] = [[], [], 0];
    }
    return getElementOrThrow(batchResponses, index);
  };
  const runs = trials.map(({ stage, seed }, run) => {
    const program = new JsonLinesProgram({
      exchange: (event) => exchange(run, event),
      markCorrupted: () => connection.markCorrupted(),
    });
    const runner = new SubmissionRunner(grader, program);
    runner.onEvent = onEvent;
    return runner.runSeedIncrementally(stage, seed, 1);
  });

  for (const run of runs.keys()) while (!results[run]) advance(run);
  return results as SeedGradingResult[];
}
