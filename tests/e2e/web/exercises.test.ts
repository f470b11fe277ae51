// @module-tag slow
// @module-tag browser

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { encodeLocalGradeToken } from '../../../src/grader/submission-code.ts';
import type { TestCore } from '../../support/app/test-app.ts';
import { createGradingTestApp, createUnpublishedSolution } from '../../support/grader/grading.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import { startTestWebApp } from '../../support/web/web-server.ts';
import { auditView, startWorkspaceBrowser, VIEWPORTS } from '../../support/web/workspace.ts';

const FEW_SEEDS = 12;

let app: TestCore;
let server: Awaited<ReturnType<typeof startTestWebApp>>;
let workspace: Awaited<ReturnType<typeof startWorkspaceBrowser>>;
let page: Page;
beforeAll(async () => {
  // The server runs in this process, so that the tests can choose the number of seeds.
  app = await createGradingTestApp({ seeds: FEW_SEEDS, threads: 1 });
  // This saves the two JVMs that test the Java sandbox.
  app.grading.getJavaUnavailableReason = async () =>
    'The Java sandbox is missing. Install `bubblewrap` (for `bwrap`).';
  server = await startTestWebApp({
    bot: app.bot,
    store: app.store.webChat,
  });
  workspace = await startWorkspaceBrowser(new URL(server.url).origin);
  page = await workspace.openPage('Ana', '/practice?kind=exercise');
  // Grading runs at a low priority, so on a busy machine it takes minutes.
  page.context().setDefaultTimeout(300_000);
});
afterAll(async () => {
  await workspace.close();
  await server.close();
  await app.close();
});

const setSeedCount = (seeds: number) => Object.assign(app.grading.limits, { seeds });

const getEditor = (tab = page) => tab.getByRole('textbox', { name: 'Solution code' });
const getOutput = () => page.getByRole('list', { name: 'Output of the run' });
const waitForHeading = (name: string | RegExp, tab = page) => tab.getByRole('heading', { name }).waitFor();
const openTab = (name: string) => page.getByRole('tab', { name, exact: true }).click();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

async function submitCode(source: string): Promise<void> {
  await getEditor().press('ControlOrMeta+a');
  await page.keyboard.press('Delete');
  await page.keyboard.insertText(source);
  await page.keyboard.press('ControlOrMeta+Enter');
}

it('filters the list and opens an exercise with its starter, hints and locked stages', async () => {
  await waitForHeading('Practice');
  expect(await auditView(page, 'exercise-list')).toEqual([]);
  await page.getByLabel('Difficulty').selectOption('Easy');
  await page.getByRole('searchbox').fill('clock');
  await page.reload();
  await waitForHeading('Practice');
  expect(await page.getByRole('listitem').getByRole('link').allTextContents()).toEqual(['Vector clocks']);
  await page.getByRole('link', { name: 'Vector clocks' }).click();
  await getEditor().getByText('let counter = 0;').waitFor();
  await press('Show hint 1 of 2');
  await page.getByText('appears to arrive before it was sent').waitFor();
  expect(await page.getByRole('img', { name: 'Locked' }).count()).toBe(2);
});

it('opens the starter’s failing run with its printed output, and keeps both after a reload', async () => {
  await press('Submit');
  await page.getByRole('tab', { name: 'Failing run', selected: true }).waitFor();
  await page.reload();
  await waitForHeading(/The check .* failed/);
  await page
    .getByText(/Failed in \d+ runs/)
    .first()
    .waitFor();
  await page.getByRole('button', { name: /^Play/ }).first().waitFor();
  expect(await auditView(page, 'exercise-failure')).toEqual([]);
  await openTab('Output');
  await getOutput()
    .getByText(/received Hello from/)
    .first()
    .waitFor();
});

it('resizes the panes from the keyboard, and remembers a width for each layout', async () => {
  const divider = page.getByRole('separator', { name: 'Width of the left pane' });
  const expectPercent = (percent: number) =>
    expect.poll(async () => Number(await divider.getAttribute('aria-valuenow'))).toBeCloseTo(percent);
  await expectPercent(50);
  await divider.press('ArrowLeft');
  await expectPercent(45);
  await openTab('Description');
  await expectPercent(40);
  await openTab('Failing run');
  await page.reload();
  await expectPercent(45);
  await divider.dblclick();
  await expectPercent(50);
});

it('sizes the editor on a phone, where its panes are hidden at first', async () => {
  const phone = await workspace.openPage('Ben', '/exercises/vector-clock', { viewport: VIEWPORTS.phone });
  await phone.getByRole('tab', { name: 'Code' }).click();
  const divider = phone.getByRole('separator', { name: 'Editor height' });
  await expect.poll(async () => Number(await divider.getAttribute('aria-valuenow'))).toBeCloseTo(80);
  expect(await auditView(phone, 'exercise-editor')).toEqual([]);
  await phone.context().close();
});

it('marks an error on its line, and refuses oversized code without cutting it', async () => {
  await submitCode('export function onClient() {\n  console.log("about to fail");\n  missing();\n}\n');
  await page.getByRole('button', { name: /^Line 3/ }).waitFor();
  expect(await page.locator('.cm-lintRange-error').first().textContent()).toContain('missing');
  await openTab('Output');
  await getOutput().getByText('about to fail').waitFor();
  expect(await auditView(page, 'exercise-error')).toEqual([]);

  await page.evaluate(`
    const key = Object.keys(localStorage).find((key) => key.endsWith('/typescript'));
    const draft = { version: 'oversized', replaces: [], text: '// filler\\n'.repeat(50001) };
    localStorage.setItem(key, JSON.stringify(draft));
    dispatchEvent(new Event('storage'))`);
  await press('Submit');
  await page.getByText('has 500,010 characters, but the limit is 500,000').waitFor();
  await press('Reset to the starter code');
  await press('Reset');
  await getEditor().getByText('let counter = 0;').waitFor();
});

it('explains each interruption of grading, and shares a pass with a second tab', async () => {
  const secondTab = await page.context().newPage();
  await secondTab.goto('/exercises/vector-clock');
  // Grading must still be running when it is interrupted.
  setSeedCount(20_000);
  await submitCode(await createUnpublishedSolution('vector-clock'));
  await page.getByRole('progressbar').first().waitFor();
  await page.reload();
  await page.getByText('Reloading the page stopped grading').waitFor();
  await expect.poll(() => getEditor(secondTab).textContent()).not.toContain('let counter = 0;');

  await press('Submit');
  const timeLeft = page.getByText(/(seconds|minutes?) left\./);
  await timeLeft.waitFor();
  await press('Cancel');
  await page.getByText('You canceled grading').waitFor();
  expect(await timeLeft.count()).toBe(0);

  setSeedCount(FEW_SEEDS);
  await interceptRequests(page, '**/exercise/submit', (route) => route.abort(), { times: 1 });
  await press('Submit');
  await page.getByText('The connection was lost').waitFor();

  await press('Submit');
  await waitForHeading('Solved');
  await waitForHeading('Solved', secondTab);
  await secondTab.getByRole('img', { name: 'Passed' }).nth(2).waitFor();
  await page.getByRole('link', { name: 'Continue' }).waitFor();
  await page.goto('/practice?kind=exercise');
  await page.getByRole('img', { name: 'Solved' }).waitFor();
  expect(workspace.pageErrors).toEqual([]);
});

it('says what Java lacks, shows its signatures and records a local grade once', async () => {
  await page.goto('/exercises/rate-limiter?tab=api');
  await page.getByLabel('Language').selectOption('Java');
  await page.getByText('Install bubblewrap').waitFor();
  await page.getByText('double now()').waitFor();
  await press('Submit');
  expect(await page.getByLabel('In a clone').inputValue()).toBe(
    'npm run -s grade -- rate-limiter RateLimiter.java',
  );
  await page.getByLabel('Submission code').fill('q1/rate');
  await press('Record result');
  await page.getByText('incomplete or mistyped').waitFor();
  const code = encodeLocalGradeToken({
    exercise: 'rate-limiter',
    language: 'java',
    done: ['first'],
    passed: 900,
    seeds: 1000,
  });
  await page.getByLabel('Submission code').fill(`/exercise submit rate-limiter code=${code}`);
  await page.getByRole('button', { name: 'Record result' }).dblclick();
  await waitForHeading('Stage 1 passed');
  await openTab('Attempts');
  expect(await page.locator('.attempts li').allTextContents()).toEqual([
    expect.stringContaining('(graded locally)'),
  ]);
});
