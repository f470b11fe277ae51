/**
 * Decides whether a long run satisfies a problem's rules. It knows which requests overlapped, so it builds one order step
 * by step and backs up only where it must, as a linearizability checker does (Wing and Gong 1993).
 */
import { groupBy, memoize, uniqBy } from 'es-toolkit';
import { copyFields } from '../problem/fields.ts';
import { NO_REPLY } from '../problem/history.ts';
import { type Fields, type Finding, type Rule, START_TIME } from '../problem/specification.ts';
import { identifySend } from '../problem/text/cast.ts';
import {
  type Failure,
  findFurthest,
  NO_OTHER_REFUSALS,
  type Obligation,
  RowChecker,
} from '../problem/text/checks.ts';
import { type Moment, type Row, type Spend, toList } from '../problem/text/evaluate.ts';
import type { ProblemModel } from '../problem/text/model.ts';
import { addReply } from '../problem/text/replies.ts';
import { type Check, NO_REPLY_TIME, REPLY_TIME, TIME } from '../problem/text/syntax.ts';
import { ScheduledRuns } from '../problem/text/times.ts';
import { getLateness, getMarginSeconds } from '../problem/text/timings.ts';
import { TIMING } from '../problem/timing.ts';
import { countFaults, type RunLog, type SentRequest, type Stamp } from './log.ts';

/** A row that took effect at some time between two stamps. */
interface TimedRow extends Row {
  readonly start: Stamp;
  readonly end: Stamp;
}

/** The requests that have a place in the order, by their operations. */
type Tables = { readonly table: string; readonly rows: readonly TimedRow[] }[];

const NO_ROWS: readonly TimedRow[] = [];

const listRows = (tables: Tables, name: string): readonly TimedRow[] =>
  tables.find(({ table }) => table === name)?.rows ?? NO_ROWS;

function addRow(tables: Tables, row: TimedRow): Tables {
  const added = tables.filter(({ table }) => table !== row.table);
  added.push({ table: row.table, rows: [...listRows(tables, row.table), row] });
  return added;
}

/** Something that needs a place in the order, between `from` and `to`. */
interface Item {
  readonly from: number;
  readonly to: number;
  /** Where it most likely belongs. */
  readonly guess: number;
  /** In how many ways it can have turned out. */
  readonly outcomeCount: number;
  /** Returns the tables with this item added, or the same ones if nothing can see it. */
  place(tables: Tables, outcome: number): Tables | Failure;
  isPlaced: boolean;
}

export type CheckResult =
  /** A run is undecided if no order that was tried fits, but there are too many to try them all. */
  | { readonly kind: 'passes' | 'undecided' }
  | { readonly kind: 'fails'; readonly obligation: Obligation; readonly order: number; describe(): Finding };

const LONG_AGO: Stamp = { order: -1, seconds: -Infinity, unpausedSeconds: -Infinity, settles: -1 };
const NEVER: Stamp = { order: Infinity, seconds: Infinity, unpausedSeconds: Infinity, settles: Infinity };

/** A check that may miss more than five rows gets the benefit of the doubt. */
const MAX_EXPLANATIONS = 32;

/** This is enough for a delivery, a few statements and replication. */
const PROCESSING_SECONDS = 2;

const getPausedSeconds = ({ seconds, unpausedSeconds }: Stamp): number => seconds - unpausedSeconds;

const isFailure = (result: Tables | Failure): result is Failure => !Array.isArray(result);

export class LogChecker {
  readonly #model: ProblemModel;
  readonly #log: RunLog;
  readonly #rows: RowChecker;
  readonly #spend: Spend;
  readonly #checks: readonly Check[];
  readonly #isNormal: boolean;
  readonly #seesRefusals: boolean;
  /** The calls and the existing data, which need no order. */
  readonly #fixedRows: ReadonlyMap<string, readonly TimedRow[]>;
  readonly #runs: ScheduledRuns<TimedRow> | undefined;
  readonly #items: Item[] = [];
  /** The requests other than reads, each as it would be if it succeeded. */
  readonly #writes: { readonly item: Item; readonly row: TimedRow }[] = [];
  #position = 0;

  /** @param strengths The rules that are promised in this run if it has no disturbance. */
  constructor(model: ProblemModel, log: RunLog, strengths: readonly Rule['holds'][], spend: Spend) {
    const hasFault = countFaults(log) > 0;
    const applies = (holds: Rule['holds']) =>
      strengths.includes(holds) &&
      (holds === 'always' || (!hasFault && (holds !== 'normally' || log.pauses === 0)));
    this.#model = model;
    this.#log = log;
    this.#spend = spend;
    this.#rows = new RowChecker(model, spend, MAX_EXPLANATIONS);
    this.#checks = model.rules.flatMap(({ holds, checks }) => (applies(holds) ? checks : []));
    this.#isNormal = applies('normally');
    this.#seesRefusals = model.seesRefusals();
    this.#runs =
      model.schedule && new ScheduledRuns(model.schedule, (run, seconds) => this.#placeRun(run, seconds));
    const calls = this.#createCallRows();
    const data = Object.entries(log.data).flatMap(([table, rows]) =>
      rows.map((values) => ({
        table,
        values,
        status: 'ok',
        position: -1,
        seconds: 0,
        request: undefined,
        start: LONG_AGO,
        end: LONG_AGO,
      })),
    );
    this.#fixedRows = new Map(Object.entries(groupBy([...data, ...calls], ({ table }) => table)));
    const createPoint = ({ order }: Stamp, findFailure: (tables: Tables) => Failure | undefined): Item => ({
      from: order,
      to: order,
      guess: order,
      outcomeCount: 1,
      isPlaced: false,
      place: (tables) => findFailure(tables) ?? tables,
    });
    const hasLateChecks = this.#checks.some((check) => !model.isImmediate(check));
    for (const sent of log.requests) this.#addItems(sent);
    for (const row of calls)
      if (this.#listChecks(row.table).length > 0)
        this.#items.push(createPoint(row.end, (tables) => this.#checkCall(row, tables)));
    if (hasLateChecks)
      for (const [index, { at }] of log.rests.entries())
        this.#items.push(createPoint(at, (tables) => this.#checkRest(index, tables)));
    this.#items.sort((a, b) => a.from - b.from);
  }

  readonly #listChecks = memoize((table: string) =>
    this.#model.listImmediateChecks(table).filter((check) => this.#checks.includes(check)),
  );

  readonly #listValues = memoize((field: string) => {
    const { requests, data } = this.#log;
    const rows: Fields[] = [...requests.map(({ request }) => request.values), ...Object.values(data).flat()];
    return new Set<unknown>(toList([this.#model.listExamples(field), rows.map((row) => row[field] ?? null)]));
  });

  /** As in the search, a call that is refused again is one row, and the fields that the design passed stay as they are. */
  #createCallRows(): TimedRow[] {
    const model = this.#model;
    const actors = this.#log.requests.map(({ request }) => request);
    const calls = uniqBy(this.#log.calls, (call) =>
      call.isAccepted || this.#model.isTimed(call.name) ? call : JSON.stringify([call.name, call.fields]),
    );
    return calls.map(({ name, fields, isAccepted, start, end }) => ({
      table: name,
      values: copyFields(
        model.addKnownValues(fields, actors),
        model.getCallValues({
          name,
          fields,
          isAccepted,
          at: model.isTimed(name) ? START_TIME + end.seconds : undefined,
        }),
      ),
      status: isAccepted ? 'ok' : 'refused',
      position: Number.MAX_SAFE_INTEGER,
      seconds: 0,
      request: undefined,
      start,
      end,
    }));
  }

  /** No stamp is made when a run comes due. Its deadline counts only the pauses before the last one, so it is never too early. */
  #placeRun(run: TimedRow, seconds: number): TimedRow {
    if (run.end.seconds >= seconds) return run;
    const rest = this.#log.rests.findLast(({ at }) => at.seconds <= seconds && at.order > run.end.order);
    const last = rest?.at ?? run.end;
    const due = { ...last, seconds, unpausedSeconds: seconds - getPausedSeconds(last) };
    return { ...run, start: due, end: due };
  }

  /** A request that may have been left half done can take effect until all work has finished. */
  #findLatestEffect({ end }: SentRequest): Stamp {
    const { at } = (end && this.#log.rests.find((rest) => rest.isSettled && rest.at.order > end.order)) ?? {};
    return at ? { ...at, order: at.order - 0.5, settles: at.settles - 1 } : NEVER;
  }

  #addItems(sent: SentRequest): void {
    const { request, reply, faults, writeOrder } = sent;
    const { name, identifier } = request.operation;
    const answer = reply?.status === NO_REPLY ? undefined : reply?.status;
    if (this.#model.isRead(name)) {
      if (answer) this.#addItem(sent, [answer], sent.end);
      return;
    }
    // After a fault, one copy of a request can be refused while another takes effect.
    const isInDoubt = !answer || (answer !== 'ok' && faults > 0);
    if (isInDoubt) this.#addItem(sent, !answer && writeOrder ? ['ok', answer] : [answer, 'ok']);
    else this.#addItem(sent, [answer], sent.end);
    // No design can keep a copy that it can't recognize from taking effect again, even after the reply.
    const copyCount = identifier ? 0 : Math.max(0, faults - Number(isInDoubt));
    for (let copy = 0; copy < copyCount; copy++) this.#addItem(sent, [undefined, 'ok']);
  }

  /** @param statuses The ways in which it can have turned out, the likeliest first. If there are several, a success is only assumed. */
  #addItem(
    sent: SentRequest,
    statuses: readonly (string | undefined)[],
    end = this.#findLatestEffect(sent),
  ): void {
    const model = this.#model;
    const { request, key, client, start, faults, reply } = sent;
    const { name: table, identifier } = request.operation;
    const identity = identifier ? identifySend(request) : key;
    const isInDoubt = statuses.length > 1;
    const answered = addReply(model, request, reply, (field, value) => this.#listValues(field).has(value));
    let values = model.isTimed(table)
      ? copyFields(answered, { [TIME]: START_TIME + start.seconds })
      : answered;
    if (model.hasReplyTime(table)) {
      const repliedAt = reply?.status === NO_REPLY ? undefined : sent.end;
      values = copyFields(values, {
        [REPLY_TIME]: repliedAt ? START_TIME + repliedAt.seconds : NO_REPLY_TIME,
      });
    }
    const createRow = (status: string | undefined, position: number): TimedRow => ({
      table,
      values,
      status,
      position,
      seconds: 0,
      request: { key, client, identity, isAssumed: isInDoubt && status === 'ok' },
      start,
      end,
    });
    const isRead = model.isRead(table);
    const isSeen = (status?: string) =>
      (!isRead || request.operation.gives !== undefined) && (status === 'ok' || this.#seesRefusals);
    const item: Item = {
      from: start.order,
      to: end.order,
      guess: isInDoubt || isSeen(statuses[0]) ? (sent.writeOrder ?? sent.end?.order ?? end.order) : -1,
      outcomeCount: statuses.length,
      isPlaced: false,
      place: (tables, outcome) => {
        const isRepeat =
          identifier &&
          (statuses[outcome] === 'ok' || faults > 0) &&
          listRows(tables, table).some((one) => one.status === 'ok' && one.request?.identity === identity);
        const row = createRow(isRepeat ? undefined : statuses[outcome], this.#position);
        const next = addRow(tables, row);
        const failure =
          row.status === undefined
            ? undefined
            : this.#checkRow(row, next, (one) => !one.request && one.end.order > start.order);
        return failure ?? (isSeen(row.status) ? next : tables);
      },
    };
    if (!isRead) this.#writes.push({ item, row: createRow('ok', Number.MAX_SAFE_INTEGER - 1) });
    this.#items.push(item);
  }

  /** Looks back from some time between two stamps. A fault can undo work, so ages count from the last one. */
  #createMoment(
    tables: Tables,
    start: Stamp,
    end: Stamp,
    isUncertain: (row: TimedRow) => boolean,
    current?: Row,
  ): Moment {
    const fault = this.#log.faults.findLast(({ order }) => order < end.order) ?? LONG_AGO;
    const { schedule } = this.#model;
    const lastSeconds = end === NEVER ? start.seconds : end.seconds;
    return {
      current,
      listRows: (table) =>
        (table === schedule?.name
          ? this.#runs?.list(listRows(tables, schedule.operation), lastSeconds)
          : undefined) ??
        this.#fixedRows.get(table)?.filter((row) => row.end.order <= end.order) ??
        listRows(tables, table),
      isUncertain,
      isAtLeast(row: TimedRow, seconds) {
        const since = row.end.order > fault.order || row.end === LONG_AGO ? row.end : fault;
        if (seconds === Infinity) return since.settles < start.settles;
        return start.unpausedSeconds - since.unpausedSeconds >= seconds + getLateness(seconds);
      },
      isYoungerThan: (row: TimedRow, seconds) =>
        end.seconds - row.start.seconds < seconds - getMarginSeconds(seconds),
      isAnsweredBefore: (request: TimedRow, call: TimedRow) => request.end.order < call.end.order,
      isProcessedBefore: (row: TimedRow, other: TimedRow) =>
        row.request !== undefined &&
        other.request !== undefined &&
        other.start.seconds - row.end.seconds >= PROCESSING_SECONDS &&
        getPausedSeconds(other.end) - getPausedSeconds(row.start) < TIMING.statementSeconds,
    };
  }

  /** Whether all work had finished before a read, and nothing has disturbed that since. */
  #isSettled({ start, end }: TimedRow): boolean {
    const isEarlier = (from: Stamp, to: Stamp) => from.order > end.order || to.settles < start.settles;
    return (
      start.settles > 0 &&
      this.#writes.every(({ row }) => isEarlier(row.start, row.end)) &&
      this.#log.faults.every((fault) => isEarlier(fault, fault))
    );
  }

  #checkRow(row: TimedRow, tables: Tables, isUncertain: (row: TimedRow) => boolean): Failure | undefined {
    const checks = this.#listChecks(row.table);
    const isRefusal = this.#isNormal && row.request && row.status !== 'ok';
    if (checks.length === 0 && !isRefusal) return undefined;
    const moment = this.#createMoment(tables, row.request ? row.start : row.end, row.end, isUncertain, row);
    const obligation =
      checks.find(
        (one) => (!one.afterSeconds || this.#isSettled(row)) && !this.#rows.isMet(one, moment, row),
      ) ?? (isRefusal && !this.#rows.isMet(NO_OTHER_REFUSALS, moment, row) ? NO_OTHER_REFUSALS : undefined);
    return obligation && { obligation, moment, row, progress: row.end.order };
  }

  /** A request that is still in flight may or may not have taken effect when a call is made. */
  #checkCall(call: TimedRow, tables: Tables): Failure | undefined {
    const open = this.#writes
      .filter(({ item }) => !item.isPlaced && item.from < call.end.order)
      .map(({ row }) => row);
    return this.#checkRow(call, open.reduce(addRow, tables), (row) => open.includes(row));
  }

  /** Makes the checks that have come due since the rest before. What is newer than a deadline's row hasn't had its time yet. */
  #checkRest(index: number, tables: Tables): Failure | undefined {
    const { rests, faults } = this.#log;
    const { at = NEVER, isSettled } = rests[index] ?? {};
    const since = rests[index - 1]?.at.unpausedSeconds ?? -1;
    const always = this.#createMoment(tables, at, at, () => false);
    for (const check of this.#checks) {
      const { afterSeconds = 0, subject } = check;
      if (this.#model.isImmediate(check) || (afterSeconds === Infinity && !isSettled)) continue;
      for (const source of this.#model.listSources(subject.table))
        for (const row of always.listRows(source) as TimedRow[]) {
          let moment = always;
          if (afterSeconds < Infinity) {
            const from = Math.max(0, row.end.unpausedSeconds);
            const due = from + afterSeconds + getLateness(afterSeconds);
            const isDisturbed = faults.some(
              ({ unpausedSeconds }) => unpausedSeconds > from + 0.1 && unpausedSeconds < due,
            );
            if (due <= since || due > at.unpausedSeconds || isDisturbed) continue;
            const then = { ...at, unpausedSeconds: due, seconds: at.seconds + due - at.unpausedSeconds };
            const isNewer = (other: TimedRow) =>
              other.end.unpausedSeconds > (other.request ? from + 0.1 : due);
            moment = this.#createMoment(tables, then, then, isNewer);
          }
          if (!this.#rows.isMet(check, moment, row))
            return { obligation: check, moment, row, progress: at.order };
        }
    }
    return undefined;
  }

  /** Lists the items that can come next, starting from the first that has no place, and the likeliest first. */
  #listCandidates(first: number): Item[] {
    const candidates: Item[] = [];
    let earliestEnd = Infinity;
    for (let index = first; (this.#items[index]?.from ?? Infinity) < earliestEnd; index++) {
      const item = this.#items[index] as Item;
      if (item.isPlaced) continue;
      candidates.push(item);
      earliestEnd = Math.min(earliestEnd, item.to);
    }
    return candidates.length > 1 ? candidates.sort((a, b) => a.guess - b.guess) : candidates;
  }

  /** @param isExact Otherwise, two orders of the same requests count as one, which is faster but can miss an order that fits. */
  #findOrder(isExact: boolean, maxPlacements: number): CheckResult {
    const deadEnds = new Set<string>();
    const failures = new Map<number, Failure>();
    let placementsLeft = maxPlacements;
    let lastOrder = 0;
    const extend = (tables: Tables, start: number, depth: number, choices: string): boolean => {
      let first = start;
      while (this.#items[first]?.isPlaced) first++;
      const candidates = this.#listCandidates(first);
      if (candidates.length === 0) return true;
      const getKey = () => `${candidates.map((item) => this.#items.indexOf(item))} ${choices}`;
      if (deadEnds.size > 0 && deadEnds.has(getKey())) return false;
      for (const item of candidates) {
        let isUnseen = false;
        for (let outcome = 0; outcome < item.outcomeCount; outcome++) {
          if (--placementsLeft < 0) return false;
          this.#spend(1);
          this.#position = depth;
          const result = item.place(tables, outcome);
          if (isFailure(result)) {
            lastOrder = Math.max(lastOrder, result.progress);
            if (!failures.has(depth)) failures.set(depth, { ...result, progress: depth });
            continue;
          }
          isUnseen = result === tables && item.outcomeCount === 1;
          const isRemembered = result !== tables && (isExact || (item.outcomeCount > 1 && outcome > 0));
          item.isPlaced = true;
          const fits = extend(
            result,
            first,
            depth + 1,
            isRemembered ? `${choices} ${item.from}:${outcome}` : choices,
          );
          item.isPlaced = false;
          if (fits) return true;
        }
        // An item that fits here and that nothing can see would do no better later.
        if (isUnseen) break;
      }
      deadEnds.add(getKey());
      return false;
    };
    if (extend([], 0, 0, '')) return { kind: 'passes' };
    const failure = findFurthest(failures);
    if (placementsLeft < 0 || !failure) return { kind: 'undecided' };
    return {
      kind: 'fails',
      obligation: failure.obligation,
      order: lastOrder,
      describe: () => this.#rows.describe(failure),
    };
  }

  /**
   * @param extraPlacements How many times an item may be placed again, in search of another order.
   * @returns `fails` only if every order was tried.
   */
  check(extraPlacements: number): CheckResult {
    const maxPlacements = 4 * this.#items.length + extraPlacements;
    const quick = this.#findOrder(false, maxPlacements);
    return quick.kind === 'passes' ? quick : this.#findOrder(true, maxPlacements);
  }
}
