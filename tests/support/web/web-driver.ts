import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import type { Bot, PlatformAdapter } from '../../../src/chat/adapter.ts';
import { createKeyedQueue } from '../../../src/chat/ordering.ts';
import type { TestChat, TestChatUser, VisibleMessage } from '../platforms/test-chat.ts';
import { createErrorList } from '../runner/unexpected-errors.ts';
import { waitForVisibleMessages } from '../runner/wait.ts';
import { borrowBrowser } from './browser.ts';
import { startTestWebApp, type TestWebAppOptions } from './web-server.ts';

/** The worker's shared browser, and a way to serve it the web app. */
export interface BrowserFixture {
  readonly browser: Browser;
  serve(bot: Bot, options?: TestWebAppOptions): ReturnType<typeof startTestWebApp>;
  close(): Promise<void>;
}

export async function createBrowserFixture(): Promise<BrowserFixture> {
  return {
    ...(await borrowBrowser()),
    serve: (bot, options) => startTestWebApp({ bot, ...options }),
  };
}

/** Opens the chat in a new browser context and signs in with the given name. `url` is the app's root. */
export async function openUserPage(
  browser: Browser,
  url: string,
  name: string,
  options?: BrowserContextOptions,
): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 860 },
    // Without a GPU, animating the progress indicator keeps a core busy for as long as the user waits for a reply.
    reducedMotion: 'reduce',
    ...options,
  });
  context.setDefaultTimeout(60_000);
  const pageErrors = createErrorList();
  context.on('weberror', (error) => pageErrors.push(String(error.error().stack)));
  const page = await context.newPage();
  // Only the root accepts an access token in its query.
  if (new URL(url).search) await page.goto(url);
  // The sign-in form has its own tests, and filling it in would add to the cost of every page.
  await context.request.post(new URL('api/join', url).href, { data: { name }, failOnStatusCode: true });
  await page.goto(new URL('chat/general', url).href);
  await getComposer(page).waitFor();
  return page;
}

export const getComposer = (page: Page): Locator => page.getByRole('combobox', { name: /^Message/ });

export async function sendComposerMessage(page: Page, text: string): Promise<void> {
  await getComposer(page).fill(text);
  await getComposer(page).press('Enter');
}

async function sendThreadMessage(page: Page, thread: string, text: string): Promise<void> {
  await page.locator(`.channel-pane article[data-id="${thread}"] .thread-link`).click();
  const answer = page.getByRole('combobox', { name: 'Reply in this thread' });
  await answer.fill(text);
  await answer.press('Enter');
}

/** Implements the adapter contract's users with mouse and keyboard input in the real web app. */
export function createWebTestChat(
  fixture: BrowserFixture,
  adapter: PlatformAdapter & { readonly url: string },
): TestChat {
  const people = new Map<string, TestChatUser>();
  const pages: Promise<Page>[] = [];
  return {
    adapter,
    person(name) {
      let person = people.get(name);
      if (!person) {
        // The dark theme gets the same diagrams as the other platforms.
        const page = openUserPage(fixture.browser, adapter.url, name, { colorScheme: 'dark' });
        pages.push(page);
        person = createBrowserUser(page);
        people.set(name, person);
      }
      return person;
    },
    async close() {
      for (const page of await Promise.all(pages)) await page.context().close();
      await adapter.close();
    },
  };
}

export function createBrowserUser(opening: Promise<Page>): TestChatUser {
  let lastEventBody: string | undefined;
  const ready = opening.then((page) => {
    page.on('request', (request) => {
      if (request.url().endsWith('/api/event')) lastEventBody = request.postData() ?? undefined;
    });
    return page;
  });
  const inThreads = new Map<string, VisibleMessage>();
  const downloads = new Map<string, Uint8Array>();
  // A thread starts with a copy of its parent message, so the selector must say which pane to search.
  const article = (page: Page, message: VisibleMessage) =>
    page.locator(`${message.thread ? '.thread-pane' : '.channel-pane'} article[data-id="${message.id}"]`);
  // Reading a thread means opening it, which moves the focus. Playwright focuses an element and types in separate
  // steps, so a poll in between would take the Enter key away from the message box, and lose the command.
  const queue = createKeyedQueue();
  const runExclusively = <T>(action: (page: Page) => Promise<T>) =>
    queue('page', '', async () => action(await ready));
  async function listMessages() {
    const page = await ready;
    await runExclusively(async () => {
      const links = page.locator('.channel-pane .thread-link', {
        hasNot: page.getByText('0 replies', { exact: true }),
      });
      for (const link of await links.all()) {
        const thread = (await link.getAttribute('href'))?.split('/').at(-1);
        // A click costs far more than a read, so a thread that is already open is not opened again.
        if (!page.url().endsWith(`/${thread}`)) await link.click();
        const replies = `.thread-pane article.bot[data-thread="${thread}"]`;
        await page.locator(replies).first().waitFor();
        const shown = await readMessages(page, replies, downloads);
        // The bot can delete a message that an earlier poll saw.
        for (const [id, seen] of inThreads)
          if (seen.thread === thread && !shown.some((one) => one.id === id)) inThreads.delete(id);
        for (const seen of shown) inThreads.set(seen.id, seen);
      }
    });
    return [...(await readMessages(page, '.channel-pane article.bot', downloads)), ...inThreads.values()];
  }
  return {
    command: (line) => runExclusively((page) => sendComposerMessage(page, line)),
    mention: (text, thread) =>
      runExclusively((page) =>
        thread === undefined
          ? sendComposerMessage(page, `@quorum ${text}`)
          : sendThreadMessage(page, thread, `@quorum ${text}`),
      ),
    writeInThread: (text, thread) => runExclusively((page) => sendThreadMessage(page, thread, text)),
    async press(message, label) {
      await article(await ready, message)
        .getByRole('button', { name: label, exact: true })
        .click();
    },
    async choose(message, values) {
      const page = await ready;
      const checklist = article(page, message).locator('.options:has(input[type="checkbox"])');
      if ((await checklist.count()) > 0) {
        for (const value of values) await checklist.locator(`input[value="${value}"]`).check();
        return checklist.getByRole('button', { name: 'Submit' }).click();
      }
      for (const value of values) {
        // A few options are shown as buttons, and many as a dropdown with a submit button.
        const list = article(page, message).locator(`.options:has(option[value="${value}"])`);
        const isDropdown = (await list.count()) > 0;
        if (isDropdown) await list.locator('select').selectOption(value);
        await (isDropdown
          ? list.getByRole('button')
          : article(page, message).locator(`[data-value="${value}"]`)
        ).click();
      }
    },
    async getOpenForm() {
      const dialog = (await ready).getByRole('dialog');
      await dialog.waitFor();
      const fields = await dialog
        .locator('[data-field]')
        .evaluateAll((all) => all.map((f) => f.getAttribute('data-field') ?? ''));
      const about = (await dialog.locator('.about').allInnerTexts()).join('\n');
      return { title: await dialog.getByRole('heading').innerText(), about, fields };
    },
    async submit(fields, files = {}) {
      const dialog = (await ready).getByRole('dialog');
      await dialog.waitFor();
      for (const [name, value] of Object.entries(fields)) {
        const field = dialog.locator(`[data-field="${name}"]`);
        if ((await field.getByRole('textbox').count()) > 0) await field.getByRole('textbox').fill(value);
        else if ((await field.getByRole('combobox').count()) > 0)
          await field.getByRole('combobox').selectOption(value);
        else
          for (const one of value.split(',')) {
            const option = field.locator(`input[value="${one}"]`);
            await ((await option.count()) > 0 ? option : field.getByLabel(one, { exact: true })).check();
          }
      }
      for (const [name, { name: fileName, bytes }] of Object.entries(files)) {
        const field = dialog.locator(`[data-field="${name}"]`);
        const buffer = Buffer.from(bytes);
        await field.locator('input').setInputFiles({ name: fileName, mimeType: 'text/plain', buffer });
        await field.getByRole('button', { name: `Remove ${fileName}` }).waitFor();
      }
      await dialog.locator('button[type="submit"]').click();
      await dialog.waitFor({ state: 'detached' });
    },
    async confirm(question, label) {
      const dialog = (await ready).getByRole('dialog').filter({ hasText: question });
      await dialog.getByRole('button', { name: label }).click();
    },
    async pressWelcome(text) {
      await (await ready)
        .getByRole('region', { name: 'Welcome' })
        .getByRole('button', { name: text })
        .click();
    },
    async redeliver() {
      if (!lastEventBody) throw new Error('nothing was delivered yet');
      const status = await (await ready).evaluate(
        (body) =>
          fetch('/api/event', { method: 'POST', headers: { 'content-type': 'application/json' }, body }).then(
            (r) => r.status,
          ),
        lastEventBody,
      );
      if (status >= 400) throw new Error(`the redelivery was refused with status ${status}`);
    },
    waitForMessages: (isDone) => waitForVisibleMessages(listMessages, isDone, { intervalMs: 100 }),
  };
}

/**
 * @param downloads The images that were already downloaded, by URL. A URL's content never changes, and copying it out of
 *   the browser on every poll would cost more than the rest of a test.
 */
async function readMessages(
  page: Page,
  articles: string,
  downloads: Map<string, Uint8Array>,
): Promise<VisibleMessage[]> {
  const messages = await page.locator(articles).evaluateAll((all) =>
    all.map((element) => {
      const texts = (selector: string) =>
        [...element.querySelectorAll(selector)].map((e) => e.textContent ?? '');
      return {
        id: element.getAttribute('data-id') ?? '',
        text: texts('.body > :not(header)').join('\n'),
        private: element.classList.contains('private'),
        buttons: texts('.buttons button'),
        options: texts('.options .label'),
        thread: element.getAttribute('data-thread') ?? undefined,
        edited: element.querySelector('.edited') !== null,
        images: [...element.querySelectorAll('figure img')].map(({ dataset, alt, src }) => ({
          name: dataset.name ?? '',
          alt,
          src,
        })),
      };
    }),
  );
  const download = async (url: string): Promise<Uint8Array> => {
    const known = downloads.get(url);
    if (known) return known;
    const { isOk, bytes } = await page.evaluate(async (src) => {
      const response = await fetch(src);
      return { isOk: response.ok, bytes: new Uint8Array(await response.arrayBuffer()) };
    }, url);
    if (isOk) downloads.set(url, bytes);
    return bytes;
  };
  return Promise.all(
    messages.map(async ({ images, ...message }) => ({
      ...message,
      images: await Promise.all(
        images.map(async ({ src, ...image }) => ({ ...image, bytes: await download(src) })),
      ),
    })),
  );
}
