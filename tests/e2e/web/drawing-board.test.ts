// @module-tag slow
// @module-tag browser

/** Draws on a sketch's whiteboard with a mouse, a keyboard and a finger. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import {
  createExcalidrawArrow,
  createExcalidrawBox,
  createExcalidrawFile,
} from '../../support/app/drawings.ts';
import { auditViewOn, borrowWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
beforeAll(async () => {
  workspace = await borrowWorkspace();
});
afterEach(() => expect(workspace.pageErrors.splice(0)).toEqual([]));
afterAll(() => workspace.close());

const SKETCH_PATH = '/problems/chat/sketch';
const findButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const findBox = (page: Page, name: string) => page.getByRole('group', { name: new RegExp(`^${name},`) });
const pollItems = (page: Page, kind: 'node' | 'edge') =>
  expect.poll(() =>
    page.locator(`.react-flow__${kind}`).evaluateAll((all) => all.map((one) => one.ariaLabel)),
  );
const readPosition = (box: Locator) => box.evaluate((node) => node.style.transform);

async function findCenter(element: Locator): Promise<[number, number]> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await element.boundingBox()) ?? {};
  return [x + width / 2, y + height / 2];
}

async function drag(page: Page, from: Locator, [x, y]: [number, number]) {
  await page.mouse.move(...(await findCenter(from)));
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 3 });
  await page.mouse.up();
}

it('draws eight named boxes and ten labeled arrows with one gesture each, and keeps them', async () => {
  const page = await workspace.openPage('Mouse', SKETCH_PATH);
  const pane = page.locator('.board-pane');
  const names = ['App', 'Gateway', 'Presence', 'Events', 'Chat', 'Messages', 'Push', 'Search'];
  for (const [i, name] of names.entries()) {
    await pane.dblclick({ position: { x: 110 + (i % 3) * 240, y: 90 + Math.floor(i / 3) * 150 } });
    await page.keyboard.insertText(name);
  }
  const arrows = [
    ['App', 'Gateway', 'send'],
    ['Gateway', 'App', 'deliver'],
    ['Gateway', 'Presence', 'heartbeat'],
    ['Gateway', 'Chat', 'route'],
    ['Chat', 'Messages', 'append'],
    ['Chat', 'Messages', 'read history'],
    ['Chat', 'Events', 'publish'],
    ['Events', 'Push', 'consume'],
    ['Events', 'Search', 'index'],
    ['App', 'Presence', 'who is online?'],
  ] as const;
  const findDot = (name: string) => findBox(page, name).locator('.react-flow__handle-bottom');
  for (const [from, to, label] of arrows) {
    await drag(page, findDot(from), await findCenter(findBox(page, to)));
    await page.keyboard.insertText(label);
  }
  // The last label's field is still open.
  await page.reload();
  await pollItems(page, 'node').toEqual(names.map((name) => `${name}, service`));
  await pollItems(page, 'edge').toEqual(
    arrows.map(([from, to, label]) => `Arrow from ${from} to ${to}: ${label}`),
  );

  for (const [name, shape] of Object.entries({
    App: 'client',
    Presence: 'cache',
    Events: 'queue',
    Messages: 'store',
  })) {
    await findBox(page, name).click();
    await page.getByRole('combobox', { name: 'Shape' }).selectOption(shape);
  }
  await pane.getByText('route').dblclick();
  await page.keyboard.insertText('forward');
  await pollItems(page, 'edge').toContain('Arrow from Gateway to Chat: forward');
  const search = findBox(page, 'Search');
  const [position, [x, y]] = [await readPosition(search), await findCenter(search)];
  await drag(page, search, [x + 60, y]);
  expect(await readPosition(search)).not.toBe(position);
  await findButton(page, 'Undo').click();
  await expect.poll(() => readPosition(search)).toBe(position);
  await drag(page, findDot('Search'), [x + 240, y]);
  await page.keyboard.insertText('Index');
  await pollItems(page, 'edge').toContain('Arrow from Search to Index');
  expect(await auditViewOn('desktop', page, 'drawing')).toEqual([]);
});

it('draws, edits and undoes by keyboard alone', async () => {
  const page = await workspace.openPage('Keyboard', SKETCH_PATH);
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await findButton(page, 'Add a client').press('Enter');
  await page.keyboard.type('App\n');
  await press('Alt+b', 'Enter');
  await page.keyboard.type('Token bucket 2\n');
  await pollItems(page, 'node').toEqual(['App, client', 'Token bucket 2, service']);
  await page.keyboard.type('DB\n');
  await press('Alt+c', 'Tab', 'Enter');
  await page.keyboard.type('rows\n');
  await press('Alt+n');
  await page.keyboard.type('5 TB');
  await press('Escape', 'Alt+c', 'Shift+Tab', 'Enter', 'Enter');
  await pollItems(page, 'node').toEqual(['App, client', 'DB, store', 'Note: 5 TB']);
  await pollItems(page, 'edge').toEqual(['Arrow from DB to App: rows', 'Arrow from 5 TB to DB']);

  const position = await readPosition(findBox(page, 'App'));
  await press('Tab', 'ArrowDown');
  await expect.poll(() => readPosition(findBox(page, 'App'))).not.toBe(position);
  await press('Tab', 'Enter', 'Backspace', 'Enter');
  await pollItems(page, 'node').toContain('DB, store');
  await press('Delete');
  await pollItems(page, 'edge').toEqual([]);
  await press('Control+z');
  await pollItems(page, 'edge').toHaveLength(2);
  await press('Control+Shift+z', 'Alt+n', 'Escape');
  await pollItems(page, 'node').toEqual(['App, client', 'Note: 5 TB']);
});

it('lets a name choose a shape until the user does, copies boxes, and saves a picture', async () => {
  const page = await workspace.openPage('Copy', SKETCH_PATH);
  for (const [i, name] of ['Browser', 'Redis', 'DynamoDB links', 'Kinesis clicks'].entries()) {
    await page
      .locator('.board-pane')
      .dblclick({ position: { x: 110 + (i % 2) * 240, y: 60 + Math.floor(i / 2) * 110 } });
    await page.keyboard.insertText(name);
  }
  const named = ['Browser, client', 'Redis, cache', 'DynamoDB links, store', 'Kinesis clicks, queue'];
  await pollItems(page, 'node').toEqual(named);
  await findBox(page, 'Redis').click();
  for (const key of ['Control+c', 'Control+v', 'Enter']) await page.keyboard.press(key);
  await page.keyboard.type('S3\n');
  for (const key of ['Control+d', 'Alt+s']) await page.keyboard.press(key);
  await page.keyboard.type('SQS\n');
  await pollItems(page, 'node').toEqual([...named, 'S3, store', 'SQS, cache']);

  await findButton(page, 'Connect').click();
  await findBox(page, 'S3').click();
  await page.keyboard.type('<a>\n');
  await findBox(page, 'S3').click();
  await findBox(page, 'SQS').click({ modifiers: ['Shift'] });
  await findButton(page, 'Duplicate').click();
  await pollItems(page, 'edge').toEqual(['Arrow from SQS to S3: <a>', 'Arrow from SQS to S3: <a>']);
  await findButton(page, 'Undo').click();
  await pollItems(page, 'node').toHaveLength(6);

  await findButton(page, 'Export an image').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    findButton(page, 'Download SVG').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/&lt;a&gt;.*Browser.*SQS/);
});

it('adds and connects boxes by tapping on a phone', async () => {
  const page = await workspace.openPage('Touch', SKETCH_PATH, {
    viewport: VIEWPORTS.phone,
    hasTouch: true,
    isMobile: true,
  });
  for (const [shape, text] of Object.entries({
    client: 'App',
    queue: 'Jobs',
    store: 'Messages by conversation and time',
    note: '50,000 writes a second',
  })) {
    await findButton(page, `Add a ${shape}`).tap();
    await page.keyboard.insertText(text);
  }
  await findBox(page, 'App').tap();
  await findButton(page, 'Connect').tap();
  await findBox(page, 'Jobs').tap();
  await page.keyboard.insertText('send');
  await findBox(page, 'App').tap();
  await pollItems(page, 'edge').toEqual(['Arrow from App to Jobs: send']);
  expect(await auditViewOn('phone', page, 'drawing')).toEqual([]);
});

it('imports an Excalidraw file as one step, and explains a limit', async () => {
  const page = await workspace.openPage('Ida', SKETCH_PATH);
  const source = createExcalidrawFile([
    ...createExcalidrawBox('API', 0),
    ...createExcalidrawBox('Redis', 400),
    createExcalidrawArrow('API', 'Redis'),
    { id: 'estimate', type: 'text', text: '10k writes/s', x: 0, y: 400, width: 100, height: 20 },
  ]);
  await findButton(page, 'Import').click();
  await page
    .getByLabel('An Excalidraw, draw.io or Mermaid file')
    .setInputFiles({ name: 'orders.excalidraw', mimeType: 'application/json', buffer: Buffer.from(source) });
  await pollItems(page, 'edge').toEqual(['Arrow from API to Redis']);
  await pollItems(page, 'node').toEqual(['API, service', 'Redis, cache', 'Note: 10k writes/s']);
  await findButton(page, 'Undo').click();
  await pollItems(page, 'node').toEqual([]);

  await findButton(page, 'Add a cache').dragTo(page.locator('.board-pane'));
  await page.keyboard.insertText('x'.repeat(201));
  await page.getByText('A name can have at most 200 characters.').waitFor();
});
