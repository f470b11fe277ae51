/** Drives the MCP adapter through the protocol's official client, as an AI assistant would for its user. */
import assert from 'node:assert/strict';
import {
  type CallToolResult,
  Client,
  StreamableHTTPClientTransport,
  type Transport,
} from '@modelcontextprotocol/client';
import { InMemoryTransport } from '@modelcontextprotocol/server';
import pino from 'pino';
import type { StructuredMcpMessage, SuggestedMcpToolCall } from '../../../adapters/mcp/encode.ts';
import { startMcpAdapter } from '../../../adapters/mcp/index.ts';
import type { Bot } from '../../../src/chat/adapter.ts';
import { waitForVisibleMessages } from '../runner/wait.ts';
import type { TestChat, TestChatUser, VisibleMessage } from './test-chat.ts';

export const getResultMessages = (result: CallToolResult): StructuredMcpMessage[] =>
  (result.structuredContent as { messages: StructuredMcpMessage[] }).messages;
export const getResultText = ({ content }: CallToolResult): string =>
  content.flatMap((part) => (part.type === 'text' ? part.text : [])).join('\n');
export const getResultImages = ({ content }: CallToolResult): Buffer[] =>
  content.flatMap((part) => (part.type === 'image' ? [Buffer.from(part.data, 'base64')] : []));

const getCallKind = ({ tool, options, fields }: SuggestedMcpToolCall) =>
  options ? 'choose' : fields ? 'submit' : tool;

export function createToolCaller(client: Client) {
  const call = (name: string, args: object = {}) => client.callTool({ name, arguments: { ...args } });
  const follow = (from: readonly StructuredMcpMessage[], labelOrKind: string, extraArgs: object = {}) => {
    const next = from
      .flatMap((m) => m.next)
      .find((one) => one.label === labelOrKind || getCallKind(one) === labelOrKind);
    if (!next) throw new Error(`no ${labelOrKind} in ${JSON.stringify(from)}`);
    return call(next.tool, { ...next.arguments, ...extraArgs });
  };
  return { call, follow };
}

export const MCP_REVISIONS = ['2025-11-25', '2026-07-28'] as const;

export const createHttpTransport = (serverUrl: string, token: string) =>
  new StreamableHTTPClientTransport(new URL('/mcp', serverUrl), {
    requestInit: { headers: { authorization: `Bearer ${token}` } },
  });

/** @throws Error if the server doesn't agree to the revision. */
export async function connectAssistant(
  transport: Transport,
  revision: (typeof MCP_REVISIONS)[number] = '2025-11-25',
) {
  const client = new Client(
    { name: 'test', version: '1' },
    revision === '2026-07-28' ? { versionNegotiation: { mode: 'auto' } } : {},
  );
  await client.connect(transport);
  assert.equal(client.getNegotiatedProtocolVersion(), revision);
  const caller = createToolCaller(client);
  return { ...caller, client, run: (line: string) => caller.call('command', { line }).then(getResultText) };
}

export async function connectMcpClient(bot: Bot, timeoutMs?: number) {
  const [clientTransport, transport] = InMemoryTransport.createLinkedPair();
  const adapter = startMcpAdapter({
    bot,
    log: pino({ level: 'silent' }),
    version: '1.0.0',
    transport,
    timeoutMs,
  });
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(clientTransport);
  return { adapter, client, ...createToolCaller(client) };
}

export async function createMcpTestChat(bot: Bot): Promise<TestChat> {
  const { adapter, call, follow } = await connectMcpClient(bot, 20);
  const messages = new Map<string, StructuredMcpMessage & VisibleMessage>();
  const recordResult = (result: CallToolResult) => {
    const bytes = getResultImages(result);
    for (const message of getResultMessages(result))
      messages.set(message.id, {
        ...message,
        private: true,
        edited: messages.has(message.id),
        images: [...message.text.matchAll(/^Image: (.*)/gm)].map(([, alt = '']) => ({
          name: '',
          alt,
          bytes: bytes.shift()!,
        })),
        buttons: message.next.filter((one) => getCallKind(one) === 'press').map(({ label }) => label),
        options: message.next.flatMap(({ options = [] }) => options.map(({ label }) => label)),
      });
  };
  const findOpenForm = () => [...messages.values()].findLast(({ next }) => next[0]?.fields)!;
  const person: TestChatUser = {
    command: (line) => call('command', { line }).then(recordResult),
    press: ({ id }, label) => follow([messages.get(id)!], label).then(recordResult),
    choose: ({ id }, values) => follow([messages.get(id)!], 'choose', { values }).then(recordResult),
    async getOpenForm() {
      const { label, fields } = findOpenForm().next[0] as SuggestedMcpToolCall & {
        fields: { properties: object };
      };
      return { title: label, about: findOpenForm().text, fields: Object.keys(fields.properties) };
    },
    submit(values, files = {}) {
      const fields: Record<string, unknown> = { ...values };
      for (const [field, { name, bytes }] of Object.entries(files))
        fields[field] = { name, content: Buffer.from(bytes).toString() };
      return follow([findOpenForm()], 'submit', { fields }).then(recordResult);
    },
    mention: (text) => call('say', { text }).then(recordResult),
    waitForMessages: (isDone) =>
      waitForVisibleMessages(async () => {
        if (!isDone([...messages.values()])) recordResult(await call('wait'));
        return [...messages.values()];
      }, isDone),
  };
  return { adapter, person: () => person, close: adapter.close };
}
