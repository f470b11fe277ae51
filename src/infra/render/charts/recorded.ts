/** The panels of a recorded chart. Like any figure, they are drawn in the light colors of `../figure.ts`. */
import type { TopLevelSpec } from 'vega-lite';
import { FIGURE_COLORS, FIGURE_WIDTH } from '../figure.ts';

export interface RecordedLinesView {
  readonly points: readonly { readonly name: string; readonly seconds: number; readonly value: number }[];
  /** The periods to shade, in seconds. */
  readonly events: readonly { readonly label: string; readonly from: number; readonly to: number }[];
}

export interface RecordedBarsView {
  readonly bars: readonly { readonly name: string; readonly value: number; readonly isMarked: boolean }[];
}

const { background, text, muted, rule, neutral, blue, red, green } = FIGURE_COLORS;
const FONT_SIZE = 16;
const labelStyle = { labelFontSize: FONT_SIZE, labelColor: text, labelPadding: 6 } as const;
const formatNumber = "format(datum.value, ',~f')";

/** The padding is fixed, so that the time axes of stacked panels line up. */
const createPanelFrame = (padding: Record<'top' | 'right' | 'bottom' | 'left', number>) => ({
  background,
  padding,
  width: FIGURE_WIDTH - padding.left - padding.right,
  // The figure draws the title, because Vega would move it to make room for an event's label.
});

const timeAxis = {
  type: 'quantitative',
  scale: { zero: false, nice: false },
  axis: { ...labelStyle, tickCount: 6, labelFlush: false, labelExpr: "datum.label + ' s'" },
} as const;
const byName = { field: 'name', type: 'nominal', sort: null } as const;

export const recordedLinesSpec: TopLevelSpec = {
  ...createPanelFrame({ top: 20, right: 24, bottom: 50, left: 66 }),
  height: 96,
  layer: [
    {
      data: { name: 'events' },
      encoding: { x: { field: 'from', ...timeAxis } },
      layer: [
        {
          mark: { type: 'rect', fill: neutral, stroke: rule, cornerRadius: 0 },
          encoding: { x2: { field: 'to' } },
        },
        {
          mark: { type: 'text', y: -10, align: 'left', fontSize: FONT_SIZE, color: muted },
          encoding: { text: { field: 'label' } },
        },
      ],
    },
    {
      data: { name: 'points' },
      mark: { type: 'line', strokeWidth: 2.5, strokeJoin: 'round' },
      encoding: {
        x: { field: 'seconds', ...timeAxis },
        y: {
          field: 'value',
          type: 'quantitative',
          scale: { nice: 3 },
          axis: { ...labelStyle, tickCount: 3, grid: true, gridColor: rule, labelExpr: formatNumber },
        },
        color: {
          ...byName,
          scale: { range: [blue, red, green] },
          legend: {
            ...labelStyle,
            offset: 4,
            labelOffset: 6,
            columnPadding: 16,
            symbolType: 'stroke',
            symbolStrokeWidth: 2.5,
          },
        },
        strokeDash: {
          ...byName,
          scale: {
            range: [
              [1, 0],
              [7, 3],
              [2, 3],
            ],
          },
        },
      },
    },
  ],
};

export const recordedBarsSpec: TopLevelSpec = {
  ...createPanelFrame({ top: 0, right: 68, bottom: 8, left: 166 }),
  height: { step: 32 },
  data: { name: 'bars' },
  encoding: {
    x: { field: 'value', type: 'quantitative', stack: null, scale: { nice: false }, axis: null },
    y: { ...byName, axis: labelStyle },
  },
  layer: [
    {
      mark: {
        type: 'bar',
        height: 22,
        cornerRadius: 2,
        fill: { expr: `datum.isMarked ? '${red}' : '${blue}'` },
      },
    },
    {
      mark: {
        type: 'text',
        text: { expr: formatNumber },
        align: 'left',
        dx: 6,
        fontSize: FONT_SIZE,
        fontWeight: { expr: 'datum.isMarked ? 700 : 400' },
        color: text,
      },
    },
  ],
};
