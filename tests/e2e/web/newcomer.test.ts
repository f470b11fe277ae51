// @module-tag slow
// @module-tag browser

/** One person, alone on a new installation, goes from making a plan to the exam without typing a command. */
import { describe, expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { EXAM_RULES } from '../../../src/features/exam/rules/item-selection.ts';
import { getComposer } from '../../support/web/web-driver.ts';
import { auditView, startWorkspace } from '../../support/web/workspace.ts';

describe('a newcomer', () => {
  it('sees the whole plan, and resumes an exam until its time runs out', async ({ onTestFinished }) => {
    const workspace = await startWorkspace();
    const store = await openStore(workspace.server.env.DATABASE_URL!);
    onTestFinished(async () => {
      await store.close();
      await workspace.close();
    });
    const page = await workspace.openPage('Ana', '/');
    const getButton = (name: string | RegExp) => page.getByRole('button', { name });
    const openSection = (name: string) =>
      page.getByRole('navigation', { name: 'Sections' }).getByRole('link', { name }).click();
    const audit = async (name: string) => expect.soft(await auditView(page, name)).toEqual([]);

    await page.getByRole('link', { name: 'Make a study plan' }).click();
    await getButton('Create my plan').press('Enter');
    await page.getByRole('heading', { name: 'Week 4 of 4' }).waitFor();
    expect(await page.locator('.plan-days > li').count()).toBe(28);
    await audit('plan');

    await openSection('Today');
    await page.getByRole('link', { name: 'Exam and certificate' }).click();
    await page.getByText('Certificate progress: 0 of 6').waitFor();
    await page
      .getByRole('note')
      .getByRole('link', { name: /^Study first: / })
      .waitFor();
    await audit('exam-rules');
    await getButton('Start exam').press('Enter');
    // The questions are random, so this goes on until one has had a diagram, or the exam could end.
    let number = 1;
    for (let hasSeenDiagram = false; !hasSeenDiagram && number < EXAM_RULES.minAnswers; number++) {
      await page.getByRole('heading', { name: `Question ${number}` }).waitFor();
      await page.waitForTimeout(EXAM_RULES.doubleTapWindowMs);
      await page.locator('.loading').waitFor({ state: 'detached' });
      hasSeenDiagram = await page.locator('.run-diagram img').isVisible();
      if (hasSeenDiagram) {
        const frame = await page.locator('.run-diagram').boundingBox();
        const image = await page.locator('.run-diagram img').boundingBox();
        expect(image!.width, 'the whole diagram is in view').toBeLessThanOrEqual(frame!.width);
      }
      if (number === 1 || hasSeenDiagram) await audit(hasSeenDiagram ? 'exam-diagram' : 'exam-question');
      // This chooses an option or types a number, and Enter submits whatever needs submitting.
      const needsSubmit = await getButton('Submit answer').isVisible();
      await page.keyboard.press('1');
      if (needsSubmit) await page.keyboard.press('Enter');
    }
    await page.getByRole('heading', { name: `Question ${number}` }).waitFor();

    await openSection('Chat');
    await page.getByRole('heading', { name: 'You and Quorum' }).waitFor();
    expect(await page.getByRole('navigation', { name: 'Channels' }).getByRole('link').count()).toBe(1);
    // In Firefox, `fill` sets the value in a way that React doesn't notice.
    await getComposer(page).pressSequentially('/exam\n');
    await page.getByText('Did you mean assess?').waitFor();
    await getComposer(page).pressSequentially('/mock start problem=url-shortener\n');
    await page.getByRole('link', { name: 'Open room' }).waitFor();

    await page.goto('/');
    await page.getByRole('link', { name: /^Interview: .* \d+:\d\d left Resume$/ }).waitFor();
    await audit('today-resume');
    await page.getByRole('link', { name: /^Knowledge exam 5\d:\d\d left Resume$/ }).click();
    await page.getByRole('heading', { name: `Question ${number}` }).waitFor();

    // Negative extra time brings the server's deadline to a few seconds from now.
    const [attempt] = await store.exams.listUnfinished();
    await store.exams.updateAttempt(attempt!.id, ({ at }) => ({
      extraMs: Date.now() + 6000 - at - EXAM_RULES.timeLimitMs,
    }));
    await page.reload();
    await page.getByText('Time ran out.').waitFor({ timeout: 12_000 });
    await page.getByRole('heading', { name: /^Certificate progress/ }).waitFor();
    await getButton('5 (great)').click();
    await page.getByRole('button', { name: '5 (great)', pressed: true }).waitFor();
    await page.getByRole('link', { name: 'Continue' }).waitFor();
    await audit('exam-report');
    expect(workspace.pageErrors).toEqual([]);
  }, 240_000);
});
