// @module-tag slow
// @module-tag browser

/** Loses, regains, links and erases an account in a real browser, with the real command line. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runCliAsync } from '../../support/processes/process.ts';
import { auditView, startWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

const STORY = 'People in Brazil couldn’t pay, so I read the raw logs.';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
}, 120_000);
afterAll(() => workspace.close());

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const readStorage = (page: Page) =>
  page.evaluate<string>('JSON.stringify([{ ...localStorage }, { ...sessionStorage }])');
const runSignIn = async (...args: string[]) =>
  (await runCliAsync('sign-in', args, workspace.server.env)).stdout;
const createLink = async (name: string) => /^http\S+/m.exec(await runSignIn(name))![0];

async function typeStory(page: Page, text = STORY) {
  await page.goto('/stories/new?principle=Ownership');
  await page.getByLabel('Title').fill('The firewall rule');
  await page.getByLabel('Your story').fill(text);
}

async function saveStory(page: Page) {
  await typeStory(page);
  await press(page, 'Save');
  await page.getByText('No story yet (15)').waitFor();
}

async function linkBrowsers(first: Page, second: Page) {
  for (const page of [first, second]) {
    await page.getByRole('button', { name: ': your account' }).click();
    await press(page, 'Link accounts');
  }
  await press(first, 'Get a code for this account');
  await second
    .getByLabel('Code from your other account')
    .fill(await first.getByLabel('Enter this code').inputValue());
  await press(second, 'Continue');
  await Promise.all([second.waitForEvent('load'), press(second, 'Link accounts')]);
  await press(first, 'Close');
}

it('gets back in after the cookies are cleared [MEMBER-1] [MEMBER-2]', async () => {
  const page = await workspace.openPage('Sam', '/', { viewport: VIEWPORTS.phone });
  await saveStory(page);
  await page.context().clearCookies();
  await page.goto('/');
  await page.getByLabel('What should we call you?').fill('sam');
  await press(page, 'Join');
  await page.getByText('Sam already has an account here.').waitFor();
  expect(await page.getByLabel('Run this in a terminal').inputValue()).toMatch(
    new RegExp(`DATABASE_URL=.* PORT=${workspace.server.env.PORT} .*quorum\\S* sign-in Sam$`),
  );
  expect(await auditView(page, 'taken-name')).toEqual([]);
  expect(await runSignIn()).not.toContain('(2)');

  await press(page, 'Start a new account');
  await page.getByRole('button', { name: 'sam (2): your account' }).waitFor();
  const link = await createLink('sam');
  await page.goto(link);
  await page.getByText('signed in to another account, as sam (2)').waitFor();
  expect(await auditView(page, 'member-sign-in')).toEqual([]);
  await press(page, 'Continue as Sam');
  await page.getByRole('button', { name: 'Sam: your account' }).waitFor();
  await page.goto('/stories');
  await page.getByText('The firewall rule').waitFor();
  await page.goto(link);
  await page.getByText('This link has expired').waitFor();
  await page.context().close();
}, 180_000);

it('continues with the same cookie after the database is lost and restored [DATA-9]', async () => {
  const { server } = workspace;
  const page = await workspace.openPage('Rae', '/');
  await saveStory(page);
  const file = server.env.DATABASE_URL!.slice('file:'.length);
  const backup = join(dirname(file), 'backups/by-hand');
  await runCliAsync('backup', [backup], server.env);
  await server.kill();
  for (const part of globSync(`${file}*`)) rmSync(part);
  await expect(server.start()).rejects.toThrow(`restore ${backup}`);
  expect((await runCliAsync('restore', [backup], server.env)).status).toBe(0);
  await server.start();
  await page.reload();
  await press(page, 'Practice this story');
  await press(page, 'Tell it as written');
  await page.getByText(STORY).waitFor();
  await page.context().close();
}, 180_000);

it('resumes a round in a linked browser, under the same name and with that browser’s drafts', async () => {
  const first = await workspace.openPage('Lou', '/');
  await saveStory(first);
  await press(first, 'Practice this story');
  await press(first, 'Tell it as written');
  await first.getByText(STORY).waitFor();
  const second = await workspace.openPage('Lou', '/');
  await typeStory(second, 'A story that I haven’t saved.');
  await linkBrowsers(first, second);

  await second.getByRole('button', { name: 'Lou: your account' }).waitFor();
  expect(await second.getByLabel('Your story').inputValue()).toBe('A story that I haven’t saved.');
  await second.goto('/');
  await second.getByRole('link', { name: 'Resume' }).click();
  await second.getByText(STORY).waitFor();
  for (const page of [first, second]) await page.context().close();
}, 180_000);

it('exports and erases from the account dialog, and leaves nothing in any browser [DATA-13]', async () => {
  const page = await workspace.openPage('Quillon', '/', { viewport: VIEWPORTS.phone });
  await saveStory(page);
  const [linked, closed] = [await workspace.openPage('Phone', '/'), await workspace.openPage('Tablet', '/')];
  await linkBrowsers(page, linked);
  await linkBrowsers(page, closed);
  for (const other of [linked, closed]) await typeStory(other, 'Brazil again, unsaved.');
  await closed.goto('/icon.svg');
  await page.getByRole('link', { name: 'Edit' }).click();
  await page.getByLabel('Your story').fill(`${STORY} An unsaved addition.`);

  await press(page, 'Quillon: your account');
  expect(await auditView(page, 'account')).toEqual([]);
  await page.getByLabel('Name').fill('Quillon B');
  await press(page, 'Settings');
  await page.getByText('Time zone').first().waitFor();
  await press(page, 'Quillon: your account');
  expect(await page.getByLabel('Name').inputValue()).toBe('Quillon B');
  await press(page, 'Export my data');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.locator('a[download$=".json"]').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toContain(STORY);
  await press(page, 'Quillon: your account');
  await press(page, 'Erase my data');
  await press(page, 'Erase everything');
  await page.getByRole('heading', { name: 'Your data has been erased' }).waitFor();
  expect(await auditView(page, 'erased')).toEqual([]);

  while (!page.url().includes('/stories/')) await page.goBack();
  await linked.getByRole('heading', { name: 'Your data has been erased' }).waitFor();
  await closed.goto('/stories/new');
  await closed.getByLabel('What should we call you?').waitFor();
  for (const one of [page, linked, closed]) {
    expect((await one.content()) + (await readStorage(one))).not.toMatch(/Quillon|Brazil|firewall|draft\//);
    await one.reload();
    await one.getByLabel('What should we call you?').waitFor();
    expect(await one.context().cookies()).toEqual([]);
    await one.context().close();
  }
  expect(await runSignIn()).not.toMatch(/Quillon|Phone|Tablet/);
}, 180_000);
