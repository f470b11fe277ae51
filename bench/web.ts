/** Measures the web app in a real browser, side by side with the commits that its targets refer to. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { sumBy } from 'es-toolkit/math';
import type { Browser, Page } from 'playwright-core';
import { launchBrowser } from '../tests/support/browser.ts';
import { VIEWPORTS } from '../tests/support/workspace.ts';
import { PROJECT_ROOT, withCheckout } from '../tools/checkout.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { measureLessonFigures } from './lesson-figures.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';
import { measureDragging, measureReadability } from './whiteboard.ts';

/** In this commit, each step through a run was a chat button that fetched a new image. */
const STEP_BASELINE = '1566209';
/** This is the last commit in which the web app was only a chat. */
const STARTUP_BASELINE = 'b66c71f6';

const STEP_COUNT = 15;
const STARTUP_ROUNDS = 7;
const PLAYBACK_MS = 8000;
const FRAME_MS = 1000 / 60;
const RAFT_RUN = 'preset=leader-crash&seed=7&nodes=5';

/** The scripts that run in the page are strings, because this project is compiled without the DOM's types. */
const NEXT_PAINT =
  'new Promise((done) => requestAnimationFrame(() => { const { port1, port2 } = new MessageChannel(); port1.onmessage = done; port2.postMessage(0); }))';

export async function benchmarkWebApp(): Promise<BenchmarkResult[]> {
  const browser = await launchBrowser();
  try {
    const chatStepMs = await withCheckout(STEP_BASELINE, (root) =>
      withSignedInPage(browser, root, measureChatStepMs),
    );
    return [
      ...(await withSignedInPage(browser, PROJECT_ROOT, async (page) => [
        ...(await measureCurrentViews(page)),
        ...(await measurePlayer(page, chatStepMs)),
        ...(await measureDroppedFrames(page)),
      ])),
      ...(await withCheckout(STARTUP_BASELINE, (root) => compareStartup(browser, root))),
    ];
  } finally {
    await browser.close();
  }
}

/** The part of `benchmarkWebApp` that builds no earlier commit. */
export async function benchmarkWebViews(): Promise<BenchmarkResult[]> {
  const browser = await launchBrowser();
  try {
    return await withSignedInPage(browser, PROJECT_ROOT, measureCurrentViews);
  } finally {
    await browser.close();
  }
}

const measureCurrentViews = async (page: Page): Promise<BenchmarkResult[]> => [
  ...(await measureDashboardScripts(page)),
  ...(await measureReadability(page)),
  ...(await measureDragging(page)),
  ...(await measureLessonFigures(page)),
];

async function withSignedInPage<T>(
  browser: Browser,
  root: string,
  use: (page: Page) => Promise<T>,
): Promise<T> {
  const server = await BenchmarkBotProcess.start(root);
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
    // The pause stays under the chat's rate limit. Its odd length spreads the presses across the frame interval.
    await page.waitForTimeout(300 + i * 1.1);
    times.push(
      await page.evaluate(
        `(async () => { const start = performance.now(); ${action(i)}; await ${NEXT_PAINT}; return performance.now() - start; })()`,
      ),
    );
  }
  return computeUpperMedian(times);
}

async function measureChatStepMs(page: Page): Promise<number> {
  await page.goto('/');
  const composer = page.getByRole('combobox', { name: /^Message/ });
  await composer.fill(`/simulate raft ${RAFT_RUN.replaceAll('&', ' ')}`);
  await composer.press('Enter');
  await page.getByRole('button', { name: 'Step ▶' }).waitFor();
  return measureMedianMs(
    page,
    () => `
      const findImage = () => document.querySelector('main article.bot img');
      const previous = findImage().src;
      [...document.querySelectorAll('button')].find((button) => button.textContent === 'Step ▶').click();
      await new Promise((done) =>
        new MutationObserver(() => findImage().src !== previous && done())
          .observe(document.body, { subtree: true, childList: true, attributes: true }));
      await findImage().decode()`,
  );
}

/** Counts every script that the dashboard of a new user loads, whether or not it is needed for the first paint. */
async function measureDashboardScripts(page: Page): Promise<BenchmarkResult[]> {
  const scripts: Promise<Buffer>[] = [];
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.body()));
  await page.goto('/', { waitUntil: 'networkidle' });
  await page.getByRole('link', { name: /Play a puzzle/ }).waitFor();
  page.removeAllListeners('response');
  const value = sumBy(await Promise.all(scripts), (script) => gzipSync(script).length) / 1000;
  return [
    {
      name: 'gzipped JavaScript until the dashboard is usable',
      value,
      unit: 'kB',
      target: '<= 200',
      ok: value <= 200,
    },
  ];
}

async function measurePlayer(page: Page, chatStepMs: number): Promise<BenchmarkResult[]> {
  await page.goto(`/simulate/raft?${RAFT_RUN}&t=150`, { waitUntil: 'networkidle' });
  const slider = page.getByRole('slider', { name: 'Position' });
  await slider.waitFor();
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
  const rows: BenchmarkResult[] = [
    { name: `a Step press on ${STEP_BASELINE}, until painted`, value: chatStepMs, unit: 'ms' },
  ];
  for (const [name, action] of Object.entries(actions)) {
    const before = await slider.getAttribute('aria-valuetext');
    const ms = await measureMedianMs(page, action);
    if ((await slider.getAttribute('aria-valuetext')) === before)
      throw new Error(`A ${name} did not move the playhead.`);
    const speedup = chatStepMs / ms;
    rows.push(
      { name: `a ${name}, until painted`, value: ms, unit: 'ms' },
      { name: `speedup of a ${name}`, value: speedup, unit: 'x', target: '>= 10', ok: speedup >= 10 },
    );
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

async function compareStartup(browser: Browser, baseline: string): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const needsBuild of [false, true]) {
    const [before, after]: [number[], number[]] = [[], []];
    // The two sides alternate, so that a change in the machine's load favors neither.
    for (let round = 0; round < STARTUP_ROUNDS; round++) {
      before.push(await measureStartupMs(browser, baseline, needsBuild));
      after.push(await measureStartupMs(browser, PROJECT_ROOT, needsBuild));
    }
    const name = needsBuild ? 'the first start, which builds the app' : 'a later start';
    const ratio = computeUpperMedian(after) / computeUpperMedian(before);
    rows.push(
      { name: `${name}, until the first page`, value: computeUpperMedian(after), unit: 'ms' },
      {
        name: `${name}, relative to ${STARTUP_BASELINE}`,
        value: ratio,
        unit: 'x',
        target: '<= 1.2',
        ok: ratio <= 1.2,
      },
    );
  }
  return rows;
}

async function measureStartupMs(browser: Browser, root: string, needsBuild: boolean): Promise<number> {
  if (needsBuild) rmSync(join(root, 'dist'), { recursive: true });
  const page = await browser.newPage();
  const startMs = performance.now();
  const server = await BenchmarkBotProcess.start(root);
  try {
    await page.goto(server.url);
    // Playwright's own waits back off to 500 ms between checks, which would blur the result.
    await page.evaluate(
      `(async () => { while (!document.querySelector('input')) await new Promise(requestAnimationFrame); })()`,
    );
    return performance.now() - startMs;
  } finally {
    server.stop();
    await page.close();
  }
}
