/**
 * Reads a diagram that is drawn with box-drawing or ASCII characters. Every line in the drawing must lead from
 * one component to another. If one does not, the whole drawing is refused, because a design with a missing
 * call gives results that look right and are not.
 */
import { formatNames } from './graph.ts';
import {
  checkDiagramSize,
  PLAIN_ARROWS_ADVICE,
  type Sketch,
  type SketchArrow,
  splitIntoNumberedLines,
  splitLabelIntoLines,
  UnreadableDiagramError,
} from './sketch.ts';
import { recognizeTerm } from './vocabulary.ts';

/** Corners and vertical lines, which neither the notation nor plain arrows have. */
const DRAWING_LINE = /[│┃║┌┐└┘├┤┬┴┼╭╮╰╯╔╗╚╝┏┓┗┛▼▲↓↑⬇]|\+[-=]{2,}[+>]|\|-+>|^[\s|vV^/\\]*[|/\\][\s|vV^/\\]*$/;

/** Checks whether a text is mainly a drawing, and not a design with a stray symbol in it. */
export function isBoxDrawing(text: string): boolean {
  const lines = splitIntoNumberedLines(text)
    .map((line) => line.text.trim())
    .filter((line) => !/^(?:#|\/\/)/.test(line));
  const drawn = lines.filter((line) => line.length < MAX_COLUMNS && DRAWING_LINE.test(line)).length;
  return drawn > lines.filter((line) => /^[\p{L}\p{N} %./_-]+: /u.test(line)).length;
}

const MAX_COLUMNS = 400;
const MAX_SHAPES = 400;

type Direction = 'up' | 'down' | 'left' | 'right';
const STEPS = { up: [-1, 0], down: [1, 0], left: [0, -1], right: [0, 1] } as const;
const OPPOSITE = { up: 'down', down: 'up', left: 'right', right: 'left' } as const;
const DIRECTIONS: readonly Direction[] = ['up', 'down', 'left', 'right'];

/** The characters whose line leaves the cell in each direction. */
const ARMS: Readonly<Record<Direction, string>> = {
  up: '│└┘├┤┴┼+▼▲↕',
  down: '│┌┐├┤┬┼+▼▲↕',
  left: '─┐┘┤┬┴┼+►◄↔',
  right: '─┌└├┬┴┼+►◄↔',
};
const HEADS: Readonly<Record<Direction, string>> = { up: '▲↕', down: '▼↕', left: '◄↔', right: '►↔' };

/** Maps each character that is used below to the other ways to draw it. */
const VARIANTS: Readonly<Record<string, string>> = {
  '─': '━═╌┄┈',
  '│': '┃║╎┆┊|',
  '┌': '╭╔┏',
  '┐': '╮╗┓',
  '└': '╰╚┗',
  '┘': '╯╝┛',
  '├': '╠┣╟',
  '┤': '╣┫╢',
  '┬': '╦┳╤',
  '┴': '╩┻╧',
  '┼': '╬╋╪',
  '►': '▶→▸▷⟶➔➜',
  '◄': '◀←◂◁',
  '▼': '↓▾▽⬇',
  '▲': '↑▴△⬆',
};
const CANONICAL = new Map(
  Object.entries(VARIANTS).flatMap(([canonical, variants]) =>
    [...variants].map((one) => [one, canonical] as const),
  ),
);

/** Hand-drawn lines and walls are often off by a column or two. */
const DRIFT = [0, -1, 1, -2, 2];
/** The most blank cells between the end of a line and what it points at. */
const MAX_GAP = { up: 1, down: 1, left: 4, right: 4 } as const;

interface Cell {
  readonly row: number;
  readonly column: number;
}

/** A box, or a block of text without a border. Its bounds are inclusive. */
interface Shape {
  readonly top: number;
  bottom: number;
  left: number;
  right: number;
  readonly text: string[];
  readonly hasBorder: boolean;
  /** The shape surrounds other boxes, so it is a group. */
  isFrame?: boolean;
  /** The text is in square brackets, which marks it as a component and not a comment. */
  readonly isBracketed?: boolean;
}

type Grid = string[][];
const getCharacter = (grid: Grid, row: number, column: number): string => grid[row]?.[column] ?? ' ';
const isLine = (character: string): boolean =>
  character !== '' && DIRECTIONS.some((direction) => ARMS[direction].includes(character));
const hasArm = (character: string, direction: Direction): boolean =>
  character !== '' && ARMS[direction].includes(character);
const contains = (shape: Shape, row: number, column: number): boolean =>
  row >= shape.top && row <= shape.bottom && column >= shape.left && column <= shape.right;

const refuse = (row: number, reason: string): UnreadableDiagramError =>
  new UnreadableDiagramError(
    row + 1,
    `This drawing cannot be read reliably, because ${reason}. ${PLAIN_ARROWS_ADVICE}`,
  );

/** @throws UnreadableDiagramError if any line of the drawing cannot be followed. */
export function readBoxDrawing(text: string): Sketch {
  const lines = splitIntoNumberedLines(text);
  const tooLong = lines.findIndex((line) => line.text.length > MAX_COLUMNS);
  if (tooLong >= 0) throw refuse(tooLong, `this line has more than ${MAX_COLUMNS} characters`);
  // A rule under a heading is not a connection.
  const isRule = (row: number) =>
    /^[\s─═=-]+$/.test(lines[row]?.text ?? '') && /^[^│|─]*\p{L}[^│|─]*$/u.test(lines[row - 1]?.text ?? '');
  const grid = lines.map((line, row) => (isRule(row) ? [] : convertToCells(line.text)));
  attachSpurs(grid);
  const outlines = findOutlines(grid);
  const frames = outlines.filter(({ shape }) =>
    outlines.some((other) => other.shape !== shape && contains(shape, other.shape.top, other.shape.left)),
  );
  const boxes = outlines.filter((outline) => !frames.includes(outline));
  for (const box of boxes) liftBox(grid, box);
  for (const frame of frames) liftFrame(grid, frame);
  checkDiagramSize('boxes', outlines.length, 1);
  const shapes = [
    ...boxes.map(({ shape }) => shape),
    ...liftTextBlocks(grid),
    ...frames.map(({ shape }) => shape),
  ];
  if (shapes.length > MAX_SHAPES) throw refuse(0, 'it has too many boxes and labels');
  const tangled = shapes.find(
    ({ hasBorder, text }) =>
      !hasBorder && text.some((line) => line.split('[').length !== line.split(']').length),
  );
  if (tangled) throw refuse(tangled.top, 'names in brackets wrap and run into each other here');
  const arrows = traceArrowsOrListBoxes(grid, shapes);
  const connected = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const listed = shapes.map((shape, index) => ({ shape, id: String(index) }));
  for (const { shape } of listed.filter(({ id }) => connected.has(id))) {
    const [name] = shape.text;
    if (name === undefined && !shape.isFrame) throw refuse(shape.top, 'a box on this line has no name');
    if (
      name !== undefined &&
      !shape.hasBorder &&
      boxes.length > 0 &&
      /^[a-z(]/.test(name) &&
      !recognizeTerm(name)
    )
      throw refuse(shape.top, `\`${name}\` could be a component or a label`);
  }
  const stray = listed.find(
    ({ shape, id }) => shape.isBracketed && !connected.has(id) && recognizeTerm(shape.text[0] ?? ''),
  );
  if (stray) throw refuse(stray.shape.top, `no line clearly leads to \`${stray.shape.text[0]}\``);
  // Frames are found from the outside in, so the last one around a shape is the innermost.
  const findFrame = (shape: Shape) =>
    listed.findLast(
      (frame) => frame.shape.isFrame && frame.shape !== shape && contains(frame.shape, shape.top, shape.left),
    )?.id;
  return {
    format: 'box-drawing',
    boxes: listed
      .filter(
        ({ shape, id }) => !shape.isFrame && shape.text.length > 0 && (shape.hasBorder || connected.has(id)),
      )
      .sort((a, b) => a.shape.top - b.shape.top || a.shape.left - b.shape.left)
      .map(({ shape, id }) => ({ id, text: shape.text, group: findFrame(shape), line: shape.top + 1 })),
    groups: listed
      .filter(({ shape }) => shape.isFrame)
      .map(({ shape, id }) => ({
        id,
        title: (connected.has(id) && shape.text[0]) || '',
        parent: findFrame(shape),
        line: shape.top + 1,
      })),
    arrows,
    notation: [],
  };
}

/** Returns one entry per column, with ASCII lines and arrowheads replaced by box-drawing characters. */
function convertToCells(line: string): string[] {
  const drawn = line
    .replaceAll('\t', '    ')
    // A diagonal line is followed like a vertical one that drifts.
    .replace(/^[\s/\\|vV]+$/, (strokes) => strokes.replace(/[/\\]/g, '|'))
    .replaceAll('\ufe0f', '')
    .replace(/./gu, (character) => CANONICAL.get(character) ?? character)
    .replace(/<?[-=─]+>?/g, (run, offset: number, whole: string) => {
      const isBetweenCorners = /[+│]/.test(whole.charAt(offset - 1) + whole.charAt(offset + run.length));
      if (run.length === 1 && !isBetweenCorners) return run;
      return run.replace(/[-=]/g, '─').replace('<', '◄').replace('>', '►');
    })
    .replace(/(?<=^|[\s─])[vV](?=$|[\s─])/g, '▼')
    .replace(/(?<=^|[\s─])\^(?=$|[\s─])/g, '▲')
    // A plus sign between words, as in `Postgres + Redis`, is text.
    .replace(/(?<=[\p{L}\p{N})] ?)\+|\+(?= ?\p{L})/gu, (plus, offset: number, whole: string) =>
      (whole.charAt(offset - 1) + whole.charAt(offset + 1)).includes('─') ? plus : TEXT_PLUS,
    );
  // East Asian characters and emoji are two columns wide.
  return [...drawn].flatMap((character) =>
    /[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}\p{Emoji_Presentation}（），：]/u.test(character)
      ? [character, '']
      : [character],
  );
}

/** ASCII drawings let a `|` end on the side of a `-----`, without a junction character. */
function attachSpurs(grid: Grid): void {
  for (const [row, cells] of grid.entries())
    for (const [column, character] of cells.entries()) {
      if (
        character !== '─' ||
        getCharacter(grid, row, column - 1) !== '─' ||
        getCharacter(grid, row, column + 1) !== '─'
      )
        continue;
      const [isFromAbove, isFromBelow] = [
        getCharacter(grid, row - 1, column) === '│',
        /[│▼]/.test(getCharacter(grid, row + 1, column)),
      ];
      if (isFromAbove !== isFromBelow) cells[column] = isFromAbove ? '┴' : '┬';
    }
}

const TEXT_PLUS = '＋';
const convertToText = (cells: readonly string[]): string[] =>
  splitLabelIntoLines(
    cells
      .join('')
      .replaceAll(TEXT_PLUS, '+')
      .replace(/[─-╿►◄▼▲]/g, ' '),
  );

/** A border, with the columns of its left and right wall in each row. */
interface Outline {
  readonly shape: Shape;
  readonly walls: readonly (Cell & { readonly end: number })[];
}

function findOutlines(grid: Grid): Outline[] {
  const outlines: Outline[] = [];
  for (const [row, cells] of grid.entries())
    for (const [column, character] of cells.entries()) {
      const isInsideBox = outlines.some(({ walls }) =>
        walls.some((wall) => wall.row === row && wall.column === column),
      );
      const outline = /[┌+]/.test(character) && !isInsideBox ? traceOutline(grid, row, column) : undefined;
      if (outline) outlines.push(outline);
    }
  return outlines;
}

function traceOutline(grid: Grid, top: number, left: number): Outline | undefined {
  const findEdgeEnd = (row: number, start: number) => {
    // A Unicode top edge can contain a title.
    const edge = /^(?:┌[^┌┐└┘│]*─┐|└[─┬┴┼▼▲│]+┘|\+[─+┬┴▼▲│]*─\+)/.exec(
      (grid[row] ?? [])
        .slice(start)
        .map((cell) => (cell.length === 1 ? cell : ' '))
        .join(''),
    );
    return edge ? start + edge[0].length - 1 : undefined;
  };
  const right = findEdgeEnd(top, left);
  if (right === undefined) return undefined;
  const walls = [{ row: top, column: left, end: right }];
  for (let row = top + 1; row < grid.length; row++) {
    const findWall = (near: number, pattern: RegExp, drift: readonly number[]) =>
      drift.map((offset) => near + offset).find((column) => pattern.test(getCharacter(grid, row, column)));
    const column = findWall(left, /[│├┤┼└+►◄]/, DRIFT);
    if (column === undefined) return undefined;
    const end = getCharacter(grid, row, column) === '┌' ? undefined : findEdgeEnd(row, column);
    if (end !== undefined) {
      if (row === top + 1 || Math.abs(end - right) > 3) return undefined;
      const shape = { top, bottom: row, left, right: Math.max(right, end), text: [], hasBorder: true };
      return { shape, walls: [...walls, { row, column, end }] };
    }
    if (getCharacter(grid, row, column) === '└') return undefined;
    walls.push({ row, column, end: findWall(right, /[│├┤┼+]/, [...DRIFT, -3, 3, 4, -4]) ?? right });
  }
  return undefined;
}

/** Moves a box's text from the grid into its shape. An arrowhead that is drawn on its border stays. */
function liftBox(grid: Grid, { shape, walls }: Outline): void {
  for (const { row, column, end } of walls) {
    const cells = grid[row] ?? [];
    const inside = cells.slice(column + 1, end);
    const isEdge = row === shape.top || row === shape.bottom;
    if (!isEdge && /\S\s+[│►]\s+\S|\S {3,}\S/.test(inside.join('')))
      throw refuse(row, 'a box on this line contains several things side by side');
    shape.text.push(...convertToText(inside));
    for (let at = column; at <= end; at++) {
      const isOnBorder = isEdge || at === column || at === end;
      if (!isOnBorder || !/[►◄▼▲]/.test(cells[at] ?? '')) cells[at] = ' ';
    }
  }
}

/** Moves the title and border of a frame around other boxes out of the grid. Lines that cross it stay. */
function liftFrame(grid: Grid, { shape, walls }: Outline): void {
  shape.isFrame = true;
  for (const { row, column, end } of walls) {
    const cells = grid[row] ?? [];
    const inside = cells.slice(column + 1, end);
    const isDivider = /^[├+]─+[┤+]$/.test(cells.slice(column, end + 1).join(''));
    const isEdge = row === shape.top || row === shape.bottom || isDivider;
    if (shape.text.length === 0 && (row === shape.top || (row === shape.top + 1 && !inside.some(isLine)))) {
      shape.text.push(...convertToText(inside));
      if (!isEdge) cells.fill(' ', column + 1, end);
    }
    for (let at = column; at <= end; at += isEdge ? 1 : end - column) {
      const hasLine = (rowStep: number, columnStep: number, arm: Direction) =>
        hasArm(getCharacter(grid, row + rowStep, at + columnStep), arm);
      if (/[▼▲►◄]/.test(cells[at] ?? '') || !(isEdge || isLine(cells[at] ?? ' '))) continue;
      if (isEdge)
        cells[at] = at > column && at < end && hasLine(-1, 0, 'down') && hasLine(1, 0, 'up') ? '│' : ' ';
      else cells[at] = hasLine(0, -1, 'right') && hasLine(0, 1, 'left') ? '─' : ' ';
    }
  }
}

/** Moves the text outside of boxes from the grid into shapes. Each is a component, a label or a comment. */
function liftTextBlocks(grid: Grid): Shape[] {
  const blocks: Shape[] = [];
  for (const [row, cells] of grid.entries()) {
    const mask = cells
      .map((cell) => (cell === ' ' ? ' ' : isLine(cell) ? '\n' : cell === ']' ? ']' : 'x'))
      .join('');
    for (const { 0: run, index: left } of mask.matchAll(/[x\]](?:[x\]]|(?<!\]) (?=[x\]]))*/g)) {
      const right = left + run.length - 1;
      const written = cells.slice(left, right + 1);
      if (/^[/\\\s]+$/.test(written.join(''))) throw refuse(row, 'it has a diagonal line');
      const text = convertToText(written).map((line) => line.replace(/^\[(.*)\]/, '$1').trim());
      const hasLineBeside =
        /[─►] {0,2}$/.test(cells.slice(0, left).join('')) ||
        /^ {0,2}[─►◄]/.test(cells.slice(right + 1).join(''));
      const isBesideVerticalLine = /[│▼] ?$/.test(cells.slice(0, left).join(''));
      const above = blocks.find(
        (block) => block.bottom === row - 1 && block.left <= right && block.right >= left,
      );
      if (above && !hasLineBeside && !isBesideVerticalLine && written[0] !== '[') {
        // A name in brackets can wrap onto the next line.
        if (/^\[[^\]]*$/.test(above.text[0] ?? ''))
          above.text[0] = `${above.text[0]} ${text.join(' ')}`.replace(/^\[(.*)\]/, '$1');
        else above.text.push(...text);
        Object.assign(above, {
          bottom: row,
          left: Math.min(above.left, left),
          right: Math.max(above.right, right),
        });
      } else if (text.length > 0)
        blocks.push({
          top: row,
          bottom: row,
          left,
          right,
          text,
          hasBorder: false,
          isBracketed: written[0] === '[',
        });
      cells.fill(' ', left, right + 1);
    }
  }
  return blocks;
}

/** The place where a line reaches a shape. */
interface LineEnd {
  readonly shape: Shape;
  readonly direction: Direction;
  readonly hasHead: boolean;
}

/** A set of connected line cells. */
interface Network {
  readonly ends: LineEnd[];
  readonly row: number;
  label: string;
}

/** A refusal lists the boxes, so that the author has something to start the rewrite from. */
function traceArrowsOrListBoxes(grid: Grid, shapes: readonly Shape[]): SketchArrow[] {
  try {
    return traceArrows(grid, shapes);
  } catch (error) {
    const boxes = shapes.filter(({ hasBorder, isFrame, text }) => hasBorder && !isFrame && text.length > 0);
    if (!(error instanceof UnreadableDiagramError) || boxes.length === 0) throw error;
    const names = formatNames(boxes.map(({ text }) => ({ name: text.slice(0, 2).join(' ').slice(0, 40) })));
    throw new UnreadableDiagramError(error.line, `${error.message} The boxes found are ${names}.`);
  }
}

function traceArrows(grid: Grid, shapes: readonly Shape[]): SketchArrow[] {
  const visited = new Set<string>();
  const networks: Network[] = [];
  for (const [row, cells] of grid.entries())
    for (const [column, character] of cells.entries())
      if (isLine(character) && !visited.has(`${row},${column}`))
        networks.push({ ends: traceNetwork(grid, shapes, { row, column }, visited), row, label: '' });
  for (const shape of shapes) if (!shape.hasBorder) joinAcrossLabel(networks, shape);
  return networks.flatMap(({ ends, row, label }) => {
    const hasTails = ends.some(({ hasHead }) => !hasHead);
    const hasHeads = ends.some(({ hasHead }) => hasHead);
    const heads = hasHeads ? (hasTails ? 1 : 2) : 0;
    // Without a single direction, the drawing is read from top to bottom and from left to right.
    const start = ends.some(({ direction }) => direction === 'up') ? 'up' : 'left';
    const sources = ends.filter(({ hasHead, direction }) => (heads === 1 ? !hasHead : direction === start));
    const targets = ends.filter((end) => !sources.includes(end));
    if (sources.length === 0 || targets.length === 0)
      throw refuse(row, 'it is unclear where a line that starts here leads');
    return sources.flatMap((source) =>
      targets.map(({ shape }): SketchArrow => {
        const [from, to] = [String(shapes.indexOf(source.shape)), String(shapes.indexOf(shape))];
        return { from, to, heads, label, line: row + 1 };
      }),
    );
  });
}

/** Text that interrupts a line, as in `──reads──►`, is the line's label and not a component. */
function joinAcrossLabel(networks: Network[], shape: Shape): void {
  const touching = networks.flatMap((network) =>
    network.ends.filter((end) => end.shape === shape).map((end) => ({ network, end })),
  );
  const [first, second] = touching;
  if (first === undefined || second === undefined || touching.length > 2 || first.network === second.network)
    return;
  const label = shape.text.join(' ');
  const hasAnyHead = ({ ends }: Network) => ends.some(({ hasHead }) => hasHead);
  const isLabel =
    first.end.direction === OPPOSITE[second.end.direction] &&
    !first.end.hasHead &&
    !second.end.hasHead &&
    (hasAnyHead(first.network) !== hasAnyHead(second.network) || /^[a-z(]/.test(label)) &&
    (recognizeTerm(label) === undefined || /^(?:[a-z(]|REST|HTTP|SQL|WebSocket$)/.test(label));
  if (!isLabel) return;
  const ends = [...first.network.ends, ...second.network.ends].filter((end) => end.shape !== shape);
  networks.splice(networks.indexOf(second.network), 1);
  networks.splice(networks.indexOf(first.network), 1, { ends, row: first.network.row, label });
}

function traceNetwork(grid: Grid, shapes: readonly Shape[], start: Cell, visited: Set<string>): LineEnd[] {
  const ends: LineEnd[] = [];
  const pending = [start];
  visited.add(`${start.row},${start.column}`);
  for (const cell of pending) {
    const character = getCharacter(grid, cell.row, cell.column);
    for (const direction of DIRECTIONS.filter((one) => hasArm(character, one))) {
      const hasHead = HEADS[direction].includes(character);
      const next = findContinuation(grid, shapes, cell, direction, hasHead);
      if (next !== undefined && 'text' in next) ends.push({ shape: next, direction, hasHead });
      else if (next === undefined) {
        // An ASCII corner does not say which of its four sides are in use.
        if (character !== '+')
          throw refuse(cell.row, `the line in column ${cell.column + 1} does not end at a component`);
      } else if (!visited.has(`${next.row},${next.column}`)) {
        visited.add(`${next.row},${next.column}`);
        pending.push(next);
      }
    }
  }
  return ends;
}

/** Returns the line cell or the shape that a line runs into when it leaves a cell. */
function findContinuation(
  grid: Grid,
  shapes: readonly Shape[],
  { row, column }: Cell,
  direction: Direction,
  hasHead: boolean,
): Cell | Shape | undefined {
  const [rowStep, columnStep] = STEPS[direction];
  const isExact = getCharacter(grid, row, column) === '+';
  const own = hasHead
    ? shapes.find((shape) => shape.hasBorder && !shape.isFrame && contains(shape, row, column))
    : undefined;
  if (own) return own;
  for (let distance = 1; distance <= (isExact ? 1 : MAX_GAP[direction] + 1); distance++)
    for (const drift of rowStep === 0 || isExact ? [0] : DRIFT) {
      const next = { row: row + rowStep * distance, column: column + columnStep * distance + drift };
      const character = getCharacter(grid, next.row, next.column);
      if (hasArm(character, OPPOSITE[direction])) return next;
      // A frame counts only for a line that reaches it from the outside.
      const shape = shapes.find(
        (one) => contains(one, next.row, next.column) && !(one.isFrame && contains(one, row, column)),
      );
      if (shape) return shape;
    }
  const isOnBorder = ({ top, bottom, left, right }: Shape) =>
    row === top || row === bottom || column === left || column === right;
  return hasHead
    ? shapes.find((shape) => shape.isFrame && contains(shape, row, column) && isOnBorder(shape))
    : undefined;
}
