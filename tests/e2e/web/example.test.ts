// @module-tag slow
// @module-tag browser

import Database from 'better-sqlite3';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type FakeLlmServer, startFakeLlmServer } from '../../support/models/llm-server.ts';
import { auditView, startWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

/** Makes the server say when it loads the example's script, whichever chunk that is in. */
const LOAD_REPORTER = `import { registerHooks } from 'node:module';
registerHooks({ load(url, context, next) {
  const loaded = next(url, context);
  if (url.includes('/dist/') && String(loaded.source).includes('keyed permutation')) console.log('loaded the example');
  return loaded;
} });`;

let workspace: Workspace;
let model: FakeLlmServer;
beforeAll(async () => {
  model = await startFakeLlmServer('{}');
  workspace = await startWorkspace({
    MODEL_URL: model.url,
    MODEL_NAME: 'ollama',
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(LOAD_REPORTER)}`,
  });
});
afterAll(() => workspace.close().finally(model.close));

async function press(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names)
    await page
      .getByRole('button', { name, exact: true })
      .or(page.getByRole('link', { name, exact: true }))
      .last()
      .click();
}
const waitForText = (page: Page, text: string) => page.getByText(text).last().waitFor();
async function send(page: Page, text: string): Promise<void> {
  await page.getByPlaceholder(/^(Message|Type your reply)/).fill(text);
  await press(page, 'Send');
}

async function readRealState() {
  const { env, url } = workspace.server;
  const db = new Database(env.DATABASE_URL!.slice('file:'.length), { readonly: true });
  const names = db.prepare("select name from sqlite_master where type = 'table'").pluck().all();
  const tables = Object.fromEntries(names.map((name) => [name, db.prepare(`select * from "${name}"`).all()]));
  db.close();
  const metrics = (await (await fetch(`${url}/metrics`)).text()).match(
    /^quorum_\w+_(total|count|depth)\b.*/gm,
  );
  expect(metrics).not.toBeNull();
  return { tables, metrics, modelRequestCount: model.requests.length };
}

it('shows a newcomer each of the four uses within two presses, and touches nothing real', async () => {
  const page = await workspace.openPage('Lou', '/icon.svg', { viewport: VIEWPORTS.phone });
  await page.context().clearCookies();
  await page.goto('/');
  expect((await page.getByRole('button', { name: 'Try an example group' }).boundingBox())!.y).toBeLessThan(
    500,
  );
  const before = await readRealState();
  expect(workspace.server.output).toBe('');

  await press(page, 'Try an example group');
  await waitForText(page, 'Example group · Thursday');
  expect(await page.getByRole('navigation', { name: 'Sections' }).count()).toBe(0);
  const bar = page.getByRole('complementary', { name: 'Example group' });
  expect((await bar.boundingBox())!.height).toBeLessThan(VIEWPORTS.phone.height / 10);
  expect(await bar.getByRole('link', { name: 'Add to Discord or Slack' }).getAttribute('href')).toBe(
    '/add-bot',
  );
  await press(page, 'B', 'Say it in two sentences');
  await page.getByRole('dialog').getByRole('textbox').fill('I’d take a lease.');
  await page.getByRole('dialog').locator('[type=submit]').click();
  await waitForText(page, 'The environments share no memory');
  expect.soft(await auditView(page, 'example-question')).toEqual([]);

  await press(page, 'Leaderboard');
  await waitForText(page, 'Visitor (you)');
  await press(page, 'Simulation');
  await waitForText(page, 'Key moment');
  await send(page, '/ask can a Raft leader return stale data?');
  await page.locator('article').nth(3).waitFor();

  await press(page, 'Interview', /^Be the interviewer/);
  await page.getByRole('tab', { name: 'Guide' }).click();
  await press(page, 'Push back');
  await page.getByRole('tab', { name: 'Conversation 1' }).click();
  await waitForText(page, 'Counts, because guests book a type');
  expect.soft(await auditView(page, 'example-interview')).toEqual([]);
  await press(page, 'Interview', /^Be the candidate/);
  await waitForText(page, 'You are Example Dara');
  await waitForText(page, '20 king rooms');
  await send(page, 'I’d count them by type.');
  await page.getByRole('log').getByText('I’d count them by type.').waitFor();
  await press(page, 'Switch sides');
  await waitForText(page, 'Example interview');
  await waitForText(page, 'I’d count them by type.');
  await press(page, 'Interview', /^Read a finished interview/);
  await page.getByText('That’s the end of the interview.').waitFor();
  expect(await page.locator('.thread-pane .scroller').evaluate(({ scrollTop }) => scrollTop)).toBe(0);
  await press(page, 'Interview', /^See the debrief/);
  await waitForText(page, 'Feedback from Example Ben: Hire');

  await press(page, 'Switch back', 'Interview each other');
  await page
    .locator('article', { hasText: 'Example Dara' })
    .getByRole('button', { name: 'Start', exact: true })
    .click();
  await waitForText(page, 'You play both sides');

  await press(page, 'Question', 'Next day');
  await waitForText(page, 'Example group · Friday');
  await press(page, 'D', 'Which fix do you approve?');
  await waitForText(page, 'A removed link must stop working');
  await press(page, 'B', 'Break one yourself');
  await waitForText(page, 'elevator');
  await press(page, 'Next day');
  await page.getByRole('table').getByText('Visitor').waitFor();
  await press(page, 'Start over');
  await waitForText(page, 'Example group · Thursday');

  expect(await readRealState()).toEqual(before);
  expect(await page.context().storageState()).toEqual({ cookies: [], origins: [] });
  expect(workspace.server.output).toBe('loaded the example\n');
  await page.close();
});

it.each([VIEWPORTS.phone, { width: 1280, height: 800 }, { width: 1920, height: 1200 }])(
  'opens at the top of the prediction in a window of %j',
  async (viewport) => {
    const page = await workspace.openPage('Kim', '/', { viewport });
    await press(page, 'Try an example group');
    const post = page.locator('article', { hasText: 'What if reads are coalesced?' });
    await post.getByRole('img', { name: /stampede/ }).evaluate((image) => image.decode());
    const list = (await page.locator('.scroller').boundingBox())!;
    await expect.poll(async () => Math.abs((await post.boundingBox())!.y - list.y)).toBeLessThan(12);
    if (viewport.width > 1000) {
      const answer = (await post.getByRole('button', { name: 'A', exact: true }).boundingBox())!;
      expect(answer.y + answer.height).toBeLessThan(list.y + list.height);
    }
    await page.close();
  },
);

it('opens from Today, closes on Leave, and keeps unsent text out of the real channel', async () => {
  const page = await workspace.openPage('Ravi', '/');
  // A visit renews a cookie's expiry.
  const readCookies = async () => (await page.context().cookies()).map(({ name, value }) => [name, value]);
  const cookies = await readCookies();
  await press(page, 'Try an example group');
  await page.route('**/example/visitor/api/event', (route) => route.abort());
  await send(page, 'Meant for the example');
  await waitForText(page, 'Meant for the example');
  const otherTab = await page.context().newPage();
  await otherTab.goto('/example/dara/');
  await waitForText(otherTab, 'What if reads are coalesced?');
  await press(page, 'Leave the example');
  await waitForText(page, 'Try an example group');

  await page.goto('/chat/general');
  await waitForText(page, 'Welcome, Ravi');
  await send(page, '/ask can a Raft leader return stale data?');
  await expect.poll(() => model.requests.length).toBeGreaterThan(0);
  expect(JSON.stringify(await readRealState())).not.toContain('Meant for the example');
  expect(await readCookies()).toEqual(cookies);
  await waitForText(otherTab, 'This example has closed');
});
