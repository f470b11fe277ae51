/**
 * Computes an interviewer's questions about a design, with their answers. A verdict reports only the first failure,
 * whereas a probe asks about one situation, which the design may well survive.
 *
 * A right design survives everything, so "it holds" would always be a safe answer. That is why some probes ask about a
 * small change to the design (`what-ifs.ts`), after which a requirement may or may not break.
 */

import { createRandomStream, pickRandom, shuffleList } from '@quorum/sim';
import { capitalize, formatDollars } from '@quorum/util';
import { clamp, maxBy, orderBy, range } from 'es-toolkit';
import { type Demand, estimateDemand, GB } from './capacity/demand.ts';
import { describeOverload, testCapacity } from './capacity/index.ts';
import { getUtilization, listResources, listUses, type Resource } from './capacity/resources.ts';
import { sampleVisit } from './capacity/sample.ts';
import { getCatalog } from './catalog.ts';
import { getContract, needsCopies } from './contracts.ts';
import { traceLineage } from './lineage.ts';
import { createOverloadFinder, loseServerOf, type OverloadFinder } from './load/faults.ts';
import { listStatements } from './notation/names.ts';
import { readFlowDesign } from './notation/read.ts';
import { type FlowDesign, findLease } from './notation/syntax.ts';
import { testPaths } from './paths.ts';
import { createBrief } from './problem/brief.ts';
import {
  listRequestedOperations,
  type Rule,
  type Scenario,
  type Specification,
} from './problem/specification.ts';
import { describeViolation } from './races/counterexample.ts';
import { compileProgram, type Program } from './races/program.ts';
import { type Disturbance, searchScenario } from './races/search.ts';
import { isUndecidable } from './races/sequential.ts';
import { createSearchBudget, type SearchBudget, SearchLimitError } from './races/state.ts';
import { formatStep } from './report.ts';
import { formatAmount } from './rounding.ts';
import type { ComponentUsage, TestFailure } from './verdict.ts';
import { listWhatIfs, type WhatIf } from './what-ifs.ts';

/** A multiple-choice question about a design. It is plain data, and its texts are Markdown. */
export interface Probe {
  /** Probes with the same id ask the same thing, so whoever has seen one knows the answer to the other. */
  readonly id: string;
  /** A `race` has no failure in it, and a `fault` has one. */
  readonly topic:
    | 'race'
    | 'fault'
    | 'lost server'
    | 'growth'
    | 'hottest key'
    | 'largest table'
    | 'largest cost';
  /** It is about a change to the design. Any other probe must be asked before the verdict, which gives it away. */
  readonly isWhatIf: boolean;
  readonly prompt: string;
  readonly options: readonly string[];
  readonly answerIndex: number;
  /** The option that says that nothing goes wrong, if there is one. */
  readonly holdsIndex?: number;
  /** Says why, with the counterexample if there is one. */
  readonly explanation: string;
}

export interface ProbeOptions {
  /** Determines which situations are asked about, and the order of the options. */
  readonly seed: number;
  /** The ids of the probes that the learner has seen, which are left out. */
  readonly seenIds?: readonly string[];
  /** Called often. Once it returns true, only the probes that are complete are returned. */
  readonly shouldStop?: () => boolean;
}

/** One what-if is asked for each entry, with one of the entry's disturbances. */
const WHAT_IF_DISTURBANCES: readonly (readonly Disturbance[])[] = [
  ['fault'],
  ['none', 'pause'],
  ['fault'],
  ['fault'],
];
/** This is above a half, because the probes of a right design as it is written all hold. */
const BREAKING_SHARE = 0.8;
/** These bound the work, in the bytes that searches store. A situation that needs more is not asked about. */
const MAX_BYTES_PER_SEARCH = 4e6;
const MAX_TOTAL_BYTES = 50e6;
const MAX_WHAT_IFS = 24;
/** Nobody could be expected to foresee a longer counterexample, or to read it in a chat. */
const MAX_STEPS = 18;
/** The catalog's prices are approximate, so the largest cost must exceed the next by this factor. */
const MIN_COST_LEAD = 1.5;
const OPTION_COUNT = 4;
/** A candidate waits for the verdict while these are asked. */
const MAX_SIZING_PROBES = 4;
const GROWTH_FACTORS = [2, 3, 5, 10, 20, 50];
/** The catalog's figures are approximate, so a utilization within this factor of 100% is not asked about. */
const UTILIZATION_MARGIN = 1.4;

/**
 * Returns up to nine probes, those about the design as it is written first. There are none if the text has mistakes
 * or fails the Paths test. This is deterministic, and can take a second of CPU time, so a server must call it in a
 * worker.
 *
 * @example
 * const [{ prompt, options, answerIndex }] = probeDesign(payments, text, { seed: 1 });
 */
export function probeDesign(specification: Specification, text: string, options: ProbeOptions): Probe[] {
  const program = compileIfRunnable(specification, text);
  if (!program) return [];
  const random = createRandomStream(options.seed, 'probes');
  const isNew = (id: string) => !options.seenIds?.includes(id);
  const unseen = probeSizes(program, random, options.shouldStop).filter(({ id }) => isNew(id));
  // That a store with a standby survives is the least instructive of them.
  const sizing = unseen
    .filter(
      ({ topic, answerIndex }) =>
        unseen.length <= MAX_SIZING_PROBES || topic !== 'lost server' || answerIndex > 0,
    )
    .slice(0, MAX_SIZING_PROBES);
  const races = new RaceProber(program, random, isNew, options.shouldStop);
  return [...races.probeAsWritten(), ...sizing, ...races.probeWhatIfs(text)];
}

function compileIfRunnable(specification: Specification, text: string): Program | undefined {
  const { design, errors } = readFlowDesign(createBrief(specification), text);
  if (errors.length > 0 || testPaths(specification, design, traceLineage(specification, design)))
    return undefined;
  return compileProgram(specification, design);
}

const formatFailure = ({ headline, counterexample }: TestFailure): string =>
  [headline, ...counterexample.map(formatStep)].join('\n');

/** A scenario and a disturbance, with the rules that must hold in spite of it. */
interface Trial {
  readonly id: string;
  readonly scenario: Scenario;
  readonly disturbance: Disturbance;
  readonly rules: readonly Rule[];
}

/** `unknown` means that the search was too large, the counterexample is too long, or the work never finishes. */
type Outcome = 'holds' | 'unknown' | { readonly rule: Rule; readonly failure: TestFailure };

/** A trial of the design as it is written, or with a change. */
interface Candidate {
  readonly id: string;
  readonly trial: Trial;
  readonly program: Program;
  readonly whatIf?: WhatIf;
}

/** A pause changes nothing unless something in the design depends on the time. */
const usesTime = (design: FlowDesign): boolean =>
  design.caches.length > 0 ||
  design.flows.some((flow) => flow.trigger.kind === 'timer' || findLease(flow)) ||
  listStatements(design).some(({ text }) => /\b(?:now|ttl|after|wait)\b/.test(text));

function listTrials({ specification, design }: Program): Trial[] {
  // A deadline can't be kept during a failure, and a scenario's title doesn't mention its deadline.
  return specification.scenarios.flatMap((scenario, index) =>
    scenario.withinSeconds !== undefined
      ? []
      : (['none', 'fault', 'pause'] as const).flatMap((disturbance) => {
          const rules = scenario.rules.filter(
            ({ holds }) =>
              holds === 'always' ||
              disturbance === 'none' ||
              (holds === 'without faults' && disturbance === 'pause'),
          );
          if (rules.length === 0 || (disturbance === 'pause' && !usesTime(design))) return [];
          return { id: `${index}:${disturbance}`, scenario, disturbance, rules };
        }),
  );
}

/** A change to a request that the scenario never sends would make a pointless question. */
function isExercised({ flow }: WhatIf, { before = [], clients }: Scenario): boolean {
  const trigger = flow?.trigger;
  return (
    trigger?.kind !== 'operation' ||
    listRequestedOperations([...before, ...clients]).includes(trigger.operation)
  );
}

function describeDisturbance(disturbance: Disturbance, { design, failovers, hosts }: Program): string {
  if (disturbance === 'none') return 'Nothing fails, but the steps can happen in any order.';
  if (disturbance === 'pause')
    return 'A server may pause between any two steps, for long enough that timers fire and things expire.';
  const faults = [
    'a server crashes between two steps',
    'a request or message arrives twice',
    ...(listStatements(design).some(({ verb }) => verb === 'call')
      ? ['a call times out and takes effect later']
      : []),
    ...(design.flows.some(findLease) ? ['a lease is lost'] : []),
    ...(hosts.length > 0 ? ['an instance loses its memory or one of its keys'] : []),
    ...new Set(failovers.map(({ store }) => `${getContract(store)?.title} loses writes in a failover`)),
  ];
  return `One thing may go wrong: ${faults.slice(0, -1).join(', ')}, or ${faults.at(-1)}.`;
}

class RaceProber {
  readonly #program: Program;
  readonly #random: () => number;
  readonly #isNew: (id: string) => boolean;
  readonly #shouldStop?: () => boolean;
  readonly #trials: readonly Trial[];
  readonly #outcomes = new Map<string, Outcome>();
  #spentBytes = 0;

  constructor(
    program: Program,
    random: () => number,
    isNew: (id: string) => boolean,
    shouldStop?: () => boolean,
  ) {
    this.#program = program;
    this.#random = random;
    this.#isNew = isNew;
    this.#shouldStop = shouldStop;
    this.#trials = listTrials(program);
  }

  probeAsWritten(): Probe[] {
    // A single client with no failure is too easy to be worth a question.
    const trials = this.#trials.filter(
      ({ scenario, disturbance }) => scenario.clients.length > 1 || disturbance !== 'none',
    );
    const chosen = this.#choose(trials.map((trial) => this.#asWritten(trial)));
    return chosen ? this.#ask(chosen) : [];
  }

  probeWhatIfs(text: string): Probe[] {
    const { specification, design } = this.#program;
    let candidates = shuffleList(listWhatIfs(design, text), this.#random)
      .slice(0, MAX_WHAT_IFS)
      .flatMap((whatIf) => {
        const program = compileIfRunnable(specification, whatIf.text);
        if (!program) return [];
        // The id leaves out the line number, so that moving a line doesn't make a new question.
        const change = whatIf.description.replace(/line \d+/, 'line');
        return this.#trials
          .filter(({ scenario }) => isExercised(whatIf, scenario))
          .map((trial): Candidate => ({ id: `what-if:${trial.id}:${change}`, trial, program, whatIf }));
      });
    let holdsLead = 0;
    return WHAT_IF_DISTURBANCES.flatMap((disturbances) => {
      const chosen = this.#choose(candidates.filter(({ trial }) => disturbances.includes(trial.disturbance)));
      if (!chosen) return [];
      // If few changes break a design, it gets fewer questions rather than a run of the same answer.
      const holds = this.#getOutcome(chosen) === 'holds';
      if (holds && holdsLead > 0) return [];
      holdsLead += holds ? 1 : -1;
      // The answer to one question about a change says much about the next.
      candidates = candidates.filter(({ whatIf }) => whatIf !== chosen.whatIf);
      return this.#ask(chosen);
    });
  }

  #asWritten(trial: Trial): Candidate {
    return { id: `race:${trial.id}`, trial, program: this.#program };
  }

  /** Draws the outcome first, and then looks for a candidate that has it. Otherwise, most answers would be "it holds." */
  #choose(candidates: readonly Candidate[]): Candidate | undefined {
    const shouldBreak = this.#random() < BREAKING_SHARE;
    const shuffled = shuffleList(
      candidates.filter(({ id }) => this.#isNew(id)),
      this.#random,
    );
    const findWithOutcome = (isBroken: boolean) =>
      shuffled.find((candidate) => {
        // What the design breaks without the change is the verdict's subject.
        if (candidate.whatIf && this.#getOutcome(this.#asWritten(candidate.trial)) !== 'holds') return false;
        const outcome = this.#getOutcome(candidate);
        return outcome !== 'unknown' && (outcome !== 'holds') === isBroken;
      });
    return findWithOutcome(shouldBreak) ?? findWithOutcome(!shouldBreak);
  }

  #getOutcome({ id, program, trial, whatIf }: Candidate): Outcome {
    // Two flows can have the same statement, and then their what-ifs have the same id.
    const key = `${id} ${whatIf?.description}`;
    const isAffordable = this.#spentBytes < MAX_TOTAL_BYTES;
    const outcome = this.#outcomes.get(key) ?? (isAffordable ? this.#search(program, trial) : 'unknown');
    this.#outcomes.set(key, outcome);
    return outcome;
  }

  #search(program: Program, { scenario, rules, disturbance }: Trial): Outcome {
    if (this.#shouldStop?.()) return 'unknown';
    const limit = this.#spentBytes + MAX_BYTES_PER_SEARCH;
    const budget: SearchBudget = {
      spend: (bytes) => {
        this.#spentBytes += bytes;
        if (this.#spentBytes > limit) throw new SearchLimitError('The search is too large for a probe.');
      },
    };
    try {
      const violation = searchScenario(program, { ...scenario, rules }, disturbance, budget);
      if (!violation) return 'holds';
      const failure = describeViolation(violation);
      const rule = violation.broken?.rule;
      return rule && failure.counterexample.length <= MAX_STEPS ? { rule, failure } : 'unknown';
    } catch (error) {
      if (isUndecidable(error)) return 'unknown';
      throw error;
    }
  }

  /** A change that is harmless in one situation must not be taken for a safe one. */
  #warnAboutOtherTrials(candidate: Candidate): string {
    for (const trial of this.#trials) {
      if (this.#getOutcome(this.#asWritten(trial)) !== 'holds') continue;
      const outcome = this.#getOutcome({ ...candidate, id: `warning:${trial.id}`, trial });
      if (typeof outcome === 'object')
        return ` The change is not safe, though, because it fails in another situation: ${outcome.failure.headline}`;
    }
    return ' That doesn’t show that the change is safe in every other one.';
  }

  /** Asks about two of the requirements. The options are always the same, so their shape gives nothing away. */
  #ask(candidate: Candidate): Probe[] {
    const { id, trial, program, whatIf } = candidate;
    const outcome = this.#getOutcome(candidate);
    const first = typeof outcome === 'object' ? outcome.rule : pickRandom(trial.rules, this.#random);
    if (!first) return [];
    const second = pickRandom(
      trial.rules.filter(({ requirement }) => requirement !== first.requirement),
      this.#random,
    );
    const getOutcomeOf = (rule: Rule) => {
      // A requirement can have several rules, and holds only if all of them do.
      const rules = trial.rules.filter(({ requirement }) => requirement === rule.requirement);
      return rule === first || outcome === 'holds' ? outcome : this.#search(program, { ...trial, rules });
    };
    const asked = shuffleList(second ? [first, second] : [first], this.#random)
      .map((rule) => ({ rule, outcome: getOutcomeOf(rule) }))
      .filter((one) => one.outcome !== 'unknown');
    const situation = [
      ...(whatIf ? [`Suppose that ${whatIf.description}.`] : []),
      trial.scenario.title,
      // A generated title leaves out the later requests, which can be what breaks a rule.
      ...(trial.scenario.observer ? ['More requests can follow, one at a time.'] : []),
      describeDisturbance(trial.disturbance, program),
    ].join(' ');
    const [shown] = asked.flatMap((one) => (typeof one.outcome === 'object' ? one.outcome.failure : []));
    const isPair = asked.length === 2;
    return [
      {
        id,
        topic: trial.disturbance === 'fault' ? 'fault' : 'race',
        isWhatIf: whatIf !== undefined,
        prompt: [
          `${situation} Does ${whatIf ? 'the changed' : 'your'} design meet ${isPair ? 'these requirements' : 'this requirement'}?`,
          ...asked.map(({ rule }, index) => `${index + 1}. ${rule.requirement}`),
        ].join('\n'),
        options: isPair
          ? ['Both always hold', 'Only 1 can break', 'Only 2 can break', 'Both can break']
          : ['It always holds', 'It can break'],
        answerIndex: asked.reduce((sum, one, index) => sum + (one.outcome === 'holds' ? 0 : 2 ** index), 0),
        holdsIndex: 0,
        explanation: shown
          ? formatFailure(shown)
          : `The judge tried every order of events in this situation, and none breaks ${isPair ? 'these' : 'it'}.${whatIf ? this.#warnAboutOtherTrials(candidate) : ''}`,
      },
    ];
  }
}

function probeSizes(program: Program, random: () => number, shouldStop?: () => boolean): Probe[] {
  const { specification, design } = program;
  if (specification.traffic.length === 0) return [];
  const catalog = getCatalog();
  const lineage = traceLineage(specification, design);
  try {
    const visits = specification.traffic.map((traffic) =>
      sampleVisit(program, traffic, createSearchBudget(shouldStop)),
    );
    const demand = estimateDemand(program, lineage, visits, catalog);
    const { components, failure } = testCapacity(program, demand, catalog);
    if (failure?.isUndecided) return [];
    const findOverload = createOverloadFinder(program, lineage, visits, catalog);
    const findFullest = (factor: number) => {
      const grown = visits.map(({ traffic, ...visit }) => ({
        ...visit,
        traffic: { ...traffic, perSecond: factor * traffic.perSecond },
      }));
      const resources = listResources(design, estimateDemand(program, lineage, grown, catalog), catalog);
      return maxBy(
        resources.filter(({ isStorage }) => !isStorage),
        getUtilization,
      );
    };
    return [
      // A design that is overloaded as it is can neither recover nor grow.
      ...(findOverload({})
        ? []
        : [...probeLostServer(design, findOverload, random), ...probeGrowth(findFullest, random)]),
      ...probeHottestKey(design, demand, random),
      ...probeLargestCost(design, components, random),
      ...probeLargestTable(demand, random),
    ];
  } catch (error) {
    if (isUndecidable(error)) return [];
    throw error;
  }
}

/** Asks about a component that can't lose a server if there is one, because that is what an interviewer looks for. */
function probeLostServer(design: FlowDesign, findOverload: OverloadFinder, random: () => number): Probe[] {
  const losses = shuffleList(design.components, random)
    .filter((component) => needsCopies(component) || component.size.instances !== undefined)
    .map((component) => ({ component, failure: loseServerOf(design, component, findOverload) }));
  const loss = losses.find(({ failure }) => failure) ?? losses[0];
  if (!loss) return [];
  const { component, failure } = loss;
  return [
    {
      id: `lost-server:${component.type}:${failure ? 'breaks' : 'holds'}`,
      topic: 'lost server',
      isWhatIf: false,
      prompt: `One server of \`${component.name}\` fails at the peak and is not replaced. Once any failover has finished, does your design carry the load?`,
      options: ['Yes, it recovers', 'No, requests or background work keep failing'],
      answerIndex: failure ? 1 : 0,
      holdsIndex: 0,
      explanation: failure
        ? formatFailure(failure)
        : `No flow depends on one server of \`${component.name}\`, and what remains carries the peak load.`,
    },
  ];
}

/** @param findFullest Returns the busiest resource at a multiple of the peak load. */
function probeGrowth(findFullest: (factor: number) => Resource | undefined, random: () => number): Probe[] {
  const shouldBreak = random() < BREAKING_SHARE;
  const clear = shuffleList(GROWTH_FACTORS, random).flatMap((factor) => {
    const resource = findFullest(factor);
    const utilization = resource ? getUtilization(resource) : 1;
    const isClear = Math.max(utilization, 1 / utilization) >= UTILIZATION_MARGIN;
    return resource && isClear && utilization > 0 ? { factor, resource, isOverloaded: utilization > 1 } : [];
  });
  const chosen = clear.find(({ isOverloaded }) => isOverloaded === shouldBreak) ?? clear[0];
  if (!chosen) return [];
  const { factor, resource, isOverloaded } = chosen;
  return [
    {
      // The explanation gives the utilization, from which the answer for any other factor follows.
      id: `growth:${resource.name}`,
      topic: 'growth',
      isWhatIf: false,
      prompt: `The peak traffic grows to ${factor} times what it is, and you don’t change a line. Services without an instance count scale by themselves. Does your design carry the load?`,
      options: ['Yes, nothing is overloaded', 'No, something is overloaded'],
      answerIndex: isOverloaded ? 1 : 0,
      holdsIndex: 0,
      explanation: isOverloaded
        ? formatFailure(describeOverload(resource))
        : `The busiest resource is then ${resource.name}, at ${formatAmount(100 * getUtilization(resource))}% of its limit.`,
    },
  ];
}

/** Offers a figure among others that are a power of ten apart, at a random position. */
function listMagnitudes(value: number, format: (value: number) => string, random: () => number) {
  const answerIndex = Math.floor(random() * OPTION_COUNT);
  const options = range(OPTION_COUNT).map((index) => `About ${format(value * 10 ** (index - answerIndex))}`);
  return { options, answerIndex };
}

function probeLargestTable({ tableBytes }: Demand, random: () => number): Probe[] {
  const [name, bytes = 0] = maxBy([...tableBytes], ([, size]) => size) ?? [];
  if (bytes < GB) return [];
  const gigabytes = Number((bytes / GB).toPrecision(2));
  const format = (size: number) => {
    const power = clamp(Math.floor(Math.log10(size) / 3), -1, 3);
    return `${formatAmount(size / 1000 ** power)} ${['MB', 'GB', 'TB', 'PB', 'EB'][power + 1]}`;
  };
  return [
    {
      id: `largest-table:${gigabytes}`,
      topic: 'largest table',
      isWhatIf: false,
      prompt: `\`${name}\` is your largest table. How much does one copy of it hold, once it has all the data that must be kept?`,
      ...listMagnitudes(gigabytes, format, random),
      explanation: `With the columns that your flows write, \`${name}\` takes ${format(gigabytes)}.`,
    },
  ];
}

function probeHottestKey(design: FlowDesign, demand: Demand, random: () => number): Probe[] {
  const hottest = maxBy(
    listUses(demand).flatMap((use) =>
      use.step.accesses
        // A read through caches has an access for each level, and the learner can't know their hit rates.
        .slice(0, 1)
        .filter(({ store }) => (getContract(store)?.cache?.place ?? 'server') === 'server')
        .map((access) => ({ ...use, access })),
    ),
    ({ access }) => access.hottestPartitionPerSecond,
  );
  if (!hottest || hottest.access.hottestPartitionPerSecond < 1) return [];
  const { flow, step, access } = hottest;
  const rate = Number(access.hottestPartitionPerSecond.toPrecision(2));
  const limit = maxBy(
    listResources(design, demand, getCatalog()).filter(
      ({ owner, isStorage, parts }) =>
        owner === access.store.name && !isStorage && parts.some((part) => part.step === step),
    ),
    getUtilization,
  );
  return [
    {
      id: `hottest-key:${rate}`,
      topic: 'hottest key',
      isWhatIf: false,
      prompt: `Line ${step.statement.line} is \`${step.statement.text}\`. At the peak, how often do ${flow.traffic.name} make it reach the most popular partition key of \`${access.table}\`?`,
      ...listMagnitudes(rate, (value) => `${formatAmount(value)} per second`, random),
      explanation: [
        `It runs ${formatAmount(access.perSecond)} times per second, and ${formatAmount(rate)} of those reach that one key.`,
        ...(limit
          ? [`${capitalize(limit.name)} is at ${formatAmount(100 * getUtilization(limit))}% of its limit.`]
          : []),
      ].join(' '),
    },
  ];
}

function probeLargestCost(
  design: FlowDesign,
  components: readonly ComponentUsage[],
  random: () => number,
): Probe[] {
  const ranked = orderBy(components, ['monthlyCost'], ['desc'])
    .filter(({ monthlyCost }) => monthlyCost > 0)
    .slice(0, OPTION_COUNT);
  const [largest, runnerUp] = ranked;
  if (!largest || !runnerUp || largest.monthlyCost < MIN_COST_LEAD * runnerUp.monthlyCost) return [];
  const getType = ({ name }: ComponentUsage) => design.components.find((one) => one.name === name)?.type;
  const shuffled = shuffleList(ranked, random);
  const bill = ranked.map(({ name, monthlyCost }) => `\`${name}\` ${formatDollars(monthlyCost)}`).join(', ');
  return [
    {
      id: `largest-cost:${getType(largest)}`,
      topic: 'largest cost',
      isWhatIf: false,
      prompt: 'Which component of your design costs the most per month, at AWS list prices?',
      options: shuffled.map(
        (one) => `\`${one.name}\`${one.name === getType(one) ? '' : ` (${getType(one)})`}`,
      ),
      answerIndex: shuffled.indexOf(largest),
      explanation: `The monthly costs are: ${bill}.`,
    },
  ];
}
