/** Reports recorded trials in which newcomers started from the web app's first screen. */
import { readCaseLines } from './cases.ts';

const MAX_PUZZLE_ACTIONS = 15;
const MAX_SUBMISSIONS = 6;

const FORMAT =
  'It needs the columns round, actions, submissions and stuck. A count is `none` if the newcomer gave up.';

export function evaluateNewcomers(file: string): void {
  const [, ...trials] = readCaseLines(file, FORMAT).map(({ text }) => {
    const [round, actions, submissions, stuck] = text.split('\t');
    return { round, actions, submissions, stuck };
  });
  for (const [round, group] of Map.groupBy(trials, (trial) => trial.round)) {
    const finishers = group.filter(({ actions }) => Number(actions) <= MAX_PUZZLE_ACTIONS);
    const solvers = group.filter(({ submissions }) => Number(submissions) <= MAX_SUBMISSIONS);
    console.log(
      `Round ${round}: ${finishers.length} of ${group.length} finished a puzzle within ${MAX_PUZZLE_ACTIONS} actions, and ${solvers.length} solved Payments within ${MAX_SUBMISSIONS} submissions.`,
    );
    for (const { actions, submissions, stuck } of group)
      console.log(`  Actions: ${actions}. Submissions: ${submissions}. ${stuck}`);
  }
}
