/**
 * Imports an Excalidraw, draw.io or Mermaid drawing into the design for a problem. It does no I/O, so chat, the command
 * line and the browser all run it.
 *
 * Reading order:
 * 1. A reader (`excalidraw.ts` or `drawio.ts` with `canvas.ts`, or `mermaid/`) produces a parsed diagram (`parsed-diagram.ts`).
 *    `obsidian.ts` first takes an Excalidraw scene out of a note.
 * 2. `proposal.ts` proposes a type for each box, from the words in `vocabulary.ts`. `replicas.ts` finds the copies of a store.
 * 3. `components.ts` writes the confirmed boxes into the design.
 * 4. `board.ts` puts a parsed diagram on the whiteboard instead, with the notes from `notes.ts`,
 *    at the positions that `placement.ts` chooses.
 *
 * `formats.ts` recognizes a drawing without loading any of these.
 */
import { InvalidInputError, normalizeText } from '@quorum/util';
import { type Canvas, convertCanvasToDiagram } from './canvas.ts';
import { readDrawio } from './drawio.ts';
import { readExcalidraw } from './excalidraw.ts';
import {
  DRAWING_TOO_LARGE_MESSAGE,
  detectDrawingFormat,
  IMAGE_DRAWING_MESSAGE,
  MAX_DRAWING_BYTES,
} from './formats.ts';
import { readMermaidDiagram } from './mermaid/read.ts';
import { extractObsidianScene } from './obsidian.ts';
import { checkDiagramSize, type ParsedDiagram } from './parsed-diagram.ts';
import { type ProposedBox, proposeBoxes } from './proposal.ts';

export interface ImportProposal {
  readonly boxes: readonly ProposedBox[];
  /** Says which page was read, if the file has several. */
  readonly pageNotice?: string;
}

/**
 * Proposes a component for each box of a drawing.
 *
 * @param pageIndex The page of a draw.io file, starting at 0.
 * @throws InvalidInputError, which says what to do, if the text is no drawing, or is damaged, empty or too large.
 */
export function importDrawing(text: string, pageIndex = 0): ImportProposal {
  const { diagram, pageNotice } = parseDiagram(text, pageIndex);
  return { boxes: proposeBoxes(diagram), pageNotice };
}

/** Reads a drawing in any format. It throws what `importDrawing` does. */
export function parseDiagram(
  text: string,
  pageIndex: number,
): { diagram: ParsedDiagram; pageNotice?: string } {
  const canvas = readCanvas(text, pageIndex);
  const diagram = canvas ? convertCanvasToDiagram(canvas) : readMermaidDiagram(text);
  if (!diagram)
    throw new InvalidInputError(
      'This is not a drawing that can be imported. Use an `.excalidraw`, `.excalidraw.md` or `.drawio` file, shapes copied from either tool, or a Mermaid diagram, which must begin with a line such as `flowchart LR`.',
    );
  if (diagram.boxes.length === 0) throw new InvalidInputError('This diagram has no boxes to import.');
  for (const what of ['boxes', 'groups', 'arrows'] as const) checkDiagramSize(what, diagram[what].length);
  const pageCount = canvas?.pageNames?.length ?? 1;
  return {
    diagram,
    pageNotice: pageCount > 1 ? `This is page ${pageIndex + 1} of ${pageCount}.` : undefined,
  };
}

/** Lists the pages of a draw.io file, even if the first is empty. Any other text has none. */
export function listPageNames(text: string): readonly string[] {
  try {
    return readCanvas(text, 0)?.pageNames ?? [];
  } catch (error) {
    if (error instanceof InvalidInputError) return [];
    throw error;
  }
}

/**
 * Reads the shapes of an Excalidraw or draw.io drawing, or returns `undefined` for any other text.
 *
 * @throws InvalidInputError if the text is an image, damaged or too large.
 */
function readCanvas(text: string, pageIndex: number): Canvas | undefined {
  const format = detectDrawingFormat(text);
  if (format === 'image') throw new InvalidInputError(IMAGE_DRAWING_MESSAGE);
  if (text.length > MAX_DRAWING_BYTES) throw new InvalidInputError(DRAWING_TOO_LARGE_MESSAGE);
  if (format === 'excalidraw') return readExcalidraw(text.trim());
  if (format === 'obsidian') return readExcalidraw(extractObsidianScene(normalizeText(text)));
  return format === 'drawio' ? readDrawio(text.trim(), pageIndex) : undefined;
}
