/** Converts tool arguments into chat events. */
import { randomUUID } from 'node:crypto';
import type { Attachment } from '../../src/chat/attachments.ts';
import type { ChannelRef, ChatEvent, ChatUser, Form } from '../../src/chat/index.ts';
import { UserError } from '../../src/chat/user-error.ts';
import { nameByPath, validateInput } from '../../src/lib/validation.ts';
import { createFormSchema, type McpCommandTool, type McpUpload } from './register.ts';

/** The conversation over stdio. Over HTTP, `McpConversation` replaces it and its user with the member's own. */
const MCP_CHANNEL: ChannelRef = {
  platform: 'mcp',
  workspaceId: 'assistant',
  channel: 'assistant',
  isDirect: true,
};
export const MCP_USER: ChatUser = {
  platform: 'mcp',
  workspaceId: MCP_CHANNEL.workspaceId,
  id: 'owner',
  name: 'Learner',
};
// The server runs on the user's own machine, so its time zone is theirs.
const timezone = new Intl.DateTimeFormat().resolvedOptions().timeZone;

/**
 * Creates the fields that all events share. The id is random because request ids restart with each
 * connection.
 */
export const createMcpEventBase = () => ({
  id: randomUUID(),
  channelRef: MCP_CHANNEL,
  user: MCP_USER,
  timezone,
});

export function decodeMcpCommandCall({ command }: McpCommandTool, args: object): ChatEvent {
  const { values: options, files } = separateFiles<string | number | boolean>(args);
  return { ...createMcpEventBase(), kind: 'command', ...command, options, files };
}

/** Decodes a command that is written as in chat, such as `/design help`. */
export function decodeMcpCommandLine({
  line: text,
  ...upload
}: {
  line: string;
  file?: McpUpload | undefined;
}): ChatEvent {
  const [, name = '', argumentText = ''] = /^\/?(\S*)\s*([\s\S]*)$/.exec(text) ?? [];
  return {
    ...createMcpEventBase(),
    kind: 'command',
    name: name.toLowerCase(),
    argumentText,
    files: separateFiles(upload).files,
  };
}

/** @throws UserError if the form is not open or the fields are invalid. */
export function decodeMcpFormSubmission(form: Form | undefined, args: object, message?: string): ChatEvent {
  if (!form)
    throw new UserError("That form isn't open. Press its button, then submit the same fields again.");
  const parsed = validateInput(createFormSchema(form), args, nameByPath);
  if (parsed.problem !== undefined) throw new UserError(`The form is still open.\n${parsed.problem}`);
  const { values: fields, files } = separateFiles<string | string[]>(parsed.data);
  // Chat platforms submit an empty string for a blank text field, so do the same here.
  for (const { kind, name } of form.fields) if (kind === 'line' || kind === 'paragraph') fields[name] ??= '';
  return { ...createMcpEventBase(), kind: 'submit', action: form.action, fields, files, message };
}

function separateFiles<Value>(args: object) {
  const values: Record<string, Value> = {};
  const files: Record<string, Attachment[]> = {};
  for (const [name, value] of Object.entries(args))
    if (typeof value === 'object' && !Array.isArray(value)) files[name] = [toAttachment(value)];
    else values[name] = value;
  return { values, files };
}

function toAttachment({ name, content, encoding }: McpUpload): Attachment {
  const bytes = Buffer.from(content, encoding);
  return { name, sizeBytes: bytes.length, read: async () => bytes };
}
