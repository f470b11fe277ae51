/** Lays out a counterexample as a sequence diagram, with time running down and one row for each step. */

import { CAUSE_LABEL } from '@quorum/judge/report';
import { clamp } from 'es-toolkit/math';
import { DESIGN_DIAGRAM_FONT_SIZE as FONT_SIZE } from '../architecture/font-size.ts';
import { layoutDesignHeader } from '../architecture/header.ts';
import {
  DiagramBuilder,
  type DiagramLayout,
  formatCrossPath,
  formatLinePath,
  roundPx,
} from '../diagram-layout.ts';
import type { ColorRole } from '../palette.ts';
import { measureTextWidth, sanitizeLabel, wrapText } from '../text-metrics.ts';
import { DIAGRAM_MARGIN_PX } from '../timeline/captions.ts';
import { DIAGRAM_WIDTH_PX } from '../timeline/frame.ts';
import { MAX_CLIENT_LIFELINES, type SequenceRow, type SequenceView } from './sequence.ts';

/** The lifelines share the width between these edges. The step numbers are to their left. */
const LEFT = DIAGRAM_MARGIN_PX + 48;
const RIGHT = DIAGRAM_WIDTH_PX - DIAGRAM_MARGIN_PX;
const ROW_HEIGHT = 64;
const LINE_HEIGHT = 28;
/** Text wraps instead of being cut. This limit only keeps a hostile design from asking for a huge image. */
const MAX_TEXT_LENGTH = 1000;
const REPLY_DASH = [10, 7];
const CLIENT_COLORS: Readonly<Record<string, ColorRole>> = {
  A: 'arrow data',
  B: 'arrow request',
  C: 'accent',
  D: 'arrow decide',
  E: 'arrow grant',
  F: 'text',
};

type GetLifelineX = (participant: string) => number;

export function layoutSequence({
  headline,
  participants,
  rows,
  isPartial,
  isUnconfirmed,
}: SequenceView): DiagramLayout {
  const draft = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  const columnWidth = (RIGHT - LEFT) / participants.length;
  const getX: GetLifelineX = (name) => roundPx(LEFT + (participants.indexOf(name) + 0.5) * columnWidth);
  const headerBottom = layoutDesignHeader(draft, {
    headline: sanitizeLabel(headline, MAX_TEXT_LENGTH),
    maxLines: Infinity,
    subtitle: `Each number is a step of the counterexample.${isPartial ? ' Some are left out.' : ''}`,
    badge: { text: isUnconfirmed ? '✗ Failing run' : '✗ Rejected', tone: 'bad' },
  });
  const top = layoutParticipants(draft, participants, getX, columnWidth, headerBottom + 24);
  let bottom = top + 8;
  for (const row of rows) {
    const rowTop = bottom;
    // The further lines of a label are above its arrow.
    const y = rowTop + ROW_HEIGHT / 2 + (wrapLabel(row.label).length - 1) * LINE_HEIGHT;
    draft.addText(String(row.number), LEFT - 14, y, { size: FONT_SIZE, weight: 700, align: 'right' });
    layoutRow(draft, row, getX, columnWidth, y);
    bottom = y + ROW_HEIGHT / 2;
    if (row.cause) bottom = layoutCause(draft, row.cause, rowTop, bottom);
  }
  for (const name of participants)
    draft.lines.push({
      path: formatLinePath(getX(name), top, getX(name), bottom),
      stroke: 'quiet',
      strokeWidth: 2,
    });
  return draft.build(layoutLegend(draft, rows, bottom + 32));
}

/** Draws the names above the lifelines, and returns their bottom edge. */
function layoutParticipants(
  draft: DiagramBuilder,
  participants: readonly string[],
  getX: GetLifelineX,
  columnWidth: number,
  top: number,
): number {
  const width = roundPx(Math.min(columnWidth - 8, 260));
  const wrapName = (name: string) => wrapText(sanitizeLabel(name), width - 8, FONT_SIZE, Infinity, 600);
  const height = 20 + LINE_HEIGHT * Math.max(...participants.map((name) => wrapName(name).length));
  for (const name of participants) {
    draft.boxes.push({ x: roundPx(getX(name) - width / 2), y: top, width, height, fill: 'grid', radius: 8 });
    wrapName(name).forEach((line, index, lines) => {
      const y = top + height / 2 + (index - (lines.length - 1) / 2) * LINE_HEIGHT;
      draft.addText(line, getX(name), y, { size: FONT_SIZE, weight: 600, align: 'center' });
    });
  }
  return top + height;
}

function layoutRow(
  draft: DiagramBuilder,
  row: SequenceRow,
  getX: GetLifelineX,
  columnWidth: number,
  y: number,
): void {
  const { kind, from, to, label, client, hasFailed } = row;
  const color = CLIENT_COLORS[client ?? ''] ?? 'arrow quiet';
  if (from === undefined) {
    draft.links.push({
      path: formatLinePath(LEFT, y, RIGHT, y),
      stroke: 'muted',
      strokeWidth: 2,
      dash: [3, 7],
    });
    layoutNote(draft, label, (LEFT + RIGHT) / 2, y, kind === 'fault' ? 'bad' : 'quiet');
  } else if (to === undefined || to === from) {
    layoutNote(draft, label, getX(from), y, kind === 'fault' ? 'bad' : 'quiet');
  } else {
    layoutArrow(draft, getX(from), getX(to), y + 16, color, { isReply: kind === 'reply', hasFailed });
    // A label in the middle of a long arrow would seem to belong to a lifeline that the arrow only crosses.
    const [nearX, farX] = kind === 'reply' ? [getX(to), getX(from)] : [getX(from), getX(to)];
    const { lines, x, width } = fitLabel(label, nearX + (Math.sign(farX - nearX) * columnWidth) / 2);
    const height = 2 + lines.length * LINE_HEIGHT;
    draft.boxes.push({ x: roundPx(x - width / 2), y: y + 5 - height, width, height, fill: 'background' });
    layoutLines(draft, lines, x, y - 9);
  }
}

const wrapLabel = (label: string): string[] =>
  wrapText(sanitizeLabel(label, MAX_TEXT_LENGTH), RIGHT - LEFT - 32, FONT_SIZE, Infinity);

/** Wraps a label, and centers it on `centerX` or as near to it as the edges allow. The width includes padding. */
function fitLabel(label: string, centerX: number, paddingPx = 6) {
  const lines = wrapLabel(label);
  const width = roundPx(
    Math.max(0, ...lines.map((line) => measureTextWidth(line, FONT_SIZE))) + 2 * paddingPx,
  );
  return { lines, width, x: clamp(centerX, LEFT + width / 2, RIGHT - width / 2) };
}

/** Draws centered lines of text, the last of which is at `lastY`. */
function layoutLines(
  draft: DiagramBuilder,
  lines: readonly string[],
  x: number,
  lastY: number,
  paint: ColorRole = 'text',
): void {
  for (const [index, line] of lines.entries())
    draft.addText(line, x, lastY - (lines.length - 1 - index) * LINE_HEIGHT, {
      size: FONT_SIZE,
      align: 'center',
      paint,
    });
}

/** Frames the row at which things went wrong, explains it below, and returns the new bottom edge. */
function layoutCause(draft: DiagramBuilder, cause: string, rowTop: number, rowBottom: number): number {
  const lines = wrapLabel(`${CAUSE_LABEL} ${cause}`);
  const [left, top, height] = [DIAGRAM_MARGIN_PX, rowBottom + 4, 16 + lines.length * LINE_HEIGHT];
  draft.boxes.push({ x: left, y: top, width: RIGHT - left, height, fill: 'warning' });
  draft.links.push({
    path: `M${left},${rowTop + 2}H${RIGHT}V${top + height}H${left}Z`,
    stroke: 'warning',
    strokeWidth: 4,
  });
  layoutLines(draft, lines, (left + RIGHT) / 2, top + height - 22, 'on warning');
  return top + height + 8;
}

function layoutNote(
  draft: DiagramBuilder,
  label: string,
  centerX: number,
  y: number,
  tone: 'bad' | 'quiet',
): void {
  const { lines, x, width } = fitLabel(label, centerX, 16);
  const height = 12 + lines.length * LINE_HEIGHT;
  draft.boxes.push({ x: roundPx(x - width / 2), y: y + 20 - height, width, height, fill: tone, radius: 8 });
  layoutLines(draft, lines, x, y, `on ${tone}`);
}

function layoutArrow(
  draft: DiagramBuilder,
  fromX: number,
  toX: number,
  y: number,
  color: ColorRole,
  { isReply = false, hasFailed = false } = {},
): void {
  const baseX = roundPx(toX - 18 * Math.sign(toX - fromX));
  const path = formatLinePath(fromX, y, baseX, y);
  draft.links.push({ path, stroke: color, strokeWidth: 4, ...(isReply && { dash: REPLY_DASH }) });
  draft.marks.push(
    hasFailed
      ? { path: formatCrossPath((baseX + toX) / 2, y, 9), stroke: 'fault', strokeWidth: 5, cap: 'round' }
      : { path: `M${toX},${y}L${baseX},${y - 9}L${baseX},${y + 9}Z`, fill: color },
  );
}

/** Explains the arrows that are in use, and returns the bottom edge of the diagram. */
function layoutLegend(draft: DiagramBuilder, rows: readonly SequenceRow[], y: number): number {
  let x = DIAGRAM_MARGIN_PX;
  const addEntry = (label: string, color: ColorRole, style?: Parameters<typeof layoutArrow>[5]) => {
    layoutArrow(draft, x, x + 52, y, color, style);
    x += 88 + Math.round(draft.addText(label, x + 64, y, { paint: 'muted', size: FONT_SIZE }));
  };
  const colors = Object.entries(CLIENT_COLORS).filter(([client]) =>
    rows.some((row) => row.client === client),
  );
  // More entries wouldn't fit, and each label names its client then.
  if (colors.length <= MAX_CLIENT_LIFELINES)
    for (const [client, color] of colors) addEntry(`For ${client}`, color);
  if (rows.some((row) => row.kind === 'reply')) addEntry('Reply', 'arrow quiet', { isReply: true });
  if (rows.some((row) => row.hasFailed))
    addEntry('No match, duplicate or refusal', 'arrow quiet', { hasFailed: true });
  return y + 32;
}
