/**
 * The test behind `npm run task -- parity`, which checks that users see the same behavior on every kind of
 * deployment.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Command } from '@commander-js/extra-typings';
import { createRandomStream } from '@quorum/sim';
import { EXIT_FAILURE, runCliProgram, UsageError } from '../../src/cli/command-line.ts';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../support/database/postgres.ts';
import { getQuorumMain } from '../support/processes/process.ts';
import { auditEpisodes, formatAuditFindings } from './audit.ts';
import { type DatabaseEngine, TestDeployment } from './deployment.ts';
import { createUserPairs, type Episode, type EpisodeOptions, getPairUsers, runEpisode } from './episode.ts';
import { daily, exporting, interview, quiz, review, simulation } from './flows.ts';
import { seedAnswerHistory } from './seed-history.ts';

const DETAILS = `
The same flows on Discord and Slack over SQLite, over Postgres with one and two processes, and over deployments that are
stopped and moved with every flow half done. Reviews, interviews and simulations are compared by their words and the bytes of
their pictures; quizzes and daily questions, which chance picks, by their course.
Exit status: 0 all the same, 1 not, 2 bad input.`;

type Topology = readonly [engine: DatabaseEngine, processes: number];
const CASES: Record<string, readonly [from: Topology, to?: Topology]> = {
  SQLite: [['sqlite', 1]],
  Postgres: [['postgres', 1]],
  'Postgres, two processes': [['postgres', 2]],
  'moved from SQLite to Postgres with two processes': [
    ['sqlite', 1],
    ['postgres', 2],
  ],
  'moved from Postgres with two processes to SQLite': [
    ['postgres', 2],
    ['sqlite', 1],
  ],
};
const FLOWS = [quiz, review, daily, interview, simulation];

const command = new Command('npm run -s task -- parity').addHelpText('after', DETAILS).action(async () => {
  if (isPrivatePostgresUnavailable) throw new UsageError(`This ${POSTGRES_REQUIRED_MESSAGE}.`);
  let baseline: readonly Episode[] | undefined;
  for (const [name, [from, to]] of Object.entries(CASES)) {
    const episodes = await TestDeployment.run(from[0], (deployment) => runAllFlows(deployment, from, to));
    baseline ??= episodes;
    const failures = [
      ...formatAuditFindings(auditEpisodes(episodes)),
      ...baseline.flatMap((item, i) => diffTranscripts(item, episodes[i]!)),
    ];
    const seen = episodes.flatMap(({ transcript }) => transcript).length;
    console.log([`${failures.length > 0 ? '✗' : '✓'} ${name}: ${seen} things seen`, ...failures].join('\n'));
    if (failures.length > 0) process.exitCode = EXIT_FAILURE;
  }
});

await runCliProgram(command);

async function runAllFlows(deployment: TestDeployment, from: Topology, to?: Topology): Promise<Episode[]> {
  const pairs = createUserPairs(deployment.platforms, FLOWS.length);
  await seedAnswerHistory(deployment.url, getPairUsers(pairs), 3);
  await deployment.start(from[1]);
  const arrivals = pairs.map(() => Promise.withResolvers<void>());
  const migration = Promise.all(arrivals.map(({ promise }) => promise)).then(
    () => to && migrateDeployment(deployment, to),
  );
  const episodes = pairs.map(async (pair, i) => {
    const halfway = () => {
      arrivals[i]!.resolve();
      return migration;
    };
    const episodeOptions: EpisodeOptions = { timeoutMs: 120_000, beforeAct: async () => {}, halfway };
    const rng = createRandomStream(1, pair.names[0]);
    const episode = await runEpisode(FLOWS[i % FLOWS.length]!, pair, episodeOptions, rng);
    await halfway();
    return [episode, await runEpisode(exporting, pair, episodeOptions, rng)];
  });
  return (await Promise.all(episodes)).flat();
}

async function migrateDeployment(deployment: TestDeployment, [engine, processes]: Topology): Promise<void> {
  const from = deployment.url;
  await deployment.stop();
  await deployment.switchEngine(engine);
  await promisify(execFile)(process.execPath, [
    getQuorumMain(),
    'migrate-store',
    '--from',
    from,
    '--to',
    deployment.url,
  ]);
  await deployment.start(processes);
}

function diffTranscripts(baseline: Episode, other: Episode): string[] {
  const lines = ({ transcript }: Episode) => [...transcript.join('\n').split('\n'), '(the end)'];
  const [expected, seen] = [lines(baseline), lines(other)];
  const at = expected.findIndex((line, i) => line !== seen[i]);
  return at < 0 ? [] : [`✗ differs: ${other.name}\n    SQLite: ${expected[at]}\n    here:   ${seen[at]}`];
}
