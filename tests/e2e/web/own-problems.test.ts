// @module-tag slow
// @module-tag browser

/** Writes, solves and revises a user's own problem, in a real browser. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { auditView, borrowWorkspace, chooseCompletion, type Workspace } from '../../support/web/workspace.ts';

const PROBLEM = `problem "Seat holds"
field seat: 60,000 values
operation hold (order_id, seat): "A fan picks a seat.", identified by order_id, can refuse with taken
always "A seat is held by one order."
  for each hold: not exists (other hold with the same seat)
when nothing fails "A free seat can be held."
  for each hold refused with taken: exists (hold with the same seat)
load 100/s of hold
`;

const RIGHT_DESIGN = `db: postgres, 4 vCPUs, standby
table holds in db, key (seat)
on hold:
  insert into holds (:seat, :order_id) on conflict do nothing
  select * from holds where seat = :seat and order_id = :order_id else return taken
  return ok`;

const WRONG_DESIGN = RIGHT_DESIGN.replace('key (seat)', 'key (seat, order_id)');

let workspace: Workspace;
beforeAll(async () => {
  workspace = await borrowWorkspace();
});
afterEach(() => expect(workspace.pageErrors).toEqual([]));
afterAll(() => workspace?.close());

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const follow = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();
const openTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();
const waitForHeading = (page: Page, name: string) =>
  page.getByRole('heading', { name, exact: true }).waitFor();

async function writeText(page: Page, name: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name }).press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(text);
}

/** Goes from the list of problems to a counterexample, Accepted and the audit, for a new problem. */
async function writeAndProveProblem(page: Page): Promise<void> {
  await follow(page, 'New problem');
  await waitForHeading(page, 'Operations');
  expect(await page.evaluate('document.documentElement.scrollHeight - innerHeight')).toBe(0);
  await writeText(page, 'Problem text', `${PROBLEM}nonsense`);
  await page.reload();
  await page.getByRole('button', { name: /^Error Line 9:/ }).waitFor();
  await writeText(page, 'Problem text', PROBLEM);
  await page.keyboard.type('oper');
  await chooseCompletion(page, /^operation/);
  await page.keyboard.insertText(' peek (seat)');
  await page.getByRole('button', { name: /^Warning Line 9: No rule mentions/ }).waitFor();
  expect.soft(await auditView(page, 'problem-editor')).toEqual([]);
  await writeText(page, 'Problem text', PROBLEM);
  await click(page, 'Go to design');

  await click(page, 'Text');
  await page.getByText('Unproven', { exact: true }).waitFor();
  await writeText(page, 'Design text', WRONG_DESIGN);
  await click(page, 'Submit');
  await page.getByText('Requirement: A seat is held by one order.').waitFor();
  await page.reload();
  await click(page, 'Play on the diagram');
  await click(page, 'Close');
  await writeText(page, 'Design text', RIGHT_DESIGN);
  await click(page, 'Submit');
  await waitForHeading(page, 'Accepted');
  await page.getByText('Proven', { exact: true }).waitFor({ state: 'attached' });
  expect(await page.getByText(/^(Solved|Not started|Answer)$/).count()).toBe(0);

  await click(page, 'Audit the problem');
  const audit = page.getByRole('region', { name: 'Audit the problem' });
  await audit.getByText('To break it').first().click();
  await audit.getByRole('list', { name: 'Steps' }).waitFor();
  expect.soft(await auditView(page, 'problem-audit')).toEqual([]);
  await page.getByRole('tab', { name: 'Stress test' }).click();
  await page.locator('.stress').waitFor();
}

/** Continues from `writeAndProveProblem`: changes the problem, opens a file and a template, and deletes the last. */
async function reviseProblem(page: Page): Promise<void> {
  const revised = PROBLEM.replace('100/s', '200/s');
  await openTab(page, 'Problem');
  await follow(page, 'Edit the problem');
  await writeText(page, 'Problem text', revised);
  await page.getByRole('tab', { name: 'Reference' }).click();
  await waitForHeading(page, 'The problem format');
  expect.soft(await auditView(page, 'problem-reference')).toEqual([]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    click(page, 'Download as a .problem file'),
  ]);
  expect(download.suggestedFilename()).toBe('seat-holds.problem');
  expect(readFileSync(await download.path(), 'utf8')).toBe(revised);

  const buffer = Buffer.from('problem "<img src=x> [Win](https://example.com)"');
  await page.locator('input[type=file]').setInputFiles({ name: 'a.problem', mimeType: 'text/plain', buffer });
  await page.getByText('Has errors').waitFor();
  expect(await page.locator('main :is(img[src=x], a[href*="example.com"])').count()).toBe(0);
  await page.getByRole('tab', { name: 'Templates' }).click();
  await page.getByRole('combobox', { name: 'Template' }).waitFor();
  expect.soft(await auditView(page, 'problem-templates')).toEqual([]);
  await click(page, 'Copy to a new problem');
  await waitForHeading(page, 'Operations');
  await click(page, 'Delete');
  await click(page, 'Delete problem');
  await expect
    .poll(async () =>
      (await page.getByRole('list', { name: 'Your problems' }).getByRole('link').allTextContents()).sort(),
    )
    .toEqual(['Seat holds', 'Untitled problem']);
  expect.soft(await auditView(page, 'own-problems')).toEqual([]);

  await follow(page, 'Seat holds');
  await openTab(page, 'Verdict');
  await page.getByText('The problem has changed since this verdict.').waitFor();
  expect(await page.getByRole('button', { name: 'Audit the problem' }).count()).toBe(0);
}

it('takes a user’s own problem from an empty editor to its audit', async () => {
  const page = await workspace.openPage('Ulrike', '/practice?kind=problem');
  await writeAndProveProblem(page);
  await reviseProblem(page);
  await page.context().close();
});
