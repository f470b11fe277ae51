import type { TopLevelSpec } from 'vega-lite';
import { createBarLayer, createChartRowLayout, createTextLayer, filterChartLayer } from './layers.ts';

export interface LeaderboardChartView {
  readonly title: string;
  readonly subtitle: string;
  readonly rows: readonly {
    readonly rank: number;
    readonly name: string;
    readonly points: number;
    /** Text shown next to the bar, such as `7-day streak`. */
    readonly note?: string;
    /** Whether this row belongs to the viewer. */
    readonly isViewer?: boolean;
  }[];
}

/** Each row shows the rank, name, points and a note. Tied rows keep their input order. */
export const leaderboardChartSpec: TopLevelSpec = {
  data: { name: 'rows' },
  params: [
    { name: 'bars', expr: "98 + min(330, 0.29 * width, widest(view.rows, 'name', 'strong'))" },
    {
      name: 'notes',
      expr: "max(widest(view.rows, 'note', 'muted'), widest([{note: 'you'}], 'note', 'muted'))",
    },
    { name: 'figures', expr: "widest(view.rows, 'points', 'strong') + notes + 60" },
    { name: 'unit', expr: "(width - figures - bars) / max(1, extent(pluck(view.rows, 'points'))[1])" },
  ],
  ...createChartRowLayout(52),
  layer: [
    filterChartLayer('datum.isViewer', createBarLayer(48, 0, 'width', 'paint.grid')),
    filterChartLayer(
      'datum.rank <= 3',
      createBarLayer(36, 10, 54, "paint[['secondary', 'muted', 'warning'][datum.rank - 1]]", {
        cornerRadius: 18,
      }),
    ),
    createTextLayer('strong', 'datum.rank', {
      x: 32,
      align: 'center',
      color: { expr: "paint[datum.rank > 3 ? 'muted' : datum.rank == 2 ? 'background' : 'on secondary']" },
    }),
    createTextLayer('strong', "fit(datum.name, bars - 98, 'strong')", { x: 74 }),
    createBarLayer(
      26,
      'bars',
      'bars + max(4, datum.points * unit)',
      "paint[datum.isViewer ? 'warning' : 'strong']",
    ),
    createTextLayer('strong', "format(datum.points, ',.0f')", {
      x: { expr: 'bars + max(4, datum.points * unit) + 10' },
    }),
    createTextLayer('muted', "datum.note || (datum.isViewer ? 'you' : '')", {
      x: { expr: 'width - 14' },
      align: 'right',
    }),
  ],
};
