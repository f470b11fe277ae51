/** What a stress test is asked and what it answers, as data and in words. The field names appear in the JSON output. */
import {
  capitalize,
  formatDuration,
  formatRequestRate,
  InvalidInputError,
  joinWithAnd,
  readSetting,
} from '@quorum/util';
import { describeUtilization } from '../explain/report.ts';
import { formatBill, formatUtilization } from '../units/rounding.ts';
import { type ComponentUsage, MAX_TRAFFIC, type TestName } from '../verdict/index.ts';

/** The multiples of the peak that a slider or a menu offers. */
export const TRAFFIC_STOPS = [1, 1.2, 1.5, 2, 3, 5, 7, 10, 15, 20, 30, 50, 70, MAX_TRAFFIC] as const;

export interface StressSettings {
  /** The multiple of the problem's peak, from 1 to `MAX_TRAFFIC`. It applies to every kind of traffic. */
  readonly traffic: number;
  /** The components that lose one server, and the third parties that are down. */
  readonly killed: readonly string[];
}

export interface StressResult extends StressSettings {
  /** One or two sentences that say what happens. Inline code is in backticks, here and in all other sentences. */
  readonly headline: string;
  /** The design's components with the sizes that they have at the peak, and then the third parties that it calls. */
  readonly components: readonly ComponentStress[];
  /**
   * The name of the component that is closest to its limit, or furthest beyond it. A limit that belongs to no component,
   * such as a lease, is given by its description. It is null if nothing has a limit that the traffic approaches.
   */
  readonly bottleneck: string | null;
  /** Everything that has more work or data than it can take, the worst first. */
  readonly overloads: readonly Overload[];
  /** The operations and the background work, in the design's order. */
  readonly flows: readonly FlowStress[];
  /** US dollars per month if the traffic stayed like this, without traffic to users. */
  readonly monthlyCost: number;
  /** At the problem's own peak with nothing killed: the first of Capacity, Load and Faults that the design doesn't pass. */
  readonly failedTest: { readonly test: TestName; readonly headline: string } | null;
  /** Sentences about what the result assumes or leaves out. */
  readonly notes: readonly string[];
}

/** `utilization` is the work that arrives divided by the capacity, so it exceeds 1 in an overload. */
export interface ComponentStress extends ComponentUsage {
  /** If `utilization` is that of its storage, which traffic doesn't fill, this is the lower one that traffic causes. */
  readonly trafficUtilization?: number;
  /** It was killed, and nothing took its place. */
  readonly isDown: boolean;
  /** If it was killed, sentences that say what happened and why. */
  readonly killOutcome: string | null;
}

export interface Overload {
  /** It is null for a limit that belongs to no component. */
  readonly component: string | null;
  /** A noun phrase, such as "the hottest row of `stock`". */
  readonly resource: string;
  readonly utilization: number;
  /** How many more requests arrive each second than are served. It is null if storage is what ran out. */
  readonly backlogPerSecond: number | null;
}

/** From the best to the worst. A flow is `slow` if it misses its target, and `behind` if its work piles up without end. */
export const FLOW_STATUSES = ['ok', 'slow', 'behind', 'failing'] as const;
export type FlowStatus = (typeof FLOW_STATUSES)[number];

/** A flow that serves several kinds of traffic is shown for the one that fares worst. */
export interface FlowStress {
  /** The trigger as written, such as `on buy`. */
  readonly trigger: string;
  readonly line: number;
  /** The operation that it answers. It is null for background work. */
  readonly operation: string | null;
  readonly status: FlowStatus;
  /** The time to the reply, or to the end of background work. It is absent without a target, and in an overload. */
  readonly latency?: { readonly p99Ms: number; readonly targetMs: number };
  /** Why the status isn't `ok`, as a sentence. */
  readonly cause?: string;
}

export const FLOW_STATUS_LABELS: Readonly<Record<FlowStatus, string>> = {
  ok: 'OK',
  slow: 'Too slow',
  behind: 'Falls behind',
  failing: 'Fails',
};

/**
 * Reads a multiple of the peak, such as `10x` or `2.5`.
 *
 * @throws InvalidInputError if it isn't a number from 1 to `MAX_TRAFFIC`.
 */
export function parseTraffic(text: string): number {
  const { value: traffic = Number.NaN, problem } = readSetting(text, { unit: 'x', min: 1, max: MAX_TRAFFIC });
  assertTrafficInRange(traffic, problem);
  return traffic;
}

/** @throws InvalidInputError unless the traffic is from 1 to `MAX_TRAFFIC`. */
export function assertTrafficInRange(traffic: number, problem = ''): void {
  if (!(traffic >= 1 && traffic <= MAX_TRAFFIC))
    throw new InvalidInputError(
      `${problem}The traffic must be a multiple of the problem’s peak from 1x to ${MAX_TRAFFIC}x, such as 10x.`,
    );
}

/** Returns a phrase such as "at 10x the peak with `db` killed". */
export const describeSettings = ({ traffic, killed }: StressSettings): string =>
  `at ${traffic === 1 ? '' : `${traffic}x `}the peak${killed.length > 0 ? ` with ${joinWithAnd(killed.map((name) => `\`${name}\``))} killed` : ''}`;

export const describeOverloadedResource = ({ resource, utilization, backlogPerSecond }: Overload): string =>
  backlogPerSecond === null
    ? `${capitalize(resource)} is full: it needs ${formatUtilization(utilization)} of its size.`
    : `${capitalize(resource)} is at ${formatUtilization(utilization)}, so its backlog grows by ${formatRequestRate(backlogPerSecond)}.`;

export const describeFlowStress = ({ latency, cause }: FlowStress): string =>
  [latency && `p99 ${formatDuration(latency.p99Ms)}, target ${formatDuration(latency.targetMs)}.`, cause]
    .filter(Boolean)
    .join(' ');

export function describeComponentLoad(component: ComponentStress): string {
  const { isDown, utilization, trafficUtilization } = component;
  if (isDown) return 'down';
  return trafficUtilization === undefined || utilization === null
    ? describeUtilization(component)
    : `${formatUtilization(trafficUtilization)} busy, ${formatUtilization(utilization)} full`;
}

/** A box has room for only a few words. */
function summarizeComponentLoad(component: ComponentStress): string {
  const { billedUse, utilization } = component;
  if (!billedUse) return describeComponentLoad(component);
  return utilization === null ? 'billed by use' : `hottest key at ${formatUtilization(utilization)}`;
}

/** What a component's box in a diagram shows. */
export interface BoxStress extends Pick<ComponentStress, 'utilization' | 'isDown'> {
  /** The utilization in words. */
  readonly load: string;
  /** How fast its backlog grows, such as `backlog +1,200/s`. */
  readonly backlog?: string;
  /** What its kill switch did, in a few words. */
  readonly loss?: string;
  readonly isBottleneck: boolean;
  readonly isOverloaded: boolean;
}

export function describeBox({ overloads, bottleneck }: StressResult, component: ComponentStress): BoxStress {
  const own = overloads.filter((overload) => overload.component === component.name);
  const perSecond = own.find(({ backlogPerSecond }) => backlogPerSecond !== null)?.backlogPerSecond;
  return {
    utilization: component.utilization,
    isDown: component.isDown,
    load: summarizeComponentLoad(component),
    backlog: perSecond ? `backlog +${formatRequestRate(perSecond)}` : undefined,
    loss: component.killOutcome === null || component.isDown ? undefined : 'lost a server',
    isBottleneck: bottleneck === component.name,
    isOverloaded: own.length > 0,
  };
}

export const describeFailedTest = ({ test, headline }: NonNullable<StressResult['failedTest']>): string =>
  `This design doesn’t pass the ${test} test. ${headline}`;

export const describeStressBill = ({ monthlyCost }: StressResult): string =>
  `${formatBill(monthlyCost)} per month at this traffic, without traffic to users.`;

/** Returns everything but the headline and the notes, as paragraphs of Markdown with bold text, inline code and lists. */
export function listStressParagraphs(result: StressResult): string[] {
  const { components, overloads, flows, failedTest } = result;
  const toList = (title: string, items: readonly string[]) =>
    items.length > 0 ? [[`**${title}**`, ...items.map((item) => `- ${item}`.trimEnd())].join('\n')] : [];
  return [
    ...(failedTest ? [describeFailedTest(failedTest)] : []),
    ...toList(
      'Killed',
      components.flatMap(({ killOutcome }) => killOutcome ?? []),
    ),
    ...toList('Overloaded', overloads.map(describeOverloadedResource)),
    ...toList(
      'Operations and background work',
      flows.map(
        (flow) => `\`${flow.trigger}\`: ${FLOW_STATUS_LABELS[flow.status]}. ${describeFlowStress(flow)}`,
      ),
    ),
    ...toList(
      'Components',
      components.map(
        (one) =>
          `\`${one.name}\` (${one.description}): ${describeComponentLoad(one)}${one.monthlyCost > 0 ? `, ${formatBill(one.monthlyCost)}` : ''}`,
      ),
    ),
    `**Bill:** ${describeStressBill(result)}`,
  ];
}
