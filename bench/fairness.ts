/** Times ordinary verdicts on a real server, alone and while other members keep sending costly input. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { mean, range } from 'es-toolkit/math';
import { projectRoot } from '../src/infra/content-loader.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { EXHAUSTING_DESIGN, exhaustRaceSearch, expectAtMost, MEMORY_LIMIT_MB } from './footprint.ts';
import { Guest } from './guest.ts';

const MAX_SLOWDOWN = 3;
/** It keeps a member's twelve loops under the web app's rate limit, even if every request is refused at once. */
const MIN_REQUEST_INTERVAL_MS = 650;
/** The pause lets the costly work take a thread again before each ordinary submission. */
const PAUSE_MS = 200;

const readContent = (path: string) => readFileSync(join(projectRoot, 'content/problems', path), 'utf8');
const PAYMENTS_PROBLEM = readContent('payments/judge.problem');
const PAYMENTS_DESIGN = readContent('payments/accepted/1-outbox.design');

/** The first has a small search, and the second a larger one. */
const ORDINARY_DESIGNS = [
  { problem: 'payments', text: PAYMENTS_DESIGN, sampleCount: 5 },
  {
    problem: 'best-sellers',
    text: readContent('best-sellers/accepted/1-batched-counts.design'),
    sampleCount: 2,
  },
];

/** Each flow sets off all the others. */
const ENDLESS_DESIGN = [
  PAYMENTS_DESIGN,
  ...range(30).map(
    (i) =>
      `on change in payments where status = 'paid':\n  update payments set n${i} = 1 where purchase_id = :purchase_id`,
  ),
].join('\n');

/** Every operation contends with every other, so generating the scenarios takes long. */
const COSTLY_PROBLEM = [
  'problem "Contention"',
  ...range(8).flatMap((i) => [
    `operation op${i} (user, item, shop): returns a number`,
    ...['user', 'item', 'shop'].map(
      (field, j) =>
        `always "Rule ${i} for ${field}."\n  for each op${i}: reply = (select count(*) from earlier op${(i + j + 1) % 8} with the same ${field})`,
    ),
  ]),
].join('\n');

/** The table keeps the server from reusing an earlier result, which a comment would not. */
const toUniqueInput = (problem: string, text: string) => ({
  problem,
  followUp: 0,
  text: `${text}\ntable unused${randomUUID().slice(0, 8)} in dynamodb, key (id)`,
});

type Call = (endpoint: string, input: object) => Promise<string>;
/** Prepares whatever a costly request needs, and returns a function that sends one. */
type CostlyInput = (call: Call) => Promise<() => Promise<string>>;

async function submitAccepted(call: Call, problem: string, text: string): Promise<void> {
  const response = await call('design/submit', toUniqueInput(problem, text));
  const { submission } = JSON.parse(response);
  if (submission?.verdict.verdict !== 'accepted')
    throw new Error(`A right design was not accepted: ${response}`);
}

const saveProblem = async (call: Call): Promise<string> =>
  JSON.parse(await call('design/save-problem', { text: PAYMENTS_PROBLEM })).id;

const exhaustSearch: CostlyInput = async (call) => () =>
  call('design/submit', toUniqueInput('checkout', EXHAUSTING_DESIGN));
const openSharedLink: CostlyInput = async (call) => () =>
  call('design/shared', toUniqueInput('payments', ENDLESS_DESIGN));
const runStressTest: CostlyInput = async (call) => () =>
  call('design/stress', { ...toUniqueInput('payments', ENDLESS_DESIGN), traffic: 1, killed: [] });
const editProblem: CostlyInput = async (call) => {
  const id = await saveProblem(call);
  return () => call('design/save-problem', { id, text: COSTLY_PROBLEM });
};
const auditProblem: CostlyInput = async (call) => {
  const id = await saveProblem(call);
  await submitAccepted(call, id, PAYMENTS_DESIGN);
  return () => call('design/audit-problem', { id });
};
const ALL_INPUTS = [exhaustSearch, openSharedLink, runStressTest, editProblem, auditProblem];

const ATTACKS: Record<string, readonly CostlyInput[]> = {
  'an exhausting search': [exhaustSearch],
  '12 exhausting searches': Array(12).fill(exhaustSearch),
  'links to endless designs': Array(3).fill(openSharedLink),
  'stress tests of endless designs': Array(12).fill(runStressTest),
  'costly problems': Array(12).fill(editProblem),
  audits: [auditProblem, auditProblem],
  'all of these at once': [...ALL_INPUTS, ...ALL_INPUTS],
};

async function joinAsNewMember(url: string, signal?: AbortSignal): Promise<Call> {
  const guest = await Guest.join(url, `Member ${randomUUID().slice(0, 8)}`);
  return (endpoint, input) => guest.call(endpoint, input, signal);
}

/** Returns the mean milliseconds for each ordinary design. A median would hide one long wait. */
async function timeOrdinaryVerdicts(url: string): Promise<number[]> {
  const means: number[] = [];
  for (const { problem, text, sampleCount } of ORDINARY_DESIGNS) {
    const times: number[] = [];
    while (times.length < sampleCount) {
      // One member who submitted this often would not be ordinary.
      const call = await joinAsNewMember(url);
      await sleep(PAUSE_MS);
      const startMs = performance.now();
      await submitAccepted(call, problem, text);
      times.push(performance.now() - startMs);
    }
    means.push(mean(times));
  }
  return means;
}

async function timeBesideAttack(url: string, inputs: readonly CostlyInput[]): Promise<number[]> {
  const stop = new AbortController();
  const call = await joinAsNewMember(url, stop.signal);
  const senders = await Promise.all(inputs.map((prepare) => prepare(call)));
  const loops = senders.map(async (send) => {
    try {
      for (;;) await Promise.all([send(), sleep(MIN_REQUEST_INTERVAL_MS)]);
    } catch (error) {
      if (!stop.signal.aborted) throw error;
    }
  });
  const [times] = await Promise.all([timeOrdinaryVerdicts(url).finally(() => stop.abort()), ...loops]);
  return times;
}

const describeTimesAlone = (aloneMs: readonly number[]): BenchmarkResult[] =>
  ORDINARY_DESIGNS.map(({ problem }, i) => ({
    name: `${problem} alone`,
    value: Number(aloneMs[i]),
    unit: 'ms',
  }));

const describeSlowdowns = (rival: string, besideMs: readonly number[], aloneMs: readonly number[]) =>
  ORDINARY_DESIGNS.map(({ problem }, i) =>
    expectAtMost(`${problem} beside ${rival}`, Number(besideMs[i]) / Number(aloneMs[i]), 'x', MAX_SLOWDOWN),
  );

/** The ratios mean something only on a quiet machine with at least two cores. */
export async function benchmarkFairness(): Promise<BenchmarkResult[]> {
  const server = await BenchmarkBotProcess.start();
  try {
    // The first round starts the threads and warms them up.
    await timeOrdinaryVerdicts(server.url);
    const aloneMs = await timeOrdinaryVerdicts(server.url);
    const rows = describeTimesAlone(aloneMs);
    for (const [name, inputs] of Object.entries(ATTACKS)) {
      process.stderr.write(`  ${name} …\n`);
      rows.push(...describeSlowdowns(name, await timeBesideAttack(server.url, inputs), aloneMs));
    }
    // The searches above were interrupted, so this one runs to its end, in threads that have done all that work.
    const isExhausted = await exhaustRaceSearch(server);
    return [
      ...rows,
      { name: 'race searches that reached their memory limit', value: Number(isExhausted), unit: 'of 1' },
      expectAtMost('peak RSS', server.readPeakResidentMemoryMb(), 'MB', MEMORY_LIMIT_MB),
    ];
  } finally {
    server.stop();
  }
}

const ACCOUNT_COUNT = 5;

/**
 * Times ordinary verdicts while five accounts keep submitting exhausting designs: at once, when the server knows nothing
 * about those accounts, and again when each has had a verdict. It needs a quiet machine too.
 */
export async function benchmarkFairnessAmongAccounts(): Promise<BenchmarkResult[]> {
  const server = await BenchmarkBotProcess.start();
  const stop = new AbortController();
  try {
    await timeOrdinaryVerdicts(server.url);
    const aloneMs = await timeOrdinaryVerdicts(server.url);
    const calls = await Promise.all(range(ACCOUNT_COUNT).map(() => joinAsNewMember(server.url, stop.signal)));
    const submit = async (call: Call) => {
      const response = await call('design/submit', toUniqueInput('checkout', EXHAUSTING_DESIGN));
      if (!/too many orders|ran out of time/.test(response))
        throw new Error(`The design was not searched: ${response}`);
    };
    const startMs = performance.now();
    const firstVerdicts = calls.map(submit);
    const loops = calls.map(async (call, i): Promise<never> => {
      await firstVerdicts[i];
      for (;;) await submit(call);
    });
    const measure = async (): Promise<BenchmarkResult[]> => {
      const besideNewMs = await timeOrdinaryVerdicts(server.url);
      await Promise.all(firstVerdicts);
      const seconds = (performance.now() - startMs) / 1000;
      const besideKnownMs = await timeOrdinaryVerdicts(server.url);
      return [
        ...describeTimesAlone(aloneMs),
        ...describeSlowdowns(`${ACCOUNT_COUNT} new accounts`, besideNewMs, aloneMs),
        ...describeSlowdowns(`${ACCOUNT_COUNT} known accounts`, besideKnownMs, aloneMs),
        { name: 'until each of those accounts had a verdict', value: seconds, unit: 's' },
        expectAtMost('peak RSS', server.readPeakResidentMemoryMb(), 'MB', MEMORY_LIMIT_MB),
      ];
    };
    return await Promise.race([measure(), ...loops]);
  } finally {
    stop.abort();
    server.stop();
  }
}
