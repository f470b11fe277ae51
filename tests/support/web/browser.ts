import { join } from 'node:path';
import { difference, once } from 'es-toolkit';
import { type Browser, chromium, firefox, type Page, type Route } from 'playwright-core';
import { BROWSER_REQUIRED_MESSAGE, CHROMIUM_PATH } from './installed-browser.ts';

/**
 * Launches the installed Chromium, Chrome or Edge, headless and able to reach only this machine. If `FIREFOX_PATH` is
 * set, it launches that Firefox instead, without `extraArgs`. Tag a test that calls this with `browser`.
 *
 * @throws Error if there is no browser.
 */
export async function launchBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  if (process.env.FIREFOX_PATH) return launchFirefox(process.env.FIREFOX_PATH);
  if (!CHROMIUM_PATH) throw new Error(BROWSER_REQUIRED_MESSAGE);
  return chromium.launch({
    executablePath: CHROMIUM_PATH,
    headless: true,
    chromiumSandbox: false,
    args: [
      // In a container, root has no user namespaces to build a sandbox from.
      '--no-sandbox',
      '--no-zygote',
      '--disable-gpu',
      '--disable-dev-shm-usage',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-domain-reliability',
      '--disable-sync',
      '--no-pings',
      '--no-first-run',
      '--font-render-hinting=none',
      // Only local host names resolve.
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
      ...extraArgs,
    ],
    // The documentation's pictures are taken with the machine's own fonts, which can have color emoji.
    ...(process.env.VITEST && {
      env: { ...process.env, FONTCONFIG_FILE: join(import.meta.dirname, 'fonts.conf') },
    }),
  });
}

/** Playwright closes this browser when Vitest stops the worker. */
const getSharedBrowser = once(() => launchBrowser());

/** Lends out the browser that a worker's test files share. `close` closes the contexts that were opened meanwhile. */
export async function borrowBrowser(): Promise<{ browser: Browser; close(): Promise<void> }> {
  const browser = await getSharedBrowser();
  const earlierContexts = browser.contexts();
  return {
    browser,
    async close() {
      for (const context of difference(browser.contexts(), earlierContexts)) await context.close();
    },
  };
}

/** Launches a stock Firefox over WebDriver BiDi. Its pages always have the light theme. */
async function launchFirefox(executablePath: string): Promise<Browser> {
  const browser = await firefox.launch({
    channel: 'moz-firefox',
    executablePath,
    firefoxUserPrefs: { 'ui.prefersReducedMotion': 1 },
  });
  // Playwright sets the color scheme of every new context with a command that Firefox ESR 153 lacks, and has no option
  // to skip it (tools/findings/playwright-cannot-open-a-page-in-firefox-esr.sh). This replaces it with one that does nothing.
  const connection = Reflect.get(browser, '_connection').toImpl(browser)._connection;
  const send = connection.rawSend.bind(connection);
  connection.rawSend = (message: { method: string }) =>
    send(
      message.method === 'emulation.setMediaFeaturesOverride'
        ? { ...message, method: 'session.status', params: {} }
        : message,
    );
  return browser;
}

/**
 * Hands the page's matching requests to `handle` until the returned function is called, or for the first `times` of
 * them. The route then stays installed and lets requests through. Removing it, as Playwright's `unroute` and `times` do,
 * can strand any request that the page starts at that moment.
 */
export async function interceptRequests(
  page: Page,
  urlPattern: string,
  handle: (route: Route) => unknown,
  { times = Infinity } = {},
): Promise<() => void> {
  let remaining = times;
  await page.route(urlPattern, (route) => (remaining-- > 0 ? handle(route) : route.fallback()));
  return () => {
    remaining = 0;
  };
}
