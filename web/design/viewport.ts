/** Chooses the part of a diagram that is in view. Sizes are in pixels. */
import { clamp } from 'es-toolkit';
import type { DiagramPoint, DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { measureBounds } from '../../src/infra/render/drawing/geometry.ts';
import { measureRoutes, toBox } from './arrangement.ts';
import { type DesignOutline, layOutGraph, toDesignGraph } from './layout.ts';

/** At the readable zoom, text of 13 px appears at 11 px. A whiteboard goes below it only if the user zooms out. */
export const ZOOM = { min: 0.1, readable: 0.85, fit: 1.15, max: 2 };

/** Returns the part of a pane that is inside its margins and above its controls. A picture has no controls. */
export const measureRoom = (width: number, height: number, isPicture = false): DiagramRect =>
  isPicture
    ? { x: 8, y: 8, width: width - 16, height: height - 28 }
    : { x: 16, y: 16, width: width - 32, height: height - 66 };

/** There are only a few widths, so that resizing the pane rarely changes the layout. */
export const chooseLayoutWidth = (room: DiagramRect): number =>
  Math.max(420, Math.floor(room.width / ZOOM.readable / 100) * 100);

export const getZoomToFit = (bounds: DiagramRect, room: DiagramRect): number =>
  Math.min(room.width / bounds.width, room.height / bounds.height);

/** Whether the whole of a design's automatic layout fits at the readable zoom. */
export function canFitReadably(design: DesignOutline, room: DiagramRect): boolean {
  const { nodePositions, routes, edgeLabels } = layOutGraph(toDesignGraph(design), chooseLayoutWidth(room));
  const bounds = measureBounds([...nodePositions.map(toBox), ...measureRoutes(routes, edgeLabels)]);
  return getZoomToFit(bounds, room) >= ZOOM.readable;
}

/** Centers a diagram that fits. One that doesn't fills the room, with `focus` as close to the middle as it can be. */
export function computeViewport(bounds: DiagramRect, room: DiagramRect, zoom: number, focus: DiagramPoint) {
  const computeOffset = (axis: 'x' | 'y', size: 'width' | 'height') => {
    const start = room[axis] - bounds[axis] * zoom;
    const spare = room[size] - bounds[size] * zoom;
    if (spare >= 0) return start + spare / 2;
    return clamp(room[axis] + room[size] / 2 - focus[axis] * zoom, start + spare, start);
  };
  return { x: computeOffset('x', 'width'), y: computeOffset('y', 'height'), zoom };
}
