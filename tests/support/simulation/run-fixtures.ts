import type { ScenarioDisplayConfig, SimulationRun } from '@quorum/sim';
import { createPropertyResult, TraceBuilder } from './trace.ts';

/** The presentation of Raft's states and messages for rendering tests. */
export const raftPresentation: Partial<ScenarioDisplayConfig<unknown>> = {
  states: {
    follower: { tone: 'quiet' },
    candidate: { tone: 'warning' },
    leader: { tone: 'strong', staleLegend: 'stale leader' },
  },
  messages: {
    RequestVote: { style: 'request', legend: 'vote request' },
    Vote: { style: 'grant', legend: 'vote' },
    Append: { style: 'data', legend: 'append' },
    Heartbeat: { style: 'quiet', legend: 'heartbeat' },
    Reply: { style: 'reply', legend: 'reply' },
  },
};

const createNodeIds = (n: number) => Array.from({ length: n }, (_, i) => `n${i + 1}`);
const getLatencyMs = (i: number) => 8 + ((i * 7) % 9);

/** Adds an election, followed by the leader's heartbeats and appends until time `to`. */
function addLeaderTerm(
  trace: TraceBuilder,
  nodes: readonly string[],
  leader: string,
  term: number,
  from: number,
  to: number,
  isReachable: (node: string, at: number) => boolean = () => true,
): void {
  const others = nodes.filter((node) => node !== leader);
  trace.state(from, leader, 'candidate', `term ${term}`).note(from, leader, `stands for term ${term}`);
  others.forEach((node, i) => {
    const dropReason = isReachable(node, from) ? undefined : ('partition' as const);
    trace.message(from + i, leader, node, 'RequestVote', getLatencyMs(i) / (dropReason ? 2 : 1), {
      why: dropReason,
    });
    if (!dropReason) trace.message(from + i + getLatencyMs(i), node, leader, 'Vote', getLatencyMs(i + 1));
  });
  const electedAt = from + 32;
  trace.state(electedAt, leader, 'leader', `term ${term}`);
  for (let at = electedAt, beat = 0; at < to; at += 48, beat++)
    others.forEach((node, i) => {
      const dropReason = isReachable(node, at) ? undefined : ('partition' as const);
      const data = beat % 3 === 2;
      trace.message(
        at + i,
        leader,
        node,
        data ? 'Append' : 'Heartbeat',
        getLatencyMs(i + beat) / (dropReason ? 2 : 1),
        {
          why: dropReason,
        },
      );
      if (!dropReason && at + 30 < to)
        trace.message(at + i + getLatencyMs(i + beat), node, leader, 'Reply', getLatencyMs(i + beat + 3));
    });
}

/**
 * Creates a run with five servers and two clients, in which a partition strands the leader in the minority.
 */
export function createPartitionRun(): SimulationRun {
  const nodes = createNodeIds(5);
  const trace = new TraceBuilder();
  const minority = ['n1', 'n2'];
  for (const node of nodes) trace.state(0, node, 'follower', 'term 0');
  addLeaderTerm(
    trace,
    nodes,
    'n2',
    1,
    162,
    790,
    (node, at) => at < 430 || at > 760 || minority.includes(node),
  );
  trace.fault(430, { fault: 'partition', nodes, groups: [minority, ['n3', 'n4', 'n5']] });
  addLeaderTerm(trace, nodes, 'n4', 2, 595, 1000, (node, at) => at > 760 || !minority.includes(node));
  trace.fault(760, { fault: 'heal', nodes: [] });
  trace.state(798, 'n2', 'follower', 'term 2');
  trace.operation(60, 'c1', 'put', 160, { value: 1, outcome: 'fail' });
  trace.operation(330, 'c1', 'get', 38, { answer: null });
  trace.operation(620, 'c1', 'get', 158, { outcome: 'unknown' });
  trace.operation(908, 'c1', 'get', 40, { answer: 3 });
  trace.operation(172, 'c2', 'put', 158, { value: 2, outcome: 'fail' });
  trace.operation(420, 'c2', 'get', 158, { outcome: 'unknown' });
  trace.operation(630, 'c2', 'get', 45, { answer: null });
  trace.operation(850, 'c2', 'put', 28, { value: 3 });
  return trace.run({
    nodes,
    clients: ['c1', 'c2'],
    lengthMs: 1000,
    title: 'Raft',
    look: {
      ...raftPresentation,
      headline: () => 'Raft: the majority elects a new leader',
      span: () => ({ from: 430_000, to: 627_000, label: '197 ms to a new leader' }),
      footer: 'Membership is fixed; snapshots are left out. Ongaro & Ousterhout 2014.',
    },
    verdicts: [createPropertyResult('election safety'), createPropertyResult('leader completeness')],
  });
}

/** Creates a run with the same cluster and seed as the partition run, in which the leader crashes instead. */
export function createCrashRun(): SimulationRun {
  const nodes = createNodeIds(5);
  const trace = new TraceBuilder();
  for (const node of nodes) trace.state(0, node, 'follower', 'term 0');
  addLeaderTerm(trace, nodes, 'n2', 1, 162, 430);
  trace.fault(430, { fault: 'crash', nodes: ['n2'] });
  trace.fault(830, { fault: 'restart', nodes: ['n2'] });
  addLeaderTerm(trace, nodes, 'n5', 2, 640, 1000, (node, at) => node !== 'n2' || at > 830);
  trace.operation(60, 'c1', 'put', 160, { value: 1, outcome: 'fail' });
  trace.operation(330, 'c1', 'get', 38, { answer: null });
  trace.operation(620, 'c1', 'get', 90, { answer: null });
  trace.operation(908, 'c1', 'put', 40, { value: 3 });
  trace.operation(172, 'c2', 'put', 158, { value: 2, outcome: 'fail' });
  trace.operation(420, 'c2', 'get', 158, { outcome: 'unknown' });
  const run = trace.run({
    nodes,
    clients: ['c1', 'c2'],
    lengthMs: 1000,
    title: 'Raft',
    look: {
      ...raftPresentation,
      headline: () => 'n5 takes over 242 ms after the crash',
      span: () => ({ from: 430_000, to: 672_000, label: '242 ms to a new leader' }),
      footer: 'Membership is fixed; snapshots are left out. Ongaro & Ousterhout 2014.',
    },
    verdicts: [createPropertyResult('election safety'), createPropertyResult('leader completeness')],
  });
  return { ...run, runConfig: { ...run.runConfig, preset: 'crash' } };
}

/** Creates a run with a stale read and a verdict that names the conflicting operations. */
export function createStaleReadRun(extraClients: readonly string[] = []): SimulationRun {
  const trace = new TraceBuilder();
  trace.operation(10, 'c1', 'put', 60, { value: 1 });
  trace.operation(100, 'c2', 'put', 60, { value: 2 });
  trace.operation(200, 'c1', 'get', 30, { answer: 2 });
  trace.operation(210, 'c3', 'get', 40, { answer: 1 });
  for (const client of extraClients) trace.operation(5, client, 'get', 20, { answer: null });
  return trace.run({
    nodes: ['n1'],
    clients: [...extraClients, 'c1', 'c2', 'c3'],
    lengthMs: 300,
    verdicts: [
      createPropertyResult('no data lost', false, { at: 300_000 }),
      createPropertyResult('linearizable', false, {
        at: 300_000,
        ops: [1, 2, 4],
        detail: 'c3 get x → 1, although c2 put x 2 had returned before: a stale read.',
      }),
    ],
  });
}

/**
 * Creates a four-node run with a crash, a pause, a slow disk, message loss, a Byzantine node, metric tracks
 * and a violation.
 */
export function createAllFaultsRun(): SimulationRun {
  const nodes = createNodeIds(4);
  const trace = new TraceBuilder();
  addLeaderTerm(trace, nodes, 'n1', 1, 40, 400);
  trace.fault(400, { fault: 'crash', nodes: ['n1'] });
  trace.message(405, 'n2', 'n1', 'Append', 12, { why: 'crashed' });
  trace.fault(700, { fault: 'restart', nodes: ['n1'] });
  trace.fault(300, { fault: 'pause', nodes: ['n3'] }).fault(520, { fault: 'resume', nodes: ['n3'] });
  trace.fault(100, { fault: 'slow-disk', nodes: ['n2'], delay: 'fixed:20' });
  trace.fault(560, { fault: 'loss', nodes: [], rate: 0.1 }).fault(820, { fault: 'loss', nodes: [], rate: 0 });
  trace.fault(850, { fault: 'byzantine', nodes: ['n4'], behavior: 'equivocate' });
  addLeaderTerm(trace, nodes, 'n2', 2, 600, 980, (node, at) => node !== 'n1' || at > 700);
  trace.message(612, 'n2', 'n4', 'Append', 6, { why: 'loss' });
  trace.message(880, 'n4', 'n3', 'Append', 4, { why: 'silenced' });
  for (let at = 0; at <= 1000; at += 20) {
    trace.sample(at, 'queue', Math.round(20 + 18 * Math.sin(at / 90)));
    trace.sample(at, 'running', Math.min(30, Math.round(at / 25)));
  }
  trace.operation(500, 'c1', 'cas', 4, { value: [1, 2], outcome: 'fail' }).operation(940, 'c1', 'put', null, {
    value: 9,
  });
  return trace.run({
    nodes,
    clients: ['c1'],
    lengthMs: 1000,
    params: { concurrency: 35 },
    look: {
      ...raftPresentation,
      charts: [
        {
          title: 'Concurrency',
          unit: 'executions',
          series: [
            { name: 'running', legend: 'running', tone: 'strong', chartType: 'step' },
            { name: 'queue', legend: 'queued', tone: 'warning', chartType: 'area' },
          ],
          limit: { legend: 'limit', param: 'concurrency' },
        },
      ],
      headline: () => 'Everything at once',
    },
    verdicts: [
      createPropertyResult('linearizable', false, { at: 640_000, isGuaranteed: false }),
      createPropertyResult('progress', true, { kind: 'eventually' }),
    ],
  });
}
