import { requireDefined } from '@quorum/util';
import { createRandomStream, pickRandom, shuffleList } from './random.ts';
import { type SimulationOptions, simulate } from './run.ts';
import { createRunConfig } from './run-config.ts';
import type {
  AnyParamDefinitions,
  NumericQuestionGenerator,
  ParamValues,
  RunConfig,
  Scenario,
} from './scenario.ts';

/** A question generated entirely from one run. It is plain data, so it can be sent between threads. */
export interface GeneratedQuestion {
  readonly topic: string;
  readonly level: 1 | 2 | 3 | 4 | 5;
  /**
   * The run, and the time in µs up to which it is shown before the question. It is omitted if none of the run
   * may be shown.
   */
  readonly moment?: { readonly runConfig: RunConfig; readonly until?: number };
  readonly prompt: string;
  /** Exactly one choice is correct, and the order is random. The list is empty for a numeric question. */
  readonly choices: readonly {
    readonly text: string;
    readonly isCorrect: boolean;
    readonly explanation: string;
  }[];
  /** The numeric answer in the question bank's format, such as `287 ms ± 10`. */
  readonly answer?: string;
  readonly explanation: string;
  readonly sources: readonly string[];
}

/**
 * Runs the generator's preset with the seed and builds a question. The result is deterministic. Returns
 * undefined if the run has no suitable moment or the generator does not exist.
 */
export function generateRunQuestion(
  scenario: Scenario,
  generatorId: string,
  seed: number,
  options: SimulationOptions = {},
): GeneratedQuestion | undefined {
  const calculation = scenario.calculations?.find((c) => c.id === generatorId);
  if (calculation) return generateNumericQuestion(scenario, calculation, seed, options);
  const generator = scenario.questionGenerators?.find((g) => g.id === generatorId);
  if (generator === undefined) return undefined;
  const runConfig = createRunConfig(scenario, generator.preset, { seed });
  const result = generator.generate(
    simulate(scenario, runConfig, options),
    createRandomStream(seed, `ask ${generatorId}`),
  );
  if (result === undefined) return undefined;
  const { topic, level } = generator;
  const { until, ...question } = result;
  const choices = shuffleList(question.choices, createRandomStream(seed, `choices ${generatorId}`));
  return {
    topic,
    level,
    sources: scenario.sources,
    ...question,
    choices,
    moment: { runConfig, until },
  };
}

type AnyCalculation = NumericQuestionGenerator<ParamValues<AnyParamDefinitions>>;

/** Evaluates a calculation on the run with this seed, whether or not the measurement agrees with it. */
export function simulateAndEvaluateCalculation(
  scenario: Scenario,
  calculation: AnyCalculation,
  seed: number,
  options?: SimulationOptions,
) {
  const random = createRandomStream(seed, `ask ${calculation.id}`);
  const sampledParams = Object.entries(
    calculation.chooseSettings?.((...values) =>
      requireDefined(pickRandom(values, random), 'a parameter value'),
    ) ?? {},
  );
  const settings = Object.fromEntries(sampledParams.map(([name, value]) => [name, String(value)]));
  const runConfig = createRunConfig(scenario, calculation.preset, { seed, settings });
  const result = calculation.generate(simulate(scenario, runConfig, options), random);
  return result && { ...result, runConfig };
}

const roundToTenths = (value: number) => Math.round(value * 10) / 10;

function generateNumericQuestion(
  scenario: Scenario,
  calculation: AnyCalculation,
  seed: number,
  options: SimulationOptions,
): GeneratedQuestion | undefined {
  const result = simulateAndEvaluateCalculation(scenario, calculation, seed, options);
  if (result?.measured === undefined) return undefined;
  const { runConfig, prompt, answer, measured, unit = '', tolerance = 0, explanation } = result;
  if (!(Math.abs(roundToTenths(measured) - roundToTenths(answer)) <= roundToTenths(tolerance)))
    return undefined;
  const formatQuantity = (value: number) => `${roundToTenths(value)} ${unit}`.trim();
  return {
    topic: calculation.topic,
    level: calculation.level,
    sources: scenario.sources,
    moment: { runConfig },
    prompt,
    choices: [],
    answer: `${formatQuantity(answer)} ± ${formatQuantity(tolerance)}`,
    explanation: `${explanation} This run measured ${formatQuantity(measured)}.`,
  };
}
