/** How both the judge's diagram and the whiteboard use React Flow. */
import type { ReactFlowProps } from '@xyflow/react';
import { isEqual } from 'es-toolkit';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { ZOOM } from './viewport.ts';

export const FLOW_OPTIONS = {
  zoomOnDoubleClick: false,
  selectNodesOnDrag: false,
  // A hand moves a few pixels during a click.
  nodeDragThreshold: 3,
  connectOnClick: false,
  deleteKeyCode: null,
  multiSelectionKeyCode: ['Shift', 'Control', 'Meta'],
  panActivationKeyCode: null,
  minZoom: ZOOM.min,
  maxZoom: ZOOM.max,
} satisfies ReactFlowProps;

/** Reuses the items that haven't changed, so that React Flow redraws only the others during a drag. */
export function useStableItems<Item extends { id: string }>(items: Item[]): Item[] {
  const previous = useRef(new Map<string, Item>());
  const stable = items.map((item) => {
    const old = previous.current.get(item.id);
    return old && isEqual(old, item) ? old : item;
  });
  useEffect(() => {
    previous.current = new Map(stable.map((item) => [item.id, item]));
  });
  return stable;
}

type FlowHandlers = Pick<ReactFlowProps, Extract<keyof ReactFlowProps, `on${string}`>>;

/** Returns functions that never change but call the latest handlers. A new handler would redraw every node and edge. */
export function useStableHandlers(handlers: FlowHandlers): FlowHandlers {
  const latest = useRef(handlers);
  useLayoutEffect(() => {
    latest.current = handlers;
  });
  const [stable] = useState(() =>
    Object.fromEntries(
      Object.keys(handlers).map((name) => [
        name,
        (...args: unknown[]) => Reflect.apply(Reflect.get(latest.current, name), undefined, args),
      ]),
    ),
  );
  return stable;
}
