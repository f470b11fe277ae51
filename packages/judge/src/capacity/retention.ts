/** Checks that the records that a problem must keep are somewhere durable, so that dropping them can't shrink the bill. */

import { DAY_MS } from '@quorum/util';
import { findContract } from '../catalog/contracts.ts';
import { listAges } from '../interpreter/moments.ts';
import type { Program } from '../interpreter/program.ts';
import { getTableName } from '../interpreter/storage.ts';
import { listLookupColumns } from '../notation/access.ts';
import type { Lineage } from '../notation/lineage.ts';
import { findStore, listColumns, listStatements } from '../notation/names.ts';
import {
  findTtl,
  flattenStatements,
  isTableStatement,
  listAssignments,
  listTestedColumns,
} from '../notation/queries.ts';
import type { FlowDesign, Table } from '../notation/syntax.ts';
import { describeRetention } from '../problem/brief.ts';
import type { SearchBudget } from '../problem/budget.ts';
import type { Traffic, Value } from '../problem/specification.ts';
import { listStatedRows } from '../problem/values.ts';
import type { TestFailure } from '../verdict/index.ts';
import { findDisplacement } from './overwrites.ts';
import { listRowsLeftAfter } from './sample.ts';

/** Whether any statement can end the life of a row. */
const canRemove = (design: FlowDesign, table: string): boolean =>
  listStatements(design).some(
    (one) =>
      isTableStatement(one) && one.table === table && (one.verb === 'delete' || findTtl(one) !== undefined),
  );

/** Lists the constants, such as null or an empty string, that statements write over these columns. */
const listBlanks = (design: FlowDesign, table: string, columns: readonly string[]): Value[] =>
  listStatements(design)
    .flatMap((one) => (isTableStatement(one) && one.table === table ? listAssignments(one) : []))
    .flatMap(({ column, value }) =>
      columns.includes(column) && value.kind === 'literal' ? [value.value] : [],
    );

/** Whether a statement gives the column something other than the field or a constant, such as another field or a hash. */
const canReplace = (
  design: FlowDesign,
  lineage: Lineage,
  table: string,
  column: string,
  field: string,
): boolean =>
  design.flows.some((flow) =>
    flattenStatements(flow.statements)
      .flatMap((one) => (isTableStatement(one) && one.table === table ? listAssignments(one) : []))
      .filter((one) => one.column === column && one.value.kind !== 'literal')
      .some(
        ({ value }) =>
          value.kind === 'hash' || !lineage.traceSources(value, flow, table).origins.includes(field),
      ),
  );

/** Whether a request or its background work deletes older rows by their age alone. One visit has no older rows to show that. */
function isSweptByRequests(design: FlowDesign, table: string, days: number): boolean {
  const statements = design.flows.flatMap(({ trigger, statements }) =>
    trigger.kind === 'timer' ? [] : flattenStatements(statements),
  );
  return statements.some((one) => {
    if (one.verb !== 'delete' || one.table !== table) return false;
    // A condition on anything else, such as a status, can spare the rows that must be kept.
    const lookups = listLookupColumns(one.where);
    const others = listTestedColumns(one.where).filter((column) => !lookups.includes(column));
    return others.length === 1 && listAges(one.where).some((age) => age > 0 && age * 1000 < days * DAY_MS);
  });
}

export function findLostRecord(
  program: Program,
  lineage: Lineage,
  budget: SearchBudget,
): TestFailure | undefined {
  const { specification, design } = program;
  for (const [field, days] of Object.entries(specification.retentionDays ?? {})) {
    const findLoss = (table: Table) => {
      const { name, newest } = table;
      const contract = findContract(design, name);
      if (contract?.memory)
        return `is in ${findStore(design, name)?.product?.written ?? contract.title}, which is not durable`;
      const columns = listColumns(design, name).filter((column) =>
        lineage.listColumnContents(name, column).includes(field),
      );
      const blanks = listBlanks(design, name, columns);
      const isReplaced = columns.some((column) => canReplace(design, lineage, name, column, field));
      const isFilled = (traffic: Traffic, value: Value = null) =>
        isReplaced
          ? listStatedRows(specification, traffic).some((row) => row[field] === value)
          : value !== null && !blanks.includes(value);
      // A sweeper of abandoned holds deletes too, but it leaves the rows of completed visits.
      const isKeptAfter = (traffic: Traffic) =>
        Object.entries(listRowsLeftAfter(program, traffic, days, budget)).some(
          ([address, row]) =>
            getTableName(address) === name && columns.some((column) => isFilled(traffic, row[column])),
        );
      if (
        isSweptByRequests(design, name, days) ||
        ((canRemove(design, name) || blanks.length > 0 || isReplaced) &&
          !specification.traffic.some(isKeptAfter))
      )
        return isReplaced ? 'it is overwritten or removed sooner' : 'it expires or is deleted sooner';
      return newest
        ? 'keeps only its newest rows'
        : findDisplacement(program, lineage, table, field, columns);
    };
    const tables = lineage.listTablesWith(field);
    if (!tables.every(findLoss)) continue;
    const losses = tables.map((table, index) => ({
      text: `\`${table.name}\` has it, but ${findLoss(table)}.`,
      line: table.line,
      ...(index === 0 && { cause: `No other table keeps \`:${field}\` for the whole period either.` }),
    }));
    return {
      headline: `Nothing keeps \`:${field}\` for long enough.`,
      requirement: describeRetention(field, days),
      causeKind: 'retention',
      counterexample: losses.length > 0 ? losses : [{ text: 'No table stores it.' }],
    };
  }
  return undefined;
}
