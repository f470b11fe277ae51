import { formatCountWithNoun, formatDuration, formatFractionAsPercent } from '@quorum/util';
import type { DesignFault } from './design.ts';
import { formatZoneOrRegion } from './wording.ts';

/** Returns a sentence such as `At 40 s, shop goes down for 10 s.` */
export function describeDesignFault({ atMs, durationMs, effect }: DesignFault): string {
  const after = `At ${formatDuration(atMs)},`;
  const during = Number.isFinite(durationMs)
    ? `for ${formatDuration(durationMs)}`
    : 'for the rest of the run';
  switch (effect.kind) {
    case 'kill':
      return effect.instances === undefined
        ? `${after} ${effect.component} goes down ${during}.`
        : `${after} ${effect.component} loses ${formatCountWithNoun(effect.instances, 'instance')} ${during}.`;
    case 'slow':
      return `${after} ${effect.component} becomes ${effect.factor} times slower ${during}.`;
    case 'errors':
      return `${after} ${effect.component} returns errors for ${formatFractionAsPercent(effect.share)} of requests ${during}.`;
    case 'lose-zone':
      return `${after} ${formatZoneOrRegion(effect.zone)} goes down ${during}.`;
    case 'traffic':
      return `${after} traffic${effect.client === undefined ? '' : ` from ${effect.client}`} spikes to ${effect.factor} times its normal level ${during}.`;
    case 'cold-cache':
      return `${after} ${effect.component} loses all of its cached data.`;
    case 'poison':
      return `${after} a poison message arrives in ${effect.component}.`;
  }
}
