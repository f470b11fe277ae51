// @module-tag slow
// @module-tag browser

/** Test my design in the browser, with a scripted model and with replies that are pasted from a chatbot. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import {
  type FakeLlmServer,
  type ScriptedTurn,
  startScriptedModelServer,
} from '../../support/models/llm-server.ts';
import {
  AS_SAID,
  FLAWED_WORDS,
  NOTES,
  OPINION,
  REPAIR,
  REPAIRED,
  UNTESTED_WORDS,
  WITH_ASSUMPTION,
} from '../../support/web/checkout-notes.ts';
import { sendComposerMessage } from '../../support/web/web-driver.ts';
import { auditView, auditViewOn, startWorkspace, type Workspace } from '../../support/web/workspace.ts';

const NARROW_PHONE = { width: 350, height: 700 };
const MARKUP = '<img src=x onerror=alert(1)> **bold** [link](https://example.com)';

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const press = (page: Page, name: string) => getButton(page, name).click();
const waitForHeading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name }).waitFor();
const readClipboard = (page: Page): Promise<string> => page.evaluate('navigator.clipboard.readText()');

/** Audits a state after a reload, which it has to survive. */
async function expectToSurviveReload(page: Page, name: string, text: string | RegExp): Promise<void> {
  await page.getByText(text).first().waitFor();
  await page.reload();
  await page.getByText(text).first().waitFor();
  expect(await auditView(page, name)).toEqual([]);
}

/** Returns how far down the window the finding, its buttons and any opinion end, on a narrow phone. */
async function measureFirstScreen(page: Page): Promise<number> {
  const original = page.viewportSize() ?? NARROW_PHONE;
  await page.setViewportSize(NARROW_PHONE);
  const bottom = await page
    .locator('.test-result > .stack')
    .evaluate((element) => element.getBoundingClientRect().bottom + element.closest('main').scrollTop);
  await page.setViewportSize(original);
  return bottom;
}

async function answer(page: Page, label: string, text: string): Promise<void> {
  await press(page, label);
  await page.getByRole('dialog').getByRole('textbox').fill(text);
  await press(page, 'Test it again');
}

async function confirmReadback(page: Page): Promise<void> {
  await press(page, 'Read it back');
  await expectToSurviveReload(page, 'test-readback', 'Full readback');
  await page.getByRole('dialog').getByText(UNTESTED_WORDS).waitFor();
  await press(page, 'Confirm');
  await waitForHeading(page, 'Accepted, but not all of it was tested');
  await page.getByText(UNTESTED_WORDS).first().waitFor();
}

describe('with a model', () => {
  const translations: ScriptedTurn[] = [];
  let isSilent = false;
  let model: FakeLlmServer;
  let workspace: Workspace;
  beforeAll(async () => {
    model = await startScriptedModelServer((request) => {
      if (isSilent) return undefined;
      return JSON.stringify(request).includes('"name":"write_design"')
        ? (translations.shift() ?? 400)
        : { give_opinion: OPINION };
    });
    workspace = await startWorkspace({ MODEL_URL: model.url, MODEL_NAME: 'scripted' });
  });
  beforeEach(() => {
    model.requests.length = 0;
  });
  afterAll(async () => {
    model?.close();
    await workspace?.close();
    expect(workspace.pageErrors).toEqual([]);
  });

  it('takes a sketch to a proof, a repair in words and Accepted', async () => {
    const page = await workspace.openPage('Ana', '/problems/checkout/sketch');
    await page.getByText('your words and drawing are sent to').waitFor();
    expect(await auditView(page, 'test-sketch')).toEqual([]);
    translations.push({ write_design: AS_SAID });
    // The press comes before the draft's own save.
    await page.getByLabel('Your notes').fill(NOTES);
    await press(page, 'Test my design');

    await expectToSurviveReload(page, 'test-prediction', 'Before you see the result');
    expect(await page.getByText('Possible flaw').count()).toBe(0);
    await page.getByLabel('What happens?').fill('The stock is released.');
    await press(page, 'Show the result');
    await page.locator('.diagram-image img').waitFor();
    await expectToSurviveReload(page, 'test-proof', /^\s*Proved by a run/);
    expect(await page.locator('.finding blockquote').innerText()).toContain(FLAWED_WORDS);
    expect(await measureFirstScreen(page)).toBeLessThanOrEqual(NARROW_PHONE.height);

    await press(page, 'Details');
    await expectToSurviveReload(page, 'test-details', 'Opinion of scripted, not proved');
    expect(await page.locator('.not-tested').innerText()).toContain(UNTESTED_WORDS);
    await press(page, 'Show the run');
    await expectToSurviveReload(page, 'test-run', 'cancel at once');
    const trace = await page.getByRole('dialog').innerText();
    expect(trace).toContain('The stock is released.');
    expect(trace).not.toMatch(/Rejected|Accepted/);
    await press(page, 'Close');

    translations.push({ write_design: WITH_ASSUMPTION });
    await answer(page, 'Say how you’d fix it', REPAIR);
    await expectToSurviveReload(page, 'test-question', 'A question for you');
    expect(await measureFirstScreen(page)).toBeLessThanOrEqual(NARROW_PHONE.height);
    expect(await getButton(page, 'Read it back').count()).toBe(0);
    await press(page, 'Details');
    await page.locator('.not-tested').getByText('The outbox is keyed by').waitFor();

    translations.push({ write_design: { ...REPAIRED, remarks: [...REPAIRED.remarks, 22] } });
    await answer(page, 'Answer', 'Its key is the order and the kind.');
    await expectToSurviveReload(page, 'test-passed', 'Nothing had to be assumed');
    await confirmReadback(page);
    await expectToSurviveReload(page, 'test-accepted', 'Translated from words');
    // Each of the three tests took a translation and an opinion, and no reload took any.
    expect(model.requests).toHaveLength(6);
    await page.getByRole('link', { name: 'Read the model answer' }).click();
    await waitForHeading(page, 'Summary of the model answer');
  });

  it('keeps a description through an interrupted run and a failed model', async () => {
    const page = await workspace.openPage('Ben', '/problems/checkout');
    const box = page.getByRole('dialog').getByRole('textbox');
    await press(page, 'Test my design');
    await box.fill(NOTES);
    await page.reload();
    await press(page, 'Test my design');
    expect(await box.inputValue()).toBe(NOTES);
    await page.getByRole('dialog').getByText('your words and drawing are sent to').waitFor();
    expect(await auditViewOn('desktop', page, 'test-description')).toEqual([]);

    isSilent = true;
    await press(page, 'Test it');
    await page.getByText('Step 1 of 2').waitFor();
    await expect.poll(() => model.requests).toHaveLength(2);
    expect(await auditView(page, 'test-running')).toEqual([]);
    await page.reload();
    await expectToSurviveReload(page, 'test-saved', 'They haven’t been tested yet.');
    expect(model.requests).toHaveLength(2);

    isSilent = false;
    await press(page, 'Test my design');
    await page.getByRole('alert').getByText('couldn’t write your design down').waitFor();
    await press(page, 'Use a chatbot instead');
    await getButton(page, 'Copy the prompt').waitFor();
    expect(await auditView(page, 'test-failed')).toEqual([]);
    translations.push({ write_design: AS_SAID });
    await press(page, 'Try again');
    await waitForHeading(page, /Proved by a run/);

    await page.getByRole('link', { name: 'Back to the problem' }).click();
    await press(page, 'Test my design');
    expect(await box.inputValue()).toBe(NOTES);
  });
});

describe('without a model', () => {
  let workspace: Workspace;
  beforeAll(async () => {
    workspace = await startWorkspace();
  });
  afterAll(async () => {
    await workspace?.close();
    expect(workspace.pageErrors).toEqual([]);
  });

  const formatReply = (reply: object) =>
    `Here you go:\n\`\`\`json\n${JSON.stringify(reply, null, 1)}\n\`\`\``;
  async function paste(page: Page, reply: string): Promise<void> {
    await page.getByLabel('The chatbot’s reply').fill(reply);
    await press(page, 'Test this reply');
  }

  it('takes a sketch to Accepted through a chatbot, whose first reply is cut off', async () => {
    // Points are shown only in a group.
    await (await workspace.openPage('Gus', '/')).context().close();
    const page = await workspace.openPage('Cem', '/problems/checkout/sketch', {
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    await press(page, 'Test my design');
    await page.getByRole('alert').getByText('There is nothing to test yet').waitFor();
    await page.getByLabel('Your notes').fill(NOTES);
    await press(page, 'Test my design');
    await page.getByText('The prompt is copied.').waitFor();
    expect(await readClipboard(page)).toContain(FLAWED_WORDS);

    const reply = formatReply({ ...AS_SAID, ...OPINION });
    const cutOff = reply.slice(0, reply.length / 2);
    await paste(page, cutOff);
    await page.getByRole('alert').getByText('The reply is cut off').waitFor();
    await press(page, 'Copy the correction');
    await expect.poll(() => readClipboard(page)).toContain('Reply with the whole JSON object again');
    expect(await auditView(page, 'test-cut-off')).toEqual([]);
    await expectToSurviveReload(page, 'test-chatbot', 'whichever chatbot you choose');
    expect(await page.getByLabel('The chatbot’s reply').inputValue()).toBe(cutOff);

    await paste(page, reply);
    await press(page, 'Skip');
    await waitForHeading(page, /Proved by a run/);
    await answer(page, 'Say how you’d fix it', REPAIR);
    await page.getByText('The prompt is copied.').waitFor();
    expect(await readClipboard(page)).toContain('lets the call in flight finish');
    await paste(page, formatReply({ ...REPAIRED, ...OPINION }));
    await confirmReadback(page);
    await page.getByText(/\d+ points/).waitFor();
    await page.getByRole('link', { name: 'Back to your sketch' }).click();
    await expect.poll(() => page.getByLabel('Your notes').inputValue()).toBe(NOTES);
  });

  it('tests sentences from the editor without a clipboard, and shows markup as text', async () => {
    const page = await workspace.openPage('Dara', '/problems/checkout');
    await page.addInitScript('delete Navigator.prototype.clipboard');
    await page.reload();
    await page.locator('.cm-content').press('ControlOrMeta+a');
    await page.keyboard.press('Backspace');
    await page.keyboard.insertText(NOTES.replace(FLAWED_WORDS, `${FLAWED_WORDS} ${MARKUP}`));
    await press(page, 'Submit');
    await page.getByRole('alert').getByRole('button', { name: 'Test my design' }).click();
    await press(page, 'Test it');
    await press(page, 'Copy the prompt');
    expect(await page.getByLabel('copy the prompt from here').inputValue()).toContain(MARKUP);
    expect(await auditView(page, 'test-by-hand')).toEqual([]);

    const text = 'These <b>tags</b> stay.';
    const untested = AS_SAID.untested.map((one) => ({ ...one, note: text }));
    await paste(
      page,
      formatReply({ ...AS_SAID, untested, points: [{ kind: 'gap', missing: 'Alarms', text }] }),
    );
    await page.getByLabel('What happens?').fill(MARKUP);
    await press(page, 'Show the result');
    await press(page, 'Details');
    await page.getByText('Your words', { exact: true }).click();
    expect(await page.locator('.own-words').innerText()).toContain(MARKUP);
    expect(await page.locator('.finding').innerText()).toContain('<img src=x');
    for (const part of ['.opinion', '.not-tested'])
      expect(await page.locator(part).innerText()).toContain(text);
    await press(page, 'Show the run');
    await page.getByRole('dialog').getByText(MARKUP).waitFor();
    expect(await page.locator('main :is(img[src=x], b, a[href*="example.com"])').count()).toBe(0);
  });

  it('keeps the workspace’s buttons in one row on a narrow phone', async () => {
    const page = await workspace.openPage('Hal', '/problems/checkout?tab=design', { viewport: NARROW_PHONE });
    const readTop = async (name: string) => (await getButton(page, name).boundingBox())?.y ?? Number.NaN;
    expect(await readTop('Submit')).toBeCloseTo(await readTop('Test my design'), -1);
  });

  it('leads from the web app’s chat to the test’s page', async () => {
    const page = await workspace.openPage('Eli', '/chat/@');
    await sendComposerMessage(page, '/design submit checkout');
    await press(page, 'Requirements');
    await press(page, 'Test my design');
    await page.getByLabel('In your own words').fill(NOTES);
    await press(page, 'Test it');
    await page.getByRole('link', { name: 'Use a chatbot' }).click();
    await waitForHeading(page, 'Ask any chatbot');
  });

  it('tests a candidate’s words from the debrief, and leads back to it', async () => {
    const page = await workspace.openPage('Fay', '/interviews?problem=checkout');
    await press(page, 'Start interview');
    await page
      .getByPlaceholder('Type your reply')
      .fill('An order and its outbox row go into one transaction.');
    await page.keyboard.press('Enter');
    await page.getByRole('log').getByText('An order and its outbox row').waitFor();
    for (const name of ['End', 'End interview']) await press(page, name);
    await getButton(page, 'Test my design').waitFor();
    expect(await auditView(page, 'test-debrief')).toEqual([]);
    await press(page, 'Test my design');
    await page.getByText('Your words', { exact: true }).click();
    await page.locator('.own-words').getByText('An order and its outbox row').waitFor();
    await page.getByRole('link', { name: 'Back to the debrief' }).click();
    await page.getByRole('region', { name: 'Debrief' }).waitFor();
  });

  it('names its button on a phone’s first tab, and drops an error once the words change', async () => {
    const page = await workspace.openPage('Hal', '/problems/checkout', { viewport: NARROW_PHONE });
    await page.getByRole('tabpanel').getByText('Test my design').waitFor();
    expect(await auditView(page, 'test-first-tab')).toEqual([]);
    await page.getByRole('tabpanel').getByText('Test my design').click();
    const box = page.getByRole('dialog').getByRole('textbox');
    await box.fill(' ');
    await press(page, 'Test it');
    await page.getByText('nothing to test yet').waitFor();
    await box.fill(NOTES);
    await page.getByText('nothing to test yet').waitFor({ state: 'hidden' });
    await page.goto('/tests/abc');
    await page.getByText('That test isn’t yours or no longer exists.').waitFor();
    expect(workspace.pageErrors).toEqual([]);
  });

  it('asks a candidate who wrote nothing for a description', async () => {
    const page = await workspace.openPage('Gil', '/interviews?problem=checkout');
    for (const name of ['Start interview', 'End', 'End interview', 'Test my design']) await press(page, name);
    await page
      .getByRole('dialog')
      .getByLabel('You wrote and drew nothing')
      .fill('We talked about an outbox.');
    expect(await auditView(page, 'test-debrief-description')).toEqual([]);
    await press(page, 'Test it');
    await page.getByText('Your words', { exact: true }).click();
    await page.locator('.own-words').getByText('We talked about an outbox.').waitFor();
    expect(await page.getByRole('link', { name: 'Back to the debrief' }).count()).toBe(1);
  });
});
