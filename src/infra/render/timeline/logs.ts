import type { HighlightedReplicaLogs, ReplicaLogCell } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { DiagramRect } from '../architecture/place/diagram.ts';
import type { DiagramBuilder } from '../diagram-layout.ts';
import { truncateToWidth } from '../text-metrics.ts';
import type { TimeScale } from './frame.ts';
import {
  layoutAlertOutline,
  layoutExplanation,
  layoutOutline,
  measureExplanationHeight,
} from './operations.ts';

const CELL_SIZE_PX = { width: 50, height: 32 };
/** The header holds the title and the indexes. */
const HEADER_HEIGHT_PX = 60;
const ERA_COLORS = ['secondary', 'strong', 'warning', 'good', 'accent'] as const;

export const measureReplicaLogsHeight = (view: HighlightedReplicaLogs): number =>
  HEADER_HEIGHT_PX +
  Math.max(0, ...view.logs.map(({ rows }) => rows.length)) * CELL_SIZE_PX.height +
  measureExplanationHeight(view.text);

/**
 * Draws one row per node and one column per log index, as in figures 6 to 8 of the Raft paper. Highlighted cells
 * are outlined, and they get an alert marker only if a check failed.
 */
export function layoutReplicaLogs(
  builder: DiagramBuilder,
  { left, right }: TimeScale,
  view: HighlightedReplicaLogs,
  top: number,
  { hasFailedCheck }: { readonly hasFailedCheck: boolean },
): void {
  const eras = [
    ...new Set(view.logs.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells.map(({ term }) => term)))),
  ];
  view.logs.forEach(({ title, firstIndex, rows }, panel) => {
    const x = (i: number) => left + (panel * (right - left)) / 2 + i * CELL_SIZE_PX.width;
    builder.addText(title, x(0), top + 16, { size: 22, weight: 600 });
    for (let i = 0; i < Math.max(...rows.map(({ cells }) => cells.length)); i++)
      builder.addText(`#${firstIndex + i}`, x(i + 0.5) - 2, top + 45, {
        paint: 'muted',
        size: builder.clampFontSize(17),
        align: 'center',
      });
    rows.forEach(({ node, cells, hiddenEntryCount }, row) => {
      const y = top + HEADER_HEIGHT_PX + (row + 0.5) * CELL_SIZE_PX.height;
      if (panel === 0)
        builder.addText(truncateToWidth(node, left - 30, 22), left - 16, y, {
          paint: 'muted',
          size: 22,
          align: 'right',
        });
      for (const [i, cell] of cells.entries()) {
        const box = layoutCell(builder, cell, eras.indexOf(cell.term) + 1, x(i), y);
        if (cell.isHighlighted) (hasFailedCheck ? layoutAlertOutline : layoutOutline)(builder, box);
      }
      if (hiddenEntryCount > 0)
        builder.addText(`+${hiddenEntryCount}`, x(cells.length) + 4, y, { paint: 'muted' });
    });
  });
  const explanationTop = top + measureReplicaLogsHeight(view) - measureExplanationHeight(view.text);
  const hasMarkedCell = view.logs.some(({ rows }) =>
    rows.some(({ cells }) => cells.some(({ isHighlighted }) => isHighlighted)),
  );
  layoutExplanation(builder, { left }, view.text, explanationTop, hasMarkedCell && hasFailedCheck);
}

function layoutCell(
  builder: DiagramBuilder,
  { text, term }: ReplicaLogCell,
  colorIndex: number,
  x: number,
  y: number,
): DiagramRect {
  const fill = term === undefined ? 'quiet' : getElementOrThrow(ERA_COLORS, colorIndex % ERA_COLORS.length);
  const box = {
    x,
    y: y - CELL_SIZE_PX.height / 2 + 2,
    width: CELL_SIZE_PX.width - 4,
    height: CELL_SIZE_PX.height - 4,
  };
  builder.boxes.push({ ...box, fill, radius: 4 });
  builder.addText(text, x + box.width / 2, y, { paint: `on ${fill}`, weight: 600, align: 'center' });
  return box;
}
