import type { Spec } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import {
  calendarPanel,
  createTopicsPanel,
  dueCardsPanel,
  groupRecallChartSpec,
  type LearnerGroupRecallView,
  type LearnerProgressView,
  progressChartSpec,
} from './progress.ts';
import { type LeaderboardChartView, leaderboardChartSpec } from './ranking.ts';
import { CHART_CONTENT_WIDTH_PX, sharedChartConfig } from './style.ts';

/** Maps each chart's name to the view data that it renders. */
export interface ChartViews {
  readonly ranking: LeaderboardChartView;
  readonly progress: LearnerProgressView;
  readonly group: LearnerGroupRecallView;
}

const specs: Readonly<Record<keyof ChartViews, TopLevelSpec>> = {
  ranking: leaderboardChartSpec,
  progress: progressChartSpec,
  group: groupRecallChartSpec,
};

/** Maps the name of each chart in the web app to the view data that it renders. */
export interface WebChartViews {
  readonly topics: Pick<LearnerProgressView, 'topics'>;
  readonly calendar: Pick<LearnerProgressView, 'days'>;
  readonly due: Pick<LearnerProgressView, 'forecast'>;
  readonly ranking: Pick<LeaderboardChartView, 'rows'>;
}

/**
 * Compiles each spec to Vega, on top of `defaults`. In a spec, `view` is the view data, each array in it is a data set
 * of the same name, and `paint` holds the theme's colors.
 */
const compileCharts = <Name extends string>(specs: Readonly<Record<Name, object>>, defaults: object) =>
  Object.fromEntries(
    Object.entries<{ readonly params?: readonly object[] }>(specs).map(([name, spec]) => {
      const params = [{ name: 'view', value: {} }, { name: 'paint', value: {} }, ...(spec.params ?? [])];
      return [
        name,
        compile({ ...defaults, ...spec, params } as TopLevelSpec, { config: sharedChartConfig }).spec,
      ];
    }),
  ) as Record<Name, Spec>;

/** The images in chat. The build evaluates this module and bundles the result, so Vega-Lite is not loaded at run time. */
export const charts = compileCharts(specs, {
  autosize: 'none',
  title: {
    text: { expr: `fit(view.title, ${CHART_CONTENT_WIDTH_PX}, 'title')` },
    subtitle: { expr: `fit(view.subtitle, ${CHART_CONTENT_WIDTH_PX}, 'muted')` },
  },
});

/** Numbers look the same as in the text around the charts. */
const PAGE_NUMBER_FORMAT = { thousands: ',', percent: '%', decimal: '.', grouping: [3], currency: ['', ''] };

/** The web app lays out the same panels itself, under headings of its own. */
export const webCharts = compileCharts<keyof WebChartViews>(
  {
    topics: { ...createTopicsPanel('', 'width'), title: undefined, autosize: 'none' },
    calendar: { ...calendarPanel, title: undefined },
    due: { ...dueCardsPanel, title: undefined },
    ranking: { ...leaderboardChartSpec, autosize: 'none' },
  },
  {
    autosize: 'pad',
    padding: 0,
    background: 'transparent',
    config: { locale: { number: PAGE_NUMBER_FORMAT } },
  },
);

// Vega-Lite adds `toJSON` to every Set and no longer needs it here
// (findings/vega-lite-keeps-discordjs-from-loading.sh).
Reflect.deleteProperty(Set.prototype, 'toJSON');
