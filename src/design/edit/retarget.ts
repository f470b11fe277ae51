/** Holds a design to the load and SLOs of a reference design, so that its author cannot set an easier test. */
import type { Design, DesignComponent, DesignTarget } from '../model/design.ts';
import client, { getClientSettings, getReadShare } from '../model/kinds/client.ts';
import type { ComponentKindId } from '../model/kinds/index.ts';
import { parseClassShare } from '../model/kinds/traffic-phrases.ts';
import { withComponentSettings } from '../text/model-changes.ts';
import {
  getPeakRate,
  getScheduleEndMs,
  listSendingClients,
  sumPeakRates,
  sumRequestRates,
} from '../verdict/changing-traffic.ts';

const MESSAGE_BROKERS: readonly ComponentKindId[] = ['queue', 'topic', 'stream', 'kafka'];
/** These settings would change the rate that replaces them. */
const RATE_SETTINGS = [
  'dailyActiveUsers',
  'requestsPerUserPerDay',
  'readRate',
  'writeRate',
  'writes',
  'reads',
  'spike',
  'ramp',
  'peak',
];
/** Rates are rounded to this many significant digits, as are those that the parser derives from daily users. */
const RATE_DIGITS = 4;
/** A load that is short of the reference's only because of rounding counts as equal to it. */
const TOLERANCE = 0.999;

/**
 * Returns the design with the reference's SLOs and at least its load.
 *
 * A design's traffic is replaced if its peak or its mean is below the reference's, so a brief spike cannot stand in
 * for a sustained load. The new traffic has the reference's spike or bursts, if any, and is divided among the
 * design's clients in the proportions of their own peaks.
 *
 * @param peakRate The reference's peak in requests per second.
 */
export function retargetDesign(
  design: Design,
  reference: Design,
  peakRate: number,
): { readonly design: Design; readonly wasLoadRaised: boolean } {
  const windowMs = Math.max(1, getScheduleEndMs(design), getScheduleEndMs(reference));
  const getMeanRate = (one: Design) =>
    sumRequestRates(one, (schedule) => schedule.getMeanFactor(0, windowMs));
  const statedPeak = sumPeakRates(design);
  const wasLoadRaised =
    statedPeak < TOLERANCE * peakRate || getMeanRate(design) < TOLERANCE * getMeanRate(reference);
  const busiest = listSendingClients(reference).reduce((a, b) => (getPeakRate(b) > getPeakRate(a) ? b : a));
  const loaded = (wasLoadRaised ? listSendingClients(design) : []).reduce(
    (result, one) => replaceTraffic(result, one, busiest, (peakRate * getPeakRate(one)) / statedPeak),
    design,
  );
  const targets = reference.targets.filter((target) => appliesTo(target, design));
  return {
    design: {
      ...adoptThirdPartyLatency(loaded, reference),
      targets: targets.map((target) => ({ ...target, line: undefined })),
    },
    wasLoadRaised,
  };
}

/** Nobody can choose how fast a third party is. If either design has several, it is unknown which is which. */
function adoptThirdPartyLatency(design: Design, reference: Design): Design {
  const [own, given] = [design, reference].map(({ components }) => {
    const thirdParties = components.filter(({ kind }) => kind === 'external');
    return thirdParties.length === 1 ? thirdParties[0] : undefined;
  });
  const processingTime = given?.settings.processingTime;
  return own && processingTime !== undefined && own.settings.processingTime !== processingTime
    ? withComponentSettings(design, own, { processingTime })
    : design;
}

/** Gives a client the traffic pattern of `model`, scaled to `peakRate`. It keeps its share of reads. */
function replaceTraffic(
  design: Design,
  component: DesignComponent,
  model: DesignComponent,
  peakRate: number,
): Design {
  const { requestRate, spike, ramp, peak } = getClientSettings(model);
  const [arrivals, baseRate, ...burst] = requestRate.text.split(':');
  const scale = peakRate / getPeakRate(model);
  const rate = Number((Number(baseRate) * scale).toPrecision(RATE_DIGITS));
  const readShare = getReadShare(getClientSettings(component));
  const reads =
    readShare !== undefined && parseClassShare(`${Number((100 * readShare).toFixed(3))}% reads`, 'read');
  const reset = {
    ...component,
    settings: { ...component.settings, ...Object.fromEntries(RATE_SETTINGS.map((name) => [name, 0])) },
    defaultedSettings: [...new Set([...component.defaultedSettings, ...RATE_SETTINGS])],
  };
  return withComponentSettings(design, reset, {
    requestRate: client.settings.requestRate.param.parse([arrivals, rate, ...burst].join(':'), 'requestRate'),
    ...(reads && { reads }),
    ...Object.fromEntries(Object.entries({ spike, ramp, peak }).filter(([, change]) => change !== 0)),
  });
}

/** An SLO about a component that the design does not have would penalize a different but valid design. */
function appliesTo(target: DesignTarget, design: Design): boolean {
  const { components } = design;
  const scope = 'scope' in target ? target.scope : undefined;
  const hasClasses = listSendingClients(design).some(
    (one) => getReadShare(getClientSettings(one)) !== undefined,
  );
  if (scope !== undefined)
    return (
      components.some(({ name }) => name === scope) || (hasClasses && ['reads', 'writes'].includes(scope))
    );
  if (target.kind === 'message-age') return components.some(({ kind }) => MESSAGE_BROKERS.includes(kind));
  return ['latency', 'mean-latency', 'availability', 'no-data-loss', 'cost'].includes(target.kind);
}
