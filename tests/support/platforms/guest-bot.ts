/** The whole bot as a guest of the local Discord or Slack server, through the real client. */

import { onTestFinished, vi } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import type { AppServices } from '../../../src/app/services.ts';
import type { Bot, PlatformAdapter } from '../../../src/chat/adapter.ts';
import { createNonDurableInbox, type Inbox } from '../../../src/chat/inbox.ts';
import type { Reply } from '../../../src/chat/index.ts';
import { buildRoutine } from '../../../src/features/help/index.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { withWelcomeMessage } from '../../../src/pipeline/welcome.ts';
import { startFakeDiscord } from '../discord/index.ts';
import { allCommands } from '../group/index.ts';
import { createErrorCollectingLog } from '../runner/log.ts';
import { createErrorList } from '../runner/unexpected-errors.ts';
import { MAIN_SLACK_CHANNEL_ID } from '../slack/driver.ts';
import { buildMemberJoinedEvent } from '../slack/payloads.ts';
import { manifestScopes, startSlackOverSocket } from '../slack/start.ts';
import type { TestChatUser, VisibleMessage } from './test-chat.ts';

function createObservedBot(services: AppServices, getAdapter: () => PlatformAdapter) {
  const notices: string[] = [];
  const log = {
    ...createErrorCollectingLog(createErrorList()),
    info: (_: object, line: string) => void notices.push(line),
  };
  const inner = withWelcomeMessage(
    createBot(allCommands, { ...services, messenger: getAdapter }, log),
    services.store,
    (event) => buildRoutine({ ...services, ...event }),
  );
  /** What came of each event, in order. */
  const outcomes: (Reply | 'form' | undefined)[] = [];
  const bot: Bot = {
    ...inner,
    getAckMode(event) {
      const mode = inner.getAckMode(event);
      if (mode.type === 'form') outcomes.push('form');
      return mode;
    },
    async handle(event, onProgress) {
      const reply = await inner.handle(event, onProgress);
      outcomes.push(reply);
      return reply;
    },
  };
  const { accept, ...rest } = createNonDurableInbox(log);
  let shown: Promise<unknown> | undefined;
  const inbox: Inbox = {
    ...rest,
    accept(...args) {
      const accepted = accept(...args);
      shown = accepted.done;
      return accepted;
    },
  };
  /** Does something, and returns what came of it once the platform shows that. */
  async function waitForOutcome(act: () => Promise<void>) {
    outcomes.length = 0;
    await act();
    await vi.waitUntil(() => outcomes.length > 0, { timeout: 60_000, interval: 5 });
    await shown;
    return outcomes[0];
  }
  return { bot, log, inbox, notices, waitForOutcome };
}

export async function startInDiscord(services: AppServices, messageContent = true) {
  const observed = createObservedBot(services, (): PlatformAdapter => adapter);
  const server = await startFakeDiscord({ messageContent });
  const { apiUrl, token, world, gateway } = server;
  const adapter = await startDiscordAdapter({ ...observed, token, apiUrl });
  onTestFinished(() => adapter.close().then(server.close));
  return {
    ...observed,
    server,
    adapter,
    organizer: server.person('Olga', { manager: true }),
    member: server.person('Ben'),
    otherChannel: world.channel('second', world.home).id,
    async invite() {
      gateway.guild(world.home, 'left');
      gateway.guild(world.home, 'joined');
    },
  };
}

export async function startInSlack(services: AppServices) {
  const observed = createObservedBot(services, (): PlatformAdapter => chat.adapter);
  const chat = await startSlackOverSocket(observed.bot, observed.log, manifestScopes, observed.inbox);
  onTestFinished(() => chat.close());
  const { server } = chat;
  const otherChannel = 'C0OTHER0001';
  server.world.channels.get(otherChannel)!.members.add(server.world.bot.user);
  Object.assign(chat.person('Olga').user, { admin: true });
  return {
    ...observed,
    server,
    adapter: chat.adapter,
    organizer: chat.person('Olga'),
    member: chat.person('Ben'),
    otherChannel,
    async invite() {
      await server.deliver(
        'events_api',
        buildMemberJoinedEvent(server.world.bot.user, MAIN_SLACK_CHANNEL_ID),
      );
    },
  };
}

export const GUEST_PLATFORMS = [
  ['Discord', startInDiscord],
  ['Slack', startInSlack],
] as const;

export const listMessages = (user: TestChatUser) => user.waitForMessages(() => true);

/** Returns the message with the expected text that an action adds or changes. */
export async function waitForChange(
  user: TestChatUser,
  expected: RegExp,
  act: () => Promise<unknown>,
): Promise<VisibleMessage> {
  const before = new Map((await listMessages(user)).map(({ id, text }) => [id, text]));
  const isMatch = ({ id, text }: VisibleMessage) => before.get(id) !== text && expected.test(text);
  await act();
  const seen = await user.waitForMessages((all) => all.some(isMatch));
  return seen.findLast(isMatch)!;
}

export const run = (user: TestChatUser, line: string, expected: RegExp) =>
  waitForChange(user, expected, () => user.command(line));

export const press = (user: TestChatUser, message: VisibleMessage, label: string, expected: RegExp) =>
  waitForChange(user, expected, () => user.press(message, label));

/** Presses a button, and submits the form that it opens. */
export const fill = (
  user: TestChatUser,
  message: VisibleMessage,
  label: string,
  fields: Record<string, string>,
  expected: RegExp,
) =>
  waitForChange(user, expected, async () => {
    await user.press(message, label);
    await user.getOpenForm();
    await user.submit(fields);
  });
