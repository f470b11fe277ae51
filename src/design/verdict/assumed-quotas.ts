/** Keeps a default quota that the author never wrote from deciding that a design misses its SLOs. */
import { type Design, type DesignComponent, type DesignDoubt, getDesignComponent } from '../model/design.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { listDefaultedSettingPhrases } from '../text/component.ts';
import { type ComponentFailure, findRootCauseBottleneck } from './bottleneck.ts';

/** Returns the phrase of the limit that a component hit, such as `limit 1,000/s`, if that limit is a default. */
export function findAssumedQuota(
  component: DesignComponent,
  mode: ComponentFailure['mode'],
): string | undefined {
  // A limiter with a limit per key throttles because of that limit.
  if (component.settings.keyLimit) return undefined;
  const isGatewayFull =
    component.kind === 'gateway' &&
    mode === 'full' &&
    ['instances', 'cores', 'cpuTime'].every((name) => component.assumed.includes(name));
  const settings = isGatewayFull ? ['atOnce'] : mode === 'throttled' ? ['limit', 'concurrency'] : [];
  const assumed = component.assumed.filter((name) => settings.includes(name));
  return listDefaultedSettingPhrases({ ...component, assumed })[0];
}

export function findAssumedQuotaDoubts(
  design: Design,
  [run]: readonly DesignRunMetrics[],
): readonly DesignDoubt[] {
  if (run === undefined) return [];
  const bottleneck = findRootCauseBottleneck(design, run)?.bottleneck;
  // If another component is the bottleneck, a higher quota would only send it more load.
  const suspects = bottleneck
    ? [bottleneck]
    : run.components
        .filter(({ throttled }) => throttled > 0)
        .map(({ name }) => ({ name, mode: 'throttled' as const }));
  return suspects.flatMap(({ name, mode }) => {
    const quota = findAssumedQuota(getDesignComponent(design, name), mode);
    if (quota === undefined) return [];
    return {
      reason: `\`${name}\` hit a limit that the design does not state (add \`${quota}\` or your own figure)`,
      components: [name],
      targets: ['latency', 'mean-latency', 'answered', 'throughput', 'age', 'nothing-lost'],
      affectsOnlyMisses: true,
    };
  });
}
