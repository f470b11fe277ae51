/**
 * The exam's design task: a checkout system whose numbers differ for each candidate. The design lab lets
 * anyone declare that a query takes no time. Here the load, service times and targets are fixed, and only
 * real engineering decisions are open.
 */

import { createRandomStream } from '@quorum/sim';
import { getElementOrThrow, InvalidInputError, requireDefined } from '@quorum/util';
import type { Design, DesignCall, DesignComponent, DesignFault } from '../../design/model/design.ts';
import type { DesignRunConfig } from '../../design/model/run-config.ts';
import { formatDesign } from '../../design/text/format.ts';
import {
  formatDesignIssue,
  parseAndCheckDesign,
  parseRunnableDesign,
} from '../../design/verdict/evaluate.ts';
import { findWrittenIneffectiveSettings } from '../../design/verdict/ineffective-settings.ts';
import { createStarterDesign, MAX_CACHE_HIT_RATE, SLOWDOWN_FACTOR, SURGE_FACTOR } from './design-variants.ts';

/** The minimum time between two graded submissions. */
export const DESIGN_SUBMISSION_COOLDOWN_MS = 86_400_000;
const RUN_SECONDS = 60;

export const DESIGN_TASK_RULES_TEXT = [
  '- **You can’t change** the load, the SLOs, the existing components or the capacity of each instance. Every order needs a catalog lookup, a payment and a receipt.',
  '- **You can change** instance counts, replicas and queue sizes (`queue of 50`). You can also add timeouts, retries, circuit breakers, bulkheads and hedging to any call.',
  `- **You can add** a load balancer in front of \`shop\`, a cache that \`shop\` checks before \`catalogue\` (hit ratio up to ${100 * MAX_CACHE_HIT_RATE}%), and a queue in front of \`receipts\`.`,
].join('\n');

/** The settings that the candidate may change, by component type. */
const EDITABLE_SETTINGS: Readonly<Record<string, readonly string[]>> = {
  service: ['instances', 'queue', 'maxInstances'],
  database: ['replicas', 'queue', 'standby'],
  cache: ['instances', 'hitRate'],
};
const ADDABLE_COMPONENTS = ['balancer', 'cache', 'queue'];

const FAULTS: readonly DesignFault['effect'][] = [
  { kind: 'kill', component: 'shop', instances: 1 },
  { kind: 'kill', component: 'receipts' },
  { kind: 'errors', component: 'payments', share: 0.15 },
  { kind: 'slow', component: 'catalogue', factor: SLOWDOWN_FACTOR },
  { kind: 'traffic', factor: SURGE_FACTOR },
];

export const createFaultFreeRunConfig = (text: string): DesignRunConfig => ({
  text,
  seed: 1,
  seconds: RUN_SECONDS,
  faults: [],
});

/** Injects three different faults in sequence, because a design could survive a single fault by luck. */
export function createDesignTaskFaultRunConfig(text: string, seed: number): DesignRunConfig {
  const random = createRandomStream(seed, 'unannounced');
  const remaining = [...FAULTS];
  const faults = [12_000, 28_000, 44_000].map((atMs) => ({
    atMs,
    durationMs: 10_000,
    effect: getElementOrThrow(remaining.splice(Math.floor(random() * remaining.length), 1), 0),
  }));
  return { ...createFaultFreeRunConfig(text), seed, faults };
}

/**
 * Validates a submitted design and returns its text with the task's own targets.
 * @throws InvalidInputError that explains how the design breaks the task's rules.
 */
export function validateAndApplyTaskTargets(submittedText: string, learnerId: number): string {
  const starterDesign = parseAndCheckDesign(createStarterDesign(learnerId)).design;
  const { design, diagnostics } = parseRunnableDesign(submittedText);
  // These would make the SLOs undetermined, which must not cost the candidate a graded submission.
  const parseErrors = [
    ...diagnostics.filter(({ kind }) => kind === 'unrecognized').map(formatDesignIssue),
    ...findWrittenIneffectiveSettings(design).map(
      ({ finding, cause, correctedLine }) => `${finding} because ${cause}. Try \`${correctedLine}\`.`,
    ),
  ];
  const componentErrors = [...parseErrors, ...findComponentErrors(design, starterDesign)];
  const errors = componentErrors.length > 0 ? componentErrors : findConnectionErrors(design);
  if (errors.length > 0) throw new InvalidInputError(errors.slice(0, 6).join('\n'));
  // Without a queue, an order is confirmed only after all of its work is done, so no message can be late or lost.
  const hasQueue = design.components.some(({ kind }) => kind === 'queue');
  return formatDesign({
    ...design,
    preservedLines: [],
    targets: starterDesign.targets
      .filter(({ kind }) => hasQueue || (kind !== 'message-age' && kind !== 'no-data-loss'))
      .map(({ line: _, ...target }) => target),
  });
}

/**
 * Returns the design to continue from. An earlier submission may belong to another variant of the task, for
 * example after two accounts were linked.
 */
export function chooseInitialDesign(previousText: string | undefined, learnerId: number): string {
  const starterText = createStarterDesign(learnerId);
  if (previousText === undefined) return starterText;
  const errors = findComponentErrors(
    parseAndCheckDesign(previousText).design,
    parseAndCheckDesign(starterText).design,
  );
  return errors.next().done ? previousText : starterText;
}

/** A distribution is a function with a `text` property, so it is compared by that text. */
const stringifySetting = (value: unknown): string =>
  String((value as { text?: string }).text ?? JSON.stringify(value));

const hasSameFixedSettings = (component: DesignComponent, expected: DesignComponent): boolean =>
  component.kind === expected.kind &&
  Object.entries(expected.settings).every(
    ([name, value]) =>
      EDITABLE_SETTINGS[expected.kind]?.includes(name) ||
      stringifySetting(component.settings[name]) === stringifySetting(value),
  );

function* findComponentErrors({ components }: Design, starterDesign: Design): Generator<string> {
  const lines = formatDesign(starterDesign).split('\n');
  for (const expected of starterDesign.components)
    if (!components.some((one) => one.name === expected.name && hasSameFixedSettings(one, expected)))
      yield `Keep \`${lines.find((line) => line.startsWith(`${expected.name}:`))}\` in the design. You can change only its instances, replicas and queue size.`;
  const added = components.filter(({ name }) => !starterDesign.components.some((one) => one.name === name));
  if (
    added.some(
      ({ kind }, i) => !ADDABLE_COMPONENTS.includes(kind) || added.findIndex((one) => one.kind === kind) < i,
    )
  )
    yield 'You can add only one load balancer, one cache and one queue.';
  const cache = added.find(({ kind }) => kind === 'cache');
  const { components: defaults } = parseAndCheckDesign('c: cache').design;
  const defaultCache = requireDefined(
    defaults.find(({ kind }) => kind === 'cache'),
    'the default cache',
  );
  if (
    cache &&
    (!hasSameFixedSettings(cache, defaultCache) || Number(cache.settings.hitRate) > MAX_CACHE_HIT_RATE)
  )
    yield `For the cache, you can set only the number of instances and a hit ratio of up to \`${100 * MAX_CACHE_HIT_RATE}% hit rate\`.`;
}

function findConnectionErrors({ components, calls }: Design): string[] {
  const [balancer, cache, queue] = ADDABLE_COMPONENTS.map(
    (kind) => components.find((one) => one.kind === kind)?.name,
  );
  const getRoute = (from: string, between: string | undefined, to: string) =>
    between ? [`${from} -> ${between}`, `${between} -> ${to}`] : [`${from} -> ${to}`];
  const requiredCalls = [
    ...getRoute('buyers', balancer, 'shop'),
    ...(cache ? [`shop -> ${cache}`] : []),
    'shop -> catalogue',
    'shop -> payments',
    ...getRoute('shop', queue, 'receipts'),
  ];
  const formatCall = ({ from, to }: DesignCall) => `${from} -> ${to}`;
  if (calls.map(formatCall).sort().join() !== [...requiredCalls].sort().join())
    return [
      `With these components, the design needs exactly these arrows: ${requiredCalls.map((one) => `\`${one}\``).join(', ')}.`,
    ];
  return calls.flatMap((call) => {
    const isQueued = call.from === queue || call.to === queue;
    if (
      call.share < 1 ||
      call.times < 1 ||
      (call.onMiss && !(cache && call.to === 'catalogue')) ||
      (call.async && !isQueued)
    )
      return [`\`${formatCall(call)}\` must be called synchronously for every order.`];
    const canRepeat = call.retries.maxRetries > 0 || call.hedgeDelayMs !== undefined;
    return canRepeat && !call.idempotent && ['payments', 'shop', balancer].includes(call.to)
      ? [`Retrying or hedging \`${formatCall(call)}\` could charge a customer twice. Mark it \`idempotent\`.`]
      : [];
  });
}
