/** Uses the problem pages and the interview room in a real browser. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { getRequirement } from '../../support/interviews.ts';
import { auditView, auditViewState, startWorkspace, type Workspace } from '../../support/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
}, 120_000);
afterAll(() => workspace?.close());
afterEach(() => expect(workspace.pageErrors).toEqual([]));

/** This problem has a low peak rate, which keeps the load test short. */
const PROBLEM_ID = 'web-crawler';
const requirement = getRequirement(PROBLEM_ID);

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();
const waitForText = (page: Page, text: string | RegExp) =>
  page.getByText(text).filter({ visible: true }).first().waitFor();
const getEditor = (page: Page) => page.getByRole('textbox', { name: 'Design text' });
const getDiagramNode = (page: Page, name: string) => page.locator('.react-flow__node', { hasText: name });

async function appendToDesign(page: Page, line: string): Promise<void> {
  await getEditor(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(`\n${line}`);
}

it('goes from a problem to a solo interview, submits a design and survives a reload', async () => {
  const page = await workspace.openPage('Ana', '/problems');
  await waitForText(page, 'URL shortener (Bitly)');
  expect(await auditView(page, 'problems')).toEqual([]);
  await page.getByRole('searchbox').fill('crawler');
  await page.getByRole('link', { name: /crawler/ }).click();
  await appendToDesign(page, 'pages: s3');
  await page.reload();
  await getEditor(page).getByText('pages').waitFor();
  expect(await auditView(page, 'problem')).toEqual([]);
  await page.getByRole('tab', { name: 'Model answer' }).click();
  await getButton(page, 'Show the model answer').click();
  await waitForText(page, 'A simpler design that fails');
  await page.getByRole('tab', { name: 'Problem' }).click();

  await page.getByRole('link', { name: 'Start a mock interview' }).click();
  await getButton(page, 'Start interview').click();
  await waitForText(page, 'what clarifying questions do you have');
  await page.getByRole('region', { name: 'Conversation' }).locator('textarea').fill(requirement.question);
  await page.keyboard.press('Enter');
  await waitForText(page, requirement.answer);
  expect(await getButton(page, 'Submit design').isDisabled()).toBe(true);
  for (const stage of ['Capacity estimation', 'API', 'Data model', 'High-level design']) {
    await getButton(page, 'Next section').click();
    await page.locator('[aria-current=step]', { hasText: stage }).waitFor();
  }
  await expect.poll(() => page.getByRole('button', { name: 'End interview' }).count()).toBe(1);
  await appendToDesign(page, 'archive: s3\napi -> archive');
  await getButton(page, 'Submit design').click();
  await waitForText(page, /^\s*Submitted: /);
  await page.getByRole('log').getByText('api -> archive').waitFor();

  await getButton(page, 'Pause').click();
  const clock = page.getByRole('timer').filter({ hasText: 'Paused' });
  const reading = await clock.textContent();
  await page.reload();
  expect(await clock.textContent()).toBe(reading);
  await getEditor(page).getByText('archive').first().waitFor();
  await waitForText(page, 'The interview is paused');
  expect(await auditView(page, 'solo-room')).toEqual([]);
  await page.context().close();
}, 240_000);

it('shows the diagram live in a pair interview, and the guide only to the interviewer', async () => {
  const candidate = await workspace.openPage('Ben', `/interviews?problem=${PROBLEM_ID}`);
  await candidate.getByRole('radio', { name: 'Pair' }).check();
  await getButton(candidate, 'Start interview').click();
  await candidate.getByRole('timer').getByText('Waiting for interviewers').waitFor();

  const interviewer = await workspace.openPage('Cem', '/interviews');
  await waitForText(interviewer, 'Ben is the candidate');
  expect(await auditView(interviewer, 'interviews')).toEqual([]);
  await interviewer.getByRole('link', { name: 'Ben is the candidate' }).click();
  await getButton(interviewer, 'Join as interviewer').click();
  await waitForText(interviewer, requirement.answer);
  await appendToDesign(candidate, 'frontier: queue\napi -> frontier');
  await getDiagramNode(interviewer, 'frontier').waitFor();
  expect(await candidate.getByText(requirement.answer).count()).toBe(0);
  expect(await auditViewState(interviewer, 'pair-room')).toEqual([]);

  // An edit made offline meets a newer one from another tab, and the candidate chooses which to keep.
  await candidate.route('**/mock/save-draft', (route) => route.abort());
  const otherTab = await candidate.context().newPage();
  await otherTab.goto(candidate.url());
  await getEditor(otherTab).waitFor();
  await appendToDesign(candidate, 'mine: s3');
  await appendToDesign(otherTab, 'theirs: s3');
  await getDiagramNode(interviewer, 'theirs').waitFor();
  await candidate.unrouteAll();
  await getButton(candidate, 'Keep this one').click();
  await getEditor(otherTab).getByText('mine').waitFor();
}, 240_000);

it('links from a behavioral round in chat to its room', async () => {
  const page = await workspace.openPage('Dev', '/chat');
  await page.locator('textarea').fill('/mock start format=behavioral level=4 ');
  await page.getByRole('button', { name: 'Send' }).click();
  await page.getByRole('link', { name: 'Open room' }).click();
  await page.getByRole('list', { name: 'Sections' }).waitFor();
  await waitForText(page, 'Story 1 of 3');
  expect(await auditViewState(page, 'behavioral-room')).toEqual([]);
}, 120_000);
