// @module-tag slow
// @module-tag browser

/** Follows a drawing through the pages that keep, show and use it. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { FIGURE_WIDTH } from '../../../src/infra/render/figure.ts';
import { BOX_SIZE } from '../../../src/lib/drawing.ts';
import { addExcalidrawPicture, BOOKING_DRAWING } from '../../support/app/drawings.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import { auditView, startWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
}, 120_000);
afterAll(() => workspace?.close());
afterEach(() => expect(workspace.pageErrors).toEqual([]));

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const getNode = (page: Page, name: string) =>
  page.locator('.drawing-board .react-flow__node:visible', { hasText: name });
const getEditor = (page: Page) => page.getByRole('textbox', { name: 'Design text' });
const readShape = (box: Locator) =>
  box
    .locator('.shape')
    .evaluate((shape) => [
      shape.dataset.shape,
      shape.ownerDocument.defaultView.getComputedStyle(shape).stroke,
    ]);

async function addBox(page: Page, shape: string, name: string): Promise<void> {
  await click(page, `Add a ${shape}`);
  await page.locator('.drawing-board textarea').fill(name);
  await page.keyboard.press('Enter');
}

/** Drops a Mermaid file on the board, or pastes its text, and waits for its last box. */
async function transferDrawing(page: Page, type: 'drop' | 'paste', name: string): Promise<void> {
  await page.locator('.board-pane').waitFor();
  await page.evaluate(`{
    const data = new DataTransfer();
    const source = 'flowchart LR\\n App --> ${name}';
    ${type === 'drop' ? "data.items.add(new File([source], 'design.mmd'))" : "data.setData('text/plain', source)"};
    const event = Object.assign(new Event('${type}', { bubbles: true }), { dataTransfer: data, clipboardData: data });
    document.querySelector('.board-pane').dispatchEvent(event);
  }`);
  await getNode(page, name.split(' ').at(-1)!).waitFor();
}

it('keeps a sketch through a reload, a restart and a conflict with a second device, and takes it to the judge', async () => {
  const laptop = await workspace.openPage('Ana', '/problems/url-shortener');
  await getEditor(laptop).press('ControlOrMeta+End');
  await laptop.keyboard.insertText('\nearlier: s3');
  await laptop.getByText('Draft saved').waitFor();
  await laptop.goto('/problems/url-shortener/sketch');
  await addBox(laptop, 'cache', 'Hot links');
  await addBox(laptop, 'service', 'Shortener');
  await click(laptop, 'Connect');
  await getNode(laptop, 'Hot links').click();
  await laptop.locator('.drawing-board textarea').fill('looks up');
  await laptop.getByLabel('Your notes').fill('Reads dominate');
  await laptop.reload();
  await getNode(laptop, 'Shortener').waitFor();
  await laptop.getByText('Draft saved').waitFor();
  expect(await auditView(laptop, 'sketch-drawing')).toEqual([]);

  await workspace.server.kill();
  await workspace.server.start();
  const device = await workspace.browser.newContext();
  await device.addCookies(await laptop.context().cookies());
  const tablet = await device.newPage();
  await tablet.goto(laptop.url());
  await tablet.getByText('looks up').waitFor();
  expect(await tablet.getByLabel('Your notes').inputValue()).toBe('Reads dominate');

  await addBox(tablet, 'queue', 'Clicks');
  await tablet.getByText('Draft saved').waitFor();
  await device.close();
  await addBox(laptop, 'store', 'Archive');
  await click(laptop, 'Switch to it');
  await getNode(laptop, 'Clicks').waitFor();
  await click(laptop, 'Switch to it');
  await getNode(laptop, 'Archive').waitFor();

  await laptop.getByRole('link', { name: 'Read the model answer' }).click();
  const theirs = (await laptop.locator('.drawing-comparison img').boundingBox())!;
  const own = (await laptop.locator('.drawing-comparison .frame').boundingBox())!;
  expect(own.x + own.width).toBeLessThan(theirs.x);
  for (const { y, height } of [own, theirs]) expect(y + height).toBeLessThan(laptop.viewportSize()!.height);
  await getNode(laptop, 'Archive').waitFor();
  expect(await auditView(laptop, 'sketch-comparison')).toEqual([]);
  const drawnCache = await readShape(getNode(laptop, 'Hot links'));
  expect(drawnCache).toEqual(['cache', 'rgb(160, 74, 126)']);
  await laptop.getByRole('link', { name: 'Write it in the notation' }).click();
  await click(laptop, 'Add components');
  await expect.poll(() => getEditor(laptop).innerText()).toMatch(/hot.links: redis/);
  expect(await getEditor(laptop).innerText()).toContain('earlier: s3');
  expect(await readShape(laptop.locator('.component', { hasText: /hot.links/ }))).toEqual(drawnCache);
  await laptop.context().close();
}, 180_000);

it('shows a narrow or wide sketch and its model answer with text of the same size', async () => {
  const page = await workspace.openPage('Gus', '/');
  const measureScale = async (selector: string, width: number) =>
    (await page.locator(`.drawing-comparison ${selector}`).first().boundingBox())!.width / width;
  for (const [problem, boxes] of [
    ['news-feed', 'Redis'],
    ['error-alerts', 'Collector --> Kafka --> Flink --> Postgres --> Notifier --> Twilio'],
  ] as const) {
    await page.setViewportSize(VIEWPORTS.desktop);
    await page.goto(`/problems/${problem}/sketch`);
    await transferDrawing(page, 'paste', boxes);
    await page.getByRole('link', { name: 'Read the model answer' }).click();
    await page.locator('.drawing-comparison img').first().waitFor();
    for (const viewport of Object.values(VIEWPORTS)) {
      await page.setViewportSize(viewport);
      // Both have text of 14 px at a scale of 1.
      await expect
        .poll(async () => {
          const scales = [
            await measureScale('.box', BOX_SIZE.width),
            await measureScale('img', FIGURE_WIDTH),
          ];
          return Math.min(...scales) / Math.max(...scales);
        })
        .toBeGreaterThan(0.85);
      expect(14 * (await measureScale('img', FIGURE_WIDTH))).toBeGreaterThan(10);
    }
  }
  await page.getByText('rearranged to fit').waitFor();
  await page.context().close();
}, 120_000);

it('follows the plan from a sketch through its answer to Solved, with no repeat and the answer still open', async () => {
  const page = await workspace.openPage('Eve', '/');
  await page.getByRole('link', { name: 'Make a study plan' }).click();
  await click(page, 'Create my plan');
  await page.getByRole('heading', { name: 'Week 1 of 4' }).waitFor();
  const planUrl = page.url();
  await page.locator('a[href$="/url-shortener/sketch"]').first().click();
  await addBox(page, 'cache', 'Hot links');
  await page.getByRole('link', { name: 'Read the model answer' }).click();
  await page.getByRole('link', { name: 'Write it in the notation' }).click();
  await click(page, 'Add components');
  await expect.poll(() => getEditor(page).innerText()).toMatch(/hot.links: redis/);
  expect(await getEditor(page).innerText()).not.toContain('insert into links');
  await getEditor(page).press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(
    readFileSync('content/problems/url-shortener/accepted/2-split-counter.design', 'utf8'),
  );
  await click(page, 'Submit');
  await page.getByRole('heading', { name: 'Accepted', exact: true }).waitFor();
  await page.getByRole('tab', { name: 'Problem' }).click();
  expect(
    await page
      .getByRole('tabpanel', { name: 'Problem' })
      .getByText(/^\s*Solved/)
      .innerText(),
  ).toMatch(/Solved$/);

  await page.getByRole('tab', { name: 'Answer' }).click();
  await page.getByRole('heading', { name: 'Accepted designs' }).waitFor();
  await page.goto('/problems/url-shortener/answer');
  await page.getByRole('heading', { name: 'Summary' }).waitFor();
  await page.goto(planUrl);
  await page.getByRole('heading', { name: 'Week 1 of 4' }).waitFor();
  expect(await page.locator('main').textContent()).not.toContain('From memory');
  await page.context().close();
}, 180_000);

it('keeps the notes of version 3.0, and shows a partner the drawing live and as it was at the end', async () => {
  const candidate = await workspace.openPage('Ben', '/interviews?problem=payments');
  const partner = await workspace.openPage('Cem', '/chat/general');
  await candidate.getByLabel('Interviewer').selectOption('general');
  await click(candidate, 'Invite others');
  await click(partner, 'Join');
  await candidate.getByRole('listitem').getByText('Cem').waitFor();
  await click(candidate, 'Start');
  await partner.waitForURL(/interviews\/\d+$/);

  // The open board picks up a save from elsewhere, which here has the format of version 3.0.
  await candidate.getByRole('button', { name: 'Add a note' }).waitFor();
  const input = {
    name: `whiteboard/interview/${candidate.url().split('/').at(-1)}`,
    version: 'a'.repeat(24),
    replaces: [],
    whiteboard: { positions: [], notes: [{ id: 'old', text: 'Never charge twice', x: 20, y: 20 }] },
  };
  await candidate.request.post('/api/call/settings/save-draft', {
    data: { id: 'b'.repeat(24), input },
    failOnStatusCode: true,
  });
  await getNode(candidate, 'Never charge twice').waitFor();
  await addBox(candidate, 'queue', 'Receipts');
  await getNode(partner, 'Receipts').waitFor();
  expect(await partner.getByRole('button', { name: 'Add a note' }).count()).toBe(0);
  await candidate.locator('input[type=file]').setInputFiles({
    name: 'design.mmd',
    mimeType: 'text/plain',
    buffer: Buffer.from('flowchart LR\n  Checkout --> Fraud'),
  });
  await click(candidate, 'Send');
  await getNode(candidate, 'Fraud').waitFor();

  await partner.getByRole('button', { name: /^Agenda/ }).click();
  await partner
    .getByRole('dialog')
    .getByRole('button', { name: /Design/ })
    .click();
  await click(candidate, 'Write it in the notation');
  await click(candidate, 'Add components');
  await getEditor(candidate)
    .getByText(/: queue.*# Receipts/)
    .waitFor();
  await click(candidate, 'Back to the whiteboard');
  await click(candidate, 'Undo');
  await getNode(candidate, 'Fraud').waitFor({ state: 'hidden' });
  await click(candidate, 'Redo');
  await transferDrawing(candidate, 'paste', 'Refunds');
  expect(await candidate.locator('dialog[open]').count()).toBe(0);

  // The last box is still unsaved when the candidate ends the interview.
  const stopBlocking = await interceptRequests(candidate, '**/settings/save-draft', (route) => route.abort());
  await addBox(candidate, 'store', 'Ledger');
  await candidate.getByText('Saved in this browser only').waitFor();
  await click(candidate, 'End');
  stopBlocking();
  await click(candidate, 'End interview');
  await candidate.locator('.drawing-comparison img').waitFor();
  await partner.goto('/interviews');
  await partner.getByRole('listitem').filter({ hasText: 'Ben was the candidate' }).click();
  for (const name of ['Never charge twice', 'Receipts', 'Fraud', 'Ledger'])
    await getNode(partner, name).waitFor();
  await click(partner, 'Compare drawing');
  await partner.locator('.drawing-comparison img').waitFor();
  await candidate.locator('.drawing-comparison img').scrollIntoViewIfNeeded();
  expect(await auditView(candidate, 'interview-comparison')).toEqual([]);
  for (const page of [candidate, partner]) await page.context().close();
}, 180_000);

it('keeps a drawing that was dropped on an own question, and shows it in the debrief', async () => {
  const page = await workspace.openPage('Dee', '/interviews');
  await page.locator('select[name=problem]').selectOption('my-question');
  await page.locator('textarea[name=question]').fill('Design online chess');
  await click(page, 'Start interview');
  await transferDrawing(page, 'drop', 'Matchmaker');
  await click(page, 'End');
  await click(page, 'End interview');
  const debrief = page.getByRole('heading', { name: 'Practice next' });
  await debrief.waitFor();
  await page.reload();
  await debrief.waitFor();
  await getNode(page, 'Matchmaker').waitFor();
  expect(await page.locator('.drawing-comparison').innerText()).not.toMatch(/model answer|judge/);
  await page.goto('/interviews/999');
  await page.getByText('private or no longer available').waitFor();
  await page.context().close();
}, 180_000);

it('sends a drawing in an interview without its pasted picture, whatever its name', async () => {
  const page = await workspace.openPage('Eli', '/interviews');
  await page.locator('select[name=problem]').selectOption('my-question');
  await page.locator('textarea[name=question]').fill('Design online chess');
  await click(page, 'Start interview');
  await page.locator('.board-pane').waitFor();
  const buffer = Buffer.from(addExcalidrawPicture(BOOKING_DRAWING, 600_000));
  await page
    .locator('.composer input[type=file]')
    .setInputFiles({ name: 'shop', mimeType: 'text/plain', buffer });
  await page.getByRole('button', { name: 'Remove shop' }).waitFor();
  await page.keyboard.press('Enter');
  await expect.poll(() => getNode(page, 'Postgres').count(), { timeout: 60_000 }).toBe(1);
  await page.context().close();
}, 180_000);

it('asks once before it opens the answer that the season is saving for an interview', async () => {
  const page = await workspace.openPage('Fay', '/chat/general');
  for (const [command, reply] of [
    ['/daily post at=09:00 timezone=UTC content=season', /season/i],
    ['/daily now', /Play privately/],
  ] as const) {
    await page.locator('textarea').fill(command);
    await click(page, 'Send');
    await page.locator('article.bot', { hasText: reply }).first().waitFor();
  }
  await page.goto('/problems/autocomplete?tab=answer');
  await page.getByText('Your group is saving this problem').waitFor();
  await page.goto('/problems/autocomplete/answer');
  await page.getByText('Your group is saving this problem').waitFor();
  expect(await auditView(page, 'reserved-answer')).toEqual([]);
  await click(page, 'Open it anyway');
  await page.getByRole('heading', { name: 'Summary' }).waitFor();
  await page.reload();
  await page.getByRole('heading', { name: 'Summary' }).waitFor();
  await page.context().close();
}, 120_000);
