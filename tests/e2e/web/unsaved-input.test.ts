// @module-tag slow
// @module-tag browser

/** No press discards input without saying so, and a double click acts once. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { SubmissionDetails } from '../../../src/features/design/api.ts';
import { DRAFT_LIMITS } from '../../../src/lib/drafts.ts';
import { createSampleCore, type TestCore } from '../../support/app/test-app.ts';
import { LOST_CHARGE_DESIGN } from '../../support/judge/judged-designs.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import { getComposer } from '../../support/web/web-driver.ts';
import { startTestWebApp } from '../../support/web/web-server.ts';
import {
  auditViewOn,
  startWorkspaceBrowser,
  VIEWPORTS,
  type Workspace,
} from '../../support/web/workspace.ts';

let app: TestCore;
let server: Awaited<ReturnType<typeof startTestWebApp>>;
let workspace: Awaited<ReturnType<typeof startWorkspaceBrowser>>;
beforeAll(async () => {
  // The server runs in this process, so that the tests know its questions and can reach its store.
  app = await createSampleCore({});
  server = await startTestWebApp({ bot: app.bot, store: app.store.webChat });
  workspace = await startWorkspaceBrowser(new URL(server.url).origin);
}, 110_000);
afterAll(async () => {
  await workspace.close();
  await server.close();
  await app.close();
});
afterEach(async () => {
  for (const page of openPages.splice(0)) await page.context().close();
  expect(workspace.pageErrors.splice(0)).toEqual([]);
});

const openPages: Page[] = [];
async function openPage(...args: Parameters<Workspace['openPage']>): Promise<Page> {
  const page = await workspace.openPage(...args);
  openPages.push(page);
  return page;
}

const getButton = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const press = (page: Page, name: string | RegExp) => getButton(page, name).click();

/** Calls an endpoint as the page's user. */
async function call<Output>(page: Page, name: string, input: object): Promise<Output> {
  const data = { id: crypto.randomUUID(), input };
  return (await page.request.post(`/api/call/${name}`, { data, failOnStatusCode: true })).json();
}

describe('a dialog', () => {
  it('asks before Escape or Close discards what was typed, and closes at once without it', async () => {
    const page = await openPage('Dana', '/problems/tutorial-1-tables');
    const field = page.getByLabel('Or paste copied shapes');
    await press(page, 'Import');
    await field.waitFor();
    await page.keyboard.press('Escape');
    await field.waitFor({ state: 'detached' });

    await press(page, 'Import');
    await field.fill('graph LR');
    for (let i = 0; i < 3; i++) await page.keyboard.press('Escape');
    await getButton(page, 'Keep editing').waitFor();
    expect(await auditViewOn('desktop', page, 'discard-question')).toEqual([]);
    await press(page, 'Keep editing');
    expect(await field.inputValue()).toBe('graph LR');
    await press(page, 'Close');
    await press(page, 'Discard');
    await field.waitFor({ state: 'detached' });
  });

  it('stays open when the second press of a double click lands on its backdrop', async () => {
    const page = await openPage('Dirk', '/problems/tutorial-1-tables');
    await getButton(page, 'Keyboard shortcuts').dblclick({ delay: 30 });
    expect(await page.getByRole('dialog').count()).toBe(1);
    await page.mouse.click(2, 2);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  });
});

describe('a coding exercise', () => {
  it('is graded once after a double click on Submit', async () => {
    const page = await openPage('Eve', '/exercises/vector-clock');
    const submissions: string[] = [];
    await page.route('**/exercise/submit', (route) => void submissions.push(route.request().url()));
    await getButton(page, 'Submit').dblclick({ delay: 30 });
    await expect.poll(() => submissions).toHaveLength(1);
    expect(await page.getByText('You canceled grading').count()).toBe(0);
    await press(page, 'Cancel');
    await page.getByText('You canceled grading').waitFor();
  });
});

describe('the judge’s menus', () => {
  async function addRowLock(name: string): Promise<Page> {
    const page = await openPage(name, '/problems/ticket-sales?tab=design', { viewport: VIEWPORTS.phone });
    await getButton(page, /^select /)
      .first()
      .click();
    await page.getByText('Add a part').click();
    await press(page, /^Row lock/);
    return page;
  }

  it('keep a step’s edit when it is put in a transaction, and ask before they close on it', async () => {
    const page = await addRowLock('Mia');
    await press(page, 'Close');
    expect(await auditViewOn('phone', page, 'discard-step')).toEqual([]);
    await press(page, 'Keep editing');
    await press(page, 'Put in a transaction');
    const transaction = page.getByRole('listitem').filter({ hasText: /^transaction:/ });
    expect(await transaction.textContent()).toContain('for update');
  });

  it('keep a step’s edit when it moves to another flow', async () => {
    const page = await addRowLock('Max');
    await page.getByText('Move to another flow').click();
    await page.getByRole('group', { name: 'Flows' }).getByRole('button').first().click();
    await page.getByRole('combobox', { name: 'Flow' }).selectOption('1');
    expect(await getButton(page, /^select .*for update/).count()).toBe(1);
  });
});

describe('a quiz', () => {
  it('keeps a report that is closed, and what was typed before a skip', async () => {
    const page = await openPage('Quinn', '/quiz?topic=clocks&level=4&count=1');
    const answer = page.locator('.question-card > form').getByRole('textbox');
    await answer.fill('42');
    await press(page, 'Report this question');
    await page.getByLabel('What should it say?').fill('The unit is missing.');
    await page.keyboard.press('Escape');
    await press(page, 'Report this question');
    expect(await page.getByLabel('What should it say?').inputValue()).toBe('The unit is missing.');
    await press(page, 'Close');

    await press(page, 'I don’t know');
    await getButton(page, 'See results').waitFor();
    await page.getByText('Not submitted: 42').waitFor();
  });

  it('asks before a skip discards ticks', async () => {
    const page = await openPage('Quincy', '/quiz?topic=consensus&level=3&count=1');
    const option = page.getByRole('checkbox').first();
    await option.check();
    await press(page, 'I don’t know');
    await press(page, 'Cancel');
    expect(await option.isChecked()).toBe(true);
    await press(page, 'I don’t know');
    await press(page, 'Discard answer');
    await getButton(page, 'See results').waitFor();
  });
});

describe('chat', () => {
  it('sends a message that was written offline in a tab that has been closed', async () => {
    const closed = await openPage('Cho', '/chat/@');
    await closed.route('**/api/event', (route) => route.abort());
    await getComposer(closed).fill('What is a quorum?');
    await closed.keyboard.press('Enter');
    await closed.locator('.pending').waitFor();
    await closed.close();
    const page = await closed.context().newPage();
    await page.goto('/chat/@');
    await page.getByRole('log').getByText('What is a quorum?', { exact: true }).waitFor();
    await expect.poll(() => page.evaluate('Object.keys(localStorage).join()')).not.toContain('outbox');
  });
});

describe('a full account', () => {
  it('keeps a refused draft in the browser, and saves it once another is deleted', async () => {
    const page = await openPage('Flo', '/exercises/vector-clock');
    const text = 'x'.repeat(DRAFT_LIMITS.textLength);
    for (let i = 0; i < DRAFT_LIMITS.lengthPerLearner / text.length; i++)
      await call(page, 'settings/save-draft', {
        name: `exercise/old-${i}/java`,
        version: 'v1',
        replaces: [],
        text,
      });
    const editor = page.getByRole('textbox', { name: 'Solution code' });
    await editor.press('ControlOrMeta+a');
    await page.keyboard.press('Delete');
    await page.keyboard.insertText('// My new idea');
    await page.getByText('Your account is full').waitFor();
    await page.reload();
    await page.getByText('Your account is full').waitFor();

    await page.setViewportSize(VIEWPORTS.phone);
    await press(page, 'Flo: your account');
    await press(page, 'Manage drafts');
    const download = page.waitForEvent('download');
    await press(page, 'Download exercise/old-0/java');
    expect((await download).suggestedFilename()).toBe('exercise-old-0-java.txt');
    expect(await auditViewOn('phone', page, 'draft-list')).toEqual([]);
    await press(page, 'Delete exercise/old-0/java');
    await press(page, 'Delete draft');
    await getButton(page, 'Delete exercise/vector-clock/typescript').waitFor();
    await page.setViewportSize(VIEWPORTS.desktop);
    await page.reload();
    await page.getByText('Draft saved').waitFor();
    expect(await editor.textContent()).toBe('// My new idea');
  });
});

describe('a problem with many submissions', () => {
  it('opens the earliest, and keeps a dispute of it through Escape and a lost connection', async () => {
    const page = await openPage('Sue', '/practice');
    const target = { problem: 'payments', followUp: 0 };
    const { submission } = await call<SubmissionDetails>(page, 'design/submit', {
      ...target,
      text: LOST_CHARGE_DESIGN,
    });
    const { me } = await (await page.request.get('/api/start')).json();
    const learner = await app.store.learners.getOrCreate(
      { ...me, platform: 'page', workspaceId: 'page' },
      Date.now(),
    );
    for (let i = 0; i < 50; i++)
      await app.store.designSubmissions.save(learner.id, `later-${i}`, {
        ...target,
        at: submission.at,
        verdict: submission.verdict,
        text: `# ${i}`,
      });
    await page.goto('/problems/payments?tab=submissions');
    await press(page, 'Show earlier submissions');
    await page.getByRole('list', { name: 'Submissions' }).getByRole('button').nth(50).click();

    await press(page, 'Dispute this verdict');
    const note = page.getByLabel('Why is the verdict wrong?');
    await note.fill('It retries.');
    const reconnect = await interceptRequests(page, '**/design/dispute', (route) => route.abort());
    await press(page, 'Send dispute');
    await page.getByText('Can’t reach the server').waitFor();
    await page.keyboard.press('Escape');
    reconnect();
    await press(page, 'Dispute this verdict');
    await press(page, 'Send dispute');
    await page.locator('.badge').getByText('Disputed').waitFor();
    expect(await app.store.designSubmissions.listDisputed()).toMatchObject([
      { id: submission.id, note: 'It retries.' },
    ]);
  });
});

it('sends a message that a closed tab left unsent, but asks before an old command', async () => {
  const page = await workspace.openPage('Stale', '/chat/@');
  await page.route('**/api/event', (route) => route.abort());
  for (const line of ['/mock end ', 'What is a quorum?']) {
    await page.locator('textarea').fill(line);
    await page.getByRole('button', { name: 'Send' }).click();
  }
  await page.getByText('What is a quorum?').waitFor();
  const context = page.context();
  await page.close();
  const later = await context.newPage();
  await later.clock.setSystemTime(Date.now() + 3_600_000);
  const sent = later.waitForRequest('**/api/event');
  await later.goto('/chat/@');
  expect((await sent).postDataJSON().text).toBe('What is a quorum?');
  await later.getByText('closed before this command was sent').waitFor();
  await context.close();
}, 120_000);
