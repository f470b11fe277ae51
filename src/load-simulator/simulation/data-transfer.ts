/**
 * Works out which calls AWS bills for data transfer, and how much data each one moves. Uploads from the internet
 * and a CDN's fetches from its origin are free. So is traffic between zones to or from a managed service, such
 * as S3, DynamoDB, SQS or an Application Load Balancer.
 */

import { type AwsPriceId, DEFAULT_RESPONSE_KB } from '@quorum/sim/aws/cost';
import { getElementOrThrow } from '@quorum/util';
import { type Design, type DesignComponent, getDesignComponent } from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import type { QueueingStationSpec } from '../model/mechanisms/station.ts';
import { isRegionLocation } from '../model/wording.ts';
import type { DesignRunMetrics } from './metrics.ts';
import { compileDesignForEngine } from './plan.ts';

/** The data that is billed at one price for each request that reaches a component. */
export interface DataTransferRate {
  readonly component: string;
  readonly price: AwsPriceId;
  readonly kilobytesPerRequest: number;
}

/** A component with no zone is spread over three, so two thirds of its calls to a given zone leave their own. */
const CROSS_ZONE_SHARE_OF_SPREAD_CALLER = 2 / 3;
/** One capacity unit of a load balancer covers 1 GB per hour, so it is billed by the GB like a transfer. */
const BALANCER_DATA_PRICE = 'balancer.units';

/** Lists the billed transfers of a run, with at most one entry for each component and price. */
export function listDataTransferRates(design: Design, run: DesignRunMetrics): readonly DataTransferRate[] {
  const sizes = new PayloadSizes(design, run);
  return run.components.flatMap(({ name, billableUsage }) => {
    const callee = getDesignComponent(design, name);
    const kilobytes = new Map<AwsPriceId, number>();
    const bill = (price: AwsPriceId, amount: number) =>
      kilobytes.set(price, (kilobytes.get(price) ?? 0) + amount);
    for (const { from, succeeded } of run.calls.filter(({ to }) => to === name)) {
      const caller = getDesignComponent(design, from);
      const client = findRequestingClient(design, caller);
      const responseKB = (client && readSizeSetting(client)) || sizes.getResponseKB(callee);
      if (isDns(callee) || componentKinds[callee.kind].isThirdParty) continue;
      if (callee.kind === 'balancer') bill(BALANCER_DATA_PRICE, succeeded * responseKB);
      if (callee.kind === 'cdn') bill('cloudfront.data', succeeded * responseKB);
      else if (client) bill('transfer.internet', succeeded * responseKB);
      else if (caller.kind !== 'cdn') {
        const payloadKB = sizes.getPayloadKB(caller, callee);
        if (crossesRegions(caller, callee)) bill('transfer.regions', succeeded * payloadKB);
        else if (!sizes.getStation(caller).isManaged && !sizes.getStation(callee).isManaged)
          bill('transfer.zones', succeeded * payloadKB * getCrossZoneShare(caller, callee));
      }
    }
    return [...kilobytes].map(([price, total]) => ({
      component: name,
      price,
      kilobytesPerRequest: total / Math.max(1, billableUsage.requests ?? 0),
    }));
  });
}

const isDns = ({ kind }: DesignComponent): boolean => kind === 'dns';

/** Returns the client that a caller stands for. DNS only tells a client where to connect and carries no data. */
function findRequestingClient(design: Design, caller: DesignComponent): DesignComponent | undefined {
  const isClient = ({ kind }: DesignComponent) => kind === 'client';
  if (!isDns(caller)) return isClient(caller) ? caller : undefined;
  return design.calls
    .filter(({ to }) => to === caller.name)
    .map(({ from }) => getDesignComponent(design, from))
    .find(isClient);
}

const getRegion = ({ zone }: DesignComponent) =>
  zone && isRegionLocation(zone) ? zone.toLowerCase() : undefined;
const getZone = ({ zone }: DesignComponent) =>
  zone && !isRegionLocation(zone) ? zone.toLowerCase() : undefined;

function crossesRegions(caller: DesignComponent, callee: DesignComponent): boolean {
  const [from, to] = [getRegion(caller), getRegion(callee)];
  return from !== undefined && to !== undefined && from !== to;
}

/** A callee that runs in every zone could be called in the caller's own, so only one in a single zone counts. */
function getCrossZoneShare(caller: DesignComponent, callee: DesignComponent): number {
  const [from, to] = [getZone(caller), getZone(callee)];
  if (to === undefined || from === to) return 0;
  return from === undefined ? CROSS_ZONE_SHARE_OF_SPREAD_CALLER : 1;
}

/** Returns the size in KB that a component's settings give, or 0 if they give none. */
function readSizeSetting({ kind, settings }: DesignComponent): number {
  const { sizeSetting } = componentKinds[kind];
  return sizeSetting === undefined ? 0 : Number(settings[sizeSetting]);
}

/** Derives the mean sizes of responses and messages, in KB, from a design's settings and its measured calls. */
class PayloadSizes {
  readonly #design: Design;
  readonly #run: DesignRunMetrics;
  readonly #stations: readonly QueueingStationSpec[];
  readonly #responseKB = new Map<string, number>();

  constructor(design: Design, run: DesignRunMetrics) {
    this.#design = design;
    this.#run = run;
    this.#stations = compileDesignForEngine(design).stations;
  }

  getStation(component: DesignComponent): QueueingStationSpec {
    return getElementOrThrow(this.#stations, this.#design.components.indexOf(component));
  }

  /** Returns what one call moves in either direction: a message, a stored item or a response. */
  getPayloadKB(caller: DesignComponent, callee: DesignComponent): number {
    if (componentKinds[caller.kind].stores === 'messages')
      return readSizeSetting(caller) || DEFAULT_RESPONSE_KB;
    return componentKinds[callee.kind].stores
      ? readSizeSetting(callee) || DEFAULT_RESPONSE_KB
      : this.getResponseKB(callee);
  }

  getResponseKB(component: DesignComponent): number {
    let size = this.#responseKB.get(component.name);
    if (size === undefined) {
      // This placeholder ends the recursion if the calls form a cycle.
      this.#responseKB.set(component.name, DEFAULT_RESPONSE_KB);
      size = this.#computeResponseKB(component);
      this.#responseKB.set(component.name, size);
    }
    return size;
  }

  #computeResponseKB(component: DesignComponent): number {
    const { stores, sizeSetting = '' } = componentKinds[component.kind];
    const ownKB = readSizeSetting(component);
    const metrics = this.#run.components.find(({ name }) => name === component.name);
    // An acknowledgment of a message or of a stored object is too small to count.
    if (stores === 'messages') return 0;
    if (component.kind === 's3') {
      const { reads = 0, writes = 0 } = metrics?.billableUsage ?? {};
      return (ownKB * reads) / Math.max(1, reads + writes);
    }
    if (ownKB > 0 && !component.defaultedSettings.includes(sizeSetting)) return ownKB;
    const received = this.#run.calls
      .filter(({ from }, i) => from === component.name && !getElementOrThrow(this.#design.calls, i).async)
      .map(({ to, succeeded }) => ({ callee: getDesignComponent(this.#design, to), count: succeeded }))
      .map(({ callee, count }) => ({ callee, count, kilobytes: this.getResponseKB(callee) }));
    const responses = Math.max(1, metrics?.completed ?? 0);
    if (component.kind === 'cdn' || this.getStation(component).isProxy)
      return received.length > 0 ? averageLargest(received, responses) : DEFAULT_RESPONSE_KB;
    const objectKB = received
      .filter(({ callee }) => callee.kind === 's3')
      .reduce((sum, { count, kilobytes }) => sum + count * kilobytes, 0);
    return (ownKB || DEFAULT_RESPONSE_KB) + objectKB / responses;
  }
}

/**
 * Returns the mean size of the `limit` largest responses. A proxy passes on one response per request, which for
 * a gateway is the service's and not the smaller one from the authorizer.
 */
function averageLargest(received: readonly { count: number; kilobytes: number }[], limit: number): number {
  let [taken, totalKB] = [0, 0];
  for (const { count, kilobytes } of received.toSorted((a, b) => b.kilobytes - a.kilobytes)) {
    const share = Math.min(count, limit - taken);
    taken += share;
    totalKB += share * kilobytes;
  }
  return totalKB / Math.max(1, taken);
}
