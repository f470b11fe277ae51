/**
 * The soak test with fault injection behind `npm run task -- chaos`. Start reading at `episode.ts`, then `flows.ts`,
 * `judge-flows.ts`, `team-flow.ts`, `web-flows.ts`, `faults.ts` and `audit.ts`. It runs on `deployment.ts` and `platforms.ts`, which the parity test and the
 * load benchmarks share.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from '@commander-js/extra-typings';
import { createRandomStream, pickRandom } from '@quorum/sim';
import { chunk, countBy, sumBy } from 'es-toolkit';
import {
  createChoiceOption,
  createIntegerOption,
  EXIT_FAILURE,
  runCliProgram,
  UsageError,
  writeOutput,
} from '../../src/cli/command-line.ts';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../support/database/postgres.ts';
import { type AuditFinding, auditEpisodes, formatAuditFindings } from './audit.ts';
import { TestDeployment } from './deployment.ts';
import {
  createUserPairs,
  type Episode,
  type EpisodeOptions,
  getPairUsers,
  QUEUE_NOTICE_PATTERN,
  RETRY_REQUEST_PATTERN,
  runEpisode,
  type UserFlow,
  type UserPair,
} from './episode.ts';
import { FaultInjector } from './faults.ts';
import {
  daily,
  exporting,
  interview,
  quiz,
  reminder,
  review,
  scheduled,
  sharing,
  simulation,
} from './flows.ts';
import { canFillDisk } from './full-disk.ts';
import { createGuestFlow, GUEST_SETTINGS, judgedInterview, submission } from './judge-flows.ts';
import { seedAnswerHistory } from './seed-history.ts';
import { teamInterview } from './team-flow.ts';
import { createAssistantFlow, createBrowserFlow } from './web-flows.ts';

const DETAILS = `
Simulated users study, submit designs, take interviews and sign in to the web app, from a local Discord and Slack, while
faults are injected. The messages on both platforms are then audited. The faults continue until every flow has been
completed on each platform. The seed fixes the order of faults and flows, but not their timing.

Exit status: 0 success, 1 something was lost or duplicated, 2 bad input.`;

/** These flows are performed by users who have a history, and who keep adding to it. */
const REGULAR_FLOWS = [quiz, quiz, quiz, review, daily, interview, simulation];
/** The longest that a simulated user reads before acting. */
const MAX_THINK_TIME_MS = 400;
/** How long to wait for late duplicates before the audit. */
const SETTLE_TIME_MS = 8000;

const program = new Command('npm run -s task -- chaos')
  .addOption(
    createChoiceOption('--engine <engine>', 'sqlite by default, or postgres for several processes', [
      'sqlite',
      'postgres',
    ]),
  )
  .addOption(createIntegerOption('--processes <n>', 'number of bot processes', 1, 5).default(1))
  .addOption(createIntegerOption('--faults <n>', 'minimum number of faults', 0, 100_000).default(1000))
  .addOption(createIntegerOption('--seed <n>', 'random seed', 0, 2 ** 31).default(1))
  // A scheduled post whose process is killed waits for a lease of three minutes, and this can happen twice.
  .addOption(
    createIntegerOption('--timeout <seconds>', 'time until a reply counts as lost', 1, 3600).default(600),
  )
  .option('--flows <names...>', 'perform only these flows, such as submission or reminder (default: all)')
  .option('--log <file>', "where to write the bot's log, followed by the faults")
  .addHelpText('after', DETAILS);

program.action(async (values) => {
  const { processes, seed, faults: count, engine = processes > 1 ? 'postgres' : 'sqlite' } = values;
  if (engine === 'sqlite' && processes > 1) throw new UsageError('Several processes need --engine postgres.');
  if (engine === 'postgres' && isPrivatePostgresUnavailable)
    throw new UsageError(`This ${POSTGRES_REQUIRED_MESSAGE}.`);
  const timeoutMs = values.timeout * 1000;
  console.log(`${engine}, processes: ${processes}, seed ${seed}`);
  if (!canFillDisk) console.log('The fault “disk full” is left out, because it needs Linux’s `prlimit`.');
  process.exitCode = await TestDeployment.run(engine, async (deployment) => {
    const roles = assignRoles(deployment, values.flows);
    const regulars = roles.map(({ pair }) => pair).filter(({ isNew }) => !isNew);
    await seedAnswerHistory(deployment.url, getPairUsers(regulars), 15);
    await deployment.start(processes, { LOG_LEVEL: 'info', ...GUEST_SETTINGS });
    const faults = new FaultInjector(deployment, createRandomStream(seed, 'faults'));
    try {
      return await runSoakTest(faults, roles, { count, seed, timeoutMs });
    } finally {
      if (values.log)
        writeOutput([...deployment.processes.map(({ output }) => output), faults.log].join(''), values.log);
    }
  });
});

await runCliProgram(program);
// Exit explicitly, because the fake Slack's retries may still be waiting for a socket.
process.exit();

/** A pair of users, who begin with one flow and then keep choosing from a mix. */
interface Role {
  readonly pair: UserPair;
  readonly first: UserFlow;
  readonly mix: readonly UserFlow[];
}

/** Every flow is someone's first on each platform. Those that wait for the scheduler are performed only then. */
function assignRoles(deployment: TestDeployment, flowNames?: readonly string[]): Role[] {
  const newcomerFlows = [
    submission,
    submission,
    judgedInterview,
    teamInterview,
    createGuestFlow(deployment),
    createBrowserFlow(deployment),
    createAssistantFlow(deployment),
    sharing,
  ];
  const allRoles = [
    ...[...new Set(REGULAR_FLOWS), scheduled].map((first) => ({ first, mix: REGULAR_FLOWS, isNew: false })),
    ...newcomerFlows.map((first) => ({ first, mix: newcomerFlows, isNew: true })),
    { first: reminder, mix: [], isNew: true },
  ];
  const knownNames = new Set(allRoles.map(({ first }) => first.name));
  if (flowNames?.some((name) => !knownNames.has(name)))
    throw new UsageError(`The flows are ${[...knownNames].join(', ')}.`);
  const isChosen = ({ name }: UserFlow) => flowNames?.includes(name) ?? true;
  const roles = allRoles
    .filter(({ first }) => isChosen(first))
    .map((role) => ({ ...role, mix: role.mix.filter(isChosen) }));
  // A pair waits for each reply, so only another pair's delivery can overtake theirs. Without one, that fault never ends.
  const repeatingRoles = roles.filter(({ mix }) => mix.length > 0);
  if (repeatingRoles.length === 1) roles.push(...repeatingRoles);
  return createUserPairs(deployment.platforms, roles.length).map((pair, i) => {
    const { isNew, ...flows } = roles[i % roles.length]!;
    return { pair: { ...pair, isNew }, ...flows };
  });
}

async function runSoakTest(
  faults: FaultInjector,
  roles: readonly Role[],
  { count, seed, timeoutMs }: Record<'count' | 'seed' | 'timeoutMs', number>,
): Promise<number> {
  const thinkTimeRng = createRandomStream(seed, 'reading');
  const episodeOptions: EpisodeOptions = {
    timeoutMs,
    beforeAct: () => faults.waitUntilUp().then(() => sleep(thinkTimeRng() * MAX_THINK_TIME_MS)),
    halfway: async () => {},
  };
  const episodes: Episode[] = [];
  const startTime = Date.now();
  let isFinished = false;
  let unfinishedFirstFlows = roles.length;
  const pairs = new Set<UserPair>();
  const userLoops = Promise.all(
    roles.map(async ({ pair, first, mix }) => {
      const [ana, ben] = pair.names;
      const rng = createRandomStream(seed, ana);
      for (let i = 0, flow: UserFlow | undefined = first; flow; i++, flow = pickRandom(mix, rng)) {
        const users: UserPair = pair.isNew ? { ...pair, names: [`${ana} ${i}`, `${ben} ${i}`] } : pair;
        pairs.add(users);
        const episode = await runEpisode(flow, users, episodeOptions, rng);
        episodes.push(episode);
        if (i === 0) unfinishedFirstFlows--;
        if (episode.lost) {
          const latest = episode
            .listMessages()
            .slice(-3)
            .map(({ text, buttons }) => `${text.slice(0, 150)} [${buttons}]`);
          console.log(`${episode.name} waited in vain for ${episode.lost}, and last saw`, latest);
        }
        if (isFinished || episode.lost) return;
      }
    }),
  );
  await faults.injectFaults(count, userLoops, () => unfinishedFirstFlows > 0);
  isFinished = true;
  const injectedCount = Object.values(faults.injectedCounts)
    .flatMap(Object.values)
    .reduce((a, b) => a + b, 0);
  console.table(faults.injectedCounts);
  console.log(
    `${injectedCount} faults in ${secondsSince(startTime)} s; starts that failed: ${faults.failedStarts}`,
  );
  await userLoops;
  await sleep(SETTLE_TIME_MS);
  for (const batch of chunk([...pairs], roles.length))
    episodes.push(
      ...(await Promise.all(
        batch.map((pair) => runEpisode(exporting, { ...pair, isNew: false }, episodeOptions, thinkTimeRng)),
      )),
    );
  const findings = auditEpisodes(episodes, faults.uncertainWindows);
  const failures = findings.filter(({ kind }) => kind !== 'repeated');
  for (const line of formatAuditFindings(failures)) console.log(line);
  printReport(episodes, findings);
  for (const { kind, description } of findings)
    if (kind === 'repeated') console.log(`shown twice: ${description}`);
  console.log(`${secondsSince(startTime)} s in all`);
  return failures.length > 0 || injectedCount < count ? EXIT_FAILURE : 0;
}

function secondsSince(at: number): number {
  return Math.round((Date.now() - at) / 1000);
}

function printReport(episodes: readonly Episode[], findings: readonly AuditFinding[]): void {
  const sum = (getValue: (episode: Episode) => number) =>
    episodes.reduce((all, episode) => all + getValue(episode), 0);
  const countFindings = (description: AuditFinding['kind']) =>
    findings.filter(({ kind }) => kind === description).length;
  const flows = Map.groupBy(episodes, ({ name }) => name.split(' ')[0]);
  const describeFlow = (all: readonly Episode[]) => ({
    ...countBy(all, ({ platform }) => platform.name),
    'messages checked': sumBy(all, (episode) => episode.listMessages().length),
    'stored data checked': sumBy(all, ({ claims }) => claims.length),
  });
  console.table(Object.fromEntries([...flows].map(([name, all]) => [name, describeFlow(all)])));
  const texts = episodes.flatMap((episode) => episode.listMessages().map(({ text }) => text));
  const apologies = episodes
    .flatMap((episode) => episode.listRefusals())
    .flatMap(({ text }) => RETRY_REQUEST_PATTERN.exec(text) ?? []);
  console.table({
    'acts acknowledged': sum(({ acts }) => acts.acknowledged),
    'acts not acknowledged: the platform said that they failed': sum(({ acts }) => acts.unacknowledged),
    'acknowledged, and asked to try again': apologies.length,
    ...Object.fromEntries(
      [...Map.groupBy(apologies, String)].map(([content, { length }]) => [`  “${content}”`, length]),
    ),
    'web and MCP connections dropped': sum(({ webRequests }) => webRequests.dropped),
    'web and MCP requests told that the disk is full': sum(
      ({ webRequests }) => webRequests.refusedOnFullDisk,
    ),
    'designs from Slack that waited in the queue': texts.filter((text) => QUEUE_NOTICE_PATTERN.test(text))
      .length,
    'longest wait for an answer, s': Math.round(
      Math.max(...episodes.flatMap(({ latenciesMs }) => latenciesMs)) / 1000,
    ),
    lost: countFindings('lost'),
    doubled: countFindings('doubled'),
    'stray messages': countFindings('stray'),
    'private messages shown twice, the first one’s fate unknowable': countFindings('repeated'),
  });
}
