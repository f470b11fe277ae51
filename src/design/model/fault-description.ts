import { formatCountWithNoun } from '../../lib/format.ts';
import type { DesignFault } from './design.ts';
import { formatDesignDuration, formatFractionAsPercent, formatZoneOrRegion } from './format.ts';

/** Returns a sentence such as `At 40 s, shop goes down for 10 s.` */
export function describeDesignFault({ at, lasts, what }: DesignFault): string {
  const after = `At ${formatDesignDuration(at)},`;
  const during = Number.isFinite(lasts) ? `for ${formatDesignDuration(lasts)}` : 'for the rest of the run';
  switch (what.do) {
    case 'kill':
      return what.instances === undefined
        ? `${after} ${what.component} goes down ${during}.`
        : `${after} ${what.component} loses ${formatCountWithNoun(what.instances, 'instance')} ${during}.`;
    case 'slow':
      return `${after} ${what.component} becomes ${what.factor} times slower ${during}.`;
    case 'errors':
      return `${after} ${what.component} returns errors for ${formatFractionAsPercent(what.share)} of requests ${during}.`;
    case 'lose-zone':
      return `${after} ${formatZoneOrRegion(what.zone)} goes down ${during}.`;
    case 'traffic':
      return `${after} traffic${what.client === undefined ? '' : ` from ${what.client}`} spikes to ${what.factor} times its normal level ${during}.`;
    case 'cold-cache':
      return `${after} ${what.component} loses all of its cached data.`;
    case 'poison':
      return `${after} a poison message arrives in ${what.component}.`;
  }
}

type DesignFaultType = DesignFault['what']['do'] | 'kill-one';

/** The faults that a user can inject, with their labels. */
export const DESIGN_FAULT_OPTIONS: readonly { readonly value: DesignFaultType; readonly label: string }[] = [
  { value: 'kill', label: 'Total outage of a component' },
  { value: 'kill-one', label: 'One instance fails' },
  { value: 'slow', label: '10x slowdown' },
  { value: 'errors', label: '50% error rate' },
  { value: 'cold-cache', label: 'Cache flush (cold cache)' },
  { value: 'poison', label: 'Poison message in a queue' },
  { value: 'traffic', label: '10x traffic spike' },
  { value: 'lose-zone', label: 'Availability Zone or Region outage' },
];
