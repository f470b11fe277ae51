/** Finds where each Mermaid diagram in a text starts and ends, in linear time. */

export interface MermaidSource {
  readonly text: string;
  /** The line of the whole text on which it starts, counting from 1. */
  readonly firstLine: number;
}

/**
 * Fences only divide the text here, and are not paired, so a diagram is found inside another block or after a stray
 * fence. Tildes are also a link in Mermaid, so they must start a line or a list item.
 */
const FENCE = /`{3,}|^[ \t]*(?:[-*+] |\d+\. )?~{3,}|~~~(?=mermaid)/m;
/** Slack sends the first line of a diagram right after the language. */
const LANGUAGE = /^ ?\{?(?:mermaid|mmd)\}?(?: *$| (?:\w+=|\{).*| +(?=graph|flowchart|C4|architecture))/i;

const HEADER_WORD = /graph|flowchart|C4|architecture/i;
const FLOWCHART_HEADER = /^(?:graph|flowchart)(?:-elk)?(?: +(TB|TD|BT|RL|LR)\b)?[ \t]*(.*)/i;
const OTHER_HEADER = /^(?:C4(?:Context|Container|Component|Dynamic|Deployment)|architecture-beta)$/i;
/** The words before a diagram on its first line, as in `Here it is: flowchart LR`. */
const INTRODUCTION = /^[^:[("]*: +(?=(?:graph|flowchart) +(?:TB|TD|BT|RL|LR)$)/i;

const LINK = /[-=.][-=]>|[—–]>|<[-=][-=.]|\w *(?:---|[—–]-|===|-\.-|~~~) *\w/;
/** A node with a shape, or with a link that a sentence doesn't have after its first word. */
const FIRST_NODE =
  /^[\p{L}\p{N}_./-]+(?:[[({]|:::|@\{|:[LRTB]\b| *(?:[<xo]?(?:--|==|-\.)|<[—–]|&|->|[→←↔⟶])| *[—–] *\w+$)/u;
const KEYWORD =
  /^(?:(?:subgraph|style|classDef|class|linkStyle|click|direction|title|service|group|junction) |end$|acc[TD]|%%)/;
const LABEL_END = /(?:[\]}]|["”)]\));?$/;
const SENTENCE = /[.?!:]$|^(?:\S+ +){3}\S|^[^\p{L}\p{N}]/u;

const isStatement = (text: string): boolean =>
  text !== '' && [LINK, FIRST_NODE, KEYWORD, LABEL_END].some((pattern) => pattern.test(text));

/** Lists the blocks that are marked as Mermaid, whatever their type, and any other diagram that can be imported. */
export function findMermaidDiagrams(document: string): MermaidSource[] {
  let nextLine = 1;
  return document.split(FENCE).flatMap((part, partIndex) => {
    const lines = part.split(/[\n\u2028\u2029]/);
    const firstLine = nextLine;
    nextLine += lines.length - 1;
    const [info = ''] = lines;
    const isMarked = partIndex > 0 && LANGUAGE.test(info);
    if (isMarked) lines[0] = info.replace(LANGUAGE, '');
    else if (!HEADER_WORD.test(part)) return [];
    const starts = [...lines.keys()].filter((i) => isHeader(lines, i));
    if (isMarked && starts.length === 0) return [{ text: lines.join('\n'), firstLine }];
    return starts.map((start, i) => {
      const [header = '', ...body] = lines.slice(start, starts[i + 1]);
      const isFenced = isMarked || (partIndex % 2 === 1 && start <= 1);
      const statements = isFenced ? body : dropWordsAfter(header, body);
      return {
        text: [header.trim().replace(INTRODUCTION, ''), ...statements].join('\n'),
        firstLine: firstLine + start,
      };
    });
  });
}

/** `graph` is also a kind of database, and a sentence may start with `Flowchart LR`, so what follows must fit. */
function isHeader(lines: readonly string[], index: number): boolean {
  const text = (lines[index] ?? '').trim().replace(INTRODUCTION, '');
  const flowchart = FLOWCHART_HEADER.exec(text);
  if (!flowchart) return OTHER_HEADER.test(text);
  const [, direction, rest = ''] = flowchart;
  if (direction) return /^(?:$|;|%%)/.test(rest) || isStatement(rest);
  const isInDiagram = isStatement(lines[index - 1]?.trim() ?? '');
  return /^;?$/.test(rest) && !isInDiagram && isStatement(lines[index + 1]?.trim() ?? '');
}

/**
 * Without a fence, a diagram ends at a heading, or at the words after its last statement. Words that could be meant
 * as a statement stay, so that the mistake is reported.
 */
function dropWordsAfter(header: string, body: readonly string[]): readonly string[] {
  const headingIndex = body.findIndex((line) => /^#{1,6} /.test(line));
  const lines = headingIndex < 0 ? body : body.slice(0, headingIndex);
  const headerIndent = header.search(/\S/);
  const isIndented = (line: string) => line.search(/\S/) > headerIndent;
  const hasIndentation = lines.some(isIndented);
  const last = lines.findLastIndex((line) => isIndented(line) || isStatement(line.trim()));
  const end = lines.findIndex((line, i) => {
    const text = line.trim();
    if (i <= last || text === '') return false;
    // A single word declares a box, unless the statements are indented and it is not.
    if (/^[\p{L}\p{N}_-]+;?$/u.test(text)) return hasIndentation;
    return hasIndentation || lines[i - 1]?.trim() === '' || SENTENCE.test(text);
  });
  return end < 0 ? lines : lines.slice(0, end);
}
