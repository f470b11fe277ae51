import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import type { AppLogger, Bot, CommandSpec } from '../../../src/chat/adapter.ts';
import type { AckMode, ChatEvent, Reply } from '../../../src/chat/index.ts';
import { reply, text } from '../../../src/chat/index.ts';
import type { VisibleMessage } from '../platforms/test-chat.ts';
import { type FakeDiscordServer, startFakeDiscord } from './index.ts';

/** Shared setup for Discord adapter tests: a scripted bot connected to its own fake Discord. */

/** Creates a log that collects its output as lines. */
export function createLineLog(): { log: AppLogger; lines: string[] } {
  const lines: string[] = [];
  const createLevelLogger = (level: string) => (details: object, message: string) => {
    lines.push(`${level} ${message} ${JSON.stringify(details)}`);
  };
  return {
    lines,
    log: {
      debug: createLevelLogger('debug'),
      info: createLevelLogger('info'),
      warn: createLevelLogger('warn'),
      error: createLevelLogger('error'),
    },
  };
}

const option = (name: string, type: CommandSpec['options'][number]['type'], extra = {}) => ({
  ...{ name, type, summary: `The ${name}`, required: false, hasAutocomplete: false },
  ...extra,
});
export const SCRIPTED_COMMANDS: readonly CommandSpec[] = [
  {
    name: 'ask',
    summary: 'Asks.',
    options: [option('words', 'string', { required: true, hasAutocomplete: true })],
  },
  {
    name: 'tell',
    summary: 'Tells.',
    options: [],
    subcommands: [
      { name: 'number', summary: 'A number.', options: [option('n', 'integer', { hasAutocomplete: true })] },
      { name: 'code', summary: 'A file.', options: [option('file', 'file'), option('to', 'member')] },
    ],
  },
];

export interface BotScript {
  readonly commands?: readonly CommandSpec[];
  readonly plan?: (event: ChatEvent) => AckMode;
  readonly handle?: (...args: Parameters<Bot['handle']>) => Promise<Reply | undefined> | Reply | undefined;
  readonly complete?: Bot['complete'];
}

/** Creates a bot that follows the script and handles each event once. */
export function createScriptedDiscordBot({
  commands = SCRIPTED_COMMANDS,
  plan,
  handle,
  complete,
}: BotScript = {}): Bot & { received: ChatEvent[] } {
  const received: ChatEvent[] = [];
  return {
    received,
    commands,
    callEndpoint: async () => ({ failure: 'unknown', message: 'This bot has no endpoints.' }),
    isListening: async () => false,
    getAckMode: plan ?? (() => ({ type: 'reply', private: false })),
    async handle(event, onProgress) {
      if (received.some((h) => h.id === event.id)) return undefined;
      received.push(event);
      return handle
        ? handle(event, onProgress)
        : reply(text(`answer to ${'options' in event ? event.options?.words : event.kind}`));
    },
    complete: complete ?? (async () => []),
  };
}

export const openResources: { close(): Promise<void> }[] = [];
/** Closes everything that a test opened, in reverse order. Call it from `afterEach`. */
export async function closeOpenResources(): Promise<void> {
  while (openResources.length > 0) await openResources.pop()!.close();
}

export async function setUpDiscordTest(
  script: BotScript = {},
  options: Parameters<typeof startFakeDiscord>[0] = {},
) {
  const server = await startFakeDiscord(options);
  openResources.push(server);
  const bot = createScriptedDiscordBot(script);
  const { log, lines } = createLineLog();
  const adapter = await startDiscordAdapter({
    bot,
    log,
    token: server.token,
    apiUrl: server.apiUrl,
    retryDelaysMs: [20, 50, 100, 200],
  });
  openResources.push(adapter);
  return { server, bot, adapter, lines, ana: server.person('Ana'), ben: server.person('Ben') };
}

export const filterByText = (seen: readonly VisibleMessage[], content: string) =>
  seen.filter((m) => m.text.includes(content));
export const waitBriefly = () => new Promise((r) => setTimeout(r, 120));
export const getMainDiscordChannel = (server: FakeDiscordServer) =>
  ({ platform: 'discord', workspaceId: server.guildId, channel: server.channelId }) as const;
