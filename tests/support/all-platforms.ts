import { startDiscordAdapter } from '../../adapters/discord/index.ts';
import { createAppCore } from '../../src/app/create-core.ts';
import { createInbox } from '../../src/bot/inbox.ts';
import { createBot } from '../../src/bot/index.ts';
import type { Bot, PlatformAdapter } from '../../src/chat/adapter.ts';
import { startFakeDiscord } from './discord/index.ts';
import { createErrorCollectingLog, silentLog } from './log.ts';
import { manifestScopes, startSlackOverSocket } from './slack/start.ts';
import { createErrorList } from './unexpected-errors.ts';
import type { TestWebAppOptions } from './web-server.ts';

type WebAdapter = PlatformAdapter & { readonly url: string };

/** Starts the complete bot on the fake Discord, the fake Slack and the web app, with an outbox for each. */
export async function startOnAllPlatforms(
  database: string,
  serve: (bot: Bot, options: TestWebAppOptions) => Promise<WebAdapter>,
  random = () => 0.3,
) {
  const adapters: PlatformAdapter[] = [];
  const { services, commands } = await createAppCore(database, silentLog, {
    now: Date.now,
    outbox: (name) => adapters.find(({ platform }) => platform === name),
  });
  const bot = createBot(commands, { ...services, random }, createErrorCollectingLog(createErrorList()));
  const inbox = createInbox({ ...services, log: silentLog });
  const discord = await startFakeDiscord();
  const { apiUrl, token, guildId } = discord;
  const gateway = await startDiscordAdapter({ bot, inbox, log: silentLog, token, apiUrl, guildId });
  const slack = await startSlackOverSocket(bot, silentLog, manifestScopes, inbox);
  const page = await serve(bot, { inbox, store: services.store.webChat });
  adapters.push(gateway, slack.adapter, page);
  const close = async () => {
    for (const resource of [gateway, discord, slack, page, services.workers, services.store])
      await resource.close();
  };
  return { discord, slack, page, store: services.store, close };
}
