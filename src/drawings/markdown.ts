import { splitIntoNumberedLines } from './sketch.ts';

const FENCE = /^\s*(`{3,}|~{3,})\s*\{?([\w-]*)[^`]*$/;
const DIAGRAM_LANGUAGE = /^(?:design|mermaid|mmd)$/i;
const PLAIN_LANGUAGE = /^(?:|text|txt|plain|plaintext|ascii|plantuml|puml|dot)$/i;
const DIAGRAM_CONTENT =
  /->|=>|[→▶►▼↓┌╭╔]|\+--|^\s*(?:graph|flowchart|C4\w+|architecture-beta)\b|:\s*(?:client|service)\b/m;

/**
 * Returns the code blocks of a Markdown document that may hold a diagram or a design. Blocks that are marked
 * `design` or `mermaid` come first, because an unmarked block with an arrow in it is often something else.
 * Each block is preceded by blank lines, so that its line numbers are those of the document.
 */
export function listDiagramBlocks(document: string): string[] {
  const blocks: { language: string; fence: string; start: number; lines: string[] }[] = [];
  let open: (typeof blocks)[number] | undefined;
  for (const { line, text } of splitIntoNumberedLines(document)) {
    const [, fence, language = ''] = FENCE.exec(text) ?? [];
    if (open === undefined) {
      if (fence === undefined) continue;
      open = { language, fence, start: line, lines: [] };
      blocks.push(open);
    } else if (text.trimEnd().endsWith(open.fence)) {
      // In chat, the closing fence often follows the last line directly.
      open.lines.push(text.replace(/[`~]{3,}\s*$/, ''));
      open = undefined;
    } else open.lines.push(text);
  }
  const unmarked = blocks.filter(
    ({ language, lines }) =>
      PLAIN_LANGUAGE.test(language) && lines.some((line) => DIAGRAM_CONTENT.test(line)),
  );
  return [...blocks.filter(({ language }) => DIAGRAM_LANGUAGE.test(language)), ...unmarked]
    .slice(0, MAX_BLOCKS)
    .map(({ start, lines }) => '\n'.repeat(start) + lines.join('\n'));
}

/** Each block may have to be parsed, so their number is limited. */
const MAX_BLOCKS = 10;
