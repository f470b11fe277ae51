/**
 * The Load test: do replies meet their latency targets, and background work its deadlines, at the peak and in a spike?
 *
 *   routes.ts       What each reply and each piece of background work waits for.
 *   bottlenecks.ts  Where a route queues.
 *   queue.ts        Simulates the wait at that queue, and the route's delays.
 */

import {
  capitalize,
  formatFractionAsPercent,
  formatSecondsAsDuration,
  getElementOrThrow,
} from '@quorum/util';
import { maxBy, median, orderBy } from 'es-toolkit';
import { estimateDemand } from '../capacity/demand.ts';
import { type Explanation, markCause, quoteSource, removeMark } from '../capacity/explanation.ts';
import { describeOverload } from '../capacity/index.ts';
import { listResources } from '../capacity/resources.ts';
import type { VisitSample } from '../capacity/sample.ts';
import type { Catalog } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import type { Lineage } from '../notation/lineage.ts';
import { formatElapsed } from '../units/rounding.ts';
import type { TestFailure } from '../verdict/index.ts';
import { type Bottleneck, findOverload, findSteadyBottleneck } from './bottlenecks.ts';
import { simulateP99 } from './queue.ts';
import { listRoutes, type Route } from './routes.ts';

const SEEDS = [1, 2, 3];

/** A design is rejected only if every seed misses the target by this factor. Anything closer could be noise. */
const REJECTION_MARGIN = 1.05;

/** An explanation lists this many of the longest delays. */
const MAX_DELAYS = 3;

/** One route under one load. */
interface Trial {
  readonly route: Route;
  readonly bottleneck?: Bottleneck;
  /** A sentence that describes the spike, if there is one. */
  readonly spike?: string;
}

/** Yields the simplest circumstances first, so that a slow statement is never blamed on a queue. */
function* listTrials(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
  catalog: Catalog,
): Generator<Trial> {
  const estimate = (samples: readonly VisitSample[]) => {
    const demand = estimateDemand(program, lineage, samples, catalog);
    return {
      routes: listRoutes(program.specification, demand, catalog),
      resources: listResources(program.design, demand, catalog),
    };
  };
  const peak = estimate(visits);
  for (const route of peak.routes) if (route.delays.length > 0) yield { route };
  for (const route of peak.routes) {
    const bottleneck = findSteadyBottleneck(route, peak.resources);
    if (bottleneck && route.delays.length > 0) yield { route, bottleneck };
  }
  for (const visit of visits) {
    const { name, perSecond, spike } = visit.traffic;
    if (!spike) continue;
    // The demand doesn't simply multiply, because caches and batches absorb more at a higher rate.
    const traffic = { ...visit.traffic, perSecond: perSecond * spike.factor };
    const { routes, resources } = estimate(visits.map((one) => (one === visit ? { ...one, traffic } : one)));
    const text = `${capitalize(name)} arrive at ${spike.factor} times their peak rate for ${formatSecondsAsDuration(spike.seconds)}.`;
    for (const route of routes) {
      const bottleneck = findOverload(route, traffic, resources, peak.resources);
      if (bottleneck) yield { route, bottleneck, spike: text };
    }
  }
}

/** Simulates a route once for each seed, and returns each run's 99th percentile in milliseconds. */
export const simulateP99s = (route: Route, bottleneck: Bottleneck | undefined): number[] =>
  SEEDS.map((seed) => simulateP99(route.delays, bottleneck, seed));

/** Whether every run misses the target by more than noise could explain. */
export const isClearMiss = ({ targetMs }: Route, p99sMs: readonly number[]): boolean =>
  Math.min(...p99sMs) > targetMs * REJECTION_MARGIN;

function explainDelays(route: Route, p99Ms: number): Explanation {
  const longest = orderBy(
    route.delays.map((delay) => ({ ...delay, ms: simulateP99([delay], undefined, 1) })),
    ['ms'],
    ['desc'],
  ).filter(({ ms }, index) => index === 0 || (index < MAX_DELAYS && ms > p99Ms / 10));
  const isDominant = longest.length === 1 && getElementOrThrow(longest, 0).ms > 0.8 * p99Ms;
  return markCause(
    [
      ...longest.map(({ subject, predicate, share, line }) => ({
        text: `${subject} ${predicate}${share < 1 ? `, in ${formatFractionAsPercent(share)} of the runs` : ''}.${isDominant ? ' That is nearly all of the time.' : ''}`,
        line,
      })),
      { text: 'It takes that long even when no server is busy.' },
    ],
    longest[0]?.cause,
  );
}

function explainWait({ route, spike }: Trial, { resource, utilization }: Bottleneck): Explanation {
  const { headline, counterexample, causeKind } = describeOverload(resource);
  if (!spike) {
    const text = `${capitalize(resource.name)} is ${formatFractionAsPercent(utilization)} busy, so runs that arrive close together wait for it.`;
    return { counterexample: [{ text }, ...counterexample], causeKind };
  }
  const text = route.isReply
    ? 'Requests pile up for as long as the spike lasts.'
    : `A backlog builds up for as long as the spike lasts, and the work of ${route.last.traffic.name} waits in it.`;
  const { flow, traffic } = route.last;
  const steps = [{ text: spike }, { text: headline }, ...counterexample, { text, line: flow.line }];
  const ahead = maxBy(resource.parts, ({ amount }) => amount)?.flow;
  if (route.isReply || ahead?.flow !== flow || ahead.traffic === traffic)
    return { counterexample: steps, causeKind };
  const reason = `${quoteSource(flow)} takes ${traffic.name} and ${ahead.traffic.name} from the same backlog, so neither can go first.`;
  return markCause(removeMark(steps), { kind: 'shared-queue', line: flow.line, reason });
}

function describeMiss(trial: Trial, p99sMs: readonly number[]): TestFailure {
  const { route, bottleneck, spike } = trial;
  const { last, isReply, targetMs, requirement } = route;
  const [lowest, highest] = [Math.min(...p99sMs), Math.max(...p99sMs)];
  const subject = `${spike ? 'In a spike' : 'At the peak'}, \`${last.flow.text}\` ${isReply ? 'replies' : 'finishes'} after`;
  const explanation = bottleneck ? explainWait(trial, bottleneck) : explainDelays(route, lowest);
  if (isClearMiss(route, p99sMs)) {
    const headline = `${subject} ${formatElapsed(median(p99sMs))} at p99, for ${last.traffic.name}.`;
    return { headline, requirement, ...explanation };
  }
  const headline = `${subject} up to ${formatElapsed(highest)} at p99, which is too close to the limit of ${formatElapsed(targetMs)} to decide.`;
  return { isUndecided: true, headline, requirement, ...explanation };
}

/** @param visits The samples with which the design has passed the Capacity test. */
export function testLoad(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
  catalog: Catalog,
  shouldStop?: () => boolean,
): TestFailure | undefined {
  let undecided: TestFailure | undefined;
  for (const trial of listTrials(program, lineage, visits, catalog)) {
    if (shouldStop?.())
      return { isUndecided: true, headline: 'The simulation ran out of time.', counterexample: [] };
    const { route, bottleneck } = trial;
    const p99sMs = simulateP99s(route, bottleneck);
    if (p99sMs.every((ms) => ms <= route.targetMs)) continue;
    const failure = describeMiss(trial, p99sMs);
    if (!failure.isUndecided) return failure;
    // A later trial may still fail clearly.
    undecided ??= failure;
  }
  return undecided;
}
