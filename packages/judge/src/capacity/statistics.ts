/**
 * Works out what a table holds once the load has run for a long time. The sampled visits show which states a row goes
 * through and for how long, and by Little's law, the rows in a state are their rate times that duration.
 *
 * Running many visits would count the rows directly, but no run is long enough for a purge after 30 days, and the
 * stress test must answer in milliseconds.
 */
import { clamp, sumBy, uniq, uniqBy } from 'es-toolkit';
import { EXPIRES } from '../interpreter/layout.ts';
import { evaluate, isTrue } from '../interpreter/values.ts';
import type { Lineage } from '../notation/lineage.ts';
import { listColumns } from '../notation/names.ts';
import {
  type Comparison,
  findTtl,
  flattenStatements,
  hasNow,
  isTableStatement,
  listComparisons,
  listOperands,
  listReferences,
  listTestedColumns,
  toRowQuery,
} from '../notation/queries.ts';
import type { Condition, Flow, FlowDesign, Statement, Table } from '../notation/syntax.ts';
import { type Fields, type Specification, START_TIME } from '../problem/specification.ts';
import { listUsualTests, needsOnlyRow } from './conditions.ts';
import type { RowHistory, RowVersion, VisitSample } from './sample.ts';

/** No problem says how long a row waits for its next request. A minute is on the short side, so it rejects nothing on a guess. */
const WAIT_SECONDS = 60;

/** A peak doesn't last for more than an hour or so, and longer periods go by the average rate. */
const PEAK_SECONDS = 3600;

/** Returns the rate per second that holds for this long, given that at the peak. */
export const getSustainedRate = (
  { peakToAverage }: Specification,
  perSecond: number,
  seconds: number,
): number => perSecond / (seconds > PEAK_SECONDS ? peakToAverage : 1);

/** Rows that are alike except for their age. */
export interface Cohort {
  /** One of them, as it was written at `time`. */
  readonly row: Fields;
  readonly time: number;
  /** Their ages are spread evenly between these, in seconds. */
  readonly minAge: number;
  readonly maxAge: number;
  /** Their share (0 to 1) of the table. */
  readonly share: number;
  /** They are still as the table started with them. */
  readonly isUnused?: boolean;
}

export const lacksAny = ({ row }: Cohort, columns: readonly string[]): boolean =>
  columns.some((column) => (row[column] ?? null) === null);

/** A state in which the visits leave rows. */
interface RowState {
  readonly row: Fields;
  readonly time: number;
  /** The rows that enter it per second, at the peak. */
  readonly perSecond: number;
  /** It is `Infinity` if nothing ends it. */
  readonly seconds: number;
}

/** A statement, or the query of a timer, that finds rows as they come due and changes or removes them. */
interface Sweep {
  readonly statement: Statement;
  readonly tests: readonly Condition[];
  readonly isTimed: boolean;
  /** That of its timer, if it has one. */
  readonly periodSeconds: number | undefined;
  readonly isRemoval: boolean;
}

/** A column that equals a function of the time is a bucket, which the figures count. */
const isBucketTest = (test: Condition): test is Comparison =>
  test.kind === 'comparison' && test.operator === '=' && hasNow(test.right);

const getPeriod = (flow: Flow | undefined) =>
  flow?.trigger.kind === 'timer' ? flow.trigger.periodSeconds : 0;

const passesAll = (tests: readonly Condition[], { row, time }: Pick<RowState, 'row' | 'time'>, age: number) =>
  tests.every((test) => isTrue(test, { now: time + age, names: {} }, row));

/** Lists the ages at which a comparison with the clock changes its result. Each is linear in the time, or nearly so. */
function listTurningAges(
  tests: readonly Condition[],
  { row, time }: Pick<RowState, 'row' | 'time'>,
): number[] {
  const later = 1e7;
  const ages = tests.flatMap(listComparisons).flatMap(({ left, right: [right = left] }) => {
    const [first = 0, second = 0] = [0, later].map((age) => {
      const [a, b] = [left, right].map((side) => evaluate(side, { now: time + age, names: {} }, row));
      return typeof a === 'number' && typeof b === 'number' ? a - b : 0;
    });
    return first === second ? [] : (later * first) / (first - second);
  });
  return uniq(ages).sort((a, b) => a - b);
}

/** Divides cohorts so that each test has one result for all the rows of a part. */
const splitCohorts = (cohorts: readonly Cohort[], tests: readonly Condition[]): Cohort[] =>
  cohorts.flatMap((cohort) => {
    const { minAge, maxAge, share } = cohort;
    const ends = [...listTurningAges(tests, cohort).filter((age) => age > minAge && age < maxAge), maxAge];
    return ends.map((end, index) => {
      const start = ends[index - 1] ?? minAge;
      return { ...cohort, minAge: start, maxAge: end, share: (share * (end - start)) / (maxAge - minAge) };
    });
  });

/** Returns the parts of the cohorts that pass some tests. */
export const filterCohorts = (cohorts: readonly Cohort[], tests: readonly Condition[]): Cohort[] =>
  splitCohorts(cohorts, tests).filter((one) => passesAll(tests, one, (one.minAge + one.maxAge) / 2));

/** Returns the first age at which a row passes some tests, or `Infinity`. */
function findFirstAge(tests: readonly Condition[], version: Pick<RowState, 'row' | 'time'>): number {
  const [first] = filterCohorts([{ ...version, minAge: 0, maxAge: START_TIME * 10, share: 1 }], tests);
  return first?.minAge ?? Infinity;
}

/**
 * Returns the share of a table that a walk in the order of some position passes, until it has found a share of it.
 *
 * @param walked The rows in the range, of which `wanted` is a part.
 * @param getPosition It must be linear in the age.
 */
export function walkCohorts(
  walked: readonly Cohort[],
  wanted: readonly Cohort[],
  share: number,
  getPosition: (cohort: Cohort, age: number) => number,
): number {
  const toSpans = (cohorts: readonly Cohort[]) =>
    cohorts.map((one) => {
      const ends = [getPosition(one, one.minAge), getPosition(one, one.maxAge)];
      return { start: Math.min(...ends), end: Math.max(...ends), share: one.share };
    });
  const [all, matches] = [toSpans(walked), toSpans(wanted)];
  const sumBefore = (spans: typeof all, position: number) =>
    sumBy(spans, (one) => one.share * clamp((position - one.start) / (one.end - one.start) || 0, 0, 1));
  let [low, high] = [Math.min(...all.map(({ start }) => start)), Math.max(...all.map(({ end }) => end))];
  for (let round = 0; round < 64; round++) {
    const middle = (low + high) / 2;
    if (sumBefore(matches, middle) < share) low = middle;
    else high = middle;
  }
  return sumBefore(all, high);
}

/** The statuses and ages of one table's rows. They are to the judge's planner what `ANALYZE` collects for PostgreSQL's. */
export class TableStatistics {
  readonly #specification: Specification;
  readonly #design: FlowDesign;
  readonly #lineage: Lineage;
  readonly #table: Table;
  readonly #visits: readonly VisitSample[];
  readonly #histories: readonly (RowHistory & { readonly perSecond: number; readonly visit: VisitSample })[];
  readonly #sweeps: readonly Sweep[];
  readonly #statuses = new Map<Fields | undefined, string>([[undefined, 'gone']]);

  constructor(
    specification: Specification,
    design: FlowDesign,
    lineage: Lineage,
    table: Table,
    visits: readonly VisitSample[],
  ) {
    this.#specification = specification;
    this.#design = design;
    this.#lineage = lineage;
    this.#table = table;
    this.#visits = visits;
    this.#histories = visits.flatMap((visit) =>
      (visit.rowHistories.get(table.name) ?? []).map((history) => ({
        ...history,
        perSecond: visit.traffic.perSecond,
        visit,
      })),
    );
    this.#sweeps = design.flows.flatMap((flow) => this.#listSweeps(flow));
  }

  /**
   * Whether the sampled rows can tell how many pass a test. They can for a status, a null or a time. A field has an
   * arbitrary value in a sample, so only the problem's figures can tell for that, or for a name.
   */
  canMeasure(test: Condition): boolean {
    if (this.#histories.length === 0 || !needsOnlyRow(test)) return false;
    if ('operands' in test) return test.operands.every((one) => this.canMeasure(one));
    if (test.kind !== 'comparison') return true;
    if (hasNow(listOperands(test))) return !isBucketTest(test);
    return !listTestedColumns(test)
      .flatMap((column) => this.#lineage.listColumnOrigins(this.#table.name, column))
      .some((origin) => origin in this.#specification.fields);
  }

  #listSweeps(flow: Flow): Sweep[] {
    const own = [toRowQuery(flow) ?? [], flattenStatements(flow.statements)]
      .flat()
      .filter(isTableStatement)
      .filter(({ table, verb }) => table === this.#table.name && verb !== 'insert');
    const periodSeconds = flow.trigger.kind === 'timer' ? flow.trigger.periodSeconds : undefined;
    if (periodSeconds === undefined && own.every(({ verb }) => verb === 'select')) return [];
    return own.map((statement, position) => {
      // A timer's statement gets only the rows of its `for each row`, or of the query whose results it looks up.
      const names = listReferences('name', listOperands(statement.where));
      const queries = own
        .slice(0, periodSeconds === undefined ? 0 : position)
        .filter(
          ({ line, outputs }) => line === flow.line || outputs.some(({ name }) => names.includes(name)),
        );
      const tests = [...queries, statement]
        .flatMap(({ where }) => listUsualTests(flow, where))
        .filter(needsOnlyRow)
        // Whatever takes the bucket of a week ago has taken all the older ones too.
        .map((test) => (isBucketTest(test) ? { ...test, operator: '<=' as const } : test));
      const isRemoval = statement.verb === 'delete' || findTtl(statement) !== undefined;
      return { statement, tests, isTimed: hasNow(tests.flatMap(listOperands)), periodSeconds, isRemoval };
    });
  }

  /** Times and IDs differ between visits, so only constants and nulls tell one status from another. */
  #getStatus(row: Fields | undefined): string {
    const describe = (column: string, value = row?.[column] ?? null) =>
      value === null || this.#lineage.listColumnOrigins(this.#table.name, column).includes(`'${value}'`)
        ? value
        : '?';
    const status =
      this.#statuses.get(row) ??
      JSON.stringify(listColumns(this.#design, this.#table.name).map((column) => describe(column)));
    this.#statuses.set(row, status);
    return status;
  }

  /** Returns the rows per second that the visits put into a row's status, and that other visits take out of it. */
  #getFlowRates(row: Fields): { entering: number; leaving: number } {
    const isAlike = (version?: RowVersion) => this.#getStatus(version?.row) === this.#getStatus(row);
    const sumRates = (isCounted: (history: RowHistory) => boolean) =>
      sumBy(this.#histories, (one) => (one.isWritten && isCounted(one) ? one.perSecond : 0));
    const startsAlike = ({ isFromSetup, versions }: RowHistory) => isFromSetup && isAlike(versions[0]);
    return {
      entering: sumRates((one) => !startsAlike(one) && one.versions.some(isAlike)),
      leaving: sumRates((one) => startsAlike(one) && !isAlike(one.versions.at(-1))),
    };
  }

  /** Whether most of the rows in this status only wait there for a later request. */
  #isWaiting(row: Fields): boolean {
    // What is returned to a pool is the first to be taken again.
    if (this.#table.initialRows?.copies && this.#isInitial(row)) return true;
    const { entering, leaving } = this.#getFlowRates(row);
    return leaving > 0 && leaving >= entering / 2;
  }

  /**
   * Returns the age at which a row expires or one of the sweeps gets to it.
   *
   * @param visit If it has left the row as it is, a timer that matched the row during that visit leaves it alone.
   */
  #findSweptAge(version: Pick<RowState, 'row' | 'time'>, visit?: VisitSample, sweeps = this.#sweeps): number {
    const ages = sweeps.flatMap(({ tests, isTimed, periodSeconds }) => {
      const age = findFirstAge(tests, version);
      if (periodSeconds === undefined) return isTimed && age > 0 ? age : [];
      // A timer that is slower than a visit's deadline never fires in it.
      const hasFired = visit && periodSeconds <= (visit.traffic.withinSeconds ?? Infinity);
      return hasFired && version.time + age <= visit.endTime ? [] : age + periodSeconds;
    });
    return Math.min(Number(version.row[EXPIRES] ?? Infinity) - version.time, ...ages);
  }

  #listStates(): RowState[] {
    return this.#histories.flatMap(({ versions, isFromSetup, isWritten, perSecond, visit }) =>
      versions.flatMap(({ row, time, writer }, index) => {
        if (!row || !isWritten || (isFromSetup && index === 0)) return [];
        const next = versions[index + 1];
        const version = { row, time, perSecond };
        if (!next) {
          const limit = this.#isWaiting(row) ? WAIT_SECONDS : Infinity;
          return { ...version, seconds: Math.min(limit, this.#findSweptAge(version, visit)) };
        }
        // In a sample, a timer fires as soon as it has work, and a client sends its next request at once.
        const isNextRequest = next.writer?.trigger.kind === 'operation' && next.writer !== writer;
        const delay = isNextRequest
          ? Math.min(WAIT_SECONDS, this.#findSweptAge(version))
          : getPeriod(next.writer);
        return { ...version, seconds: next.time - time + delay };
      }),
    );
  }

  /** Lists the rows that exist without the load: those that the table starts with, and those that only setups write. */
  #listExistingRows(): RowState[] {
    return this.#histories.flatMap(({ versions, isFromSetup, isWritten, visit }) => {
      const { row, time = 0 } = (isWritten ? versions[0] : versions.at(-1)) ?? {};
      if (!row || !isFromSetup) return [];
      const exists = this.#isInitial(row) || (!isWritten && this.#getFlowRates(row).entering === 0);
      return exists ? { row, time, perSecond: 0, seconds: this.#findSweptAge({ row, time }, visit) } : [];
    });
  }

  #isInitial(row: Fields): boolean {
    const { initialRows } = this.#table;
    return Boolean(
      initialRows?.values.every(
        ({ column, value }) => value.kind !== 'literal' || row[column] === value.value,
      ),
    );
  }

  /**
   * Divides the table into cohorts. The states that end have the rows that Little's law gives them, and those that last
   * share the rest by their rates. Existing rows that the load also writes are taken to be half used.
   *
   * @param total The rows of the table.
   * @param maxSeconds The age of the oldest.
   */
  listCohorts(total: number, maxSeconds: number): Cohort[] {
    const states = this.#listStates().filter(({ seconds }) => seconds > 0);
    const passing = states.filter(({ seconds }) => seconds < maxSeconds);
    const lasting = states.filter(({ seconds }) => seconds >= maxSeconds);
    const existing = uniqBy(this.#listExistingRows(), ({ row }) => this.#getStatus(row)).filter(
      ({ seconds }) => seconds > 0,
    );
    const countPassing = ({ perSecond, seconds }: RowState) =>
      seconds * getSustainedRate(this.#specification, perSecond, seconds);
    const groups = Number(lasting.length > 0) + Number(existing.length > 0);
    const rest = Math.max(0, total - sumBy(passing, countPassing)) / groups;
    const lastingRate = sumBy(lasting, ({ perSecond }) => perSecond);
    // Rows that are overwritten all the time are young.
    const lastingAge = clamp(rest / (lastingRate / this.#specification.peakToAverage), 1, maxSeconds);
    const cohorts = [
      ...passing.map((one) => ({ ...one, maxAge: one.seconds, share: countPassing(one) })),
      ...lasting.map((one) => ({ ...one, maxAge: lastingAge, share: (rest * one.perSecond) / lastingRate })),
      ...existing.map((one) => ({
        ...one,
        maxAge: Math.min(one.seconds, maxSeconds),
        share: rest / existing.length,
        isUnused: this.#isInitial(one.row),
      })),
    ].filter(({ share }) => share > 0);
    // Whatever the cohorts leave of the table is in states that the visits don't show.
    const sum = Math.max(
      total,
      sumBy(cohorts, ({ share }) => share),
    );
    return cohorts.map((one) => ({ ...one, minAge: 0, share: one.share / sum }));
  }

  #listPurges(): Sweep[] {
    return this.#sweeps.filter(({ statement, isTimed }) => statement.verb === 'delete' && isTimed);
  }

  /** Returns the age by which every sampled row has expired or been purged, or `Infinity`. */
  findMaxAge(): number {
    const ages = this.#histories.flatMap(({ versions }) => {
      const { row, time = 0 } = versions.findLast((one) => one.row) ?? {};
      const start = versions[0]?.time ?? 0;
      return row ? time - start + this.#findSweptAge({ row, time }, undefined, this.#listPurges()) : [];
    });
    return ages.length > 0 ? Math.max(...ages) : Infinity;
  }

  /**
   * Returns for how many seconds an inserted row stays in the table on average.
   *
   * @returns `Infinity` if nothing removes the rows, or undefined if something does at a time that the load doesn't show.
   */
  findLifetime(maxSeconds: number): number | undefined {
    const written = this.#histories.filter(({ isWritten }) => isWritten);
    const inserted = written.filter(({ isFromSetup }) => !isFromSetup);
    // If the visits only upsert rows that their setups have made, those stand for the new ones too.
    const insertRate = sumBy(inserted.length > 0 ? inserted : written, ({ perSecond }) => perSecond);
    if (insertRate === 0) return undefined;
    const purges = this.#listPurges();
    // A request that removes few of the rows, as logging out does, leaves the others to pile up.
    const removals = this.#sweeps.filter((sweep) => {
      const perSecond = this.#getRate(sweep.statement);
      const isRare = perSecond > 0 && perSecond < insertRate / 2;
      return sweep.isRemoval && !purges.includes(sweep) && !isRare;
    });
    const lives = written.map(({ versions, perSecond, visit }) => {
      const [{ time: start = 0 } = {}, { row, time = 0, writer } = {}] = [versions[0], versions.at(-1)];
      const ageNow = time - start;
      // Only an expiry has no writer. Anything else comes later in reality than in a sample.
      if (!row)
        return { perSecond, seconds: writer ? Math.max(WAIT_SECONDS, ageNow + getPeriod(writer)) : ageNow };
      const seconds = ageNow + this.#findSweptAge({ row, time }, visit, purges);
      const mayBeRemoved = removals.some(({ tests }) => findFirstAge(tests, { row, time }) < Infinity);
      return { perSecond, seconds: seconds === Infinity && mayBeRemoved ? Number.NaN : seconds };
    });
    const longest = Math.max(...lives.map(({ seconds }) => seconds));
    const mean =
      sumBy(lives, ({ perSecond, seconds }) => perSecond * Math.min(seconds, maxSeconds)) / insertRate;
    if (Number.isNaN(longest)) return undefined;
    return longest === Infinity && mean >= maxSeconds / 2 ? Infinity : Math.min(longest, mean);
  }

  /** Returns how often the visits run a statement per second, without any fan-out. */
  #getRate(statement: Statement): number {
    return sumBy(
      this.#visits,
      ({ traffic, flows }) =>
        traffic.perSecond * sumBy(flows, (one) => one.statements.get(statement)?.runs ?? 0),
    );
  }
}
