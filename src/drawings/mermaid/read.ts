/** Passes a Mermaid diagram to the reader for its type. */
import { InvalidInputError } from '@quorum/util';
import { NothingToImportError, type ParsedDiagram } from '../parsed-diagram.ts';
import { readArchitectureDiagram } from './architecture.ts';
import { readC4Diagram } from './c4.ts';
import type { MermaidSource } from './find.ts';
import { readFlowchart } from './flowchart.ts';
import { listDiagramLines } from './lines.ts';

const FLOWCHART_HEADER =
  /^(?:graph|flowchart)(?:-elk)?(?:\s+(?:TB|TD|BT|RL|LR)\b|\s+[<>^v](?!\S)|\s*(?=;|$))/i;
/** Identifies a flowchart that was pasted without its first line. */
const FLOWCHART_STATEMENT = /^\w+\[[^\]]+\]\s*-->|^\w+\s*-->\s*\w+\[/;
const C4_HEADER = /^C4(?:Context|Container|Component|Dynamic|Deployment)\b/i;
const OTHER_HEADER =
  /^(?:(?:sequence|class|state|er|requirement)Diagram\b|gitGraph\b|quadrantChart\b|[a-z]+-beta\b|(?:mindmap|gantt|journey|timeline|kanban|zenuml|pie)$|pie (?:title|showData)\b)/;
const OTHER_LANGUAGE = /^(?:@startuml|(?:strict\s+)?digraph\b.*\{)/;

/**
 * Reads a Mermaid flowchart, C4 diagram or architecture diagram.
 *
 * @returns The diagram, or `undefined` if the text is not Mermaid.
 * @throws InvalidInputError if it is another type of diagram, is too long or has a syntax error.
 */
export function readMermaidDiagram(source: MermaidSource): ParsedDiagram | undefined {
  const lines = listDiagramLines(source);
  const [header, ...body] = lines;
  if (!header) return undefined;
  if (FLOWCHART_HEADER.test(header.text))
    return {
      ...readFlowchart([{ line: header.line, text: header.text.replace(FLOWCHART_HEADER, '') }, ...body]),
      direction: /^\S+\s+(BT|RL|LR)\b/i.exec(header.text)?.[1]?.toUpperCase(),
    };
  // C4-PlantUML has the same statements as Mermaid's C4 diagrams.
  const isC4PlantUml = header.text.startsWith('@startuml') && body.some(({ text }) => /^Rel\w*\(/.test(text));
  if (C4_HEADER.test(header.text) || isC4PlantUml) return readC4Diagram(body);
  if (/^architecture(?:-beta\b|$)/i.test(header.text) && body.some(({ text }) => /^service\s/i.test(text)))
    return readArchitectureDiagram(body);
  const supported = 'Use a Mermaid `flowchart`, C4 or `architecture-beta` diagram.';
  if (OTHER_LANGUAGE.test(header.text))
    throw new InvalidInputError(`PlantUML and Graphviz diagrams cannot be imported. ${supported}`);
  const type = OTHER_HEADER.exec(header.text)?.[0].split(' ')[0];
  if (type !== undefined)
    throw new NothingToImportError(`A Mermaid \`${type}\` cannot be imported. ${supported}`);
  return lines.some(({ text }) => FLOWCHART_STATEMENT.test(text)) ? readFlowchart(lines) : undefined;
}
