/** Checks that the records that a problem must keep are somewhere durable, so that dropping them can't shrink the bill. */

import { DAY_MS } from '@quorum/util';
import { findContract } from '../contracts.ts';
import type { Lineage } from '../lineage.ts';
import { listStatements } from '../notation/names.ts';
import {
  type FlowDesign,
  flattenStatements,
  listOperands,
  listTerms,
  type Statement,
  type Table,
} from '../notation/syntax.ts';
import { describeRetention } from '../problem/brief.ts';
import type { Specification } from '../problem/specification.ts';
import type { TestFailure } from '../verdict.ts';
import type { VisitSample } from './sample.ts';

/**
 * Whether a flow deletes a table's rows by their age alone, before they are this old. The sampled visits can't show
 * that if it happens after they end.
 */
function isSweptWithin(design: FlowDesign, table: string, seconds: number): boolean {
  return design.flows.some(({ forEachRow, statements }) =>
    flattenStatements(statements).some((one) => {
      if (one.verb !== 'delete' || one.table !== table) return false;
      const where = forEachRow?.table === table && statements.length === 1 ? forEachRow.where : one.where;
      return (
        where?.kind === 'comparison' &&
        listTerms(listOperands(where)).some(
          (term) => term.kind === 'literal' && term.isDuration && Number(term.value) < seconds,
        )
      );
    }),
  );
}

export function findLostRecord(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
  visits: readonly VisitSample[],
): TestFailure | undefined {
  for (const [field, days] of Object.entries(specification.retentionDays ?? {})) {
    const seconds = (days * DAY_MS) / 1000;
    const findLoss = ({ name, newest }: Table) => {
      const isShortLived = (one: Statement) =>
        one.verb === 'insert' && one.table === name && (one.ttlSeconds ?? Infinity) < seconds;
      const contract = findContract(design, name);
      if (contract?.memory) return `is in ${contract.title}, which is not durable`;
      if (listStatements(design).some(isShortLived)) return 'has a shorter TTL';
      // A sweeper of abandoned holds deletes too, but it leaves the rows of completed visits.
      const isDeleted = listStatements(design).some((one) => one.verb === 'delete' && one.table === name);
      if (isDeleted && !visits.some(({ filledTables }) => filledTables.has(name)))
        return 'has no rows left once all work has finished';
      if (isSweptWithin(design, name, seconds)) return 'has its rows deleted sooner';
      return newest && 'keeps only its newest rows';
    };
    const tables = lineage.listTablesWith(field);
    if (!tables.every(findLoss)) continue;
    const losses = tables.map((table) => ({
      text: `\`${table.name}\` has it, but ${findLoss(table)}.`,
      line: table.line,
    }));
    return {
      headline: `Nothing keeps \`:${field}\` for long enough.`,
      requirement: describeRetention(field, days),
      counterexample: losses.length > 0 ? losses : [{ text: 'No table stores it.' }],
    };
  }
  return undefined;
}
