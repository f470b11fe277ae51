/**
 * The entry point for importing a drawing. A reader (`excalidraw.ts`, `drawio.ts` or `../mermaid/`) produces a sketch,
 * `proposal.ts` proposes components and calls for it, and `proposal-text.ts` writes them in the notation.
 */
import { readMermaidDiagram } from './mermaid/read.ts';
import { checkDesignTextSize, extractDesignText } from '../design/text/parse.ts';
import { type Canvas, convertCanvasToSketch } from './canvas.ts';
import { readDrawio } from './drawio.ts';
import { readExcalidraw } from './excalidraw.ts';
import { DRAWING_TOO_LARGE_MESSAGE, detectDrawingFormat, MAX_DRAWING_BYTES } from './formats.ts';
import { type ImportProposal, proposeImport } from './proposal.ts';
import { UnreadableDiagramError } from './sketch.ts';

export const NOT_A_DRAWING_MESSAGE =
  'This is not a drawing that can be imported. Use an `.excalidraw` or `.drawio` file, shapes copied from either tool, or a Mermaid diagram.';

/**
 * Reads the shapes of an Excalidraw or draw.io drawing, or returns `undefined` for any other text.
 *
 * @throws UnreadableDiagramError if the text is an image, damaged or too large.
 */
export function readCanvas(text: string, pageIndex = 0): Canvas | undefined {
  const format = detectDrawingFormat(text);
  if (format === 'image')
    throw new UnreadableDiagramError(
      1,
      'An image or other binary file has no boxes and arrows that can be read. Save the drawing as an `.excalidraw` or `.drawio` file instead.',
    );
  if (text.length > MAX_DRAWING_BYTES) throw new UnreadableDiagramError(1, DRAWING_TOO_LARGE_MESSAGE);
  if (format === 'excalidraw') return readExcalidraw(text.trim());
  return format === 'drawio' ? readDrawio(text.trim(), pageIndex) : undefined;
}

/** Lists the pages of a draw.io file, even if the first is empty. Any other text has none. */
export function listPageNames(text: string): readonly string[] {
  try {
    return readCanvas(text)?.pageNames ?? [];
  } catch (error) {
    if (error instanceof UnreadableDiagramError) return [];
    throw error;
  }
}

/**
 * Proposes a design for an Excalidraw, draw.io or Mermaid drawing.
 *
 * @param pageIndex The page of a draw.io file, starting at 0.
 * @returns The proposal, or `undefined` if the text is none of those.
 * @throws UnreadableDiagramError, which says what to do, if the text is an image, damaged, empty or too large.
 */
export function importDrawing(text: string, pageIndex = 0): ImportProposal | undefined {
  const canvas = readCanvas(text, pageIndex);
  if (!canvas) {
    const diagram = extractDesignText(text);
    checkDesignTextSize(diagram);
    const sketch = readMermaidDiagram(diagram);
    return sketch && proposeImport(sketch);
  }
  const { pageNames = [] } = canvas;
  const proposal = proposeImport(convertCanvasToSketch(canvas));
  const pageWarnings =
    pageNames.length > 1
      ? [`This is page ${pageIndex + 1} of ${pageNames.length}. A design is one page.`]
      : [];
  return { ...proposal, warnings: [...pageWarnings, ...proposal.warnings] };
}
