import { formatCountWithNoun, getOrThrow, type NonEmptyArray } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { GroupFrameView } from '../../../infra/render/architecture/view.ts';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type { Design, DesignComponent } from '../../model/design.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../../simulation/metrics.ts';
import { formatZoneLabel } from './faults.ts';
import type { DesignDiagramFindings } from './types.ts';

/**
 * Above this many boxes, healthy components are collapsed, because no layout fits forty boxes into the width
 * of a chat.
 */
export const MAX_EXPANDED_BOXES = 14;
/** A component is notable if its failure rate or its utilization reaches these values. */
const NOTABLE_THRESHOLDS = { failed: 0.01, utilization: 0.9 };

/** The components that are drawn as one box. */
export interface ComponentsInOneBox {
  readonly components: NonEmptyArray<DesignComponent>;
  /** The name of a collapsed box. It is absent for an ordinary component. */
  readonly collapsedName?: string;
  readonly frameIndex?: number;
}

/** The boxes and frames that the diagram will contain. */
export interface DiagramCollapsePlan {
  readonly boxes: readonly ComponentsInOneBox[];
  /** Maps a component's name to the index of its slot. */
  readonly boxIndexByName: ReadonlyMap<string, number>;
  readonly frames: readonly GroupFrameView[];
  readonly footnotes: readonly string[];
}

/**
 * Decides which components share a box. Components named in `notable` stay visible, and nothing is collapsed
 * in a design of at most `maxBoxes` components.
 */
export function planCollapsedBoxes(
  design: Design,
  annotations: DesignDiagramFindings,
  notable: ReadonlySet<string>,
  maxBoxes: number,
): DiagramCollapsePlan {
  const { components } = design;
  const isSmall = components.length <= maxBoxes;
  const groups = groupByLocation(components, (component) => component);
  let slots: ComponentsInOneBox[] = [];
  const collapsedKeys = new Set<string>();
  for (const component of components) {
    const key = getGroupKey(component);
    const members = getOrThrow(groups, key);
    if (isSmall || key === '' || members.length < 2 || members.some((p) => notable.has(p.name)))
      slots.push({ components: [component] });
    else if (!collapsedKeys.has(key))
      slots.push({ components: members, collapsedName: component.group ?? component.zone });
    collapsedKeys.add(key);
  }
  if (slots.length > maxBoxes) slots = collapseFurther(slots, design, notable, maxBoxes);
  return assignFrames(slots, components.length, annotations);
}

const getGroupKey = ({ zone, group }: DesignComponent): string =>
  zone === undefined && group === undefined ? '' : JSON.stringify([zone, group]);

function groupByLocation<T>(
  list: readonly T[],
  getComponent: (item: T) => DesignComponent,
): ReadonlyMap<string, NonEmptyArray<T>> {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of list) {
    const key = getGroupKey(getComponent(item));
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/**
 * Returns the components that must stay visible, since the diagram describes everything collapsed as healthy.
 */
export function findComponentsToKeepVisible(
  design: Design,
  measured: DesignRunMetrics,
  annotations: DesignDiagramFindings,
): Set<string> {
  const notable = new Set([
    ...annotations.affectedComponents,
    ...(annotations.bottleneck === undefined ? [] : [annotations.bottleneck]),
  ]);
  for (const { effect } of annotations.faults) if ('component' in effect) notable.add(effect.component);
  for (const component of measured.components) if (!isHealthy(component)) notable.add(component.name);
  for (const { name, kind } of design.components) if (kind === 'client') notable.add(name);
  return notable;
}

const isHealthy = ({
  requestCount,
  refused,
  throttled,
  errors,
  utilization,
}: DesignComponentMetrics): boolean =>
  utilization < NOTABLE_THRESHOLDS.utilization &&
  refused + throttled + errors <= requestCount * NOTABLE_THRESHOLDS.failed;

/**
 * Collapses more components. Callers of notable components stay expanded, as do as many ungrouped components
 * as fit.
 */
function collapseFurther(
  slots: readonly ComponentsInOneBox[],
  design: Design,
  notable: ReadonlySet<string>,
  maxBoxes: number,
): ComponentsInOneBox[] {
  const expanded = new Set(notable);
  for (const { from, to } of design.calls) if (notable.has(to)) expanded.add(from);
  const fixedCount = slots.filter(
    (slot) => slot.collapsedName !== undefined || expanded.has(slot.components[0].name),
  ).length;
  const ungrouped = listInCallOrder(design).filter(
    (name) => !expanded.has(name) && slots.some((slot) => isUngrouped(slot, name)),
  );
  for (const name of ungrouped.slice(0, Math.max(0, maxBoxes - fixedCount - 1))) expanded.add(name);
  const isCollapsible = (slot: ComponentsInOneBox) =>
    slot.collapsedName === undefined && !expanded.has(slot.components[0].name);
  const rest = groupByLocation(slots.filter(isCollapsible), (slot) => slot.components[0]);
  return slots.flatMap((slot): ComponentsInOneBox[] => {
    const members = isCollapsible(slot) ? getOrThrow(rest, getGroupKey(slot.components[0])) : [];
    if (members.length < 2) return [slot];
    if (members[0] !== slot) return [];
    const others = members.slice(1).flatMap(({ components }) => components);
    return [{ components: [...slot.components, ...others], collapsedName: 'Others' }];
  });
}

const isUngrouped = ({ components, collapsedName }: ComponentsInOneBox, name: string): boolean =>
  collapsedName === undefined && components[0].name === name && getGroupKey(components[0]) === '';

/** Lists component names in the order in which requests reach them. */
function listInCallOrder({ components, calls }: Design): string[] {
  const names = new Set(components.filter(({ kind }) => kind === 'client').map(({ name }) => name));
  // Iterating over a `Set` also visits the entries added during the loop.
  for (const name of names) for (const { from, to } of calls) if (from === name) names.add(to);
  return [...names];
}

function assignFrames(
  slots: readonly ComponentsInOneBox[],
  componentCount: number,
  annotations: DesignDiagramFindings,
): DiagramCollapsePlan {
  const frames: GroupFrameView[] = [];
  const frameIndexByKey = new Map<string, number>();
  const lost = new Set(
    annotations.faults.flatMap(({ effect }) =>
      effect.kind === 'lose-zone' ? [effect.zone.toLowerCase()] : [],
    ),
  );
  const getOrCreateFrame = (
    name: string,
    key: string,
    parentFrameIndex: number | undefined,
    isLost: boolean,
  ): number => {
    const existing = frameIndexByKey.get(key);
    if (existing !== undefined) return existing;
    frameIndexByKey.set(key, frames.length);
    return (
      frames.push({
        name: sanitizeLabel(name, 60),
        ...(parentFrameIndex !== undefined && { parentFrameIndex }),
        isLost,
      }) - 1
    );
  };
  const placed = slots.map((slot): ComponentsInOneBox => {
    const { zone, group } = slot.components[0];
    let frameIndex =
      zone === undefined
        ? undefined
        : getOrCreateFrame(
            formatZoneLabel(zone),
            JSON.stringify([zone]),
            undefined,
            lost.has(zone.toLowerCase()),
          );
    // A fully collapsed group needs no frame around its single box.
    if (group !== undefined && slot.collapsedName !== group)
      frameIndex = getOrCreateFrame(group, JSON.stringify([zone, group]), frameIndex, false);
    return frameIndex === undefined ? slot : { ...slot, frameIndex };
  });
  const hidden = slots.filter((slot) => slot.collapsedName !== undefined);
  const inside = sumBy(hidden, (slot) => slot.components.length);
  return {
    boxes: placed,
    boxIndexByName: new Map(
      slots.flatMap((slot, i) => slot.components.map((component) => [component.name, i] as const)),
    ),
    frames,
    footnotes:
      hidden.length === 0
        ? []
        : [
            `${inside} of ${componentCount} components were healthy and are collapsed into ${formatCountWithNoun(hidden.length, 'box', 'boxes')}.`,
          ],
  };
}
