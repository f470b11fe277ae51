import type { SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { getEventsOfKind, getFaultEvents } from '@quorum/sim';
import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import type { ClocksMetrics } from './metrics.ts';
import type { ClocksParams } from './params.ts';
import { REFUSED_EVENT_LABEL } from './process.ts';
import { COMMIT_WAIT_LABEL } from './register.ts';

type StateEvent = TraceEventOfKind<'state'>;

const round = (n: number | undefined) => Math.round(n ?? 0);

/** Summarizes the run in one sentence of at most 72 characters. */
export function formatClocksHeadline(run: SimulationRun<ClocksParams, ClocksMetrics>): string {
  const { work, clock } = run.params;
  const { inversions = 0, concurrent_pairs = 0, skew_ms, lost_writes = 0, overlap_ms = 0 } = run.metrics;
  const violation = run.verdicts.find((v) => !v.holds && v.isGuaranteed);
  if (work === 'lease') {
    if (overlap_ms > 0) return `A clock jump leaves two lease holders for ${round(overlap_ms)} ms`;
    if (violation) return `Check failed: ${violation.property}`;
    return (run.metrics.false_durations ?? 0) > 0
      ? 'A clock jump makes a measured duration wrong'
      : `The lease is unaffected by ${round(skew_ms)} ms of clock skew`;
  }
  if (work === 'register') {
    if (lost_writes > 0)
      return `${formatCountWithNoun(lost_writes, 'acknowledged write')} lost to ${clock === 'lamport' ? 'a higher Lamport timestamp' : `${round(skew_ms)} ms of clock skew`}`;
    if (violation) return `Check failed: ${violation.property}`;
    const commitWaitMs = run.metrics.commit_wait_ms;
    return commitWaitMs === undefined
      ? 'No acknowledged writes were lost in this run'
      : `A ${round(commitWaitMs)} ms commit wait keeps timestamps in real-time order`;
  }
  if (violation)
    return inversions > 0
      ? 'An effect’s timestamp is not later than its cause’s'
      : `Check failed: ${violation.property}`;
  switch (clock) {
    case 'wall':
      return inversions > 0
        ? `Wall-clock timestamps violate causal order ${formatCountWithNoun(inversions, 'time')}`
        : 'Wall clocks happened to preserve causal order in this run';
    case 'vector':
      return `Vector clocks detect all ${concurrent_pairs} concurrent pairs of events`;
    case 'hybrid': {
      const refused = run.events.filter((e) => e.kind === 'state' && e.state === REFUSED_EVENT_LABEL).length;
      if (refused > 0)
        return `${formatCountWithNoun(refused, 'timestamp')} rejected for being too far in the future`;
      const jump = findBackwardClockJump(run);
      return jump
        ? `The clock jumps back ${-jump.offsetMs} ms, but timestamps keep increasing`
        : `Causal order is preserved despite ${round(skew_ms)} ms of clock skew`;
    }
    default: {
      const restart = findLamportRestart(run);
      if (restart) return `${restart.nodes[0]} restarts, and its timestamps keep increasing`;
      return `Causal order holds, but ${concurrent_pairs} concurrent pairs also look ordered`;
    }
  }
}

export function listClocksHeadlineChecks(
  run: SimulationRun<ClocksParams, ClocksMetrics>,
): string[] | undefined {
  if ((run.metrics.overlap_ms ?? 0) > 0) return ['one lease holder at a time'];
  if ((run.metrics.lost_writes ?? 0) > 0) return ['later writes win'];
  return findLamportRestart(run) ? [] : undefined;
}

const findLamportRestart = (run: SimulationRun<ClocksParams>) =>
  run.params.work === 'messages' && run.params.clock === 'lamport'
    ? getFaultEvents(run, 'restart')[0]
    : undefined;

/** Finds the interval between a node's last timestamp before a restart and its first one afterward. */
function findRestartSpan(run: SimulationRun<ClocksParams>, restart: TraceEventOfKind<'fault'>) {
  const stamps = getEventsOfKind(run, 'state').flatMap((e) =>
    e.node === restart.nodes[0] ? (matchEvent(e, 'timestamp') ?? []) : [],
  );
  const before = stamps.findLast(({ at }) => at < restart.at);
  const after = stamps.find(({ at }) => at >= restart.at);
  if (!before || !after) return undefined;
  return {
    from: before.at,
    to: after.at,
    label: `${after.node} stops at ${before.label} and resumes at ${after.label}`,
  };
}

/** Finds the first fault that sets a clock back after the run has started. */
function findBackwardClockJump(run: SimulationRun<ClocksParams>) {
  for (const event of run.events)
    if (event.kind === 'fault' && event.fault === 'clock' && event.offsetMs < 0 && event.at > 0)
      return { at: event.at, node: event.nodes[0] ?? '', offsetMs: event.offsetMs };
  return undefined;
}

/** Finds the interval to highlight: a lease overlap, a commit wait, a restart, or a stalled hybrid clock. */
export function findClocksHighlightSpan(run: SimulationRun<ClocksParams, ClocksMetrics>) {
  const states = getEventsOfKind(run, 'state');
  const formatInterval = (from: number, to: number) => `${round((to - from) / 1000)} ms`;
  if (run.params.work === 'lease') {
    const overlap = run.metrics.overlap_ms ?? 0;
    if (overlap === 0) return undefined;
    const grants = findEvents(run, 'grant');
    const stale = grants.find(
      (g, i) => i > 0 && isStillHolding(states, g.at, getElementOrThrow(grants, i - 1)),
    );
    return (
      stale && {
        from: stale.at,
        to: stale.at + overlap * 1000,
        label: `${round(overlap)} ms with two holders`,
      }
    );
  }
  if (run.params.work === 'register') {
    const waits = states.flatMap((e, i) => {
      if (e.state !== COMMIT_WAIT_LABEL) return [];
      const next = states.slice(i + 1).find((n) => n.node === e.node);
      return next ? [{ from: e.at, to: next.at, label: `${formatInterval(e.at, next.at)} commit wait` }] : [];
    });
    return waits[0];
  }
  const restart = findLamportRestart(run);
  if (restart) return findRestartSpan(run, restart);
  const jump = run.params.clock === 'hybrid' ? findBackwardClockJump(run) : undefined;
  if (!jump) return undefined;
  const nodeEvents = states.flatMap((e) => (e.node === jump.node ? (matchEvent(e, 'timestamp') ?? []) : []));
  const before = nodeEvents.filter((e) => e.at <= jump.at).at(-1);
  const firstAdvance = before && nodeEvents.find((e) => e.at > jump.at && e.stamp[0] > before.stamp[0]);
  return (
    firstAdvance && {
      from: jump.at,
      to: firstAdvance.at,
      label: `${formatInterval(jump.at, firstAdvance.at)} with only the counter advancing`,
    }
  );
}

/** Returns whether the recipient of a grant still believes that it holds the lease at time `at`. */
function isStillHolding(
  states: readonly StateEvent[],
  at: number,
  { to, grant }: { readonly to: string; readonly grant: number },
): boolean {
  const last = states.filter((e) => e.node === to && e.at <= at).at(-1);
  return last !== undefined && matchEvent(last, 'hold lease')?.grant === grant;
}

/** Crops the timeline shortly after the last operation, because replicas only repeat themselves afterward. */
export function getClocksTimelineCrop(run: SimulationRun<ClocksParams>) {
  if (run.params.work !== 'register') return undefined;
  let lastOperationAt = 0;
  for (const event of run.events)
    if (event.kind === 'return' || event.kind === 'invoke') lastOperationAt = event.at;
  const settleUs = run.params.settle * 1000;
  return {
    from: 0,
    to: Math.min(run.durationUs, Math.max(lastOperationAt, run.durationUs - settleUs) + settleUs * 0.15),
  };
}
