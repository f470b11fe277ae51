// @module-tag slow
// @module-tag browser

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Bot } from '../../../src/chat/adapter.ts';
import { buttons, privateReply, type Reply, text } from '../../../src/chat/index.ts';
import { describeAdapterContract } from '../../contracts/adapter.ts';
import { describeThreadContract } from '../../contracts/threads.ts';
import { createEchoBot } from '../../support/platforms/echo.ts';
import { findFreePort } from '../../support/processes/process.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import {
  type BrowserFixture,
  createBrowserFixture,
  createBrowserUser,
  createWebTestChat,
  getComposer,
  openUserPage,
  sendComposerMessage,
} from '../../support/web/web-driver.ts';

let browserSession: BrowserFixture;
beforeAll(async () => {
  browserSession = await createBrowserFixture();
});
afterAll(async () => {
  await browserSession?.close();
});

const webPlatform = {
  name: 'page',
  start: async (createExtendedEchoBot: Bot) =>
    createWebTestChat(browserSession, await browserSession.serve(createExtendedEchoBot)),
};
describeAdapterContract(webPlatform);
describeThreadContract(webPlatform);

/** Creates an echo bot that can also send a private image. */
function createExtendedEchoBot() {
  const echo = createEchoBot();
  const handleEcho = echo.handle;
  const handle: Bot['handle'] = async (event): Promise<Reply | undefined> => {
    if (event.kind === 'message' && event.text === 'private picture') {
      const reply = await handleEcho({ ...event, kind: 'command', name: 'show' });
      return privateReply(...reply!.blocks.filter((b) => b.kind === 'image'));
    }
    return handleEcho(event);
  };
  return { ...echo, handle };
}

const closePages = (...pages: Page[]) => Promise.all(pages.map((page) => page.context().close()));
const locateMessage = (page: Page, messageText: string) =>
  page.getByRole('log', { name: 'Messages' }).getByText(messageText, { exact: true });

describe('the web app', () => {
  it('shares messages between two users in any channel and preserves them across a reload and a restart', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'quorum-kept-'));
    const database = `file:${path.join(folder, 'q.db')}`;
    const port = await findFreePort();
    const first = await browserSession.serve(createExtendedEchoBot(), { database, port });
    const ana = await openUserPage(browserSession.browser, first.url, 'Ana');
    const ben = await openUserPage(browserSession.browser, first.url, 'Ben');
    await sendComposerMessage(ana, 'hello Ben');
    await locateMessage(ben, 'hello Ben').waitFor();
    await sendComposerMessage(ben, '/echo hello Ana');
    await locateMessage(ana, '/echo hello Ana').waitFor();
    await locateMessage(ana, 'you said hello Ana').waitFor();
    await ana.getByRole('button', { name: 'Add a channel' }).click();
    await ana.getByRole('textbox', { name: 'Name' }).fill('System design');
    await ana.keyboard.press('Enter');
    await ana.getByRole('heading', { name: '#system-design' }).waitFor();
    await sendComposerMessage(ana, 'over here');
    await ben.getByRole('link', { name: /system-design.*1 new/ }).click();
    await locateMessage(ben, 'over here').waitFor();
    await ben.reload();
    await locateMessage(ben, 'over here').waitFor();
    await first.close();
    const second = await browserSession.serve(createExtendedEchoBot(), { database, port });
    // Neither user reloads. Both clients must reconnect to the new server on their own.
    await sendComposerMessage(ana, 'still there?');
    await locateMessage(ben, 'still there?').waitFor();
    expect(await locateMessage(ben, 'over here').count()).toBe(1);
    await closePages(ana, ben);
    await second.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it('announces only new messages to screen readers and sets the text direction of each message', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    for (let i = 0; i < 70; i++)
      await server.store.append({
        channel: 'general',
        from: { id: 'bea', name: 'Bea' },
        at: i,
        blocks: [{ kind: 'text', words: [{ tag: 'p', has: [`old ${i}`] }] }],
      });
    // The bot would answer Ana's messages if she were alone.
    await openUserPage(browserSession.browser, server.url, 'Cy');
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana');
    const log = ana.locator('[role=log][aria-live=polite]');
    await log.waitFor();
    await ana.evaluate(`{
      const log = document.querySelector('[role=log]');
      globalThis.told = [];
      new MutationObserver((changes) => {
        if (log.ariaLive !== 'off')
          for (const { addedNodes } of changes) for (const node of addedNodes) if (node.matches('article')) told.push(node.textContent);
      }).observe(log, { childList: true });
    }`);
    const loadEarlier = ana.getByRole('button', { name: 'Load earlier messages' });
    await loadEarlier.scrollIntoViewIfNeeded();
    const second = locateMessage(ana, await log.locator('article .prose').nth(1).innerText());
    const top = (await second.boundingBox())!.y;
    await loadEarlier.click();
    await locateMessage(ana, 'old 0').waitFor();
    await log.waitFor();
    // The message that was being read stays in view.
    expect(Math.abs((await second.boundingBox())!.y - top)).toBeLessThan(50);
    expect(await ana.evaluate('told')).toEqual([]);
    const arabic = 'ما هو الفرق بين Raft و Paxos؟';
    await sendComposerMessage(ana, arabic);
    await sendComposerMessage(ana, 'Raft أو Paxos?');
    await locateMessage(ana, 'Raft أو Paxos?').waitFor();
    expect(await ana.evaluate('told')).toEqual([
      expect.stringContaining(arabic),
      expect.stringContaining('Raft أو Paxos?'),
    ]);
    expect(await locateMessage(ana, arabic).and(ana.locator(':dir(rtl)')).count()).toBe(1);
    expect(await locateMessage(ana, 'Raft أو Paxos?').and(ana.locator(':dir(ltr)')).count()).toBe(1);
    await closePages(ana);
    await server.close();
  });

  it('neither loses nor duplicates messages when the connection drops', async () => {
    const echo = createExtendedEchoBot();
    const server = await browserSession.serve(echo);
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana');
    // The event reaches the server, but its acknowledgment is lost.
    await interceptRequests(
      ana,
      '**/api/event',
      async (route) => {
        await route.fetch();
        await route.abort();
      },
      { times: 1 },
    );
    await sendComposerMessage(ana, '/echo once');
    await locateMessage(ana, 'you said once').waitFor();
    await ana.context().setOffline(true);
    await ana.getByText('Connection lost. Your messages will be sent').waitFor();
    await sendComposerMessage(ana, '/echo later');
    await ana.getByText("This will be sent when you're back online.").waitFor();
    await getComposer(ana).fill('a draft');
    await ana.context().setOffline(false);
    await locateMessage(ana, 'you said later').waitFor();
    // Wait only for the banner. Its screen reader announcement may remain for a while.
    await ana.getByText('Connection lost. Your messages will be sent').waitFor({ state: 'hidden' });
    for (const messageText of ['/echo once', 'you said once', '/echo later', 'you said later'])
      expect(await locateMessage(ana, messageText).count(), messageText).toBe(1);
    expect(echo.received.map((h) => h.kind === 'command' && h.argumentText)).toEqual(['once', 'later']);
    await ana.reload();
    await getComposer(ana).waitFor();
    expect(await getComposer(ana).inputValue()).toBe('a draft');

    const stopBlocking = await interceptRequests(ana, '**/api/event', (route) => route.abort());
    await sendComposerMessage(ana, '/echo after a reload');
    await ana.reload();
    await ana.locator('.pending').waitFor();
    stopBlocking();
    await locateMessage(ana, 'you said after a reload').waitFor();

    await getComposer(ana).fill('/');
    await ana.getByRole('button', { name: 'Send' }).click();
    await ana.getByText('Not sent. Type a command after the slash').waitFor();
    await ana.getByRole('button', { name: 'Edit' }).click();
    expect(await getComposer(ana).inputValue()).toBe('/');
    await closePages(ana);
    await server.close();
  });

  it('shows a reply that was posted after the history loaded but before the event stream connected', async () => {
    const echo = createExtendedEchoBot();
    const server = await browserSession.serve(echo);
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana');
    const streamMayConnect = Promise.withResolvers<void>();
    await ana.route('**/api/stream', (route) => streamMayConnect.promise.then(() => route.continue()));
    await ana.reload();
    // The log becomes a live region once its history has loaded.
    await ana.locator('[role=log][aria-live=polite]').waitFor({ state: 'attached' });
    await sendComposerMessage(ana, '/echo in the gap');
    await expect
      .poll(async () => (await ana.request.get(`${server.url}/api/history?channel=general`)).text())
      .toContain('you said in the gap');
    expect(await locateMessage(ana, 'you said in the gap').count()).toBe(0);
    streamMayConnect.resolve();
    await locateMessage(ana, 'you said in the gap').waitFor();
    await closePages(ana);
    await server.close();
  });

  it('is driven by a test user who opens no thread while a command is still being typed', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    const page = await openUserPage(browserSession.browser, server.url, 'Ana');
    const ana = createBrowserUser(Promise.resolve(page));
    await ana.command('/show');
    await page.getByRole('button', { name: 'Close thread' }).click();
    // This stalls the typing, as a busy machine would, and records what happens in which order.
    await page.evaluate(`{
      const box = document.querySelector('textarea');
      box.readOnly = true;
      setTimeout(() => { box.readOnly = false; }, 500);
      globalThis.inputs = [];
      for (const type of ['click', 'keydown']) document.addEventListener(type, () => inputs.push(type));
    }`);
    await Promise.all([ana.command('/echo slowly'), ana.waitForMessages(() => true)]);
    expect(await page.evaluate('inputs')).toEqual(['keydown', 'click']);
    await closePages(page);
    await server.close();
  });

  it('scrolls the reply to the user’s own action into view, from its top', async () => {
    const echo = createEchoBot();
    const noticeIsShown = Promise.withResolvers<void>();
    const createTallReply = (title: string): Reply => ({
      blocks: [text(title), buttons({ action: 'more', label: 'More' }), text('A line.\n\n'.repeat(60))],
    });
    const server = await browserSession.serve({
      ...echo,
      getAckMode: () => ({ type: 'reply', private: false }),
      async handle(event, showInterim) {
        if (event.kind === 'press') return createTallReply('The second result');
        showInterim?.({ blocks: [text('A long run')] });
        await noticeIsShown.promise;
        return createTallReply('The first result');
      },
    });
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana');
    const expectAtTop = (title: string) =>
      expect
        .poll(async () => (await locateMessage(ana, title).boundingBox())?.y)
        .toSatisfy((y) => y > 100 && y < 200);
    await sendComposerMessage(ana, '/echo tall');
    await locateMessage(ana, 'A long run').waitFor();
    noticeIsShown.resolve();
    await expectAtTop('The first result');
    await ana.getByRole('button', { name: 'More' }).click();
    await expectAtTop('The second result');
    await closePages(ana);
    await server.close();
  });

  it('renders malicious names and messages as plain text', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    const name = '<img src=x onerror=alert(1)>';
    const ana = await openUserPage(browserSession.browser, server.url, name);
    const ben = await openUserPage(browserSession.browser, server.url, 'Ben');
    const dialogsAndErrors: string[] = [];
    for (const page of [ana, ben]) {
      page.on('dialog', (dialog) => dialogsAndErrors.push(dialog.message()));
      page.on('pageerror', (error) => dialogsAndErrors.push(error.message));
    }
    const attacks = [
      '<script>alert(2)</script>',
      '<svg onload=alert(3)>',
      '[click](javascript:alert(4))',
      '/echo <img src=x onerror=alert(5)> [x](data:text/html,hi)',
    ];
    for (const attack of attacks) await sendComposerMessage(ana, attack);
    await locateMessage(ben, 'you said <img src=x onerror=alert(5)> [x](data:text/html,hi)').waitFor();
    for (const attack of attacks) expect(await locateMessage(ben, attack).count(), attack).toBe(1);
    expect(await ben.getByText(name, { exact: true }).count()).toBeGreaterThan(0);
    expect(await ben.locator('article .body :is(img, script, a, svg[onload], [onerror])').count()).toBe(0);
    expect(dialogsAndErrors).toEqual([]);
    await closePages(ana, ben);
    await server.close();
  });

  it('supports autocomplete, forms, images and threads with the keyboard alone', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana');
    const input = getComposer(ana);
    const pressKeys = async (...keyNames: string[]) => {
      for (const key of keyNames) await ana.keyboard.press(key);
    };
    const getFocusedLabel = () =>
      ana.locator(':focus').evaluate((e) => e.textContent || e.getAttribute('aria-label'));
    await input.focus();
    await ana.keyboard.type('/ec');
    await ana.getByRole('option', { name: '/echo Says it back.', selected: true }).waitFor();
    expect(await input.getAttribute('aria-expanded')).toBe('true');
    await pressKeys('Enter');
    expect(await input.inputValue()).toBe('/echo ');
    await ana.getByText('words: text. What to say').waitFor();
    await ana.keyboard.type('hel');
    await ana.getByRole('option', { name: 'hel completed' }).waitFor();
    await pressKeys('ArrowDown', 'Enter');
    expect(await input.inputValue()).toBe('/echo hel-completed ');
    await pressKeys('Shift+Enter');
    expect(await input.inputValue()).toBe('/echo hel-completed \n');
    await pressKeys('Backspace', 'Enter');
    await locateMessage(ana, 'you said hel-completed').waitFor();
    await ana.keyboard.type('/show');
    await pressKeys('Enter');
    // A thread created by the user's own command opens beside the channel with the focus in its input.
    await ana.getByRole('combobox', { name: 'Reply in this thread' }).waitFor();
    await pressKeys('Escape');
    await expect.poll(getFocusedLabel).toContain('The thread');
    for (let i = 0; i < 40 && !(await getFocusedLabel())?.startsWith('Write'); i++)
      await pressKeys('Shift+Tab');
    await pressKeys('Enter');
    const dialog = ana.getByRole('dialog', { name: 'Say it' });
    await dialog.waitFor();
    await ana.keyboard.type('by keys');
    await pressKeys('Escape');
    // The browser hides the dialog at once, but tells the app later. Until then, the form can't be opened again.
    await ana.locator('dialog').waitFor({ state: 'detached' });
    expect(await getFocusedLabel()).toBe('Write');
    await pressKeys('Enter');
    // The form still contains the text that was typed earlier.
    expect(await dialog.getByRole('textbox', { name: 'Your words' }).inputValue()).toBe('by keys');
    await pressKeys('Tab', 'Tab', 'Tab', 'Enter');
    await locateMessage(ana, 'wrote by keys').waitFor();
    expect(await ana.getByRole('article', { name: /only you can see this/ }).count()).toBe(1);
    for (let i = 0; i < 40 && !(await getFocusedLabel())?.startsWith('Open image'); i++)
      await pressKeys('Shift+Tab');
    await pressKeys('Enter');
    const viewer = ana.getByRole('dialog', { name: 'Dot' });
    await viewer.getByRole('img', { name: 'one dot, and its story' }).waitFor();
    await viewer.getByText('one dot, and its story').waitFor();
    await pressKeys('Escape');
    await viewer.waitFor({ state: 'detached' });
    expect(await getFocusedLabel()).toBe('Open image: Dot');
    await closePages(ana);
    await server.close();
  });

  it('shows a progress indicator and labels its controls for screen readers', async () => {
    const wait = Promise.withResolvers<undefined>();
    const server = await browserSession.serve({
      ...createEchoBot(),
      async handle(event, onProgress) {
        if (event.kind === 'message' && event.text === 'done') return { blocks: [text('took my time')] };
        // The first message is still waiting for more when the second gets the reply.
        onProgress?.({ blocks: [] });
        return wait.promise;
      },
    });
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana');
    await sendComposerMessage(ana, '@quorum slow');
    await ana.getByText('Quorum is working on it').waitFor();
    await sendComposerMessage(ana, '@quorum done');
    await locateMessage(ana, 'took my time').waitFor();
    // The server removes the indicator in a separate event, after the reply.
    await ana.getByText('Quorum is working on it').waitFor({ state: 'detached' });
    wait.resolve(undefined);
    for (const role of ['log', 'navigation', 'main', 'combobox', 'status'] as const)
      expect(await ana.getByRole(role).count(), role).toBeGreaterThan(0);
    const unlabeledElements = await ana
      .locator('button, a, input:not([hidden]), textarea, select, figure img')
      .evaluateAll((all) =>
        all
          .filter((e) => e.checkVisibility())
          .filter((e) => !(e.getAttribute('aria-label') ?? e.getAttribute('alt') ?? e.textContent)?.trim())
          .map((e) => e.outerHTML),
      );
    expect(unlabeledElements).toEqual([]);
    await closePages(ana);
    await server.close();
  });

  it('follows the system color scheme until the user overrides it', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    const ana = await openUserPage(browserSession.browser, server.url, 'Ana', { colorScheme: 'dark' });
    const getBackgroundColor = () => ana.evaluate<string>('getComputedStyle(document.body).backgroundColor');
    const dark = await getBackgroundColor();
    await ana.emulateMedia({ colorScheme: 'light' });
    const light = await getBackgroundColor();
    expect(dark).not.toBe(light);
    await ana.getByRole('button', { name: 'Change theme (currently system default)' }).click();
    await ana.getByRole('button', { name: 'Change theme (currently light)' }).click();
    expect(await getBackgroundColor()).toBe(dark);
    await ana.reload();
    await ana.getByRole('button', { name: 'Change theme (currently dark)' }).waitFor();
    expect(await getBackgroundColor()).toBe(dark);
    await closePages(ana);
    await server.close();
  });

  it('serves a private image only to its recipient [DATA-2]', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    const [ana, ben] = [
      await openUserPage(browserSession.browser, server.url, 'Ana'),
      await openUserPage(browserSession.browser, server.url, 'Ben'),
    ];
    const stranger = await browserSession.browser.newContext();
    const fetchStatuses = async (url: string) =>
      Promise.all(
        [ana.request, ben.request, stranger.request].map(async (requester) =>
          (await requester.get(url)).status(),
        ),
      );
    const getImageUrl = async (page: Page) =>
      `${server.url}/${await page.locator('figure img').first().getAttribute('src')}`;
    await sendComposerMessage(ana, '@quorum private picture');
    await ana.locator('figure img').waitFor();
    expect(await fetchStatuses(await getImageUrl(ana))).toEqual([200, 404, 403]);
    await sendComposerMessage(ben, '/show');
    await ben.locator('figure img').first().waitFor();
    expect(await fetchStatuses(await getImageUrl(ben))).toEqual([200, 200, 403]);
    await stranger.close();
    await closePages(ana, ben);
    await server.close();
  });

  it('requires the access token before showing anything else', async () => {
    const server = await browserSession.serve(createExtendedEchoBot(), { token: 'open-sesame' });
    const context = await browserSession.browser.newContext();
    const page = await context.newPage();
    await page.goto(server.url);
    await page.getByLabel('Access token').fill('wrong');
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('alert').getByText('That access token is incorrect.').waitFor();
    await page.getByLabel('Access token').fill('open-sesame');
    await page.keyboard.press('Enter');
    await page.getByLabel('What should we call you?').fill('Ana');
    expect(new URL(page.url()).search).toBe('');
    await page.getByRole('button', { name: 'Join' }).click();
    await page.getByLabel('What should we call you?').waitFor({ state: 'detached' });
    await context.close();
    await server.close();
  });

  it('fits a phone screen, with channels in a drawer and threads in full screen', async () => {
    const server = await browserSession.serve(createExtendedEchoBot());
    const ana = await openUserPage(browserSession.browser, server.url, 'A very long name of 32 letters..', {
      viewport: { width: 390, height: 844 },
      isMobile: true,
      hasTouch: true,
    });
    const measureOverflow = () =>
      ana.evaluate<unknown[]>(`[
        document.documentElement.scrollWidth,
        ...[...document.querySelectorAll('main *')]
          .filter((e) => e.checkVisibility({ visibilityProperty: true }) && !e.closest('pre'))
          .filter((e) => e.getBoundingClientRect().right > window.innerWidth)
          .map((e) => e.outerHTML.slice(0, 80)),
      ]`);
    await sendComposerMessage(ana, 'x'.repeat(300));
    await sendComposerMessage(ana, `https://example.org/${'long/'.repeat(60)}`);
    await sendComposerMessage(ana, '/show');
    // The user's own thread opens by itself, as an interview must.
    await ana.getByRole('log', { name: 'Thread' }).getByText('in the thread').waitFor();
    await ana.getByRole('button', { name: 'Close thread' }).click();
    await locateMessage(ana, 'A heading').waitFor();
    expect(await measureOverflow()).toEqual([390]);
    expect(await ana.getByRole('link', { name: 'You and Quorum' }).count()).toBe(0);
    await ana.getByRole('button', { name: 'Channels' }).click();
    await ana.getByRole('link', { name: 'You and Quorum' }).click();
    await ana.getByRole('heading', { name: 'You and Quorum' }).waitFor();
    await ana.goBack();
    await ana.getByRole('link', { name: /The thread/ }).click();
    await ana.getByRole('log', { name: 'Thread' }).getByText('in the thread').waitFor();
    expect(await measureOverflow()).toEqual([390]);
    expect(await ana.getByRole('heading', { name: '#general' }).count()).toBe(0);
    await ana.getByRole('button', { name: 'Close thread' }).click();
    await ana.getByRole('heading', { name: '#general' }).waitFor();
    await closePages(ana);
    await server.close();
  });
});
