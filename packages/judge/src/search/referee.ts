/** Says whether a run has broken a rule: after each move, and once all its work has finished. */

import { takeWhile } from 'es-toolkit';
import { listRechecks } from '../interpreter/long-deadlines.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import { isRetrying } from '../interpreter/run.ts';
import { getLastState, runScripts } from '../interpreter/sequential.ts';
import type { History } from '../problem/history.ts';
import type { Finding, Rule } from '../problem/specification.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import { findDisagreement } from './copies.ts';
import { FAULT } from './legal-moves.ts';
import { findMissingRecord } from './records.ts';

export interface BrokenRule {
  readonly rule: Rule;
  readonly message: string;
  readonly finding?: Finding;
}

/** How a run goes on from some state until it has failed. Without `broken`, its work never finishes. */
export interface RunFailure {
  readonly broken?: BrokenRule;
  readonly moves: readonly Move[];
  /** The moves of the requests that observe the result. */
  readonly later: readonly Move[];
}

interface Ending {
  readonly failure?: RunFailure;
  /** How long after the start the result was last checked again, or 0 if it wasn't. */
  readonly recheckSeconds: number;
}

function findBrokenRule(
  rules: readonly Rule[],
  history: History,
  disturbances: number,
): BrokenRule | undefined {
  const context = { rules, hasFault: (disturbances & FAULT) !== 0 };
  for (const rule of rules) {
    const finding = rule.findViolation(history, context);
    if (finding)
      return typeof finding === 'string'
        ? { rule, message: finding }
        : { rule, message: finding.message, finding };
  }
  return undefined;
}

/** It remembers its result for each history. A fault excuses more, so it must see the runs without one first. */
export class Referee {
  readonly rules: readonly Rule[];
  readonly #machine: Machine;
  readonly #checks: Record<
    Rule['checked'],
    { readonly rules: readonly Rule[]; readonly results: Map<History, BrokenRule | undefined> }
  >;

  /** @param stricter One that has these rules and more. The histories that it has passed are not checked again. */
  constructor(machine: Machine, rules: readonly Rule[], stricter?: Referee) {
    const select = (moment: Rule['checked']) => ({
      rules: rules.filter(({ checked }) => checked === moment),
      results: new Map(stricter && [...stricter.#checks[moment].results].filter(([, broken]) => !broken)),
    });
    this.#machine = machine;
    this.#checks = { 'at every step': select('at every step'), 'at the end': select('at the end') };
    this.rules = Object.values(this.#checks).flatMap((check) => check.rules);
  }

  check(
    { world }: State,
    disturbances: number,
    moment: Rule['checked'] = 'at every step',
  ): BrokenRule | undefined {
    const { rules, results } = this.#checks[moment];
    if (rules.length === 0) return undefined;
    const history = this.#machine.getHistory(world);
    if (results.has(history)) return results.get(history);
    this.#machine.budget.spend(0);
    const broken = findBrokenRule(rules, history, disturbances);
    results.set(history, broken);
    return broken;
  }

  /**
   * Makes the later requests in a state in which all is quiet, and checks the result.
   *
   * @throws EndlessWorkError if one of those requests never finishes.
   */
  finish(quiet: State, disturbances: number): Ending {
    const fail = (later: readonly Move[], broken?: BrokenRule) => ({
      failure: { broken, moves: [], later },
      recheckSeconds: 0,
    });
    const later = runScripts(this.#machine, quiet, 'later');
    for (const [index, { state }] of later.entries()) {
      const broken = this.check(state, disturbances);
      if (broken) return fail(later.slice(0, index + 1), broken);
    }
    const last = getLastState(quiet, later);
    const broken = this.check(last, disturbances, 'at the end');
    if (broken) return fail(this.#trim(quiet, later, broken), broken);
    const disagreement = this.#inspectRows(
      quiet,
      (world, { copies }) => copies && findDisagreement(this.#machine, world, copies),
    );
    if (disagreement) return fail([], disagreement);
    // A later request can overwrite the only row that has a value.
    const gap = this.#inspectRows(
      last,
      (world, { records }) => records && findMissingRecord(this.#machine, world, records),
    );
    if (gap) return fail(later, gap);
    const isStillRetrying =
      this.#machine.environment.situation.withinSeconds === undefined &&
      last.runs.some(({ value }) => isRetrying(value));
    return isStillRetrying ? fail(later) : this.#recheck(quiet, disturbances);
  }

  /** Makes the checks that look at the tables. At a deadline, a row may still be on its way. */
  #inspectRows(
    { world }: State,
    inspect: (world: State['world'], rule: Rule) => Finding | undefined,
  ): BrokenRule | undefined {
    if (this.#machine.environment.situation.withinSeconds !== undefined) return undefined;
    for (const rule of this.#checks['at the end'].rules) {
      const finding = inspect(world, rule);
      if (finding) return { rule, message: finding.message, finding };
    }
    return undefined;
  }

  /** Leaves out the later requests that begin after the violation is plain. */
  #trim(quiet: State, later: readonly Move[], { finding }: BrokenRule): readonly Move[] {
    const replyCount = finding?.replyCount ?? Infinity;
    const countReplies = ({ world }: State) =>
      Object.keys(this.#machine.getHistory(world).observations.replies).length;
    return takeWhile(
      later,
      ({ events }, index) =>
        countReplies(later[index - 1]?.state ?? quiet) < replyCount ||
        !events.some((event) => event.kind === 'start' && event.run.request),
    );
  }

  /** Checks the result again after each TTL or sweep age that the scenario was too short for. */
  #recheck(quiet: State, disturbances: number): Ending {
    let recheckSeconds = 0;
    for (const { seconds, waits, later, rules } of listRechecks(this.#machine, quiet, this.rules)) {
      recheckSeconds = Math.max(recheckSeconds, seconds);
      // A history only grows, so the last state also shows what broke a rule at an earlier step.
      const { world } = getLastState(quiet, [...waits, ...later]);
      const broken = findBrokenRule(rules, this.#machine.getHistory(world), disturbances);
      if (!broken) continue;
      const addTime = (text: string) => `${text} This is ${formatSpokenDuration(seconds)} after the start.`;
      const { message, finding } = broken;
      const failure = {
        broken: {
          ...broken,
          message: addTime(message),
          finding: finding && { ...finding, happened: addTime(finding.happened ?? message) },
        },
        moves: waits,
        later: this.#trim(quiet, later, broken),
      };
      return { failure, recheckSeconds };
    }
    return { recheckSeconds };
  }
}
