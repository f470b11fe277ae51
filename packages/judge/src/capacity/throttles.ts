/**
 * Finds the work that a flow does at most once in an interval for each key, because it leaves a mark that turns later
 * runs away: a row with a TTL, or a stored time. A sampled visit is the first for its key, so it never meets that mark.
 */
import { cloneDeepWith, isEqual } from 'es-toolkit';
import { evaluate, FOUND, isTrue } from '../interpreter/values.ts';
import { findStatementPath } from '../notation/access.ts';
import { endsFlow, findTransaction, listSurroundings } from '../notation/branches.ts';
import { isManualCache } from '../notation/manual-caches.ts';
import { isLocalTable, isPartitioned } from '../notation/memory.ts';
import { findStore, getComponent, getTable, listNewNames, listStatements } from '../notation/names.ts';
import {
  findTtl,
  flattenStatements,
  hasNow,
  isTableStatement,
  listAssignments,
  listOperands,
  listReferences,
  listTerms,
  listTestedColumns,
} from '../notation/queries.ts';
import type { Condition, Flow, FlowDesign, Statement, TableStatement } from '../notation/syntax.ts';
import { type Fields, START_TIME } from '../problem/specification.ts';
import { inlineTimes, listUsualTests, needsOnlyRow } from './conditions.ts';
import { getColumnPopularity, type Pace, type Rate, type TrafficContext } from './hot-keys.ts';
import { estimateMisses } from './popularity.ts';
import type { FlowSample } from './sample.ts';

/** A mark that lasts a day or more records that something is done, and the load's requests are all for new work. */
const MAX_INTERVAL_SECONDS = 86_399;
const MIN_INTERVAL_SECONDS = 0.001;

interface Throttle {
  /** The statements that a run skips if it is turned away. */
  readonly guarded: readonly Statement[];
  /** The share (0 to 1) of the runs that get to them. */
  readonly passedShare: number;
  readonly pace: Pace;
}

/** Returns the seconds after which an outcome changes, if it does. */
function findInterval(getOutcome: (seconds: number) => boolean): number | undefined {
  let [early, late] = [MIN_INTERVAL_SECONDS, MAX_INTERVAL_SECONDS];
  const first = getOutcome(early);
  if (getOutcome(late) === first) return undefined;
  while (late - early > MIN_INTERVAL_SECONDS) {
    const middle = (early + late) / 2;
    if (getOutcome(middle) === first) early = middle;
    else late = middle;
  }
  return early;
}

const listOtherWrites = (design: FlowDesign, write: TableStatement) =>
  listStatements(design).filter(
    (one) => isTableStatement(one) && one.table === write.table && one.verb !== 'select' && one !== write,
  );

const getShortestTtl = (design: FlowDesign, write: TableStatement): number =>
  Math.min(...[write, ...listOtherWrites(design, write)].map((one) => findTtl(one) ?? Infinity));

/** Whether a name for a time gets a second value, so that its formula can't stand for it. */
function reassignsTime({ statements }: Flow): boolean {
  const all = flattenStatements(statements);
  const names = all.flatMap((one) => listNewNames({ calls: {} }, one));
  return all
    .flatMap((one) => (one.verb === 'compute' ? one.results : []))
    .some(({ name, value }) => hasNow([value]) && names.indexOf(name) !== names.lastIndexOf(name));
}

/** Returns the times that a write stores at `START_TIME`, except those that another statement can reset. */
function getStoredTimes(design: FlowDesign, flow: Flow, write: TableStatement): Fields {
  const listUpdates = (one: Statement) =>
    one.verb !== 'insert'
      ? listAssignments(one)
      : typeof one.onConflict === 'object'
        ? (one.onConflict.set ?? one.values)
        : [];
  const others = listOtherWrites(design, write);
  if (others.some(({ verb }) => verb === 'delete') || reassignsTime(flow)) return {};
  return Object.fromEntries(
    inlineTimes(flow, listUpdates(write))
      .filter(
        ({ value }) =>
          hasNow([value]) && listTerms([value]).every(({ kind }) => kind === 'now' || kind === 'literal'),
      )
      .filter(({ column, value }) =>
        others.flatMap(listUpdates).every((one) => one.column !== column || isEqual(one.value, value)),
      )
      .map(({ column, value }) => [column, evaluate(value, { now: START_TIME, names: {} })]),
  );
}

/** A stored time is not null, so `coalesce(seen, 0)` is just that time. */
const removeDefaults = (test: Condition): Condition =>
  cloneDeepWith(test, (node) =>
    node?.kind === 'coalesce' && node.left.kind === 'column' ? node.left : undefined,
  );

const isAbout = (times: Fields, test: Condition): boolean =>
  needsOnlyRow(removeDefaults(test)) && listTestedColumns(test).every((column) => column in times);

const passesAfter = (seconds: number, tests: readonly Condition[], times: Fields): boolean =>
  tests.every(
    (test) => !isAbout(times, test) || isTrue(test, { now: START_TIME + seconds, names: {} }, times),
  );

/**
 * Returns how often a statement can change one row per second. An `update` that matches nothing takes no row lock. An
 * upsert does, even if its condition fails (https://www.postgresql.org/docs/current/sql-insert.html#SQL-ON-CONFLICT).
 */
export function getMaxUpdateRate(
  { program: { design } }: TrafficContext,
  flow: Flow,
  statement: TableStatement,
): number {
  if (statement.verb !== 'update') return Infinity;
  const [tests, times] = [listUsualTests(flow, statement.where), getStoredTimes(design, flow, statement)];
  const matches = (seconds: number) => passesAfter(seconds, tests, times);
  return matches(MIN_INTERVAL_SECONDS) ? Infinity : 1 / (findInterval(matches) ?? 0);
}

/** Returns whether `fork` takes its first branch some seconds after `mark` has run, unless more than the mark decides that. */
function predictBranch(
  design: FlowDesign,
  flow: Flow,
  check: TableStatement,
  mark: TableStatement,
  fork: Statement,
) {
  const times = getStoredTimes(design, flow, mark);
  const tests = listUsualTests(flow, check.where);
  const keyTestCount = check.verb === 'insert' ? 0 : 1;
  if (tests.filter((test) => !isAbout(times, test)).length > keyTestCount) return undefined;
  const outputs = check.outputs.filter(({ column = '', aggregate }) => column in times && !aggregate);
  const condition: Condition =
    fork.verb === 'if' ? inlineTimes(flow, fork.condition) : { kind: 'found', isNegated: true };
  const isRead = (name: string) => check.verb === 'select' && outputs.some((one) => one.name === name);
  if (!listReferences('name', listOperands(condition)).every(isRead)) return undefined;
  const ttlSeconds = getShortestTtl(design, mark);
  const canMatch = check.verb !== 'insert' || typeof check.onConflict === 'object';
  return (seconds: number) => {
    const isFound =
      seconds < ttlSeconds ? canMatch && passesAfter(seconds, tests, times) : check.verb === 'insert';
    const values = outputs.map(({ name, column = '' }) => [name, isFound ? times[column] : null]);
    return isTrue(condition, {
      now: START_TIME + seconds,
      names: { ...Object.fromEntries(values), [FOUND]: Number(isFound) },
    });
  };
}

/** Whether the first run to get through after this many seconds leaves a new mark. Otherwise, all the later ones get through too. */
function renewsMark(design: FlowDesign, flow: Flow, mark: TableStatement, seconds: number): boolean {
  if (seconds >= getShortestTtl(design, mark)) return mark.verb === 'insert';
  return passesAfter(seconds, listUsualTests(flow, mark.where), getStoredTimes(design, flow, mark));
}

/** Lists what a run skips on one side of a fork. A side that refuses, or has work of its own that no sample shows, spares nothing. */
function listSkipped({ statements }: Flow, fork: Statement, takesExit: boolean): Statement[] {
  const [taken = [], other = []] = takesExit ? [fork.exit, fork.otherwise] : [fork.otherwise, fork.exit];
  const rest = listSurroundings(statements, fork).flatMap(({ after }) => after);
  const own = endsFlow(other) && !endsFlow(taken) ? [...taken, ...rest] : taken;
  if (!own.every((one) => one.verb === 'return' && one.status === 'ok')) return [];
  return flattenStatements(endsFlow(taken) ? [...other, ...rest] : other);
}

/** @param run Its rate is the real executions per second that one execution in the sample stands for. */
export function listThrottles(
  context: TrafficContext,
  {
    flow,
    sampled,
    perSecond,
    pace,
  }: Rate & { readonly flow: Flow; readonly sampled: FlowSample['statements'] },
): Throttle[] {
  const { design } = context.program;
  // Runs that already have a pace don't arrive at random, and may never meet the mark.
  const accesses = pace
    ? []
    : [...sampled.keys()].filter(isTableStatement).filter(({ table }) => findStore(design, table));
  return accesses.flatMap((check, index) => {
    const mark = accesses.slice(index).find((one) => one.table === check.table && one.verb !== 'select');
    const fork = check.exit ? check : listSurroundings(flow.statements, check).at(-1)?.after[0];
    if (!mark || mark.verb === 'delete' || !fork || (fork !== check && fork.verb !== 'if')) return [];
    if (!sampled.get(mark)?.found) return [];
    // The sample already has the hits of a hand-filled cache, which must not be taken off twice.
    if (isManualCache(design, check.table)) return [];
    // A mark that can be removed or rolled back is a lock, which lets every run through in turn.
    if (
      listOtherWrites(design, mark).some(({ verb }) => verb === 'delete') ||
      findTransaction(flow.statements, mark)
    )
      return [];
    const table = getTable(design, check.table);
    const [key = [], markedKey] = [check, mark].map((one) => {
      const { isUnique, isPrimaryKey, equalities } = findStatementPath(table, one);
      return isUnique && isPrimaryKey ? equalities.flatMap(({ values }) => values) : undefined;
    });
    // The figures don't say how often a combination of values comes again, and an ID never does.
    if (
      key.length !== 1 ||
      !isEqual(key, markedKey) ||
      table.key.some((one) => context.rows.keepsGettingNewValues(table, one))
    )
      return [];
    const takesExit = predictBranch(design, flow, check, mark, fork);
    const seconds = takesExit && findInterval(takesExit);
    if (!seconds || !renewsMark(design, flow, mark, seconds + 2 * MIN_INTERVAL_SECONDS)) return [];
    const copies =
      isLocalTable(design, table.name) && !isPartitioned(design, table.name)
        ? (getComponent(design, flow.service).size.instances ?? context.catalog.localCopies)
        : 1;
    const popularity = getColumnPopularity(context, table.name, table.key);
    return {
      guarded: listSkipped(flow, fork, takesExit(MIN_INTERVAL_SECONDS)),
      // A mark turns runs away just as a cached entry spares its table.
      passedShare: estimateMisses(popularity, perSecond / copies, seconds, Infinity).missRate,
      pace: { key: listReferences('name', key), intervalSeconds: seconds / copies },
    };
  });
}
