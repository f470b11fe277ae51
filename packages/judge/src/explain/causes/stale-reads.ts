import { isEqual, partition } from 'es-toolkit';
import { isInDax } from '../../notation/aws/check.ts';
import { findTransaction } from '../../notation/branches.ts';
import { listManualFills } from '../../notation/manual-caches.ts';
import { findStore, listCacheChain } from '../../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listTestedColumns,
} from '../../notation/queries.ts';
import { findStalePlainRead } from '../../search/plain-reads.ts';
import type { CauseKind } from '../../verdict/bugs.ts';
import { readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import {
  type Cause,
  classifyFault,
  comparesPair,
  type Evidence,
  findChangingStep,
  findCommit,
  findTableName,
  isNewCall,
  isRead,
  isResultUsed,
  isSameWork,
  isTableWrite,
  listAttemptStatements,
  listChanges,
  listCommittedRows,
  type Read,
  readCommitted,
  takesExit,
} from './evidence.ts';
import {
  changesCache,
  classifyStaleRead,
  isEffect,
  isInTransaction,
  isRequest,
  listLaterStatements,
  writesBack,
} from './kinds.ts';

/** Returns a sentence, after a space, if `consistent` would have kept this read from being stale. */
function suggestConsistent({ machine }: Evidence, { event }: TraceEvent): string {
  const { design } = machine.program;
  const read = findStalePlainRead(design, event);
  if (!read) return '';
  const cache = listCacheChain(design, read.table).at(-1);
  if (cache && isInDax(design, cache.name))
    return ` DAX makes an eventually consistent read after a miss. Select from \`${cache.source}\` itself, with \`consistent\`.`;
  return cache
    ? ` A miss makes an eventually consistent read, unless the line of \`${cache.name}\` ends with \`, consistent\`.`
    : ' A DynamoDB read is eventually consistent unless you add `consistent`.';
}

/** Finds the stale plain read of a violation that is known to need one. */
export function findPlainRead(evidence: Evidence, trace: readonly TraceEvent[]): Cause | undefined {
  const reads = trace.filter(({ event }) => findStalePlainRead(evidence.machine.program.design, event));
  const at = reads.at(-1);
  return (
    findStaleRead(evidence, reads) ??
    (at && {
      at,
      kind: 'eventual-read',
      cited: [],
      explain: () => `This read misses a recent write.${suggestConsistent(evidence, at)}`,
    })
  );
}

/** Lists the invalidations that came before the write that a cached read misses, or else the caches that have none at all. */
function listStalenessSources(evidence: Evidence, read: Read, change: TraceEvent): Cause['blamed'] {
  const { design } = evidence.machine.program;
  if (classifyStaleRead(design, read) !== 'stale-cache') return [];
  const early = listAttemptStatements(evidence, change)
    .filter(({ index, event }) => index < change.index && changesCache(design, event.statement))
    .map(({ event }) => event.statement);
  if (early.length > 0) return early;
  const invalidated = design.flows
    .flatMap((flow) => flattenStatements(flow.statements))
    .filter(isTableStatement)
    .filter(isEffect);
  return listCacheChain(design, read.event.statement.table).filter(
    ({ name }) => !invalidated.some(({ table }) => table === name),
  );
}

/** A cache or a replica returns something other than what the table holds. */
export function findStaleRead(evidence: Evidence, candidates = evidence.events): Cause | undefined {
  const { design } = evidence.machine.program;
  for (const read of candidates.filter(isRead)) {
    const { note, values, isFound } = read.event;
    if (!note) continue;
    const isCurrent = isEqual({ isFound, values }, readCommitted(evidence, read, read.world));
    const change = listChanges(evidence, read).findLast(({ index }) => index < read.index);
    if (change && !isCurrent)
      return {
        at: read,
        kind: note === 'snapshot' ? findWriteSkew(evidence)?.kind : classifyStaleRead(design, read),
        blamed: listStalenessSources(evidence, read, change),
        cited: [findChangingStep(evidence, read, change)],
        explain: (step) => `This read is stale: it misses step ${step}.${suggestConsistent(evidence, read)}`,
      };
  }
  return undefined;
}

/** One read of several rows sees only some of the writes that came while it ran. */
export function findTornRead({ events, machine }: Evidence): Cause | undefined {
  const at = events.filter(isRead).findLast(({ event }) => event.note === 'torn');
  if (!at) return undefined;
  const earlier = events.filter(({ index }) => index < at.index);
  const start = earlier.findLast(
    ({ event, attempt }) => event.kind === 'begin read' && attempt === at.attempt,
  );
  if (!start) return undefined;
  const { table, contract } = machine.program.resolveTable(at.event.statement.table);
  const writes = earlier
    .filter(isTableWrite)
    .filter((one) => one.index > start.index && findTableName(one) === table.name);
  return {
    at,
    kind: 'read-skew',
    cited: [start, ...writes],
    explain: (step) => `This sees only some of the writes since step ${step}. ${contract?.tornReads?.text}`,
  };
}

const getQuery = ({ event: { statement } }: Read) => [
  statement.table,
  statement.where,
  statement.outputs.map(({ column }) => column),
];

/** A run reads, something else changes the result, and the run then acts as if it hadn't. */
export function findOutdatedCheck(evidence: Evidence, kind?: 'fill cache'): Cause | undefined {
  // A harmless race can come before the one that matters, so the runs that the rule looks at are tried first.
  const reads = partition(
    evidence.events.filter(isRead).filter((read) => kind || isResultUsed(read)),
    (read) => evidence.observed.some(({ attempt }) => attempt === read.attempt),
  ).flat();
  for (const read of reads) {
    const change = listChanges(evidence, read).find(({ index }) => index > read.index);
    if (!change) continue;
    const later = evidence.events.filter((one) => {
      const commit = isTableWrite(one) ? findCommit(evidence, one) : one;
      const isOwn = one.attempt === read.attempt && one.index > read.index;
      return isOwn && commit && commit.event.kind !== 'rollback' && commit.index > change.index;
    });
    const action = kind
      ? later.find(({ event }) => event.kind === kind && event.statement === read.event.statement)
      : chooseAction(evidence, read, later);
    // A run that has read the same rows again, as it does to retry, relies on that read instead.
    const isRepeat = (one: TraceEvent) => isRead(one) && isEqual(getQuery(one), getQuery(read));
    if (action && (kind || !later.some((one) => one.index < action.index && isRepeat(one))))
      return {
        at: action,
        kind: classifyOutdatedCheck(evidence, read, findChangingStep(evidence, read, change), action),
        blamed: kind
          ? listCacheChain(evidence.machine.program.design, read.event.statement.table)
          : [read.event.statement],
        cited: [read, findChangingStep(evidence, read, change)],
        explain: (readStep, changeStep) =>
          `It ${kind ? 'caches the result of' : 'relies on'} the read in step ${readStep}, which ${changeStep < readStep ? `missed the uncommitted write of step ${changeStep}` : `step ${changeStep} has made stale`}.`,
      };
  }
  return undefined;
}

function classifyOutdatedCheck(
  evidence: Evidence,
  read: Read,
  change: TraceEvent,
  action: TraceEvent,
): CauseKind | undefined {
  const { design } = evidence.machine.program;
  // The search tries no other orders for the setup, so nothing shows that a race in it matters.
  if (action.phase === 'before') return undefined;
  const statements = evidence.events.filter(isStatementEvent);
  if (!isStatementEvent(action) || changesCache(design, action.event.statement)) {
    // Without an invalidation after the write, the entry would be stale whenever it was filled.
    const isInvalidated = statements.some(
      (one) =>
        one.index >= change.index &&
        one.attempt?.flow !== read.attempt?.flow &&
        changesCache(design, one.event.statement),
    );
    return isInvalidated ? 'stale-refill' : 'stale-cache';
  }
  const fault = classifyFault(evidence, 'unfenced-lease', 'clock-skew', 'id-collision');
  if (fault) return fault;
  if (!isTableWrite(action) || !isTableWrite(change)) return 'check-then-act';
  const rows = listCommittedRows(evidence, action);
  // A write of the value that the other run has just written changes no row.
  const overwrites = listAttemptStatements(evidence, change).some((one) =>
    rows.length === 0
      ? one.event.statement === action.event.statement
      : listCommittedRows(evidence, one).some((row) => rows.includes(row)),
  );
  if (overwrites && writesBack(read.attempt?.flow, read.event.statement, action.event.statement))
    return 'lost-update';
  if (!isInTransaction(read)) return 'check-then-act';
  const isInsert = (one: StatementEvent) =>
    one.event.statement.verb === 'insert' && findTableName(one) === findTableName(read);
  if (
    isInsert(action) &&
    isInsert(change) &&
    (!overwrites || (read.event.statement.isForUpdate && !read.event.isFound))
  )
    return 'missing-row-lock';
  return (!overwrites && findWriteSkew(evidence)?.kind) || 'check-then-act';
}

/** A check most likely guards a write to the table that it read, or else a call that the rule looks at. */
function chooseAction(evidence: Evidence, read: Read, events: readonly TraceEvent[]): TraceEvent | undefined {
  const actions = events.filter(isStatementEvent).filter((one) => isTableWrite(one) || isNewCall(one));
  return (
    actions.find(
      ({ event: { statement } }) => 'table' in statement && statement.table === read.event.statement.table,
    ) ??
    actions.find((one) => evidence.observed.includes(one)) ??
    actions[0]
  );
}

/** A request is refused because of a change that its earlier read was too early to see, such as its own retry's. */
export function findOutdatedRefusal(evidence: Evidence): Cause | undefined {
  for (const { event, attempt } of evidence.observed) {
    if (event.kind !== 'reply' || event.reply.status === 'ok') continue;
    const own = evidence.events.filter(isStatementEvent).filter((one) => one.attempt === attempt);
    const at = own.find(takesExit);
    for (const read of own.filter(isRead)) {
      const change =
        at && listChanges(evidence, read).find(({ index }) => index > read.index && index < at.index);
      if (change)
        return {
          at,
          kind: isSameWork(at, change) || comparesPair(evidence, at, change) ? 'refused-retry' : undefined,
          blamed: [read.event.statement],
          cited: [read, findChangingStep(evidence, read, change)],
          explain: (readStep, changeStep) =>
            `The run gets here because the read in step ${readStep} did not see step ${changeStep}.`,
        };
    }
  }
  return undefined;
}

/** A timer finds a row in an index that lacks the row's latest write. */
export function findStalePoll(evidence: Evidence): Cause | undefined {
  const at = evidence.events.find(({ event }) => event.kind === 'tick' && event.isStale);
  const table = at?.attempt?.flow.forEachRow?.table;
  if (!at || !table) return undefined;
  return {
    at,
    kind:
      findStore(evidence.machine.program.design, table)?.type === 'opensearch' ? 'search-lag' : 'index-lag',
    cited: [],
    explain: () => 'The timer polls again before the index has caught up, and acts on the old row.',
  };
}

/** A timer picks a row, a request changes it, and the timer's run then writes to it all the same. */
export function findOutdatedPick(evidence: Evidence): Cause | undefined {
  const writes = evidence.events.filter(isTableWrite);
  for (const at of writes) {
    const pick = evidence.events.find(
      ({ event, attempt }) => event.kind === 'tick' && attempt?.origin === at.attempt?.origin,
    );
    const query = at.attempt?.flow.forEachRow;
    if (!pick || !query || query.table !== findTableName(at)) continue;
    const rows = listCommittedRows(evidence, at);
    const tested = listTestedColumns(query.where);
    const change = writes.find(
      (one) =>
        isRequest(one) &&
        (findCommit(evidence, one)?.index ?? 0) > pick.index &&
        one.index < at.index &&
        listAssignments(one.event.statement).some(({ column }) => tested.includes(column)) &&
        listCommittedRows(evidence, one).some((row) => rows.includes(row)),
    );
    if (change)
      return {
        at,
        kind: 'check-then-act',
        blamed: [at.attempt?.flow],
        cited: [pick, change],
        explain: (pickStep, changeStep) =>
          `It relies on the row as it was in step ${pickStep}, but step ${changeStep} has changed it.`,
      };
  }
  return undefined;
}

/** Two transactions write different rows, and each reads without seeing what the other writes. */
export function findWriteSkew(evidence: Evidence): Cause | undefined {
  const misses = evidence.events
    .filter(isRead)
    .filter((read) => isInTransaction(read) && isResultUsed(read))
    .flatMap((read) => {
      const since =
        (read.event.note === 'snapshot' && listAttemptStatements(evidence, read).find(isInTransaction)) ||
        read;
      return listChanges(evidence, read)
        .filter(({ index }) => index > since.index)
        .map((change) => findChangingStep(evidence, read, change))
        .filter(isTableWrite)
        .map((write) => ({ read, write, rows: listCommittedRows(evidence, write) }));
    });
  for (const { read, write, rows } of misses.toReversed()) {
    const other = misses.find(
      (one) =>
        one.read.attempt === write.attempt &&
        one.write.attempt === read.attempt &&
        !one.rows.some((row) => rows.includes(row)),
    );
    if (other)
      return {
        at: read,
        kind: 'write-skew',
        blamed: [
          findTransaction(read.attempt?.flow.statements ?? [], read.event.statement),
          other.read.event.statement,
        ],
        cited: [write, other.read, other.write],
        explain: (writeStep, readStep, ownStep) =>
          `This read misses the write of step ${writeStep}, and the read in step ${readStep} misses that of step ${ownStep}.`,
      };
  }
  return undefined;
}

/** Two runs pass the same check and make the same call, before either has recorded it. */
export function findDoubleCall(evidence: Evidence): Cause | undefined {
  const at = evidence.observed.filter(isStatementEvent).findLast(isNewCall);
  if (!at || evidence.rule.checked !== 'at every step') return undefined;
  const first = evidence.observed
    .filter(isStatementEvent)
    .find((one) => one.attempt !== at.attempt && one.event.statement === at.event.statement);
  const later = listLaterStatements(at.attempt?.flow, at.event.statement)
    .filter(isTableStatement)
    .filter(isEffect);
  const check = listAttemptStatements(evidence, at)
    .filter(isRead)
    .find((read) => isResultUsed(read) && later.some(({ table }) => table === findTableName(read)));
  if (!first || !check) return undefined;
  const isRecorded = listAttemptStatements(evidence, first).some(
    (one) =>
      one.index < check.index && one.index > first.index && findTableName(one) === findTableName(check),
  );
  if (isRecorded || !isEqual(first.event.values, at.event.values)) return undefined;
  return {
    at,
    kind: classifyFault(evidence, 'unfenced-lease') ?? 'check-then-act',
    blamed: [check.event.statement],
    cited: [check, first],
    explain: (checkStep, callStep) =>
      `It relies on the read in step ${checkStep}, which came before the call in step ${callStep} was recorded.`,
  };
}

/** A reply comes from a table that the flow fills like a cache, and the source has changed since the entry was loaded. */
export function findStaleEntry(evidence: Evidence): Cause | undefined {
  const { design } = evidence.machine.program;
  for (const at of evidence.observed.flatMap((one) => listAttemptStatements(evidence, one)).filter(isRead)) {
    const { statement, isFound } = at.event;
    const fill =
      at.attempt && listManualFills(design, at.attempt.flow).find(({ lookup }) => lookup === statement);
    if (!fill || !isFound) continue;
    const write = evidence.events
      .filter(isTableWrite)
      .findLast((one) => findTableName(one) === fill.table && readsFrom(evidence.machine, at, one));
    if (!write || !fill.writes.some((one) => one === write.event.statement)) continue;
    for (const load of listAttemptStatements(evidence, write).filter(isRead)) {
      if (!fill.loads.includes(load.event.statement)) continue;
      const change = listChanges(evidence, load).find(({ index }) => index > load.index && index < at.index);
      if (change)
        return {
          at,
          kind: 'stale-cache',
          blamed: [write.event.statement],
          cited: [findChangingStep(evidence, load, change)],
          explain: (step) => `This read is stale: it misses step ${step}.`,
        };
    }
  }
  return undefined;
}

/** Of two reads behind one reply, the first is from before another run's change, and the second from after it. */
export function findReadSkew(evidence: Evidence): Cause | undefined {
  for (const reply of evidence.observed.filter(({ event }) => event.kind === 'reply')) {
    const own = listAttemptStatements(evidence, reply);
    if (own.some((one) => isEffect(one.event.statement))) continue;
    const reads = own.filter(isRead);
    for (const first of reads)
      for (const at of reads.filter(({ index }) => index > first.index)) {
        const isBetween = ({ index }: TraceEvent) => index > first.index && index < at.index;
        const seen = listChanges(evidence, at).filter(isBetween);
        const change = listChanges(evidence, first).find((one) => one.attempt && seen.includes(one));
        if (change)
          return {
            at,
            kind: 'read-skew',
            blamed: [first.event.statement],
            cited: [first, findChangingStep(evidence, at, change)],
            explain: (readStep, changeStep) =>
              `This read sees the change of step ${changeStep}, but the read in step ${readStep} did not.`,
          };
      }
  }
  return undefined;
}
