/**
 * The Model Context Protocol adapter, which serves AI assistants over standard input and output. It models
 * one user in one direct conversation. `http.ts` gives each member of a running server such a conversation.
 *
 * Read next: `register.ts` (the tools), `decode.ts` and `encode.ts` (calls and results), `answer.ts` (slow
 * replies), `controls.ts` (what may be pressed) and `messenger.ts` (unsolicited messages). Forms are exposed as tools because not every client
 * supports elicitation.
 */
import { McpServer, type ServerContext, type Transport } from '@modelcontextprotocol/server';
import { StdioServerTransport, serveStdio } from '@modelcontextprotocol/server/stdio';
import { mapValues } from 'es-toolkit/object';
import * as z from 'zod';
import type { AppLogger, AssistantEndpointSpec, Bot, PlatformAdapter } from '../../src/chat/adapter.ts';
import { throttleLatest } from '../../src/chat/throttle.ts';
import { describeInvalidValue } from '../../src/lib/validation.ts';
import { McpConversation, type ToolCallSignalAndProgress } from './answer.ts';
import { OfferedControls } from './controls.ts';
import { createMcpEventBase, decodeMcpCommandCall, decodeMcpCommandLine } from './decode.ts';
import { encodeToolResult, type McpMessage } from './encode.ts';
import { MCP_LIMITS } from './limits.ts';
import { createMcpCommandTools, MCP_INTERACTION_TOOLS, MCP_SERVER_INSTRUCTIONS } from './register.ts';
import { createToolAdder, type McpToolConfig } from './tool-list.ts';

export interface McpAdapterOptions {
  readonly bot: Bot;
  /** The logger, which must not write to standard output. */
  readonly log: AppLogger;
  /** The version of Quorum, which the server reports to its client. */
  readonly version: string;
  /** A transport to use instead of standard input and output. */
  readonly transport?: Transport;
  /** How long a tool call waits for its reply, in milliseconds. */
  readonly timeoutMs?: number;
}

export function startMcpAdapter({
  bot,
  log,
  version,
  transport = new StdioServerTransport(),
  timeoutMs = MCP_LIMITS.callTimeoutMs,
}: McpAdapterOptions): PlatformAdapter {
  const conversation = new McpConversation(bot, log, timeoutMs);
  const controls = new OfferedControls();
  const connection = serveStdio(() => createServer(bot, version, conversation, controls), {
    transport,
    onerror: (error) => log.warn({ error: error.name }, 'MCP transport error'),
  });
  return {
    ...conversation.mailbox.messenger,
    isReady: () => true,
    // There is nothing to recover, because the client sees every call end when the connection closes.
    resume: async () => {},
    close: () => connection.close(),
  };
}

export function createServer(
  bot: Bot,
  version: string,
  conversation: McpConversation,
  controls: OfferedControls,
): McpServer {
  const server = new McpServer({ name: 'quorum', version }, { instructions: MCP_SERVER_INSTRUCTIONS });
  const addTool = createToolAdder(server);
  const registerTool = <Input extends z.ZodObject>(
    name: string,
    config: McpToolConfig<Input>,
    run: (args: z.infer<Input>, call: ToolCallSignalAndProgress) => Promise<McpMessage[]>,
  ) =>
    addTool(name, config, async (args, context) => {
      const call = createCallContext(context);
      const replies = await run(args as z.infer<Input>, call).catch((error) =>
        conversation.toErrorMessages(error),
      );
      await call.progress.end();
      if (!call.signal.aborted) {
        const unsolicited = conversation.mailbox
          .drain()
          .map((queued): McpMessage => ({ ...queued, isUnsolicited: true }));
        for (const message of [...replies, ...unsolicited]) controls.record(message);
        return encodeToolResult([...replies, ...unsolicited]);
      }
      // The result of a canceled call is never sent, but its effects may persist, so save the messages for
      // the next call.
      conversation.mailbox.enqueue(replies);
      return encodeToolResult([]);
    });

  for (const commandTool of createMcpCommandTools(bot.commands)) {
    const { tool, description, inputSchema, isReadOnly } = commandTool;
    const annotations = { destructiveHint: !isReadOnly, openWorldHint: false };
    registerTool(tool, { description, inputSchema, annotations }, (args, call) =>
      conversation.answer(decodeMcpCommandCall(commandTool, args), call),
    );
  }
  for (const { name, description, input, endpoint, prompt } of bot.assistantEndpoints ?? []) {
    const annotations = { destructiveHint: false, openWorldHint: false };
    registerTool(name, { description, inputSchema: input as z.ZodObject, annotations }, (args) =>
      conversation.callEndpoint(endpoint, args),
    );
    if (prompt) registerPrompt(server, prompt);
  }
  registerTool('press', MCP_INTERACTION_TOOLS.press, async ({ fields, ...control }, call) => {
    const { action, values = controls.isMenu(control) ? [] : undefined } = control;
    if (fields || conversation.isOpenForm(action, control.message))
      return conversation.submit(action, fields ?? {}, call);
    const event = { ...createMcpEventBase(), action, message: controls.findMessage({ ...control, values }) };
    return conversation.answer(
      values ? { ...event, kind: 'choose', values } : { ...event, kind: 'press' },
      call,
    );
  });
  registerTool('say', MCP_INTERACTION_TOOLS.say, (args, call) =>
    conversation.answer({ ...createMcpEventBase(), kind: 'message', ...args }, call),
  );
  registerTool('command', MCP_INTERACTION_TOOLS.command, (args, call) =>
    conversation.answer(decodeMcpCommandLine(args), call),
  );
  registerTool('wait', MCP_INTERACTION_TOOLS.wait, () => conversation.wait());
  return server;
}

function registerPrompt(server: McpServer, prompt: NonNullable<AssistantEndpointSpec['prompt']>): void {
  const argsSchema = z.object(
    mapValues(prompt.arguments, (summary) =>
      z.string().max(100, { error: describeInvalidValue }).optional().describe(summary),
    ),
  );
  server.registerPrompt(
    prompt.name,
    { description: prompt.description, argsSchema: argsSchema.default({}) },
    (args) => {
      const choices = Object.entries(args).flatMap(([name, value]) =>
        value ? `Use this ${name}: ${value}` : [],
      );
      return {
        messages: [{ role: 'user', content: { type: 'text', text: [prompt.text, ...choices].join('\n\n') } }],
      };
    },
  );
}

function createCallContext({ mcpReq: { signal, notify, _meta } }: ServerContext): ToolCallSignalAndProgress {
  const progressToken = _meta?.progressToken;
  let updateCount = 0;
  return {
    signal,
    progress: throttleLatest(async (message) => {
      if (progressToken === undefined) return;
      const params = { progressToken, progress: ++updateCount, message };
      // This fails only if the client has disconnected.
      await notify({ method: 'notifications/progress', params }).catch(() => {});
    }, MCP_LIMITS.progressIntervalMs),
  };
}
