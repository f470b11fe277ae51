import type { SimulationRun } from '@quorum/sim';
import {
  describeDurationDistribution,
  getFaultEvents,
  getViolationHeadline,
  listStoppedNodes,
} from '@quorum/sim';
import { formatUsAsMs, joinWithAnd } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { TwoPhaseCommitMetrics } from './metrics.ts';
import type { TwoPhaseCommitParams } from './params.ts';
import { COMMIT_PROTOCOL_MESSAGE_TYPES, COORDINATOR_NODE_ID } from './protocol.ts';

/** Derives a run's headline and highlights from its trace. */

export interface InDoubtInterval {
  readonly node: string;
  readonly transactionId: string;
  readonly startUs: number;
  readonly endUs: number;
  /** This is undefined if the participant is still in doubt when the run ends. */
  readonly outcome?: string;
}

/**
 * Lists every interval in which a participant was in doubt. A crash does not end one, because the row stays
 * locked.
 */
function listInDoubtIntervals(run: SimulationRun<TwoPhaseCommitParams>): InDoubtInterval[] {
  const open = new Map<string, { transactionId: string; startUs: number }>();
  const intervals: InDoubtInterval[] = [];
  for (const event of findEvents(run, 'change status')) {
    const before = open.get(event.node);
    if (event.status === 'in doubt') {
      if (!before) open.set(event.node, { transactionId: event.tx, startUs: event.at });
    } else if (before) {
      open.delete(event.node);
      intervals.push({ node: event.node, ...before, endUs: event.at, outcome: event.status });
    }
  }
  for (const [node, doubt] of open) intervals.push({ node, ...doubt, endUs: run.durationUs });
  return intervals;
}

const findLongestDoubt = (run: SimulationRun<TwoPhaseCommitParams>): InDoubtInterval | undefined =>
  listInDoubtIntervals(run).sort((a, b) => b.endUs - b.startUs - (a.endUs - a.startUs))[0];

const VIOLATION_HEADLINES: Readonly<Record<string, string>> = {
  atomicity: 'One participant commits while another aborts',
  'decisions are final': 'A node reverses its decision',
  'commit requires all yes votes': 'A transaction commits without all the durable yes votes',
  'no unilateral abort after voting yes': 'A participant aborts unilaterally after voting yes',
  'commit record retained': 'The coordinator discards a commit record too early',
  'accurate client responses': 'The client receives the wrong outcome',
  'no dirty reads': 'Dirty read: a client sees uncommitted data',
  termination: 'The transaction stays undecided after all nodes recover',
};

const findCrash = (run: SimulationRun<TwoPhaseCommitParams>, matchesNode: (node: string) => boolean) =>
  getFaultEvents(run, 'crash').find((e) => e.nodes.some(matchesNode));

/** Finds the wait that leaves two transactions each waiting for a lock that the other holds. */
function findDeadlock(run: SimulationRun<TwoPhaseCommitParams>) {
  const waits = findEvents(run, 'wait');
  return waits.find((a) => waits.some((b) => b.at <= a.at && a.tx === b.holder && a.holder === b.tx));
}

export function formatHeadline(run: SimulationRun<TwoPhaseCommitParams, TwoPhaseCommitMetrics>): string {
  const violation = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violation) return violation;
  const doubt = findLongestDoubt(run);
  const peerDecision = run.events.find(
    (e) => e.kind === 'send' && (e.type === 'Commit' || e.type === 'Abort') && e.from !== COORDINATOR_NODE_ID,
  );
  if (peerDecision?.kind === 'send' && doubt)
    return `${peerDecision.to} learns the decision from ${peerDecision.from} after ${formatUsAsMs(doubt.endUs - doubt.startUs)} in doubt`;
  if (
    doubt &&
    doubt.endUs - doubt.startUs > 2000 * run.params.doubt &&
    findCrash(run, (n) => n === COORDINATOR_NODE_ID) &&
    (doubt.outcome || listStoppedNodes(run).includes(COORDINATOR_NODE_ID))
  ) {
    const inDoubtCount = listInDoubtIntervals(run).filter(
      (x) => x.transactionId === doubt.transactionId && (doubt.outcome || !x.outcome),
    ).length;
    const { participants } = run.params;
    const everyone =
      ['the only participant', 'both participants'][participants - 1] ?? `all ${participants} participants`;
    const blocked =
      inDoubtCount === participants ? everyone : `${inDoubtCount} of ${participants} participants`;
    return doubt.outcome
      ? `A coordinator crash blocks ${blocked} for ${formatUsAsMs(doubt.endUs - doubt.startUs)}`
      : `A coordinator crash leaves ${blocked} blocked`;
  }
  const deadlock = findDeadlock(run);
  if (deadlock) return `Transactions ${deadlock.tx} and ${deadlock.holder} deadlock until a timeout`;
  const blocked = listInDoubtIntervals(run)
    .filter(({ outcome, startUs, endUs }) => !outcome && endUs - startUs > 1000 * run.params.doubt)
    .map(({ node }) => node)
    .sort();
  if (blocked.length > 0)
    return `No decision reaches ${joinWithAnd(blocked)}, which ${blocked.length === 1 ? 'stays' : 'stay'} in doubt`;
  const [unilateralAbort] = findEvents(run, 'abort alone');
  if (unilateralAbort) return describeUnilateralAbort(run, unilateralAbort);
  const [recovery] = findEvents(run, 'recover in doubt');
  if (recovery) return `${recovery.node} recovers in doubt and asks for the decision`;
  const noVote = findEvents(run, 'vote').find((v) => !v.yes);
  const { committed, aborted } = run.metrics;
  if (committed + aborted > 1) return `${committed} committed and ${aborted} aborted, all atomically`;
  if (noVote) return `${noVote.node} votes no, so the transaction aborts`;
  if (aborted > 0 && hasCrashedBeforeAbort(run))
    return 'The coordinator crashes before deciding, so the transaction aborts';
  if (aborted > 0) return 'The transaction aborts because a vote timed out';
  if (committed > 0) return 'All participants vote yes, so the transaction commits';
  return 'No transaction has been decided yet';
}

function describeUnilateralAbort(
  run: SimulationRun<TwoPhaseCommitParams>,
  { node, at }: { node: string; at: number },
): string {
  const waiting = listInDoubtIntervals(run).filter(({ startUs, endUs }) => startUs <= at && at < endUs);
  return waiting.length > 0 && waiting.length === run.params.participants - 1
    ? `${node} has not voted and can abort, but the others must wait`
    : `${node} gets no prepare request, so it aborts on its own`;
}

export function findHighlightSpan(run: SimulationRun<TwoPhaseCommitParams>) {
  const doubt = findLongestDoubt(run);
  if (doubt && doubt.endUs - doubt.startUs > 1000 * run.params.doubt)
    return {
      from: doubt.startUs,
      to: doubt.endUs,
      label: `${doubt.node} in doubt for ${formatUsAsMs(doubt.endUs - doubt.startUs)}`,
    };
  const deadlock = findDeadlock(run);
  const timeout =
    deadlock &&
    findEvents(run, 'change status').find(
      (e) => e.status === 'aborted' && e.at > deadlock.at && [deadlock.tx, deadlock.holder].includes(e.tx),
    );
  if (deadlock && timeout)
    return {
      from: deadlock.at,
      to: timeout.at,
      label: `deadlocked for ${formatUsAsMs(timeout.at - deadlock.at)}`,
    };
  const first = run.events.find((e) => e.kind === 'invoke' && e.f === 'transfer');
  const tx = first?.kind === 'invoke' ? first.key : undefined;
  const ends = findEvents(run, 'change status').filter((e) => e.tx === tx && e.status !== 'in doubt');
  const last = ends.at(-1);
  if (!first || !last) return undefined;
  const suffix = last.status === 'committed' ? 'to commit everywhere' : 'to abort everywhere';
  return { from: first.at, to: last.at, label: `${formatUsAsMs(last.at - first.at)} ${suffix}` };
}

/** Ends the diagram shortly after the last protocol activity. */
export function findVisibleWindow(run: SimulationRun<TwoPhaseCommitParams>) {
  let at = 0;
  for (const event of run.events) {
    const isProtocolMessage =
      event.kind === 'send' && COMMIT_PROTOCOL_MESSAGE_TYPES.some((type) => type === event.type);
    if (
      isProtocolMessage ||
      event.kind === 'state' ||
      (event.kind === 'return' && event.outcome === 'unknown')
    )
      at = event.at;
  }
  return { from: 0, to: Math.min(run.durationUs, at + 45_000) };
}

export const formatFooter = (params: TwoPhaseCommitParams): string =>
  `Labels such as a1 are transaction IDs. Each participant stores one record, and the protocol uses presumed ${params.presume}. Forced write ${describeDurationDistribution(params.disk.text)}, one-way latency ${describeDurationDistribution(params.latency.text)}.`;

/** Checks whether the coordinator crashed between asking for votes and announcing an abort. */
function hasCrashedBeforeAbort(run: SimulationRun<TwoPhaseCommitParams>): boolean {
  const findSendTime = (type: string) =>
    run.events.find((e) => e.kind === 'send' && e.type === type)?.at ?? run.durationUs;
  const crash = findCrash(run, (n) => n === COORDINATOR_NODE_ID);
  return crash !== undefined && findSendTime('Prepare') <= crash.at && crash.at < findSendTime('Abort');
}
