/**
 * Works out where a run goes after a branch, and which statements run inside a transaction.
 *
 * A branch that has a `return` ends the flow, and any other rejoins the statements that follow. A branch stays in the
 * open transaction until a `commit` or a `rollback`. If it always returns and has neither, it is an *exit*, which leaves
 * the transaction before its first step. `exits.ts` makes sure that no exit's text suggests otherwise. The body of a loop
 * is a branch that rejoins at the loop itself.
 */

import { findRefusingKey, flattenStatements, isTableStatement } from './queries.ts';
import type { Flow, Statement, StatementOf, TableStatement } from './syntax.ts';

type Block = readonly Statement[];

/** Lists the blocks that a statement's outcome chooses between. */
export const listBranches = ({ verb, exit, otherwise, onTimeout }: Statement): Block[] =>
  verb === 'compensate' ? [] : [exit, otherwise, onTimeout].filter((branch) => branch !== undefined);

export const isTransactionEnd = (statement: Statement | undefined): boolean =>
  statement?.verb === 'commit' || statement?.verb === 'rollback';

/** Whether every path through a block reaches a `return`. A branch that has `else on` is taken only if one of its parts is. */
export const endsFlow = (block: Block = []): boolean =>
  block.some(
    (one) =>
      one.verb === 'return' ||
      findRefusingKey(one) !== undefined ||
      (one.verb === 'transaction' && endsFlow(one.statements)) ||
      (endsFlow(one.otherwise) && endsFlow(one.exit)),
  );

/** Whether every path through a block ends the open transaction, or the flow. */
export const endsTransaction = (block: Block = []): boolean =>
  block.some(
    (one) =>
      isTransactionEnd(one) ||
      endsFlow([one]) ||
      (endsTransaction(one.otherwise) && endsTransaction(one.exit)),
  );

const hasTransactionEnd = (block: Block): boolean =>
  block.some((one) => isTransactionEnd(one) || listBranches(one).some(hasTransactionEnd));

export const isExit = (branch: Block): boolean =>
  branch.some(findRefusingKey) || (endsFlow(branch) && !hasTransactionEnd(branch));

/** Whether a branch leaves its transaction at once, without committing. */
export const abandonsTransaction = (branch: Block): boolean =>
  isExit(branch) || branch[0]?.verb === 'rollback';

/** Lists the statements of a transaction's block that run while it is open, on any path, in the order written. */
export function listInTransaction(block: Block): Statement[] {
  const end = block.findIndex((one) => endsTransaction([one]));
  return block.slice(0, end === -1 ? undefined : end + 1).flatMap((one) => [
    one,
    ...listBranches(one)
      .filter((branch) => !isExit(branch))
      .flatMap(listInTransaction),
  ]);
}

/** Lists the sequences of statements that a transaction can run, other than by giving up early. */
export function listTransactionPaths([first, ...rest]: Block): Statement[][] {
  if (!first || isTransactionEnd(first)) return [[]];
  const choices = [...listBranches(first), ...(first.otherwise ? [] : [[]])];
  const paths = choices
    .filter((branch) => !abandonsTransaction(branch))
    .flatMap((branch) => listTransactionPaths([...branch, ...rest]));
  return (paths.length > 0 ? paths : [[]]).map((path) => [first, ...path]);
}

/** Returns the transaction that is open while a statement of a flow runs. */
export const findTransaction = (block: Block, statement: Statement): StatementOf<'transaction'> | undefined =>
  flattenStatements(block)
    .filter((one) => one.verb === 'transaction')
    .find(({ statements }) => listInTransaction(statements).includes(statement));

/** Splits each block that encloses a statement into what comes before and after it, starting with the outermost. */
export function listSurroundings(block: Block, target: Statement): { before: Block; after: Block }[] {
  const index = block.findIndex((one) => flattenStatements([one]).includes(target));
  const parent = block[index];
  if (!parent) return [];
  const inner =
    parent.verb === 'transaction'
      ? [parent.statements]
      : [parent.exit ?? [], parent.otherwise ?? [], parent.onTimeout ?? []];
  return [
    { before: block.slice(0, index), after: block.slice(index + 1) },
    ...inner.flatMap((one) => listSurroundings(one, target)),
  ];
}

/** Returns the statement whose rows a loop goes through. */
export function findLoopQuery(block: Block, loop: Statement): TableStatement | undefined {
  const query = listSurroundings(block, loop).at(-1)?.before.at(-1);
  return query && isTableStatement(query) ? query : undefined;
}

/** Returns the loop that a statement is inside of. Loops don't nest. */
export const findEnclosingLoop = (block: Block, statement: Statement): Statement | undefined =>
  flattenStatements(block).find(
    ({ verb, exit = [] }) => verb === 'loop' && flattenStatements(exit).includes(statement),
  );

/** Yields the mistakes in where a loop is, and in the rows that it goes through. */
export function* checkLoop(
  { statements, trigger, forEachRow, workflow }: Flow,
  loop: Statement,
): Generator<string> {
  const outputs = findLoopQuery(statements, loop)?.outputs ?? [];
  if (outputs.length === 0 || outputs.some(({ aggregate }) => aggregate))
    yield 'A loop goes through the rows of a `select`, or of a write that has `returning`. They need columns, and no aggregates.';
  if (workflow || findTransaction(statements, loop) || findEnclosingLoop(statements, loop))
    yield 'A loop cannot be in a workflow, a transaction or another loop. Use `in (:name)`, or `send` each row to a queue.';
  else if (trigger.kind === 'timer' && !forEachRow)
    yield 'The loop of a timer must be outside any branch or transaction, with no `return` before it.';
  const overwritten = flattenStatements(loop.exit ?? [])
    .filter(isTableStatement)
    .flatMap((one) => one.outputs)
    .find(({ name }) => outputs.some((output) => output.name === name));
  if (overwritten)
    yield `Reading \`${overwritten.name}\` inside the loop would replace a column of the loop's row. Give it another name with \`AS\` or \`INTO\`.`;
}

/** Each one can double the paths, all of which are checked against the store's contract. */
const MAX_BRANCHES_IN_TRANSACTION = 8;

/** Yields the mistakes in how the paths through a transaction's block end it. */
export function* checkTransactionBlock(block: Block): Generator<string> {
  const inside = listInTransaction(block);
  if (inside.some(({ verb }) => verb === 'transaction'))
    yield 'A transaction cannot contain another. A branch can start one once it has run `commit` or `rollback`.';
  if (inside.some(({ verb }) => verb === 'return'))
    yield 'This transaction is still open at a `return`. To reply after the commit, indent `return` less, or put `commit` before it.';
  const undecided = inside.find(
    (one) =>
      !endsTransaction([one]) &&
      listBranches(one).some((branch) => endsTransaction(branch) && !endsFlow(branch)),
  );
  if (undecided)
    yield `After line ${undecided.line}, this transaction would be open on only some paths. Return from the branch that ends it, or end it in both.`;
  if (endsTransaction(block) && !inside.some(({ verb }) => verb === 'commit'))
    yield 'No path commits this transaction. Put `commit` before each `return` that keeps its writes.';
  const forks = inside.filter((one) => listBranches(one).some((branch) => !endsTransaction(branch)));
  if (forks.length > MAX_BRANCHES_IN_TRANSACTION)
    yield `A transaction can have at most ${MAX_BRANCHES_IN_TRANSACTION} branches that rejoin.`;
}
