/**
 * Computes multiple-choice questions about a design, with their answers. A right design survives everything, so each
 * probe asks about a small change to it (`what-ifs.ts`), after which a requirement may or may not break.
 */

import { createRandomStream, pickRandom, shuffleList } from '@quorum/sim';
import { getContract } from '../catalog/contracts.ts';
import { describeViolation } from '../explain/counterexample.ts';
import { formatStep } from '../explain/report.ts';
import type { Program } from '../interpreter/program.ts';
import { isUndecidable } from '../interpreter/sequential.ts';
import { countDeadlines } from '../interpreter/step-bounds.ts';
import { compileDesign } from '../judge.ts';
import { listStatements } from '../notation/names.ts';
import { findLease, listExpressions, listTerms } from '../notation/queries.ts';
import { readFlowDesign } from '../notation/read.ts';
import type { FlowDesign } from '../notation/syntax.ts';
import { createBrief } from '../problem/brief.ts';
import { type SearchBudget, SearchLimitError } from '../problem/budget.ts';
import {
  listRequestedOperations,
  type Rule,
  type Scenario,
  type Specification,
} from '../problem/specification.ts';
import { type Disturbance, searchScenario } from '../search/index.ts';
import type { TestFailure } from '../verdict/index.ts';
import { listWhatIfs, type WhatIf } from './what-ifs.ts';

/** A multiple-choice question about a design. It is plain data, and its texts are Markdown. */
export interface Probe {
  readonly prompt: string;
  readonly options: readonly string[];
  readonly answerIndex: number;
  /** Says why, with the counterexample if there is one. */
  readonly explanation: string;
}

export interface ProbeOptions {
  /** Determines which situations are asked about, and the order of the options. */
  readonly seed: number;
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
/** A change that breaks something teaches more than one that doesn't. */
const BREAKING_SHARE = 0.8;
/** These bound the work, in the bytes that searches store. A situation that needs more is not asked about. */
const MAX_BYTES_PER_SEARCH = 4e6;
const MAX_TOTAL_BYTES = 50e6;
const MAX_WHAT_IFS = 24;
/** Nobody could be expected to foresee a longer counterexample, or to read it in a chat. */
const MAX_STEPS = 18;

/**
 * Returns up to four probes. There are none if the text has mistakes
 * or fails the Paths test. This is deterministic, and can take a second of CPU time, so a server must call it in a
 * worker.
 *
 * @example
 * const [{ prompt, options, answerIndex }] = probeDesign(payments, text, { seed: 1 });
 */
export function probeDesign(specification: Specification, text: string, options: ProbeOptions): Probe[] {
  const program = compileDesign(specification, text);
  if (!program) return [];
  const random = createRandomStream(options.seed, 'probes');
  return new RaceProber(program, random, options.shouldStop).probeWhatIfs(text);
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
  countDeadlines(design) > 0 ||
  listTerms(listStatements(design).flatMap(listExpressions)).some(({ kind }) => kind === 'now');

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
  // The scenario can have a failure of its own, such as a provider's outage.
  if (disturbance === 'none') return 'Nothing else goes wrong, but the steps can happen in any order.';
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
  readonly #shouldStop?: () => boolean;
  readonly #trials: readonly Trial[];
  readonly #outcomes = new Map<string, Outcome>();
  #spentBytes = 0;

  constructor(program: Program, random: () => number, shouldStop?: () => boolean) {
    this.#program = program;
    this.#random = random;
    this.#shouldStop = shouldStop;
    this.#trials = listTrials(program);
  }

  probeWhatIfs(text: string): Probe[] {
    const { specification } = this.#program;
    const { design } = readFlowDesign(createBrief(specification), text);
    let candidates = shuffleList(listWhatIfs(design, text), this.#random)
      .slice(0, MAX_WHAT_IFS)
      .flatMap((whatIf) => {
        const program = compileDesign(specification, whatIf.text);
        if (!program) return [];
        return this.#trials
          .filter(({ scenario }) => isExercised(whatIf, scenario))
          .map((trial): Candidate => ({ id: `what-if:${trial.id}`, trial, program, whatIf }));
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
    const shuffled = shuffleList(candidates, this.#random);
    const findWithOutcome = (isBroken: boolean) =>
      shuffled.find((candidate) => {
        // What the design breaks without the change is the verdict's subject.
        if (this.#getOutcome(this.#asWritten(candidate.trial)) !== 'holds') return false;
        const outcome = this.#getOutcome(candidate);
        return outcome !== 'unknown' && (outcome !== 'holds') === isBroken;
      });
    return findWithOutcome(shouldBreak) ?? findWithOutcome(!shouldBreak);
  }

  #getOutcome({ id, program, trial, whatIf }: Candidate): Outcome {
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
    const { trial, program, whatIf } = candidate;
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
      `Suppose that ${whatIf?.description}.`,
      trial.scenario.title,
      // A generated title leaves out the later requests, which can be what breaks a rule.
      ...(trial.scenario.observer ? ['More requests can follow, one at a time.'] : []),
      describeDisturbance(trial.disturbance, program),
    ].join(' ');
    const [shown] = asked.flatMap((one) => (typeof one.outcome === 'object' ? one.outcome.failure : []));
    const isPair = asked.length === 2;
    return [
      {
        prompt: [
          `${situation} Does the changed design meet ${isPair ? 'these requirements' : 'this requirement'}?`,
          ...asked.map(({ rule }, index) => `${index + 1}. ${rule.requirement}`),
        ].join('\n'),
        options: isPair
          ? ['Both always hold', 'Only 1 can break', 'Only 2 can break', 'Both can break']
          : ['It always holds', 'It can break'],
        answerIndex: asked.reduce((sum, one, index) => sum + (one.outcome === 'holds' ? 0 : 2 ** index), 0),
        explanation: shown
          ? formatFailure(shown)
          : `The judge tried every order of events in this situation, and none breaks ${isPair ? 'these' : 'it'}.${this.#warnAboutOtherTrials(candidate)}`,
      },
    ];
  }
}
