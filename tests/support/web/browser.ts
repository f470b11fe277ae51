import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { difference, once } from 'es-toolkit';
import { type Browser, chromium, firefox, type Page, type Route } from 'playwright-core';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');

/**
 * Unpacks the Chromium from @sparticuz/chromium into node_modules/.cache, once, and returns its folder. The
 * package's Amazon Linux 2023 bundle supplies libnspr4, libnss3, libnssutil3 and libexpat, so nothing has to
 * be installed. It uses the project's fonts so that pages look the same everywhere.
 */
async function unpackChromium(): Promise<string> {
  const manifest = path.join(root, 'node_modules/@sparticuz/chromium/package.json');
  const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string };
  const cache = path.join(root, 'node_modules/.cache');
  const home = path.join(cache, `chromium-${version}`);
  if (existsSync(home)) return home;
  mkdirSync(cache, { recursive: true });
  const stagingFolder = mkdtempSync(path.join(cache, 'chromium-'));
  // The package unpacks into the temporary folder without a lock, and unpacks its libraries only if it
  // detects AWS Lambda.
  await promisify(execFile)(
    process.execPath,
    ['-e', "import('@sparticuz/chromium').then((m) => m.default.executablePath())"],
    { cwd: root, env: { ...process.env, TMPDIR: stagingFolder, AWS_EXECUTION_ENV: 'AWS_Lambda_nodejs20.x' } },
  );
  writeFileSync(path.join(stagingFolder, 'fonts.conf'), createFontConfig(home));
  try {
    renameSync(stagingFolder, home);
  } catch (error) {
    // Another worker finished unpacking first.
    if (!existsSync(home)) throw error;
    rmSync(stagingFolder, { recursive: true, force: true });
  }
  return home;
}

function createFontConfig(home: string): string {
  const folders = ['inter', 'dejavu-sans', 'noto-emoji'].map((name) => path.join(root, 'assets/fonts', name));
  return `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "fonts.dtd">
<fontconfig>
${[...folders, path.join(home, 'fonts')].map((dir) => `  <dir>${dir}</dir>`).join('\n')}
  <cachedir>${path.join(home, 'fonts-cache')}</cachedir>
  <alias><family>system-ui</family><prefer><family>Inter</family></prefer></alias>
  <alias><family>sans-serif</family><prefer><family>Inter</family><family>DejaVu Sans</family></prefer></alias>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
</fontconfig>
`;
}

/** Looks for Chrome, Edge or Chromium where their installers put them. */
function findInstalledBrowser(): string | undefined {
  const windowsFolders = ['LOCALAPPDATA', 'PROGRAMFILES', 'PROGRAMFILES(X86)'].flatMap(
    (name) => process.env[name] ?? [],
  );
  return [
    ...['Google Chrome', 'Microsoft Edge', 'Chromium'].map(
      (name) => `/Applications/${name}.app/Contents/MacOS/${name}`,
    ),
    ...windowsFolders.flatMap((folder) => [
      path.join(folder, 'Google/Chrome/Application/chrome.exe'),
      path.join(folder, 'Microsoft/Edge/Application/msedge.exe'),
    ]),
    ...['google-chrome', 'chromium', 'chromium-browser'].map((name) => `/usr/bin/${name}`),
  ].find((file) => existsSync(file));
}

const canRunBundledBrowser = process.platform === 'linux' && process.arch === 'x64';
const customPath = process.env.CHROMIUM_PATH || (canRunBundledBrowser ? undefined : findInstalledBrowser());

export const isBrowserUnavailable = !canRunBundledBrowser && !customPath && !process.env.FIREFOX_PATH;
export const BROWSER_REQUIRED_MESSAGE =
  'needs a browser: install Chrome, Edge or Chromium, or set CHROMIUM_PATH';

/**
 * Launches a headless Chromium that can reach only this machine: the one at `CHROMIUM_PATH`, or else the bundled one on
 * Linux x64 and the machine's own elsewhere.
 * If `FIREFOX_PATH` is set, it launches that Firefox instead, without `extraArgs`.
 */
export async function launchBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  if (process.env.FIREFOX_PATH) return launchFirefox(process.env.FIREFOX_PATH);
  if (isBrowserUnavailable) throw new Error(BROWSER_REQUIRED_MESSAGE);
  const home = customPath ? '' : await unpackChromium();
  return chromium.launch({
    executablePath: customPath ?? path.join(home, 'chromium'),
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
    ...(!customPath && { env: createBrowserEnv(home) }),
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
  // to skip it. This replaces the command with one that does nothing.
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

const createBrowserEnv = (home: string) => ({
  PATH: process.env.PATH ?? '',
  HOME: home,
  LD_LIBRARY_PATH: path.join(home, 'al2023/lib'),
  FONTCONFIG_FILE: path.join(home, 'fonts.conf'),
});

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

/** The web app's bundled client, which is brought up to date before every test run. */
export const WEB_CLIENT_FOLDER = path.join(root, 'dist/page');
