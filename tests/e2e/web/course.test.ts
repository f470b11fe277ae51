// @module-tag slow
// @module-tag browser

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { auditView, borrowWorkspace, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await borrowWorkspace();
});
afterAll(async () => {
  await workspace.close();
  expect(workspace.pageErrors).toEqual([]);
});

describe('the course in the web app', () => {
  it('finds a lesson, explains its terms, runs its diagram and remembers what was read', async () => {
    const page = await workspace.openPage('Ana', '/learn');
    await page.getByRole('list', { name: 'Consensus' }).waitFor();
    expect.soft(await auditView(page, 'course')).toEqual([]);

    await page.getByRole('searchbox').fill('what is an election timeout?');
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: 'Election timeout', exact: true }).click();
    const contents = page.getByRole('navigation', { name: 'Contents' });
    await contents.locator('[aria-current]', { hasText: 'Leader election' }).waitFor();
    const section = page.locator('#leader-election');
    await section.getByRole('img').waitFor();
    await contents.getByRole('link', { name: 'Leader election read' }).waitFor();

    const term = page.getByRole('button', { name: 'election timeout', exact: true });
    await term.hover();
    expect(await page.getByRole('note').innerText()).toContain('how long a follower waits');
    await page.keyboard.press('Escape');
    await page.getByRole('note').waitFor({ state: 'detached' });
    await term.press('Enter');
    await page.getByRole('note').waitFor();
    expect.soft(await auditView(page, 'lesson')).toEqual([]);
    await page.keyboard.press('Escape');

    const answer = section.getByText('It would need three votes');
    expect(await answer.isVisible()).toBe(false);
    await section.getByText('Show answer').click();
    expect(await answer.isVisible()).toBe(true);
    await section.getByRole('button', { name: 'I missed it' }).click();
    await section.getByRole('button', { name: 'Reread this section' }).waitFor();
    await section.getByRole('button', { name: 'Run it live' }).click();
    await section.getByRole('slider').first().waitFor();
    expect.soft(await auditView(page, 'lesson-live')).toEqual([]);

    await page.getByRole('link', { name: 'Learn', exact: true }).click();
    await page
      .locator('li:has([href$="/learn/raft"])')
      .getByText(/^\d+ of \d+ read$/)
      .waitFor();
  });

  it('redirects an alias, opens a comparison and a quiz, and explains an unknown lesson', async () => {
    const page = await workspace.openPage('Ben', '/learn/cache');
    await page.waitForURL('**/learn/caching');
    await page.getByRole('button', { name: 'This simulation' }).first().click();
    await page.getByRole('dialog').getByRole('img').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Start the quiz' }).click();
    await page.locator('.practice .question-card').waitFor();
    // The scan covers the whole page. Farther down, it would fault any link that is passing under the sticky contents.
    await page.evaluate(`document.querySelector('main').scrollTo(0, 0)`);
    expect.soft(await auditView(page, 'lesson-practice')).toEqual([]);
    const next = page.getByRole('button', { name: /Next question|See results/ });
    for (let isLast = false; !isLast; ) {
      await page.getByRole('button', { name: 'I don’t know' }).click();
      isLast = (await next.innerText()).includes('See results');
      await next.click();
    }
    await expect.poll(() => page.locator('.practice .primary').allInnerTexts()).toEqual(['Continue']);
    expect(await page.locator('.related').isVisible()).toBe(false);
    await page.goto('/learn/no-such-lesson');
    expect(await page.getByRole('alert').innerText()).toContain('There is no lesson named no-such-lesson');
  });

  it('counts a section that stayed in view while its neighbors came and went, and lets a skimmer finish', async () => {
    const page = await workspace.openPage('Kai', '/learn');
    // The fake clock can't cancel a real timer, so the lesson must not start one before the clock is installed.
    await page.clock.install();
    await page.goto('/learn/raft#leader-election');
    await page.locator('#leader-election').getByRole('img').waitFor();
    const contents = page.getByRole('navigation', { name: 'Contents' });
    await page.clock.pauseAt(Date.now() + 10_000);
    async function readUntilNextScroll(sectionTopPx: number, firstInView: string) {
      await page.locator('#log-replication').evaluate((section, topPx) => {
        section.style.scrollMarginTop = `${topPx}px`;
        section.scrollIntoView({ behavior: 'instant' });
      }, sectionTopPx);
      await contents.locator('[aria-current]', { hasText: firstInView }).waitFor();
      await page.clock.runFor(1200);
    }
    for (let round = 0; round < 2; round++) {
      await readUntilNextScroll(250, 'Split votes');
      await readUntilNextScroll(0, 'Log replication');
    }
    await page.evaluate(
      `document.getElementById('linearizable-reads').scrollIntoView({ behavior: 'instant' })`,
    );
    await contents.getByRole('link', { name: 'Log replication read' }).waitFor();
    await page.clock.resume();
    await page.getByRole('button', { name: 'Finish reading' }).click();
    await page.getByText('You have read this lesson.').waitFor();
    await page.context().close();
  });

  it('shows a recorded chart, and says that it is one', async () => {
    const page = await workspace.openPage('Bo', '/learn/load-balancing#least-outstanding-requests');
    const figure = page.locator('#least-outstanding-requests .lesson-figure');
    await figure.getByRole('img', { name: /Recorded simulation/ }).waitFor();
    expect.soft(await auditView(page, 'lesson-chart')).toEqual([]);
  });

  it('shows markup in a lesson as text [API-7]', async () => {
    const markup = '<img src=x onerror=alert(1)><script>alert(1)</script> [click](javascript:alert(1))';
    const page = await workspace.openPage('Cho', '/learn');
    await page.route('**/api/call/learn/lesson', async (route) => {
      const section = {
        id: 'one',
        title: markup,
        beforeDiagram: `${markup} (a+)+$`,
        afterDiagram: `| Name |\n|---|\n| ${markup} |`,
        selfCheck: { question: markup, answer: markup },
      };
      const terms = [{ term: markup, names: ['(a+)+$'], definition: markup }];
      await route.fulfill({
        json: { ...(await (await route.fetch()).json()), title: markup, sections: [section], terms },
      });
    });
    await page.goto('/learn/raft');
    await page.getByRole('button', { name: '(a+)+$' }).click();
    expect(await page.getByRole('note').innerText()).toContain(markup);
    expect(await page.getByRole('cell').innerText()).toBe(markup);
    expect(await page.locator('main :is(img, script, [href^=javascript])').count()).toBe(0);
  });
});
