/**
 * How each kind of component looks: on the whiteboard, in the judge's diagrams and in every picture of either. Figures
 * are drawn by hand, so `tests/unit/content/figure-shapes.test.ts` holds them to it.
 */
import type { GraphBox } from '@quorum/judge/notation';
import type { BoxShape } from '../../lib/drawing.ts';
import type { FigureColor } from './palette.ts';

export const SHAPES_BY_KIND: Readonly<Record<GraphBox['kind'], BoxShape>> = {
  client: 'client',
  service: 'service',
  workflow: 'service',
  postgres: 'store',
  dynamodb: 'store',
  cassandra: 'store',
  opensearch: 'store',
  s3: 'store',
  redis: 'cache',
  local: 'cache',
  cdn: 'cache',
  queue: 'queue',
  stream: 'queue',
  'third party': 'third party',
};

interface ShapeStyle {
  readonly stroke: FigureColor;
  readonly fill: FigureColor;
  readonly dash?: readonly number[];
}

/** What isn't part of the design is gray. No shape is red, because red marks a failure. */
export const SHAPE_STYLES: Readonly<Record<BoxShape, ShapeStyle>> = {
  client: { stroke: '#55616f', fill: '#eef1f5' },
  service: { stroke: '#0072b2', fill: '#e3f0f9' },
  store: { stroke: '#007a59', fill: '#e2f5ee' },
  cache: { stroke: '#a04a7e', fill: '#f8e9f2' },
  queue: { stroke: '#946200', fill: '#fff6dc' },
  'third party': { stroke: '#55616f', fill: '#eef1f5', dash: [5, 4] },
};

/** Returns the SVG path of a shape that is `w` by `h` pixels and has its top left corner at the origin. */
export function formatOutline(shape: BoxShape, w: number, h: number): string {
  const box = `M6,0H${w - 6}q6,0 6,6V${h - 6}q0,6 -6,6H6q-6,0 -6,-6V6q0,-6 6,-6Z`;
  return {
    client: `M28,0H${w - 28}a28,${h / 2} 0 0 1 0,${h}H28a28,${h / 2} 0 0 1 0,${-h}Z`,
    service: box,
    store: `M0,6a${w / 2},6 0 0 1 ${w},0V${h - 6}a${w / 2},6 0 0 1 ${-w},0ZM${w},6a${w / 2},6 0 0 1 ${-w},0`,
    cache: `M12,0H${w - 12}L${w},${h / 2}L${w - 12},${h}H12L0,${h / 2}Z`,
    queue: `M0,0H${w}V${h}H0ZM${w - 6},0V${h}M${w - 12},0V${h}`,
    'third party': box,
  }[shape];
}
