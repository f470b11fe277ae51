/** The part of a specification that a learner may see. It is plain data, so it can be sent to a browser. */

import {
  capitalize,
  formatCountWithNoun,
  formatDesignDuration,
  formatDesignSeconds,
  formatDollars,
  formatPercent,
  formatRequestRate,
  joinWithAnd,
  joinWithOr,
} from '@quorum/util';
import { mapValues, omit, uniqBy } from 'es-toolkit';
import {
  type CallSpecification,
  type DataSpecification,
  DEFAULT_WARM_UP_SECONDS,
  type Fault,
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
    notJudged,
    ...(specification.original && { original: createBrief(specification.original) }),
  };
}

function describeTiming(specification: Specification): string[] {
  const { calls = {} } = specification;
  const holds = listRules(specification).map((rule) => rule.holds);
  if (holds.length === 0) return [];
  const times = mapValues(TIMING, (seconds) => formatDesignSeconds(seconds));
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
      ? [`The rate can be ${spike.factor} times that for ${formatDesignSeconds(spike.seconds)}.`]
      : []),
    ...(deadlineSeconds
      ? [`Their background work must finish within ${formatDesignSeconds(deadlineSeconds)}.`]
      : []),
  ].join(' ');
}

export function describeFault(fault: Fault): string {
  if (fault.kind === 'lose a server') return 'The design must recover from losing any one server.';
  if (fault.kind === 'cold cache')
    return `The design must recover within ${formatDesignSeconds(fault.seconds ?? DEFAULT_WARM_UP_SECONDS)} when its caches start empty.`;
  const operations = joinWithAnd(fault.operations.map((name) => `\`${name}\``));
  return `${operations} must keep working while \`${fault.party}\` is down for ${formatDesignSeconds(fault.seconds)}.`;
}

export const describeDeadline = (trafficName: string, seconds: number): string =>
  `The background work of ${trafficName} finishes within ${formatDesignSeconds(seconds)}.`;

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

function describeOperation([name, operation]: [string, OperationSpecification]): string {
  const { fields, description, refusals = [], p99Ms } = operation;
  const quoted = refusals.map((one) => `\`${one}\``);
  const replies = quoted.every((one) => description.includes(one))
    ? ''
    : ` It can refuse with ${joinWithOr(quoted)}.`;
  return `\`${name}(${formatNames(fields)})\`: ${description}${replies}${p99Ms ? ` The p99 target is ${formatDesignDuration(p99Ms)}.` : ''}`;
}

function describeCall([name, call]: [string, Brief['calls'][string]]): string {
  return [
    `\`call ${name}\` (${call.party ? `to \`${call.party}\`, ` : ''}needs \`${formatNames(call.fields)}\`${call.returns ? `, gives \`${formatNames(call.returns)}\`` : ''}):`,
    call.description,
    DEDUPLICATION[call.deduplicates],
    `Its median time is ${formatDesignDuration(call.medianMs)} (${formatDesignDuration(call.p99Ms)} at p99)${call.limitPerSecond ? `, and it allows ${formatRequestRate(call.limitPerSecond)}` : ''}.`,
  ].join(' ');
}

/** A titled list. Each item is Markdown. */
export interface BriefSection {
  readonly title: string;
  readonly items: readonly string[];
}

/** An item's subject is what comes before its fields, its description or its first number. */
const findSubject = (item: string) => item.split(/\(|: |\d/, 1)[0];

/** In a follow-up, each item that differs from the original problem starts with "New" or "Changed." */
export function listBriefSections(brief: Brief): BriefSection[] {
  const sections = listUnmarkedSections(brief);
  if (!brief.original) return sections;
  const originals = listUnmarkedSections(brief.original);
  return sections.map(({ title, items }) => {
    const before = originals.find((one) => one.title === title)?.items ?? [];
    const replaced = before.filter((item) => !items.includes(item)).map(findSubject);
    const mark = (item: string) => {
      const isChanged = title === NOT_JUDGED_TITLE || replaced.includes(findSubject(item));
      return `**${isChanged ? 'Changed' : 'New'}:** ${item}`;
    };
    return { title, items: items.map((item) => (before.includes(item) ? item : mark(item))) };
  });
}

const NOT_JUDGED_TITLE = 'Not judged';

function listUnmarkedSections(brief: Brief): BriefSection[] {
  return [
    { title: 'What is judged', items: brief.simplifications },
    { title: 'Operations', items: Object.entries(brief.operations).map(describeOperation) },
    {
      title: 'Fields',
      items: Object.entries(brief.fieldDescriptions).map(([name, text]) => `\`:${name}\`: ${text}`),
    },
    {
      title: 'Existing data, which a table loads with `starts with`',
      items: Object.values(brief.data).map(
        ({ fields, description }) => `\`${formatNames(fields)}\`: ${description}`,
      ),
    },
    { title: 'Calls', items: Object.entries(brief.calls).map(describeCall) },
    { title: 'Always, even after a crash, a duplicate or a pause', items: brief.always },
    { title: 'Even after a pause, if nothing fails', items: brief.withoutFaults },
    { title: 'When nothing fails', items: brief.normally },
    { title: 'Time', items: brief.timing },
    { title: 'Load, failures and budget', items: brief.load },
    {
      title: NOT_JUDGED_TITLE,
      items: brief.notJudged.length > 0 ? [`${capitalize(joinWithAnd(brief.notJudged))}.`] : [],
    },
  ].filter(({ items }) => items.length > 0);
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

/** How to spell whatever is not SQL. It is the same for every problem, so it gives away no design. */
const STARTER_LEGEND = [
  'Write plain SQL, one table at a time: no joins, subqueries, WITH or GROUP BY. A selected column becomes a :name.',
  'Stores and all their settings: `db: postgres, 4 vCPUs, 2 shards, standby, 1 replica`, `mem: redis, 8 GB, 2 shards, 1 replica`, `log: cassandra, 3 nodes`, `idx: opensearch, 2 nodes`, `kv: dynamodb`, `files: s3`, `edge: cdn`, `q: queue`.',
  '`CREATE TABLE t (…) IN db` is sharded by its first key column. It can end with `TTL 7 days`, or with `split 8 ways`, which spreads a hot key over slots for you.',
  '`cache c of t in mem, ttl 1 min` fills itself as you SELECT from c. `SELECT … on replica` reads a replica.',
  '`else return …` after a statement stops on no row, a taken key or a refusal. Indent below `if :n > 0:`, `else:` and `for each row in (SELECT …):`.',
  'Background flows: `on change in t:`, `every 1 s:`, and `on message in q:` after `send to q [after 5 s]`, which passes every :name.',
  'Their options go before the colon: `, for each row in t where …`, `, batch 1 s`, `, at most 100/s`.',
];

/** Returns the text that a learner starts from. It has what the problem gives, and the few rules that SQL doesn't suggest. */
export function createStarter({ operations, calls, data }: Brief): string {
  return [
    ...STARTER_LEGEND.map((line) => `# ${line}`),
    ...Object.values(data).map(
      ({ fields }) =>
        `# To load existing data, end a table with \`starts with (${formatNames(fields)})\`. \`column = :${fields.at(-1)}\` renames.`,
    ),
    ...Object.entries(calls).map(
      ([name, { fields, returns, deduplicates }]) =>
        `# \`call ${name}${deduplicates === 'by key' ? ' [idempotency key :name]' : ''}\` uses ${formatNames(fields)}${returns ? ` and gives ${formatNames(returns)}` : ''}.`,
    ),
    ...Object.entries(operations).flatMap(createStub),
    '',
  ].join('\n');
}

function createStub([name, { fields, refusals = [] }]: [string, OperationSpecification]): string[] {
  return [
    '',
    `on ${name}:`,
    `  # Knows ${formatNames(fields) || 'nothing'}.${refusals.length > 0 ? ` Can return ${joinWithOr(['ok', ...refusals])}.` : ''}`,
  ];
}

/** Returns a solution to the original problem, with an empty flow for each operation that the follow-up adds. */
export function createFollowUpStarter({ operations, original }: Brief, solution: string): string {
  const stubs = Object.entries(operations)
    .filter(([name]) => original && !Object.hasOwn(original.operations, name))
    .filter(([name]) => !new RegExp(`^[ \\t]*on +${name}\\b`, 'im').test(solution))
    .flatMap(createStub);
  return stubs.length > 0 ? [solution.trimEnd(), ...stubs, ''].join('\n') : solution;
}
