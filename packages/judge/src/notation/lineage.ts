/** Follows each of the problem's fields through names, columns and messages, to see where its values can end up. */
import { intersection, memoize, union } from 'es-toolkit';
import type { Specification } from '../problem/specification.ts';
import { listFieldsOfSameKind } from '../problem/values.ts';
import { isId } from './ids.ts';
import { COPY_NUMBER_COLUMN, findTable, hasOffset, listColumns } from './names.ts';
import {
  findLease,
  flattenExpression,
  flattenStatements,
  isChoice,
  isTableStatement,
  listAssignments,
  listTerms,
  receivesFrom,
  sendsNames,
} from './queries.ts';
import type { Expression, Flow, FlowDesign, StatementOf, Table } from './syntax.ts';

/** The origin of a value that the design makes up and that differs each time: an id, a time or a counter. */
export const GENERATED = '$generated';

/** A value such as `floor(now / 1 h)` or `floor(:seq / 1000)`, which stays the same for a while and then moves on. */
interface Bucket {
  /** In seconds if it divides a time, and otherwise in steps of the counter that it divides. */
  readonly width: number;
  readonly isTime: boolean;
}

/** An origin is the name of a field, `GENERATED`, or a literal in quotes. */
export interface Lineage {
  listColumnOrigins(table: string, column: string): string[];
  listOrigins(flow: Flow, expression: Expression): string[];
  /** Returns the bucket that a column holds, if it holds one. */
  findBucket(table: string, column: string): Bucket | undefined;
  /** Whether a column keeps getting values that it never had, because they come from the clock, an ID or a counter. */
  isUnbounded(table: string, column: string): boolean;
  /** These two leave out what has only been hashed, which decides where a row goes but is not stored in it. */
  listColumnContents(table: string, column: string): string[];
  listContents(flow: Flow, expression: Expression): string[];
  /**
   * Lists the origins by which a flow's replies can have a field's values: the field itself, or else the stored fields
   * of the same kind. One user's `target` is another's `user`, for example.
   */
  listReplyOrigins(flow: Flow, field: string): string[];
  /** Lists the `now`s and the ID functions whose values an expression can have, other than as the inputs of a hash. */
  listGenerators(expression: Expression, flow: Flow, table: string): Expression[];
  /** Lists the tables in which some column can hold a field's values. */
  listTablesWith(field: string): Table[];
  /** Finds all that an expression's value has come through. Its columns are those of `table`. A table's first rows have no flow. */
  traceSources(expression: Expression, flow: Flow | undefined, table: string): Sources;
}

interface Sources {
  readonly origins: readonly string[];
  readonly columns: readonly { readonly table: string; readonly column: string }[];
  /** The queries whose `count(*)` it can be. */
  readonly counts: readonly StatementOf<'select'>[];
}

/** Lists the first value of each of a flow's replies, which is the new one if its operation `generates` a field. */
export const listGeneratedReplies = ({ statements }: Flow): { value: Expression; line: number }[] =>
  flattenStatements(statements).flatMap((one) =>
    one.verb === 'return' && one.values[0] ? { value: one.values[0], line: one.line } : [],
  );

export function traceLineage(specification: Specification, design: FlowDesign): Lineage {
  // The graph's nodes are strings. An origin is a node without sources, and only the others contain a slash.
  const sources = new Map<string, string[]>();
  const link = (node: string, from: readonly string[]) =>
    sources.set(node, [...(sources.get(node) ?? []), ...from]);
  const getColumnNode = (table: string, column: string) => `${findTable(design, table)?.name}/${column}`;
  const getNameNode = (flow: Flow, name: string) => `${flow.line}/${name}`;
  const getFieldNode = (field: string) => specification.fields[field]?.list?.of ?? field;

  const formulaNodes = new Map<Expression, string>();
  const formulas = new Map<string, Expression>();
  /** The terms of each sum. A counter is a sum that is among the sources of its own terms. */
  const addends = new Map<string, string[]>();
  /** The nodes whose values an operation gives out as one of the problem's fields. */
  const generatedNodes = new Set<string>();

  /** A hash is as varied as its inputs. Any other formula makes up a value. */
  function getFormulaNode(formula: Expression): string {
    const node = formulaNodes.get(formula) ?? `/${formulaNodes.size}`;
    if (!formulas.has(node) && formula.kind !== 'hash') link(node, [GENERATED]);
    formulaNodes.set(formula, node);
    formulas.set(node, formula);
    return node;
  }

  function listNodes(expression: Expression, getNode: (name: string) => string, table = ''): string[] {
    if (expression.kind === 'name') return [getNode(expression.name)];
    if (expression.kind === 'column') return [getColumnNode(table, expression.name)];
    if (expression.kind === 'literal') return [`'${expression.value}'`];
    if ('left' in expression && isChoice(expression))
      return [expression.left, expression.right].flatMap((term) => listNodes(term, getNode, table));
    const listInputs = (inputs: readonly Expression[]) =>
      inputs.flatMap((term) => (term.kind === 'literal' ? [] : listNodes(term, getNode, table)));
    const node = getFormulaNode(expression);
    if ('left' in expression) {
      const inputs = listInputs([expression.left, expression.right]);
      if (expression.kind === '+') addends.set(node, inputs);
      return [node, ...inputs];
    }
    if (expression.kind === 'hash' && !generatedNodes.has(node))
      sources.set(node, union(sources.get(node) ?? [], listInputs(expression.inputs)));
    return [node];
  }

  for (const { name, initialRows, loadedFrom = '' } of design.tables) {
    for (const column of listColumns(design, loadedFrom))
      link(getColumnNode(name, column), [getColumnNode(loadedFrom, column)]);
    for (const { column, value } of initialRows?.values ?? [])
      link(getColumnNode(name, column), listNodes(value, getFieldNode));
    if (initialRows?.copies) link(getColumnNode(name, COPY_NUMBER_COLUMN), [GENERATED]);
  }
  const allNames = new Set([
    'offset',
    'token',
    ...Object.keys(specification.fields),
    ...design.tables.flatMap(({ name }) => listColumns(design, name)),
  ]);
  const sends: [Flow, string][] = [];
  const counts: [node: string, query: StatementOf<'select'>][] = [];
  const buckets: { node: string; bucket: Bucket; dividends: string[] }[] = [];
  for (const flow of design.flows) {
    const { trigger, forEachRow } = flow;
    const getNode = (name: string) => getNameNode(flow, name);
    // Anywhere else, these two are ordinary names.
    if (hasOffset(design, flow)) link(getNode('offset'), [GENERATED]);
    if (findLease(flow)) link(getNode('token'), [GENERATED]);
    if (trigger.kind === 'operation')
      for (const field of specification.operations[trigger.operation]?.fields ?? [])
        link(getNode(field), [getFieldNode(field)]);
    for (const table of [trigger.kind === 'change' ? trigger.table : undefined, forEachRow?.table])
      for (const column of listColumns(design, table ?? ''))
        link(getNode(column), [getColumnNode(table ?? '', column)]);
    for (const statement of flattenStatements(flow.statements)) {
      if (sendsNames(statement)) sends.push([flow, statement.queue]);
      if (statement.verb === 'call')
        for (const name of specification.calls?.[statement.name]?.returns ?? [])
          link(getNode(name), [getFieldNode(name)]);
      if (statement.verb === 'compute')
        for (const { name, value } of statement.results) {
          allNames.add(name);
          link(getNode(name), listNodes(value, getNode));
        }
      if (!isTableStatement(statement)) continue;
      const { table } = statement;
      for (const { column, value } of listAssignments(statement)) {
        const node = getColumnNode(table, column);
        link(node, listNodes(value, getNode, table));
        for (const part of flattenExpression(value)) {
          if (part.kind !== 'floor' || part.right.kind !== 'literal') continue;
          const isTime = part.right.isDuration || listTerms([part.left]).some(({ kind }) => kind === 'now');
          const bucket = { width: Number(part.right.value), isTime };
          if (bucket.width > 0)
            buckets.push({ node, bucket, dividends: listNodes(part.left, getNode, table) });
        }
      }
      for (const { name, column, aggregate } of 'outputs' in statement ? statement.outputs : []) {
        allNames.add(name);
        link(getNode(name), [column && aggregate !== 'count' ? getColumnNode(table, column) : GENERATED]);
        if (aggregate === 'count' && statement.verb === 'select') counts.push([getNode(name), statement]);
      }
    }
  }
  for (const [sender, queue] of sends)
    for (const receiver of design.flows.filter((flow) => receivesFrom(flow, queue)))
      for (const name of allNames) link(getNameNode(receiver, name), [getNameNode(sender, name)]);

  function findReachableNodes(start: readonly string[], stopsAtHashes = false): Set<string> {
    const reached = new Set(start);
    for (const node of reached)
      if (!stopsAtHashes || formulas.get(node)?.kind !== 'hash')
        for (const source of sources.get(node) ?? []) reached.add(source);
    return reached;
  }
  const listReachableOrigins = (start: readonly string[], stopsAtHashes = false) =>
    [...findReachableNodes(start, stopsAtHashes)].filter((node) => !node.includes('/'));
  const listColumnsAmong = (nodes: ReadonlySet<string>) =>
    design.tables.flatMap(({ name }) =>
      listColumns(design, name)
        .filter((column) => nodes.has(getColumnNode(name, column)))
        .map((column) => ({ table: name, column })),
    );
  const listFlowNodes = (flow: Flow, expression: Expression, table?: string) =>
    listNodes(expression, (name) => getNameNode(flow, name), table);

  // A value that the design gives out comes back in requests, so from then on it is as popular as that field.
  for (const flow of design.flows) {
    const operation =
      flow.trigger.kind === 'operation' ? specification.operations[flow.trigger.operation] : undefined;
    if (!operation?.generates) continue;
    const replies = listGeneratedReplies(flow).flatMap(({ value }) => listFlowNodes(flow, value));
    for (const node of findReachableNodes(replies, true))
      if (formulas.has(node) || sources.get(node)?.includes(GENERATED)) {
        generatedNodes.add(node);
        sources.set(node, [operation.generates.field]);
      }
  }

  // The graph is complete now, and the Capacity test asks about the same columns again and again.
  function memoizeByColumn<Result>(find: (node: string) => Result) {
    const memoized = memoize(find);
    return (table: string, column: string) => memoized(getColumnNode(table, column));
  }

  return {
    listColumnContents: memoizeByColumn((node) => listReachableOrigins([node], true)),
    listContents: (flow, expression) => listReachableOrigins(listFlowNodes(flow, expression), true),
    listReplyOrigins(flow, field) {
      const replies = flattenStatements(flow.statements)
        .flatMap((one) => (one.verb === 'return' ? one.values : []))
        .flatMap((value) => listFlowNodes(flow, value));
      if (listReachableOrigins(replies, true).includes(field)) return [field];
      const columns = listColumnsAmong(findReachableNodes(replies, true));
      const stored = listReachableOrigins(
        columns.map(({ table, column }) => getColumnNode(table, column)),
        true,
      );
      return intersection(stored, listFieldsOfSameKind(specification, field));
    },
    listGenerators: (expression, flow, table) =>
      [...findReachableNodes(listFlowNodes(flow, expression, table), true)]
        .flatMap((node) => formulas.get(node) ?? [])
        .filter((formula) => formula.kind === 'now' || isId(formula)),
    listColumnOrigins: memoizeByColumn((node) => listReachableOrigins([node])),
    isUnbounded: memoizeByColumn((start) => {
      const reached = [...findReachableNodes([start])];
      const isCounter = (node: string) =>
        addends.get(node)?.some((addend) => findReachableNodes([addend]).has(node));
      // A remainder starts over, as the slots of a ring do.
      if (reached.some((node) => formulas.get(node)?.kind === '%')) return false;
      return reached.some((node) => {
        const formula = formulas.get(node);
        if (!sources.get(node)?.includes(GENERATED) || node.endsWith(`/${COPY_NUMBER_COLUMN}`)) return false;
        return !formula || !('left' in formula) || isCounter(node);
      });
    }),
    findBucket(table, column) {
      if (buckets.length === 0) return undefined;
      const reached = findReachableNodes([getColumnNode(table, column)]);
      // A share of a field, such as a cell of a map, has many values at once.
      const hasField = (nodes: readonly string[]) =>
        listReachableOrigins(nodes).some((origin) => origin in specification.fields);
      return buckets.find(
        ({ node, bucket, dividends }) => reached.has(node) && (bucket.isTime || !hasField(dividends)),
      )?.bucket;
    },
    listTablesWith: (field) =>
      design.tables.filter(({ name }) =>
        listReachableOrigins(
          listColumns(design, name).map((column) => getColumnNode(name, column)),
          true,
        ).includes(field),
      ),
    listOrigins: (flow, expression) => listReachableOrigins(listFlowNodes(flow, expression)),
    traceSources(expression, flow, table) {
      const start = listNodes(
        expression,
        (name) => (flow ? getNameNode(flow, name) : getFieldNode(name)),
        table,
      );
      const reached = findReachableNodes(start);
      return {
        origins: listReachableOrigins(start),
        columns: listColumnsAmong(reached),
        counts: counts.filter(([node]) => reached.has(node)).map(([, query]) => query),
      };
    },
  };
}
