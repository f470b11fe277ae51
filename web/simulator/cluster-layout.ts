/** Places a cluster's nodes, captions and message labels. All lengths are in px. */

import { requireDefined } from '@quorum/util';
import { clamp } from 'es-toolkit/math';
import { listCaptions, type NodeLane, type RunModel } from './run-model.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle around its center. */
type Box = Point & Size;

export interface TextBox extends Box {
  readonly text: string;
}

interface Placement extends Point {
  readonly lane: NodeLane;
  /** The width that the node's caption can take without touching a neighbor's. */
  readonly room: number;
  readonly hasCaptionAbove: boolean;
}

export interface PlacedNode extends Placement, Size {
  readonly nameLines: readonly string[];
}

export type ClusterLayout = ReturnType<typeof layoutCluster>;

/** These are estimates, because the font is the system's. */
const CHARACTER_WIDTH = { name: 7.2, caption: 6.3 };
export const LINE_HEIGHT = 14;
/** There is room for this many tiers, with this many nodes in each. */
const MAX_GRID_SIZE = 5;
/** A label sits this far to the side of its link, so that the message can be seen to pass. */
const LABEL_OFFSET = 20;
/** The room for the clients above a ring, or to its left. */
const CLIENT_STRIP = { width: 110, height: 68 };

/** Requests flow from left to right, or from top to bottom on a phone. */
const isUpright = ({ width, height }: Size) => width < height * 1.3;

export function layoutCluster(model: RunModel, size: Size) {
  const tiers = findTiers(model);
  const placements = tiers ? placeTiers(tiers, size) : placeRingAndClients(model.lanes, size);
  const height = clamp(size.height / Math.max(model.lanes.length, 9), 30, 46);
  const nodes = placements.map((placement): PlacedNode => {
    const { name } = placement.lane;
    const nameLines = measureName(name) > placement.room * 0.65 ? name.split(/ (?=\S+$)/) : [name];
    const nameWidth = Math.max(...nameLines.map(measureName));
    const width = Math.max(height, clamp(placement.room - 6, nameWidth, nameWidth + 16));
    return { ...placement, x: keepInside(placement.x, width + 8, size), width, height, nameLines };
  });
  const nodesById = new Map(nodes.map((node) => [node.lane.id, node]));
  const locate = (id: string) => requireDefined(nodesById.get(id), `the node ${id}`);
  return { ...size, nodes, isRing: !tiers, locate };
}

const measureName = (name: string) => name.length * CHARACTER_WIDTH.name;

const keepInside = (x: number, width: number, drawing: Size) =>
  clamp(x, width / 2, drawing.width - width / 2);

/**
 * Groups the nodes by role, such as proposers, acceptors and learners. Returns undefined unless every link joins
 * neighboring tiers, because any other link could pass through a node.
 */
function findTiers({ lanes, links }: RunModel): NodeLane[][] | undefined {
  const servers = lanes.filter(({ hasLane }) => hasLane);
  const clients = lanes.filter(({ hasLane }) => !hasLane);
  const roles = [...Map.groupBy(servers, ({ role }) => role).values()];
  const backEnds = roles.slice(1).flat();
  const isBehind = (client: NodeLane) =>
    backEnds.some(({ id }) => links.some((link) => link.includes(id) && link.includes(client.id)));
  const tiers = [clients.filter((client) => !isBehind(client)), ...roles, clients.filter(isBehind)].filter(
    ({ length }) => length > 0,
  );
  const findTier = (node: string) => tiers.findIndex((tier) => tier.some(({ id }) => id === node));
  const isLayered = links.every(([a, b]) => Math.abs(findTier(a) - findTier(b)) === 1);
  return isLayered && [tiers, ...tiers].every(({ length }) => length <= MAX_GRID_SIZE) ? tiers : undefined;
}

function placeTiers(tiers: readonly NodeLane[][], size: Size): Placement[] {
  const [length, margin] = isUpright(size) ? [size.height, 42] : [size.width, size.width / 9];
  const gap = (length - 2 * margin) / Math.max(1, tiers.length - 1);
  return tiers.flatMap((tier, i) =>
    placeTier(tier, size, length / 2 + (i - (tiers.length - 1) / 2) * gap, gap),
  );
}

/** Spreads nodes over a row or a column that is `depth` thick, and whose middle is `offset` from the drawing's edge. */
function placeTier(tier: readonly NodeLane[], size: Size, offset: number, depth: number): Placement[] {
  return tier.map((lane, i) => {
    const share = (i + 0.5) / tier.length;
    // Captions face outward, away from the links.
    const hasCaptionAbove = isUpright(size) ? offset < depth : share < 0.5;
    const y = LINE_HEIGHT + (size.height - 2 * LINE_HEIGHT) * share;
    return isUpright(size)
      ? { lane, hasCaptionAbove, x: size.width * share, y: offset, room: size.width / tier.length }
      : { lane, hasCaptionAbove, x: offset, y, room: depth };
  });
}

/** Peers go on an ellipse. Their clients get a strip of their own, unless that would crowd the peers. */
function placeRingAndClients(lanes: readonly NodeLane[], size: Size): Placement[] {
  const peers = lanes.filter(({ hasLane }) => hasLane);
  const clients = lanes.filter(({ hasLane }) => !hasLane);
  if (peers.length < 3 || clients.length === 0 || clients.length > 4)
    return placeRing(lanes, { x: 0, y: 0 }, size);
  const depth = isUpright(size) ? CLIENT_STRIP.height : CLIENT_STRIP.width;
  const corner = isUpright(size) ? { x: 0, y: depth } : { x: depth, y: 0 };
  return [...placeRing(peers, corner, size), ...placeTier(clients, size, depth * 0.6, depth)];
}

/** Fills the drawing from `corner` to its bottom right. */
function placeRing(lanes: readonly NodeLane[], corner: Point, size: Size): Placement[] {
  const [width, height] = [size.width - corner.x, size.height - corner.y];
  const start = lanes.length === 2 ? -Math.PI : -Math.PI / 2;
  // An odd ring has no node at the very bottom, so it can be taller.
  const lowest = lanes.length % 2 === 1 ? Math.cos(Math.PI / lanes.length) : 1;
  const margin = clamp(size.height / 8, 36, 46);
  const radiusY = (height - 2 * margin) / (1 + lowest);
  const radiusX = Math.min(width / 2 - 52, radiusY * 2.6, width * 0.38);
  return lanes.map((lane, i) => {
    const angle = start + (2 * Math.PI * i) / lanes.length;
    return {
      lane,
      x: corner.x + width / 2 + radiusX * Math.cos(angle),
      y: corner.y + margin + radiusY * (1 + Math.sin(angle)),
      room: (5.5 * radiusX) / lanes.length,
      hasCaptionAbove: Math.sin(angle) < -0.01,
    };
  });
}

/** Returns the point that is a share of the way from one node's edge to another's, and `offset` to the side. */
export function interpolate(from: Box, to: Box, share: number, offset = 0): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length === 0) return from;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const measureToEdge = ({ width, height }: Size) =>
    Math.min(width / Math.abs(dx), height / Math.abs(dy), width) / 2 + 8;
  const distance = measureToEdge(from) + share * (length - measureToEdge(from) - measureToEdge(to));
  return { x: from.x + dx * distance - dy * offset, y: from.y + dy * distance + dx * offset };
}

function placeText(text: string, { x, y }: Point, drawing: Size): TextBox {
  const width = text.length * CHARACTER_WIDTH.caption + 8;
  return { text, x: keepInside(x, width, drawing), y, width, height: LINE_HEIGHT + 4 };
}

/** Places the fullest of a node's captions that fits, or else the shortest. */
export function placeCaption(node: PlacedNode, timeUs: number, drawing: Size): TextBox {
  const captions = listCaptions(node.lane, timeUs);
  const text =
    captions.find(({ length }) => length * CHARACTER_WIDTH.caption <= node.room) ?? captions.at(-1);
  const y = node.y + (node.height / 2 + 12) * (node.hasCaptionAbove ? -1 : 1);
  return placeText(text ?? '', { x: node.x, y }, drawing);
}

const isOverlapping = (a: Box, b: Box) =>
  2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;

/** Finds a spot beside a link that is clear of `taken`, if there is one. A label stays there, since moving text is hard to read. */
export function placeLabel(
  text: string,
  [from, to]: readonly [Box, Box],
  taken: readonly Box[],
  drawing: Size,
) {
  return [0.5, 0.7, 0.3]
    .map((share) => placeText(text, interpolate(from, to, share, LABEL_OFFSET), drawing))
    .find((box) => !taken.some((other) => isOverlapping(box, other)));
}
