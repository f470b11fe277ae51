import type { Spec } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import {
  type RecordedBarsView,
  type RecordedLinesView,
  recordedBarsSpec,
  recordedLinesSpec,
} from './recorded.ts';
import { sharedChartConfig } from './style.ts';

/** Maps each chart's name to the view data that it renders. Each array in a view is the spec's data set of that name. */
export interface ChartViews {
  readonly recordedBars: RecordedBarsView;
  readonly recordedLines: RecordedLinesView;
}

const compileChart = (spec: TopLevelSpec): Spec =>
  compile({ autosize: 'none', ...spec }, { config: sharedChartConfig }).spec;

/** The build evaluates this module and bundles the result, so Vega-Lite is not loaded at run time. */
export const charts: Readonly<Record<keyof ChartViews, Spec>> = {
  recordedBars: compileChart(recordedBarsSpec),
  recordedLines: compileChart(recordedLinesSpec),
};

// Vega-Lite adds `toJSON` to every Set and no longer needs it here
// (tools/findings/vega-lite-keeps-discordjs-from-loading.sh).
Reflect.deleteProperty(Set.prototype, 'toJSON');
