import { type NodeContext, pickRandomElement, US_PER_MS } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { type ClientScript, callAndWait, createScriptedClient, sleep } from '../../../src/grader/script.ts';

export const STORE_NODE_ID = 'store';
export const MESSAGE_LATENCY_MS = 5;
export const RESPONSE_DEADLINE_MS = 2000;
export const LEVELS = ['read-committed', 'snapshot-isolation', 'serializable'] as const;
export type Level = (typeof LEVELS)[number];

/**
 * Handwritten interleavings. Each step gets its own time slot, and a transaction begins in the slot before its first
 * step, unless that step is `begin`. A client that is kept waiting falls behind without holding up the others.
 */
export const SCHEDULES = {
  'one-at-a-time':
    'T1 write x, T1 read x, T1 commit, T2 read x, T2 write x, T2 rollback, T3 read x, T3 commit',
  'dirty-read': 'T1 write x, T2 read x, T1 rollback, T2 commit',
  'dirty-write':
    'T1 write x, T2 write x, T2 write y, T2 commit, T1 write y, T1 commit, T3 read x, T3 read y, T3 commit',
  'separate-keys':
    'T1 read x, T1 write x, T2 read y, T2 write y, T2 commit, T3 read z, T3 write z, T3 commit, T1 read x, T1 commit',
  'long-reader':
    'T1 read x, T2 write x, T2 commit, T3 write x, T3 write y, T3 commit, T4 write y, T4 commit, T1 read y, T1 commit',
  'late-first-read':
    'T1 write x, T1 commit, T2 begin, T3 write x, T3 commit, T4 write x, T4 commit, T2 read x, T2 commit',
  'repeated-read': 'T1 read x, T2 write x, T2 commit, T1 read x, T1 commit',
  'read-skew': 'T1 read x, T2 write x, T2 write y, T2 commit, T1 read y, T1 commit',
  'lost-update': 'T1 read x, T2 read x, T1 write x, T2 write x, T1 commit, T2 commit',
  'write-skew': 'T1 read x, T1 read y, T2 read x, T2 read y, T1 write x, T2 write y, T1 commit, T2 commit',
  // Fekete, O'Neil & O'Neil (2004). T1 and T2 are serializable until T3 sees one of them without the other.
  'read-only-anomaly':
    'T1 read x, T1 read y, T2 read y, T2 write y, T2 commit, T3 read x, T3 read y, T3 commit, T1 write x, T1 commit',
  'later-lost-update':
    'T1 write x, T1 commit, T2 read x, T3 read x, T2 write x, T3 write x, T2 commit, T3 commit',
  'later-write-skew':
    'T1 write x, T1 write y, T1 commit, T2 read y, T3 read x, T2 write x, T3 write y, T2 commit, T3 commit',
  'commit-then-read': 'T1 write x, T1 write y, T1 commit, T2 read x, T2 read y, T2 commit',
} as const;
export const RANDOM_WORKLOADS = ['random', 'long-lived'] as const;
export type Workload = keyof typeof SCHEDULES | (typeof RANDOM_WORKLOADS)[number];

export const isHandwritten = (workload: Workload): workload is keyof typeof SCHEDULES =>
  workload in SCHEDULES;

/** `unique` values identify their writers. `repeated` values are few and include 0, and `same` is always 1. */
export const VALUE_CHOICES = ['unique', 'repeated', 'same'] as const;
export type ValueChoice = (typeof VALUE_CHOICES)[number];
const REPEATED_VALUES = [0, 0, 1, 1, -1];

const SLOT_MS = 20;
/** This is long enough for the first transaction to write every key and commit. */
const SETUP_MS = 70;
const RANDOM_TRANSACTION_COUNT = 6;
const KEYS = ['x', 'y', 'z'];

type ClientContext = NodeContext<{
  readonly level: Level;
  readonly workload: Workload;
  readonly keys: number;
  readonly spacing: number;
  readonly values: ValueChoice;
  readonly auditAt: number;
  readonly setup: boolean;
}>;

interface ScriptedTransactionStep {
  /** The earliest time at which the request is sent. */
  readonly atMs: number;
  readonly operationName: string;
  readonly key: string;
}

function parseSchedule(schedule: string): Map<string, ScriptedTransactionStep[]> {
  const stepsByClient = new Map<string, ScriptedTransactionStep[]>();
  let slot = 0;
  for (const text of schedule.split(', ')) {
    const [client = '', operationName = '', key = ''] = text.split(' ');
    const steps = stepsByClient.get(client) ?? [];
    if (steps.length === 0 && operationName !== 'begin')
      steps.push({ atMs: ++slot * SLOT_MS, operationName: 'begin', key: '' });
    stepsByClient.set(client, [...steps, { atMs: ++slot * SLOT_MS, operationName, key }]);
  }
  return stepsByClient;
}

export const countTransactions = (workload: Workload): number =>
  isHandwritten(workload) ? parseSchedule(SCHEDULES[workload]).size : RANDOM_TRANSACTION_COUNT;

/**
 * Plans a random transaction. With `setup`, the first one writes every key. The last one reads every key, which
 * reveals what the others left behind.
 */
function planRandomSteps(ctx: ClientContext, clientNumber: number): ScriptedTransactionStep[] {
  const keys = KEYS.slice(0, ctx.params.keys);
  if (ctx.params.setup && clientNumber === 1)
    return [['begin'], ...keys.map((key) => ['write', key]), ['commit']].map(
      ([operationName = '', key = '']) => ({ atMs: 0, operationName, key }),
    );
  const pickKey = () => getElementOrThrow(keys, ctx.randomInt(0, keys.length - 1));
  const isLast = clientNumber === RANDOM_TRANSACTION_COUNT;
  let atMs = (isLast ? 200 : 0) + ctx.params.spacing * (clientNumber - ctx.random());
  if (ctx.params.setup) atMs += SETUP_MS;
  if (isLast) atMs = Math.max(atMs, ctx.params.auditAt);
  const steps: ScriptedTransactionStep[] = [];
  // A client may go idle, so that its snapshot has to outlive several commits.
  const idleAfterStep = ctx.random() < 0.25 ? pickRandomElement(ctx, [1, 1, 2, 3, 4]) : undefined;
  const addStep = (operationName: string, key = '') => {
    steps.push({ atMs, operationName, key });
    atMs += ctx.randomInt(12, 50);
    if (steps.length === idleAfterStep) atMs += ctx.randomInt(50, 250);
  };
  addStep('begin');
  if (isLast) for (const key of keys) addStep('read', key);
  else
    for (let remaining = pickRandomElement(ctx, [0, 1, 2, 2, 3, 3, 3, 4, 4, 4]); remaining > 0; remaining--)
      addStep(ctx.random() < 0.55 ? 'read' : 'write', pickKey());
  addStep(isLast || ctx.random() < 0.85 ? 'commit' : 'rollback');
  return steps;
}

/**
 * Plans a run in which T2, and sometimes another transaction, stays open while the rest write one after another.
 * Writers that overlap abort each other, so they rarely leave a snapshot more than two versions behind.
 */
function planLongLivedSteps(ctx: ClientContext, clientNumber: number): ScriptedTransactionStep[] {
  const keys = KEYS.slice(0, ctx.params.keys);
  const isLongLived = clientNumber === 2 || ctx.random() < 0.15;
  const startMs = (clientNumber - 1) * SETUP_MS;
  const endMs = isLongLived ? RANDOM_TRANSACTION_COUNT * SETUP_MS + ctx.randomInt(0, 30) : startMs;
  const planAccesses = (atMs: number, minCount: number) =>
    Array.from({ length: ctx.randomInt(minCount, 2) }, () => ({
      atMs,
      operationName: ctx.random() < (isLongLived ? 0.7 : 0.15) ? 'read' : 'write',
      key: pickRandomElement(ctx, keys),
    }));
  return [
    { atMs: startMs, operationName: 'begin', key: '' },
    ...(isLongLived ? planAccesses(startMs, 0) : []),
    ...planAccesses(endMs, 1),
    { atMs: endMs, operationName: 'commit', key: '' },
  ];
}

/** Runs one transaction. With unique values, T3 writes 31, 32 and so on. */
export const transactionClientProtocol = createScriptedClient(function* (ctx: ClientContext): ClientScript {
  const { level, workload, values } = ctx.params;
  const clientNumber = Number(ctx.nodeId.slice(1));
  const planSteps = workload === 'long-lived' ? planLongLivedSteps : planRandomSteps;
  const steps = isHandwritten(workload)
    ? (parseSchedule(SCHEDULES[workload]).get(ctx.nodeId) ?? [])
    : planSteps(ctx, clientNumber);
  let lastValue = clientNumber * 10;
  const pickValue = () => {
    if (values === 'unique') return ++lastValue;
    return values === 'same' ? 1 : pickRandomElement(ctx, REPEATED_VALUES);
  };
  for (const { atMs, operationName, key } of steps) {
    yield* sleep(Math.max(0, Math.round(atMs - ctx.uptimeUs / US_PER_MS)));
    const call = { f: operationName, key, value: operationName === 'write' ? pickValue() : null };
    const request = operationName === 'begin' ? { ...call, value: level } : call;
    const timeoutMs = RESPONSE_DEADLINE_MS + 2 * MESSAGE_LATENCY_MS + 1;
    const response = yield* callAndWait(ctx, STORE_NODE_ID, request, timeoutMs, call);
    if (response === undefined || response === 'aborted') return;
  }
});
