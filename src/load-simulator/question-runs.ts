/** Runs a design to prove the answer to a question. */

import { InvalidInputError } from '@quorum/util';
import type { QuestionDesignSpec, RunObservations } from '../content/questions/index.ts';
import { parseAndCheckDesign } from './analysis/evaluate.ts';
import { parseDesignFault } from './analysis/fault-input.ts';
import { findWrittenIneffectiveSettings } from './analysis/ineffective-settings.ts';
import { summarizeDesignTrial } from './analysis/summary.ts';
import { runMultiSeedDesignTrial } from './analysis/trial.ts';
import type { DesignRunConfig } from './model/run-config.ts';
import type { DesignRunMetrics } from './simulation/metrics.ts';

/**
 * Builds the run config for a question's design.
 *
 * @throws InvalidInputError if any line is not understood or has no effect, because a proof must not silently fall back to defaults.
 */
export function buildQuestionDesignRunConfig({
  text,
  fault: faultSpec,
}: QuestionDesignSpec): DesignRunConfig {
  const { design, diagnostics, problems } = parseAndCheckDesign(text);
  const issue =
    diagnostics.find(({ kind }) => kind === 'unrecognized') ?? problems.find(({ isBlocking }) => isBlocking);
  if (issue) throw new InvalidInputError(issue.message);
  const [ineffective] = findWrittenIneffectiveSettings(design);
  if (ineffective) throw new InvalidInputError(`${ineffective.finding} because ${ineffective.cause}.`);
  return {
    text,
    seed: 1,
    faults: faultSpec === undefined ? [] : [parseDesignFault(design, faultSpec)],
  };
}

/**
 * Returns the metrics and the headline of the run that the learner is shown.
 *
 * @throws InvalidInputError if the design is invalid.
 */
export function simulateQuestionDesign(lines: QuestionDesignSpec): RunObservations {
  const { text, seed, faults } = buildQuestionDesignRunConfig(lines);
  const trial = runMultiSeedDesignTrial(parseAndCheckDesign(text).design, { seed, faults, seedCount: 1 });
  return {
    verdicts: [],
    metrics: { ...flattenMetrics(trial.runs[0]), dollars: trial.cost.dollars },
    describeEvents: () => [summarizeDesignTrial(trial).headline],
  };
}

/**
 * Names each metric `component.metric`. Shares range from 0 to 1, times are in milliseconds, `arrivalRate` and
 * `throughput` are per second and the rest are counts.
 */
function flattenMetrics({ clients, components, seconds }: DesignRunMetrics): Record<string, number> {
  const prefixMetrics = (name: string, values: Record<string, number | undefined>) =>
    Object.entries(values).flatMap(([metric, value]) =>
      value === undefined ? [] : [[`${name}.${metric}`, value]],
    );
  return Object.fromEntries([
    ...clients.flatMap(({ name, sent, succeeded, latency: { mean, p50, p99 } }) =>
      prefixMetrics(name, { successRate: succeeded / sent, mean, p50, p99 }),
    ),
    ...components.flatMap(
      ({
        name,
        requestCount,
        completed,
        utilization,
        refused,
        throttled,
        completedAfterTimeout,
        hitRate,
        messages,
      }) =>
        prefixMetrics(name, {
          arrivalRate: requestCount / seconds,
          throughput: completed / seconds,
          utilization,
          rejected: refused + throttled,
          completedAfterTimeout,
          hitRate,
          maxMessageAge: messages?.maxAgeMs,
        }),
    ),
  ]);
}
