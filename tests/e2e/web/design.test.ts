import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { interceptRequests } from '../../support/browser.ts';
import { BOOKING_DRAWING, createExcalidrawBox, createExcalidrawFile } from '../../support/drawings.ts';
import { IS_FULL_SWEEP } from '../../support/sweep.ts';
import {
  auditView,
  auditViewState,
  chooseCompletion,
  startWorkspace,
  VIEWPORTS,
  type Workspace,
} from '../../support/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace();
});
afterEach(() => expect(workspace.pageErrors.splice(0)).toEqual([]));
afterAll(() => workspace.close());

const findEditor = (page: Page) => page.getByRole('textbox', { name: 'Design text' });
const findNode = (page: Page, name: string) => page.getByRole('group', { name: new RegExp(`^${name},`) });
const click = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first().click();
async function readText(page: Page): Promise<string> {
  // A change of layout replaces the editor, and a missing editor must not be read as an empty one.
  await findEditor(page).waitFor();
  return (await findEditor(page).locator('.cm-line').allTextContents()).join('\n');
}
const pollText = (page: Page) => expect.poll(() => readText(page), { timeout: 20_000 });

const readPosition = (page: Page, name: string) =>
  findNode(page, name).evaluate((node) => node.style.transform);
const waitForSave = (page: Page) => page.getByText('Draft saved').waitFor();

const OVERLOADED = `Shop
users: client, 300 rps
shop: service, 1 instance, concurrency 2, 10 ms # measured in May
users -> shop
availability 99%`;

it('lets a newcomer make a failing design meet its SLOs, and keeps everything across a reload', async () => {
  const page = await workspace.openPage('Ana', '/designs');
  await findEditor(page).fill(OVERLOADED);
  await click(page, 'Run');
  await page.getByRole('heading', { name: /missed/ }).waitFor();
  expect(await findNode(page, 'shop').innerText()).toMatch(/Bottleneck/);
  expect(await auditView(page, 'design-missed')).toEqual([]);

  await click(page, /^Apply fix: shop: 1 → \d instances/);
  await page.getByRole('heading', { name: /met/ }).waitFor();
  expect(await readText(page)).toMatch(
    /300 rps\nshop: service, \d instances, concurrency 2, 10 ms # measured in May/,
  );
  await page.reload();
  await page.getByRole('heading', { name: /met/ }).waitFor();
  expect(await findNode(page, 'shop').innerText()).toMatch(/\d+% utilization/);

  await click(page, 'Break');
  await click(page, 'Inject fault');
  await page.getByText('Fault:').waitFor();
  await page.getByRole('link', { name: 'Shareable link' }).click();
  await page.getByRole('button', { name: 'Replay saved fault' }).waitFor();
  await page.goBack();
  await findEditor(page).fill(OVERLOADED);
  await page.getByText('these results are out of date').waitFor();
  await click(page, 'Open');
  await page.getByRole('link', { name: 'Shop', exact: true }).first().waitFor();
  await page.getByRole('link', { name: /^Working design: .*ticket/i }).click();
  await findNode(page, 'waiting room').waitFor();
  expect(await auditViewState(page, 'design-reference')).toEqual([]);
  await page.context().close();
});

it('keeps the diagram and the text in sync', async () => {
  const page = await workspace.openPage('Ben', '/designs');
  await click(page, 'Add component');
  await click(page, /^SQS queue/);
  await page.getByLabel('Name', { exact: true }).fill('emails');
  await page.keyboard.press('Enter');
  await pollText(page).toContain('emails: queue');
  const unconnected = await readPosition(page, 'emails');
  await findNode(page, 'api').locator('.source').dragTo(findNode(page, 'emails'), { steps: 4, force: true });
  await pollText(page).toContain('api -> emails');
  expect(await readPosition(page, 'emails')).toBe(unconnected);

  await findNode(page, 'api').press('Enter');
  await page.getByLabel('Instances', { exact: true }).fill('lots');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('lots').waitFor();
  await page.getByLabel('Instances', { exact: true }).fill('7');
  await page.keyboard.press('Enter');
  await pollText(page).toContain('api: service, 7 instances, 10 ms');
  expect(await auditViewState(page, 'design-settings')).toEqual([]);

  await findNode(page, 'orders').click();
  await page.keyboard.press('Delete');
  await pollText(page).not.toContain('orders');
  await page.keyboard.press('Control+z');
  await pollText(page).toContain('api -> orders: on a miss, timeout 200 ms');

  const automatic = await readPosition(page, 'orders');
  await findNode(page, 'orders').dragTo(page.locator('.design-canvas'), {
    targetPosition: { x: 120, y: 60 },
    steps: 4,
  });
  const dragged = await readPosition(page, 'orders');
  expect(dragged).not.toBe(automatic);
  await page.reload();
  expect(await readPosition(page, 'orders')).toBe(dragged);

  await findEditor(page).press('Control+End');
  await page.keyboard.insertText('\nfiles: blorp\nemails -> files');
  await page.getByText('this is the last valid diagram').waitFor();
  await page.locator('.cm-lintRange-error').waitFor();
  expect(await auditViewState(page, 'design-error')).toEqual([]);
  await click(page, 'Apply correction');
  await page.getByRole('group', { name: /^files,/ }).waitFor();
  await findEditor(page).press('Control+End');
  await page.keyboard.type('\napi -> fi');
  await chooseCompletion(page, /^files/);
  await page.getByRole('group', { name: 'Call from api to files' }).waitFor({ state: 'attached' });

  await findEditor(page).fill('flowchart LR\nUsers --> API --> Redis');
  await click(page, 'Convert to notation');
  await pollText(page).toContain('Redis: cache');
  await page.context().close();
});

it('imports a drawing once it is confirmed, into the sandbox and into an answer', async () => {
  const page = await workspace.openPage('Di', '/designs');
  const upload = (name: string, buffer: Buffer) =>
    page.getByLabel('Mermaid file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  await findEditor(page).fill(OVERLOADED);
  await click(page, 'Import');
  await upload('photo.png', Buffer.from('89504e470d0a1a0a0000', 'hex'));
  await page.getByRole('alert').getByText('An image').waitFor();
  await upload('booking.excalidraw', Buffer.from(BOOKING_DRAWING));
  await page.getByText('a loose end was attached').waitFor();
  await page.getByLabel('Type of Postgres').selectOption('dynamodb');
  expect(await auditViewState(page, 'design-import')).toEqual([]);
  expect(await readText(page)).toBe(OVERLOADED);
  await click(page, 'Replace my design');
  await pollText(page).toMatch(/Postgres: DynamoDB.*Booking Service -> Postgres/s);
  // The boxes stay in one row, as they were drawn.
  const findTop = async (name: string) => (await findNode(page, name).boundingBox())?.y;
  await expect.poll(async () => (await findTop('Client')) === (await findTop('Postgres'))).toBe(true);
  await click(page, 'Undo');
  await pollText(page).toBe(OVERLOADED);

  await page.goto('/problems/payments');
  await page.getByRole('button', { name: 'Text', exact: true }).click();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await findEditor(page).click();
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(BOOKING_DRAWING)})`);
  await page.keyboard.press('Control+V');
  await click(page, 'Add components');
  await pollText(page).toMatch(/^api: service # Booking Service\npostgres: postgres # Postgres\n# Declare/);
  await page.context().close();
});

it.runIf(IS_FULL_SWEEP)('explains a dropped or pasted file that is unfit, and keeps the design', async () => {
  const page = await workspace.openPage('Dot', '/designs');
  /** `content` is an expression, which the page evaluates. */
  const createTransfer = (content: string) =>
    `(() => { const data = new DataTransfer(); data.items.add(new File([${content}], 'file')); return data; })()`;
  const drop = async (content: string, selector: string) =>
    page.dispatchEvent(selector, 'drop', {
      dataTransfer: await page.evaluateHandle(createTransfer(content)),
    });
  await findEditor(page).fill(OVERLOADED);
  await page.evaluate(`document.activeElement.dispatchEvent(new ClipboardEvent('paste', {
    bubbles: true,
    clipboardData: ${createTransfer('Uint8Array.of(137, 80, 78, 71, 13, 10, 26, 10, 0, 0)')},
  }))`);
  await page.getByRole('alert').getByText('An image').waitFor();
  await click(page, 'Close');
  await drop(`'x'.repeat(20_000_000)`, '.cm-content');
  await page.getByRole('alert').getByText('at most 5 MB').waitFor();
  await drop(JSON.stringify(createExcalidrawFile(createExcalidrawBox('<img src=x> API', 0))), 'dialog[open]');
  await page.getByText('This drawing has no arrows').waitFor();
  expect(await page.locator('img[src=x]').count()).toBe(0);
  await click(page, 'Close');
  expect(await readText(page)).toBe(OVERLOADED);
  await page.context().close();
});

it('shows markup as text and explains an unknown id, on a phone', async () => {
  const page = await workspace.openPage('Cy', '/designs/no-such-design', { viewport: VIEWPORTS.phone });
  await page.getByRole('alert').getByText('There is no design').waitFor();
  await page.goto('/designs');
  await page.getByRole('tab', { name: 'Text' }).click();
  const name = '<img src=x onerror=alert(1)>';
  await findEditor(page).fill(
    `# <script>alert(1)</script>\nu: client, 5/s\n${name}: service\nu -> ${name}: <b>x</b>\np99 < 1 s`,
  );
  // The first request never gets an answer, so it is still running when it is canceled.
  const firstRequest = Promise.withResolvers();
  await interceptRequests(page, '**/design/run', firstRequest.resolve, { times: 1 });
  await click(page, 'Run');
  await firstRequest.promise;
  await click(page, 'Cancel');
  await click(page, 'Run');
  await page.getByRole('link', { name: 'Shareable link' }).waitFor();
  await page.getByRole('tab', { name: 'Diagram' }).click();
  await page.locator('.design-canvas').getByText(name).click();
  expect(await page.getByLabel('Name', { exact: true }).inputValue()).toBe(name);
  expect(await page.locator('main :is(img[src=x], script, b)').count()).toBe(0);
});

it('ignores damaged saved values, and deletes only the user’s own drafts on request', async () => {
  const page = await workspace.openPage('Dee', '/designs');
  const { me } = await (await page.request.get('/api/start')).json();
  await findEditor(page).fill(OVERLOADED);
  await waitForSave(page);
  await page.evaluate(`
    for (const name of ['design-result', 'synced/design'])
      localStorage.setItem('draft/${me.id}/' + name + '/scratch', '{"text":1,"result":{}}');
    localStorage.setItem('draft/someone-else/design/scratch', 'Theirs');
    sessionStorage.setItem('chat-outbox', '{"state":{"entries":5},"version":0}');
  `);
  await page.reload();
  await pollText(page).toBe(OVERLOADED);

  await click(page, 'Dee: your account');
  expect(await auditView(page, 'account')).toEqual([]);
  await click(page, 'Delete all drafts');
  await click(page, 'Delete drafts');
  await pollText(page).not.toBe(OVERLOADED);
  expect(await page.evaluate('Object.keys(localStorage)')).toEqual(['draft/someone-else/design/scratch']);
  await page.getByRole('link', { name: 'Chat', exact: true }).click();
  await page.getByRole('button', { name: 'Add a channel' }).waitFor();
  await page.context().close();
});

it('holds back a large design that someone else shared, until the reader asks for it', async () => {
  const author = await workspace.openPage('Eve', '/designs');
  const services = Array.from({ length: 41 }, (_, i) => `s${i}: service\nusers -> s${i}`);
  const text = ['users: client, 1/s', ...services].join('\n');
  const response = await author.request.post('/api/call/design/run', {
    data: { id: 'request-1', input: { text, experiment: { type: 'run' } } },
  });
  const page = await workspace.openPage('Fay', `/designs/${(await response.json()).id}`);
  await page.getByText('could freeze this page').waitFor();
  expect(await findEditor(page).inputValue()).toBe(text);
  await click(page, 'Open anyway');
  await findNode(page, 's40').waitFor();
  await Promise.all([author, page].map((one) => one.context().close()));
});

it.runIf(IS_FULL_SWEEP)('works as a whiteboard from the keyboard, and exports markup as text', async () => {
  const page = await workspace.openPage('Gil', '/designs');
  const { keyboard } = page;
  const markup = '</text><script>alert(1)</script> & <b>peak</b> is 3x';
  await findNode(page, 'api').press('f');
  await expect.poll(() => page.locator('.design-canvas').boundingBox()).toMatchObject(VIEWPORTS.desktop);
  await keyboard.press('n');
  await page.getByLabel('Note text').pressSequentially(markup);
  await keyboard.press('Escape');
  const note = page.getByRole('group', { name: `Note: ${markup}` });
  await keyboard.press('Delete');
  await note.waitFor({ state: 'detached' });
  await keyboard.press('Control+z');
  await note.waitFor();

  const original = await readPosition(page, 'api');
  await findNode(page, 'api').press('Enter');
  await keyboard.press('Shift+ArrowLeft');
  await expect.poll(() => readPosition(page, 'api')).not.toBe(original);
  await keyboard.press('Control+z');
  await expect.poll(() => readPosition(page, 'api')).toBe(original);

  await findNode(page, 'orders').click({ modifiers: ['Shift'] });
  await keyboard.press('Control+c');
  await keyboard.press('Control+v');
  await pollText(page).toContain('api2 -> orders2: on a miss, timeout 200 ms');
  expect(await readPosition(page, 'api')).toBe(original);

  for (const [format, expected] of [
    ['SVG', '&lt;/text&gt;'],
    ['PNG', 'IHDR'],
  ] as const) {
    await click(page, 'Export an image');
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, `Download ${format}`)]);
    const content = readFileSync(await download.path(), 'latin1');
    expect(content).toContain(expected);
    expect(content).not.toContain('<script');
  }
  expect(await page.locator('main :is(script, b)').count()).toBe(0);

  await findNode(page, 'api2').press('Delete');
  await pollText(page).not.toMatch(/api2|orders2/);
  expect(await auditViewState(page, 'whiteboard')).toEqual([]);
  await click(page, 'Keyboard shortcuts');
  expect(await auditViewState(page, 'whiteboard-shortcuts')).toEqual([]);
  await page.context().close();
});

it.runIf(IS_FULL_SWEEP)(
  'shares a draft among tabs and browsers, and keeps both versions after a conflict',
  async () => {
    const laptop = await workspace.openPage('Hal', '/designs');
    const secondTab = await laptop.context().newPage();
    await secondTab.goto('/designs');
    await findEditor(secondTab).fill(`${OVERLOADED}\n# Second tab`);
    await pollText(laptop).toContain('# Second tab');
    await findEditor(laptop).fill(OVERLOADED);
    await pollText(secondTab).toBe(OVERLOADED);
    await secondTab.close();
    await click(laptop, 'Add a note');
    await laptop.getByLabel('Note text').fill('Ask about peaks');
    await waitForSave(laptop);
    expect(await laptop.getByRole('alert').count()).toBe(0);

    const cookies = await laptop.context().cookies();
    const desktop = await workspace.openPage('Hal', '/designs', { storageState: { cookies, origins: [] } });
    await desktop.getByRole('group', { name: 'Note: Ask about peaks' }).waitFor();
    await pollText(desktop).toBe(OVERLOADED);
    expect(await readPosition(desktop, 'shop')).toBe(await readPosition(laptop, 'shop'));

    await laptop.context().setOffline(true);
    await findEditor(laptop).fill(`${OVERLOADED}\n# On the train`);
    await laptop.getByText('Saved in this browser only').waitFor();
    await findEditor(desktop).fill(`${OVERLOADED}\n# At the desk`);
    await waitForSave(desktop);
    await laptop.context().setOffline(false);
    await laptop.getByRole('alert').getByText('both versions are kept').waitFor();
    expect(await auditViewState(laptop, 'draft-conflict')).toEqual([]);
    for (const comment of ['# At the desk', '# On the train']) {
      await click(laptop, 'Switch to it');
      await pollText(laptop).toContain(comment);
    }
    await click(laptop, 'Delete it');
    await click(laptop, 'Delete version');
    await laptop.getByRole('alert').waitFor({ state: 'detached' });
    await desktop.reload();
    await pollText(desktop).toContain('# On the train');
    await Promise.all([laptop, desktop].map((one) => one.context().close()));
  },
);

it.runIf(IS_FULL_SWEEP)(
  'duplicates, deletes and restores a component on a problem’s whiteboard',
  async () => {
    const page = await workspace.openPage('Ida', '/problems/payments');
    await page.getByRole('button', { name: 'Text', exact: true }).click();
    await findEditor(page).clear();
    await page.keyboard.insertText('db: postgres, 16 vCPUs');
    await page.getByRole('tab', { name: 'Diagram' }).click();
    await findNode(page, 'db').click();
    await page.keyboard.press('Control+d');
    await pollText(page).toBe('db: postgres, 16 vCPUs\ndb2: postgres, 16 vCPUs');
    await findNode(page, 'db').click();
    // The editor groups changes that are less than half a second apart into one step.
    await page.waitForTimeout(600);
    await page.keyboard.press('Delete');
    await pollText(page).toBe('db2: postgres, 16 vCPUs');
    await page.keyboard.press('Control+z');
    await findNode(page, 'db').waitFor();
    await page.context().close();
  },
);
