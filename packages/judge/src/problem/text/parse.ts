/** The grammar of a problem's declarations. */
import { DAY_MS, formatCountWithNoun, formatRoundedCount, joinWithAnd, pickTimeUnits } from '@quorum/util';
import { range, sumBy, zipObject } from 'es-toolkit';
import type { Fault, Fields, Rule, Specification, Value } from '../specification.ts';
import { readCheck, readCondition, readQuery } from './parse-queries.ts';
import type { ProblemReader } from './reader.ts';
import type { Bodies, Declaration, RequestText } from './syntax.ts';

type Parsed<Kind extends keyof Bodies = keyof Bodies> = {
  [One in Kind]: Bodies[One] & { kind: One; name: string };
}[Kind];

export const DEFAULT_DISTINCT_VALUES = 1e6;
const DEFAULT_CALL_MS = 100;
/** The Load test can't draw times from a distribution that is much slower or wider than this. */
const MAX_CALL_DAYS = 5;
const MAX_P99_TO_MEDIAN = 100_000;
const MAX_REPEATED_REQUESTS = 100;
const DEFAULT_FOLLOWED_RUNS = 2;
const MAX_FOLLOWED_RUNS = 5;
const MAX_EXTRA_ROWS = 200;
const CLOCK_PERIODS = pickTimeUnits('second minute hour day');

/**
 * Reads options up to the end of a declaration, and merges what each returns into `body`.
 *
 * @param options What to read after each phrase.
 * @param acceptOther Reads an option that starts with a sentence or a figure, if one is next.
 */
function readOptions<Body extends object>(
  reader: ProblemReader,
  body: Body,
  options: Record<string, (body: Body) => Partial<Body>>,
  acceptOther: (body: Body) => Partial<Body> | undefined = () => undefined,
): Body {
  while (true) {
    reader.acceptSql(':', ',');
    if (reader.isAtEnd) return body;
    Object.assign(body, acceptOther(body) ?? (reader.acceptKey(options) ?? reader.failUnexpected())(body));
  }
}

function acceptDescription(reader: ProblemReader) {
  const description = reader.acceptSentence();
  return description ? { description } : undefined;
}

/** The fields in a signature need no declaration of their own. */
const readSignature = (reader: ProblemReader): string[] =>
  reader.acceptSql('( )') ? [] : reader.readListInParentheses(() => reader.readName('a field'));

const readFields = (reader: ProblemReader) => reader.readJoined('and', () => reader.readReference('field'));

function readAssignment(reader: ProblemReader): [string, Value] {
  const field = reader.readReference('field');
  reader.expect('=');
  return [field, reader.readValue()];
}

const readAssignments = (reader: ProblemReader): Fields =>
  Object.fromEntries(reader.readJoined('and', () => readAssignment(reader)));

function readRows(reader: ProblemReader, fields: readonly string[]): Fields[] {
  const rows: Fields[] = [];
  do {
    const values = reader.readListInParentheses(() => reader.readValue());
    if (values.length !== fields.length)
      reader.fail(`Each row needs ${formatCountWithNoun(fields.length, 'value')}.`);
    rows.push(zipObject([...fields], values));
    reader.accept(',');
  } while (reader.isAt('('));
  return rows;
}

const acceptArguments = (reader: ProblemReader): Fields =>
  Object.fromEntries(reader.isAt('(') ? reader.readListInParentheses(() => readAssignment(reader)) : []);

const readRequests = (reader: ProblemReader): RequestText[] =>
  reader.readJoined('then', () => ({
    operation: reader.readReference('operation'),
    fields: acceptArguments(reader),
  }));

/** Reads `1 or 2` or `1, 2 or 3`. A figure with a unit, as in `1, 8 bytes`, is the next option. */
function readExamples(reader: ProblemReader): Value[] {
  const isExampleNext = () =>
    ['number', 'string'].includes(reader.peek(1)?.kind ?? '') &&
    (reader.peek(2)?.line !== reader.peek(1)?.line || reader.isAt(',', 2) || reader.isAt('or', 2));
  const examples = [reader.readValue()];
  while (reader.acceptSql(', or') || reader.accept('or') || (isExampleNext() && reader.accept(',')))
    examples.push(reader.readValue());
  return examples;
}

/** Reads `200 reader`. */
function readCountOfField(reader: ProblemReader): Record<string, number> {
  const count = reader.readFigure(1);
  return { [reader.readReference('field')]: count };
}

function acceptFieldFigure(reader: ProblemReader, { shares }: Bodies['field']) {
  const bytes = reader.isAt('values', 2) ? undefined : reader.acceptQuantity('bytes');
  if (bytes !== undefined) return { bytes };
  const figure = reader.acceptFigure();
  if (figure === undefined) return undefined;
  if (reader.accept('values') || reader.acceptSql('value'))
    return { distinct: Math.ceil(figure), ...(reader.accept('in') && { days: reader.readDays() }) };
  // These were read above, and are tried again so that an error suggests them.
  reader.acceptOneOf(['bytes', 'kb', 'mb', 'gb']);
  const share = reader.readShare(figure);
  reader.expect('are');
  return { shares: { ...shares, [String(reader.readValue())]: share } };
}

function readKindOfField(reader: ProblemReader): Partial<Bodies['field']> {
  if (reader.accept('a period of time')) return { isPeriod: true };
  reader.expect('the current');
  return { periodSeconds: reader.acceptKey(CLOCK_PERIODS) ?? reader.failUnexpected(), examples: [1] };
}

const readField = (reader: ProblemReader) =>
  readOptions<Parsed<'field'>>(
    reader,
    { kind: 'field', name: reader.readReference('field'), distinct: DEFAULT_DISTINCT_VALUES, owners: [] },
    {
      'tested with': () => ({ examples: readExamples(reader) }),
      usually: () => ({ value: reader.readValue() }),
      'belongs to': ({ owners }) => ({ owners: [...owners, ...readFields(reader)] }),
      is: () => readKindOfField(reader),
      'same values as': () => ({ sameValuesAs: reader.readReference('field') }),
      has: ({ has }) => ({ has: { ...has, ...readCountOfField(reader) } }),
      'a list of': () => ({ list: { length: reader.readFigure(1), of: reader.readReference('field') } }),
    },
    (field) => acceptDescription(reader) ?? acceptFieldFigure(reader, field),
  );

function readData(reader: ProblemReader) {
  const name = reader.readName();
  const fields = reader.readListInParentheses(() => reader.readName('a field'));
  return readOptions<Parsed<'data'>>(
    reader,
    { kind: 'data', name, fields, identifier: fields.slice(0, 1) },
    {
      'identified by': () => ({ identifier: readFields(reader) }),
      'tested with': () => ({ rows: readRows(reader, fields) }),
    },
    () => acceptDescription(reader),
  );
}

function readSchedule(reader: ProblemReader): Parsed<'schedule'> {
  const name = reader.readName();
  reader.expect('(');
  const timeField = reader.readName('a field');
  reader.expect(')');
  reader.expect(':');
  reader.expect('for each');
  const operation = reader.readReference('operation');
  reader.acceptSql(',');
  reader.expect('every');
  const periodSeconds = reader.readSeconds();
  if (periodSeconds < 1) reader.fail('The runs of a schedule must be at least a second apart.');
  reader.expect('from');
  const startField = reader.readReference('field');
  return readOptions<Parsed<'schedule'>>(
    reader,
    {
      kind: 'schedule',
      name,
      operation,
      startField,
      timeField,
      periodSeconds,
      followedRuns: DEFAULT_FOLLOWED_RUNS,
    },
    {
      'followed for'() {
        const followedRuns = Math.floor(reader.readFigure(1, MAX_FOLLOWED_RUNS));
        if (!reader.acceptSql('run')) reader.expect('runs');
        return { followedRuns };
      },
    },
  );
}

function readResult(reader: ProblemReader): Partial<Bodies['operation']> {
  if (reader.accept('a'))
    return { result: reader.acceptOneOf(['number', 'value']) ?? reader.failUnexpected() };
  const page = reader.accept('up to') && { pageSize: Math.floor(reader.readFigure(1, 1e6)) };
  const returns = [reader.readReference('field')];
  let hasNumber = false;
  while (reader.accept('and'))
    if (reader.accept('a number')) hasNumber = true;
    else returns.push(reader.readReference('field'));
  return { result: 'field', ...page, returns, hasNumber };
}

function readGivenField(reader: ProblemReader): Bodies['operation']['gives'] {
  const field = reader.readReference('field');
  if (!reader.accept('of up to')) return { field, maxLength: Infinity };
  const maxLength = reader.readFigure(1);
  reader.expect('characters');
  return { field, maxLength };
}

const readOperation = (reader: ProblemReader) =>
  readOptions<Parsed<'operation'>>(
    reader,
    { kind: 'operation', name: reader.readName(), fields: readSignature(reader), description: '' },
    {
      'identified by': () => ({ identifier: readFields(reader) }),
      only: () =>
        (reader.acceptOneOf(['after', 'if']) ?? reader.failUnexpected()) === 'after'
          ? { predecessor: reader.readReference('operation') }
          : { sendingCondition: readCondition(reader) },
      'in response to': () => ({ awaitedCall: reader.readReference('call') }),
      changes: () => ({ changedFields: readFields(reader) }),
      'can refuse with': () => ({ refusals: reader.readJoined('or', () => reader.readName()) }),
      returns: () => readResult(reader),
      gives: () => ({ gives: readGivenField(reader) }),
      p99: () => ({ p99Ms: reader.readMilliseconds() }),
      'retried for up to': () => ({ retrySeconds: reader.readSeconds() }),
    },
    () => acceptDescription(reader),
  );

function readCall(reader: ProblemReader): Parsed<'call'> {
  const name = reader.readName();
  const fields = reader.readListInParentheses(() => reader.readName('a field'));
  const call = readOptions<Parsed<'call'>>(
    reader,
    { kind: 'call', name, fields, description: '', deduplicates: 'never', medianMs: 0, p99Ms: 0 },
    {
      to: () => ({ party: reader.readName('a party') }),
      takes: () => ({ medianMs: reader.readMilliseconds() }),
      p99: () => ({ p99Ms: reader.readMilliseconds() }),
      'at most': () => ({ limitPerSecond: reader.readRate() }),
      idempotent: () => ({ deduplicates: 'always' }),
      'accepts an idempotency key': () => ({ deduplicates: 'by key' }),
      'can be refused': () => ({
        canBeRefused: true,
        ...(reader.accept('for up to') && { outageSeconds: reader.readSeconds() }),
      }),
      'refused if': () => ({ refusedIf: readCondition(reader) }),
      'does nothing if': () => ({ ignoredIf: readCondition(reader) }),
      gives: () => ({ returns: reader.readJoined('and', () => reader.readName('a field')) }),
      required: () => ({ isRequired: true }),
      'uses the cpu for': () => ({ cpuMs: reader.readMilliseconds() }),
    },
    () => acceptDescription(reader),
  );
  const medianMs = call.medianMs || Math.min(DEFAULT_CALL_MS, call.p99Ms || Infinity);
  const p99Ms = call.p99Ms || medianMs;
  if (p99Ms < medianMs) reader.fail('A call’s p99 can’t be shorter than the time that it usually takes.');
  if (medianMs > MAX_CALL_DAYS * DAY_MS || p99Ms > medianMs * MAX_P99_TO_MEDIAN)
    reader.fail(
      `A call can take at most ${MAX_CALL_DAYS} days, and its p99 can be at most ${formatRoundedCount(MAX_P99_TO_MEDIAN)} times its usual time.`,
    );
  // Only a call to a third party can time out, so leaving out `to` must not make a problem easier.
  return { ...call, medianMs, p99Ms, party: call.party ?? (call.cpuMs ? undefined : 'provider') };
}

/** Reads `for 30 days` or `forever`. */
function readPromiseDays(reader: ProblemReader): number {
  const word = reader.acceptOneOf(['for', 'forever']) ?? reader.failUnexpected();
  return word === 'for' ? reader.readDays() : Infinity;
}

function readRule(reader: ProblemReader, holds: Rule['holds']): Parsed<'rule'> {
  const name = reader.readSentence();
  reader.acceptSql(':', ',');
  const promiseDays = reader.accept('holds') ? readPromiseDays(reader) : undefined;
  if (reader.accept('a record of each')) {
    const operation = reader.readReference('operation');
    reader.expect('keeps its');
    const records = { operation, field: reader.readReference('field') };
    return { kind: 'rule', name, holds, promiseDays, checks: [], records };
  }
  reader.expect('for each');
  const checks = reader.readJoined('for each', () => readCheck(reader));
  if (!reader.accept('the copies of')) return { kind: 'rule', name, holds, promiseDays, checks };
  const field = reader.readReference('field');
  reader.expect('agree for each');
  const copies = { field, key: reader.readReference('field') };
  return { kind: 'rule', name, holds, promiseDays, checks, copies };
}

/** Reads `12 times every 30 s`, and returns the lines with the repeats of the last one added. */
function readRepeats(reader: ProblemReader, lines: Bodies['scenario']['lines']) {
  const line = lines.at(-1);
  if (!line || !('senders' in line))
    return reader.fail('`repeat` needs a line such as `A sends hold` above it.');
  const count = Math.floor(reader.readFigure(1, MAX_REPEATED_REQUESTS));
  reader.expect('times');
  const waits = reader.accept('every') ? [{ waitSeconds: reader.readSeconds() }] : [];
  const repeats = range(1, count + 1).flatMap((number) => [
    ...waits,
    { ...line, repeat: number < count ? 'omitted' : 'last' } as const,
  ]);
  const all = [...lines, ...repeats];
  const senders = all.flatMap((one) => ('senders' in one && one.repeat ? one.senders : []));
  if (sumBy(senders, ({ requests }) => requests.length) > MAX_REPEATED_REQUESTS)
    reader.fail(`A scenario can repeat at most ${MAX_REPEATED_REQUESTS} requests.`);
  return { lines: all };
}

function readScenario(reader: ProblemReader) {
  const clients = { 'a sends': 'A', 'b sends': 'B', 'c sends': 'C' } as const;
  function acceptSender() {
    const client = reader.acceptKey(clients);
    return client && { client, requests: readRequests(reader) };
  }
  return readOptions<Parsed<'scenario'>>(
    reader,
    { kind: 'scenario', name: reader.readSentence(), fields: {}, hasFaults: true, extraRows: [], lines: [] },
    {
      with({ fields, extraRows }) {
        if (reader.peek()?.kind !== 'number') return { fields: { ...fields, ...readAssignments(reader) } };
        const count = Math.floor(reader.readFigure(1, MAX_EXTRA_ROWS));
        const table = reader.readReference('data');
        return { extraRows: [...extraRows, { table, count, fields: acceptArguments(reader) }] };
      },
      refusing: () => ({ refusedCall: reader.readReference('call') }),
      'nothing fails': () => ({ hasFaults: false }),
      repeat: ({ lines }) => readRepeats(reader, lines),
      wait: ({ lines }) => ({ lines: [...lines, { waitSeconds: reader.readSeconds() }] }),
    },
    ({ lines }) => {
      const sender = acceptSender();
      if (!sender) return undefined;
      const others = reader.accept('while') ? [acceptSender() ?? reader.failUnexpected()] : [];
      return { lines: [...lines, { senders: [sender, ...others] }] };
    },
  );
}

function acceptSkew(reader: ProblemReader, { hottest, popularity }: Bodies['load']) {
  const percent = reader.acceptFigure();
  if (percent === undefined) return undefined;
  const share = reader.readShare(percent);
  if (reader.accept('with the same')) {
    const fields = readFields(reader).map((field) => [field, share]);
    return { hottest: { ...hottest, ...Object.fromEntries(fields) } };
  }
  reader.expect('in the top');
  const count = reader.readFigure(1);
  const field = reader.readReference('field');
  const tiers = popularity?.[field] ?? [];
  if (tiers.some((tier) => tier[0] >= count || tier[1] >= share))
    reader.fail('Each `in the top` needs more values and a larger share than the one before.');
  return { popularity: { ...popularity, [field]: [...tiers, [count, share] as const] } };
}

function readLoad(reader: ProblemReader) {
  const title = reader.acceptSentence();
  reader.acceptSql(':');
  const perSecond = reader.readRate();
  reader.expect('of');
  const requests = readRequests(reader);
  const name = title ?? `${joinWithAnd(requests.map(({ operation }) => `\`${operation}\``))} requests`;
  return readOptions<Parsed<'load'>>(
    reader,
    { kind: 'load', name, perSecond, requests, given: [] },
    {
      'after an earlier': ({ given }) => ({ given: [...given, ...readRequests(reader)] }),
      'background work within': () => ({ deadlineSeconds: reader.readSeconds() }),
      with: ({ fields }) => ({ fields: { ...fields, ...readAssignments(reader) } }),
      each({ has }) {
        const field = reader.readReference('field');
        reader.expect('has');
        return { has: { ...has, [field]: { ...has?.[field], ...readCountOfField(reader) } } };
      },
      'followed for': () => ({ withinSeconds: reader.readSeconds() }),
      'the region sends at most': () => ({ maxEgressGbps: reader.readQuantity('Gbps', 1e15, ['gbps']) }),
      'ranges cover': () => ({ rangeShare: reader.readShare() }),
      'spikes to'() {
        const factor = reader.readFigure(1, 1000);
        reader.expect('x for');
        return { spike: { factor, seconds: reader.readSeconds() } };
      },
    },
    (load) => acceptSkew(reader, load),
  );
}

function readFault(reader: ProblemReader): Fault {
  if (reader.accept('losing a server')) return { kind: 'lose a server' };
  if (reader.accept('a cold cache'))
    return { kind: 'cold cache', ...(reader.accept('within') && { seconds: reader.readSeconds() }) };
  reader.expect('an outage of');
  const party = reader.readReference('party');
  reader.expect('for');
  const seconds = reader.readSeconds();
  reader.expect('while serving');
  const operations = reader.readJoined('and', () => reader.readReference('operation'));
  return { kind: 'outage', party, seconds, operations };
}

const createSetting = (name: string, values: Partial<Specification>): Parsed => ({
  kind: 'setting',
  name,
  values,
});

function readDeepDive(reader: ProblemReader, isCentral = false): Parsed {
  const question = reader.readSentence();
  reader.expect(':');
  const coverage = reader.acceptOneOf(['judged', 'partly judged', 'not judged']) ?? reader.failUnexpected();
  const followUp = reader.accept('in') ? reader.readWord('a new name') : undefined;
  reader.accept(',');
  return createSetting(question, {
    deepDives: [{ question, isCentral, coverage, followUp, note: reader.acceptSentence() }],
  });
}

/** What to read after the words that start each declaration. */
const DECLARATIONS: Record<string, (reader: ProblemReader) => Parsed> = {
  problem: (reader) => ({ kind: 'problem', name: 'problem', title: reader.readSentence() }),
  operation: readOperation,
  call: readCall,
  field: readField,
  data: readData,
  schedule: readSchedule,
  view(reader) {
    const name = reader.readName();
    reader.expect(':');
    return { kind: 'view', name, queries: reader.readJoined('union', () => readQuery(reader)) };
  },
  let(reader) {
    const name = reader.readName();
    reader.expect('=');
    reader.defineFormula(name, readCondition(reader));
    return { kind: 'let', name };
  },
  always: (reader) => readRule(reader, 'always'),
  'when nothing fails': (reader) => readRule(reader, 'normally'),
  'even after a pause': (reader) => readRule(reader, 'without faults'),
  load: readLoad,
  survive(reader) {
    const fault = readFault(reader);
    return createSetting('party' in fault ? `outage of ${fault.party}` : fault.kind, { faults: [fault] });
  },
  budget(reader) {
    const monthlyBudget = reader.readQuantity('dollars per month', 1e15, ['per month']);
    return createSetting('budget', { monthlyBudget });
  },
  peak(reader) {
    const peakToAverage = reader.readFigure(1, 1e6);
    reader.expect('x the average');
    return createSetting('peak', { peakToAverage });
  },
  keep(reader) {
    const field = reader.readReference('field');
    reader.expect('for');
    return createSetting(`keep ${field}`, { retentionDays: { [field]: reader.readDays() } });
  },
  'rules hold': (reader) => createSetting('rules hold', { promiseDays: readPromiseDays(reader) }),
  'database reads at most': (reader) =>
    createSetting('database reads', { maxDatabaseReadsPerSecond: reader.readRate() }),
  examples(reader) {
    const fields = reader.readListInParentheses(() => reader.readReference('field'));
    reader.expect(':');
    return { kind: 'examples', name: fields.join(', '), fields, rows: readRows(reader, fields) };
  },
  scenario: readScenario,
  describe(reader) {
    const name = reader.readName('a table');
    const sender = reader.accept('from') ? reader.readSentence() : undefined;
    reader.expect(':');
    return { kind: 'describe', name, sender, template: reader.readTemplate() };
  },
  note(reader) {
    const note = reader.readSentence();
    return createSetting(note, { simplifications: [note] });
  },
  hint(reader) {
    const text = reader.readSentence();
    if (!reader.accept('for')) return createSetting(text, { hints: [text] });
    const names = { races: 'Races', capacity: 'Capacity', load: 'Load', faults: 'Faults' } as const;
    const tests = reader.readList(() => reader.acceptKey(names) ?? reader.failUnexpected());
    return createSetting(text, { hints: [{ tests, text }] });
  },
  'not judged': (reader) =>
    createSetting('not judged', { notJudged: reader.readList(() => reader.readSentence()) }),
  'deep dive': readDeepDive,
  'central deep dive': (reader) => readDeepDive(reader, true),
  'sizing only'(reader) {
    const reason = reader.readSentence();
    reader.expect('see the');
    const kind = reader.acceptOneOf(['exercise', 'lesson']) ?? reader.failUnexpected();
    const id = reader.readWord('a new name');
    const sizingOnly = kind === 'exercise' ? { reason, exercise: id } : { reason, lesson: id };
    return createSetting('sizing only', { sizingOnly });
  },
  'follow-up'(reader) {
    const name = reader.readWord('a new name');
    reader.expect(':');
    return { kind: 'follow-up', name, change: reader.readSentence() };
  },
  drop: (reader) => ({ kind: 'drop', name: reader.readSentence() }),
};

/** @throws NotationSyntaxError or ProblemTextError at the first mistake. */
export function readDeclaration(reader: ProblemReader): Declaration {
  const { at, references } = reader;
  if (reader.isAt('for'))
    reader.fail('Indent a check below its rule, such as `always "A seat is sold once."`');
  const read =
    reader.acceptKey(DECLARATIONS) ??
    reader.failUnexpected(
      [],
      'A line at the left margin starts with a word such as `problem`, `operation`, `call`, `field`, `data`, `view`, `always`, `when nothing fails` or `load`. Indent a line that continues the one above.',
    );
  const parsed = read(reader);
  reader.expectEnd();
  return { ...parsed, at, references };
}
