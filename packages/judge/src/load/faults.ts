/**
 * The Faults test: does the design recover from the failures that the problem lists? Each failure leaves a design that
 * either can or cannot carry the peak, however long one waits, so the outcome is computed and has no noise.
 */

import { formatSecondsAsDuration } from '@quorum/util';
import { maxBy } from 'es-toolkit';
import { type Demand, estimateDemand, type FlowDemand, type StepDemand } from '../capacity/demand.ts';
import { markCause, quoteSource, removeMark } from '../capacity/explanation.ts';
import { describeOverload } from '../capacity/index.ts';
import { getUtilization, listResources, listThirdPartyResources } from '../capacity/resources.ts';
import type { VisitSample } from '../capacity/sample.ts';
import { needsCopies } from '../catalog/contracts.ts';
import { type Catalog, describeComponent, getSize } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import { endsFlow, listSurroundings } from '../notation/branches.ts';
import { findSequenceStore } from '../notation/ids.ts';
import type { Lineage } from '../notation/lineage.ts';
import { isManualCache, listAllCaches } from '../notation/manual-caches.ts';
import { findTable } from '../notation/names.ts';
import { flattenStatements, isTableStatement } from '../notation/queries.ts';
import type { Component, Expression, Flow, FlowDesign, Statement } from '../notation/syntax.ts';
import { describeFault } from '../problem/brief.ts';
import { DEFAULT_WARM_UP_SECONDS, type Fault } from '../problem/specification.ts';
import type { CounterexampleStep, TestFailure } from '../verdict/index.ts';

const FAULT_MISTAKES = {
  'lose a server': 'lost-server',
  outage: 'outage',
  'cold cache': 'cold-cache',
} as const;

/** Returns what is overloaded at the peak, if anything is, once the design has changed in this way. */
type OverloadFinder = (change: Partial<FlowDesign>) => TestFailure | undefined;

const describeLoss = (component: Component, cause: string): CounterexampleStep => ({
  text: `A server of \`${component.name}\` (${describeComponent(component)}) fails.`,
  line: component.line,
  cause,
});

export const hasOneCopy = (store: Component): boolean =>
  needsCopies(store) && getSize(store, 'standby') + getSize(store, 'replicas') === 0;

function findOnlyCopy(design: FlowDesign, store: Component, flow: Flow): TestFailure | undefined {
  if (!hasOneCopy(store)) return undefined;
  const headline = `When a server of \`${store.name}\` fails, \`${flow.text}\` stops working and does not recover.`;
  const isPostgres = store.type === 'postgres';
  // The marked line is then a table's, where a size can't go.
  const isImplied = [...design.tables, ...design.caches].some(({ line }) => line === store.line);
  const advice = isImplied
    ? ` Declare it on a line of its own, as in \`${store.name}: ${store.type}, ${isPostgres ? 'standby' : '1 replica'}\`.`
    : '';
  const loss = describeLoss(
    store,
    `\`${store.name}\` has no ${isPostgres ? 'standby or replica' : 'replica'} to take over.${advice}`,
  );
  const uses = [
    ...(flow.forEachRow ? [{ table: flow.forEachRow.table, line: flow.line }] : []),
    ...flattenStatements(flow.statements).filter(isTableStatement),
  ];
  for (const { table: name, line } of uses) {
    // This looks behind caches, because a store that holds only caches just misses.
    const table = findTable(design, name);
    if (table?.store !== store.name || isManualCache(design, table.name)) continue;
    return {
      headline,
      causeKind: 'single-server',
      counterexample: [
        loss,
        { text: `No other server has its rows of \`${table.name}\`.`, line: table.line },
        { text: `\`${flow.text}\` needs them.`, line },
      ],
    };
  }
  const draw = flattenStatements(flow.statements).find(
    (one) => findSequenceStore(design, one)?.name === store.name,
  );
  return (
    draw && {
      headline,
      causeKind: 'single-server',
      counterexample: [loss, { text: 'No other server has its sequence.', line: draw.line }],
    }
  );
}

function findOnlyInstance(service: Component, flow: Flow): TestFailure | undefined {
  if (flow.service !== service.name || service.size.instances !== 1) return undefined;
  return {
    headline: `When the only instance of \`${service.name}\` fails, \`${flow.text}\` stops working.`,
    causeKind: 'single-server',
    counterexample: [
      describeLoss(service, `\`${service.name}\` has no second instance to take over.`),
      { text: `Nothing else runs \`${flow.text}\`.`, line: flow.line },
    ],
  };
}

/** Says why a flow stops for good when one server of a component fails, if it does. */
export const findStoppage = (design: FlowDesign, component: Component, flow: Flow): TestFailure | undefined =>
  findOnlyCopy(design, component, flow) ?? findOnlyInstance(component, flow);

/**
 * Returns what is left to serve requests after one server fails, which is the same component if nothing changes. The
 * other instances take over the work of a lost one. When the last read replica is lost, the primary does.
 */
export function removeServer(component: Component): Component {
  const sizeName = component.type === 'service' ? 'instances' : 'replicas';
  const count = component.size[sizeName];
  return count ? { ...component, size: { ...component.size, [sizeName]: count - 1 } } : component;
}

function findOverloadedSurvivors(
  design: FlowDesign,
  component: Component,
  findOverload: OverloadFinder,
): TestFailure | undefined {
  const smaller = removeServer(component);
  if (smaller === component) return undefined;
  const overload = findOverload({
    components: design.components.map((one) => (one === component ? smaller : one)),
  });
  return (
    overload && {
      headline: `When a server of \`${component.name}\` fails, the others cannot carry the peak load.`,
      causeKind: 'no-spare-server',
      counterexample: [
        describeLoss(
          component,
          `\`${component.name}\` needs every one of its servers at the peak, so it has none to spare.`,
        ),
        { text: overload.headline },
        ...removeMark(overload.counterexample).filter(({ line }) => line !== component.line),
      ],
    }
  );
}

/** Returns what goes wrong when one server of a component fails, if anything does. */
const loseServerOf = (
  design: FlowDesign,
  component: Component,
  findOverload: OverloadFinder,
): TestFailure | undefined =>
  design.flows.map((flow) => findStoppage(design, component, flow)).find(Boolean) ??
  findOverloadedSurvivors(design, component, findOverload);

function loseServer(design: FlowDesign, findOverload: OverloadFinder): TestFailure | undefined {
  for (const component of design.components) {
    const failure = loseServerOf(design, component, findOverload);
    if (failure) return failure;
  }
  return undefined;
}

/** Whether a returned value can turn out to be a refusal. */
type RefusalTest = (value: Expression) => boolean;

/** A flow has a fallback if it still replies `ok` after the call's `on timeout`, or else its `else` or an `if not found` that follows it. */
function hasFallback({ statements }: Flow, call: Statement, canRefuse?: RefusalTest): boolean {
  const following = listSurroundings(statements, call)
    .toReversed()
    .flatMap(({ after }) => after);
  const [next, ...later] = following;
  const test = next?.verb === 'if' && next.condition.kind === 'found' ? next.condition : undefined;
  const handler = call.onTimeout ?? call.exit;
  const fallback = handler
    ? [...handler, ...following]
    : test && [...((test.isNegated ? next?.exit : next?.otherwise) ?? []), ...later];
  const ending = fallback?.find((one) => endsFlow([one]));
  if (!ending) return fallback !== undefined;
  return flattenStatements([ending]).some(
    (one) => one.verb === 'return' && one.status === 'ok' && !(canRefuse && one.values.some(canRefuse)),
  );
}

/** Returns the call to a third party without which an operation cannot reply `ok`, if it has one. */
export const findBlockingCall = (
  { flow, steps }: FlowDemand,
  party: string,
  canRefuse?: RefusalTest,
): StepDemand | undefined =>
  steps.find(
    ({ call, statement, isAfterReply }) =>
      call?.party === party && !isAfterReply && !hasFallback(flow, statement, canRefuse),
  );

/** Background work only has to wait for the third party, because deadlines pause during an outage. */
function failThirdParty(
  { specification }: Program,
  lineage: Lineage,
  { flows }: Demand,
  { party, operations }: Extract<Fault, { kind: 'outage' }>,
): TestFailure | undefined {
  for (const demand of flows) {
    const { flow } = demand;
    if (flow.trigger.kind !== 'operation' || !operations.includes(flow.trigger.operation)) continue;
    const refusals = specification.operations[flow.trigger.operation]?.refusals ?? [];
    const step = findBlockingCall(demand, party, (value) =>
      lineage
        .listContents(flow, value)
        .some((origin) => refusals.some((one) => origin.toLowerCase() === `'${one}'`)),
    );
    if (!step) continue;
    const { text, line } = step.statement;
    return {
      headline: `While \`${party}\` is down, \`${flow.trigger.operation}\` fails.`,
      causeKind: 'blocking-call',
      counterexample: [
        { text: `\`${party}\` fails every call.` },
        {
          text: `\`${flow.text}\` cannot reply \`ok\` until \`${text}\` has succeeded.`,
          line,
          cause: 'The call comes before the reply, and has no fallback that replies `ok`.',
        },
      ],
    };
  }
  return undefined;
}

/** Rates that add up to exactly a limit must not exceed it by a rounding error. */
const ROUNDING_MARGIN = 1 + 1e-9;

/**
 * After an outage, a flow that states a rate works off its backlog at that rate, unless something else holds it back.
 * One that states none is assumed to take only what the third party has to spare.
 */
function findCatchUpOverload(
  design: FlowDesign,
  demand: Demand,
  party: string,
  catalog: Catalog,
): TestFailure | undefined {
  if (!design.flows.some(({ maxRunsPerSecond }) => maxRunsPerSecond)) return undefined;
  const limit = listThirdPartyResources(demand).find(({ owner }) => owner === party);
  if (!limit) return undefined;
  const parts = limit.parts.map((part) => {
    const flow = part.flow?.flow;
    if (!flow?.maxRunsPerSecond || part.amount === 0) return part;
    const own = { ...demand, flows: demand.flows.filter((one) => one.flow === flow) };
    const utilizations = listResources(design, own, catalog)
      .filter(({ name, isStorage }) => !isStorage && name !== limit.name)
      .map(getUtilization);
    const description = `${part.description} at the peak, and more while \`at most ${flow.maxRunsPerSecond}/s\` lets it catch up`;
    return { ...part, amount: part.amount / Math.max(...utilizations), description };
  });
  if (getUtilization({ ...limit, parts }) <= ROUNDING_MARGIN) return undefined;
  const { headline, counterexample } = describeOverload({ ...limit, parts });
  const fastest = maxBy(
    parts.filter((part) => part.flow?.flow.maxRunsPerSecond),
    ({ amount }) => amount,
  )?.flow?.flow;
  return {
    headline: `When \`${party}\` comes back, the backlog is sent to it faster than it allows.`,
    ...markCause(
      [{ text: headline }, ...removeMark(counterexample)],
      fastest && {
        kind: 'stated-limit',
        line: fastest.line,
        reason: `With any other calls, that is more than \`${party}\` allows.`,
        facts: [
          {
            text: `${quoteSource(fastest)} may catch up at ${fastest.maxRunsPerSecond} runs per second.`,
            line: fastest.line,
          },
        ],
      },
    ),
  };
}

/**
 * Returns the caches as they are this many seconds after they started empty. A cache whose entries last for T seconds
 * holds as many entries as it has misses in T seconds. So if the source can carry the misses of such a cache, it can
 * also fill an empty one that far within T, and otherwise it can't.
 *
 * @param stores The components whose caches were emptied. The default is all of them.
 */
export function warmUpCaches(
  { caches, tables }: FlowDesign,
  seconds: number,
  stores?: readonly string[],
): Pick<FlowDesign, 'caches' | 'tables'> {
  const isEmptied = ({ store }: { store: string }) => stores?.includes(store) ?? true;
  return {
    caches: caches.map((one) =>
      isEmptied(one) ? { ...one, ttlSeconds: Math.min(one.ttlSeconds, seconds) } : one,
    ),
    tables: tables.map((one) => (isEmptied(one) ? { ...one, ageSeconds: seconds } : one)),
  };
}

function emptyCaches(
  design: FlowDesign,
  seconds: number,
  findOverload: OverloadFinder,
): TestFailure | undefined {
  const slowest = maxBy(listAllCaches(design), ({ ttlSeconds }) => ttlSeconds);
  const overload = findOverload(warmUpCaches(design, seconds));
  const duration = formatSecondsAsDuration(seconds);
  return (
    overload && {
      headline: `After the caches start empty, their misses overload the design for more than ${duration}.`,
      causeKind: 'cold-cache',
      counterexample: [
        {
          text: 'The caches start empty, and fill only as fast as their misses are served.',
          line: slowest?.line,
          cause: 'What is behind the caches is large enough only while they are warm.',
        },
        { text: `Suppose that they have everything that was read in ${duration}. ${overload.headline}` },
        ...removeMark(overload.counterexample),
      ],
    }
  );
}

function createOverloadFinder(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
  catalog: Catalog,
): OverloadFinder {
  return (change) => {
    const design = { ...program.design, ...change };
    const resources = listResources(
      design,
      estimateDemand({ ...program, design }, lineage, visits, catalog),
      catalog,
    );
    const fullest = maxBy(resources, getUtilization);
    return fullest && getUtilization(fullest) > 1 ? describeOverload(fullest) : undefined;
  };
}

/** @param visits The samples with which the design has passed the Capacity test. */
export function testFaults(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
  catalog: Catalog,
): TestFailure | undefined {
  const findOverload = createOverloadFinder(program, lineage, visits, catalog);
  function inject(fault: Fault): TestFailure | undefined {
    switch (fault.kind) {
      case 'lose a server':
        return loseServer(program.design, findOverload);
      case 'outage': {
        const demand = estimateDemand(program, lineage, visits, catalog);
        return (
          failThirdParty(program, lineage, demand, fault) ??
          findCatchUpOverload(program.design, demand, fault.party, catalog)
        );
      }
      case 'cold cache':
        return emptyCaches(program.design, fault.seconds ?? DEFAULT_WARM_UP_SECONDS, findOverload);
    }
  }
  for (const fault of program.specification.faults) {
    const failure = inject(fault);
    if (failure)
      return { ...failure, requirement: describeFault(fault), mistake: FAULT_MISTAKES[fault.kind] };
  }
  return undefined;
}
