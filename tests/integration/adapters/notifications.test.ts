/** An edit notifies nobody, so a public reply that mentions someone must arrive as a new message. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import type { Bot, Inbox, UnansweredChatEvent } from '../../../src/chat/adapter.ts';
import { createNonDurableInbox } from '../../../src/chat/inbox.ts';
import { buttons, type ChatEvent, mention, type Reply, reply, text } from '../../../src/chat/index.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import {
  closeOpenResources,
  createScriptedDiscordBot,
  openResources,
} from '../../support/discord/scripted-bot.ts';
import type { TestChat } from '../../support/platforms/test-chat.ts';
import { silentLog } from '../../support/runner/log.ts';
import { containsText } from '../../support/runner/wait.ts';
import { manifestScopes, startSlackOverSocket } from '../../support/slack/start.ts';
import { joinWebAppOverHttp } from '../../support/web/web-http-user.ts';
import { startTestWebApp } from '../../support/web/web-server.ts';

afterEach(closeOpenResources);

async function startDiscord(bot: Bot, inbox: Inbox) {
  const server = await startFakeDiscord();
  openResources.push(server);
  const { token, apiUrl } = server;
  const adapter = await startDiscordAdapter({ bot, inbox, log: silentLog, token, apiUrl });
  return { server, adapter, person: server.person, close: () => adapter.close() };
}

const startSlack = (bot: Bot, inbox: Inbox) => startSlackOverSocket(bot, silentLog, manifestScopes, inbox);

/** Creates a bot that shows a placeholder before each reply, and whose buttons edit their message. */
function createRecoverableBot(buildReply: (event: ChatEvent) => Reply) {
  const bot: Bot = {
    ...createScriptedDiscordBot(),
    getAckMode: ({ kind }) => (kind === 'press' ? { type: 'update' } : { type: 'reply', private: false }),
    async handle(event, onProgress) {
      onProgress?.(reply(text('One moment')));
      return buildReply(event);
    },
  };
  const { accept, ...rest } = createNonDurableInbox(silentLog);
  const answered = Promise.withResolvers<UnansweredChatEvent>();
  const resumed = Promise.withResolvers<Parameters<Inbox['resume']>[1]>();
  const inbox: Inbox = {
    ...rest,
    accept(event, ackMode, replyContext, answer) {
      const accepted = accept(event, ackMode, replyContext, answer);
      void accepted.done.then(() => answered.resolve({ event, replyContext, at: Date.now() }));
      return accepted;
    },
    resume: async (_platform, answer) => resumed.resolve(answer),
  };
  /** Answers the first event again, as the next process does after a crash. */
  async function recover() {
    const [pending, answer] = await Promise.all([answered.promise, resumed.promise]);
    await answer({ ...pending, event: { ...pending.event, crashedAttemptCount: 1 } });
  }
  return { bot, inbox, answered: answered.promise, recover };
}

async function setUp<Chat extends TestChat>(
  start: (bot: Bot, inbox: Inbox) => Promise<Chat>,
  buildReply: (event: ChatEvent) => Reply,
) {
  const { bot, inbox, answered, recover } = createRecoverableBot(buildReply);
  const chat = await start(bot, inbox);
  openResources.push(chat);
  await chat.adapter.resume?.();
  const ana = chat.person('Ana');
  return {
    chat,
    ana,
    read: () => ana.waitForMessages(() => true),
    /** Runs the command, and returns its event once the adapter has finished with it. */
    async ask() {
      await ana.command('/ask anything');
      return (await answered).event;
    },
    recover,
  };
}

/** A command that opens a thread runs again after a crash, so its words may differ. */
const buildInvitation = ({ user, crashedAttemptCount = 0 }: ChatEvent): Reply => ({
  blocks: [mention(user), text(`Invitation ${crashedAttemptCount}`)],
  thread: { title: 'Interview', firstMessage: [text('Welcome')] },
});

describe.each([
  ['Discord', startDiscord],
  ['Slack', startSlack],
])('a mention on %s', (_, start) => {
  it('notifies once from a reply, which opens its thread, even after a crash', async () => {
    const { ask, read, recover } = await setUp<TestChat>(start, buildInvitation);
    const { user } = await ask();
    const seen = await read();
    expect(seen).toMatchObject([{ notified: [user.id], private: false }, { thread: seen[0]?.id }]);
    await recover();
    expect(await read()).toEqual(seen);
  });

  it('notifies a role', async () => {
    const { ask, read } = await setUp<TestChat>(start, () =>
      reply({ kind: 'mention', users: [], group: '42' }),
    );
    await ask();
    expect(await read()).toMatchObject([{ notified: ['42'] }]);
  });

  it('notifies nobody from an edit, which sends no message', async () => {
    const { chat, ana, ask, read } = await setUp<TestChat>(start, ({ kind, user }) =>
      kind === 'press'
        ? reply(mention(user), text('Joined'))
        : reply(buttons({ action: 'join', label: 'Join' })),
    );
    const { user, channelRef } = await ask();
    const card = (await read())[0]!;
    await ana.press(card, 'Join');
    await ana.waitForMessages(containsText('Joined'));
    await chat.adapter.edit({ channelRef, messageId: card.id }, reply(mention(user), text('Booked')));
    expect(await ana.waitForMessages(containsText('Booked'))).toMatchObject([{ id: card.id, notified: [] }]);
  });
});

it.each([
  ['deleting the placeholder', 'DELETE'],
  ['sending the reply', 'POST'],
])('notifies once on Discord if the response to %s is lost', async (_, method) => {
  const { chat, ask, read } = await setUp(startDiscord, buildInvitation);
  chat.server.fail({ method, path: /webhooks/, status: 502, afterwards: true });
  const { user } = await ask();
  expect(await read()).toMatchObject([{ notified: [user.id] }, { text: 'Welcome' }]);
  expect(chat.person('Ana').countLoadingMessages()).toBe(0);
});

it('notifies on Discord after a crash between deleting the placeholder and replying', async () => {
  // An empty reply stops at the same point.
  const { ask, read, recover } = await setUp(startDiscord, (event) =>
    event.crashedAttemptCount ? buildInvitation(event) : reply(),
  );
  const { user } = await ask();
  expect(await read()).toEqual([]);
  await recover();
  expect(await read()).toMatchObject([{ notified: [user.id] }, { text: 'Welcome' }]);
});

it('notifies once on Discord if the interaction has expired by the restart', async () => {
  const { chat, ask, read, recover } = await setUp(startDiscord, buildInvitation);
  const { user } = await ask();
  chat.server.expireInteractions();
  await recover();
  expect(await read()).toMatchObject([{ notified: [user.id] }, { text: 'Welcome' }]);
});

it('sends a mention in the web app as one new message, even after a crash', async () => {
  const { bot, inbox, answered, recover } = createRecoverableBot(buildInvitation);
  const app = await startTestWebApp({ bot, inbox });
  openResources.push(app);
  await app.resume?.();
  const append = vi.spyOn(app.store, 'append');
  const ana = await joinWebAppOverHttp(app.url, 'Ana', 'general');
  await ana.sendOnce('/ask anything');
  await answered;
  expect(JSON.stringify(append.mock.calls)).toMatch(/One moment.*Invitation 0.*Welcome/);
  await recover();
  expect(await ana.listBotReplies()).toEqual([expect.stringContaining('Invitation 0')]);
  const thread = await ana.messages((await ana.messages()).at(-1)?.id);
  expect(JSON.stringify(thread).match(/Welcome/g)).toHaveLength(1);
});
