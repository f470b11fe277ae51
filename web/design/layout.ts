import { Graph, layout } from '@dagrejs/dagre';
import type { GraphArrow, GraphBox } from '@quorum/judge/notation';
import type { BoxStress } from '@quorum/judge/stress-report';
import {
  type DiagramPoint,
  MAX_PLACED,
  placeDiagram,
} from '../../src/infra/render/architecture/place/index.ts';
import { LABEL_HEIGHT, measureLabelWidth } from '../../src/infra/render/drawing/geometry.ts';

export const NODE_SIZE = { width: 184, height: 72 } as const;
const MAX_LABEL_LENGTH = 26;
/** This bounds the time that the simpler layout of a large design takes. Further calls are drawn, but do not affect positions. */
const MAX_RANKED_CALLS = 100;

/** What the canvas draws of a design. */
export interface DesignOutline {
  readonly title: string;
  readonly components: readonly OutlineComponent[];
  readonly calls: readonly (GraphArrow & {
    /** Makes the arrow stand out or fade, without moving anything. */
    readonly emphasis?: 'active' | 'muted';
    /** Is shown in place of `label`, which still decides the layout. */
    readonly activeLabel?: string;
    /** The current step travels against the call, as a reply does, so the arrowhead is at the caller. */
    readonly isReversed?: boolean;
  })[];
}

export interface OutlineComponent extends GraphBox {
  /** What a stress test found. */
  readonly stress?: BoxStress;
  /** Marks the component as part of a step that is being played, with a few words on what happens there. */
  readonly activity?: { readonly label?: string; readonly hasFailed?: boolean };
}

export interface CallEdgeRoute {
  readonly corners: readonly DiagramPoint[];
  /** It is absent if there is no room for a label. */
  readonly labelPosition?: DiagramPoint;
}

export interface DesignLayout {
  /** One position for each component, and one label and route for each call. */
  readonly nodePositions: readonly DiagramPoint[];
  readonly edgeLabels: readonly string[];
  readonly routes: readonly CallEdgeRoute[];
}

/** Everything that a layout depends on. Most edits leave it unchanged, so they need no new layout. */
export interface DesignGraph {
  readonly nodeCount: number;
  /** `sourceIndex` and `targetIndex` are indexes of components. */
  readonly edges: readonly {
    readonly sourceIndex: number;
    readonly targetIndex: number;
    readonly label: string;
  }[];
}

export const shortenLabel = (label: string): string =>
  label.length > MAX_LABEL_LENGTH ? `${label.slice(0, MAX_LABEL_LENGTH - 1)}…` : label;

export function toDesignGraph(design: DesignOutline): DesignGraph {
  const findIndex = (name: string) => design.components.findIndex((component) => component.name === name);
  return {
    nodeCount: design.components.length,
    edges: design.calls.map(({ from, to, label }) => ({
      sourceIndex: findIndex(from),
      targetIndex: findIndex(to),
      label: shortenLabel(label),
    })),
  };
}

/** Lays out a graph as chat's diagrams are, within `width` pixels if possible. */
export function layOutGraph({ nodeCount, edges }: DesignGraph, width: number): DesignLayout {
  const edgeLabels = edges.map(({ label }) => label);
  const boxes = Array.from({ length: nodeCount }, () => NODE_SIZE);
  if (nodeCount === 0) return { nodePositions: [], edgeLabels, routes: [] };
  if (nodeCount > MAX_PLACED.components || edges.length > MAX_PLACED.calls) {
    const graph = new Graph().setGraph({ ranksep: 70, nodesep: 30 });
    for (const [i, box] of boxes.entries()) graph.setNode(String(i), { ...box });
    for (const { sourceIndex, targetIndex } of edges.slice(0, MAX_RANKED_CALLS))
      graph.setEdge(String(sourceIndex), String(targetIndex), {});
    layout(graph);
    const centers: DiagramPoint[] = boxes.map((_, i) => graph.node(String(i)));
    return { nodePositions: centers.map(({ x, y }) => ({ x, y })), edgeLabels, routes: [] };
  }
  const arrows = edges.map(({ sourceIndex, targetIndex, label }) => ({
    fromBoxIndex: sourceIndex,
    toBoxIndex: targetIndex,
    width: measureLabelWidth(label),
  }));
  // Arrows of the same style would share a segment, and then a click could not tell them apart.
  const placement = placeDiagram({ boxes, arrows, labelHeight: LABEL_HEIGHT }, width, String);
  return {
    nodePositions: placement.boxes.map(({ x, y }) => ({ x, y })),
    edgeLabels,
    routes: placement.arrows.map((corners, i) => ({
      corners,
      labelPosition: placement.labels[i],
    })),
  };
}
