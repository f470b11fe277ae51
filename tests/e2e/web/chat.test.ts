// @module-tag slow
// @module-tag browser

/** The chat view with the real bot. `tests/e2e/adapters/web.test.ts` covers the client in depth with an echo bot. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { getComposer, sendComposerMessage } from '../../support/web/web-driver.ts';
import { auditView, startWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
});
afterAll(async () => {
  await workspace?.close();
  expect(workspace.pageErrors).toEqual([]);
});

/** Returns the red channel, from 0 to 255, of the corner of the diagram with the given index. */
async function readDiagramBackground(page: Page, index: number): Promise<number> {
  const image = page.locator('figure img').nth(index);
  return image.evaluate(async (element) => {
    await element.decode();
    const context = element.ownerDocument.createElement('canvas').getContext('2d');
    context.drawImage(element, 0, 0);
    return context.getImageData(0, 0, 1, 1).data[0];
  });
}

it('welcomes a newcomer, and draws the same run in the theme of each request', async () => {
  const page = await workspace.openPage('Ana', '/chat/@', { colorScheme: 'light' });
  await getComposer(page).fill('/simulate raft ');
  await page.getByRole('option', { name: /leader-crash/ }).waitFor();
  expect(await auditView(page, 'chat-welcome')).toEqual([]);

  const command = '/simulate raft preset=leader-crash seed=7';
  await sendComposerMessage(page, command);
  expect(await readDiagramBackground(page, 0)).toBeGreaterThan(200);
  expect(await auditView(page, 'chat-run')).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  await sendComposerMessage(page, command);
  expect(await readDiagramBackground(page, 1)).toBeLessThan(50);
  await page.context().close();
});

it('opens an interview’s thread on a phone, at an address that survives a reload', async () => {
  const page = await workspace.openPage('Ben', '/chat/general', { viewport: VIEWPORTS.phone });
  await sendComposerMessage(page, '/mock start');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  const question = page.getByRole('log', { name: 'Thread' }).locator('article[data-thread]').first();
  await question.waitFor();
  expect(page.url()).toMatch(/\/chat\/general\/[\w-]+$/);
  await page.reload();
  await question.waitFor();
  expect(await auditView(page, 'chat-thread')).toEqual([]);

  await page.goto('/chat/no-such-channel');
  await page.getByRole('alert').getByText("That channel doesn't exist.").waitFor();
  await page.context().close();
});
