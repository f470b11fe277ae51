import type { Brief, FlowDesign } from '@quorum/judge/notation';
import { useMemo } from 'react';
import type { DesignSource } from '../design/clipboard.ts';
import { type CanvasEdit, DesignCanvas } from '../design/DesignCanvas.tsx';
import type { DesignOutline } from '../design/layout.ts';
import { canFitReadably, measureRoom } from '../design/viewport.ts';
import { useElementSize } from '../lib/element-size.ts';
import type { ArrangementBinding } from '../lib/synced-drafts.ts';
import { cropToStep, type DiagramFocus, outlineFlowDesign } from './outline.ts';

/** A larger diagram could freeze the page. The time to lay out and draw one depends only on its size. */
const MAX_DIAGRAM_SIZE = { components: 40, calls: 60 };

interface FlowDiagramProps {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly source?: DesignSource;
  readonly arrangement?: ArrangementBinding;
  readonly focus?: DiagramFocus;
  /** Makes it a picture without controls. If the whole design would be too small to read, it shows only the step. */
  readonly isPicture?: boolean;
  /** Called when the user drags an arrow or deletes boxes. Without it, neither is possible. */
  onEdit?(edit: CanvasEdit): void;
}

/** The components of a design, with the arrows that its statements imply. */
export default function FlowDiagram({
  brief,
  design,
  source,
  arrangement,
  focus,
  isPicture,
  onEdit,
}: FlowDiagramProps) {
  const outline = useMemo(() => outlineFlowDesign(brief, design, focus), [brief, design, focus]);
  if (
    outline.components.length > MAX_DIAGRAM_SIZE.components ||
    outline.calls.length > MAX_DIAGRAM_SIZE.calls
  )
    return <p className="panel">This design is too large to draw.</p>;
  if (isPicture) return <StepPicture outline={outline} />;
  return <DesignCanvas design={outline} source={source} arrangement={arrangement} onEdit={onEdit} />;
}

function StepPicture({ outline }: { readonly outline: DesignOutline }) {
  const [container, { width, height }] = useElementSize<HTMLDivElement>();
  const room = measureRoom(width, height, true);
  const shown = [outline, cropToStep(outline)].find((one) => canFitReadably(one, room));
  return (
    <div ref={container} className="step-picture">
      <DesignCanvas design={shown ?? cropToStep(outline, true)} isStatic />
    </div>
  );
}
