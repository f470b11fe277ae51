/** Finds the browser for tests. It is separate from `browser.ts`, so that Vitest's configuration doesn't load Playwright. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const { env } = process;

/** The first is Chromium without its window, in which the tests take a quarter less time. */
const COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'microsoft-edge',
];

/** Chromium, Chrome or Edge, from `CHROMIUM_PATH`, the `PATH` or where their installers put them. */
export const CHROMIUM_PATH =
  env.CHROMIUM_PATH ||
  [
    ...COMMANDS.flatMap((name) => (env.PATH ?? '').split(delimiter).map((folder) => join(folder, name))),
    ...['Chromium', 'Google Chrome', 'Microsoft Edge'].map(
      (name) => `/Applications/${name}.app/Contents/MacOS/${name}`,
    ),
    ...['LOCALAPPDATA', 'PROGRAMFILES', 'PROGRAMFILES(X86)']
      .flatMap((name) => env[name] ?? [])
      .flatMap((folder) => [
        join(folder, 'Google/Chrome/Application/chrome.exe'),
        join(folder, 'Microsoft/Edge/Application/msedge.exe'),
      ]),
  ].find((file) => existsSync(file));

/** Whether tests that need a browser should be skipped. With `BROWSER_REQUIRED` set, they fail instead. */
export const isBrowserUnavailable = !CHROMIUM_PATH && !env.FIREFOX_PATH && !env.BROWSER_REQUIRED;
export const BROWSER_REQUIRED_MESSAGE =
  'needs a browser: install Chromium (`apt install chromium`), Chrome or Edge, or set CHROMIUM_PATH';
