import type { Brief, FlowDesign } from '@quorum/judge/notation';
import { useMemo } from 'react';
import type { DesignSource } from '../design/clipboard.ts';
import { type CanvasEdit, DesignCanvas } from '../design/DesignCanvas.tsx';
import { MAX_DIAGRAM_SIZE } from '../design/diagram-size.ts';
import type { WhiteboardBinding } from '../lib/synced-drafts.ts';
import { type DiagramFocus, outlineFlowDesign } from './outline.ts';

interface FlowDiagramProps {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly source?: DesignSource;
  readonly whiteboard?: WhiteboardBinding;
  readonly focus?: DiagramFocus;
  /** Called when the user drags an arrow or deletes boxes. Without it, neither is possible. */
  onEdit?(edit: CanvasEdit): void;
}

/** The components of a design, with the arrows that its statements imply. */
export default function FlowDiagram({ brief, design, source, whiteboard, focus, onEdit }: FlowDiagramProps) {
  const outline = useMemo(() => outlineFlowDesign(brief, design, focus), [brief, design, focus]);
  if (
    outline.components.length > MAX_DIAGRAM_SIZE.components ||
    outline.calls.length > MAX_DIAGRAM_SIZE.calls
  )
    return <p className="panel">This design is too large to draw.</p>;
  return <DesignCanvas design={outline} source={source} whiteboard={whiteboard} onEdit={onEdit} />;
}
