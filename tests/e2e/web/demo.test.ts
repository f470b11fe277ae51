// @module-tag slow

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { getMimeType } from 'hono/utils/mime';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { requireJudgedTarget } from '../../../src/content/problems/judged-targets.ts';
import { readPuzzle } from '../../../src/content/puzzles.ts';
import { encodeDesignLink } from '../../../web/problems/design-link.ts';
import { createVersion1Solution } from '../../support/database/version-1-solutions.ts';
import { breakOwnDesign } from '../../support/web/attack-journey.ts';
import { interceptRequests, launchBrowser } from '../../support/web/browser.ts';
import { reviseProblem, writeAndProveProblem } from '../../support/web/own-problem-journey.ts';
import { auditView, VIEWPORTS } from '../../support/web/workspace.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-site-'));
const site = path.join(folder, 'team/quorum');

/** Behaves like GitHub Pages, which redirects a folder's path to the same path with a trailing slash. */
const host = createServer((request, response) => {
  const { pathname, search } = new URL(request.url ?? '', 'http://localhost');
  const file = path.join(folder, pathname.replace(/\/$/, '/index.html'));
  if (!existsSync(file)) response.writeHead(404).end();
  else if (statSync(file).isDirectory()) response.writeHead(301, { location: `${pathname}/${search}` }).end();
  else response.writeHead(200, { 'content-type': getMimeType(file) }).end(readFileSync(file));
});

let browser: Browser;
beforeAll(async () => {
  [browser] = await Promise.all([
    launchBrowser(),
    promisify(execFile)(process.execPath, [
      'tools/build-demo.ts',
      '--lesson',
      'raft',
      '--lesson',
      'llm-serving',
      '--answer',
      'payments',
      '--repository',
      'https://example.com/team/quorum',
      '--out',
      site,
    ]),
    once(host.listen(0, '127.0.0.1'), 'listening'),
  ]);
}, 240_000);
afterAll(async () => {
  await browser?.close();
  host.close();
  rmSync(folder, { recursive: true });
});

/** `problems` collects exceptions, policy violations, failed requests and requests outside the site. */
async function openBrowserPage() {
  const baseURL = `http://127.0.0.1:${(host.address() as AddressInfo).port}/team/quorum/`;
  const context = await browser.newContext({
    baseURL,
    viewport: VIEWPORTS.desktop,
    reducedMotion: 'reduce',
  });
  context.setDefaultTimeout(60_000);
  const problems: string[] = [];
  context.on('weberror', (error) => problems.push(String(error.error())));
  context.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  context.on('response', (response) => {
    if (response.status() >= 400 || !response.url().startsWith(baseURL)) problems.push(response.url());
  });
  return { page: await context.newPage(), problems };
}

async function submitTutorialDesign(page: Page, name: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Design text' }).press('ControlOrMeta+a');
  // Chrome adds inline styles when it types over several lines, which the content security policy would report.
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(
    readFileSync(`content/tutorials/tutorial-2-conditions/${name}.design`, 'utf8'),
  );
  await page.getByRole('button', { name: 'Submit' }).click();
}

describe('the static demo', () => {
  it('publishes only the public endpoints', () => {
    expect(readdirSync(site).sort().join(' ')).toBe(
      '.nojekyll 404.html answers assets data full-app icon.svg index.html learn practice problems puzzles simulate',
    );
    const listData = (name: string) =>
      readdirSync(path.join(site, 'data', name))
        .sort()
        .join(' ');
    expect(listData('')).toBe('design fonts-license.txt fonts.json learn mock simulate');
    expect(listData('design')).toBe(
      'content listed problems.json puzzle-content puzzles.json templates.json',
    );
    expect(listData('mock')).toBe('answer-figure model-answer problem problems.json sketch');
    expect(listData('simulate')).toBe('recording recordings.json');
    expect(listData('learn')).toBe('figure lesson outline.json');
  });

  it('judges a shared design, and accepts a copy of it', async () => {
    const { page, problems } = await openBrowserPage();
    const problem = 'tutorial-2-conditions';
    const { text } = (await requireJudgedTarget(problem, 0)).answers[0]!;
    await page.goto(`problems/shared#${await encodeDesignLink({ problem, followUp: 0, text })}`);
    for (const name of ['Open and judge it', 'Edit a copy', 'Replace my draft', 'Submit'])
      await page.getByRole('button', { name }).click();
    await page.getByRole('link', { name: /^Next tutorial/ }).waitFor();
    await page.getByRole('tab', { name: 'Problem' }).click();
    await page.getByText('Solved', { exact: true }).filter({ visible: true }).waitFor();
    expect(problems).toEqual([]);
  });

  it('runs the course and the simulator below a path, without a failed request', async () => {
    const { page, problems } = await openBrowserPage();
    await page.goto('./');
    await page.getByRole('link', { name: 'Open in the simulator' }).waitFor();
    expect(await page.getByText('Try an example group').count()).toBe(0);
    expect.soft(await auditView(page, 'demo')).toEqual([]);
    await page.getByRole('link', { name: 'Start an interview' }).click();
    await page.getByRole('link', { name: 'https://example.com/team/quorum' }).waitFor();
    await page.getByRole('link', { name: 'Learn', exact: true }).click();
    await page.getByRole('link', { name: 'Raft', exact: true }).waitFor();
    expect(await page.getByRole('searchbox').count()).toBe(0);

    await page.goto('learn/raft#leader-election');
    await page.locator('#leader-election').getByRole('button', { name: 'Run it live' }).click();
    await page.locator('#leader-election').getByRole('slider').first().waitFor();
    await page.getByText('Quizzes and coding exercises need the full app.').waitFor();
    await page.getByText(/^[1-9]\d* of \d+ read$/).waitFor();

    await page.getByRole('link', { name: 'Open the simulator' }).click();
    await page.getByAltText(/^Timeline: /).waitFor();
    await page.getByRole('button', { name: 'Inspect', exact: true }).click();
    await page.getByRole('button', { name: 'Next uncommitted entry' }).click();
    await page.getByRole('button', { name: /^n\d: leader/ }).click();
    await page.getByRole('button', { name: /^Crash n\d/ }).click();
    await page.waitForURL(/inject=crash/);
    await page.reload();
    await page.getByRole('button', { name: 'Inspect', exact: true }).click();
    await page.getByRole('button', { name: /^n\d: crashed/ }).waitFor();

    await page.getByLabel('Preset').selectOption('stale-leader-read');
    await page.getByRole('button', { name: 'On real etcd' }).click();
    await page.getByRole('dialog').getByText('stale read').first().waitFor();
    expect(problems).toEqual([]);
  });

  it('shows a recorded chart', async () => {
    const { page, problems } = await openBrowserPage();
    await page.goto('learn/llm-serving#when-the-gpus-are-full');
    const figure = page.locator('#when-the-gpus-are-full .lesson-figure');
    await figure.getByRole('img', { name: /Recorded simulation/ }).waitFor();
    await page.evaluate(`document.querySelector('#when-the-gpus-are-full .lesson-figure img').decode()`);
    expect(problems).toEqual([]);
  });

  it.each([
    ['its worker', /judge-worker-\w+\.js$/],
    ['the problem', /judge-\w+\.js$/],
  ])('gives no verdict if the judge’s download of %s hangs', async (_, urlPattern) => {
    const { page } = await openBrowserPage();
    await page.clock.install();
    await page.goto('problems/tutorial-2-conditions');
    await page.getByRole('button', { name: 'Text', exact: true }).click();
    const request = Promise.withResolvers<void>();
    await interceptRequests(page, '**/assets/*', (route) =>
      urlPattern.test(route.request().url()) ? request.resolve() : route.fallback(),
    );
    await submitTutorialDesign(page, 'accepted/1-insert-decides');
    await request.promise;
    await page.clock.fastForward('01:00');
    await page.getByText('The judge didn’t load').filter({ visible: true }).first().waitFor();
    expect(
      await page.evaluate(`localStorage.getItem('progress/submissions/tutorial-2-conditions')`),
    ).toBeNull();
    await page.context().close();
  });

  it('referees a puzzle with a fix of the visitor’s own, despite moves that are no longer possible', async () => {
    const { id, title, design, kind } = readPuzzle('shelter-adoption');
    const { page, problems } = await openBrowserPage();
    const click = (name: string) => page.getByRole('button', { name }).click();
    await page.goto('practice?kind=puzzle');
    const saved = { status: 'started', revision: 2, play: { call: 0, moves: [99], fixes: [] } };
    await page.evaluate(`localStorage.setItem('progress/puzzles/${id}', '${JSON.stringify(saved)}')`);
    await page.getByRole('link', { name: title, exact: true }).click();
    await click('The design is right');
    await click('Give up');
    await page.getByText('Here is the shortest attack.').waitFor();
    await page.reload();
    await click('Fix it');
    await click('Write your own fix');
    await click('Judge my fix');
    await page.getByText('It still breaks.').waitFor();
    expect.soft(await auditView(page, 'puzzle-editor')).toEqual([]);
    await page.getByRole('textbox', { name: 'Design text' }).press('ControlOrMeta+a');
    await page.keyboard.press('Backspace');
    await page.keyboard.insertText(design.replace(/update .*/, '$& and owner is null else return taken'));
    await click('Judge my fix');
    await page.getByRole('heading', { name: kind.name }).waitFor();
    await page.goto('problems/tutorial-2-conditions');
    await breakOwnDesign(page);
    expect(problems).toEqual([]);
    await page.context().close();
  });

  it('keeps and judges a visitor’s own problem in the browser', async () => {
    const { page, problems } = await openBrowserPage();
    await page.goto('practice?kind=problem');
    await writeAndProveProblem(page, { isAudited: false });
    await reviseProblem(page);
    expect(problems).toEqual([]);
    await page.context().close();
  });

  it('judges a solution from an earlier judge again, and keeps the result', async () => {
    const { page, problems } = await openBrowserPage();
    await page.goto('practice?kind=problem');
    const key = 'progress/submissions/payments';
    const stored = JSON.stringify([{ ...createVersion1Solution(), id: 1, isDisputed: false }]);
    await page.evaluate(`localStorage.setItem('${key}', ${JSON.stringify(stored)})`);
    await page.goto('problems/payments');
    await page.getByRole('button', { name: 'See how it fails' }).click();
    await page.getByRole('img', { name: /^Sequence diagram/ }).waitFor();
    expect(await page.evaluate(`localStorage.getItem('${key}')`)).toContain(
      '"recheck":{"verdict":"rejected"',
    );
    await page.goto('practice?kind=problem');
    await page.getByText('No longer passes').waitFor();
    expect(problems).toEqual([]);
    await page.context().close();
  });

  it('rejects a design, accepts its repair, and remembers that despite damaged or full storage', async () => {
    const { page, problems } = await openBrowserPage();
    const waitForText = (text: string | RegExp) =>
      page.getByText(text).filter({ visible: true }).first().waitFor();
    await page.goto('practice?kind=problem');
    await page.getByRole('link', { name: /^2\. Conditional writes/ }).click();
    await page.getByRole('button', { name: 'Text', exact: true }).click();

    await submitTutorialDesign(page, 'rejected/1-check-then-write');
    await waitForText('Rejected by the Races test');
    await waitForText('This is where it goes wrong.');
    await page.getByRole('img', { name: /^Sequence diagram/ }).waitFor();
    expect(await page.getByRole('button', { name: /Dispute/ }).count()).toBe(0);

    await submitTutorialDesign(page, 'accepted/1-insert-decides');
    await waitForText('The design meets every requirement');
    await page.getByText('What was tested').click();
    await waitForText('The Races test searched');
    await page.getByRole('tab', { name: 'In English' }).click();
    await waitForText('When a person asks for a username');
    await page.getByRole('tab', { name: 'Stress test' }).click();
    await page.getByRole('button', { name: 'Fit to view' }).click();
    await page.getByRole('button', { name: 'Kill postgres' }).first().click();
    await waitForText('no other server has its rows');
    await page.evaluate(`{
      const key = 'progress/submissions/tutorial-2-conditions';
      localStorage.setItem(key, '[{"verdict":null},' + localStorage.getItem(key).slice(1));
      localStorage.setItem('progress/submissions/payments', '[{');
    }`);
    await page.reload();
    await page.getByRole('tab', { name: 'Problem' }).click();
    await waitForText(/^\s*Solved$/);
    await waitForText('# The insert decides');

    const tutorialUrl = page.url();
    await page.goto('answers/payments');
    await page.getByRole('button', { name: 'Add a queue' }).click();
    await page.getByLabel('Your notes').fill('Charge once');
    await page.goto(tutorialUrl);

    await page.evaluate(`for (let size = 2 ** 22, i = 0; size >= 1; i++)
      try { localStorage.setItem(i, 'x'.repeat(size)); } catch { size /= 2; }`);
    await submitTutorialDesign(page, 'rejected/1-check-then-write');
    await waitForText('storage is full');
    await waitForText('Rejected by the Races test');
    await waitForText('This browser can’t store your draft');

    await page.goto('problems/payments/comparison');
    await page.locator('nav [aria-current="page"]', { hasText: 'Practice' }).waitFor();
    await page.getByRole('button', { name: 'Finish' }).click();
    await waitForText('You had 0 of');
    await page.locator('.drawing-comparison img').waitFor();
    await page.getByRole('link', { name: 'Test it with the judge' }).click();
    await page.getByLabel('Type of Queue').waitFor();
    await page.goBack();
    await page.getByRole('link', { name: 'Full answer' }).click();
    await page.getByRole('link', { name: 'Open and change it' }).first().click();
    await page.getByRole('button', { name: 'Back to my draft' }).waitFor();
    expect(problems).toEqual([]);
  });
});
