/** Decides what a text is where either a drawing or a design may be sent. It takes linear time. */
import { extractDesign } from '@quorum/judge/notation';
import { hasDrawing } from './recognize.ts';

const FLOW_LINE = /^[ \t]*on \w.*:/m;

/** Notes may have both. If one of their code blocks has a flow, the drawing only illustrates that design. */
export function isDrawingRatherThanDesign(text: string): boolean {
  if (!hasDrawing(text)) return false;
  const design = extractDesign(text);
  return !FLOW_LINE.test(design) || hasDrawing(design);
}
