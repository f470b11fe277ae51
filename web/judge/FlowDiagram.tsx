import type { Brief, FlowDesign } from '@quorum/judge/notation';
import { useMemo } from 'react';
import type { DesignSource } from '../design/clipboard.ts';
import { type CanvasEdit, DesignCanvas } from '../design/DesignCanvas.tsx';
import { MAX_DIAGRAM_SIZE } from '../design/diagram-size.ts';
import type { WhiteboardBinding } from '../lib/synced-drafts.ts';
import { cropToStep, type DiagramFocus, outlineFlowDesign } from './outline.ts';

interface FlowDiagramProps {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly source?: DesignSource;
  readonly whiteboard?: WhiteboardBinding;
  readonly focus?: DiagramFocus;
  /** Makes it a picture without controls. If the design has more boxes than this, it shows only those of the step. */
  readonly picture?: { readonly maxBoxes: number; readonly isOneRow?: boolean };
  /** Called when the user drags an arrow or deletes boxes. Without it, neither is possible. */
  onEdit?(edit: CanvasEdit): void;
}

/** The components of a design, with the arrows that its statements imply. */
export default function FlowDiagram({
  brief,
  design,
  source,
  whiteboard,
  focus,
  picture,
  onEdit,
}: FlowDiagramProps) {
  const outline = useMemo(() => outlineFlowDesign(brief, design, focus), [brief, design, focus]);
  if (
    outline.components.length > MAX_DIAGRAM_SIZE.components ||
    outline.calls.length > MAX_DIAGRAM_SIZE.calls
  )
    return <p className="panel">This design is too large to draw.</p>;
  if (picture) {
    const shown =
      outline.components.length > picture.maxBoxes ? cropToStep(outline, picture.isOneRow) : outline;
    return <DesignCanvas design={shown} isStatic />;
  }
  return <DesignCanvas design={outline} source={source} whiteboard={whiteboard} onEdit={onEdit} />;
}
