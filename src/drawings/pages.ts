/** Chooses one page of a text and reads it. Each drawing in the text is a page, and so is each page of a draw.io file. */
import { InvalidInputError, listCodeBlocks, normalizeText } from '@quorum/util';
import { measureUncompressedLength, removePictures } from '../lib/embedded-pictures.ts';
import { convertCanvasToDiagram } from './canvas.ts';
import { listDrawioPageNames, readDrawio } from './drawio.ts';
import { readExcalidraw } from './excalidraw.ts';
import { DRAWING_TOO_LARGE_MESSAGE, IMAGE_DRAWING_MESSAGE, MAX_DRAWING_BYTES } from './formats.ts';
import { joinAtJunctions } from './junctions.ts';
import { readMermaidDiagram } from './mermaid/read.ts';
import { extractObsidianScene } from './obsidian.ts';
import { checkDiagramSize, NothingToImportError, type ParsedDiagram } from './parsed-diagram.ts';
import { type FoundDrawing, findDrawings } from './recognize.ts';

interface Page {
  readonly drawing: FoundDrawing;
  /** Its place in a draw.io file, starting at 0. */
  readonly index: number;
  readonly name: string;
}

/** Each try reads a whole draw.io file again, so this bounds the time. */
const MAX_PAGES_TRIED = 10;

/**
 * Reads a drawing in any format.
 *
 * @param pageIndex It starts at 0. Without it, the first page that has something to import is read.
 * @returns The diagram, and a sentence that says which page it is if there are several.
 * @throws InvalidInputError, which says what to do, if the text has no drawing, or it is damaged, empty or too large.
 */
export function parseDiagram(
  text: string,
  pageIndex?: number,
): { diagram: ParsedDiagram; pageNotice?: string } {
  const pages = listPages(text);
  const noun = pages.every(({ drawing }) => drawing === pages[0]?.drawing) ? 'page' : 'diagram';
  let firstError: InvalidInputError | undefined;
  const candidates = [...pages.entries()];
  for (const [i, page] of candidates
    .slice(pageIndex ?? 0)
    .slice(0, pageIndex === undefined ? MAX_PAGES_TRIED : 1)) {
    const pageNotice = pages.length > 1 ? `This is ${noun} ${i + 1} of ${pages.length}.` : undefined;
    try {
      return { diagram: readPage(page), pageNotice };
    } catch (error) {
      if (!(error instanceof InvalidInputError) || !pageNotice) throw error;
      const located = new InvalidInputError(`${error.message} ${pageNotice}`);
      if (!(error instanceof NothingToImportError)) throw located;
      firstError ??= located;
    }
  }
  throw (
    firstError ??
    new InvalidInputError(`This file has no ${noun} ${(pageIndex ?? 0) + 1}. It has ${pages.length}.`)
  );
}

/** Lists the names of a text's pages, including those that can't be read. A page without a name has an empty one. */
export function listPageNames(text: string): readonly string[] {
  try {
    return listPages(text).map(({ name }) => name);
  } catch (error) {
    if (error instanceof InvalidInputError) return [];
    throw error;
  }
}

function listPages(source: string): Page[] {
  const text = normalizeText(removePictures(source));
  if (measureUncompressedLength(text) > MAX_DRAWING_BYTES)
    throw new InvalidInputError(DRAWING_TOO_LARGE_MESSAGE);
  const drawings = findDrawings(text);
  // Whoever imports a text says that it is a drawing, so it may be Mermaid without its first line.
  if (drawings.length === 0)
    drawings.push({ format: 'mermaid', ...(listCodeBlocks(text)[0] ?? { text, firstLine: 1 }) });
  const lines = drawings.length > 1 ? text.split('\n') : [];
  return drawings.flatMap((drawing, i) => {
    const above = lines.slice(drawings[i - 1]?.firstLine ?? 0, drawing.firstLine);
    const heading = above.findLast((line) => /^#{1,6} /.test(line))?.replace(/^#+ +/, '') ?? '';
    const names = drawing.format === 'drawio' ? listDrawioPageNames(drawing.text) : [];
    return (names.length > 0 ? names : ['']).map((name, index) => ({
      drawing,
      index,
      name: name || heading,
    }));
  });
}

function readPage({ drawing, index }: Page): ParsedDiagram {
  const diagram = readFormat(drawing, index);
  if (!diagram)
    throw new InvalidInputError(
      'This is not a drawing that can be imported. Use an `.excalidraw`, `.excalidraw.md` or `.drawio` file, shapes copied from either tool, or a Mermaid diagram, which must begin with a line such as `flowchart LR`.',
    );
  if (diagram.boxes.length === 0) throw new NothingToImportError('This diagram has no boxes to import.');
  for (const what of ['boxes', 'groups', 'arrows'] as const) checkDiagramSize(what, diagram[what].length);
  return joinAtJunctions(diagram);
}

function readFormat(drawing: FoundDrawing, pageIndex: number): ParsedDiagram | undefined {
  switch (drawing.format) {
    case 'image':
      throw new InvalidInputError(IMAGE_DRAWING_MESSAGE);
    case 'excalidraw':
      return convertCanvasToDiagram(readExcalidraw(drawing.text));
    case 'obsidian':
      return convertCanvasToDiagram(readExcalidraw(extractObsidianScene(drawing.text)));
    case 'drawio':
      return convertCanvasToDiagram(readDrawio(drawing.text, pageIndex));
    case 'mermaid':
      return readMermaidDiagram(drawing);
  }
}
