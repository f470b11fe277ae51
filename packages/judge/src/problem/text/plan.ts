/** Completes an outline: when its clock stops, and which later requests observe the result. */
import { difference, intersection, isSubset, memoize, pick, range, sortBy, sumBy, uniqBy } from 'es-toolkit';
import { getReplyKey, type History } from '../history.ts';
import type { Client, Fields, Script, ScriptPhase, Situation, Value } from '../specification.ts';
import { type Actor, agreeOn, Cast, identifySend, type Visit } from './cast.ts';
import { canSend } from './conditions.ts';
import { type Row, toList } from './evaluate.ts';
import { listFields, nameValue, type Operation, type ProblemModel } from './model.ts';
import {
  assertAffordable,
  estimateWork,
  hasSequel,
  listRowCounts,
  type Outline,
  omitRepeats,
} from './outlines.ts';
import { listGivers, sendBack } from './replies.ts';
import { type Check, REPLY_TIME, TIME } from './syntax.ts';
import { addScheduledTimes, createClockReader, findRunSeconds, listScheduledTimes } from './times.ts';
import type { Timing } from './timings.ts';

/** Stands for the time in which all work finishes. It is far longer than any duration in a rule. */
export const SETTLED_SECONDS = 1e11;

/** Marks the values that nobody writes. Reading them shows whether a query leaves out its key. */
const STRANGER_TAG = 'Z';

/** Whether a request with these arguments asks about something that nobody writes. */
export const isStranger = (values: Fields): boolean =>
  Object.entries(values).some(([field, value]) => value === nameValue(field, STRANGER_TAG));

export interface PlannedRequest {
  /** The key of its reply in the history. */
  readonly key: string;
  /** The keys of what the observer notes about it. */
  readonly noteKeys: { readonly sent: string; readonly answered: string };
  readonly client: Client;
  readonly operation: Operation;
  readonly values: Fields;
  /** A retry has the same identity as its first attempt. */
  readonly identity: string;
  readonly phase: ScriptPhase;
  readonly script: number;
  readonly seconds: number;
  /** The key of the request that must succeed for this one to be sent. */
  readonly previous?: string;
  /** The earlier requests whose result it sends back. Its `values` have what it sends if they have none. */
  readonly givers: readonly PlannedRequest[];
  /** The name of the request in its client's script. */
  readonly as: string;
  /** Returns the values that replace some of its own when it is sent. */
  readonly readClock?: (time: number) => Fields;
}

/** What the checker knows of a scenario. Times are in seconds from its start. */
export interface Plan {
  readonly model: ProblemModel;
  readonly situation: Situation;
  readonly requests: readonly PlannedRequest[];
  readonly requestsByKey: ReadonlyMap<string | undefined, PlannedRequest>;
  readonly actors: readonly Actor[];
  readonly dataRows: ReadonlyMap<string, readonly Row[]>;
  readonly startSeconds: number;
  readonly endSeconds?: number;
  readonly isWindow: boolean;
  /** The earlier requests came at times that nobody chose for the rules, so their ages can be close to a time in one. */
  readonly hasArbitraryAges: boolean;
  /** The requests whose clients lose their own promises, apart from those that hold `always`. */
  readonly repeats: readonly Visit[];
  /** At least this much time has passed once all work has finished. */
  readonly settlingSeconds: number;
  /** The checks of the rules that apply. */
  readonly checks: readonly Check[];
  /** Whether those need the time at which a request was sent or a call began, and that of a reply. */
  isTimed(source: string): boolean;
  hasReplyTime(source: string): boolean;
  isValueOf(field: string, value: Value): boolean;
}

const listReads = (cast: Cast, actors: readonly Actor[]): Visit[] =>
  cast.model.reads.flatMap((operation) =>
    cast
      .listKeys(operation.fields, actors)
      .map((values) => cast.createVisit({ client: 'C', values }, [operation])),
  );

/** These requests are sent at the end of every run, so they have to be few. */
const MAX_SMALL_LIMIT = 5;

function listSmallLimits(model: ProblemModel) {
  const limits = [...listRowCounts(model)].flatMap(([query, count]) => {
    const isLimited = ({ name, refusals }: Operation) =>
      refusals && model.listSources(query.table).includes(name);
    return (count >= 1 && count <= MAX_SMALL_LIMIT ? model.list('operation') : [])
      .filter(isLimited)
      .map((operation) => ({ journey: model.listJourney(operation), key: model.getKey(query), count }));
  });
  return uniqBy(limits, ({ journey, key }) => `${journey.at(-1)?.name} ${key}`);
}

/**
 * Everything is read. Then a newcomer contends for each key, the clients take the steps that they have left, such as
 * a late payment, and everything is read again.
 */
function listLaterVisits(outline: Outline, cast: Cast, timing: Timing | undefined): Visit[] {
  const { before, clients, later = [], kind } = outline;
  const { needsReads = true, needsWrites = true } = timing ?? {};
  const { model } = cast;
  const actors = cast.actors.filter(
    ({ values }) => !before.some(({ isOmitted, sends }) => isOmitted && sends.at(-1)?.values === values),
  );
  const read = (readers: readonly Actor[]) => (needsReads ? listReads(cast, readers) : []);
  const visits = [...later, ...read([...actors, cast.add('C', [], { tag: STRANGER_TAG })])];
  if (!needsWrites || kind === 'reader') return visits;

  const sent = [...before, ...clients].flatMap(({ sends }) => sends);
  const hasEnded = (field: string) => !timing && model.fields.get(field)?.isPeriod;
  const contests = model.journeys
    .filter((journey) => !hasSequel(model, journey))
    .flatMap((journey) =>
      model
        .listKeys(
          journey,
          sent.map(({ operation }) => operation),
        )
        .map((key) => ({ journey, key, isNextStep: model.isIdentifying(key) }))
        .filter(({ key, isNextStep }) => isNextStep || !key.some(hasEnded)),
    );
  const newcomers: Actor[] = [];
  function addNewcomer(actor: Actor): void {
    newcomers.push(actor);
    assertAffordable(model, estimateWork(sumBy(visits, ({ sends }) => sends.length)));
  }
  for (const { journey, key, isNextStep } of sortBy(contests, ['isNextStep']))
    for (const like of uniqBy(actors, ({ values }) => JSON.stringify(pick(values, key)))) {
      const hasKey = ({ name }: Operation) => isSubset(model.listColumns(name), key);
      const hasBegun = sent.some(
        ({ operation, values }) => hasKey(operation) && agreeOn(key, values, like.values),
      );
      if (isNextStep && !(hasBegun && journey.some(hasKey))) continue;
      const isSameActor = isSubset(key, listFields(journey));
      const actor = isSameActor ? like : cast.add('C', key, { like, tag: `C${newcomers.length + 1}` });
      const visit = omitRepeats(cast.createVisit(actor, journey), [...before, ...clients, ...visits]);
      if (visit.sends.length === 0) continue;
      // The next write could hide what the one before has done.
      visits.push(...read(newcomers.slice(-1)), visit);
      addNewcomer(actor);
    }
  // A count that has gone wrong shows only once enough requests have come to reach its limit.
  for (const { journey, key, count } of listSmallLimits(model))
    for (const _ of range(count > 1 ? count + 1 : 1)) {
      const actor = cast.add('C', key, { tag: `C${newcomers.length + 1}` });
      visits.push(omitRepeats(cast.createVisit(actor, journey), [...before, ...clients, ...visits]));
      addNewcomer(actor);
    }
  return newcomers.length > 0 ? [...visits, ...listReads(cast, [...actors, ...newcomers.slice(-1)])] : visits;
}

/**
 * One more reader multiplies a search. It has nothing to add where nobody writes. An outline with a read added is also
 * run without it, so it needs another reader only if the writer must see its own write.
 */
function listReaderFields({ kind, clients, cast }: Outline, requests: readonly PlannedRequest[]): Fields[] {
  const canLag = cast.model
    .listImmediateChecks(clients[0]?.sends.at(-1)?.operation.name ?? '')
    .every(({ lagSeconds, afterSeconds }) => lagSeconds ?? afterSeconds);
  if (kind === 'reader' && (clients.length > 1 || canLag)) return [];
  return requests
    .filter(
      ({ phase, operation, values }) => phase !== 'before' && !isStranger(pick(values, operation.fields)),
    )
    .map(({ values }) => values);
}

export function createPlan(outline: Outline, timing: Timing | undefined, settlingSeconds: number): Plan {
  const { model } = outline.cast;
  const cast = new Cast(model, outline.cast.actors);
  const { startSeconds = 0, refusedCall } = outline;
  let { endSeconds } = outline;
  const requests: PlannedRequest[] = [];
  // The clock moves only to the design's own deadlines, but the rules take every window to have passed once all is quiet.
  const windows = [
    ...model.nodes.flatMap((node) => ('kind' in node ? [] : (node.windowSeconds ?? []))),
    ...model.list('field').flatMap(({ periodSeconds }) => periodSeconds ?? []),
  ];
  const waitSeconds = Math.max(0, ...windows.filter((one) => one <= settlingSeconds).map((one) => one + 1));

  function addScript(
    { client, sends, atSeconds = 0, isOmitted }: Visit,
    phase: ScriptPhase,
    script: number,
  ): Script[] {
    const seconds = {
      before: atSeconds,
      clients: startSeconds,
      later: endSeconds ?? (script + 1) * SETTLED_SECONDS,
    }[phase];
    const followsWrite =
      requests.at(-1)?.phase !== phase || !model.isRead(requests.at(-1)?.operation.name ?? '');
    const start = seconds < SETTLED_SECONDS ? { atSeconds: seconds } : followsWrite && { waitSeconds };
    let previous: string | undefined;
    const planned = sends.flatMap((send, index) => {
      const { operation } = send;
      const values = addScheduledTimes(model, { ...send, seconds }, requests);
      const earlier = requests.filter(
        (one) => phase !== 'clients' || one.phase === 'before' || one.script === script,
      );
      const givers = listGivers(model, { ...send, client }, earlier);
      const prerequisite = earlier.findLast(
        (one) =>
          one.operation.name === operation.predecessor &&
          agreeOn(
            difference(
              intersection(one.operation.fields, operation.fields),
              model.listChangedFields(operation),
            ),
            one.values,
            values,
          ),
      );
      const isWritten =
        outline.kind === 'written' && (phase !== 'later' || script < (outline.later?.length ?? 0));
      if (operation.predecessor && !prerequisite && !isWritten) return [];
      const afterRequest = previous ? undefined : prerequisite?.key;
      const as = `${operation.name} ${requests.filter((one) => one.client === client).length + 1}`;
      const key = getReplyKey(client, as);
      const identity = operation.identifier ? identifySend({ operation, values }) : key;
      const readClock = createClockReader(model, send);
      requests.push({
        key,
        noteKeys: { sent: `sent ${key}`, answered: `answered ${key}` },
        client,
        operation,
        values,
        identity,
        phase,
        script,
        seconds,
        previous: previous ?? afterRequest,
        givers,
        as,
        readClock,
      });
      previous = key;
      // A retry has been sent before, whatever has happened since.
      const isSendable = (history: History) =>
        history.observations.notes?.[`sent ${key}`] !== undefined ||
        canSend(model, { operation, values }, requests, history);
      return {
        operation: operation.name,
        as,
        fields: sendBack(pick(values, operation.fields), givers),
        readClock,
        ...model.getAwaitedCall(operation, values),
        canSend: operation.sendingCondition && memoize(isSendable),
        afterRequest,
        isOmitted,
        ...(index === 0 && phase !== 'clients' && start),
      };
    });
    return planned.length > 0 ? [[client, ...planned]] : [];
  }

  const addPhase = (phase: ScriptPhase, visits: readonly Visit[]) =>
    visits.flatMap((visit, index) => addScript(visit, phase, index));
  const before = addPhase('before', outline.before);
  const clients = addPhase('clients', outline.clients);
  if (timing) {
    const { seconds, runIndex } = timing;
    endSeconds ??=
      seconds +
      (runIndex === undefined ? startSeconds : findRunSeconds(model, requests, startSeconds, runIndex));
  }
  const later = addPhase('later', outline.isUnobserved ? [] : listLaterVisits(outline, cast, timing));
  const data = cast.createData(outline.extraRows);
  const checks = model.rules.flatMap((rule) =>
    outline.skipsNormalRules && rule.holds === 'normally' ? [] : rule.checks,
  );
  const isNeeded = (column: string, source: string) =>
    !outline.skipsNormalRules || model.isAskedFor(column, source, checks);
  const isTimed = memoize(
    (source: string) =>
      (model.isTimed(source) && isNeeded(TIME, source)) ||
      Boolean(
        model.operations
          .get(source)
          ?.fields.some((field) => model.fields.get(field)?.periodSeconds && isNeeded(field, source)),
      ),
  );
  const isWindow = timing?.isWindow ?? false;
  const listValues = memoize((field: string): Value[] =>
    toList([
      model.listExamples(field),
      [...[...cast.actors, ...requests].map(({ values }) => values), ...Object.values(data).flat()].map(
        (row) => row[field] ?? null,
      ),
    ]),
  );
  return {
    model,
    situation: {
      fields: cast.actors[0]?.values,
      data,
      before,
      clients,
      later,
      readerFields: listReaderFields(outline, requests),
      startSeconds,
      dueSeconds: outline.dueSeconds,
      withinSeconds: endSeconds,
      timedCalls: [...model.calls.keys()].filter(isTimed),
      scheduledTimes: listScheduledTimes(model, requests, endSeconds ?? 0),
      isWindow,
      refusedCalls: refusedCall ? { [refusedCall]: ['A'] } : undefined,
    },
    requests,
    requestsByKey: new Map(requests.map((one) => [one.key, one])),
    // Only the requests have a schedule's times as they were sent.
    actors: model.schedule ? [...requests, ...cast.actors] : cast.actors,
    dataRows: new Map(
      Object.entries(data).map(([table, rows]) => [
        table,
        rows.map((values) => ({ table, values, status: 'ok', position: -1, seconds: -Infinity })),
      ]),
    ),
    startSeconds,
    endSeconds,
    isWindow,
    hasArbitraryAges: outline.kind === 'second use',
    repeats: outline.repeats ?? [],
    settlingSeconds,
    checks,
    isTimed,
    hasReplyTime: memoize((source: string) => model.hasReplyTime(source) && isNeeded(REPLY_TIME, source)),
    isValueOf: (field, value) => listValues(field).includes(value),
  };
}
