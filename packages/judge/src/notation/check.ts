/** Checks that everything a design refers to exists, and that each statement is complete and allowed where it is. */

import { findClosestMatch, joinWithAnd, joinWithOr } from '@quorum/util';
import { differenceBy, isEqual, uniqBy, xor } from 'es-toolkit';
import type { Brief } from '../problem/brief.ts';
import { isYesOrNo } from '../problem/specification.ts';
import { listBreakableKeys } from './access.ts';
import {
  checkLoop,
  checkTransactionBlock,
  endsFlow,
  findTransaction,
  isTransactionEnd,
  listBranches,
} from './branches.ts';
import { listUnclearExits } from './exits.ts';
import { findSequenceStore, isUniqueId, listIds, usesSequence } from './ids.ts';
import { isLocalTable, listLocalUses } from './memory.ts';
import {
  COPY_NUMBER_COLUMN,
  findCache,
  findKnownNames,
  findStore,
  findTable,
  type KnownNames,
  listColumns,
  listNewNames,
  listStatements,
} from './names.ts';
import {
  findConflictKey,
  findLease,
  findRefusingKey,
  findWorkflow,
  flattenStatements,
  getKeyId,
  hasSqlMeaning,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listExpressions,
  listIndexedColumns,
  listOperands,
  listReferences,
  listResults,
  listSortKeys,
  listTerms,
  listTestedColumns,
  receivesFrom,
  usesFound,
} from './queries.ts';
import { checkSchema, checkSqlStatement, findQuotedString, isInPostgres } from './sql/check.ts';
import {
  CACHE_TYPES,
  type ComponentType,
  type Condition,
  type Expression,
  type Finding,
  type Flow,
  type FlowDesign,
  LEASES_TABLE,
  type Mistake,
  RETRY_STATUS,
  type Statement,
  type StatementOf,
  TABLE_TYPES,
  type Table,
  type TableStatement,
} from './syntax.ts';
import { checkWorkflowStatement } from './workflows.ts';

const quoteAll = (names: Iterable<string>, prefix = '') => [...names].map((name) => `\`${prefix}${name}\``);

/** Completes an error about an unknown name with the closest name, or else with all of them. */
function describeOptions(name: string, options: readonly string[], prefix = ''): string {
  const closest = findClosestMatch(name, options);
  if (closest) return ` Did you mean \`${prefix}${closest}\`?`;
  return options.length > 0 ? ` You can use ${joinWithOr(quoteAll(options, prefix))}.` : '';
}

/** It leaves out 400, which is as likely to be an amount. */
const isHttpClientError = (value: Expression | undefined) =>
  value?.kind === 'literal' && typeof value.value === 'number' && value.value > 400 && value.value < 430;

/** Each function yields the mistakes of one line. */
type Messages = Generator<string | Finding>;

const toFinding = (found: string | Finding): Finding =>
  typeof found === 'string' ? { message: found } : found;

class ReferenceChecker {
  readonly #brief: Brief;
  readonly #design: FlowDesign;
  readonly #known: KnownNames;
  /** It leaves out the names that some of a flow's messages lack. */
  readonly #alwaysKnown: KnownNames;

  constructor(brief: Brief, design: FlowDesign) {
    this.#brief = brief;
    this.#design = design;
    this.#known = findKnownNames(brief, design);
    this.#alwaysKnown = findKnownNames(brief, design, 'all');
  }

  listErrors(): Mistake[] {
    const { components, tables, caches, flows } = this.#design;
    const check = <Part extends { line: number }>(
      parts: readonly Part[],
      checkPart: (part: Part) => Messages,
    ) =>
      parts.flatMap((part) =>
        [...checkPart(part)].map((found) => ({ ...toFinding(found), line: part.line })),
      );
    const declarationErrors = [
      ...check(components, (component) => this.#checkUniqueName(component, components)),
      ...check([...tables, ...caches], (table) => this.#checkUniqueName(table, [...tables, ...caches])),
      ...check(tables, (table) => this.#checkTable(table)),
      ...check(caches, (cache) => this.#checkCache(cache)),
    ];
    return [
      ...declarationErrors,
      ...check(flows, (flow) => this.#checkFlow(flow)),
      ...this.#listStatementErrors(),
      ...listStatements(this.#design).flatMap((one) =>
        one.verb === 'transaction' ? listUnclearExits(this.#design, one) : [],
      ),
      ...check(components, (component) => this.#checkServiceIsUsed(component)),
    ];
  }

  /** A mistake in named steps is reported once, with the first `run` that has it, since another flow may not. */
  #listStatementErrors(): Mistake[] {
    const errors = this.#design.flows.flatMap((flow) =>
      flattenStatements(flow.statements).flatMap((statement) =>
        [...this.#checkStatement(flow, statement)].map((found) => ({ ...toFinding(found), statement })),
      ),
    );
    return uniqBy(errors, ({ statement, message }) => `${statement.line} ${message}`).map(
      ({ statement: { line, runLine }, message, ...finding }) => ({
        ...finding,
        line,
        message: runLine ? `${message} These steps are run on line ${runLine}.` : message,
      }),
    );
  }

  *#checkUniqueName(part: { name: string }, parts: readonly { name: string }[]): Messages {
    if (part.name === LEASES_TABLE)
      yield '`leases` is the built-in table for `with lease on`. Choose another name.';
    if (parts.find(({ name }) => name === part.name) !== part) yield `\`${part.name}\` is already declared.`;
  }

  *#checkServiceIsUsed({ name, type }: { name: string; type: ComponentType }): Messages {
    if (
      type === 'service' &&
      this.#design.flows.length > 0 &&
      name !== 'api' &&
      name !== 'worker' &&
      !this.#design.flows.some(({ service }) => service === name)
    )
      yield `No flow runs in \`${name}\`. Operations run in \`api\` and other flows in \`worker\`, unless the trigger ends with \`, in ${name}:\`.`;
  }

  *#checkComponent(name: string, types: readonly ComponentType[]): Messages {
    const component = this.#design.components.find((one) => one.name === name);
    if (!component) {
      const closest = this.#suggestComponent(name, types);
      yield {
        kind: 'unknown component',
        subject: name,
        message: `There is no component \`${name}\`. ${closest ? `Did you mean \`${closest}\`?` : `Declare it with a line such as \`${name}: ${types[0]}\`.`}`,
      };
    } else if (!types.includes(component.type))
      yield `\`${name}\` is a \`${component.type}\` component, but this needs ${joinWithOr(quoteAll(types))}.`;
  }

  #suggestComponent(name: string, types: readonly ComponentType[]): string | undefined {
    // Short names such as `db` and `s3` are all within a typo of each other.
    if (name.length <= 3) return undefined;
    const declared = this.#design.components.filter(({ type }) => types.includes(type));
    // A store can be named by its type, without a declaration.
    const implied = TABLE_TYPES.filter((type) => type !== name && types.includes(type));
    return findClosestMatch(name, [...declared.map((one) => one.name), ...implied]);
  }

  *#checkTable(table: Table): Messages {
    yield* this.#checkComponent(table.store, TABLE_TYPES);
    yield* checkSchema(this.#design, table);
    if (table.loadedFrom) yield* this.#checkLoading(table, table.loadedFrom);
    if (table.initialRows) {
      const { copies, values } = table.initialRows;
      const expressions = [...values.map(({ value }) => value), ...(copies ? [copies] : [])];
      const names = listReferences('name', expressions);
      const data = Object.values(this.#brief.data).map(({ fields }) => fields);
      if (names.length > 0 && !data.some((fields) => names.every((name) => fields.includes(name))))
        yield data.length === 0
          ? 'This problem has no existing data, so `starts with` can use only literal values.'
          : `\`starts with\` can use the names of one kind of existing data: ${joinWithOr(data.map((fields) => `\`(:${fields.join(', :')})\``))}.`;
      yield* this.#checkColumns(undefined, listReferences('column', expressions));
      yield* this.#checkHasNoIds(expressions, '`starts with`');
      if (copies && !table.key.includes(COPY_NUMBER_COLUMN))
        yield `The copies of a row are numbered in the column \`${COPY_NUMBER_COLUMN}\`, so add it to the key.`;
      yield* this.#checkKeyIsGiven(table, [
        ...values.map(({ column }) => column),
        ...(copies ? [COPY_NUMBER_COLUMN] : []),
      ]);
    }
    // A table that nothing fills yet is part of an unfinished design, which the Paths test rejects.
    if (listColumns(this.#design, table.name).length > table.key.length)
      yield* this.#checkColumns(table.name, [
        ...table.uniqueKeys.flatMap(listIndexedColumns),
        ...table.indexes.flatMap(({ key, where }) => listIndexedColumns({ columns: key, where })),
      ]);
    const isFixed = (where: Condition | undefined) =>
      !usesFound(where) &&
      listTerms(listOperands(where)).every(({ kind }) => kind === 'column' || kind === 'literal');
    if (![...table.uniqueKeys, ...table.indexes].every(({ where }) => isFixed(where)))
      yield "The condition of a `unique` or an `index` can use only columns and constants, as in `where status = 'active'`. It cannot use `now`, because a row enters or leaves an index only when it is written.";
  }

  *#checkLoading({ name, key, initialRows }: Table, loadedFrom: string): Messages {
    const source = this.#design.tables.find((one) => one.name === loadedFrom);
    if (!isLocalTable(this.#design, name)) yield 'Only a table in `local` can be `loaded from` another.';
    else if (initialRows) yield 'A table can have `starts with` or `loaded from`, but not both.';
    else if (!source || isLocalTable(this.#design, loadedFrom))
      yield `\`loaded from\` needs one of your tables that is not in \`local\`, and \`${loadedFrom}\` is not one.`;
    else if (getKeyId(key) !== getKeyId(source.key))
      yield `A copy of \`${loadedFrom}\` needs the same key, which is \`(${source.key.join(', ')})\`.`;
  }

  *#checkCache({ name, source, store, hasLeases }: FlowDesign['caches'][number]): Messages {
    yield* this.#checkComponent(store, CACHE_TYPES);
    if (hasLeases && findStore(this.#design, name)?.type !== 'redis')
      yield 'Only a cache in Redis can have `leases`.';
    if (source === LEASES_TABLE) yield 'The leases cannot be cached.';
    else if (isLocalTable(this.#design, source))
      yield `\`${source}\` is already in memory, so it cannot be cached.`;
    else if (findCache(this.#design, source) && !findTable(this.#design, name))
      yield 'A chain of caches must end at a table.';
    else yield* this.#checkTableExists(source);
  }

  *#checkTableExists(name: string): Messages {
    const { tables, caches, unusedTables = [] } = this.#design;
    const names = [...tables, ...caches].map((one) => one.name);
    if (name === LEASES_TABLE || names.includes(name)) return;
    const closest = findClosestMatch(name, [...names, ...unusedTables]);
    const declaration = hasSqlMeaning(this.#design)
      ? `CREATE TABLE ${name} (…)`
      : `table ${name} in STORE, key (column)`;
    yield {
      kind: 'unknown table',
      subject: name,
      message: `There is no table \`${name}\`. ${closest ? `Did you mean \`${closest}\`?` : `Declare it with \`${declaration}\`.`}`,
    };
  }

  *#checkKeyIsGiven(table: Table, columns: readonly string[]): Messages {
    const missing = table.key.filter((column) => !columns.includes(column));
    if (missing.length > 0)
      yield `A row of \`${table.name}\` needs a value for ${joinWithAnd(quoteAll(missing))}, which its key has.`;
  }

  /** Without a table, no column is available. */
  *#checkColumns(table: string | undefined, used: readonly string[]): Messages {
    const columns = table === undefined ? [] : listColumns(this.#design, table);
    for (const column of used.filter((one) => !columns.includes(one))) {
      const advice = `A name that the flow knows is written \`:${column}\`, and a string \`'${column}'\`.`;
      const closest = findClosestMatch(column, columns);
      const message =
        table === undefined
          ? `\`${column}\` would be a column, but there is no row here. ${advice}`
          : `\`${table}\` has no column \`${column}\`, because nothing writes one. ${closest ? `Did you mean \`${closest}\`?` : advice}`;
      yield {
        kind: table === undefined ? 'column without a row' : 'unknown column',
        subject: column,
        message: this.#explainUnsetVariable(column) ?? message,
      };
    }
  }

  #explainUnsetVariable(name: string): string | undefined {
    return listStatements(this.#design)
      .flatMap(listResults)
      .some((one) => one.spelling && one.name === name)
      ? `The variable \`${name}\` has no value on some path to this line. Give it a first one, as in \`${name} := NULL\`.`
      : undefined;
  }

  /** `known` is undefined in a flow that never runs, which is reported once, on its trigger. */
  *#checkNames(known: ReadonlySet<string> | undefined, used: readonly string[], purpose = ''): Messages {
    for (const name of used.filter((one) => known && !known.has(one)))
      yield {
        kind: 'unknown name',
        subject: name,
        closest: findClosestMatch(name, [...(known ?? [])]),
        message: `The flow doesn't know \`:${name}\` here${purpose}.${describeOptions(name, [...(known ?? [])], ':')}`,
      };
  }

  /** Runs that lack the name that orders or places them would all share one key, at a cost that no test would see. */
  *#checkKeyNames(
    user: Flow | Statement,
    names: readonly string[],
    purpose: string,
    rowNames: readonly string[] = [],
  ): Messages {
    const [known, alwaysKnown] = [this.#known, this.#alwaysKnown].map(({ fromTrigger, beforeStatement }) => {
      const own = 'verb' in user ? beforeStatement.get(user) : fromTrigger.get(user);
      return own && new Set([...own, ...rowNames]);
    });
    yield* this.#checkNames(known, names, purpose);
    for (const name of names.filter((one) => known?.has(one) && !alwaysKnown?.has(one)))
      yield `Only some of this flow's messages have \`:${name}\`, and a key, a lease, a route or an ID cannot be missing. Give it a value in every sender, with \`select VALUE as ${name}\`.`;
  }

  *#checkWhere(
    table: string,
    where: Condition | undefined,
    known: ReadonlySet<string> | undefined,
  ): Messages {
    if (usesFound(where)) yield '`found` can be used only in an `if`.';
    for (const test of listConjuncts(where))
      if (test.kind === 'comparison' && test.left.kind === 'column' && isEqual(test.right, [test.left])) {
        const { name } = test.left;
        if (known?.has(name))
          yield `This compares the column \`${name}\` with itself. Write \`${name} ${test.operator} :${name}\` to compare it with the flow's value.`;
      }
    if (findTable(this.#design, table)) yield* this.#checkColumns(table, listTestedColumns(where));
    yield* this.#checkNames(known, listReferences('name', listOperands(where)));
  }

  /** Only a run can make an ID. `uuid()` is allowed anywhere, and is null where it means nothing. */
  *#checkHasNoIds(expressions: readonly Expression[], place: string): Messages {
    for (const { kind } of listIds(expressions))
      if (kind !== 'uuid') yield `Only a statement can use \`${kind}\`, and ${place} cannot.`;
  }

  *#checkSequence(statement: Statement): Messages {
    const { verb } = statement;
    const misplaced = isTableStatement(statement)
      ? listOperands(statement.where)
      : verb === 'compute'
        ? []
        : listExpressions(statement);
    if (usesSequence(misplaced))
      yield 'Store `nextval()` in a column, or name it first with `select nextval() as id`.';
    if (
      verb === 'compute' &&
      usesSequence(listExpressions(statement)) &&
      !findSequenceStore(this.#design, statement)
    )
      yield 'A sequence lives in PostgreSQL. Declare a database with a line such as `db: postgres`, or count in a row with `n = n + 1` and `returning n`.';
  }

  *#checkRows(table: string, where: Condition | undefined, known: ReadonlySet<string> | undefined): Messages {
    if (findCache(this.#design, table) || table === LEASES_TABLE)
      yield `A trigger needs one of your tables, and \`${table}\` is not one.`;
    yield* this.#checkTableExists(table);
    yield* this.#checkWhere(table, where, known);
    yield* this.#checkHasNoIds(listOperands(where), 'a trigger');
  }

  *#checkFlow(flow: Flow): Messages {
    const { trigger, forEachRow, lease } = flow;
    const known = this.#known.fromTrigger.get(flow);
    yield* this.#checkComponent(flow.service, ['service']);
    if (trigger.kind === 'operation') {
      const { operation } = trigger;
      const type = this.#design.components.find(({ name }) => name === operation)?.type;
      if (!known && (type === 'queue' || type === 'stream'))
        yield `\`${operation}\` is a ${type}. To read it, write \`on message in ${operation}:\`.`;
      else if (!known)
        yield {
          kind: 'not in the problem',
          subject: operation,
          message: `This problem has no operation \`${operation}\`.${describeOptions(operation, Object.keys(this.#brief.operations))}`,
        };
      if (
        this.#design.flows.find(
          (one) => one.trigger.kind === 'operation' && one.trigger.operation === operation,
        ) !== flow
      )
        yield `\`${operation}\` already has a flow.`;
      if (forEachRow)
        yield 'A request has one reply, so it cannot run for each row. Use `in (:name)`, or `send` to a queue whose flow does.';
    }
    if (trigger.kind === 'message') {
      const { queue } = trigger;
      const owner = findWorkflow(this.#design, queue);
      const component = this.#design.components.find(({ name }) => name === queue);
      if (owner && owner !== flow)
        yield `\`${queue}\` is the workflow on line ${owner.line}. Choose another name.`;
      else if (owner && component?.type !== 'workflow') yield `\`${queue}\` is already declared.`;
      const first = this.#design.flows.find((one) => receivesFrom(one, queue));
      if (component?.type === 'queue' && first !== flow)
        yield `The flow on line ${first?.line} already reads \`${queue}\`. The consumers of a queue compete, so each message would reach only one of the two. Send to a separate queue for each flow, or declare \`${queue}: stream\`, where every flow gets every record.`;
      if (!known)
        yield {
          kind: flow.workflow ? undefined : 'unsent queue',
          subject: queue,
          message: `No flow that can run has \`${flow.workflow ? 'start' : 'send to'} ${queue}\`.`,
        };
    }
    if (trigger.kind === 'change') yield* this.#checkRows(trigger.table, trigger.where, known);
    if (forEachRow?.limit && trigger.kind !== 'timer')
      yield 'Only a timer can have a `LIMIT` on its rows, because it comes back for the others.';
    if (forEachRow) yield* this.#checkRows(forEachRow.table, forEachRow.where, known);
    const rowNames = forEachRow ? listColumns(this.#design, forEachRow.table) : [];
    if (lease) yield* this.#checkKeyNames(flow, [lease], '', rowNames);
    // Only a timer has its row before an instance is chosen.
    const routable = trigger.kind === 'timer' ? rowNames : [];
    if (flow.routing) yield* this.#checkKeyNames(flow, [flow.routing.name], ', where it is routed', routable);
    yield* this.#checkOwnMemory(flow);
    yield* this.#checkLimits(flow);
  }

  *#checkLimits({ trigger, forEachRow, concurrency, maxRunsPerSecond }: Flow): Messages {
    if (!concurrency && !maxRunsPerSecond) return;
    if (trigger.kind === 'operation')
      yield 'Only background work can have `at a time` or `at most`. To limit the work of a request, `send` it to a queue.';
    else if (trigger.kind === 'timer' && !forEachRow)
      yield 'A timer without `for each row` runs once in each period, so it has nothing for `at a time` or `at most` to limit.';
    // The Races test lets runs overlap whatever the concurrency, so it would misjudge a design that relies on 1.
    else if (concurrency === 1)
      yield 'A concurrency must be 2 or more. To make runs take turns, use `with lease on`, or a queue with a `key`.';
  }

  *#checkOwnMemory(flow: Flow): Messages {
    const design = this.#design;
    for (const name of listLocalUses(design, flow)) {
      const users = design.flows.filter((one) => listLocalUses(design, one).includes(name));
      const owner = users.find(({ trigger }) => trigger.kind === 'operation') ?? users[0] ?? flow;
      if (flow.workflow)
        yield `Each step of a workflow can run on another instance, so it cannot use \`${name}\`, which is in the memory of one.`;
      else if (owner.service !== flow.service)
        yield `\`${name}\` is in the memory of \`${owner.service}\`, but this flow runs in \`${flow.service}\`. End its trigger with \`, in ${owner.service}:\`.`;
    }
  }

  *#checkLease(flow: Flow, statement: StatementOf<'lease'>): Messages {
    yield* this.#checkKeyNames(statement, [statement.name], '');
    if (flow.workflow)
      yield 'A workflow takes no lease. Its ID already lets only one execution run for a value.';
    else if (!flow.statements.includes(statement))
      yield 'A lease is held until the run ends, so it cannot be taken in a transaction or a branch.';
    else if (findLease(flow) !== statement) yield 'A flow can take only one lease.';
  }

  /** At the start of a branch, it is harmless, so that an exit can read the same inside a transaction and outside. */
  *#checkTransactionEnd({ statements }: Flow, statement: Statement): Messages {
    const startsBranch = flattenStatements(statements).some((one) =>
      listBranches(one).some((branch) => branch.find((step) => !findRefusingKey(step)) === statement),
    );
    if (!startsBranch && !findTransaction(statements, statement))
      yield 'No transaction is open here. Start one with `transaction:` or `BEGIN`.';
  }

  *#checkStatement(flow: Flow, statement: Statement): Messages {
    const known = this.#known.beforeStatement.get(statement);
    const expressions = listExpressions(statement);
    const quotingMistake = findQuotedString(this.#design, statement);
    if (quotingMistake) return yield quotingMistake;
    yield* checkSqlStatement(this.#design, statement);
    if (statement.verb !== 'lease') yield* this.#checkNames(known, listReferences('name', expressions));
    yield* checkWorkflowStatement(this.#design, flow, statement);
    if (statement.exit?.some(findRefusingKey)) yield* this.#checkRefusingKeys(statement);
    yield* this.#checkSequence(statement);
    if (isTableStatement(statement)) return yield* this.#checkTableStatement(flow, statement, known);
    yield* this.#checkColumns(undefined, listReferences('column', expressions));
    if (statement.verb === 'transaction') yield* checkTransactionBlock(statement.statements);
    else if (statement.verb === 'loop') yield* checkLoop(flow, statement);
    else if (isTransactionEnd(statement)) yield* this.#checkTransactionEnd(flow, statement);
    else if (statement.verb === 'send' && statement.command) {
      const id = findWorkflow(this.#design, statement.queue)?.workflow?.id ?? [];
      yield* this.#checkKeyNames(statement, id, `, which is the ID of \`${statement.queue}\``);
    } else if (statement.verb === 'lease') yield* this.#checkLease(flow, statement);
    else if (statement.verb === 'send') {
      const { queue } = statement;
      yield* this.#checkComponent(queue, ['queue', 'stream', 'local']);
      if (!this.#design.flows.some((one) => receivesFrom(one, queue)))
        yield {
          kind: 'unread queue',
          subject: queue,
          message: `Nothing receives from \`${queue}\`. Add a flow \`on message in ${queue}:\`.`,
        };
      const key = this.#design.components.find(({ name }) => name === queue)?.key ?? [];
      yield* this.#checkKeyNames(statement, key, `, which is the key of \`${queue}\``);
    } else if (statement.verb === 'call') {
      const { name } = statement;
      const call = this.#brief.calls[name];
      if (!call)
        yield {
          kind: 'not in the problem',
          subject: name,
          message: `This problem has no call \`${name}\`.${describeOptions(name, Object.keys(this.#brief.calls))}`,
        };
      if (call && statement.arguments && xor(statement.arguments, call.fields).length > 0)
        yield `\`${name}\` always takes ${joinWithAnd(quoteAll(call.fields, ':'))}, so write \`call ${name}\`. To pass another value, give it that name first, as in \`select :other as ${call.fields.at(-1)}\`. To make a repeat harmless, add \`idempotency key :name\`.`;
      yield* this.#checkNames(known, call?.fields ?? [], `, which \`call ${name}\` needs`);
    } else if (statement.verb === 'return' && flow.trigger.kind === 'operation') {
      const { operation } = flow.trigger;
      const declared = this.#brief.operations[operation];
      const refusals = declared?.refusals ?? [];
      const replies = ['ok', ...refusals, RETRY_STATUS];
      if (known && !replies.includes(statement.status))
        yield {
          subject: statement.status,
          message: `\`${operation}\` has no reply \`${statement.status}\`. It can return ${joinWithOr([...quoteAll(replies), 'values such as `:name`'])}.`,
        };
      const [first] = statement.values;
      if (declared && isYesOrNo(declared) && first?.kind === 'literal' && typeof first.value === 'string')
        yield `\`${operation}\` has no reply \`${first.value}\`. It can return ${joinWithOr(quoteAll(replies))}.`;
      if (refusals.length > 0 && isHttpClientError(first))
        yield `A number is returned as a result, so this request would succeed. To refuse it, return ${joinWithOr(quoteAll(refusals))} instead of an HTTP status.`;
    }
  }

  /** Each `else on` must name a key that can refuse the write, and some exit must cover each way in which it can fail. */
  *#checkRefusingKeys(statement: Statement): Messages {
    if (statement.verb !== 'insert' && statement.verb !== 'update')
      return yield 'Only an `insert` or an `update` can have `else on`. Write a plain `else`.';
    if (statement.verb === 'insert' && statement.onConflict === 'nothing' && !statement.conflictTarget)
      return yield '`on conflict do nothing` doesn’t tell which key was taken. Leave it out to use `else on`.';
    const table = findTable(this.#design, statement.table);
    if (!table) return;
    const { exit = [] } = statement;
    const isUpsert =
      statement.verb === 'insert' && typeof statement.onConflict === 'object' && !statement.where;
    const handled = isUpsert ? (findConflictKey(statement)?.columns ?? table.key) : undefined;
    const keys = [
      ...(statement.verb === 'insert' ? [table.key] : []),
      ...listBreakableKeys(table, statement).map(({ columns }) => columns),
    ].filter((columns) => !isEqual(columns, handled));
    const quoteKeys = (some: typeof keys) => some.map((columns) => `\`(${columns.join(', ')})\``);
    const named = exit.map(findRefusingKey).filter((columns) => columns !== undefined);
    const plain = exit.filter((one) => !findRefusingKey(one));
    const branches = [
      ...exit.filter(findRefusingKey).flatMap(listBranches),
      ...(plain.length > 0 ? [plain] : []),
    ];
    if (!branches.every(endsFlow))
      yield 'If a write has `else on`, each of its branches must end with `return`.';
    const unknown = differenceBy(named, keys, getKeyId);
    const unhandled = quoteKeys(differenceBy(keys, named, getKeyId)).map((key) => `${key} is taken`);
    if (statement.verb === 'update') unhandled.push('no row matches');
    if (unknown.length > 0)
      yield `No key or unique constraint on ${joinWithOr(quoteKeys(unknown))} can refuse this write. ${keys.length > 0 ? `You can use ${joinWithOr(quoteKeys(keys))}.` : 'Write a plain `else`.'}`;
    else if (uniqBy(named, getKeyId).length < named.length) yield 'Each key can have only one `else on`.';
    else if (unhandled.length > 0 && exit.every(findRefusingKey))
      yield `Say what happens if ${joinWithOr(unhandled)}: end with a plain \`else\`.`;
  }

  *#checkTableStatement(
    flow: Flow,
    statement: TableStatement,
    known: ReadonlySet<string> | undefined,
  ): Messages {
    const { verb, table: name } = statement;
    const table = findTable(this.#design, name);
    if (!table) return yield* this.#checkTableExists(name);
    if (name === LEASES_TABLE && verb !== 'select') return yield 'The `leases` table can only be read.';
    if (findCache(this.#design, name) && verb !== 'select' && verb !== 'delete')
      return yield `A cache fills itself on a miss. Write to \`${table.name}\`, and \`delete from ${name}\` to invalidate.`;
    yield* this.#checkWhere(name, statement.where, known);
    const outputs = statement.outputs.flatMap(({ column }) => column ?? []);
    const order = 'orderBy' in statement ? listSortKeys(statement.orderBy) : [];
    yield* this.#checkColumns(name, [
      ...listReferences('column', listExpressions(statement)),
      ...outputs,
      ...order.map(({ column }) => column),
    ]);
    if (verb === 'insert') yield* this.#checkInsert(flow, statement, table);
    const updates = listAssignments(statement).slice(verb === 'insert' ? statement.values.length : 0);
    const keyColumn = updates.find(({ column }) => table.key.includes(column))?.column;
    if (keyColumn)
      yield {
        subject: keyColumn,
        message: `\`${keyColumn}\` is in the key, so it cannot be updated. Delete the row and insert a new one.`,
      };
  }

  /** Whether a value is a unique ID that the run has just made, or the name of one. */
  #isNewId(flow: Flow, user: Statement, term: Expression): boolean {
    if (term.kind !== 'name') return isUniqueId(term);
    const all = flattenStatements(flow.statements);
    const source = all
      .slice(0, all.indexOf(user))
      .findLast((one) => listNewNames(this.#brief, one).includes(term.name));
    return (
      source?.verb === 'compute' &&
      source.results.some(({ name, value }) => name === term.name && isUniqueId(value))
    );
  }

  *#checkInsert(flow: Flow, insert: StatementOf<'insert'>, table: Table): Messages {
    const { values, onConflict, exit, isStandard } = insert;
    const expressions: Expression[] = values.map(({ value }) => value);
    if (listReferences('column', expressions).length > 0)
      yield 'A new row has no columns to read yet. To add to an existing row, write `on conflict do update set n = n + 1`.';
    yield* this.#checkKeyIsGiven(
      table,
      values.map(({ column }) => column),
    );
    const hasNewKey = values.some(
      ({ column, value }) =>
        table.key.includes(column) &&
        value.kind !== 'hash' &&
        listTerms([value]).some((term) => this.#isNewId(flow, insert, term)),
    );
    const raisesError = isStandard && isInPostgres(this.#design, table.name);
    if (!onConflict && !exit && !raisesError && !(hasNewKey && table.uniqueKeys.length === 0))
      yield 'Say what happens if the key is taken: add `on conflict do nothing`, `on conflict do update`, or `else return ...`.';
  }
}

export const checkReferences = (brief: Brief, design: FlowDesign): Mistake[] =>
  new ReferenceChecker(brief, design).listErrors();
