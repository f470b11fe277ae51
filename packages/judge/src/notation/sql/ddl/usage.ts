/** Turns the relations that a design's flows use into its tables, and reports the limitations that matter to those flows. */

import { difference, isSubset, memoize, sortBy, uniq, xor } from 'es-toolkit';
import type { Line } from '../../lines.ts';
import {
  findTtl,
  flattenExpression,
  flattenStatements,
  isTableStatement,
  listAssignments,
  listComparisons,
  listExpressions,
  listOperands,
  listOrderComparisons,
  listSortKeys,
  listStatementConditions,
  listTerms,
  listTestedColumns,
  toRowQuery,
} from '../../queries.ts';
import type {
  ColumnDefinition,
  Condition,
  Expression,
  FlowDesign,
  Statement,
  Table,
  TableStatement,
} from '../../syntax.ts';
import { NotationSyntaxError } from '../../token-reader.ts';
import { isWord } from '../../tokens.ts';
import { DEFAULT_VALUE, UNNAMED_COLUMN } from '../clauses.ts';
import { toSchemaString } from '../values.ts';
import {
  type Constraint,
  type Enum,
  findKey,
  isFilled,
  isWritten,
  type Relation,
  UNREAD_VALUE,
  type Usage,
} from './relation.ts';
import { MAX_ERRORS, type Schema } from './schema.ts';
import { isFull } from './tables.ts';

/** The key of a table that declares none. Its rows may then repeat, as they can in SQL. */
const ROW_ID: ColumnDefinition = { name: 'row_id', type: 'uuid', defaultValue: { kind: 'uuid' } };

/** Makes one token of each `schema.table` or `store.table` in the flows. */
export function joinQualifiedNames(lines: readonly Line[], schema: Schema): void {
  for (const { tokens, block } of lines) {
    for (let index = 1; index < tokens.length; index++) {
      const [before, qualifier, dot, table] = tokens.slice(index - 1, index + 3);
      // Anywhere else, it is a table and its column.
      if (!qualifier || !table || !isWord(dot, '.') || !isWord(before, 'from', 'into', 'update', 'in', 'of'))
        continue;
      const relation = schema.find({ qualifier: qualifier.value, name: table.value });
      if (relation)
        tokens.splice(index, 3, {
          ...table,
          value: schema.getName(relation),
          source: `${qualifier.source}.${table.source}`,
        });
    }
    joinQualifiedNames(block, schema);
  }
}

/** Lists the statements of the flows, and a query for each table that a trigger or a cache reads. */
function listAccesses(
  { flows, namedSteps, caches }: FlowDesign,
  relations: readonly Relation[],
): Statement[] {
  const toQuery = (table: string, where?: Condition): Statement => ({
    verb: 'select',
    table,
    where,
    outputs: [],
    text: '',
    line: 0,
  });
  return [
    ...[...flows, ...namedSteps].flatMap(({ statements }) => flattenStatements(statements)),
    ...flows.flatMap((flow) => toRowQuery(flow) ?? []),
    ...flows.flatMap(({ trigger }) =>
      trigger.kind === 'change' ? toQuery(trigger.table, trigger.where) : [],
    ),
    ...caches.map(({ source }) => toQuery(source)),
    ...relations.flatMap(({ table }) => (table.loadedFrom ? toQuery(table.loadedFrom) : [])),
  ];
}

const listIdentifiers = (expressions: readonly Expression[]): string[] =>
  listTerms(expressions).flatMap((term) => ('name' in term ? term.name.replace(/.*\./, '') : []));

const listSortColumns = (statements: readonly Statement[]): string[] =>
  statements
    .flatMap((one) => ('orderBy' in one ? listSortKeys(one.orderBy) : []))
    .map(({ column }) => column);

const listOrderedOperands = (condition: Condition | undefined): Expression[] =>
  listOrderComparisons(condition).flatMap(listOperands);

/** Goes by spelling, whatever the table, because a value keeps its column's name as it passes through a flow. */
function findValueUses(statements: readonly Statement[]): Pick<Usage, 'read' | 'ordered'> {
  const outputs = statements.filter(isTableStatement).flatMap((one) => one.outputs);
  const expressions = statements.flatMap(listExpressions);
  const ordered = new Set([
    ...listSortColumns(statements),
    ...outputs.flatMap(
      ({ aggregate, column }) => ((aggregate === 'min' || aggregate === 'max') && column) || [],
    ),
    ...listIdentifiers([
      ...statements.flatMap(listStatementConditions).flatMap(listOrderedOperands),
      ...expressions.flatMap(flattenExpression).filter(({ kind }) => kind === 'min' || kind === 'max'),
    ]),
  ]);
  for (const one of statements.toReversed())
    for (const { name, value } of one.verb === 'compute' ? one.results : [])
      if (ordered.has(name)) for (const source of listIdentifiers([value])) ordered.add(source);
  for (const { name, column } of outputs) if (column && ordered.has(name)) ordered.add(column);
  const selected = outputs.flatMap(({ column }) => column ?? []);
  return { read: new Set([...listIdentifiers(expressions), ...selected, ...ordered]), ordered };
}

function findUsage(
  relation: Relation,
  own: readonly TableStatement[],
  transactions: readonly (readonly TableStatement[])[],
  { read, ordered }: Pick<Usage, 'read' | 'ordered'>,
): Usage {
  const names = relation.columns.map(({ name }) => name);
  const listGiven = (values: ReturnType<typeof listAssignments>) =>
    values.flatMap(({ column, value }, index) =>
      value === DEFAULT_VALUE ? [] : column === UNNAMED_COLUMN ? (names[index] ?? []) : column,
    );
  const inserts = own.filter((one) => one.verb === 'insert');
  const rows = [...inserts, relation.table.initialRows ?? []].flat();
  const isUpsert = inserts.some(({ onConflict }) => typeof onConflict === 'object');
  const conditions = relation.constraints.map(({ where }) => where);
  return {
    verbs: new Set([...own.map(({ verb }) => verb), ...(isUpsert ? ['update'] : [])]),
    given: new Set(own.flatMap((one) => listGiven(listAssignments(one)))),
    omitted: new Set(rows.flatMap(({ values }) => difference(names, listGiven(values)))),
    sorted: new Set(listSortColumns(own)),
    filters: own.map(({ where }) => listTestedColumns(where)),
    read: new Set([
      ...read,
      ...relation.constraints.flatMap(({ kind, where }) =>
        kind === 'check' ? [] : listTestedColumns(where),
      ),
    ]),
    ordered: new Set([...ordered, ...listIdentifiers(conditions.flatMap(listOrderedOperands))]),
    usedAfterWrite: new Set(
      transactions.flatMap((steps) => {
        const write = steps.findIndex((one) => one.verb !== 'select' && own.includes(one));
        return write === -1 ? [] : steps.slice(write + 1).map(({ table }) => table);
      }),
    ),
  };
}

const isKey = ({ kind }: Constraint) => kind === 'primary' || kind === 'unique';

function listErrors(relation: Relation, usage: Usage, schema: Schema): NotationSyntaxError[] {
  const { table, columns, constraints, partitionColumns = [] } = relation;
  const fail = (message: string) => [new NotationSyntaxError(message, table.line)];
  if (isFull(relation)) return fail(`\`${table.name}\` has too many columns, constraints and indexes.`);
  const keys = [
    findKey(relation),
    ...[...constraints.filter(isKey), ...table.uniqueKeys].map((key) => key.columns),
  ];
  const key = keys.find((one) => one.length > 0 && !isSubset(one, partitionColumns));
  if (key)
    return fail(
      `PostgreSQL refuses this table, because \`PARTITION BY\` needs \`${difference(partitionColumns, key).join(', ')}\` in every key, and \`(${key.join(', ')})\` lacks it. Leave out \`PARTITION BY\`, or keep the unique values in a table of their own.`,
    );
  // A partition repeats the keys of its table, and can add triggers and keys that hold for only some rows.
  const partitions = schema.relations.filter(({ partitionOf }) => partitionOf === relation);
  const inPartitions = partitions.flatMap((partition) => partition.constraints);
  const isOwnKey = (one: Constraint) =>
    isKey(one) && keys.every((other) => xor(other, one.columns).length > 0);
  if (isWritten(usage) && inPartitions.some(isOwnKey))
    return fail(
      `A partition of \`${table.name}\` has a key of its own, which the judge doesn’t model. Put it on the table.`,
    );
  const limitations = [
    ...columns.flatMap((column) => Object.values(column.limitations)),
    ...constraints.map(({ limitation }) => limitation),
    ...inPartitions.map(({ name, limitation }) => (name?.startsWith('trigger ') ? limitation : undefined)),
  ];
  return limitations.flatMap((one) => (one?.matters(usage, one.columns, relation) ? one.error : []));
}

/** PostgreSQL refuses to compare an enum with a string that is none of its labels. */
function listLabelErrors({ columns }: Relation, { where, line }: TableStatement): NotationSyntaxError[] {
  return listComparisons(where)
    .map(listOperands)
    .flatMap((sides) => {
      const column = columns.find(({ name }) =>
        sides.some((one) => one.kind === 'column' && !one.casts && one.name === name),
      );
      return sides.flatMap((one) =>
        one.kind === 'literal' &&
        typeof one.value === 'string' &&
        column?.enum?.labels.includes(one.value) === false
          ? new NotationSyntaxError(
              `\`'${one.value}'\` is not a label of the enum in \`${column.name}\`.`,
              line,
            )
          : [],
      );
    });
}

/** Gives a key to a table that declares none: a unique constraint that allows no nulls, or else a hidden column. */
function addMissingKey(table: Table): Table {
  const { key, columns, uniqueKeys } = table;
  if (key.length > 0 || !columns) return table;
  const unique = uniqueKeys.find(
    ({ columns: names, where }) =>
      !where && names.every((name) => columns.some((column) => column.name === name && column.isRequired)),
  );
  return unique
    ? { ...table, key: unique.columns, uniqueKeys: uniqueKeys.filter((one) => one !== unique) }
    : { ...table, key: [ROW_ID.name], columns: [...columns, ROW_ID] };
}

const labelLists = new WeakMap<Enum, Expression[]>();

/** The columns of an enum share one list, since it can be long. */
function listLabels(type: Enum): Expression[] {
  const labels = labelLists.get(type) ?? type.labels.map(toSchemaString);
  labelLists.set(type, labels);
  return labels;
}

function toTable(
  relation: Relation,
  usage: Usage,
  foreignKeys: readonly Constraint[],
  schema: Schema,
): Table {
  const { table, constraints } = relation;
  const keys = constraints.filter((one) => isKey(one) && !one.isPartlyRead);
  const columns = relation.columns.map(({ name, type, isRequired, defaultValue }) =>
    // A column that nothing uses stays null, so that no trace shows a value that was made up.
    defaultValue === UNREAD_VALUE && !usage.given.has(name) && !usage.read.has(name)
      ? { name, type }
      : { name, type, ...(isRequired && { isRequired }), ...(defaultValue && { defaultValue }) },
  );
  const checks = [
    ...constraints.flatMap(({ kind, where }) => (kind === 'check' && where) || []),
    ...relation.columns.flatMap(({ name, enum: type }): Condition | [] => {
      const right = type && listLabels(type);
      return right
        ? { kind: 'comparison', left: { kind: 'column', name }, operator: '=', right, isIn: true }
        : [];
    }),
  ];
  const references = foreignKeys.map(({ columns: own, parent = { name: '' }, parentColumns = [] }) => {
    const target = schema.find(parent);
    return { columns: own, parent: target ? schema.getName(target) : parent.name, parentColumns };
  });
  const named = keys.flatMap(({ name, columns: own, where }) =>
    name && !where ? [[name, own] as const] : [],
  );
  const keyed = addMissingKey({
    ...table,
    name: schema.getName(relation),
    key: findKey(relation),
    uniqueKeys: [
      ...keys
        .filter(({ kind }) => kind === 'unique')
        .map(({ columns: own, where }) => ({ columns: own, where })),
      ...table.uniqueKeys,
    ],
    ...((table.columns || columns.length > 0) && { columns }),
    ...(checks.length > 0 && { checks }),
    ...(references.length > 0 && { foreignKeys: references }),
    ...(named.length > 0 && { keyNames: Object.fromEntries(named) }),
  });
  // An index with no plain column becomes a copy of the key, which costs a write and serves no other query.
  const indexes = constraints
    .filter(({ kind, isPartlyRead }) => kind === 'index' || isPartlyRead)
    .map(({ columns: own, where }) => ({ key: own.length > 0 ? own : keyed.key, where }));
  const indexOptions = constraints.flatMap(({ columns: key, included = [], descending = [] }) =>
    included.length + descending.length > 0 ? { key, included, descending } : [],
  );
  return {
    ...keyed,
    indexes: [...table.indexes, ...indexes],
    ...(indexOptions.length > 0 && { indexOptions }),
  };
}

/**
 * Returns the tables that the flows use, directly or through a foreign key, and the names of the others, which can have
 * no effect on a verdict.
 *
 * @param errors Receives the limitations that matter.
 */
export function selectTables(
  schema: Schema,
  design: FlowDesign,
  errors: NotationSyntaxError[],
): Pick<FlowDesign, 'tables' | 'unusedTables'> {
  const statements = listAccesses(design, schema.relations);
  const accesses = statements.filter(isTableStatement);
  const valueUses = findValueUses(statements);
  const transactions = statements.flatMap((one) =>
    one.verb === 'transaction' ? [flattenStatements(one.statements).filter(isTableStatement)] : [],
  );
  // A query on a cache runs on the cache's table after a miss.
  const findSource = (name: string) => design.caches.find((cache) => cache.name === name)?.source;
  const listOwn = (relation: Relation) => {
    const name = schema.getName(relation);
    return accesses.filter(
      ({ verb, table }) => table === name || (verb === 'select' && findSource(table) === name),
    );
  };
  const used = new Set(schema.relations.filter((relation) => relation.isOwn || listOwn(relation).length > 0));
  const kept = new Set(used);
  const getUsage = memoize((relation: Relation) =>
    findUsage(relation, listOwn(relation), transactions, valueUses),
  );
  const removesRows = memoize((relation: Relation) =>
    listOwn(relation).some((one) => one.verb === 'delete' || findTtl(one) !== undefined),
  );
  const foreignKeys = new Set<Constraint>();
  for (const child of schema.relations)
    for (const key of child.constraints) {
      if (!key.parent) continue;
      const parent = schema.find(key.parent);
      const isParentUsed = parent !== undefined && used.has(parent);
      const isNeeded = used.has(child)
        ? isParentUsed || child.isOwn || key.columns.every((name) => isFilled(getUsage(child), [name], child))
        : isParentUsed && removesRows(parent);
      if (!isNeeded) continue;
      foreignKeys.add(key);
      kept.add(child).add(parent ?? child);
    }
  const tables = sortBy([...kept], [({ table }) => table.line]).map((relation) =>
    toTable(
      relation,
      getUsage(relation),
      relation.constraints.filter((key) => foreignKeys.has(key)),
      schema,
    ),
  );
  const defaults = [...kept].flatMap((relation) =>
    relation.columns.flatMap(
      ({ name, defaultValue }) => (getUsage(relation).omitted.has(name) && defaultValue) || [],
    ),
  );
  const sequenceErrors = listTerms([...defaults, ...statements.flatMap(listExpressions)]).flatMap(
    (term) => (term.kind === 'nextval' && schema.sequenceErrors.get(term.sequence ?? '')) || [],
  );
  const labelErrors = [...used].flatMap((relation) =>
    listOwn(relation).flatMap((one) => listLabelErrors(relation, one)),
  );
  errors.push(
    ...uniq([
      ...[...kept].flatMap((one) => listErrors(one, getUsage(one), schema)),
      ...labelErrors,
      ...sequenceErrors,
    ]).slice(0, MAX_ERRORS),
  );
  const unusedTables = schema.relations.filter((one) => !kept.has(one)).map((one) => schema.getName(one));
  return { tables, ...(unusedTables.length > 0 && { unusedTables }) };
}
