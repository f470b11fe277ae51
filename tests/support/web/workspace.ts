/** Drives the web app's views in a real browser, against the real server. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { AxeResults } from 'axe-core';
import { once } from 'es-toolkit';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { BotProcess, findFreePort, WITHOUT_JAVA } from '../processes/process.ts';
import { IS_FULL_SWEEP } from '../runner/sweep.ts';
import { createErrorList } from '../runner/unexpected-errors.ts';
import { borrowBrowser, launchBrowser } from './browser.ts';

export const VIEWPORTS = {
  desktop: { width: 1280, height: 800 },
  phone: { width: 390, height: 844 },
} as const;

/** To take a screenshot in Firefox, Playwright adds the style sheet `body {}`, which the page's policy blocks. */
const SCREENSHOT_STYLE_HASH = 'sha256-YjaKGiklmzC6wjXA513HAMmzus8VE61XCOT+SmwNZWA=';

export type Workspace = Awaited<ReturnType<typeof startWorkspace>>;

async function startServer(env: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-workspace-'));
  const server = new BotProcess({
    ...WITHOUT_JAVA,
    PORT: String(await findFreePort()),
    DATABASE_URL: `file:${folder}/quorum.db`,
    ...env,
  });
  await server.start();
  return {
    server,
    async stop() {
      await server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const getSharedServer = once(async () => {
  const { server, stop } = await startServer({});
  // Vitest stops a worker with this signal.
  process.once('SIGTERM', stop);
  return server;
});

/** Uses the server that a worker's test files share, so it suits tests that read only their own users' data. */
export async function borrowWorkspace(): Promise<Workspace> {
  const server = await getSharedServer();
  return { ...(await startWorkspaceBrowser(server.url)), server };
}

/** Starts a server with an empty database. */
export async function startWorkspace(
  env: Readonly<Record<string, string>> = {},
  browserArgs?: readonly string[],
) {
  const { server, stop } = await startServer(env);
  const client = await startWorkspaceBrowser(server.url, browserArgs);
  return { ...client, server, close: () => client.close().finally(stop) };
}

/** Opens a browser for the web app at `url`, which is the shared one unless there are `browserArgs`. Call `close` afterward. */
export async function startWorkspaceBrowser(url: string, browserArgs?: readonly string[]) {
  const ownBrowser = browserArgs && (await launchBrowser(browserArgs));
  const { browser, close } = ownBrowser
    ? { browser: ownBrowser, close: () => ownBrowser.close() }
    : await borrowBrowser();
  /** Uncaught exceptions, content security policy violations and requests to other hosts. Tests expect none. */
  const pageErrors = createErrorList();
  return {
    browser,
    close,
    pageErrors,
    /** Signs in as a new user and opens `address`, such as `/learn/raft`. The page accepts relative URLs. */
    async openPage(name: string, address: string, options?: BrowserContextOptions): Promise<Page> {
      const context = await browser.newContext({
        baseURL: url,
        viewport: VIEWPORTS.desktop,
        reducedMotion: 'reduce',
        ...options,
      });
      context.setDefaultTimeout(60_000);
      context.on('weberror', (error) => {
        const stack = String(error.error().stack);
        if (!stack.includes(SCREENSHOT_STYLE_HASH)) pageErrors.push(stack);
      });
      context.on('console', (message) => {
        if (/Content Security Policy|Trusted/.test(message.text())) pageErrors.push(message.text());
      });
      context.on('request', (request) => {
        if (new URL(request.url()).origin !== url) pageErrors.push(`requested ${request.url()}`);
      });
      await context.request.post('/api/join', { data: { name }, failOnStatusCode: true });
      const page = await context.newPage();
      await page.goto(address);
      return page;
    },
  };
}

/**
 * Clicks a suggestion in the code editor. A list that opened during a pause in typing stays on screen but ignores clicks
 * until it has caught up with the text, so this waits for that.
 */
export const chooseCompletion = (page: Page, name: string | RegExp): Promise<void> =>
  page
    .locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
    .getByRole('option', { name })
    .click();

const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Lists the page's violations of WCAG 2.2 A and AA that axe-core can detect. */
async function findAccessibilityViolations(page: Page): Promise<string[]> {
  // Evaluating the source is exempt from the content security policy, unlike a script element.
  await page.evaluate(`if (!window.axe) { ${AXE_SOURCE} }`);
  const { violations }: AxeResults = await page.evaluate(
    `axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'], resultTypes: ['violations'] })`,
  );
  return violations.flatMap(({ id, nodes }) =>
    nodes.slice(0, 3).map((node) => `${id}: ${node.html.slice(0, 200)} ${node.failureSummary}`),
  );
}

const AUDITED_SCREENS = [
  ['desktop', 'light'],
  ['phone', 'dark'],
] as const;

/**
 * Checks the current view in the light theme at desktop size and in the dark theme at phone size.
 * Returns its accessibility violations and horizontal overflow. If `SCREENSHOTS` names a folder, it also saves
 * `<name>-desktop.png` and `<name>-phone.png` there.
 */
export const auditView = (page: Page, name: string): Promise<string[]> =>
  auditScreens(page, name, AUDITED_SCREENS);

/** Like `auditView` on one device, for a dialog that closes when the page changes to the other device's layout. */
export const auditViewOn = (device: keyof typeof VIEWPORTS, page: Page, name: string): Promise<string[]> =>
  auditScreens(
    page,
    name,
    AUDITED_SCREENS.filter(([audited]) => audited === device),
  );

/** Views measure themselves in one frame and redraw in the next. */
const waitForRedraw = (page: Page) =>
  page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');

async function auditScreens(
  page: Page,
  name: string,
  screens: readonly (typeof AUDITED_SCREENS)[number][],
): Promise<string[]> {
  const problems: string[] = [];
  const original = page.viewportSize();
  // A scan takes seconds, so a quick sweep scans each view on one of the screens, which its name chooses.
  const isScanned = (index: number) => IS_FULL_SWEEP || index === name.length % screens.length;
  for (const [index, [device, colorScheme]] of screens.entries()) {
    await page.setViewportSize(VIEWPORTS[device]);
    await page.emulateMedia({ colorScheme });
    await waitForRedraw(page);
    const found = isScanned(index) ? await findAccessibilityViolations(page) : [];
    if (
      await page.evaluate(
        `[document.body, document.querySelector('main')].some((e) => e.scrollWidth > e.clientWidth + 1)`,
      )
    )
      found.push('the page scrolls horizontally');
    problems.push(...found.map((problem) => `${name} on a ${device}: ${problem}`));
    const folder = process.env.SCREENSHOTS;
    if (folder) {
      mkdirSync(folder, { recursive: true });
      await page.screenshot({ path: path.join(folder, `${name}-${device}.png`) });
    }
  }
  if (original) await page.setViewportSize(original);
  await page.emulateMedia({ colorScheme: 'light' });
  // Otherwise, the test could go on in the phone's layout, which is about to be replaced.
  await waitForRedraw(page);
  return problems;
}
