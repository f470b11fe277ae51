/** Measures the cost of one command, one judged design, one stored answer and one server, for capacity planning. */
import { setTimeout as sleep } from 'node:timers/promises';
import { partition } from 'es-toolkit';
import { loadJudgedProblem } from '../../src/content/problems/judged.ts';
import { listJudgedTitles } from '../../src/content/problems/judged-targets.ts';
import { REAL_DISCORD_LIMITS } from '../support/discord/limits.ts';
import { LOAD_SCALE, measureCommandCosts, withRunningSetups } from './benchmarks.ts';
import { TestDeployment } from './deployment.ts';
import { createCpuTimeReader, getMaxResidentMb, queryDeployment } from './resource-usage.ts';
import { seedAnswerHistory } from './seed-history.ts';
import { FULL_TRAFFIC_MIX } from './traffic.ts';

export type UnitCosts = Awaited<ReturnType<typeof measureUnitCosts>>;

export const measureUnitCosts = async (servers: number) => ({
  ...(await measureCommandCost()),
  designMs: await TestDeployment.run('sqlite', measureDesignCost),
  ...(await measureAnswerStorage()),
  ...(await measureServerMemory(servers)),
});

const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);

/** Measures the cost of a command with two processes on Postgres. */
const measureCommandCost = () =>
  withRunningSetups([{ engine: 'postgres', servers: 10, processes: 2 }], async (all) => {
    const { deployment } = all[0]!;
    const { world, requests } = deployment.discord;
    const [cost] = await measureCommandCosts(all, FULL_TRAFFIC_MIX);
    const textBytes = sum(requests.map(({ body }) => Buffer.byteLength(JSON.stringify(body))));
    const imageBytes = sum([...world.files.values()].map(({ bytes }) => bytes.length));
    const dedupeRecords = await measureTableSizes(deployment, "tablename = 'deliveries'");
    return {
      botMs: cost!.bot,
      databaseMs: cost!.database,
      sentBytes: (textBytes + imageBytes) / world.interactions.size,
      markBytes: dedupeRecords.bytes / dedupeRecords.rows,
      processMB: getMaxResidentMb(deployment),
      chatterMs: await measureChatterCost(deployment),
    };
  });

/**
 * Returns the mean CPU milliseconds from a submission to its verdict, including any diagram. The sample has one right
 * and one wrong design for every third problem, and a tutorial warms up the judge.
 */
async function measureDesignCost(deployment: TestDeployment): Promise<number> {
  await deployment.start();
  const designer = deployment.discord.person('Designer');
  let count = 0;
  const submitDesigns = async (problem: string) => {
    const { designs } = (await loadJudgedProblem(problem))!;
    for (const folder of ['accepted', 'rejected']) {
      const design = designs.find((one) => one.folder === folder);
      if (!design) continue;
      const files = { file: { name: 'design.txt', bytes: Buffer.from(design.text) } };
      await designer.command(`/design submit problem=${problem}`, { files });
      count++;
      await designer.waitForMessages(
        (messages) => messages.filter(({ buttons }) => buttons.includes('Details')).length === count,
      );
    }
  };
  const [tutorials, problems] = partition(await listJudgedTitles(), ({ isTutorial }) => isTutorial);
  await submitDesigns(tutorials[0]!.id);
  const readCpuTime = await createCpuTimeReader(deployment);
  const [before, warmUpCount] = [readCpuTime().bot, count];
  for (const { id } of problems.filter((_, i) => i % 3 === 0)) await submitDesigns(id);
  return (readCpuTime().bot - before) / (count - warmUpCount);
}

/**
 * Returns the CPU milliseconds per unrelated message. Discord sends the bot every message in every channel
 * that it can see.
 */
async function measureChatterCost(deployment: TestDeployment): Promise<number> {
  const count = 5000 * LOAD_SCALE;
  const readCpuTime = await createCpuTimeReader(deployment);
  const before = readCpuTime().bot;
  for (let i = 1; i <= count; i++) {
    await deployment.discord.person('Talker').writeMessage('Nothing that concerns the bot.');
    if (i % 5 === 0) await sleep(10);
  }
  await sleep(500);
  return (readCpuTime().bot - before) / count;
}

/**
 * Measures storage with 40 learners in two servers who give ten answers a day for a month, each to a new
 * question in its own session.
 */
const measureAnswerStorage = () =>
  TestDeployment.run('postgres', async (deployment) => {
    const people = Array.from({ length: 40 }, (_, i) =>
      deployment.platforms[0].person(`Learner ${i}`, i % 2),
    );
    // This is never scaled down, because a shorter history has more leaderboard rows for each answer.
    const answersPerLearner = 300;
    await seedAnswerHistory(deployment.url, [], 1);
    const before = await measureTableSizes(deployment);
    await seedAnswerHistory(deployment.url, people, answersPerLearner, 10);
    const { rows, bytes } = await measureTableSizes(deployment);
    const answers = people.length * answersPerLearner;
    return { answerRows: (rows - before.rows) / answers, answerBytes: (bytes - before.bytes) / answers };
  });

/** Returns the total rows and bytes of the matching tables. The bytes include indexes and dead rows. */
async function measureTableSizes(deployment: TestDeployment, condition = 'true') {
  const tables = await queryDeployment<{ tablename: string }>(
    deployment,
    `select tablename from pg_tables where schemaname = 'public' and ${condition}`,
  );
  const queries = tables.map(
    ({ tablename }) =>
      `select count(*) as rows, pg_total_relation_size('"${tablename}"') as bytes from "${tablename}"`,
  );
  const found = await queryDeployment<{ rows: string; bytes: string }>(
    deployment,
    queries.join(' union all '),
  );
  return {
    rows: sum(found.map(({ rows }) => Number(rows))),
    bytes: sum(found.map(({ bytes }) => Number(bytes))),
  };
}

/** Puts all servers in one process, because the effect of only a few thousand is lost in the noise. */
const measureServerMemory = (servers: number) =>
  TestDeployment.run(
    'sqlite',
    async (deployment) => {
      const { world, gateway } = deployment.discord;
      for (let i = 1; i < servers; i++) world.channel('general', world.guild(`Server ${i}`));
      await deployment.start(1, { DISCORD_SHARDS: 'auto' });
      const shards = Number(gateway.getGatewayInfo().shards);
      for (let s = 0; gateway.listConnectedShards().length < shards; s++, await sleep(1000))
        if (s > 10 * shards)
          throw new Error(`${gateway.listConnectedShards().length} of ${shards} shards have connected`);
      await sleep(3000);
      return { serversMB: getMaxResidentMb(deployment) };
    },
    // Connecting the shards one at a time would take four minutes.
    { ...REAL_DISCORD_LIMITS, maxConcurrency: 16 },
  );
