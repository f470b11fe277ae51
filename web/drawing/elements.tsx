/** Turns a drawing into React Flow's nodes and edges, and draws them. Sizes are in pixels. */
import {
  BaseEdge,
  type Edge,
  type EdgeProps,
  Handle,
  MarkerType,
  type Node,
  type NodeProps,
  Position,
} from '@xyflow/react';
import type { DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { formatPath } from '../../src/infra/render/drawing/geometry.ts';
import { layOutDrawing } from '../../src/infra/render/drawing/layout.ts';
import type { BoxShape, Drawing } from '../../src/lib/drawing.ts';
import { measureRoutes } from '../design/arrangement.ts';
import { Outline } from '../design/Outline.tsx';
import { wrapText } from '../design/text-wrap.ts';

type ItemNodeType = Node<{ text: string; shape?: BoxShape }, 'item'>;
type ArrowEdgeType = Edge<{ path: string; lines: readonly string[]; labelRect: DiagramRect }, 'arrow'>;

const ARROWHEAD = {
  type: MarkerType.ArrowClosed,
  color: 'var(--text-muted)',
  width: 30,
  height: 30,
  markerUnits: 'userSpaceOnUse',
};

function ItemNode({ data: { text, shape }, width = 0, height = 0, isConnectable }: NodeProps<ItemNodeType>) {
  return (
    <>
      <div className={shape ? 'box' : 'note'}>
        {shape && <Outline shape={shape} width={width} height={height} />}
        <span>{text}</span>
      </div>
      {Object.values(Position).map((side) => (
        <Handle key={side} id={side} type="source" position={side} isConnectable={isConnectable} />
      ))}
    </>
  );
}

function ArrowEdge({ data, markerStart, markerEnd }: EdgeProps<ArrowEdgeType>) {
  if (!data) return null;
  const { path, lines, labelRect } = data;
  return (
    <>
      <BaseEdge path={path} markerStart={markerStart} markerEnd={markerEnd} interactionWidth={24} />
      {lines.length > 0 && (
        <g className="arrow-label react-flow__edge-textwrapper">
          <rect className="react-flow__edge-textbg" {...labelRect} rx={4} />
          {lines.map((line, i) => (
            <text
              key={i}
              x={labelRect.x + labelRect.width / 2}
              y={labelRect.y + ((i + 0.5) * labelRect.height) / lines.length}
            >
              {line}
            </text>
          ))}
        </g>
      )}
    </>
  );
}

export const NODE_TYPES = { item: ItemNode };
export const EDGE_TYPES = { arrow: ArrowEdge };

/** Also returns `rects`, where each item's text is by its ID, and `areas`, which cover the whole drawing. */
export function createElements(drawing: Drawing) {
  const { items, arrows } = layOutDrawing(drawing, wrapText);
  const nodes = items.map(
    ({ id, x, y, width, height, text, lines, shape }): ItemNodeType => ({
      id,
      type: 'item',
      position: { x, y },
      width,
      height,
      measured: { width, height },
      ariaLabel: shape ? `${text}, ${shape}` : `Note: ${text}`,
      data: { text: shape ? lines.map((line) => line.trim()).join('\n') : text, shape },
    }),
  );
  const edges = arrows.map(
    ({ id, source, target, heads, label, corners, lines, labelRect }): ArrowEdgeType => {
      const kind = heads ? { none: 'Line', both: 'Two-way arrow' }[heads] : 'Arrow';
      return {
        id,
        type: 'arrow',
        source: source.id,
        target: target.id,
        ariaLabel: `${kind} from ${source.text} to ${target.text}${label && `: ${label}`}`,
        markerStart: heads === 'both' ? ARROWHEAD : undefined,
        markerEnd: heads === 'none' ? undefined : ARROWHEAD,
        data: { path: formatPath(corners), lines, labelRect },
      };
    },
  );
  const rects = new Map<string, DiagramRect>([
    ...items.map((item) => [item.id, item] as const),
    ...arrows.map(({ id, labelRect }) => [id, labelRect] as const),
  ]);
  return { nodes, edges, rects, areas: [...rects.values(), ...measureRoutes(arrows, [])] };
}
