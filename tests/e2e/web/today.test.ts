// @module-tag slow
// @module-tag browser

import { gzipSync } from 'node:zlib';
import type { Page, Response } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Store } from '../../../src/app/store/index.ts';
import { openStore } from '../../../src/app/store/index.ts';
import { getQuestionKindHandler, loadQuestionBank } from '../../../src/content/questions/index.ts';
import { listUnits } from '../../../src/content/syllabus.ts';
import { createLearningService } from '../../../src/features/practice/index.ts';
import { practicePreferences } from '../../../src/features/practice/rules/preferences.ts';
import { toPresentedQuestion } from '../../../src/features/practice/rules/sessions.ts';
import { createChatUser, DAY_MS } from '../../support/database/store.ts';
import { qualifyForCertificate } from '../../support/exam/exam.ts';
import { auditView, startWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

const FIRST_SIMULATION_PATH = '/simulate/cache?preset=stampede';

const bank = await loadQuestionBank('questions');
let workspace: Workspace;
let store: Store;

beforeAll(async () => {
  workspace = await startWorkspace();
  store = await openStore(workspace.server.env.DATABASE_URL!);
}, 120_000);
afterAll(async () => {
  await store.close();
  await workspace.close();
  expect(workspace.pageErrors).toEqual([]);
});

async function findLearner(page: Page) {
  const { me } = await (await page.request.get('/api/start')).json();
  return store.learners.getOrCreate(createChatUser(me.name, { id: me.id }), Date.now());
}

/** Records a quiz on each of the given days, with about three answers in four correct. */
async function seedAnswers(learner: Awaited<ReturnType<typeof findLearner>>, daysAgo: readonly number[]) {
  const learning = createLearningService({ store, bank });
  for (const day of daysAgo) {
    const now = Date.now() - day * DAY_MS;
    const topic = bank.topics[day % 5]!.id;
    let item = await learning.startQuiz(learner, { topic, count: 4 + (day % 7) }, now, () => 0.5);
    while (item) {
      const { question, sessionItem } = item;
      const kind = getQuestionKindHandler(question);
      const parts =
        kind.selectionMode === 'one' ? item.displayOrder.map((part) => kind.createAnswer([part])) : [];
      const right = parts.find((answer) => kind.score(question, answer).score === 1);
      const eventKey = `${sessionItem.session.id}/${sessionItem.position}`;
      const grade = (day + sessionItem.position) % 4 === 3 ? 1 : 3;
      const response = (grade === 3 && right) || { kind: 'recalled' as const };
      await learning.submitAnswer(item, response, { learner, scope: 'page:page', eventKey, now, grade });
      const next = await store.practiceSessions.markShown(
        sessionItem.session.id,
        sessionItem.position + 1,
        now,
      );
      item = next && (await learning.loadItem(next, now));
    }
  }
}

/** Waits until the verdict and the whole picture are in view, between the navigation bar and the card's footer. */
async function expectPictureUnderVerdict(page: Page, device: string) {
  const isInView = async () => {
    const [verdict, picture, footer] = await Promise.all(
      ['.verdict', '[role=status] + .run-diagram img', '.question-card > footer'].map((selector) =>
        page.locator(selector).boundingBox(),
      ),
    );
    return verdict!.y > 50 && picture!.height > 100 && picture!.y + picture!.height <= footer!.y;
  };
  await expect.poll(isInView, { message: device, timeout: 30_000 }).toBe(true);
}

describe('Today, Practice and the quiz', { timeout: 120_000 }, () => {
  it('gives a new user one next task, and follows their plan once they have one', async () => {
    const page = await workspace.openPage('Ana', '/');
    const start = page.getByRole('region', { name: 'Next task' }).getByRole('link');
    expect(await start.getAttribute('href')).toBe(FIRST_SIMULATION_PATH);
    expect(
      await page.getByRole('navigation', { name: 'Sections' }).getByRole('link').allInnerTexts(),
    ).toEqual(['Today', 'Practice', 'Interview', 'Learn', 'Chat']);
    await page.getByRole('region', { name: 'Daily question' }).waitFor();
    expect(await page.locator('main .primary').count()).toBe(1);
    expect(await auditView(page, 'today-new')).toEqual([]);
    await page.getByRole('link', { name: 'Make a study plan' }).click();
    await page.getByLabel('Hours per week').fill('7');
    await page.route('**/plan/save', (route) => route.abort());
    await page.getByRole('button', { name: 'Create my plan' }).click();
    await page.locator('form').getByRole('alert').waitFor();
    expect(await page.getByLabel('Hours per week').inputValue()).toBe('7');
    await page.unroute('**/plan/save');
    await page.getByRole('button', { name: 'Create my plan' }).dblclick();
    await page.getByRole('heading', { name: 'Week 1 of 4' }).waitFor();
    const planned = await page.getByRole('link', { name: /Start$/ }).getAttribute('href');
    await page.getByRole('link', { name: 'Today', exact: true }).click();
    // The server's midnight may pass in between.
    await page.getByText(/2[78] days until your interview\./).waitFor();
    await expect.poll(() => start.getAttribute('href')).toBe(planned);
    await page.close();
  });

  it('asks a newcomer the daily question in place, and leads to the other three uses', async () => {
    const page = await workspace.openPage('Dee', '/');
    const daily = page.getByRole('region', { name: 'Daily question' });
    await daily.locator('button.option').first().click();
    const verdict = await daily.locator('.verdict strong').innerText();
    await page.getByText('1-day streak').waitFor();
    expect(await auditView(page, 'today-answered')).toEqual([]);
    await page.reload();
    await daily.getByText(verdict, { exact: true }).waitFor();
    await daily.getByRole('button', { name: 'My result' }).click();
    await daily.getByText('You get a new question tomorrow.').waitFor();
    const shortcuts = page.getByRole('list', { name: 'Shortcuts' }).getByRole('link');
    expect(await Promise.all((await shortcuts.all()).map((link) => link.getAttribute('href')))).toEqual([
      '/simulate',
      '/puzzles/next',
      '/interviews',
      '/leaderboard',
      '/add-bot',
    ]);
    await shortcuts.getByText('Leaderboard').click();
    await page.getByRole('rowheader', { name: 'Dee (you)' }).waitFor();
    await page.getByRole('link', { name: 'Chat' }).click();
    await expect
      .poll(() => page.locator('.suggestion code').allInnerTexts(), { timeout: 30_000 })
      .toEqual(['/daily', '/help']);
    await page.close();
  });

  it.each(Object.entries(VIEWPORTS))(
    'shows both runs of a daily prediction on a %s',
    async (device, viewport) => {
      const page = await workspace.openPage(`Pia on a ${device}`, '/icon.svg', { viewport });
      const { id } = bank.getPrediction(listUnits()[0]!.simulation)!;
      const filter = { count: 1, post: { at: Date.now(), isSeason: false } };
      await createLearningService({ store, bank }).openSession(
        await findLearner(page),
        'quiz',
        [id],
        filter,
        Date.now(),
      );
      await page.goto('/');
      await page.locator('.run-diagram img').waitFor();
      await page.locator('button.option').first().click();
      await expectPictureUnderVerdict(page, device);
      await page.close();
    },
  );

  it('puts the day first on a phone, and leads from a weak sketch to practicing and printing its points', async () => {
    const page = await workspace.openPage('Wes', '/problems/payments/comparison');
    await page.setViewportSize({ width: 390, height: 740 });
    await page.getByRole('button', { name: 'Finish' }).click();
    await page.getByText('You had 0 of').waitFor();
    await page.getByRole('link', { name: 'Today', exact: true }).click();
    const prompt = page.getByRole('region', { name: 'Daily question' }).locator('.prompt');
    expect((await prompt.boundingBox())!.y).toBeLessThan(640);
    await page.getByRole('link', { name: 'Weak spots', exact: true }).click();
    const summary = page.getByRole('heading', { name: 'Summary of the model answer' });
    await summary.waitFor();
    const sketch = page.getByRole('link', { name: /^Sketch it/ });
    expect(await sketch.getAttribute('href')).toBe('/problems/payments/sketch');
    expect(await auditView(page, 'weak-spots')).toEqual([]);
    await page.emulateMedia({ media: 'print' });
    expect(await page.getByRole('button').count()).toBe(0);
    const pdf = await page.pdf({ width: '4in', height: '4in' });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length).toBeGreaterThan(1);
    await page.emulateMedia({ media: 'screen' });
    await page
      .getByRole('button', { name: /^Practice/ })
      .first()
      .click();
    await page.getByRole('region', { name: 'Question 1' }).getByText('Walk me through your design').waitFor();
    await page.close();
  });

  it('shows every missed question on a small phone, and leads to an answer and to a weak lesson’s questions', async () => {
    const page = await workspace.openPage('Mia', '/');
    await page.setViewportSize({ width: 350, height: 700 });
    const [learning, learner] = [createLearningService({ store, bank }), await findLearner(page)];
    const stories = bank.questions.filter(({ id }) => id.startsWith('leadership-')).slice(0, 4);
    for (const { id } of [bank.filter({ topic: 'aws' })[0]!, ...stories]) {
      const item = await learning.startDrill(learner, [id], Date.now());
      const context = { learner, scope: '', eventKey: `missed:${id}`, now: Date.now() };
      await learning.submitAnswer(item!, { kind: 'none' }, context);
    }
    await page.goto('/weak-spots');
    const questions = page.getByRole('region', { name: 'Missed questions' }).getByRole('article');
    await questions.first().waitFor();
    expect(await questions.count()).toBe(3);
    await page.getByRole('button', { name: 'Show all 5' }).click();
    expect(await questions.count()).toBe(5);
    expect(await auditView(page, 'missed-questions')).toEqual([]);
    await page.getByRole('link', { name: 'See my answer' }).first().click();
    await page.getByRole('region', { name: 'Question 1' }).getByText('keeps the hiring standard').waitFor();
    await page.goBack();
    await page.getByRole('link', { name: /Leadership Principles/ }).click();
    await page.getByText('1 of 4').first().waitFor();
    await page.close();
  });

  it('leads from a missed design review to its judged fixes and its lesson section on a small phone', async () => {
    const page = await workspace.openPage('Rita', '/');
    await page.setViewportSize({ width: 350, height: 700 });
    const learning = createLearningService({ store, bank });
    const item = await learning.startDrill(await findLearner(page), ['checkout-review-bug'], Date.now());
    await page.goto(`/quiz?session=${item!.sessionItem.session.id}&question=1`);
    await page.getByRole('region', { name: 'Question 1' }).press('s');
    await page.getByText('Show a strong answer').press('Enter');
    await page.getByText(item!.question.strongAnswer!.slice(0, 30)).waitFor();
    const fixes = page.locator('details', { hasText: 'Which fix do you approve?' });
    await fixes.locator('summary').click();
    await fixes.getByRole('button', { name: 'A', exact: true }).press('Enter');
    await fixes.getByText(/The judge (accepted|rejected)/).waitFor();
    const fix = bank.getFix(item!.question.id)!;
    const rightIndex = toPresentedQuestion(item!.sessionItem, fix).displayOrder.findIndex(
      (i) => fix.kind === 'choice' && fix.options[i]!.isCorrect,
    );
    await fixes.getByRole('button').nth(rightIndex).click();
    await fixes.getByText('Show a strong answer').click();
    await fixes.getByText(fix.strongAnswer!.slice(0, 30)).waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(350);
    const link = page.getByRole('link', { name: /^Read: / });
    const sectionId = (await link.getAttribute('href'))!.split('#')[1];
    await link.click();
    await expect.poll(async () => (await page.locator(`#${sectionId}`).boundingBox())?.y).toBeLessThan(350);
    await page.close();
  });

  it('skips and restores tasks without a date', async () => {
    const page = await workspace.openPage('Sam', '/');
    const next = page.getByRole('region', { name: 'Next task' });
    const title = await next.getByRole('heading').innerText();
    await next.getByRole('button', { name: 'Skip' }).click();
    await page.getByRole('button', { name: 'Undo' }).click();
    await next.getByRole('button', { name: `Skip ${title}` }).click();
    await page.getByRole('button', { name: 'Dismiss' }).click();
    await next.getByRole('heading', { name: title }).waitFor({ state: 'detached' });
    await page.getByRole('link', { name: 'Make a study plan' }).click();
    await page.getByRole('button', { name: `Restore ${title}` }).click();
    await page.getByRole('region', { name: 'Skipped' }).waitFor({ state: 'detached' });
    expect(await auditView(page, 'plan-list')).toEqual([]);
    await page.close();
  });

  it('earns a unit’s marks from its card, and collapses the sections that were already read', async () => {
    const page = await workspace.openPage('Uma', '/learn/caching#cache-stampedes');
    await page.getByRole('link', { name: 'Cache stampedes read' }).waitFor();
    const openToday = () => page.getByRole('link', { name: 'Today', exact: true }).click();
    const row = page.getByRole('row', { name: 'Estimation and caching' });
    const marks = page.getByRole('region', { name: 'Your marks' });
    const done = { name: 'Done', exact: true };
    const continueLink = page.getByRole('link', { name: 'Continue' });
    await openToday();
    await page.getByText(`0% of the ${listUnits().length} units`).waitFor();
    await row.getByRole('link').click();
    await marks.getByRole('link', { name: 'Not done Simulation' }).click();
    for (let i = 0; i < 3; i++) await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.locator('button.option').first().click();
    await page.getByRole('button', { name: 'Takeaway' }).click();
    await continueLink.click();

    await page.waitForURL('/reading/estimation-and-caching');
    const collapsed = page.getByText(/^Already read: .*Cache stampedes/);
    await collapsed.waitFor();
    expect(await page.locator('#cache-stampedes').isVisible()).toBe(false);
    await collapsed.click();
    await page.locator('#cache-stampedes').waitFor();
    await collapsed.click();
    expect(await auditView(page, 'unit-reading')).toEqual([]);
    await page.getByRole('button', { name: 'Finish reading' }).click();
    await continueLink.click();
    await page.getByRole('button', { name: 'I don’t know' }).click();
    await page.getByRole('button', { name: 'Next question' }).waitFor();

    await openToday();
    // Two marks and two fifths of another, out of five for each unit.
    await page
      .getByText(`${Math.floor((100 * 2.4) / (5 * listUnits().length))}% of the ${listUnits().length} units`)
      .waitFor();
    expect(await row.getByRole('img', done).count()).toBe(2);
    await row.getByRole('link').click();
    await marks.getByRole('link', { name: '40% done Questions' }).waitFor();
    expect(await marks.getByRole('img', done).count()).toBe(2);
    expect(await page.locator('main .primary').count()).toBe(1);
    expect(await auditView(page, 'unit-card')).toEqual([]);
    await page.goto('/units/no-such-unit');
    await page.getByRole('alert').waitFor();
    await page.close();
  });

  it('welcomes a learner back above their task, and trades lessons for problems after the exam', async () => {
    const page = await workspace.openPage('Rae', '/icon.svg', { viewport: VIEWPORTS.phone });
    const { id } = await findLearner(page);
    const getDate = (days: number) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
    await store.learners.setStudyPlan(id, { interviewDate: getDate(50) });
    await store.learners.updatePreferences(
      id,
      practicePreferences.change({
        goal: { level: 4, hoursPerWeek: 6, startedOn: getDate(-9) },
      }),
    );
    await qualifyForCertificate(store, id, 'page:page');
    await page.goto('/');
    const welcome = (await page.getByText('Welcome back').boundingBox())!;
    const task = (await page.getByRole('region', { name: 'Next task' }).boundingBox())!;
    expect(welcome.y).toBeLessThan(task.y);
    expect(task.y + task.height).toBeLessThan(VIEWPORTS.phone.height);
    const question = (await page.getByRole('heading', { name: 'Daily question' }).boundingBox())!;
    expect(question.y + question.height).toBeLessThan(VIEWPORTS.phone.height);
    expect((await page.getByText('Your plan was rebuilt').boundingBox())!.y).toBeGreaterThan(question.y);
    expect(await auditView(page, 'today-welcome')).toEqual([]);
    const trade = page.getByRole('button', { name: 'Trade for problems' });
    await trade.click();
    await trade.waitFor({ state: 'detached' });
    await page.getByRole('link', { name: 'Whole plan' }).click();
    await page
      .getByRole('button', { name: /^Restore Read/ })
      .first()
      .waitFor();
    await page.close();
  });

  it('lists each problem once with its four uses, and filters the list', async () => {
    const page = await workspace.openPage('Pat', '/icon.svg');
    const verdict = { verdict: 'accepted' } as never;
    const solution = {
      problem: 'payments',
      followUp: 0,
      at: Date.now(),
      text: '',
      verdict,
    };
    await store.designSubmissions.save((await findLearner(page)).id, 'solution', solution);
    const rows = page.getByRole('list', { name: 'Design problems' }).getByRole('listitem');
    await page.goto('/practice?kind=problem');
    await rows.first().waitFor();
    expect(await rows.first().getByRole('link').allInnerTexts()).toEqual([
      'Sketch',
      'Interview',
      'Judge',
      'Answer',
    ]);
    expect(await auditView(page, 'practice')).toEqual([]);
    await page.getByRole('searchbox').fill('no such thing xyz');
    await page.getByText('Nothing matches.').waitFor();
    await page.goto('/quiz');
    await page.waitForURL('/practice?kind=quiz');
    await page.goto('/practice?kind=problem&status=solved');
    await expect.poll(() => rows.allInnerTexts()).toEqual([expect.stringMatching(/^Payment/)]);
    await page.close();
  });

  it('shows the streak, due reviews and progress, and leads to the group’s leaderboard', async () => {
    const page = await workspace.openPage('Priya', '/icon.svg');
    await seedAnswers(await findLearner(page), [24, 23, 20, 17, 16, 13, 12, 11, 6, 5, 4, 3, 2, 1, 0]);
    for (const name of ['Marcus', '<b>A very long name indeed</b>'])
      await seedAnswers(await store.learners.getOrCreate(createChatUser(name), Date.now()), [
        name.length % 4,
        0,
      ]);

    const scripts: Promise<Buffer>[] = [];
    const collectScript = (response: Response) =>
      response.url().endsWith('.js') && scripts.push(response.body());
    page.on('response', collectScript);
    await page.goto('/');
    await page.getByText(/\d+-day streak/).waitFor();
    const gzippedBytes = (await Promise.all(scripts)).reduce(
      (sum, script) => sum + gzipSync(script).length,
      0,
    );
    expect(gzippedBytes).toBeLessThan(200_000);
    // Nothing awaits the bodies of later scripts, so one that is cut off by a navigation would be an unhandled rejection.
    page.off('response', collectScript);

    await page.getByRole('link', { name: /^Review \d+ due$/ }).waitFor();
    const progress = page.getByRole('region', { name: 'Your progress' });
    await progress.waitFor();
    expect(await progress.getByRole('img').count()).toBe(5 * listUnits().length);
    expect(await progress.innerText()).toMatch(new RegExp(`\\d+% of the ${listUnits().length} units`));
    await page.getByRole('region', { name: 'What matters most' }).getByText('Weak topics').waitFor();
    await progress.scrollIntoViewIfNeeded();
    expect(await auditView(page, 'today')).toEqual([]);
    await page.getByRole('link', { name: 'Leaderboard' }).click();
    await page.getByRole('link', { name: 'All time' }).click();
    await page.getByRole('rowheader', { name: 'Marcus' }).waitFor();
    // This workspace has no season.
    expect(await page.getByRole('navigation', { name: 'Period' }).getByRole('link').allInnerTexts()).toEqual([
      'This week',
      'All time',
    ]);
    expect(await page.getByRole('region', { name: 'How to earn points' }).innerText()).toMatch(/20.*30.*40/s);
    expect(await auditView(page, 'leaderboard')).toEqual([]);
    await page.close();
  });

  it('shows how to add the bot and runs a simulation before a name is given, and needs a code to continue with an account', async () => {
    const first = await workspace.openPage('Lou', '/');
    await seedAnswers(await findLearner(first), [0]);
    const second = await workspace.browser.newPage({ viewport: VIEWPORTS.desktop, reducedMotion: 'reduce' });
    await second.goto(workspace.server.url);
    await second.getByRole('link', { name: 'Add to Discord or Slack' }).click();
    await second.getByText('Message Content Intent').waitFor();
    await second.getByRole('link', { name: 'Slack', exact: true }).click();
    await second.reload();
    await second.getByText('/invite @quorum').waitFor();
    expect(await auditView(second, 'add-bot')).toEqual([]);
    await second.goto(`${workspace.server.url}/simulate/raft`);
    await second.getByRole('heading', { level: 1, name: /Raft/ }).waitFor();
    await second.getByRole('link', { name: 'Join' }).click();
    await second.getByLabel('What should we call you?').fill('Lou');
    await second.keyboard.press('Enter');
    await second.getByText('Lou already has an account here.').waitFor();
    await second.getByRole('button', { name: 'Link with a code' }).click();
    await second.getByRole('region', { name: 'Your progress' }).waitFor();
    expect(await second.getByText('1-day streak').count()).toBe(0);
    expect(await auditView(second, 'link-accounts')).toEqual([]);

    await first.getByRole('button', { name: 'Lou: your account' }).click();
    for (const name of ['Link accounts', 'Get a code for this account'])
      await first.getByRole('button', { name }).click();
    const field = second.getByLabel('Code from your other account');
    await field.fill('0000-0000');
    await field.press('Enter');
    await second.getByText('That code is invalid').waitFor();
    await field.fill(await first.getByLabel('Enter this code').inputValue());
    await field.press('Enter');
    await second.getByRole('button', { name: 'Link accounts' }).click();
    await second.getByText('1-day streak').waitFor();
    await Promise.all([first.close(), second.close()]);
  });

  it('asks every kind of question, and resumes after a reload', async () => {
    const page = await workspace.openPage('Quinn', '/quiz');
    await page.getByRole('link', { name: 'Quick quiz' }).waitFor();
    const learner = await findLearner(page);
    const questions = ['choice', 'multi', 'order', 'number', 'text'].map(
      (kind) => bank.questions.find((question) => question.kind === kind)!,
    );
    const openSession = async (mode: 'quiz' | 'review', ids: readonly string[]) => {
      const { id } = await store.practiceSessions.open({
        learner: learner.id,
        mode,
        questions: ids,
        filter: {},
        at: Date.now(),
      });
      await store.practiceSessions.markShown(id, 0, Date.now());
      await page.goto(`/quiz?session=${id}&question=1`);
    };
    await openSession(
      'quiz',
      questions.map(({ id }) => id),
    );
    const click = (name: string) => page.getByRole('button', { name }).click();
    const goNext = async (text: string) => {
      await page.getByRole('button', { name: /Next question|See results/ }).waitFor();
      await page.keyboard.press('Enter');
      await page.getByText(text).waitFor();
    };

    await click('Hint');
    await page.locator('button.option:disabled').waitFor();
    const rightOption = getQuestionKindHandler(questions[0]!).formatFlashcardBack(questions[0]!)[0]!;
    await page
      .locator('button.option:enabled', { hasNotText: rightOption.slice(0, 30) })
      .first()
      .click();
    await page.getByText('Your answer, incorrect').waitFor();
    expect(await auditView(page, 'quiz-result')).toEqual([]);
    await goNext('Question 2 of 5');

    await page.keyboard.press('2');
    await page.reload();
    expect(await page.getByRole('checkbox').nth(1).isChecked()).toBe(true);
    await page.keyboard.press('Enter');
    await goNext('Question 3 of 5');

    await page.getByRole('button', { name: 'Move A down' }).click();
    await page.getByRole('button', { name: 'Move A down from step 2' }).waitFor();
    expect(await auditView(page, 'quiz-order')).toEqual([]);
    await click('Check answer');
    await goNext('Question 4 of 5');

    await page.getByRole('textbox').fill('many');
    await page.keyboard.press('Enter');
    await page.getByRole('alert').waitFor();
    await click('I don’t know');
    await goNext('Question 5 of 5');

    await page.getByRole('textbox').fill('I would clarify the requirements first.');
    await click('Check answer');
    await page.getByRole('checkbox').first().check();
    expect(await auditView(page, 'quiz-rubric')).toEqual([]);
    await click('Grade my answer');
    await goNext('of 5 correct');
    expect(await auditView(page, 'quiz-summary')).toEqual([]);

    await openSession('review', [questions[3]!.id]);
    await click('Show answer');
    await page.getByText('How well did you remember it?').waitFor();
    await page.keyboard.press('3');
    await page.getByRole('button', { name: 'Good', pressed: true }).waitFor();
    expect(await auditView(page, 'quiz-flashcard')).toEqual([]);

    await openSession('review', ['dive/url-shortener/codes#3']);
    await page.getByRole('textbox').fill('Each server leases a range from a counter.');
    await click('Check answer');
    await page.getByText('A strong answer').waitFor();
    await click('None of these');
    await page.getByText('Not recalled yet').waitFor();

    await openSession('quiz', ['gen/raft/raft-who-wins#1']);
    await page.locator('.run-diagram img').waitFor();
    expect(await auditView(page, 'quiz-diagram')).toEqual([]);
    await click('Report this question');
    await click('Send report');
    await page.getByText('Your report goes to whoever hosts').waitFor();

    for (const [device, viewport] of Object.entries(VIEWPORTS)) {
      await page.setViewportSize(viewport);
      await openSession('quiz', ['gen/quorum/quorum-first-answer#1']);
      await page.locator('.run-diagram img').waitFor();
      await page.getByRole('button', { name: 'Nothing until the replicas converge' }).click();
      await expectPictureUnderVerdict(page, device);
    }

    await page.goto('/quiz?lesson=raft');
    await page.getByText('Question 1 of 5').waitFor();
    await page.goto('/quiz?level=9');
    await page.getByRole('alert').getByText('level').waitFor();
  });
});
