/** Reads text that only connects names with arrows, such as `Client -> LB -> App -> DB`. */
import { parseDesignStatements } from '../statements.ts';
import {
  checkDiagramSize,
  type NumberedLine,
  type Sketch,
  type SketchArrow,
  type SketchBox,
  splitIntoNumberedLines,
  splitLabelIntoLines,
} from './sketch.ts';

/** Checks whether a text describes any component, which makes it a design in the notation and not a sketch. */
export const describesComponents = (text: string): boolean =>
  parseDesignStatements(text).some(
    (statement) =>
      statement.kind === 'placement' || (statement.kind === 'component' && statement.phrases.length > 0),
  );

const WRITTEN_ARROW = /[-=─~]{1,80}[>▶►→]|[→▶►⟶]/g;
const LEADING_ARROW = /^\s*<?[-~]>/;
const TRAILING_ARROW = /[-~]>\s*$/;
/** Stands in for a remark in parentheses, which may contain colons, commas and arrows. */
const REMARK_MARKER = /§(\d+)/g;

/** A remark such as `(on miss)` describes the call to a component and not the component. */
const CALL_REMARK = /\s*\(((?:on |if )?(?:a |cache )?(?:hit|miss)|reads?|writes?|async)\)$/i;

/** @returns The sketch, or `undefined` if the text has no arrows. */
export function readPlainArrows(text: string): Sketch | undefined {
  const diagnostics: string[] = [];
  const lines = joinContinuedLines(
    splitIntoNumberedLines(text).map(({ text: written }) => ({
      arrowColumns: [...written.matchAll(WRITTEN_ARROW)].map(({ index }) => index),
      text: /[-=─~.]>|[→▶►⟶←◀◄↔]/.test(written)
        ? normalizeArrows(
            written
              .replaceAll('§', '')
              .replace(/\([^()]*\)/g, (remark) => `§${diagnostics.push(remark) - 1}`),
          )
        : written,
    })),
  );
  const restore = (masked: string) =>
    masked.replace(REMARK_MARKER, (marker, index) => diagnostics[Number(index)] ?? marker);
  const boxes = new Map<string, SketchBox>();
  const addBox = (masked: string, line: number): string => {
    const written = restore(masked).replace(CALL_REMARK, '').replace(/\.$/, '');
    const name = masked.replace(REMARK_MARKER, '').replace(/\.$/, '').trim();
    // `Cache (Redis)` and a later `Cache` are one box, but `DB (users)` and `DB (orders)` are two.
    const known = boxes.get(name.toLowerCase());
    const isDistinct =
      known !== undefined &&
      name !== written &&
      known.text[0]?.includes('(') &&
      known.text[0] !== splitLabelIntoLines(written)[0];
    const id = (isDistinct || name === '' ? written : name).toLowerCase();
    if (!boxes.has(id) || name !== written)
      boxes.set(id, { id, text: splitLabelIntoLines(written), line: boxes.get(id)?.line ?? line });
    return id;
  };
  const arrows: SketchArrow[] = [];
  const notation: NumberedLine[] = [];
  let title: string | undefined;
  for (const statement of parseDesignStatements(lines.join('\n'))) {
    const { line, raw } = statement;
    if (statement.kind === 'arrows')
      for (const { from, to, async: isDotted, phrases } of statement.arrows)
        for (const source of from.map((name) => addBox(name, line)))
          for (const target of to) {
            const label = [
              ...phrases.map(restore),
              ...(CALL_REMARK.exec(restore(target))?.slice(1) ?? []),
            ].join(', ');
            checkDiagramSize('arrows', arrows.length + 1, line);
            arrows.push({ from: source, to: addBox(target, line), label, heads: 1, isDotted, line });
          }
    else if (statement.kind === 'title') title = restore(statement.title).replace(/:$/, '');
    else if (statement.kind === 'component') addBox(statement.name, line);
    else if (statement.kind !== 'comment' || /^[#/]/.test(raw)) notation.push({ line, text: restore(raw) });
  }
  return arrows.length === 0
    ? undefined
    : { format: 'arrows', title, boxes: [...boxes.values()], groups: [], arrows, notation };
}

/** Rewrites the ways in which people decorate a path into the arrows of the notation. */
const normalizeArrows = (line: string): string =>
  line
    .replace(/[-─]{2,40} ?([^-─<>|:]{1,40}?) ?[-─]{1,40}[>▶►→]/g, (_arrow, label: string) => ` ->|${label}| `)
    .replace(/[<◀◄][-─=]+[>▶►]|[↔⇄⟷]/g, '<->')
    .replace(/[-─=]{1,80}[>▶►→]|[→▶►⟶]/g, (arrow, offset: number, whole: string) =>
      whole[offset - 1] === '.' ? arrow : '->',
    )
    .replace(/[◀◄]─*/g, '<-')
    // `Redis (hit) / Postgres (miss)` and `Redis (cache) + Postgres (orders)` name two components.
    .replace(/(§\d+) [/+] /g, '$1, ')
    .replace(/[[\]`]|\*\*/g, '')
    // A heading before the path, as in `Write path: Client -> API`, is not a component.
    .replace(/^[^:<>]*\b(?:path|flow|reads?|writes?|step \d+)\s*:\s+(?=[^:]*>)/i, '')
    // `1) Cassandra 2) Redis` lists several targets.
    .replace(
      /(>\s*)?(?<=\s)\d\)\s+(?=.*\S)/g,
      (number, arrow: string | undefined, offset: number, whole: string) =>
        whole.slice(0, offset).trim() === '' ? number : (arrow ?? ', '),
    );

interface PathLine {
  readonly text: string;
  /** The columns at which the arrows start in the line as it was written. */
  readonly arrowColumns: readonly number[];
}

const getIndent = ({ text }: PathLine): number => text.length - text.trimStart().length;

/** Lists the names on a line, which are empty where it starts or ends with an arrow. */
const listNames = (text: string): string[] =>
  text.split(/<?[-~]>(?:\|[^|]*\|)?/).map((name) => name.split(':')[0]?.trim() ?? '');

/** Completes the lines that start with an arrow or follow a line that ends with one. */
function joinContinuedLines(lines: readonly PathLine[]): string[] {
  // These are the lines that a later line can branch from, with increasing indentation.
  const ancestors: PathLine[] = [];
  let previous = '';
  return lines.map((line, index) => {
    const { text } = line;
    if (text.trim() === '') return text;
    const before = previous;
    const lastName = listNames(before).findLast((name) => name !== '') ?? '';
    previous = text;
    while (ancestors.length > 0 && getIndent(ancestors.at(-1) ?? line) >= getIndent(line)) ancestors.pop();
    const parent = ancestors.at(-1);
    ancestors.push(line);
    const own = text.replace(TRAILING_ARROW, '');
    if (TRAILING_ARROW.test(before)) return `${lastName} -> ${own}`;
    if (LEADING_ARROW.test(text)) return `${findBranchPoint(line, parent) ?? lastName} ${own.trim()}`;
    const isContinued = TRAILING_ARROW.test(text)
      ? lines.slice(index + 1, index + 3).some((next) => next.text.trim() !== '')
      : LEADING_ARROW.test(lines[index + 1]?.text ?? '');
    if (!isContinued) return text;
    return own.includes('>') ? own : '';
  });
}

/**
 * An arrow that is aligned with one in the line above it starts at the same component, and any other starts at
 * that line's last component. Below a line without arrows, the lines are the steps of a single path.
 */
function findBranchPoint({ arrowColumns: [column = 0] }: PathLine, parent?: PathLine): string | undefined {
  if (parent === undefined || parent.arrowColumns.length === 0) return undefined;
  const names = listNames(parent.text);
  return names[parent.arrowColumns.findIndex((other) => Math.abs(other - column) <= 1)] || names.at(-1);
}
