// @module-tag slow
// @module-tag browser

/** What a member typed, drew or ticked survives the press that ends or advances a round, and goes with a deleted story. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { MAX_MESSAGE_LENGTH } from '../../../adapters/web/limits.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import { auditViewOn, borrowWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await borrowWorkspace();
}, 120_000);
afterAll(() => workspace?.close());
afterEach(async () => {
  for (const page of pages.splice(0)) await page.context().close();
  expect(workspace.pageErrors).toEqual([]);
});

const pages: Page[] = [];
async function openPage(...args: Parameters<Workspace['openPage']>): Promise<Page> {
  const page = await workspace.openPage(...args);
  pages.push(page);
  return page;
}

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();
const getBox = (page: Page) => page.getByPlaceholder('Type your reply');
const getDebrief = (page: Page) => page.getByRole('region', { name: 'Debrief', exact: true });
const readStorage = (page: Page) => page.evaluate<string>('JSON.stringify(localStorage)');
const waitForText = (page: Page, text: string | RegExp) =>
  page.getByText(text).filter({ visible: true }).first().waitFor();

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await getButton(page, name).click();
}

async function say(page: Page, text: string): Promise<void> {
  await getBox(page).fill(text);
  await page.keyboard.press('Enter');
  await page.getByRole('log').getByText(text).waitFor();
}

async function startPair(candidateName: string, interviewerName: string) {
  const candidate = await openPage(candidateName, '/interviews?problem=payments');
  await candidate.getByLabel('Interviewer').selectOption('general');
  await press(candidate, 'Invite others');
  const interviewer = await openPage(
    interviewerName,
    await candidate.getByLabel('Send this link').inputValue(),
  );
  await press(interviewer, 'Join');
  await candidate.getByRole('listitem').getByText(interviewerName).waitFor();
  await press(candidate, 'Start');
  await interviewer.getByRole('region', { name: 'Guide' }).waitFor();
  return { candidate, interviewer };
}

async function writeStory(page: Page): Promise<void> {
  await page.getByLabel('Title').fill('The firewall rule');
  await page.getByLabel('Your story').fill('People in Brazil couldn’t pay.');
  await press(page, 'Save');
  await getButton(page, 'Practice this story').waitFor();
}

/**
 * Leaves only the newest message on a thread's latest page. The event stream starts while the page before it is loading,
 * so both load again, and the latest then waits for the returned function.
 */
async function delayLatestPage(page: Page): Promise<() => void> {
  const earlierRequest = Promise.withResolvers<void>();
  const repeatedRequest = Promise.withResolvers<void>();
  const release = Promise.withResolvers<void>();
  let latestCount = 0;
  await page.route('**/api/stream*', (route) => earlierRequest.promise.then(() => route.continue()));
  await page.route('**/api/history?*', async (route) => {
    const json = await (await route.fetch()).json();
    if (route.request().url().includes('before=')) {
      earlierRequest.resolve();
      await repeatedRequest.promise;
      return route.fulfill({ json });
    }
    if (++latestCount > 1) {
      repeatedRequest.resolve();
      await release.promise;
    }
    return route.fulfill({ json: { messages: json.messages.slice(-1), more: true } });
  });
  return release.resolve;
}

it('gives each interview of a pair its own conversation', async () => {
  const { candidate: first, interviewer: second } = await startPair('Imani', 'Joaquin');
  await say(first, 'Said in the first interview');
  await press(second, 'End', 'End interview');
  await getDebrief(first).waitFor();
  await press(first, 'Swap roles');
  await getBox(first).fill('Left in the first room');
  const firstRoom = first.url();
  await second.getByRole('link', { name: 'Open the next interview' }).click();
  await press(second, 'Start');
  await say(second, 'Said in the second interview');
  expect(await second.getByRole('log').innerText()).not.toContain('Said in the first');
  await waitForText(first, 'This conversation is closed');
  expect(await getBox(first).count()).toBe(0);

  await second.goBack();
  await press(second, 'Give feedback');
  await second.getByRole('radio', { name: 'Hire', exact: true }).check();
  await second.getByLabel('What worked').fill('Clear keys.');
  await press(second, 'Send');
  await waitForText(first, 'has arrived in the private debrief');
  await first.getByRole('link', { name: 'Open the next interview' }).click();
  await waitForText(first, 'Said in the second interview');
  expect(await first.getByRole('log').innerText()).not.toContain('has arrived');
  expect(await getBox(first).inputValue()).toBe('');

  const releaseLatestPage = await delayLatestPage(first);
  await first.goto(firstRoom);
  await waitForText(first, 'Said in the first interview');
  await Promise.all([first.waitForResponse(/history.*before=/), releaseLatestPage()]);
  await waitForText(first, 'Said in the first interview');
  await waitForText(first, 'Left in the first room');
  expect(await first.getByRole('log').innerText()).not.toContain('Said in the second');
  expect(await auditViewOn('phone', first, 'closed-room')).toEqual([]);
}, 120_000);

it('takes an interviewer who waits in chat to the room, and lets them go back', async () => {
  const interviewer = await openPage('Wim', '/chat/general');
  const candidate = await openPage('Vera', '/interviews?problem=payments');
  await candidate.getByLabel('Interviewer').selectOption('general');
  await press(candidate, 'Invite others');
  await waitForText(interviewer, /Vera is setting up/);
  await press(interviewer, 'Join');
  await candidate.getByRole('listitem').getByText('Wim').waitFor();
  await press(candidate, 'Start');
  await interviewer.getByRole('region', { name: 'Guide' }).waitFor();

  const lobbies = interviewer.waitForResponse('**/mock/own-lobbies');
  await interviewer.goBack();
  await lobbies;
  await waitForText(interviewer, /Vera started/);
  expect(interviewer.url()).toContain('/chat/');
});

it('keeps a candidate’s offline box, unsent answer and open form when the interviewer ends the interview', async () => {
  const { candidate, interviewer } = await startPair('Kalinda', 'Lorenzo');
  await press(candidate, 'Import', 'Close');
  await candidate.context().setOffline(true);
  await press(candidate, 'Add a service');
  await candidate.keyboard.insertText('Waitlist');
  await getBox(candidate).fill('Sent while offline');
  await candidate.keyboard.press('Enter');
  await getBox(candidate).fill('One more thing about retries');
  await press(candidate, 'Import');
  await candidate.getByLabel('Or paste').fill('flowchart LR');
  await press(interviewer, 'End', 'End interview');
  await getButton(interviewer, 'Give feedback').waitFor();
  const hasEnded = candidate.waitForResponse('**/mock/room');
  await candidate.context().setOffline(false);
  await hasEnded;
  await candidate.waitForResponse('**/mock/room');
  expect(await candidate.getByLabel('Or paste').count()).toBe(1);
  await press(candidate, 'Close', 'Discard');
  await getDebrief(candidate).locator('.react-flow__node', { hasText: 'Waitlist' }).waitFor();
  await candidate.getByLabel('Unsent message').getByText('One more thing about retries').waitFor();
  await candidate.getByLabel('Late message').getByText('Sent while offline').waitFor();
  expect(await auditViewOn('phone', candidate, 'unsent-message')).toEqual([]);
}, 120_000);

it('adds what is in the message box to the story at Finish, even offline and with a double click', async () => {
  const page = await openPage('Marisol', '/stories/new?principle=Ownership');
  await writeStory(page);
  await press(page, 'Practice this story', 'Tell it as written');
  await waitForText(page, 'People in Brazil');
  await press(page, 'More');
  await getButton(page, 'End round').waitFor();
  await getBox(page).fill('It saved $40,000 a month.');
  await page.context().setOffline(true);
  await getButton(page, 'Finish').dblclick();
  await page.context().setOffline(false);
  await getDebrief(page).getByText('It saved $40,000 a month.').waitFor();

  // Ticks that can't be saved stay, and can be sent again.
  const stop = await interceptRequests(page, '**/mock/assess', (route) => route.abort());
  await getDebrief(page).getByRole('checkbox').first().click();
  await waitForText(page, 'Not saved');
  stop();
  await press(page, 'Try again');
  await getDebrief(page).getByText('Saved', { exact: true }).waitFor();
  expect(await getDebrief(page).getByRole('checkbox', { checked: true }).count()).toBe(1);
}, 120_000);

it.each([
  ['behavioral', ['More', 'End round', 'End now']],
  ['design', ['End', 'End interview']],
])(
  'sends the last answer before it ends a %s round',
  async (round, presses) => {
    const page = await openPage(`Nikolai ${round}`, `/interviews?round=${round}&problem=payments`);
    await press(page, 'Start interview');
    await getBox(page).fill('My very last words');
    await press(page, ...presses);
    await getDebrief(page).getByText('My very last words').waitFor({ state: 'attached' });
  },
  120_000,
);

it('keeps a question of one’s own through a reload, and doesn’t cut off a long one', async () => {
  const page = await openPage('Oksana', '/interviews');
  await page.getByLabel('Problem').selectOption('my-question');
  await page.getByLabel('Your question').focus();
  await page.keyboard.insertText('Design chess. '.repeat(100));
  await page.reload();
  await page.getByLabel('Problem').selectOption('my-question');
  expect(await page.getByLabel('Your question').inputValue()).toHaveLength(1400);
  expect(await page.evaluate(`document.querySelector('textarea').validationMessage`)).toContain(
    'yours has 1,400',
  );
}, 120_000);

it('replaces a sketch’s result only with a new attempt, even from a tab that was already open', async () => {
  const page = await openPage('Priyanka', '/problems/payments/comparison', { viewport: VIEWPORTS.phone });
  await getButton(page, 'Finish').waitFor();
  const otherBrowser = await workspace.browser.newContext({
    storageState: await page.context().storageState(),
  });
  const elsewhere = await otherBrowser.newPage();
  pages.push(elsewhere);
  await elsewhere.goto(page.url());
  for (const index of [0, 1]) await elsewhere.getByRole('checkbox').nth(index).check();
  await getButton(elsewhere, 'Finish').dblclick();
  await waitForText(elsewhere, 'You had 2 of');

  await press(page, 'Finish');
  await getButton(page, 'Start a new attempt').or(page.getByText('You had 0 of')).first().waitFor();
  expect(await page.getByRole('checkbox', { checked: true }).count()).toBe(2);
  await press(page, 'Start a new attempt');
  await waitForText(page, 'in which you had 2 of');
  expect(await auditViewOn('phone', page, 'sketch-attempt')).toEqual([]);
  await press(page, 'Keep my result', 'Start a new attempt');
  await page.getByRole('checkbox').last().check();
  await press(page, 'Replace my result');
  await waitForText(page, 'You had 1 of');
}, 120_000);

it('shows and stores nothing of a deleted story, in another tab, on another device or after Back', async () => {
  const page = await openPage('Quentin', '/stories/new?principle=Ownership');
  await writeStory(page);
  await press(page, 'Practice this story');
  await say(page, 'From memory: Brazil couldn’t pay.');
  await getBox(page).fill('Brazil '.repeat(MAX_MESSAGE_LENGTH));
  await page.keyboard.press('Enter');
  await waitForText(page, 'Not sent.');
  await getBox(page).fill('More about Brazil');
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  await waitForText(tab, 'From memory');
  await page.getByRole('link', { name: 'All interviews' }).click();
  await page.getByRole('link', { name: 'My stories' }).click();
  await page.getByRole('link', { name: 'Edit' }).click();
  await page.getByLabel('Title').fill('Payments in Brazil');
  const device = await (
    await workspace.browser.newContext({ storageState: await page.context().storageState() })
  ).newPage();
  pages.push(device);
  await device.goto(page.url());
  await device.getByLabel('Title').waitFor();

  await press(page, 'Delete', 'Delete story');
  await waitForText(page, 'No story yet (16)');
  await waitForText(tab, 'no longer available');
  await waitForText(device, 'That story was deleted');
  for (const one of [page, device])
    await expect.poll(() => readStorage(one), { timeout: 30_000 }).not.toContain('Brazil');

  // With no answer from the server, a page could show only what it remembers.
  await page.route('**/api/**', () => undefined);
  for (const address of [/stories\/\d+$/, /stories$/, /interviews$/, /behavioral-\d+$/]) {
    await page.goBack();
    await page.waitForURL(address);
    await page.locator('main .loading').waitFor();
    expect(await page.locator('main').innerText()).toBe('Loading…');
  }
}, 120_000);

it('keeps a story’s draft while the server refuses every request', async () => {
  const page = await openPage('Rosalind', '/stories/new?principle=Ownership');
  await writeStory(page);
  await page.getByRole('link', { name: 'Edit' }).click();
  await page.getByLabel('Title').fill('Payments in Brazil');
  const stop = await interceptRequests(page, '**/api/call/**', (route) =>
    route.fulfill({ status: 403, json: { error: 'Not from here.' } }),
  );
  await Promise.all([
    page.waitForResponse('**/mock/stories'),
    page.evaluate(`dispatchEvent(new Event('focus'))`),
  ]);
  await waitForText(page, 'Not from here.');
  stop();
  await page.reload();
  expect(await page.getByLabel('Title').inputValue()).toBe('Payments in Brazil');
}, 120_000);

it('keeps a story’s draft if the server stops refusing while the browser checks that story', async () => {
  const page = await openPage('Sunniva', '/stories/new?principle=Ownership');
  await writeStory(page);
  await page.getByRole('link', { name: 'Edit' }).click();
  await page.getByLabel('Title').fill('Payments in Brazil');
  const editor = page.url();
  await interceptRequests(
    page,
    '**/mock/story',
    (route) => route.fulfill({ status: 403, json: { error: 'Not now.' } }),
    { times: 1 },
  );
  await Promise.all([
    page.waitForResponse((response) => response.url().endsWith('/mock/story') && response.ok()),
    page.goto('/interviews'),
  ]);
  await page.goto(editor);
  expect(await page.getByLabel('Title').inputValue()).toBe('Payments in Brazil');
}, 120_000);
