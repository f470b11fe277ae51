/** The Capacity test: do the CPU time, the bytes, the hottest keys and the deadlines fit, and is the bill within budget? */

import { capitalize, formatCountWithNoun } from '@quorum/util';
import { maxBy, orderBy, sumBy } from 'es-toolkit';
import { findContract } from '../catalog/contracts.ts';
import { type Catalog, describeComponent, VCPUS } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import { isManualCache } from '../notation/manual-caches.ts';
import { getComponent, getTable } from '../notation/names.ts';
import { flattenStatements } from '../notation/queries.ts';
import type { Statement } from '../notation/syntax.ts';
import { describeDeadline } from '../problem/brief.ts';
import { formatAmount, formatElapsed } from '../units/rounding.ts';
import type { ComponentUsage, TestFailure, Verdict } from '../verdict/index.ts';
import { estimateComponentCost, measureComponent } from './bill.ts';
import { findOverloadCause, traceToSlowestStep } from './causes.ts';
import type { Demand, FlowDemand } from './demand.ts';
import { type Cause, markCause, quoteSource } from './explanation.ts';
import { describeOverBudget } from './over-budget.ts';
import { countInstances, getUtilization, listResources, type Resource, rankResources } from './resources.ts';

/** An explanation lists this many of the largest parts. */
const MAX_PARTS = 3;

export interface CapacityResult extends Pick<Verdict, 'monthlyCost' | 'components'> {
  readonly failure?: TestFailure;
}

export function describeOverload(resource: Resource): TestFailure {
  const { name, unit, capacity, parts, isStorage } = resource;
  const needed = sumBy(parts, ({ amount }) => amount);
  const formatWithUnit = (amount: number) => `${formatAmount(amount)} ${unit}`.replace(/^1 cores/, '1 core');
  const largest = orderBy(parts, ['amount'], ['desc']).filter(
    ({ amount }, index) => index === 0 || (index < MAX_PARTS && amount > needed / 20),
  );
  return {
    headline:
      formatAmount(needed) === formatAmount(capacity)
        ? `${capitalize(name)} is at its limit, with nothing to spare.`
        : `${capitalize(name)} needs ${formatWithUnit(needed)}, and the limit is ${formatAmount(capacity)}.`,
    requirement: isStorage
      ? 'The design holds all the data that must be kept.'
      : 'The design carries the peak load.',
    mistake: isStorage ? 'sizing' : 'overload',
    ...markCause(
      largest.map(({ amount, description, line }) => ({
        text: `${description}. That is ${formatWithUnit(amount)}.`,
        line,
      })),
      largest[0] && findOverloadCause(resource, largest[0]),
    ),
  };
}

/** The work of one visit can't finish sooner than its calls take, or than the store could do it with nothing else to do. */
export function findMissedDeadline(
  { design }: Program,
  demand: Demand,
  catalog: Catalog,
  flows = demand.flows,
): TestFailure | undefined {
  for (const flow of flows) {
    const { name, perSecond, deadlineSeconds } = flow.traffic;
    if (!deadlineSeconds) continue;
    const { line } = flow.flow;
    const fanOut: Cause = {
      kind: 'fan-out',
      line,
      reason: `A single trigger gives ${quoteSource(flow.flow)} more work than fits before the deadline.`,
    };
    const reject = (seconds: number, text: string, cause = fanOut): TestFailure => ({
      headline: `For one of the ${name}, \`${flow.flow.text}\` takes at least ${formatElapsed(seconds * 1000)}.`,
      requirement: describeDeadline(name, deadlineSeconds),
      ...markCause([{ text, line }], cause),
    });
    const callSeconds = sumBy(flow.steps, ({ call }) => call?.medianMs ?? 0) / 1000;
    if (callSeconds > deadlineSeconds)
      return reject(
        callSeconds,
        'One run makes these calls one after another.',
        traceToSlowestStep(
          {
            kind: 'slow-step',
            line,
            reason: 'The calls alone take longer than the deadline, however many servers there are.',
          },
          flow,
        ),
      );
    const rows = flow.runsPerSecond / flow.triggersPerSecond;
    if (flow.flow.forEachRow && rows > 1) {
      // One instance works through the rows of one trigger, unless the table's pieces let several share them.
      const { pieces = 1 } = getTable(design, flow.flow.forEachRow.table);
      const service = getComponent(design, flow.flow.service);
      const instances = Math.min(pieces, countInstances(demand, service, catalog));
      const rowsPerSecond = (instances * VCPUS.service * 1000) / catalog.serviceBatchedRunCpuMs;
      if (rows / rowsPerSecond > deadlineSeconds)
        return reject(
          rows / rowsPerSecond,
          `It has ${formatAmount(rows)} rows to go through on ${formatCountWithNoun(instances, 'instance')}, at ${formatAmount(rowsPerSecond)} rows per second.`,
        );
    }
    // Utilization is seconds of work per second, so dividing by the rate of visits gives the seconds for one visit.
    const resource = maxBy(
      listResources(design, { ...demand, flows: [flow] }, catalog).filter(({ isStorage }) => !isStorage),
      getUtilization,
    );
    const seconds = resource ? getUtilization(resource) / perSecond : 0;
    if (seconds > deadlineSeconds)
      return reject(
        seconds,
        `It runs ${formatAmount(flow.runsPerSecond / perSecond)} times, which is that much work for ${resource?.name} even if nothing else uses it.`,
        traceToSlowestStep(fanOut, flow),
      );
  }
  return undefined;
}

/**
 * Finds a flow that seems to fill a cache, but not one that holds only copies of what was loaded. The judge can't tell
 * such a table from a lock or a hold, so it always misses in a sample, and the load may be overstated.
 */
export function findUnrecognizedCache({ design }: Program): FlowDemand['flow'] | undefined {
  return design.flows.find(({ trigger, statements }) => {
    const all = flattenStatements(statements);
    const reads = all.filter((one) => one.verb === 'select').map(({ table }) => getTable(design, table).name);
    const isFill = (one: Statement) =>
      one.verb === 'insert' &&
      findContract(design, one.table)?.memory !== undefined &&
      one.table === reads[0] &&
      !isManualCache(design, one.table);
    return trigger.kind === 'operation' && reads.some((table) => table !== reads[0]) && all.some(isFill);
  });
}

export function testCapacity(
  program: Program,
  demand: Demand,
  catalog: Catalog,
  monthlyBudget = program.specification.monthlyBudget,
): CapacityResult {
  const { design, specification } = program;
  const resources = listResources(design, demand, catalog);
  const bills = design.components.map((component) =>
    estimateComponentCost(design, demand, component, catalog, specification.peakToAverage),
  );
  const components = design.components.map((component, index): ComponentUsage => {
    const size =
      component.type === 'service'
        ? { instances: countInstances(demand, component, catalog) }
        : component.size;
    return {
      name: component.name,
      description: describeComponent({ ...component, size }),
      monthlyCost: Math.round(bills[index]?.dollars ?? 0),
      ...measureComponent(design, demand, resources, component, catalog),
    };
  });
  const monthlyCost = sumBy(components, (component) => component.monthlyCost);

  const [fullest] = rankResources(resources);
  const failure =
    fullest && getUtilization(fullest) > 1
      ? describeOverload(fullest)
      : (findMissedDeadline(program, demand, catalog) ??
        (monthlyCost > monthlyBudget ? describeOverBudget(program, demand, components, catalog) : undefined));

  const cacheFlow = failure && findUnrecognizedCache(program);
  if (!cacheFlow) return { monthlyCost, components, failure };
  const text = `\`${cacheFlow.text}\` seems to fill a cache by hand, and without any hits the design would fail: ${failure.headline}`;
  const headline =
    'The judge can derive a hit rate only for a declared `cache`, or for a table that every reader fills after a miss, with nothing but the key and what it loaded for that key.';
  return {
    monthlyCost,
    components,
    failure: { isUndecided: true, headline, counterexample: [{ text, line: cacheFlow.line }] },
  };
}
