/** Describes what a design does without anything that its author could change freely, so that copies can be recognized. */
import { uniq } from 'es-toolkit';
import type { Specification } from '../problem/specification.ts';
import { traceLineage } from './lineage.ts';
import { findCache, findStore, getTable } from './names.ts';
import {
  type Expression,
  type Flow,
  type FlowDesign,
  flattenStatements,
  getPartitionKey,
  isTableStatement,
  listOperands,
  listTerms,
  type Statement,
} from './syntax.ts';

/**
 * Lists a design's steps: what starts each one, what it does, to which kind of table, and what it looks rows up by. A
 * column is known only by the problem's fields that can end up in it. Names, order, layout, comments, sizes, durations
 * and constants make no difference.
 *
 * @param design It must have no errors.
 * @returns Distinct strings in sorted order, which are meant only for comparison.
 */
export function outlineDesign(specification: Specification, design: FlowDesign): string[] {
  const lineage = traceLineage(specification, design);
  const formatOrigins = (origins: readonly string[]) =>
    origins
      .filter((origin) => !origin.startsWith("'"))
      .sort()
      .join('|');

  function describeTable(name: string): string {
    const source = findCache(design, name)?.source;
    const partitionKey = getPartitionKey(getTable(design, name));
    const content = source
      ? describeTable(source)
      : formatOrigins(partitionKey.flatMap((column) => lineage.listColumnOrigins(name, column)));
    return `${findStore(design, name)?.type}(${content})`;
  }

  function describeTrigger({ trigger, forEachRow }: Flow): string {
    const subject =
      trigger.kind === 'operation'
        ? trigger.operation
        : trigger.kind === 'change' && describeTable(trigger.table);
    return [trigger.kind, subject, forEachRow && describeTable(forEachRow.table)].filter(Boolean).join(' ');
  }

  function describeStatement(flow: Flow, statement: Statement): string[] {
    if (statement.verb === 'call') return [`call ${statement.name}`];
    if (statement.verb === 'send') return [statement.command ?? 'send'];
    if (!isTableStatement(statement)) return [];
    const { verb, table, where } = statement;
    const listOrigins = (term: Expression) =>
      term.kind === 'column' ? lineage.listColumnOrigins(table, term.name) : lineage.listOrigins(flow, term);
    const step = `${verb} ${describeTable(table)}`;
    const terms = listTerms(listOperands(where)).map((term) => formatOrigins(listOrigins(term)));
    return [step, ...terms.filter(Boolean).map((term) => `${step} by ${term}`)];
  }

  const steps = design.flows.flatMap((flow) =>
    flattenStatements(flow.statements)
      .flatMap((statement) => describeStatement(flow, statement))
      .map((step) => `${describeTrigger(flow)}: ${step}`),
  );
  return uniq(steps).sort();
}

/** Whether a design has every step of an original. Extra steps don't count, or padding would disguise a copy. */
export const isCopyOf = (outline: readonly string[], original: readonly string[]): boolean =>
  original.every((step) => outline.includes(step));
