/**
 * What the judge answers. The field names appear in the JSON output and in stored submissions. A stored verdict is never
 * rewritten, so a field that an earlier judge didn't produce is optional.
 */

import type { NotationError } from '../notation/syntax.ts';
import type { CauseKind } from './bugs.ts';

/** Increase this whenever a change to the judge, its catalog or a specification can change a verdict. */
export const JUDGE_VERSION = 12;

/**
 * The tests, in the order in which they run. Races comes before Capacity because repairing a race changes the flows,
 * and with them the sizes that the stores need. Only its random runs wait for Capacity, so a design that Capacity rejects
 * has not passed Races.
 */
export const TEST_NAMES = ['Paths', 'Races', 'Capacity', 'Load', 'Faults'] as const;
export type TestName = (typeof TEST_NAMES)[number];

/** The broad classes of a rejection, which the JSON output has. What a learner is told comes from `findBug` instead. */
export type DesignMistake =
  | 'data-model'
  | 'race'
  | 'repeated-request'
  | 'repeated-message'
  | 'partial-failure'
  | 'lost-lease'
  | 'stale-read'
  | 'stale-cache'
  | 'overload'
  | 'sizing'
  | 'lost-server'
  | 'outage'
  | 'cold-cache';

/**
 * The largest multiple of the peak that the judge speaks about. Beyond it, limits that the judge doesn't know
 * would come first, such as the quotas of an account.
 */
export const MAX_TRAFFIC = 100;

export interface Verdict {
  readonly verdict: 'accepted' | 'rejected' | 'not-judged';
  readonly judgeVersion: number;
  /** The test that failed or could not be completed. */
  readonly test: TestName | null;
  readonly passedTests: readonly TestName[];
  /** For a rejection by the Races test, a sentence such as "It takes one crash to trigger this bug." */
  readonly trigger?: string;
  /** One sentence that says what happened, in the problem's terms. It never gives the fix. */
  readonly headline: string;
  /** For a broken rule, the headline in parts, and what the rule expected. */
  readonly summary?: FailureSummary;
  /** For a rejection by the Races test, the title of the problem's scenario. */
  readonly scenario?: string;
  /** The requirement that was broken, as the problem states it. */
  readonly requirement: string | null;
  /** The broad class of a rejection. An earlier judge guessed it, so never show it. */
  readonly mistake?: DesignMistake;
  /** The cause of a rejection, if the judge identified it. */
  readonly causeKind?: CauseKind;
  /**
   * Why the design was rejected. For Races, this is the shortest sequence of events that breaks the requirement, without
   * the steps that don't matter to it. For the other tests, it is the reasoning or the arithmetic.
   */
  readonly counterexample: readonly CounterexampleStep[];
  /** The steps that were left out of `counterexample`, in order, if there are any. */
  readonly foldedSteps?: readonly FoldedStep[];
  /** Mistakes in the text. If there are any, no test has a result, and the verdict is `not-judged`. */
  readonly errors: readonly NotationError[];
  /** US dollars per month, without traffic to users. It is null if the Capacity test did not run. */
  readonly monthlyCost: number | null;
  /** The bill of the problem's cheapest listed right design. Only `addNextQuestion` sets it. */
  readonly lowestListedCost?: number;
  /**
   * What saturates first as traffic grows. It is null if the Capacity test did not run, or if nothing is full at 100 times
   * the peak. If it is a service that states no size, `next` is what saturates once such services grow, or null for nothing.
   */
  readonly headroom: (Saturation & { readonly next?: Saturation | null }) | null;
  /** What an interviewer would ask about an accepted design. Only `addNextQuestion` sets it. */
  readonly nextQuestion?: NextQuestion;
  /** The lines to which `fitUnstatedSizes` added sizes before the design was judged. Its caller sets this. */
  readonly fittedLines?: readonly string[];
  /** The design's whole text with the sizes that the last step advises. Only `addSizeSuggestion` sets it. */
  readonly resizedDesign?: string;
  /** The components with their sizes and costs. It is empty if the Capacity test did not run. */
  readonly components: readonly ComponentUsage[];
  /** The parts of the problem that this verdict says nothing about. */
  readonly notJudged: readonly string[];
  /** How far the Races test searched. It is null unless that test passed. */
  readonly bounds?: SearchBounds | null;
  /** What can go wrong, but is no reason to reject the design. */
  readonly warnings?: readonly VerdictWarning[];
}

/** A broken rule, as a failed unit test would report it. Each text is in sentences, with inline code in backticks. */
export interface FailureSummary {
  /** It is absent if the problem has no words for it beyond the requirement. */
  readonly expected?: string;
  readonly happened: string;
  /** What the clients do. It doesn't give the result away. */
  readonly story: string;
  /** The faults, delays and equal times, and anything that the judge scaled down. It is empty if there are none. */
  readonly conditions: string;
  /** Whom the letters in the steps stand for, if the problem says. */
  readonly clients?: string;
  /** It takes no concurrency, lag, retry or fault, so it isn't called a race, although the Races test found it. */
  readonly isWrongAnswer: boolean;
}

export interface Saturation {
  /** The multiple of the peak at which it is full, to two digits. Below 1, this is only the inverse of its utilization. */
  readonly factor: number;
  /** A noun phrase, such as "the hottest row of `stock`". */
  readonly limitedBy: string;
  /** The services that state no size, if the factor assumes that they grow. */
  readonly growingServices?: readonly string[];
}

/** It is either the problem's central question, which has a `coverage`, or one about growth, which has a `traffic`. */
export interface NextQuestion {
  readonly text: string;
  /** How much of it this verdict covers. */
  readonly coverage?: 'partly judged' | 'not judged';
  /** The number of a later follow-up that judges it, or part of it. */
  readonly followUp?: number;
  /** The multiple of the peak at which the stress test shows what it asks about. */
  readonly traffic?: number;
}

/** The limits of a search. Each is the largest over the problem's scenarios, so some scenarios have less. */
export interface SearchBounds {
  readonly scenarios: number;
  /** How many scenarios, or their variants, had too many states to try every order, and were sampled. */
  readonly sampledScenarios?: number;
  /** The further scenarios that start where earlier requests left off, and how many of them were searched. */
  readonly secondUses?: { readonly searched: number; readonly total: number };
  /** The distinct states that were visited, in all scenarios together. */
  readonly states: number;
  /** The clients that send requests concurrently. */
  readonly clients: number;
  /** The crashes, duplicates, lost leases and failovers in one run. */
  readonly faults: number;
  /** The length of a run's one pause, or 0 if no scenario allows a pause. */
  readonly pauseSeconds: number;
  /** The simulated time that the longest scenario covers, with its own waits and those for timers, delays and expirations. */
  readonly horizonSeconds: number;
  /** The further searches that the design called for, as phrases such as `a reader racing with the cache`. */
  readonly variants?: readonly string[];
  /** The random workloads of a problem in text, their requests in all, and the most clients that one had. */
  readonly simulation?: {
    readonly runs: number;
    readonly requests: number;
    readonly clients: number;
    /** The further runs, if any, that finished but could be shown neither to meet the rules nor to break one. */
    readonly undecidedRuns?: number;
  };
  /** The random walks through the scenarios of a problem in TypeScript, and the most faults that one may have. */
  readonly walks?: { readonly runs: number; readonly faults: number };
}

/** Something that the design survives, or that is too rare to reject it for. It never changes the verdict. */
export interface VerdictWarning {
  readonly kind: 'deadlock' | 'several-faults' | 'transaction-conflicts' | 'split-batch' | 'filtered-limit';
  readonly headline: string;
  /** The requirement that several faults can break, as the problem states it. */
  readonly requirement?: string;
  /** A short sequence of events that leads to it. */
  readonly trace: readonly CounterexampleStep[];
}

/** One change that weakens an accepted design. */
export interface DesignChange {
  /** The line of the accepted design, starting at 1. */
  readonly line: number;
  /** An imperative in lowercase, such as "drop `for update`". */
  readonly change: string;
}

/** What a problem's rules catch and miss, as the weakened versions of an accepted design show. */
export interface ProblemAudit {
  readonly rules: readonly {
    readonly requirement: string;
    /** This is false only if every run of the accepted design was searched, and the rule applied to no row in any. */
    readonly isApplied: boolean;
    /** A change that breaks the rule. The verdict's line numbers are those of the accepted design. */
    readonly example?: DesignChange & { readonly verdict: Verdict };
  }[];
  /** The changes after which the design is still accepted. */
  readonly survivors: readonly DesignChange[];
  /** How many of the `totalCount` changes were decided. It is less if time or memory ran out. */
  readonly triedCount: number;
  readonly totalCount: number;
}

/** Returns the verdict for a design on which no test has finished. */
export const createUnjudgedVerdict = (headline: string, notJudged: Verdict['notJudged']): Verdict => ({
  verdict: 'not-judged',
  judgeVersion: JUDGE_VERSION,
  test: null,
  passedTests: [],
  headline,
  requirement: null,
  counterexample: [],
  errors: [],
  monthlyCost: null,
  headroom: null,
  components: [],
  notJudged,
  bounds: null,
  warnings: [],
});

/** Returns the verdict for a design whose worker had to be stopped. */
export const createTimeoutVerdict = (notJudged: Verdict['notJudged']): Verdict =>
  createUnjudgedVerdict(
    'The judge ran out of time or memory, so it can’t say whether this design is right. A busy machine can cause this, so submit it again. If it keeps happening, use fewer timers, queues and steps, or run `quorum design judge` in a terminal, where there is no time limit.',
    notJudged,
  );

/** Whether the same design may get a verdict on a machine that is less busy. */
export const isTimeoutVerdict = ({ headline }: Verdict): boolean =>
  headline === createTimeoutVerdict([]).headline;

export interface CounterexampleStep {
  /** A complete sentence. Inline code is in backticks. */
  readonly text: string;
  /** The same without quoting the statement, for use beside the editor. Where it is missing, show `text`. */
  readonly shortText?: string;
  /** The line of the design that the step concerns, starting at 1. */
  readonly line?: number;
  /** Marks the step at which things went wrong, with a sentence that says how. At most one step has it. */
  readonly cause?: string;
  /**
   * On the step that has the `cause`, the other lines of the design that it blames, most blameworthy first, such as the
   * read whose result a write trusted. A line that only suffers from the mistake is not among them.
   */
  readonly citedLines?: readonly number[];
  /** Marks the few steps of a race that explain its `cause`. */
  readonly isDecisive?: boolean;
  /** Marks a step that those around it make plain, such as a commit, so that a list can skip it. */
  readonly isImplied?: boolean;
  /** What a decisive step read or wrote, such as `door = 1`. */
  readonly values?: string;
  /** How a sequence diagram shows the step. Only the steps of a race have this. */
  readonly event?: SequenceEvent;
  /** The rows that differ from the step before. The first step of a race also has the rows that exist already. */
  readonly changes?: readonly RowChange[];
}

export interface FoldedStep extends Pick<CounterexampleStep, 'text' | 'shortText' | 'line'> {
  /** The number of the counterexample's step that it follows, or 0 if it comes before the first. */
  readonly after: number;
}

export interface RowChange {
  /** A table or a cache. */
  readonly table: string;
  /** Identifies the row throughout the counterexample. */
  readonly id: number;
  /** The values as text, by column. It is null if the row is gone. */
  readonly row: Readonly<Record<string, string>> | null;
  /** An open transaction has written or deleted the row, and others still see the version before. */
  readonly pending?: 'write' | 'delete';
}

/** An arrow between participants, or a note. A participant is a client, a component or a third party. */
export interface SequenceEvent {
  readonly kind: 'request' | 'reply' | 'read' | 'write' | 'send' | 'delivery' | 'call' | 'fault' | 'time';
  /** The passage of time has no participants, and a fault has only `from`. */
  readonly from?: string;
  readonly to?: string;
  /** A few words, such as `insert seats`. */
  readonly label: string;
  /** The client whose request caused the step, such as `A`. */
  readonly client?: string;
  /** No row matched, the key was taken or the call was refused. */
  readonly hasFailed?: boolean;
  /** The time that passes holds up work or replication, unlike an ordinary wait. */
  readonly isDelay?: boolean;
}

export interface ComponentUsage {
  readonly name: string;
  /** The type and size, such as `postgres, 8 vCPUs, standby`. */
  readonly description: string;
  /** US dollars per month. */
  readonly monthlyCost: number;
  /**
   * The share (0 to 1) of its scarcest resource in use at the peak, or null if it scales by itself. With `billedUse`, this
   * is about its hottest key, and is null if that is far from its limit.
   */
  readonly utilization: number | null;
  /** For a component that is billed by use, what it does at the peak, such as `1,200 writes per second and 40 GB stored`. */
  readonly billedUse?: string;
}

/** The result of a test that did not pass. */
export interface TestFailure {
  /** The test ran out of time or cannot model the design, so the verdict is `not-judged`. */
  readonly isUndecided?: boolean;
  readonly trigger?: string;
  readonly headline: string;
  readonly scenario?: string;
  readonly summary?: FailureSummary;
  readonly requirement?: string;
  readonly mistake?: DesignMistake;
  readonly causeKind?: CauseKind;
  readonly counterexample: readonly CounterexampleStep[];
  readonly foldedSteps?: readonly FoldedStep[];
}
