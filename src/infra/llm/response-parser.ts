/**
 * Extracts a JSON answer, or a turn of a conversation, from a chat completion. Servers put JSON in the content (as text or parts, possibly
 * after the model's thinking), in a tool call's arguments, or in the reasoning field (LM Studio). The first
 * object that matches the schema wins.
 */
import * as z from 'zod';
import type { ToolCall } from './chat-completions.ts';

/** These limits keep a response that consists only of braces from blocking the process. */
const MAX_SCAN_LENGTH = 32_000;
const MAX_PARSE_ATTEMPTS = 20;

export function parseLlmJsonReply<T>(reply: unknown, schema: z.ZodType<T>): T | undefined {
  for (const text of listCandidateTexts(reply))
    for (const json of findJsonObjects(text)) {
      const parsed = schema.safeParse(json);
      if (parsed.success) return parsed.data;
    }
  return undefined;
}

/** Servers differ, so any of these fields may be missing, null or of another type. */
interface CompletionResponse {
  choices?: { message?: CompletionMessage | null }[] | null;
}
interface CompletionMessage {
  content?: string | { text?: string }[] | null;
  tool_calls?: { function?: { arguments?: string } }[] | null;
  reasoning_content?: string | null;
  reasoning?: string | null;
}

function listCandidateTexts(reply: unknown): string[] {
  const message = (reply as CompletionResponse | null)?.choices?.[0]?.message;
  if (!message) return [];
  const { content, tool_calls: toolCalls, reasoning_content: reasoningContent, reasoning } = message;
  const parts = Array.isArray(content) ? content.map((part) => part?.text) : [content];
  return [
    parts.filter((part) => typeof part === 'string').join(''),
    toolCalls?.[0]?.function?.arguments,
    reasoningContent,
    reasoning,
  ].filter((text) => typeof text === 'string' && text !== '') as string[];
}

function* findJsonObjects(text: string): Generator<unknown> {
  const answer = text.slice(text.lastIndexOf('</think>') + 1).slice(0, MAX_SCAN_LENGTH);
  let start = answer.indexOf('{');
  for (let attempts = 0; start >= 0 && attempts < MAX_PARSE_ATTEMPTS; attempts++) {
    const end = findObjectEnd(answer, start);
    if (end !== undefined) {
      try {
        yield JSON.parse(answer.slice(start, end));
      } catch {
        // This brace was part of a sentence rather than JSON.
      }
    }
    start = answer.indexOf('{', start + 1);
  }
}

/** Returns the index after the brace that closes the one at `start`, ignoring braces inside strings. */
function findObjectEnd(text: string, start: number): number | undefined {
  let depth = 0;
  let isInString = false;
  for (let i = start; i < text.length; i++) {
    const char = text[i];
    if (isInString) {
      if (char === '\\') i++;
      else if (char === '"') isInString = false;
    } else if (char === '"') isInString = true;
    else if (char === '{') depth++;
    else if (char === '}' && --depth === 0) return i + 1;
  }
  return undefined;
}

export interface AssistantReply {
  /** The text without the model's thinking. It may be empty. */
  readonly text: string;
  /** Each has an id and arguments that are valid JSON, because servers reject a history without them. */
  readonly toolCalls: readonly ToolCall[];
  /** The input and output tokens, if the server reports them. */
  readonly totalTokens: number | undefined;
}

const toolCallSchema = z.looseObject({
  id: z.string().nullish(),
  function: z.object({ name: z.string(), arguments: z.unknown().optional() }),
});

const conversationResponseSchema = z.object({
  choices: z.array(
    z.object({
      finish_reason: z.string().nullish(),
      message: z.object({
        content: z.union([z.string(), z.array(z.object({ text: z.string().optional() }))]).nullish(),
        tool_calls: z.array(toolCallSchema).nullish(),
      }),
    }),
  ),
  usage: z.object({ total_tokens: z.int().positive() }).optional().catch(undefined),
});

/** A server that does not recognize a model's tool calls leaves them in the text. */
const UNPARSED_TOOL_CALL = /<\/?(?:tool_call|function)|\[TOOL_CALLS\]|^[`\s[]*(?:json\s*)?\{\s*"/;

/** Returns undefined if the response is malformed, was cut off, or has a tool call in place of its text. */
export function parseAssistantReply(response: unknown): AssistantReply | undefined {
  const { choices, usage } = conversationResponseSchema.safeParse(response).data ?? {};
  const choice = choices?.[0];
  if (!choice || choice.finish_reason === 'length') return undefined;
  const { content, tool_calls: calls } = choice.message;
  const fullText = Array.isArray(content) ? content.map((part) => part.text ?? '').join('') : (content ?? '');
  const text = (fullText.split('</think>').at(-1) ?? '').trim();
  // Unknown fields are kept, because some servers sign a call and expect the signature back.
  const toolCalls = (calls ?? []).map((call, index) => ({
    ...call,
    id: call.id || `call_${index}`,
    type: 'function' as const,
    function: { name: call.function.name, arguments: normalizeArguments(call.function.arguments) },
  }));
  if (toolCalls.length === 0 && UNPARSED_TOOL_CALL.test(text)) return undefined;
  return { text, toolCalls, totalTokens: usage?.total_tokens };
}

/** Servers send arguments as JSON text or as an object. Malformed ones become empty, so the tool says what is missing. */
const normalizeArguments = (value: unknown): string =>
  JSON.stringify((typeof value === 'string' ? findJsonObjects(value).next().value : value) ?? {});
