// @module-tag slow
// @module-tag browser

import { expect, it, onTestFinished } from 'vitest';
import { PAYMENTS_CASE, startStrictModelServer } from '../../support/models/translations.ts';
import { auditViewOn, startWorkspace, VIEWPORTS } from '../../support/web/workspace.ts';

const { asSaid, description, quotes } = PAYMENTS_CASE;

it.each(['desktop', 'phone'] as const)(
  'judges a design that is described in words on a %s',
  async (device) => {
    const server = await startStrictModelServer();
    onTestFinished(server.close);
    const workspace = await startWorkspace({ MODEL_URL: server.url, MODEL_NAME: 'scripted' });
    onTestFinished(() => workspace.close());
    const page = await workspace.openPage('Ana', '/problems/payments?tab=design', {
      viewport: VIEWPORTS[device],
    });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const box = page.getByRole('dialog').getByRole('textbox');
    await click('Describe in words');
    await box.fill(description);
    await click('Read it back');
    await page.getByText('couldn’t write that down').waitFor();
    expect(await box.inputValue()).toBe(description);

    server.willWrite(asSaid, quotes.slice(1));
    await click('Read it back');
    await page.getByText('Where is the data kept').waitFor();
    expect(await auditViewOn(device, page, 'translation-questions')).toEqual([]);
    server.willWrite(asSaid, quotes);
    await box.fill('As I said.');
    await click('Read it back');
    await page.getByText('Sizing starts at 1 shard').waitFor();
    expect(await page.getByText('so I just say OK').isVisible()).toBe(false);
    await page.getByText('Full readback').click();
    await page.getByText('so I just say OK').waitFor();
    expect(await auditViewOn(device, page, 'translation-readback')).toEqual([]);
    await click('Confirm');
    await page.locator('.verdict').getByText('Translated from words', { exact: true }).waitFor();
    await page.getByRole('heading', { name: 'Rejected by the Races test' }).waitFor();
    expect(await auditViewOn(device, page, 'translation-verdict')).toEqual([]);
    expect(workspace.pageErrors).toEqual([]);
  },
);
