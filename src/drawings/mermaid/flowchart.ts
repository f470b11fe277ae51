/** Reads a Mermaid flowchart (https://mermaid.js.org/syntax/flowchart.html). */

import { lowerFirst, upperFirst } from 'es-toolkit';
import {
  checkDiagramSize,
  flattenLabel,
  orientArrow,
  type ParsedArrow,
  type ParsedBox,
  type ParsedDiagram,
  type ParsedGroup,
  splitLabelIntoLines,
} from '../parsed-diagram.ts';
import type { BoxKind } from '../vocabulary.ts';
import { createSyntaxError, type NumberedLine } from './lines.ts';

const STYLING =
  /^(?:style|classDef|class|linkStyle|click|direction|accTitle|accDescr|title|[Nn]ote|Style|ClassDef|LinkStyle|Direction)(?:\s+[^\s\-=&]|:)/;
const SUBGRAPH = /^[Ss]ubgraph\b\s*(?:([^\s["]+)\s*\[(.*)\]|(.*?))(?::::[\w-]+)?$/s;

/**
 * @param lines The lines after the `flowchart` keyword, without comments.
 * @throws InvalidInputError if a statement is not valid flowchart syntax.
 */
export function readFlowchart(lines: readonly NumberedLine[]): ParsedDiagram {
  const boxes = new Map<string, ParsedBox & Pick<FlowchartNode, 'role'>>();
  const groups: ParsedGroup[] = [];
  const openGroups: string[] = [];
  const arrows: ParsedArrow[] = [];
  const linkIds = new Set<string>();
  const labeledIds = new Set(lines.flatMap(({ text }) => text.match(LABELED_ID) ?? []));
  for (const { line, text } of splitIntoStatements(lines)) {
    if (STYLING.test(text) || linkIds.has(/^([\w-]+)@\{/.exec(text)?.[1] ?? '')) continue;
    const subgraph = SUBGRAPH.exec(text);
    if (subgraph) {
      const [, explicitId, bracketed, bare = ''] = subgraph;
      const id = explicitId ?? (bare.replaceAll('"', '').trim() || `line ${line}`);
      groups.push({
        id,
        title: splitLabelIntoLines(bracketed ?? bare)[0] ?? '',
        group: openGroups.at(-1),
      });
      openGroups.push(id);
      continue;
    }
    if (/^end$/i.test(text)) {
      openGroups.pop();
      continue;
    }
    const chain = new ChainScanner(text).scan();
    if (chain === undefined)
      throw createSyntaxError(
        { line, text },
        'flowchart',
        'Write boxes and arrows as in `api[Order Service] -->|reads| db[(Postgres)]`.',
      );
    for (const node of chain.nodes.flat()) {
      if (!labeledIds.has(node.id)) node.id = findIntendedId(node, boxes);
      const known = boxes.get(node.id);
      boxes.set(node.id, {
        text: [],
        ...known,
        ...node,
        group: known?.group ?? openGroups.at(-1),
      });
    }
    for (const [index, { id, isInvisible, pointsLeft, pointsRight, label }] of chain.links.entries()) {
      if (id !== undefined) linkIds.add(id);
      if (isInvisible) continue;
      checkDiagramSize(
        'arrows',
        arrows.length + (chain.nodes[index]?.length ?? 0) * (chain.nodes[index + 1]?.length ?? 0),
      );
      for (const left of chain.nodes[index] ?? [])
        for (const right of chain.nodes[index + 1] ?? [])
          arrows.push({ ...orientArrow(left.id, right.id, pointsLeft, pointsRight), label });
    }
  }
  // An arrow can name a group before the group is declared, which makes it look like a box at first.
  for (const { id } of groups) if (boxes.get(id)?.text.length === 0) boxes.delete(id);
  const nodes = [...boxes.values()];
  return {
    boxes: nodes.filter(({ role }) => !role),
    groups,
    arrows,
    notes: nodes.filter(({ role }) => role === 'note').map(({ id, text }) => ({ id, text: text.join('\n') })),
    junctionIds: nodes.filter(({ role }) => role === 'junction').map(({ id }) => id),
  };
}

const LABELED_ID = /\b\w+(?=[[({]|@\{)/g;

/** A phone capitalizes the first word of a line, so a bare `Api` means the box `api` if there is one, and the reverse. */
function findIntendedId({ id, text }: FlowchartNode, boxes: ReadonlyMap<string, ParsedBox>): string {
  if (text || id.length < 2 || boxes.has(id)) return id;
  return [lowerFirst(id), upperFirst(id)].find((other) => boxes.has(other)) ?? id;
}

/** The most lines that one label can span. It keeps an unclosed quote from swallowing the whole diagram. */
const MAX_LABEL_LINES = 20;

/** Joins labels that span lines, and splits lines at semicolons that are outside of labels. */
function splitIntoStatements(lines: readonly NumberedLine[]): NumberedLine[] {
  const joined: { line: number; text: string }[] = [];
  for (const { line, text } of lines) {
    const previous = joined.at(-1);
    const isContinued =
      previous !== undefined &&
      line - previous.line < MAX_LABEL_LINES &&
      (/["[{]/.test(maskLabels(previous.text)) || /^(?:-->|-\.|==>|---|&)/.test(text));
    if (isContinued) previous.text += `\n${text}`;
    else joined.push({ line, text });
  }
  return joined.flatMap(({ line, text }) => {
    let start = 0;
    return (maskLabels(text).split('%%')[0] ?? '')
      .split(';')
      .map(({ length }) => {
        start += length + 1;
        return { line, text: text.slice(start - length - 1, start - 1).trim() };
      })
      .filter((statement) => statement.text !== '');
  });
}

/** Replaces each complete label and entity with as many underscores. */
const maskLabels = (text: string): string =>
  [
    /"[^"]*"/g,
    /\[[^[\]]*\]/g,
    /\[[^[\]]*\]/g,
    /\{[^{}]*\}/g,
    /\{[^{}]*\}/g,
    /\([^()]*\)/g,
    /\|[^|]*\||[#&]\w+;/g,
  ].reduce((masked, label) => masked.replace(label, (match) => '_'.repeat(match.length)), text);

type FlowchartNode = {
  id: string;
  /** What the node is, if it is not a box. A blank one is a junction, or only takes up space. */
  readonly role?: 'junction' | 'note';
} & Partial<Pick<ParsedBox, 'text' | 'suggestedKind'>>;

interface FlowchartLink {
  readonly id?: string;
  /** The link is `~~~`, which only affects the layout. */
  readonly isInvisible: boolean;
  readonly pointsLeft: boolean;
  readonly pointsRight: boolean;
  readonly label?: string;
}

const NODE_ID = /\s*([\p{L}\p{N}_]+(?:[-./][\p{L}\p{N}_]+)*)/uy;
const NODE_ATTRIBUTES = /\s*@\{((?:"[^"]*"|[^"}])*)\}/y;
const NODE_CLASS = /\s*:::\w+(?:-\w+)*/y;
const SHAPE_OPENING = /[ \t]*(\(\(\(|\(\(|\(\[|\[\[|\[\(|\{\{|[[({>])/y;
const SHAPE_CLOSINGS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '>': ']' };
const LINK_ID = /\s*(\w+)@(?=[-=<])/y;
const PLAIN_LINK =
  /\s*([<xo]?(?:-{2,}[>xo]|-{3,}|={2,}[>xo]|={3,}|-?\.+-+[>xo]?|~{3,})|<-{2,}(?=\s*\w+\s*(?:$|[[(]))|->)/y;
const LINK_LABEL = /\s*\|("[^"]*"|[^|]*)\|/y;
const LABELED_LINK = /\s*([<xo]?(?:--|==|-\.))\s*("[^"]*"|.+?)\s*(-{2,}[>xo-]|={2,}[>xo=]|\.+-+[>xo]?)/sy;
const SHAPE_KINDS: readonly (readonly [RegExp, BoxKind])[] = [
  [/^(?:cyl|cylinder|database|db|disk|lin-cyl)$/, 'postgres'],
  [/^(?:das|h-cyl|horizontal-cylinder)$/, 'queue'],
];
const SHAPE_ROLES: readonly (readonly [RegExp, FlowchartNode['role']])[] = [
  [/^(?:junction|f-circ|filled-circle|sm-circ|small-circle|fork|join)$/, 'junction'],
  [/^(?:comment|braces?|brace-[lr])$/, 'note'],
];
const BLANK_LABEL = /^(?:[\s"]|&nbsp;)*$/;

/** Scans one statement, such as `A[Web] & B -->|calls| C --> D`. */
class ChainScanner {
  readonly #text: string;
  #position = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** Returns lists of nodes and the link between each list and the next, or `undefined` on a syntax error. */
  scan(): { nodes: FlowchartNode[][]; links: FlowchartLink[] } | undefined {
    const nodes: FlowchartNode[][] = [];
    const links: FlowchartLink[] = [];
    for (;;) {
      const list: FlowchartNode[] = [];
      do {
        const node = this.#scanNode();
        if (node === undefined) return undefined;
        list.push(node);
      } while (this.#take(/\s*&/y));
      nodes.push(list);
      if (this.#take(/\s*$/y)) return { nodes, links };
      const link = this.#scanLink();
      if (link === undefined) return undefined;
      links.push(link);
    }
  }

  #take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#position;
    const match = pattern.exec(this.#text) ?? undefined;
    if (match) this.#position = pattern.lastIndex;
    return match;
  }

  #scanNode(): FlowchartNode | undefined {
    const id = this.#take(NODE_ID)?.[1];
    if (id === undefined) return undefined;
    let node: FlowchartNode = { id };
    this.#take(NODE_CLASS);
    const opening = this.#take(SHAPE_OPENING)?.[1];
    if (opening !== undefined) {
      const label = this.#scanLabel(opening);
      if (label === undefined) return undefined;
      const text = splitLabelIntoLines(label.replace(/^[/\\]|[/\\]$/g, ''));
      const suggestedKind = opening === '[(' ? 'postgres' : undefined;
      node = {
        id,
        text,
        suggestedKind,
        role: !suggestedKind && BLANK_LABEL.test(label) ? 'junction' : undefined,
      };
    }
    const attributes = this.#take(NODE_ATTRIBUTES)?.[1];
    if (attributes !== undefined) {
      const [, quoted, bare] = /label:\s*(?:"([^"]*)"|([^,]+))/.exec(attributes) ?? [];
      const label = quoted ?? bare;
      const shape = /shape:\s*"?([\w-]+)/.exec(attributes)?.[1] ?? '';
      node = {
        ...node,
        ...(label !== undefined && { text: splitLabelIntoLines(label) }),
        suggestedKind: SHAPE_KINDS.find(([pattern]) => pattern.test(shape))?.[1],
        role: SHAPE_ROLES.find(([pattern]) => pattern.test(shape))?.[1],
      };
    }
    this.#take(NODE_CLASS);
    return node;
  }

  /** Mermaid requires quotes around a label that contains brackets, but people often leave them out. */
  #scanLabel(opening: string): string | undefined {
    const start = this.#position;
    const closing = [...opening].reduceRight((result, bracket) => result + SHAPE_CLOSINGS[bracket], '');
    this.#take(/\s*"[^"]*"/y);
    for (let depth = 0; this.#position < this.#text.length; this.#position++) {
      if (depth <= 0 && this.#text.startsWith(closing, this.#position)) {
        const label = this.#text.slice(start, this.#position);
        this.#position += closing.length;
        return label;
      }
      const character = this.#text[this.#position];
      if (character === closing[0]) depth--;
      else if (character === opening.at(-1) && opening !== '>') depth++;
    }
    return undefined;
  }

  #scanLink(): FlowchartLink | undefined {
    const id = this.#take(LINK_ID)?.[1];
    const plain = this.#take(PLAIN_LINK)?.[1];
    const [, start = '', inner, end = ''] = (plain === undefined && this.#take(LABELED_LINK)) || [];
    const stroke = plain ?? start + end;
    if (stroke === '') return undefined;
    const label = flattenLabel(this.#take(LINK_LABEL)?.[1] ?? inner);
    const [pointsLeft, pointsRight] = [/^[<xo]/.test(stroke), /[>xo]$/.test(stroke)];
    return {
      id,
      label,
      isInvisible: stroke.startsWith('~'),
      pointsLeft,
      pointsRight,
    };
  }
}
