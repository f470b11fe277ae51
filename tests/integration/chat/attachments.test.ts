import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import type { Bot, PlatformAdapter } from '../../../src/chat/adapter.ts';
import { type Attachment, readTextAttachment } from '../../../src/chat/attachments.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import { createEchoBot, NOTES_FILE_RULES } from '../../support/platforms/echo.ts';
import { createUpload, type TestChatUser, type TestUpload } from '../../support/platforms/test-chat.ts';
import { silentLog } from '../../support/runner/log.ts';
import type { SlackTestChat } from '../../support/slack/driver.ts';
import { manifestScopes, startSlackOverSocket } from '../../support/slack/start.ts';

/** Tests which attachments are accepted, and the error message for each kind of failure. */

const ACCEPTED_FILES_HINT = 'Upload one text file (.txt or .md, up to 1 kB).';
const toAttachment = ({ name, bytes, size = bytes.length }: TestUpload): Attachment => ({
  name,
  sizeBytes: size,
  read: async () => bytes,
});

describe('a text attachment', () => {
  const readOrGetError = (...files: TestUpload[]) =>
    readTextAttachment(files.map(toAttachment), NOTES_FILE_RULES).then(
      (file) => file?.text,
      (error: Error) => error.message,
    );

  it('is decoded with its byte order mark removed and line endings normalized', async () => {
    expect(await readOrGetError()).toBeUndefined();
    expect(await readOrGetError(createUpload('Shop.TXT', '\ufeffshop: service\r\nöl → ⚙\r'))).toBe(
      'shop: service\nöl → ⚙\n',
    );
  });

  it.each([
    [
      'has the wrong file type',
      [createUpload('shop.pdf', 'x')],
      '`shop.pdf` has an unsupported file extension.',
    ],
    [
      'declares a size above the limit',
      [{ ...createUpload('a.txt', 'x'), size: 5_000_000 }],
      '`a.txt` is too large (5,000 kB).',
    ],
    [
      'is larger than its declared size',
      [{ ...createUpload('a.txt', 'x'.repeat(1001)), size: 1 }],
      '`a.txt` is too large (2 kB).',
    ],
    ['is empty', [createUpload('a.txt', ' \n')], '`a.txt` is empty.'],
    [
      'is binary',
      [createUpload('a.txt', Uint8Array.of(65, 0, 66))],
      '`a.txt` is not a UTF-8 or UTF-16 text file',
    ],
    [
      'uses an unsupported encoding',
      [createUpload('a.txt', Uint8Array.of(0xfc, 0x62))],
      '`a.txt` is not a UTF-8 or UTF-16 text file',
    ],
    ['is one of several', [createUpload('a.txt', 'x'), createUpload('b.txt', 'y')], 'You attached 2 files.'],
    [
      'attempts to inject markup',
      [createUpload('`*@all*`\n.exe', 'x')],
      '`*@all* .exe` has an unsupported file extension',
    ],
  ])('that %s is rejected with a description of what is accepted', async (_, files, expected) => {
    const answer = await readOrGetError(...files);
    expect(answer).toContain(expected);
    expect(answer).toContain(ACCEPTED_FILES_HINT);
  });
});

/**
 * Uploads a file through a form and returns the bot's response. `beforeSubmit` runs just before the bot
 * handles the form.
 */
async function submitNotes(ana: TestChatUser, notes: TestUpload): Promise<string> {
  await ana.command('/show');
  const messages = await ana.waitForMessages((all) => all.some(({ buttons }) => buttons.includes('Write')));
  await ana.press(messages.findLast(({ buttons }) => buttons.includes('Write'))!, 'Write');
  await ana.getOpenForm();
  await ana.submit({ words: notes.name }, { notes });
  const prefix = `wrote ${notes.name}, noted `;
  const replies = await ana.waitForMessages((all) => all.some(({ text }) => text.includes(prefix)));
  return replies.findLast(({ text }) => text.includes(prefix))?.text.split(prefix)[1] ?? '';
}

let beforeSubmit: () => unknown = () => {};
const bot = createEchoBot();
const hookedBot: Bot = {
  ...bot,
  handle(event) {
    if (event.kind === 'submit') beforeSubmit();
    return bot.handle(event);
  },
};
afterEach(() => {
  beforeSubmit = () => {};
});

describe('a Discord attachment', () => {
  let server: FakeDiscordServer;
  let adapter: PlatformAdapter;
  beforeAll(async () => {
    server = await startFakeDiscord();
    const { apiUrl, token } = server;
    adapter = await startDiscordAdapter({
      bot: hookedBot,
      log: silentLog,
      token,
      apiUrl,
      fileTimeoutMs: 500,
    });
  });
  afterAll(async () => {
    await adapter?.close();
    await server?.close();
  });
  const getDownloads = () => server.requests.filter(({ path }) => path.startsWith('/ephemeral-attachments/'));
  const submitFile = (notes: TestUpload) => submitNotes(server.person('Ana'), notes);

  it('is downloaded despite a dropped connection, and never beyond the size limit [NET-5]', async () => {
    server.fail({ method: 'GET', path: /^.ephemeral/, status: 'cut' });
    expect(await submitFile(createUpload('cut.txt', 'all of it'))).toBe('all of it');
    expect(getDownloads().map(({ status }) => status)).toEqual([0, 200]);
    expect(await submitFile({ ...createUpload('large.txt', 'x'.repeat(100_000)), size: 10 })).toMatch(
      /too large.*up to 1 kB/,
    );
  });

  it('reports an error if it was deleted, times out or is hosted elsewhere [NET-5]', async () => {
    const { files } = server.world;
    beforeSubmit = () => files.delete([...files].findLast(([, { bytes }]) => String(bytes) === 'x')![0]);
    expect(await submitFile(createUpload('deleted.txt', 'x'))).toMatch(
      /`deleted.txt` is no longer available/,
    );
    beforeSubmit = () => server.fail({ method: 'GET', path: /^.ephemeral/, status: 'silent' });
    expect(await submitFile(createUpload('slow.txt', 'x'))).toMatch(
      /did not download from Discord within 0.5 s/,
    );
    beforeSubmit = () => {};
    const before = getDownloads().length;
    const { cdn } = server.world;
    server.world.cdn = cdn.replace('127.0.0.1', 'localhost');
    expect(await submitFile(createUpload('elsewhere.txt', 'x'))).toMatch(/is hosted outside Discord/);
    server.world.cdn = cdn;
    expect(getDownloads()).toHaveLength(before);
  });
});

describe('a Slack attachment', () => {
  let chat: SlackTestChat;
  beforeAll(async () => {
    chat = await startSlackOverSocket(hookedBot, silentLog);
  });
  afterAll(() => chat?.close());
  const submitFile = (notes: TestUpload) => submitNotes(chat.person('Ana'), notes);
  /** Changes the state of the most recent upload before the bot reads it. */
  const updateLastFile = (state: object) =>
    Object.assign([...chat.server.world.files.values()].at(-1)!, state);

  it('reports an error if it was deleted, times out or is hosted elsewhere [NET-5]', {
    tags: 'slow',
  }, async () => {
    const { files: host } = chat.server;
    beforeSubmit = () => updateLastFile({ deleted: true });
    expect(await submitFile(createUpload('deleted.txt', 'x'))).toMatch(/was deleted from Slack/);
    beforeSubmit = () => Object.assign(host, { fault: 'silent' });
    expect(await submitFile(createUpload('slow.txt', 'x'))).toMatch(
      /did not download from Slack within 0.5 s/,
    );
    host.fault = undefined;
    beforeSubmit = () => {
      for (const _ of [1, 2]) chat.server.failNext('files.info', { status: 500, done: false });
    };
    expect(await submitFile(createUpload('later.txt', 'x'))).toMatch(
      /did not download from Slack within 0.5 s/,
    );
    const before = host.requestCount;
    const external = chat.server.files.address.replace('127.0.0.1', 'localhost');
    beforeSubmit = () => updateLastFile({ external });
    expect(await submitFile(createUpload('drive.txt', 'x'))).toMatch(/is hosted outside Slack/);
    expect(host.requestCount).toBe(before);
  });

  it('names the missing permission, even if Slack responds with a sign-in page', async () => {
    const { files: host } = chat.server;
    host.fault = 'signed out';
    expect(await submitFile(createUpload('page.txt', 'x'))).toMatch(
      /could not be read.*is missing the `?files:read/,
    );
    host.fault = undefined;
    beforeSubmit = () =>
      Object.assign(chat.server.world, { scopes: manifestScopes.filter((one) => one !== 'files:read') });
    expect(await submitFile(createUpload('scope.txt', 'x'))).toMatch(/is missing the `?files:read/);
  });

  it('is left out of the form if the app cannot read files, and the other fields still work', {
    tags: 'slow',
  }, async () => {
    const restrictedChat = await startSlackOverSocket(
      createEchoBot(),
      silentLog,
      manifestScopes.filter((scope) => scope !== 'files:read'),
    );
    const ana = restrictedChat.person('Ana');
    await ana.command('/show');
    const messages = await ana.waitForMessages((all) => all.some(({ buttons }) => buttons.includes('Write')));
    await ana.press(messages.find(({ buttons }) => buttons.includes('Write'))!, 'Write');
    const form = await ana.getOpenForm();
    expect(form?.fields).toEqual(['Your words']);
    expect(form?.about).toMatch(/Your notes.*is missing the `files:read`/s);
    await ana.submit({ words: 'only words' });
    expect(
      (await ana.waitForMessages((all) => all.some(({ text }) => text === 'wrote only words'))).at(-1)?.text,
    ).toBe('wrote only words');
    await restrictedChat.close();
  });
});
