/** Turns outlines into the scenarios and rules that the Races test searches. */
import { getOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit';
import type { History } from '../history.ts';
import {
  getLastCheckTime,
  type Requirement,
  type Rule,
  type RuleContext,
  type Scenario,
  START_TIME,
} from '../specification.ts';
import { DEFAULT_HORIZON_SECONDS } from '../timing.ts';
import { agreeOn } from './cast.ts';
import { createObserver, findCallViolation, RunChecker } from './checker.ts';
import { NO_OTHER_REFUSALS, type Obligation } from './checks.ts';
import type { ProblemModel } from './model.ts';
import { assertAffordable, estimateWork, isRefusedRace, listOutlines, type Outline } from './outlines.ts';
import { createPlan, type Plan } from './plan.ts';
import { createRecords } from './records.ts';
import { TIME } from './syntax.ts';
import { listTimings, type Timing } from './timings.ts';

const STRENGTHS: readonly Rule['holds'][] = ['normally', 'without faults', 'always'];

export const SUCCEEDS = 'A request succeeds, unless a requirement allows its refusal.';

/** Lists the rules of the text, and the one that every problem with rules has. */
export const listRequirements = ({ rules }: ProblemModel): (Requirement & { obligations: Obligation[] })[] =>
  rules.length === 0
    ? []
    : [
        ...rules.map(({ name, holds, promiseDays, checks }) => ({
          requirement: name,
          holds,
          promiseDays,
          obligations: checks,
        })),
        { requirement: SUCCEEDS, holds: 'normally', isImplied: true, obligations: [NO_OTHER_REFUSALS] },
      ];

/** @param strongest The scenario has only the disturbances that a rule of this strength must survive. */
function createRules(plan: Plan, strongest: Rule['holds'], skipsNormalRules?: boolean): Rule[] {
  const { model } = plan;
  const requirements = listRequirements(model).filter(
    ({ holds }) => !skipsNormalRules || holds !== 'normally',
  );
  const obligationsBySentence = new Map(requirements.map((one) => [one.requirement, one.obligations]));

  // The rules are checked together, and the search then asks each of them about the same run.
  const results = new WeakMap<RuleContext, ReturnType<RunChecker['findViolation']>>();
  function checkRun(history: History, context: RuleContext) {
    if (!results.has(context)) {
      const active = context.rules.map(({ requirement }) => getOrThrow(obligationsBySentence, requirement));
      results.set(
        context,
        new RunChecker(plan, history, context.hasFault).findViolation([...new Set(active)]),
      );
    }
    return results.get(context);
  }

  return requirements.flatMap(({ obligations, ...requirement }) => {
    const checks = obligations.filter((one) => one !== NO_OTHER_REFUSALS);
    // These checks look at the tables, which don't show whose promise is broken.
    const checksTables = plan.repeats.length === 0 || requirement.holds === 'always';
    const { copies, records } =
      model.rules.find(({ name }) => checksTables && name === requirement.requirement) ?? {};
    const atEnd: Rule = {
      ...requirement,
      holds: STRENGTHS.find((one) => one === requirement.holds || one === strongest) ?? strongest,
      checked: 'at the end',
      copies,
      records: records && createRecords(plan, records),
      findViolation(history, context = { rules: [atEnd], hasFault: true }) {
        const [broken, finding] = checkRun(history, context) ?? [];
        return broken && obligations.includes(broken) && finding;
      },
      appliesTo: (history) =>
        checks.length === 0 || checks.some((check) => new RunChecker(plan, history, false).isApplied(check)),
    };
    const callChecks = checks.filter(
      (check) => model.isImmediate(check) && model.hasCalls(check.subject.table),
    );
    const atCalls: Rule = {
      ...atEnd,
      checked: 'at every step',
      findViolation: (history, context) =>
        callChecks
          .map((check) => findCallViolation(plan, check, history, context?.hasFault ?? true))
          .find(Boolean),
    };
    return callChecks.length > 0 ? [atCalls, atEnd] : [atEnd];
  });
}

function findAddedRead({ kind, clients, cast: { model } }: Outline): string | undefined {
  const read = kind === 'reader' ? clients.at(-1)?.sends.at(-1)?.operation.name : undefined;
  const mustSurvive = model.rules.some(
    ({ holds, checks }) =>
      holds !== 'normally' &&
      checks.some((check) => model.listQueries(check).some(({ table }) => table === read)),
  );
  return mustSurvive ? undefined : read;
}

/** Only a made-up value counts, because one from a list of examples may be in the other client's other field. */
function findSeparateFields({ kind, clients, cast: { model } }: Outline): string[] | undefined {
  const [a, b] = clients.map(({ sends }) => sends.at(-1)?.values);
  if (kind || !a || !b) return undefined;
  return model.fieldNames.filter(
    (field) => model.listExamples(field).length === 0 && !agreeOn([field], a, b),
  );
}

/** Lists the times at which a scenario's clock can stop. The first is none, unless a schedule keeps the work from finishing. */
export const listDeadlines = (model: ProblemModel): (Timing | undefined)[] => [
  ...(model.schedule ? [] : [undefined]),
  ...listTimings(model),
];

export function createScenario(outline: Outline, timing: Timing | undefined, promiseDays: number): Scenario {
  const days = Math.min(
    ...outline.cast.model.rules.map((rule) => rule.promiseDays ?? promiseDays),
    promiseDays,
  );
  // A pause can take half of the time that a scenario follows.
  const settlingSeconds = Math.min(DEFAULT_HORIZON_SECONDS, getLastCheckTime(days) - START_TIME) / 2;
  const plan = createPlan(outline, timing, settlingSeconds);
  const strongest = STRENGTHS.findLast((one) => outline.hasFaults && (timing?.holds.includes(one) ?? true));
  return {
    ...plan.situation,
    title: outline.title,
    isWritten: outline.kind === 'written',
    addedRead: findAddedRead(outline),
    separateFields: findSeparateFields(outline),
    // A value that is sent back is unknown until the run, so such requests only look equal.
    retryCount: plan.requests.filter(
      ({ identity, givers }, index) =>
        givers.length === 0 && plan.requests.findIndex((one) => one.identity === identity) < index,
    ).length,
    isSymmetric: outline.isSymmetric ?? false,
    observer: createObserver(plan),
    rules: createRules(plan, strongest ?? 'normally', outline.skipsNormalRules),
  };
}

function isTriedAt(
  { kind, endSeconds, before, clients, cast }: Outline,
  timing: Timing | undefined,
): boolean {
  if (!timing) return !cast.model.schedule || endSeconds !== undefined;
  const { needsReads, needsWrites, runIndex } = timing;
  // Each run multiplies a search, so only a journey alone is followed past the next. Second uses have the later races.
  if (runIndex && (clients.length > 1 || (before.length > 0 && kind !== 'written'))) return false;
  if (kind === 'reader') return needsReads;
  // A long outline has too many rows to try every choice of those that a read may miss.
  if (kind === 'crowd') return needsWrites;
  return endSeconds === undefined;
}

/** If only the rules for normal runs ask for some time, the runs with a fault or a pause get a scenario that doesn't record it. */
function separateFaults(outline: Outline, timing: Timing | undefined): Outline[] {
  const { model } = outline.cast;
  const stronger = model.rules.filter(({ holds }) => holds !== 'normally');
  const isDisturbed =
    outline.hasFaults && stronger.some(({ holds }) => timing?.holds.includes(holds) ?? true);
  const checks = stronger.flatMap((rule) => rule.checks);
  const isSpared = (source: string) => model.isTimed(source) && !model.isAskedFor(TIME, source, checks);
  return model.followsClock &&
    isDisturbed &&
    [...model.operations.keys(), ...model.calls.keys()].some(isSpared)
    ? [
        { ...outline, hasFaults: false },
        { ...outline, skipsNormalRules: true },
      ]
    : [outline];
}

/**
 * Lists each outline without a deadline, and with each that the rules state.
 *
 * @param keys With these, it lists only the races for them.
 * @throws ProblemTextError if that is too much work.
 */
export function listScenarios(
  model: ProblemModel,
  promiseDays: number,
  keys?: readonly string[][],
): Scenario[] {
  const timings = listTimings(model);
  let work = 0;
  return listOutlines(model, keys)
    .flatMap((outline) => {
      return [undefined, ...timings]
        .filter((timing) => isTriedAt(outline, timing))
        .flatMap((timing) => separateFaults(outline, timing).map((part) => ({ part, timing })))
        .map(({ part, timing }) => {
          const scenario = createScenario(part, timing, promiseDays);
          const { before = [], clients, later = [] } = scenario;
          if (!isRefusedRace(part))
            work += estimateWork(
              sumBy([...before, ...clients, ...later], ([, ...requests]) => requests.length),
            );
          assertAffordable(model, work);
          return scenario;
        });
    })
    .filter(({ rules }) => rules.length > 0);
}
