import { clamp } from 'es-toolkit/math';
import {
  DiagramBuilder,
  type DiagramLayout,
  formatLinePath,
  roundPx,
} from '../../../infra/render/diagram-layout.ts';
import { sanitizeLabel, truncateToWidth } from '../../../infra/render/text-metrics.ts';
import {
  DIAGRAM_MARGIN_PX,
  layoutDiagramTitle,
  TITLE_BOTTOM_PX,
} from '../../../infra/render/timeline/captions.ts';
import { DIAGRAM_WIDTH_PX } from '../../../infra/render/timeline/frame.ts';

/** All scores are on the exam's point scale. */
export interface CompetencyReportView {
  readonly kind: 'report';
  readonly headline: string;
  readonly passScore: number;
  readonly rows: readonly {
    readonly name: string;
    readonly group: string;
    readonly evidence: string;
    readonly estimate?: { readonly score: number; readonly low: number; readonly high: number };
  }[];
}

const ROW_HEIGHT = 42;
const PLOT = { left: 520, right: 1000, from: 100, to: 900 };
const scoreToX = (points: number) =>
  roundPx(PLOT.left + clamp((points - PLOT.from) / (PLOT.to - PLOT.from), 0, 1) * (PLOT.right - PLOT.left));

/** Draws each interval as a bar. A bar is colored only if it lies entirely on one side of the pass mark. */
export function layoutCompetencyReport({ headline, passScore, rows }: CompetencyReportView): DiagramLayout {
  const draft = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  layoutDiagramTitle(draft, {
    headline: sanitizeLabel(headline),
    subtitle: 'Scores from all your answers, with 95% confidence intervals',
  });
  const top = TITLE_BOTTOM_PX + 30;
  let y = top;
  rows.forEach(({ name, group, evidence, estimate }, i) => {
    if (group !== rows[i - 1]?.group) {
      draft.addText(group.toUpperCase(), DIAGRAM_MARGIN_PX, y + 6, { paint: 'muted', weight: 700 });
      y += ROW_HEIGHT;
    }
    draft.addText(
      truncateToWidth(sanitizeLabel(name), PLOT.left - DIAGRAM_MARGIN_PX - 12, 24, 600),
      DIAGRAM_MARGIN_PX,
      y,
      { size: 24, weight: 600 },
    );
    draft.addText(evidence, DIAGRAM_WIDTH_PX - DIAGRAM_MARGIN_PX, y, {
      size: 22,
      paint: 'muted',
      align: 'right',
    });
    if (estimate) {
      const { score, low, high } = estimate;
      const fill = low >= passScore ? 'good' : high < passScore ? 'warning' : 'quiet';
      draft.lines.push({ path: formatLinePath(PLOT.left, y, PLOT.right, y), stroke: 'grid', strokeWidth: 2 });
      draft.boxes.push({
        x: scoreToX(low),
        y: y - 15,
        width: roundPx(scoreToX(high) - scoreToX(low)),
        height: 30,
        radius: 15,
        fill,
      });
      draft.addText(String(score), scoreToX(score), y, {
        size: 22,
        weight: 700,
        align: 'center',
        paint: `on ${fill}`,
      });
    } else draft.addText('not enough answers', PLOT.left, y, { size: 22, paint: 'muted' });
    y += ROW_HEIGHT;
  });
  draft.links.push({
    path: formatLinePath(scoreToX(passScore), top + 16, scoreToX(passScore), y - 18),
    stroke: 'span',
    strokeWidth: 2,
  });
  draft.addText(`passing score ${passScore}`, scoreToX(passScore), top, {
    paint: 'span',
    size: 22,
    weight: 600,
    align: 'center',
  });
  for (const tick of [200, 400, 600, 800])
    draft.addText(String(tick), scoreToX(tick), y, { paint: 'muted', align: 'center' });
  return draft.build(y + 28);
}
