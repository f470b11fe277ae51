import type { GeneratedQuestion } from '@quorum/sim';
import { createRandomStream, shuffleList } from '@quorum/sim';
import {
  formatDesignDuration,
  formatRequestRate,
  formatRoundedCount,
  getElementOrThrow,
  requireDefined,
} from '@quorum/util';
import { type Design, getDesignComponent } from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import type { DesignComponentMetrics } from '../simulation/metrics.ts';
import { formatDesign } from '../text/format.ts';
import { withComponentSettings } from '../text/model-changes.ts';
import { findRootCauseBottleneck } from '../verdict/bottleneck.ts';
import { findSamplingDoubts } from '../verdict/sampling.ts';
import { summarizeDesignTrial } from '../verdict/summary.ts';
import { getTotalRequestRate, runMultiSeedDesignTrial, TRIAL_SEED_COUNT } from '../verdict/trial.ts';
import type { ReferenceDesignCaseStudy } from './library.ts';

/** The factors by which a generated question scales one setting of a reference design. */
const SCALE_FACTORS = [0.25, 0.5, 1, 2, 4] as const;
/** The maximum number of choices, including "nothing". */
const MAX_CHOICES = 5;

/** Above this many requests per second, a short run has enough requests to answer a question. */
const HEAVY_TRAFFIC_RATE = 1000;
const hasHeavyTraffic = (design: Design): boolean => getTotalRequestRate(design) > HEAVY_TRAFFIC_RATE;

const SOURCES = ['J. D. C. Little, "A proof for the queuing formula L = λW", Operations Research 9(3), 1961'];

/**
 * Generates a question from a reference design whose numbers are varied by the seed, and answers it by
 * simulation. If the design has a queue, every third seed asks for the number of consumers. Returns
 * `undefined` if the simulation cannot decide the answer.
 */
export function generateReferenceDesignQuestion(
  reference: ReferenceDesignCaseStudy | undefined,
  seed: number,
): GeneratedQuestion | undefined {
  if (reference === undefined) return undefined;
  const rng = createRandomStream(seed, `design question ${reference.generatorId}`);
  const question =
    (seed % 3 === 0 && generateConsumerCountQuestion(reference, seed, rng)) ||
    generateBottleneckQuestion(reference, seed, rng);
  return (
    question && {
      topic: 'design',
      level: reference.level as GeneratedQuestion['level'],
      sources: SOURCES,
      ...question,
      choices: shuffleList(question.choices, rng),
    }
  );
}

type QuestionContent = Pick<GeneratedQuestion, 'prompt' | 'choices' | 'explanation'>;

const formatAsList = (design: Design): string =>
  formatDesign({ ...design, targets: [] })
    .split('\n')
    .slice(1)
    .map((line) => `- \`${line}\``)
    .join('\n');

/** The possible service times of a consumer. */
const SERVICE_TIMES_MS = [40, 100, 200, 400] as const;

/**
 * Asks how many consumers keep the message age under a minute. Every choice is simulated, and the correct one
 * is checked under every seed.
 */
function generateConsumerCountQuestion(
  { title, working }: ReferenceDesignCaseStudy,
  seed: number,
  rng: () => number,
): QuestionContent | undefined {
  const getComponent = (name: string) => getDesignComponent(working.design, name);
  const consumerCalls = working.design.calls.filter(
    (c) => ['queue', 'topic'].includes(getComponent(c.from).kind) && getComponent(c.to).kind === 'service',
  );
  const call = consumerCalls[Math.floor(rng() * consumerCalls.length)];
  if (call === undefined) return undefined;
  const processingTime = componentKinds.service.settings.processingTime.param.parse(
    `exp:${SERVICE_TIMES_MS[Math.floor(rng() * SERVICE_TIMES_MS.length)]}`,
    'processingTime',
  );
  const withConsumers = (concurrency: number): Design => ({
    ...withComponentSettings(working.design, getComponent(call.to), {
      instances: 1,
      concurrency,
      processingTime,
    }),
    targets: [{ kind: 'message-age', ms: 60_000, scope: call.from }],
  });
  const seconds = hasHeavyTraffic(working.design) ? 10 : 20;
  const runWithConsumers = (n: number, seedCount = 1) =>
    runMultiSeedDesignTrial(withConsumers(n), { seed, seconds, seedCount });
  // With bursty traffic, a short run says nothing about the long run.
  if (/burst:|spike to/.test(working.text)) return undefined;
  const { requestCount, latency } = requireDefined(
    runWithConsumers(AMPLE_CONSUMERS).runs[0].components.find((c) => c.name === call.to),
    "the consumer's metrics",
  );
  const needed = (requestCount / seconds) * (latency.mean / 1000);
  // The choices stay well clear of the required number, because a short run cannot decide a borderline case.
  const correctIndex = Math.floor(rng() * 4);
  const consumerCounts = [0, 1, 2, 3].map((i) =>
    Number(Math.round(needed * 1.5 * 2.5 ** (i - correctIndex)).toPrecision(2)),
  );
  if (consumerCounts.some((n) => n < 1 || n > AMPLE_CONSUMERS)) return undefined;
  const results = consumerCounts.map((n, i) =>
    getElementOrThrow(runWithConsumers(n, i === correctIndex ? TRIAL_SEED_COUNT : 1).targetResults, 0),
  );
  if (results.some(({ verdict }, i) => verdict !== (i < correctIndex ? 'missed' : 'met'))) return undefined;
  return {
    prompt: `**${title}.** What is the lowest consumer concurrency that keeps the age of the oldest message in ${call.from} under one minute?\n\n${formatAsList(withConsumers(AMPLE_CONSUMERS)).replace(`1 instance, concurrency ${formatRoundedCount(AMPLE_CONSUMERS)}`, 'concurrency ?')}`,
    choices: consumerCounts.map((n, i) => ({
      text: `${formatRoundedCount(n)} concurrent ${n === 1 ? 'worker' : 'workers'}`,
      isCorrect: i === correctIndex,
      explanation: `${i < correctIndex ? 'This is too low' : i > correctIndex ? 'This is more than you need' : 'This is enough'}. In a ${seconds}-second run, ${getElementOrThrow(results, i).observed}.`,
    })),
    explanation: `Messages arrive at ${formatRequestRate(requestCount / seconds)}, and each takes ${formatDesignDuration(latency.mean)} to process, including downstream calls. By Little’s law, the average concurrency is the product of the two, or about ${formatRoundedCount(needed)}. With less than that, the backlog grows without bound.`,
  };
}

/** With this many consumers, no message has to wait. */
const AMPLE_CONSUMERS = 10_000;

function generateBottleneckQuestion(
  reference: ReferenceDesignCaseStudy,
  seed: number,
  rng: () => number,
): QuestionContent | undefined {
  const design = varyCapacity(rng() < 0.5 ? reference.first.design : reference.working.design, rng);
  const components = design.components.filter((c) => c.kind !== 'client');
  const trial = runMultiSeedDesignTrial(design, {
    seed,
    seconds: hasHeavyTraffic(design) ? 5 : 20,
    seedCount: 1,
  });
  if (findSamplingDoubts(design, trial.runs).length > 0) return undefined;
  const analysis = findRootCauseBottleneck(design, trial.runs[0]);
  const bottleneck = analysis?.bottleneck.name;
  // If the wrong choices were the first components, a later one among the choices would be the answer.
  const others = shuffleList(components, rng)
    .filter((c) => c.name !== bottleneck)
    .slice(0, MAX_CHOICES - (bottleneck === undefined ? 1 : 2));
  // The question shows no targets, so its answer must not depend on whether they were met.
  const { headline } = summarizeDesignTrial({ ...trial, targetResults: [] });
  const names = components
    .map((c) => c.name)
    .filter((name) => name === bottleneck || others.some((o) => o.name === name));
  return {
    prompt: `**${reference.title}.** Which component is the bottleneck?\n\n${formatAsList(design)}`,
    choices: [
      ...names.map((name) => ({
        text: name,
        isCorrect: name === bottleneck,
        explanation:
          name === bottleneck
            ? `${headline}.`
            : explainWrongChoice(name, bottleneck, trial.runs[0].components),
      })),
      {
        text: 'None (the design handles this load)',
        isCorrect: bottleneck === undefined,
        explanation: `${headline}.`,
      },
    ],
    explanation:
      'A component’s maximum throughput is its total concurrency × 1,000 ÷ its processing time in ms, unless its CPUs, a hot row or a rate limit set a lower one. The bottleneck is the component whose maximum throughput is below its arrival rate. Its callers saturate next, because their workers are blocked waiting for it.',
  };
}

function explainWrongChoice(
  name: string,
  bottleneck: string | undefined,
  components: readonly DesignComponentMetrics[],
): string {
  const busy = components.find((one) => one.name === name)?.utilization ?? 0;
  return busy > 0.95 && bottleneck !== undefined
    ? `It was also saturated, but only because it was waiting for ${bottleneck}.`
    : `Its utilization was ${Math.round(busy * 100)}%, so it had spare capacity.`;
}

/** Scales one capacity setting of one component. */
function varyCapacity(design: Design, rng: () => number): Design {
  const candidates = design.components.flatMap((component) => {
    const { capacitySettings } = componentKinds[component.kind] as { capacitySettings?: readonly string[] };
    const name = capacitySettings?.[0];
    return name !== undefined && typeof component.settings[name] === 'number' ? [{ component, name }] : [];
  });
  const picked = candidates[Math.floor(rng() * candidates.length)];
  const factor = getElementOrThrow(SCALE_FACTORS, Math.floor(rng() * SCALE_FACTORS.length));
  if (picked === undefined) return design;
  const { component, name } = picked;
  const value = Math.max(1, Math.round((component.settings[name] as number) * factor));
  return withComponentSettings(design, component, { [name]: value });
}
