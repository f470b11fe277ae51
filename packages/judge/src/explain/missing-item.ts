/**
 * In SQL and in PartiQL, an `update` of a missing row does nothing, but DynamoDB's `UpdateItem` creates the item. A design
 * may mean either, so a counterexample that has such a step rejects it only if it fails with both meanings.
 */

import { findStatementPath } from '../notation/access.ts';
import { formatAssignment } from '../notation/format.ts';
import { getTable, listStatements } from '../notation/names.ts';
import { mayMeanUpsert } from '../notation/plain-updates.ts';
import { mapStatements } from '../notation/queries.ts';
import type { Assignment, Expression, FlowDesign, NotationError, StatementOf } from '../notation/syntax.ts';
import type { Violation } from '../search/index.ts';
import type { TestFailure } from '../verdict/index.ts';

type Update = StatementOf<'update'>;

const ZERO: Expression = { kind: 'literal', value: 0 };

/** Returns what an assignment gives a new item, whose columns count as 0. */
function toFirstValue(value: Expression): Expression {
  if (value.kind === 'column') return ZERO;
  if (value.kind === 'coalesce' && value.left.kind === 'column') return toFirstValue(value.right);
  if (value.kind !== '+' && value.kind !== '-') return value;
  const [left, right] = [toFirstValue(value.left), toFirstValue(value.right)];
  return value.kind === '+' && left === ZERO ? right : { ...value, left, right };
}

/** Returns an `update` of the counterexample that found no item and may be meant to create it. */
export function findAmbiguousUpdate({ machine, before, moves, later }: Violation): Update | undefined {
  const { design } = machine.program;
  return [...before, ...moves, ...later]
    .flatMap(({ events }) => {
      const failed = events.flatMap((event) =>
        event.kind === 'statement' && !event.isFound && event.statement.verb !== 'if' ? event : [],
      );
      // If another statement of the step failed, the transaction was canceled either way.
      return failed.every(({ statement, violation }) => !violation && mayMeanUpsert(design, statement))
        ? failed.map(({ statement }) => statement)
        : [];
    })
    .find((statement) => statement.verb === 'update');
}

function listFirstValues(design: FlowDesign, update: Update): Assignment[] {
  return [
    ...findStatementPath(getTable(design, update.table), update).equalities.flatMap(({ column, values }) =>
      values.map((value) => ({ column, value })),
    ),
    ...update.values.map(({ column, value }) => ({ column, value: toFirstValue(value) })),
  ];
}

/** Returns the design in which this `update`, which may come from a scaled copy of it, creates a missing item. */
export const replaceWithUpsert = (design: FlowDesign, { line, table }: Update): FlowDesign =>
  mapStatements(design, (one) =>
    one.line === line && mayMeanUpsert(design, one) && one.table === table
      ? {
          ...one,
          verb: 'insert',
          where: undefined,
          values: listFirstValues(design, one),
          onConflict: { set: one.values },
        }
      : one,
  );

/** Gives the words for each meaning of an `update`. */
function describeMeanings(design: FlowDesign, update: Update): string {
  const table = getTable(design, update.table);
  const inserted = listFirstValues(design, update);
  const ttl = update.ttlSeconds ? ` ttl ${update.ttlSeconds} s` : '';
  const upsert = `insert into ${table.name} (${inserted.map(formatAssignment).join(', ')})${ttl} on conflict do update set ${update.values.map(formatAssignment).join(', ')}`;
  return `To create it, as \`UpdateItem\` does, write \`${upsert}\`. If the item must exist, add \`and ${table.key[0]} is not null\`, or an \`else\`.`;
}

/** Asks what an `update` means. */
export const askAboutMissingItem = (design: FlowDesign, update: Update): TestFailure => ({
  isUndecided: true,
  headline: `An \`update\` of \`${update.table}\` can find no item, and the design doesn’t say whether it then creates one.`,
  counterexample: [{ line: update.line, text: describeMeanings(design, update) }],
});

/**
 * Asks about every `update` that a verdict could ask about. It runs no test, so it tells nothing about the design's bugs.
 *
 * @param design A result of `normalizeDesign`.
 */
export const listAmbiguousUpdates = (design: FlowDesign): NotationError[] =>
  listStatements(design)
    .filter((one) => mayMeanUpsert(design, one))
    .map((update) => ({
      line: update.line,
      message: `Say what happens if the item is missing. ${describeMeanings(design, update)}`,
    }));

/** Says which meaning an `update` has in a counterexample that was found after `replaceWithUpsert`. */
export function noteUpsert(failure: TestFailure, { line }: Update): TestFailure {
  const first = failure.counterexample.find((step) => step.line === line);
  const note = 'Here it creates a missing item, as `UpdateItem` does. The design also fails if it doesn’t.';
  return {
    ...failure,
    counterexample: failure.counterexample.map((step) =>
      step === first ? { ...step, text: `${step.text} ${note}` } : step,
    ),
  };
}
