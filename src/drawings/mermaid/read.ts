/** Recognizes a Mermaid diagram and passes it to the reader for its type. */
import {
  type NumberedLine,
  type Sketch,
  splitIntoNumberedLines,
  UnreadableDiagramError,
} from '../sketch.ts';
import { parseDesignStatements } from '../../design/text/statements.ts';
import { readArchitectureDiagram } from './architecture.ts';
import { readC4Diagram } from './c4.ts';
import { readFlowchart } from './flowchart.ts';

const FLOWCHART_HEADER =
  /^(?:graph|flowchart)(?:-elk)?(?:\s+(?:TB|TD|BT|RL|LR)\b|\s+[<>^v](?!\S)|\s*(?=;|$))/i;
/** Identifies a flowchart that was pasted without its first line. */
const FLOWCHART_STATEMENT = /^\w+\[[^\]]+\]\s*-->|^\w+\s*-->\s*\w+\[/;
const C4_HEADER = /^C4(?:Context|Container|Component|Dynamic|Deployment)\b/;
const OTHER_HEADER =
  /^(?:(?:sequence|class|state|er|requirement)Diagram\b|gitGraph\b|quadrantChart\b|[a-z]+-beta\b|(?:mindmap|gantt|journey|timeline|kanban|zenuml|pie)$|pie (?:title|showData)\b)/;
const OTHER_LANGUAGE = /^(?:@startuml|(?:strict\s+)?digraph\b.*\{)/;

/**
 * Reads a Mermaid flowchart, C4 diagram or architecture diagram.
 *
 * @returns The sketch, or `undefined` if the text is not Mermaid.
 * @throws UnreadableDiagramError if it is another type of diagram or has a syntax error.
 */
export function readMermaidDiagram(text: string): Sketch | undefined {
  const frontMatter = /^---[ \t]*\r?\n[\s\S]*?\n[ \t]*---/.exec(text.trimStart())?.[0] ?? '';
  const keepLineBreaks = (removed: string) => removed.replace(/[^\n]/g, '');
  const lines = splitIntoNumberedLines(
    text.replace(frontMatter, keepLineBreaks).replace(/%%\{[^%]*(?:%(?!%)[^%]*)*%%/g, keepLineBreaks),
  )
    .map(({ line, text: content }) => ({ line, text: content.trim() }))
    .filter((line) => line.text !== '');
  const [header, ...body] = lines.filter((line) => !isComment(line));
  const sketch = header && readBody(header, body);
  if (sketch === undefined) return undefined;
  const title = /^title:\s*(.+)$/m
    .exec(frontMatter)?.[1]
    ?.trim()
    .replace(/^["']|["']$/g, '');
  return {
    ...sketch,
    title: title ?? sketch.title,
    notation: lines.filter(isComment).flatMap(readTargetComment),
  };
}

const isComment = ({ text }: NumberedLine): boolean => text.startsWith('%%');

/** Mermaid has no syntax for SLOs, so they are written as comments. */
function readTargetComment({ line, text }: NumberedLine): NumberedLine[] {
  const comment = text.slice(2).trim();
  return parseDesignStatements(comment).some((statement) => statement.kind === 'targets')
    ? [{ line, text: comment }]
    : [];
}

function readBody(header: NumberedLine, body: readonly NumberedLine[]): Sketch | undefined {
  if (FLOWCHART_HEADER.test(header.text))
    return readFlowchart([{ line: header.line, text: header.text.replace(FLOWCHART_HEADER, '') }, ...body]);
  // C4-PlantUML has the same statements as Mermaid's C4 diagrams.
  const isC4PlantUml = header.text.startsWith('@startuml') && body.some(({ text }) => /^Rel\w*\(/.test(text));
  if (C4_HEADER.test(header.text) || isC4PlantUml) return readC4Diagram(body);
  if (/^architecture(?:-beta\b|$)/.test(header.text) && body.some(({ text }) => /^service\s/.test(text)))
    return readArchitectureDiagram(body);
  const supported = 'Use a Mermaid `flowchart`, C4 or `architecture-beta` diagram.';
  if (OTHER_LANGUAGE.test(header.text))
    throw new UnreadableDiagramError(
      header.line,
      `PlantUML and Graphviz diagrams are not supported. ${supported}`,
    );
  const type = OTHER_HEADER.exec(header.text)?.[0].split(' ')[0];
  const lines = [header, ...body];
  if (type === undefined)
    return lines.some(({ text }) => FLOWCHART_STATEMENT.test(text)) ? readFlowchart(lines) : undefined;
  throw new UnreadableDiagramError(header.line, `A Mermaid \`${type}\` cannot be imported. ${supported}`);
}
