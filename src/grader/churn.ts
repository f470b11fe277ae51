/**
 * Random fault schedules. A handwritten schedule finds the bug that it was written for, and churn finds the
 * others, as in the MIT 6.5840 tests. Every fault ends by `untilMs`, so liveness can be checked after that.
 */
import { requireDefined } from '../lib/invariants.ts';
import { createRandomStream, pickRandom } from '../sim/random.ts';
import type { PlannedFault } from '../sim/scenario.ts';
import { planCrashAndRestart } from './scenario-helpers.ts';

/** An inclusive range of milliseconds. */
type RangeMs = readonly [min: number, max: number];

/** The random faults and settings that each run of a preset gets on top of the preset's own. */
export interface ChurnModel {
  /** Alternative values for the scenario's parameters, such as `latency` or `fsync`. Each run picks one of each. */
  readonly params?: Readonly<Record<string, readonly (string | number)[]>>;
  /** When the first fault may start, and when the last one must have ended. */
  readonly windowMs: RangeMs;
  /** The time from the start of one fault to the start of the next. Faults may overlap. */
  readonly intervalMs: RangeMs;
  readonly faults: readonly ChurnFault[];
}

/** One kind of fault. `plan` returns its start and its end. */
export interface ChurnFault {
  readonly durationMs: RangeMs;
  plan(atMs: number, durationMs: number, random: () => number): PlannedFault[];
}

/** A group of nodes, or a list of candidates from which each fault takes between one and `atMost` at random. */
type NodeChoice = readonly string[] | { readonly from: readonly string[]; readonly atMost: number };

const pickInteger = ([min, max]: RangeMs, random: () => number): number =>
  min + Math.floor(random() * (max - min + 1));

function pickNodes(choice: NodeChoice, random: () => number): readonly string[] {
  if (!('from' in choice)) return choice;
  const remaining = [...choice.from];
  const count = pickInteger([1, choice.atMost], random);
  return Array.from({ length: count }, () => remaining.splice(Math.floor(random() * remaining.length), 1))
    .flat()
    .sort();
}

/** Crashes nodes and restarts them. A target such as `@leader` is restarted along with every other crashed node. */
export const createCrashChurn = (choice: NodeChoice, durationMs: RangeMs): ChurnFault => ({
  durationMs,
  plan(at, duration, random) {
    const nodes = pickNodes(choice, random);
    if (!nodes.some((node) => node.startsWith('@'))) return planCrashAndRestart(at, duration, nodes);
    return [
      { at, fault: 'crash', nodes },
      { at: at + duration, fault: 'restart', nodes: ['@crashed'] },
    ];
  },
});

/** Pauses nodes, as a long garbage collection does. */
export const createPauseChurn = (choice: NodeChoice, durationMs: RangeMs): ChurnFault => ({
  durationMs,
  plan(at, duration, random) {
    const nodes = pickNodes(choice, random);
    return [
      { at, fault: 'pause', nodes },
      { at: at + duration, fault: 'resume', nodes },
    ];
  },
});

/** Partitions nodes from the other nodes in the diagram. */
export const createPartitionChurn = (choice: NodeChoice, durationMs: RangeMs): ChurnFault => ({
  durationMs,
  plan: (at, duration, random) => [
    { at, fault: 'partition', groups: [pickNodes(choice, random), ['@rest']] },
    { at: at + duration, fault: 'heal' },
  ],
});

/** Drops the messages in one direction only, from some nodes to the other nodes in the diagram. */
export const createOneWayCutChurn = (choice: NodeChoice, durationMs: RangeMs): ChurnFault => ({
  durationMs,
  plan(at, duration, random) {
    const nodes = pickNodes(choice, random);
    const [from, to] = random() < 0.5 ? [nodes, ['@rest']] : [['@rest'], nodes];
    return [
      { at, fault: 'cut', from, to },
      { at: at + duration, fault: 'heal' },
    ];
  },
});

/**
 * Loses or duplicates up to `maxRate` of all messages, or delays that share by up to `byMs`, which reorders them.
 * When it ends, the rate is zero even if the scenario's parameters set another.
 */
export const createMessageChurn = (
  {
    maxRate,
    ...fault
  }: { readonly maxRate: number } & (
    | { readonly fault: 'loss' | 'duplicate' }
    | { readonly fault: 'reorder'; readonly byMs: number }
  ),
  durationMs: RangeMs,
): ChurnFault => ({
  durationMs,
  plan: (at, duration, random) => [
    { ...fault, at, rate: Math.ceil(random() * maxRate * 100) / 100 },
    { ...fault, at: at + duration, rate: 0 },
  ],
});

/** Lists partitions, one-way cuts, loss and duplication, plus long delays if `maxDelayMs` is given. */
export const listNetworkChurn = (
  choice: NodeChoice,
  durationMs: RangeMs,
  maxDelayMs?: number,
): ChurnFault[] => [
  createPartitionChurn(choice, durationMs),
  createOneWayCutChurn(choice, durationMs),
  createMessageChurn({ fault: 'loss', maxRate: 0.3 }, durationMs),
  createMessageChurn({ fault: 'duplicate', maxRate: 0.6 }, durationMs),
  ...(maxDelayMs === undefined
    ? []
    : [createMessageChurn({ fault: 'reorder', maxRate: 0.5, byMs: maxDelayMs }, durationMs)]),
];

/** The share of a model's fault kinds that a run uses. */
const ENABLED_KIND_SHARE = 0.7;

/**
 * Generates the settings and the faults for one seed. Each run uses only some of the kinds of fault, because one
 * kind can hide a bug that another would expose (Groce et al., Swarm Testing, ISSTA 2012).
 */
export function generateChurn(
  { params = {}, windowMs: [fromMs, untilMs], intervalMs, faults: allKinds }: ChurnModel,
  seed: number,
): { readonly settings: Record<string, string>; readonly faults: PlannedFault[] } {
  const random = createRandomStream(seed, 'churn');
  const settings = Object.fromEntries(
    Object.entries(params).map(([name, values]) => [
      name,
      String(requireDefined(pickRandom(values, random), 'a parameter value')),
    ]),
  );
  const enabledKinds = allKinds.filter(() => random() < ENABLED_KIND_SHARE);
  const kinds = enabledKinds.length > 0 ? enabledKinds : allKinds;
  const faults: PlannedFault[] = [];
  for (
    let atMs = fromMs + pickInteger([0, intervalMs[1]], random);
    atMs < untilMs && kinds.length > 0;
    atMs += pickInteger(intervalMs, random)
  ) {
    const { durationMs, plan } = requireDefined(pickRandom(kinds, random), 'a kind of fault');
    faults.push(...plan(atMs, Math.min(pickInteger(durationMs, random), untilMs - atMs), random));
  }
  return { settings, faults: faults.sort((a, b) => a.at - b.at) };
}
