/**
 * Encodes messages as a tool result. Clients give their model either the text or the structured content, so
 * each must be complete.
 */

import { isUtf8 } from 'node:buffer';
import type { CallToolResult, ContentBlock } from '@modelcontextprotocol/server';
import { escapeMarkdown } from '@quorum/util';
import * as z from 'zod';
import {
  type Form,
  listTableRows,
  type MessageBlock,
  type Reply,
  type SelectOption,
  toPlainText,
} from '../../src/chat/index.ts';
import { MCP_LIMITS } from './limits.ts';
import { createFormSchema } from './register.ts';

export interface McpMessage extends Pick<Reply, 'blocks' | 'isRejection'> {
  /** A message replaces any earlier message with the same id. */
  readonly id: string;
  readonly form?: Form;
  /** True if the final reply is not ready yet. */
  readonly pending?: true;
  /** True if the message is not a reply to the call whose result carries it. */
  readonly isUnsolicited?: true;
}

/** A tool call that the assistant can make next. */
export interface SuggestedMcpToolCall {
  readonly label: string;
  readonly tool: 'press' | 'wait';
  readonly arguments: { readonly action?: string; readonly message?: string };
  /** The choices for the `values` argument. */
  readonly options?: readonly SelectOption[];
  /** The JSON Schema of the `fields` argument. */
  readonly fields?: object;
  readonly note?: string;
}

/** An element of `structuredContent.messages`. */
export interface StructuredMcpMessage {
  readonly id: string;
  readonly text: string;
  readonly next: readonly SuggestedMcpToolCall[];
}

export function encodeToolResult(messages: readonly McpMessage[]): CallToolResult {
  const remainingBytes = { image: MCP_LIMITS.imageBytes, file: MCP_LIMITS.fileBytes };
  const content: ContentBlock[] = [];
  const structured = messages.map((message): StructuredMcpMessage => {
    const paragraphs = [message.isUnsolicited ? 'In the meantime:' : '', ...message.blocks.map(toMarkdown)];
    const attached: ContentBlock[] = [];
    for (const block of message.blocks) {
      if (!('bytes' in block)) continue;
      const { kind, name, bytes } = block;
      if (bytes.length > remainingBytes[kind])
        paragraphs.push(
          `${name} was omitted because it is ${bytes.length} bytes and this result has room for only ${remainingBytes[kind]}.`,
        );
      else {
        remainingBytes[kind] -= bytes.length;
        attached.push(encodeAttachment(block));
      }
    }
    const text = paragraphs.filter(Boolean).join('\n\n');
    const next = listFollowUpCalls(message);
    const calls = next.length > 0 ? `\n\nNext:\n${next.map(formatFollowUpCall).join('\n')}` : '';
    content.push({ type: 'text', text: text + calls }, ...attached);
    return { id: message.id, text, next };
  });
  return {
    content: content.length > 0 ? content : [{ type: 'text', text: 'There is nothing new to show.' }],
    structuredContent: { messages: structured },
    isError: messages.some(({ isRejection, isUnsolicited }) => isRejection && !isUnsolicited),
  };
}

function toMarkdown(block: MessageBlock): string {
  switch (block.kind) {
    case 'heading':
      return `## ${escapeMarkdown(block.text)}`;
    case 'code': {
      const fence = (block.source.match(/`{3,}/g) ?? []).sort().at(-1)?.concat('`') ?? '```';
      return `${fence}${block.language ?? ''}\n${block.source}\n${fence}`;
    }
    case 'table':
      return listTableRows(block)
        .map((row) => row.map(escapeMarkdown))
        .toSpliced(
          1,
          0,
          block.columns.map(({ align }) => (align ? '---:' : '---')),
        )
        .map((row) => `| ${row.join(' | ')} |`)
        .join('\n');
    case 'image':
      return `Image: ${block.alt}`;
    case 'buttons':
    case 'select':
      return '';
    default:
      return toPlainText([block]);
  }
}

function encodeAttachment(block: Extract<MessageBlock, { readonly bytes: Uint8Array }>): ContentBlock {
  const bytes = Buffer.from(block.bytes);
  if (block.kind === 'image') return { type: 'image', data: bytes.toString('base64'), mimeType: block.mime };
  const uri = `quorum:///${encodeURIComponent(block.name)}`;
  return {
    type: 'resource',
    resource: isUtf8(bytes)
      ? { uri, mimeType: 'text/plain', text: bytes.toString() }
      : { uri, mimeType: 'application/octet-stream', blob: bytes.toString('base64') },
  };
}

function listFollowUpCalls({ id, blocks, form, pending }: McpMessage): SuggestedMcpToolCall[] {
  const next = blocks.flatMap((block) => listBlockCalls(block, id));
  if (form) {
    const { properties, required } = z.toJSONSchema(createFormSchema(form), { io: 'input' });
    const fields = { properties, required };
    next.push({ label: form.title, tool: 'press', arguments: { action: form.action, message: id }, fields });
  }
  if (pending) next.push({ label: 'Get the result', tool: 'wait', arguments: {} });
  return next;
}

function listBlockCalls(block: MessageBlock, message: string): SuggestedMcpToolCall[] {
  if (block.kind === 'select') {
    const { placeholder: label, action, options, min = 1, max = 1 } = block;
    const note = `values: ${min === max ? min : `${min} to ${max}`} of the options`;
    return [{ label, tool: 'press', arguments: { action, message }, options, note }];
  }
  return (block.kind === 'buttons' ? block.buttons : [])
    .filter(({ disabled }) => !disabled)
    .map(({ label, action, style }) => ({
      label,
      tool: 'press',
      arguments: { action, message },
      ...(style === 'danger' && { note: 'confirm with the user first' }),
    }));
}

const formatFollowUpCall = ({
  label,
  tool,
  arguments: args,
  note,
  options = [],
  fields,
}: SuggestedMcpToolCall): string =>
  [
    `- ${label}: ${tool} ${JSON.stringify(args)}${note ? ` (${note})` : ''}`,
    ...options.map(formatSelectOptionLine),
    ...(fields ? [`fields: ${JSON.stringify(fields)}`] : []),
  ].join('\n  ');

const formatSelectOptionLine = ({ value, label, description }: SelectOption): string =>
  [`- "${value}"`, label !== value && label, description].filter(Boolean).join(' · ');
