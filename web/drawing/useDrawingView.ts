import { useReactFlow } from '@xyflow/react';
import { clamp } from 'es-toolkit';
import { useEffect, useEffectEvent, useState } from 'react';
import type { DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { getCenter, measureBounds } from '../../src/infra/render/drawing/geometry.ts';
import { computeViewport, getZoomToFit, measureRoom, ZOOM } from '../design/viewport.ts';
import { useElementSize } from '../lib/element-size.ts';

/**
 * Chooses what is in view. A watcher always gets the whole drawing. Whoever draws starts with all of it too, and the view
 * then moves only as far as it must to show what they are typing.
 *
 * @param rects The areas that the drawing covers.
 */
export function useDrawingView(
  rects: readonly DiagramRect[],
  editedRect: DiagramRect | undefined,
  isWatching: boolean,
) {
  const [pane, { width, height }] = useElementSize<HTMLDivElement>();
  const flow = useReactFlow();
  const [fitRequestCount, setFitRequestCount] = useState(0);
  const room = measureRoom(width, height);
  const bounds = rects.length > 0 ? measureBounds(rects) : undefined;

  const fitView = useEffectEvent(() => {
    if (!bounds) return;
    const zoom = clamp(getZoomToFit(bounds, room), ZOOM.min, 1);
    flow.setViewport(computeViewport(bounds, room, zoom, getCenter(rects[0] ?? bounds)));
  });
  const fitKey =
    width > 0 && flow.viewportInitialized && JSON.stringify([width, isWatching && [height, bounds]]);
  useEffect(() => {
    if (fitKey) fitView();
  }, [fitKey]);
  useEffect(() => {
    if (fitRequestCount > 0) fitView();
  }, [fitRequestCount]);

  function reveal(rect: DiagramRect) {
    const { x, y, zoom } = flow.getViewport();
    flow.setViewport({
      x: clamp(x, -rect.x * zoom, width - (rect.x + rect.width) * zoom),
      y: clamp(y, -rect.y * zoom, height - (rect.y + rect.height) * zoom),
      zoom,
    });
  }
  const revealEdited = useEffectEvent(() => editedRect && reveal(editedRect));
  const revealKey = editedRect && JSON.stringify([editedRect, height]);
  useEffect(() => {
    if (revealKey) revealEdited();
  }, [revealKey]);

  return {
    pane,
    reveal,
    /** Shows everything after the next render, which includes a change that was just made. */
    showAll: () => setFitRequestCount((count) => count + 1),
    /** In the drawing's coordinates. */
    measureVisibleArea(): DiagramRect {
      const { x, y, zoom } = flow.getViewport();
      return {
        x: (room.x - x) / zoom,
        y: (room.y - y) / zoom,
        width: room.width / zoom,
        height: room.height / zoom,
      };
    },
  };
}
