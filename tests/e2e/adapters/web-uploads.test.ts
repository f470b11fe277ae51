// @module-tag slow
// @module-tag browser

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Bot } from '../../../src/chat/adapter.ts';
import { createEchoBot, NOTES_FILE_RULES } from '../../support/platforms/echo.ts';
import {
  type BrowserFixture,
  createBrowserFixture,
  getComposer,
  openUserPage,
  sendComposerMessage,
} from '../../support/web/web-driver.ts';

/** Dropping an invalid file on the web app shows an error immediately and never discards typed text. */

let browserSession: BrowserFixture;
let url: string;
let close: () => Promise<void>;
beforeAll(async () => {
  browserSession = await createBrowserFixture();
  const notesOption = {
    name: 'notes',
    summary: 'Your notes',
    type: 'file',
    required: false,
    hasAutocomplete: false,
  } as const;
  const bot: Bot = createEchoBot();
  const commands = [
    ...bot.commands,
    { name: 'keep', summary: 'Keeps them', options: [{ ...notesOption, accepts: NOTES_FILE_RULES }] },
  ];
  const page = await browserSession.serve({ ...bot, commands });
  ({ url, close } = page);
});
afterAll(async () => {
  await close?.();
  await browserSession?.close();
});

/**
 * Drops files on an element and returns whether the app handled them. Otherwise, a browser would navigate to
 * the file.
 */
const dropFiles = (page: Page, selector: string, files: Readonly<Record<string, string>>) =>
  page.evaluate<boolean>(`{
    const dataTransfer = new DataTransfer();
    for (const [name, content] of Object.entries(${JSON.stringify(files)}))
      dataTransfer.items.add(new File([content], name));
    const event = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
    !document.querySelector(${JSON.stringify(selector)}).dispatchEvent(event);
  }`);

it('accepts one text file in a form and explains why other files are rejected', async () => {
  const ana = await openUserPage(browserSession.browser, url, 'Ana');
  await sendComposerMessage(ana, '/show');
  await ana.locator('.channel-pane').getByRole('button', { name: 'Write' }).click();
  const dialog = ana.getByRole('dialog');
  await dialog.getByRole('textbox').fill('my words');
  const errorAlert = dialog.locator('[data-field="notes"]').getByRole('alert');
  for (const [files, expectedError] of [
    [
      { 'a.txt': 'a', 'b.txt': 'b' },
      /You attached 2 files\. Upload one text file \(.txt or .md, up to 1 kB\)/,
    ],
    [{ 'a.txt': 'a\0b' }, /a.txt is not a UTF-8 or UTF-16 text file/],
    [{ 'a.png': 'a' }, /a.png has an unsupported file extension/],
    [{ 'a.txt': 'a'.repeat(1001) }, /a.txt is too large/],
  ] as const) {
    expect(await dropFiles(ana, '.drop-zone', files)).toBe(true);
    await expect.poll(() => errorAlert.innerText()).toMatch(expectedError);
  }
  expect(await dropFiles(ana, 'dialog', { 'beside.txt': 'x' })).toBe(true);
  await dropFiles(ana, '.drop-zone', { 'notes.md': 'some notes' });
  await dialog.getByText('notes.md').waitFor();
  expect(await errorAlert.count()).toBe(0);
  await dialog.getByRole('button', { name: 'Submit' }).click();
  await ana.locator('.channel-pane').getByText('wrote my words, noted some notes').waitFor();
});

it('starts the matching command when a file is dropped on the conversation, and preserves the draft', async () => {
  const ben = await openUserPage(browserSession.browser, url, 'Ben');
  await dropFiles(ben, '.conversation', { 'notes.txt': 'some notes' });
  await ben.getByRole('button', { name: 'Remove notes.txt' }).waitFor();
  expect(await getComposer(ben).inputValue()).toBe('/keep ');
  await getComposer(ben).fill('half a sentence');
  await getComposer(ben).press('Enter');
  await ben
    .getByText(
      'To attach notes.txt, first type a command that accepts this kind of file. Your draft has been kept.',
    )
    .waitFor();
  expect(await getComposer(ben).inputValue()).toBe('half a sentence');
});

it('ignores the second click of a double click, even on a button that has just appeared', async () => {
  const cy = await openUserPage(browserSession.browser, url, 'Cy');
  await sendComposerMessage(cy, '/show');
  const button = cy.locator('.channel-pane').getByRole('button', { name: 'Write' }).last();
  const presses: string[] = [];
  cy.on('request', (request) => {
    if (request.postData()?.includes('"press"')) presses.push(request.url());
  });
  await button.dispatchEvent('click', { detail: 2 });
  // Events are sent in order, so a press would have been sent before this command.
  await sendComposerMessage(cy, '/echo afterward');
  await cy.getByText('you said afterward').waitFor();
  expect(presses).toHaveLength(0);
  await button.dispatchEvent('click', { detail: 1 });
  await cy.getByRole('dialog').waitFor();
});
