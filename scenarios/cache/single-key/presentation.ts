import type { ScenarioDisplayConfig, SimulationRun } from '@quorum/sim';
import { getViolationHeadline, listStoppedNodes } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import type { SingleKeyParams } from '../params.ts';
import type { SingleKeyMetrics } from './checks.ts';
import { findEvents, hasWriter, OLD_PRICE, RETRY_MS, usesLeases } from './messages.ts';

type Run = SimulationRun<SingleKeyParams, SingleKeyMetrics>;

/** The run leaves time to recover from a crash, so the diagram ends shortly after the last activity. */
const getWindowEndUs = ({ events, durationUs }: Run) =>
  Math.min(
    durationUs,
    Math.round(
      1.06 * (events.findLast(({ kind }) => kind === 'deliver' || kind === 'fault')?.at ?? durationUs),
    ),
  );

function formatStampedeHeadline(run: Run): string {
  const { db_queries: queryCount, expired_answers: expiredAnswers } = run.metrics;
  const queries = formatCountWithNoun(queryCount, 'database query', 'database queries');
  const reads = formatCountWithNoun(run.params.requests, 'read');
  if (run.verdicts.some(({ kind, holds }) => kind === 'eventually' && !holds)) return 'Reads go unanswered';
  if (queryCount === 0 && listStoppedNodes(run).includes('db'))
    return 'The database is down, so the key is never reloaded';
  if (findEvents(run, 'expire-lease').length > 0) return `A lease expires unused: ${queries} for ${reads}`;
  if (expiredAnswers > 0) return `${queries}, while ${expiredAnswers} of ${reads} get the expired value`;
  const result = `${queries} for ${reads}`;
  if (usesLeases(run.params)) return `With a lease: ${result}`;
  if (run.params.protection === 'coalescing') return `With coalescing: ${result}`;
  return run.verdicts.every(({ holds }) => holds) ? result : `A stampede: ${result}`;
}

function formatInvalidationHeadline(run: Run): string {
  const staleReads = run.metrics.stale_reads ?? 0;
  const [deletion] = findEvents(run, 'delete');
  const isOld = ({ price }: { price: number }) => price === OLD_PRICE;
  if (staleReads === 0)
    return findEvents(run, 'reject').some(isOld)
      ? 'The cache rejects the old value because its lease is invalid'
      : 'No read after the commit returns the old value';
  const result = formatCountWithNoun(staleReads, 'stale read');
  if (!deletion) return `The invalidation is lost: ${result}`;
  return findEvents(run, 'fill').some((fill) => isOld(fill) && fill.at > deletion.at)
    ? `The old value is cached after the delete: ${result}`
    : `The delete arrives after ${result}`;
}

/** Finds the period in which the cache served the old value although the database had the new one. */
function findStaleSpan(run: Run) {
  const [commit] = findEvents(run, 'commit');
  const fill = findEvents(run, 'fill').findLast(({ price }) => price === OLD_PRICE);
  if (!commit || !fill || !run.metrics.stale_reads) return undefined;
  const from = Math.max(commit.at, fill.at);
  const end = findEvents(run, 'fill', 'delete', 'expire').find(({ at }) => at > from);
  const label = end ? `stale for ${formatUsAsMs(end.at - from)}` : 'stale until the TTL expires';
  return { from, to: Math.min(end?.at ?? run.durationUs, getWindowEndUs(run)), label };
}

function findRejectionSpan(run: Run) {
  const [deletion] = findEvents(run, 'delete');
  const rejection = deletion && findEvents(run, 'reject').find(({ at }) => at > deletion.at);
  return rejection && { from: deletion.at, to: rejection.at, label: 'lease revoked, then fill rejected' };
}

function findRefillSpan(run: Run) {
  const [query] = findEvents(run, 'query');
  const [fill] = findEvents(run, 'fill');
  return (
    query && fill && { from: query.at, to: fill.at, label: `${formatUsAsMs(fill.at - query.at)} to refill` }
  );
}

export const singleKeyPresentation: ScenarioDisplayConfig<SingleKeyParams, SingleKeyMetrics> = {
  lanes: ['app', 'cache', 'database', 'writer'],
  states: {
    idle: { tone: 'quiet' },
    empty: { tone: 'quiet' },
    expired: { tone: 'quiet' },
    waiting: { tone: 'faded' },
    stalled: { tone: 'warning' },
    leased: { tone: 'accent' },
    holds: { tone: 'strong', legend: 'has a value', verb: 'holds' },
    updated: { tone: 'good', verb: 'holds' },
    querying: { tone: 'faded' },
    'repeating a query': { tone: 'bad', legend: 'duplicate queries' },
  },
  messages: {
    Get: { style: 'quiet', legend: 'get or reply', noun: 'get' },
    Hit: { style: 'quiet', legend: 'get or reply', noun: 'hit' },
    Miss: { style: 'quiet', legend: 'get or reply', noun: 'miss' },
    Wait: { style: 'quiet', legend: 'get or reply', noun: 'request to retry' },
    Updated: { style: 'quiet', legend: 'get or reply', noun: 'acknowledgment' },
    Deleted: { style: 'quiet', legend: 'get or reply', noun: 'acknowledgment' },
    Query: { style: 'request', legend: 'query or result', noun: 'query' },
    Row: { style: 'request', legend: 'query or result', noun: 'result' },
    Set: { style: 'data', legend: 'cache fill' },
    Update: { style: 'decide', legend: 'write or delete', noun: 'write' },
    Delete: { style: 'decide', legend: 'write or delete', noun: 'delete' },
  },
  charts: [
    {
      title: 'database load',
      unit: 'queries',
      series: [{ name: 'queries', legend: 'running', tone: 'strong', chartType: 'step' }],
      limit: { legend: 'needed', value: 1 },
    },
  ],
  // The lanes can't show how many queries pile up in a stampede.
  headlineChart: ({ events }) =>
    events.some((e) => e.kind === 'sample' && e.value > 2) ? 'database load' : undefined,
  headline: (run) =>
    getViolationHeadline(run, {
      'no duplicate queries': 'The lease fails to prevent duplicate queries',
      'reads see completed writes': 'The lease fails to keep the old value out of the cache',
      'every read is answered': 'Readers wait forever for the cache to be filled',
    }) ?? (hasWriter(run.params) ? formatInvalidationHeadline(run) : formatStampedeHeadline(run)),
  span: (run) =>
    hasWriter(run.params) ? (findStaleSpan(run) ?? findRejectionSpan(run)) : findRefillSpan(run),
  window: (run) => ({ from: 0, to: getWindowEndUs(run) }),
  footer: (params) =>
    `Cache-aside with one key. A query takes ${params.queryTime} ms under any load, but a real database would slow down.${usesLeases(params) ? ` A lease lasts ${params.leaseTime} ms, and waiting readers retry after ${RETRY_MS} ms.` : ''}`,
};
