/** Finds where each Mermaid diagram in a text starts and ends, in linear time. */

export interface MermaidSource {
  readonly text: string;
  /** The line of the whole text on which it starts, counting from 1. */
  readonly firstLine: number;
}

/** In characters. A diagram with this many lines is too long already, so no more of them are examined. */
export const MAX_DIAGRAM_LENGTH = 20_000;

/**
 * Fences only divide the text here, and are not paired, so a diagram is found inside another block or after a stray
 * fence. Tildes are also a link in Mermaid, so they must start a line or a list item.
 */
const FENCE = /`{3,}|^[ \t]*(?:[-*+] |\d+\. )?~{3,}|~~~(?=mermaid)/m;
const INLINE_FLOWCHART = /(?<!`)`((?:graph|flowchart) (?:TB|TD|BT|RL|LR)[;\n][^`]*)`/gi;
/** Slack sends the first line of a diagram right after the language. */
const LANGUAGE = /^ ?\{?(?:mermaid|mmd)\}?(?: *$| (?:\w+=|\{).*| +(?=graph|flowchart|C4|architecture))/i;

const HEADER_WORD = /graph|flowchart|C4|architecture/i;
const FLOWCHART_HEADER = /^(?:graph|flowchart)(?:-elk)?(?:\s+(TB|TD|BT|RL|LR)\b)?[ \t]*(.*)/i;
const OTHER_HEADER = /^(?:C4(?:Context|Container|Component|Dynamic|Deployment)|architecture-beta)$/i;
/** The words before a diagram on its first line, as in `Here it is: flowchart LR`. */
const INTRODUCTION = /^[^[("%]* (?=(?:graph|flowchart) (?:TB|TD|BT|RL|LR)$)/i;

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
export function* findMermaidDiagrams(document: string): Generator<MermaidSource> {
  if (!/mermaid|mmd/i.test(document) && !HEADER_WORD.test(document)) return;
  let nextLine = 1;
  for (const [partIndex, part] of document.replace(INLINE_FLOWCHART, '```$1```').split(FENCE).entries()) {
    const lines = part.split(/[\n\u2028\u2029]/);
    const firstLine = nextLine;
    nextLine += lines.length - 1;
    const [info = ''] = lines;
    const isMarked = partIndex > 0 && LANGUAGE.test(info);
    if (isMarked) lines[0] = info.replace(LANGUAGE, '');
    let start = findHeader(lines, 0);
    if (isMarked && start === lines.length) yield { text: lines.join('\n'), firstLine };
    while (start < lines.length) {
      const end = findHeader(lines, start + 1);
      const [header = '', ...body] = lines.slice(start, Math.min(end, start + MAX_DIAGRAM_LENGTH));
      const isFenced = isMarked || (partIndex % 2 === 1 && start <= 1);
      const statements = isFenced ? body : dropWordsAfter(header, body);
      yield {
        text: [header.trim().replace(INTRODUCTION, ''), ...statements].join('\n'),
        firstLine: firstLine + start,
      };
      start = end;
    }
  }
}

/** Returns the index of the next line that starts a diagram, or the number of lines if there is none. */
function findHeader(lines: readonly string[], from: number): number {
  let index = from;
  while (index < lines.length && !(HEADER_WORD.test(lines[index] ?? '') && isHeader(lines, index))) index++;
  return index;
}

/** `graph` is also a kind of database, and a sentence may start with `Flowchart LR`, so what follows must fit. */
function isHeader(lines: readonly string[], index: number): boolean {
  const line = (lines[index] ?? '').trim();
  const text = line.replace(INTRODUCTION, '');
  const isBeforeStatement = () => isStatement(lines[index + 1]?.trim() ?? '');
  if (text !== line) return isBeforeStatement();
  const flowchart = FLOWCHART_HEADER.exec(text);
  if (!flowchart) return OTHER_HEADER.test(text);
  const [, direction, rest = ''] = flowchart;
  if (direction) return /^(?:$|;|%%)/.test(rest) || isStatement(rest);
  const isInDiagram = isStatement(lines[index - 1]?.trim() ?? '');
  return /^;?$/.test(rest) && !isInDiagram && isBeforeStatement();
}

/**
 * Without a fence, a diagram ends at a heading or a rule, or at the words after its last statement. Words that could be meant
 * as a statement stay, so that the mistake is reported.
 */
function dropWordsAfter(header: string, body: readonly string[]): readonly string[] {
  const lastLink = body.findLastIndex((line) => LINK.test(line));
  const breakIndex = body.findIndex(
    (line, i) =>
      (/^(?:#{1,6} |---+ *$)/.test(line) && !LINK.test(body[i + 1] ?? '')) ||
      (i > lastLink && body[i - 1] === '' && /^\S/.test(line) && SENTENCE.test(line) && !isStatement(line)),
  );
  const lines = breakIndex < 0 ? body : body.slice(0, breakIndex);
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
