import { DAY_MS } from '@quorum/util';
import type { TopLevelSpec } from 'vega-lite';
import {
  type ChartPanel,
  createBarLayer,
  createChartRowLayout,
  createTextLayer,
  filterChartLayer,
} from './layers.ts';
import { CHART_CONTENT_WIDTH_PX, CHART_MARGIN_PX } from './style.ts';

/** A learner's recall, activity and upcoming reviews. */
export interface LearnerProgressView extends LearnerGroupRecallView {
  /** The dates that have answers or a streak freeze. The last entry is always today. */
  readonly days: readonly { readonly day: string; readonly count: number; readonly frozen?: boolean }[];
  /** The number of cards due now and on each of the following days. */
  readonly forecast: readonly number[];
}

/** How well a group remembers each topic. */
export interface LearnerGroupRecallView {
  readonly title: string;
  readonly subtitle: string;
  readonly topics: readonly {
    readonly name: string;
    /** The fraction currently recalled, from 0 to 1, or `undefined` if the topic has not been studied. */
    readonly share?: number;
    readonly note: string;
  }[];
  readonly weakest: readonly { readonly text: string; readonly note: string }[];
}

const CALENDAR_WEEKS = 17;
const createHeading = (text: string) =>
  ({ text: { expr: text }, fontSize: 24, fontWeight: 600, frame: 'group', offset: 12 }) as const;

/** Shows each topic with its note, its percentage and a bar of that length. */
const createTopicsPanel = (heading: string, width: number): ChartPanel => ({
  title: createHeading(`'${heading}'`),
  data: { name: 'topics' },
  ...createChartRowLayout(56, width),
  layer: [
    createTextLayer(
      'plain',
      `fit(datum.name, ${width} - 84 - widest(view.topics, 'note', 'small'), 'plain')`,
      {
        yOffset: -14,
      },
    ),
    createTextLayer('small', 'datum.note', {
      x: { expr: `${width} - (isValid(datum.share) ? 70 : 0)` },
      yOffset: -14,
      align: 'right',
    }),
    filterChartLayer(
      'isValid(datum.share)',
      createTextLayer('strong', "format(datum.share, '.0%')", {
        x: { expr: String(width) },
        yOffset: -14,
        align: 'right',
      }),
    ),
    createBarLayer(12, 0, width, 'paint.grid', { yOffset: 8 }),
    createBarLayer(
      12,
      0,
      `${width} * (datum.share || 0)`,
      "paint[datum.share >= 0.9 ? 'good' : datum.share >= 0.7 ? 'strong' : 'warning']",
      { yOffset: 8 },
    ),
  ],
});

/**
 * A heat map with one column per week, starting on Monday. The shade changes at 1, 5, 10 and 20 answers a
 * day.
 */
const calendarPanel: ChartPanel = {
  title: createHeading(`'Answers in the last ${CALENDAR_WEEKS} weeks'`),
  data: { sequence: { start: 0, stop: CALENDAR_WEEKS * 7, as: 'ago' } },
  width: { step: 31 },
  height: { step: 31 },
  transform: [
    { calculate: `toDate(peek(view.days).day) - datum.ago * ${DAY_MS}`, as: 'time' },
    { calculate: '(utcday(datum.time) + 6) % 7', as: 'weekday' },
    { calculate: `datum.time - datum.weekday * ${DAY_MS}`, as: 'monday' },
    { filter: `datum.monday > toDate(peek(view.days).day) - ${CALENDAR_WEEKS * 7 * DAY_MS}` },
    { calculate: "utcFormat(datum.time, '%Y-%m-%d')", as: 'day' },
    { lookup: 'day', from: { data: { name: 'days' }, key: 'day', fields: ['count', 'frozen'] } },
    {
      calculate: '(datum.count >= 1) + (datum.count >= 5) + (datum.count >= 10) + (datum.count >= 20)',
      as: 'shade',
    },
  ],
  encoding: {
    x: {
      field: 'monday',
      type: 'ordinal',
      axis: { labelExpr: "utcdate(datum.value) <= 7 ? utcFormat(datum.value, '%b') : ''" },
    },
    y: { field: 'weekday', type: 'ordinal', axis: null },
  },
  layer: [
    {
      mark: {
        type: 'rect',
        width: 27,
        height: 27,
        fill: { expr: "paint[datum.shade ? 'strong' : 'grid']" },
        fillOpacity: { expr: '[1, 0.35, 0.55, 0.8, 1][datum.shade]' },
      },
    },
    // This marks a missed day that a streak freeze covered.
    filterChartLayer('datum.frozen', createTextLayer('strong', "'✻'", { align: 'center' })),
  ],
};

const dueCardsPanel: ChartPanel = {
  title: createHeading(
    "(extent(view.forecast)[1] > 0 ? 'Due' : 'Nothing due') + ' in the next ' + length(view.forecast) + ' days'",
  ),
  data: { name: 'forecast' },
  width: 554,
  height: 120,
  transform: [{ window: [{ op: 'row_number', as: 'day' }] }],
  encoding: {
    x: {
      field: 'day',
      type: 'ordinal',
      axis: {
        labelExpr:
          "datum.value == 1 ? 'now' : datum.value % 7 == 1 || datum.value == length(view.forecast) ? '+' + (datum.value - 1) : ''",
      },
    },
    y: { field: 'data', type: 'quantitative', stack: null, axis: null },
  },
  layer: [
    { mark: { type: 'bar', fill: { expr: "paint[datum.day == 1 ? 'warning' : 'strong']" } } },
    filterChartLayer(
      'datum.data > 0',
      createTextLayer('strong', "format(datum.data, '.3~s')", { yOffset: -14, align: 'center' }),
    ),
  ],
};

const createWeakestPanel = (title: string): ChartPanel => ({
  title: createHeading(`length(view.weakest) ? '${title}' : ''`),
  data: { name: 'weakest' },
  ...createChartRowLayout(44),
  layer: [
    createBarLayer(38, 0, CHART_CONTENT_WIDTH_PX, 'paint.grid'),
    createTextLayer(
      'plain',
      `fit(datum.text, ${CHART_CONTENT_WIDTH_PX - 52} - widest([datum], 'note', 'strong'), 'plain')`,
      { x: 14 },
    ),
    createTextLayer('strong', 'datum.note', { x: CHART_CONTENT_WIDTH_PX - 14, align: 'right' }),
  ],
});

const stackedLayout = { autosize: 'pad', padding: CHART_MARGIN_PX, spacing: 24 } as const;

export const progressChartSpec: TopLevelSpec = {
  ...stackedLayout,
  vconcat: [
    {
      hconcat: [
        createTopicsPanel('How much of each topic you know', 536),
        { vconcat: [calendarPanel, dueCardsPanel] },
      ],
      spacing: 56,
    },
    createWeakestPanel('Weakest areas'),
  ],
};

export const groupRecallChartSpec: TopLevelSpec = {
  ...stackedLayout,
  vconcat: [
    createTopicsPanel('Estimated recall by topic', CHART_CONTENT_WIDTH_PX),
    createWeakestPanel('Most often forgotten'),
  ],
};
