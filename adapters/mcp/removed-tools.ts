import { isJSONRPCRequest, type Transport } from '@modelcontextprotocol/server';

/** The tools that no longer exist, with the commands that they ran. Each command still names its replacement. */
const COMMANDS_BY_REMOVED_TOOL = new Map([
  ['design_run', '/design run'],
  ['design_break', '/design break'],
]);

/**
 * Turns a call of a removed tool into a call of the `command` tool, for clients that have cached the tool list. The SDK
 * can't answer a tool without listing it, so this wraps the message handler of a transport that is already being served.
 */
export function redirectRemovedTools(transport: Transport): void {
  const { onmessage } = transport;
  transport.onmessage = (message, extra) => {
    const isToolCall = isJSONRPCRequest(message) && message.method === 'tools/call';
    const line = isToolCall && COMMANDS_BY_REMOVED_TOOL.get(String(message.params?.name));
    onmessage?.(
      line ? { ...message, params: { ...message.params, name: 'command', arguments: { line } } } : message,
      extra,
    );
  };
}
