/** The part of a specification that a learner may see. It is plain data, so it can be sent to a browser. */

import {
  capitalize,
  formatCountWithNoun,
  formatDollars,
  formatDuration,
  formatPercent,
  formatRequestRate,
  formatSecondsAsDuration,
  joinWithAnd,
  joinWithOr,
} from '@quorum/util';
import { intersection, mapValues, omit, round, sumBy, uniq, uniqBy } from 'es-toolkit';
import {
  type CallSpecification,
  type DataSpecification,
  DEFAULT_WARM_UP_SECONDS,
  type Fault,
  getGrowthDays,
  getPromiseDays,
  type OperationSpecification,
  type Requirement,
  type Scenario,
  type Specification,
  type Traffic,
} from './specification.ts';
import { TIMING } from './timing.ts';

export interface Brief {
  readonly simplifications: readonly string[];
  readonly operations: Readonly<Record<string, OperationSpecification>>;
  readonly calls: Readonly<Record<string, Omit<CallSpecification, 'answer' | 'isRequired'>>>;
  readonly data: Readonly<Record<string, DataSpecification>>;
  /** What some of the fields mean. */
  readonly fieldDescriptions: Readonly<Record<string, string>>;
  /** The requirements that hold under faults, those that hold under pauses, and those that hold only without either. */
  readonly always: readonly string[];
  readonly withoutFaults: readonly string[];
  readonly normally: readonly string[];
  /** What a design may assume about time, and how long the requirements hold, as sentences. */
  readonly timing: readonly string[];
  /** The peak load, the failures to survive and the budget, as sentences. */
  readonly load: readonly string[];
  /** How the load adds up over time, as sentences. It is absent if there is no load. */
  readonly averageLoad?: string;
  readonly notJudged: readonly string[];
  /** For a follow-up, the brief of the problem that it changes. */
  readonly original?: Brief;
}

/** A text problem lists its requirements, so its brief doesn't have to generate the scenarios. */
const listRules = (
  specification: Specification,
  isIncluded = (_scenario: Scenario) => true,
): readonly Requirement[] =>
  specification.requirements ?? specification.scenarios.filter(isIncluded).flatMap(({ rules }) => rules);

export function createBrief(specification: Specification): Brief {
  const { simplifications, operations, calls = {}, data = {}, fields, traffic, notJudged } = specification;
  const { maxDatabaseReadsPerSecond } = specification;
  const rules = uniqBy(listRules(specification), (rule) => rule.requirement);
  const listRequirements = (holds: string) =>
    rules.filter((rule) => rule.holds === holds).map((rule) => rule.requirement);
  return {
    simplifications,
    operations,
    calls: mapValues(calls, (call) => omit(call, ['answer', 'isRequired'])),
    data,
    fieldDescriptions: Object.fromEntries(
      Object.entries(fields).flatMap(([name, { description }]) => (description ? [[name, description]] : [])),
    ),
    always: [
      ...listRequirements('always'),
      ...Object.entries(specification.retentionDays ?? {}).map(([field, days]) =>
        describeRetention(field, days),
      ),
    ],
    withoutFaults: listRequirements('without faults'),
    normally: listRequirements('normally'),
    timing: [...describeTiming(specification), ...describeDurations(specification)],
    load:
      traffic.length === 0
        ? []
        : [
            ...traffic.map(describeTraffic),
            ...(maxDatabaseReadsPerSecond ? [describeReadLimit(maxDatabaseReadsPerSecond)] : []),
            ...specification.faults.map(describeFault),
            ...[specification.monthlyBudget].filter(Number.isFinite).map(describeBudget),
          ],
    ...(traffic.length > 0 && { averageLoad: describeAverageLoad(specification) }),
    notJudged,
    ...(specification.original && { original: createBrief(specification.original) }),
  };
}

function describeAverageLoad(specification: Specification): string {
  const { peakToAverage } = specification;
  const [stored, inMemory] = [false, true].map((one) =>
    formatCountWithNoun(getGrowthDays(specification, one), 'day'),
  );
  const growth = `Rows that nothing removes pile up for ${stored}${stored === inMemory ? '' : `, or ${inMemory} in memory`}.`;
  return peakToAverage > 1
    ? `The peak is ${round(peakToAverage, 1)} times the average. Storage and per-request charges follow the average. ${growth}`
    : growth;
}

function describeTiming(specification: Specification): string[] {
  const { calls = {} } = specification;
  const holds = listRules(specification).map((rule) => rule.holds);
  if (holds.length === 0) return [];
  const times = mapValues(TIMING, (seconds) => formatSecondsAsDuration(seconds));
  const canFail = holds.includes('always');
  const hasThirdParty = Object.values(calls).some(({ party }) => party);
  return [
    `Normally, a statement takes up to ${times.statementSeconds}, a delivery ${times.deliverySeconds}, replication ${times.replicationSeconds} and a call its p99. Clocks differ by up to ${times.clockSkewSeconds}.`,
    holds.some((one) => one !== 'normally') &&
      'A pause or a spike in lag can outlast any delay or lease. Deadlines don’t count that time.',
    canFail &&
      `Unless a requirement says otherwise, retries and duplicates come within ${times.retryWindowSeconds}.`,
    canFail &&
      hasThirdParty &&
      `A call that times out can still take effect up to ${times.lateCallSeconds} later.`,
  ].filter((sentence) => sentence !== false);
}

/** A scenario whose clock stops is about a time that its rules state, so only the others need a duration. */
function describeDurations(specification: Specification): string[] {
  const rules = listRules(specification, ({ withinSeconds }) => withinSeconds === undefined);
  if (rules.length === 0) return [];
  const describe = (days: number) =>
    Number.isFinite(days) ? `for ${formatCountWithNoun(days, 'day')}` : 'forever';
  const usualDays = getPromiseDays(specification);
  const exceptions = rules.filter((rule) => getPromiseDays(specification, rule) !== usualDays);
  return [
    `Unless it says otherwise, a requirement holds ${describe(usualDays)}.${Number.isFinite(usualDays) ? ' Data may expire after that.' : ''}`,
    ...uniqBy(exceptions, (rule) => rule.requirement).map(
      (rule) => `This one holds ${describe(getPromiseDays(specification, rule))}: ${rule.requirement}`,
    ),
  ];
}

function describeTraffic({
  name,
  perSecond,
  hottest = {},
  deadlineSeconds,
  spike,
  maxEgressGbps,
}: Traffic): string {
  return [
    `${capitalize(name)}: ${formatRequestRate(perSecond)}.`,
    ...Object.entries(hottest).map(([field, share]) =>
      share === 1 ? `All have the same \`${field}\`.` : `${formatPercent(share)} have the same \`${field}\`.`,
    ),
    ...(maxEgressGbps
      ? [`The Region can send at most ${maxEgressGbps.toLocaleString('en-US')} Gbps for them.`]
      : []),
    ...(spike
      ? [`The rate can be ${spike.factor} times that for ${formatSecondsAsDuration(spike.seconds)}.`]
      : []),
    ...(deadlineSeconds
      ? [`Their background work must finish within ${formatSecondsAsDuration(deadlineSeconds)}.`]
      : []),
  ].join(' ');
}

export function describeFault(fault: Fault): string {
  if (fault.kind === 'lose a server') return 'The design must recover from losing any one server.';
  if (fault.kind === 'cold cache')
    return `The design must recover within ${formatSecondsAsDuration(fault.seconds ?? DEFAULT_WARM_UP_SECONDS)} when its caches start empty.`;
  const operations = joinWithAnd(fault.operations.map((name) => `\`${name}\``));
  return `${operations} must keep working while \`${fault.party}\` is down for ${formatSecondsAsDuration(fault.seconds)}.`;
}

export const describeDeadline = (trafficName: string, seconds: number): string =>
  `The background work of ${trafficName} finishes within ${formatSecondsAsDuration(seconds)}.`;

export const describeRetention = (field: string, days: number): string =>
  `A durable store keeps \`:${field}\` for ${formatCountWithNoun(days, 'day')}.`;

const describeReadLimit = (perSecond: number): string =>
  `Whatever their sizes, the durable stores together can serve reads at only ${formatRequestRate(perSecond)}.`;

export const describeBudget = (dollars: number): string =>
  `The budget is ${formatDollars(dollars)} per month.`;

const formatNames = (names: readonly string[]) => names.map((name) => `:${name}`).join(', ');

export const DEDUPLICATION = {
  always: 'Repeating it has no further effect.',
  'by key': 'It accepts an idempotency key. Without one, every call takes effect.',
  never: 'Every call takes effect.',
};

function describeOperation([name, operation]: [string, OperationSpecification], isShort = false): string {
  const { fields, description, refusals = [], p99Ms } = operation;
  const quoted = refusals.map((one) => `\`${one}\``);
  const replies = quoted.every((one) => description.includes(one))
    ? ''
    : ` ${isShort ? 'Refusal:' : 'It can refuse with'} ${joinWithOr(quoted)}.`;
  const p99 = p99Ms && formatDuration(p99Ms);
  const target = isShort ? ` (p99 ${p99})` : ` The p99 target is ${p99}.`;
  return `\`${name}(${formatNames(fields)})\`: ${description}${replies}${p99 ? target : ''}`;
}

function describeCall([name, call]: [string, Brief['calls'][string]]): string {
  return [
    `\`call ${name}\` (${call.party ? `to \`${call.party}\`, ` : ''}needs \`${formatNames(call.fields)}\`${call.returns ? `, gives \`${formatNames(call.returns)}\`` : ''}):`,
    call.description,
    DEDUPLICATION[call.deduplicates],
    `Its median time is ${formatDuration(call.medianMs)} (${formatDuration(call.p99Ms)} at p99)${call.limitPerSecond ? `, and it allows ${formatRequestRate(call.limitPerSecond)}` : ''}.`,
  ].join(' ');
}

const IDEMPOTENCE = { always: 'idempotent', 'by key': 'idempotent by key', never: 'not idempotent' };

/** The starter says which names a call needs. With `isCut`, the description ends after its first sentence. */
function summarizeCall([name, call]: [string, Brief['calls'][string]], isCut: boolean): string {
  const facts = [
    call.party && `\`${call.party}\``,
    call.returns && `gives \`${formatNames(call.returns)}\``,
    IDEMPOTENCE[call.deduplicates],
    `p99 ${formatDuration(call.p99Ms)}`,
    call.limitPerSecond && `up to ${formatRequestRate(call.limitPerSecond)}`,
  ];
  const description = isCut ? call.description.split(/(?<=\.) (?=[A-Z])/, 1)[0] : call.description;
  return `\`call ${name}\`: ${description} (${facts.filter(Boolean).join(', ')})`;
}

/** A titled list. Each item is Markdown. */
export interface BriefSection {
  readonly title: string;
  readonly items: readonly string[];
}

/** An item's subject is what comes before its fields, its description or its first number. */
const findSubject = (item: string) => item.split(/\(|: |\d/, 1)[0];

const listWords = (item: string) => uniq(item.match(/\w+/g) ?? []);

const isRewordingOf = (item: string, replaced: string): boolean =>
  findSubject(item) === findSubject(replaced) ||
  intersection(listWords(item), listWords(replaced)).length > 0.7 * listWords(replaced).length;

const SECTION_TITLES = {
  assumptions: 'What is judged',
  operations: 'Operations',
  fields: 'Fields',
  data: 'Existing data, which a table loads with `starts with`',
  calls: 'Calls',
  always: 'Always, even after a crash, a duplicate or a pause',
  withoutFaults: 'Even after a pause, if nothing fails',
  normally: 'When nothing fails',
  timing: 'Time',
  load: 'Peak load, failures and budget',
  notJudged: 'Not tested',
};
type SectionId = keyof typeof SECTION_TITLES;
type SectionItems = Record<SectionId, readonly string[]>;
const SECTION_IDS = Object.keys(SECTION_TITLES) as SectionId[];

const describeSections = (brief: Brief): SectionItems => ({
  assumptions: brief.simplifications,
  operations: Object.entries(brief.operations).map((entry) => describeOperation(entry)),
  fields: Object.entries(brief.fieldDescriptions).map(([name, text]) => `\`:${name}\`: ${text}`),
  data: Object.values(brief.data).map(
    ({ fields, description }) => `\`${formatNames(fields)}\`: ${description}`,
  ),
  calls: Object.entries(brief.calls).map(describeCall),
  always: brief.always,
  withoutFaults: brief.withoutFaults,
  normally: brief.normally,
  timing: brief.timing,
  load: brief.load.concat(brief.averageLoad ?? []),
  notJudged: brief.notJudged.length > 0 ? [`${capitalize(joinWithAnd(brief.notJudged))}.`] : [],
});

/** Returns the prefix of each item, which is empty unless a follow-up adds or changes that item. */
function findChangeMarks(brief: Brief): SectionItems {
  const originals = describeSections(brief.original ?? brief);
  return mapValues(describeSections(brief), (items, id) => {
    const replaced = originals[id].filter((item) => !items.includes(item));
    // A new operation or call can read much like another, so only its name counts.
    const isNamed = id === 'operations' || id === 'calls' || id === 'fields';
    return items.map((item) => {
      if (originals[id].includes(item)) return '';
      const isChanged = replaced.some((old) =>
        isNamed ? findSubject(item) === findSubject(old) : isRewordingOf(item, old),
      );
      return isChanged || id === 'notJudged' ? '**Changed:** ' : '**New:** ';
    });
  });
}

/** A section that isn't among `wholeIds` has only its marked items. */
const selectSections = (
  items: SectionItems,
  marks: SectionItems,
  wholeIds: readonly SectionId[],
): BriefSection[] =>
  SECTION_IDS.map((id) => ({
    title: SECTION_TITLES[id],
    items: items[id].flatMap((item, i) =>
      marks[id][i] || wholeIds.includes(id) ? `${marks[id][i]}${item}` : [],
    ),
  })).filter((section) => section.items.length > 0);

/** Returns the whole brief. In a follow-up, each item that differs from the original starts with "New" or "Changed." */
export const listBriefSections = (brief: Brief): BriefSection[] =>
  selectSections(describeSections(brief), findChangeMarks(brief), SECTION_IDS);

interface BriefSummary {
  readonly sections: readonly BriefSection[];
  /** A sentence that says what only the whole brief has. */
  readonly note: string;
}

/** Two minutes of reading are 400 words, of which a few are left for the problem's title. */
const MAX_SUMMARY_WORDS = 392;
const ESSENTIAL_IDS: readonly SectionId[] = [
  'operations',
  'calls',
  'always',
  'withoutFaults',
  'normally',
  'load',
];
/** These are added in this order, each if there is room for all of it. */
const OPTIONAL_IDS: readonly SectionId[] = ['operations', 'data', 'fields', 'assumptions'];

/** Counts the words of some sections with their titles, and of the texts around them. */
export const countBriefWords = (sections: readonly BriefSection[], ...texts: string[]): number =>
  sumBy(
    [...texts, ...sections.flatMap(({ title, items }) => [title, ...items])],
    (text) => text.match(/\S+/g)?.length ?? 0,
  );

/**
 * Returns what to read first: the operations, calls, rules and load, all of a follow-up's changes, and whatever else fits
 * in two minutes. A follow-up that is too long for that is reduced to its changes. Any other problem keeps every rule, even if it runs over.
 *
 * @param introduction The text that is shown above, such as the problem's statement. It counts toward the two minutes.
 */
export function summarizeBrief(brief: Brief, introduction = ''): BriefSummary {
  const marks = findChangeMarks(brief);
  const items = {
    ...describeSections(brief),
    operations: Object.entries(brief.operations).map((entry) => describeOperation(entry, true)),
  };
  const summarize = (ids: readonly SectionId[], cutsCalls: boolean, hasAverage = false): BriefSummary => {
    const calls = Object.entries(brief.calls).map((entry, i) =>
      summarizeCall(entry, cutsCalls && !marks.calls[i]),
    );
    const omitted = [
      ...(cutsCalls && calls.length > 0 ? ['calls'] : []),
      ...[...OPTIONAL_IDS, 'timing' as const].filter((id) => !ids.includes(id) && marks[id].includes('')),
    ];
    const load = hasAverage || marks.load.at(-1) ? items.load : brief.load;
    return {
      sections: selectSections({ ...items, calls, load }, marks, ids),
      note: ids.includes('always')
        ? `The details cover ${joinWithAnd([...omitted, 'scope'])}.`
        : 'The unchanged requirements still apply, and are in the details.',
    };
  };
  const fits = ({ sections, note }: BriefSummary) =>
    countBriefWords(sections, introduction, note) <= MAX_SUMMARY_WORDS;
  const cutsCalls = !fits(summarize([...ESSENTIAL_IDS, 'data'], false));
  const hasOnlyChanges = brief.original && !fits(summarize(ESSENTIAL_IDS, cutsCalls));
  const ids = hasOnlyChanges ? [] : [...ESSENTIAL_IDS];
  for (const id of OPTIONAL_IDS) if (fits(summarize([...ids, id], cutsCalls))) ids.push(id);
  return summarize(ids, cutsCalls, fits(summarize(ids, cutsCalls, true)));
}

/**
 * Says which of the model answer's deep dives are judged, as a titled list of Markdown items, if the problem has any.
 * It is not part of the brief, because an interview shows that, and goes on to ask these questions.
 */
export function describeDeepDives({ deepDives, followUps = [] }: Specification): BriefSection | undefined {
  const items = deepDives?.map(({ question, coverage, followUp, note }) => {
    const number = followUps.findIndex(({ name }) => name === followUp) + 1;
    const place = followUps.length > 1 ? `follow-up ${number}` : 'the follow-up';
    return `${question} **${capitalize(coverage)}${followUp ? ` in ${place}` : ''}.**${note ? ` ${note}` : ''}`;
  });
  return items && { title: 'Which deep dives are judged', items };
}

/** Returns the text that a learner starts from: what the problem provides, and an empty flow for each operation. */
export function createStarter({ operations, calls, data }: Brief): string {
  const loads = Object.values(data).map(({ fields }) => `\`starts with (${formatNames(fields)})\``);
  return [
    '# Declare your stores and tables here.',
    ...(loads.length > 0 ? [`# Tables can load data: ${joinWithOr(uniq(loads))}.`] : []),
    ...Object.entries(calls).map(
      ([name, { fields, returns, deduplicates }]) =>
        `# \`call ${name}${deduplicates === 'by key' ? ' [idempotency key :name]' : ''}\` uses ${formatNames(fields)}${returns ? ` and gives ${formatNames(returns)}` : ''}.`,
    ),
    ...Object.entries(operations).flatMap(createStub),
    '',
  ].join('\n');
}

/**
 * The description is the only complete account of a reply, because `returns` lists just the stored fields that the Paths
 * test follows, and never a count or a value that the design chooses.
 */
function describeReplies({ description, returns = [], refusals = [] }: OperationSpecification): string[] {
  const sentence = description
    .replace(/\s+/g, ' ')
    .split(/(?<=\.) (?=[A-Z])/)
    .find((one) => one.startsWith('Returns '));
  // Any other use of the word may be about the reply too, which then isn't a plain `ok`.
  if (!sentence && (returns.length > 0 || !/\breturns\b/i.test(description)))
    return [`Returns ${joinWithOr([formatNames(returns) || 'ok', ...refusals])}.`];
  const unnamed = refusals.filter((one) => !sentence?.includes(`\`${one}\``));
  return [
    ...(sentence ? [sentence.replaceAll('`', '')] : []),
    ...(unnamed.length > 0 ? [`Refusal: ${joinWithOr(unnamed)}.`] : []),
  ];
}

const createStub = ([name, operation]: [string, OperationSpecification]): string[] => [
  '',
  `on ${name}:`,
  [`  # Knows ${formatNames(operation.fields) || 'nothing'}.`, ...describeReplies(operation)].join(' '),
];

/** Returns a solution to the original problem, with an empty flow for each operation that the follow-up adds. */
export function createFollowUpStarter({ operations, original }: Brief, solution: string): string {
  const stubs = Object.entries(operations)
    .filter(([name]) => original && !Object.hasOwn(original.operations, name))
    .filter(([name]) => !new RegExp(`^[ \\t]*on +${name}\\b`, 'im').test(solution))
    .flatMap(createStub);
  return stubs.length > 0 ? [solution.trimEnd(), ...stubs, ''].join('\n') : solution;
}
