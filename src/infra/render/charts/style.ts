import type { Config } from 'vega-lite';
import { FONT_FAMILY } from '../font-family.ts';

/** The Vega-Lite configuration that all charts share. */
export const sharedChartConfig: Config = {
  font: FONT_FAMILY,
  aria: false,
  view: { stroke: null },
  axis: { aria: false, domain: false, ticks: false, grid: false, title: null, labelAngle: 0 },
  legend: {
    aria: false,
    orient: 'bottom',
    direction: 'horizontal',
    title: null,
    labelLimit: 0,
    symbolSize: 480,
  },
};
