/** Remedies that keep repeated reads away from an overloaded component. */

import { formatFractionAsPercent } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import {
  type Design,
  type DesignCall,
  type DesignComponent,
  getDesignComponent,
} from '../../model/design.ts';
import {
  createCall,
  createComponent,
  withCallsReplaced,
  withComponentSettings,
  withComponents,
} from '../../text/model-changes.ts';
import type { FailedTrialDiagnosis, Overload } from './diagnosis.ts';
import { getCallReadShare, getClassReadShare, getStoreReadShare, runsApplicationCode } from './operations.ts';
import type { Remedy } from './remedy.ts';

/** The lab cannot know how often reads repeat, so a fix states the lowest of these hit rates that it needs. */
const HIT_RATES = [0.8, 0.9, 0.95] as const;
/** A cache is pointless for a call that mostly writes. */
const MIN_READ_SHARE = 0.5;
/** A new cache is sized to run at this utilization. */
const CACHE_UTILIZATION = 0.5;

const roundShare = (share: number): number => Math.floor(share * 100 + 1e-9) / 100;

/** Returns the calls to the overloaded component that mostly read and that do not follow a cache already. */
function findUncachedReads(
  { design }: FailedTrialDiagnosis,
  { component, cause }: Overload,
): readonly DesignCall[] {
  // Only writes take row locks.
  if (cause === 'row-lock') return [];
  return design.calls.filter(
    (call) =>
      call.to === component.name &&
      !call.async &&
      (getClassReadShare(design, call) ?? getStoreReadShare(component)) !== 0 &&
      !design.calls.some((other) => other.from === call.from && other.onMiss) &&
      (getCallReadShare(design, call) ?? 0) >= MIN_READ_SHARE,
  );
}

/** Returns the hit rates that bring the load below capacity or, if none does, the highest one. */
function listSufficientHitRates({ loadFactor }: Overload, cacheableShare: number): readonly number[] {
  const sufficient = HIT_RATES.filter((hitRate) => loadFactor * (1 - cacheableShare * hitRate) < 1);
  return sufficient.length > 0 ? sufficient : HIT_RATES.slice(-1);
}

/** The hits are all reads, so the requests that still reach a store include a larger share of writes. */
function withReadsRemoved(design: Design, store: DesignComponent, removedShare: number): Design {
  const before = getStoreReadShare(store);
  if (before === undefined || before === 1) return design;
  const reads = roundShare(Math.max(0, before - removedShare) / (1 - removedShare));
  if ('writeShare' in store.settings)
    return withComponentSettings(design, store, { writeShare: roundShare(1 - reads) });
  return withComponentSettings(design, store, { reads });
}

/** Measures the given calls' rate and the share of the callee's load that their reads make up. */
function measureReads(
  { design, getCallDemand, getDemand }: FailedTrialDiagnosis,
  calls: readonly DesignCall[],
  callee: string,
) {
  const rate = sumBy(calls, getCallDemand);
  const readRate = sumBy(calls, (call) => getCallDemand(call) * (getCallReadShare(design, call) ?? 0));
  // The engine never serves a classified write from a cache. Other writes must be counted as misses.
  const areClassified = calls.every((call) => getClassReadShare(design, call) !== undefined);
  return {
    rate,
    areClassified,
    hitRateFactor: areClassified ? 1 : readRate / rate,
    cacheableShare: readRate / getDemand(callee),
  };
}

/** Puts a cache-aside layer in front of a component that is overloaded by reads. */
export const addCache: Remedy = (diagnosis) => {
  const { design, overload, peakFactor } = diagnosis;
  if (!overload || overload.cause === 'backlog' || overload.component.kind === 'cache') return [];
  const { component } = overload;
  // The cache would be looked up once for a call that is repeated or made by only some requests.
  const calls = findUncachedReads(diagnosis, overload).filter(
    (call) => runsApplicationCode(design, call.from) && call.times === 1 && call.share === 1,
  );
  const { rate, areClassified, hitRateFactor, cacheableShare } = measureReads(
    diagnosis,
    calls,
    component.name,
  );
  if (!(rate > 0)) return [];
  const { throughput } = createComponent(design, 'cache', 'cache').settings;
  const instances = Math.ceil((rate * peakFactor) / Number(throughput) / CACHE_UTILIZATION);
  return [
    listSufficientHitRates(overload, cacheableShare).map((hitRate) => {
      const hits = roundShare(hitRate * hitRateFactor);
      const cache = createComponent(design, `${component.name} cache`, 'cache', { instances, hitRate: hits });
      const rewired = withCallsReplaced(withComponents(design, cache), calls, (call) => [
        createCall(call.from, cache.name, { operation: call.operation }),
        { ...call, onMiss: true, isParallel: false },
      ]);
      return {
        description: `${component.name}: add a cache that serves ${formatFractionAsPercent(hitRate)} of reads`,
        tradeOff: 'reads can be stale, and a cold cache brings the overload back',
        design: areClassified ? rewired : withReadsRemoved(rewired, component, cacheableShare * hitRate),
      };
    }),
  ];
};

/** Serves from edge locations what clients read directly from an overloaded bucket or service. */
export const addCdn: Remedy = (diagnosis) => {
  const { design, overload } = diagnosis;
  if (!overload || !['s3', 'service', 'lambda'].includes(overload.component.kind)) return [];
  const { component } = overload;
  const calls = findUncachedReads(diagnosis, overload).filter(
    ({ from }) => getDesignComponent(design, from).kind === 'client',
  );
  const { rate, areClassified, hitRateFactor, cacheableShare } = measureReads(
    diagnosis,
    calls,
    component.name,
  );
  if (!(rate > 0)) return [];
  return [
    listSufficientHitRates(overload, cacheableShare).map((hitRate) => {
      const cdn = createComponent(design, `${component.name} CDN`, 'cdn', {
        hitRate: roundShare(hitRate * hitRateFactor),
      });
      const rewired = withCallsReplaced(withComponents(design, cdn), calls, (call) => [
        { ...call, to: cdn.name },
        ...(call === calls[0] ? [createCall(cdn.name, component.name)] : []),
      ]);
      return {
        description: `${component.name}: add a CDN that serves ${formatFractionAsPercent(hitRate)} of reads`,
        tradeOff: 'it suits only shared content, which stays stale until it expires',
        design: areClassified ? rewired : withReadsRemoved(rewired, component, cacheableShare * hitRate),
      };
    }),
  ];
};
