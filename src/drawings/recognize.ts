/**
 * Finds the drawings in a file or a message, without loading their readers. It runs on the main thread, so everything
 * here takes linear time.
 */
import { normalizeText } from '@quorum/util';
import { findMermaidDiagrams } from './mermaid/find.ts';

export interface FoundDrawing {
  readonly format: 'excalidraw' | 'obsidian' | 'drawio' | 'mermaid' | 'image';
  /** The drawing alone, without the fences and the words around it. */
  readonly text: string;
  /** The line of the whole text on which it starts, counting from 1. */
  readonly firstLine: number;
}

const QUOTED_DRAWING = /^[ \t]*>[> ]*(?:```|~~~|graph|flowchart|C4|architecture)/im;
/** Copying a note from Obsidian's editor can leave out its front matter. */
const OBSIDIAN_NOTE = /^excalidraw-plugin:|^##? Drawing *\n```compressed-json|^%% *\n##? Drawing *\n```json/m;
const CANVAS_START = /\{\s*["“”„]|(?:<|%3C)(mxfile|mxGraphModel)(?![a-z])/g;
const CURLY_QUOTES = /[“”„]/g;

/**
 * Lists the drawings in a text, in order. It may be a drawing itself, or notes or a message with drawings anywhere in
 * it, with or without code fences.
 */
export const findDrawings = (source: string): FoundDrawing[] =>
  [...searchForDrawings(source)].sort((a, b) => a.firstLine - b.firstLine);

export const hasDrawing = (source: string): boolean => !searchForDrawings(source).next().done;

function* searchForDrawings(source: string): Generator<FoundDrawing> {
  const text = normalizeSource(source);
  if (isImage(text)) yield { format: 'image', text, firstLine: 1 };
  else if (OBSIDIAN_NOTE.test(text)) yield { format: 'obsidian', text, firstLine: 1 };
  else {
    const { canvases, rest } = takeCanvases(text, (_canvas, lineBreaks) => lineBreaks);
    yield* canvases;
    for (const diagram of findMermaidDiagrams(rest)) yield { ...diagram, format: 'mermaid' };
  }
}

/** Puts other text in the place of each Excalidraw or draw.io drawing. */
export const replaceCanvases = (source: string, replace: (canvas: FoundDrawing) => string): string =>
  takeCanvases(normalizeSource(source), replace).rest;

function normalizeSource(source: string): string {
  // Phones and web pages put in no-break spaces, zero-width spaces and direction marks, which no format allows.
  const text = normalizeText(source)
    .replace(/[\u00a0\u2007\u202f]/g, ' ')
    .replace(/[\u200b\u200e\u200f\ufeff]/g, '');
  return QUOTED_DRAWING.test(text)
    ? text.replace(/^[ \t]*>[> ]*/gm, ({ length }) => ' '.repeat(length))
    : text;
}

function isImage(text: string): boolean {
  const start = text.slice(0, 2000).trimStart();
  return (
    start.includes('\0') ||
    /^(?:%PDF-|<svg\b)/.test(start) ||
    (start.startsWith('<?xml') && /<svg\b/.test(start))
  );
}

/**
 * Finds Excalidraw and draw.io drawings by their own syntax, because their labels may hold fences or Mermaid.
 *
 * @returns The drawings, and the text with what `replace` returns in their place.
 */
function takeCanvases(
  text: string,
  replace: (canvas: FoundDrawing, lineBreaks: string) => string,
): { canvases: FoundDrawing[]; rest: string } {
  const canvases: FoundDrawing[] = [];
  const firstIndex = text.search(/\S/);
  const starts = new RegExp(CANVAS_START);
  let [rest, position, line] = ['', 0, 1];
  for (let match = starts.exec(text); match; match = starts.exec(text)) {
    const { index } = match;
    const [opening, root] = match;
    const isFirst = index === firstIndex;
    const end = root ? findXmlEnd(text, index, root, isFirst) : findJsonEnd(text, index, opening);
    if (end === undefined) continue;
    starts.lastIndex = Math.max(end, starts.lastIndex);
    const found = text.slice(index, end);
    // A drawing that has no straight quotation marks of its own has been through an editor that curls them.
    const isCurled = root ? !found.includes('="') : !opening.endsWith('"');
    const drawing = isCurled ? found.replace(CURLY_QUOTES, '"') : found;
    if (!root && !isExcalidraw(drawing, isFirst)) continue;
    const before = text.slice(position, index);
    const firstLine = line + countLineBreaks(before);
    const canvas: FoundDrawing = { format: root ? 'drawio' : 'excalidraw', text: drawing, firstLine };
    canvases.push(canvas);
    line = firstLine + countLineBreaks(found);
    rest += before + replace(canvas, '\n'.repeat(line - firstLine));
    position = end;
  }
  return { canvases, rest: rest + text.slice(position) };
}

function countLineBreaks(text: string): number {
  let count = 0;
  for (let i = text.indexOf('\n'); i >= 0; i = text.indexOf('\n', i + 1)) count++;
  return count;
}

/** Notes also have other JSON, such as an API's response, so a list called `elements` is not enough. */
const isExcalidraw = (json: string, isFirst: boolean): boolean =>
  /"type"\s*:\s*"excalidraw/.test(json) ||
  (/"elements"\s*:\s*\[/.test(json) &&
    (/"type"\s*:\s*"(?:rectangle|ellipse|diamond|arrow)"/.test(json) || (isFirst && !json.endsWith('}'))));

/** Returns where an object ends, or where it stops being JSON, so that its reader can say that it is damaged. */
function findJsonEnd(text: string, start: number, opening: string): number {
  const quotes = opening.endsWith('"') ? '"' : '"“”„';
  let depth = 0;
  let isInString = false;
  for (let i = start; i < text.length; i++) {
    const character = text.charAt(i);
    if (quotes.includes(character)) isInString = !isInString;
    else if (isInString) {
      if (character === '\n') return i;
      if (character === '\\') i++;
    } else if (character === '{') depth++;
    else if (character === '}' && --depth === 0) return i + 1;
    else if (!' \n\t,:[]}0123456789.+-Etruefalsn'.includes(character)) return i;
  }
  return text.length;
}

/** Returns where a draw.io element ends, or `undefined` if a sentence only mentions its tag. */
function findXmlEnd(text: string, start: number, root: string, isFirst: boolean): number | undefined {
  const isEncoded = text[start] === '%';
  if (!isFirst && !isEncoded && !isFollowedByTag(text, start)) return undefined;
  const closing = new RegExp(isEncoded ? `%3C(?:%2F|/)${root}%3E` : `</${root}\\s*>`, 'g');
  closing.lastIndex = start;
  return closing.test(text) ? closing.lastIndex : text.length;
}

function isFollowedByTag(text: string, start: number): boolean {
  const next = text.indexOf('<', start + 1);
  return next > 0 && text.slice(start, next).trimEnd().endsWith('>');
}
