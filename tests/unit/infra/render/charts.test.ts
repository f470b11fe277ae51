import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { getBuiltPath } from '../../../../src/lib/built-path.ts';
import '../../../../src/infra/render/charts/index.ts';

describe('a chart', () => {
  it('is compiled at build time, so the bot does not load Vega-Lite', () => {
    const bundle = getBuiltPath('bundle');
    // The source maps name every module in the bundle.
    const files = readdirSync(bundle, { recursive: true, encoding: 'utf8' }).filter((f) => /\.map$/.test(f));
    const texts = files.map((file) => readFileSync(join(bundle, file), 'utf8'));
    expect(texts.some((text) => text.includes('node_modules/vega-view/'))).toBe(true);
    expect(texts.some((text) => text.includes('node_modules/vega-lite/'))).toBe(false);
  });
});

it('compiling the charts leaves Set.prototype unchanged, so that discord.js can still load', () => {
  expect('toJSON' in new Set()).toBe(false);
});
