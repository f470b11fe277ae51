/** Compares how long members wait for everyday replies with another checkout. */
import { setTimeout as sleep } from 'node:timers/promises';
import { getElementOrThrow, MINUTE_MS, requireDefined } from '@quorum/util';
import { range, sortBy, sumBy } from 'es-toolkit';
import type { BenchmarkResult } from '../../tests/support/runner/benchmark-result.ts';
import type { FakeSlackServer } from '../../tests/support/slack/server.ts';
import { PROJECT_ROOT } from '../../tools/checkout.ts';
import { expectAtMost } from '../footprint.ts';
import {
  ORGANIZER,
  READING_MS,
  type SlowGroup,
  type Wait,
  withDiscordGroup,
  withSlackGroup,
} from './group.ts';

interface TargetedWait extends Wait {
  readonly maxMs?: number;
  readonly maxTrips?: number;
  readonly maxSignMs?: number;
}
type Waits = Record<string, TargetedWait>;

const [ANA, BEN] = ['Member0', 'Member1'];

/** Lets the member read a reply, during which the calls that follow it end. */
const read = async (wait: Promise<Wait>): Promise<Wait> => sleep(READING_MS, await wait);

/** Has every member answer the daily question, and returns the median wait. */
async function answerDailyQuestion(group: SlowGroup, memberCount: number): Promise<Wait> {
  await group.run(ORGANIZER, '/daily post at=10:00 timezone=UTC', /Schedule created/);
  const { message: post } = await read(group.run(ORGANIZER, '/daily now', /\[A\b/));
  const waits: Wait[] = [];
  for (const i of range(memberCount)) {
    waits.push(await group.press(`Member${i}`, post, /^A\b/, /streak/));
    await sleep(1000);
  }
  return getElementOrThrow(sortBy(waits, ['ms']), memberCount >> 1);
}

async function measureDiscord(group: SlowGroup, memberCount: number): Promise<Waits> {
  const answer = await answerDailyQuestion(group, memberCount);
  await sleep(MINUTE_MS + 1000);
  const board = await read(group.run(ANA, '/leaderboard', /Leaderboard/));
  const card = await read(group.run(ANA, '/mock start', /\[Join/));
  const joined = await read(group.press(BEN, card.message, /^Join/, /Member1.*\[Start\]/s));
  const started = await group.press(ANA, joined.message, /^Start$/, /before you start/);
  return {
    'daily answer': { ...answer, maxTrips: 2 },
    '/leaderboard': { ...board, maxTrips: 2 },
    '/mock start': card,
    Join: joined,
    Start: { ...started, maxTrips: 6 },
  };
}

/** Every image is ready at its first check, which is the baseline's best case. */
const IMAGE_PROCESSING_MS = 1500;

async function measureSlack(group: SlowGroup, slack: FakeSlackServer, memberCount: number): Promise<Waits> {
  slack.world.processing = [IMAGE_PROCESSING_MS, IMAGE_PROCESSING_MS];
  const answer = await read(answerDailyQuestion(group, memberCount));
  const progress = await read(group.run(ANA, '/progress', /partly done/));
  const run = await read(group.run(ANA, '/simulate raft', /\[Key moment/));
  const first = await read(group.press(ANA, run.message, /Key moment/, /I sent you/));
  const step = requireDefined(group.listMessages(ANA).at(-1), 'the first key moment');
  const next = await read(group.press(ANA, step, /Key moment/, /Key moment 2/));
  const unprepared = await group.press(ANA, next.message, /Step ▶/, /^(?!.*Key moment 2).*\[Step/s);
  return {
    'daily answer': { ...answer, maxTrips: 2 },
    '/progress': { ...progress, maxTrips: 1 },
    'first /simulate': { ...run, maxSignMs: 1000 },
    'Key moment': { ...first, maxTrips: 3 },
    'next key moment': { ...next, maxTrips: 1 },
    Step: { ...unprepared, maxSignMs: 1000 },
  };
}

/** Reads the first five pages of the Raft lesson, of which the middle three have a picture. */
async function measureSlackLesson(group: SlowGroup, slack: FakeSlackServer): Promise<Waits> {
  slack.world.processing = [IMAGE_PROCESSING_MS, IMAGE_PROCESSING_MS];
  let wait = await group.run(ANA, '/learn raft', /page 1 of/);
  const presses: Waits = {};
  for (const page of range(2, 6)) {
    await sleep(READING_MS);
    wait = await group.press(ANA, wait.message, /^Next/, new RegExp(`page ${page} of`));
    presses[`Next to page ${page}`] = { ...wait, maxMs: 1000 };
  }
  const sum = (field: 'ms' | 'trips') => sumBy(Object.values(presses), (press) => press[field]);
  return { ...presses, 'all four presses': { ...wait, ms: sum('ms'), trips: sum('trips') } };
}

function compareWait(name: string, own: TargetedWait, baseline: Wait): BenchmarkResult[] {
  const report = (detail: string, value: number, unit: string, limit?: number) =>
    limit
      ? expectAtMost(`${name}: ${detail}`, value, unit, limit)
      : { name: `${name}: ${detail}`, value, unit };
  return [
    report(`${Math.round(own.ms)} ms against ${Math.round(baseline.ms)}`, own.ms / baseline.ms, 'x'),
    own.maxSignMs
      ? report(`first sign, against ${Math.round(baseline.signMs)} ms`, own.signMs, 'ms', own.maxSignMs)
      : report(`trips, against ${baseline.trips}`, own.trips, 'trips', own.maxTrips),
    ...(own.maxMs ? [report('wait', own.ms, 'ms', own.maxMs)] : []),
  ];
}

/**
 * Both servers run at once, so that they share the machine's load. Apart from the daily answer, each figure is one sample.
 *
 * @param baselineRoot A built checkout.
 * @param only The name of the one part to run.
 */
export async function compareWaits(
  baselineRoot: string,
  memberCount: number,
  only?: string,
): Promise<BenchmarkResult[]> {
  const parts = {
    Discord: (root: string) => withDiscordGroup(root, (group) => measureDiscord(group, memberCount)),
    Slack: (root: string) => withSlackGroup(root, (group, slack) => measureSlack(group, slack, memberCount)),
    'Slack lesson': (root: string) => withSlackGroup(root, measureSlackLesson),
  };
  const rows: BenchmarkResult[] = [];
  for (const [part, measure] of Object.entries(parts)) {
    if (only !== undefined && only !== part) continue;
    const runs = [measure(baselineRoot), measure(PROJECT_ROOT)] as const;
    // If one fails, the other must still stop its server.
    await Promise.allSettled(runs);
    const [baseline, own] = await Promise.all(runs);
    for (const [name, wait] of Object.entries(own))
      rows.push(...compareWait(`${part}, ${name}`, wait, requireDefined(baseline[name], name)));
  }
  return rows;
}
