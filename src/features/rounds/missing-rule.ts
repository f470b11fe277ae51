import type { RunConfig, Scenario, SimulationRun } from '@quorum/sim';
import {
  createRunConfig,
  findPropertyResult,
  findRunPairExposingMutant,
  formatVirtualTime,
  getMutant,
  type SimulationOptions,
  shuffleList,
  simulate,
} from '@quorum/sim';
import { formatCountWithNoun, requireDefined } from '@quorum/util';
import { ensureTrailingPeriod, pickShortSeed, type RoundPuzzle } from './puzzle.ts';

/**
 * The budget is counted in seeds and steps rather than time, so the same request always gives the same
 * puzzle.
 */
const SEARCH_BUDGET = { seeds: 6, steps: 30_000 };
const MAX_DISTRACTORS = 3;
/** The diagram ends at this multiple of the time of the violation. */
const TIME_AXIS_FACTOR = 1.3;

type Simulator = (runConfig: RunConfig) => SimulationRun;

/**
 * Builds a puzzle from the earliest violation found for one mutant. The distractors are mutants that do not
 * violate that property in the same run config, so exactly one answer is correct.
 */
export function createMissingRulePuzzle(
  scenario: Scenario,
  random: () => number,
  limits: SimulationOptions,
): RoundPuzzle | undefined {
  const runSimulation: Simulator = (runConfig) => simulate(scenario, runConfig, { ...limits, traceLimit: 0 });
  const mutants = shuffleList(Object.entries(scenario.mutants), random);
  // A property that only one mutant violates nearly gives away the answer, so such mutants are tried last.
  const rankGiveaway = ([, candidate]: (typeof mutants)[number]) =>
    Number(mutants.every(([, other]) => other === candidate || other.breaks !== candidate.breaks));
  for (const [mutant, { description, breaks }] of [...mutants].sort(
    (a, b) => rankGiveaway(a) - rankGiveaway(b),
  )) {
    const exposingConfig = findRunPairExposingMutant(
      scenario,
      createRunConfig(scenario, undefined, { mutant }),
      mutant,
      limits,
    ).against;
    const { run, tried } = findEarliestViolation(scenario, exposingConfig, runSimulation, random);
    const distractors = run ? findDistractors(run, runSimulation, random) : [];
    if (!run || distractors.length < 2) continue;
    const violationTime = getViolationTime(run, breaks);
    const scene = {
      runConfig: run.runConfig,
      ...(violationTime < run.durationUs && {
        to: Math.min(run.durationUs, Math.ceil(violationTime * TIME_AXIS_FACTOR)),
      }),
    };
    const options = [
      {
        text: ensureTrailingPeriod(capitalizeProse(description)),
        credit: 1,
        outcome: 'This is the bug that caused the violation.',
        scene,
      },
      ...distractors.map((other) => ({
        text: ensureTrailingPeriod(capitalizeProse(other)),
        credit: 0,
        outcome: 'With this bug instead, the check passes for the same preset and seed.',
        scene,
      })),
    ];
    return {
      kind: 'rule',
      subject: scenario.id,
      scene: { ...scene, hidesAnswer: true, headline: `${scenario.title}: one rule is missing` },
      prompt: `I removed one rule from **${scenario.title}**. By ${formatVirtualTime(violationTime)}, this run fails the **${breaks}** check:\n> ${ensureTrailingPeriod(requireDefined(findPropertyResult(run, breaks), 'the violated verdict').detail)}\n\nWhat is the bug?`,
      options: shuffleList(options, random),
      explanation: `**${breaks}**: ${ensureTrailingPeriod(requireDefined(scenario.properties[breaks], 'the property').description)} With the rule restored, the check passes for the same preset and seed. Of the ${formatCountWithNoun(tried, 'run')} searched, this one exposes the bug earliest.`,
    };
  }
  return undefined;
}

/** Capitalizes the first word unless it is a symbol or identifier, such as `f` or `maxReceiveCount`. */
const capitalizeProse = (text: string) =>
  text.replace(/^(?:a(?= )|[a-z](?=[a-z]+\b))/, (first) => first.toUpperCase());

const getViolationTime = (run: SimulationRun, property: string): number =>
  findPropertyResult(run, property)?.at ?? run.durationUs;

/**
 * Searches the config known to expose the mutant, and every preset, for a run in which the mutant violates
 * its property and the correct protocol does not.
 */
function findEarliestViolation(
  scenario: Scenario,
  exposingConfig: RunConfig,
  runSimulation: Simulator,
  random: () => number,
) {
  const { breaks } = requireMutant(scenario, exposingConfig);
  const presets = Object.keys(scenario.presets).map((name) => ({
    ...createRunConfig(scenario, name),
    mutant: exposingConfig.mutant,
  }));
  const reseedConfigs = () =>
    [exposingConfig, ...presets].map((candidate) => ({ ...candidate, seed: pickShortSeed(random) }));
  let run: SimulationRun | undefined;
  let steps = 0;
  let tried = 0;
  for (const runConfig of [
    exposingConfig,
    ...Array.from({ length: SEARCH_BUDGET.seeds }, reseedConfigs).flat(),
  ]) {
    if (steps > SEARCH_BUDGET.steps) break;
    const mutantRun = runSimulation(runConfig);
    steps += mutantRun.steps;
    tried++;
    const verdict = findPropertyResult(mutantRun, breaks);
    // A property that is not guaranteed in this config may hold only by luck.
    if (verdict?.holds !== false || (run && !verdict.isGuaranteed)) continue;
    if (
      run &&
      (getViolationTime(mutantRun, breaks) - getViolationTime(run, breaks) || mutantRun.steps - run.steps) >=
        0
    )
      continue;
    const { mutant: _, ...correctConfig } = runConfig;
    if (findPropertyResult(runSimulation(correctConfig), breaks)?.holds) run = mutantRun;
  }
  return { run, tried };
}

/**
 * Returns the most plausible distractors first: mutants that violate the same property elsewhere, and then
 * those exposed by the same preset.
 */
function findDistractors(
  { scenario, runConfig, actors }: SimulationRun,
  runSimulation: Simulator,
  random: () => number,
): string[] {
  const actual = requireMutant(scenario, runConfig);
  const rateSimilarity = ({ breaks, preset }: typeof actual) =>
    2 * Number(breaks === actual.breaks) + Number(preset === actual.preset);
  const distractors: string[] = [];
  const candidates = shuffleList(Object.entries(scenario.mutants), random).sort(
    ([, a], [, b]) => rateSimilarity(b) - rateSimilarity(a),
  );
  for (const [mutant, { description, roles }] of candidates) {
    if (distractors.length === MAX_DISTRACTORS) break;
    if (
      [actual.description, ...distractors].includes(description) ||
      !actors.some(({ role }) => role in roles)
    )
      continue;
    if (findPropertyResult(runSimulation({ ...runConfig, mutant }), actual.breaks)?.holds)
      distractors.push(description);
  }
  return distractors;
}

function requireMutant(scenario: Scenario, { mutant }: RunConfig) {
  return requireDefined(getMutant(scenario, mutant), 'the mutant of the run');
}
