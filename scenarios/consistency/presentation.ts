import type { SimulationRun } from '@quorum/sim';
import {
  describeDurationDistribution,
  getCompletedOperations,
  getEventsOfKind,
  listStoppedNodes,
} from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs, joinWithAnd } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { ConsistencyMetrics } from './metrics.ts';
import type { ConsistencyParams } from './params.ts';

type ConsistencyRun = SimulationRun<ConsistencyParams, ConsistencyMetrics>;

interface HighlightedTimeSpan {
  readonly from: number;
  readonly to: number;
  readonly label: string;
}

/** A headline together with the failed checks and the interval that illustrate it. */
interface RunHighlight {
  readonly headline: string;
  readonly checks?: readonly string[];
  readonly span?: HighlightedTimeSpan | undefined;
}

const isPropertyViolated = (run: ConsistencyRun, property: string) =>
  run.verdicts.some((v) => v.property === property && !v.holds);

const hasDiverged = (run: ConsistencyRun) =>
  run.params.level !== 'linearizable' && isPropertyViolated(run, 'convergence');

/**
 * Reports a violated guarantee if there is one. Otherwise it describes what the consistency level did or did
 * not provide.
 */
export function chooseConsistencyHighlight(run: ConsistencyRun): RunHighlight {
  const describeViolation = (check: string, headline: string, span?: HighlightedTimeSpan) =>
    isPropertyViolated(run, check) ? { headline, checks: [check], span } : undefined;
  if (hasDiverged(run))
    return {
      headline: 'Writes have stopped, but the replicas never converge',
      checks: ['convergence'],
      span: findDivergenceSpan(run),
    };
  const violatedGuarantee = run.verdicts.find((v) => !v.holds && v.isGuaranteed);
  if (violatedGuarantee) return { headline: `Guarantee violated: ${violatedGuarantee.property}` };
  const hasWaited = findEvents(run, 'delay request').length > 0;
  const isReplyProgram = run.params.program === 'reply';
  switch (run.params.level) {
    case 'linearizable':
      return { headline: 'Linearizable: every read sees the latest completed write' };
    case 'sequential':
      if (run.params.program === 'flags')
        return {
          headline: 'Sequential: at least one client sees another’s write',
          span: findFlagReadSpan(run),
        };
      return (
        describeViolation(
          'linearizable',
          'Sequential but not linearizable: a read is stale',
          findStaleReadSpan(run),
        ) ?? {
          headline: 'Sequential consistency: all clients see the same order',
        }
      );
    case 'causal': {
      const span = findBufferingSpan(run);
      return (
        describeViolation(
          'sequential consistency',
          'Causal but not sequential: no total order fits the reads',
        ) ?? {
          headline:
            span && isReplyProgram
              ? 'Causal consistency: the reply is hidden until the post arrives'
              : 'Causal consistency: writes appear after their dependencies',
          span,
        }
      );
    }
    case 'monotonic-reads':
      return (
        describeViolation('read-your-writes', 'Reads are monotonic, but a client misses its own write') ??
        (hasWaited
          ? {
              headline: 'Monotonic reads: a lagging replica makes the client wait',
              span: findSlowestReadSpan(run),
            }
          : { headline: 'Monotonic reads: no replica returns an older value' })
      );
    case 'read-your-writes':
      return hasWaited
        ? {
            headline: `Read-your-writes: a read waits ${Math.round(run.metrics.longest_get_ms ?? 0)} ms for replication`,
            span: findSlowestReadSpan(run),
          }
        : { headline: 'Read-your-writes: every client sees its own writes' };
    case 'eventual':
      return (
        describeViolation('monotonic reads', 'A client reads the new value and then the old one') ??
        describeViolation('read-your-writes', 'Read-your-writes violated: a client misses its own write') ??
        describeViolation(
          'causal consistency',
          isReplyProgram
            ? 'Causality violated: the reply appears before the post'
            : 'Causality violated: a read misses a write that it depends on',
        ) ??
        describeConvergence(run)
      );
  }
}

function describeConvergence(run: ConsistencyRun): RunHighlight {
  const stopped = listStoppedNodes(run);
  if (stopped.length > 0)
    return {
      headline: `With ${joinWithAnd(stopped)} down, ${formatCountWithNoun(run.metrics.operations, 'operation succeeds', 'operations succeed')}`,
    };
  const convergedMs = run.metrics.converged_ms;
  if (convergedMs === undefined) return { headline: 'The replicas have not converged yet' };
  const headline = `Replicas converge ${Math.round(convergedMs)} ms after the last write`;
  const from = listSuccessfulOperations(run, 'put').at(-1)?.end.at;
  if (from === undefined || convergedMs < 5) return { headline };
  const to = from + Math.round(convergedMs * 1000);
  return { headline, span: { from, to, label: `${formatUsAsMs(to - from)} to converge` } };
}

const listSuccessfulOperations = (run: ConsistencyRun, f: 'get' | 'put') =>
  getCompletedOperations(run).filter(({ call, end }) => call.f === f && end.outcome === 'ok');

/** Finds the interval from the last change at any replica to the end of the diagram. */
function findDivergenceSpan(run: ConsistencyRun): HighlightedTimeSpan | undefined {
  const lastChange = getEventsOfKind(run, 'state').at(-1);
  return (
    lastChange && {
      from: lastChange.at,
      to: getConsistencyTimeWindow(run).to,
      label: 'the final values differ',
    }
  );
}

/** Finds the first read that sees a flag. Each client reads only a flag that another client sets. */
function findFlagReadSpan(run: ConsistencyRun): HighlightedTimeSpan | undefined {
  const get = listSuccessfulOperations(run, 'get').find(({ end }) => end.value !== null);
  const put = listSuccessfulOperations(run, 'put').find(({ call }) => call.value === get?.end.value);
  if (!get || !put) return undefined;
  return {
    from: get.call.at,
    to: get.end.at,
    label: `${get.call.process} reads ${put.call.key}=${put.call.value}, which ${put.call.process} wrote`,
  };
}

function findStaleReadSpan(run: ConsistencyRun): HighlightedTimeSpan | undefined {
  const ops = run.verdicts.find((v) => v.property === 'linearizable')?.ops ?? [];
  const counterexample = getCompletedOperations(run).filter(({ call }) => ops.includes(call.op));
  const get = counterexample.findLast(({ call }) => call.f === 'get');
  const put = counterexample.find(({ call, end }) => call.f === 'put' && get && end.at < get.call.at);
  if (!get || !put) return undefined;
  return {
    from: put.end.at,
    to: get.end.at,
    label: `stale read ${formatUsAsMs(get.end.at - put.end.at)} after the write`,
  };
}

/** Finds the first period in which a replica holds a write back until its dependencies arrive. */
function findBufferingSpan(run: ConsistencyRun): HighlightedTimeSpan | undefined {
  const [held] = findEvents(run, 'defer write');
  if (!held) return undefined;
  const released = getEventsOfKind(run, 'state').find(
    ({ node, at, state }) => node === held.node && at > held.at && state !== 'buffering',
  );
  const to = released?.at ?? getConsistencyTimeWindow(run).to;
  return {
    from: held.at,
    to,
    label: `${held.node} hides ${held.write}${released ? ` for ${formatUsAsMs(to - held.at)}` : ''}`,
  };
}

function findSlowestReadSpan(run: ConsistencyRun): HighlightedTimeSpan | undefined {
  return listSuccessfulOperations(run, 'get')
    .map(({ call, end }) => ({
      from: call.at,
      to: end.at,
      label: `${call.process} waits ${formatUsAsMs(end.at - call.at)} for its read`,
    }))
    .sort((a, b) => b.to - b.from - (a.to - a.from))[0];
}

/** Crops the timeline after the last event, with extra room for the final values if they differ. */
export function getConsistencyTimeWindow(run: ConsistencyRun) {
  const lastEventAt =
    run.events.findLast((e) => e.kind !== 'fault' && e.kind !== 'send')?.at ?? run.durationUs;
  const to = Math.round(lastEventAt * (hasDiverged(run) ? 1.25 : 1.03)) + 1000;
  return { from: 0, to: Math.min(run.durationUs, to) };
}

export const formatConsistencyFooter = (params: ConsistencyParams): string =>
  params.level === 'linearizable'
    ? `Each operation contacts a majority (Attiya, Bar-Noy & Dolev 1995). Latency is ${describeDurationDistribution(params.latency.text)} between replicas and ${describeDurationDistribution(params.near.text)} to clients.`
    : `Replication lag is ${describeDurationDistribution(params.lag.text)}. Latency is ${describeDurationDistribution(params.latency.text)} between replicas and ${describeDurationDistribution(params.near.text)} to clients.`;
