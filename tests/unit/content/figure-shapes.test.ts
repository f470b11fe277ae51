/** Holds the figures, which are drawn by hand, to the shapes and colors of the whiteboard and the judge. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readDrawing } from '../../../src/drawings/board.ts';
import { chooseShapeByName } from '../../../src/drawings/boxes.ts';
import { FIGURE_COLORS } from '../../../src/infra/render/figure.ts';
import { formatOutline, SHAPE_STYLES } from '../../../src/infra/render/shapes.ts';
import type { BoxShape } from '../../../src/lib/drawing.ts';

const PRODUCTS: Readonly<Record<string, BoxShape>> = {
  Redis: 'cache',
  Memcached: 'cache',
  Cache: 'cache',
  CDN: 'cache',
  Database: 'store',
  DynamoDB: 'store',
  Cassandra: 'store',
  S3: 'store',
  Kafka: 'queue',
  SQS: 'queue',
  Browser: 'client',
  Stripe: 'third party',
};

function recognizeShape({ d = '', rx, height, 'stroke-dasharray': dash }: Record<string, string>) {
  const [, width, middle] = /^M12,0H\d+L(\d+),([\d.]+)/.exec(d) ?? [];
  if (d === formatOutline('cache', Number(width), 2 * Number(middle))) return 'cache';
  if (/^M[\d. ]+a[\d.]+ 6 0 0 1/.test(d)) return 'store';
  if (Number(rx) >= Number(height) / 2) return 'client';
  if (rx === '2') return 'queue';
  if (rx === '6') return dash ? 'third party' : 'service';
  return undefined;
}

/** Lists the components of the model answers' figures. A box's lines of text follow it in the file. */
const boxes = globSync('content/problems/*/figures/*.svg').flatMap((path) =>
  [
    ...readFileSync(path, 'utf8').matchAll(
      /<(?:rect|path) (.*)\/>\n(?:.*fill="none".*\n)?((?: *<text .*\n)+)/g,
    ),
  ].flatMap(([, tag = '', texts = '']) => {
    const attributes = Object.fromEntries(
      [...tag.matchAll(/([\w-]+)="(.*?)"/g)].map((match) => match.slice(1)),
    );
    const shape: BoxShape | undefined = recognizeShape(attributes);
    const lines = texts.match(/[^>]+(?=<\/text>)/g) ?? [];
    return shape ? [{ path, lines, shape, stroke: attributes.stroke, fill: attributes.fill }] : [];
  }),
);

it.each(Object.entries(PRODUCTS))('makes %s a %s, whether it is typed or imported', (name, shape) => {
  expect(chooseShapeByName('box', name, [])).toBe(shape);
  expect(readDrawing(`flowchart LR\n  ${name}`).drawing.boxes).toMatchObject([{ shape }]);
});

it('gives a product the same shape in every model answer', () => {
  const named = boxes.flatMap((box) => {
    const product = box.lines.find((line) => line in PRODUCTS);
    return product ? [{ ...box, expected: PRODUCTS[product] }] : [];
  });
  expect(named.length).toBeGreaterThan(40);
  expect(named.filter(({ shape, expected }) => shape !== expected)).toEqual([]);
});

it('gives a shape the same colors in every model answer, unless the component fails', () => {
  // The other figures also use plain boxes for things that aren't components, such as states.
  const components = boxes.filter(
    ({ path, shape }) => path.endsWith('architecture.svg') || shape === 'store' || shape === 'cache',
  );
  expect(new Set(components.map(({ shape }) => shape))).toEqual(new Set(Object.keys(SHAPE_STYLES)));
  expect(
    components.filter(
      ({ shape, stroke, fill }) =>
        stroke !== FIGURE_COLORS.red &&
        (stroke !== SHAPE_STYLES[shape].stroke || fill !== SHAPE_STYLES[shape].fill),
    ),
  ).toEqual([]);
});
