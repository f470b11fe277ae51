// @module-tag slow
// @module-tag browser

/** Solves a tutorial and two problems in a real browser without typing, and edits a design with the keyboard alone. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { auditViewOn, borrowWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

/** Someone who has only a mouse. A click, a drag and a choice from a menu each count as one action. */
class MouseUser {
  readonly #page: Page;
  actionCount = 0;

  constructor(page: Page) {
    this.#page = page;
  }

  /** Clicks these buttons, one after another. */
  async click(...names: (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      this.actionCount++;
      const dialog = this.#page.getByRole('dialog');
      const scope = (await dialog.count()) > 0 ? dialog : this.#page;
      await scope.getByRole('button', { name, exact: true }).last().click();
    }
  }

  async choose(menu: string | RegExp, label: string): Promise<void> {
    this.actionCount++;
    await this.#page.getByRole('combobox', { name: menu, exact: true }).last().selectOption({ label });
  }

  async changePart(action: 'Add' | 'Remove', part: string | RegExp): Promise<void> {
    // A menu stays open once a part has been chosen from it.
    const closedMenu = this.#page.locator('details:not([open])').getByText(`${action} a part`);
    await this.#page.getByText(`${action} a part`).waitFor();
    if (await closedMenu.isVisible()) {
      this.actionCount++;
      await closedMenu.click();
    }
    this.actionCount++;
    await this.#page.locator('details[open] .part code').getByText(part, { exact: true }).last().click();
  }

  async dragArrow(from: string, to: string): Promise<void> {
    this.actionCount++;
    const findBox = (name: string) => this.#page.getByRole('group', { name: new RegExp(`^${name},`) });
    await findBox(from).locator('.source').hover({ force: true });
    await findBox(from).locator('.source').dragTo(findBox(to), { steps: 4, force: true });
  }

  async submit(verdict: string): Promise<void> {
    await this.click('Submit');
    await this.#page.getByRole('heading', { name: verdict, exact: true }).waitFor();
  }
}

describe('designing with menus', () => {
  let workspace: Workspace;
  beforeAll(async () => {
    workspace = await borrowWorkspace();
  }, 110_000);
  afterAll(() => workspace?.close());
  afterEach(() => expect(workspace.pageErrors.splice(0)).toEqual([]));

  async function openProblem(name: string, problem: string) {
    // On a phone, this address shows the design instead of the problem's statement.
    const page = await workspace.openPage(name, `/problems/${problem}?tab=design`);
    if (!problem.startsWith('tutorial-'))
      await page.getByRole('button', { name: 'Start from scratch' }).click();
    await page.getByRole('button', { name: 'Menus', exact: true }).click();
    return { page, user: new MouseUser(page) };
  }

  it('reaches Accepted on the first tutorial by following its text', async () => {
    const { page, user } = await openProblem('Eli', 'tutorial-1-tables');
    await user.click('Add table', /in postgres/);
    await user.choose('Column after key', 'author');
    expect(await page.getByRole('textbox', { name: /^Name/ }).inputValue()).toBe('authors');
    await user.choose('Column after key', 'note_id');
    await user.click('Add', 'Add step', /^insert into notes/, 'Add');
    await user.choose('Flow', 'on open (no steps)');
    await user.click('Add step', /^select \w+ from notes/);
    await user.choose(/after select$/, 'text');
    await user.click('Add', 'Add step', /^return :text /, 'Add');
    const menus = await page.getByRole('region', { name: 'Design menus' }).boundingBox();
    const addStep = await page.getByRole('button', { name: 'Add step' }).boundingBox();
    expect(menus && addStep && addStep.y + addStep.height <= menus.y + menus.height).toBe(true);
    expect(await auditViewOn('desktop', page, 'menus-tutorial')).toEqual([]);
    await user.submit('Accepted');
    await page.context().close();
  }, 110_000);

  it('reaches Accepted on the URL shortener', async () => {
    const { page, user } = await openProblem('Gil', 'url-shortener');
    await user.click('Add table', /in dynamodb/, 'Add');
    await user.click('Add table', /in dynamodb/);
    await user.changePart('Add', 'split 8 ways');
    await user.choose(/^Number after split/, '32');
    await user.click('Add', 'Add cache', /of codes in local/, 'Add');

    expect(await auditViewOn('desktop', page, 'menus-stores')).toEqual([]);
    await user.dragArrow('api', 'dynamodb');
    expect(await auditViewOn('desktop', page, 'menus-steps')).toEqual([]);
    await user.click(/^insert into codes \(/);
    await user.changePart('Remove', 'on conflict do nothing');
    await user.changePart('Add', 'else return taken');
    await user.changePart('Add', "status = 'new'");
    await user.click('Add');

    await user.choose('Flow', 'on open (no steps)');
    await user.click('Add step', /^select url from cached_codes/);
    await user.changePart('Add', "and status = 'new'");
    await user.changePart('Add', 'else return missing');
    await page.getByText('Reads from a replica').waitFor();
    expect(await auditViewOn('desktop', page, 'menus-form')).toEqual([]);
    await user.click('Add', 'Add step', /^Counter in codes2/, 'Add step', /^return :url /, 'Add');
    expect(await auditViewOn('desktop', page, 'menus')).toEqual([]);

    await user.choose('Flow', 'on remove (no steps)');
    await user.click('Add step', /^update codes set status = 'done'/, 'Add');
    await user.choose('Flow', 'on clicks (no steps)');
    await user.click('Add step', /^select n from codes2/);
    await user.changePart('Add', /^else return/);
    await user.choose('Reply after else return', '0');
    await user.click('Add', 'Add step', /^return :n /, 'Add');
    await user.submit('Accepted');
    console.info(`URL shortener: ${user.actionCount} actions`);
    await page.context().close();
  }, 240_000);

  it('reaches Accepted on Payments, after playing a counterexample', async () => {
    const { page, user } = await openProblem('Hal', 'payments');
    await user.click('Add component', /^db: postgres/);
    await user.changePart('Add', '4 vCPUs');
    await user.choose(/^Number after/, '8');
    await user.changePart('Add', 'standby');
    await user.click('Add');
    await user.dragArrow('api', 'db');
    await user.click(/^table purchases in db/);
    await user.choose('Column after key', 'purchase_id');
    await user.changePart('Add', /^index/);
    await user.choose('Column after index', 'reader');
    await user.click('Add', 'Add step', /^Outbox in purchases/);
    await page.getByRole('button', { name: /^on change in purchases/ }).waitFor();

    await user.choose('Flow', 'on receipts (no steps)');
    await user.click('Add step', /^select \w+ from purchases/);
    await user.choose(/after select$/, 'count(*)');
    await user.changePart('Add', /^and status/);
    await user.choose(/after status =$/, "'done'");
    await user.click('Add', 'Add step', /^return :count /, 'Add');

    await user.choose('Flow', "on change in purchases where status = 'pending'");
    await user.click('Add step', /^call charge /);
    await user.changePart('Add', 'else return');
    await user.click('Add', 'Add step', /^call unlock /, 'Add');
    expect(await auditViewOn('desktop', page, 'menus-outbox')).toEqual([]);
    await user.submit('Rejected by the Races test');

    // Watching is optional, so it doesn't count.
    await page.getByRole('button', { name: 'Play on the diagram' }).click();
    const player = page.getByRole('dialog', { name: 'Counterexample' });
    const values = player.getByRole('region', { name: 'Stored values' });
    expect(await values.innerText()).toContain('No rows');
    await player.getByRole('button', { name: 'Next step' }).click();
    await values.getByText('pending').waitFor();
    for (const name of ['api', 'db'])
      await player.locator('.component.active strong').getByText(name, { exact: true }).waitFor();
    expect(await auditViewOn('desktop', page, 'counterexample')).toEqual([]);
    await player.getByRole('button', { name: 'Close' }).click();

    await user.click('call charge else return');
    await user.changePart('Add', /^idempotency key/);
    await user.choose(/idempotency key$/, ':purchase_id');
    await user.click('Save');
    await user.submit('Accepted');
    console.info(`Payments: ${user.actionCount} actions`);
    await page.context().close();
  }, 240_000);

  it('shows the whole diagram on request while it is built, and both ends of each step while it plays', async () => {
    const { page, user } = await openProblem('Fay', 'payments');
    const countHiddenBoxes = (scope: string) =>
      page.evaluate(`[...document.querySelectorAll('${scope} .component')].filter((node) => {
        const [box, pane] = [node, node.closest('.design-canvas')].map((one) => one.getBoundingClientRect());
        return box.left < pane.left || box.right > pane.right || box.top < pane.top || box.bottom > pane.bottom;
      }).length`);
    await user.click('Add table', /in postgres/, 'Add');
    await user.dragArrow('api', 'postgres');
    await user.click(/^insert into/, 'Add', 'Add step', /^send to jobs/, 'Add');
    // The message about the new flow covers a corner of the diagram.
    await page.locator('.toast').waitFor({ state: 'detached' });
    for (const [box, step] of [
      ['processor', /^call charge/],
      ['postgres', /^update/],
      ['library', /^call unlock/],
    ] as const) {
      await user.click('Fit to view');
      await expect.poll(() => countHiddenBoxes('main')).toBe(0);
      await user.dragArrow('worker', box);
      await user.click(step, 'Add');
    }
    expect(await auditViewOn('desktop', page, 'menus-diagram')).toEqual([]);
    const readPositions = () =>
      page.locator('.react-flow__node').evaluateAll((nodes) => nodes.map((node) => node.style.transform));
    const positions = await readPositions();
    await user.click('Auto layout');
    expect(await readPositions()).toEqual(positions);

    await user.click('Set the size of postgres');
    await page
      .getByRole('dialog', { name: 'Set the size of postgres' })
      .getByRole('combobox', { name: 'Number after postgres' })
      .waitFor();
    await user.click(/^Standby server/, 'Save');
    await user.choose('Flow', 'on receipts (no steps)');
    await user.click('Add step', /^select/);
    await user.choose(/after select$/, 'count(*)');
    await user.click('Add', 'Add step', /^return :count /, 'Add');
    await user.submit('Rejected: wrong answer');
    for (const device of ['desktop', 'phone'] as const) {
      await page.setViewportSize(VIEWPORTS[device]);
      await page.reload();
      await user.click('Play on the diagram');
      const label = page.locator('dialog .react-flow__edge.active text');
      await expect.poll(() => label.textContent()).toBe('buy');
      await user.click('Next step');
      await expect.poll(() => label.textContent()).toBe('send');
      expect(await page.locator('dialog .component.active').count()).toBe(2);
      await expect.poll(() => countHiddenBoxes('dialog')).toBe(0);
      expect(await auditViewOn(device, page, 'player')).toEqual([]);
      await user.click('Next step');
      await expect.poll(() => label.textContent()).toBe('ok');
      expect(await page.locator('dialog .active path[marker-start]:not([marker-end])').count()).toBe(1);
    }
    await page.context().close();
  }, 240_000);

  it('fits on a phone', async () => {
    const page = await workspace.openPage('Dev', '/problems/url-shortener?tab=design', {
      viewport: VIEWPORTS.phone,
    });
    const user = new MouseUser(page);
    await page.getByRole('region', { name: 'Design menus' }).waitFor();
    await user.click('Text');
    await page.getByRole('textbox', { name: 'Design text' }).press('ControlOrMeta+a');
    await page.keyboard.press('Backspace');
    await page.keyboard.insertText(
      readFileSync('content/problems/url-shortener/rejected/3-long-ttl.design', 'utf8'),
    );
    await user.click('Menus');
    await page.getByRole('group', { name: /^api,/ }).waitFor();
    expect(await auditViewOn('phone', page, 'menus')).toEqual([]);
    await user.click(/^insert into links/);
    await page.getByText('Add a part').click();
    expect(await auditViewOn('phone', page, 'menus-form')).toEqual([]);
    await user.click('Close');

    await user.submit('Rejected by the Races test');
    await user.click(/^Show all \d+ steps$/);
    await page.getByText('Not shown: 5 steps').click();
    await page.locator('.folded-steps').getByText('insert into counts').waitFor();
    expect(await auditViewOn('phone', page, 'folded-steps')).toEqual([]);
    await user.click(/update links.*Show$/);
    expect(await page.locator('.entry[aria-current=true]').innerText()).toContain('update links');
    await user.click('Play on the diagram');
    await page.getByRole('slider', { name: 'Step' }).fill('7');
    await page.getByRole('region', { name: 'Stored values' }).getByText('changed').waitFor();
    await page.getByRole('slider', { name: 'Step' }).fill('10');
    await page.getByRole('dialog').getByText('This is where it goes wrong.').waitFor();
    expect(await auditViewOn('phone', page, 'counterexample')).toEqual([]);
    await page.context().close();
  }, 110_000);

  it.each(['desktop', 'phone'] as const)(
    'changes only the chosen part of a call, on a %s',
    async (device) => {
      const design = readFileSync(
        'content/problems/payments/accepted/4-reconcile-unknown-charges.design',
        'utf8',
      )
        .replace('    on timeout:\n', '$&      # Nobody knows yet.\n')
        .replace('  return ok', '  call unlock else return\n$&');
      const page = await workspace.openPage(`Ida ${device}`, '/problems/payments?tab=design', {
        viewport: VIEWPORTS[device],
      });
      const user = new MouseUser(page);
      const editor = page.getByRole('textbox', { name: 'Design text' });
      async function save(expected: string) {
        await user.click('Save', 'Text');
        const lines = expected.split('\n').slice(4, 16);
        await expect
          .poll(async () => (await editor.locator('.cm-line').allTextContents()).slice(4, 16))
          .toEqual(lines);
        await user.click('Menus');
      }
      if (device === 'desktop') await user.click('Start from scratch');
      await user.click('Text');
      await editor.press('ControlOrMeta+a');
      await page.keyboard.press('Backspace');
      await page.keyboard.insertText(design);
      await user.click('Menus', 'call unlock else return');
      await save(design);

      await user.choose('Flow', "on change in payments where status = 'pending'");
      await user.click(/^call charge/);
      await save(design);
      await user.click(/^call charge/);
      await user.choose(/^Text after status =$/, "'paid'");
      await page.getByText('Remove a part').click();
      expect(await auditViewOn(device, page, 'menus-timeout-block')).toEqual([]);
      await save(design.replace("and status = 'pending'", "and status = 'paid'"));

      await user.click(/^call charge/);
      await user.changePart('Remove', /^on timeout/);
      const without = design.replace(/ {4}on timeout:.*?return\n/s, '');
      await save(without);
      await user.click(/^call charge/);
      await user.changePart('Add', 'on timeout: return retry');
      expect(await auditViewOn(device, page, 'menus-timeout-added')).toEqual([]);
      await user.choose(/^Reply/, 'ok');
      await save(without.replace('    else return\n', '$&    on timeout: return ok\n'));
      await page.context().close();
    },
    110_000,
  );

  it('keeps a call and a timeout branch that holds a transaction together', async () => {
    const design = readFileSync(
      'content/problems/hotel-booking/rejected/9-timeout-as-decline.design',
      'utf8',
    );
    const { page, user } = await openProblem('Jo', 'hotel-booking');
    await user.click('Text');
    await page.getByRole('textbox', { name: 'Design text' }).press('ControlOrMeta+a');
    await page.keyboard.press('Backspace');
    await page.keyboard.insertText(design);
    await user.click('Menus');
    const trigger = "on change in bookings where status = 'confirmed'";
    const call = 'call capture idempotency key :booking_id';
    await user.choose('Flow', trigger);
    const rows = page.getByRole('region', { name: 'Design menus' }).locator('.entry .text');
    const readSteps = async () => {
      const texts = await rows.allTextContents();
      return texts.slice(texts.indexOf(`${trigger}:`) + 1);
    };
    expect(await auditViewOn('desktop', page, 'menus-nested-branch')).toEqual([]);

    await user.click(call);
    await page.locator('details[open] .part code').getByText('else return').waitFor();
    expect(
      await page
        .getByRole('dialog')
        .getByText(/^on timeout/)
        .count(),
    ).toBe(0);
    await user.changePart('Add', 'else return');
    await user.click('Save');
    expect((await readSteps()).slice(0, 3)).toEqual([`${call} else return`, 'on timeout:', 'transaction:']);

    await user.click('Remove: on timeout:');
    expect(await readSteps()).toEqual([`${call} else return`]);
    expect(await page.locator('.mistake').count()).toBe(0);
    await user.click('Undo');
    await expect.poll(readSteps).toContain('transaction:');
    await user.click(`Remove: ${call} else return`);
    expect(await readSteps()).toEqual([]);
    await page.context().close();
  }, 110_000);

  it('works from the keyboard', async () => {
    const { page } = await openProblem('Cleo', 'payments');
    // Undo must take back one edit, however quickly it followed the last.
    await page.clock.setFixedTime(Date.now());
    const { keyboard } = page;
    async function tabTo(name: string | RegExp, role: 'button' | 'textbox' = 'button') {
      const focused = page.getByRole(role, { name, exact: true }).and(page.locator(':focus'));
      for (let presses = 0; presses < 120 && (await focused.count()) === 0; presses++)
        await keyboard.press('Tab');
      expect(await focused.count(), `the focus is on ${name}`).toBe(1);
    }
    async function press(...names: (string | RegExp)[]) {
      for (const name of names) {
        await tabTo(name);
        await keyboard.press('Enter');
      }
    }
    const rows = page.getByRole('region', { name: 'Design menus' }).locator('.entry .text');

    await press('Add table', /in postgres/);
    await tabTo(/^Name/, 'textbox');
    await keyboard.type('<b>');
    await page.getByText('Use up to 40 letters').waitFor();
    await keyboard.press('ControlOrMeta+a');
    await keyboard.type('orders');
    await keyboard.press('Enter');
    await press(
      'Add step',
      /^insert into orders/,
      'Add',
      'Add step',
      /^call charge /,
      'Add',
      'Move up: call charge',
    );
    expect((await rows.allTextContents()).slice(1, 3)).toEqual(['on buy:', 'call charge']);
    await press('Remove: call charge');
    expect(await rows.allTextContents()).not.toContain('call charge');
    await press('Undo');
    await expect.poll(() => rows.allTextContents()).toContain('call charge');

    // A message gets a flow that receives it, and the sender's flow stays in view.
    await press('Add step', /^send to jobs/, 'Add');
    await page.getByText('Added the flow “on message in jobs”').waitFor();
    expect(await rows.allTextContents()).toContain('send to jobs');
    expect(await page.locator('.mistake').count()).toBe(0);
    await page.context().close();
  }, 110_000);
});
