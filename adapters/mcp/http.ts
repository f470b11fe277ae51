/**
 * Serves MCP over Streamable HTTP, behind the checks in `adapters/web/assistants.ts`. Every request gets a new MCP server,
 * so what must outlast it is kept here for each member. That state is in memory, whereas progress is in the store.
 */
import { createMcpHandler } from '@modelcontextprotocol/server';
import { LRUCache } from 'lru-cache';
import type { AppLogger, Bot, Inbox, Messenger } from '../../src/chat/adapter.ts';
import { type AssistantRequest, toAssistantUser } from '../../src/chat/assistant-tokens.ts';
import { type NamedUser, type Reply, text } from '../../src/chat/index.ts';
import { getCallWorkspaceId, type MessengerCalls, wrapMessenger } from '../../src/chat/wrap-messenger.ts';
import { McpConversation, type McpSender } from './answer.ts';
import { OfferedControls } from './controls.ts';
import { createServer } from './index.ts';
import { MCP_LIMITS } from './limits.ts';
import { createMcpMailbox } from './messenger.ts';

export interface McpHttpAdapter {
  readonly messenger: Messenger;
  serve(request: AssistantRequest): Promise<Response>;
}

interface McpHttpAdapterOptions {
  readonly bot: Bot;
  readonly log: AppLogger;
  /** Applies the limits on unfinished events. */
  readonly inbox: Inbox;
  readonly version: string;
  /** How long a tool call waits for its reply, in milliseconds. */
  readonly timeoutMs?: number;
}

interface MemberState {
  readonly conversation: McpConversation;
  readonly controls: OfferedControls;
  /** Checks the token of the member's latest request. */
  isAuthorized?(): Promise<boolean>;
}

const UNAUTHORIZED_MESSAGE = 'I couldn’t confirm that your token is still valid.';

export function createMcpHttpAdapter({
  bot,
  log,
  inbox,
  version,
  timeoutMs = MCP_LIMITS.callTimeoutMs,
}: McpHttpAdapterOptions): McpHttpAdapter {
  const members = new LRUCache<string, MemberState>({
    max: MCP_LIMITS.conversations,
    ttl: MCP_LIMITS.idleConversationMs,
    ttlAutopurge: true,
    updateAgeOnGet: true,
  });

  function getMember(id: string): MemberState {
    const existing = members.get(id);
    if (existing) return existing;
    const guardedBot = guardBot(bot, inbox, async () => (await member.isAuthorized?.()) === true);
    const member: MemberState = {
      conversation: new McpConversation(guardedBot, log, timeoutMs, toSender({ id, name: '' })),
      controls: new OfferedControls(),
    };
    members.set(id, member);
    return member;
  }

  const handler = createMcpHandler(
    ({ authInfo }) => {
      if (!authInfo) throw new Error('An MCP request was not authenticated.');
      const { conversation, controls } = getMember(authInfo.clientId);
      return createServer(bot, version, conversation, controls);
    },
    {
      maxSubscriptions: MCP_LIMITS.conversations,
      onerror: (error) => log.debug({ error: error.name }, 'an MCP request was rejected'),
    },
  );
  // This mailbox only supplies the list of methods. Every call goes to a member's own.
  const template = createMcpMailbox(toSender({ id: '', name: '' }).channelRef);
  const messenger = wrapMessenger(template.messenger, {
    default(next, method, args) {
      // A command's options can name any channel, but never another workspace.
      const { conversation } = getMember(getCallWorkspaceId(method, args).replace(/^@/, ''));
      const calls: MessengerCalls = conversation.mailbox.messenger;
      return calls[method]?.(...args) ?? next(...args);
    },
  });

  return {
    serve({ request, body, assistant, networkId, isAuthorized }) {
      const member = getMember(assistant.id);
      member.isAuthorized = isAuthorized;
      // Every event saves its user's name, so an outdated one would undo a change of name.
      member.conversation.sender = { ...toSender(assistant), networkId };
      return handler.fetch(request, {
        parsedBody: body,
        authInfo: { token: '', clientId: assistant.id, scopes: [] },
      });
    },
    messenger,
  };
}

/** The server's time zone says nothing about the member's, so none is reported. */
function toSender(assistant: NamedUser): McpSender {
  const user = toAssistantUser(assistant);
  const { platform, workspaceId } = user;
  return {
    user,
    channelRef: { platform, workspaceId, channel: workspaceId, isDirect: true },
    timezone: undefined,
  };
}

/** Admits each call when its turn comes. One that was queued before an erasure would otherwise create the learner again. */
const guardBot = (bot: Bot, inbox: Inbox, isAuthorized: () => Promise<boolean>): Bot => ({
  ...bot,
  async handle(event, onProgress) {
    if (!(await isAuthorized().catch(() => false))) return reject(UNAUTHORIZED_MESSAGE);
    const ackMode = bot.getAckMode(event);
    const overload = inbox.checkOverload?.(event, ackMode);
    if (overload) return reject(`${overload.reason} Please try again in a minute.`);
    return new Promise((resolve) =>
      inbox.accept(event, ackMode, {}, () => bot.handle(event, onProgress).then(resolve)),
    );
  },
  callEndpoint: async (request) =>
    (await isAuthorized().catch(() => false))
      ? bot.callEndpoint(request)
      : { failure: 'forbidden', message: UNAUTHORIZED_MESSAGE },
});

const reject = (message: string): Reply => ({ blocks: [text(message)], private: true, isRejection: true });
