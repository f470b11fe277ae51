import type { QuestionGenerator } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import { getReplicaLagAt, listLongestOutagePerApp } from './headline.ts';
import type { RdsMetrics } from './metrics.ts';
import type { RdsParams } from './params.ts';

/** Asks how many commits are lost when an asynchronous replica is promoted. */
const replicaDataLossQuestion: QuestionGenerator<RdsParams, RdsMetrics> = {
  id: 'rds-promoted-without',
  topic: 'aws',
  level: 3,
  preset: 'promote-replica-loss',
  generate(run) {
    const crash = getFaultEvents(run, 'crash')[0];
    const lost = run.metrics.lost_commits;
    const outage = listLongestOutagePerApp(run)[0];
    if (!crash || !outage || lost < 50) return undefined;
    const lag = Math.round(getReplicaLagAt(run, crash.at));
    const { rate } = run.params.arrivals;
    // Lag is sampled in steps, so the question is fair only if lag times rate is close to the actual loss.
    if (Math.abs(lag * rate - lost) > 0.15 * lost) return undefined;
    // All choices are rounded the same way, or the unrounded one would give the answer away.
    const guesses = [lag * rate, (rate * (outage.endUs - outage.startUs)) / 1e6, rate * 2].map(
      (n) => 10 * Math.round(n / 10),
    );
    if (new Set(guesses).size < 3 || guesses.slice(1).some((g) => Math.abs(g - lost) < 0.2 * lost))
      return undefined;
    return {
      until: crash.at + 2_000_000,
      prompt: `An RDS primary commits ${rate} transactions per second, and its asynchronous read replica receives them ${lag} s later. The primary fails permanently, and an operator promotes the replica. How many acknowledged commits are lost?`,
      choices: [
        {
          text: `About ${guesses[0]}`,
          isCorrect: true,
          explanation: `Everything that the replica had not received is lost. That is roughly the replication lag times the write rate: ${lag} s × ${rate}.`,
        },
        {
          text: 'None, because the replica catches up first',
          isCorrect: false,
          explanation:
            'The replica can apply only what it has received. The rest existed only on the primary.',
        },
        {
          text: `About ${guesses[1]}`,
          isCorrect: false,
          explanation:
            'Nothing is acknowledged during the outage. Those requests fail, and the clients know it.',
        },
        {
          text: `About ${guesses[2]}`,
          isCorrect: false,
          explanation:
            'That is the number in flight at the time of the crash, and those were never acknowledged. The lost commits were acknowledged much earlier.',
        },
      ],
      explanation: `The simulation lost ${lost} commits. Asynchronous replication puts no bound on data loss, so your recovery point is whatever ReplicaLag was at the time of the crash.`,
    };
  },
};

export const questionGenerators: readonly QuestionGenerator<RdsParams, RdsMetrics>[] = [
  replicaDataLossQuestion,
];
