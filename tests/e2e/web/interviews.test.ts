// @module-tag slow
// @module-tag browser

/** Uses the problem pages and the interview room in a real browser. */
import { readFileSync } from 'node:fs';
import { DAY_MS } from '@quorum/util';
import Database from 'better-sqlite3';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { MAX_MESSAGE_LENGTH } from '../../../adapters/web/limits.ts';
import { chooseDeepDives, getTopic } from '../../../src/features/interview/rules/agenda.ts';
import { getProblem, getRequirement, VAGUE_ANSWER } from '../../support/app/interviews.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import {
  auditView,
  auditViewOn,
  chooseCompletion,
  startWorkspace,
  VIEWPORTS,
  type Workspace,
} from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
}, 120_000);
afterAll(() => workspace?.close());
afterEach(() => expect(workspace.pageErrors).toEqual([]));

const PROBLEM_ID = 'payments';
const problem = getProblem(PROBLEM_ID);
const central = getTopic(problem, chooseDeepDives(problem, [])[0]!);
const requirement = getRequirement(PROBLEM_ID);

/** Opens a page and chooses the text editor, which the browser then remembers. */
async function openWithTextEditor(name: string, address: string): Promise<Page> {
  const page = await workspace.openPage(name, address);
  await getButton(page, 'Text').click();
  return page;
}

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();
const waitForText = (page: Page, text: string | RegExp) =>
  page.getByText(text).filter({ visible: true }).first().waitFor();
const getEditor = (page: Page) => page.getByRole('textbox', { name: 'Design text' });
const getPanel = (page: Page, name: string) => page.getByRole('tabpanel', { name, exact: true });
const openTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();
const getDiagramNode = (page: Page, name: string) => page.locator('.react-flow__node', { hasText: name });

const waitForSection = (page: Page, name: string) =>
  page.locator('[aria-current=step]', { hasText: name }).waitFor();
const getDebrief = (page: Page) => page.getByRole('region', { name: 'Debrief', exact: true });

/** Does something in a solo interview, and waits for the interviewer's reply. */
async function takeTurn(page: Page, act: () => Promise<void>): Promise<void> {
  const readReply = () => page.locator('article.bot').last().textContent();
  const before = await readReply();
  await act();
  await expect.poll(readReply, { timeout: 30_000 }).not.toBe(before);
}

const press = (page: Page, name: string) => takeTurn(page, () => getButton(page, name).click());
const say = (page: Page, text: string) =>
  takeTurn(page, async () => {
    await page.getByPlaceholder('Type your reply').fill(text);
    await page.keyboard.press('Enter');
  });

/** Leaves the text in the message box for Done to send, and waits for what follows it. */
async function finishAnswer(page: Page, text: string, expected: string): Promise<void> {
  await page.getByPlaceholder('Type your reply').fill(text);
  await getButton(page, 'Done').click();
  await page.locator('article.bot').last().getByText(expected).first().waitFor();
}

const listControls = (page: Page) =>
  page.getByRole('group', { name: 'Interview controls' }).getByRole('button').allInnerTexts();

async function openMore(page: Page): Promise<void> {
  await getButton(page, 'More').click();
  await getButton(page, 'More').waitFor({ state: 'detached' });
}

const openAgenda = (page: Page) => page.getByRole('button', { name: /^Agenda/ }).click();
const chooseTopic = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name }).click();

async function appendToDesign(page: Page, line: string): Promise<void> {
  await getEditor(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(`\n${line}`);
}

async function replaceDesign(page: Page, text: string): Promise<void> {
  await getEditor(page).press('ControlOrMeta+a');
  // Chrome adds inline styles when it types over several lines, which the content security policy would report.
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(text);
}

/** Returns a listed design without its comments, which give away the verdict. */
const readListedDesign = (name: string) =>
  readFileSync(`content/problems/${PROBLEM_ID}/${name}.design`, 'utf8').replace(/^#.*\n/gm, '');

it('solves a problem from its starter through two rejections, and keeps the text after bad input', async () => {
  const page = await workspace.openPage('Eva', '/practice?kind=problem');
  await waitForText(page, 'Design problems');
  expect(await auditView(page, 'problems')).toEqual([]);
  await page.getByRole('link', { name: /^1\. / }).click();
  await getEditor(page).waitFor();
  expect(await auditView(page, 'tutorial')).toEqual([]);
  await page.goBack();

  await page.getByRole('searchbox').fill('payment');
  await page.locator('a[href$="/problems/payments"]').click();
  await getButton(page, 'Start from scratch').click();
  await getButton(page, 'Text').click();
  await getEditor(page).getByText('buy').first().waitFor();
  expect(await auditView(page, 'problem')).toEqual([]);

  await getButton(page, 'Submit').click();
  await waitForText(page, 'Rejected by the Paths test');

  // The editor indents, completes and marks mistakes, and a design with mistakes is kept but not submitted.
  await replaceDesign(page, 'table payments in postgres, key (purchase_id)\n');
  await page.keyboard.type('on buy:\ninsert into pay');
  await chooseCompletion(page, 'payments');
  await page.keyboard.insertText(' (:purchase_id)\n  upsert payments');
  await page.keyboard.press('ControlOrMeta+Enter');
  await waitForText(page, 'Nothing was submitted');
  await page.reload();
  await page
    .getByRole('list', { name: 'Issues' })
    .getByText(/Line 4: .*upsert/)
    .waitFor();
  expect(await getEditor(page).innerText()).toContain(
    'on buy:\n  insert into payments (:purchase_id)\n  upsert',
  );
  expect(await auditView(page, 'problem-mistakes')).toEqual([]);

  await replaceDesign(page, readListedDesign('rejected/3-save-then-send'));
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.getByRole('img', { name: /^Sequence diagram/ }).waitFor();
  await page.getByText('What was tested').click();
  expect(await page.getByRole('list', { name: 'Tests' }).getByRole('listitem').allTextContents()).toEqual([
    'Paths: passed',
    'Races: failed',
    'Capacity: not run',
    'Load: not run',
    'Faults: not run',
  ]);
  await page
    .getByRole('list', { name: 'Steps' })
    .getByRole('button', { name: /Line 5$/ })
    .first()
    .click();
  expect(await page.locator('.cm-highlightedLine').textContent()).toContain('insert into payments');
  await openTab(page, 'Hints');
  await page.getByRole('button', { name: /^Show hint 1/ }).click();
  await page.getByRole('button', { name: /^Show hint 2/ }).waitFor();
  await openTab(page, 'Verdict');
  expect(await auditView(page, 'problem-rejected')).toEqual([]);
  await getButton(page, 'Dispute this verdict').click();
  await getButton(page, 'Send dispute').click();
  await getPanel(page, 'Verdict').getByText('Disputed', { exact: true }).waitFor();

  await replaceDesign(page, readListedDesign('accepted/1-outbox'));
  await getButton(page, 'Submit').click();
  await page.getByRole('heading', { name: 'Accepted', exact: true }).waitFor();
  await page.getByText('What was tested').click();
  expect(await getPanel(page, 'Verdict').innerText()).toMatch(
    /Cost: \$.*Headroom: .*Next question: .*Not tested: /s,
  );
  await expect
    .poll(() => getPanel(page, 'Verdict').locator('div.toolbar :is(a, button):visible').allInnerTexts())
    .toEqual(['Continue']);
  expect(await auditView(page, 'problem-accepted')).toEqual([]);

  await page.getByText('More to try').click();
  await getButton(page, 'See accepted designs').click();
  await page.getByRole('button', { name: /^Queue the purchase/ }).click();
  await getDiagramNode(page, 'purchases').waitFor();
  expect(await auditView(page, 'problem-answer')).toEqual([]);
  await openTab(page, 'Submissions');
  const submissions = page.getByRole('list', { name: 'Submissions' }).getByRole('button');
  expect(await submissions.count()).toBe(3);
  await submissions.nth(1).click();
  await page.getByRole('img', { name: /^Sequence diagram/ }).waitFor();
  expect(await auditView(page, 'problem-submissions')).toEqual([]);
  await getButton(page, 'Back to my draft').click();

  // The follow-up starts from the accepted design.
  await page.getByText('More to try').click();
  await page.getByRole('link', { name: 'Try the follow-up' }).click();
  await waitForText(page, 'What has changed');
  expect(await page.getByText('Clocks differ').count()).toBe(0);
  await getButton(page, 'Show details').click();
  await waitForText(page, 'Clocks differ');
  expect(await auditView(page, 'problem-follow-up')).toEqual([]);
  expect(await getEditor(page).innerText()).toContain('on change in payments');
  await getButton(page, 'Submit').click();
  await waitForText(page, 'Nothing handles');
  await replaceDesign(page, readListedDesign('follow-up/1-refund-from-both-sides'));
  await getButton(page, 'Submit').click();
  await page.getByRole('link', { name: 'Continue' }).waitFor();
  expect(await auditView(page, 'problem-follow-up-accepted')).toEqual([]);
  await page.goto('/practice?kind=problem&status=solved');
  await page.getByRole('listitem').locator('a[href$="/problems/payments"]').waitFor();
  await page.context().close();
}, 240_000);

it('solves a tutorial from its answer, starts over, and goes on to the next one', async () => {
  const page = await openWithTextEditor('Ivo', '/problems/tutorial-1-tables?tab=answer');
  const starter = await getEditor(page).innerText();
  await getPanel(page, 'Answer').locator('.listed').first().click();
  await getButton(page, 'Edit a copy').click();
  await getButton(page, 'Replace my draft').click();
  await getButton(page, 'Submit').click();
  await page.getByRole('heading', { name: 'Accepted', exact: true }).waitFor();
  await openTab(page, 'Problem');
  await getPanel(page, 'Problem').getByText('Solved', { exact: true }).waitFor();
  expect(await auditView(page, 'tutorial-solved')).toEqual([]);

  await getButton(page, 'Start over').click();
  await getButton(page, 'Replace my design').click();
  await expect.poll(() => getEditor(page).innerText()).toBe(starter);
  await openTab(page, 'Verdict');
  await page.getByRole('link', { name: /^Next tutorial: / }).click();
  await page.waitForURL('**/problems/tutorial-2-conditions');
  await expect.poll(() => getEditor(page).innerText()).not.toBe(starter);
  await page.context().close();
}, 120_000);

it('reads a model answer, and changes one of its rejected options', async () => {
  const page = await openWithTextEditor('Uma', '/problems/payments');
  await page.goto('/problems/payments/answer');
  expect(await page.locator('.model-answer article h2').first().textContent()).toBe('Summary');
  const option = page.locator('.judged-option', { hasText: 'Rejected by the Races test' }).first();
  await option.getByText('The design and its counterexample').click();
  await expect.poll(() => page.locator('[aria-busy="true"]').count(), { timeout: 60_000 }).toBe(0);
  expect(await page.locator('figure img').count()).toBeGreaterThan(1);
  expect(await page.locator('main').textContent()).not.toContain('<!--');
  expect(await auditView(page, 'model-answer')).toEqual([]);

  const title = await option.locator('strong').innerText();
  await option.getByRole('link', { name: 'Open and change it' }).click();
  await page.getByRole('heading', { name: 'Rejected by the Races test' }).waitFor();
  await getButton(page, 'Edit a copy').click();
  await getButton(page, 'Replace my draft').click();
  await expect.poll(() => getEditor(page).innerText()).toContain(title);
  await page.reload();
  await getButton(page, 'Submit').waitFor();
  await page.context().close();
}, 120_000);

it('sketches a problem from Practice, keeps the notes through a reload, and ticks the answer’s points', async () => {
  const page = await workspace.openPage('Sam', '/practice');
  await page.getByRole('link', { name: `Sketch: ${problem.title}` }).click();
  await page.getByLabel('Your notes').fill('One key for each charge');
  await waitForText(page, 'Draft saved');
  await page.reload();
  await page.getByLabel('Your notes').waitFor();
  expect(await auditView(page, 'sketch')).toEqual([]);
  await page.getByRole('link', { name: 'Read the model answer' }).click();
  await getButton(page, 'Check my sketch').click();
  await page.getByRole('checkbox').first().check();
  await page.reload();
  await getButton(page, 'Check my sketch').click();
  await waitForText(page, 'One key for each charge');
  await getButton(page, 'Finish').click();
  await waitForText(page, 'You had 1 of');
  await waitForText(page, 'You earned 10 points.');
  await page.getByRole('link', { name: 'More problems' }).click();
  await page.getByRole('listitem').getByText('Sketched').waitFor();
  await page.context().close();
}, 120_000);

it('says that a problem whose sizes fit is not judged, and links to other practice', async () => {
  const page = await openWithTextEditor('Ida', '/problems/recommendations');
  await replaceDesign(
    page,
    readFileSync('content/problems/recommendations/sized/1-two-stages.design', 'utf8'),
  );
  await getButton(page, 'Submit').click();
  await waitForText(page, 'The sizes fit.');
  await getPanel(page, 'Verdict').locator('a[href*="/learn/"], a[href*="/exercises/"]').waitFor();
  expect(await auditView(page, 'problem-sizing-only')).toEqual([]);
  await page.context().close();
}, 120_000);

it('goes from a problem to a solo interview, its debrief and a review of what was missed', async () => {
  const page = await workspace.openPage('Ana', `/problems/${PROBLEM_ID}?tab=answer`);
  await page.getByRole('heading', { name: 'Accepted designs' }).waitFor();
  await openTab(page, 'Problem');

  await page.getByRole('link', { name: 'Start a mock interview' }).click();
  await getButton(page, 'Start interview').click();
  await waitForText(page, getTopic(problem, 'clarify').question);
  await say(page, requirement.question);
  await waitForText(page, requirement.answer);
  expect(await page.getByRole('button', { name: /^(Submit|Answer)$/ }).count()).toBe(0);
  await getButton(page, 'Add a note').click();
  await page.keyboard.insertText('Never charge twice');
  await press(page, 'Done');
  await getButton(page, 'Enter my figures').click();
  await page.getByRole('dialog').getByRole('textbox').first().fill('3');
  await page.getByRole('dialog').getByRole('button', { name: 'Check' }).click();
  await waitForSection(page, 'API');
  expect(await page.locator('article.bot').last().innerText()).toMatch(
    /Worked figures.*✗ You entered 3.*API/s,
  );

  expect(await listControls(page)).toEqual(['Next topic', 'More', 'Pause', 'End']);
  await openMore(page);
  await press(page, 'Hint');
  await openMore(page);
  await getButton(page, 'Ask').click();
  await page.getByRole('dialog').getByRole('textbox').fill(getRequirement(PROBLEM_ID, 1).question);
  await takeTurn(page, () => page.getByRole('dialog').locator('button[type=submit]').click());
  expect(await page.locator('article.bot').last().innerText()).toContain(
    getRequirement(PROBLEM_ID, 1).answer,
  );

  // An answer that the server refuses isn't finished.
  await page.getByPlaceholder('Type your reply').fill('x '.repeat(MAX_MESSAGE_LENGTH));
  await getButton(page, 'Done').click();
  await getButton(page, 'Discard').click();
  await finishAnswer(
    page,
    'I would have POST /payments with an idempotency key.',
    getTopic(problem, 'api').pushback!,
  );
  expect(await getButton(page, 'Done').isDisabled()).toBe(true);
  expect(await listControls(page)).toEqual(['Nothing to add', 'More', 'Pause', 'End']);
  expect(await auditView(page, 'solo-room-pushback')).toEqual([]);
  await finishAnswer(page, 'A retry gets the stored result.', 'A strong answer');
  expect(await page.locator('article.own').getByText('A retry gets the stored result.').count()).toBe(1);
  await page.getByRole('region', { name: 'You said' }).waitFor();
  expect(await page.getByText('A strong answer', { exact: true }).count()).toBe(1);
  for (const viewport of [VIEWPORTS.phone, VIEWPORTS.desktop]) {
    await page.setViewportSize(viewport);
    await expect
      .poll(() => page.getByRole('tablist', { name: 'Interview room' }).count())
      .toBe(Number(viewport === VIEWPORTS.phone));
    await getButton(page, 'None of these').scrollIntoViewIfNeeded();
    const list = (await page.locator('.scroller').boundingBox())!;
    for (const name of ['You said', 'A strong answer']) {
      const { y, height } = (await page.getByRole('region', { name }).boundingBox())!;
      expect([y >= list.y, y + height <= list.y + list.height], name).toEqual([true, true]);
    }
  }
  expect(await page.getByRole('region', { name: 'You said' }).innerText()).toMatch(/POST.*A retry gets/s);
  expect(await page.getByText('I’m listening').count()).toBe(0);
  expect(await getButton(page, 'Already covered').count()).toBe(0);
  const checkboxes = page.getByRole('log').getByRole('checkbox');
  expect(await checkboxes.count()).toBe(getTopic(problem, 'api').points.length);
  expect(await getButton(page, 'Next topic').count()).toBe(0);
  expect(await auditView(page, 'solo-room-comparison')).toEqual([]);
  await Promise.all([page.waitForResponse('**/mock/save-ticks'), checkboxes.first().check()]);
  await page.reload();
  await page.getByRole('checkbox', { checked: true }).waitFor();
  await press(page, 'Continue');
  await waitForSection(page, 'Design');
  expect(await checkboxes.or(getButton(page, 'None of these')).count()).toBe(0);

  await getDiagramNode(page, 'Never charge twice').waitFor();
  expect(await getEditor(page).count()).toBe(0);
  expect(await auditView(page, 'solo-room-whiteboard')).toEqual([]);
  await getButton(page, 'Write it in the notation').click();
  await openTab(page, 'Requirements');
  await getPanel(page, 'Requirements').getByRole('heading', { name: 'Operations' }).waitFor();
  await replaceDesign(page, readListedDesign('rejected/3-save-then-send'));
  await getButton(page, 'Submit').click();
  await waitForText(page, 'a question about it');
  await waitForText(page, 'then you’ll see the verdict');
  expect(await page.getByText(/Rejected(?: by|:)/).count()).toBe(0);
  expect(await getButton(page, 'New messages').count()).toBe(0);
  expect(await auditView(page, 'solo-room-question')).toEqual([]);
  await finishAnswer(page, 'The payment is saved, but nobody ever charges the card.', 'what the judge found');
  await getPanel(page, 'Verdict')
    .getByRole('img', { name: /^Sequence diagram/ })
    .waitFor();
  await page.getByRole('log').getByText('Rejected by the Races test').waitFor();
  expect(await auditView(page, 'solo-room-verdict')).toEqual([]);

  await getButton(page, 'Pause').click();
  const clock = page.getByRole('timer').filter({ hasText: 'Paused' });
  const reading = await clock.textContent();
  await page.reload();
  expect(await clock.textContent()).toBe(reading);
  await getEditor(page).getByText('purchases').first().waitFor();
  await waitForText(page, 'The interview is paused');
  expect(await auditView(page, 'solo-room')).toEqual([]);

  await press(page, 'Resume');
  expect(await page.getByText('Talk me through it.').count()).toBe(1);
  await openAgenda(page);
  expect(await auditView(page, 'solo-room-agenda')).toEqual([]);
  await takeTurn(page, () => chooseTopic(page, 'The hardest part'));
  await finishAnswer(page, VAGUE_ANSWER, 'go first');
  expect(await auditView(page, 'solo-room-choice')).toEqual([]);
  await press(page, 'Next topic');
  expect(await page.locator('article.bot').last().innerText()).toContain(central.question);
  await finishAnswer(page, VAGUE_ANSWER, central.pushback!);
  await openMore(page);
  await press(page, 'Already covered');
  await page.getByRole('region', { name: 'You said' }).waitFor();
  await press(page, 'None of these');
  while (await getButton(page, 'Next topic').count()) await press(page, 'Next topic');
  // The design comes back last, and already has an answer.
  await openMore(page);
  await getButton(page, 'Back to the whiteboard').click();
  await getButton(page, 'Add a note').waitFor();
  await getButton(page, 'Finish').click();
  await getButton(page, 'Add a note').waitFor({ state: 'detached' });
  await getDiagramNode(page, 'Never charge twice').waitFor();

  // The debrief opens without a press, and only once.
  const made = getDebrief(page).getByText(`✓ ${getTopic(problem, 'api').points[0]!.term}`);
  await made.waitFor();
  await page.reload();
  await made.waitFor();
  await page.getByRole('link', { name: 'Continue' }).waitFor();
  expect(await getButton(page, 'Continue').count()).toBe(0);
  expect(await auditView(page, 'solo-room-debrief')).toEqual([]);
  await getButton(page, 'Show transcript').click();
  await waitForText(page, 'A retry gets the stored result.');
  expect(await page.getByRole('log').textContent()).not.toMatch(/<!--|Practice next|\/mock/);
  await getButton(page, 'Show debrief').click();
  await made.click();
  await waitForText(page, 'A retry gets the stored result.');
  await page.getByRole('checkbox').first().uncheck();
  await made.waitFor({ state: 'detached' });
  await getButton(page, 'Optional quiz').click();
  await page.getByRole('button', { name: /^A\. / }).click();
  await waitForText(page, /Correct\.|Not quite\./);
  await getButton(page, 'Close').click();
  await page.getByRole('link', { name: 'Open the problem' }).click();
  await page.waitForURL(`**/problems/${PROBLEM_ID}`);

  // A written review waits for the next day, and this server's clock is the real one.
  const db = new Database(workspace.server.env.DATABASE_URL!.slice('file:'.length));
  db.prepare('update cards set lastReview = lastReview - ?').run(2 * DAY_MS);
  db.close();
  await page.goto('/quiz?mode=review');
  await page.getByRole('textbox').fill(VAGUE_ANSWER);
  await page.locator('main button[type=submit]').click();
  await waitForText(page, 'A strong answer');
  expect(await auditView(page, 'review-deep-dive')).toEqual([]);
  await getButton(page, 'None of these').click();
  await page.locator('.callout.verdict').waitFor();
  await page.context().close();
}, 240_000);

it('keeps the question in view on a phone while its answer grows', async () => {
  const page = await workspace.openPage('Noor', `/interviews?problem=${PROBLEM_ID}`, {
    viewport: VIEWPORTS.phone,
  });
  await getButton(page, 'Start interview').click();
  await press(page, 'Done');
  const box = page.getByPlaceholder('Type your reply');
  await getButton(page, 'Enter my figures').waitFor();
  await box.fill('That makes a hundred payments per second. '.repeat(4));
  expect((await box.boundingBox())!.width).toBeGreaterThan(VIEWPORTS.phone.width / 2);
  await expect
    .poll(() =>
      page.locator('.scroller').evaluate((list) => list.scrollHeight - list.scrollTop - list.clientHeight),
    )
    .toBeLessThan(2);
});

it('shows the design live in a pair interview, and the guide only to the interviewer', async () => {
  const candidate = await workspace.openPage('Ben', `/interviews?problem=${PROBLEM_ID}`);
  const interviewer = await workspace.openPage('Cem', '/interviews');
  await candidate.getByLabel('Interviewer').selectOption('general');
  await getButton(candidate, 'Invite others').click();
  await waitForText(interviewer, 'Ben is the candidate');
  expect(await auditView(interviewer, 'interviews')).toEqual([]);
  await interviewer.goto(await candidate.getByLabel('Send this link').inputValue());
  await getButton(interviewer, 'Join').click();
  await candidate.getByRole('listitem').getByText('Cem').waitFor();
  expect(await auditView(candidate, 'waiting-room')).toEqual([]);
  await getButton(candidate, 'Start').click();
  for (const page of [candidate, interviewer]) await page.waitForURL(/interviews\/\d+$/);
  await waitForText(interviewer, requirement.answer);
  expect(await candidate.getByText(requirement.answer).count()).toBe(0);
  const guide = interviewer.getByRole('region', { name: 'Guide' });
  const moveOnTo = async (title: string) => {
    await guide.getByRole('button', { name: 'Next topic' }).click();
    await guide.getByRole('heading', { name: title }).waitFor();
  };
  for (const title of ['Estimation', 'API', 'Design']) await moveOnTo(title);
  await guide.getByText(getTopic(problem, 'hardest').question).waitFor();
  expect(await guide.getByRole('button').allInnerTexts()).toEqual(['Push back', 'Give hint', 'Next topic']);
  expect(await interviewer.getByText('Tick what you hear').count()).toBe(1);
  await getButton(candidate, 'Add a note').click();
  await candidate.keyboard.insertText('Ask about refunds');
  await getButton(candidate, 'Write it in the notation').click();
  await getDiagramNode(interviewer, 'Ask about refunds').waitFor();
  await appendToDesign(candidate, 'receipts: queue');
  await getButton(interviewer, 'See the written design').click();
  await getEditor(interviewer).getByText('receipts: queue').waitFor();
  expect(await auditView(interviewer, 'pair-room')).toEqual([]);

  // An edit made offline meets one from another browser. Both are kept, and the candidate chooses.
  const otherBrowser = await workspace.browser.newContext({
    storageState: await candidate.context().storageState(),
  });
  const stopBlocking = await interceptRequests(candidate, '**/settings/save-draft', (route) => route.abort());
  const elsewhere = await otherBrowser.newPage();
  await elsewhere.goto(candidate.url());
  await appendToDesign(candidate, 'mine: s3');
  await appendToDesign(elsewhere, 'theirs: s3');
  await getEditor(interviewer).getByText('theirs').waitFor();
  stopBlocking();
  await candidate.evaluate(`dispatchEvent(new Event('online'))`);
  await getEditor(interviewer).getByText('mine').waitFor();
  await getButton(candidate, 'Switch to it').click();
  await getEditor(candidate).getByText('theirs').waitFor();
  await otherBrowser.close();

  await replaceDesign(candidate, readListedDesign('rejected/3-save-then-send'));
  await candidate.setViewportSize(VIEWPORTS.phone);
  await openTab(candidate, 'Design');
  expect(await auditViewOn('phone', candidate, 'pair-workspace')).toEqual([]);
  await getButton(candidate, 'Submit').click();
  await candidate.getByRole('tab', { name: 'Conversation', selected: true }).waitFor();
  await guide.getByRole('button', { name: 'Show result' }).click();
  await candidate.getByRole('log').getByText('Rejected by the Races test').waitFor();
  await guide.getByText('Full guide').click();
  await guide.getByRole('button', { name: 'Missed the rest' }).click();
  await openAgenda(interviewer);
  await chooseTopic(interviewer, central.question);
  const { question, points } = central;
  await guide.locator('.cue').getByText(question).waitFor();
  await candidate.getByRole('log').getByText(question).waitFor();
  await getButton(interviewer, 'Push back').click();
  await getButton(interviewer, '✓ Posted').waitFor();
  for (const index of [0, 1]) await guide.getByRole('checkbox').nth(index).click();
  await interviewer.setViewportSize(VIEWPORTS.phone);
  await openTab(interviewer, 'Guide');
  expect(await auditViewOn('phone', interviewer, 'pair-guide')).toEqual([]);
  await interviewer.setViewportSize(VIEWPORTS.desktop);
  await interviewer.getByRole('tab', { name: 'Guide' }).waitFor({ state: 'detached' });
  await guide.getByText('Full guide').click();
  await getButton(interviewer, 'Doesn’t apply').click();
  await guide.getByText('marked as not applying').waitFor();
  await getButton(interviewer, 'End').click();
  await getButton(interviewer, 'End interview').click();
  await getButton(interviewer, 'Give feedback').first().waitFor();
  for (const { term } of points.slice(0, 2)) await waitForText(candidate, `✓ ${term}`);
  expect(await getButton(candidate, 'Give feedback').count()).toBe(0);
  expect(await auditView(interviewer, 'pair-wrap-up')).toEqual([]);
  await getButton(interviewer, 'Give feedback').click();
  await interviewer.getByRole('radio', { name: 'Hire', exact: true }).check();
  await interviewer.getByLabel('What worked').fill('Clear keys.');
  await interviewer.getByLabel('What to change').fill('Bring up crashes yourself.');
  await getButton(interviewer, 'Send').click();
  await getDebrief(candidate).getByText('Clear keys.').waitFor();
  expect(await interviewer.getByText('Practice next').count()).toBe(0);
  await getButton(candidate, 'Swap roles').click();
  await interviewer.getByRole('link', { name: 'Open the next interview' }).click();
  await getButton(interviewer, 'Start').waitFor();
  await candidate.getByRole('log').waitFor();
  expect(await candidate.getByText('That’s the end of the interview.').count()).toBe(1);
  await getButton(candidate, 'Show debrief').click();
  await candidate.locator('.practice-next').getByText('Design', { exact: true }).waitFor();
  await getButton(candidate, 'Practice now').click();
  await candidate.locator('.quiz-page').getByText(getTopic(problem, 'design').question).waitFor();
  for (const page of [candidate, interviewer]) await page.context().close();
}, 240_000);

it('links from an Amazon round in chat to its room, which goes on to the design', async () => {
  const page = await workspace.openPage('Dev', '/chat/@');
  await page.locator('textarea').fill('/mock start round=amazon problem=url-shortener level=4 ');
  await page.getByRole('button', { name: 'Send' }).click();
  await page.getByRole('link', { name: 'Open room' }).click();
  await page.getByRole('list', { name: 'Sections' }).waitFor();
  await waitForText(page, 'Story 1 of 2');
  expect(await auditView(page, 'behavioral-room')).toEqual([]);
  await page.locator('textarea').fill('Our checkout was timing out, so I added a cache.');
  await page.getByRole('button', { name: 'Done' }).click();
  await waitForText(page, 'back to the start');
  await openMore(page);
  await page.getByRole('button', { name: 'Next story' }).click();
  await waitForText(page, 'Story 2 of 2');
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
  await page.waitForURL(/interviews\/\d+$/);
  await waitForText(page, '30 minutes');
  await waitForText(page, 'Amazon round · Senior SDE');
}, 120_000);

it('takes a story in one press for each answer, asks in a dialog before ending, and has one checklist', async () => {
  const page = await workspace.openPage('Fay', '/interviews?round=behavioral');
  await getButton(page, 'Start interview').click();
  await page.getByText('How to turn on an AI interviewer').click();
  await waitForText(page, 'docs/setup/language-model.md');
  await getButton(page, 'Don’t show this again').click();
  for (const answer of ['Checkout timed out.', 'I added a cache.', 'Latency halved.'])
    await say(page, answer);
  expect(await page.locator('article.bot').count()).toBe(4);

  await openMore(page);
  await getButton(page, 'End round').click();
  await getButton(page, 'Cancel').click();
  expect(await page.getByRole('log').innerText()).not.toMatch(/listening|ignore this|Behavioral round/);
  await getButton(page, 'End round').click();
  await page.getByRole('dialog').getByRole('button', { name: 'End now' }).click();
  const checkboxes = getDebrief(page).getByRole('checkbox');
  for (const index of [0, 1, 2, 3]) await checkboxes.nth(index).check();
  expect(await checkboxes.count()).toBe(8);
  expect(await auditView(page, 'behavioral-debrief')).toEqual([]);
  await getDebrief(page).getByText('Saved', { exact: true }).waitFor();
  await getButton(page, 'Save to My stories').click();
  await page.getByRole('link', { name: 'Edit in My stories' }).waitFor();

  await page.goto('/interviews');
  await page.getByRole('link', { name: 'Debrief' }).click();
  await checkboxes.first().waitFor();
  expect(await getDebrief(page).getByRole('checkbox', { checked: true }).count()).toBe(4);
  expect(await page.getByText('The scope that your level calls for').count()).toBe(1);
  await page.context().close();
}, 120_000);

it('opens the debrief of a round that was ended by starting another', async () => {
  const page = await workspace.openPage('Gus', '/interviews?round=behavioral');
  await getButton(page, 'Start interview').click();
  await say(page, 'Checkout timed out.');
  const address = page.url();
  await page.goto('/interviews?round=behavioral');
  await getButton(page, 'Start interview').click();
  await getButton(page, 'Done').waitFor();
  await page.goto(address);
  await getDebrief(page).getByText('Checkout timed out.').waitFor();

  // Its story can be saved from the list, and an edit that meets a newer one is kept as another story.
  await page.goto('/stories');
  await getButton(page, 'Save to My stories').click();
  await page.getByRole('link', { name: 'Edit' }).click();
  const otherBrowser = await workspace.browser.newContext({
    storageState: await page.context().storageState(),
  });
  await page.getByLabel('Title').fill('Edited here');
  const elsewhere = await otherBrowser.newPage();
  await elsewhere.goto(page.url());
  await elsewhere.getByLabel('Title').fill('Edited elsewhere');
  await getButton(elsewhere, 'Save').click();
  await elsewhere.waitForURL('**/stories');
  await otherBrowser.close();
  await getButton(page, 'Save').click();
  await getButton(page, 'Save as a new story').click();
  for (const title of ['Edited here', 'Edited elsewhere']) await waitForText(page, title);
  await page.context().close();
}, 120_000);

it('writes a story through a reload, practices it, and revises it beside what it lacks', async () => {
  const page = await workspace.openPage('Ida', '/interviews');
  await page.getByRole('link', { name: 'My stories' }).click();
  await page.getByRole('link', { name: 'Think Big' }).click();
  for (const title of ['A', '']) await page.getByLabel('Title').fill(title);
  await page.getByRole('link', { name: 'All stories' }).click();
  await page.getByRole('link', { name: 'Dive Deep' }).click();
  await page.getByRole('checkbox', { name: 'Dive Deep', checked: true }).waitFor();
  await page.getByLabel('Title').fill('The firewall rule');
  await page.getByLabel('Your story').fill('People in Brazil couldn’t pay, so I read the raw logs.');
  await page.reload();
  await page.getByLabel('Ownership').check();
  await getButton(page, 'Save').click();
  await waitForText(page, 'No story yet (14)');

  await getButton(page, 'Practice this story').click();
  await getButton(page, 'Tell it as written').click();
  await waitForText(page, 'People in Brazil');
  await openMore(page);
  await getButton(page, 'Finish').click();
  for (const index of [0, 1, 2, 3, 4]) await getDebrief(page).getByRole('checkbox').nth(index).check();
  await getDebrief(page).getByText('Saved', { exact: true }).waitFor();

  await page.goto('/stories');
  const section = page.getByRole('list', { name: 'Ownership' });
  await section.getByText('The scope that your level calls for').waitFor();
  expect(await auditView(page, 'stories')).toEqual([]);
  await section.getByRole('link', { name: 'Edit' }).click();
  await page.getByLabel('Title').fill('Payments in Brazil');
  expect(await auditView(page, 'story-editor')).toEqual([]);
  await getButton(page, 'Save').click();
  await section.getByText('Payments in Brazil').waitFor();
  // The web chat stores the reply that shows a story, too.
  await page.goto('/chat/@');
  await page.locator('textarea').fill('/mock stories ');
  await page.getByRole('button', { name: 'Send' }).click();
  await page.getByLabel('Open a story').selectOption({ index: 1 });
  await getButton(page, 'Submit').click();
  await waitForText(page, 'People in Brazil');
  await page.goto('/stories');
  await section.getByRole('link', { name: 'Edit' }).click();
  await getButton(page, 'Delete').click();
  await getButton(page, 'Delete story').click();
  await waitForText(page, 'No story yet (16)');
  await page.goto('/chat/@');
  await page.locator('textarea').fill('/privacy export ');
  await page.getByRole('button', { name: 'Send' }).click();
  const file = await page.locator('a[download$=".json"]').getAttribute('href');
  const exported = await (await page.request.get(file!)).text();
  expect(exported).toContain('Ida');
  expect(exported).not.toContain('Brazil');
  await page.context().close();
}, 120_000);

it('carries advice into the next interview as a focus', async () => {
  const [advice, focus] = ['You never say what happens when a write times out.', 'Cover every timeout.'];
  const candidate = await workspace.openPage('Flo', '/interviews', { viewport: VIEWPORTS.phone });
  const interviewer = await workspace.openPage('Gil', '/interviews');
  async function start() {
    await candidate.goto(`/interviews?problem=${PROBLEM_ID}`);
    await candidate.getByLabel('Interviewer').selectOption('general');
    await getButton(candidate, 'Invite others').click();
    await interviewer.goto(await candidate.getByLabel('Send this link').inputValue());
    await getButton(interviewer, 'Join').click();
    await candidate.getByRole('listitem').getByText('Gil').waitFor();
    await getButton(candidate, 'Start').click();
    await interviewer.getByRole('region', { name: 'Guide' }).waitFor();
  }
  async function finish(...choices: string[]) {
    for (const name of ['End', 'End interview', 'Give feedback']) await getButton(interviewer, name).click();
    for (const name of choices) await interviewer.getByRole('radio', { name, exact: true }).check();
    await interviewer.getByLabel('What to change').fill(advice);
    await getButton(interviewer, 'Send').click();
    await getDebrief(candidate).getByText(advice).waitFor();
  }
  await start();
  await finish('No hire');

  await start();
  await candidate.getByRole('complementary', { name: 'Private reminder' }).getByText(advice).waitFor();
  await getButton(candidate, 'Set my focus').click();
  await candidate.getByRole('dialog').getByText(advice).waitFor();
  await candidate.getByLabel('What will you do differently?').fill(focus);
  await getButton(candidate, 'Save').click();
  await getButton(candidate, 'Share my focus').waitFor();
  expect(await auditViewOn('phone', candidate, 'focus-reminder')).toEqual([]);
  expect(await interviewer.getByText(focus).count()).toBe(0);
  await getButton(candidate, 'Share my focus').click();
  await interviewer.getByRole('region', { name: 'Guide' }).getByText(focus).waitFor();
  await finish('Better', 'Hire');
  await getDebrief(candidate).getByText('Gil: Better').waitFor();
  await candidate.goto('/interviews');
  await waitForText(candidate, `Hire · Focus: better · “${advice}”`);
  for (const page of [candidate, interviewer]) await page.context().close();
}, 120_000);

it('asks a topic that was never reached before it shows the strong answer, and keeps what was typed', async () => {
  const page = await workspace.openPage('Lou', `/interviews?problem=${PROBLEM_ID}`);
  for (const name of ['Start interview', 'End', 'End interview']) await getButton(page, name).click();
  await getDebrief(page).waitFor();
  await page.setViewportSize(VIEWPORTS.phone);
  const row = page.locator(`[id="row-${central.id}"]`);
  const press = (name: string) => row.getByRole('button', { name, exact: true }).click();
  const strongAnswer = row.getByText('A strong answer', { exact: true });
  async function reopen() {
    await page.reload();
    await row.locator('summary').click();
  }
  await row.locator('summary').click();
  await row.getByRole('button').last().scrollIntoViewIfNeeded();
  expect(await auditViewOn('phone', page, 'late-question')).toEqual([]);
  expect(await strongAnswer.count()).toBe(0);
  await press('Answer it first');
  await row.getByRole('textbox').fill(VAGUE_ANSWER);
  expect(await auditViewOn('phone', page, 'late-question-typed')).toEqual([]);
  await press('Skip');
  await strongAnswer.waitFor();

  await reopen();
  await press('Answer it first');
  await expect.poll(() => row.getByRole('textbox').inputValue()).toBe(VAGUE_ANSWER);
  await row.locator('[type=submit]').click();
  await strongAnswer.waitFor();
  expect(await auditViewOn('phone', page, 'late-question-ticks')).toEqual([]);
  await press('None of these');
  await row.getByText('Not recalled yet').waitFor();
  await reopen();
  await row.getByText(VAGUE_ANSWER).waitFor();
  await strongAnswer.waitFor();
  await row.getByText('Not asked', { exact: true }).waitFor();
});
