import { formatCountWithNoun, formatFractionAsPercent } from '@quorum/util';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type { FaultIntervalView } from '../../../infra/render/timeline/faults.ts';
import type { DesignFault } from '../../model/design.ts';

/** Returns the injected faults, clipped to the time window. */
export function buildDesignFaultViews(
  faults: readonly DesignFault[],
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
): FaultIntervalView[] {
  return faults
    .map(({ atMs, durationMs, effect }) => ({
      fromUs: Math.max(fromUs, atMs * 1000),
      toUs: Math.min(toUs, (atMs + durationMs) * 1000),
      labels: listFaultLabels(effect).map((label) => sanitizeLabel(label, 80)),
      partitionBoundaries: [],
    }))
    .filter((band) => band.fromUs <= toUs && band.toUs >= fromUs)
    .sort((a, b) => a.fromUs - b.fromUs || b.toUs - a.toUs);
}

/** Expands a single letter such as `a` to `zone a`. */
export const formatZoneLabel = (zone: string): string => (zone.length === 1 ? `zone ${zone}` : zone);

/** Returns alternative labels, longest first. */
function listFaultLabels(effect: DesignFault['effect']): readonly string[] {
  switch (effect.kind) {
    case 'kill':
      return effect.instances === undefined
        ? [`${effect.component} down`, 'down']
        : [
            `${formatCountWithNoun(effect.instances, 'instance')} of ${effect.component} down`,
            `${effect.component}: ${effect.instances} down`,
          ];
    case 'slow':
      return [`${effect.component} ${effect.factor} times slower`, `${effect.factor} times slower`];
    case 'errors':
      return [
        `${effect.component} fails ${formatFractionAsPercent(effect.share)} of requests`,
        `${formatFractionAsPercent(effect.share)} errors`,
      ];
    case 'lose-zone':
      return [`${formatZoneLabel(effect.zone)} outage`];
    case 'traffic': {
      const times = `× ${Number(effect.factor.toPrecision(3))}`;
      return [`${effect.client ?? 'traffic'} ${times}`, times];
    }
    case 'cold-cache':
      return [`${effect.component} loses all cached data`, `${effect.component} flushed`, 'flushed'];
    case 'poison':
      return [`poison message in ${effect.component}`, 'poison message'];
  }
}
