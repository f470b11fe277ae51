/**
 * Decides who sends what in the scenarios that are searched exhaustively. They are few and small, because simulation
 * covers the other mixes of requests and values.
 *
 * A *journey* is a write, after the operations that must come before it. A *key* is a set of fields by which a rule
 * matches rows, or by which a design finds them, and therefore something for which two clients can contend.
 */
import { getOrThrow, joinWithAnd } from '@quorum/util';
import { difference, intersection, pick, range, sumBy, takeWhile, uniq } from 'es-toolkit';
import type { Client, Fields } from '../specification.ts';
import { type Actor, agreeOn, Cast, identifySend, type Send, type Visit } from './cast.ts';
import { formatItem } from './explain.ts';
import { listFields, type Operation, type ProblemModel } from './model.ts';
import {
  type Declaration,
  type ExtraRows,
  isComparison,
  isCount,
  ProblemTextError,
  type Query,
} from './syntax.ts';
import { listTimings } from './timings.ts';

/** A scenario without its deadline and its later requests, which `plan.ts` adds. */
export interface Outline {
  readonly title: string;
  readonly cast: Cast;
  readonly before: readonly Visit[];
  readonly clients: readonly Visit[];
  readonly hasFaults: boolean;
  /** The call that is refused for the first actor. */
  readonly refusedCall?: string;
  /** Exchanging A and B gives the same outline. */
  readonly isSymmetric?: boolean;
  /** A `written` one is sent exactly as it is. A `reader` is another outline with a read added. A `crowd` is long. A `second use` has times that the design chose. */
  readonly kind?: 'written' | 'reader' | 'crowd' | 'second use';
  readonly later?: readonly Visit[];
  /** Those of its requests that are sent a second time, which costs their clients the promises that don't hold `always`. */
  readonly repeats?: readonly Visit[];
  readonly extraRows?: readonly ExtraRows[];
  readonly startSeconds?: number;
  readonly dueSeconds?: number;
  /** Only its replies are checked, so no request follows to observe the result. */
  readonly isUnobserved?: boolean;
  readonly endSeconds?: number;
  /** It leaves out the rules that hold only when nothing fails, and the times that only those need. */
  readonly skipsNormalRules?: boolean;
}

type Journey = readonly Operation[];

/** The most requests that a scenario sends to fill a page, and to reach a number in a rule. */
const MAX_PAGE_ROWS = 50;
const MAX_COUNT = 100;

/** Each request multiplies a search, so in a race, a client sends the start of a longer journey beforehand. */
const MAX_RACING_REQUESTS = 2;

/** An outline counts once for itself, and once for each time in the rules. */
const MAX_SCENARIOS = 1500;
const MAX_ATTEMPTS = 4000;

/** The work of generating one list of outlines or scenarios. A request in a short scenario is about one unit. */
const MAX_WORK = 30_000;

/** Each request is compared with those before it, so the work grows with the square of a scenario's length. */
export const estimateWork = (requestCount: number): number => requestCount * (1 + requestCount / 40);

/** @throws ProblemTextError if there is too much work, because nothing can interrupt the generator. */
export function assertAffordable({ rules: [rule] }: ProblemModel, work: number): void {
  if (rule && work > MAX_WORK)
    throw new ProblemTextError(
      'These rules need too many scenarios. Use smaller counts, or fewer operations that write, tested values or durations, or split the problem in two.',
      rule.at,
    );
}

/** A race is also tried with each of this many calls refused. Those copies don't count toward the limits, since they are bounded by the races. */
const MAX_REFUSED_RACES = 4;

export const isRefusedRace = ({ kind, clients, refusedCall }: Outline): boolean =>
  !kind && clients.length > 1 && refusedCall !== undefined;

function* limitWork(outlines: Iterable<Outline>): Generator<Outline> {
  let work = 0;
  for (const outline of outlines) {
    const requestCount = sumBy([...outline.before, ...outline.clients], ({ sends }) => sends.length);
    if (!isRefusedRace(outline)) work += Math.max(estimateWork(requestCount), MAX_WORK / MAX_ATTEMPTS);
    assertAffordable(outline.cast.model, work);
    yield outline;
  }
}

const quote = (name: string) => `\`${name}\``;
const describeJourney = (journey: Journey) => journey.map(({ name }) => quote(name)).join(' and then ');
const describeVisit = ({ sends }: Visit) => describeJourney(sends.map(({ operation }) => operation));
const describeValues = (values: Fields) =>
  Object.keys(values).length === 0
    ? ''
    : ` ${joinWithAnd(Object.entries(values).map(([field, value]) => `${quote(field)} is ${typeof value === 'number' ? formatItem(value) : value}`))}.`;

function describeOverlap(fields: readonly string[], a: Actor, b: Actor): string {
  const same = fields.filter((field) => agreeOn([field], a.values, b.values));
  return same.length > 0 ? ` with the same ${joinWithAnd(same.map(quote))}` : '';
}

/** Lists the ways to change one example of these fields. */
export const listVariations = (model: ProblemModel, fields: readonly string[]): Fields[] =>
  model.exampleSets.flatMap((set) => (intersection(set.fields, fields).length > 0 ? set.rows.slice(1) : []));

/**
 * Returns the first and the second example of every field of a journey that is not part of a key. One write may have to
 * differ from another in several at once, such as a version and a setting, before any read can tell them apart.
 */
export function listContrasts(model: ProblemModel, journey: Journey, key: readonly string[]): Fields[] {
  const free = difference(listFields(journey), [
    ...key,
    ...journey.flatMap(({ identifier = [] }) => identifier),
  ]);
  const sets = model.exampleSets.filter(
    ({ fields, rows }) => rows.length > 1 && difference(fields, free).length === 0,
  );
  return [0, 1].map((index) => Object.assign({}, ...sets.map(({ rows }) => rows[index])));
}

export const listDataFields = (model: ProblemModel) =>
  difference(listFields(model.list('data')), listFields(model.list('operation')));

/** Says which numbers exist from the start, such as the stock, and which example is being tried. */
export function describeSetup({ model, actors: [first] }: Cast, variation: Fields = {}): string {
  const numbers = listDataFields(model).filter((field) => typeof first?.values[field] === 'number');
  return describeValues({
    ...Object.fromEntries(numbers.map((field) => [field, first?.values[field] ?? null])),
    ...variation,
  });
}

function addEarlierVisits(
  cast: Cast,
  journey: Journey,
  shared: readonly string[],
  count: number,
  fields?: Fields,
): Visit[] {
  return range(1, count + 1).map((number) => ({
    ...cast.createVisit(
      cast.add('C', shared, { fields, tag: String(number).padStart(count < 10 ? 2 : 3, '0') }),
      journey,
    ),
    isOmitted: number > 1 && number < count,
  }));
}

function createSolo(model: ProblemModel, journey: Journey, fields: Fields = {}): Outline {
  const cast = new Cast(model);
  const clients = [cast.createVisit(cast.add('A', [], { fields }), journey)];
  const title = `A sends ${describeJourney(journey)}.${describeSetup(cast, fields)}`;
  return { title, cast, before: [], clients, hasFaults: true };
}

/** Has C make a visit first, so that there is something to overwrite or to conflict with. */
function addEarlier(
  outline: Outline,
  journey: Journey,
  shared: readonly string[],
  count = 1,
  fields?: Fields,
): Outline {
  const cast = new Cast(outline.cast.model, outline.cast.actors);
  const visits = addEarlierVisits(cast, journey, shared, count, fields);
  const [first, last] = [cast.actors[0], cast.actors.at(-1)] as [Actor, Actor];
  const times = count > 1 ? ` ${count} times` : '';
  const overlap = describeOverlap(listFields(journey), first, last);
  const title = `${outline.title} Earlier, C sent ${describeJourney(journey)}${times}${overlap}.`;
  return { ...outline, title, cast, before: [...visits, ...outline.before] };
}

/** Lists a copy of an outline for each call that can be refused. */
const listRefusals = (outline: Outline): Outline[] =>
  outline.cast.model
    .list('call')
    .filter(({ canBeRefused }) => canBeRefused)
    .map(({ name }) => ({
      ...outline,
      title: `${outline.title} ${quote(name)} is refused for A.`,
      refusedCall: name,
      isSymmetric: false,
    }));

/** Reads that fill the caches come first. Then the writer reads its own write, or another client reads meanwhile. */
function* addReaders(outline: Outline): Generator<Outline> {
  const { cast, clients, title } = outline;
  for (const operation of cast.model.reads)
    for (const values of cast.listKeys(operation.fields, cast.actors.slice(0, 1))) {
      const read = (client: Client) => cast.createVisit({ client, values }, [operation]);
      yield {
        ...outline,
        kind: 'reader',
        title: `${title} A then sends ${quote(operation.name)}.`,
        before: [...outline.before, read('C')],
        clients: clients.map((visit) => ({ ...visit, sends: [...visit.sends, ...read('A').sends] })),
      };
      yield {
        ...outline,
        kind: 'reader',
        title: `${title} Meanwhile, B sends ${quote(operation.name)}.`,
        clients: [...clients, read('B')],
      };
    }
}

/** Has A and B each make a journey. What they have in common, such as creating the thing that they share, comes first. */
function createRace(
  model: ProblemModel,
  [first, second]: readonly [Journey, Journey],
  shared: readonly string[],
): Outline {
  const cast = new Cast(model);
  const [a, b] = [cast.add('A', shared), cast.add('B', shared)];
  const visits = [cast.createVisit(a, first), cast.createVisit(b, second)];
  const common = takeWhile(visits[0]?.sends ?? [], (send, index) =>
    visits.every(({ sends }) => sends.slice(0, -1).map(identifySend)[index] === identifySend(send)),
  );
  const own = visits.map((visit) => ({ ...visit, sends: visit.sends.slice(common.length) }));
  const earlier = own.map((visit) => ({ ...visit, sends: visit.sends.slice(0, -MAX_RACING_REQUESTS) }));
  const clients = own.map((visit) => ({ ...visit, sends: visit.sends.slice(-MAX_RACING_REQUESTS) }));
  const [same, another] = uniq(clients.map(describeVisit));
  const who = another ? `A sends ${same} while B sends ${another}` : `A and B each send ${same}`;
  const overlap = describeOverlap(intersection(listFields(first), listFields(second)), a, b);
  return {
    title: `${who}${overlap}.${describeSetup(cast)}`,
    cast,
    before: [{ client: 'C' as const, sends: common }, ...earlier].filter(({ sends }) => sends.length > 0),
    clients,
    hasFaults: true,
    isSymmetric:
      !another &&
      earlier.every(({ sends }) => sends.length === 0) &&
      agreeOn(listFields(model.exampleSets), a.values, b.values),
  };
}

function* listSolos(model: ProblemModel): Generator<Outline> {
  const { journeys } = model;
  for (const journey of journeys) {
    const solo = createSolo(model, journey);
    yield solo;
    for (const fields of listVariations(model, [...listFields(journey), ...listDataFields(model)]))
      yield createSolo(model, journey, fields);
    const refusals = listRefusals(solo);
    yield* refusals;
    for (const outline of [solo, ...refusals.map((one) => ({ ...one, hasFaults: false }))])
      yield* addReaders(outline);
  }
}

/** Lists the numbers of rows that matter to the rules: the limits of queries, and what counts are compared with. */
export function* listRowCounts(model: ProblemModel): Generator<[Query, number]> {
  for (const node of model.nodes) {
    if (!('kind' in node)) {
      if (node.limit && node.limit <= MAX_PAGE_ROWS) yield [node, node.limit];
    } else if (isComparison(node))
      for (const [side, other] of [
        [node.left, node.right],
        [node.right, node.left],
      ] as const) {
        if (side.kind !== 'select' || !isCount(side)) continue;
        const bound = other.kind === 'select' ? other.output : other;
        const count =
          bound.kind === 'column' ? model.listExamples(bound.name)[0] : 'value' in bound && bound.value;
        if (typeof count !== 'number') continue;
        if (count > MAX_COUNT)
          throw new ProblemTextError(
            `No scenario has more than ${MAX_COUNT} requests, so this count would never be reached. Use a smaller number, which shows the same mistakes.`,
            other.at,
          );
        yield [side.query, count];
      }
  }
}

/** Brings a count close to its limit. Then two clients race to reach it, and two race for the last place. */
function* listCrowds(model: ProblemModel): Generator<Outline> {
  for (const [query, count] of listRowCounts(model))
    for (const journey of count >= 2 ? model.journeys : []) {
      const isCounted = model.listSources(query.table).includes(journey.at(-1)?.name ?? '');
      if (!isCounted && !model.hasCalls(query.table)) continue;
      const key = model.getKey(query);
      const race = createRace(model, [journey, journey], key);
      for (const placesLeft of query.limit || count === 2 ? [1] : [1, 2])
        yield {
          ...addEarlier(race, journey, key, Math.ceil(count) - placesLeft),
          kind: 'crowd',
          hasFaults: !query.limit,
        };
    }
}

/** The clients share the rules' keys, unless a request gives other values. */
function createWritten(model: ProblemModel, scenario: Declaration<'scenario'>): Outline {
  const { name: title, fields, lines, hasFaults, refusedCall, extraRows, at } = scenario;
  const shared = model.keys.filter((key) => !model.isIdentifying(key)).flat();
  const defaults = new Cast(model);
  for (const client of ['A', 'B', 'C'] as const) defaults.add(client, shared, { fields });
  const cast = new Cast(model);
  const sent: (Actor & Send)[] = [];
  let seconds = 0;
  let repeatCount = 0;
  const steps = lines.flatMap((line) => {
    if ('waitSeconds' in line) {
      seconds += line.waitSeconds;
      return [];
    }
    const visits = line.senders.map(({ client, requests }): Visit => {
      let values = defaults.actors.find((one) => one.client === client)?.values ?? {};
      if (line.repeat) {
        const tag = String(++repeatCount).padStart(3, '0');
        const operations = requests.map(({ operation }) => getOrThrow(model.operations, operation));
        const renewed = difference(
          operations.flatMap(({ identifier = [], fields, predecessor }) => [
            ...identifier,
            // A value that belongs to one request can't be used again either, except by the requests that follow that one.
            ...fields.filter(
              (field) =>
                (identifier.length > 0 || !predecessor) && model.isIdentifying(model.addDetermined([field])),
            ),
          ]),
          shared,
        );
        values = { ...values, ...pick(defaults.add(client, shared, { tag }).values, renewed) };
      }
      const sends = requests.map((request) => {
        const operation = getOrThrow(model.operations, request.operation);
        // A client that has not sent the predecessor itself goes on from whoever did last.
        const origins = sent.filter((one) => one.operation.name === operation.predecessor);
        const origin = origins.some((one) => one.client === client) ? undefined : origins.at(-1);
        const inherited =
          origin &&
          pick(origin.values, difference(origin.operation.fields, model.listChangedFields(operation)));
        values = {
          ...model.addKnownValues({ ...values, ...inherited, ...request.fields }, cast.actors),
          ...request.fields,
        };
        cast.actors.push({ client, values });
        sent.push({ client, operation, values });
        return { operation, values, stated: request.fields };
      });
      return { client, sends, atSeconds: seconds, isOmitted: line.repeat === 'omitted' };
    });
    return [{ visits, seconds }];
  });
  const race = steps.find(({ visits }) => visits.length > 1) ?? steps.at(-1);
  if (!race) throw new ProblemTextError('A scenario needs a line such as `A sends hold then pay`.', at);
  const [before, later] = [steps.slice(0, steps.indexOf(race)), steps.slice(steps.indexOf(race) + 1)];
  if (later.some((step) => step.visits.length > 1 || step.seconds < seconds))
    throw new ProblemTextError(
      'A scenario can have one `while`. Any later `wait` must come right after it.',
      at,
    );
  cast.actors.sort((a, b) => a.client.localeCompare(b.client));
  return {
    title,
    cast,
    before: before.flatMap(({ visits }) => visits),
    clients: race.visits,
    later: later.flatMap(({ visits }) => visits),
    startSeconds: race.seconds,
    endSeconds: seconds > race.seconds ? seconds : undefined,
    hasFaults,
    refusedCall,
    extraRows,
    kind: 'written',
  };
}

const listPairs = (journeys: readonly Journey[]) =>
  journeys.flatMap((second, index) => journeys.slice(0, index + 1).map((first) => [first, second] as const));

export const hasSequel = ({ journeys }: ProblemModel, journey: Journey): boolean =>
  journeys.some((other) => other.at(-2) === journey.at(-1));

/** Lists a race for each pair of journeys and each of these keys that concerns both. */
function* listRaces(model: ProblemModel, keys: readonly string[][]): Generator<Outline> {
  for (const [first, second] of listPairs(model.journeys))
    for (const key of model.listKeys(first, second, keys)) {
      const race = createRace(model, [first, second], key);
      yield race;
      // What cleans up after a refusal can meet the other client's row.
      if (first === second && !model.isIdentifying(key) && !hasSequel(model, first))
        yield* listRefusals(race).slice(0, MAX_REFUSED_RACES);
      // If the clients have different numbers, such as versions, either journey can have the higher one.
      const [a, b] = race.cast.actors as [Actor, Actor];
      if (!agreeOn(listFields(model.exampleSets), a.values, b.values))
        yield createRace(model, [second, first], key);
    }
}

function* generateOutlines(model: ProblemModel): Generator<Outline> {
  const { journeys } = model;
  yield* listSolos(model);
  yield* listRaces(model, model.keys);
  for (const journey of journeys)
    for (const earlier of journeys)
      for (const key of model.listKeys(journey, earlier)) {
        // Only one direction may have any effect, as when the highest value wins.
        const contrasts = listContrasts(model, journey, key);
        for (const [old, changed] of [contrasts, contrasts.toReversed()]) {
          const overwrite = addEarlier(createSolo(model, journey, changed), earlier, key, 1, old);
          yield overwrite;
          if (earlier === journeys[0]) yield* addReaders(overwrite);
        }
      }
  for (const scenario of model.list('scenario')) yield createWritten(model, scenario);
  yield* listCrowds(model);
}

/**
 * Leaves out what can't be sent after these requests: a second copy of one that has an identifier or that only prepares
 * the visit, and a new request that reuses another's identifier.
 */
export function omitRepeats(visit: Visit, earlier: readonly Visit[]): Visit {
  const sent = earlier.flatMap(({ sends }) => sends);
  const identities = new Set(sent.map(identifySend));
  const sends = visit.sends.filter((send, index) => {
    const isPreparation = visit.sends[index + 1]?.operation.predecessor === send.operation.name;
    return !identities.has(identifySend(send)) || !(send.operation.identifier ?? isPreparation);
  });
  const reusesIdentifier = sends.some(({ operation: { identifier, predecessor }, values }) =>
    sent.some(
      (other) =>
        identifier &&
        !predecessor &&
        String(other.operation.identifier) === String(identifier) &&
        agreeOn(identifier, values, other.values),
    ),
  );
  return { ...visit, sends: reusesIdentifier ? [] : sends };
}

/** Returns the outline without repeated requests, or nothing if that leaves a client with no race to run. */
function normalizeOutline(outline: Outline): Outline[] {
  if (outline.kind === 'written') return [outline];
  const before: Visit[] = [];
  for (const visit of outline.before) before.push(omitRepeats(visit, before));
  const clients = outline.clients.map((visit) => omitRepeats(visit, before));
  const isPossible = clients.every(
    (visit, index) =>
      visit.sends.length > 0 &&
      omitRepeats(visit, clients.slice(0, index)).sends.length === visit.sends.length,
  );
  const { model } = outline.cast;
  const hasWrite = clients[0]?.sends.some(({ operation }) => !model.reads.includes(operation)) ?? true;
  return isPossible && hasWrite ? [{ ...outline, before, clients }] : [];
}

/** Outlines that differ only in the names of their made-up values are the same. */
function identifyOutline({ before, clients, cast, refusedCall, kind, title, endSeconds }: Outline): string {
  if (kind === 'written') return title;
  const { model } = cast;
  const names = new Map<string, number>();
  const rename = (field: string, value: unknown) => {
    if (model.listExamples(field).length > 0) return value;
    if (!names.has(String(value))) names.set(String(value), names.size);
    return names.get(String(value));
  };
  const identifyVisit = ({ sends }: Visit) =>
    sends.map(({ operation: { name }, values }) => [
      name,
      model.listColumns(name).map((one) => rename(one, values[one])),
    ]);
  return JSON.stringify([
    before.map(identifyVisit),
    clients.map(identifyVisit),
    refusedCall,
    endSeconds,
    describeSetup(cast),
  ]);
}

/**
 * Lists a problem's outlines, the simplest first.
 *
 * @param keys With these, it lists only the races for them.
 * @throws ProblemTextError if there would be too many, or if a written scenario can't be run.
 */
export function listOutlines(model: ProblemModel, keys?: readonly string[][]): Outline[] {
  if (model.rules.length === 0) return [];
  const outlines = new Map<string, Outline>();
  const scenariosEach = listTimings(model).length + 1;
  let count = 0;
  for (const generated of limitWork(keys ? listRaces(model, keys) : generateOutlines(model))) {
    for (const outline of normalizeOutline(generated)) {
      const identity = identifyOutline(outline);
      if (!outlines.has(identity) && !isRefusedRace(outline)) count++;
      if (Number(outline.hasFaults) > Number(outlines.get(identity)?.hasFaults ?? -1))
        outlines.set(identity, outline);
    }
    assertAffordable(model, (MAX_WORK * count * scenariosEach) / MAX_SCENARIOS);
  }
  return [...outlines.values()];
}
