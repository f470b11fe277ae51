import { DiagramBuilder, type DiagramLayout } from '../../../infra/render/diagram-layout.ts';
import type { ColorRole } from '../../../infra/render/palette.ts';
import {
  measureTextWidth,
  sanitizeLabel,
  truncateToWidth,
  wrapText,
} from '../../../infra/render/text-metrics.ts';
import {
  DIAGRAM_MARGIN_PX,
  layoutDiagramTitle,
  TITLE_BOTTOM_PX,
} from '../../../infra/render/timeline/captions.ts';
import { DIAGRAM_WIDTH_PX } from '../../../infra/render/timeline/frame.ts';
import { RUBRIC_LEVEL_NAMES } from '../rubric.ts';
import type { VotesRowView, VotesView } from './view.ts';

const RIGHT = DIAGRAM_WIDTH_PX - DIAGRAM_MARGIN_PX - 2;
const GAP = 8;
const CELL = { width: (RIGHT - DIAGRAM_MARGIN_PX - 3 * GAP) / 4, height: 72, line: 27, size: 22 };
const HEADING_SIZE = 26;
const TEXT_SIZE = 22;

const getCellX = (level: number) => DIAGRAM_MARGIN_PX + (level - 1) * (CELL.width + GAP);

/**
 * Draws one row per dimension, with the four levels from left to right. The level reached is filled, and
 * raters' names appear below the levels they gave.
 */
export function layoutVotes(view: VotesView): DiagramLayout {
  const draft = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  layoutDiagramTitle(draft, {
    ...view,
    headline: sanitizeLabel(view.headline),
    subtitle: sanitizeLabel(view.subtitle),
  });
  let y = TITLE_BOTTOM_PX + 16;
  for (const level of [1, 2, 3, 4])
    draft.addText(`${level}  ${RUBRIC_LEVEL_NAMES[level]}`, getCellX(level) + 12, y, {
      paint: 'muted',
      size: 20,
    });
  y += 20;
  for (const row of view.rows) y = layoutRow(draft, row, y);
  return draft.build(y + 14);
}

function layoutRow(draft: DiagramBuilder, row: VotesRowView, top: number): number {
  const { name, level, anchors, raters, spread } = row;
  const quoteX =
    DIAGRAM_MARGIN_PX +
    draft.addText(name, DIAGRAM_MARGIN_PX, top + 26, { size: HEADING_SIZE, weight: 700 }) +
    18;
  const note = spread > 1 ? `Ratings differ by ${spread} levels` : '';
  const noteWidth = note === '' ? 0 : measureTextWidth(note, 20, 600) + 18;
  draft.addText(note, RIGHT, top + 26, { size: 20, weight: 600, align: 'right', paint: 'fault text' });
  draft.addText(formatQuote(row, RIGHT - noteWidth - quoteX), quoteX, top + 26, {
    size: TEXT_SIZE,
    paint: 'muted',
  });
  const cellTop = top + 48;
  const ratedLevels = new Set(raters.map((one) => one.level));
  anchors.forEach((anchor, i) => {
    const isReached = i + 1 === level;
    const fill: ColorRole = isReached ? (level > 2 ? 'good' : 'warning') : 'grid';
    draft.boxes.push({
      x: getCellX(i + 1),
      y: cellTop,
      width: CELL.width,
      height: CELL.height,
      radius: 8,
      fill,
      ...(!isReached && ratedLevels.has((i + 1) as 1) && { stroke: 'muted' as const, strokeWidth: 2 }),
    });
    const lines = wrapText(anchor, CELL.width - 24, CELL.size, 2, isReached ? 600 : 400);
    lines.forEach((lineText, n) => {
      const y = cellTop + CELL.height / 2 + (n - (lines.length - 1) / 2) * CELL.line;
      draft.addText(lineText, getCellX(i + 1) + 12, y, {
        size: CELL.size,
        weight: isReached ? 600 : 400,
        paint: isReached ? `on ${fill as 'good' | 'warning'}` : 'muted',
      });
    });
  });
  const end = cellTop + CELL.height;
  if (raters.length <= 1) return end + 16;
  for (const labelLevel of ratedLevels) {
    const names = raters.flatMap((one) => (one.level === labelLevel ? [sanitizeLabel(one.name, 40)] : []));
    draft.addText(joinNamesToFit(names, CELL.width - 24), getCellX(labelLevel) + 12, end + 18, {
      size: 20,
      weight: 600,
    });
  }
  return end + 44;
}

/** Formats the supporting quote and its source to fit within `maxWidth` pixels. */
function formatQuote({ quote, level }: VotesRowView, maxWidth: number): string {
  if (quote === undefined) return level === 0 ? RUBRIC_LEVEL_NAMES[0] : '';
  const attribution = `” ${sanitizeLabel(quote.source, 40)}`;
  const quoteText = sanitizeLabel(quote.text);
  const shortened = truncateToWidth(
    quoteText,
    maxWidth - measureTextWidth(`“ ${attribution}`, TEXT_SIZE),
    TEXT_SIZE,
  );
  return `“${shortened === quoteText ? shortened : shortened.replace(/\s\S*$/, ' …')}${attribution}`;
}

/**
 * If the names exceed `maxWidth` pixels, each gets an equal share, so that one long name cannot hide the
 * others.
 */
function joinNamesToFit(names: readonly string[], maxWidth: number): string {
  const joined = names.join(', ');
  if (measureTextWidth(joined, 20, 600) <= maxWidth) return joined;
  const widthPerName = maxWidth / names.length - measureTextWidth(', ', 20, 600);
  return names.map((name) => truncateToWidth(name, widthPerName, 20, 600)).join(', ');
}
