/**
 * Imports an Excalidraw, draw.io or Mermaid drawing into the design for a problem. It does no I/O, so chat, the command
 * line and the browser all run it.
 *
 * Reading order:
 * 1. `recognize.ts` finds the drawings in a text without loading any of the rest, and `pages.ts` chooses one.
 *    Its reader (`excalidraw.ts` or `drawio.ts` with `canvas.ts`, or `mermaid/`) produces a parsed diagram
 *    (`parsed-diagram.ts`). `obsidian.ts` first takes an Excalidraw scene out of a note.
 *    `arrowheads.ts`, `junctions.ts` and `groups.ts` find the boxes that each arrow really joins.
 * 2. `proposal.ts` proposes a type for each box, from the words in `vocabulary.ts`. `replicas.ts` finds the copies of a store.
 * 3. `components.ts` writes the confirmed boxes into the design.
 * 4. `board.ts` puts a parsed diagram on the whiteboard instead, with the notes from `notes.ts`,
 *    at the positions that `placement.ts` chooses.
 */
import { parseDiagram } from './pages.ts';
import { type ProposedBox, proposeBoxes } from './proposal.ts';

export interface ImportProposal {
  readonly boxes: readonly ProposedBox[];
  /** Says which page or diagram was read, if the text has several. */
  readonly pageNotice?: string;
}

/** Proposes a component for each box of a drawing. It takes and throws what `parseDiagram` does. */
export function importDrawing(text: string, pageIndex?: number): ImportProposal {
  const { diagram, pageNotice } = parseDiagram(text, pageIndex);
  return { boxes: proposeBoxes(diagram), pageNotice };
}
