/** Explains a bill that exceeds the budget, by tracing its largest charges to the lines that cause them. */
import { formatDollars } from '@quorum/util';
import { maxBy, orderBy, sumBy } from 'es-toolkit';
import type { Catalog } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import type { FlowDesign } from '../notation/syntax.ts';
import { describeBudget } from '../problem/brief.ts';
import { formatAmount, formatRate, formatUtilization } from '../units/rounding.ts';
import type { ComponentUsage, TestFailure } from '../verdict/index.ts';
import { type Charge, getUnitsPerSecond, listCharges } from './bill.ts';
import { findExcessWork, traceToSlowestStep } from './causes.ts';
import type { Demand } from './demand.ts';
import { type Cause, markCause, quoteSource } from './explanation.ts';
import {
  describeGrowth,
  describeStatement,
  getUtilization,
  listAccesses,
  listServiceResources,
  listUses,
} from './resources.ts';
import { type Access, GB, getAccessCost } from './stores.ts';

const MAX_CHARGES = 3;

/** Servers that are less busy than this at the peak are blamed for their size, and not for their work. */
const LOW_UTILIZATION = 0.25;

function blameLargestTable({ tables }: FlowDesign, demand: Demand, store: string): Cause | undefined {
  const getGb = ({ name }: { name: string }) => (demand.tableBytes.get(name) ?? 0) / GB;
  const table = maxBy(
    tables.filter((one) => one.store === store),
    getGb,
  );
  return (
    table && {
      kind: 'stored-data',
      line: table.line,
      reason: `\`${store}\` charges for every GB that it keeps, and \`${table.name}\` is its largest table.`,
      facts: [
        {
          text: `\`${table.name}\` holds ${formatAmount(getGb(table))} GB of rows${describeGrowth(demand, table.name)}.`,
          line: table.line,
        },
      ],
    }
  );
}

function blameBusiestFlow(demand: Demand, { component }: Charge, catalog: Catalog): Cause | undefined {
  const resource = maxBy(listServiceResources(demand, component, 1, catalog), getUtilization);
  const part = maxBy(resource?.parts ?? [], ({ amount }) => amount);
  if (!part) return undefined;
  const { line, description, flow } = part;
  const reason = `This takes the largest share of the instances of \`${component.name}\`.`;
  const cause: Cause = { kind: 'costly-work', line, reason, facts: [{ text: `${description}.`, line }] };
  return resource?.unit === 'concurrent runs' ? traceToSlowestStep(cause, flow) : cause;
}

function blameBusiestStatement(
  demand: Demand,
  { component, price }: Charge,
  catalog: Catalog,
): Cause | undefined {
  const isByRequest = /\.(reads|writes|requests)$/.test(price);
  function weigh(access: Access): number {
    if (price === 'rds.iops') return access.perSecond * (access.diskReads ?? 0);
    if (!isByRequest) return access.perSecond * getAccessCost(access, catalog).cpuMs;
    return access.isWrite === price.endsWith('.writes') ? getUnitsPerSecond(access, catalog) : 0;
  }
  const messages = listUses(demand).filter(
    ({ step }) => step.send?.queue === component || step.transitions?.includes(component.name),
  );
  const use =
    maxBy(listAccesses(demand, component), ({ access }) => weigh(access)) ??
    maxBy(messages, ({ step }) => step.perSecond);
  if (!use) return undefined;
  const { statement, perSecond } = use.step;
  const { line } = statement;
  const reason = `${quoteSource(statement)} causes the largest share of the ${isByRequest ? 'requests that' : 'work that'} \`${component.name}\` charges for.`;
  const cause: Cause = findExcessWork(use) ?? { kind: 'costly-work', line, reason };
  const text = `${describeStatement(statement)}, for ${use.flow.traffic.name}: ${formatRate(perSecond)}.`;
  return { ...cause, facts: [{ text, line }, ...(cause.facts ?? [])] };
}

function describeCharge({
  component: { name, product },
  description,
  quantity,
  unit,
  dollars,
}: Charge): string {
  const price = product?.pricedAs ? `${product.written}, priced as ${description}` : description;
  return `\`${name}\` (${price}) costs $${formatAmount(dollars)} for ${formatAmount(quantity)} ${unit}.`;
}

export function describeOverBudget(
  { design, specification: { monthlyBudget, peakToAverage } }: Program,
  demand: Demand,
  usages: readonly ComponentUsage[],
  catalog: Catalog,
): TestFailure {
  function findCause(charge: Charge): Cause | undefined {
    const { name, type, line, size } = charge.component;
    if (type !== 'stream' && /storage|ebs/.test(charge.price)) return blameLargestTable(design, demand, name);
    const { utilization, description } = usages.find((one) => one.name === name) ?? {};
    const isSized = Object.keys(size).length > 0 && /vcpu|valkey|brokers|shards/.test(charge.price);
    if (isSized && (utilization ?? 0) < LOW_UTILIZATION) {
      const reason = `All of \`${name}\` (${description}) is paid for, but its utilization at the peak is ${formatUtilization(utilization ?? 0)}.`;
      return { kind: 'oversized', line, reason };
    }
    return (type === 'service' ? blameBusiestFlow : blameBusiestStatement)(demand, charge, catalog);
  }
  const total = sumBy(usages, ({ monthlyCost }) => monthlyCost);
  const charges = orderBy(listCharges(design, demand, catalog, peakToAverage), ['dollars'], ['desc'])
    .filter(({ dollars }, index) => index === 0 || (index < MAX_CHARGES && dollars > total / 20))
    .map((charge) => ({ ...charge, cause: findCause(charge) }));
  // The largest charge may be one that every design has, so plain waste that explains the excess comes first.
  const waste = charges.find(
    ({ cause, dollars }) =>
      (cause?.kind === 'scan' || cause?.kind === 'oversized') && dollars >= total - monthlyBudget,
  );
  // A bill that is barely too high must not be rounded down to the budget.
  const cost = total > 1.05 * monthlyBudget ? `about $${formatAmount(total)}` : formatDollars(total);
  return {
    headline: `The design costs ${cost} per month.`,
    requirement: describeBudget(monthlyBudget),
    mistake: 'sizing',
    ...markCause(
      charges.map((charge) => ({ text: describeCharge(charge), line: charge.component.line })),
      (waste ?? charges[0])?.cause ?? charges.find(({ cause }) => cause)?.cause,
    ),
  };
}
