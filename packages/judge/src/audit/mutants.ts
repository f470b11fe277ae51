/**
 * Mutation testing for problems (DeMillo, Lipton & Sayward 1978). A mutant is a right design with one part dropped,
 * swapped or rewritten. If the judge still accepts it, either the part wasn't needed or the problem lacks a scenario or a rule.
 */
import { uniqBy } from 'es-toolkit';
import {
  formatAssignment,
  formatCondition,
  formatExpression,
  formatFlowDesign,
  formatStep,
  formatUniqueKey,
} from '../notation/format.ts';
import { expandNamedSteps } from '../notation/named-steps.ts';
import { findKnownNames } from '../notation/names.ts';
import { parseFlowDesign } from '../notation/parse.ts';
import { flattenStatements, isTableStatement, listConjuncts, mapStatements } from '../notation/queries.ts';
import { readFlowDesign } from '../notation/read.ts';
import {
  type Assignment,
  type ComparisonOperator,
  type Component,
  type Condition,
  type Expression,
  type Flow,
  type FlowDesign,
  RETRY_STATUS,
  type Statement,
  type StatementOf,
  type Table,
} from '../notation/syntax.ts';
import type { Brief } from '../problem/brief.ts';
import type { OperationSpecification } from '../problem/specification.ts';
import type { Mutant, Mutation } from './mutation.ts';
import { listRewrites } from './rewrites.ts';

export type { Mutant };

const createMutation = <Node>(kind: Mutant['kind'], change: string, node: Node): Mutation<Node> => ({
  kind,
  change,
  node,
});

/** Turns the mutations of a child into mutations of its parent. */
const lift = <Child, Parent>(mutations: readonly Mutation<Child>[], rebuild: (child: Child) => Parent) =>
  mutations.map((mutation): Mutation<Parent> => ({ ...mutation, node: rebuild(mutation.node) }));

/** Mutates one item of a list at a time. A mutation replaces its item with any number of items. */
const mutateEach = <Item extends { readonly line: number }>(
  items: readonly Item[],
  mutate: (item: Item) => Mutation<Item | Item[]>[],
): Mutation<readonly Item[]>[] =>
  items.flatMap((item, i) =>
    lift(mutate(item), (changed) => items.toSpliced(i, 1, ...([changed].flat() as Item[]))).map(
      (mutation) => ({ line: item.line, ...mutation }),
    ),
  );

/** Drops one item at a time, but never the only one. */
const dropEach = <Item>(kind: Mutant['kind'], items: readonly Item[], describe: (item: Item) => string) =>
  items.length > 1
    ? items.map((item, i) => createMutation(kind, `drop ${describe(item)}`, items.toSpliced(i, 1)))
    : [];

const REVERSED_OPERATORS: Partial<Record<ComparisonOperator, ComparisonOperator>> = {
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
};

function mutateCondition(condition: Condition): Mutation<Condition>[] {
  if ('operands' in condition) {
    const { operands } = condition;
    return lift(
      [
        ...dropEach('condition', operands, (operand) => `\`${formatCondition(operand)}\``),
        ...operands.flatMap((operand, i) => lift(mutateCondition(operand), (one) => operands.with(i, one))),
      ],
      (changed) => ({ ...condition, operands: changed }),
    );
  }
  if (condition.kind !== 'comparison') return [];
  const quoted = `\`${formatCondition(condition)}\``;
  const operator = REVERSED_OPERATORS[condition.operator];
  if (operator) return [createMutation('condition', `reverse ${quoted}`, { ...condition, operator })];
  return lift(
    dropEach('condition', condition.right, (value) => `\`${formatExpression(value)}\` from ${quoted}`),
    (right) => ({ ...condition, right }),
  );
}

function mutateWhere<Node extends { readonly where?: Condition }>(node: Node): Mutation<Node>[] {
  if (!node.where) return [];
  return lift<Condition | undefined, Node>(
    [
      createMutation('condition', `drop \`where ${formatCondition(node.where)}\``, undefined),
      ...mutateCondition(node.where),
    ],
    (where) => ({ ...node, where }),
  );
}

/** Drops each optional clause that a node has. `clauses` says how the notation writes each property. */
const dropClauses = <Node>(kind: Mutant['kind'], node: Node, clauses: { [Key in keyof Node]?: string }) =>
  (Object.keys(clauses) as (keyof Node)[])
    .filter((property) => node[property])
    .map((property) =>
      createMutation<Node>(kind, `drop \`${clauses[property]}\``, { ...node, [property]: undefined }),
    );

const dropAssignments = (values: readonly Assignment[]) =>
  dropEach('clause', values, (assignment) => `\`${formatAssignment(assignment)}\``);

function mutateInsert(insert: StatementOf<'insert'>): Mutation<Statement>[] {
  const { onConflict } = insert;
  const swapConflict = (action: string, changed: typeof onConflict) =>
    createMutation('clause', `${action} on conflict`, { ...insert, onConflict: changed, where: undefined });
  return [
    ...dropClauses('clause', insert, { ttlSeconds: 'ttl' }),
    ...(onConflict === 'nothing' ? [swapConflict('update', {})] : []),
    ...(typeof onConflict === 'object'
      ? [
          swapConflict('do nothing', 'nothing'),
          ...lift(dropAssignments(onConflict.set ?? []), (set) => ({ ...insert, onConflict: { set } })),
        ]
      : []),
  ];
}

function mutateSelect(select: StatementOf<'select'>): Mutation<Statement>[] {
  const { orderBy } = select;
  const reversed = orderBy && { ...select, orderBy: { ...orderBy, isDescending: !orderBy.isDescending } };
  return [
    ...(reversed ? [createMutation('sort order', 'reverse `order by`', reversed)] : []),
    ...dropClauses('sort order', select, { orderBy: 'order by' }),
    ...dropClauses('clause', select, { limit: 'limit', isForUpdate: 'for update' }),
  ];
}

/** @param names The names that the flow's trigger provides, any of which could be mistaken for the key. */
function mutateCall(call: StatementOf<'call'>, names: readonly string[]): Mutation<Statement>[] {
  if (!call.idempotencyKey) return [];
  return [
    ...dropClauses('key', call, { idempotencyKey: 'idempotency key' }),
    ...lift(
      [
        ...dropEach('key', call.idempotencyKey, (part) => `\`${formatExpression(part)}\` from the key`),
        ...names.map((name) =>
          createMutation<Expression[]>('key', `use \`:${name}\` as the key`, [{ kind: 'name', name }]),
        ),
      ],
      (idempotencyKey) => ({ ...call, idempotencyKey }),
    ),
  ];
}

function mutateReturn(reply: StatementOf<'return'>): Mutation<Statement>[] {
  if (reply.status !== 'ok')
    return [createMutation('reply', `return \`ok\` for \`${reply.status}\``, { ...reply, status: 'ok' })];
  return lift(
    dropEach('reply', reply.values, (value) => `\`${formatExpression(value)}\` from the reply`),
    (values) => ({ ...reply, values }),
  );
}

/** Mutates what is particular to a statement's verb. */
function mutateBody(statement: Statement, names: readonly string[]): Mutation<Statement | Statement[]>[] {
  switch (statement.verb) {
    case 'insert':
      return mutateInsert(statement);
    case 'update':
      return [
        ...lift(dropAssignments(statement.values), (values) => ({ ...statement, values })),
        ...dropClauses('clause', statement, { ttlSeconds: 'ttl', limit: 'limit' }),
      ];
    case 'delete':
      return [];
    case 'select':
      return mutateSelect(statement);
    case 'transaction':
      return [
        createMutation('statement', 'run its statements without a transaction', [...statement.statements]),
        ...dropClauses('clause', statement, { isolation: statement.isolation ?? '' }),
        ...lift(mutateBlock(statement.statements, names), (statements) => ({ ...statement, statements })),
      ];
    case 'send':
      return dropClauses('clause', statement, { delay: 'after' });
    case 'call':
      return mutateCall(statement, names);
    case 'compute':
    case 'lease':
    case 'run':
    case 'wait':
    case 'compensate':
    case 'loop':
    case 'commit':
    case 'rollback':
      return [];
    case 'if':
      return lift(mutateCondition(statement.condition), (condition) => ({ ...statement, condition }));
    case 'return':
      return mutateReturn(statement);
  }
}

function mutateBlock(
  block: readonly Statement[],
  names: readonly string[],
): Mutation<readonly Statement[]>[] {
  const changes = mutateEach(block, (statement) => [
    ...(statement.verb === 'return'
      ? []
      : [createMutation<Statement[]>('statement', `drop \`${formatStep(statement)}\``, [])]),
    ...(statement.verb === 'if' || statement.verb === 'loop'
      ? []
      : dropClauses('condition', statement, { exit: 'else' })),
    ...(isTableStatement(statement) ? mutateWhere(statement) : []),
    ...mutateBody(statement, names),
    ...lift(mutateBlock(statement.exit ?? [], names), (exit) => ({ ...statement, exit })),
    ...lift(mutateBlock(statement.otherwise ?? [], names), (otherwise) => ({ ...statement, otherwise })),
    ...lift(mutateBlock(statement.onTimeout ?? [], names), (onTimeout) => ({
      ...statement,
      onTimeout: onTimeout.length > 0 ? onTimeout : undefined,
    })),
  ]);
  const swaps = block.flatMap((statement, i) => {
    const next = block[i + 1];
    if (!next || next.verb === 'return') return [];
    const swapped = block.toSpliced(i, 2, next, statement);
    return {
      line: statement.line,
      ...createMutation('statement', `run \`${formatStep(next)}\` first`, swapped),
    };
  });
  return [...changes, ...swaps];
}

function mutateFlow(flow: Flow, names: readonly string[]): Mutation<Flow | Flow[]>[] {
  const { trigger, forEachRow } = flow;
  return [
    ...(trigger.kind === 'operation' ? [] : [createMutation<Flow[]>('statement', 'drop the flow', [])]),
    ...lift(trigger.kind === 'change' ? mutateWhere(trigger) : [], (one) => ({ ...flow, trigger: one })),
    ...lift(forEachRow ? mutateWhere(forEachRow) : [], (one) => ({ ...flow, forEachRow: one })),
    ...dropClauses('clause', flow, { lease: 'with lease', routing: 'routed by' }),
    ...lift(mutateBlock(flow.statements, names), (statements) => ({ ...flow, statements })),
  ];
}

const dropKeyColumns = (key: readonly string[]) =>
  dropEach('key', key, (column) => `\`${column}\` from \`(${key.join(', ')})\``);

function mutateTable(table: Table): Mutation<Table>[] {
  const { key, uniqueKeys } = table;
  const reversal = createMutation('key', 'reverse the columns of the key', key.toReversed());
  return [
    ...lift([...dropKeyColumns(key), reversal], (changed) => ({ ...table, key: changed })),
    ...lift(
      uniqueKeys.flatMap((unique, i) => [
        createMutation('key', `drop \`${formatUniqueKey(unique)}\``, uniqueKeys.toSpliced(i, 1)),
        ...lift(dropKeyColumns(unique.columns), (columns) => uniqueKeys.with(i, { ...unique, columns })),
        ...lift(mutateWhere(unique), (changed) => uniqueKeys.with(i, changed)),
      ]),
      (changed) => ({ ...table, uniqueKeys: changed }),
    ),
  ];
}

const mutateComponent = (component: Component): Mutation<Component>[] => [
  ...dropClauses('key', component, { key: 'key' }),
  ...lift(dropKeyColumns(component.key ?? []), (key) => ({ ...component, key })),
];

/** Pairs the lines of the nodes that have the same place in two syntax trees. */
function pairLines(first: unknown, second: unknown): [number, number][] {
  if (!first || !second || typeof first !== 'object' || typeof second !== 'object') return [];
  return Object.entries(first).flatMap(([key, value]): [number, number][] =>
    key === 'line' ? [[value, Reflect.get(second, key)]] : pairLines(value, Reflect.get(second, key)),
  );
}

function toMutants(brief: Brief, design: FlowDesign, mutations: readonly Mutation<FlowDesign>[]): Mutant[] {
  const original = formatFlowDesign(design);
  const mutants = mutations.map(({ node, line = 1, ...rest }) => ({
    ...rest,
    line,
    text: formatFlowDesign(node),
    mapLines: () => new Map(pairLines(parseFlowDesign(formatFlowDesign(node)).design, node)),
  }));
  return uniqBy(mutants, (mutant) => mutant.text)
    .filter((mutant) => mutant.text !== original && readFlowDesign(brief, mutant.text).errors.length === 0)
    .sort((a, b) => a.line - b.line);
}

/**
 * Lists the designs that differ from a given one by one statement, condition, key, sort order, clause, reply or rewrite. Sizes
 * and durations are never changed. Duplicates, and changes that leave a mistake in the text, are left out.
 *
 * @param text A design without mistakes.
 * @returns The mutants in order of line.
 * @example
 * const survivors = listMutants(createBrief(payments), text).filter(
 *   (mutant) => judgeDesign(payments, mutant.text).verdict === 'accepted',
 * );
 */
export function listMutants(brief: Brief, text: string): Mutant[] {
  // This design has no implied components, which a mutant would otherwise have to declare.
  const { design } = parseFlowDesign(text);
  const { fromTrigger } = findKnownNames(brief, design, 'all');
  const mutations: Mutation<FlowDesign>[] = [
    ...listRewrites(design),
    ...lift(mutateEach(design.components, mutateComponent), (components) => ({ ...design, components })),
    ...lift(mutateEach(design.tables, mutateTable), (tables) => ({ ...design, tables })),
    ...lift(
      mutateEach(design.caches, (cache) => dropClauses('clause', cache, { hasLeases: 'leases' })),
      (caches) => ({ ...design, caches }),
    ),
    ...lift(
      mutateEach(design.flows, (flow) => mutateFlow(flow, [...(fromTrigger.get(flow) ?? [])])),
      (flows) => ({ ...design, flows }),
    ),
    ...lift(
      mutateEach(design.namedSteps, (steps) =>
        lift(mutateBlock(steps.statements, []), (statements) => ({ ...steps, statements })),
      ),
      (namedSteps) => ({ ...design, namedSteps }),
    ),
  ];
  return toMutants(brief, design, mutations);
}

const toLiteral = (value: number | null): Expression => ({ kind: 'literal', value });

const compareWithOne = (value: number): Condition => ({
  kind: 'comparison',
  left: toLiteral(1),
  operator: '=',
  right: [toLiteral(value)],
});

/** The notation can't write an empty list, so this makes a query yield one. */
function findNothing(statement: Statement): Statement {
  if (statement.verb !== 'select') return statement;
  const operands = [...listConjuncts(statement.where), compareWithOne(0)];
  return { ...statement, where: { kind: 'and', operands } };
}

function mutateReplies(design: FlowDesign, flow: Flow, operation: OperationSpecification): Mutation<Flow>[] {
  const place = { line: flow.line, text: '' };
  const all = flattenStatements(flow.statements);
  const rewrite = (replace: (statement: Statement) => Statement) =>
    mapStatements({ ...design, flows: [flow] }, replace).flows.flatMap(({ statements }) => statements);
  const mutate = (change: string, statements: readonly Statement[]) =>
    createMutation('constant reply', change, { ...flow, statements });

  const hasEffects = all.some(({ verb }) => ['insert', 'update', 'delete', 'send', 'call'].includes(verb));
  const hasValues =
    operation.returns?.length || all.some((one) => one.verb === 'return' && one.values.length > 0);
  const inputs = operation.fields.map((name): Expression => ({ kind: 'name', name }));
  const replies = [
    ...['ok', RETRY_STATUS, ...(operation.refusals ?? [])].map((status) => ({ status, values: [] })),
    // Where nobody looks at a reply's values, these would all mean `ok`.
    ...(hasValues ? [toLiteral(null), toLiteral(0), ...inputs] : []).map((value) => ({
      status: 'ok',
      values: [value],
    })),
  ].map((reply): StatementOf<'return'> => ({ ...place, verb: 'return', ...reply }));

  const mutations = replies.flatMap((reply) => {
    const quoted = `\`${formatStep(reply)}\``;
    // The statements stay below the reply, because the other flows need a writer for each of their columns and queues.
    const exit: Statement = { ...place, verb: 'if', condition: compareWithOne(1), exit: [reply] };
    const idle = mutate(`do nothing but ${quoted}`, [exit, ...flow.statements]);
    if (!hasEffects || reply.status === RETRY_STATUS) return idle;
    const work = rewrite((one) =>
      one.verb === 'return' && one.status !== RETRY_STATUS ? { ...reply, line: one.line } : one,
    );
    const isComplete = work.some(({ verb }) => verb === 'return') || formatStep(reply) === 'return ok';
    return [idle, mutate(`do the work, but always ${quoted}`, isComplete ? work : [...work, reply])];
  });
  return hasValues ? [...mutations, mutate('find no rows', rewrite(findNothing))] : mutations;
}

/**
 * Lists the designs in which one operation always gives the same reply, either instead of its work or after it. The replies
 * are `ok`, `retry` and each refusal, and for an operation that returns values, also null, 0, each input and an empty list.
 *
 * @param text A design without mistakes.
 * @returns The mutants in order of line, which is that of the operation's trigger.
 */
export function listConstantReplies(brief: Brief, text: string): Mutant[] {
  // Named steps can reply too, and the other flows that run them must not change.
  const design = { ...expandNamedSteps(parseFlowDesign(text).design, Infinity).design, namedSteps: [] };
  const mutations = mutateEach(design.flows, (flow) => {
    const operation = flow.trigger.kind === 'operation' && brief.operations[flow.trigger.operation];
    return operation ? mutateReplies(design, flow, operation) : [];
  });
  return toMutants(
    brief,
    design,
    lift(mutations, (flows) => ({ ...design, flows })),
  );
}
