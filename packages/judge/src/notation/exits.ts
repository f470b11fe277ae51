/**
 * Decides what a `return` does to the transaction that it is in, where the text says neither `commit` nor `rollback`.
 *
 * A *script*, which is a transaction in Redis or in memory, cannot roll back, so it has only one reading. In any other
 * store, an exit rolls back, and the writer is asked wherever the text suggests something else.
 */
import { getContract } from '../catalog/contracts.ts';
import {
  endsFlow,
  endsTransaction,
  isExit,
  isTransactionEnd,
  listBranches,
  listInTransaction,
  listSurroundings,
} from './branches.ts';
import { findCache, findStore } from './names.ts';
import {
  findRefusingKey,
  flattenStatements,
  getWrittenVerb,
  isTableStatement,
  mapBranches,
} from './queries.ts';
import type { Component, FlowDesign, NotationError, Statement, StatementOf } from './syntax.ts';

type Block = readonly Statement[];
type Transaction = StatementOf<'transaction'>;

/** A cache takes no part in a transaction, so a statement on one has no store here. */
const findUsedStore = (design: FlowDesign, statement: Statement): Component | undefined =>
  isTableStatement(statement) && !findCache(design, statement.table)
    ? findStore(design, statement.table)
    : undefined;

const isWrite = (design: FlowDesign, statement: Statement): boolean =>
  statement.verb !== 'select' && findUsedStore(design, statement) !== undefined;

const findTransactionStore = (design: FlowDesign, { statements }: Transaction) =>
  flattenStatements(statements)
    .map((one) => findUsedStore(design, one))
    .find(Boolean);

const runsScripts = (store: Component | undefined): boolean =>
  store !== undefined && getContract(store)?.transactions?.canRollBack === false;

/** Adds a `commit` to each path that returns from a script, after its last use of the store. */
function closeScript(design: FlowDesign, store: Component | undefined, block: Block): Block {
  const isOwn = (one: Statement) => findUsedStore(design, one) === store;
  const isUnclear = (branch: Block) =>
    branch.some(findRefusingKey) ||
    (isExit(branch) && flattenStatements(branch).some((one) => isWrite(design, one) && !isOwn(one)));
  const belongs = (statement: Statement) =>
    flattenStatements([statement]).some((one) => isOwn(one) || isWrite(design, one) || isTransactionEnd(one));
  const end = block.findIndex((one) => endsTransaction([one]));
  const length = end === -1 ? block.length : block.slice(0, end + 1).findLastIndex(belongs) + 1;
  const inside = block.slice(0, length).map((one) => ({
    ...one,
    ...mapBranches(one, (branch) => (isUnclear(branch) ? branch : closeScript(design, store, branch))),
  }));
  const next = length > 0 && length <= end ? block[length] : undefined;
  const commit: Block = next ? [{ verb: 'commit', isImplied: true, text: 'commit', line: next.line }] : [];
  return [...inside, ...commit, ...block.slice(length)];
}

/** Returns the design with the commits that its scripts imply, so that no test has to know about them. */
export function closeScripts(design: FlowDesign): FlowDesign {
  const visit = (block: Block): Block =>
    block.map((one) => {
      if (one.verb !== 'transaction')
        return one.exit || one.onTimeout ? { ...one, ...mapBranches(one, visit) } : one;
      const store = findTransactionStore(design, one);
      const statements = runsScripts(store) ? closeScript(design, store, one.statements) : one.statements;
      return { ...one, statements: visit(statements) };
    });
  return { ...design, flows: design.flows.map((flow) => ({ ...flow, statements: visit(flow.statements) })) };
}

/** Whether a branch is taken because a statement has failed, as with `else` or `if not found`. */
const handlesFailure = (owner: Statement, branch: Block): boolean =>
  owner.verb !== 'if' ||
  (owner.condition.kind === 'found' && owner.condition.isNegated === (branch === owner.exit));

/** Lists the statements of a block, and of the branches that rejoin it. */
const listPassed = (block: Block): Statement[] =>
  block.flatMap((one) => [
    one,
    ...listBranches(one).flatMap((branch) => (endsFlow(branch) ? [] : listPassed(branch))),
  ]);

/** Lists a statement's exits, with one for each `else on`. */
const listExits = (owner: Statement): Block[] =>
  listBranches(owner)
    .flatMap((branch) =>
      branch.some(findRefusingKey)
        ? [
            ...branch.filter(findRefusingKey).flatMap(listBranches),
            branch.filter((one) => !findRefusingKey(one)),
          ]
        : [branch],
    )
    .filter(isExit);

/** An exit whose text doesn't show that the transaction ends before its first step. */
interface UnclearExit extends NotationError {
  /** The word that would show it, as the first step. */
  readonly ending: 'commit' | 'rollback';
}

export function listUnclearExits(design: FlowDesign, transaction: Transaction): UnclearExit[] {
  const store = findTransactionStore(design, transaction);
  const isScript = runsScripts(store);

  function explain(owner: Statement, branch: Block): string | undefined {
    const steps = flattenStatements(branch);
    const write = steps.find((one) => isWrite(design, one));
    const read = steps.find((one) => store && findUsedStore(design, one) === store);
    if (owner.exit?.some(findRefusingKey))
      return (
        write &&
        `\`else on\` ends the transaction, so the \`${getWrittenVerb(write)}\` in this branch cannot be part of it. Start the branch with \`rollback\`, or use a plain \`else\`.`
      );
    const step = steps.find((one) => isWrite(design, one) && findUsedStore(design, one) !== store) ?? read;
    if (isScript)
      return (
        step &&
        `The \`${getWrittenVerb(step)}\` on line ${step.line} cannot be part of this transaction in \`${store?.name}\`. Put \`commit\` before it.`
      );
    if (write)
      return `This branch writes and then returns, so say how its transaction ends. Put \`commit\` before the \`return\` to keep all its writes, or start the branch with \`rollback\` to undo the earlier ones and run the \`${getWrittenVerb(write)}\` by itself.`;
    if (handlesFailure(owner, branch)) return undefined;
    const earlier = listSurroundings(transaction.statements, owner).flatMap(({ before }) =>
      listPassed(before),
    );
    const written = earlier.findLast((one) => isWrite(design, one));
    if (written && steps.some((one) => one.verb === 'return' && one.status === 'ok'))
      return `This branch returns while its transaction is open, so say what becomes of the \`${getWrittenVerb(written)}\` on line ${written.line}. Put \`commit\` before the \`return\` to keep it, or \`rollback\` to undo it.`;
    const isIsolated =
      written || transaction.isolation || earlier.some((one) => one.verb === 'select' && one.isForUpdate);
    return read && isIsolated
      ? 'This branch reads and then returns, so say where its transaction ends. Put `commit` or `rollback` before the `return`, or before the `select` to read outside the transaction.'
      : undefined;
  }

  return listInTransaction(transaction.statements).flatMap((owner) => {
    const ending = isScript && !owner.exit?.some(findRefusingKey) ? 'commit' : 'rollback';
    return listExits(owner).flatMap((branch): UnclearExit | [] => {
      const [first] = branch;
      const message = explain(owner, branch);
      return first && message ? { line: first.line, message, ending } : [];
    });
  });
}
