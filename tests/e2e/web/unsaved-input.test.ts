// @module-tag slow
// @module-tag browser

/** No press discards input without saying so, and a double click acts once. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { auditViewOn, borrowWorkspace, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await borrowWorkspace();
}, 110_000);
afterAll(() => workspace?.close());
afterEach(async () => {
  for (const page of openPages.splice(0)) await page.context().close();
  expect(workspace.pageErrors.splice(0)).toEqual([]);
});

const openPages: Page[] = [];
async function openPage(...args: Parameters<Workspace['openPage']>): Promise<Page> {
  const page = await workspace.openPage(...args);
  openPages.push(page);
  return page;
}

const getButton = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const press = (page: Page, name: string | RegExp) => getButton(page, name).click();

describe('a dialog', () => {
  it('asks before Escape or Close discards what was typed, and closes at once without it', async () => {
    const page = await openPage('Dana', '/problems/tutorial-1-tables');
    const field = page.getByLabel('Or paste copied shapes');
    await press(page, 'Import');
    await field.waitFor();
    await page.keyboard.press('Escape');
    await field.waitFor({ state: 'detached' });

    await press(page, 'Import');
    await field.fill('graph LR');
    for (let i = 0; i < 3; i++) await page.keyboard.press('Escape');
    await getButton(page, 'Keep editing').waitFor();
    expect(await auditViewOn('desktop', page, 'discard-question')).toEqual([]);
    await press(page, 'Keep editing');
    expect(await field.inputValue()).toBe('graph LR');
    await press(page, 'Close');
    await press(page, 'Discard');
    await field.waitFor({ state: 'detached' });
  });

  it('stays open when the second press of a double click lands on its backdrop', async () => {
    const page = await openPage('Dirk', '/problems/tutorial-1-tables');
    await getButton(page, 'Keyboard shortcuts').dblclick({ delay: 30 });
    expect(await page.getByRole('dialog').count()).toBe(1);
    await page.mouse.click(2, 2);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  });
});

describe('a coding exercise', () => {
  it('is graded once after a double click on Submit', async () => {
    const page = await openPage('Eve', '/exercises/vector-clock');
    const submissions: string[] = [];
    await page.route('**/exercise/submit', (route) => void submissions.push(route.request().url()));
    await getButton(page, 'Submit').dblclick({ delay: 30 });
    await expect.poll(() => submissions).toHaveLength(1);
    expect(await page.getByText('You canceled grading').count()).toBe(0);
    await press(page, 'Cancel');
    await page.getByText('You canceled grading').waitFor();
  });
});
