import type { SimulationRun } from '@quorum/sim';
import { beforeAll, describe, expect, it } from 'vitest';
import { assertBundledFontsRender } from '../../../../src/infra/render/check-fonts.ts';
import { getLabelExtent } from '../../../../src/infra/render/diagram-layout.ts';
import { configureFonts } from '../../../../src/infra/render/fonts.ts';
import { renderRunGif } from '../../../../src/infra/render/gif.ts';
import { layoutOverview } from '../../../../src/infra/render/overview/layout.ts';
import { layoutPhoneTimeline } from '../../../../src/infra/render/overview/phone-timeline.ts';
import { explainRun } from '../../../../src/infra/render/overview/story-view.ts';
import { type ColorTheme, THEME_PALETTES } from '../../../../src/infra/render/palette.ts';
import { convertSvgToPng, renderOverviewSvg, renderTimeline } from '../../../../src/infra/render/render.ts';
import { layoutTimeline } from '../../../../src/infra/render/timeline/layout.ts';
import { buildTimelineView } from '../../../../src/infra/render/timeline/view.ts';
import { findClippedLabels, findOverlappingLabels } from '../../../support/diagrams/sheet-layout.ts';
import {
  createAllFaultsRun,
  createPartitionRun,
  raftPresentation,
} from '../../../support/simulation/run-fixtures.ts';
import { createPropertyResult, TraceBuilder } from '../../../support/simulation/trace.ts';

beforeAll(() => {
  configureFonts();
});

const HOSTILE_TEXTS = [
  'a\u0000b\u001b[31mc',
  'x'.repeat(10_000),
  'מימין לשמאל \u202eلقب',
  '😀👩‍👩‍👧‍👦🏳️‍🌈',
  '<script>alert("1")</script>&amp;]]>',
  '\ud800\udfff\udc00 \ufffe\uffff',
  `z${'\u0301'.repeat(2000)}`,
  '%s {{y}} datum.x',
  '',
];

/** Creates a run in which every text that can reach the picture is the given hostile string. */
function createHostileRun(text: string): SimulationRun {
  const builder = new TraceBuilder()
    .state(1, text, text, text)
    .message(2, text, 'b', text, 3, { label: text })
    .fault(3, { fault: 'delay', nodes: [text], delay: text })
    .fault(4, { fault: 'byzantine', nodes: ['b'], behavior: text })
    .operation(5, text, text, 4, { key: text, value: text, answer: text })
    .sample(6, 'series', Number.NaN)
    .sample(7, 'series', 1e308)
    .note(8, text, text);
  return builder.run({
    nodes: [text, 'b'],
    lengthMs: 20,
    truncationReason: text,
    look: {
      headline: () => text,
      span: () => ({ from: 1000, to: 9000, label: text }),
      footer: text,
      states: { [text]: { tone: 'strong', legend: text } },
      messages: { [text]: { style: 'request', legend: text } },
      charts: [
        {
          title: text,
          unit: text,
          series: [{ name: 'series', legend: text, tone: 'good' }],
          limit: { legend: text, value: 3 },
        },
      ],
    },
    verdicts: [createPropertyResult(text, false, { at: 5000 })],
  });
}

function createBusyRun(nodes: number, messages: number): SimulationRun {
  const builder = new TraceBuilder();
  const names = Array.from({ length: nodes }, (_, i) => `node-${i + 1}`);
  const types = ['RequestVote', 'Vote', 'Append', 'Heartbeat', 'Reply'];
  for (let i = 0; i < messages; i++)
    builder.message(i, names[i % nodes]!, names[(i * 7 + 1) % nodes]!, types[i % 5]!, 5 + (i % 11), {
      why: i % 9 === 0 ? 'loss' : undefined,
    });
  return builder.run({ nodes: names, lengthMs: messages + 20, look: raftPresentation });
}

const RUNS: [string, () => SimulationRun][] = [
  ['a partition', createPartitionRun],
  ['every fault', createAllFaultsRun],
  ['no events', () => new TraceBuilder().run({ nodes: ['n1', 'n2', 'n3'], lengthMs: 0 })],
  ['no lanes', () => new TraceBuilder().run({ nodes: [], lengthMs: 10 })],
  [
    '1 lane',
    () =>
      new TraceBuilder()
        .state(1, 'n1', 'leader')
        .run({ nodes: ['n1'], lengthMs: 10, look: raftPresentation }),
  ],
  ['9 lanes', () => createBusyRun(9, 100)],
  ['20 lanes', () => createBusyRun(20, 100)],
  ['500 messages', () => createBusyRun(5, 500)],
];

describe('a timeline SVG', () => {
  it.each(RUNS)('of %s is deterministic in both themes and uses no element opacity', async (_, run) => {
    for (const theme of ['dark', 'light'] as ColorTheme[]) {
      const first = await renderTimeline(run(), { format: 'svg', theme });
      expect(await renderTimeline(run(), { format: 'svg', theme })).toBe(first);
      expect(first).not.toMatch(/\sopacity="(?!1")/);
      expect(first).not.toMatch(/NaN|undefined|Infinity|aria-label/);
    }
  });

  it('uses only the colors of its theme', async () => {
    for (const theme of ['dark', 'light'] as ColorTheme[]) {
      const svg = await renderTimeline(createAllFaultsRun(), { format: 'svg', theme });
      const used = new Set(svg.match(/#[0-9a-f]{6}/g));
      const paletteColors = new Set<string>(Object.values(THEME_PALETTES[theme]));
      expect([...used].filter((color) => !paletteColors.has(color))).toEqual([]);
      expect(used.size).toBeGreaterThan(10);
    }
  });

  it('batches 500 messages into a small number of paths', async () => {
    const svg = await renderTimeline(createBusyRun(5, 500), { format: 'svg' });
    expect(svg.match(/<path/g)!.length).toBeLessThan(60);
  });
});

describe('a timeline image', () => {
  it.each(RUNS)('of %s is a PNG within the size that chat clients display', async (_, run) => {
    const picture = await convertSvgToPng(await renderTimeline(run(), { format: 'svg' }));
    expect(Buffer.from(picture.bytes.subarray(1, 4)).toString()).toBe('PNG');
    expect(picture.width).toBe(1200);
    expect(picture.height).toBeGreaterThan(150);
    expect(picture.height).toBeLessThanOrEqual(2000);
  });

  it('of five servers is 1200 by 675 pixels', async () => {
    const sheet = layoutTimeline(buildTimelineView(createPartitionRun()));
    expect([sheet.width, sheet.height]).toEqual([1200, 675]);
  });

  it.each(HOSTILE_TEXTS.map((text) => [JSON.stringify(text).slice(0, 40), text]))(
    'renders the hostile text %s safely',
    async (_, text) => {
      const run = createHostileRun(text);
      for (const step of [undefined, 0, 3]) {
        const svg = await renderTimeline(run, { format: 'svg', step, isForPhone: step !== undefined });
        expect(svg).not.toContain('<script');
        expect((await convertSvgToPng(svg)).width).toBe(step === undefined ? 1200 : 700);
      }
    },
  );

  it('keeps its labels in bounds and free of overlaps', () => {
    for (const [, run] of RUNS) {
      const sheet = layoutTimeline(buildTimelineView(run()));
      expect(findClippedLabels(sheet)).toEqual([]);
      expect(findOverlappingLabels(sheet)).toEqual([]);
    }
  });

  it('labels a bar only with text that fits', () => {
    const builder = new TraceBuilder();
    for (let i = 0; i < 16; i++)
      builder.state(i ** 3 * 0.28, 'n1', i % 2 ? 'leader' : 'candidate', `term ${i}`);
    const sheet = layoutTimeline(
      buildTimelineView(builder.run({ nodes: ['n1'], lengthMs: 1000, look: raftPresentation })),
    );
    const bars = sheet.boxes.filter((box) => box.height === 26);
    const labels = sheet.texts.filter((word) => /T\d|term/.test(word.text));
    expect(labels.some((word) => /^T\d+$/.test(word.text))).toBe(true);
    expect(labels.some((word) => /^leader · term/.test(word.text))).toBe(true);
    expect(labels.length).toBeLessThan(16);
    for (const word of labels) {
      const [left, right] = getLabelExtent(word);
      const bar = bars.find((b) => b.x <= (left + right) / 2 && (left + right) / 2 <= b.x + b.width)!;
      expect([word.text, left >= bar.x - 1, right <= bar.x + bar.width + 1]).toEqual([word.text, true, true]);
    }
  });

  it.each<[number, string, string]>([
    [12, '15', 'limit: 12'],
    [1000, '5', 'limit: 1,000 ↑'],
  ])(
    "includes a limit of %i in a track's scale if it is near the data, and only labels it otherwise",
    (value, top, legend) => {
      const builder = new TraceBuilder();
      for (let at = 0; at <= 100; at += 10) builder.sample(at, 'busy', at % 50 ? 2 : 5);
      const track = {
        title: 'Concurrency',
        unit: '',
        series: [{ name: 'busy', legend: 'in use', tone: 'strong' as const }],
        limit: { legend: 'limit', value },
      };
      const run = builder.run({ nodes: ['n1'], lengthMs: 100, look: { charts: [track] } });
      const texts = layoutTimeline(buildTimelineView(run)).texts.map((word) => word.text);
      expect(texts).toEqual(expect.arrayContaining([top, legend]));
    },
  );

  it('shows a playhead at a step and hides everything after a cutoff', async () => {
    const run = createPartitionRun();
    const send = run.events.findIndex((event) => event.kind === 'send' && event.type === 'RequestVote');
    const stepped = layoutPhoneTimeline(buildTimelineView(run, { step: send }));
    expect(stepped.overlayTexts.map((tag) => tag.text)).toEqual(['162 ms', 'vote request']);
    expect(stepped.overlayAreas).toEqual([]);
    const cut = layoutPhoneTimeline(buildTimelineView(run, { until: 300_000 }));
    const edge = cut.width * 0.8 + 30;
    const axisY = cut.texts.find(({ text }) => text === '0 ms')!.y;
    expect(cut.boxes.filter((box) => box.y < axisY && box.x + box.width > edge)).toEqual([]);
    expect(cut.texts.map((word) => word.text)).toContain('?');
  });
});

describe('an animation', () => {
  it('adds one caption in each frame, and moves no bar', () => {
    const { view } = explainRun(createPartitionRun());
    const still = layoutOverview(view);
    expect(view.moments.length).toBeGreaterThan(1);
    for (const moment of view.moments) {
      const { texts, boxes, height } = layoutOverview(view, moment);
      const words = texts.map(({ text }) => text).join(' ');
      expect(view.moments.filter(({ text }) => words.includes(text))).toEqual(
        view.moments.slice(0, moment.number),
      );
      expect([boxes, height]).toEqual([still.boxes, still.height]);
    }
  });

  it('is a GIF that pauses at each moment and ends on the overview', { tags: 'slow' }, async () => {
    const { default: sharp } = await import('sharp');
    const run = createPartitionRun();
    const { view } = explainRun(run);
    const gif = await renderRunGif(run);
    const { width, loop, delay } = await sharp(gif.bytes, { pages: -1 }).metadata();
    expect([width, loop, delay]).toEqual([700, 0, [...view.moments.map(() => 3000), 5000]]);
    expect(gif.bytes.length).toBeLessThan(200_000);
    const readPixels = (bytes: Uint8Array, page = 0) => sharp(bytes, { page }).removeAlpha().raw().toBuffer();
    const last = await readPixels(gif.bytes, view.moments.length);
    const still = await readPixels((await convertSvgToPng(await renderOverviewSvg([view]))).bytes);
    expect(still.filter((value, i) => Math.abs(value - last[i]!) > 60).length / still.length).toBeLessThan(
      0.001,
    );
    expect((await readPixels(gif.bytes)).equals(last)).toBe(false);
    expect(await renderRunGif(run)).toEqual(gif);
  });
});

describe('fonts', () => {
  it('pass the font check', async () => {
    await expect(assertBundledFontsRender()).resolves.toBeUndefined();
  });

  it('are configured with an absolute path', () => {
    expect(configureFonts()).toMatch(/^\/.*fonts\.conf$|^[A-Z]:\\/);
    expect(process.env.FONTCONFIG_FILE).toBe(configureFonts());
    expect(process.env.PANGOCAIRO_BACKEND).toBe('fontconfig');
  });
});
