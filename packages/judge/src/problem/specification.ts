/**
 * What a problem requires, as its `judge.problem` or `judge.ts` states it. A specification sees a design only from outside: through
 * replies, third-party calls and later requests. `docs/contributing/judged-problems.md` explains how to write one.
 */
import { DAY_MS, SECONDS_PER_DAY, SECONDS_PER_HOUR } from '@quorum/util';
import { omit } from 'es-toolkit';
import type { TestName } from '../verdict/index.ts';
import type { Client, Fields, History, Sender, ThirdPartyCall, Value } from './history.ts';

export type { Client, Fields, Value };

/**
 * The clock at the start of every scenario, in seconds. Any number near it is taken to be a time. It is one second before a
 * minute, an hour, a day, a week and 30 days all end, so that work can cross the end of a design's time bucket.
 */
export const START_TIME = 55 * 210 * SECONDS_PER_DAY - 1;

/** The distance between two values of a sequence in a scenario. Those in between went to other requests, or were rolled back. */
export const SEQUENCE_STEP = 10;

/** Chat gives each follow-up a button, and has room for only so many. */
export const MAX_FOLLOW_UPS = 4;

export interface Specification {
  /** The simplifications that the judged part makes, such as one item per order, as complete sentences. */
  readonly simplifications: readonly string[];
  readonly fields: Readonly<Record<string, FieldSpecification>>;
  readonly operations: Readonly<Record<string, OperationSpecification>>;
  /** Who sends each operation, such as `a fan`, for a rejection to say whom its clients stand for. */
  readonly senders?: Readonly<Record<string, string>>;
  /** Calls to third parties, and tasks such as transcoding. */
  readonly calls?: Readonly<Record<string, CallSpecification>>;
  /** Data that exists before any request. A table loads it with `starts with`. */
  readonly data?: Readonly<Record<string, DataSpecification>>;
  /** The fields that a durable store must keep, with the number of days. This covers what no later request can wait for. */
  readonly retentionDays?: Readonly<Record<string, number>>;
  /**
   * For how many whole days the rules hold, after which data may expire. The brief states it. The default is the shortest of
   * `retentionDays`, or `Infinity` if there is none.
   */
  readonly promiseDays?: number;
  /** The situations that the Races test explores. The simplest should come first. */
  readonly scenarios: readonly Scenario[];
  /** What a problem's text declares, which only `getModel` in `text/model.ts` can read. One in TypeScript has none. */
  readonly model?: object;
  /** The rules as a problem's text states them. A generated scenario may check one under fewer disturbances. */
  readonly requirements?: readonly Requirement[];
  /**
   * The numbers that the rules compare with a field or its sum, or without a `field`, with a count. A design needs the
   * same number for the same quantity, so the search doesn't scale it down.
   */
  readonly limits?: readonly { readonly value: number; readonly field?: string }[];
  /**
   * The operations that clients repeat all the time, and whose repeats change nothing that a rule checks. If a scenario
   * with a deadline requests one both early and `later`, the judge also repeats the early request until the deadline.
   */
  readonly steadyReads?: readonly SteadyRead[];
  /** The load at the peak, for the Capacity, Load and Faults tests. A tutorial may have none. */
  readonly traffic: readonly Traffic[];
  /** For a problem whose database cannot grow: the most keys that all durable stores together can read per second. */
  readonly maxDatabaseReadsPerSecond?: number;
  /** The peak rate divided by the monthly average, for the components that are billed per request. */
  readonly peakToAverage: number;
  /** The failures that the Faults test injects. */
  readonly faults: readonly Fault[];
  /** US dollars per month: several times the cost of the most expensive listed right design. */
  readonly monthlyBudget: number;
  /** Short noun phrases in lowercase, such as `refunds`. */
  readonly notJudged: readonly string[];
  /** Every question under "Deep dives" in the problem's `answer.md`, in order. A tutorial has none. */
  readonly deepDives?: readonly DeepDive[];
  /** Shown one at a time on request, from a nudge to nearly the answer. */
  readonly hints: readonly Hint[];
  /**
   * Set if the heart of the problem is inside one component, where the judge can't see. Only the sizes are tested,
   * and the design is never accepted.
   */
  readonly sizingOnly?: { readonly reason: string } & (
    | { readonly exercise: string }
    | { readonly lesson: string }
  );
  /** Submissions are stored under a follow-up's number, which counts from 1, so a new one goes at the end. */
  readonly followUps?: readonly FollowUp[];
  /** The problem that this one changes. Only `getFollowUp` sets it. */
  readonly original?: Specification;
  /** The place among the original's follow-ups, counting from 1. Only `getFollowUp` sets it. */
  readonly followUpNumber?: number;
}

/** A change to the original problem, never to another follow-up. Each property that it has replaces the original's. */
export interface FollowUp
  extends Partial<Omit<Specification, 'followUps' | 'deepDives' | 'original' | 'followUpNumber'>> {
  /** Lowercase words with hyphens, such as `waiting-room`. */
  readonly name: string;
  /** What has changed, as complete sentences. The brief starts with it. */
  readonly change: string;
}

interface DeepDive {
  /** The heading, without quotation marks. */
  readonly question: string;
  /** Marks the one scaling question for which the problem is known. An accepted verdict asks it, unless it was judged. */
  readonly isCentral?: boolean;
  readonly coverage: 'judged' | 'partly judged' | 'not judged';
  /** The name of the follow-up that judges it, if the original problem doesn't. */
  readonly followUp?: string;
  /** Complete sentences that say what is left out, or why. One that is partly judged needs them. */
  readonly note?: string;
}

/** An operation's name, or that with the fields that depend on the seconds since the start of the scenario. */
type SteadyRead = string | { readonly operation: string; readonly getFields: (seconds: number) => Fields };

interface FieldSpecification {
  /** Says what the field means, if its name doesn't. */
  readonly description?: string;
  /** How many different values exist in the data that must be kept. */
  readonly distinct: number;
  /** For a field that keeps getting new values, such as an order's ID or the date: the days in which `distinct` of them arise. */
  readonly days?: number;
  /** For a field that numbers the clock's periods, as the current second does: how long one lasts. The first is 1. */
  readonly periodSeconds?: number;
  /** The stored size. The default is 16. */
  readonly bytes?: number;
  /**
   * How many values of other fields go with one value of this one, such as `{ seat: 60_000 }` for an event. The
   * default is the ratio of their `distinct` counts, and at least 1.
   */
  readonly has?: Readonly<Record<string, number>>;
  /** For a field with a few known values: the share (0 to 1) of the rows that have each. */
  readonly shares?: Readonly<Record<string, number>>;
  /** For a field that holds a list, such as nearby cells: its real length, and the field that it is a list of. */
  readonly list?: { readonly length: number; readonly of: string };
  /** The value in scenarios. By default, each client has its own, such as `seat-A`. */
  readonly value?: Value;
}

export interface OperationSpecification {
  /** One or two sentences that say who sends it and what each reply means. */
  readonly description: string;
  readonly fields: readonly string[];
  /** The replies other than `ok` and `retry`, such as `taken`. */
  readonly refusals?: readonly string[];
  /** The fields whose stored values the reply must include. The Paths test checks that they can reach it. */
  readonly returns?: readonly string[];
  /**
   * The design makes up a new value of this field and returns it, and later requests carry it. It must fit in
   * `maxLength` base62 characters.
   */
  readonly generates?: { readonly field: string; readonly maxLength: number };
  /** The reply lists at least this many rows if they exist, so no `limit` or `newest` on the way may be smaller. */
  readonly pageSize?: number;
  /** The latency target in milliseconds, which each kind of traffic must meet. */
  readonly p99Ms?: number;
}

/** Whether an operation only succeeds or refuses. The description of any other says what it returns. */
export const isYesOrNo = ({
  refusals = [],
  returns = [],
  generates,
  description,
}: OperationSpecification): boolean =>
  refusals.length > 0 && returns.length === 0 && !generates && !/\breturns\b/i.test(description);

export interface CallSpecification {
  /** The third party that answers, such as `processor`. A task that runs on the caller's own CPU has none. */
  readonly party?: string;
  readonly description: string;
  /** The names that the caller must know, which the call passes. The first identifies its subject. */
  readonly fields: readonly string[];
  /** When a repeated call is recognized and has no effect. With `by key`, it must have the same idempotency key. */
  readonly deduplicates: 'always' | 'by key' | 'never';
  /** No design can be right without this call, so the Paths test looks for it. */
  readonly isRequired?: boolean;
  /** The names that the call makes known. Each gets a value that is derived from the subject. */
  readonly returns?: readonly string[];
  /** The history records when each call was made. This enlarges the search, so set it only if a rule needs it. */
  readonly isTimed?: boolean;
  /**
   * Decides the answer from the earlier calls. `refused` takes the caller's `else`. `ignored` succeeds without an
   * effect, like a refund before any charge. The default is `accepted`.
   */
  readonly answer?: (history: History, fields: Fields) => 'accepted' | 'refused' | 'ignored';
  /** A scenario's `refusedCalls` are an outage, which ends this long after the start. */
  readonly outageSeconds?: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  /** The CPU time that the caller spends on it. */
  readonly cpuMs?: number;
  readonly limitPerSecond?: number;
}

export interface DataSpecification {
  readonly description: string;
  readonly fields: readonly string[];
}

/** A request, or just the name of its operation. */
export type Request =
  | string
  | {
      readonly operation: string;
      /** The name under which the history has the reply. The default is the operation, so a repeat needs one. */
      readonly as?: string;
      /**
       * Values for this request only. A function receives the values of the script's previous reply, and can look up
       * those of any earlier reply, by the request's name and, unless it is its own, the client. They are empty if there is none.
       */
      readonly fields?:
        | Fields
        | ((
            previousReply: readonly Value[],
            getReply: (request: string, client?: Client) => readonly Value[],
          ) => Fields);
      /** Returns the values that depend on the time at which it arrives, in seconds. They replace those of `fields`. */
      readonly readClock?: (time: number) => Fields;
      /**
       * The client waits until this call has been accepted, as a viewer waits for a video to be published. It gives up
       * when the next script begins.
       */
      readonly afterCall?: string;
      /** The values that this call must have. */
      readonly callFields?: Fields;
      /** The client waits in the same way until this is true. */
      readonly canSend?: (history: History) => boolean;
      /** For the first request of a script: it is sent only if the reply with this key, from an earlier script, was `ok`. */
      readonly afterRequest?: string;
      /**
       * For the first request of a script in `before` or `later`: time passes until this many seconds after the start
       * of the scenario. `withinSeconds` counts from that start too.
       */
      readonly atSeconds?: number;
      /** Like `atSeconds`, but counted from the end of the work before it. No wait goes past the end of a promise. */
      readonly waitSeconds?: number;
      /** A counterexample leaves this request out, because it is one of many that are alike. */
      readonly isOmitted?: boolean;
    };

/** A client's requests. It sends each after the one before has been answered with `ok`, and otherwise stops. */
export type Script = readonly [Sender, ...Request[]];

/** Lists the operations that scripts request. */
export const listRequestedOperations = (scripts: readonly Script[]): string[] =>
  scripts.flatMap(([, ...requests]) =>
    requests.map((request) => (typeof request === 'string' ? request : request.operation)),
  );

/** The circumstances in which requests are sent. */
export interface Situation {
  /** The fields for which all clients have the same value, such as `seat-1`. */
  readonly shared?: readonly string[];
  /** Values for all clients, such as `{ stock: 1 }`. */
  readonly fields?: Fields;
  /** Values for one client. */
  readonly clientFields?: Partial<Record<Client, Fields>>;
  /** The rows of the existing data. By default, each client's fields make one row. */
  readonly data?: Readonly<Record<string, readonly Fields[]>>;
  /** The calls that are refused for a client's subject, such as `{ charge: ['A'] }` for a declined card. */
  readonly refusedCalls?: Readonly<Record<string, readonly Client[]>>;
  /** Scripts that run first, one at a time and without faults. Background work finishes, but no time passes unless a request has `atSeconds` or is told to retry. */
  readonly before?: readonly Script[];
  /** The time at which `clients` begin, in seconds after the start. The default is as soon as `before` is over. */
  readonly startSeconds?: number;
  /** The work that comes due in this many seconds before that time races with `clients`. */
  readonly dueSeconds?: number;
  /** Scripts that run at the same time. */
  readonly clients: readonly Script[];
  /**
   * The clock stops after this many seconds, so slower timers, batches and expirations never happen. This is a deadline,
   * and doesn't count the time in which work is held up. Without it, every deadline in the next three days passes,
   * and the rules are checked again after each later one, for as long as they are promised.
   */
  readonly withinSeconds?: number;
  /**
   * Makes `withinSeconds` count all time. Set this if the rules say that something *lasts* that long, such as a hold, or
   * if the requests must fall within that time. A delay then takes at most half of what is left.
   */
  readonly isWindow?: boolean;
  /** The calls whose times are recorded. The default is every one that `isTimed`. */
  readonly timedCalls?: readonly string[];
  /** The times at which scheduled work comes due, in rising order. It is followed as closely as that of a request. */
  readonly scheduledTimes?: readonly number[];
  /** Scripts that run one at a time at the end, without faults, to observe the result. */
  readonly later?: readonly Script[];
  /** The values that one more reader of a cache is tried with. The default is those of the concurrent and later requests. */
  readonly readerFields?: readonly Fields[];
  readonly observer?: Observer;
  /** It is one simulated run, so the limits that keep a search finite don't apply. */
  readonly isLong?: boolean;
  /** The most faults in one run. The default is 1, which is all that the search injects. */
  readonly maxFaults?: number;
}

/** What an observer can see during a step. The step then depends on whatever it reads, so it should read little. */
export interface ObserverLog {
  /** In seconds. */
  readonly trueTime: number;
  readonly calls: ReadonlyMap<string, ThirdPartyCall>;
  readonly history: History;
  /** Adds a note to the history, unless that has one with this key. */
  addNote(key: string, note: Fields): void;
}

/** Notes what the rules need to know about order and time, which a history otherwise leaves out. It sees refused calls too. */
export interface Observer {
  observeRequest(event: 'sent' | 'answered', replyKey: string, log: ObserverLog): void;
  observeCall(id: string, call: ThirdPartyCall, log: ObserverLog): void;
}

/** How a rule was broken, and which parts of the history show it. */
export interface Finding {
  readonly message: string;
  /** What the rule expected in this run. */
  readonly expected?: string;
  /** The message without the part that `expected` repeats. */
  readonly happened?: string;
  readonly replyKeys: readonly string[];
  readonly callNames: readonly string[];
  /** The tables whose rows show it, if no reply or call does. */
  readonly tables?: readonly string[];
  /** The later requests that come after this many replies add nothing. */
  readonly replyCount?: number;
  /** The allowed lag that counts as over for the failing request, because the design had nothing left to do or wait for. */
  readonly elapsedLag?: { readonly replyKey: string; readonly seconds: number };
}

/** The circumstances of one check of one history. */
export interface RuleContext {
  /** All the rules that the run must satisfy. */
  readonly rules: readonly Rule[];
  readonly hasFault: boolean;
}

export interface Requirement extends Pick<Rule, 'requirement' | 'holds' | 'promiseDays'> {
  /** Every problem has it, so its author didn't write it. */
  readonly isImplied?: boolean;
}

export interface Scenario extends Situation {
  /** A complete sentence that sets the scene for a counterexample, such as "Two fans want the same seat." */
  readonly title: string;
  /** The text of a problem spells it out, where the others are generated. */
  readonly isWritten?: boolean;
  /** It is another scenario with this read added, and every rule about that read holds only `normally`. */
  readonly addedRead?: string;
  /** For a generated race of two writers: the fields in which their values differ. */
  readonly separateFields?: readonly string[];
  /** How many of its requests are retries of others, which a verdict counts among what a bug takes. */
  readonly retryCount?: number;
  /** Whether A and B do the same things. By default, the search works that out from the scripts. */
  readonly isSymmetric?: boolean;
  /** Faults are injected only if one of these holds `always`. */
  readonly rules: readonly Rule[];
}

/** Once all work has finished, the tables that store `field` must agree on it for each value of `key`. */
export interface Copies {
  readonly field: string;
  readonly key: string;
}

/** A request that has taken effect, and the value that must be kept of it. */
export interface OwedRecord {
  /** Its name in a sentence. */
  readonly request: string;
  readonly value: Value;
  readonly identifier?: readonly Value[];
  /** The replies that show that it took effect. */
  readonly replyKeys: readonly string[];
}

/** Once all work has finished, a durable table must have the `field` of each of some requests. */
export interface Records {
  readonly field: string;
  readonly listOwed: (history: History) => OwedRecord[];
}

export interface Rule {
  /** The requirement, as a complete sentence. Learners see it before they submit. */
  readonly requirement: string;
  /** What a rejection says was expected, such as "One ticket for the seat." It must fit every way to break the rule. */
  readonly expected?: string;
  /**
   * A rule that holds `normally` applies only to runs without a fault or a pause. One that holds `without faults` also
   * applies to those with a pause or a spike in lag, so no sleep can satisfy it.
   */
  readonly holds: 'always' | 'without faults' | 'normally';
  /** A rule that is checked at every step may depend on a reply having arrived, but not on one being absent. */
  readonly checked: 'at every step' | 'at the end';
  /** Replaces the problem's `promiseDays` for this rule. */
  readonly promiseDays?: number;
  /** Returns a sentence that says what went wrong, if anything did. It must treat clients A and B alike. */
  readonly findViolation: (history: History, context?: RuleContext) => string | Finding | false | undefined;
  readonly copies?: Copies;
  readonly records?: Records;
  /** Whether the history has anything for the rule to check. */
  readonly appliesTo?: (history: History) => boolean;
}

/** One kind of visit. The judge runs `clients` once to see which statements it causes, and multiplies. */
export interface Traffic extends Situation {
  /** A plural noun phrase in lowercase, such as `purchases`. */
  readonly name: string;
  /** The visits per second at the sustained peak. */
  readonly perSecond: number;
  /** For each field, the share (0 to 1) of these visits that have its most popular value. */
  readonly hottest?: Readonly<Record<string, number>>;
  /** For each field, pairs of a count of the most popular values and their share of the visits, in rising order. */
  readonly popularity?: Readonly<Record<string, readonly (readonly [count: number, share: number])[]>>;
  /** Replaces the fields' `has` for these visits, such as `{ author: { reader: 50e6 } }` for a celebrity. */
  readonly has?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The share (0 to 1) of a key's rows that a range condition covers in these visits. By default, it finds one row. */
  readonly rangeShare?: number;
  /**
   * The background work that a visit causes must finish within this many seconds, at p99. The waits for a batch, a
   * timer and a backlog count, but not the delay of a message or a timer that compares with `now` or only deletes.
   */
  readonly deadlineSeconds?: number;
  /** The most that the design's own Region can send to these clients. What a CDN answers doesn't count. */
  readonly maxEgressGbps?: number;
  /** A burst on top of the peak, for the Load test. The other kinds of traffic stay at their peak meanwhile. */
  readonly spike?: { readonly factor: number; readonly seconds: number };
}

export type Fault =
  /** Any one server fails. Requests must succeed again once a failover has had time to finish. */
  | { readonly kind: 'lose a server' }
  /** A third party fails every call. The listed operations must not wait for it, unless they have a fallback. */
  | {
      readonly kind: 'outage';
      readonly party: string;
      readonly seconds: number;
      readonly operations: readonly string[];
    }
  /** Every cache starts empty. After this many seconds, the misses must no longer overload anything. */
  | { readonly kind: 'cold cache'; readonly seconds?: number };

/** Unless a problem asks for less, the caches may take as long to fill as a peak lasts. */
export const DEFAULT_WARM_UP_SECONDS = 3600;

/** Returns for how many days a rule holds, or with no rule, the problem's default. It is `Infinity` if there is no end. */
export const getPromiseDays = (
  { promiseDays, retentionDays = {} }: Specification,
  rule?: Requirement,
): number => rule?.promiseDays ?? promiseDays ?? Math.min(...Object.values(retentionDays));

/** Where a problem states no period, data that nothing removes is counted after this many days. */
const DEFAULT_GROWTH_DAYS = 365;

/**
 * Returns for how many days a table grows if nothing removes its rows. A problem's period says how long a database
 * must keep records before they may be archived. Nothing archives what is in memory.
 */
export function getGrowthDays(
  { retentionDays = {} }: Pick<Specification, 'retentionDays'>,
  isInMemory: boolean,
): number {
  const days = Math.max(0, ...Object.values(retentionDays));
  return isInMemory || days === 0 ? Math.max(days, DEFAULT_GROWTH_DAYS) : days;
}

/** A request can carry a time that is a few hours old, and a design may count a row's age from that. */
const PROMISE_MARGIN_SECONDS = 6 * SECONDS_PER_HOUR;

/** Returns the latest time, in seconds, at which the judge looks for something that must last for this many days. */
export const getLastCheckTime = (days: number): number =>
  START_TIME + (days * DAY_MS) / 1000 - PROMISE_MARGIN_SECONDS;

export const getPromiseEnd = (specification: Specification, rule: Rule): number =>
  getLastCheckTime(getPromiseDays(specification, rule));

const followUpsByProblem = new WeakMap<Specification, readonly Specification[]>();

/**
 * Returns the problem as a follow-up changes it, or undefined if it has none with that number. They count from 1. The
 * result is always the same object, so that it can be a cache's key.
 */
export function getFollowUp(original: Specification, number = 1): Specification | undefined {
  const followUps =
    followUpsByProblem.get(original) ??
    (original.followUps ?? []).map((followUp, index) => applyFollowUp(original, followUp, index + 1));
  followUpsByProblem.set(original, followUps);
  return followUps[number - 1];
}

function applyFollowUp(original: Specification, followUp: FollowUp, number: number): Specification {
  // Copying the values, as opposed to the properties, would generate the scenarios of a text problem.
  const properties = {
    ...Object.getOwnPropertyDescriptors(original),
    ...Object.getOwnPropertyDescriptors(followUp),
  };
  const changed = Object.defineProperties(
    {} as Specification,
    omit(properties, ['followUps', 'deepDives', 'name', 'change']),
  );
  return Object.assign(changed, {
    original,
    followUpNumber: number,
    simplifications: [followUp.change, ...changed.simplifications],
  });
}

/** Whether a script runs before the concurrent requests, among them or after them. */
export type ScriptPhase = 'before' | 'clients' | 'later';

/** One of a problem's own hints, as Markdown. Unless it names the tests that it helps with, it is for all of them. */
export type Hint = string | { readonly tests: readonly TestName[]; readonly text: string };
