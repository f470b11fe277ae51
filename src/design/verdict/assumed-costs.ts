/** Keeps a size or a share of writes that the author never stated from deciding whether a budget is met. */
import { DEFAULT_RESPONSE_KB, type MonthlyCostEstimate } from '@quorum/sim/aws/cost';
import { formatDollars } from '@quorum/util';
import { type Design, type DesignComponent, getDesignComponent } from '../model/design.ts';
import { getClientSettings, getReadShare } from '../model/kinds/client.ts';
import { componentKinds } from '../model/kinds/index.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { findLabeledOperation } from '../simulation/usual-traffic.ts';
import { listDefaultedSettingPhrases } from '../text/component.ts';
import { type DesignTargetResult, markUndetermined } from './targets.ts';

/** Prices a run's usage. `assumedKB` is the size of a payload for which no setting gives one. */
export type CostEstimator = (
  design: Design,
  run: DesignRunMetrics,
  assumedKB?: number,
) => MonthlyCostEstimate;

/** The same run with other values in place of a default. */
interface CostAssumption {
  /** A noun phrase for the default, followed by how to replace it. */
  readonly description: string;
  readonly alternatives: readonly Parameters<CostEstimator>[];
}

/** An object of unstated size could as well be a photo as a thumbnail. */
const OBJECT_SIZE_FACTORS = [0, 10];

/** Makes a budget undetermined if another plausible value for a default would reverse its verdict. */
export function doubtBudgetFromDefaults(
  result: DesignTargetResult,
  design: Design,
  run: DesignRunMetrics,
  estimateCost: CostEstimator,
): DesignTargetResult {
  const { target } = result;
  if (target.kind !== 'cost') return result;
  const assumptions = [
    varyResponseSizes(design, run),
    ...design.components.flatMap((component) => [
      ...varyObjectSize(design, run, component),
      ...varyWriteShare(design, run, component),
    ]),
  ];
  for (const { description, alternatives } of assumptions)
    for (const alternative of alternatives) {
      const { dollars } = estimateCost(...alternative);
      if (dollars <= target.dollars !== result.isMetAsSimulated)
        return markUndetermined(result, `the cost could be ${formatDollars(dollars)} without ${description}`);
    }
  return result;
}

/** Returns the design with a multiple of one of the named component's settings. */
const scaleSetting = (design: Design, name: string, setting: string, factor: number): Design => ({
  ...design,
  components: design.components.map((one) =>
    one.name === name
      ? { ...one, settings: { ...one.settings, [setting]: Number(one.settings[setting]) * factor } }
      : one,
  ),
});

const quoteDefault = (component: DesignComponent, setting: string): string =>
  `the assumed \`${listDefaultedSettingPhrases({ ...component, defaultedSettings: [setting] })[0]}\` on \`${component.name}\` (add your own figure)`;

/** Responses may be mere acknowledgments, or go to callers inside the network, where they are free. */
function varyResponseSizes(design: Design, run: DesignRunMetrics): CostAssumption {
  const withoutResponses = design.components
    .filter(
      ({ kind, defaultedSettings }) =>
        componentKinds[kind].sizeSetting === 'responseSize' && defaultedSettings.includes('responseSize'),
    )
    .reduce((changed, { name }) => scaleSetting(changed, name, 'responseSize', 0), design);
  return {
    description: `the assumed ${DEFAULT_RESPONSE_KB} KB of data transfer per response (add a size such as \`responses of 0.1 KB\` to the client)`,
    alternatives: [[withoutResponses, run, 0]],
  };
}

function varyObjectSize(design: Design, run: DesignRunMetrics, bucket: DesignComponent): CostAssumption[] {
  if (!bucket.defaultedSettings.includes('objectSize')) return [];
  return [
    {
      description: quoteDefault(bucket, 'objectSize'),
      alternatives: OBJECT_SIZE_FACTORS.map((factor) => [
        scaleSetting(design, bucket.name, 'objectSize', factor),
        run,
      ]),
    },
  ];
}

/** A bucket or table decides for itself whether a message or a request without a class reads or writes. */
function varyWriteShare(design: Design, run: DesignRunMetrics, store: DesignComponent): CostAssumption[] {
  if (!store.defaultedSettings.includes('writeShare') || !receivesUnclassifiedCalls(design, store)) return [];
  const withWriteShare = (share: number): DesignRunMetrics => ({
    ...run,
    components: run.components.map((metrics) => {
      if (metrics.name !== store.name) return metrics;
      const { reads = 0, writes = 0 } = metrics.billableUsage;
      // A table counts capacity units, of which a read and a write take different amounts, so this is an estimate.
      const usage = { reads: (reads + writes) * (1 - share), writes: (reads + writes) * share };
      return { ...metrics, billableUsage: { ...metrics.billableUsage, ...usage } };
    }),
  });
  return [
    {
      description: quoteDefault(store, 'writeShare'),
      alternatives: [0, 1].map((share) => [design, withWriteShare(share)]),
    },
  ];
}

function receivesUnclassifiedCalls(design: Design, store: DesignComponent): boolean {
  // Messages have no class, so the search for clients that state one stops at a queue.
  const unlabeled = design.calls.filter(
    (call) => call.operation === undefined && !(call.to === store.name && findLabeledOperation(call, store)),
  );
  const senders = new Set([store.name]);
  for (const name of senders) for (const { from, to } of unlabeled) if (to === name) senders.add(from);
  return [...senders].some((name) => {
    const sender = getDesignComponent(design, name);
    return sender.kind === 'client'
      ? getReadShare(getClientSettings(sender)) === undefined
      : componentKinds[sender.kind].stores === 'messages' || sender.kind === 'processor';
  });
}
