/** Lays out a transaction anomaly: a card for each transaction, and the dependencies between them as a ring. */

import {
  formatAnomalyTitle,
  formatKey,
  formatMicroOperation,
  formatTransactionName,
  type IsolationLevel,
  type Transaction,
  type TransactionAnomaly,
  type TransactionDependency,
} from '@quorum/sim/checkers';
import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import type { DiagramRect } from './architecture/place/diagram.ts';
import { DiagramBuilder, type DiagramLayout, formatLinePath, roundPx } from './diagram-layout.ts';
import type { ColorRole } from './palette.ts';
import { measureTextWidth, sanitizeLabel, truncateToWidth, wrapText } from './text-metrics.ts';
import { DIAGRAM_MARGIN_PX, layoutDiagramTitle, TITLE_BOTTOM_PX } from './timeline/captions.ts';
import { DIAGRAM_WIDTH_PX } from './timeline/frame.ts';
import { formatArrowheadPath } from './timeline/messages.ts';

export interface AnomalyDiagramOptions {
  /** The level that was checked. The badge says whether it prohibits the anomaly. */
  readonly isolation: IsolationLevel;
  /** Says where the history came from. The default lists the levels that the anomaly rules out. */
  readonly subtitle?: string;
}

const MAX_CARDS = 6;
const MAX_ROWS_PER_CARD = 7;
const CARD_WIDTH_PX = 440;
const CARD_HEADER_PX = 56;
const CARD_GAP_PX = 130;
const LINE_HEIGHT_PX = 34;
const TEXT_SIZE_PX = 24;
const CONTENT_WIDTH_PX = DIAGRAM_WIDTH_PX - 2 * DIAGRAM_MARGIN_PX;

const EDGE_STYLES: Record<
  TransactionDependency['kind'],
  { paint: ColorRole; dash?: number[]; meaning: string }
> = {
  ww: { paint: 'arrow decide', meaning: 'ww: its write was overwritten' },
  wr: { paint: 'arrow data', meaning: 'wr: its write was read' },
  rw: { paint: 'arrow bad', dash: [12, 7], meaning: 'rw: it missed a write' },
  realtime: { paint: 'arrow quiet', dash: [3, 6], meaning: 'real time: it finished first' },
};

/**
 * Lays out an anomaly from `checkTransactions`. Render the result with `renderLayoutSvg` and `convertSvgToPng`.
 * A long cycle shows only its first six transactions, and says so.
 */
export function layoutTransactionAnomaly(
  anomaly: TransactionAnomaly,
  { isolation, subtitle = `Rules out ${anomaly.rulesOut.join(', ')}` }: AnomalyDiagramOptions,
): DiagramLayout {
  const builder = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  layoutDiagramTitle(builder, {
    headline: formatAnomalyTitle(anomaly),
    subtitle: sanitizeLabel(subtitle),
    badge: anomaly.rulesOut.includes(isolation)
      ? { text: `violates ${isolation}`, tone: 'bad' }
      : { text: `allowed by ${isolation}`, tone: 'warning' },
  });
  const top = layoutParagraph(builder, anomaly.detail, DIAGRAM_MARGIN_PX, TITLE_BOTTOM_PX + 10) + 20;
  const transactions = anomaly.transactions.slice(0, MAX_CARDS);
  const contents = transactions.map((transaction) => listRows(transaction, anomaly));
  const height = CARD_HEADER_PX + Math.max(...contents.map((rows) => rows.length)) * LINE_HEIGHT_PX + 20;
  const cards = transactions.map((transaction, i) => {
    const card = placeCard(i, transactions.length, top, height);
    layoutCard(builder, card, transaction, getElementOrThrow(contents, i));
    return card;
  });
  const hidden = anomaly.transactions.length - transactions.length;
  const edges = anomaly.cycle.slice(0, hidden > 0 ? MAX_CARDS - 1 : undefined);
  let y = Math.max(...cards.map((card) => card.y)) + height + 20;
  edges.forEach((edge, i) => {
    const label = `${i + 1}. ${edge.key === undefined ? 'real time' : `${edge.kind} ${formatKey(edge.key)}`}`;
    const next = getElementOrThrow(cards, (i + 1) % cards.length);
    layoutArrow(
      builder,
      getElementOrThrow(cards, i),
      next,
      cards.length === 2 ? 30 : 0,
      label,
      EDGE_STYLES[edge.kind],
    );
    builder.addText(`${i + 1}.`, DIAGRAM_MARGIN_PX, y + LINE_HEIGHT_PX / 2, {
      size: TEXT_SIZE_PX,
      weight: 700,
    });
    y = layoutParagraph(builder, edge.reason, DIAGRAM_MARGIN_PX + 36, y);
  });
  if (hidden > 0)
    layoutArrow(
      builder,
      getElementOrThrow(cards, -1),
      getElementOrThrow(cards, 0),
      0,
      `through ${hidden} more`,
      { paint: 'muted' },
    );
  const meanings = [...new Set(edges.map(({ kind }) => EDGE_STYLES[kind].meaning))].join(' · ');
  const arrowNote = meanings && ' Each arrow leaves the transaction that must come first.';
  y += 10;
  for (const line of [`Highlighted operations show the anomaly.${arrowNote}`, meanings])
    y = layoutParagraph(builder, line, DIAGRAM_MARGIN_PX, y, 'muted', 20);
  return builder.build(y + 14);
}

/** Lays out wrapped text and returns the y coordinate below it. */
function layoutParagraph(
  builder: DiagramBuilder,
  text: string,
  x: number,
  top: number,
  paint: ColorRole = 'text',
  size = TEXT_SIZE_PX,
): number {
  const lines = wrapText(sanitizeLabel(text, 300), DIAGRAM_WIDTH_PX - DIAGRAM_MARGIN_PX - x, size, 3);
  const lineHeight = size + 10;
  for (const [i, line] of lines.entries())
    builder.addText(line, x, top + (i + 0.5) * lineHeight, { size, paint });
  return top + lines.length * lineHeight;
}

interface TransactionCardRow {
  readonly text: string;
  readonly isEvidence: boolean;
}

/** Lists a transaction's operations. A long one keeps its evidence and counts the rest. */
function listRows({ id, ops, outcome }: Transaction, { evidence }: TransactionAnomaly): TransactionCardRow[] {
  const indexes = new Set(evidence.filter(({ transaction }) => transaction === id).map(({ index }) => index));
  const rows = ops.map((op, i) => ({
    text: op.f === 'read' && outcome !== 'ok' ? `read ${formatKey(op.key)}` : formatMicroOperation(op),
    isEvidence: indexes.has(i),
  }));
  if (rows.length <= MAX_ROWS_PER_CARD) return rows;
  const kept = rows.filter(({ isEvidence }) => isEvidence);
  return [
    ...kept,
    { text: `and ${formatCountWithNoun(rows.length - kept.length, 'other operation')}`, isEvidence: false },
  ];
}

/** Places cards clockwise from the top left in two columns. With an odd count, the bottom one is centered. */
function placeCard(index: number, count: number, top: number, height: number): DiagramRect {
  const isOnRight = index > 0 && index <= Math.ceil(count / 2);
  const row = index === 0 ? 0 : isOnRight ? index - 1 : count - index;
  const isCentered = count % 2 === 1 && row === (count - 1) / 2;
  return {
    x: DIAGRAM_MARGIN_PX + (CONTENT_WIDTH_PX - CARD_WIDTH_PX) * (isCentered ? 0.5 : isOnRight ? 1 : 0),
    y: top + row * (height + CARD_GAP_PX),
    width: CARD_WIDTH_PX,
    height,
  };
}

function layoutCard(
  builder: DiagramBuilder,
  card: DiagramRect,
  transaction: Transaction,
  rows: readonly TransactionCardRow[],
): void {
  const { x, y, width } = card;
  builder.areas.push({
    ...card,
    fill: 'grid',
    fillOpacity: 0.5,
    stroke: 'quiet',
    strokeWidth: 2,
    radius: 12,
  });
  const name = truncateToWidth(sanitizeLabel(formatTransactionName(transaction)), 190, 28, 700);
  const nameWidth = builder.addText(name, x + 18, y + 30, { size: 28, weight: 700 });
  const outcome = { ok: 'committed', fail: 'aborted', unknown: 'outcome unknown' }[transaction.outcome];
  const process = sanitizeLabel(transaction.process.replace(/^\d+$/, 'process $&'));
  const status = process === name ? outcome : `${outcome} · ${process}`;
  builder.addText(truncateToWidth(status, width - nameWidth - 50, 20), x + width - 18, y + 31, {
    align: 'right',
    paint: transaction.outcome === 'ok' ? 'muted' : 'fault text',
  });
  rows.forEach(({ text, isEvidence }, i) => {
    const top = y + CARD_HEADER_PX + i * LINE_HEIGHT_PX;
    const weight = isEvidence ? 600 : 400;
    if (isEvidence)
      builder.boxes.push({
        x: x + 10,
        y: top + 1,
        width: width - 20,
        height: LINE_HEIGHT_PX - 2,
        fill: 'warning',
        fillOpacity: 0.25,
        radius: 6,
      });
    builder.addText(
      truncateToWidth(sanitizeLabel(text), width - 36, TEXT_SIZE_PX, weight),
      x + 18,
      top + LINE_HEIGHT_PX / 2,
      {
        size: TEXT_SIZE_PX,
        weight,
        paint: isEvidence ? 'text' : 'muted',
      },
    );
  });
}

/** @param offset Moves the arrow to its left, in pixels, so that two opposite arrows don't overlap. */
function layoutArrow(
  builder: DiagramBuilder,
  from: DiagramRect,
  to: DiagramRect,
  offset: number,
  label: string,
  { paint, dash }: { paint: ColorRole; dash?: number[] },
): void {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy);
  const getPoint = (share: number) => ({
    x: from.x + from.width / 2 + dx * share + (dy / length) * offset,
    y: from.y + from.height / 2 + dy * share - (dx / length) * offset,
  });
  // The cards have the same size, so the same share of the line between their centers lies inside each.
  const inside = Math.min(from.width / Math.abs(dx), from.height / Math.abs(dy)) / 2 + 4 / length;
  const [start, neck, tip] = [getPoint(inside), getPoint(1 - inside - 16 / length), getPoint(1 - inside)];
  builder.links.push(
    {
      path: formatLinePath(start.x, start.y, neck.x, neck.y),
      stroke: paint,
      strokeWidth: 4,
      ...(dash && { dash }),
    },
    {
      path: formatArrowheadPath(
        { x1: start.x, y1: start.y, x2: tip.x, y2: tip.y, isEndVisible: true },
        'filled',
        20,
      ),
      fill: paint,
    },
  );
  const text = truncateToWidth(sanitizeLabel(label), 180, 22, 600);
  const width = measureTextWidth(text, 22, 600) + 20;
  const { x, y } = getPoint(0.5 - 10 / length);
  builder.overlayBoxes.push({
    x: roundPx(x - width / 2),
    y: roundPx(y - 18),
    width: roundPx(width),
    height: 36,
    fill: 'background',
    stroke: paint,
    strokeWidth: 2,
    radius: 8,
  });
  builder.addOverlayText(text, x, y, { size: 22, weight: 600, align: 'center' });
}
