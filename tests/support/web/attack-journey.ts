import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';

/** Submits a design with a race on the second tutorial's page, and finds the race, in the app or in the demo. */
export async function breakOwnDesign(page: Page): Promise<void> {
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  await click('Text');
  await page.getByRole('textbox', { name: 'Design text' }).press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(
    readFileSync('content/tutorials/tutorial-2-conditions/rejected/1-check-then-write.design', 'utf8'),
  );
  await click('Submit');
  await click('Try to break it yourself');
  await click(/^A: read/);
  await page.getByText('1 move', { exact: true }).waitFor();
  await click(/^B: read/);
  await page.getByText('You broke it.').waitFor();
  // The button that returns to the verdict has the focus, and then passes it on.
  await page.keyboard.press('Enter');
  await page.locator(':focus').getByText('Try to break it yourself').waitFor();
}
