// @module-tag slow
// @module-tag browser

/** Runs the shared interview suites in a browser. They are slow here, because every participant needs a page. */
import { afterAll, beforeAll } from 'vitest';
import type { Bot } from '../../../src/chat/adapter.ts';
import { INTERVIEW_CONTRACTS } from '../../contracts/threads.ts';
import {
  type BrowserFixture,
  createBrowserFixture,
  createWebTestChat,
} from '../../support/web/web-driver.ts';

let browser: BrowserFixture;
beforeAll(async () => {
  browser = await createBrowserFixture();
});
afterAll(() => browser?.close());

for (const describeContract of INTERVIEW_CONTRACTS)
  describeContract({
    name: 'page',
    start: async (bot: Bot) => createWebTestChat(browser, await browser.serve(bot)),
  });
