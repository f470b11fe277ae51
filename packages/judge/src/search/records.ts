/**
 * Looks for the record of each request that took effect. No request can see a gap in a history that is kept only to
 * settle disputes, so this looks at the rows themselves.
 */

import { findContract } from '../catalog/contracts.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Program } from '../interpreter/program.ts';
import { getContents, type World } from '../interpreter/world.ts';
import { traceLineage } from '../notation/lineage.ts';
import { getOrCompute } from '../problem/memo.ts';
import type { Finding, Records, Value } from '../problem/specification.ts';

const tablesByProgram = new WeakMap<Program, Map<string, readonly string[]>>();

function listDurableTables(program: Program, field: string): readonly string[] {
  const { specification, design } = program;
  const known = getOrCompute(tablesByProgram, program, () => new Map());
  return getOrCompute(known, field, () =>
    traceLineage(specification, design)
      .listTablesWith(field)
      .map(({ name }) => name)
      .filter((name) => !findContract(design, name)?.memory),
  );
}

/** A row that has a request's identifier counts too, because a design may store the value in other units. */
export function findMissingRecord(machine: Machine, world: World, records: Records): Finding | undefined {
  const { program, layout } = machine;
  const tables = listDurableTables(program, records.field);
  const rows = tables.flatMap((table) =>
    getContents(world, layout.getRows(table)).entries.map(({ value }): Value[] => Object.values(value ?? {})),
  );
  const missing = records
    .listOwed(machine.getHistory(world))
    .find(({ value, identifier }) =>
      rows.every((row) => !row.includes(value) && !identifier?.every((one) => row.includes(one))),
    );
  return (
    missing && {
      message: `${missing.request} took effect, but once all work has finished, no durable table has its \`${records.field}\` of ${missing.value}.`,
      expected: `A row that keeps the \`${records.field}\` of ${missing.value}.`,
      replyKeys: missing.replyKeys,
      callNames: [],
      tables,
    }
  );
}
