/**
 * The program behind `npm run task -- scale`. It measures unit costs and derives the numbers in
 * `docs/operations/capacity.md`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { Command } from '@commander-js/extra-typings';
import { estimateMonthlyCost, HOURS_PER_MONTH } from '@quorum/sim/aws/cost';
import { formatThousands } from '@quorum/util';
import { runCliProgram, UsageError } from '../../src/cli/command-line.ts';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../support/database/postgres.ts';
import { REAL_DISCORD_LIMITS } from '../support/discord/limits.ts';
import { COST_MEASUREMENT_RATE } from './benchmarks.ts';
import { measureUnitCosts, type UnitCosts } from './unit-costs.ts';

const ASSUMED = {
  learners: [1_000_000, 'learners'],
  servers: [50_000, 'Discord servers, each with a daily question'],
  active: [0.2, 'share of learners active on a given day'],
  commands: [30, 'commands and button presses per active learner, mixed as in the load test'],
  answers: [10, 'answers per active learner'],
  designs: [1, 'designs that each active learner submits to the judge'],
  reminded: [0.1, 'share of learners who get a reminder on a given day'],
  chatter: [200, 'unrelated messages per server per day'],
  peak: [5, 'ratio of peak to average traffic'],
  busy: [0.5, 'CPU utilization at peak'],
  together: [0.2, 'share of servers that post their daily question in the same minute'],
  calls: [6, 'API calls per daily question: post, closing (2), thread (3)'],
  refreshCalls: [
    28,
    'API calls to keep it up to date: four edits (2 each), each checking five named members',
  ],
} as const;
const assumed = Object.fromEntries(Object.entries(ASSUMED).map(([name, [value]]) => [name, value])) as Record<
  keyof typeof ASSUMED,
  number
>;

const MEASURED: Record<keyof UnitCosts, string> = {
  botMs: 'ms of bot CPU per command, including images',
  databaseMs: 'ms of Postgres CPU per command',
  designMs: 'ms of bot CPU per judged design, including its diagram',
  chatterMs: 'ms of CPU per unrelated message',
  sentBytes: 'bytes sent to Discord per command, excluding headers',
  answerRows: 'rows per answer (log, card and session)',
  answerBytes: 'bytes per answer, including indexes',
  markBytes: 'bytes per command for its deduplication record, which is kept for 7 days',
  processMB: 'MB per process under load',
  serversMB: 'MB for an idle process that owns every shard',
};

/** Database instance types with their vCPU counts, from https://aws.amazon.com/rds/instance-types/. */
const DATABASES = [
  [4, 'rds.postgresql.r7g.xlarge'],
  [8, 'rds.postgresql.r7g.2xlarge'],
] as const;
/**
 * A process handles events on one thread and renders on another. Fargate requires at least 4 GB for 2 vCPUs.
 */
const TASK = { cores: 2, gigabytes: 4, connections: 14 };
const SECONDS_PER_DAY = 86_400;

const formatValue = (value: number) =>
  value >= 100 ? formatThousands(value) : `${Number(value.toPrecision(2))}`;
const formatTable = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

/** Records one line of the calculation and returns its result. */
type RecordStep = (description: string, calculation: string, value: number) => number;

function estimateCompute(units: UnitCosts, step: RecordStep) {
  const daily = step(
    'commands per day',
    `${formatValue(assumed.learners)} × ${assumed.active} × ${assumed.commands}`,
    assumed.learners * assumed.active * assumed.commands,
  );
  const rate = step(
    'commands per second at peak',
    `${formatValue(daily)} / 86,400 × ${assumed.peak}`,
    (daily / SECONDS_PER_DAY) * assumed.peak,
  );
  const chatter = step(
    'unrelated messages per second',
    `${formatValue(assumed.servers)} × ${assumed.chatter} / 86,400 × ${assumed.peak}`,
    (assumed.servers * assumed.chatter * assumed.peak) / SECONDS_PER_DAY,
  );
  const designs = step(
    'judged designs per second',
    `${formatValue(assumed.learners)} × ${assumed.active} × ${assumed.designs} / 86,400 × ${assumed.peak}`,
    (assumed.learners * assumed.active * assumed.designs * assumed.peak) / SECONDS_PER_DAY,
  );
  const cores = step(
    'cores used by the bot',
    `${formatValue(rate)} × ${formatValue(units.botMs)} ms + ${formatValue(chatter)} × ${formatValue(units.chatterMs)} ms + ${formatValue(designs)} × ${formatValue(units.designMs)} ms`,
    (rate * units.botMs + chatter * units.chatterMs + designs * units.designMs) / 1000,
  );
  const processes = step(
    '**processes** of 2 vCPUs',
    `${formatValue(cores)} / ${assumed.busy} / 2, plus one spare`,
    Math.ceil(cores / assumed.busy / TASK.cores) + 1,
  );
  const shards = step(
    '**shards**',
    `one per 1,000 servers; ${formatValue(REAL_DISCORD_LIMITS.guildsInShard)} is the maximum`,
    assumed.servers / 1000,
  );
  step(
    'seconds to connect all shards',
    `${shards} × ${REAL_DISCORD_LIMITS.identifyMs / 1000} s`,
    (shards * REAL_DISCORD_LIMITS.identifyMs) / 1000,
  );
  step(
    'cold starts that Discord allows per day',
    `${formatValue(REAL_DISCORD_LIMITS.sessionStarts)} / ${shards}`,
    REAL_DISCORD_LIMITS.sessionStarts / shards,
  );
  step(
    'maximum MB per process',
    `${formatValue(units.processMB)} + ${formatValue(units.serversMB)}`,
    units.processMB + units.serversMB,
  );
  const database = step(
    'vCPUs for Postgres',
    `${formatValue(rate)} × ${formatValue(units.databaseMs)} ms / ${assumed.busy}`,
    (rate * units.databaseMs) / 1000 / assumed.busy,
  );
  step('connections', `${processes} × ${TASK.connections}`, processes * TASK.connections);
  return { daily, processes, database };
}

function estimateStorage(units: UnitCosts, daily: number, step: RecordStep) {
  const answers = step(
    'million answers per year',
    `${formatValue(assumed.learners)} × ${assumed.active} × ${assumed.answers} × 365`,
    (assumed.learners * assumed.active * assumed.answers * 365) / 1e6,
  );
  step(
    'million **rows** after a year',
    `${formatValue(answers)} × ${formatValue(units.answerRows)} + 7 × ${formatValue(daily / 1e6)}`,
    answers * units.answerRows + (7 * daily) / 1e6,
  );
  const storage = step(
    'GB of **storage** after a year',
    `${formatValue(answers)} million × ${formatValue(units.answerBytes)} B + 7 × ${formatValue(daily)} × ${formatValue(units.markBytes)} B`,
    (answers * 1e6 * units.answerBytes + 7 * daily * units.markBytes) / 1e9,
  );
  const sent = step(
    'GB sent per month',
    `${formatValue(daily)} × 30.4 × ${formatValue(units.sentBytes)} B`,
    (daily * (HOURS_PER_MONTH / 24) * units.sentBytes) / 1e9,
  );
  return { storage, sent };
}

function estimateRateLimitUse(step: RecordStep): void {
  const calls = step(
    'calls per day that count toward the **rate limit**',
    `${formatValue(assumed.servers)} × ${assumed.calls + assumed.refreshCalls} + ${formatValue(assumed.learners * assumed.reminded)} reminders × 2`,
    assumed.servers * (assumed.calls + assumed.refreshCalls) + assumed.learners * assumed.reminded * 2,
  );
  step(
    'percent of the rate limit used',
    `${formatValue(calls)} / (${REAL_DISCORD_LIMITS.perSecond} × 86,400)`,
    (100 * calls) / REAL_DISCORD_LIMITS.perSecond / SECONDS_PER_DAY,
  );
  const burst = step(
    'minutes to post the questions due in the busiest minute',
    `${formatValue(assumed.servers * assumed.together)} / ${REAL_DISCORD_LIMITS.perSecond} a second`,
    (assumed.servers * assumed.together) / REAL_DISCORD_LIMITS.perSecond / 60,
  );
  step(
    'minutes including closing those of the previous day',
    `${formatValue(burst)} × ${assumed.calls} calls`,
    burst * assumed.calls,
  );
}

function estimateRequirements(units: UnitCosts) {
  const rows: string[][] = [];
  const step: RecordStep = (description, calculation, value) => {
    rows.push([description, calculation, formatValue(value)]);
    return value;
  };
  const compute = estimateCompute(units, step);
  const storageNeeds = estimateStorage(units, compute.daily, step);
  estimateRateLimitUse(step);
  return { rows, ...compute, ...storageNeeds };
}

function formatReport(units: UnitCosts): string {
  const { rows, processes, database, storage, sent } = estimateRequirements(units);
  const instance = DATABASES.find(([cores]) => cores >= database)?.[1];
  if (!instance)
    throw new UsageError(
      `No instance in the price table has ${formatValue(database)} vCPUs: measure on a quiet machine.`,
    );
  const { lines, dollars, note } = estimateMonthlyCost([
    {
      component: 'processes',
      price: 'fargate.vcpu',
      quantity: processes * TASK.cores * HOURS_PER_MONTH,
    },
    {
      component: 'processes',
      price: 'fargate.memory',
      quantity: processes * TASK.gigabytes * HOURS_PER_MONTH,
    },
    { component: 'processes, balancer', price: 'ip.hours', quantity: (processes + 2) * HOURS_PER_MONTH },
    { component: 'database and standby', price: instance, quantity: 2 * HOURS_PER_MONTH },
    {
      component: 'database and standby, with 25% headroom',
      price: 'rds.storage',
      quantity: 2 * 1.25 * storage,
    },
    { component: 'web app and certificates', price: 'balancer.hours', quantity: HOURS_PER_MONTH },
    { component: 'replies and images', price: 'transfer.internet', quantity: sent },
  ]);
  return [
    `### Measured\n\n${cpus().length} cores of ${cpus()[0]?.model}, load average ${formatValue(loadavg()[1]!)}, Node ${process.versions.node}, ${formatValue(COST_MEASUREMENT_RATE)} commands per second.`,
    formatTable(
      ['Value', 'Quantity'],
      Object.entries(MEASURED).map(([name, description]) => [
        formatValue(units[name as keyof UnitCosts]),
        description,
      ]),
    ),
    '### Assumed',
    formatTable(
      ['Value', 'Quantity'],
      Object.values(ASSUMED).map(([value, description]) => [formatValue(value), description]),
    ),
    '### Derived',
    formatTable(['Quantity', 'Calculation', 'Result'], rows),
    '### Monthly cost after one year',
    formatTable(
      ['Component', 'Price and date checked', 'Usage', '$'],
      lines.map((l) => [
        l.component,
        `[${l.description}](${l.url}), ${l.accessedOn}`,
        `${formatValue(l.quantity)} ${l.unit} × $${l.price}`,
        formatValue(l.dollars),
      ]),
    ),
    `**$${formatValue(dollars)} a month**, ${formatValue((100 * dollars) / assumed.learners)} cents per learner. ${note}`,
  ].join('\n\n');
}

const program = new Command('npm run -s task -- scale')
  .description(
    'Measures the cost of a command, a judged design, an answer and a server, and prints what a million learners need. It takes three minutes and needs Linux.',
  )
  .option('--write', 'also update docs/operations/capacity.md');

program.action(async (values) => {
  if (isPrivatePostgresUnavailable) throw new UsageError(`This ${POSTGRES_REQUIRED_MESSAGE}.`);
  const markdown = formatReport(await measureUnitCosts(assumed.servers));
  console.log(markdown);
  const docUrl = new URL('../../docs/operations/capacity.md', import.meta.url);
  if (values.write)
    writeFileSync(
      docUrl,
      readFileSync(docUrl, 'utf8').replace(/^### Measured.*?(?=^## )/ms, () => `${markdown}\n\n`),
    );
});

await runCliProgram(program);
