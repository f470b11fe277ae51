import {
  createRunConfig,
  type RunConfig,
  type RunWithMetrics,
  type ScenarioRegistry,
  TraceNarrator,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';

/** A run such as `raft/figure-8 seed=3 nodes=5`. The scenario supplies any omitted values. */
export interface QuestionRunSpec {
  readonly scenario: string;
  readonly preset: string;
  readonly seed?: number;
  readonly mutant?: string;
  readonly settings: Readonly<Record<string, string>>;
}

/**
 * Something that a question's run must show, which keeps the question accurate when the simulator changes.
 */
export type RunExpectation =
  | { readonly kind: 'verdict'; readonly property: string; readonly holds: boolean }
  | {
      readonly kind: 'metric';
      readonly name: string;
      readonly op: ComparisonOperator;
      readonly value: number;
    }
  | { readonly kind: 'event'; readonly text: string };

type ComparisonOperator = '<=' | '>=' | '<' | '>' | '=';

/**
 * Parses a value such as `raft/figure-8 seed=3 nodes=5 mutant=forgetful`: a scenario and preset, followed by an
 * optional seed, parameter overrides and mutant. The default seed is the preset's.
 */
export function parseQuestionRunSpec(source: string): QuestionRunSpec {
  const [head = '', ...rest] = source.trim().split(/\s+/);
  const [scenario = '', preset = '', extra] = head.split('/');
  if (scenario === '' || preset === '' || extra !== undefined)
    throw new Error(
      `run: must begin with a scenario and a preset, such as raft/figure-8 seed=3; got \`${head}\``,
    );
  const settings: Record<string, string> = {};
  let seed: number | undefined;
  let mutant: string | undefined;
  for (const word of rest) {
    const equals = word.indexOf('=');
    if (equals < 1)
      throw new Error(`run: takes name=value after the preset, such as seed=3; got \`${word}\``);
    const name = word.slice(0, equals);
    const value = word.slice(equals + 1);
    if (name === 'seed') {
      seed = Number(value);
      if (value === '' || !Number.isSafeInteger(seed) || seed < 0)
        throw new Error(`run: seed must be a non-negative integer; got \`${value}\``);
    } else if (name === 'mutant') mutant = value;
    else settings[name] = value;
  }
  return {
    scenario,
    preset,
    settings,
    ...(seed !== undefined && { seed }),
    ...(mutant !== undefined && { mutant }),
  };
}

/**
 * Builds the config for a question's run.
 * @throws InvalidInputError if the scenario or the preset does not exist.
 */
export function resolveQuestionRunConfig(
  { scenario, preset, ...overrides }: QuestionRunSpec,
  scenarios: ScenarioRegistry,
): RunConfig {
  return createRunConfig(scenarios.get(scenario), preset, overrides);
}

const EXPECTATION_SYNTAX =
  '`verdict <property> holds|violated`, `metric <name> <|<=|=|>=|> <number>` or `event <text in an event description>`';

/**
 * Parses one entry of a question's `shows:` list.
 *
 *     verdict leader-completeness holds    The property holds (or is `violated`).
 *     metric unavailable_ms <= 400         A metric, in the scenario's unit, meets a bound.
 *     event votes for n1                   Some event's description contains this text.
 */
export function parseRunExpectation(source: string): RunExpectation {
  const line = source.trim();
  const verdict = /^verdict\s+(.+?)\s+(holds|violated)$/.exec(line);
  if (verdict)
    return { kind: 'verdict', property: getElementOrThrow(verdict, 1), holds: verdict[2] === 'holds' };
  const metric = /^metric\s+(\S+)\s*(<=|>=|<|>|=)\s*(-?[\d.]+(?:e-?\d+)?)$/.exec(line);
  if (metric && Number.isFinite(Number(metric[3])))
    return {
      kind: 'metric',
      name: getElementOrThrow(metric, 1),
      op: metric[2] as ComparisonOperator,
      value: Number(metric[3]),
    };
  const event = /^event\s+(.+)$/.exec(line);
  if (event) return { kind: 'event', text: getElementOrThrow(event, 1) };
  throw new Error(`a claim about a run must be ${EXPECTATION_SYNTAX}; got \`${line.slice(0, 80)}\``);
}

/** What a prediction's run would show if one of its options were right. Every part must hold. */
export type RunOutcome = readonly { readonly expectation: RunExpectation; readonly isNegated: boolean }[];

/** Parses one entry of `outcomes:`, such as `metric lost_updates = 0 and not event refunds the card`. */
export const parseRunOutcome = (source: string): RunOutcome =>
  source.split(/ and (?=(?:not )?(?:verdict|metric|event) )/).map((part) => ({
    expectation: parseRunExpectation(part.replace(/^not /, '')),
    isNegated: part.startsWith('not '),
  }));

const COMPARATORS: Record<ComparisonOperator, (a: number, b: number) => boolean> = {
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '=': (a, b) => Math.abs(a - b) <= 1e-9 * Math.max(1, Math.abs(b)),
};

/** Returns a message for each expectation that the run does not meet. */
export function findUnmetExpectations(
  expectations: readonly RunExpectation[],
  run: RunWithMetrics,
): string[] {
  const failures: string[] = [];
  for (const expectation of expectations) {
    switch (expectation.kind) {
      case 'verdict': {
        const verdict = run.verdicts.find((v) => v.property === expectation.property);
        if (run.untestedChecks?.includes(expectation.property))
          failures.push(`${expectation.property} is not tested in this run`);
        else if (verdict === undefined)
          failures.push(
            `unknown check ${expectation.property}; available checks: ${run.verdicts.map((v) => v.property).join(', ')}`,
          );
        else if (verdict.holds !== expectation.holds)
          failures.push(
            `${expectation.property} ${verdict.holds ? 'holds' : 'is violated'}: ${verdict.detail}`,
          );
        break;
      }
      case 'metric': {
        const value = run.metrics[expectation.name];
        if (value === undefined)
          failures.push(
            `unknown metric ${expectation.name}; available metrics: ${Object.keys(run.metrics).join(', ') || 'none'}`,
          );
        else if (!COMPARATORS[expectation.op](value, expectation.value))
          failures.push(`${expectation.name} is ${value}, not ${expectation.op} ${expectation.value}`);
        break;
      }
      case 'event': {
        const needle = expectation.text.toLowerCase();
        const narrator = new TraceNarrator(run);
        if (!run.events.some((event) => narrator.describe(event).toLowerCase().includes(needle)))
          failures.push(`no event contains "${expectation.text}"`);
      }
    }
  }
  return failures;
}
