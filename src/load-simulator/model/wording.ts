/** Checks whether a location is a Region. A component in a Region is spread over that Region's zones. */
export const isRegionLocation = (zone: string): boolean => /^region\s/i.test(zone);
/** Returns text such as `zone a` or `Region eu-west-1`. */
export const formatZoneOrRegion = (zone: string): string => (isRegionLocation(zone) ? zone : `zone ${zone}`);
