// @module-tag slow
// @module-tag browser

import { describe, expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { DESIGN_VARIANTS } from '../../../src/features/exam/rules/design/variants.ts';
import { solveVariant } from '../../support/exam/design-exam.ts';
import { qualifyForCertificate } from '../../support/exam/exam.ts';
import { auditView, startWorkspace } from '../../support/web/workspace.ts';

const FIRST_LEARNER_ID = 1;

describe('the exam page', () => {
  it('grades a design, and issues and revokes a certificate, without chat', async ({ onTestFinished }) => {
    const workspace = await startWorkspace();
    const store = await openStore(workspace.server.env.DATABASE_URL!);
    onTestFinished(async () => {
      await store.close();
      await workspace.close();
    });
    const page = await workspace.openPage('Ana', '/exam');
    const getButton = (name: string) => page.getByRole('button', { name, exact: true });
    const audit = async (name: string) => expect.soft(await auditView(page, name)).toEqual([]);
    async function submit() {
      await getButton('Submit').click();
      await getButton('Submit for grading').click();
    }

    await page.getByRole('link', { name: /Pass the design exam/ }).click();
    await getButton('Start design exam').waitFor();
    expect(await store.exams.listDesignAttempts(FIRST_LEARNER_ID)).toEqual([]);
    await getButton('Start design exam').click();
    await page.getByRole('heading', { name: 'Speeds and prices' }).waitFor();
    expect(await page.getByRole('tab', { name: /stress/i }).count()).toBe(0);
    await submit();
    await page.getByText('This didn’t use up your attempt.').waitFor();
    await audit('design-exam');

    await getButton('Text').click();
    await page.locator('.cm-content').click();
    await page.keyboard.press('ControlOrMeta+A');
    const [attempt] = await store.exams.listDesignAttempts(FIRST_LEARNER_ID);
    await page.keyboard.insertText(solveVariant(DESIGN_VARIANTS[attempt!.seed]!));
    await submit();
    await page.getByText('You passed the design exam.').waitFor();
    await page.reload();
    await page.getByRole('heading', { name: 'Accepted' }).waitFor();
    await audit('design-exam-passed');

    await qualifyForCertificate(store, FIRST_LEARNER_ID, 'page:page');
    await page.getByRole('link', { name: 'View your progress' }).click();
    await page.getByLabel('Name on the certificate').pressSequentially('Ana Okafor');
    await audit('certificate-name');
    await getButton('Issue certificate').click();
    await page.getByRole('img', { name: /^Certificate awarded to Ana Okafor/ }).scrollIntoViewIfNeeded();
    await audit('certificate');
    const download = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Signed file' }).click();
    expect((await download).suggestedFilename()).toBe('quorum-certificate.json');
    const address = await page.getByRole('link', { name: 'Verification page' }).getAttribute('href');
    expect(await (await page.request.get(address!)).text()).toContain('Ana Okafor');
    await getButton('Revoke').click();
    await getButton('Revoke it').click();
    await getButton('Issue certificate').waitFor();
    expect(workspace.pageErrors).toEqual([]);
  }, 240_000);
});
