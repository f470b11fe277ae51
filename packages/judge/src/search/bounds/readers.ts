/**
 * Races a reader against every cached read. A scenario's own clients rarely read at the worst moment, but in production
 * someone always does: it misses, loads the old row, and stores it just after the writer has invalidated the cache.
 *
 * The reader runs only the reads that lead to the cached one, and the fill. It sends and calls nothing, and no rule
 * knows of it, so all that it can change is what the cache holds.
 */

import { getElementOrThrow } from '@quorum/util';
import { pick, uniqBy } from 'es-toolkit';
import { Environment } from '../../interpreter/environment.ts';
import { endsFlow } from '../../notation/branches.ts';
import { listManualFills } from '../../notation/manual-caches.ts';
import { getTable, listCacheChain, listStatements } from '../../notation/names.ts';
import {
  findTtl,
  flattenStatements,
  isTableStatement,
  listExpressions,
  listReferences,
  receivesFrom,
} from '../../notation/queries.ts';
import type { Condition, Flow, FlowDesign, Statement, StatementOf } from '../../notation/syntax.ts';
import { READER } from '../../problem/history.ts';
import {
  listRequestedOperations,
  type Rule,
  type Scenario,
  type Script,
  type Specification,
} from '../../problem/specification.ts';
import { DEFAULT_HORIZON_SECONDS } from '../../problem/timing.ts';

/** What a reader runs to miss a cache and fill it again. */
interface Refill {
  readonly statements: readonly Statement[];
  /** The cache and those behind it, nearest first. A table that a flow fills by hand counts as a cache. */
  readonly caches: readonly { readonly name: string; readonly source: string; readonly ttlSeconds: number }[];
}

interface ReaderRace {
  /** The operation whose reads the reader runs. */
  readonly operation: string;
  readonly cache: string;
  /** These have the reader's operation and flow added. */
  readonly specification: Specification;
  readonly design: FlowDesign;
  /** A copy of each scenario with the reader's request, for each key that the scenario's own requests have. */
  readonly scenarios: readonly Scenario[];
}

export const isWrite = (statement: Statement): statement is StatementOf<'insert' | 'update' | 'delete'> =>
  isTableStatement(statement) && statement.verb !== 'select';

/** Lists the flows that a statement's message or change starts. */
const listStartedFlows = (design: FlowDesign, statement: Statement): Flow[] =>
  design.flows.filter((flow) =>
    statement.verb === 'send'
      ? receivesFrom(flow, statement.queue)
      : isWrite(statement) && flow.trigger.kind === 'change' && flow.trigger.table === statement.table,
  );

/** Lists the statements of these flows, and of all the background work that they can start. */
export function listReachableStatements(design: FlowDesign, flows: readonly Flow[]): Statement[] {
  const reached = new Set(flows.flatMap(({ statements }) => flattenStatements(statements)));
  for (const statement of reached)
    for (const { statements } of listStartedFlows(design, statement))
      for (const one of flattenStatements(statements)) reached.add(one);
  return [...reached];
}

/** Lists the statements that can run while these scripts do. */
function listStatementsDuring(design: FlowDesign, scripts: readonly Script[]): Statement[] {
  const operations = listRequestedOperations(scripts);
  return listReachableStatements(
    design,
    design.flows.filter(
      ({ trigger }) =>
        trigger.kind === 'timer' || (trigger.kind === 'operation' && operations.includes(trigger.operation)),
    ),
  );
}

const isKeptByReader = ({ verb }: Statement) => ['select', 'compute', 'if', 'loop'].includes(verb);

const createReturn = (line: number): Statement => ({
  verb: 'return',
  status: 'ok',
  values: [],
  text: 'return',
  line,
});

/**
 * Lists the reads and conditions that lead to each read of a declared cache, in these statements and in the flows that
 * they start.
 *
 * @param skipped The writes, messages and calls that the reader has left out so far.
 */
function* listDeclaredRefills(
  design: FlowDesign,
  statements: readonly Statement[],
  skipped: readonly Statement[] = [],
): Generator<Refill> {
  const [statement, ...rest] = statements;
  if (!statement) return;
  if (!isKeptByReader(statement)) {
    const effects = flattenStatements([statement]).filter((one) => !skipped.includes(one));
    for (const { statements: background } of effects.flatMap((one) => listStartedFlows(design, one)))
      yield* listDeclaredRefills(design, background, [...skipped, ...effects]);
    yield* listDeclaredRefills(design, rest, [...skipped, ...effects]);
    return;
  }
  const stop = createReturn(statement.line);
  if (statement.verb === 'select') {
    // A real request would see its own write, so a reader without that write could cache what nobody ever reads.
    const { name } = getTable(design, statement.table);
    if (skipped.some((one) => isWrite(one) && one.table === name)) return;
    const caches = listCacheChain(design, statement.table);
    if (caches.length > 0)
      yield { statements: [{ ...statement, exit: undefined, missesCache: true }], caches };
  }
  const { exit, otherwise } = statement;
  for (const refill of listDeclaredRefills(design, exit ?? [], skipped))
    yield {
      ...refill,
      statements: [{ ...statement, exit: [...refill.statements, stop], otherwise: undefined }],
    };
  for (const refill of listDeclaredRefills(design, otherwise ?? [], skipped))
    yield {
      ...refill,
      statements: [{ ...statement, exit: [stop], otherwise: undefined }, ...refill.statements],
    };
  for (const refill of listDeclaredRefills(design, rest, skipped)) {
    const tables = flattenStatements(refill.statements)
      .filter(isTableStatement)
      .map(({ table }) => getTable(design, table).name);
    yield { ...refill, statements: [...keepReads([statement], tables), ...refill.statements] };
  }
}

/** Keeps the reads and conditions of a block. A path stops where it would return, or write one of these tables. */
function keepReads(block: readonly Statement[], tables: readonly string[]): Statement[] {
  const keep = (branch: readonly Statement[] | undefined, line: number) =>
    branch && (endsFlow(branch) ? [createReturn(line)] : keepReads(branch, tables));
  const kept: Statement[] = [];
  for (const one of block) {
    const { exit, otherwise, line } = one;
    if (isKeptByReader(one)) kept.push({ ...one, exit: keep(exit, line), otherwise: keep(otherwise, line) });
    else if (flattenStatements([one]).some((part) => isWrite(part) && tables.includes(part.table)))
      return [...kept, createReturn(line)];
  }
  return kept;
}

/** No row meets this condition. */
const NEVER: Condition = { kind: 'or', operands: [] };

/** Lists the refills of caches that a flow fills by hand with something that it returns, if that is all that it writes. */
function* listManualRefills(design: FlowDesign, flow: Flow): Generator<Refill> {
  const all = flattenStatements(flow.statements);
  const writes = all.filter(isWrite);
  const fill = listManualFills(design, flow).find(({ table }) => writes.every((one) => one.table === table));
  const returned = all.flatMap((one) => (one.verb === 'return' ? one.values : []));
  if (!fill || !listReferences('name', returned).some((name) => fill.copiedNames.includes(name))) return;
  const { table: cache, lookup, loads } = fill;
  const strip = (statements: readonly Statement[]): Statement[] =>
    statements.flatMap((one) => {
      if (one.verb === 'send' || one.verb === 'call') return [];
      if (one.verb === 'return') return createReturn(one.line);
      const [exit, otherwise] = [one.exit, one.otherwise].map((branch) => branch && strip(branch));
      return { ...one, exit, otherwise, ...(one === lookup && { where: NEVER }) };
    });
  const ttlSeconds = Math.max(...writes.map((one) => findTtl(one) ?? (one.verb === 'insert' ? Infinity : 0)));
  const caches = loads.flatMap(({ table }) => [
    { name: cache, source: table, ttlSeconds },
    ...listCacheChain(design, table),
  ]);
  yield { statements: strip(flow.statements), caches };
}

/** A request that goes on to invalidate the cache cleans up after itself, which a reader would not. */
function listRefills(design: FlowDesign, flow: Flow): Refill[] {
  const invalidated = listReachableStatements(design, [flow]).flatMap((one) =>
    one.verb === 'delete' ? one.table : [],
  );
  return [
    ...[...listDeclaredRefills(design, flow.statements)].filter(
      ({ caches }) => !caches.some(({ name }) => invalidated.includes(name)),
    ),
    ...listManualRefills(design, flow),
  ];
}

/** Whether an old row that is cached during a scenario could reach one of its requests. */
function canBeStale(design: FlowDesign, scenario: Scenario, { caches }: Refill): boolean {
  const { clients, later = [], withinSeconds } = scenario;
  const concurrent = listStatementsDuring(design, clients);
  if (!concurrent.some((one) => isWrite(one) && caches.some(({ source }) => source === one.table)))
    return false;
  // Unless the clock stops, whatever has a short TTL is gone before the later requests.
  const canLast =
    withinSeconds !== undefined || caches.some(({ ttlSeconds }) => ttlSeconds >= DEFAULT_HORIZON_SECONDS);
  const readNames = [...concurrent, ...(canLast ? listStatementsDuring(design, later) : [])].flatMap((one) =>
    one.verb === 'select'
      ? [one.table, ...listCacheChain(design, one.table).map(({ source }) => source)]
      : [],
  );
  return caches.some(({ name }) => readNames.includes(name));
}

/** Lists the values with which a scenario's concurrent and later requests are sent. */
function listRequestFields(specification: Specification, scenario: Scenario) {
  const environment = new Environment(specification, scenario);
  return [...scenario.clients, ...(scenario.later ?? [])].flatMap(([client, ...requests]) =>
    requests.map((request) => {
      const fields = typeof request === 'string' ? undefined : request.fields;
      return {
        ...environment.getFields(client),
        ...(typeof fields === 'function' ? fields([], () => []) : fields),
      };
    }),
  );
}

/**
 * Faults and pauses matter to a cache by losing or overtaking what keeps it fresh. If only its TTL does, the reader has
 * nothing to find with them, and leaving them out makes the search several times smaller.
 */
function selectRules(design: FlowDesign, { rules }: Scenario, { caches }: Refill): readonly Rule[] {
  const isMaintained = listStatements(design).some(
    (one) => isWrite(one) && caches.some(({ name }) => name === one.table),
  );
  return isMaintained ? rules : rules.map((rule) => ({ ...rule, holds: 'normally' }));
}

/** Lists a race for each cached read that could go stale in some scenario. */
export function listReaderRaces(specification: Specification, design: FlowDesign): ReaderRace[] {
  return design.flows.flatMap((flow) => {
    const operation = flow.trigger.kind === 'operation' ? flow.trigger.operation : '';
    const original = specification.operations[operation];
    if (!original) return [];
    const name = `${operation} (reads only)`;
    return listRefills(design, flow).flatMap((refill) => {
      const { statements, caches } = refill;
      const names = listReferences('name', flattenStatements(statements).flatMap(listExpressions));
      const usedFields = original.fields.filter(
        (field) => names.includes(field) || field === flow.routing?.name,
      );
      const scenarios = specification.scenarios
        .filter((scenario) => canBeStale(design, scenario, refill))
        .flatMap((scenario) => {
          const rules = selectRules(design, scenario, refill);
          const { readerFields = listRequestFields(specification, scenario) } = scenario;
          const keys = readerFields.map((fields) => pick(fields, usedFields));
          return uniqBy(keys, (fields) => JSON.stringify(fields)).map((fields) => {
            const reader: Script = [READER, { operation: name, fields }];
            return { ...scenario, rules, clients: [...scenario.clients, reader] };
          });
        });
      if (scenarios.length === 0) return [];
      const trigger = { kind: 'operation', operation: name } as const;
      const readerFlow = { trigger, statements, ...pick(flow, ['service', 'routing', 'text', 'line']) };
      return {
        operation,
        cache: getElementOrThrow(caches, 0).name,
        specification: { ...specification, operations: { ...specification.operations, [name]: original } },
        design: { ...design, flows: [...design.flows, readerFlow] },
        scenarios,
      };
    });
  });
}
