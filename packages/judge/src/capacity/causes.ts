/** Finds the line that is responsible for an overload or a bill, and says why. Nothing here affects a verdict. */
import { formatFractionAsPercent, formatSecondsAsDuration } from '@quorum/util';
import { maxBy, sumBy } from 'es-toolkit';
import { describeComponent } from '../catalog/index.ts';
import { getPartitionKey } from '../notation/queries.ts';
import type { Component } from '../notation/syntax.ts';
import { formatAmount, formatElapsed } from '../units/rounding.ts';
import type { CounterexampleStep } from '../verdict/index.ts';
import type { FlowDemand } from './demand.ts';
import { type Cause, quoteSource } from './explanation.ts';
import type { Part, Resource } from './resources.ts';
import { MANY_ROWS } from './stores.ts';
import { describeKeys, describeWideRead, formatKey } from './wide-reads.ts';

const describeSize = (component: Component): CounterexampleStep => ({
  text: `\`${component.name}\` is \`${describeComponent(component)}\`.`,
  line: component.line,
});

type Work = Pick<Part, 'flow' | 'step' | 'access'>;

function findCacheMisses({ step, access }: Work): Cause | undefined {
  const { cache, hitRate } = step?.accesses[0] ?? {};
  if (!step || !access || access.cache || !cache || hitRate === undefined) return undefined;
  return {
    kind: 'cache-misses',
    line: cache.line,
    reason: `The reads that miss \`${cache.name}\` all go to \`${access.store.name}\`.`,
    facts: [
      {
        text:
          cache.ttlSeconds === 0
            ? `\`${cache.name}\` never hits, because the read finds no row or the same visit deletes its entry.`
            : `\`${cache.name}\` holds at most ${formatSecondsAsDuration(cache.ttlSeconds)} of reads, and its hit rate is ${formatFractionAsPercent(hitRate)}.`,
        line: cache.line,
      },
    ],
  };
}

function findFanOut({ flow, step, access }: Work): Cause | undefined {
  if (!flow || !step) return undefined;
  const { statement } = step;
  const common = { kind: 'fan-out', line: statement.line } as const;
  const times = step.perSecond / flow.triggersPerSecond;
  if (times >= MANY_ROWS)
    return {
      ...common,
      reason: `${quoteSource(statement)} runs ${formatAmount(times)} times whenever ${quoteSource(flow.flow)} starts.`,
    };
  return access && access.keys >= MANY_ROWS
    ? { ...common, reason: `${quoteSource(statement)} goes to ${formatAmount(access.keys)} keys each time.` }
    : undefined;
}

/** Says what multiplies a statement's work, if anything does. */
export const findExcessWork = (work: Work): Cause | undefined =>
  describeWideRead(work.access) ?? findFanOut(work) ?? findCacheMisses(work);

/** Adds the statement in which a flow's runs spend most of their time. If it is slow because of its rows, it takes the blame. */
export function traceToSlowestStep(cause: Cause, flow: FlowDemand | undefined): Cause {
  const steps = (flow?.steps ?? []).map((step) => ({ ...step, ms: step.perSecond * step.latencyMs }));
  const slowest = maxBy(steps, ({ ms }) => ms);
  if (!slowest || slowest.ms <= sumBy(steps, ({ ms }) => ms) / 2) return cause;
  const { statement, latencyMs, accesses } = slowest;
  const text = `Most of the time goes to ${quoteSource(statement)}, which takes ${formatElapsed(latencyMs)}.`;
  const blamed = describeWideRead(accesses.find(({ wideRead }) => wideRead)) ?? cause;
  return { ...blamed, facts: [{ text, line: statement.line }, ...(blamed.facts ?? [])] };
}

function listPartitionFacts({ access, step }: Part): CounterexampleStep[] {
  const { name, key, line } = step?.send?.queue ?? {};
  if (key) return [{ text: `\`${name}\` is keyed by ${formatKey(key)}.`, line }];
  if (access?.cache)
    return [
      {
        text: `\`${access.table}\` keeps each entry in one place in \`${access.store.name}\`.`,
        line: access.cache.line,
      },
    ];
  return access?.source ? [describeKeys(access.source)] : [];
}

/** @param part The largest part of the resource. */
export function findOverloadCause(resource: Resource, part: Part): Cause {
  const { line, flow, step, access } = part;
  const { component, owner } = resource;
  const kind = part.isHotKey ? 'hot-key' : resource.causeKind;
  const source = step?.statement ?? flow?.flow;
  const subject = source ? quoteSource(source) : 'This table';
  const sizes = component ? [describeSize(component)] : [];
  const blame = (reason: string, facts?: Cause['facts']): Cause => ({ kind, line, reason, facts });
  switch (kind) {
    case 'hot-key':
      return (
        describeWideRead(access) ??
        blame(
          `This key is hot: ${subject} keeps going to the same key, and all the work for a key lands in one place.`,
          listPartitionFacts(part),
        )
      );
    case 'optimistic-contention':
      return blame(
        `${subject} succeeds only if nobody has written since its read, so one key allows one write per round trip, and the others start over.`,
      );
    case 'serial-work':
      return traceToSlowestStep(
        blame(`The runs of ${subject} have to take turns, so more instances would not help.`, sizes),
        flow,
      );
    case 'stated-limit': {
      const cause = blame(`The limit that ${subject} sets for itself is too low for the work that arrives.`);
      return resource.servers ? traceToSlowestStep(cause, flow) : cause;
    }
    case 'call-limit':
      return blame(`${subject} takes the largest share of the calls that \`${owner}\` allows.`);
    case 'uncached-reads':
    case 'origin-bandwidth':
      return (
        findCacheMisses(part) ??
        blame(
          `${subject} puts the most load on ${resource.name}, and no cache in front of it takes that load.`,
        )
      );
    case 'large-item':
      return blame(`${subject} handles more data in one piece than \`${owner}\` accepts.`);
    case 'large-partition': {
      const key = access?.source ? formatKey(getPartitionKey(access.source)) : 'key';
      return blame(
        `${subject} puts every row with the same ${key} in one partition.`,
        listPartitionFacts(part),
      );
    }
    case 'stored-data':
      return blame(
        `${subject} takes the largest share of ${resource.name}, which can’t hold it all.`,
        owner ? sizes : [],
      );
    case 'undersized': {
      const excess = findExcessWork(part);
      if (excess) return { ...excess, facts: [...(excess.facts ?? []), ...sizes] };
      const reason = `\`${owner}\` is too small for its work, the largest part of which is ${subject}.`;
      const isStore = access !== undefined && access.store === component;
      const cause: Cause = {
        ...blame(reason, sizes),
        kind: isStore ? 'overloaded-store' : kind,
        line: component?.line ?? line,
      };
      return step || resource.unit === 'cores' ? cause : traceToSlowestStep(cause, flow);
    }
  }
}
