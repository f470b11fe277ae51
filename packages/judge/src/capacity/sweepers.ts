/**
 * Checks that a timer which takes only so many rows in each period keeps up with the rows that arrive. One visit leaves
 * it a single row, so no scenario can show a backlog.
 */

import { formatCountWithNoun, formatSecondsAsDuration } from '@quorum/util';
import { isEqual, sumBy } from 'es-toolkit';
import type { Program } from '../interpreter/program.ts';
import { listEqualities } from '../notation/access.ts';
import type { Lineage } from '../notation/lineage.ts';
import { getTable } from '../notation/names.ts';
import { flattenStatements, isTableStatement, listReferences, toRowQuery } from '../notation/queries.ts';
import type { Flow, FlowDesign, Statement, StatementOf } from '../notation/syntax.ts';
import { formatAmount } from '../units/rounding.ts';
import type { TestFailure } from '../verdict/index.ts';
import { getDistinctRate, getPopularity } from './popularity.ts';
import type { FlowSample, VisitSample } from './sample.ts';

type Query = StatementOf<'select' | 'update'>;

/** A row that waits in a backlog is handled once, however often it changes. This is the longest wait that gets credit for that. */
const MAX_WAIT_SECONDS = 3600;

const countFinds = (samples: readonly FlowSample[], query: Query): number =>
  sumBy(samples, ({ flow, triggers, statements }) =>
    isEqual(toRowQuery(flow), query) ? triggers : (statements.get(query)?.found ?? 0),
  );

/** Returns the rows per second that all the timers with this query's condition can take together. */
function getSweepRate(flows: readonly Flow[], query: Query): number {
  return sumBy(flows, (flow) => {
    const { trigger, statements } = flow;
    if (trigger.kind !== 'timer') return 0;
    const isAlike = (one: Statement | undefined) =>
      one && isTableStatement(one) && one.table === query.table && isEqual(one.where, query.where);
    const alike = [toRowQuery(flow), ...flattenStatements(statements)].filter(isAlike);
    return sumBy(alike, (one) => (one && 'limit' in one && one.limit) || Infinity) / trigger.periodSeconds;
  });
}

/**
 * Lists the columns that identify what a query takes. A `select` takes something only if its flow then updates or
 * deletes rows by what it read, and so has none if it only checks for work, or copies a top ten.
 */
function listTakenColumns(
  design: FlowDesign,
  statements: readonly Statement[],
  query: Query,
): readonly string[] {
  if (query.verb === 'update') return getTable(design, query.table).key;
  const lookups = statements.flatMap((one) =>
    (one.verb === 'update' || one.verb === 'delete') && one.table === query.table
      ? listEqualities(one.where).flatMap(({ values }) => listReferences('name', values))
      : [],
  );
  return query.outputs.flatMap(({ name, column }) => (column && lookups.includes(name) ? column : []));
}

/** Returns how many values of these columns one kind of traffic leaves for a query per second, at the peak. */
function getArrivalRate(
  { specification, design }: Program,
  lineage: Lineage,
  { traffic, flows, endlessTicks }: VisitSample,
  query: Query,
  columns: readonly string[],
): number {
  // A query that still finds rows when all is quiet is not working through them.
  if (countFinds(endlessTicks.flat(), query) > 0) return 0;
  const { name } = getTable(design, query.table);
  const origins = columns.flatMap((column) => lineage.listColumnOrigins(name, column));
  return getDistinctRate(
    getPopularity(specification, traffic, origins),
    traffic.perSecond * countFinds(flows, query),
    traffic.deadlineSeconds ?? MAX_WAIT_SECONDS,
  );
}

export function findSweeperBacklog(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
): TestFailure | undefined {
  const { specification, design } = program;
  for (const flow of design.flows) {
    const { trigger, statements, text } = flow;
    if (trigger.kind !== 'timer') continue;
    const rowQuery = toRowQuery(flow);
    const all = flattenStatements(statements);
    // Nobody waits for a purge, so it can catch up after the peak.
    const isPurge = all.every(({ verb }) => !['insert', 'update', 'send', 'call'].includes(verb));
    for (const query of rowQuery ? [rowQuery] : all) {
      if ((query.verb !== 'select' && query.verb !== 'update') || !query.limit) continue;
      const columns = rowQuery ? getTable(design, query.table).key : listTakenColumns(design, all, query);
      if (columns.length === 0) continue;
      const sources = visits
        .map((visit) => ({
          name: visit.traffic.name,
          perSecond:
            getArrivalRate(program, lineage, visit, query, columns) /
            (isPurge ? specification.peakToAverage : 1),
        }))
        .filter(({ perSecond }) => perSecond > 0);
      const arrivalRate = sumBy(sources, ({ perSecond }) => perSecond);
      const sweepRate = getSweepRate(design.flows, query);
      if (arrivalRate <= sweepRate) continue;
      return {
        headline: `\`${text}\` falls further and further behind. It has ${formatAmount(arrivalRate)} rows per second to handle, and the limit is ${formatAmount(sweepRate)}.`,
        requirement: 'The design carries the peak load.',
        mistake: 'overload',
        causeKind: 'stated-limit',
        counterexample: [
          ...sources.map(({ name, perSecond }) => ({
            text: `The ${name} leave it ${formatAmount(perSecond)} rows of \`${query.table}\` per second${isPurge ? ' on average' : ''}.`,
          })),
          {
            text: `It takes at most ${formatCountWithNoun(query.limit, 'row')} every ${formatSecondsAsDuration(trigger.periodSeconds)}.`,
            line: query.line,
            cause: `With \`limit ${query.limit}\`, each tick takes fewer rows than have arrived since the last one.`,
          },
        ],
      };
    }
  }
  return undefined;
}
