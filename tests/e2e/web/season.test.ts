// @module-tag slow
// @module-tag browser

import { expect, it, onTestFinished } from 'vitest';
import { sendComposerMessage } from '../../support/web/web-driver.ts';
import { auditView, startWorkspace } from '../../support/web/workspace.ts';

it('sets up a season with a date, whose first story then says that its prediction is saved', async () => {
  const workspace = await startWorkspace();
  onTestFinished(workspace.close);
  const page = await workspace.openPage('Mia', '/chat/general');
  const press = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
  const submit = () => page.getByRole('dialog').locator('button[type="submit"]').click();
  await sendComposerMessage(page, '/setup');
  await press('Set up');
  await submit();
  await press('Set the date');
  await page.getByLabel('Date of the last interview').fill('in 6 weeks');
  await submit();
  await page.getByText('6 units.').waitFor();
  expect(await auditView(page, 'season-units')).toEqual([]);
  await press('Start the season');
  await page.getByText('1 of 6 this season').waitFor();

  await page.goto('/simulate/saga?preset=orchestrated-compensate');
  const notice = page.getByText('saving this prediction for its post');
  const next = page.getByRole('button', { name: /^Next/ });
  await next.waitFor();
  await expect
    .poll(
      async () => {
        await page
          .locator('.step button.primary:has-text("Next"):not([aria-busy="true"])')
          .click({ timeout: 500 })
          .catch(() => undefined);
        return notice.count();
      },
      { timeout: 60_000 },
    )
    .toBe(1);
  expect(await auditView(page, 'saved-prediction')).toEqual([]);
  await press('Skip to the takeaway');
  await page.getByText('Takeaway:').waitFor();
  expect(workspace.pageErrors).toEqual([]);
});
