/** Follows each request, and each piece of its background work, through the statements that it waits for. */
import { parseDistribution } from '@quorum/sim';
import { formatDuration, formatSecondsAsDuration } from '@quorum/util';
import { canTrigger, type Demand, type FlowDemand, type StepDemand } from '../capacity/demand.ts';
import { type Cause, quoteSource } from '../capacity/explanation.ts';
import { describeStatement } from '../capacity/resources.ts';
import { getAccessCost } from '../capacity/stores.ts';
import { describeWideRead } from '../capacity/wide-reads.ts';
import type { Catalog } from '../catalog/index.ts';
import { isTableStatement, listOperands, listTerms } from '../notation/queries.ts';
import type { Flow } from '../notation/syntax.ts';
import { describeDeadline } from '../problem/brief.ts';
import type { Specification } from '../problem/specification.ts';
import { formatElapsed } from '../units/rounding.ts';
import type { Delay } from './queue.ts';

/** The 99th percentile of the standard normal distribution. */
const NORMAL_P99 = 2.326;

/** A delay, with the line of the design that causes it. */
interface RouteDelay extends Delay {
  /** The start of a sentence, such as "`call charge`". */
  readonly subject: string;
  /** How long it takes, as the rest of that sentence. */
  readonly predicate: string;
  readonly line: number;
  /** What to blame if this is the longest delay. */
  readonly cause: Cause;
}

/** The way from a request to its reply, or to the end of one of the flows that it starts. */
export interface Route {
  /** The flow in which the route ends. */
  readonly last: FlowDemand;
  /** The steps that it waits for, in all of its flows. */
  readonly steps: readonly StepDemand[];
  readonly delays: readonly RouteDelay[];
  /** The flows that take their work from a queue, a change stream or a table. A reply waits for none. */
  readonly consumers: readonly Flow[];
  readonly isReply: boolean;
  /** The limit on the 99th percentile. */
  readonly targetMs: number;
  readonly requirement: string;
}

type RouteParts = Pick<Route, 'steps' | 'delays' | 'consumers'>;

// The times are a problem's or the catalog's, so the limit on those that a user types doesn't apply.
const parseTime = (text: string) => parseDistribution(text, 'time', Infinity);

function listStepDelays(
  { flow, runsPerSecond }: FlowDemand,
  step: StepDemand,
  catalog: Catalog,
): RouteDelay[] {
  const { statement, call, accesses, perSecond, latencyMs } = step;
  // A batch makes fewer requests than it has runs, but every run waits for them.
  const isShared = flow.batchSeconds !== undefined && accesses.length > 0;
  const share = isShared || perSecond >= runsPerSecond ? 1 : perSecond / runsPerSecond;
  const { line } = statement;
  const waiter = flow.trigger.kind === 'operation' && !step.isAfterReply ? 'reply' : 'work';
  const cause: Cause = {
    kind: 'slow-step',
    line,
    reason: `The ${waiter} has to wait for ${quoteSource(statement)}.`,
  };
  const common = { share, subject: describeStatement(statement), line, cause };
  const takeExactly = (ms: number) => ({
    ...common,
    time: parseTime(`fixed:${ms}`),
    predicate: `takes ${formatElapsed(ms)}`,
  });
  const transitions = (step.transitions ?? []).map((workflow) => {
    const delay = takeExactly(catalog.workflowTransitionMs);
    return { ...delay, predicate: `${delay.predicate} for a state transition of \`${workflow}\`` };
  });
  const { repeats = 1 } = step;
  // The later rows of a loop are many, so they count at their mean time.
  const laterRows = takeExactly(latencyMs * Math.max(0, repeats - 1));
  const extras = [
    ...transitions,
    ...(repeats > 1
      ? [{ ...laterRows, predicate: `${laterRows.predicate} for the other rows of its loop` }]
      : []),
  ];
  if (call) {
    const { medianMs, p99Ms } = call;
    const sigma = Math.max(0, Math.log(p99Ms / medianMs) / NORMAL_P99);
    const predicate = `takes ${formatDuration(medianMs)}, and ${formatDuration(p99Ms)} at p99`;
    return [...extras, { ...common, time: parseTime(`lognormal:${Math.log(medianMs)}:${sigma}`), predicate }];
  }
  if (accesses.length === 0) return [...extras, takeExactly(latencyMs)];
  if (perSecond === 0) return [];
  const lookups = accesses.map((access, level) => {
    const delay = {
      ...takeExactly(getAccessCost(access, catalog).latencyMs),
      cause: describeWideRead(access) ?? cause,
    };
    if (level === 0) return delay;
    const missShare = access.perSecond / perSecond;
    const predicate = `${delay.predicate} in \`${access.store.name}\` after a cache miss`;
    return { ...delay, share: share * missShare, predicate };
  });
  return [...extras, ...lookups];
}

/** A timer that compares with `now` or only deletes is an expiry or a cleanup, which is meant to come late. */
const isMeantToWait = ({ forEachRow, statements }: Flow) =>
  listTerms(listOperands(forEachRow?.where)).some(({ kind }) => kind === 'now') ||
  statements
    .filter((one) => one.verb !== 'return' && one.verb !== 'compute')
    .every((one) => isTableStatement(one) && one.verb === 'delete');

/** Lists the waits before a run starts. The delay of a message is not one, because the work isn't due until then. */
function listStartDelays({ flow }: FlowDemand, catalog: Catalog): RouteDelay[] {
  const common = { share: 1, subject: `\`${flow.text}\``, line: flow.line };
  const blame = (kind: Cause['kind'], reason: string): Cause => ({ kind, line: flow.line, reason });
  const waitUpTo = (seconds: number, what: string) => ({
    ...common,
    time: parseTime(`uniform:0:${seconds * 1000}`),
    predicate: `waits up to ${formatSecondsAsDuration(seconds)} for ${what}`,
    cause: blame(
      'long-interval',
      'Work that has just missed one interval sits idle for the whole of the next.',
    ),
  });
  const startMs = catalog.roundTripMs + catalog.serviceRunCpuMs;
  return [
    {
      ...common,
      time: parseTime(`fixed:${startMs}`),
      predicate: `takes ${formatDuration(startMs)} to start`,
      cause: blame('slow-step', 'No single statement is slow, but the round trips add up.'),
    },
    ...(flow.trigger.kind === 'timer' && !isMeantToWait(flow)
      ? [waitUpTo(flow.trigger.periodSeconds, 'its next tick')]
      : []),
    ...(flow.batchSeconds ? [waitUpTo(flow.batchSeconds, 'its batch')] : []),
  ];
}

function followSteps(demand: FlowDemand, steps: readonly StepDemand[], catalog: Catalog): RouteParts {
  return {
    steps,
    delays: [
      ...listStartDelays(demand, catalog),
      ...steps.flatMap((step) => listStepDelays(demand, step, catalog)),
    ],
    consumers: demand.flow.trigger.kind === 'operation' ? [] : [demand.flow],
  };
}

/** Follows a flow up to the given steps, starting with the background flows that lead to it. */
function followBackgroundWork(
  flows: readonly FlowDemand[],
  demand: FlowDemand,
  steps: readonly StepDemand[],
  catalog: Catalog,
): RouteParts {
  if (demand.flow.trigger.kind === 'operation') {
    const afterReply = steps.filter(({ isAfterReply }) => isAfterReply);
    return {
      steps: afterReply,
      delays: afterReply.flatMap((step) => listStepDelays(demand, step, catalog)),
      consumers: [],
    };
  }
  const own = followSteps(demand, steps, catalog);
  const isCause = ({ statement }: StepDemand) => canTrigger(statement, demand.flow);
  const parent = flows
    .slice(0, flows.indexOf(demand))
    .find((one) => one.traffic === demand.traffic && one.steps.some(isCause));
  if (!parent) return own;
  const earlier = followBackgroundWork(
    flows,
    parent,
    parent.steps.slice(0, parent.steps.findIndex(isCause) + 1),
    catalog,
  );
  return {
    steps: [...earlier.steps, ...own.steps],
    delays: [...earlier.delays, ...own.delays],
    consumers: [...earlier.consumers, ...own.consumers],
  };
}

/** Lists every reply, and the background work of the traffic that has a deadline. */
export function listRoutes({ operations }: Specification, { flows }: Demand, catalog: Catalog): Route[] {
  return flows.flatMap((last) => {
    const { flow, traffic, steps } = last;
    const routes: Route[] = [];
    if (flow.trigger.kind === 'operation') {
      const { operation } = flow.trigger;
      const p99Ms = operations[operation]?.p99Ms;
      const reply = followSteps(
        last,
        steps.filter(({ isAfterReply }) => !isAfterReply),
        catalog,
      );
      routes.push({
        ...reply,
        last,
        isReply: true,
        // Without a target, an operation may be as slow as it likes, but it must not be left waiting by an overload.
        ...(p99Ms
          ? {
              targetMs: p99Ms,
              requirement: `\`${operation}\` replies within ${formatDuration(p99Ms)} at p99.`,
            }
          : {
              delays: [],
              targetMs: catalog.maxWaitSeconds * 1000,
              requirement: `Requests for \`${operation}\` succeed under the stated load.`,
            }),
      });
    }
    if (traffic.deadlineSeconds) {
      const work = followBackgroundWork(flows, last, steps, catalog);
      const requirement = describeDeadline(traffic.name, traffic.deadlineSeconds);
      if (work.steps.length > 0)
        routes.push({ ...work, last, isReply: false, targetMs: traffic.deadlineSeconds * 1000, requirement });
    }
    return routes;
  });
}
