// @module-tag slow
// @module-tag browser

import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import pages from '../../../adapters/web/pages.json' with { type: 'json' };
import { sampleSweep } from '../../support/runner/sweep.ts';
import { auditView, startWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

const MAX_CONTROLS = 10;
const CONTROLS = 'a[href], button, input, select, textarea, summary, [tabindex]:not([tabindex="-1"])';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
});
afterAll(() => workspace.close());

/** Opens a page on which the app hasn't loaded yet, for someone who has joined. */
async function openMemberPage(options?: BrowserContextOptions): Promise<Page> {
  const page = await workspace.openPage('Ada', '/icon.svg', { reducedMotion: 'no-preference', ...options });
  onTestFinished(() => page.context().close());
  return page;
}

async function openVisitorPage(options?: BrowserContextOptions): Promise<Page> {
  const page = await openMemberPage(options);
  await page.context().clearCookies();
  return page;
}

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

describe('the welcome page', () => {
  it.each([
    ['desktop', 'light'],
    ['phone', 'dark'],
  ] as const)(
    'has both ways in on the first screen of a %s, and few controls',
    async (device, colorScheme) => {
      const page = await openVisitorPage({
        viewport: VIEWPORTS[device],
        colorScheme,
        reducedMotion: 'reduce',
      });
      await page.goto('/');
      await getButton(page, 'Play').waitFor();
      expect(await page.locator('.card h2').allInnerTexts()).toEqual([
        'Explore an example group',
        'Study alone',
      ]);
      for (const name of ['Try an example group', 'Join']) {
        const { y, height } = (await getButton(page, name).boundingBox())!;
        // A browser keeps part of the screen for its own bars.
        expect(y + height, name).toBeLessThan(660);
      }
      await page.getByLabel('I already have an account').check();
      expect(await page.locator(CONTROLS).count()).toBeLessThanOrEqual(MAX_CONTROLS);
      if (device === 'desktop') expect(await auditView(page, 'welcome')).toEqual([]);
    },
  );

  it('plays its sample to the end, which can be paused and adds no control', {
    timeout: 120_000,
  }, async () => {
    const page = await openVisitorPage();
    await page.goto('/');
    await getButton(page, 'Pause').click();
    await page.getByRole('button', { name: /^(Play|Resume)$/ }).click();
    const counts = [];
    do {
      counts.push(await page.locator(CONTROLS).count());
      await page.waitForTimeout(250);
    } while (await getButton(page, 'Pause').isVisible());
    await getButton(page, 'Replay').waitFor();
    expect(Math.max(...counts, await page.locator(CONTROLS).count())).toBeLessThanOrEqual(MAX_CONTROLS);
    expect(await page.locator('.node', { hasText: 'n1' }).locator('+ .caption').textContent()).toMatch(
      /leader/i,
    );
  });

  it('offers only joining on a shared server', async () => {
    const token = 'a-long-token-for-tests';
    const shared = await startWorkspace({ WEB_TOKEN: token, PUBLIC_URL: 'http://quorum.test' });
    onTestFinished(shared.close);
    const page = await shared.browser.newPage();
    await page.goto(`${shared.server.url}/?token=${token}`);
    await getButton(page, 'Join').waitFor();
    expect(await page.locator('.card h2').allInnerTexts()).toEqual(['Study alone or with your group']);
  });
});

/**
 * Records in `sessionStorage`, which outlasts a page load, each frame that shows no text outside the navigation bar or
 * has another theme than `theme`.
 */
const createFrameWatcher = (theme: string) => `requestAnimationFrame(function check() {
  requestAnimationFrame(check);
  // The parser can pause anywhere, and the style sheet's link is the last element.
  if (!document.querySelector('link[rel=stylesheet]')) return;
  const report = (problem) => sessionStorage.setItem(problem + ' at ' + location.pathname, '');
  if (!(document.querySelector('main') ?? document.body).innerText.trim()) report('blank');
  const scheme = getComputedStyle(document.documentElement).colorScheme;
  if ((scheme === 'normal' ? document.querySelector('[name=color-scheme]').content : scheme) !== '${theme}')
    report('wrong theme');
})`;

/** Chooses a theme, delays every response, and returns a function that lists what was wrong with any frame since. */
async function watchSlowLoading(page: Page, theme: string) {
  await page.evaluate(`localStorage.setItem('theme', '${theme}')`);
  await page.addInitScript(createFrameWatcher(theme));
  await page.route('**', async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 150));
    await route.fallback();
  });
  return () => page.evaluate('Object.keys(sessionStorage).filter((key) => key.includes(" at /"))');
}

describe('on a slow network', () => {
  it.each([
    ['dark', 'light'],
    ['light', 'dark'],
  ] as const)(
    'the way into the example is never blank, and is %s on a %s system',
    async (theme, colorScheme) => {
      const page = await openVisitorPage({ colorScheme });
      const listProblems = await watchSlowLoading(page, theme);
      const assets = Promise.withResolvers<void>();
      await page.route('/assets/*', (route) => assets.promise.then(() => route.fallback()));
      await page.goto('/', { waitUntil: 'commit' });
      // The browser has painted text, although neither the style sheet nor the script has arrived.
      await expect
        .poll(() => page.evaluate('performance.getEntriesByName("first-contentful-paint").length'))
        .toBe(1);
      assets.resolve();
      await getButton(page, 'Try an example group').click();
      await page.getByRole('article').first().waitFor();
      expect(await listProblems()).toEqual([]);
    },
  );

  const PARAMETERS: Readonly<Record<string, string>> = {
    problem: 'payments',
    scenario: 'raft',
    lesson: 'raft',
  };
  it.each(sampleSweep(pages, 5))('$path is never blank', async ({ path }) => {
    const page = await openMemberPage();
    const listProblems = await watchSlowLoading(page, 'dark');
    await page.goto(path.replace(/\/:\w+\?/g, '').replace(/:(\w+)/g, (_, name) => PARAMETERS[name] ?? '1'));
    await page.locator('main').waitFor();
    await expect.poll(() => page.locator('.loading').count()).toBe(0);
    expect(await listProblems()).toEqual([]);
  });

  it('says so if the example’s script never arrives', async () => {
    const page = await openVisitorPage();
    await page.route('/example/*/assets/ExampleShell-*', (route) => route.abort());
    await page.goto('/');
    await getButton(page, 'Try an example group').click();
    await page.getByRole('heading', { name: 'This page didn’t load' }).waitFor();
  });
});
