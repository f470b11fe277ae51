/**
 * Random fault schedules. A handwritten schedule finds the bug that it was written for, and churn finds the
 * others, as in the MIT 6.5840 tests. Every fault ends by `untilMs`, so liveness can be checked after that.
 */

import type { MessageEffect, PlannedFault } from '@quorum/sim';
import { createRandomStream, pickRandom } from '@quorum/sim';
import { getOrThrow, requireDefined } from '@quorum/util';
import type { FaultModel } from './fault-model.ts';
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

/** One kind of fault. */
export interface ChurnFault {
  readonly durationMs: RangeMs;
  /** Returns the fault's start and its end. A fault that concerns one type of message should use `messageType`. */
  plan(atMs: number, durationMs: number, random: () => number, messageType: number): PlannedFault[];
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

/** The most that an exercise's brief lets the network do to a message. */
type NetworkLimits = Required<Pick<FaultModel, 'delay' | 'loss' | 'duplicate'>>;

/** Lists partitions, one-way cuts, loss and duplication, plus long delays if `maxDelayMs` is given. */
export const listNetworkChurn = (
  choice: NodeChoice,
  limits: NetworkLimits,
  durationMs: RangeMs,
  maxDelayMs?: number,
): ChurnFault[] => [
  createPartitionChurn(choice, durationMs),
  createOneWayCutChurn(choice, durationMs),
  createMessageChurn({ fault: 'loss', maxRate: limits.loss.rate }, durationMs),
  createMessageChurn({ fault: 'duplicate', maxRate: limits.duplicate.rate }, durationMs),
  ...(maxDelayMs === undefined
    ? []
    : [createMessageChurn({ fault: 'reorder', maxRate: 0.5, byMs: maxDelayMs }, durationMs)]),
];

/**
 * Loses, duplicates or delays the messages of one type, on the links from one node, to one node or among all of
 * them. Bugs in one step of a protocol often show only if that step misbehaves while the others work.
 */
export const createMessageTypeChurn = (
  nodes: readonly string[],
  limits: NetworkLimits,
  durationMs: RangeMs,
): ChurnFault => ({
  durationMs,
  plan(at, duration, random, messageType) {
    const pick = <T>(choices: readonly T[]) => requireDefined(pickRandom(choices, random), 'a choice');
    const effect = pick<MessageEffect>(['loss', 'duplicate', 'duplicate', 'delay', 'delay', 'delay']);
    const one = [pick(nodes)];
    return [
      {
        at,
        fault: 'message-policy',
        messageType: random() < 0.5 ? messageType : random(),
        ...pick([
          { from: one, to: nodes },
          { from: nodes, to: one },
          { from: nodes, to: nodes },
        ]),
        effect,
        rate: effect === 'delay' ? pick([0.5, 1]) : limits[effect].rate,
        byMs: Math.round(limits.delay.maxMs * pick([0.1, 0.3, 0.6, 1])),
        durationMs: duration,
      },
    ];
  },
});

/** How long a fault waits for the message that triggers it. */
const TRIGGER_WINDOW_MS: RangeMs = [300, 300];

/** The share of the runs in which a kind of fault is triggered by replies to clients. */
const REPLY_TRIGGER_SHARE = 0.25;

const pickTrigger = (withinMs: number, choice: number): PlannedFault['after'] => ({
  messageType:
    choice < REPLY_TRIGGER_SHARE ? 'Answer' : (choice - REPLY_TRIGGER_SHARE) / (1 - REPLY_TRIGGER_SHARE),
  withinMs,
});

/**
 * Crashes nodes right after a message of some type is sent, when its sender has promised something that may not be
 * on its disk yet. `nodes` can include `@sender`. Unless `messageType` is given, each run chooses one.
 */
export const createTriggeredCrashChurn = (
  nodes: readonly string[],
  downMs: RangeMs,
  messageType?: string,
): ChurnFault => ({
  durationMs: TRIGGER_WINDOW_MS,
  plan: (at, windowMs, random, typeChoice) => [
    {
      at,
      fault: 'crash',
      nodes,
      after: messageType ? { messageType, withinMs: windowMs } : pickTrigger(windowMs, typeChoice),
      durationMs: pickInteger(downMs, random),
    },
  ],
});

/** Delays a broadcast and restarts its sender, which has forgotten the messages by the time that they arrive. */
export const createOrphanedMessageChurn = (latencyMs: number): ChurnFault => ({
  durationMs: TRIGGER_WINDOW_MS,
  plan: (at, withinMs, random, messageType) => [
    {
      at,
      fault: 'crash',
      nodes: ['@sender'],
      after: { messageType, withinMs, delayMs: pickInteger([latencyMs / 2, latencyMs], random) },
      durationMs: 1,
    },
  ],
});

/**
 * Partitions a node, with or without one other, right after it sends a message of some type, so that only part of
 * a broadcast arrives. The partition lasts until the next one replaces it.
 */
export const createTriggeredPartitionChurn = (nodes: readonly string[]): ChurnFault => ({
  durationMs: TRIGGER_WINDOW_MS,
  plan(at, windowMs, random, messageType) {
    const others = random() < 0.5 ? pickNodes({ from: nodes, atMost: 1 }, random) : [];
    const groups = [['@sender', ...others], ['@rest']];
    return [{ at, fault: 'partition', groups, after: pickTrigger(windowMs, messageType) }];
  },
});

/**
 * Ends a run with a power failure, after which only a random majority restarts at first. Clients then read back
 * what was acknowledged, which must be on one of those disks.
 */
export function planAudit(
  atMs: number,
  auditMs: number,
  nodes: readonly string[],
  seed: number,
): PlannedFault[] {
  const random = createRandomStream(seed, 'audit');
  const majority = [...nodes];
  while (majority.length > (nodes.length + 1) / 2) majority.splice(Math.floor(random() * majority.length), 1);
  return [
    { at: atMs, fault: 'crash', nodes },
    { at: atMs, fault: 'heal' },
    { at: atMs + 1, fault: 'restart', nodes: majority },
    { at: atMs + 0.75 * auditMs, fault: 'restart', nodes: nodes.filter((node) => !majority.includes(node)) },
  ];
}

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
  // Each kind keeps to one message type for the whole run, because a rare bug needs the same step to fail repeatedly.
  const randomType = createRandomStream(seed, 'message types');
  const messageTypes = new Map(kinds.map((kind) => [kind, randomType()]));
  const faults: PlannedFault[] = [];
  for (
    let atMs = fromMs + pickInteger([0, intervalMs[1]], random);
    atMs < untilMs && kinds.length > 0;
    atMs += pickInteger(intervalMs, random)
  ) {
    const kind = requireDefined(pickRandom(kinds, random), 'a kind of fault');
    const durationMs = Math.min(pickInteger(kind.durationMs, random), untilMs - atMs);
    faults.push(...kind.plan(atMs, durationMs, random, getOrThrow(messageTypes, kind)));
  }
  return { settings, faults: faults.sort((a, b) => a.at - b.at) };
}
