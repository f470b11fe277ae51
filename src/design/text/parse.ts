/** The entry point of the parser, which recognizes the format of a text and turns it into a design. */
import { getElementOrThrow } from '@quorum/util';
import { buildDesignFromStatements, type DesignParseResult } from './build.ts';
import type { DesignDiagnostic } from './diagnostic.ts';
import { listDiagramBlocks } from '../../drawings/markdown.ts';
import { listProposalRemarks, proposeImport } from '../../drawings/proposal.ts';
import { listProposalStatements } from '../../drawings/proposal-text.ts';
import { type Sketch, splitIntoNumberedLines, UnreadableDiagramError } from '../../drawings/sketch.ts';
import { readMermaidDiagram } from '../../drawings/mermaid/read.ts';
import { type DesignStatement, parseDesignStatements } from './statements.ts';

export type { DesignParseResult } from './build.ts';

/** The most characters in a design or diagram. A form field in chat holds far fewer. */
export const MAX_DESIGN_TEXT_LENGTH = 20_000;
/** Many patterns take quadratic time in the length of a statement. */
const MAX_STATEMENT_LENGTH = 2000;
const MAX_DIAGNOSTICS = 100;
export const DESIGN_FILE_EXTENSIONS = ['.design', '.txt', '.md', '.mmd'] as const;

/**
 * Parses the design notation, a Mermaid diagram (flowchart, C4 or architecture), or
 * the first of those in a Markdown document. It never throws because of the text.
 *
 * @returns The design, unless the text is refused, and diagnostics for everything that was assumed or not
 *   understood. `formatDesign` turns the design of a diagram into notation with the same meaning.
 */
export function parseDesign(text: string): DesignParseResult {
  const result = parseDiagramOrNotation(extractDesignText(text));
  return { ...result, diagnostics: capDiagnostics(result.diagnostics) };
}

/** Mistakes are kept in preference to other diagnostics, and the last one says how many were left out. */
function capDiagnostics(diagnostics: readonly DesignDiagnostic[]): readonly DesignDiagnostic[] {
  if (diagnostics.length <= MAX_DIAGNOSTICS) return diagnostics;
  const ranked = diagnostics.toSorted(
    (a, b) => Number(b.kind === 'unrecognized') - Number(a.kind === 'unrecognized'),
  );
  const { line, kind } = getElementOrThrow(ranked, MAX_DIAGNOSTICS - 1);
  const omittedCount = diagnostics.length - (MAX_DIAGNOSTICS - 1);
  return [
    ...ranked.slice(0, MAX_DIAGNOSTICS - 1),
    { line, kind, message: `${omittedCount} more messages are not shown.` },
  ];
}

/**
 * Returns the first code block of a document that holds a design, or the whole text if it has no such block.
 * Blank lines in front of the block preserve its line numbers.
 */
export function extractDesignText(text: string): string {
  const blocks = listDiagramBlocks(text);
  const usable =
    blocks.length > 1
      ? blocks.find((block) => parseDiagramOrNotation(block).design?.calls.length)
      : undefined;
  return usable ?? blocks[0] ?? text;
}

function parseDiagramOrNotation(text: string): DesignParseResult {
  try {
    checkDesignTextSize(text);
    const sketch = readSketch(text);
    return sketch ? buildDesignFromSketch(sketch) : buildDesignFromStatements(parseDesignStatements(text));
  } catch (error) {
    if (error instanceof UnreadableDiagramError) return refuse(error.line, error.message);
    throw error;
  }
}

/** @throws UnreadableDiagramError if the text or one of its statements is too long to parse. */
export function checkDesignTextSize(text: string): void {
  const { length } = text.trim();
  if (length > MAX_DESIGN_TEXT_LENGTH)
    throw new UnreadableDiagramError(
      1,
      `A design can have at most ${MAX_DESIGN_TEXT_LENGTH.toLocaleString('en-US')} characters, but this one has ${length.toLocaleString('en-US')}.`,
    );
  const longLineIndex = text
    .split('\n')
    .findIndex((line) => line.split(';').some((statement) => statement.length > MAX_STATEMENT_LENGTH));
  if (longLineIndex >= 0)
    throw new UnreadableDiagramError(
      longLineIndex + 1,
      `A line can have at most ${MAX_STATEMENT_LENGTH.toLocaleString('en-US')} characters. Put each component, call or SLO on its own line.`,
    );
}

const refuse = (line: number, message: string): DesignParseResult => ({
  diagnostics: [{ line, kind: 'unrecognized', message }],
});

/** Returns `undefined` for the notation, which means exactly what it says and is not interpreted. */
function readSketch(text: string): Sketch | undefined {
  const mermaid = readMermaidDiagram(text);
  if (mermaid) return mermaid;
  rejectBoxDrawing(text);
  return undefined;
}

/** Corners and vertical lines, which the notation doesn't have. */
const DRAWING_LINE = /[│┃║┌┐└┘├┤┬┴┼╭╮╰╯╔╗╚╝┏┓┗┛▼▲↓↑⬇]|\+[-=]{2,}[+>]|\|-+>|^[\s|vV^]*[|/\\][\s|vV^/\\]*$/;
const COMPONENT_LINE = /^[\p{L}\p{N} %./_-]+: /u;

/**
 * Reading only the horizontal arrows of a drawing would run a design that its author did not draw.
 *
 * @throws UnreadableDiagramError if the text is mainly a drawing, and not a design with a stray symbol in it.
 */
function rejectBoxDrawing(text: string): void {
  const lines = splitIntoNumberedLines(text)
    .map(({ line, text: content }) => ({ line, content: content.trim() }))
    .filter(({ content }) => !/^(?:#|\/\/)/.test(content));
  const drawn = lines.filter(({ content }) => DRAWING_LINE.test(content));
  if (drawn.length <= lines.filter(({ content }) => COMPONENT_LINE.test(content)).length) return;
  throw new UnreadableDiagramError(
    drawn[0]?.line ?? 1,
    'Box drawings are not supported. Use the design notation or a Mermaid diagram.',
  );
}

function buildDesignFromSketch(sketch: Sketch): DesignParseResult {
  const proposal = proposeImport(sketch);
  const notation = listProposalStatements(proposal);
  // The first line is always a title, so that nothing else is taken for one.
  const statements = parseDesignStatements(['# Title', ...notation.map(({ text }) => text)].join('\n'))
    .slice(1)
    .map((statement): DesignStatement => ({ ...statement, line: notation[statement.line - 2]?.line ?? 1 }));
  if (sketch.title)
    statements.unshift({
      kind: 'title',
      title: sketch.title.replaceAll(';', ','),
      line: 1,
      raw: sketch.title,
    });
  const { design, diagnostics } = buildDesignFromStatements(statements);
  return {
    // The order of the diagram's lines is not the order of the calls, so it must not decide how they are printed.
    design: design && {
      ...design,
      components: design.components.map(({ line: _, ...component }) => component),
      calls: design.calls.map(({ line: _, ...call }) => call),
      targets: design.targets.map(({ line: _, ...target }) => target),
    },
    diagnostics: [
      ...diagnostics.filter(({ kind }) => kind !== 'assumed'),
      ...listProposalRemarks(proposal).map(
        ({ line, text: message }): DesignDiagnostic => ({ line, kind: 'assumed', message }),
      ),
      ...diagnostics.filter(({ kind }) => kind === 'assumed'),
    ],
  };
}
