/** Lists a design's zones and Regions, and decides where each component runs and how far apart Regions are. */
import type { Design, DesignComponent } from './design.ts';
import { componentKinds } from './kinds/index.ts';
import { isRegionLocation } from './wording.ts';

/** Returns the Region that a component names, such as `Region us-east-1`, which `zone us-east-1a` implies. */
function getNamedRegion({ zone }: DesignComponent): string | undefined {
  if (zone === undefined) return undefined;
  const name = isRegionLocation(zone) ? zone.replace(/^\S+\s+/, '') : /^(\w+-\w+-\d)[a-f]$/i.exec(zone)?.[1];
  return name === undefined ? undefined : `Region ${name.toLowerCase()}`;
}

const isGlobal = ({ kind }: DesignComponent): boolean =>
  kind === 'client' || kind === 'dns' || kind === 'cdn' || componentKinds[kind].isThirdParty === true;

/** Lists the Regions that host a component. Those that only contain clients or third parties are left out. */
const listHostingRegions = ({ components }: Pick<Design, 'components'>): readonly string[] => [
  ...new Set(components.flatMap((c) => (isGlobal(c) ? [] : (getNamedRegion(c) ?? [])))),
];

/**
 * Returns the Region of each component, in the design's order, or `undefined` if it has none.
 *
 * A component that names no Region runs where all of its callers run, or else in the first Region of the
 * design. Clients, DNS, CDNs and third parties are global, as is a load balancer or gateway that leads to
 * several Regions.
 */
export function assignRegions(design: Design): readonly (string | undefined)[] {
  const { components, calls } = design;
  const hostingRegions = listHostingRegions(design);
  if (hostingRegions.length === 0) return components.map(getNamedRegion);
  const byName = new Map(components.map((c) => [c.name, c]));
  const findNearestRegions = (start: string, direction: 'from' | 'to'): readonly string[] => {
    const regions = new Set<string>();
    const reached = new Set([start]);
    for (const name of reached)
      for (const call of calls) {
        const neighbor = byName.get(call[direction]);
        if (call[direction === 'to' ? 'from' : 'to'] !== name || !neighbor || isGlobal(neighbor)) continue;
        const region = getNamedRegion(neighbor);
        if (region === undefined) reached.add(neighbor.name);
        else regions.add(region);
      }
    return [...regions];
  };
  return components.map((component) => {
    const named = getNamedRegion(component);
    if (named !== undefined || isGlobal(component)) return named;
    const upstream = findNearestRegions(component.name, 'from');
    if (upstream.length === 1) return upstream[0];
    const downstream = findNearestRegions(component.name, 'to');
    if (downstream.length === 1) return downstream[0];
    const isRouter = component.kind === 'balancer' || component.kind === 'gateway';
    return isRouter && downstream.length > 1 ? undefined : hostingRegions[0];
  });
}

/** Lists the indexes of the components that go down with a Region. */
export const findComponentsInRegion = (design: Design, region: string): readonly number[] =>
  assignRegions(design).flatMap((assigned, c) =>
    assigned?.toLowerCase() === region.toLowerCase() && design.components[c]?.kind !== 'client' ? [c] : [],
  );

/** The approximate latitude and longitude of AWS Regions. A more general name follows the specific ones. */
const REGION_COORDINATES: readonly (readonly [name: RegExp, latitude: number, longitude: number])[] = [
  [/us.east.2|ohio/, 40, -83],
  [/us.west.1|california/, 37, -122],
  [/us.west|oregon|^west$/, 46, -120],
  [/ca.central|canada/, 46, -74],
  [/^sa\b|south america|paulo|brazil/, -24, -47],
  [/us.east|virginia|^east$|^usa?$|america/, 39, -77],
  [/eu.west.2|london/, 52, 0],
  [/eu.west.3|paris/, 49, 2],
  [/eu.north|stockholm/, 59, 18],
  [/eu.central|frankfurt/, 50, 9],
  [/^eu\b|europe|ireland/, 53, -6],
  [/ap.south.\d|mumbai|india/, 19, 73],
  [/ap.northeast.2|seoul/, 38, 127],
  [/ap.northeast|tokyo|japan/, 36, 140],
  [/ap.southeast.2|sydney|australia/, -34, 151],
  [/^ap\b|asia|apac|singapore/, 1, 104],
  [/^me\b|bahrain/, 26, 51],
  [/^af\b|africa/, -34, 18],
];

const EARTH_RADIUS_KM = 6371;
/** Light covers about 200 km per millisecond in fiber. */
const FIBER_KM_PER_MS = 200;
/**
 * We assume that routes are half again as long as the great circle. That gives 123 ms between California and
 * Ireland, near the 150 ms for California and the Netherlands in Dean's "Numbers Everyone Should Know" (LADIS
 * 2009).
 */
const ROUTE_STRETCH = 1.5;
/** We assume that Regions with unfamiliar names are about a continent apart. */
const DEFAULT_ROUND_TRIP_MS = 70;

/** Estimates the round-trip time in milliseconds. It is 0 within a Region and if either Region is unknown. */
export function estimateRegionRoundTripMs(from: string | undefined, to: string | undefined): number {
  if (from === undefined || to === undefined || from === to) return 0;
  const [a, b] = [from, to].map((region) =>
    REGION_COORDINATES.find(([name]) => name.test(region.replace(/^Region /, ''))),
  );
  if (a === undefined || b === undefined || a === b) return DEFAULT_ROUND_TRIP_MS;
  const toRadians = (degrees: number) => (degrees * Math.PI) / 180;
  const centralAngle = Math.acos(
    Math.sin(toRadians(a[1])) * Math.sin(toRadians(b[1])) +
      Math.cos(toRadians(a[1])) * Math.cos(toRadians(b[1])) * Math.cos(toRadians(a[2] - b[2])),
  );
  return Math.round((2 * centralAngle * EARTH_RADIUS_KM * ROUTE_STRETCH) / FIBER_KM_PER_MS);
}

/** An AWS Region has at least three zones. */
const MIN_ZONES = 3;

const listNamedLocations = (design: Pick<Design, 'components'>): string[] => [
  ...new Set(design.components.flatMap((c) => c.zone ?? [])),
];

/** Lists everything that can fail as a unit: the zones, followed by the Regions. */
export const listFailureDomains = (design: Pick<Design, 'components'>): readonly string[] => [
  ...listZonesPaddedWithDefaults(design),
  ...listHostingRegions(design),
];

/** Lists the zones that the design names, padded with default zones up to the minimum. */
export function listZonesPaddedWithDefaults(design: Pick<Design, 'components'>): readonly string[] {
  const namedZones = listNamedLocations(design).filter((name) => !isRegionLocation(name));
  const others = ['a', 'b', 'c'].filter((name) => !namedZones.includes(name));
  return [...namedZones, ...others.slice(0, Math.max(0, MIN_ZONES - namedZones.length))];
}
