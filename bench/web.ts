/** Measures the web app in a real browser. */

import { gzipSync } from 'node:zlib';
import { sumBy } from 'es-toolkit/math';
import type { Browser, Page } from 'playwright-core';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import { launchBrowser } from '../tests/support/browser.ts';
import { VIEWPORTS } from '../tests/support/workspace.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { measureLessonFigures } from './lesson-figures.ts';
import { measureDragging, measureReadability } from './whiteboard.ts';

const STEP_COUNT = 15;
const PLAYBACK_MS = 8000;
const FRAME_MS = 1000 / 60;
const RAFT_RUN = 'preset=leader-crash&seed=7&nodes=5';

/** The scripts that run in the page are strings, because this project is compiled without the DOM's types. */
const NEXT_PAINT =
  'new Promise((done) => requestAnimationFrame(() => { const { port1, port2 } = new MessageChannel(); port1.onmessage = done; port2.postMessage(0); }))';

export async function benchmarkWebApp(): Promise<BenchmarkResult[]> {
  const browser = await launchBrowser();
  try {
    return await withSignedInPage(browser, async (page) => [
      ...(await measureTodayScripts(page)),
      ...(await measureReadability(page)),
      ...(await measureDragging(page)),
      ...(await measureLessonFigures(page)),
      ...(await measurePlayer(page)),
      ...(await measureDroppedFrames(page)),
    ]);
  } finally {
    await browser.close();
  }
}

async function withSignedInPage<T>(browser: Browser, use: (page: Page) => Promise<T>): Promise<T> {
  const server = await BenchmarkBotProcess.start(PROJECT_ROOT);
  const page = await browser.newPage({ baseURL: server.url, viewport: VIEWPORTS.desktop });
  try {
    await page.request.post('/api/join', { data: { name: 'Ada' } });
    return await use(page);
  } finally {
    await page.close();
    server.stop();
  }
}

/** Returns the median time from running `action` in the page until the result is painted. */
async function measureMedianMs(page: Page, action: (i: number) => string): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < STEP_COUNT; i++) {
    // The pause's odd length spreads the presses across the frame interval.
    await page.waitForTimeout(300 + i * 1.1);
    times.push(
      await page.evaluate(
        `(async () => { const start = performance.now(); ${action(i)}; await ${NEXT_PAINT}; return performance.now() - start; })()`,
      ),
    );
  }
  return computeUpperMedian(times);
}

/** Counts every script that Today loads for a new user, whether or not it is needed for the first paint. */
async function measureTodayScripts(page: Page): Promise<BenchmarkResult[]> {
  const scripts: Promise<Buffer>[] = [];
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.body()));
  await page.goto('/', { waitUntil: 'networkidle' });
  await page.getByRole('link', { name: /Solve a puzzle/ }).waitFor();
  page.removeAllListeners('response');
  const value = sumBy(await Promise.all(scripts), (script) => gzipSync(script).length) / 1000;
  return [
    {
      name: 'gzipped JavaScript until Today is usable',
      value,
      unit: 'kB',
      target: '<= 200',
      ok: value <= 200,
    },
  ];
}

async function measurePlayer(page: Page): Promise<BenchmarkResult[]> {
  await page.goto(`/simulate/raft?${RAFT_RUN}&t=150`, { waitUntil: 'networkidle' });
  const slider = page.getByRole('slider', { name: 'Position' });
  await page.getByRole('button', { name: 'Inspect', exact: true }).click();
  let requestCount = 0;
  page.on('request', () => requestCount++);
  const actions = {
    step: () => `document.querySelector('[aria-label="Next event"]').click()`,
    // React ignores a plain assignment to `value`, so this calls the native setter, as dragging does.
    scrub: (i: number) => `
      const slider = document.querySelector('[aria-label=Position]');
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set.call(slider, slider.max * ${(i + 1) / 20});
      slider.dispatchEvent(new Event('input', { bubbles: true }))`,
  };
  const rows: BenchmarkResult[] = [];
  for (const [name, action] of Object.entries(actions)) {
    const before = await slider.getAttribute('aria-valuetext');
    const ms = await measureMedianMs(page, action);
    if ((await slider.getAttribute('aria-valuetext')) === before)
      throw new Error(`A ${name} did not move the playhead.`);
    rows.push({ name: `a ${name}, until painted`, value: ms, unit: 'ms' });
  }
  return [
    ...rows,
    {
      name: 'requests while stepping and scrubbing',
      value: requestCount,
      unit: '',
      target: '0',
      ok: requestCount === 0,
    },
  ];
}

async function measureDroppedFrames(page: Page): Promise<BenchmarkResult[]> {
  await page.goto(`/simulate/raft?${RAFT_RUN}&t=150`);
  await page.getByRole('button', { name: 'Inspect', exact: true }).click();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  const drawn: number = await page.evaluate(`(async () => {
    let frames = 0;
    const start = await new Promise(requestAnimationFrame);
    while ((await new Promise(requestAnimationFrame)) - start < ${PLAYBACK_MS + FRAME_MS / 2}) frames++;
    return frames;
  })()`);
  // This fails if the run ended early, which would make the remaining frames free.
  await page.getByRole('button', { name: 'Pause', exact: true }).click({ timeout: 2000 });
  const expected = Math.round(PLAYBACK_MS / FRAME_MS);
  return [
    {
      name: `frames dropped out of ${expected} while playing a 5-node Raft run`,
      value: Math.max(0, expected - drawn),
      unit: '',
    },
  ];
}
