import { ASYNC_ARROW_DASH } from '../../infra/render/architecture/arrow.ts';
import { layoutStatusIcon } from '../../infra/render/architecture/box.ts';
import { DESIGN_DIAGRAM_FONT_SIZE } from '../../infra/render/architecture/font-size.ts';
import { buildComponentIconPath, COMPONENT_ICON_SIZE } from '../../infra/render/architecture/glyphs.ts';
import type { ComponentRole } from '../../infra/render/architecture/view.ts';
import { type DiagramBuilder, formatLinePath } from '../../infra/render/diagram-layout.ts';
import { measureTextWidth, wrapText } from '../../infra/render/text-metrics.ts';
import { DIAGRAM_MARGIN_PX } from '../../infra/render/timeline/captions.ts';
import { componentKinds } from '../model/kinds/index.ts';
import type { DesignBoxView, DesignRunView } from './view/types.ts';

const ROW_HEIGHT = 38;
const NOTE_LINE_HEIGHT = 32;

/** A name such as `Seat cache` already explains its icon. */
function isKindClearFromName({ kind, name }: DesignBoxView): boolean {
  const { id, title, aliases } = componentKinds[kind];
  const paddedName = ` ${name.toLowerCase()} `;
  return [id, title, ...title.split(' ').slice(-1), ...aliases].some((word) =>
    paddedName.includes(` ${word.toLowerCase()} `),
  );
}

/** A longer legend is hard to scan. Component icons come last, so they are the first to be left out. */
const MAX_LEGEND_ENTRIES = 8;

interface LegendEntry {
  readonly label: string;
  draw(x: number, y: number): void;
}

/** Draws a legend for the icons in use, followed by `notes`. Returns the bottom edge. */
export function layoutDesignLegend(
  draft: DiagramBuilder,
  view: Pick<DesignRunView, 'boxes' | 'arrows'>,
  notes: readonly string[],
  top: number,
  right: number,
): number {
  const hasRole = (role: ComponentRole) => view.boxes.some((box) => box.role === role);
  const createIconDrawer = (role: ComponentRole) => (x: number, y: number) =>
    layoutStatusIcon(draft, role, x + 13, y);
  const entries: LegendEntry[] = [];
  if (hasRole('bottleneck')) entries.push({ label: 'Bottleneck', draw: createIconDrawer('bottleneck') });
  if (hasRole('affected')) entries.push({ label: 'Also affected', draw: createIconDrawer('affected') });
  if (view.arrows.some((arrow) => arrow.async))
    entries.push({
      label: 'Asynchronous call',
      draw: (x, y) =>
        draft.marks.push({
          path: formatLinePath(x, y, x + 28, y),
          stroke: 'arrow quiet',
          strokeWidth: 5,
          dash: ASYNC_ARROW_DASH,
        }),
    });
  for (const kind of new Set(view.boxes.filter((box) => !isKindClearFromName(box)).map((box) => box.kind)))
    entries.push({
      label: componentKinds[kind].title,
      draw: (x, y) =>
        draft.marks.push({
          path: buildComponentIconPath(kind, x + 2, y - COMPONENT_ICON_SIZE / 2),
          stroke: 'muted',
          strokeWidth: 2,
        }),
    });
  let x = DIAGRAM_MARGIN_PX;
  let y = top + ROW_HEIGHT / 2;
  for (const { label, draw } of entries.slice(0, MAX_LEGEND_ENTRIES)) {
    const width = 38 + measureTextWidth(label, DESIGN_DIAGRAM_FONT_SIZE);
    if (x > DIAGRAM_MARGIN_PX && x + width > right) {
      x = DIAGRAM_MARGIN_PX;
      y += ROW_HEIGHT;
    }
    draw(x, y);
    draft.addText(label, x + 38, y, { paint: 'muted', size: DESIGN_DIAGRAM_FONT_SIZE });
    x += width + 28;
  }
  if (entries.length > 0) y += ROW_HEIGHT / 2;
  const lines = wrapText(notes.join(' · '), right - DIAGRAM_MARGIN_PX, DESIGN_DIAGRAM_FONT_SIZE, 2);
  lines.forEach((note, i) => {
    draft.addText(note, DIAGRAM_MARGIN_PX, y + 18 + i * NOTE_LINE_HEIGHT, {
      paint: 'muted',
      size: DESIGN_DIAGRAM_FONT_SIZE,
    });
  });
  return y + lines.length * NOTE_LINE_HEIGHT;
}
