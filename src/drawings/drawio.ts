/** Reads a draw.io file or clipboard, which is an `mxGraphModel` in XML that may be compressed. */
import { InvalidInputError } from '@quorum/util';
import { Inflate } from 'fflate';
import { type Handler, Parser } from 'htmlparser2';
import type { DiagramPoint, DiagramRect } from '../infra/render/architecture/place/diagram.ts';
import { removePictures } from '../lib/embedded-pictures.ts';
import {
  type Canvas,
  type CanvasConnector,
  type CanvasShape,
  type ConnectorEnd,
  checkElementCount,
  isArrowhead,
} from './canvas-elements.ts';
import {
  DRAWING_EXPANDS_TOO_FAR_MESSAGE,
  MAX_BYTES_WITH_PICTURES,
  MAX_DRAWING_BYTES,
  PICTURES_TOO_LARGE_MESSAGE,
} from './formats.ts';
import { type BoxKind, recognizeTerm } from './vocabulary.ts';

type Attributes = Readonly<Record<string, string | undefined>>;

interface Cell {
  readonly id: string;
  readonly attributes: Attributes;
  /** A style such as `text;html=1` has the entries `text` and `html`. */
  readonly style: ReadonlyMap<string, string>;
  readonly label: string;
  /** It is relative to the parent cell, as are the points. */
  rect: DiagramRect;
  readonly points: Map<string | undefined, DiagramPoint>;
}

interface Page {
  readonly name: string;
  readonly cells: Cell[];
  compressed: string;
}

/** The parser's time grows with the square of the depth. */
const MAX_NESTING_DEPTH = 100;
/** Deflate expands a byte to about a thousand at most, so one step cannot overshoot the limit by more than 4 MB. */
const INFLATE_STEP_BYTES = 4096;

const createDamagedError = () =>
  new InvalidInputError(
    'This draw.io drawing is incomplete or damaged. Save it again as a `.drawio` file, or copy its shapes and paste them.',
  );

/** The clipboard holds the XML in URL encoding. */
const decodeClipboard = (text: string): string => (text.startsWith('%') ? decodeUrlEncoding(text) : text);

/** @throws InvalidInputError if the text is not a complete drawing. */
export const listDrawioPageNames = (text: string): string[] =>
  parsePages(decodeClipboard(text)).map(({ name }) => name);

/**
 * @param pageIndex The page to read, starting at 0.
 * @throws InvalidInputError if the text is not a complete drawing, or is too large.
 */
export function readDrawio(text: string, pageIndex: number): Canvas {
  const page = parsePages(decodeClipboard(text), pageIndex)[pageIndex];
  const compressed = page?.compressed.trim();
  return convertCells((compressed ? parsePages(inflatePage(compressed), 0)[0] : page)?.cells ?? []);
}

function decodeUrlEncoding(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw createDamagedError();
  }
}

/** A compressed page is URL-encoded, deflated without a header, and written in Base64. */
function inflatePage(base64: string): string {
  const decoder = new TextDecoder();
  let text = '';
  let size = 0;
  const inflater = new Inflate((chunk) => {
    size += chunk.length;
    text += decoder.decode(chunk, { stream: true });
  });
  try {
    const binary = atob(base64);
    for (
      let start = 0;
      start < binary.length && size <= MAX_BYTES_WITH_PICTURES;
      start += INFLATE_STEP_BYTES
    ) {
      const step = binary.slice(start, start + INFLATE_STEP_BYTES);
      inflater.push(
        Uint8Array.from(step, (character) => character.charCodeAt(0)),
        start + step.length === binary.length,
      );
      // Dropping pictures only now and then keeps both the memory and the time small.
      if (text.length <= 2 * MAX_DRAWING_BYTES) continue;
      text = removePictures(text);
      if (text.length > MAX_DRAWING_BYTES) break;
    }
  } catch {
    throw createDamagedError();
  }
  if (size > MAX_BYTES_WITH_PICTURES) throw new InvalidInputError(PICTURES_TOO_LARGE_MESSAGE);
  text = removePictures(text);
  if (text.length > MAX_DRAWING_BYTES) throw new InvalidInputError(DRAWING_EXPANDS_TOO_FAR_MESSAGE);
  return text.startsWith('<') ? text : decodeUrlEncoding(text);
}

/** The parser ignores a document type, so it never expands custom entities or loads external ones. */
function parseMarkup(markup: string, xmlMode: boolean, handler: Partial<Handler>): void {
  let depth = 0;
  let isAtEnd = false;
  const parser = new Parser(
    {
      ...handler,
      onopentagname() {
        if (++depth > MAX_NESTING_DEPTH) throw createDamagedError();
      },
      onclosetag(name, isImplied) {
        // The parser closes whatever is still open at the end, which would hide that a file was cut off.
        if (xmlMode && isAtEnd) throw createDamagedError();
        depth--;
        handler.onclosetag?.(name, isImplied);
      },
    },
    { xmlMode },
  );
  parser.write(markup);
  isAtEnd = true;
  parser.end();
}

const toNumber = (text: string | undefined): number => (Math.abs(Number(text)) < 1e9 ? Number(text) : 0);
const toPoint = ({ x, y }: Attributes): DiagramPoint => ({ x: toNumber(x), y: toNumber(y) });

/** Returns every page, but reads the cells of one at most. */
function parsePages(xml: string, pageIndex?: number): Page[] {
  const pages: Page[] = [];
  let isInDiagram = false;
  // A cell that has a link or custom properties is wrapped in an element that holds its id and label.
  let wrapper: Attributes | undefined;
  const isWrapper = (name: string) => name === 'object' || name === 'UserObject';
  parseMarkup(xml, true, {
    onopentag(name, attributes: Attributes) {
      if (name === 'diagram' || (name === 'mxGraphModel' && !isInDiagram))
        pages.push({ name: attributes.name ?? '', cells: [], compressed: '' });
      if (name === 'diagram') isInDiagram = true;
      const cells = pages.length - 1 === pageIndex ? pages.at(-1)?.cells : undefined;
      const cell = cells?.at(-1);
      if (isWrapper(name)) wrapper = attributes;
      else if (name === 'mxCell' && cells) checkElementCount(cells.push(createCell(attributes, wrapper)));
      else if (name === 'mxPoint') cell?.points.set(attributes.as, toPoint(attributes));
      else if (name === 'mxGeometry' && cell)
        cell.rect = {
          ...toPoint(attributes),
          width: toNumber(attributes.width),
          height: toNumber(attributes.height),
        };
    },
    onclosetag(name) {
      if (name === 'diagram') isInDiagram = false;
      if (isWrapper(name)) wrapper = undefined;
    },
    ontext(text) {
      const page = pages.at(-1);
      if (isInDiagram && page?.cells.length === 0) page.compressed += text;
    },
  });
  return pages;
}

function createCell(attributes: Attributes, wrapper: Attributes | undefined): Cell {
  const style = new Map(
    (attributes.style ?? '').split(';', 100).map((entry) => {
      const [key = '', value = ''] = entry.split('=', 2);
      return [key, value];
    }),
  );
  // A label such as `%c4Name%` shows a custom property.
  const fillPlaceholder = (placeholder: string, key: string) =>
    wrapper?.placeholders === '1' && Object.hasOwn(wrapper, key)
      ? (wrapper[key] ?? '').slice(0, 200)
      : placeholder;
  const label = (wrapper?.label ?? attributes.value ?? '')
    .slice(0, 20_000)
    .replace(/%(\w{4,40})%/g, fillPlaceholder);
  return {
    id: wrapper?.id ?? attributes.id ?? '',
    attributes,
    style,
    label: style.get('html') === '1' || style.get('whiteSpace') === 'wrap' ? convertHtmlToText(label) : label,
    rect: { x: 0, y: 0, width: 0, height: 0 },
    points: new Map(),
  };
}

function convertHtmlToText(html: string): string {
  let text = '';
  let isHidden = false;
  const handleTag = (name: string, isOpening: boolean) => {
    // The parser also reports a closing tag for each `br`, which must not count twice.
    if (name === 'br' && isOpening) text += '\n';
    // Neighboring blocks share one line break.
    if (/^(?:div|p|li|tr|hr|h\d)$/.test(name) && !text.endsWith('\n')) text += '\n';
    if (name === 'script' || name === 'style') isHidden = isOpening;
  };
  parseMarkup(html, false, {
    onopentag: (name) => handleTag(name, true),
    onclosetag: (name) => handleTag(name, false),
    ontext(part) {
      if (!isHidden) text += part;
    },
  });
  return text.trim();
}

function convertCells(cells: readonly Cell[]): Canvas {
  const cellsById = new Map(cells.map((cell) => [cell.id, cell]));
  const getParent = ({ attributes: { parent = '' } }: Cell) => cellsById.get(parent);
  const listAncestors = (cell: Cell): Cell[] => {
    const ancestors: Cell[] = [];
    for (let one = getParent(cell); one && ancestors.length < MAX_NESTING_DEPTH; one = getParent(one))
      ancestors.push(one);
    return ancestors;
  };
  const toAbsolute = (cell: Cell, point: DiagramPoint): DiagramPoint =>
    listAncestors(cell).reduce(({ x, y }, { rect }) => ({ x: x + rect.x, y: y + rect.y }), point);
  // The labels of an arrow and the rows of a table or list are cells too, but not shapes of their own.
  const findOwner = (cell: Cell) =>
    listAncestors(cell).findLast(
      (one) => one.attributes.edge === '1' || (one.style.has('childLayout') && isRow(cell)),
    );
  const visible = cells.filter((cell) =>
    [cell, ...listAncestors(cell)].every(({ attributes }) => attributes.visible !== '0'),
  );
  const parts = Map.groupBy(
    visible.filter(({ attributes }) => attributes.vertex === '1'),
    findOwner,
  );
  const getLabel = (cell: Cell) =>
    [cell, ...(parts.get(cell) ?? [])]
      .map(({ label }) => label)
      .join('\n')
      .trim();
  const shapes = (parts.get(undefined) ?? []).map(
    (cell): CanvasShape => ({
      id: cell.id,
      label: getLabel(cell),
      rect: { ...cell.rect, ...toAbsolute(cell, cell.rect) },
      isText: cell.style.has('text') || cell.style.has('edgeLabel') || cell.style.get('shape') === 'note',
      isPicture: cell.style.has('image'),
      suggestedKind: suggestKind(cell),
      partIds: parts.get(cell)?.map(({ id }) => id),
    }),
  );
  const connectors = visible
    .filter(({ attributes }) => attributes.edge === '1')
    .map((cell): CanvasConnector => {
      const readEnd = (side: 'source' | 'target', head: string): ConnectorEnd => {
        // A bound end keeps the point at which it last lay unbound, which may be anywhere.
        const point = cell.attributes[side] ? undefined : cell.points.get(`${side}Point`);
        return {
          boundId: cell.attributes[side],
          point: point && toAbsolute(cell, point),
          hasHead: isArrowhead(head) && cell.style.get('shape') !== 'link',
        };
      };
      return {
        id: cell.id,
        label: getLabel(cell),
        path: [],
        start: readEnd('source', cell.style.get('startArrow') || 'none'),
        end: readEnd('target', cell.style.get('endArrow') ?? 'classic'),
      };
    });
  return { shapes, connectors };
}

const isRow = ({ style }: Cell): boolean =>
  style.has('text') || style.has('line') || /^(?:tableRow|partialRectangle)$/.test(style.get('shape') ?? '');

/** Reads the name of a shape or icon, such as `cylinder3` or `mxgraph.aws4.dynamodb`. */
function suggestKind({ style }: Cell): BoxKind | undefined {
  const name = (style.get('resIcon') ?? style.get('shape') ?? '').slice(-100).split('.').at(-1) ?? '';
  if (/^(?:cylinder\d?|datastore)$/.test(name)) return 'postgres';
  if (/actor$/i.test(name)) return 'client';
  // The other built-in shapes, such as `table` and `card`, are used for anything.
  return style.get('shape')?.startsWith('mxgraph.') ? recognizeTerm(name)?.kind : undefined;
}
