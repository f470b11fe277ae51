// @module-tag slow
// @module-tag browser

/** The diagram, drafts and imports of a problem's page. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { BOOKING_DRAWING, createExcalidrawBox, createExcalidrawFile } from '../../support/app/drawings.ts';
import { createVersion1Solution } from '../../support/database/version-1-solutions.ts';
import {
  DEADLOCKING_WALLET_DESIGN,
  HYBRID_FEED_DESIGN,
  LOST_CHARGE_DESIGN,
  ONE_SHARD_DESIGN,
  RIGHT_DESIGN,
} from '../../support/judge/judged-designs.ts';
import {
  auditView,
  auditViewOn,
  startWorkspace,
  VIEWPORTS,
  type Workspace,
} from '../../support/web/workspace.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-design-'));
const DATABASE_URL = `file:${folder}/quorum.db`;
let workspace: Workspace;
beforeAll(async () => {
  workspace = await startWorkspace({ DATABASE_URL });
});
afterEach(() => expect(workspace.pageErrors.splice(0)).toEqual([]));
afterAll(async () => {
  await workspace.close();
  rmSync(folder, { recursive: true });
});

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

const PROBLEM_PATH = '/problems/payments';
const DESIGN = `db: postgres, 8 vCPUs
table payments in db, key (purchase_id)
on buy:
  insert into payments (:purchase_id) on conflict do nothing
  return ok`;

async function openProblem(name: string, options?: BrowserContextOptions): Promise<Page> {
  const page = await workspace.openPage(name, PROBLEM_PATH, options);
  await findEditor(page).waitFor();
  return page;
}

/** Replaces the text as pasting does, so that the editor adds no indentation. */
async function writeText(page: Page, text: string): Promise<void> {
  await findEditor(page).press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(text);
  await pollText(page).toBe(text);
}

it('opens on a colleague’s design, and asks before starting from scratch only if that would lose an edit', async () => {
  const page = await openProblem('Noor');
  const task = page.getByText('has one flaw');
  await task.waitFor();
  const original = await readText(page);
  expect(original).toMatch(/^# A colleague’s design\n.*on buy:\n {2}insert/s);
  expect(await auditViewOn('desktop', page, 'colleagues-design')).toEqual([]);
  await click(page, 'Start from scratch');
  await pollText(page).toMatch(/^# Declare your stores/);
  expect(await task.count()).toBe(0);

  await click(page, 'Start over');
  await click(page, 'Replace my design');
  await pollText(page).toBe(original);
  await writeText(page, `${original}# Mine`);
  await click(page, 'Start from scratch');
  await click(page, 'Cancel');
  await waitForSave(page);
  await page.reload();
  await pollText(page).toBe(`${original}# Mine`);

  await writeText(page, `# A colleague’s design\n${RIGHT_DESIGN}`);
  await click(page, 'Submit');
  await page.getByRole('heading', { name: 'Accepted', exact: true }).waitFor();
  await page.getByRole('tab', { name: 'Problem' }).click();
  await page.getByText('You have solved this problem.').waitFor();
  await click(page, 'Start from scratch');
  await click(page, 'Replace my design');
  await pollText(page).toMatch(/^# Declare your stores/);
  await page.context().close();
});

it('says to copy a draft that neither the account nor the browser can store', async () => {
  const page = await openProblem('Ravi');
  await page.evaluate(
    `Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); }; 0`,
  );
  await page.context().setOffline(true);
  await writeText(page, DESIGN);
  const notice = page.getByRole('alert').getByText('This browser can’t store your draft');
  await notice.waitFor();
  await page.context().setOffline(false);
  await waitForSave(page);
  expect(await notice.count()).toBe(0);
  await page.context().close();
});

it('reads the design in the editor back, and highlights the line of a sentence', async () => {
  const page = await openProblem('Rae');
  await page.getByRole('tab', { name: 'In English' }).click();
  await writeText(page, 'nonsense');
  await page.getByText('Fix the marked mistakes to read').waitFor();
  await writeText(page, RIGHT_DESIGN);
  await click(page, /it sends a message to/);
  expect(await page.locator('.cm-highlightedLine').textContent()).toBe('  send to charges');
  expect(await auditViewOn('desktop', page, 'readback')).toEqual([]);
  await page.context().close();
});

it('saves, submits once and leaves the editor with the keyboard', async () => {
  const page = await openProblem('Kit');
  const { keyboard } = page;
  let submissionCount = 0;
  page.on('request', (request) => {
    if (request.url().endsWith('design/submit')) submissionCount++;
  });
  await writeText(page, RIGHT_DESIGN.replace(', standby', ''));
  const text = await readText(page);
  await keyboard.down('ControlOrMeta');
  await keyboard.down('Enter');
  await page
    .getByRole('button', { name: 'Submit', exact: true })
    .and(page.locator('[aria-busy=false]'))
    .waitFor();
  // A key that is already down repeats.
  await keyboard.down('Enter');
  await keyboard.up('Enter');
  await keyboard.press('s');
  await keyboard.up('ControlOrMeta');
  await page.getByText('Your draft is saved to your account.').waitFor();
  expect(submissionCount).toBe(1);

  await page.getByText('To leave the editor, press Esc and then Tab.').waitFor();
  for (const key of ['ControlOrMeta+a', 'Escape', 'Tab']) await keyboard.press(key);
  expect([await page.locator('.cm-content:focus').count(), await readText(page)]).toEqual([0, text]);

  await page.goto(new URL('/practice?kind=problem', page.url()).href);
  await page.getByRole('link', { name: 'New problem' }).click();
  await page.getByRole('textbox', { name: 'Problem text' }).press('ControlOrMeta+s');
  await page.getByText('Unproven', { exact: true }).waitFor();
  await page.locator('.cm-content:focus').waitFor();
  await page.context().close();
});

it('shows each test as it passes, and Accepted only at the end', async () => {
  const page = await openProblem('Pia');
  // No other test has this design, so its verdict takes long enough to watch.
  await writeText(page, RIGHT_DESIGN.replaceAll("'pending'", "'unpaid'"));
  const pending = page.locator('.verdict', { hasText: 'Paths passed' }).innerText();
  await click(page, 'Submit');
  expect(await pending).not.toContain('Accepted');
  await page.getByRole('heading', { name: 'Accepted' }).waitFor();
  await page.context().close();
});

it('opens a rejection on its cause and line, beside the editor and the diagram', async () => {
  const page = await openProblem('Ray');
  await writeText(page, LOST_CHARGE_DESIGN.trim());
  await click(page, 'Submit');
  const cause = page.locator('.cause');
  const { y, height } = (await cause.boundingBox())!;
  expect(y + height).toBeLessThan(VIEWPORTS.desktop.height);
  const source = await cause
    .getByRole('button', { name: /^Line \d+/ })
    .locator('code')
    .innerText();
  expect(await page.locator('.cm-highlightedLine').textContent()).toContain(source);
  await findNode(page, 'db').waitFor();

  await click(page, 'Show on the whole page');
  expect(await page.getByRole('dialog').locator('[aria-current=true]').innerText()).toContain(source);
  expect(await auditViewOn('desktop', page, 'rejection-whole-page')).toEqual([]);
  await page.context().close();
});

it('stress-tests the design in the editor', async () => {
  const page = await openProblem('Sam');
  await click(page, 'Start from scratch');
  await page.getByRole('tab', { name: 'Stress test' }).click();
  await page.getByRole('alert').getByText('passes the Paths test').waitFor();
  await writeText(page, RIGHT_DESIGN.replace(', standby', '').trim());
  await page.getByText('This design doesn’t pass the Faults test.').waitFor();

  const slider = page.getByRole('slider', { name: 'Traffic' });
  await slider.press('End');
  await page.getByRole('status').getByText('At 100x the peak').waitFor();
  await findNode(page, 'db')
    .getByText(/^backlog \+[\d,]+\/s$/)
    .waitFor();
  expect(await auditViewOn('desktop', page, 'stress')).toEqual([]);
  expect(await page.evaluate('document.body.scrollHeight')).toBe(VIEWPORTS.desktop.height);

  await slider.press('Home');
  // The box starts outside the canvas. Playwright would scroll to it, and React Flow undoes a scroll, even in mid-click.
  await click(page, 'Fit to view');
  await click(page, 'Kill db');
  await page.getByText('is down, because no other server has its rows').waitFor();
  // An edit applies at once, and the switch stays as it was.
  await writeText(page, RIGHT_DESIGN.trim());
  await page.getByText('Its standby takes over').waitFor();
  await page.context().close();
});

it('gives a large design a readable diagram, and the notation a full pane', async () => {
  const page = await workspace.openPage('Bea', '/problems/news-feed?tab=design');
  await writeText(page, HYBRID_FEED_DESIGN);
  await click(page, 'Text');
  const openTab = (name: string) => page.getByRole('tab', { name }).click();
  const measureSmallestText = () =>
    page.evaluate(`new DOMMatrix(document.querySelector('.react-flow__viewport').style.transform).a *
      Math.min(...[...document.querySelectorAll('.component > span, .react-flow__edge text')]
        .map((text) => parseFloat(getComputedStyle(text).fontSize)))`);
  await findNode(page, 'mem').waitFor();
  expect(await measureSmallestText()).toBeGreaterThanOrEqual(11);
  await openTab('Stress test');
  await page.getByRole('status').getByText('at 59%').waitFor();
  const figures = findNode(page, 'mem').getByText('59% busy, 82% full');
  await expect.poll(async () => (await figures.boundingBox())!.y).toBeLessThan(VIEWPORTS.desktop.height);
  expect(await measureSmallestText()).toBeGreaterThanOrEqual(11);

  for (const viewport of [VIEWPORTS.desktop, VIEWPORTS.phone]) {
    await page.setViewportSize(viewport);
    if (viewport === VIEWPORTS.phone) await openTab('Design');
    await openTab('Notation');
    const pane = await page.getByRole('tabpanel', { name: 'Notation' }).boundingBox();
    expect(pane!.height).toBeGreaterThan(0.7 * viewport.height);
  }
  await click(page, 'Text');
  await findEditor(page).waitFor();
  await page.context().close();
});

it('unindents a flow that is typed below another, but not a clause', async () => {
  const page = await openProblem('Bo');
  await writeText(page, 'on buy:');
  await page.keyboard.type('\nreturn ok\n\non message in q:\non conflict do nothing else:');
  await pollText(page).toBe('on buy:\n  return ok\n\non message in q:\n  on conflict do nothing else:');
  await writeText(page, 'on buy:');
  await page.keyboard.type('\non timeout:');
  await pollText(page).toBe('on buy:\n  on timeout:');
  await writeText(page, 'on buy:');
  const headers = '\non stream t:\non SQS message from q:\non rate(1 min):';
  await page.keyboard.type(headers);
  await pollText(page).toBe(`on buy:${headers}`);
  await writeText(page, 'on buy:');
  const joins = ['join b', 'on a.id::text = b.id', 'join c', 'on id::text = code;'];
  await page.keyboard.type(`\n${joins.join(' \n')}`);
  await pollText(page).toBe(`on buy:\n  ${joins.join(' \n  ')}`);
  await page.context().close();
});

it('keeps a box where it was dragged, across an edit and a reload', async () => {
  const page = await openProblem('Ben');
  await writeText(page, DESIGN);
  await page.getByRole('group', { name: 'Call from api to db' }).waitFor({ state: 'attached' });
  await click(page, 'Fit to view');
  const automatic = await readPosition(page, 'db');
  await findNode(page, 'db').dragTo(page.locator('.design-canvas'), {
    targetPosition: { x: 120, y: 60 },
    steps: 4,
  });
  const dragged = await readPosition(page, 'db');
  expect(dragged).not.toBe(automatic);
  await writeText(page, `emails: queue\n${DESIGN}`);
  await findNode(page, 'emails').waitFor();
  expect(await readPosition(page, 'db')).toBe(dragged);
  await page.reload();
  expect(await readPosition(page, 'db')).toBe(dragged);
  await page.context().close();
});

it('imports a drawing from a file or the clipboard once it is confirmed', async () => {
  const page = await openProblem('Di');
  const upload = (name: string, buffer: Buffer) =>
    page.getByLabel('Mermaid file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  await writeText(page, DESIGN);
  await click(page, 'Import');
  await upload('photo.png', Buffer.from('89504e470d0a1a0a0000', 'hex'));
  await page.getByRole('alert').getByText('An image').waitFor();
  await upload('booking.excalidraw', Buffer.from(`\ufeff${BOOKING_DRAWING}`, 'utf16le'));
  await page.getByLabel('Type of Postgres').selectOption('dynamodb');
  expect(await auditViewOn('desktop', page, 'design-import')).toEqual([]);
  expect(await readText(page)).toBe(DESIGN);
  await click(page, 'Add components');
  await pollText(page).toBe(`api: service # Booking Service\npostgres: dynamodb # Postgres\n${DESIGN}`);
  // The boxes stay in one row, as they were drawn.
  const findTop = async (name: string) => (await findNode(page, name).boundingBox())?.y;
  await expect.poll(async () => (await findTop('api')) === (await findTop('postgres'))).toBe(true);
  await findEditor(page).press('Control+z');
  await pollText(page).toBe(DESIGN);

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(BOOKING_DRAWING)})`);
  await page.keyboard.press('Control+V');
  await click(page, 'Add components');
  await pollText(page).toBe(`api: service # Booking Service\npostgres: postgres # Postgres\n${DESIGN}`);

  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(`Mine: \`\`\`sql\n${DESIGN}\`\`\``)})`);
  await findEditor(page).press('Control+a');
  await page.keyboard.press('Control+V');
  await pollText(page).toBe(DESIGN);
  await page.context().close();
});

it('explains a dropped or pasted file that is unfit, and keeps the design', async () => {
  const page = await openProblem('Dot');
  /** `content` is an expression, which the page evaluates. */
  const createTransfer = (content: string) =>
    `(() => { const data = new DataTransfer(); data.items.add(new File([${content}], 'file')); return data; })()`;
  const drop = async (content: string, selector: string) =>
    page.dispatchEvent(selector, 'drop', {
      dataTransfer: await page.evaluateHandle(createTransfer(content)),
    });
  await writeText(page, DESIGN);
  await page.evaluate(`document.activeElement.dispatchEvent(new ClipboardEvent('paste', {
    bubbles: true,
    clipboardData: ${createTransfer('Uint8Array.of(137, 80, 78, 71, 13, 10, 26, 10, 0, 0)')},
  }))`);
  await page.getByRole('alert').getByText('An image').waitFor();
  await click(page, 'Close');
  await drop(`'x'.repeat(20_000_000)`, '.cm-content');
  await page.getByRole('alert').getByText('at most 5 MB').waitFor();
  await drop(JSON.stringify(createExcalidrawFile(createExcalidrawBox('<img src=x> API', 0))), 'dialog[open]');
  await page.getByLabel('Type of API').waitFor();
  expect(await page.locator('img[src=x]').count()).toBe(0);
  await click(page, 'Close');
  expect(await readText(page)).toBe(DESIGN);
  await page.context().close();
});

it('shows how a solution from an earlier judge fails, until another design passes', async () => {
  const page = await workspace.openPage('Vi', '/practice?kind=problem');
  const { me } = await (await page.request.get('/api/start')).json();
  await page.getByRole('heading', { name: 'Practice' }).waitFor();
  const store = await openStore(DATABASE_URL);
  const learner = await store.learners.find({ platform: 'page', workspaceId: 'page', id: me.id });
  await store.designSubmissions.save(learner!.id, 'old', createVersion1Solution());
  await store.close();

  await page.reload();
  const row = page.getByRole('listitem').filter({ hasText: 'No longer passes' });
  await row.waitFor();
  expect(await auditView(page, 'problems-no-longer-passing')).toEqual([]);
  await row.getByRole('link', { name: 'Judge' }).click();
  await click(page, 'See how it fails');
  await page.getByRole('img', { name: /^Sequence diagram/ }).waitFor();
  expect(await auditView(page, 'problem-no-longer-passing')).toEqual([]);

  await click(page, 'Back to my draft');
  await writeText(page, RIGHT_DESIGN);
  await click(page, /^Submit/);
  await page.getByText('See how it fails').waitFor({ state: 'detached' });
  await page.context().close();
});

it('ignores damaged saved values, and deletes only the user’s own drafts on request', async () => {
  const page = await openProblem('Dee');
  const { me } = await (await page.request.get('/api/start')).json();
  await writeText(page, DESIGN);
  await waitForSave(page);
  await page.evaluate(`
    localStorage.setItem('draft/${me.id}/synced/judge/payments', '{"text":1}');
    localStorage.setItem('draft/someone-else/judge/payments', 'Theirs');
    localStorage.setItem('draft/${me.id}/outbox / 1', '{"event":5}');
  `);
  await page.reload();
  await pollText(page).toBe(DESIGN);

  await click(page, 'Dee: your account');
  expect(await auditView(page, 'account')).toEqual([]);
  await click(page, 'Delete all drafts');
  await click(page, 'Delete drafts');
  await pollText(page).not.toBe(DESIGN);
  const keys = await page.evaluate<string[]>('Object.keys(localStorage)');
  expect(keys.filter((key) => key.startsWith('draft/'))).toEqual(['draft/someone-else/judge/payments']);
  await page.getByRole('link', { name: 'Chat', exact: true }).click();
  await page.getByRole('button', { name: 'Add a channel' }).waitFor();
  await page.context().close();
});

it('does not draw a design that is large enough to freeze the page [INPUT-10]', async () => {
  const page = await openProblem('Eve');
  await writeText(page, Array.from({ length: 40 }, (_, i) => `q${i}: queue`).join('\n'));
  await page.getByText('This design is too large to draw.').waitFor();
  await page.context().close();
});

it('edits the diagram from the keyboard, and exports markup as text', async () => {
  const page = await openProblem('Gil');
  await writeText(page, DESIGN);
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

  // The pointer moves by a pixel while the button is down, which must still count as a click.
  await findNode(page, 'db').hover();
  const box = (await findNode(page, 'db').boundingBox())!;
  await keyboard.down('Shift');
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2 + 1, box.y + box.height / 2);
  await page.mouse.up();
  await keyboard.up('Shift');
  await findNode(page, 'db').and(page.locator('.selected')).waitFor();
  await keyboard.press('Control+c');
  await keyboard.press('Control+v');
  await pollText(page).toContain('db2: postgres, 8 vCPUs');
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

  await findNode(page, 'db2').press('Delete');
  await pollText(page).toBe(DESIGN);
  expect(await auditViewOn('desktop', page, 'diagram-keyboard')).toEqual([]);
  await click(page, 'Keyboard shortcuts');
  expect(await auditViewOn('desktop', page, 'diagram-shortcuts')).toEqual([]);
  await page.context().close();
});

it('shares a draft among tabs and browsers, and keeps both versions after a conflict', async () => {
  const laptop = await openProblem('Hal');
  const secondTab = await laptop.context().newPage();
  await secondTab.goto(PROBLEM_PATH);
  await writeText(secondTab, `${DESIGN}\n# Second tab`);
  await pollText(laptop).toContain('# Second tab');
  await writeText(laptop, DESIGN);
  await pollText(secondTab).toBe(DESIGN);
  await secondTab.close();
  await click(laptop, 'Add a note');
  await laptop.getByLabel('Note text').fill('Ask about peaks');
  await waitForSave(laptop);
  expect(await laptop.getByRole('alert').count()).toBe(0);

  const cookies = await laptop.context().cookies();
  const desktop = await openProblem('Hal', { storageState: { cookies, origins: [] } });
  await desktop.getByRole('group', { name: 'Note: Ask about peaks' }).waitFor();
  await pollText(desktop).toBe(DESIGN);
  expect(await readPosition(desktop, 'db')).toBe(await readPosition(laptop, 'db'));

  await laptop.context().setOffline(true);
  await writeText(laptop, `${DESIGN}\n# On the train`);
  await laptop.getByText('Saved in this browser only').waitFor();
  await writeText(desktop, `${DESIGN}\n# At the desk`);
  await waitForSave(desktop);
  await laptop.context().setOffline(false);
  await laptop.getByRole('alert').getByText('both versions are kept').waitFor();
  expect(await auditView(laptop, 'draft-conflict')).toEqual([]);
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
});

it('duplicates, deletes and restores a component on a problem’s diagram', async () => {
  const page = await openProblem('Ida');
  await writeText(page, 'db: postgres, 16 vCPUs');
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
});

it('shows the bounds and the deadlock of an accepted design on a phone', async () => {
  const page = await workspace.openPage('Wim', '/problems/digital-wallet?tab=design', {
    viewport: VIEWPORTS.phone,
  });
  await click(page, 'Text');
  await findEditor(page).press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(DEADLOCKING_WALLET_DESIGN);
  await click(page, 'Submit');
  await page.getByText('What was tested').click();
  await page.getByText('The Races test searched').waitFor();
  await page.getByText('Transactions can deadlock').click();
  await click(page, /for B\) is blocked at/);
  expect(await auditViewOn('phone', page, 'deadlock')).toEqual([]);
  await page.context().close();
});

it('leads from sentences to the menus, and applies and undoes advice about a size', async () => {
  const page = await workspace.openPage('Sizer', '/problems/rate-limiter');
  await writeText(page, 'Quotas live in DynamoDB keyed by api_key, cached in each gateway for 30 seconds.');
  await click(page, 'Submit');
  await page.getByRole('link', { name: 'Sketch in words instead' }).waitFor();
  await click(page, 'Use Menus');
  await page.getByRole('region', { name: 'Design menus' }).waitFor();
  await click(page, 'Text');

  await writeText(page, ONE_SHARD_DESIGN);
  await click(page, 'Submit');
  await click(page, 'Apply the sizes');
  await pollText(page).toContain('redis: redis, 4 shards');
  await click(page, 'Undo the sizes');
  await pollText(page).toBe(ONE_SHARD_DESIGN);
  const lineCount = await page.getByRole('columnheader', { name: 'Component' }).evaluate((heading) => {
    const range = heading.ownerDocument.createRange();
    range.selectNodeContents(heading);
    return range.getClientRects().length;
  });
  expect(lineCount).toBe(1);
});
