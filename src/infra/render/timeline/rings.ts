/** Draws who owns which keys as rings, each with a bar chart of the load per node. */

import type { KeyOwnership, KeyOwnershipAtMoment, StateStyle } from '@quorum/sim';
import { formatPercent, getElementOrThrow } from '@quorum/util';
import type { DiagramPoint } from '../architecture/place/diagram.ts';
import { type DiagramBuilder, roundPx } from '../diagram-layout.ts';
import { DIAGRAM_MARGIN_PX } from './captions.ts';
import { DIAGRAM_WIDTH_PX } from './frame.ts';
import { layoutExplanation, measureExplanationHeight } from './operations.ts';

const PANEL_WIDTH_PX = DIAGRAM_WIDTH_PX / 2 - DIAGRAM_MARGIN_PX;
const TITLE_HEIGHT_PX = 48;
/** The side of the square that holds a ring and the band around it. */
const RING_SIZE_PX = 300;
const RING = { radius: 108, width: 48 };
const MOVED_BAND = { radius: 143, width: 10 };
const MAX_BAR_WIDTH_PX = 130;
/** An arc that covers this share of the ring has room for its owner's name. */
const MIN_LABELED_ARC_SHARE = 0.06;
/** Colors repeat when there are more nodes than this, but every bar also has its node's name. */
const NODE_COLORS = ['strong', 'warning', 'good', 'accent', 'secondary', 'faded', 'bad', 'quiet'] as const;

export const measureKeyOwnershipHeight = (view: KeyOwnership | undefined): number =>
  view ? TITLE_HEIGHT_PX + RING_SIZE_PX + measureExplanationHeight(view.text) : 0;

export function layoutKeyOwnership(
  builder: DiagramBuilder,
  { rings, text }: KeyOwnership,
  top: number,
): void {
  layoutExplanation(builder, { left: DIAGRAM_MARGIN_PX }, text, layoutRings(builder, rings, top), false);
}

/**
 * Draws the snapshots, side by side if they fit, and returns the y coordinate below them. A node has the same color in
 * both, and the bars share one scale.
 */
export function layoutRings(builder: DiagramBuilder, rings: KeyOwnership['rings'], top: number): number {
  const loads = rings.flatMap((ring) => ring.loads);
  const nodes = [...new Set(loads.map(({ node }) => node))];
  const getColor = (node: string) => NODE_COLORS[nodes.indexOf(node) % NODE_COLORS.length] ?? 'quiet';
  const peakShare = Math.max(...loads.map(({ share }) => share));
  const columnCount = Math.floor(builder.width / PANEL_WIDTH_PX);
  const panelHeight = TITLE_HEIGHT_PX + RING_SIZE_PX;
  rings.forEach((ring, panel) => {
    const left = DIAGRAM_MARGIN_PX + (panel % columnCount) * PANEL_WIDTH_PX;
    const panelTop = top + Math.floor(panel / columnCount) * panelHeight;
    const y = panelTop + TITLE_HEIGHT_PX + RING_SIZE_PX / 2;
    const center = { x: left + RING_SIZE_PX / 2, y };
    builder.addText(ring.title, left, panelTop + 20, { size: 24, weight: 600 });
    layoutSectors(builder, center, ring.sectors, getColor);
    if (panel > 0) layoutMovedBand(builder, center, getElementOrThrow(rings, 0).sectors, ring.sectors);
    layoutLoadBars(builder, { x: left + RING_SIZE_PX + 52, y }, ring.loads, peakShare, getColor);
  });
  return top + Math.ceil(rings.length / columnCount) * panelHeight;
}

function layoutSectors(
  builder: DiagramBuilder,
  center: DiagramPoint,
  sectors: readonly string[],
  getColor: (node: string) => StateStyle,
): void {
  for (const [node, arcs] of groupIntoArcs(sectors)) {
    const stroke = getColor(node);
    builder.marks.push({ path: formatArcsPath(center, RING.radius, arcs), stroke, strokeWidth: RING.width });
    for (const { startTurns, endTurns } of arcs.filter(
      ({ startTurns, endTurns }) => endTurns - startTurns >= MIN_LABELED_ARC_SHARE,
    )) {
      const { x, y } = getPointOnCircle(center, RING.radius, (startTurns + endTurns) / 2);
      builder.addText(node, x, y, { paint: `on ${stroke}`, size: 24, weight: 700, align: 'center' });
    }
  }
}

function layoutMovedBand(
  builder: DiagramBuilder,
  center: DiagramPoint,
  before: readonly string[],
  after: readonly string[],
): void {
  const arcs = groupIntoArcs(after.map((node, i) => node !== before[i])).get(true);
  if (!arcs) return;
  const path = formatArcsPath(center, MOVED_BAND.radius, arcs);
  builder.marks.push({ path, stroke: 'text', strokeWidth: MOVED_BAND.width });
}

/** Draws one bar per node, starting at `x` and centered vertically on `y`. */
function layoutLoadBars(
  builder: DiagramBuilder,
  { x, y }: DiagramPoint,
  loads: KeyOwnershipAtMoment['loads'],
  peakShare: number,
  getColor: (node: string) => StateStyle,
): void {
  const rowHeight = Math.min(42, RING_SIZE_PX / loads.length);
  const size = Math.min(24, Math.floor(rowHeight - 4));
  loads.forEach(({ node, share }, row) => {
    const middle = y + (row - (loads.length - 1) / 2) * rowHeight;
    const width = roundPx((share / peakShare) * MAX_BAR_WIDTH_PX);
    builder.addText(node, x - 8, middle, { size, weight: 600, align: 'right' });
    builder.boxes.push({ x, y: roundPx(middle - size / 2), width, height: size, fill: getColor(node) });
    builder.addText(formatPercent(share), x + width + 8, middle, { size });
  });
}

/** A part of a ring, measured in turns clockwise from the top. */
interface HashRingArc {
  readonly startTurns: number;
  endTurns: number;
}

/** Joins adjacent sectors with the same value into arcs. */
function groupIntoArcs<T>(sectors: readonly T[]): Map<T, HashRingArc[]> {
  const arcsByValue = new Map<T, HashRingArc[]>();
  sectors.forEach((value, i) => {
    const arcs = arcsByValue.get(value) ?? [];
    arcsByValue.set(value, arcs);
    const endTurns = (i + 1) / sectors.length;
    if (sectors[i - 1] === value) getElementOrThrow(arcs, -1).endTurns = endTurns;
    else arcs.push({ startTurns: i / sectors.length, endTurns });
  });
  return arcsByValue;
}

const getPointOnCircle = ({ x, y }: DiagramPoint, radius: number, turns: number): DiagramPoint => ({
  x: roundPx(x + radius * Math.sin(2 * Math.PI * turns)),
  y: roundPx(y - radius * Math.cos(2 * Math.PI * turns)),
});

/** Each arc is drawn in two halves, because a single SVG arc cannot be a full circle. */
function formatArcsPath(center: DiagramPoint, radius: number, arcs: readonly HashRingArc[]): string {
  const formatPoint = (turns: number) => {
    const { x, y } = getPointOnCircle(center, radius, turns);
    return `${x},${y}`;
  };
  const curve = `A${radius},${radius},0,0,1,`;
  return arcs
    .map(
      ({ startTurns, endTurns }) =>
        `M${formatPoint(startTurns)}${curve}${formatPoint((startTurns + endTurns) / 2)}${curve}${formatPoint(endTurns)}`,
    )
    .join('');
}
