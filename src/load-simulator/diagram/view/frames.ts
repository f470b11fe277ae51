import type { GroupFrameView } from '../../../infra/render/architecture/view.ts';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type { Design, DesignFault } from '../../model/design.ts';
import { formatZoneLabel } from './faults.ts';

/** Returns a frame for each zone and group and, in the design's order, the index of each component's innermost frame. */
export function buildFrameViews(
  { components }: Design,
  faults: readonly DesignFault[],
): { readonly frames: readonly GroupFrameView[]; readonly frameIndexes: readonly (number | undefined)[] } {
  const frames = new Map<string, GroupFrameView>();
  const addFrame = (path: readonly (string | undefined)[], frame: GroupFrameView): number => {
    const key = JSON.stringify(path);
    frames.set(key, { ...frame, name: sanitizeLabel(frame.name, 60) });
    return [...frames.keys()].indexOf(key);
  };
  const isLost = (zone: string) =>
    faults.some(
      ({ effect }) => effect.kind === 'lose-zone' && effect.zone.toLowerCase() === zone.toLowerCase(),
    );
  const frameIndexes = components.map(({ zone, group }) => {
    const zoneIndex =
      zone === undefined
        ? undefined
        : addFrame([zone], { name: formatZoneLabel(zone), isLost: isLost(zone) });
    if (group === undefined) return zoneIndex;
    return addFrame([zone, group], {
      name: group,
      ...(zoneIndex !== undefined && { parentFrameIndex: zoneIndex }),
      isLost: false,
    });
  });
  return { frames: [...frames.values()], frameIndexes };
}
